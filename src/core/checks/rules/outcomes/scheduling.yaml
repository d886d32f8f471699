shared:
  - &ha {deployed: true, replicas: 3}
  - &byNode {labelSelector: &own {matchLabels: {app: vcluster}, matchExpressions: [{key: release, operator: Exists}]}, topologyKey: kubernetes.io/hostname}
  - &byZone {labelSelector: *own, topologyKey: topology.kubernetes.io/zone}
  - &stranger {labelSelector: &other {matchLabels: {app: other}}, topologyKey: kubernetes.io/hostname}
  - &wish {weight: 100, podAffinityTerm: *byNode}
  - &zoneWish {weight: 1, podAffinityTerm: *byZone}
  - &strangerWish {weight: 100, podAffinityTerm: *stranger}
  - &overNodes {<<: *byNode, maxSkew: 1, whenUnsatisfiable: DoNotSchedule}
  - &overZones {<<: *byZone, maxSkew: 1, whenUnsatisfiable: DoNotSchedule}
  - &softNodes {<<: *overNodes, whenUnsatisfiable: ScheduleAnyway}
  - &softZones {<<: *overZones, whenUnsatisfiable: ScheduleAnyway}
  - &apart {<<: *ha, required: [*byNode]}
  - &onDemand {csiDrivers: [ebs.csi.eks.amazonaws.com]}
  - &etcdTerm {labelSelector: {matchLabels: {app: vcluster-etcd}}, topologyKey: kubernetes.io/hostname}
  - &etcdApart {members: 3, etcd.scheduling.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution: [*etcdTerm]}
  - &etcdWish {members: 3, etcd.scheduling.affinity.podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution: [{weight: 1, podAffinityTerm: *etcdTerm}]}

cp-antiaffinity-missing:
  - [*ha, {at: scheduling.affinity replicas, says: ^(?!Anti-affinity is only).* All 3 .* may run.* Require different, fixes: [{required: [*byNode]}]}]
  - [{<<: *ha, nodes: 3}, {fixes: [{safe: true, required: [*byNode]}]}]
  - [{<<: *ha, nodes: 1, host: *onDemand}, {fixes: [{safe: true, required: [*byNode]}]}]
  - [{<<: [*ha, *etcdApart]}, {fixes: [{safe: true, required: [*byNode]}]}]
  - [{<<: [*ha, *etcdWish]}, {fixes: [{required: [*byNode]}]}]
  - [{<<: *ha, replicas: 2, preferred: [*wish]}, {says: only preferred Both .* may run, fixes: [{required: [*byNode], preferred: ~}]}]
  - [{<<: *ha, preferred: [*zoneWish, *wish, *strangerWish]}, {fixes: [{required: [*byNode], preferred: [*zoneWish, *strangerWish]}]}]
  - [{<<: *ha, preferred: [*zoneWish]}, {says: ^(?!Anti-affinity is only)}]
  - [{<<: *ha, nodes: 2, spread: [*softZones, *softNodes, &kept {<<: *softNodes, labelSelector: *other}]}, {fixes: [{spread: [*softZones, *kept, *overNodes]}]}]
  - [{<<: *ha, nodes: 2, spread: [{<<: *overNodes, labelSelector: *other}]}, {fixes: [{spread: [*overNodes]}]}]
  - [{<<: *ha, nodes: 1}, {says: All 3 .* only node, fixes: [{nodes: 3, required: [*byNode]}]}]
  - [{<<: *ha, nodes: 2, spread: [*overNodes]}]
  - [{embedded: true, replicas: 3, nodes: 2, spread: [*overNodes], preferred: [*wish]}, {says: may share a node 2 of the 3.* Plan for 3}]
etcd-affinity-drops-default:
  - [{<<: *ha, members: 3, etcd.scheduling.affinity.nodeAffinity: {}}, {at: etcd.scheduling.affinity members}]
  - [{<<: [*ha, *etcdWish]}]
etcd-antiaffinity-soft:
  - [{<<: [*ha, *etcdWish]}, {at: etcd.scheduling.affinity}]
  - [{<<: *ha, members: 3, etcd.scheduling.affinity.nodeAffinity: {}}]
affinity-selector-mismatch:
  - [{<<: *ha, required: [*stranger], nodes: 3}, {is: warning, at: required.0.labelSelector, says: selects app.*other, fixes: [{required: [*byNode]}]}]
  - [{<<: *ha, required: [*stranger], nodes: 2}, {fixes: []}]
  - [{<<: *ha, required: [{<<: *byZone, labelSelector: *other}], nodes: 2}, {fixes: [{required: [*byZone]}]}]
  - [{<<: *ha, preferred: [*strangerWish], nodes: 2}, {at: preferred.0.podAffinityTerm.labelSelector, fixes: [{preferred: [*wish]}]}]
  - [{required: [{topologyKey: kubernetes.io/hostname}]}, {is: info, says: other labels.* Select}]
  - [{scheduling.affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution: [*stranger]}]
antiaffinity-needs-nodes:
  - [*apart, {at: required.0 replicas, asks: nodes, says: with fewer, fixes: []}]
  - [{<<: *apart, nodes: 2}, {is: warning, says: only 2.* for the control plane, fixes: [{required: ~, spread: [*overNodes]}, {required: ~, preferred: [*wish]}]}]
  - [{<<: *ha, required: [*stranger, *byNode], nodes: 1}, {fixes: [{nodes: 3}, {required: [*stranger], preferred: [*wish]}]}]
  - [{<<: *apart, nodes: 1, pasted: [a]}, {fixes: [{required: ~, preferred: [*wish]}]}]
  - [{<<: [*ha, *etcdApart], nodes: 1}, {is: error, says: nodes for etcd}]
  - [{<<: *apart, pasted: [a], scheduling.nodeSelector: {kubernetes.io/arch: s390x}}]
  - [{<<: *apart, nodes: 1, host: *onDemand}]
  - [{<<: *ha, required: [*byZone], pasted: [a, b, b]}, {at: required.0 replicas, says: '3 zones.* 2 \(a, b\)'}]
  - [{<<: *ha, required: [*byZone], pasted: [a, b, c]}]
  - [{<<: *ha, required: [*byZone], pasted: [a, b, ~]}]
  - [{<<: *ha, required: [*byZone]}]
antiaffinity-surge-deadlock:
  - [{<<: [*apart, *etcdApart], replicas: 1, nodes: 1}, {at: required.0}]
  - [{<<: *apart, replicas: 1, nodes: 2}]
  - [{<<: *apart, nodes: 1}]
  - [{required: [*byNode], nodes: 1}]
nodes-no-spare: [[{<<: *apart, pasted: [a, b, c]}, {at: required.0 replicas}], [{<<: *apart, replicas: 1, nodes: 1}], [{<<: *apart, nodes: 3, host: *onDemand}]]
affinity-shape:
  - [{required: [*wish]}, {at: required.0, says: 'only in preferred terms; topologyKey', fixes: [{required: [*byNode]}]}]
  - [{preferred: [{<<: *byZone, weight: 1}]}, {says: ': podAffinityTerm is missing', fixes: [{preferred: [*zoneWish]}]}]
  - [{preferred: [{<<: *wish, weight: 101}]}, {says: ': weight must be between 1 and 100\.', fixes: [{preferred: [*wish]}]}]
  - [{preferred: [{<<: *wish, weight: 0}]}, {fixes: [{preferred: [*wish]}]}]
  - [{preferred: [{<<: *zoneWish, weight: 1.2}]}, {fixes: [{preferred: [*zoneWish]}]}]
  - [{preferred: [{podAffinityTerm: *byNode}]}, {fixes: [{safe: true, preferred: [*wish]}]}]
  - [{required: [{labelSelector: *own}]}, {fixes: [{required: [*byNode]}]}]
  - [{required: [text]}, {says: not a valid affinity term, fixes: []}]
  - - {required: [{<<: *byNode, labelSelector: {matchExpressions: [{operator: In}, {operator: NotIn}, {operator: Is}]}}]}
    - {says: 'In needs values; NotIn needs values; "Is" is not', fixes: []}
  - [{required: [{<<: *byNode, labelSelector: {matchExpressions: [{operator: In, values: [a]}, {operator: Exists}, {operator: DoesNotExist}]}}]}]
  - - scheduling.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms:
        - matchExpressions: [{operator: Gt, values: ['-10']}, {operator: Gt, values: ['8']}, {operator: In, values: [a]}, {operator: Lt, values: ['1.5']}]
    - {is: warning, at: scheduling.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms.0.matchExpressions.3}

spread-few-zones:
  - [{<<: *ha, zones: 3, spread: [*overNodes, *overZones]}, {at: spread.1, says: 'fails, its pods', fixes: [{spread: [*overNodes, *softZones]}]}]
  - [{<<: *ha, zones: 2, spread: [&skewed {<<: *overZones, maxSkew: 2}]}, {says: some of its pods}]
  - [{<<: *ha, zones: 3, spread: [*skewed]}]
  - [{<<: *ha, zones: 4, spread: [*overZones]}]
  - [{<<: *ha, zones: 1, spread: [*overZones]}]
  - [{<<: *ha, zones: 3, spread: [{<<: *overZones, nodeTaintsPolicy: Honor}, &threeZones {<<: *overZones, minDomains: 3}]}]
spread-needs-zones:
  - [{<<: *ha, pasted: [a, b, b], spread: [*threeZones]}, {at: spread.0, says: '2 \(a, b\)', fixes: [{spread: [*softZones]}]}]
  - [{<<: *ha, pasted: [a, b], spread: [&threeNodes {<<: *overNodes, minDomains: 3}]}, {at: spread.0, says: need 3 nodes}]
  - [{<<: *ha, pasted: [a, b], spread: [*threeZones]}, {says: need 3 zones}]
  - [{<<: *ha, replicas: 5, pasted: [a, b, c], spread: [*threeZones, *threeNodes]}]
  - [{<<: *ha, replicas: 4, pasted: [a, b], spread: [{<<: *threeZones, maxSkew: 2}, {<<: *threeNodes, maxSkew: 2}]}]
  - [{<<: *ha, spread: [*threeZones, *threeNodes]}]
spread-selector-mismatch:
  - [{<<: *ha, spread: [*kept]}, {is: warning, at: spread.0.labelSelector, fixes: [{spread: [*softNodes]}]}]
  - [{spread: [*kept]}, {is: info}]
spread-zone-label-missing:
  - [{<<: *ha, spread: [*overZones, *overNodes, *softZones]}, {at: spread.0, asks: zones}]
  - [{<<: *ha, pasted: [~], spread: [*overZones]}, {is: error, at: spread.0, fixes: [{spread: [*softZones]}]}]
  - [{<<: *ha, pasted: [~], spread: [*overZones], scheduling.nodeSelector: {kubernetes.io/arch: s390x}}]
spread-values:
  - [{spread: [{labelSelector: *own}]}, {at: spread.0, says: 'or more; when.*; topologyKey is empty\.', fixes: [{spread: [*softNodes]}]}]
  - [{spread: [{<<: *skewed, whenUnsatisfiable: donotschedule}]}, {fixes: [{spread: [*skewed]}]}]
  - [{spread: [{<<: *byZone, whenUnsatisfiable: DoNotSchedule}]}, {fixes: [{safe: true, spread: [*overZones]}]}]
  - [{spread: [{<<: *softZones, minDomains: 2}]}, {says: ': minDomains needs', fixes: [{spread: [*softZones]}]}]
  - [{spread: [*threeZones]}]
spread-duplicate: [[{spread: [*overZones, *softZones, *skewed]}, {at: spread.2, fixes: [{spread: [*overZones, *softZones]}]}]]
spread-zonal-volumes:
  - [&zonal {platform: gke, spread: [*softNodes, *softZones]}, {at: spread.1.topologyKey claim.storageClass, says: control-plane volume ties}]
  - [{platform: gke, deployed: true, etcdClaim.storageClass: standard, etcd.scheduling.topologySpreadConstraints: [*softZones]}, {says: etcd volume ties}]
  - [{<<: *zonal, host: {storageClasses: [{name: a, isDefault: true, binding: Immediate}]}}, {says: a creates the volumes before}]
  - [{<<: *zonal, host: {storageClasses: [{name: a, isDefault: true, binding: WaitForFirstConsumer}]}}, {says: control-plane pod stays}]
  - [{<<: *zonal, platform: eks, claim.storageClass: gp2}, {}]
  - [{<<: *zonal, platform: eks, claim.storageClass: efs-sc}]
  - [{<<: *zonal, claim.storageClass: mine}]
  - [{<<: *zonal, platform: kind}]
  - [{<<: *zonal, deployed: true}]

embedded-ordered-ready:
  - [{embedded: true, <<: &ordered {scheduling.podManagementPolicy: OrderedReady}}, {at: scheduling.podManagementPolicy}]
  - [*ordered]
etcd-ordered-ready:
  - [{deployed: true, members: 2, etcd.scheduling.podManagementPolicy: OrderedReady}, {at: etcd.scheduling.podManagementPolicy members}]
  - [{members: 2, etcd.scheduling.podManagementPolicy: OrderedReady}]
podmanagement-invalid:
  - [&typos {scheduling.podManagementPolicy: x, etcd.scheduling.podManagementPolicy: x}, {fixes: [{safe: true, scheduling.podManagementPolicy: Parallel}]}]
  - [{<<: *typos, deployed: true}, {at: etcd.scheduling.podManagementPolicy}]
  - [{scheduling.podManagementPolicy: ''}]
  - [*ordered]
podmanagement-no-effect: [[{<<: *ordered, deployed: true}, {at: scheduling.podManagementPolicy}], [*ordered]]
label-values-string:
  - [{scheduling.nodeSelector: {a: true}}, {at: scheduling.nodeSelector.a, says: put true in, fixes: [{safe: true, scheduling.nodeSelector.a: 'true'}]}]
  - [{controlPlane.env: [{name: PIN, value: 1234}]}, {says: put the value in}]
pod-labels-reserved:
  - [{controlPlane.pods.labels: {app: vcluster, release: x}, etcd.pods.labels.app: x}, {at: controlPlane.pods.labels.release}]
  - [{deployed: true, etcd.pods.labels: {app: vcluster-etcd, release: x}}, {at: etcd.pods.labels.release}]
priorityclass-exists: [[{coredns.priorityClassName: high, sync.fromHost.priorityClasses.enabled: true, scheduling.priorityClassName: system-node-critical}, {at: coredns.priorityClassName}]]
priorityclass-system:
  - [&critical {scheduling.priorityClassName: system-cluster-critical, host: {quotas: []}}, {is: info, at: scheduling.priorityClassName, says: may be rejected}]
  - [{<<: *critical, platform: gke, host: {quotas: [{namespace: other}]}}, {is: warning, says: GKE rejects}]
  - [{<<: *critical, platform: gke, host: {quotas: [{namespace: other}, {namespace: team}]}}, {says: may be rejected}]
  - [{<<: *critical, platform: gke, policies.resourceQuota.scopeSelector.matchExpressions: [{}]}, {says: may be rejected}]
  - [{<<: *critical, namespace: kube-system}]
toleration-invalid:
  - [{scheduling.tolerations: [{key: 1, value: true}]}, {at: scheduling.tolerations.0, fixes: [{safe: true, scheduling.tolerations: [{key: '1', value: 'true'}]}]}]
  - [{scheduling.tolerations: [{value: 1, operator: In, effect: x, tolerationSeconds: 1}]}, {says: 'quotes; operator .*; without a key.*; x is not .*; tolerationS', fixes: []}]
  - [{scheduling.tolerations: [{operator: Exists, value: a}]}, {says: ': Exists takes no value\.', fixes: []}]
  - [{scheduling.tolerations: [{key: a, value: {b: c}}]}, {at: scheduling.tolerations.0, fixes: []}]
  - [{scheduling.tolerations: [text]}, {says: not a map}]
  - [{scheduling.tolerations: [{key: a, operator: '', effect: PreferNoSchedule}, {operator: Exists, effect: NoExecute, tolerationSeconds: 1}]}]
toleration-wildcard: [[{scheduling.tolerations: [{value: a}, {key: a, operator: Exists}, {operator: Exists}]}, {at: scheduling.tolerations.2}]]
