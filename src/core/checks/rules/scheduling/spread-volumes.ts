import { t } from '../../../../i18n/index.ts'
import { listSpreadConstraints } from '../../../cluster/topology/scheduling/scheduling.ts'
import {
  type StorageClassSetting,
  type VolumeClaimSettings,
  listStorageClassSettings,
} from '../../../cluster/topology/volumes.ts'
import { getPlatformFacts } from '../../../chart/facts/platform.ts'
import { classifyStorageClass } from '../../../chart/facts/storage-classes.ts'
import type { HostStorageClass } from '../../../cluster/host/host-facts.ts'
import type { JsonObject } from '../../../text/json.ts'
import { findHostStorageClass, isZoneRedundant } from '../../../cluster/needs/disks/fitting-class.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RawFinding, RuleExample, Rule, RuleContext } from '../../engine/rule.ts'

// Most cloud disks belong to one zone. If pods with such volumes are spread across zones, this rule explains
// that they cannot move to another zone later.

const zoneKey = 'topology.kubernetes.io/zone'

/** Volumes of these kinds cannot leave their zone. */
const zonalStorageKinds: readonly string[] = ['ssd', 'ssd-burst', 'hdd']

// Data for the examples of the rule.
const gkeCluster = { platform: 'gke', zones: 3 } as const
const aksCluster = { platform: 'aks', zones: 3 } as const

export const spreadZonalVolumesRule: Rule = {
  id: 'spread-zonal-volumes',
  traits: { isOnlyFact: true },
  severity: 'info',
  // If the values enable several backing stores, we cannot tell which volumes exist.
  hiddenIfSeveralEnabled: 'backing-stores',
  title: 'Each volume stays in the zone where it was created',
  why: 'Its pod can run only there. With WaitForFirstConsumer, the pods are spread before the volumes are created; later, they cannot move.',
  docs: ['https://kubernetes.io/docs/concepts/storage/storage-classes/#volume-binding-mode'],
  check(context) {
    const { platform } = context.cluster
    if (!getPlatformFacts(platform).isCloud) return []
    return listStorageClassSettings(context).flatMap((classSetting) =>
      checkVolumeClaim(context, classSetting),
    )
  },
  examples: {
    bad: [
      { ...zonalVolumesExample({ storageClass: 'premium-rwo' }), cluster: gkeCluster },
      { ...zonalVolumesExample({}), cluster: gkeCluster },
      { ...zonalVolumesExample({ storageClass: 'managed-csi-premium-v2' }), cluster: aksCluster },
    ],
    good: [
      {
        ...zonalVolumesExample({ storageClass: 'premium-rwo' }, 'kubernetes.io/hostname'),
        cluster: gkeCluster,
      },
      // The platform is not a cloud.
      zonalVolumesExample({ storageClass: 'premium-rwo' }),
      { ...zonalVolumesExample({ storageClass: 'managed-csi-premium' }), cluster: aksCluster },
      {},
    ],
  },
}

/**
 * Reports the volume claim of a workload that is spread across zones, if its volumes cannot leave their zone.
 */
function checkVolumeClaim(context: RuleContext, classSetting: StorageClassSetting): readonly RawFinding[] {
  const workloadName = classSetting.claimSettings.componentName
  const zoneConstraint = listSpreadConstraints(context).find(
    ({ workload, topologyKey }) => workload.name === workloadName && topologyKey === zoneKey,
  )
  if (!zoneConstraint || !isZonalClass(context, classSetting.className)) return []
  const hostClass = findHostStorageClass(classSetting.className, context.host)
  const message = describeZonalVolumes(workloadName, hostClass)
  return [{ paths: [[...zoneConstraint.path, 'topologyKey'], classSetting.path], message }]
}

function isZonalClass(context: RuleContext, className: string): boolean {
  // An empty name stands for the default class of the cloud, which is taken to use SSDs.
  const storageKind =
    className === '' ? 'ssd' : classifyStorageClass({ name: className }, context.cluster.platform).kind
  if (storageKind === null) return false
  return zonalStorageKinds.includes(storageKind) && !isZoneRedundant(className, context)
}

/**
 * The binding mode of the class decides whether the volumes follow the pods into their zones, so the message
 * depends on it.
 */
function describeZonalVolumes(
  workloadName: VolumeClaimSettings['componentName'],
  hostClass: HostStorageClass | null,
): string {
  const isEtcd = workloadName === 'etcd'
  if (hostClass?.binding === 'WaitForFirstConsumer')
    return isEtcd
      ? t`Each etcd member stays in the zone where its volume is created.`
      : t`Each control-plane pod stays in the zone where its volume is created.`
  if (hostClass?.binding === 'Immediate')
    return t`${hostClass.name} creates the volumes before the pods have a zone, so it decides their spread: use a storage class with WaitForFirstConsumer.`
  return isEtcd
    ? t`Each etcd volume ties its pod to one zone: use a storage class with WaitForFirstConsumer.`
    : t`Each control-plane volume ties its pod to one zone: use a storage class with WaitForFirstConsumer.`
}

/** Builds an example with three spread control-plane pods, each of which has a volume for embedded etcd. */
function zonalVolumesExample(volumeClaim: JsonObject, topologyKey = zoneKey): RuleExample {
  const constraint = {
    topologyKey,
    maxSkew: 1,
    whenUnsatisfiable: 'ScheduleAnyway',
    labelSelector: { matchLabels: { app: 'vcluster', release: 'my-vcluster' } },
  }
  return ruleExample.controlPlane({
    backingStore: { etcd: { embedded: { enabled: true } } },
    statefulSet: {
      highAvailability: { replicas: 3 },
      persistence: { volumeClaim },
      scheduling: { topologySpreadConstraints: [constraint] },
    },
  })
}
