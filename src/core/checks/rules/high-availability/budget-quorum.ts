import { t } from '../../../../i18n/index.ts'
import { buildDisruptionBudgetManifest } from '../../../chart/generators/disruption-budget.ts'
import { countRequiredHealthyPods } from '../../../cluster/topology/disruption-budgets.ts'
import { listHostManifestTexts } from '../../../cluster/topology/host-manifests.ts'
import { paths } from '../../../cluster/topology/paths.ts'
import { matchesLabelSelector } from '../../../cluster/topology/selector.ts'
import { readAsWorkload } from '../../../cluster/topology/workloads.ts'
import type { JsonObject } from '../../../text/json.ts'
import { readEmbeddedManifest, setManifestValue } from '../../../text/values/manifest-text.ts'
import { getAtPath, read } from '../../../text/values/tree.ts'
import { readBudgetLimits } from './budget.ts'
import { buildManifestReplacementEdit, fix } from '../../engine/fixes.ts'
import { listRenderedObjects } from '../manifests/rendered-objects.ts'
import type { RuleExample, RawFinding, Rule, RuleContext } from '../../engine/rule.ts'

// This rule checks a PodDisruptionBudget that the user wrote into the "host manifests", the extra objects
// that the chart creates in the host cluster. The budget must keep a majority of the etcd members running.

const readName = (object: JsonObject): string => read.scalarAsString(object, ['metadata', 'name'])

/**
 * Returns the path of the setting that contains the budget, and a fix that allows only one eviction at a
 * time. There is no fix if a template computes the limit.
 */
function locateAndTightenBudget(
  { values, release }: RuleContext,
  budget: JsonObject,
  podCount: number,
): Pick<RawFinding, 'paths' | 'fix'> {
  const manifest = listHostManifestTexts(values).find((text) => {
    const { kind, name } = readEmbeddedManifest(text)
    // A template in the name, such as `{{ .Release.Name }}`, is taken to be the name of the release.
    return kind === budget['kind'] && name.replace(/\{\{[^{}]*\}\}/, release.name) === readName(budget)
  })
  const isInPlainManifests = read
    .string(values, paths.hostManifests)
    .includes(manifest?.trim() ?? readName(budget))
  const path = isInPlainManifests ? paths.hostManifests : paths.hostManifestsTemplate
  const location = { paths: [path] }
  if (!manifest) return location
  const tightenedManifest =
    read.scalarAsString(budget, ['spec', 'minAvailable']) === ''
      ? setManifestValue(manifest, ['spec', 'maxUnavailable'], 1)
      : setManifestValue(manifest, ['spec', 'minAvailable'], podCount - 1)
  if (tightenedManifest === manifest) return location
  return {
    ...location,
    fix: fix.toConfirm(
      t`Allow one eviction at a time`,
      buildManifestReplacementEdit(values, manifest, tightenedManifest, path),
    ),
  }
}

function etcdBudgetExample(limit: string, replicas = 3): RuleExample {
  const deploy = { enabled: true, statefulSet: { highAvailability: { replicas } } }
  const manifestsTemplate = buildDisruptionBudgetManifest('vcluster-etcd').replace('maxUnavailable: 1', limit)
  return {
    overrides: {
      controlPlane: { backingStore: { etcd: { deploy } } },
      experimental: { deploy: { host: { manifestsTemplate } } },
    },
  }
}

export const budgetBelowQuorumRule: Rule = {
  id: 'etcd-pdb-below-quorum',
  severity: 'warning',
  skipIfAmbiguous: 'store',
  title: 'Node drains can break the etcd quorum',
  why: 'A disruption budget in the host manifests must keep more than half of the etcd members, or the API goes down.',
  docs: ['etcd-io/website content/en/docs/v3.6/faq.md'],
  check(context) {
    const { topology, release } = context
    if (topology.store !== 'deployed-etcd' && topology.store !== 'embedded-etcd') return []
    if (listHostManifestTexts(context.values).length === 0) return []
    const objects = listRenderedObjects(context)
    const filterByKind = (kind: string) => objects.filter((object) => object['kind'] === kind)
    const workloads = ['StatefulSet', 'Deployment'].flatMap(filterByKind).map(readAsWorkload)
    const controlPlane = workloads.find(({ name }) => name === release.name)
    const etcd = workloads.find(({ name }) => name === `${release.name}-etcd`)
    const memberWorkload = topology.store === 'deployed-etcd' ? etcd : controlPlane
    // With fewer than 3 members, no budget keeps the quorum.
    if (!memberWorkload || memberWorkload.replicas < 3) return []
    const toleratedFailures = Math.floor((memberWorkload.replicas - 1) / 2)
    // Kubernetes does not evict a pod that has several budgets. The rule `pdb-max-ge-quorum` checks the
    // chart's own budget.
    const [budget, secondBudget] = filterByKind('PodDisruptionBudget').filter((object) =>
      matchesLabelSelector(getAtPath(object, ['spec', 'selector']), memberWorkload.podLabels),
    )
    if (!budget || secondBudget) return []
    const isChartBudget = memberWorkload === controlPlane && readBudgetLimits(context) !== null
    if (isChartBudget) return []
    // A selector that has only the release label also matches the control-plane pods.
    const podCount = workloads
      .filter(({ podLabels }) => matchesLabelSelector(getAtPath(budget, ['spec', 'selector']), podLabels))
      .reduce((sum, { replicas }) => sum + replicas, 0)
    const evictableMembers = Math.min(
      memberWorkload.replicas,
      podCount - countRequiredHealthyPods(budget, podCount),
    )
    if (Number.isNaN(evictableMembers) || evictableMembers <= toleratedFailures) return []
    const message = t`The disruption budget allows evicting ${evictableMembers} of ${memberWorkload.replicas} etcd members at once; etcd tolerates the loss of ${toleratedFailures}.`
    return [{ message, ...locateAndTightenBudget(context, budget, podCount) }]
  },
  examples: {
    bad: [
      etcdBudgetExample('minAvailable: 1'),
      etcdBudgetExample('maxUnavailable: 34%'),
      etcdBudgetExample('minAvailable: 2', 5),
    ],
    good: [
      etcdBudgetExample('minAvailable: 2'),
      etcdBudgetExample('minAvailable: 51%'),
      etcdBudgetExample('maxUnavailable: 2', 5),
    ],
  },
}
