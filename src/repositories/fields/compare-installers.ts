import { t } from '../../i18n/index.ts'
import type { JsonObject } from '../../core/text/json.ts'
import { mergeValues } from '../../core/text/values/coalesce.ts'
import { reportChangesAroundRelease } from './compare-owners.ts'
import { preservesValues, reportDangerousFluxFields } from './evaluate-flux.ts'
import { doesTerraformKeepValues, reportDangerousTerraformFields } from './evaluate-terraform.ts'
import { type InstallerFieldPair, pairInstallerFields } from './field-pairs.ts'
import type { InstallerComparison, InstallerInput } from './installer-comparison.ts'
import type { InstallerWithObjects, InstallerField } from './installer-object.ts'
import {
  emptyInstallerReport,
  type InstallerChange,
  type InstallerReport,
  isHarmful,
  createUnknownVerdict,
  locateField,
  formatInstallerObjectName,
  formatValueUnlessSecret,
  type UncheckedField,
} from './installer-report.ts'
import { judgeFieldChange } from './judge-field-change.ts'

// Compares the installer of a release before and after a change: the Flux, Argo CD, Terraform or Helmfile
// objects that install it. The `definition` of each side holds these objects.

/** The order of changes in a report, the worst first. */
const changeRanks = { harmful: 0, unknown: 1, otherEffect: 2, harmless: 3 }

/**
 * Compares everything about a release apart from its identity, version and values. If only one side has an
 * installer, it is assumed for both.
 * @param predictOwnerLoss predicts what happens to the release if a Flux Kustomization no longer applies it
 */
export function compareInstallers(
  before: InstallerInput,
  after: InstallerInput,
  predictOwnerLoss?: InstallerComparison['predictOwnerLoss'],
): InstallerReport {
  const oldInstaller = before.definition ?? after.definition
  const newInstaller = after.definition ?? before.definition
  if (!oldInstaller || !newInstaller) return emptyInstallerReport

  const fieldPairs = pairInstallerFields(oldInstaller, newInstaller)
  const uncheckedFields = listUnchangedUncheckedFields(fieldPairs, newInstaller)
  if (oldInstaller.tool !== newInstaller.tool) {
    return { changes: [reportToolReplacedOrRemoved(oldInstaller, newInstaller)], uncheckedFields }
  }
  const comparison: InstallerComparison = {
    before: { ...before, definition: oldInstaller },
    after: { ...after, definition: newInstaller },
    predictOwnerLoss,
  }
  return { changes: listChanges(fieldPairs, comparison), uncheckedFields }
}

/**
 * Like `compareInstallers`, but for two versions of a repository. There, a missing installer means that it
 * was removed.
 */
export function compareInstallersInRepository(
  before: InstallerInput,
  after: InstallerInput,
  predictOwnerLoss: InstallerComparison['predictOwnerLoss'],
): InstallerReport {
  if (before.definition && !after.definition) {
    return { changes: [reportToolReplacedOrRemoved(before.definition, null)], uncheckedFields: [] }
  }
  return compareInstallers(before, after, predictOwnerLoss)
}

/** Returns the values that the release has after the change, with the old ones that its installer keeps. */
export function mergePreservedValues(before: InstallerInput, after: InstallerInput): JsonObject {
  const definition = after.definition ?? before.definition
  if (!definition) return after.values
  const keepsOldValues = preservesValues(definition) || doesTerraformKeepValues({ ...after, definition })
  return keepsOldValues ? mergeValues(before.values, after.values) : after.values
}

/**
 * Lists the fields that we do not understand and that stay the same. If such a field changes, it is reported
 * as a change instead.
 */
function listUnchangedUncheckedFields(
  fieldPairs: readonly InstallerFieldPair[],
  installer: InstallerWithObjects,
): readonly UncheckedField[] {
  return fieldPairs
    .filter(({ field, isChanged }) => !isChanged && field.role === 'unchecked')
    .map(({ field }) => ({
      ...locateField(field, installer),
      value: formatValueUnlessSecret(field),
      explanation: t`It can change how ${installer.tool} applies this.`,
    }))
}

/**
 * Lists the changes, the worst first. Lost owners and sources, and dangerous fields, have dedicated
 * checks. A field that such a check reports is not reported again as an ordinary change.
 */
function listChanges(
  fieldPairs: readonly InstallerFieldPair[],
  comparison: InstallerComparison,
): readonly InstallerChange[] {
  const changesFromDedicatedChecks = [...reportChangesAroundRelease(comparison)]
  if (comparison.after.definition.tool === 'Flux')
    changesFromDedicatedChecks.push(...reportDangerousFluxFields(comparison))
  if (comparison.after.definition.tool === 'Terraform')
    changesFromDedicatedChecks.push(...reportDangerousTerraformFields(comparison))
  const isAlreadyReported = ({ field, object }: InstallerChange): boolean =>
    changesFromDedicatedChecks.some((change) => change.field === field && change.object === object)

  const changes = [...changesFromDedicatedChecks]
  for (const pair of fieldPairs) {
    const change = pair.isChanged ? reportChangedField(pair, comparison) : null
    if (change && !isAlreadyReported(change)) changes.push(change)
  }
  return changes.toSorted((a, b) => rankChange(a) - rankChange(b))
}

function rankChange(change: InstallerChange): number {
  if (isHarmful(change)) return changeRanks.harmful
  if (change.isUnknown) return changeRanks.unknown
  return change.effect ? changeRanks.otherEffect : changeRanks.harmless
}

/** Returns null if the change needs no mention. */
function reportChangedField(
  pair: InstallerFieldPair,
  comparison: InstallerComparison,
): InstallerChange | null {
  const verdict = judgeFieldChange(pair, comparison)
  if (!verdict) return null
  const isRemoved = pair.newOccurrences.length === 0
  const sideWithField = isRemoved ? comparison.before : comparison.after
  const oldText = formatFirstValue(pair.oldOccurrences)
  const newText = formatFirstValue(pair.newOccurrences)
  return {
    ...locateField(pair.field, sideWithField.definition),
    ...verdict,
    before: oldText,
    // The two texts are equal if, for example, both values are secret and shown only as "set".
    after: newText === oldText ? t`changed` : newText,
  }
}

/** A value that might be secret is only shown as "set". */
function formatFirstValue([firstOccurrence]: readonly InstallerField[]): string {
  if (!firstOccurrence) return t`not set`
  return formatValueUnlessSecret(firstOccurrence) ?? t`set`
}

/** Reports that the old tool no longer installs the release. `newInstaller` is null if no other tool does. */
function reportToolReplacedOrRemoved(
  oldInstaller: InstallerWithObjects,
  newInstaller: InstallerWithObjects | null,
): InstallerChange {
  const shownInstaller = newInstaller ?? oldInstaller
  const [object] = shownInstaller.objects
  // A change must point to a field. The whole object has changed, so we point to its `kind`.
  const kindField = { object, path: ['kind'], isOptionOrFinalizer: false, location: object.content.location }
  return {
    ...locateField(kindField, shownInstaller),
    ...createUnknownVerdict(t`${oldInstaller.tool} no longer installs the release, and may uninstall it.`),
    before: formatInstallerObjectName(oldInstaller.objects[0]),
    after: newInstaller ? formatInstallerObjectName(object) : t`not set`,
  }
}
