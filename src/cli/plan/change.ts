import { loadBetween } from '../../core/chart/load-version.ts'
import {
  carry,
  type ChangedValueRow,
  compareValues,
  effectsAlong,
  rowsOf,
  type State,
  skipEffects,
  type ValueChange,
} from '../../core/cluster/changes/index.ts'
import { type Finding, isPrefix, type LoadedChart } from '../../core/index.ts'
import { type Plan, planOf, type PlanStep } from '../../core/operate/plan/plan.ts'
import type { ChangedFile, PlannedChange } from '../../core/operate/upgrades/index.ts'
import { type Input, inputName, nativeCodec } from '../command.ts'
import { teamOf } from '../lint/check-values.ts'
import type { LoadedChange } from './load-change.ts'
import { newFindings, type Warning } from './new-findings.ts'
import { saveFiles } from './save-files.ts'

interface PlannedFiles {
  readonly plan: Plan
  readonly to: State
  /** What must change in the new values before their chart accepts them. */
  readonly moved: readonly ValueChange[]
  /** The running version and the intermediate ones. */
  readonly passed: readonly LoadedChart[]
}

/** The name of a side's file, if the tool installs from it. */
function ownFileName(
  inputs: readonly Input[] = [],
  { installer }: LoadedChange['written'],
): string | undefined {
  const [input] = inputs
  return installer && inputs.length === 1 && typeof input === 'string' && input !== '-' ? input : undefined
}

/** The steps from the running side to the new one, through all versions between them. */
export async function planUpgrade(change: LoadedChange): Promise<PlannedFiles> {
  const { options, running, written, config, installer, from } = change
  const { now, next } = change.charts
  const { to, moved } = adapted(change)
  const between = await loadBetween(now.catalog.minor, next.catalog.minor)
  const fileName = ownFileName(options.to, written)
  const plan = planOf({
    config,
    from,
    to,
    chart: now.catalog.minor === next.catalog.minor ? next : { ...next, running: now, between },
    codec: nativeCodec,
    installer: { ...installer, fileName },
    runningFile: fileName && ownFileName(options.from, running),
    unknown: change.assumed.filter((part) => part !== 'version'),
    isOld: change.isOld,
    hasOwnFile: running.installer !== null && running.file !== null,
    saveFiles: (files) => saveFiles(options, files),
  })
  return { plan, to, moved, passed: [now, ...between] }
}

/** What a change of the same release does, and how to apply it. */
export interface ChangeDetails extends PlannedChange, Pick<LoadedChange, 'support' | 'assumed'> {
  readonly kind: 'change'
  readonly rows: readonly ChangedValueRow[]
  readonly warnings: readonly Warning[]
  /** The file to change; null if both sides are in different kinds of files. */
  readonly file: ChangedFile | null
  /** The change causes damage, or something rejects it. */
  readonly isRejected: boolean
}

export async function evaluateChange(change: LoadedChange): Promise<ChangeDetails> {
  const { running, written, wanted, config, from, team, support, missing, assumed } = change
  const { now, next } = change.charts
  const { plan, to, moved, passed } = await planUpgrade(change)
  const { errors, warnings } = newFindings(
    { version: now, values: running.values, team: teamOf(running, { files: running.sources, team }) },
    { version: next, values: to.overrides, team: teamOf(wanted, { files: written.sources, team }) },
    config,
    plan.stops.flatMap((stop) =>
      passed
        .filter(({ catalog }) => catalog.minor === stop.to.catalog.minor)
        .map(({ chart }) => ({ version: { chart, catalog: stop.to.catalog }, values: stop.to.overrides })),
    ),
  )
  const invalid = errors.flatMap(({ paths }) => paths.slice(0, 1))
  const effects = [...effectsAlong(from, plan.stops, to, invalid), ...skipEffects(from, to)]
  const corrected = plan.steps.flatMap(({ edits = [] }) => edits.map(({ path }) => path))
  const left = errors.filter(
    ({ paths }) => !paths.some((path) => corrected.some((one) => isPrefix(one, path))),
  )
  const first = plan.steps.findIndex(({ id }) => id === 'save-files') + 1
  const steps = [
    ...plan.steps.slice(0, first),
    ...(moved.length > 0 ? [changeFile(next, moved, plan.files.at(-1)?.name)] : []),
    ...(left.length > 0 && effects.some(({ effect }) => effect === 'value-invalid') ? [fixErrors(left)] : []),
    ...plan.steps.slice(first),
  ]
  return {
    kind: 'change',
    name: config.release.name,
    from,
    to,
    effects,
    rows: rowsOf(from, to, effects),
    plan: { ...plan, steps },
    support,
    missing,
    assumed,
    warnings,
    file: changedFile(change),
    isRejected:
      moved.length > 0 ||
      plan.steps.some(({ id }) => id === 'fix-running') ||
      effects.some(({ severity }) => severity === 'error'),
  }
}

const changedFile = ({ options, running, wanted }: LoadedChange): ChangedFile | null =>
  running.file === null || wanted.file === null || running.kind !== wanted.kind
    ? null
    : { name: inputName(options.to?.[0] ?? ''), before: running.file, after: wanted.file }

/** The new side. If its chart rejects settings of an older one, the plan continues with their migration. */
function adapted({ wanted, charts, render }: LoadedChange): Pick<PlannedFiles, 'to' | 'moved'> {
  const to = render(charts.next, wanted.values)
  if (to.rejections.length === 0) return { to, moved: [] }
  const next = render(charts.next, carry(to.overrides, to.catalog).values)
  return next.rejections.length === 0
    ? { to: next, moved: compareValues(to.overrides, next.overrides) }
    : { to, moved: [] }
}

/** With a file for each version, the last one has these changes, and the upgrades list them. */
const changeFile = ({ catalog }: LoadedChart, moved: readonly ValueChange[], file?: string): PlanStep => ({
  id: 'change-file',
  title: `Change the new values, which chart ${catalog.chartVersion} would reject`,
  blocks: file
    ? [
        {
          kind: 'text',
          text: `${file} has them migrated. After the last upgrade, keep it in place of your file.`,
        },
      ]
    : [{ kind: 'list', items: moved.map(({ words }) => words) }],
})

const fixErrors = (errors: readonly Finding[]): PlanStep => ({
  id: 'fix-errors',
  title: 'Fix the errors in the new values',
  blocks: [{ kind: 'list', items: errors.map(({ message }) => message) }],
})
