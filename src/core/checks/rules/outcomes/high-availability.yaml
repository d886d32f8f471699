shared:
  - &ha {deployed: true, replicas: 3}
  - &limited {<<: *ha, budget.enabled: true}
  - &quorum {embedded: true, replicas: 5, budget.enabled: true}
  - &ownVolume {claim.enabled: false, dataVolume: [{name: data, emptyDir: {}}]}
  - &apart [{labelSelector: {matchLabels: {app: vcluster}, matchExpressions: [{key: release, operator: Exists}]}, topologyKey: kubernetes.io/hostname}]
  - &threeMembers
    members: 3
    hostBudget: vcluster-etcd
    etcd.scheduling.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution:
      - {labelSelector: {matchLabels: {app: vcluster-etcd}, matchExpressions: [{key: release, operator: Exists}]}, topologyKey: kubernetes.io/hostname}

ha-cp-single-etcd-many:
  - [{deployed: true, members: 2}, {at: members replicas, fixes: [{replicas: 3}]}]
  - [{deployed: true, members: 3, <<: *ownVolume}, {fixes: []}]
  - [{deployed: true}]
  - [{members: 3}]
ha-even-is-fine: [[{deployed: true, replicas: 2}, {at: replicas}], [{replicas: 2}], [{embedded: true, replicas: 2}], [{deployed: true, replicas: 0}], [*ha]]
ha-host-outage: [[*ha, {at: replicas}], [{replicas: 3}], [{deployed: true}]]
ha-replicas-invalid:
  - [{deployed: true, replicas: '5'}, {at: replicas, fixes: [{replicas: 5}]}]
  - [{deployed: true, replicas: '55'}, {fixes: [{replicas: 3}]}]
  - [{replicas: 1.5}, {fixes: [{replicas: 1}]}]
  - [{replicas: 0}]
ha-replicas-many: [[{replicas: 6}, {at: replicas}], [{replicas: 5}]]
ha-single-production:
  - [{intent: production, deployed: true}, {at: replicas, fixes: [{replicas: 3}]}]
  - [{intent: production, deployed: true, <<: *ownVolume}, {fixes: []}]
  - [{intent: production}, {fixes: []}]
ha-probes-off:
  - [{<<: *ha, controlPlane.probes: {livenessProbe: &off {enabled: false}, readinessProbe: *off, startupProbe: *off}}, {says: 'livenessProbe, readinessProbe, startupProbe'}]
  - [{controlPlane.probes.livenessProbe: *off}]
ha-role-disabled:
  - [{embedded: true, rbac.role.enabled: false}, {is: info, at: rbac.role.enabled, fixes: [{rbac: ~}]}]
  - [{<<: *ha, rbac.role.overwriteRules: [{resources: [pods]}]}, {is: warning, at: rbac.role.overwriteRules, fixes: []}]
  - [{<<: *ha, rbac.role.overwriteRules: [{resources: [pods]}, {apiGroups: [coordination.k8s.io], resources: [leases], verbs: ['*']}]}]
  - [{rbac.role.enabled: false}]
ha-sqlite-replicas:
  - - {replicas: 2}
    - {is: error, at: replicas, says: cannot share.* Use deployed, fixes: [{<<: *ha, members: 3}, {embedded: true, replicas: 3}, {replicas: 1}]}
  - [{replicas: 3, sqlite: true}, {fixes: [{replicas: 1}, {sqlite: ~, embedded: true}, {sqlite: ~, deployed: true, members: 3}]}]
  - [{replicas: 2, running: {}}, {says: startup. Use 1 replica}]
  - [{replicas: 2, chart: '0.20'}, {says: different data}]
  - [{replicas: 2, tool: standalone}, {at: replicas, fixes: [{replicas: ~}]}]

ha-lease-order:
  - [{<<: *ha, leaseDuration: 1, renewDeadline: 1}, {at: leaseDuration renewDeadline, fixes: [{safe: true, leaseDuration: 2}]}]
  - [{<<: *ha, leaseDuration: 0}]
  - [{leaseDuration: 5}]
ha-lease-positive: [[{<<: *ha, leaseDuration: 1, renewDeadline: 0, retryPeriod: 0}, {at: renewDeadline retryPeriod, says: 'renewDeadline, retryPeriod'}], [{retryPeriod: 0}]]
ha-lease-slow: [[{<<: *ha, leaseDuration: 121}, {at: leaseDuration}], [{<<: *ha, leaseDuration: 120}], [{leaseDuration: 121}]]
ha-lease-tight:
  - [{<<: *ha, leaseDuration: 9, renewDeadline: 8, retryPeriod: 5}, {at: leaseDuration, says: lease of 9}]
  - [{<<: *ha, leaseDuration: 10, renewDeadline: 3, retryPeriod: 1}, {at: renewDeadline retryPeriod, says: only 1.8 s}]
  - [{<<: *ha, leaseDuration: 10, renewDeadline: 8, retryPeriod: 5}]
  - [{<<: *ha, leaseDuration: 8, renewDeadline: 8, retryPeriod: 5}]
  - [{<<: *ha, leaseDuration: 9, renewDeadline: 8, retryPeriod: 0}]
  - [{<<: *ha, renewDeadline: 18}]
  - [{renewDeadline: 19}]
ha-lease-type:
  - [{leaseDuration: 30 s}, {at: leaseDuration, says: leaseDuration takes, fixes: [{safe: true, leaseDuration: 30}]}]
  - [{leaseDuration: '30'}, {says: Use 30}]
  - [{leaseDuration: 1m30s}, {at: leaseDuration, fixes: [{safe: true, leaseDuration: ~}]}]
  - [{leaseDuration: 1.5}, {}]
ha-lease-unused: [[{leaseDuration: 70}, {at: leaseDuration}], [{renewDeadline: 30}, {at: renewDeadline}], [{retryPeriod: 5}, {at: retryPeriod}]]
ha-renew-retry:
  - [{<<: *ha, renewDeadline: 1, retryPeriod: 1}, {at: renewDeadline retryPeriod, fixes: [{safe: true, renewDeadline: 2}]}]
  - [{<<: *ha, renewDeadline: 36, retryPeriod: 30}, {fixes: [{safe: true, renewDeadline: 60, leaseDuration: 90}]}]
  - [{<<: *ha, renewDeadline: 0}]
  - [{renewDeadline: 1}]

embedded-even-replicas:
  - [{embedded: true, replicas: 2}, {at: replicas, says: either one.* Use 3 replicas, fixes: [{replicas: 3}]}]
  - [{embedded: true, replicas: 2, nodes: 2}, {says: Use 1 replica$, fixes: [{replicas: 1}]}]
  - [{embedded: true, replicas: 4, running: {embedded: true, replicas: 4}}, {fixes: [{replicas: 5}]}]
  - [{embedded: true, replicas: 0}]
  - [{deployed: true, replicas: 2}]
embedded-helm-bootstrap: [[*quorum, {at: replicas}], [{<<: *quorum, running: {}}], [*ha]]
embedded-single:
  - [{embedded: true, intent: production}, {at: replicas, fixes: [{replicas: 3}]}]
  - [{embedded: true, intent: production, <<: *ownVolume}, {fixes: []}]
  - [{intent: production}]
etcd-replicas-even:
  - [{deployed: true, members: 4, nodes: 5}, {at: members, says: one failure, fixes: [{members: 3}, {members: 5}]}]
  - [{deployed: true, members: 6, nodes: 6}, {says: '2 failures, the same as 5', fixes: [{members: 5}]}]
  - [{deployed: true, members: 0}]
  - [{members: 2}]
etcd-replicas-many: [[{deployed: true, members: 8}, {at: members}], [{deployed: true, members: 7}], [{members: 9}]]
etcd-replicas-one:
  - [*ha, {at: members replicas, says: 3 control-plane, fixes: [*threeMembers]}]
  - [{deployed: true, intent: production, nodes: 2}, {at: members, says: Everything, fixes: [{members: 3}]}]
  - [{<<: *ha, running: *ha}, {fixes: []}]
etcd-replicas-zero:
  - [{deployed: true, members: 0}, {is: warning, at: members, says: Use 1 etcd, fixes: [{members: 1}]}]
  - [{deployed: true, members: -1, intent: production, nodes: 3}, {is: error, fixes: [*threeMembers]}]
  - [{<<: *ha, members: 0}, {fixes: [*threeMembers]}]
ha-replicas-zero:
  - [{deployed: true, members: 3, replicas: 0}, {at: replicas, says: Use 3 replicas, fixes: [{replicas: 3, required: *apart, dnsReplicas: 2}]}]
  - [{<<: *quorum, replicas: 0}, {says: Use 3}]
  - [{embedded: true, replicas: 0, dnsReplicas: 3, required: *apart}, {fixes: [{replicas: 3}]}]
  - [{embedded: true, replicas: 0}, {fixes: [{replicas: 1}]}]
  - [{deployed: true, replicas: 0, dnsReplicas: 2}, {says: Use 1}]
  - [{database: true, replicas: 0, dnsReplicas: 2, <<: *ownVolume}, {says: Use 1}]
  - [{replicas: 0, dnsReplicas: 2}, {says: Use 1}]
coredns-replicas-zero:
  - [{dnsReplicas: 0}, {at: dnsReplicas, says: Use 1 CoreDNS, fixes: [{dnsReplicas: 1}]}]
  - [{<<: *ha, dnsReplicas: 0}, {says: Use 2 CoreDNS, fixes: [{dnsReplicas: 2}]}]
coredns-single: [[*ha, {at: dnsReplicas replicas, fixes: [{dnsReplicas: 2}]}], [{<<: *ha, nodes: 1}, {fixes: []}], [{<<: *ha, coredns.enabled: false}]]
coredns-antiaffinity-missing:
  - [{dnsReplicas: 2, nodes: 1}, {at: dns.topologySpreadConstraints dnsReplicas, says: Both .* only node, fixes: [{dnsReplicas: 1}]}]
  - [{<<: *ha, dnsReplicas: 2, nodes: 1}, {says: Plan for 2 nodes}]
  - [{dnsReplicas: 2, dns.topologySpreadConstraints: []}, {says: Require different nodes}]

pdb-empty-blocks-all: [[*limited, {at: budget.enabled budget.minAvailable budget.maxUnavailable}], [{<<: *limited, budget.minAvailable: 1}]]
pdb-max-ge-quorum:
  - [{<<: *quorum, budget.maxUnavailable: 41%}, {at: budget.maxUnavailable replicas, says: 3 of 5 .* loss of 2, fixes: [{budget.maxUnavailable: 1}]}]
  - [{<<: *quorum, budget.maxUnavailable: 40%}]
  - [{<<: *quorum, replicas: 3, budget.minAvailable: '1'}, {at: budget.minAvailable replicas, says: one eviction}]
  - [{<<: *quorum, budget.minAvailable: 3}]
  - [{<<: *quorum, budget.minAvailable: 0}]
  - [{<<: *quorum, budget.maxUnavailable: 3 or 4}]
  - [{<<: *quorum, replicas: 2, budget.maxUnavailable: 2}, {fixes: [{replicas: 3, budget.maxUnavailable: 1}]}]
  - [{<<: *quorum, replicas: 0, budget.maxUnavailable: 2}]
pdb-min-ge-replicas:
  - [{<<: *limited, budget.minAvailable: 67%}, {at: budget.minAvailable replicas, says: '3 of 3 pods \(67%\)'}]
  - [{<<: *limited, budget.minAvailable: '3'}, {says: '3 of 3 pods,'}]
  - [{<<: *limited, budget.minAvailable: 3, replicas: 0}]
pdb-missing:
  - [{replicas: 2, chart: '0.31'}, {at: replicas, fixes: [{safe: true, budget: {enabled: true, maxUnavailable: 1}}]}]
  - [{<<: *ha, chart: '0.30'}, {fixes: [{safe: true, hostBudget: vcluster}]}]
  - [{<<: *limited, chart: '0.30'}]
pdb-single-replica: [[{budget.enabled: true}, {at: budget.enabled replicas}]]
pdb-zero-ignored: [[{<<: *limited, budget.minAvailable: 0, budget.maxUnavailable: 0}, {says: minAvailable and maxUnavailable set}]]
pdb-both: [[{<<: *limited, budget.minAvailable: 2, budget.maxUnavailable: 1}, {fixes: [{safe: true, budget.minAvailable: ~}, {budget.maxUnavailable: ~}]}], [{<<: *limited, budget.minAvailable: 2}]]
pdb-policy:
  - [{<<: *limited, budget.unhealthyPodEvictionPolicy: IfHealthyBudget, kubeVersion: '1.27'}]
  - [{<<: *limited, budget.unhealthyPodEvictionPolicy: IfHealthyBudget, kubeVersion: '1.26'}, {fixes: [{safe: true, budget.unhealthyPodEvictionPolicy: ~}]}]
  - [{<<: *limited, budget.unhealthyPodEvictionPolicy: Never}, {at: budget.unhealthyPodEvictionPolicy, fixes: [{budget.unhealthyPodEvictionPolicy: AlwaysAllow}]}]
  - [{<<: *limited, budget.unhealthyPodEvictionPolicy: ''}]
  - [{budget.unhealthyPodEvictionPolicy: Never}]
pdb-spec-key:
  - [{budget.spec: &spec {maxUnavailable: 1, unhealthyPodEvictionPolicy: AlwaysAllow}}, {at: budget.spec, fixes: [{safe: true, budget: *spec}]}]
  - [{budget.spec: {minAvailable: 2, maxUnavailable: ~}}, {fixes: [{safe: true, budget: {minAvailable: 2}}]}]
pdb-unsupported:
  - [{<<: *limited, chart: '0.30'}, {at: budget, fixes: [{budget: ~, hostBudget: vcluster}]}]
  - [{<<: *limited, chart: '0.30', hostBudget: vcluster}, {fixes: [{budget: ~}]}]
  - [{budget.enabled: false, chart: '0.30'}, {says: Remove the settings}]
pdb-value-type:
  - [{<<: *limited, budget.minAvailable: 1 or 2}, {at: budget.minAvailable, says: minAvailable takes}]
  - [{<<: *limited, budget.maxUnavailable: 0.5}, {}]
