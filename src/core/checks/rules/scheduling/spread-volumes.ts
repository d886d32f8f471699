import { t } from '../../../../i18n/index.ts'
import { listSpreadConstraints } from '../../../cluster/topology/scheduling.ts'
import { type VolumeClaimSettings, listStorageClassSettings } from '../../../cluster/topology/volumes.ts'
import { getPlatformFacts } from '../../../chart/facts/platform.ts'
import { classifyStorageClass } from '../../../chart/facts/storage-classes.ts'
import type { HostStorageClass } from '../../../cluster/host/host-facts.ts'
import type { JsonObject } from '../../../text/json.ts'
import { findHostStorageClass, isZoneRedundant } from '../../../cluster/needs/fitting-class.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RuleExample, Rule } from '../../engine/rule.ts'

// Most cloud disks belong to one zone. If pods with such volumes are spread across zones, this rule explains
// that they cannot move to another zone later.

const zoneKey = 'topology.kubernetes.io/zone'

/** Volumes of these kinds cannot leave their zone. */
const zonalStorageKinds: readonly string[] = ['ssd', 'ssd-burst', 'hdd']

const zonalVolumesExample = (claim: JsonObject, topologyKey = zoneKey): RuleExample =>
  ruleExample.storeAndStatefulSet(
    { etcd: { embedded: { enabled: true } } },
    {
      highAvailability: { replicas: 3 },
      persistence: { volumeClaim: claim },
      scheduling: {
        topologySpreadConstraints: [
          {
            topologyKey,
            maxSkew: 1,
            whenUnsatisfiable: 'ScheduleAnyway',
            labelSelector: { matchLabels: { app: 'vcluster', release: 'my-vcluster' } },
          },
        ],
      },
    },
  )
const gke = { platform: 'gke', zones: 3 } as const
const aks = { platform: 'aks', zones: 3 } as const

/**
 * The binding mode of the class decides whether the volumes follow the pods into their zones, so the message
 * depends on it.
 */
function describeZonalVolumes(
  workload: VolumeClaimSettings['componentName'],
  hostClass: HostStorageClass | null,
): string {
  const isEtcd = workload === 'etcd'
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

export const spreadZonalVolumesRule: Rule = {
  id: 'spread-zonal-volumes',
  severity: 'info',
  skipIfAmbiguous: 'store',
  title: 'Each volume stays in the zone where it was created',
  why: 'Its pod can run only there. With WaitForFirstConsumer, the pods are spread before the volumes are created; later, they cannot move.',
  docs: ['https://kubernetes.io/docs/concepts/storage/storage-classes/#volume-binding-mode'],
  check(context) {
    const { platform } = context.cluster
    if (!getPlatformFacts(platform).isCloud) return []
    return listStorageClassSettings(context).flatMap(({ claimSettings, path, className }) => {
      const constraint = listSpreadConstraints(context).find(
        ({ workload, topologyKey }) =>
          workload.name === claimSettings.componentName && topologyKey === zoneKey,
      )
      // An empty name stands for the default class of the cloud, which is taken to use SSDs.
      const kind = className === '' ? 'ssd' : classifyStorageClass(className, platform)?.kind
      if (!constraint || kind === undefined) return []
      if (!zonalStorageKinds.includes(kind) || isZoneRedundant(className, context)) return []
      const message = describeZonalVolumes(
        claimSettings.componentName,
        findHostStorageClass(className, context.host),
      )
      return [{ paths: [[...constraint.path, 'topologyKey'], path], message }]
    })
  },
  examples: {
    bad: [
      { ...zonalVolumesExample({ storageClass: 'premium-rwo' }), cluster: gke },
      { ...zonalVolumesExample({}), cluster: gke },
      { ...zonalVolumesExample({ storageClass: 'managed-csi-premium-v2' }), cluster: aks },
    ],
    good: [
      {
        ...zonalVolumesExample({ storageClass: 'premium-rwo' }, 'kubernetes.io/hostname'),
        cluster: gke,
      },
      { ...zonalVolumesExample({ storageClass: 'premium-rwo' }) },
      { ...zonalVolumesExample({ storageClass: 'managed-csi-premium' }), cluster: aks },
      {},
    ],
  },
}
