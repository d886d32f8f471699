import { t } from '../../../../i18n/index.ts'
import { affinityListKeys } from '../../../cluster/topology/scheduling/anti-affinity.ts'
import type { AffinityTerm, WorkloadWithPaths } from '../../../cluster/topology/scheduling/scheduling.ts'
import type { Edit } from '../../../config.ts'
import { read } from '../../../text/values/tree.ts'
import { editList, editValue, fix } from '../../engine/fixes.ts'
import type { Fix, RuleContext } from '../../engine/rule.ts'
import { buildKeepApartFix } from './keep-apart.ts'

// The fixes for a required anti-affinity term that needs more nodes than the host cluster has. For example,
// with 3 replicas and 2 nodes, the user can do one of three things:
// - Make the term preferred instead of required. All pods may then end up on one node.
// - Replace the term with an even spread, which lets two of the pods share a node.
// - Keep the term, and plan for 3 nodes.

const maxPreferenceWeight = 100

/** Builds the fix that moves a required term to the list of preferred terms. */
export function buildMakePreferredFix(context: RuleContext, term: AffinityTerm): Fix {
  // The path of a term ends in the key of its list and an index.
  const antiAffinityPath = term.path.slice(0, -2)
  const preferredPath = [...antiAffinityPath, affinityListKeys.preferred]
  const newEntry = { weight: maxPreferenceWeight, podAffinityTerm: term.listEntry }
  const preferredFix = fix.toConfirm(
    getMakePreferredFixTitle(term.workload),
    buildRemoveTermEdit(context, term),
    editValue.set(preferredPath, [...read.list(context.values, preferredPath), newEntry]),
  )
  return { ...preferredFix, shortTitle: t`Prefer different nodes` }
}

function getMakePreferredFixTitle({ name }: WorkloadWithPaths): string {
  if (name === 'etcd') return t`Prefer different nodes for etcd`
  if (name === 'CoreDNS') return t`Prefer different nodes for CoreDNS`
  return t`Prefer different nodes for the control plane`
}

/**
 * Builds the fix "Require an even spread" or the fix "Plan for N nodes". Returns null if neither fix applies.
 * @param usableNodeCount the number of nodes that can run the workload; it must be less than the replicas
 */
export function tryBuildSpreadOrMoreNodesFix(
  context: RuleContext,
  term: AffinityTerm,
  usableNodeCount: number,
): Fix | null {
  // We can know the nodes from two sources: the user states their number, or pastes the output of kubectl.
  const statedNodeCount = context.cluster.nodes
  const hasNodesFromKubectl = Boolean(context.host?.nodes)

  // Both fixes assume that the workload can use exactly as many nodes as the user has stated.
  if (usableNodeCount !== statedNodeCount) return null

  // `buildKeepApartFix` chooses between the two fixes. It chooses an even spread if the workload then
  // survives a failed node. Otherwise, it chooses more nodes.
  const chosenFix = buildKeepApartFix(context, term.workload)
  if (!raisesStatedNodeCount(chosenFix)) return addRemovalOfTerm(chosenFix, context, term)

  // The output of kubectl overrules the stated number, so raising that number would have no effect.
  if (hasNodesFromKubectl) return null
  // The fix for more nodes also has edits that keep the pods apart. The existing term already does that.
  return dropEdits(chosenFix)
}

/** The `cluster` of a patch changes what the user has stated, such as the number of nodes. */
function raisesStatedNodeCount({ patch }: Fix): boolean {
  return patch.cluster !== undefined
}

function addRemovalOfTerm(spreadFix: Fix, context: RuleContext, term: AffinityTerm): Fix {
  const spreadEdits = spreadFix.patch.edits ?? []
  return fix.toConfirm(spreadFix.title, buildRemoveTermEdit(context, term), ...spreadEdits)
}

function dropEdits(moreNodesFix: Fix): Fix {
  const { edits: _, ...patchWithoutEdits } = moreNodesFix.patch
  return { kind: 'confirm', title: moreNodesFix.title, patch: patchWithoutEdits }
}

function buildRemoveTermEdit(context: RuleContext, { path }: AffinityTerm): Edit {
  const listPath = path.slice(0, -1)
  const hasOtherTerms = read.list(context.values, listPath).length > 1
  return hasOtherTerms ? editList.remove(context, path) : editValue.unset(listPath)
}
