import { t } from '../../i18n/index.ts'
import type { ChangeEffect } from '../../core/cluster/changes/index.ts'
import { createEffect, summariseEffect } from '../../core/cluster/changes/effect.ts'
import type { EffectId } from '../../core/cluster/changes/effect-kinds.ts'
import { formatPath } from '../../core/text/values/tree.ts'
import type { FileLine } from '../trace/traced.ts'
import type { InstallerWithObjects, InstallerField, InstallerObject } from './installer-object.ts'

// The report about the fields of a release's installer, such as a Flux HelmRelease or an Argo CD Application,
// and the functions that format it.
//
// Most fields are a key with a value. Two kinds of list items count as fields too, and their path ends with
// their name:
// - A sync option of Argo CD. `Replace=true` has the path `spec.syncPolicy.syncOptions.Replace` and the value
//   `true`.
// - A finalizer. It is only a name, so its value is that name too.

/** A field of an installer's object, and where it is written. */
interface FieldLocation extends FileLine {
  /** The dotted path of the field, such as `spec.upgrade.force`. */
  readonly field: string
  /** The kind and name of the object, such as `HelmRelease shop`. */
  readonly object: string
}

/**
 * An entry of the report, usually for a field that changes. A field that stays the same gets an entry if it
 * affects the upgrade, as Flux's `preserveValues` does. `before` and `after` are then equal.
 */
export interface InstallerChange extends FieldLocation {
  /** The old and the new value, as short texts that are never secret. */
  readonly before: string
  readonly after: string
  readonly explanation: string
  readonly effect: ChangeEffect | null
  /** True if we cannot tell what the change does. */
  readonly isUnknown: boolean
}

/** A field that stays the same, and that we do not check. `value` is null if it might be secret. */
export interface UncheckedField extends FieldLocation {
  readonly value: string | null
  readonly explanation: string
}

/** The consequences of the installer's own fields for a change. */
export interface InstallerReport {
  /** The worst comes first. */
  readonly changes: readonly InstallerChange[]
  readonly uncheckedFields: readonly UncheckedField[]
}

export const emptyInstallerReport: InstallerReport = { changes: [], uncheckedFields: [] }

/** The consequence of changing one field. */
export type Verdict = Pick<InstallerChange, 'explanation' | 'effect' | 'isUnknown'>

export const createEffectVerdict = (name: EffectId, detail = ''): Verdict => ({
  explanation: `${summariseEffect(name)} ${detail}`.trim(),
  effect: createEffect(name),
  isUnknown: false,
})

export const createUnknownVerdict = (explanation: string): Verdict => ({
  explanation,
  effect: null,
  isUnknown: true,
})

export const createHarmlessVerdict = (explanation: string): Verdict => ({
  explanation,
  effect: null,
  isUnknown: false,
})

export const formatInstallerObjectName = ({ kind, name }: InstallerObject): string => `${kind} ${name}`.trim()

const maxNameLength = 160

/** Returns the name of a field, its object, and the file and line in which it is written. */
export function locateField(
  installerField: Pick<InstallerField, 'object' | 'path' | 'isOptionOrFinalizer' | 'location'>,
  { getFileName }: InstallerWithObjects,
): FieldLocation {
  const { object, path, isOptionOrFinalizer, location } = installerField
  // The report shows the name of an option or a finalizer as part of the value, and not of the path.
  const shownPath = isOptionOrFinalizer ? path.slice(0, -1) : path
  return {
    field: formatPath(shownPath).slice(0, maxNameLength),
    object: formatInstallerObjectName(object),
    file: getFileName(location.file),
    line: location.line,
  }
}

/** Returns the value of a field for display, or null if it might be secret. */
export function formatValueUnlessSecret(field: InstallerField): string | null {
  const text = formatScalar(field)
  const shownText = isSafeToShow(text, field) ? text : null
  if (!field.isOptionOrFinalizer) return shownText

  const name = field.path.at(-1) ?? ''
  const isFinalizer = text === name
  return isFinalizer ? name : `${name}=${shownText ?? '…'}`
}

/** Matches a reference to a Terraform provider, such as `${helm.staging}`. */
const providerReferencePattern = /^\$\{(helm[\w.-]*)\}$/

/** Returns the value as text, with `helm.staging` for `${helm.staging}`. It is empty for a map or list. */
function formatScalar({ value }: InstallerField): string {
  return value.kind === 'scalar' ? String(value.value).replace(providerReferencePattern, '$1') : ''
}

/** Matches the paths of the fields whose values are names or keywords. Any other text might be a secret. */
const displayableFieldPattern =
  /(?:^|\.)(?:chart|config_context|kubeContext|project|provider|providers\.helm|remediation\.strategy|driftDetection\.mode)$/

function isSafeToShow(text: string, { dottedPath }: InstallerField): boolean {
  if (text === 'true' || text === 'false') return true
  const isShortName = /^[\w./-]{1,60}$/.test(text)
  return isShortName && displayableFieldPattern.test(dottedPath)
}

export const isHarmful = ({ effect }: InstallerChange): boolean => effect?.severity === 'error'

/** Lists the effects of the changed fields, each only once. */
export function listInstallerFieldEffects({ changes }: InstallerReport): readonly ChangeEffect[] {
  const effectsByName = new Map<EffectId, ChangeEffect>()
  for (const { effect } of changes) {
    if (effect) effectsByName.set(effect.name, effect)
  }
  return [...effectsByName.values()]
}

export const hasUnknownOrHarmfulChange = ({ changes }: InstallerReport): boolean =>
  changes.some((change) => change.isUnknown || isHarmful(change))

/**
 * Lists the effects of the installer's fields, followed by those of the values. The promise "no restart" is
 * dropped if a field's change is harmful or has an unknown effect.
 */
export function addInstallerEffects(
  valueEffects: readonly ChangeEffect[],
  report: InstallerReport,
): readonly ChangeEffect[] {
  const remainingValueEffects = hasUnknownOrHarmfulChange(report)
    ? valueEffects.filter(({ name }) => name !== 'no-restart')
    : valueEffects
  return [...listInstallerFieldEffects(report), ...remainingValueEffects]
}

const headlinesByEffect: Partial<Record<EffectId, () => string>> = {
  'release-uninstalled': () => t`Helmfile uninstalls the release`,
  'owner-changed': () => t`Flux may uninstall the release`,
  'chart-renamed': () => t`Flux uninstalls the release`,
  'host-changed': () => t`The release may be installed on another host cluster`,
  'values-preserved': () => t`Removed settings stay in effect`,
  'values-not-reset': () => t`Removed settings stay in effect`,
  'write-only-dropped': () => t`Terraform drops the values of set_wo`,
  'variables-replaced': () => t`postBuild damages the values`,
  'failure-uninstalls': () => t`A failed upgrade uninstalls the release`,
}

/**
 * Returns a headline about the worst change among the installer's fields, or null if the fields deserve no
 * headline.
 */
export function findInstallerHeadline(
  { changes }: InstallerReport,
  areValuesHarmful: boolean,
): string | null {
  const [worstChange] = changes
  if (!worstChange) return null
  // Harmful values get the headline, unless a field is harmful too.
  if (areValuesHarmful && !isHarmful(worstChange)) return null
  if (worstChange.effect) {
    const getHeadline = headlinesByEffect[worstChange.effect.name]
    return getHeadline ? getHeadline() : null
  }
  const unknownCount = changes.filter(({ isUnknown }) => isUnknown).length
  if (unknownCount === 0) return null
  return unknownCount === 1
    ? t`Unknown: the change of ${worstChange.field} is not checked`
    : t`Unknown: ${unknownCount} changes of the installer are not checked`
}

export const formatLocation = ({ object, file, line }: FieldLocation): string =>
  t`${object} in ${file}, line ${line}`

/** Returns a text such as `spec.upgrade.force: not set -> true`. */
export const formatFieldChange = ({ field: fieldPath, before, after }: InstallerChange): string =>
  before === after ? `${fieldPath}: ${after}` : `${fieldPath}: ${before} -> ${after}`

/** Returns a text such as `spec.syncPolicy.syncOptions: Replace=true`. */
export const formatUncheckedField = ({ field: fieldPath, value }: UncheckedField): string =>
  value === null ? fieldPath : `${fieldPath}: ${value}`

export const describeInstallerChange = (change: InstallerChange): string =>
  `${formatFieldChange(change)} (${formatLocation(change)}). ${change.explanation}`

export const describeUncheckedField = (uncheckedField: UncheckedField): string =>
  `${formatUncheckedField(uncheckedField)} (${formatLocation(uncheckedField)})`

export const getUncheckedFieldsTitle = (): string => t`Not checked`
