import type { PlanStep } from '../../core/operate/plan/plan.ts'
import { type RunbookBlock, runbookBlock } from '../../core/operate/runbook/write.ts'
import { findTemplate } from '../../core/text/shell/template.ts'
import { t } from '../../i18n/index.ts'
import { type ClusterBlocks, formatClusterLabels, mergeStepBlocks } from './merge-blocks.ts'
import { areNamesSafeUnquoted, type ClusterNames } from './shared-scripts.ts'

// Merges the upgrade plans of several virtual clusters into one list of steps. The clusters share their
// files, so one commit upgrades all of them. Each step is therefore done for all clusters before the next
// step. That way, every cluster has its backup before the commit.
//
// If the commands of a step differ only in the names of the clusters, they become one "shared script". That
// script has the names in shell variables: `name` and `namespace` for the release, and `app` for its Argo CD
// Application or Flux HelmRelease.

/** The steps in the plan of one virtual cluster. */
export interface ClusterSteps {
  readonly label: string
  /**
   * The `name`, `namespace` and `app` of the cluster. Null if there is no host cluster, or if the name or
   * namespace is unknown.
   */
  readonly names: Required<ClusterNames> | null
  /** The host cluster to which its Argo CD Application installs, if it has one. */
  readonly argoDestination: string | undefined
  readonly steps: readonly PlanStep[]
}

/** The destinations with which Argo CD means the cluster in which it runs itself. */
const localArgoDestinations = new Set([undefined, 'in-cluster', 'https://kubernetes.default.svc'])

/**
 * The merged plan begins with an introduction that lists the clusters. It is put into the step with this ID,
 * "Check what runs", which comes early in a plan.
 */
const introducingStepId = 'check'

/** Returns one list of steps for all clusters. Steps with the same ID become one step. */
export function mergeSteps(clusters: readonly ClusterSteps[]): readonly PlanStep[] {
  if (clusters.length === 1) return clusters[0]?.steps ?? []
  const hasOneKubeContext = canAssumeOneKubeContext(clusters)
  const mergeOptions = { hasOneKubeContext, clusterCount: clusters.length }
  // If each `app` is `vcluster-` followed by `name`, for example, a shared script needs no variable for
  // `app`.
  const needsAppVariable = !haveAppNamesOneTemplate(clusters)
  const steps = mergeOrderedLists(clusters.map((cluster) => cluster.steps))

  return steps.map((step) => {
    const blocksOfClusters = clusters.flatMap((cluster): ClusterBlocks[] => {
      const names = pickNamesForScripts(cluster, { needsAppVariable })
      const stepsWithThisId = cluster.steps.filter(({ id }) => id === step.id)
      return stepsWithThisId.map(({ blocks }) => ({ label: cluster.label, names, blocks }))
    })
    const blocks = mergeStepBlocks(step, blocksOfClusters, mergeOptions)
    if (step.id !== introducingStepId) return { ...step, blocks }
    return { ...step, blocks: [buildIntroduction(clusters, { hasOneKubeContext }), ...blocks] }
  })
}

/** Lists each item once, in an order that fits all lists: `a c` and `a b c` give `a b c`. */
export function mergeOrderedLists<Item extends { readonly id: string }>(
  lists: readonly (readonly Item[])[],
): readonly Item[] {
  const mergedItems: Item[] = []
  for (const items of lists) {
    let insertionIndex = 0
    for (const item of items) {
      const existingIndex = mergedItems.findIndex(({ id }) => id === item.id)
      if (existingIndex < 0) {
        mergedItems.splice(insertionIndex, 0, item)
        insertionIndex += 1
      } else {
        insertionIndex = Math.max(insertionIndex, existingIndex + 1)
      }
    }
  }
  return mergedItems
}

/** Checks whether nothing in the files suggests that the virtual clusters are in different host clusters. */
function canAssumeOneKubeContext(clusters: readonly ClusterSteps[]): boolean {
  // Two releases with the same name and namespace must be in different host clusters.
  const distinctReleases = new Set(clusters.map(({ names }) => `${names?.namespace}/${names?.name}`))
  if (distinctReleases.size < clusters.length) return false
  return clusters.every((cluster) => localArgoDestinations.has(cluster.argoDestination))
}

/**
 * Checks whether one template, such as `vcluster-NAME`, gives the `app` of every cluster from its `name` and
 * `namespace`.
 */
function haveAppNamesOneTemplate(clusters: readonly ClusterSteps[]): boolean {
  const allNames = clusters.map(findSafeNames).filter((names) => names !== null)
  const appNames = allNames.map(({ app, namespace, name }) => ({ text: app, values: { namespace, name } }))
  // `findTemplate` looks for one template that gives each `text` when its `values` are filled in.
  return findTemplate(appNames) !== null
}

/**
 * Returns the names that become variables in a shared script, or null if the cluster cannot take part in one.
 */
function pickNamesForScripts(
  cluster: ClusterSteps,
  { needsAppVariable }: { readonly needsAppVariable: boolean },
): ClusterNames | null {
  const names = findSafeNames(cluster)
  if (!names || needsAppVariable) return names
  return { name: names.name, namespace: names.namespace }
}

/** Returns the names of a cluster, or null if they are unknown or would need quotes in a shell. */
function findSafeNames({ names }: ClusterSteps): Required<ClusterNames> | null {
  return names && areNamesSafeUnquoted(names) ? names : null
}

function buildIntroduction(
  clusters: readonly ClusterSteps[],
  { hasOneKubeContext }: { readonly hasOneKubeContext: boolean },
): RunbookBlock {
  const introduction = t`Finish each step for all ${clusters.length} virtual clusters before the next: ${formatClusterLabels(clusters)}. NAME and NAMESPACE stand for those of each one.`
  if (!hasOneKubeContext) return runbookBlock.text(introduction)
  // With one context, scripts loop over all clusters. The single context is only our assumption, so the hint
  // also says what to do if it is wrong.
  const loopHint = t`A script with a list of clusters stops at the first failure. If they have different host clusters, run it once for each host, with only its part of the list.`
  return runbookBlock.text(`${introduction} ${loopHint}`)
}
