import { t } from '../../i18n/index.ts'
import type { Path } from '../../core/text/json.ts'
import { mergeValues } from '../../core/text/values/coalesce.ts'
import { diffValues, formatPath, isSameJson } from '../../core/text/values/tree.ts'
import { getStringOrEmpty, getTracedValue } from '../trace/traced.ts'
import type { InstallerComparison } from './installer-comparison.ts'
import type { InstallerWithObjects, InstallerObject } from './installer-object.ts'
import { type InstallerChange, locateField, type Verdict } from './installer-report.ts'

// Helpers for the checks that compare the Flux objects of a release before and after a change. They read
// fields of these objects, and turn the verdict about a field into an entry of the report.
// In the `objects` of a Flux installer, the HelmRelease always comes first. So does Terraform's
// `helm_release`, whose checks use these helpers too.

/** A field of a HelmRelease, of one of its sources, or of a Kustomization that applies it. */
export interface FluxField {
  readonly object: InstallerObject
  readonly path: Path
}

interface JudgedField {
  readonly field: FluxField
  /** The installer that has the field's object. */
  readonly installer: InstallerWithObjects
  readonly oldText: string
  readonly newText: string
  readonly verdict: Verdict
}

const maxListedSettings = 5

/** Flux runs a Helm upgrade if the chart version or the values change. */
export function triggersHelmUpgrade({ before, after }: InstallerComparison): boolean {
  return before.version !== after.version || !isSameJson(before.values, after.values)
}

/** Returns a field of the HelmRelease as text, which is empty if the field is not set. */
export function readHelmReleaseField(installer: InstallerWithObjects, path: Path): string {
  const [helmRelease] = installer.objects
  return getStringOrEmpty(helmRelease.content, path)
}

/** Creates the report's entry for a field. A field that is not set gets the line of its object. */
export function reportFluxField({
  field,
  installer,
  oldText,
  newText,
  verdict,
}: JudgedField): InstallerChange {
  const { object, path } = field
  const { location } = getTracedValue(object.content, path) ?? object.content
  return {
    ...locateField({ object, path, isOptionOrFinalizer: false, location }, installer),
    ...verdict,
    before: oldText,
    after: newText,
  }
}

/**
 * Creates the report's entry for a field of the HelmRelease. It shows the old and new value, so the field
 * must not be secret.
 */
export function reportHelmReleaseField(
  { before, after }: InstallerComparison,
  path: Path,
  verdict: Verdict,
): InstallerChange {
  const [helmRelease] = after.definition.objects
  return reportFluxField({
    field: { object: helmRelease, path },
    installer: after.definition,
    oldText: readHelmReleaseField(before.definition, path) || t`not set`,
    newText: readHelmReleaseField(after.definition, path) || t`not set`,
    verdict,
  })
}

/** Names the removed settings that stay if the new values are merged over the old ones. Null if none do. */
export function describePreservedSettings({ before, after }: InstallerComparison): string | null {
  const settings = diffValues(after.values, mergeValues(before.values, after.values))
  return settings.length > 0 ? describeConcernedSettings(settings.map(({ path }) => formatPath(path))) : null
}

/** Returns a sentence that names the first few settings, and counts the rest. */
export function describeConcernedSettings(paths: readonly string[]): string {
  const shownPaths = paths.slice(0, maxListedSettings).join(', ')
  const hiddenCount = paths.length - maxListedSettings
  return hiddenCount > 0
    ? t`This concerns ${shownPaths} and ${hiddenCount} more.`
    : t`This concerns ${shownPaths}.`
}
