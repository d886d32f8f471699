name: Deploy to GitHub Pages

on:
  push:
    branches: [main]
  workflow_dispatch:
  # By daily.yml, with the event `schedule`.
  workflow_call:

permissions:
  contents: read

concurrency:
  group: pages
  cancel-in-progress: false

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    permissions:
      contents: read
      statuses: write
    outputs:
      passed-earlier: ${{ steps.earlier.outputs.passed }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version-file: .nvmrc
      - id: earlier
        if: github.event_name == 'schedule'
        run: bash scripts/workflows/test-status.sh read >> "$GITHUB_OUTPUT"
        env:
          GH_TOKEN: ${{ github.token }}
      # Steps are skipped instead of the job, because GitHub would also skip the jobs that need it.
      - if: steps.earlier.outputs.passed != 'true'
        run: npm ci
      # The size budgets fail ci.yml, which runs for the same push.
      - if: steps.earlier.outputs.passed != 'true'
        run: npm test -- --no-size
      - if: steps.earlier.outputs.passed != 'true'
        run: npm run test:rest
      # Both leave out the tests of the whole page.
      - if: steps.earlier.outputs.passed != 'true'
        run: npm run test:unit -- --project=page
      - if: steps.earlier.outputs.passed != 'true'
        run: bash scripts/workflows/test-status.sh record
        env:
          GH_TOKEN: ${{ github.token }}

  # npm installs the folder `release` of main. Pull requests leave it alone, because two builds of it always conflict.
  release:
    needs: test
    if: github.ref == 'refs/heads/main' && needs.test.outputs.passed-earlier != 'true'
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    permissions:
      contents: write
      statuses: write
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version-file: .nvmrc
      - run: npm ci
      # `npm test` leaves out the tests of the built command line.
      - run: npm run test:unit -- --project=process
      - run: npm run build:release
      - run: bash scripts/workflows/commit-release.sh
        env:
          GH_TOKEN: ${{ github.token }}

  build:
    needs: test
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    permissions:
      contents: read
      pages: read
    outputs:
      list-hash: ${{ steps.list.outputs.hash }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version-file: .nvmrc
      - run: npm ci
      - run: npm run build
      # Shared links may need the charts that are already published. Only a manual run may lose them.
      - if: vars.KEEP_CHARTS != 'false'
        run: |
          site=$(gh api "repos/$GITHUB_REPOSITORY/pages" --jq .html_url)
          npm run charts -- --site "$site" --out dist/charts
        continue-on-error: ${{ github.event_name == 'workflow_dispatch' }}
        env:
          GH_TOKEN: ${{ github.token }}
      # This step removes no chart, and leaves a valid list wherever it stops.
      - run: |
          helm=$(bash scripts/workflows/get-helm.sh)
          HELM=$helm npm run charts -- --repo "$CHART_REPOSITORY" --sources "$CHART_SOURCES" --out dist/charts --news news/news.md
        timeout-minutes: 12
        continue-on-error: true
        env:
          CHART_REPOSITORY: ${{ vars.CHART_REPOSITORY || 'https://charts.loft.sh' }}
          CHART_SOURCES: ${{ vars.CHART_SOURCES || 'https://raw.githubusercontent.com/loft-sh' }}
      - run: bash scripts/workflows/new-charts.sh save
        continue-on-error: true
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: news
          path: news
          if-no-files-found: ignore
        continue-on-error: true
      - id: list
        run: echo "hash=$(git hash-object --no-filters dist/charts/index.json)" >> "$GITHUB_OUTPUT"
      - uses: actions/upload-pages-artifact@fc324d3547104276b827a68afc52ff2a11cc49c9 # v5.0.0
        with:
          path: dist

  deploy:
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@cd2ce8fcbc39b97be8ca5fce6e763baed58fa128 # v5.0.0

  # New, rejected and held-back releases get a pull request. Its branch is never changed again, so it also keeps the work of maintainers.
  news:
    needs: build
    if: github.event_name == 'schedule'
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    permissions:
      actions: write
      contents: write
      pull-requests: write
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      # Without news, there is no such artifact.
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          name: news
          path: news
        continue-on-error: true
      - run: bash scripts/workflows/new-charts.sh propose
        env:
          GH_TOKEN: ${{ github.token }}

  check-site:
    needs: [build, deploy]
    if: vars.KEEP_CHARTS != 'false'
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: read
      pages: read
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - run: bash scripts/workflows/check-site.sh
        env:
          GH_TOKEN: ${{ github.token }}
          LIST_HASH: ${{ needs.build.outputs.list-hash }}
