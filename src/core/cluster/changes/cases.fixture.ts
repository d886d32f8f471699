import type { JsonObject } from '../../text/json.ts'

/** A change to a running virtual cluster, and its effects. Values are keyed by dotted path. */
interface Case {
  readonly name: string
  readonly from: readonly [chart: string, values: JsonObject, created?: string]
  readonly to: readonly [chart: string, values: JsonObject]
  /** Severity (E, W, I), effect and steps, in the order of the result. */
  readonly effects: readonly string[]
}

/** Derived manually from the sources of vCluster, its chart, Kubernetes and etcd. */
export const cases: readonly Case[] = [
  { name: 'same', from: ['0.36', {}], to: ['0.36', {}], effects: ['I no-restart'] },
  {
    name: 'any value restarts',
    from: ['0.36', {}],
    to: ['0.36', { 'telemetry.enabled': false }],
    effects: ['W api-away choose-the-time'],
  },
  {
    name: 'ingress restarts too',
    from: ['0.36', { 'controlPlane.ingress.enabled': true, 'controlPlane.ingress.host': 'a.example.com' }],
    to: ['0.36', { 'controlPlane.ingress.enabled': true, 'controlPlane.ingress.host': 'b.example.com' }],
    effects: ['W api-away choose-the-time'],
  },
  {
    name: 'rolling deployed',
    from: [
      '0.36',
      {
        'controlPlane.backingStore.etcd.deploy.enabled': true,
        'controlPlane.backingStore.etcd.deploy.statefulSet.highAvailability.replicas': 3,
        'controlPlane.statefulSet.highAvailability.replicas': 3,
      },
    ],
    to: [
      '0.36',
      {
        'controlPlane.backingStore.etcd.deploy.enabled': true,
        'controlPlane.backingStore.etcd.deploy.statefulSet.highAvailability.replicas': 3,
        'controlPlane.statefulSet.highAvailability.replicas': 3,
        'controlPlane.statefulSet.resources.limits.memory': '3Gi',
      },
    ],
    effects: ['I rolling'],
  },
  {
    name: 'rolling embedded',
    from: [
      '0.36',
      {
        'controlPlane.backingStore.etcd.embedded.enabled': true,
        'controlPlane.statefulSet.highAvailability.replicas': 3,
      },
    ],
    to: [
      '0.36',
      {
        'controlPlane.backingStore.etcd.embedded.enabled': true,
        'controlPlane.statefulSet.highAvailability.replicas': 3,
        'controlPlane.statefulSet.resources.limits.memory': '3Gi',
      },
    ],
    effects: ['I rolling'],
  },
  {
    name: 'single deployment rolls over',
    from: [
      '0.36',
      {
        'controlPlane.backingStore.etcd.deploy.enabled': true,
        'controlPlane.backingStore.etcd.deploy.statefulSet.highAvailability.replicas': 1,
      },
    ],
    to: [
      '0.36',
      {
        'controlPlane.backingStore.etcd.deploy.enabled': true,
        'controlPlane.backingStore.etcd.deploy.statefulSet.highAvailability.replicas': 1,
        'telemetry.enabled': false,
      },
    ],
    effects: ['I rolling', 'I two-syncers'],
  },
  {
    name: 'etcd resources single',
    from: [
      '0.36',
      {
        'controlPlane.backingStore.etcd.deploy.enabled': true,
        'controlPlane.backingStore.etcd.deploy.statefulSet.highAvailability.replicas': 1,
      },
    ],
    to: [
      '0.36',
      {
        'controlPlane.backingStore.etcd.deploy.enabled': true,
        'controlPlane.backingStore.etcd.deploy.statefulSet.highAvailability.replicas': 1,
        'controlPlane.backingStore.etcd.deploy.statefulSet.resources.requests.cpu': '1',
      },
    ],
    effects: ['W etcd-away choose-the-time', 'I rolling', 'I two-syncers'],
  },
  {
    name: 'etcd resources three',
    from: [
      '0.36',
      {
        'controlPlane.backingStore.etcd.deploy.enabled': true,
        'controlPlane.backingStore.etcd.deploy.statefulSet.highAvailability.replicas': 3,
        'controlPlane.statefulSet.highAvailability.replicas': 3,
      },
    ],
    to: [
      '0.36',
      {
        'controlPlane.backingStore.etcd.deploy.enabled': true,
        'controlPlane.backingStore.etcd.deploy.statefulSet.highAvailability.replicas': 3,
        'controlPlane.backingStore.etcd.deploy.statefulSet.resources.requests.cpu': '1',
        'controlPlane.statefulSet.highAvailability.replicas': 3,
      },
    ],
    effects: ['I etcd-rolling', 'I rolling'],
  },
  {
    name: 'claim grows',
    from: ['0.36', {}],
    to: ['0.36', { 'controlPlane.statefulSet.persistence.volumeClaim.size': '20Gi' }],
    effects: [
      'E claims-grow-by-hand expand-claims orphan-statefulset upgrade',
      'W api-away choose-the-time',
      'W half-applied finish-or-roll-back',
    ],
  },
  {
    name: 'claim shrinks',
    from: ['0.36', { 'controlPlane.statefulSet.persistence.volumeClaim.size': '20Gi' }],
    to: ['0.36', {}],
    effects: [
      'E claims-never-shrink keep-value',
      'W api-away choose-the-time',
      'W half-applied finish-or-roll-back',
    ],
  },
  {
    name: 'claim class',
    from: ['0.36', {}],
    to: ['0.36', { 'controlPlane.statefulSet.persistence.volumeClaim.storageClass': 'fast' }],
    effects: [
      'E claim-class-fixed keep-value',
      'W api-away choose-the-time',
      'W half-applied finish-or-roll-back',
    ],
  },
  {
    name: 'claim grows retention delete',
    from: ['0.36', { 'controlPlane.statefulSet.persistence.volumeClaim.retentionPolicy': 'Delete' }],
    to: [
      '0.36',
      {
        'controlPlane.statefulSet.persistence.volumeClaim.retentionPolicy': 'Delete',
        'controlPlane.statefulSet.persistence.volumeClaim.size': '9Gi',
      },
    ],
    effects: [
      'E claims-grow-by-hand retain-claims expand-claims orphan-statefulset upgrade',
      'W api-away choose-the-time',
      'W half-applied finish-or-roll-back',
    ],
  },
  {
    name: 'retention policy is free',
    from: ['0.36', {}],
    to: ['0.36', { 'controlPlane.statefulSet.persistence.volumeClaim.retentionPolicy': 'Delete' }],
    effects: ['W api-away choose-the-time'],
  },
  {
    name: 'pod management',
    from: ['0.36', {}],
    to: ['0.36', { 'controlPlane.statefulSet.scheduling.podManagementPolicy': 'OrderedReady' }],
    effects: [
      'E pod-management-fixed orphan-statefulset upgrade',
      'W api-away choose-the-time',
      'W half-applied finish-or-roll-back',
    ],
  },
  {
    name: 'etcd claim grows',
    from: [
      '0.36',
      {
        'controlPlane.backingStore.etcd.deploy.enabled': true,
        'controlPlane.backingStore.etcd.deploy.statefulSet.highAvailability.replicas': 3,
        'controlPlane.statefulSet.highAvailability.replicas': 3,
      },
    ],
    to: [
      '0.36',
      {
        'controlPlane.backingStore.etcd.deploy.enabled': true,
        'controlPlane.backingStore.etcd.deploy.statefulSet.highAvailability.replicas': 3,
        'controlPlane.backingStore.etcd.deploy.statefulSet.persistence.volumeClaim.size': '20Gi',
        'controlPlane.statefulSet.highAvailability.replicas': 3,
      },
    ],
    effects: [
      'E claims-grow-by-hand expand-claims orphan-statefulset upgrade',
      'W half-applied finish-or-roll-back',
      'I rolling',
    ],
  },
  {
    name: 'etcd claim off',
    from: [
      '0.36',
      {
        'controlPlane.backingStore.etcd.deploy.enabled': true,
        'controlPlane.backingStore.etcd.deploy.statefulSet.highAvailability.replicas': 1,
      },
    ],
    to: [
      '0.36',
      {
        'controlPlane.backingStore.etcd.deploy.enabled': true,
        'controlPlane.backingStore.etcd.deploy.statefulSet.highAvailability.replicas': 1,
        'controlPlane.backingStore.etcd.deploy.statefulSet.persistence.volumeClaim.enabled': false,
      },
    ],
    effects: [
      'E claims-renamed keep-value',
      'W etcd-away choose-the-time',
      'W half-applied finish-or-roll-back',
      'I rolling',
      'I two-syncers',
    ],
  },
  {
    name: 'cluster ip',
    from: ['0.36', {}],
    to: ['0.36', { 'controlPlane.service.spec.clusterIP': '10.96.7.7' }],
    effects: [
      'E cluster-ip-fixed orphan-service upgrade',
      'W api-away choose-the-time',
      'W half-applied finish-or-roll-back',
    ],
  },
  {
    // Measured with Helm 4.1.4 and Kubernetes 1.36.2.
    name: 'same claim size in another unit',
    from: ['0.36', {}],
    to: ['0.36', { 'controlPlane.statefulSet.persistence.volumeClaim.size': '5120Mi' }],
    effects: ['W api-away choose-the-time'],
  },
  {
    name: 'headless to address',
    from: ['0.36', { 'controlPlane.service.spec.clusterIP': 'None' }],
    to: ['0.36', {}],
    effects: ['W api-away choose-the-time', 'W headless-kept orphan-service upgrade'],
  },
  {
    name: 'headless to load balancer',
    from: ['0.36', { 'controlPlane.service.spec.clusterIP': 'None' }],
    to: ['0.36', { 'controlPlane.service.spec.type': 'LoadBalancer' }],
    effects: [
      'E cluster-ip-fixed orphan-service upgrade',
      'W api-away choose-the-time',
      'W half-applied finish-or-roll-back',
    ],
  },
  // The next five were measured with Helm 4.1.4 and Kubernetes 1.36.2.
  {
    name: 'load balancer class',
    from: ['0.36', { 'controlPlane.service.spec.type': 'LoadBalancer' }],
    to: [
      '0.36',
      {
        'controlPlane.service.spec.type': 'LoadBalancer',
        'controlPlane.service.spec.loadBalancerClass': 'example.com/internal',
      },
    ],
    effects: [
      'E load-balancer-class-fixed orphan-service upgrade',
      'W api-away choose-the-time',
      'W half-applied finish-or-roll-back',
    ],
  },
  {
    name: 'IPv6 instead of IPv4',
    from: ['0.36', {}],
    to: ['0.36', { 'controlPlane.service.spec.ipFamilies': ['IPv6'] }],
    effects: ['E field-fixed keep-value', 'W api-away choose-the-time', 'W half-applied finish-or-roll-back'],
  },
  {
    name: 'external name',
    from: ['0.36', {}],
    to: [
      '0.36',
      {
        'controlPlane.service.spec.type': 'ExternalName',
        'controlPlane.service.spec.externalName': 'a.example.com',
      },
    ],
    effects: ['E service-redirected keep-value', 'W api-away choose-the-time'],
  },
  {
    name: 'service account off',
    from: ['0.36', {}],
    to: ['0.36', { 'controlPlane.advanced.serviceAccount.enabled': false }],
    effects: ['E account-removed keep-value', 'E api-down roll-back'],
  },
  {
    name: 'rejected change while the workload kind changes',
    from: [
      '0.36',
      {
        'controlPlane.backingStore.etcd.deploy.enabled': true,
        'controlPlane.service.spec.clusterIP': '10.96.50.1',
      },
    ],
    to: [
      '0.36',
      {
        'controlPlane.backingStore.etcd.deploy.enabled': true,
        'controlPlane.service.spec.clusterIP': '10.96.50.2',
        'controlPlane.statefulSet.persistence.volumeClaim.enabled': true,
      },
    ],
    effects: [
      'E cluster-ip-fixed orphan-service upgrade',
      'E two-control-planes finish-or-roll-back',
      'W half-applied finish-or-roll-back',
      'W workload-replaced choose-the-time',
    ],
  },
  {
    name: 'service off',
    from: ['0.36', {}],
    to: ['0.36', { 'controlPlane.service.enabled': false }],
    effects: ['E api-down roll-back', 'E service-removed keep-value'],
  },
  {
    name: 'to load balancer',
    from: ['0.36', {}],
    to: ['0.36', { 'controlPlane.service.spec.type': 'LoadBalancer' }],
    effects: ['W api-away choose-the-time'],
  },
  {
    name: 'from load balancer',
    from: ['0.36', { 'controlPlane.service.spec.type': 'LoadBalancer' }],
    to: ['0.36', {}],
    effects: ['W address-lost', 'W api-away choose-the-time'],
  },
  {
    name: 'deployed to embedded flag members dropped',
    from: [
      '0.36',
      {
        'controlPlane.backingStore.etcd.deploy.enabled': true,
        'controlPlane.backingStore.etcd.deploy.statefulSet.highAvailability.replicas': 3,
        'controlPlane.statefulSet.highAvailability.replicas': 3,
      },
    ],
    to: [
      '0.36',
      {
        'controlPlane.backingStore.etcd.embedded.enabled': true,
        'controlPlane.backingStore.etcd.embedded.migrateFromDeployedEtcd': true,
        'controlPlane.statefulSet.highAvailability.replicas': 3,
      },
    ],
    effects: [
      'E etcd-quorum-lost keep-value',
      'W store-copied snapshot-etcd upgrade check-copied drop-flag delete-old-claims',
      'W workload-replaced choose-the-time',
    ],
  },
  {
    name: 'deployed to embedded no flag',
    from: [
      '0.36',
      {
        'controlPlane.backingStore.etcd.deploy.enabled': true,
        'controlPlane.backingStore.etcd.deploy.statefulSet.highAvailability.replicas': 1,
      },
    ],
    to: ['0.36', { 'controlPlane.backingStore.etcd.embedded.enabled': true }],
    effects: ['E tenant-emptied keep-value', 'W workload-replaced choose-the-time'],
  },
  {
    name: 'deployed to embedded no flag 022',
    from: [
      '0.22',
      {
        'controlPlane.backingStore.etcd.deploy.enabled': true,
        'controlPlane.backingStore.etcd.deploy.statefulSet.highAvailability.replicas': 1,
      },
    ],
    to: ['0.22', { 'controlPlane.backingStore.etcd.embedded.enabled': true }],
    effects: ['E tenant-scrambled keep-value', 'W workload-replaced choose-the-time'],
  },
  {
    name: 'sqlite to embedded',
    from: ['0.36', {}],
    to: ['0.36', { 'controlPlane.backingStore.etcd.embedded.enabled': true }],
    effects: ['E store-copy-unsupported try-on-a-copy', 'W api-away choose-the-time'],
  },
  {
    name: 'sqlite to deployed',
    from: ['0.36', {}],
    to: [
      '0.36',
      {
        'controlPlane.backingStore.etcd.deploy.enabled': true,
        'controlPlane.backingStore.etcd.deploy.statefulSet.highAvailability.replicas': 3,
        'controlPlane.statefulSet.highAvailability.replicas': 3,
      },
    ],
    effects: ['E tenant-emptied keep-value', 'W workload-replaced choose-the-time'],
  },
  {
    name: 'sqlite to deployed 024',
    from: ['0.24', {}],
    to: [
      '0.24',
      {
        'controlPlane.backingStore.etcd.deploy.enabled': true,
        'controlPlane.backingStore.etcd.deploy.statefulSet.highAvailability.replicas': 1,
      },
    ],
    effects: ['E api-down roll-back', 'E store-refused keep-value'],
  },
  {
    name: 'sqlite to external db',
    from: ['0.36', {}],
    to: [
      '0.36',
      {
        'controlPlane.backingStore.database.external.enabled': true,
        'controlPlane.backingStore.database.external.dataSource': 'postgres://u:p@db:5432/team',
      },
    ],
    effects: ['E tenant-emptied keep-value', 'W workload-replaced choose-the-time'],
  },
  {
    name: 'sqlite to external db 023',
    from: ['0.23', {}],
    to: [
      '0.23',
      {
        'controlPlane.backingStore.database.external.enabled': true,
        'controlPlane.backingStore.database.external.dataSource': 'postgres://u:p@db:5432/team',
      },
    ],
    effects: ['E api-down roll-back', 'E store-refused keep-value'],
  },
  {
    name: 'embedded to sqlite recorded',
    from: ['0.32', { 'controlPlane.backingStore.etcd.embedded.enabled': true }],
    to: ['0.33', {}],
    effects: ['E api-down roll-back', 'E store-refused keep-value'],
  },
  {
    name: 'embedded to sqlite unknown',
    from: ['0.36', { 'controlPlane.backingStore.etcd.embedded.enabled': true }],
    to: ['0.36', {}],
    effects: [
      'E store-perhaps-unchecked keep-value',
      'E tenant-emptied keep-value',
      'W api-away choose-the-time',
    ],
  },
  {
    name: 'embedded to sqlite new',
    from: ['0.36', { 'controlPlane.backingStore.etcd.embedded.enabled': true }, '0.34'],
    to: ['0.36', {}],
    effects: ['E store-unchecked keep-value', 'E tenant-emptied keep-value', 'W api-away choose-the-time'],
  },
  {
    name: 'embedded to deployed old',
    from: [
      '0.36',
      {
        'controlPlane.backingStore.etcd.embedded.enabled': true,
        'controlPlane.statefulSet.highAvailability.replicas': 3,
      },
      '0.30',
    ],
    to: [
      '0.36',
      {
        'controlPlane.backingStore.etcd.deploy.enabled': true,
        'controlPlane.backingStore.etcd.deploy.statefulSet.highAvailability.replicas': 3,
        'controlPlane.statefulSet.highAvailability.replicas': 3,
      },
    ],
    effects: ['E api-down roll-back', 'E store-refused keep-value'],
  },
  {
    name: 'external etcd to deployed',
    from: [
      '0.36',
      {
        'controlPlane.backingStore.etcd.external.enabled': true,
        'controlPlane.backingStore.etcd.external.endpoint': 'etcd.example:2379',
        'controlPlane.backingStore.etcd.external.tls.caFile': '/a',
        'controlPlane.backingStore.etcd.external.tls.certFile': '/b',
        'controlPlane.backingStore.etcd.external.tls.keyFile': '/c',
      },
    ],
    to: [
      '0.36',
      {
        'controlPlane.backingStore.etcd.deploy.enabled': true,
        'controlPlane.backingStore.etcd.deploy.statefulSet.highAvailability.replicas': 1,
      },
    ],
    effects: ['E tenant-emptied keep-value', 'I rolling', 'I two-syncers'],
  },
  {
    name: 'sqlite volume off',
    from: ['0.36', {}],
    to: ['0.36', { 'controlPlane.statefulSet.persistence.volumeClaim.enabled': false }],
    effects: ['E tenant-emptied keep-value', 'W workload-replaced choose-the-time'],
  },
  {
    name: 'sqlite volume on',
    from: ['0.36', { 'controlPlane.statefulSet.persistence.volumeClaim.enabled': false }],
    to: ['0.36', {}],
    effects: ['E tenant-emptied keep-value', 'W workload-replaced choose-the-time'],
  },
  {
    name: 'sqlite in pod any change',
    from: ['0.36', { 'controlPlane.statefulSet.persistence.volumeClaim.enabled': false }],
    to: [
      '0.36',
      { 'controlPlane.statefulSet.persistence.volumeClaim.enabled': false, 'telemetry.enabled': false },
    ],
    effects: ['E tenant-emptied keep-value', 'I rolling'],
  },
  {
    name: 'stateless volume on',
    from: [
      '0.36',
      {
        'controlPlane.backingStore.etcd.deploy.enabled': true,
        'controlPlane.backingStore.etcd.deploy.statefulSet.highAvailability.replicas': 1,
      },
    ],
    to: [
      '0.36',
      {
        'controlPlane.backingStore.etcd.deploy.enabled': true,
        'controlPlane.backingStore.etcd.deploy.statefulSet.highAvailability.replicas': 1,
        'controlPlane.statefulSet.persistence.volumeClaim.enabled': true,
      },
    ],
    effects: ['W workload-replaced choose-the-time'],
  },
  {
    name: 'sqlite three replicas',
    from: ['0.36', {}],
    to: ['0.36', { 'controlPlane.statefulSet.highAvailability.replicas': 3 }],
    effects: ['E replicas-refused one-replica', 'W rollout-stuck roll-back'],
  },
  {
    name: 'sqlite three replicas 020',
    from: ['0.20', {}],
    to: ['0.20', { 'controlPlane.statefulSet.highAvailability.replicas': 3 }],
    effects: ['E stores-split one-replica', 'I rolling'],
  },
  {
    name: 'embedded 1 to 3',
    from: ['0.36', { 'controlPlane.backingStore.etcd.embedded.enabled': true }],
    to: [
      '0.36',
      {
        'controlPlane.backingStore.etcd.embedded.enabled': true,
        'controlPlane.statefulSet.highAvailability.replicas': 3,
      },
    ],
    effects: ['I members-join', 'I rolling', 'I two-syncers'],
  },
  {
    name: 'embedded 3 to 1',
    from: [
      '0.36',
      {
        'controlPlane.backingStore.etcd.embedded.enabled': true,
        'controlPlane.statefulSet.highAvailability.replicas': 3,
      },
    ],
    to: ['0.36', { 'controlPlane.backingStore.etcd.embedded.enabled': true }],
    effects: ['W api-away choose-the-time', 'I members-leave'],
  },
  {
    name: 'stateless 1 to 3',
    from: [
      '0.36',
      {
        'controlPlane.backingStore.etcd.deploy.enabled': true,
        'controlPlane.backingStore.etcd.deploy.statefulSet.highAvailability.replicas': 3,
      },
    ],
    to: [
      '0.36',
      {
        'controlPlane.backingStore.etcd.deploy.enabled': true,
        'controlPlane.backingStore.etcd.deploy.statefulSet.highAvailability.replicas': 3,
        'controlPlane.statefulSet.highAvailability.replicas': 3,
      },
    ],
    effects: ['I rolling', 'I two-syncers'],
  },
  {
    name: 'paused',
    from: ['0.36', {}],
    to: ['0.36', { 'controlPlane.statefulSet.highAvailability.replicas': 0 }],
    effects: ['W paused'],
  },
  {
    name: 'resumed',
    from: ['0.36', { 'controlPlane.statefulSet.highAvailability.replicas': 0 }],
    to: ['0.36', {}],
    effects: ['I resumed'],
  },
  {
    name: 'etcd 1 to 3',
    from: [
      '0.36',
      {
        'controlPlane.backingStore.etcd.deploy.enabled': true,
        'controlPlane.backingStore.etcd.deploy.statefulSet.highAvailability.replicas': 1,
      },
    ],
    to: [
      '0.36',
      {
        'controlPlane.backingStore.etcd.deploy.enabled': true,
        'controlPlane.backingStore.etcd.deploy.statefulSet.highAvailability.replicas': 3,
      },
    ],
    effects: [
      'E etcd-second-cluster keep-value',
      'W etcd-away choose-the-time',
      'I rolling',
      'I two-syncers',
    ],
  },
  {
    name: 'etcd 1 to 2',
    from: [
      '0.36',
      {
        'controlPlane.backingStore.etcd.deploy.enabled': true,
        'controlPlane.backingStore.etcd.deploy.statefulSet.highAvailability.replicas': 1,
      },
    ],
    to: [
      '0.36',
      {
        'controlPlane.backingStore.etcd.deploy.enabled': true,
        'controlPlane.backingStore.etcd.deploy.statefulSet.highAvailability.replicas': 2,
      },
    ],
    effects: [
      'E etcd-members-never-join keep-value',
      'W etcd-away choose-the-time',
      'I rolling',
      'I two-syncers',
    ],
  },
  {
    name: 'etcd 1 to 0',
    from: ['0.36', { 'controlPlane.backingStore.etcd.deploy.enabled': true }],
    to: [
      '0.36',
      {
        'controlPlane.backingStore.etcd.deploy.enabled': true,
        'controlPlane.backingStore.etcd.deploy.statefulSet.highAvailability.replicas': 0,
      },
    ],
    effects: ['E etcd-quorum-lost keep-value', 'W etcd-away choose-the-time', 'I rolling', 'I two-syncers'],
  },
  {
    name: 'etcd 5 to 3',
    from: [
      '0.36',
      {
        'controlPlane.backingStore.etcd.deploy.enabled': true,
        'controlPlane.backingStore.etcd.deploy.statefulSet.highAvailability.replicas': 5,
        'controlPlane.statefulSet.highAvailability.replicas': 3,
      },
    ],
    to: [
      '0.36',
      {
        'controlPlane.backingStore.etcd.deploy.enabled': true,
        'controlPlane.backingStore.etcd.deploy.statefulSet.highAvailability.replicas': 3,
        'controlPlane.statefulSet.highAvailability.replicas': 3,
      },
    ],
    effects: ['E etcd-dead-voters keep-value', 'I etcd-rolling', 'I rolling'],
  },
  {
    name: 'k3s to k8s',
    from: ['0.31', { 'controlPlane.distro.k3s.enabled': true }],
    to: ['0.32', {}],
    effects: [
      'W api-away choose-the-time',
      'W distro-converted snapshot upgrade',
      'W dns-restarts',
      'I kubernetes-minor',
    ],
  },
  {
    name: 'k3s to k8s on etcd',
    from: [
      '0.31',
      {
        'controlPlane.distro.k3s.enabled': true,
        'controlPlane.backingStore.etcd.deploy.enabled': true,
        'controlPlane.backingStore.etcd.deploy.statefulSet.highAvailability.replicas': 1,
      },
    ],
    to: [
      '0.32',
      {
        'controlPlane.backingStore.etcd.deploy.enabled': true,
        'controlPlane.backingStore.etcd.deploy.statefulSet.highAvailability.replicas': 1,
      },
    ],
    effects: [
      'W distro-converted snapshot upgrade',
      'W dns-restarts',
      'W kubeconfigs-invalid',
      'W tenant-pods-recreated',
      'I kubernetes-minor',
      'I rolling',
      'I two-syncers',
    ],
  },
  {
    name: 'k3s to k8s late',
    from: ['0.32', { 'controlPlane.distro.k3s.enabled': true }],
    to: ['0.33', {}],
    effects: ['W api-away choose-the-time', 'W distro-converted-late convert-before-033'],
  },
  {
    name: 'k3s kept 033',
    from: ['0.32', { 'controlPlane.distro.k3s.enabled': true }],
    to: ['0.33', { 'controlPlane.distro.k3s.enabled': true }],
    effects: ['E chart-refuses fix-values'],
  },
  {
    name: 'k3s to k8s early',
    from: ['0.24', { 'controlPlane.distro.k3s.enabled': true }],
    to: ['0.24', {}],
    effects: ['E api-down roll-back', 'E distro-refused keep-value'],
  },
  {
    name: 'k8s to k3s',
    from: ['0.30', {}],
    to: ['0.30', { 'controlPlane.distro.k3s.enabled': true }],
    effects: ['E api-down roll-back', 'E distro-refused keep-value'],
  },
  {
    name: 'namespaces on',
    from: ['0.36', {}],
    to: ['0.36', { 'sync.toHost.namespaces.enabled': true, 'sync.toHost.namespaces.mappings.byName.a': 'b' }],
    effects: ['E namespaces-fixed keep-value', 'W api-away choose-the-time'],
  },
  {
    name: 'vpn on',
    from: ['0.36', { 'privateNodes.enabled': true }],
    to: ['0.36', { 'privateNodes.enabled': true, 'privateNodes.vpn.enabled': true }],
    effects: ['E vpn-fixed keep-value', 'W api-away choose-the-time'],
  },
  {
    name: 'private nodes on',
    from: ['0.36', {}],
    to: ['0.36', { 'privateNodes.enabled': true }],
    effects: ['E node-mode-fixed keep-value', 'W api-away choose-the-time'],
  },
  {
    name: 'service range',
    from: ['0.36', { serviceCIDR: '10.96.0.0/16' }],
    to: ['0.36', { serviceCIDR: '10.100.0.0/16' }],
    effects: ['E service-range-changed keep-value', 'W api-away choose-the-time'],
  },
  {
    name: 'cluster domain',
    from: ['0.36', {}],
    to: ['0.36', { 'networking.advanced.clusterDomain': 'team.local' }],
    effects: ['W api-away choose-the-time', 'W domain-changed recreate-tenant-pods'],
  },
  {
    name: 'ingress sync off',
    from: ['0.36', { 'sync.toHost.ingresses.enabled': true }],
    to: ['0.36', {}],
    effects: ['W api-away choose-the-time', 'W copies-left-on-host delete-copies'],
  },
  {
    name: 'ingress classes off',
    from: ['0.36', { 'sync.fromHost.ingressClasses.enabled': true }],
    to: ['0.36', {}],
    effects: ['W api-away choose-the-time', 'I imports-left-in-tenant'],
  },
  {
    name: 'dns replicas',
    from: ['0.36', {}],
    to: ['0.36', { 'controlPlane.coredns.deployment.replicas': 2 }],
    effects: ['W api-away choose-the-time', 'I dns-restarts'],
  },
  {
    name: 'dns off',
    from: ['0.36', {}],
    to: ['0.36', { 'controlPlane.coredns.enabled': false }],
    effects: ['W api-away choose-the-time', 'I dns-left'],
  },
  {
    name: 'dns embedded',
    from: ['0.36', {}],
    to: ['0.36', { 'controlPlane.coredns.embedded': true }],
    effects: ['W api-away choose-the-time', 'W dns-moves'],
  },
  { name: '035 to 036', from: ['0.35', {}], to: ['0.36', {}], effects: ['W api-away choose-the-time'] },
  {
    name: '034 to 035',
    from: ['0.34', {}],
    to: ['0.35', {}],
    effects: ['W api-away choose-the-time', 'W dns-restarts', 'I kubernetes-minor'],
  },
  {
    name: '029 to 032',
    from: ['0.29', {}],
    to: ['0.32', {}],
    effects: [
      'W api-away choose-the-time',
      'W dns-restarts',
      'W kubernetes-skips keep-kubernetes',
      'W minors-skipped one-minor-at-a-time',
    ],
  },
  {
    name: '021 to 022',
    from: ['0.21', {}],
    to: ['0.22', {}],
    effects: ['W api-away choose-the-time', 'W dns-restarts'],
  },
  {
    name: '035 to 034',
    from: ['0.35', {}],
    to: ['0.34', {}],
    effects: [
      'E kubernetes-back keep-kubernetes',
      'W api-away choose-the-time',
      'W dns-restarts',
      'W downgrade snapshot',
    ],
  },
  {
    name: '028 to 029 deployed',
    from: [
      '0.28',
      {
        'controlPlane.backingStore.etcd.deploy.enabled': true,
        'controlPlane.backingStore.etcd.deploy.statefulSet.highAvailability.replicas': 3,
        'controlPlane.statefulSet.highAvailability.replicas': 3,
      },
    ],
    to: [
      '0.29',
      {
        'controlPlane.backingStore.etcd.deploy.enabled': true,
        'controlPlane.backingStore.etcd.deploy.statefulSet.highAvailability.replicas': 3,
        'controlPlane.statefulSet.highAvailability.replicas': 3,
      },
    ],
    effects: ['W etcd-too-old-for-36 newest-etcd-35-first', 'I etcd-rolling', 'I rolling'],
  },
  {
    name: '029 to 028 deployed',
    from: [
      '0.29',
      {
        'controlPlane.backingStore.etcd.deploy.enabled': true,
        'controlPlane.backingStore.etcd.deploy.statefulSet.highAvailability.replicas': 1,
      },
    ],
    to: [
      '0.28',
      {
        'controlPlane.backingStore.etcd.deploy.enabled': true,
        'controlPlane.backingStore.etcd.deploy.statefulSet.highAvailability.replicas': 1,
      },
    ],
    effects: [
      'E etcd-back keep-etcd',
      'W downgrade snapshot',
      'W etcd-away choose-the-time',
      'I rolling',
      'I two-syncers',
    ],
  },
  {
    name: 'db password',
    from: [
      '0.36',
      {
        'controlPlane.backingStore.database.external.enabled': true,
        'controlPlane.backingStore.database.external.dataSource': 'postgres://u:p@db:5432/team',
      },
    ],
    to: [
      '0.36',
      {
        'controlPlane.backingStore.database.external.enabled': true,
        'controlPlane.backingStore.database.external.dataSource':
          'postgres://u:other@db:5432/team?sslmode=require',
      },
    ],
    effects: ['I rolling', 'I two-syncers'],
  },
  {
    name: 'db elsewhere',
    from: [
      '0.36',
      {
        'controlPlane.backingStore.database.external.enabled': true,
        'controlPlane.backingStore.database.external.dataSource': 'postgres://u:p@db:5432/team',
      },
    ],
    to: [
      '0.36',
      {
        'controlPlane.backingStore.database.external.enabled': true,
        'controlPlane.backingStore.database.external.dataSource': 'postgres://u:p@db2:5432/team',
      },
    ],
    effects: ['E other-place move-data-first', 'I rolling', 'I two-syncers'],
  },
  {
    name: 'other zones',
    from: ['0.36', {}],
    to: [
      '0.36',
      { 'controlPlane.statefulSet.scheduling.nodeSelector': { 'topology.kubernetes.io/zone': 'b' } },
    ],
    effects: ['W api-away choose-the-time', 'W placement-changed check-zones'],
  },
  {
    name: 'other user',
    from: ['0.36', {}],
    to: [
      '0.36',
      {
        'controlPlane.statefulSet.security.containerSecurityContext.runAsUser': 12345,
        'controlPlane.statefulSet.security.containerSecurityContext.runAsGroup': 12345,
      },
    ],
    effects: ['W api-away choose-the-time', 'W files-of-another-user set-fsgroup'],
  },
  {
    name: 'other user group',
    from: ['0.36', {}],
    to: [
      '0.36',
      {
        'controlPlane.statefulSet.security.containerSecurityContext.runAsUser': 12345,
        'controlPlane.statefulSet.security.containerSecurityContext.runAsGroup': 12345,
        'controlPlane.statefulSet.security.podSecurityContext.fsGroup': 12345,
      },
    ],
    effects: ['W api-away choose-the-time', 'I fsgroup-not-checked'],
  },
  {
    name: 'k0s late',
    from: ['0.25', { 'controlPlane.distro.k0s.enabled': true }],
    to: ['0.33', {}],
    effects: [
      'E distro-unchecked keep-value',
      'W api-away choose-the-time',
      'W dns-restarts',
      'W kubernetes-skips keep-kubernetes',
      'W minors-skipped one-minor-at-a-time',
    ],
  },
  {
    name: 'two minors embedded',
    from: [
      '0.34',
      {
        'controlPlane.backingStore.etcd.embedded.enabled': true,
        'controlPlane.statefulSet.highAvailability.replicas': 3,
      },
    ],
    to: [
      '0.36',
      {
        'controlPlane.backingStore.etcd.embedded.enabled': true,
        'controlPlane.statefulSet.highAvailability.replicas': 3,
      },
    ],
    effects: ['W dns-restarts', 'W minors-skipped one-minor-at-a-time', 'I kubernetes-minor', 'I rolling'],
  },
  {
    // Before 0.25, the control plane records deployed etcd as external.
    name: 'deployed to external etcd from before 0.25',
    from: ['0.24', { 'controlPlane.backingStore.etcd.deploy.enabled': true }],
    to: [
      '0.25',
      {
        'controlPlane.backingStore.etcd.external.enabled': true,
        'controlPlane.backingStore.etcd.external.endpoint': 'etcd.example:2379',
      },
    ],
    effects: ['E tenant-emptied keep-value', 'I rolling', 'I two-syncers'],
  },
  {
    name: 'same without pods',
    from: ['0.36', { 'controlPlane.statefulSet.highAvailability.replicas': 0 }],
    to: ['0.36', { 'controlPlane.statefulSet.highAvailability.replicas': 0 }],
    effects: [],
  },
]
