# Updates the hosts' systems every week, one node at a time. It does nothing without the variables HOMELAB_RUNNER and HOMELAB_UPDATED_SITES:
# see docs/guide/maintenance.md.
name: update-os

on:
  schedule:
    - cron: "23 4 * * 6"
  workflow_dispatch:

permissions: {}

concurrency:
  group: update-os

defaults:
  run:
    shell: bash

jobs:
  update:
    if: vars.HOMELAB_RUNNER != '' && vars.HOMELAB_UPDATED_SITES != '' && github.ref_protected
    runs-on: ${{ vars.HOMELAB_RUNNER }}
    timeout-minutes: 360
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: 22
      - run: npm ci --no-audit --no-fund
      # Stops at the first failure, so that a bad update does not reach the next site.
      - run: |
          read -ra sites <<<"$SITES"
          for site in "${sites[@]}"; do
            npx isthmus status "$site"
            npx isthmus update-os "$site"
            npx isthmus status "$site"
          done
        env:
          SITES: ${{ vars.HOMELAB_UPDATED_SITES }}
