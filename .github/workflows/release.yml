name: Release

on:
  push:
    tags: ['v*']

permissions:
  contents: read

jobs:
  package:
    runs-on: ubuntu-24.04
    timeout-minutes: 240
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version-file: .nvmrc
      - run: npm ci
      - run: npm run check:release
      # A failure of apt is no fault of the release.
      - id: promtool
        run: bash scripts/test/tools/get-promtool.sh
        timeout-minutes: 5
        continue-on-error: true
      - if: steps.promtool.outcome == 'success'
        run: PROMTOOL=$(bash scripts/test/tools/get-promtool.sh) npm run test:alerts
      - if: steps.promtool.outcome != 'success'
        run: echo '::warning::The alerts were not tested, because promtool could not be downloaded.'
      # Also checks the licences, and that what is published can be built again, byte for byte, from the tag.
      - run: npm run test:exhaustive
      - run: npm run package
      - run: gh release create "$TAG" --verify-tag --generate-notes dist-package/*
        env:
          TAG: ${{ github.ref_name }}
          GH_TOKEN: ${{ github.token }}
