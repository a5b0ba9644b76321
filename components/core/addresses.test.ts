import assert from "node:assert/strict";
import fc from "fast-check";
import {
  addressAfter,
  canonicalCidr,
  cidrRange,
  compareAddresses,
  contains,
  familyOf,
  hostOfUrl,
  isPrivateAddress,
  overlap,
  rangeBetween,
  urlHost,
  usableRange,
} from "./index.ts";

/** An IPv4 address, or one of the fd00::/8 that ends in the same number: what holds of the one holds of the other. */
const written = {
  ipv4: (number: number): string => [24, 16, 8, 0].map((shift) => (number >>> shift) & 255).join("."),
  ipv6: (number: number): string => `fd00::${(number >>> 16).toString(16)}:${(number & 0xffff).toString(16)}`,
} as const;
const number = fc.integer({ min: 0, max: 0xffff_ffff });

describe("a private address", () => {
  it("is one that the internet leads nobody to", () => {
    for (const address of ["10.1.2.3", "172.31.0.1", "192.168.1.1", "100.64.0.1", "127.0.0.1", "fd00::1", "fe80::1"])
      assert.ok(isPrivateAddress(address), address);
    for (const address of ["9.9.9.9", "172.32.0.1", "100.128.0.1", "203.0.113.7", "2620:fe::fe"])
      assert.ok(!isPrivateAddress(address), address);
  });
});

describe("the addresses that a machine may have", () => {
  for (const [cidr, first, last] of [
    ["10.0.20.0/24", "10.0.20.1", "10.0.20.254"],
    ["10.0.20.4/30", "10.0.20.5", "10.0.20.6"],
    ["10.0.20.4/31", "10.0.20.4", "10.0.20.5"],
    ["10.0.20.4/32", "10.0.20.4", "10.0.20.4"],
    ["fd00:20::/64", "fd00:20::1", "fd00:20::ffff:ffff:ffff:ffff"],
    ["fd00:20::4/126", "fd00:20::5", "fd00:20::7"],
    ["fd00:20::4/127", "fd00:20::4", "fd00:20::5"],
  ] as const) {
    it(`of ${cidr}`, () => {
      const range = usableRange(cidr);
      assert.deepEqual([range.first.toString(), range.last.toString()], [first, last]);
    });
  }
});

describe("addresses of either family", () => {
  for (const family of ["ipv4", "ipv6"] as const) {
    const text = written[family];

    it(`are in order, ${family}`, () => {
      fc.assert(
        fc.property(number, number, (a, b) => {
          const { first, last } = rangeBetween({ first: text(a), last: text(b) });
          assert.equal(Math.sign(compareAddresses(first, last)), Math.sign(a - b));
        }),
      );
    });

    it(`are counted across the ends of their parts, ${family}`, () => {
      fc.assert(
        fc.property(number, fc.nat(0xffff), (from, places) => {
          fc.pre(from + places <= 0xffff_ffff);
          const { first, last } = rangeBetween({ first: text(from), last: text(from + places) });
          assert.equal(addressAfter(first, places).toString(), last.toString());
        }),
      );
    });

    it(`are in a range from its first to its last, ${family}`, () => {
      fc.assert(
        fc.property(number, number, number, (a, b, c) => {
          const [first, last] = [Math.min(a, b), Math.max(a, b)];
          const range = rangeBetween({ first: text(first), last: text(last) });
          assert.equal(contains(range, text(c)), first <= c && c <= last);
        }),
      );
    });
  }

  it("are never in a range of the other", () => {
    assert.equal(contains(cidrRange("0.0.0.0/0"), "::1"), false);
    assert.equal(contains(cidrRange("::/0"), "10.0.20.1"), false);
    assert.equal(overlap(cidrRange("0.0.0.0/0"), cidrRange("::/0")), false);
  });

  it("are told from names, and from what only looks like one", () => {
    const families = ["10.0.20.1", "fd00::1", "k3s.example.com", "minio", "10.1", "10.0.20.256", ""].map(familyOf);
    assert.deepEqual(families, ["ipv4", "ipv6", undefined, undefined, undefined, undefined, undefined]);
    assert.deepEqual(["10.0.20.1", "fd00::1", "k3s.example.com"].map(urlHost), [
      "10.0.20.1",
      "[fd00::1]",
      "k3s.example.com",
    ]);
  });

  it("are read from a URL without their brackets", () => {
    const urls = ["https://10.0.20.1:5000", "https://[fd00::1]:5000/v2", "https://k3s.example.com"];
    assert.deepEqual(urls.map(hostOfUrl), ["10.0.20.1", "fd00::1", "k3s.example.com"]);
  });

  it("are counted on exactly, also by more places than a number holds digits", () => {
    assert.equal(addressAfter(cidrRange("fd00::1/128").first, 2 ** 64).toString(), "fd00:0:0:1::1");
  });

  it("stand for their network with host bits cleared", () => {
    assert.equal(canonicalCidr("10.0.20.7/24"), "10.0.20.0/24");
    assert.equal(canonicalCidr("fd00:20::7/64"), "fd00:20::/64");
  });
});
