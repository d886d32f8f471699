#!/bin/sh
# Stands in for the snapshot commands of the vCluster CLI, with the faults that 0.36.1 and 0.37.0-rc.1 showed.
# `stores/sqlite.ts` sets the variables. Buckets are folders.
set -eu

verb=$1
[ "$verb" != snapshot ] || { shift; verb="snapshot $1"; }
name=$2 address=$3 object=$BUCKETS/${3#s3://} namespace=default
shift 3
while [ $# -gt 0 ]; do
  case $1 in
    --namespace=*) namespace=${1#*=} ;;
    --namespace) shift; namespace=$1 ;;
    --driver) shift ;;
    --driver=helm | --debug | --context=lab) ;;
    *) echo "the rehearsal does not play the option $1" >&2; exit 1 ;;
  esac
  shift
done
kube() { kubectl --namespace="$namespace" "$@"; }
kube get "statefulset/$name" >/dev/null

create() {
  volume=$(kube get "pvc/data-$name-0" --output='jsonpath={.spec.volumeName}')
  work=$(mktemp -d)
  mkdir -p "${object%/*}" "$work/vcluster/mappings"
  cp "$KUBELET_FOLDER/disks/$volume/keys" "$work"
  tar -czf - -C "$work" keys vcluster >"$object"
  rm -r "$work"
}

restore() {
  pod=vcluster-restore-$$ file=/options/snapshot
  case $address in container://*) file=${address#container://} object=$RESTORE_SCRIPT ;; esac
  kube scale "statefulset/$name" --replicas=0
  kube create secret generic "$pod" --from-file="snapshot=$object" --from-file="run=$RESTORE_SCRIPT"
  uid=$(kube create --filename=- --output='jsonpath={.metadata.uid}' <<YAML
apiVersion: v1
kind: Pod
metadata: {name: $pod, labels: {app: vcluster-snapshot}}
spec:
  restartPolicy: Never
  containers:
    - name: snapshot
      image: busybox:1
      command: [sh, /options/run, $file]
      volumeMounts: [{name: data, mountPath: /data}, {name: options, mountPath: /options}]
  volumes:
    - {name: data, persistentVolumeClaim: {claimName: data-$name-0}}
    - {name: options, secret: {secretName: $pod}}
YAML
  )
  kube patch "secret/$pod" --patch="metadata: {ownerReferences: [{apiVersion: v1, kind: Pod, name: $pod, uid: $uid}]}"
  phase=Pending
  while [ "$phase" = Pending ] || [ "$phase" = Running ]; do
    sleep 1
    phase=$(kube get "pod/$pod" --ignore-not-found --output='jsonpath={.status.phase}')
  done
  cat "$KUBELET_FOLDER/pods/$uid/containers/snapshot/current.log"
  code=$(kube get "pod/$pod" --ignore-not-found --output='jsonpath={..terminated.exitCode}')
  # A hang-up skips this, and leaves the pod with its Secret.
  kube delete "pod/$pod" --ignore-not-found
  # Even after an error.
  kube scale "statefulset/$name" --replicas=1
  # A deleted pod counts as a success.
  exit "${code:-0}"
}

case $verb in
  'snapshot create') create ;;
  'snapshot get') if [ -f "$object" ]; then echo Completed; else echo 'No snapshot found'; fi ;;
  restore) restore ;;
  *) echo "the rehearsal does not play vcluster $verb" >&2; exit 1 ;;
esac
