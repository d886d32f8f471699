import { diffLines } from 'diff'
import { get, type Manifest, manifestsYaml } from '../../core/index.ts'
import { t } from '../../i18n/index.ts'

/** One object in the text of all manifests. */
export interface ListedObject {
  /** Unique within one rendering, and the same in the next one. */
  readonly id: string
  readonly kind: string
  readonly name: string
  readonly text: string
  /** Its first line in the whole text, starting at 1. */
  readonly line: number
}

/** Consecutive lines that an edit changed. */
export interface ManifestChange {
  /** ID of the object. A removed object is not in the list of manifests. */
  readonly object: string
  /** In the new text. Empty if lines or the object were removed. */
  readonly lines: readonly number[]
  /** For removed lines: the line above them, to scroll to. */
  readonly gap?: number
  /** `replicas: 3 → 5` */
  readonly words: string
}

function manifestName({ object }: Manifest): string {
  const name = get(object, ['metadata', 'name'])
  return typeof name === 'string' || typeof name === 'number' ? String(name) : ''
}

function manifestKind({ object }: Manifest): string {
  const kind = object?.['kind']
  return typeof kind === 'string' ? kind : t`No kind`
}

const linesOf = (text: string): readonly string[] => text.split('\n').slice(0, -1)

/** The objects in the order of their text. */
export function listObjects(manifests: readonly Manifest[]): readonly ListedObject[] {
  const seen = new Map<string, number>()
  let next = 1
  return manifests.map((manifest) => {
    const [kind, name, text, line] = [
      manifestKind(manifest),
      manifestName(manifest),
      manifestsYaml([manifest]),
      next,
    ]
    const key = `${kind}/${name}`
    seen.set(key, (seen.get(key) ?? 0) + 1)
    next += linesOf(text).length
    return { id: `${key}/${seen.get(key)}`, kind, name, text, line }
  })
}

export const isControlPlane = ({ kind, text }: ListedObject): boolean =>
  (kind === 'StatefulSet' || kind === 'Deployment') && text.includes('name: syncer')

const groups: readonly (readonly [kinds: RegExp, title: () => string])[] = [
  [/^(Deployment|StatefulSet|DaemonSet|Job|CronJob|Pod)$/, () => t`Pods`],
  [/^(Service|Ingress|NetworkPolicy|\w+Route)$/, () => t`Network`],
  [/^(Secret|ConfigMap)$/, () => t`Configuration`],
  [/^(PodDisruptionBudget|ResourceQuota|LimitRange)$/, () => t`Protection`],
  [/^(ServiceAccount|(Cluster)?Role(Binding)?)$/, () => t`Accounts and roles`],
  [/^/, () => t`Other objects`],
]

const rankOf = ({ kind }: ListedObject): number => groups.findIndex(([kinds]) => kinds.test(kind))

/** The objects with a heading each, workloads first. */
export const groupObjects = (
  objects: readonly ListedObject[],
): readonly (ListedObject & { group: string })[] =>
  objects
    .toSorted((one, other) => rankOf(one) - rankOf(other))
    .map((object) => ({ ...object, group: groups[rankOf(object)]?.[1]() ?? '' }))

/** The hash of the configuration changes with every setting. */
const withoutHash = (text: string): string => text.replace(/^( +vClusterConfigHash:).*/m, '$1')

/** With more changed lines, an object counts as changed as a whole. Comparing them would take quadratic time. */
const maxEdits = 200

/** The encoded configuration changes with every setting as well, so it counts only if nothing else changed. */
const isConfiguration = ({ object }: ManifestChange): boolean => object.startsWith('Secret/vc-config-')

/** What differs between two renderings, workloads first. */
export function manifestChanges(
  before: readonly ListedObject[],
  after: readonly ListedObject[],
): readonly ManifestChange[] {
  const old = new Map(before.map(({ id, text }) => [id, text]))
  const kept = new Set(after.map(({ id }) => id))
  const all = [
    ...groupObjects(after).flatMap((object) => changesIn(object, old.get(object.id))),
    ...before
      .filter(({ id }) => !kept.has(id))
      .map(({ id, kind, name }) => ({ object: id, lines: [], words: t`${kind} ${name} removed` })),
  ]
  const others = all.filter((change) => !isConfiguration(change))
  return others.length > 0
    ? others
    : all.map((change) => ({ ...change, words: t`only the configuration changed` }))
}

function changesIn(
  { id, text, line: first }: ListedObject,
  old: string | undefined,
): readonly ManifestChange[] {
  if (old === text) return []
  if (old === undefined)
    return [{ object: id, lines: linesOf(text).map((_, at) => first + at), words: t`new` }]
  const parts = diffLines(withoutHash(old), withoutHash(text), { maxEditLength: maxEdits })
  if (!parts) return [{ object: id, lines: [first], words: t`many lines changed` }]
  let line = first
  return parts.flatMap((part, index): readonly ManifestChange[] => {
    const start = line
    if (!part.removed) line += part.count
    const [head = ''] = linesOf(part.value)
    if (part.removed)
      return parts[index + 1]?.added
        ? []
        : [{ object: id, lines: [], gap: start - 1, words: t`${head.trim()} removed` }]
    if (!part.added) return []
    const replaced = parts[index - 1]?.removed ? linesOf(parts[index - 1]?.value ?? '')[0] : undefined
    const lines = Array.from({ length: part.count }, (_, at) => start + at)
    return [{ object: id, lines, words: describeLine(replaced?.trim(), head.trim()) }]
  })
}

function describeLine(before: string | undefined, after: string): string {
  if (before === undefined) return t`${after} added`
  const key = /^[^:]+: /.exec(after)?.[0] ?? ''
  return `${before} → ${before.startsWith(key) ? after.slice(key.length) : after}`
}
