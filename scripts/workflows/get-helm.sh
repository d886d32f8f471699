#!/usr/bin/env bash
# Prints the path of Helm: $HELM, or else Helm 4 from conda-forge. GitHub's runners have conda in $CONDA.
set -euo pipefail
[ -z "${HELM:-}" ] || { echo "$HELM" && exit; }
folder=$(cd "$(dirname "$0")/../.." && pwd)/node_modules/.cache/helm

if [ ! -x "$folder/bin/helm" ]; then
  installer=$(command -v micromamba || echo "${CONDA:?Set HELM to the path of Helm, or install micromamba}/bin/conda")
  "$installer" create --yes --quiet --prefix "$folder" --override-channels --channel conda-forge kubernetes-helm=4
fi >&2
echo "$folder/bin/helm"
