import type { PlanStep } from '../../../operate/plan/plan.ts'
import { type RunbookBlock, runbookBlock } from '../../../operate/runbook/write.ts'
import { findTemplate } from '../../../core/text/shell/template.ts'
import { t } from '../../../i18n/index.ts'
import { type ClusterBlocks, formatClusterLabels, mergeStepBlocks } from './merge-blocks.ts'
import { areNamesSafeUnquoted, type ClusterNames } from './shared-scripts.ts'

// Merges the upgrade plans of several virtual clusters into one list of steps. The clusters share their
// files, so one commit upgrades all of them. Each step is therefore done for all clusters before the next
// step. That way, every cluster has its backup before the commit.
//
// A step consists of "blocks". Each block is a text or a command. If the commands of a step differ only in
// the names of the clusters, they become one "shared script". That script has the names in shell variables:
// `name` and `namespace` for the release, and `app` for its Argo CD Application or Flux HelmRelease.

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

/**
 * The ID of the step "Check what runs". The merged plan lists its clusters at the start of this early step.
 */
const introducingStepId = 'check'

/** Returns one list of steps for all clusters. Steps with the same ID become one step. */
export function mergeSteps(clusters: readonly ClusterSteps[]): readonly PlanStep[] {
  if (clusters.length === 1) return clusters[0]?.steps ?? []
  const hasOneKubeContext = canAssumeOneKubeContext(clusters)
  const mergeOptions = { hasOneKubeContext, clusterCount: clusters.length }
  const needsAppVariable = isAppVariableNeeded(clusters)
  const steps = mergeOrderedLists(clusters.map((cluster) => cluster.steps))

  return steps.map((step) => {
    const blocksPerCluster = listBlocksPerCluster(step.id, clusters, { needsAppVariable })
    const blocks = mergeStepBlocks(step, blocksPerCluster, mergeOptions)
    if (step.id !== introducingStepId) return { ...step, blocks }
    return { ...step, blocks: [buildIntroduction(clusters, { hasOneKubeContext }), ...blocks] }
  })
}

/**
 * The destinations with which Argo CD means the cluster in which it runs itself. `undefined` stands for a
 * virtual cluster without a destination.
 */
const localArgoDestinations = new Set([undefined, 'in-cluster', 'https://kubernetes.default.svc'])

/** Checks whether nothing in the files suggests that the virtual clusters are in different host clusters. */
function canAssumeOneKubeContext(clusters: readonly ClusterSteps[]): boolean {
  // Two releases with the same name and namespace must be in different host clusters. Two clusters whose
  // `names` are null cannot be told apart, so they also count as having the same name.
  const distinctReleases = new Set(clusters.map(({ names }) => `${names?.namespace}/${names?.name}`))
  if (distinctReleases.size < clusters.length) return false
  return clusters.every((cluster) => localArgoDestinations.has(cluster.argoDestination))
}

/**
 * Checks whether a shared script needs a variable for `app`. That is so if no common template gives the `app`
 * of every cluster from its `name` and `namespace`.
 *
 * For example, the releases `red` and `blue` have the apps `vc-red` and `vc-blue`. The common template is
 * `vc-$name`. With the apps `shop` and `blog`, there is no common template.
 */
function isAppVariableNeeded(clusters: readonly ClusterSteps[]): boolean {
  const allNames = clusters.map(findSafeNames).filter((names) => names !== null)
  // `findTemplate` looks for one template that gives each `text` when its `values` are filled in.
  const commonTemplate = findTemplate(
    allNames.map(({ app, namespace, name }) => ({ text: app, values: { namespace, name } })),
  )
  return commonTemplate === null
}

/** Returns the names of a cluster, or null if they are unknown or would need quotes in a shell. */
function findSafeNames({ names }: ClusterSteps): Required<ClusterNames> | null {
  return names && areNamesSafeUnquoted(names) ? names : null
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

/** Lists the blocks that each cluster has in one step. A cluster without that step is left out. */
function listBlocksPerCluster(
  stepId: PlanStep['id'],
  clusters: readonly ClusterSteps[],
  { needsAppVariable }: { readonly needsAppVariable: boolean },
): readonly ClusterBlocks[] {
  const blocksPerCluster: ClusterBlocks[] = []
  for (const cluster of clusters) {
    const names = pickNamesForScripts(cluster, { needsAppVariable })
    for (const { id, blocks } of cluster.steps) {
      if (id === stepId) blocksPerCluster.push({ label: cluster.label, names, blocks })
    }
  }
  return blocksPerCluster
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
