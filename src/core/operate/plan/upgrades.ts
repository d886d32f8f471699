import { t } from '../../../i18n/index.ts'
import { applyEdit } from '../../apply.ts'
import { effectGroupOf, effectSummary } from '../../cluster/changes/effect.ts'
import type { EffectName } from '../../cluster/changes/effect-kinds.ts'
import { type Upgrade, upgradeOf, wayBackOf } from '../../cluster/changes/upgrade.ts'
import type { Correction } from '../../cluster/changes/corrections.ts'
import { kubernetesEdit, type KubernetesStage } from '../../cluster/changes/kubernetes-upgrade-path.ts'
import { moveText } from '../../cluster/changes/rows.ts'
import type { State } from '../../cluster/changes/state.ts'
import { carry, type IntermediateUpgrade } from '../../cluster/changes/intermediate.ts'
import { dependsOnHost, kubernetesTagOf } from '../../cluster/changes/versions.ts'
import type { Edit, Installer } from '../../config.ts'
import { installerTools, isGitOps } from '../../exchange/targets/tools.ts'
import type { Path } from '../../text/json.ts'
import { equals, formatPath, get } from '../../text/values/tree.ts'
import { type PlanFile, type PlanInput, type PlannedUpgrade, withValues } from './input.ts'
import { type RunbookBlock, write } from '../runbook/write.ts'

/** An edit in YAML notation. */
export const editText = (change: Edit): string =>
  change.op === 'unset'
    ? t`${formatPath(change.path)}: remove`
    : `${formatPath(change.path)}: ${typeof change.value === 'string' ? change.value : JSON.stringify(change.value)}`

/** The first backup saves the running values under this name. */
const runningValues = 'values.backup.yaml'

/** Names of the files from which tools install. */
const ownNames: Partial<Record<Installer['tool'], readonly [stem: string, ending: string]>> = {
  flux: ['helmrelease', 'yaml'],
  'argo-cd': ['application', 'yaml'],
  terraform: ['main', 'tf'],
}

/** The name of the user's file without a version, if it is not known. */
export const usualFileName = (tool: Installer['tool']): string =>
  (ownNames[tool] ?? ['values', 'yaml']).join('.')

function fileOf({ installer, hasOwnFile }: PlanInput, side: State): PlanFile {
  const own = hasOwnFile ? ownNames[installer.tool] : undefined
  const [stem, ending] = own ?? ['values', 'yaml']
  return { name: `${stem}-${side.catalog.minor}.${ending}`, side, isOwn: own !== undefined }
}

/** One file for each version, if there are several. */
export function filesOf(
  input: PlanInput,
  stops: readonly IntermediateUpgrade[],
  to: State,
): readonly PlanFile[] {
  const last = stops.at(-1)?.to
  if (!last) return []
  const sides = [...stops.map((stop) => stop.to), ...(last.catalog.minor === to.catalog.minor ? [] : [to])]
  return sides.map((side) => fileOf(input, side))
}

/** What happens at every upgrade, or has a step of its own. */
const routine: ReadonlySet<EffectName> = new Set([
  'api-away',
  'etcd-away',
  'half-applied',
  'two-control-planes',
  'kubernetes-minor',
  'setting-dropped',
])

/** What is special about one of several upgrades. */
function effectBlocks({ from, to, effects }: Upgrade): readonly RunbookBlock[] {
  const [was, is] = [kubernetesTagOf(from), kubernetesTagOf(to)]
  const isNew = effects.some(({ effect }) => effect === 'kubernetes-minor') && !dependsOnHost(from, to)
  const special = effects.filter(
    ({ effect, severity }) =>
      !routine.has(effect) &&
      effectGroupOf(effect) !== 'refused' &&
      (severity !== 'info' || effect === 'patch-first' || effect === 'etcd-minor'),
  )
  return [
    ...(isNew ? [write.text(t`Kubernetes goes from ${was} to ${is}.`)] : []),
    ...special.map(({ effect }) => write.text(effectSummary(effect))),
  ]
}

function droppedText(path: Path, { catalog }: State, later: readonly State[]): string {
  const back = later.find(({ overrides }) => get(overrides, path) !== undefined)
  return back
    ? t`${formatPath(path)} is removed, because ${catalog.minor} lacks it. Its feature is off until ${back.catalog.minor}.`
    : t`${formatPath(path)} is removed, because ${catalog.minor} lacks it.`
}

/** How the values of an upgrade differ from those of the state before. */
function valueChanges(
  { from, to }: Upgrade,
  later: readonly State[],
  corrections: readonly Correction[],
): readonly string[] {
  const { moves, dropped } = carry(from.overrides, to.catalog)
  const isNew = (edit: Edit): boolean =>
    !equals(get(from.overrides, edit.path) ?? null, edit.op === 'set' ? edit.value : null)
  return [
    ...moves.map(moveText),
    ...dropped.map((path) => droppedText(path, to, later)),
    ...corrections
      .filter(({ edits }) => edits.some(isNew))
      .map(({ title, edits }) => `${title}: ${edits.map(editText).join(', ')}`),
  ]
}

/** Which file the commands of an upgrade apply. */
function fileBlocks({ installer }: PlanInput, { catalog }: State, file?: PlanFile): readonly RunbookBlock[] {
  if (installerTools[installer.tool].upgrade)
    return file ? [] : [write.text(t`Save the new values as values.yaml in the current directory.`)]
  const own = installer.fileName ?? t`your file`
  return [
    write.text(
      file
        ? t`Change ${own} to chart ${catalog.chartVersion} and the values in ${file.name}.`
        : t`Change ${own} to chart ${catalog.chartVersion} and the new values.`,
    ),
    ...(file && isGitOps(installer) ? [write.text(t`Commit each of these changes on its own.`)] : []),
  ]
}

function nameOf({ from, to }: Upgrade): string {
  if (from.catalog.minor !== to.catalog.minor) return to.catalog.minor
  return from.catalog.chartVersion === to.catalog.chartVersion ? '' : to.catalog.chartVersion
}

/** The upgrades to the intermediate versions, then to the new configuration if it differs. */
export function versionHops(
  input: PlanInput,
  stops: readonly IntermediateUpgrade[],
  last: Upgrade | null,
  files: readonly PlanFile[],
): readonly PlannedUpgrade[] {
  const hops: readonly (Upgrade & Partial<IntermediateUpgrade>)[] = last ? [...stops, last] : stops
  const nameAt = (index: number): string => files[index]?.name ?? 'values.yaml'
  return hops.map((hop, index) => {
    const isOld = input.isOld === true && index === 0
    const later = hops.slice(index + 1).map(({ to }) => to)
    const changes = hops.length > 1 ? valueChanges(hop, later, hop.corrections ?? []) : []
    return {
      ...hop,
      id: hop === last ? 'upgrade' : `to-${hop.to.catalog.minor}`,
      name: isOld ? hop.to.catalog.minor : nameOf(hop),
      intro: [
        ...(isOld
          ? [
              write.text(
                t`The running values have the format before 0.20, and ${nameAt(0)} has them converted.`,
              ),
            ]
          : []),
        ...(hops.length > 1 ? effectBlocks(hop) : []),
        ...(changes.length > 0
          ? [write.text(t`${nameAt(index)} has these changes:`), ...write.list(changes)]
          : []),
        ...fileBlocks(input, hop.to, files[index]),
      ],
      file: nameAt(index),
      previous: { file: index === 0 ? runningValues : nameAt(index - 1) },
      back: wayBackOf(hop),
    }
  })
}

/** Upgrades of Kubernetes by one minor version each, on the new chart. `file` has the values of `start`, if an upgrade came before. */
export function kubernetesHops(
  input: PlanInput,
  start: State,
  stages: readonly KubernetesStage[],
  file: string | undefined,
): readonly PlannedUpgrade[] {
  let from = start
  const own = file ?? 'values.yaml'
  return stages.map(({ minor, edit }, index) => {
    const hop = upgradeOf(from, withValues(input, from, applyEdit(from.overrides, edit)))
    from = hop.to
    const isFirst = file === undefined && index === 0
    const hasFile = installerTools[input.installer.tool].upgrade !== undefined
    return {
      ...hop,
      id: `kubernetes-${minor}`,
      name: `Kubernetes ${minor}`,
      intro: [
        ...(isFirst ? fileBlocks(input, start) : []),
        write.text(
          t`In ${hasFile ? own : (input.installer.fileName ?? t`your file`)}, set ${editText(edit)}`,
        ),
      ],
      file: own,
      previous: isFirst
        ? { file: runningValues }
        : { file: own, edit: kubernetesEdit(hop.from, kubernetesTagOf(hop.from)) },
      back: wayBackOf(hop),
    }
  })
}
