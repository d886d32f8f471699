#!/bin/sh
# The Helm of the rehearsal. It replaces the vCluster chart with our rendering of the values file that the command names, so that nothing is downloaded.
# `shim.ts` sets the variables.
set -eu

refuse() {
  echo "Error: the rehearsal $1" >&2
  exit 1
}

case $1 in
  upgrade | install) ;;
  get | history | list | rollback | status | uninstall | version) exec "$SHIM_HELM" "$@" ;;
  *) refuse "does not play helm $1" ;;
esac

verb=$1 name=$2 chart=$3 repository='' version='' values=''
shift 3
for word; do
  shift
  case $word in
    --repo=*) repository=${word#*=} && continue ;;
    --version=*) version=${word#*=} && continue ;;
    --values=*) values=${word#*=} ;;
  esac
  set -- "$@" "$word"
done

[ "$chart $repository" = 'vcluster https://charts.loft.sh' ] || refuse "has no chart $chart in \"$repository\""
checksum=$(sha256sum <"$values")
rendering=$SHIM_CHARTS/$version-${checksum%% *}
[ -d "$rendering" ] || refuse "has not rendered $values with the chart \"$version\""
exec "$SHIM_HELM" "$verb" "$name" "$rendering" "$@"
