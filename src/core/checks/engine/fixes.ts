import { valuePaths } from '../../cluster/topology/paths.ts'
import { type Edit } from '../../config.ts'
import { type Json, type Path, type JsonArray, type JsonObject } from '../../text/json.ts'
import { getAtPath, read } from '../../text/values/tree.ts'
import type { RuleContext, Fix } from './rule.ts'
import { updateManifests } from '../../text/values/manifest-text.ts'

// Helpers with which rules build their fixes.

/**
 * Only this many findings of one rule get a fix. Each fix is checked, which is slow if it edits a long list
 * or file. The remaining findings get their fixes once the first ones are resolved.
 */
export const maxFixesPerRule = 100

/** Builds edits that set or remove one value. */
export const editValue = {
  set: (path: Path, value: Json): Edit => ({ op: 'set', path, value }),
  unset: (path: Path): Edit => ({ op: 'unset', path }),
}

/**
 * Builds edits of lists. Helm replaces lists as a whole. So if a list comes from the chart defaults, the edit
 * copies the whole list into the overrides. An `itemPath` ends with the index of an item.
 */
export const editList = {
  replace(context: RuleContext, itemPath: Path, item: Json): Edit {
    const listPath = itemPath.slice(0, -1)
    const isListInOverrides = Array.isArray(getAtPath(context.overrides, listPath))
    if (isListInOverrides) return editValue.set(itemPath, item)
    const index = Number(itemPath.at(-1))
    return editValue.set(listPath, read.list(context.values, listPath).with(index, item))
  },
  remove(context: RuleContext, itemPath: Path): Edit {
    return editList.splice(context, itemPath, 1, [])
  },
  /** Removes `count` items, starting at `itemPath`, and inserts `replacements` in their place. */
  splice(context: RuleContext, itemPath: Path, count: number, replacements: JsonArray): Edit {
    const listPath = itemPath.slice(0, -1)
    const index = Number(itemPath.at(-1))
    return {
      op: 'set',
      path: listPath,
      // The new list is computed lazily: each of thousands of items may have such a fix, and only the first
      // `maxFixesPerRule` are read.
      get value() {
        return read.list(context.values, listPath).toSpliced(index, count, ...replacements)
      },
    }
  },
  append(context: RuleContext, listPath: Path, ...items: JsonArray): Edit {
    return editValue.set(listPath, [...read.list(context.values, listPath), ...items])
  },
}

/**
 * Builds a fix from its button label and its edits. A safe fix is applied with one click or by `lint --fix`;
 * any other needs the user's approval.
 */
export const fix = {
  safe: (title: string, ...edits: readonly Edit[]): Fix => ({ kind: 'safe', title, patch: { edits } }),
  toConfirm: (title: string, ...edits: readonly Edit[]): Fix => ({
    kind: 'confirm',
    title,
    patch: { edits },
  }),
}

/** Adds a manifest to those that the chart deploys on the host cluster. */
export function buildAddHostManifestEdit(values: JsonObject, manifest: string): Edit {
  const currentManifests = read.string(values, valuePaths.hostManifestsTemplate).replace(/\s+$/, '')
  return editValue.set(
    valuePaths.hostManifestsTemplate,
    currentManifests === '' ? manifest : `${currentManifests}\n---\n${manifest}`,
  )
}

/**
 * Replaces one document in a setting that holds several YAML documents. By default, that setting is the one
 * with the manifests for the host cluster.
 */
export function buildManifestReplacementEdit(
  values: JsonObject,
  oldManifest: string,
  newManifest: string,
  path = valuePaths.hostManifestsTemplate,
): Edit {
  const isOldManifest = (text: string): boolean => text.trim() === oldManifest.trim()
  const newText = updateManifests(read.string(values, path), isOldManifest, () => newManifest)
  return editValue.set(path, newText)
}

/**
 * Scales the control plane to 1 replica, and removes its disruption budget, which would block node drains or
 * protect nothing.
 */
export function buildSingleReplicaEdits(values: JsonObject): readonly Edit[] {
  const edits = [editValue.set(valuePaths.controlPlaneReplicas, 1)]
  const hasBudget = read.isTrue(values, [...valuePaths.podDisruptionBudget, 'enabled'])
  if (hasBudget) edits.push(editValue.unset(valuePaths.podDisruptionBudget))
  return edits
}

/**
 * Converts a text to a Kubernetes name of lowercase letters, digits and dashes. Adds `prefix` if it would not
 * start with a letter: `My_Team` becomes `my-team`, and `1st` becomes `vc-1st`.
 */
export function toValidObjectName(name: string, prefix = 'vc-'): string {
  const cleanName = name
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, '-')
    .replace(/^-+|-+$/g, '')
  const startsWithLetter = /^[a-z]/.test(cleanName)
  return startsWithLetter ? cleanName : `${prefix}${cleanName}`.replace(/-+$/, '')
}

/** Some fixes suit only a new installation. A release counts as installed even without its running values. */
export function isInstalled({ runningCluster, release }: RuleContext): boolean {
  return runningCluster !== null || release.isUpgrade
}
