import { t } from '../../../../i18n/index.ts'
import { buildDisruptionBudgetManifest } from '../../../chart/generators/disruption-budget.ts'
import { countRequiredHealthyPods } from '../../../cluster/topology/scheduling/disruption-budgets.ts'
import { listHostManifestTexts } from '../../../cluster/topology/host-manifests.ts'
import { valuePaths } from '../../../cluster/topology/paths.ts'
import { matchesLabelSelector } from '../../../cluster/topology/scheduling/selector.ts'
import { readAsWorkload } from '../../../cluster/topology/workloads.ts'
import type { Path, JsonObject } from '../../../text/json.ts'
import { readEmbeddedManifest, setManifestValue } from '../../../text/values/manifest-text.ts'
import { getAtPath, read } from '../../../text/values/tree.ts'
import { readChartBudgetLimits } from './budget.ts'
import { buildManifestReplacementEdit, fix } from '../../engine/fixes.ts'
import { listObjectsRenderedWithoutPlaceholders } from '../manifests/rendered-objects.ts'
import type { RuleExample, RawFinding, Rule, RuleContext } from '../../engine/rule.ts'

// This rule checks a PodDisruptionBudget that the user wrote into the "host manifests", the extra objects
// that the chart creates in the host cluster. The budget must keep a majority of the etcd members running.

type RenderedWorkload = ReturnType<typeof readAsWorkload>

/** The user's disruption budget for the etcd members. */
interface EtcdBudget {
  readonly object: JsonObject
  readonly memberCount: number
  /**
   * All pods that the budget selects. A selector with only the release label also matches the control-plane
   * pods.
   */
  readonly selectedPodCount: number
}

/** With fewer members, no budget keeps the quorum. */
const minFaultTolerantMembers = 3

/** Matches a template, such as `{{ .Release.Name }}`. */
const templatePattern = /\{\{[^{}]*\}\}/

export const budgetBelowQuorumRule: Rule = {
  id: 'etcd-pdb-below-quorum',
  severity: 'warning',
  hiddenIfSeveralEnabled: 'backing-stores',
  title: 'Node drains can break the etcd quorum',
  why: 'A disruption budget in the host manifests must keep more than half of the etcd members, or the API goes down.',
  docs: ['etcd-io/website content/en/docs/v3.6/faq.md'],
  check(context) {
    const budget = findEtcdBudget(context)
    return budget ? checkBudgetKeepsQuorum(context, budget) : []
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

/**
 * Finds the budget for the etcd members among the rendered objects. Returns null if this rule has nothing to
 * check.
 */
function findEtcdBudget(context: RuleContext): EtcdBudget | null {
  const { topology, release, values } = context
  const isEmbedded = topology.store === 'embedded-etcd'
  if (!isEmbedded && topology.store !== 'deployed-etcd') return null
  if (listHostManifestTexts(values).length === 0) return null

  const objects = listObjectsRenderedWithoutPlaceholders(context)
  const workloads = ['StatefulSet', 'Deployment']
    .flatMap((kind) => filterByKind(objects, kind))
    .map(readAsWorkload)
  // Embedded etcd runs in the pods of the control plane.
  const etcdWorkloadName = isEmbedded ? release.name : `${release.name}-etcd`
  const etcdWorkload = workloads.find(({ name }) => name === etcdWorkloadName)
  if (!etcdWorkload || etcdWorkload.replicas < minFaultTolerantMembers) return null

  const object = findOnlyBudget(objects, etcdWorkload)
  if (!object) return null
  // The chart can create a budget for the control plane, which the rule `pdb-max-ge-quorum` checks.
  const isChartBudget = isEmbedded && readChartBudgetLimits(context) !== null
  if (isChartBudget) return null
  return {
    object,
    memberCount: etcdWorkload.replicas,
    selectedPodCount: countSelectedPods(object, workloads),
  }
}

/** Returns null if several budgets select the pods, because Kubernetes does not evict such pods at all. */
function findOnlyBudget(objects: readonly JsonObject[], workload: RenderedWorkload): JsonObject | null {
  const allBudgets = filterByKind(objects, 'PodDisruptionBudget')
  const selectingBudgets = allBudgets.filter((object) => selectsWorkload(object, workload))
  if (selectingBudgets.length > 1) return null
  return selectingBudgets[0] ?? null
}

function filterByKind(objects: readonly JsonObject[], kind: string): readonly JsonObject[] {
  return objects.filter((object) => object['kind'] === kind)
}

function countSelectedPods(budgetObject: JsonObject, workloads: readonly RenderedWorkload[]): number {
  const selectedWorkloads = workloads.filter((workload) => selectsWorkload(budgetObject, workload))
  return selectedWorkloads.reduce((sum, { replicas }) => sum + replicas, 0)
}

function selectsWorkload(budgetObject: JsonObject, { podLabels }: RenderedWorkload): boolean {
  return matchesLabelSelector(getAtPath(budgetObject, ['spec', 'selector']), podLabels)
}

function checkBudgetKeepsQuorum(context: RuleContext, budget: EtcdBudget): readonly RawFinding[] {
  const { object, memberCount, selectedPodCount } = budget
  const requiredPodCount = countRequiredHealthyPods(object, selectedPodCount)
  // The count is NaN if the limit of the budget is neither a number nor a percentage.
  if (Number.isNaN(requiredPodCount)) return []
  const evictableMembers = Math.min(memberCount, selectedPodCount - requiredPodCount)
  const toleratedFailures = Math.floor((memberCount - 1) / 2)
  if (evictableMembers <= toleratedFailures) return []

  const message = t`The disruption budget allows evicting ${evictableMembers} of ${memberCount} etcd members at once; etcd tolerates the loss of ${toleratedFailures}.`
  const manifestText = findManifestText(context, object)
  // The finding points to the setting that contains the manifest, or at least the name of the budget.
  const searchText = manifestText?.trim() ?? readName(object)
  const path = findManifestsSettingPath(context.values, searchText)
  const finding = { message, paths: [path] }
  if (!manifestText) return [finding]

  const tightenedText = limitToOneEviction(manifestText, budget)
  // The text stays the same if a template computes the limit.
  if (tightenedText === manifestText) return [finding]
  const edit = buildManifestReplacementEdit(context.values, manifestText, tightenedText, path)
  return [{ ...finding, fix: fix.toConfirm(t`Allow one eviction at a time`, edit) }]
}

/** Finds the host manifest from which the chart rendered this object. */
function findManifestText({ values, release }: RuleContext, object: JsonObject): string | undefined {
  return listHostManifestTexts(values).find((text) => {
    const { kind, name } = readEmbeddedManifest(text)
    // A template in the name, such as `{{ .Release.Name }}`, is taken to be the name of the release.
    return kind === object['kind'] && name.replace(templatePattern, release.name) === readName(object)
  })
}

/**
 * Host manifests are in one of two settings. Returns the path of `manifests` if it contains the text, and
 * otherwise that of `manifestsTemplate`.
 */
function findManifestsSettingPath(values: JsonObject, text: string): Path {
  const isInPlainManifests = read.string(values, valuePaths.hostManifests).includes(text)
  return isInPlainManifests ? valuePaths.hostManifests : valuePaths.hostManifestsTemplate
}

/** Returns the text of the manifest with a limit that allows one eviction at a time. */
function limitToOneEviction(manifestText: string, { object, selectedPodCount }: EtcdBudget): string {
  const usesMinAvailable = read.scalarAsString(object, ['spec', 'minAvailable']) !== ''
  if (usesMinAvailable) return setManifestValue(manifestText, ['spec', 'minAvailable'], selectedPodCount - 1)
  return setManifestValue(manifestText, ['spec', 'maxUnavailable'], 1)
}

function readName(object: JsonObject): string {
  return read.scalarAsString(object, ['metadata', 'name'])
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
