#!/usr/bin/env bash
# Turns what `npm run charts -- --news news/news.md` changed into a pull request.
# It takes two jobs, so that the one that reads charts cannot write to the repository.
set -euo pipefail
[ -f news/news.md ] || exit 0

case $1 in
  save)
    git add --all -- . ':!news'
    git diff --cached --binary > news/new-charts.patch
    ;;
  propose)
    versions=$(sed -n 's/^## //p' news/news.md | paste -sd ' ' -)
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
    ;;
  *) echo 'usage: new-charts.sh save|propose' >&2 && exit 2 ;;
esac
