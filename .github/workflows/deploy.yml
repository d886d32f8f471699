name: Deploy to GitHub Pages

on:
  push:
    branches: [main]
  workflow_dispatch:
  # New charts are offered the day after they appear.
  schedule:
    - cron: '17 3 * * *'

permissions:
  contents: read

concurrency:
  group: pages
  cancel-in-progress: false

jobs:
  test:
    uses: ./.github/workflows/ci.yml

  # npm installs the folder `release` of main. Pull requests leave it alone, because two builds of it always conflict.
  release:
    needs: test
    if: github.ref == 'refs/heads/main'
    runs-on: ubuntu-24.04
    timeout-minutes: 10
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
      - run: npm run build:release
      # If main has moved on, the run for that commit builds it.
      - run: |
          git add --all release
          if git diff --cached --quiet; then exit 0; fi
          gh auth setup-git
          if [ "$(git ls-remote origin refs/heads/main | cut -f 1)" != "$GITHUB_SHA" ]; then exit 0; fi
          git -c user.name=github-actions -c user.email=github-actions@users.noreply.github.com commit --message "Rebuild the release of the command line"
          git push origin HEAD:main
        env:
          GH_TOKEN: ${{ github.token }}

  build:
    needs: test
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version-file: .nvmrc
      - run: npm ci
      - run: npm run build
      # If a chart is missing, the published site stays, because links may need that chart. A manual run publishes anyway.
      - run: |
          npm run charts -- --repo https://charts.loft.sh --out dist/charts --news news/news.md
          git add --all src && git diff --cached --binary > news/new-charts.patch
        continue-on-error: ${{ github.event_name == 'workflow_dispatch' }}
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: news
          path: news
          if-no-files-found: ignore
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

  # New charts get a pull request of their own. Its branch is never changed again, so it also keeps the work of maintainers.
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
      - id: download
        uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          name: news
          path: news
        continue-on-error: true
      - if: steps.download.outcome == 'success' && hashFiles('news/news.md') != ''
        run: |
          versions=$(sed -n 's/^## //p' news/news.md | paste -sd ' ')
          branch="new-charts-$(echo "$versions" | tr -c 'A-Za-z0-9.\n' '-')"
          requests=$(gh pr list --head "$branch" --state all --json isCrossRepository --jq 'map(select(.isCrossRepository | not)) | length')
          if [ "$requests" != 0 ]; then exit 0; fi
          # The branch exists already if an earlier run could not open its pull request.
          if ! git ls-remote --exit-code --heads origin "$branch"; then
            git switch --create "$branch"
            git apply --index news/new-charts.patch
            git -c user.name=github-actions -c user.email=github-actions@users.noreply.github.com commit --message "Add chart $versions"
            git push origin "$branch"
          fi
          gh pr create --head "$branch" --title "Add chart $versions" --body-file news/news.md
          gh workflow run ci.yml --ref "$branch"
        env:
          GH_TOKEN: ${{ github.token }}
