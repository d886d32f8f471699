#!/bin/sh
# Stands in for `/vcluster snapshot` inside the control plane.
set -eu
[ "$*" = snapshot ]
options=$(echo "$VCLUSTER_STORAGE_OPTIONS" | base64 -d)
file=${options#'{"type":"container","container":{"path":"'}
work=$(mktemp -d)
mkdir -p "$work/vcluster/mappings"
cat /data/keys >"$work/keys" || true
tar -czf "${file%'"}}'}" -C "$work" keys vcluster
echo 'Successfully wrote snapshot'
