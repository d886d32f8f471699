#!/usr/bin/env bash
# Records or reads, as a commit status on GitHub, that HEAD has passed the job `test` of deploy.yml.
# If GitHub does not answer, the commit is only tested once more.
set -euo pipefail
commit=$(git rev-parse HEAD)

case $1 in
  record)
    gh api "repos/$GITHUB_REPOSITORY/statuses/$commit" -f state=success -f context=npm-test --silent ||
      echo '::warning::The test result was not recorded, so the daily run will test this commit again.'
    ;;
  read)
    passed=$(gh api "repos/$GITHUB_REPOSITORY/commits/$commit/status" \
      --jq 'any(.statuses[]; .context == "npm-test" and .state == "success")') || passed=false
    echo "passed=$passed"
    ;;
  *) echo 'usage: test-status.sh record|read' >&2 && exit 2 ;;
esac
