import type { JsonObject } from '../../core/text/json.ts'
import { expandFluxVariables } from '../trace/flux/expand-variables.ts'
import { getStringOrEmpty, traceJson, walkTracedLeaves } from '../trace/traced.ts'

// A Flux Kustomization with `postBuild` replaces each `${name}` in the values of a HelmRelease. A variable
// without a value becomes empty. That can "damage" a setting: in a shell script, `cd ${HOME}` becomes `cd `.
// This file finds the settings that a change damages in this way.

interface ChangeWithPostBuild {
  /**
   * Both sides have the values as Helm receives them. A `${name}` is only left if Flux did not replace it.
   */
  readonly oldValues: JsonObject
  readonly newValues: JsonObject
  /** Whether the change adds or edits `postBuild`. */
  readonly isPostBuildChanged: boolean
}

/** Returns the dotted paths of the damaged settings. */
export function listDamagedPaths({
  oldValues,
  newValues,
  isPostBuildChanged,
}: ChangeWithPostBuild): readonly string[] {
  const newTextsByPath = new Map(listSettingTexts(newValues))
  const damagedPaths: string[] = []
  for (const [path, oldText] of listSettingTexts(oldValues)) {
    const newText = newTextsByPath.get(path)
    if (newText === undefined) continue
    const hasLostVariable = countVariables(newText) < countVariables(oldText)
    if (!hasLostVariable) continue

    // We take a text of several lines for a script.
    const isDamaged = oldText.includes('\n')
      ? isScriptDamaged(oldText, newText, { isPostBuildChanged })
      : isOneLineTextDamaged(oldText, newText)
    if (isDamaged) damagedPaths.push(path)
  }
  return damagedPaths
}

/** `{ a: { b: 1 } }` gives `[['a.b', '1']]`. */
function listSettingTexts(values: JsonObject): readonly (readonly [path: string, text: string])[] {
  // `walkTracedLeaves` needs values that know their file and line, so we give them a dummy location.
  const tracedValues = traceJson(values, { file: '', line: 1 })
  return [...walkTracedLeaves(tracedValues)].map(
    ([path, leaf]) => [path, getStringOrEmpty(leaf, [])] as const,
  )
}

function countVariables(text: string): number {
  return text.split('${').length - 1
}

/**
 * Judges a script that has lost a variable. Its variables are meant for the shell, so Flux must not replace
 * any.
 */
function isScriptDamaged(
  oldText: string,
  newText: string,
  { isPostBuildChanged }: { readonly isPostBuildChanged: boolean },
): boolean {
  // A new or edited `postBuild` explains the loss.
  if (isPostBuildChanged) return true
  // Otherwise, the user may simply have deleted a line. We blame Flux only if the new text is exactly its
  // work.
  return newText === expandAsUnset(oldText)
}

/** Matches the start of a variable with a default, such as `${name:=default}`. */
const variableWithDefaultPattern = /\$\{\w+:?[-=]/

/**
 * Judges a one-line text that has lost a variable. Such a variable is meant for Flux, but must not end up
 * empty.
 */
function isOneLineTextDamaged(oldText: string, newText: string): boolean {
  const hadNoValue = newText === expandAsUnset(oldText)
  const hasDefault = variableWithDefaultPattern.test(oldText)
  return hadNoValue && !hasDefault
}

/** Returns what Flux makes of a text if none of its variables has a value. */
function expandAsUnset(text: string): string {
  return expandFluxVariables(text, { get: () => undefined }).text
}
