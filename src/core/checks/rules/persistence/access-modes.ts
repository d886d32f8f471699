import { t } from '../../../../i18n/index.ts'
import { type VolumeClaimSettings, listVolumeClaimSettings } from '../../../cluster/topology/volumes.ts'
import type { Json, JsonArray } from '../../../text/json.ts'
import { read, getAtPath } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RuleExample, RawFinding, Rule, RuleContext } from '../../engine/rule.ts'
import { editValue, fix } from '../../engine/fixes.ts'

// These rules check the access modes of the volume claims of the control plane and of etcd. Their findings
// are hidden while several backing stores are enabled, because the rules must know which store is used.

/** Returns the message for the access modes of a claim, or null if they are fine. */
type AccessModeCheck = (modes: JsonArray, claim: VolumeClaimSettings) => string | null

const usableAccessModes: readonly Json[] = ['ReadWriteOnce', 'ReadWriteOncePod', 'ReadWriteMany']

export const accessModeRules: readonly Rule[] = [
  {
    id: 'accessmodes-invalid',
    severity: 'error',
    hiddenIfSeveralEnabled: 'backing-stores',
    stops: 'its-pod',
    title: 'Unusable access mode',
    why: 'Kubernetes accepts ReadWriteOnce, ReadWriteOncePod, ReadWriteMany and ReadOnlyMany, but a read-only volume cannot store data.',
    docs: ['https://kubernetes.io/docs/concepts/storage/persistent-volumes/#access-modes'],
    check: (context) => checkEachClaim(context, describeUnusableMode),
    examples: {
      bad: [controlPlaneAccessModeExample('RWO'), etcdAccessModeExample('ReadOnlyMany')],
      good: [controlPlaneAccessModeExample('ReadWriteOncePod'), {}],
    },
  },
  {
    id: 'accessmodes-multiple',
    severity: 'error',
    hiddenIfSeveralEnabled: 'backing-stores',
    stops: 'its-pod',
    title: 'Only one access mode is supported here',
    why: 'The chart renders the list without commas, so Kubernetes reads the unknown mode "ReadWriteOnce ReadWriteMany". Use volumeClaimTemplates to set several.',
    docs: [
      'loft-sh/vcluster chart/templates/_persistence.tpl@v0.36.1',
      'loft-sh/vcluster chart/templates/etcd-statefulset.yaml@v0.36.1',
    ],
    check: (context) => checkEachClaim(context, describeMultipleModes),
    examples: {
      bad: [
        controlPlaneAccessModeExample('ReadWriteOnce', 'ReadWriteMany'),
        etcdAccessModeExample('ReadWriteOnce', 'ReadWriteOncePod'),
      ],
      good: [controlPlaneAccessModeExample('ReadWriteOnce'), {}],
    },
  },
  {
    id: 'accessmodes-rwx',
    severity: 'warning',
    hiddenIfSeveralEnabled: 'backing-stores',
    title: 'ReadWriteMany volumes are slow and risky for databases',
    why: 'They are usually NFS, SMB or CephFS: slow to write, with file locks that SQLite and etcd cannot rely on. Each pod has its own volume, so none needs to be shared.',
    docs: ['etcd-io/website content/en/docs/v3.6/op-guide/hardware.md'],
    check: (context) => checkEachClaim(context, describeReadWriteMany),
    examples: {
      bad: [controlPlaneAccessModeExample('ReadWriteMany'), etcdAccessModeExample('ReadWriteMany')],
      good: [controlPlaneAccessModeExample('ReadWriteOnce'), {}],
    },
  },
]

/** Checks each claim that the chart renders from `volumeClaim`. The fix is always to use ReadWriteOnce. */
function checkEachClaim(context: RuleContext, describeModes: AccessModeCheck): readonly RawFinding[] {
  const findings: RawFinding[] = []
  for (const claim of listVolumeClaimSettings(context)) {
    const path = [...claim.volumeClaimPath, 'accessModes']
    const isList = Array.isArray(getAtPath(context.values, path))
    if (!claim.usesVolumeClaimSetting || !isList) continue
    const message = describeModes(read.list(context.values, path), claim)
    if (message === null) continue
    const edit = editValue.set(path, ['ReadWriteOnce'])
    findings.push({ paths: [path], message, fix: fix.safe(t`Use ReadWriteOnce`, edit) })
  }
  return findings
}

function describeUnusableMode(modes: JsonArray): string | null {
  const unusableMode = modes.find((mode) => !usableAccessModes.includes(mode))
  if (unusableMode === undefined) return null
  return t`The access mode ${JSON.stringify(unusableMode)} does not work here: use ReadWriteOnce.`
}

function describeMultipleModes(modes: JsonArray, { componentName }: VolumeClaimSettings): string | null {
  if (modes.length <= 1) return null
  return componentName === 'etcd'
    ? t`The chart merges the ${modes.length} access modes of etcd into one invalid value.`
    : t`The chart merges the ${modes.length} access modes of the control plane into one invalid value.`
}

function describeReadWriteMany(modes: JsonArray, { componentName }: VolumeClaimSettings): string | null {
  const isOnlyReadWriteMany = modes.length === 1 && modes[0] === 'ReadWriteMany'
  if (!isOnlyReadWriteMany) return null
  return componentName === 'etcd'
    ? t`ReadWriteMany usually means a network file system, which can corrupt the data of etcd.`
    : t`ReadWriteMany usually means a network file system, which can corrupt the data of the control plane.`
}

function controlPlaneAccessModeExample(...accessModes: JsonArray): RuleExample {
  return ruleExample.volumeClaim({ accessModes })
}

function etcdAccessModeExample(...accessModes: JsonArray): RuleExample {
  return ruleExample.etcdVolumeClaim({ accessModes })
}
