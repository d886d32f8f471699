name: CI

on:
  pull_request:
  # Not a part of deploy.yml, where it would make the next deployment wait.
  push:
    branches: [main]
  # For the pull requests of deploy.yml: those that a workflow opens start no other workflow.
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version-file: .nvmrc
      - run: npm ci
      - run: npm test
      - run: bash scripts/test/tools/install-other-browsers.sh
      - run: PROMTOOL=$(bash scripts/test/tools/get-promtool.sh) npm run test:alerts
      - run: |
          helm=$(bash scripts/workflows/get-helm.sh)
          HELM=$helm npm run test:ci
  # main is audited by weekly.yml.
  audit:
    if: github.event_name == 'pull_request'
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - run: npm audit --audit-level=high
