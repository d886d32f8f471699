#!/usr/bin/env bash
# Prints what a change does to running virtual clusters, as Markdown: an overview, then the plan and the changes to the
# manifests of each one that a single file determines.
# Exits with 1 if a change is harmful or rejected, or if its effect is unknown, and with 2 if a comparison could not run.
#
#   describe-change.sh FILE or FOLDER ...    CHART: the chart version of values files, which do not name one
#                                            CHARTS: a folder with chart packages
#                                            CHANGE_BASE: the commit to compare HEAD with, by default its first parent
set -euo pipefail

program=$(cd "$(dirname "$0")/../release" && pwd)/vcluster-wizard.js
chart=(${CHART:+--chart "$CHART"})
# Some commands run in another folder.
case ${CHARTS:-} in
  '') ;;
  /* | ?:*) chart+=(--charts "$CHARTS") ;;
  *) chart+=(--charts "$PWD/$CHARTS") ;;
esac
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
wizard() { node "$program" "$@" "${chart[@]}" 2>> "$scratch/errors"; }

base=${CHANGE_BASE:-HEAD^1}
git rev-parse --quiet --verify "$base^{commit}" > /dev/null || { echo 'No earlier commit: check out with "fetch-depth: 2".' >&2; exit 2; }

for side in "before:$base" after:HEAD; do
  folder=$scratch/${side%%:*}
  mkdir "$folder"
  GIT_INDEX_FILE=$scratch/index git read-tree "${side#*:}"
  GIT_INDEX_FILE=$scratch/index git ls-files -z -- "$@" |
    GIT_INDEX_FILE=$scratch/index git checkout-index -z --stdin --prefix="$folder/"
done
result=0
(cd "$scratch" && wizard plan --from before --to after -o markdown > overview) || result=$?
# Without an overview, nothing was compared.
[ "$result" -le 1 ] && [ -s "$scratch/overview" ] || { cat "$scratch/errors" >&2; exit 2; }
code=$result
if [ "$result" = 1 ] || ! grep -q '^### 0 of ' "$scratch/overview"; then
  cat "$scratch/overview"
  echo
fi

# A file that is only a part of a virtual cluster, such as a patch, says nothing by itself.
whole_files() {
  (cd "$scratch" && wizard plan --from before --to after -o json || true) | node -e '
    for (const { change, isOneFile, isUnknown, effects, file } of JSON.parse(require("node:fs").readFileSync(0, "utf8")).clusters)
      if (change === "changed" && isOneFile && (!isUnknown || effects.some(({ effect }) => effect === "upgrade-not-checked")))
        process.stdout.write(`${file.replace(/^after./, "")}\0`)'
}

# Prints the differences between the manifests of two files. They are compared with their unknown text, so that a
# line is still shown if only that changes, and are printed without it.
diff_manifests() {
  local side
  for side in "old:$1" "new:$2"; do
    wizard render --hide-secrets -f "${side#*:}" > "$scratch/${side%%:*}" || [ "${side%%:*}" = old ] || return 0
    wizard render --hide-secrets --include-text -f "${side#*:}" > "$scratch/${side%%:*}-text" || true
    # Lines can be matched only by their numbers.
    [ "$(wc -l < "$scratch/${side%%:*}")" = "$(wc -l < "$scratch/${side%%:*}-text")" ] ||
      cp "$scratch/${side%%:*}" "$scratch/${side%%:*}-text"
  done
  (cd "$scratch" && { diff -U 2 --label before --label after old-text new-text || true; } | awk '
    BEGIN { while ((getline line < "old") > 0) old[++o] = line; while ((getline line < "new") > 0) new[++n] = line }
    NR <= 2 || /^\\/ { print; next }
    /^@@/ { o = int(substr($2, 2)); n = int(substr($3, 2)); print; next }
    /^-/ { print "-" old[o++]; next }
    { if (/^ /) o++; print substr($0, 1, 1) new[n++] }')
}

while IFS= read -r -d '' file; do
  before=$scratch/before/$file
  [ -f "$before" ] || continue
  : > "$scratch/errors"
  printf '### `%s`\n\n' "${file//\`/}"
  wizard plan --from "$before" --to "$file" -o markdown || {
    code=$(($? > 1 || code > 1 ? 2 : 1))
    sed 's/^/    /' "$scratch/errors"
  }
  diff_manifests "$before" "$file" > "$scratch/diff"
  if [ -s "$scratch/diff" ]; then
    # GitHub accepts 65,536 characters.
    printf '\n<details><summary>Changes to the manifests</summary>\n\n~~~~diff\n%s\n~~~~\n\n</details>\n\n' \
      "$(cut -c -160 "$scratch/diff" | head -c 20000 | sed 's/~~~~/~~ ~~/g')"
  fi
done < <(whole_files)
exit $code
