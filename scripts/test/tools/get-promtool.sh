#!/usr/bin/env bash
# Prints the path of promtool. If there is none, it unpacks that of Debian or Ubuntu: installing the package would start a server.
set -euo pipefail
command -v promtool && exit
folder=$(cd "$(dirname "$0")/../../.." && pwd)/node_modules/.cache/promtool

if [ ! -x "$folder/usr/bin/promtool" ]; then
  mkdir -p "$folder/lists/partial"
  cd "$folder"
  # With its own package lists, apt needs no root.
  apt=(apt-get -qq -o "Dir::State::Lists=$folder/lists" -o "Dir::Cache=$folder/lists")
  "${apt[@]}" update
  # Newer releases have a separate package.
  "${apt[@]}" download promtool 2> /dev/null || "${apt[@]}" download prometheus
  dpkg-deb -x ./*.deb .
  rm -r ./*.deb lists
fi >&2
echo "$folder/usr/bin/promtool"
