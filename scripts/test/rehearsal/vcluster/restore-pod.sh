#!/bin/sh
# The restore pod of the stand-in. Like vCluster, it exits with 0 when it is stopped halfway.
set -eu
trap 'exit 0' TERM

tar -xzf "$1" -C /tmp -o
head -n 100 /tmp/keys >/data/keys
echo 'Restored 100 keys'
# A scenario can hold one restore here.
if mv /data/hold /data/held 2>/dev/null; then
  while [ -e /data/held ]; do sleep 1; done
fi
tail -n +101 /tmp/keys >>/data/keys
echo 'Successfully restored snapshot'
