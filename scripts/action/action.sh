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

# Prints the commit from which HEAD differs by the whole pull request. Fails if the checkout has none.
find_base() {
  local head
  head=$(git rev-parse HEAD) || return 1
  if [ "$head" = "$EVENT_COMMIT" ]; then
    # In a shallow history, Git may find an older common ancestor than the right one.
    [ "$(git rev-parse --is-shallow-repository)" = false ] && git merge-base "$EVENT_BASE" HEAD
  else
    # The base of GitHub's merge commit may be newer than that of the event. A later "git pull" on the
    # branch of the pull request has the same second parent, but its first one is not the base.
    [ "$(git rev-parse HEAD^2)" = "$EVENT_COMMIT" ] &&
      [ "$(git rev-parse "refs/remotes/origin/$GITHUB_HEAD_REF")" != "$head" ] && git rev-parse HEAD^1
  fi
} 2> /dev/null

# Whether HEAD of the repository around this path is the commit of the event, or descends from it.
has_event_commit() {
  local folder=$1 oldest
  until [ -d "$folder" ]; do folder=$(dirname -- "$folder"); done
  git -C "$folder" merge-base --is-ancestor "$EVENT_COMMIT" HEAD && return
  # The oldest commits of a shallow history still name their parents, in the lines above their message.
  for oldest in $(git -C "$folder" rev-list --max-parents=0 HEAD); do
    git -C "$folder" cat-file -p "$oldest" | sed '/^$/,$d' | grep -xF "parent $EVENT_COMMIT" && return
  done
  return 1
} > /dev/null 2>&1

# By default, that event checks out the default branch, with which a broken pull request would pass.
# This only warns, because the files can be those of the pull request without its commit in their history.
warn_about_target_event() {
  local path
  for path in "${files[@]:-.}"; do
    has_event_commit "$path" && continue
    echo "::warning::The pull request may not have been read: its commit $EVENT_COMMIT was not found in the checkout of \"files\"." \
      'Use the event "pull_request" instead of "pull_request_target".'
    break
  done
  [ "$COMMENT" = false ] ||
    echo '::warning::No plan was made: with "pull_request_target", only lint runs. To plan the change, use the event "pull_request".'
}

lint() {
  [ "$EVENT_NAME" != pull_request_target ] || warn_about_target_event
  # xargs reads quotes like a shell, but expands nothing.
  local words options=() option
  words=$(xargs printf '%s\n' <<< "$OPTIONS")
  while IFS= read -r option; do [ -z "$option" ] || options+=("$option"); done <<< "$words"
  node "$program" lint "${files[@]}" "${options[@]}" ${CHART:+--chart "$CHART"} ${CHARTS:+--charts "$CHARTS"} ${FAIL_ON:+--fail-on "$FAIL_ON"} |
    node "$scripts/changed-first.mjs" "$(find_base || echo HEAD^1)"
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

is_label_added() {
  [ -n "$ACCEPT_LABEL" ] && [ "$EVENT_TYPE" = labeled ] || return 1
  [ "$(to_lowercase "$EVENT_LABEL")" = "$(to_lowercase "$ACCEPT_LABEL")" ]
}

# Only a backtick or a line break can end a code span of Markdown.
format_code() { printf '`%s`' "${1//[\`[:cntrl:]]/ }"; }

explain_missing_base() {
  if [ "$(git rev-parse HEAD)" != "$EVENT_COMMIT" ] && git rev-parse HEAD^ > /dev/null && has_event_commit .; then
    echo "The checkout has later commits than that of the event, $EVENT_COMMIT. Run the action before any step that commits." \
      'If the commits come from a later push, check out with "fetch-depth: 2" and no "ref".'
  else
    echo "Check out its merge commit with \"fetch-depth: 2\" and no \"ref\", or its head commit $EVENT_COMMIT with \"fetch-depth: 0\"."
  fi
} 2> /dev/null

comment() { with_token node "$scripts/comment-change.mjs" "$@"; }

hash_plan() { git hash-object --stdin < "$1"; }

# The verdict comes first, because a long comment loses its end. comment-change.mjs reads its commit and hash back.
format_report() {
  [ -z "$1" ] || printf '%s <!-- plan %s -->\n\n' "$1" "$(hash_plan "$2")"
  cat "$2"
}

describe() {
  local plan=$RUNNER_TEMP/plan.md change=$RUNNER_TEMP/change.md base code=0 verdict= comment_code=0 cannot_comment=3
  base=$(find_base) || { echo "::error::The pull request was not planned. $(explain_missing_base)" && exit 2; }
  CHANGE_BASE=$base bash "$scripts/../describe-change.sh" "${files[@]}" > "$plan" || code=$?
  # A failure without a plan proves nothing about the change.
  [ "$code" = 0 ] || [ -s "$plan" ] || return "$code"
  local acceptance="**Accepted** by $(format_code "$EVENT_SENDER") for commit $EVENT_COMMIT. A later push needs a new acceptance."
  if [ "$code" -gt 1 ]; then
    verdict='**A comparison could not run**, so this plan is incomplete and cannot be accepted.'
  elif [ "$code" = 1 ] && is_label_added && comment --was-shown "$(hash_plan "$plan")"; then
    code=0 verdict=$acceptance
  elif [ "$code" = 1 ] && is_label_added; then
    verdict='**The label was rejected**, because no comment was found that showed this plan when the label was added.'
    verdict+=" To accept the plan for commit $EVENT_COMMIT, remove the label $(format_code "$ACCEPT_LABEL") and add it again."
  elif [ "$code" = 1 ] && [ -n "$ACCEPT_LABEL" ]; then
    verdict="**This change has a harmful or unknown effect.** To accept it for commit $EVENT_COMMIT, add the label"
    verdict+=" $(format_code "$ACCEPT_LABEL"). If the label is already there, remove it first."
  elif [ "$code" = 1 ]; then
    verdict='**This change has a harmful or unknown effect.** To let a reviewer accept it, set the input `accept-label` of the action.'
  fi
  format_report "$verdict" "$plan" > "$change"
  comment "$change" || comment_code=$?
  if [ "$comment_code" = "$cannot_comment" ]; then
    echo "::warning::This workflow may not comment, so the effects of the change are only in its summary."
    # Only an attempt to write shows the permission. Without it, no comment could ever show this commit.
    if [ "$code" = 1 ] && is_label_added; then code=0 verdict=$acceptance; fi
  elif [ "$comment_code" != 0 ]; then
    echo "::warning::The comment could not be updated, so the effects of the change are only in the workflow summary."
  fi
  format_report "$verdict" "$plan" >> "$GITHUB_STEP_SUMMARY"
  return "$code"
}

"$1"
