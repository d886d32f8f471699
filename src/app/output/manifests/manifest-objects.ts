import { diffLines } from 'diff'
import { configTexts, get, type Manifest, manifestsYaml, onceFor } from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'

/** One object in the text of all manifests. */
export interface ListedObject extends Manifest {
  /** Whether it has `config.yaml`, which `text` shows decoded. */
  readonly isConfiguration: boolean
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
  /** The line numbers in the new text. Empty if lines or the object were removed. */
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

/** The YAML of an object, with the values of `config.yaml` instead of their base64. */
const readableYaml = onceFor((manifest: Manifest): string => {
  const config = manifest.object && configTexts.get(manifest.object)
  const text = manifestsYaml([manifest])
  if (!config) return text
  const note = t`decoded here; Copy and Download have base64`
  return text.replace(
    /^ {2}config\.yaml: .*/m,
    () => `  config.yaml: # ${note}\n${config.replaceAll(/(?<=^|\n)/g, '    ')}`,
  )
})

/** The line with `kind`, which stands for the whole object. */
export const headLine = ({ text, line }: ListedObject): number =>
  line +
  Math.max(
    0,
    linesOf(text).findIndex((own) => own.startsWith('kind:')),
  )

/** The objects in the order of their text. */
export function listObjects(manifests: readonly Manifest[]): readonly ListedObject[] {
  const seen = new Map<string, number>()
  let next = 1
  return manifests.map((manifest) => {
    const [kind, name, text, line] = [
      manifestKind(manifest),
      manifestName(manifest),
      readableYaml(manifest),
      next,
    ]
    const key = `${kind}/${name}`
    seen.set(key, (seen.get(key) ?? 0) + 1)
    next += linesOf(text).length
    const isConfiguration = manifest.object !== null && configTexts.has(manifest.object)
    return { ...manifest, isConfiguration, id: `${key}/${seen.get(key)}`, kind, name, text, line }
  })
}

export const isControlPlane = ({ kind, text }: ListedObject): boolean =>
  (kind === 'StatefulSet' || kind === 'Deployment') && text.includes('name: syncer')

/** Removes the configuration hash before a comparison, because it changes with every setting. */
const withoutHash = (text: string): string => text.replace(/^( +vClusterConfigHash:).*/m, '$1')

/** With more changed lines, an object counts as changed as a whole. Comparing them would take quadratic time. */
const maxEdits = 200

/** Sort key: workloads first, because most readers look for them. The configuration Secret repeats every setting, so it is last. */
export const rankOfObject = ({ kind, isConfiguration }: ListedObject): number =>
  isConfiguration ? 2 : Number(!/^(?:Deployment|StatefulSet|CronJob)$/.test(kind))

/** What differs between two renderings, workloads first. */
export function manifestChanges(
  before: readonly ListedObject[],
  after: readonly ListedObject[],
): readonly ManifestChange[] {
  const old = new Map(before.map(({ id, text }) => [id, text]))
  const kept = new Set(after.map(({ id }) => id))
  return [
    ...after
      .toSorted((a, b) => rankOfObject(a) - rankOfObject(b))
      .flatMap((object) => changesIn(object, old.get(object.id))),
    ...before
      .filter(({ id }) => !kept.has(id))
      .map(({ id, kind, name }) => ({ object: id, lines: [], words: t`${kind} ${name} removed` })),
  ]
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
