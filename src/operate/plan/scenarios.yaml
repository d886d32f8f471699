# Words that would mislead in another situation. A step may have them only if its entry does.
conditional:
  - Point of no return
  - A rollback alone
  - A rollback is a change
  - does not support downgrades
  - This is only for
  - The rest of this step
  - If the last backup
  - has no backup
  - NEW-NAMESPACE
  - both keep running
  - already recreated
  - Upgrade at once
  - rollout restart
  - HOST_NAMESPACE
  - VERSION=
  - VALUES=
  - vcluster upgrade
  - Kubernetes goes from
  - has these changes
  - Use the new values
  - to chart
  - Undo the
  - Revert the
  - In all commands
  - Skip this if your
  - format before 0.20
  - (optional)
  - The chart was
  - Have the changed files ready

a change without downtime is checked, backed up, and can be rolled back:
  change: rolling deployed
  steps:
    check: config current-context … helm history shop … --max=1 … get statefulset/shop-etcd deployment/shop … chart 0.36.x without errors
    back-up: etcdutl 3.6, … etcdctl snapshot save
    upgrade: helm upgrade shop … --values=values.yaml
    roll-back: helm history shop … REVISION='NUMBER' helm rollback shop "$REVISION" … rollout status … the same with both values

a volume is retained and expanded before its StatefulSet is deleted:
  change: claim grows retention delete
  steps:
    <<: &sqlite {check, choose-the-time, cli: vcluster upgrade, back-up}
    retain-claims: patch statefulset/shop --type=merge … "whenDeleted":"Retain" … get pvc/data-shop-0 … ownerReferences
    expand-claims: patch pvc/data-shop-0 --patch='{"spec":{"resources":{"requests":{"storage":"9Gi"}}}}' … get pvc/data-shop-0
    orphan-statefulset: delete statefulset/shop --cascade=orphan
    upgrade:
    finish-or-roll-back: or roll back at once … already recreated … helm rollback

Flux is paused once, and only the StatefulSet of etcd is deleted:
  change: etcd claim grows
  installer: {tool: flux}
  steps:
    check:
    back-up:
    pause: flux suspend
    expand-claims: replaces the control-plane pods, one at a time … new leader. kubectl patch pvc/data-shop-etcd-0 … patch pvc/data-shop-etcd-2
    orphan-statefulset: Have the changed files ready … at once. kubectl delete statefulset/shop-etcd
    upgrade: Use the new values … lastAttemptedRevision … flux resume … labels.chart … AGE shows
    finish-or-roll-back: already recreated … Revert the commit … The chart was 0.36.x.

a failure half-way names the second control plane:
  change: rejected change while the workload kind changes
  steps:
    check:
    choose-the-time:
    back-up:
    orphan-service: delete service/shop --cascade=orphan … Upgrade at once
    upgrade: helm upgrade … rollout restart
    finish-or-roll-back: both keep running … already recreated

the old etcd is deleted after the proof of the copy, and the way back comes last:
  change: deployed to embedded flag members dropped
  steps:
    correct-1: 'replicas: 3'
    check:
    choose-the-time:
    licence: create secret
    snapshot-etcd: etcdctl snapshot save
    upgrade: 'Point of no return: afterwards … with one member … starts 3 at once, which is untested … Stop here … way back is the step … restore the backup'
    check-copied: logs pod/shop-0 --container=syncer … stop here … way back is the step … restore the backup
    drop-flag: backingStore.etcd.embedded.migrateFromDeployedEtcd and controlPlane.backingStore.etcd.deploy … helm upgrade
    delete-old-claims: wait pod --for=delete … delete pvc/data-shop-etcd-0 pvc/data-shop-etcd-1 pvc/data-shop-etcd-2
    restore: upgrade to the new values, … VALUES='FILE' Replace FILE … helm install … NEW-NAMESPACE … "${VALUES:?}" … etcdutl snapshot restore

an unsupported copy is tried elsewhere, and its backup needs a second virtual cluster:
  change: sqlite to embedded
  installer: {tool: flux}
  input: {hasInstallerFile: true, files: {allFileNames: [], newStateFile: shop.yaml}}
  steps:
    check:
    choose-the-time:
    licence:
    cli: vcluster upgrade
    back-up:
    try-on-a-copy:
    upgrade: Point of no return … Use the new values
    restore: VALUES='FILE' Save the previous … helm install … NEW-NAMESPACE … vcluster upgrade … vcluster restore

a database is dumped after the control plane has stopped, and Flux does not interfere:
  change: db elsewhere
  installer: {tool: flux}
  steps:
    check:
    check-host: pg_isready
    automation-off: automatic rollbacks Skip this if your
    back-up:
    pause:
    move-data-first: Have the changed files ready … --replicas=0 … dump
    upgrade: Point of no return … Use the new values
    automation-on: automatic rollbacks again
    restore: cannot be rolled back … A rollback alone … Revert the commits since … The chart was … replaces all data

Argo CD stops its syncs for manual steps:
  change: etcd claim grows
  installer: {tool: argo-cd, isAutomatic: true}
  input: {hasInstallerFile: true}
  steps:
    check: argocd app get
    automation-off: automatic syncs … kubectl patch
    back-up:
    expand-claims:
    orphan-statefulset: Have the changed files ready
    upgrade: Use the new values
    automation-on: automatic syncs again … Deploy it as you usually do
    finish-or-roll-back: already recreated … Revert the … The chart was … Afterwards, do the step … automatic syncs again

an Application without automatic syncs may get them from its set:
  change: etcd claim grows
  installer: {tool: argo-cd}
  input: {hasInstallerFile: true}
  steps:
    check:
    automation-check: is paused … kubectl get
    back-up:
    expand-claims:
    orphan-statefulset: Have the changed files ready
    upgrade: Use the new values
    finish-or-roll-back: already recreated … Revert the … The chart was

Argo CD keeps its syncs otherwise:
  change: rolling deployed
  installer: {tool: argo-cd, wrapper: vcluster}
  steps: {check: Chart.lock, back-up, upgrade: Use the new values, roll-back: Revert the … The chart was}

a wrapper chart has its settings below its key, and unknown names are placeholders:
  change: other user
  installer: {wrapper: vcluster}
  input: {assumedReleaseFields: [name, namespace]}
  steps:
    correct-1: vcluster.controlPlane.
    check: In all commands, replace NAME, NAMESPACE with
    <<: *sqlite
    upgrade: Use the new values. Deploy it as you usually do.
    roll-back: Undo the last change … helm rollback

new nodes are compared with the volumes:
  change: other zones
  steps: {check, check-host: kubectl get nodes, check-zones: get persistentvolumes … nodeAffinity … get nodes --selector … Stop if, <<: *sqlite, upgrade, roll-back}

another cluster domain restarts the workloads inside:
  change: cluster domain
  steps:
    <<: &simple {<<: *sqlite, upgrade}
    recreate-tenant-pods: TENANT_NAMESPACE='default' vcluster connect … -- kubectl rollout restart deployment,statefulset,daemonset --namespace="$TENANT_NAMESPACE"
    roll-back:

copies are listed before they are deleted, and only those of this virtual cluster:
  from: ['0.36', {sync.toHost.ingresses.enabled: true, sync.toHost.priorityClasses.enabled: true}]
  to: ['0.36', {}]
  steps:
    <<: *simple
    delete-copies: >-
      get ingresses … delete ingresses --selector=vcluster.loft.sh/managed-by=shop --namespace=team
      && kubectl delete priorityclasses --selector=vcluster.loft.sh/managed-by=team-x-shop
    roll-back:

copies of routes are named with their group, which others do not share:
  from: ['0.36', {sync.toHost.gatewayApi.httpRoutes.enabled: true}]
  to: ['0.36', {}]
  steps: {<<: *simple, delete-copies: delete httproutes.gateway.networking.k8s.io --selector, roll-back}

copies in synced namespaces are deleted in one at a time:
  from: ['0.36', {sync.toHost.ingresses.enabled: true, <<: &spread {sync.toHost.namespaces: {enabled: true, mappings: {byName: {a: b}}}}}]
  to: ['0.36', *spread]
  steps: {<<: *simple, delete-copies: HOST_NAMESPACE='NAME' … delete ingresses … --namespace="$HOST_NAMESPACE", roll-back}

a harmless upgrade is rolled back first:
  from: ['0.35.3']
  to: ['0.36.1']
  steps:
    <<: *sqlite
    upgrade: Upgrade to 0.36 vcluster upgrade --version=v0.36.1
    roll-back: does not support downgrades
    restore: rollback does not help … The chart was 0.35.3. VALUES='FILE' … vcluster upgrade --version=v0.35.3 … helm upgrade … vcluster restore

each point of no return gets a fresh backup:
  from: ['0.33']
  to: ['0.36.1']
  steps:
    <<: *sqlite
    to-0.34: Upgrade to 0.34 Kubernetes goes from … vcluster upgrade
    snapshot-0.35: fresh backup before 0.35 SNAPSHOTS=
    to-0.35: 'Point of no return: after 0.35, only the backup leads back. Kubernetes goes from v1.35. … to v1.36. … CoreDNS restarts. vcluster upgrade'
    upgrade: Kubernetes goes from … vcluster upgrade
    roll-back: This is only for the upgrade to 0.34, 0.36. … does not support downgrades … helm rollback … The chart was 0.33.x before 0.34, 0.35.x before 0.36. VERSION=
    restore: >-
      A rollback alone … The chart was 0.33.x before 0.34, 0.34.x before 0.35. VERSION='CHART' … VALUES= … vcluster upgrade …
      If the last backup was taken before 0.34: … vcluster restore … If the last backup was taken before 0.35: Volume claims of workloads … Replace NAME … --driver=helm

Terraform changes its own file for each version:
  from: ['0.33', {controlPlane.backingStore.etcd.deploy.enabled: true}]
  to: ['0.35']
  installer: {tool: terraform, areInputsKnown: true}
  input: {hasInstallerFile: true}
  steps:
    check:
    choose-the-time:
    back-up:
    to-0.34: Upgrade to 0.34 Kubernetes goes from … Change your file to chart 0.34.x. Apply the changed configuration. terraform apply Read
    snapshot-0.35:
    upgrade: Upgrade to 0.35 Point of no return … Kubernetes goes from … to chart 0.35.x
    roll-back: This is only for … does not support downgrades … Undo the last … The chart was 0.33.x. … terraform apply
    restore: A rollback alone … Undo the changes of your files since … The chart was … VERSION=

a converted distribution and a later upgrade each have their own way back:
  from: ['0.32', {controlPlane.distro.k3s.enabled: true}]
  to: ['0.35', {}]
  steps:
    check:
    choose-the-time:
    cli: vcluster upgrade
    snapshot:
    to-0.32: Point of no return … Kubernetes goes from … k3s is converted
    to-0.33: vcluster upgrade
    to-0.34: Kubernetes goes from … vcluster upgrade
    snapshot-0.35:
    upgrade: Point of no return … Kubernetes goes from … vcluster upgrade
    roll-back: This is only for … does not support downgrades … The chart was … VERSION=
    restore: If the last backup … VALUES= … NEW-NAMESPACE … vcluster upgrade … The rest of this step … A rollback alone … The chart was 0.34.x.

values that a version on the way rejects get a file of their own:
  from: ['0.35.3', {deploy.volumeSnapshotController.enabled: true}]
  to: ['0.37.0', {telemetry.enabled: false}]
  installer: {tool: terraform}
  steps:
    <<: *sqlite
    to-0.36: 'Kubernetes goes from … values-0.36.yaml has these changes: … because 0.36 lacks it. Change your file to chart 0.36.x. Use the values in values-0.36.yaml. vcluster upgrade'
    upgrade: Kubernetes goes from … to chart … Use the new values. vcluster upgrade
    roll-back: does not support downgrades … Undo the last change of your file, which brings back the previous chart and values. The chart was … VERSION= … Deploy it as you usually do
    restore: Undo the changes … The chart was 0.35.3. vcluster upgrade

Kubernetes is upgraded afterwards, if the reader wants:
  from: ['0.36.1', {controlPlane.backingStore.etcd.deploy.enabled: true, controlPlane.distro.k8s.image.tag: v1.33.4}]
  to: ['0.37']
  installer: {tool: flux}
  steps:
    check:
    choose-the-time:
    back-up:
    upgrade: to chart
    roll-back: This is only for the upgrade to 0.37. … does not support downgrades … Revert the … The chart was
    restore: A rollback alone … Revert the … The chart was … VERSION=
    automation-off-again: (optional) Skip this if your
    snapshot-kubernetes-1.34: before Kubernetes 1.34 (optional)
    kubernetes-1.34: 'Upgrade Kubernetes to 1.34 (optional) Point of no return … leads back. In your file, set controlPlane.distro.k8s.image.tag: v1.34'
    snapshot-kubernetes-1.35: (optional)
    kubernetes-1.35: (optional) Point of no return
    snapshot-kubernetes-1.36: (optional)
    kubernetes-1.36: (optional) Point of no return
    automation-on-again: (optional)

a skipped Kubernetes version is kept first, and each upgrade is required:
  from: ['0.36', {controlPlane.distro.k8s.image.tag: v1.34.0}]
  to: ['0.36', {controlPlane.distro.k8s.image.tag: v1.36.1, telemetry.enabled: false}]
  steps:
    correct-1: 'tag: v1.34.0'
    <<: *sqlite
    upgrade:
    snapshot-kubernetes-1.35:
    kubernetes-1.35: Point of no return … In values.yaml, set
    snapshot-kubernetes-1.36:
    kubernetes-1.36: 'Point of no return … tag: v1.36.1'
    roll-back: This is only for the upgrade to the new values.
    restore: A rollback alone … The chart was 0.36.x. VALUES= … vcluster upgrade

a correction does not bring upgrades of Kubernetes:
  from: ['0.36', {controlPlane.distro.k8s.image.tag: v1.32.1}]
  to: ['0.36', {controlPlane.distro.k8s.image.tag: v1.32.1, controlPlane.statefulSet.persistence.volumeClaim.size: 1Gi}]
  steps: {correct-1: 'size: remove'}

a pinned etcd gets the latest 3.5 release on the way:
  from: ['0.28.1', {controlPlane.backingStore.etcd.deploy: {enabled: true, statefulSet: {image: {tag: 3.5.17-0}}}}]
  to: ['0.29', {controlPlane.backingStore.etcd.deploy.enabled: true}]
  steps:
    check:
    choose-the-time:
    back-up:
    to-0.28: 'Upgrade to 0.28.2 etcd goes from 3.5.17-0 to 3.5.25-0. etcd gets a late 3.5 … values-0.28.yaml has these changes: Upgrade etcd … image.tag: 3.5.25-0 Apply the changed values. helm'
    snapshot-0.29:
    upgrade: Upgrade to 0.29 Point of no return … 3.6
    roll-back: This is only for the upgrade to 0.28.2.
    restore: A rollback alone … The chart was 0.28.1 before 0.28.2, 0.28.2 before 0.29. VERSION= … VALUES=

a version on the way gets its warnings, its repair and its images first:
  from: ['0.30', {policies.networkPolicy.enabled: true, sync.toHost.ingresses.enabled: true, controlPlane.advanced.defaultImageRegistry: corp.example}]
  to: ['0.32']
  steps:
    check:
    mirror: :0.31.3 … :0.32.3
    choose-the-time:
    warnings-0.31: The setting is policies.networkPolicy.workload.ingress
    cli: vcluster upgrade
    back-up:
    to-0.31: 'Upgrade to 0.31 Network policies … has these changes: Allow ingress to port 8443: … [{"ports" … vcluster upgrade'
    warnings: blocks port 8443 … The setting is policies.networkPolicy
    snapshot-0.32:
    upgrade: Point of no return … Kubernetes goes from … vcluster upgrade
    roll-back: This is only for … does not support downgrades
    restore: A rollback alone … cannot be downgraded … The chart was … VERSION= … VALUES= … vcluster upgrade

other values need no new images:
  from: ['0.36', {controlPlane.advanced.defaultImageRegistry: corp.example}]
  to: ['0.36', {controlPlane.advanced.defaultImageRegistry: corp.example, controlPlane.statefulSet.labels.a: b}]
  steps: {<<: *simple, roll-back}

a second paid feature needs no second connection:
  from: ['0.36', {controlPlane.backingStore.etcd.embedded.enabled: true}]
  to: ['0.36', {controlPlane.backingStore.etcd.embedded.enabled: true, controlPlane.coredns.embedded: true}]
  steps: {check, choose-the-time, licence: Confirm that your licence, <<: *simple, roll-back}

the Docker driver is checked by its list:
  from: ['0.35.3', {experimental.docker.nodes: [{name: a}]}]
  to: ['0.36.1']
  installer: {tool: docker}
  steps:
    check: vcluster list … You should see shop in the list
    cli: vcluster upgrade
    snapshot:
    upgrade: vcluster upgrade … loses the data of local volumes … vcluster create shop … 0.36.1
    roll-back: does not support downgrades … The chart was … VALUES= … vcluster upgrade … --values="${VALUES:?}"
    restore: The chart was … VALUES= … vcluster upgrade … vcluster restore

a version with errors stops the plan:
  from: ['0.24', {controlPlane.distro.k0s.enabled: true}]
  to: ['0.27', {}]
  effects: distro-refused
  steps: {distro-refused: second virtual cluster}

a version that rejects the running values is not reached:
  from: ['0.34', {controlPlane.statefulSet.highAvailability.leaseDuration: long}]
  to: ['0.36', {}]
  steps: {fix-running: Do not upgrade to 0.35 yet … leaseDuration}

a release before 0.20 is converted first, and no restore leads back to it:
  from: ['0.20']
  to: ['0.20']
  legacyChart: {version: null}
  input: {migrationMessages: [a is now b]}
  steps:
    change-file: values.yaml has them migrated
    check: chart 0.19 or earlier
    choose-the-time:
    back-up:
    to-0.20: Upgrade to 0.20 … format before 0.20, and values.yaml
    roll-back: does not support downgrades

private nodes are checked after Kubernetes has changed:
  from: ['0.34', {privateNodes.enabled: true, controlPlane.service.spec.type: LoadBalancer}]
  to: ['0.35']
  steps:
    <<: *sqlite
    upgrade: Point of no return … vcluster upgrade
    check-nodes: vcluster connect shop … -- kubectl get nodes
    restore: A rollback alone … The chart was … VALUES= … vcluster upgrade

Standalone replaces its program, and needs no CLI:
  from: ['0.35.3', &standalone {controlPlane.standalone.enabled: true}]
  to: ['0.36.1']
  installer: {tool: standalone}
  input: {assumedReleaseFields: [name, namespace]}
  steps:
    check: In all commands, replace NAME with … current-context … systemctl is-active … get nodes On a control-plane machine … vCluster 0.35.3
    snapshot: Keep a copy … snapshot create
    upgrade: values.yaml /etc/vcluster … v0.36.1/install-standalone.sh … is-active
    roll-back: does not support downgrades … The chart was … VALUES= … v0.35.3/install-standalone.sh
    restore: The chart was … VALUES= … restore

Standalone only restarts for other values:
  from: ['0.36', *standalone]
  to: ['0.36', {<<: *standalone, telemetry.enabled: false}]
  installer: {tool: standalone}
  steps: {check, snapshot, upgrade: new values Apply the changed values … vcluster.yaml && systemctl restart, roll-back: The chart was … VALUES=}

a pod with its data on a node stays there, and stops before the next one starts:
  from: ['0.36', &on-node {controlPlane.statefulSet.persistence: {volumeClaim: {enabled: false}, dataVolume: [{name: data, hostPath: {path: /a}}]}}]
  to: ['0.36', {<<: *on-node, telemetry.enabled: false}]
  installer: {tool: flux}
  steps:
    <<: *sqlite
    check-data-node: kubectl get pods --selector=release=shop --output=wide
    pause: flux suspend
    stop-first: Have the changed files ready … scale deployment/shop --replicas=0 … wait pod
    upgrade: Use the new values … flux resume
    roll-back: Revert the … The chart was

a flag that the Kubernetes of the new chart rejects is removed first:
  from: ['0.26', {controlPlane.distro.k8s.apiServer.extraArgs: [--cloud-config=a]}]
  to: ['0.27']
  steps:
    correct-1: 'Remove --cloud-config … will not start … extraArgs: remove'
    <<: *sqlite
    upgrade: Point of no return … vcluster upgrade
    restore: A rollback alone … The chart was … VALUES= … vcluster upgrade

a patch release gets its CLI, and a restore as the last resort:
  from: ['0.36.0']
  to: ['0.36.1']
  steps:
    <<: *sqlite
    upgrade: Upgrade to 0.36.1 vcluster upgrade --version=v0.36.1
    roll-back:
    restore: The chart was 0.36.0. VALUES= … vcluster upgrade --version=v0.36.0

a rendered chart has no release to show or roll back:
  change: any value restarts
  installer: {isRendered: true}
  steps:
    check: current-context && kubectl get statefulset/shop
    choose-the-time:
    back-up:
    upgrade: Use the new values
    roll-back: Undo the last change … The chart was 0.36.x. Deploy it as you usually do

the lock of a wrapper chart is renewed by hand, unless our command does it:
  from: ['0.35.3']
  to: ['0.36.1']
  installer: {wrapper: vcluster}
  steps:
    <<: *sqlite
    upgrade: dependency to 0.36.1, raise the version of your chart, and run helm dependency update … vcluster upgrade
    roll-back: does not support downgrades … Undo the last change
    restore: Undo the changes … The chart was … vcluster upgrade

nothing is done without a change: {change: same, effects: no-restart, steps: {}}

errors in the new values are fixed before anything runs:
  from: ['0.36']
  to: ['0.36', {controlPlane.service: {spec: {type: NodePort}, httpsNodePort: 443}}]
  steps: {fix-errors: '443', <<: *simple, roll-back}

a harmful value is only corrected: {change: claim shrinks, input: {migrationMessages: [a is now b]}, steps: {change-file: a is now b, correct-1: volumeClaim.size}}
values that Helm rejects get no commands: {change: k3s kept 033, steps: {fix-values: k3s}}
a change that would empty the virtual cluster gets no commands: {change: sqlite in pod any change, steps: {tenant-emptied: Do not make this change}}
