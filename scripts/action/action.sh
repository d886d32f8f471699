#!/usr/bin/env bash
# The steps of action.yml: "lint", and "describe", which comments on the pull request. The inputs are environment variables.
set -eo pipefail

scripts=$(cd "$(dirname "$0")" && pwd)
program=$scripts/../../release/vcluster-wizard.js

# Paths and patterns, separated by spaces or lines. A line that is a path may contain spaces.
files=()
while IFS= read -r line; do
  if [ -e "$line" ]; then files+=("$line"); else files+=($line); fi
done <<< "$FILES"

lint() {
  # xargs reads quotes like a shell, but expands nothing.
  local words options=() option
  words=$(xargs printf '%s\n' <<< "$OPTIONS")
  while IFS= read -r option; do [ -z "$option" ] || options+=("$option"); done <<< "$words"
  node "$program" lint "${files[@]}" "${options[@]}" ${CHART:+--chart "$CHART"} ${CHARTS:+--charts "$CHARTS"} ${FAIL_ON:+--fail-on "$FAIL_ON"} |
    node "$scripts/changed-first.mjs"
}

# Runs a command whose gh talks to the server that issued the token. Without a host, gh would send the token to github.com.
with_token() {
  local host=${SERVER_URL#*://}
  host=${host%%/*}
  [ -n "$host" ] || return 1
  case $host in
    github.com | *.ghe.com) GH_HOST=$host GH_TOKEN=$TOKEN "$@" ;;
    *) GH_HOST=$host GH_ENTERPRISE_TOKEN=$TOKEN "$@" ;;
  esac
}

describe() {
  local change=$RUNNER_TEMP/change.md code=0
  bash "$scripts/../describe-change.sh" "${files[@]}" > "$change" || code=$?
  # 1 stands for a harmful change. Other errors prove nothing about it.
  [ "$code" -le 1 ] || return "$code"
  cat "$change" >> "$GITHUB_STEP_SUMMARY"
  with_token node "$scripts/comment-change.mjs" "$change" ||
    echo "::warning::This workflow may not comment, so the effects of the change are only in its summary."
  return "$code"
}

"$1"
