import { t } from '../../../../i18n/index.ts'
import { valuePaths } from '../../../cluster/topology/paths.ts'
import { listVolumeClaimSettings } from '../../../cluster/topology/volumes.ts'
import { parseMinorNumber } from '../../../text/formats/minor.ts'
import type { Json } from '../../../text/json.ts'
import { getAtPath, splitDottedPath } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RawFinding, RuleExample, Rule, RuleContext } from '../../engine/rule.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import { toShortText } from '../../engine/wording.ts'

// These rules check the retention policy of the volume claims. It decides whether the volumes remain (Retain)
// or not (Delete) when their StatefulSet is deleted.

const statefulSetSource = 'loft-sh/vcluster chart/templates/statefulset.yaml@v0.36.1'
const etcdStatefulSetSource = 'loft-sh/vcluster chart/templates/etcd-statefulset.yaml@v0.36.1'
const controlPlanePolicyPath = [...valuePaths.volumeClaim, 'retentionPolicy']
const etcdPolicyPath = [...valuePaths.etcdVolumeClaim, 'retentionPolicy']
const firstKubeMinorWithRetention = 27

/** Makes an example a production cluster. An example without an `intent` counts as development. */
const production = { intent: 'production' } as const

export const retentionRules: readonly Rule[] = [
  {
    id: 'retention-delete',
    severity: 'warning',
    hiddenIfSeveralEnabled: 'backing-stores',
    title: 'An uninstall deletes the data',
    why: 'The volumes are deleted with the StatefulSet. That also happens if you rename the release, change the store, or recreate the StatefulSet to change an immutable field.',
    docs: [statefulSetSource, etcdStatefulSetSource],
    check: checkProductionDataDeletion,
    examples: {
      bad: [
        { ...policyExample('Delete'), cluster: production },
        { ...etcdPolicyExample('Delete'), cluster: production },
        { ...policyExample('Delete'), cluster: { ...production, kubeVersion: '1.27' } },
      ],
      good: [
        policyExample('Delete'),
        { ...policyExample('Retain'), cluster: production },
        { ...policyExample('Delete'), cluster: { ...production, kubeVersion: '1.26' } },
      ],
    },
  },
  {
    id: 'retention-etcd-spelling',
    severity: 'warning',
    hiddenIfSeveralEnabled: 'backing-stores',
    title: 'Only the exact value Delete deletes etcd volumes',
    why: 'The chart treats every other value as Retain, without a warning.',
    docs: [etcdStatefulSetSource],
    check: checkEtcdPolicySpelling,
    examples: {
      bad: [etcdPolicyExample('delete'), etcdPolicyExample('keep')],
      good: [etcdPolicyExample('Delete'), {}],
    },
  },
  {
    id: 'retention-invalid',
    severity: 'error',
    hiddenIfSeveralEnabled: 'backing-stores',
    title: 'Invalid retention policy',
    why: 'The chart copies the value into the StatefulSet, and Kubernetes accepts only Retain and Delete.',
    docs: [statefulSetSource],
    check({ topology, values }) {
      const policy = getAtPath(values, controlPlanePolicyPath)
      if (topology.controlPlaneKind !== 'StatefulSet' || isValidPolicy(policy)) return []
      const message = t`"${toShortText(policy)}" is not a valid retention policy: use Retain or Delete.`
      return [
        {
          paths: [controlPlanePolicyPath],
          message,
          fix: fix.safe(t`Keep the volumes`, editValue.set(controlPlanePolicyPath, 'Retain')),
        },
      ]
    },
    examples: { bad: [policyExample('delete'), policyExample('Keep')], good: [policyExample('Delete'), {}] },
  },
  {
    id: 'retention-old-host',
    severity: 'info',
    hiddenIfSeveralEnabled: 'backing-stores',
    title: 'The host cluster keeps the volumes',
    why: 'Retention policies need Kubernetes 1.27 or later on the host cluster. Earlier versions always keep the volumes.',
    docs: [statefulSetSource],
    check(context) {
      const hostKubeMinor = parseMinorNumber(context.cluster.kubeVersion)
      if (hostKubeMinor === null || hostKubeMinor >= firstKubeMinorWithRetention) return []
      return listRetentionPolicies(context)
        .filter(({ policy }) => policy === 'Delete')
        .map(({ path }) => ({
          paths: [path],
          message: t`Kubernetes 1.${hostKubeMinor} on the host cluster keeps the volumes despite the policy Delete.`,
        }))
    },
    examples: {
      bad: [{ ...policyExample('Delete'), cluster: { kubeVersion: '1.26' } }],
      good: [
        { ...policyExample('Delete'), cluster: { kubeVersion: '1.30' } },
        policyExample('Delete'),
        { ...policyExample('Delete'), cluster: { kubeVersion: '1.27' } },
      ],
    },
  },
  {
    id: 'retention-retain-leftover',
    traits: { isOnlyFact: true },
    severity: 'info',
    hiddenIfSeveralEnabled: 'backing-stores',
    onlyIfSetByUser: [
      splitDottedPath('controlPlane.backingStore'),
      splitDottedPath('controlPlane.statefulSet'),
    ],
    title: 'Volumes remain after an uninstall',
    why: 'A new virtual cluster with the same name and namespace reuses them. They are no backup: an uninstall can delete synced objects from them.',
    docs: [statefulSetSource],
    check: (context) =>
      listRetentionPolicies(context)
        .filter(({ policy }) => policy === 'Retain' || isPolicyUnset(policy))
        .map(({ componentName, path }) => ({
          paths: [path],
          message:
            componentName === 'etcd'
              ? t`An uninstall with Helm keeps the volumes of etcd; the vCluster CLI keeps them only with --keep-pvc.`
              : t`An uninstall with Helm keeps the volumes of the control plane; the vCluster CLI keeps them only with --keep-pvc.`,
        })),
    examples: {
      bad: [policyExample('Retain'), etcdPolicyExample('Retain')],
      good: [policyExample('Delete'), {}],
    },
  },
]

function checkProductionDataDeletion(context: RuleContext): readonly RawFinding[] {
  const hostKubeMinor = parseMinorNumber(context.cluster.kubeVersion)
  const isPolicyIgnoredByHost = hostKubeMinor !== null && hostKubeMinor < firstKubeMinorWithRetention
  if (context.cluster.intent === 'development' || isPolicyIgnoredByHost) return []
  return listRetentionPolicies(context)
    .filter(({ policy }) => policy === 'Delete')
    .map(({ componentName, path }) => ({
      paths: [path],
      message:
        componentName === 'etcd'
          ? t`Deleting the etcd StatefulSet deletes the production data.`
          : t`Deleting the control-plane StatefulSet deletes the production data.`,
      fix: fix.safe(t`Keep the volumes`, editValue.set(path, 'Retain')),
    }))
}

function checkEtcdPolicySpelling({ topology, values }: RuleContext): readonly RawFinding[] {
  const policy = getAtPath(values, etcdPolicyPath)
  if (!topology.hasEtcdStatefulSet || isValidPolicy(policy)) return []
  const isMeantAsDelete = typeof policy === 'string' && policy.toLowerCase() === 'delete'
  const intendedPolicy = isMeantAsDelete ? 'Delete' : 'Retain'
  // Writing Retain changes nothing, so that fix is safe. Writing Delete can lose data, so the user must
  // confirm it.
  const buildFix = isMeantAsDelete ? fix.toConfirm : fix.safe
  return [
    {
      paths: [etcdPolicyPath],
      message: t`"${toShortText(policy)}" is treated as Retain.`,
      fix: buildFix(t`Use ${intendedPolicy}`, editValue.set(etcdPolicyPath, intendedPolicy)),
    },
  ]
}

/** Lists the retention policy of each workload that has a volume claim. */
function listRetentionPolicies(context: RuleContext) {
  return listVolumeClaimSettings(context)
    .filter(({ hasAnyClaim }) => hasAnyClaim)
    .map(({ componentName, volumeClaimPath }) => {
      const path = [...volumeClaimPath, 'retentionPolicy']
      return { componentName, path, policy: getAtPath(context.values, path) }
    })
}

function isValidPolicy(policy: Json | undefined): boolean {
  return isPolicyUnset(policy) || policy === 'Retain' || policy === 'Delete'
}

function isPolicyUnset(policy: Json | undefined): boolean {
  return policy === undefined || policy === null || policy === ''
}

function policyExample(retentionPolicy: string): RuleExample {
  return ruleExample.volumeClaim({ retentionPolicy })
}

function etcdPolicyExample(retentionPolicy: string): RuleExample {
  return ruleExample.etcdVolumeClaim({ retentionPolicy })
}
