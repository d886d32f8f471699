import { t } from '../../i18n/index.ts'
import type { JsonObject } from '../../core/text/json.ts'
import { expandFluxVariables } from '../evaluate/flux/expand-variables.ts'
import { getStringOrEmpty, getTracedValue, traceJson, walkTracedLeaves } from '../evaluate/traced.ts'
import {
  describeConcernedSettings,
  readHelmReleaseField,
  reportFluxField,
  reportHelmReleaseField,
  triggersHelmUpgrade,
} from './flux-fields.ts'
import type { InstallerComparison } from './installer-comparison.ts'
import { type InstallerDefinition, type InstallerObject, serialiseValue } from './installer-object.ts'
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
// We compare the values as Helm receives them, after any substitution. For example, if a change adds
// `postBuild`, the old values have `cd ${HOME}`, and the new values have `cd `.

const postBuildPath = ['spec', 'postBuild']
const substituteAnnotationPath = ['metadata', 'annotations', 'kustomize.toolkit.fluxcd.io/substitute']

/** The `postBuild` fields of all Kustomizations that apply a release. */
interface PostBuild {
  /** The Kustomization with `postBuild` that is nearest to the release. */
  readonly kustomization: InstallerObject
  /** The `postBuild` fields as one text, to detect whether any of them has changed. */
  readonly fingerprint: string
}

interface SettingText {
  readonly path: string
  readonly text: string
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
  const damagedPaths = newPostBuild ? listDamagedPaths(comparison, { isPostBuildChanged }) : []
  const isDamaging = damagedPaths.length > 0
  if (!isDamaging && !isRelevantChange(oldPostBuild, newPostBuild, comparison)) return null

  return reportFluxField({
    field: { object: reportedPostBuild.kustomization, path: postBuildPath },
    installer: newPostBuild ? after.definition : before.definition,
    oldText: oldPostBuild ? t`set` : t`not set`,
    newText: describeNewPostBuild(oldPostBuild, newPostBuild),
    verdict: isDamaging
      ? createEffectVerdict('variables-replaced', describeConcernedSettings(damagedPaths))
      : createHarmlessVerdict(t`The values are compared with its variables filled in.`),
  })
}

/** Checks whether `postBuild` was added, removed, or edited in a way that matters for this release. */
function isRelevantChange(
  oldPostBuild: PostBuild | null,
  newPostBuild: PostBuild | null,
  comparison: InstallerComparison,
): boolean {
  if (!oldPostBuild || !newPostBuild) return true
  if (oldPostBuild.fingerprint === newPostBuild.fingerprint) return false
  // The edited variables may be for other releases. Then the values and chart version of this release stay
  // the same, and Flux does not upgrade it.
  return triggersHelmUpgrade(comparison)
}

function findPostBuild({ objects }: InstallerDefinition): PostBuild | null {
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

/** Lists the settings whose text is damaged by the substitution after the change. */
function listDamagedPaths(
  { before, after }: InstallerComparison,
  { isPostBuildChanged }: { readonly isPostBuildChanged: boolean },
): readonly string[] {
  const newTextsByPath = new Map(listSettingTexts(after.values).map(({ path, text }) => [path, text]))
  const damagedPaths: string[] = []
  for (const { path, text: oldText } of listSettingTexts(before.values)) {
    const newText = newTextsByPath.get(path)
    if (newText !== undefined && isTextDamaged({ oldText, newText, isPostBuildChanged }))
      damagedPaths.push(path)
  }
  return damagedPaths
}

/** Matches the start of a variable with a default, such as `${name:=default}`. */
const variableWithDefaultPattern = /\$\{\w+:?[-=]/

/** Checks whether Flux has replaced a `${…}` of the old text that was not meant to be replaced. */
function isTextDamaged({
  oldText,
  newText,
  isPostBuildChanged,
}: {
  readonly oldText: string
  readonly newText: string
  readonly isPostBuildChanged: boolean
}): boolean {
  const hasLostVariable = countVariables(newText) < countVariables(oldText)
  if (!hasLostVariable) return false

  // For example, `cd ${HOME}` has become `cd `.
  const areVariablesEmptied = newText === expandAsUnset(oldText)

  const isScript = oldText.includes('\n')
  if (isScript) {
    // The variables of a script are meant for the shell, so any substitution is damage.
    if (isPostBuildChanged) return true
    // With the same `postBuild` as before, the user may simply have deleted a line with a variable.
    return areVariablesEmptied
  }

  // A variable in a one-line text is meant for Flux. It is only damage if it has no value and no default.
  const hasDefault = variableWithDefaultPattern.test(oldText)
  return areVariablesEmptied && !hasDefault
}

/** `{ a: { b: 1 } }` gives `[{ path: 'a.b', text: '1' }]`. */
function listSettingTexts(values: JsonObject): readonly SettingText[] {
  // `walkTracedLeaves` needs values that know their file and line, so we give them a dummy location.
  const tracedValues = traceJson(values, { file: '', line: 1 })
  return [...walkTracedLeaves(tracedValues)].map(([path, leaf]) => ({
    path,
    text: getStringOrEmpty(leaf, []),
  }))
}

function countVariables(text: string): number {
  return text.split('${').length - 1
}

/** Returns what Flux makes of a text if none of its variables has a value. */
function expandAsUnset(text: string): string {
  return expandFluxVariables(text, { get: () => undefined }).text
}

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

function isSubstitutionDisabled(installer: InstallerDefinition): boolean {
  return readHelmReleaseField(installer, substituteAnnotationPath) === 'disabled'
}
