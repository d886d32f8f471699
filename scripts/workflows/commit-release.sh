#!/usr/bin/env bash
# Pushes the rebuilt folder `release` to main, on top of the tested commit.
set -euo pipefail
tested=$(git rev-parse HEAD)

git add --all release
if git diff --cached --quiet; then exit 0; fi
git -c user.name=github-actions -c user.email=github-actions@users.noreply.github.com commit --quiet --message 'Rebuild the release of the command line'
gh auth setup-git
if git push origin HEAD:main; then
  # This push starts no workflow, and its sources are the tested ones.
  bash "$(dirname "$0")/test-status.sh" record
else
  latest=$(git ls-remote origin refs/heads/main | cut -f 1)
  if [ "$latest" = "$tested" ]; then exit 1; fi
  echo 'main has moved on. The run for its latest commit builds the release.'
fi
