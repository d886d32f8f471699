import { t } from '../../../i18n/index.ts'
import { explainEffect } from '../../../core/cluster/changes/effect.ts'
import { listVolumeRisks, type VolumeRisk } from '../../../core/cluster/changes/effects/volume-placement.ts'
import {
  formatLabelSelector,
  listNodeLabelAlternatives,
} from '../../../core/cluster/needs/label-requirements.ts'
import { buildShellCommand, type ShellOption } from '../../../core/text/shell/command.ts'
import { pipeCommands } from '../../../core/text/shell/compose.ts'
import { groupItems } from '../../../core/text/values/group-by.ts'
import { type RunbookBlock, runbookBlock } from '../../runbook/write.ts'
import {
  getPrintedNames,
  type PlanInput,
  type PlannedUpgrade,
  type PlanStep,
  renderStateWithPrintedNames,
} from '../input.ts'

// The step in which the user checks that new scheduling rules leave each pod a node with its volume.

const volumeColumns =
  'custom-columns=NS:.spec.claimRef.namespace,CLAIM:.spec.claimRef.name,STATUS:.status.phase,ONLY_ON:.spec.nodeAffinity.required.nodeSelectorTerms[*].matchExpressions[*].values,LABEL:.spec.nodeAffinity.required.nodeSelectorTerms[*].matchExpressions[*].key'
const nodeColumns = String.raw`custom-columns=NODE:.metadata.labels.kubernetes\.io/hostname,ZONE:.metadata.labels.topology\.kubernetes\.io/zone,TAINTS:.spec.taints[*].key`

/** The step only reads, so it comes before the backup and the first upgrade. */
export function buildVolumeCheckSteps(
  input: PlanInput,
  upgrades: readonly PlannedUpgrade[],
): readonly PlanStep[] {
  const effects = upgrades.map((upgrade) => upgrade.effects.find(({ name }) => name === 'placement-changed'))
  const firstUpgrade = upgrades[effects.findIndex(Boolean)]
  const lastUpgrade = upgrades[effects.findLastIndex(Boolean)]
  const effect = effects.findLast(Boolean)
  if (!firstUpgrade || !lastUpgrade || !effect) return []
  const risks = listVolumeRisks(
    renderStateWithPrintedNames(input, firstUpgrade.from).manifests,
    renderStateWithPrintedNames(input, lastUpgrade.to).manifests,
  )
  const blocks = [
    runbookBlock.text(explainEffect(effect)),
    buildListVolumesBlock(getPrintedNames(input).namespace),
    ...buildListNodesBlocks(risks),
    ...risks.flatMap(describeStopConditions),
    runbookBlock.text(
      t`If you stop, nothing has changed yet. Keep the old rules, or make the new ones Preferred, until the data has been moved.`,
    ),
  ]
  return [{ id: 'check-zones', title: t`Check that nodes match the volumes`, blocks }]
}

function buildListVolumesBlock(namespace: string): RunbookBlock {
  return runbookBlock.titledCommand(
    t`List the node or zone of each volume`,
    pipeCommands(
      buildShellCommand('kubectl get', 'persistentvolumes', ['--output', volumeColumns]),
      buildShellCommand('grep -E', `^NS |^${namespace} +[^ ]+ +Bound `),
    ),
    t`ONLY_ON has the nodes or zones of a volume, and one matching zone is enough. [] matches only nodes without a zone, whose ZONE on AKS is a bare number. If LABEL is neither a zone nor a host name, compare with "kubectl get nodes --label-columns=LABEL". A volume with <none> has no node affinity, and passes. Stop if the claims below are not listed: nothing is checked then.`,
  )
}

/** Pods with the same labels share their list. A node may match any one of several selectors. */
export function buildListNodesBlocks(
  risks: readonly Pick<VolumeRisk, 'title' | 'newWorkload'>[],
): readonly RunbookBlock[] {
  return [...groupItems(risks, (risk) => listSelectors(risk).join('\n')).values()].flatMap((group) => {
    const [risk] = group
    const commands = (risk ? listSelectors(risk) : []).map((selector) => {
      const options: ShellOption[] = selector === '' ? [] : [['--selector', selector]]
      return buildShellCommand('kubectl get', 'nodes', ...options, ['--output', nodeColumns])
    })
    return [
      runbookBlock.introduction(
        t`List the nodes that the new labels allow for ${group.map(({ title }) => title).join(', ')}:`,
      ),
      runbookBlock.command(commands),
    ]
  })
}

function listSelectors({ newWorkload }: Pick<VolumeRisk, 'newWorkload'>): readonly string[] {
  return listNodeLabelAlternatives(newWorkload.podSpec).map(formatLabelSelector)
}

function describeStopConditions({ claimNames, rules }: VolumeRisk): readonly RunbookBlock[] {
  const conditions = new Set(rules.map(describeStopCondition))
  return [
    runbookBlock.introduction(t`Look at ${claimNames.join(', ')}.`),
    ...runbookBlock.list([
      t`Stop if no listed node matches a volume, or only one with a taint that the new values do not tolerate.`,
      ...[...conditions].filter((condition) => condition !== null),
      ...(rules.some(({ kind }) => kind === 'apart')
        ? [t`Count a volume with several zones in whichever of them fits best.`]
        : []),
    ]),
  ]
}

function describeStopCondition({ kind, keys, topologyKey = '' }: VolumeRisk['rules'][number]): string | null {
  if (kind === 'nodes') return null
  if (kind === 'other-pods')
    return t`Stop if other pods keep the new rule for ${topologyKey} from allowing the node or zone of a volume.`
  if (keys[0] === 'topologySpreadConstraints')
    return t`Stop if the volumes are spread less evenly over ${topologyKey} than the topology spread requires, as when two share a place and another has none.`
  return topologyKey === 'kubernetes.io/hostname'
    ? t`Stop if anti-affinity finds no separate node for each member: two volumes are only on the same node, or a zone has more volumes than nodes.`
    : t`Stop if two volumes have the same ${topologyKey}: anti-affinity allows only one member there.`
}
