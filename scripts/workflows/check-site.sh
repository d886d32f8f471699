#!/usr/bin/env bash
# Fails unless the published site serves the chart list with the Git hash $LIST_HASH.
# Deploying a commit again may report success and keep the old site (actions/deploy-pages#383).
set -euo pipefail
site=$(gh api "repos/$GITHUB_REPOSITORY/pages" --jq .html_url)
list=${site%/}/charts/index.json

# GitHub Pages lets caches keep a file for 10 minutes.
for delay in 0 10 20 30 60 120 180 240; do
  sleep "$delay"
  if ! published=$(curl --fail --silent --show-error --location --max-time 15 "$list" | git hash-object --stdin); then
    fault="The site was not checked, because $list cannot be read. If it is behind a login, set the variable KEEP_CHARTS to false."
  elif [ "$published" != "$LIST_HASH" ]; then
    fault="The site is stale: $list is not the list of this run. Push a commit to main to publish it again."
  else
    echo "$list is the list of this run."
    exit 0
  fi
done
echo "::error::$fault"
exit 1
