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

# GitHub ignores the case of labels.
to_lowercase() { tr '[:upper:]' '[:lower:]' <<< "$1"; }

is_accepted() {
  [ -n "$ACCEPT_LABEL" ] && [ "$EVENT_TYPE" = labeled ] || return 1
  [ "$(to_lowercase "$EVENT_LABEL")" = "$(to_lowercase "$ACCEPT_LABEL")" ] || return 1
  # A re-run repeats the event, but a checkout of a branch then gets a later commit. The usual checkout is a
  # merge commit, whose second parent is the head of the pull request.
  local commit
  for commit in $(git rev-parse HEAD) $(git rev-parse --quiet --verify HEAD^2); do
    [ "$commit" != "$EVENT_COMMIT" ] || return 0
  done
  return 1
}

# Only a backtick or a line break can end a code span of Markdown.
format_code() { printf '`%s`' "${1//[\`[:cntrl:]]/ }"; }

describe() {
  local plan=$RUNNER_TEMP/plan.md change=$RUNNER_TEMP/change.md code=0 verdict=
  bash "$scripts/../describe-change.sh" "${files[@]}" > "$plan" || code=$?
  # A failure without a plan proves nothing about the change.
  [ "$code" = 0 ] || [ -s "$plan" ] || return "$code"
  if [ "$code" -gt 1 ]; then
    verdict='**A comparison could not run**, so this plan is incomplete and cannot be accepted.'
  elif [ "$code" = 1 ] && is_accepted; then
    code=0
    verdict="**Accepted** by $(format_code "$EVENT_SENDER") for commit $EVENT_COMMIT. A later push needs a new acceptance."
  elif [ "$code" = 1 ] && [ -n "$ACCEPT_LABEL" ]; then
    verdict="**This change has a harmful or unknown effect.** To accept it for commit $EVENT_COMMIT, add the label"
    verdict+=" $(format_code "$ACCEPT_LABEL"). If the label is already there, remove it first."
  elif [ "$code" = 1 ]; then
    verdict='**This change has a harmful or unknown effect.** To let a reviewer accept it, set the input `accept-label` of the action.'
  fi
  # The verdict comes first, because a long comment loses its end.
  { [ -z "$verdict" ] || printf '%s\n\n' "$verdict"; cat "$plan"; } > "$change"
  cat "$change" >> "$GITHUB_STEP_SUMMARY"
  with_token node "$scripts/comment-change.mjs" "$change" ||
    echo "::warning::This workflow may not comment, so the effects of the change are only in its summary."
  return "$code"
}

"$1"
