import { t } from '../../../i18n/index.ts'
import { type ChangeEffect, saysOf } from '../../cluster/changes/effect.ts'
import { type StepName, stepNames } from '../../cluster/changes/steps.ts'
import { isSame } from '../../cluster/changes/effects.ts'
import { isCorrected, type Correction, keepRunningValues } from '../../cluster/changes/keep.ts'
import {
  type KubernetesStage,
  kubernetesWay,
  untestedKubernetes,
} from '../../cluster/changes/kubernetes-way.ts'
import type { Side } from '../../cluster/changes/side.ts'
import { type RenderStop, type Stop, stopsOf } from '../../cluster/changes/stops.ts'
import { createdOf } from '../../cluster/changes/stores.ts'
import { hangsOnHost } from '../../cluster/changes/versions.ts'
import { type HostCheck, checksOf, lacksClusterRole, newChecks } from '../../checks/host-checks.ts'
import type { Config, Edit, Installer } from '../../config.ts'
import { isTestedWith } from '../../chart/facts/support.ts'
import type { JsonObject } from '../../text/json.ts'
import { placed } from '../../exchange/targets/own-registry.ts'
import { applySettings } from '../../exchange/targets/standalone.ts'
import { installerTools, upgradeCommand } from '../../exchange/targets/tools.ts'
import { formatPath } from '../../text/values/tree.ts'
import type { Journey } from './installers.ts'
import { withPlaceholders } from './placeholders.ts'
import { planSteps } from './plan-steps.ts'
import { stepsWithoutHost } from './plan-without-host.ts'
import { runbookFactsOf } from './situation.ts'
import { upgradeWarning } from './without-host.ts'
import { type RunbookBlock, checkBlocks, type RunbookSection, write } from './write.ts'

/** A step of the plan. Corrections of the values have edits. */
export interface PlanStep extends RunbookSection {
  readonly edits?: readonly Edit[]
}

/** The steps from the running to the new configuration. */
export interface Plan {
  readonly steps: readonly PlanStep[]
  /** Intermediate versions, if any. */
  readonly stops: readonly Stop[]
  /** The effects of the change after all corrections. */
  readonly effects: readonly ChangeEffect[]
  /** What the new configuration needs on the host cluster and the running one does not. */
  readonly conditions: readonly HostCheck[]
  /** On part of the upgrade, the virtual cluster uses the Kubernetes version of the host, which is unknown, so it may be downgraded. */
  readonly hangsOnHost: boolean
}

export interface PlanInput {
  /** The new configuration, with the running release. */
  readonly config: Config
  readonly from: Side
  readonly to: Side
  /** The running values, adapted to each intermediate version, oldest first. */
  readonly between: readonly Side[]
  readonly renderStop: RenderStop
  /** Renders the new chart with other overrides. */
  readonly render: (overrides: JsonObject) => Side
  readonly installer: Installer
  /** Parts of `config.release` that are only assumed. Commands have NAME and NAMESPACE instead. */
  readonly unknown?: readonly ('name' | 'namespace')[]
}

/** Steps after which the cluster differs from Git. */
const unlikeGit: ReadonlySet<StepName> = new Set([
  'move-data-first',
  'retain-claims',
  'expand-claims',
  'orphan-statefulset',
  'orphan-service',
])

/**
 * All steps in order, each once: corrections of the values, intermediate versions, then the corrected change. After them, nothing is left
 * to do. If the chart rejects the values or no value makes the change possible, the plan ends there.
 */
export function planOf(given: PlanInput): Plan {
  const input = withPlaceholders(given)
  const { from, to, between, render } = input
  const way = [from, ...between, to]
  const isHostAsked = way.some((side, index) => index > 0 && hangsOnHost(way[index - 1] ?? side, side))
  if (to.refusals.length > 0)
    return { steps: [fixValues(to)], stops: [], effects: [], conditions: [], hangsOnHost: isHostAsked }
  const stops = stopsOf(from, between, to, input.renderStop)
  const dead = stops.find((stop) => stop.open.length > 0)
  if (dead)
    return {
      steps: dead.open.map(impossible),
      stops: [],
      effects: dead.open,
      conditions: [],
      hangsOnHost: isHostAsked,
    }
  // The new version follows the last stop. If the chart of that stop rejects the values, its state is unknown.
  const last = stops.at(-1)?.end
  const start = last && last.refusals.length === 0 ? { ...last, created: createdOf(from) } : from
  const settled = keepRunningValues(start, to, render)
  const { effects, open } = settled
  const conditions = open.length > 0 || from.way ? [] : conditionsOf(input, settled.to)
  const known = { stops, conditions, hangsOnHost: isHostAsked }
  const stages = settled.corrections.some(({ effect }) => effect.effect === 'kubernetes-skips')
    ? kubernetesWay(settled.to, to)
    : from.catalog.minor === to.catalog.minor
      ? []
      : untestedKubernetes(settled.to, render, isTestedWith)
  // Without another change, the first stage replaces the correction that keeps the running version.
  const isOnlyKubernetes = stages.length > 0 && isSame(from, settled.to)
  const corrections = isOnlyKubernetes ? [] : settled.corrections
  const first = [
    ...corrections.map(correctionStep),
    ...(conditions.length > 0 ? [checkHost(conditions)] : []),
    ...stopSteps(input, stops),
  ]
  if (open.length > 0) return { ...known, steps: [...first, ...open.map(impossible)], effects }
  return {
    ...known,
    steps: [
      ...first,
      ...(isSame(from, settled.to) ? [] : laterSteps(input, start, settled.to, effects)),
      ...stages.map((stage) => kubernetesStep(input, stage)),
    ],
    effects,
  }
}

/** A condition is met if the running configuration has it as well, or facts about the host cluster say so. */
function conditionsOf({ config, from, render }: PlanInput, to: Side): readonly HostCheck[] {
  const known = { ...config, release: { ...config.release, isUpgrade: true } }
  const objectsWith = (overrides: JsonObject): readonly JsonObject[] =>
    render(overrides).manifests.flatMap(({ object }) => (object ? [object] : []))
  return newChecks(
    checksOf(known, { ...to, lacksClusterRole: lacksClusterRole(to, objectsWith) }).filter(
      ({ isMet }) => isMet !== true,
    ),
    checksOf(known, { ...from, lacksClusterRole: lacksClusterRole(from, objectsWith) }),
  )
}

const checkHost = (conditions: readonly HostCheck[]): PlanStep => ({
  id: 'check-host',
  title: t`Check the host cluster`,
  blocks: [
    write.text(
      t`Continue only if all of these conditions are met. Otherwise, the upgrade fails, or the new pods do not start.`,
    ),
    ...checkBlocks(conditions),
  ],
})

const fixValues = ({ refusals }: Side): PlanStep => ({
  id: 'fix-values',
  title: t`Fix the values that Helm rejects`,
  blocks: write.list(refusals.map(({ message }) => message)),
})

/** An edit in YAML notation. */
const editText = (change: Edit): string =>
  change.op === 'unset'
    ? t`${formatPath(change.path)}: remove`
    : `${formatPath(change.path)}: ${typeof change.value === 'string' ? change.value : JSON.stringify(change.value)}`

const correctionStep = ({ title, edits, effect }: Correction, index: number): PlanStep => ({
  id: `correct-${index + 1}`,
  title,
  edits,
  blocks: [write.text(saysOf(effect.effect)), ...write.list(edits.map(editText))],
})

const commandBlocks = (command: string | null): readonly RunbookBlock[] =>
  command === null ? [] : [write.command(command)]

const kubernetesStep = ({ config, installer }: PlanInput, stage: KubernetesStage): PlanStep => ({
  id: `kubernetes-${stage.minor}`,
  title: t`Upgrade Kubernetes to ${stage.minor}`,
  blocks: [
    write.text(
      t`Change this value, apply it with chart ${stage.chart.chartVersion}, and wait until the virtual cluster is healthy.`,
    ),
    ...write.list([editText(stage.edit)]),
    ...commandBlocks(
      installer.tool === 'standalone'
        ? applySettings('values.yaml').join('\n')
        : upgradeCommand(installer, config.release, placed(config, stage.chart)),
    ),
  ],
})

/** No value removes this effect. */
const impossible = ({ effect }: ChangeEffect): PlanStep => ({
  id: effect,
  title: t`Do not make this change`,
  blocks: [
    write.text(saysOf(effect)),
    write.text(
      t`No setting makes this change possible. Create a second virtual cluster, migrate the workloads, then delete this one.`,
    ),
  ],
})

const needsSnapshot = ({ effects }: Stop): boolean =>
  effects.some(({ steps: asked }) => asked.includes('snapshot'))

/** Groups intermediate versions, each group ending where something must be done. A snapshot is taken right before the step that needs it. */
function legsOf(stops: readonly Stop[]): readonly (readonly Stop[])[] {
  const legs: Stop[][] = [[]]
  for (const stop of stops) {
    if (needsSnapshot(stop)) legs.push([])
    legs.at(-1)?.push(stop)
    if (stop.effects.length > 0) legs.push([])
  }
  return legs.filter((leg) => leg.length > 0)
}

function stopSteps(input: PlanInput, stops: readonly Stop[]): readonly PlanStep[] {
  return legsOf(stops).flatMap((leg) => {
    const last = leg.at(-1)
    if (!last) return []
    const { minor } = last.side.catalog
    const extra = journeySteps(input, last.side, last.side, last.effects, ['upgrade'])
    return [
      ...extra.filter(({ id }) => id === 'snapshot').map((step) => ({ ...step, id: `${step.id}-${minor}` })),
      {
        id: `to-${minor}`,
        title: t`Upgrade to ${minor}`,
        blocks: [
          ...legBlocks(input, leg),
          ...last.effects.map(({ effect }) => write.text(saysOf(effect))),
          ...changeBlocks(leg),
        ],
      },
      ...extra.filter(({ id }) => id !== 'snapshot').map((step) => ({ ...step, id: `${step.id}-${minor}` })),
    ]
  })
}

/** The values that change on the way, with the version that needs each change. */
function changeBlocks(leg: readonly Stop[]): readonly RunbookBlock[] {
  const changes = leg.flatMap(({ side, removed, keeps }) =>
    [...removed, ...keeps].map((change) => `${side.catalog.minor}: ${editText(change)}`),
  )
  return changes.length === 0
    ? []
    : [
        write.text(t`These values change with the version. The printed files contain them:`),
        ...write.list(changes),
      ]
}

/** The name of its values file in commands. */
export const valuesFileName = ({ side }: Pick<Stop, 'side'>): string => `values-${side.catalog.minor}.yaml`

/** The values of an intermediate version, including secrets. */
export const valuesAt = ({ end }: Pick<Stop, 'end'>): JsonObject => end.overrides

/** One upgrade for each version. With GitOps tools, each is a commit. */
function legBlocks(
  { config, installer, from: { way } }: PlanInput,
  leg: readonly Stop[],
): readonly RunbookBlock[] {
  const versions = leg.map(({ side }) => side.catalog.chartVersion)
  const commands = leg.map((stop) =>
    upgradeCommand(installer, config.release, placed(config, stop.side.catalog), valuesFileName(stop)),
  )
  return [
    ...(way && installer.tool === way ? [upgradeWarning({ way })] : []),
    ...(versions.length > 1
      ? [
          write.text(
            t`Upgrade one minor version at a time, and wait until each one is healthy: ${versions.join(', ')}.`,
          ),
        ]
      : []),
    ...(commands.some((command) => command !== null)
      ? commands.flatMap(commandBlocks)
      : [write.text(t`Change the version and the values in your file together.`)]),
  ]
}

/** The steps in the cluster after the values are corrected. */
const laterSteps = (
  input: PlanInput,
  from: Side,
  to: Side,
  effects: readonly ChangeEffect[],
): readonly PlanStep[] => journeySteps(input, from, to, effects, [])

/** The steps that the effects require, and the upgrade, except `without`. */
function journeySteps(
  { config, installer }: PlanInput,
  from: Side,
  to: Side,
  effects: readonly ChangeEffect[],
  without: readonly StepName[],
): readonly PlanStep[] {
  if (from.way) return without.length > 0 ? [] : stepsWithoutHost({ config, installer, from, to, effects })
  const previous = { chart: from.catalog.minor, values: {}, ...config.cluster.previous, installer }
  const cluster = { ...config.cluster, previous }
  const [before, after] = [from, to].map((side) => {
    const { catalog, overrides, topology } = side
    const view = { ...side, findings: [], checks: [] }
    return runbookFactsOf({
      config: { ...config, cluster, chart: catalog.minor, overrides },
      view,
      catalog,
      topology,
    })
  })
  if (!before || !after) return []
  const asked = new Set(effects.filter((effect) => !isCorrected(effect)).flatMap((effect) => effect.steps))
  const names = stepNames.filter((name) => (asked.has(name) || name === 'upgrade') && !without.includes(name))
  const pause = installerTools[installer.tool].gitOps?.pause(installer)
  const firstByHand = pause && names.find((name) => unlikeGit.has(name))
  const journey: Journey = { before, after, effects, installer, isPaused: firstByHand !== undefined }
  return names.flatMap((name) => {
    const writer = planSteps[name]
    if (!writer) return []
    const step = { id: name, title: writer.title(journey), blocks: writer.blocks(journey) }
    return pause && name === firstByHand
      ? [{ id: 'pause', title: pause.text, blocks: [write.command(pause.commands, pause.note)] }, step]
      : [step]
  })
}

/**
 * Puts the upgrade of a release before 0.20 in front of a plan that starts at 0.20.
 * @param first the release at 0.20, with converted values
 */
export function fromOldRelease(
  plan: Plan,
  first: Side,
  { config, installer }: { readonly config: Config; readonly installer: Installer },
): Plan {
  const stop = { side: first, effects: [], removed: [], keeps: [], open: [], end: first }
  const { chartVersion, minor } = first.catalog
  const file = valuesFileName(stop)
  const step = {
    id: `to-${minor}`,
    title: t`Upgrade to ${minor}`,
    blocks: [
      write.text(
        t`The running release has the values format before 0.20. Upgrade to ${chartVersion} with the converted values in ${file}, and wait until the virtual cluster is healthy.`,
      ),
      ...commandBlocks(upgradeCommand(installer, config.release, placed(config, first.catalog), file)),
    ],
  }
  return { ...plan, stops: [stop, ...plan.stops], steps: [step, ...plan.steps] }
}
