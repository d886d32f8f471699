import { applyEditToValues } from '../../apply.ts'
import { compareManifests } from '../../cluster/changes/compare-manifests.ts'
import { type ChangeEffect, getEffectGroup, isRejectedByHost } from '../../cluster/changes/effect.ts'
import type { EffectId } from '../../cluster/changes/effect-kinds.ts'
import { listChangeEffects } from '../../cluster/changes/effects.ts'
import { needsValueCorrection } from '../../cluster/changes/corrections.ts'
import type { RenderedRelease } from '../../cluster/changes/rendered-release.ts'
import type { Edit } from '../../config.ts'
import type { JsonObject } from '../../text/json.ts'
import { isSameJson } from '../../text/values/tree.ts'
import type { RuleContext } from './rule.ts'
import { removeSchemaViolations } from './schema-valid-edits.ts'

// Predicts what the edits of a fix would do to a running virtual cluster. It compares the risks of two
// upgrades: to the user's values as they are, and to those values with the edits.

export type UpgradeOutcome =
  | 'harmless' // The edits add no risk.
  | 'needs-volume-check' // A new scheduling rule may keep a pod from its volume.
  | 'needs-manual-steps' // Kubernetes rejects the change, but it can be made by hand.
  | 'harmful' // The change would lose data or stop the virtual cluster.
  | 'unknown' // Helm rejects the values even without the edits, so there is nothing to compare.

export type SimulateUpgrade = (edits: readonly Edit[]) => UpgradeOutcome

interface UpgradeRisks {
  readonly effects: readonly ChangeEffect[]
  /** Each field is written with its object, as in `StatefulSet demo spec serviceName`. */
  readonly changedImmutableFields: readonly string[]
  /** The dotted paths of the scheduling rules that may keep a pod from its volume. */
  readonly stricterRules: readonly string[]
}

/**
 * These effects cannot be undone. Their severity is below `error`, because a user may want them. But a fix
 * must not cause them without asking, so they count as risks here.
 */
const irreversibleEffects: ReadonlySet<EffectId> = new Set([
  'address-lost',
  'charts-uninstalled',
  'classes-deleted',
  'distro-converted',
  'distro-converted-late',
  'files-of-another-user',
  'manifests-deleted',
  'nodes-deleted',
  'services-deleted',
  'store-copied',
])

/**
 * Creates a function that tells what a list of edits would do to the running virtual cluster. Returns null
 * for a new installation.
 */
export function createUpgradeSimulator(context: RuleContext): SimulateUpgrade | null {
  // Both functions render the release with other overrides. `changes` exists only if the running values are
  // known, and `renderRelease` whenever a release may be running.
  const render = context.changes?.render ?? context.renderRelease
  if (!render) return null
  const renderValidValues = (values: JsonObject): RenderedRelease =>
    render(removeSchemaViolations(context, values))
  const uneditedRelease = renderValidValues(context.overrides)
  // If the running values are unknown, assume that they are the user's values without the edits.
  const runningRelease = context.changes?.runningRelease ?? uneditedRelease
  return createEditSimulator(runningRelease, uneditedRelease, (edits) =>
    renderValidValues(edits.reduce(applyEditToValues, context.overrides)),
  )
}

/** Creates that function for any two releases, such as those of one upgrade in a plan. */
export function createEditSimulator(
  runningRelease: RenderedRelease,
  uneditedRelease: RenderedRelease,
  renderWithEdits: (edits: readonly Edit[]) => RenderedRelease,
): SimulateUpgrade {
  const risksWithoutEdits = findUpgradeRisks(runningRelease, uneditedRelease)
  return (edits) => {
    if (edits.length === 0) return 'harmless'
    if (uneditedRelease.helmRejections.length > 0) return 'unknown'
    return judgeAddedRisks(risksWithoutEdits, findUpgradeRisks(runningRelease, renderWithEdits(edits)))
  }
}

function findUpgradeRisks(runningRelease: RenderedRelease, newRelease: RenderedRelease): UpgradeRisks {
  const allEffects = listChangeEffects(runningRelease, newRelease)
  const stricterRules = allEffects
    .filter(({ name }) => name === 'placement-changed')
    .flatMap(({ paths }) => paths.map((path) => path.join('.')))
  const effects = allEffects.filter(
    (effect) =>
      (effect.severity === 'error' && !isRejectedByHost(effect)) || irreversibleEffects.has(effect.name),
  )
  const changedObjects = compareManifests(runningRelease.manifests, newRelease.manifests).changed
  const changedImmutableFields = changedObjects.flatMap((change) =>
    change.rejectedFields.map(({ path }) => [change.after.kind, change.after.name, ...path].join(' ')),
  )
  return { effects, changedImmutableFields, stricterRules }
}

function judgeAddedRisks(oldRisks: UpgradeRisks, newRisks: UpgradeRisks): UpgradeOutcome {
  const addedEffects = newRisks.effects.filter(
    (effect) => !oldRisks.effects.some((oldEffect) => isSameEffect(effect, oldEffect)),
  )
  const changesAnotherImmutableField = newRisks.changedImmutableFields.some(
    (field) => !oldRisks.changedImmutableFields.includes(field),
  )
  if (!addedEffects.every(canBeMadeByHand)) return 'harmful'
  if (addedEffects.length > 0 || changesAnotherImmutableField) return 'needs-manual-steps'
  const addsStricterRule = newRisks.stricterRules.some((path) => !oldRisks.stricterRules.includes(path))
  return addsStricterRule ? 'needs-volume-check' : 'harmless'
}

function isSameEffect(first: ChangeEffect, second: ChangeEffect): boolean {
  return (
    first.name === second.name &&
    first.affectedComponent === second.affectedComponent &&
    isSameJson(first.paths, second.paths)
  )
}

/**
 * Checks whether Kubernetes rejects only the update of the existing object, as for an immutable field. If the
 * new value itself is wrong and needs a correction, no manual step helps.
 */
function canBeMadeByHand(effect: ChangeEffect): boolean {
  const isRejectedByKubernetes = getEffectGroup(effect.name) === 'refused'
  return isRejectedByKubernetes && !needsValueCorrection(effect)
}
