import { diffLines } from 'diff'
import { listPathsByLineIndex, type Path } from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { splitIntoLines, type DisplayedManifest, getWorkloadsFirstRank } from './manifest-objects.ts'

// Compares the manifests before and after an edit, and describes each run of changed lines, so that the
// Manifests tab can step through them.

/** Consecutive lines that an edit changed. */
export interface ManifestChange {
  /** If the object was removed, no rendered object has this ID. */
  readonly objectId: string
  /** The lines in the new text. There are none if lines or the whole object were removed. */
  readonly lineNumbers: readonly number[]
  /** The number of the line to scroll to if lines were removed. */
  readonly lineAboveRemoval?: number | undefined
  /** Names the object and the keys around the change, such as `Deployment my-vcluster › limits`. */
  readonly breadcrumb: string
  /** Says what has changed, such as `replicas: 3 → 5`. */
  readonly description: string
}

/** A change within one object. */
interface LineChange {
  readonly lineNumbers: readonly number[]
  readonly lineAboveRemoval?: number
  /** The keys around the change, outermost first. */
  readonly parentKeys: readonly string[]
  readonly description: string
}

/** Consecutive lines that the diff reports as added, removed or unchanged. */
interface DiffPart {
  readonly value: string
  readonly count: number
  readonly added: boolean
  readonly removed: boolean
}

/**
 * A removal, an addition, or a replacement, which is both. Its indexes count lines within the object, from 0.
 */
interface DiffHunk {
  readonly oldLineIndex: number
  readonly newLineIndex: number
  readonly removal?: DiffPart
  addition?: DiffPart
}

/**
 * With more changed lines, an object counts as changed as a whole. Comparing them would take quadratic time.
 */
const maxChangedLines = 200

/** Matches a line such as `  vClusterConfigHash: 3f2a`. */
const configHashLinePattern = /^(?<key> +vClusterConfigHash:).*/m

/** Matches `replicas: ` in `replicas: 5`. */
const leadingKeyPattern = /^[^:]+: /

/**
 * Lists the differences between two renderings, object by object. The order is: workloads, other objects,
 * removed objects (which have no lines to show), and the Secret with vCluster's configuration.
 */
export function findManifestChanges(
  oldObjects: readonly DisplayedManifest[],
  newObjects: readonly DisplayedManifest[],
): readonly ManifestChange[] {
  const oldTextsById = new Map(oldObjects.map(({ id, text }) => [id, text]))
  const listChanges = (object: DisplayedManifest): readonly ManifestChange[] =>
    toManifestChanges(object, findLineChanges(object, oldTextsById.get(object.id)))

  const workloadsFirst = newObjects.toSorted((a, b) => getWorkloadsFirstRank(a) - getWorkloadsFirstRank(b))
  const ordinaryObjects = workloadsFirst.filter((object) => !object.isConfigSecret)
  const configSecrets = workloadsFirst.filter((object) => object.isConfigSecret)
  const removedObjects = oldObjects.filter(({ id }) => !newObjects.some((object) => object.id === id))
  return [
    ...ordinaryObjects.flatMap(listChanges),
    ...removedObjects.map(describeRemovedObject),
    ...configSecrets.flatMap(listChanges),
  ]
}

function describeRemovedObject(object: DisplayedManifest): ManifestChange {
  return {
    objectId: object.id,
    lineNumbers: [],
    breadcrumb: formatObjectName(object),
    description: t`This object was removed`,
  }
}

function formatObjectName(object: DisplayedManifest): string {
  return object.isConfigSecret ? t`Configuration Secret` : `${object.kind} ${object.name}`
}

function toManifestChanges(
  object: DisplayedManifest,
  changes: readonly LineChange[],
): readonly ManifestChange[] {
  return changes.map((change) => ({
    objectId: object.id,
    lineNumbers: change.lineNumbers,
    lineAboveRemoval: change.lineAboveRemoval,
    breadcrumb: [formatObjectName(object), ...chooseBreadcrumbKeys(change, changes)].join(' › '),
    description: change.description,
  }))
}

/**
 * Chooses the innermost key around a change. If another change has the same description, the first key in
 * which the two differ is chosen as well, such as `coredns` in `coredns › limits`.
 */
function chooseBreadcrumbKeys(change: LineChange, allChanges: readonly LineChange[]): readonly string[] {
  const { parentKeys, description } = change
  const chosenIndexes = new Set([parentKeys.length - 1])
  for (const otherChange of allChanges) {
    const looksTheSame = otherChange !== change && otherChange.description === description
    if (!looksTheSame) continue
    const firstDifferingIndex = parentKeys.findIndex((key, index) => key !== otherChange.parentKeys[index])
    if (firstDifferingIndex !== -1) chosenIndexes.add(firstDifferingIndex)
  }
  return parentKeys.filter((_, index) => chosenIndexes.has(index))
}

/** Compares an object with its text before the edit, which is undefined for a new object. */
function findLineChanges(object: DisplayedManifest, oldText: string | undefined): readonly LineChange[] {
  if (oldText === object.text) return []
  if (oldText === undefined) {
    const lineNumbers = splitIntoLines(object.text).map((_, offset) => object.firstLineNumber + offset)
    return [{ lineNumbers, parentKeys: [], description: t`This object is new` }]
  }
  const diffParts = diffLines(removeConfigHash(oldText), removeConfigHash(object.text), {
    maxEditLength: maxChangedLines,
  })
  const hasTooManyChanges = !diffParts
  if (hasTooManyChanges)
    return [
      { lineNumbers: [object.firstLineNumber], parentKeys: [], description: t`Many lines have changed` },
    ]
  return groupIntoHunks(diffParts).map((hunk) => describeHunk(hunk, object, oldText))
}

/** The hash of the configuration changes with every setting, so it is left out of the comparison. */
function removeConfigHash(text: string): string {
  return text.replace(configHashLinePattern, '$<key>')
}

/** Drops the unchanged parts, and joins each removal with an addition that directly follows it. */
function groupIntoHunks(diffParts: readonly DiffPart[]): readonly DiffHunk[] {
  const hunks: DiffHunk[] = []
  let oldLineIndex = 0
  let newLineIndex = 0
  let isAfterRemoval = false
  for (const part of diffParts) {
    const lastHunk = hunks.at(-1)
    if (part.removed) hunks.push({ oldLineIndex, newLineIndex, removal: part })
    else if (part.added && isAfterRemoval && lastHunk) lastHunk.addition = part
    else if (part.added) hunks.push({ oldLineIndex, newLineIndex, addition: part })

    if (!part.added) oldLineIndex += part.count
    if (!part.removed) newLineIndex += part.count
    isAfterRemoval = part.removed
  }
  return hunks
}

/** Describes a hunk by its first line. */
function describeHunk(hunk: DiffHunk, object: DisplayedManifest, oldText: string): LineChange {
  const { removal, addition } = hunk
  const startLine = object.firstLineNumber + hunk.newLineIndex
  const removedLine = readFirstLine(removal?.value ?? '')
  if (!addition) {
    return {
      lineNumbers: [],
      lineAboveRemoval: startLine - 1,
      parentKeys: listParentKeys(oldText, hunk.oldLineIndex),
      description: t`Removed ${removedLine}`,
    }
  }
  const addedLine = readFirstLine(addition.value)
  return {
    lineNumbers: Array.from({ length: addition.count }, (_, offset) => startLine + offset),
    parentKeys: listParentKeys(object.text, hunk.newLineIndex),
    description: removal ? describeReplacement(removedLine, addedLine) : t`Added ${addedLine}`,
  }
}

/** Returns the first line without its indentation, and without the colon of a key that begins a block. */
function readFirstLine(text: string): string {
  const [firstLine = ''] = splitIntoLines(text)
  return firstLine.trim().replace(/:$/, '')
}

/** A key that both lines share is named only once: `replicas: 3 → 5`. */
function describeReplacement(oldLine: string, newLine: string): string {
  const keyPrefix = leadingKeyPattern.exec(newLine)?.[0] ?? ''
  const newText = oldLine.startsWith(keyPrefix) ? newLine.slice(keyPrefix.length) : newLine
  return `${oldLine} → ${newText}`
}

/**
 * Lists the keys around a line of YAML. The line of `containers[0].resources.limits` gives `containers[0]`
 * and `resources`. The line of a list item, such as `args[2]`, has no key of its own, so the result ends with
 * `args[2]`.
 */
function listParentKeys(yamlText: string, lineIndex: number): readonly string[] {
  const pathsByLineIndex = listPathsByLineIndex(yamlText)
  const path: Path = pathsByLineIndex?.[lineIndex] ?? []
  const keys: string[] = []
  for (const segment of path) {
    if (isListIndex(segment)) {
      const listKey = keys.pop() ?? ''
      keys.push(`${listKey}[${segment}]`)
    } else {
      keys.push(segment)
    }
  }
  const isListItem = isListIndex(path.at(-1) ?? '')
  return isListItem ? keys : keys.slice(0, -1)
}

function isListIndex(pathSegment: string): boolean {
  return /^\d+$/.test(pathSegment)
}
