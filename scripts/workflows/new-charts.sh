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
    versions=$(sed -n 's/^## \([^ ]*\)$/\1/p' news/news.md | paste -sd ' ' -)
    problems=$(sed -n 's/^## \(.* .*\)/\1/p' news/news.md | sort -urV)
    branch="new-charts-$(echo "${versions:-none}" | tr -c 'A-Za-z0-9.\n' '-')"
    title="Add chart $versions"
    # Another problem gets another pull request, also after the owner has closed this one.
    if [ -n "$problems" ]; then
      branch+="-$(git hash-object --stdin <<< "$problems" | cut -c 1-8)"
      title="Review chart releases: ${problems%%$'\n'*}"
    fi
    requests=$(gh pr list --head "$branch" --state all --json isCrossRepository --jq 'map(select(.isCrossRepository | not)) | length')
    if [ "$requests" != 0 ]; then exit 0; fi
    # The branch exists already if an earlier run could not open its pull request.
    if ! git ls-remote --exit-code --heads origin "$branch"; then
      git switch --create "$branch"
      if [ -n "$versions" ]; then git apply --index --allow-empty news/new-charts.patch; fi
      # A pull request needs a commit, even if it only reports.
      git -c user.name=github-actions -c user.email=github-actions@users.noreply.github.com commit --allow-empty --message "$title"
      git push origin "$branch"
    fi
    gh pr create --head "$branch" --title "$title" --body-file news/news.md
    if [ -n "$versions" ]; then gh workflow run ci.yml --ref "$branch"; fi
    ;;
  *) echo 'usage: new-charts.sh save|propose' >&2 && exit 2 ;;
esac
