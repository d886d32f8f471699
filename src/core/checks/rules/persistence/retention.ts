import { t } from '../../../../i18n/index.ts'
import { paths } from '../../../cluster/topology/paths.ts'
import { listVolumeClaimSettings } from '../../../cluster/topology/volumes.ts'
import { parseMinorNumber } from '../../../text/formats/minor.ts'
import type { Json } from '../../../text/json.ts'
import { getAtPath, splitDottedPath } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RuleExample, Rule, RuleContext } from '../../engine/rule.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import { formatValueForMessage } from '../../engine/wording.ts'

// These rules check the retention policy of the volume claims. It decides whether the volumes remain (Retain)
// or not (Delete) when their StatefulSet is deleted.

const statefulSetTemplate = 'loft-sh/vcluster chart/templates/statefulset.yaml@v0.36.1'
const controlPlanePolicyPath = [...paths.volumeClaim, 'retentionPolicy']
const etcdPolicyPath = [...paths.etcdVolumeClaim, 'retentionPolicy']
const etcdStatefulSetTemplate = 'loft-sh/vcluster chart/templates/etcd-statefulset.yaml@v0.36.1'
/** Retention policies need Kubernetes 1.27 or later on the host cluster. */
const firstMinorWithRetention = 27
const isUnset = (configured: Json | undefined): boolean =>
  configured === undefined || configured === null || configured === ''
const isValid = (configured: Json | undefined): boolean =>
  isUnset(configured) || configured === 'Retain' || configured === 'Delete'

/** Lists the retention policy of each workload that has a volume claim. */
function listRetentionPolicies(context: RuleContext) {
  return listVolumeClaimSettings(context)
    .filter(({ hasAnyClaim }) => hasAnyClaim)
    .map(({ componentName, volumeClaimPath }) => {
      const policyPath = [...volumeClaimPath, 'retentionPolicy']
      return { name: componentName, path: policyPath, configured: getAtPath(context.values, policyPath) }
    })
}

const policyExample = (retentionPolicy: string): RuleExample => ruleExample.volumeClaim({ retentionPolicy })
const etcdPolicyExample = (retentionPolicy: string): RuleExample =>
  ruleExample.etcdVolumeClaim({ retentionPolicy })
const production = { intent: 'production' } as const

export const retentionRules: readonly Rule[] = [
  {
    id: 'retention-delete',
    severity: 'warning',
    skipIfAmbiguous: 'store',
    title: 'An uninstall deletes the data',
    why: 'The volumes are deleted with the StatefulSet. That also happens if you rename the release, change the store, or recreate the StatefulSet to change an immutable field.',
    docs: [statefulSetTemplate, etcdStatefulSetTemplate],
    check(context) {
      const hostMinor = parseMinorNumber(context.cluster.kubeVersion)
      if (
        context.cluster.intent === 'development' ||
        (hostMinor !== null && hostMinor < firstMinorWithRetention)
      )
        return []
      return listRetentionPolicies(context)
        .filter(({ configured }) => configured === 'Delete')
        .map(({ name, path }) => ({
          paths: [path],
          message:
            name === 'etcd'
              ? t`Deleting the etcd StatefulSet deletes the production data.`
              : t`Deleting the control-plane StatefulSet deletes the production data.`,
          fix: fix.safe(t`Keep the volumes`, editValue.set(path, 'Retain')),
        }))
    },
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
    skipIfAmbiguous: 'store',
    title: 'Only the exact value Delete deletes etcd volumes',
    why: 'The chart treats every other value as Retain, without a warning.',
    docs: [etcdStatefulSetTemplate],
    check({ topology, values }) {
      const configured = getAtPath(values, etcdPolicyPath)
      if (!topology.hasEtcdStatefulSet || isValid(configured)) return []
      const intendedPolicy =
        formatValueForMessage(configured).toLowerCase() === 'delete' ? 'Delete' : 'Retain'
      const message = t`"${formatValueForMessage(configured)}" is treated as Retain.`
      const createFix = intendedPolicy === 'Delete' ? fix.toConfirm : fix.safe
      return [
        {
          paths: [etcdPolicyPath],
          message,
          fix: createFix(t`Use ${intendedPolicy}`, editValue.set(etcdPolicyPath, intendedPolicy)),
        },
      ]
    },
    examples: {
      bad: [etcdPolicyExample('delete'), etcdPolicyExample('keep')],
      good: [etcdPolicyExample('Delete'), {}],
    },
  },
  {
    id: 'retention-invalid',
    severity: 'error',
    skipIfAmbiguous: 'store',
    title: 'Invalid retention policy',
    why: 'The chart copies the value into the StatefulSet, and Kubernetes accepts only Retain and Delete.',
    docs: [statefulSetTemplate],
    check({ topology, values }) {
      const configured = getAtPath(values, controlPlanePolicyPath)
      if (topology.controlPlaneKind !== 'StatefulSet' || isValid(configured)) return []
      const message = t`"${formatValueForMessage(configured)}" is not a valid retention policy: use Retain or Delete.`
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
    skipIfAmbiguous: 'store',
    title: 'The host cluster keeps the volumes',
    why: 'Retention policies need Kubernetes 1.27 or later on the host cluster. Earlier versions always keep the volumes.',
    docs: [statefulSetTemplate],
    check(context) {
      const hostMinor = parseMinorNumber(context.cluster.kubeVersion)
      if (hostMinor === null || hostMinor >= firstMinorWithRetention) return []
      return listRetentionPolicies(context)
        .filter(({ configured }) => configured === 'Delete')
        .map(({ path }) => ({
          paths: [path],
          message: t`Kubernetes 1.${hostMinor} on the host cluster keeps the volumes despite the policy Delete.`,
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
    severity: 'info',
    skipIfAmbiguous: 'store',
    onlyIfSetByUser: [
      splitDottedPath('controlPlane.backingStore'),
      splitDottedPath('controlPlane.statefulSet'),
    ],
    title: 'Volumes remain after an uninstall',
    why: 'A new virtual cluster with the same name and namespace reuses them, with the old data.',
    docs: [statefulSetTemplate],
    check: (context) =>
      listRetentionPolicies(context)
        .filter(({ configured }) => configured === 'Retain' || isUnset(configured))
        .map(({ name, path }) => ({
          paths: [path],
          message:
            name === 'etcd'
              ? t`An uninstall keeps the volumes of etcd.`
              : t`An uninstall keeps the volumes of the control plane.`,
        })),
    examples: {
      bad: [policyExample('Retain'), etcdPolicyExample('Retain')],
      good: [policyExample('Delete'), {}],
    },
  },
]
