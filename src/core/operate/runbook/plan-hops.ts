import { t } from '../../../i18n/index.ts'
import { effectSummary } from '../../cluster/changes/effect.ts'
import type { KubernetesStage } from '../../cluster/changes/kubernetes-upgrade-path.ts'
import type { Side } from '../../cluster/changes/side.ts'
import type { Stop } from '../../cluster/changes/stops.ts'
import type { Edit } from '../../config.ts'
import { installerTools } from '../../exchange/targets/tools.ts'
import { formatPath } from '../../text/values/tree.ts'
import { applyChange } from './installers.ts'
import { planFacts } from './plan-safety.ts'
import { applyWithoutHost } from './plan-without-host.ts'
import type { PlanInput, PlanStep } from './plan-input.ts'
import { type RunbookBlock, write } from './write.ts'

/** An edit in YAML notation. */
export const editText = (change: Edit): string =>
  change.op === 'unset'
    ? t`${formatPath(change.path)}: remove`
    : `${formatPath(change.path)}: ${typeof change.value === 'string' ? change.value : JSON.stringify(change.value)}`

/** The name of its values file in commands. */
export const valuesFileName = ({ side }: Pick<Stop, 'side'>): string => `values-${side.catalog.minor}.yaml`

/** Upgrades to a side, and waits until it is healthy. */
function upgradeBlocks(
  input: PlanInput,
  side: Side,
  file: string,
  isNewVersion: boolean,
): readonly RunbookBlock[] {
  const { from, installer } = input
  if (from.deploymentMode) return applyWithoutHost(input, side, file, isNewVersion)
  // A chart that rejects the values renders nothing, but the workloads keep their names.
  const after = planFacts(input, side) ?? planFacts(input, { ...from, catalog: side.catalog })
  return after ? applyChange({ after, installer, isPaused: false, file }) : []
}

/** The upgrade to an intermediate version. With GitOps tools, each is a commit. */
export function hopStep(input: PlanInput, stop: Stop): PlanStep {
  const { minor, chartVersion } = stop.side.catalog
  const changes = [...stop.removed, ...stop.keeps].map((change) => `${minor}: ${editText(change)}`)
  return {
    id: `to-${minor}`,
    title: t`Upgrade to ${minor}`,
    blocks: [
      ...stop.effects.map(({ effect }) => write.text(effectSummary(effect))),
      ...(changes.length > 0
        ? [write.text(t`The values file for this version includes these changes:`)]
        : []),
      ...write.list(changes),
      ...(installerTools[input.installer.tool].upgrade
        ? []
        : [write.text(t`Change your file to chart ${chartVersion} and the values for that version.`)]),
      ...upgradeBlocks(input, stop.end, valuesFileName(stop), true),
    ],
  }
}

/** Upgrades Kubernetes by one minor version, on the new chart. */
export const kubernetesUpgradeStep = (input: PlanInput, to: Side, stage: KubernetesStage): PlanStep => ({
  id: `kubernetes-${stage.minor}`,
  title: t`Upgrade Kubernetes to ${stage.minor}`,
  blocks: [
    write.text(
      t`Change this value, and apply it with chart ${stage.chart.chartVersion}. This cannot be undone.`,
    ),
    ...write.list([editText(stage.edit)]),
    ...upgradeBlocks(input, to, 'values.yaml', false),
  ],
})

/** Marks steps that vCluster does not require; the first one says so. */
export const asOptional = (steps: readonly PlanStep[]): readonly PlanStep[] =>
  steps.map(({ id, title, blocks }, index) => ({
    id,
    title: t`${title} (optional)`,
    blocks:
      index > 0
        ? blocks
        : [
            write.text(
              t`The change is complete without this, but the new chart comes with a later Kubernetes version. Take a new backup first.`,
            ),
            ...blocks,
          ],
    isOptional: true,
  }))
