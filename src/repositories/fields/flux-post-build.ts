import { t } from '../../i18n/index.ts'
import { getTracedValue } from '../trace/traced.ts'
import { listDamagedPaths } from './flux-damaged-settings.ts'
import {
  describeConcernedSettings,
  readHelmReleaseField,
  reportFluxField,
  reportHelmReleaseField,
  triggersHelmUpgrade,
} from './flux-fields.ts'
import type { InstallerComparison } from './installer-comparison.ts'
import { type InstallerWithObjects, type InstallerObject, serialiseValue } from './installer-object.ts'
import {
  createEffectVerdict,
  createHarmlessVerdict,
  createUnknownVerdict,
  type InstallerChange,
} from './installer-report.ts'

// A Flux Kustomization with `postBuild` replaces each `${name}` in the objects that it applies, including the
// values of a HelmRelease. A variable without a value becomes empty. That can damage the values: in a shell
// script, `cd ${HOME}` becomes `cd `. This file reports how that substitution affects a change.
//
// The result is one entry of the report about a change. An entry names a field, shows its old and new text,
// and has a "verdict": the change is harmless, has a known effect, or has an unknown effect. The `definition`
// of each side of the change has the Flux objects that install the release.

const postBuildPath = ['spec', 'postBuild']

/** The `postBuild` fields of all Kustomizations that apply a release. */
interface PostBuild {
  /** The Kustomization with `postBuild` that is nearest to the release. */
  readonly kustomization: InstallerObject
  /** The `postBuild` fields as one text, to detect whether any of them has changed. */
  readonly fingerprint: string
}

/**
 * Returns the report's entry about the substitution, or null if the substitution does not affect the change.
 */
export function checkPostBuild(comparison: InstallerComparison): InstallerChange | null {
  const { isWholeFolderEvaluated } = comparison.after.definition
  return isWholeFolderEvaluated ? comparePostBuilds(comparison) : checkRemovedAnnotation(comparison)
}

/** Compares `postBuild` before and after the change. */
function comparePostBuilds(comparison: InstallerComparison): InstallerChange | null {
  const { before, after } = comparison
  const oldPostBuild = findPostBuild(before.definition)
  const newPostBuild = findPostBuild(after.definition)
  // If the change removes `postBuild`, the report points to where it was.
  const reportedPostBuild = newPostBuild ?? oldPostBuild
  if (!reportedPostBuild) return null

  const isPostBuildChanged = oldPostBuild?.fingerprint !== newPostBuild?.fingerprint
  const damagedPaths = newPostBuild
    ? listDamagedPaths({ oldValues: before.values, newValues: after.values, isPostBuildChanged })
    : []
  const isDamaging = damagedPaths.length > 0
  const isAddedOrRemoved = Boolean(oldPostBuild) !== Boolean(newPostBuild)
  // An edited `postBuild` may only concern other releases. It matters here only if Flux upgrades this
  // release.
  const isWorthReporting =
    isDamaging || isAddedOrRemoved || (isPostBuildChanged && triggersHelmUpgrade(comparison))
  if (!isWorthReporting) return null

  // The effect `variables-replaced` warns of the damage. The sentence that is added to it lists the settings.
  const verdict = isDamaging
    ? createEffectVerdict('variables-replaced', describeConcernedSettings(damagedPaths))
    : createHarmlessVerdict(t`The values are compared with its variables filled in.`)
  const sideWithPostBuild = newPostBuild ? after : before
  return reportFluxField({
    field: { object: reportedPostBuild.kustomization, path: postBuildPath },
    installer: sideWithPostBuild.definition,
    oldText: oldPostBuild ? t`set` : t`not set`,
    newText: describeNewPostBuild(oldPostBuild, newPostBuild),
    verdict,
  })
}

function findPostBuild({ objects }: InstallerWithObjects): PostBuild | null {
  let nearestKustomization: InstallerObject | null = null
  const fieldTexts: string[] = []
  // The objects start at the release, and continue with the objects that apply it.
  for (const object of objects) {
    const field = getTracedValue(object.content, postBuildPath)
    if (object.kind !== 'Kustomization' || !field) continue
    nearestKustomization ??= object
    fieldTexts.push(serialiseValue(field))
  }
  if (!nearestKustomization) return null
  return { kustomization: nearestKustomization, fingerprint: fieldTexts.join() }
}

function describeNewPostBuild(oldPostBuild: PostBuild | null, newPostBuild: PostBuild | null): string {
  if (!newPostBuild) return t`not set`
  const isEdited = oldPostBuild !== null && oldPostBuild.fingerprint !== newPostBuild.fingerprint
  return isEdited ? t`changed` : t`set`
}

const substituteAnnotationPath = ['metadata', 'annotations', 'kustomize.toolkit.fluxcd.io/substitute']

/**
 * Reports that the annotation that turns substitution off was removed from the HelmRelease. This is all that
 * we can check in a single file, which does not show whether a Kustomization has `postBuild`.
 */
function checkRemovedAnnotation(comparison: InstallerComparison): InstallerChange | null {
  const { before, after } = comparison
  const isAnnotationRemoved =
    isSubstitutionDisabled(before.definition) && !isSubstitutionDisabled(after.definition)
  if (!isAnnotationRemoved) return null
  const hasVariables = JSON.stringify(after.values).includes('${')
  if (!hasVariables) return null
  const verdict = createUnknownVerdict(
    t`If the Kustomization has postBuild, Flux now replaces the variables in the values.`,
  )
  return reportHelmReleaseField(comparison, substituteAnnotationPath, verdict)
}

function isSubstitutionDisabled(definition: InstallerWithObjects): boolean {
  return readHelmReleaseField(definition, substituteAnnotationPath) === 'disabled'
}
