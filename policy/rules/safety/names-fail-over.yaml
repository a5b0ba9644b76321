with: [site]
good:
  - type: cloudflare:index/dnsRecord:DnsRecord
    name: shop
    props: { name: shop.example.org, type: A, content: 203.0.113.7, ttl: 60 }
bad:
  - set: { /0/dnsRecords/0/ttl: 3600 }
    says: "shop.example.org may be cached for 60 min: so long it leads to an address that is lost"
  - set: { /1/ttl: 86400 }
    says: "shop.example.org may be cached for 24 h: so long it leads to an address that is lost"
fine:
  - set: { /1/type: TXT, /1/ttl: 86400 }
    because: nobody connects to that
edges:
  pass:
    two minutes: { /1/ttl: 120 }
    a site with names of machines only: { /0/dnsRecords: [{ name: pi-a-1.home.arpa, ttl: 3600 }] }
  fail:
    a second more: { /1/ttl: "121" }
    an IPv6 address: { /1/type: AAAA, /1/ttl: 3600 }
    an alias without a name of its own: { /1/type: CNAME, /1/ttl: 3600, /1/name: null }
    a name that only begins like that of a machine: { /0/dnsRecords: [{ name: pi-a-10.home.arpa, ttl: 3600 }] }
  not-applicable:
    nothing that is a record:
      { /0/dnsRecords: null, /1/ttl: null, /+: { apiVersion: example.org/v1, kind: Record, type: A, ttl: 3600 } }
  unknown:
    records that are not known: { /0/dnsRecords: (unknown) }
