#!/bin/sh
# The kubectl of the backup job for SQLite. It cannot enter another container, so the kubelet mounts the volume
# of a running control plane into the job's, and the command runs here.
set -eu
[ "$1" = exec ] && [ -d /var/run/secrets/kubernetes.io/serviceaccount ] && [ -d /data ] ||
  { echo 'error: timed out waiting for the condition' >&2; exit 1; }
while [ "$1" != -- ]; do shift; done
shift
exec "$@"
