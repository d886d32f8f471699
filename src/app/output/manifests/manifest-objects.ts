import {
  configYamlBySecret,
  getAtPath,
  type Manifest,
  dumpManifests,
  memoizePerObject,
} from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'

// Prepares the rendered manifests for display: each object gets an ID, its YAML text, and its position in the
// text of all objects.

/** One object in the text of all manifests. */
export interface ListedObject extends Manifest {
  /** True for the Secret that contains vCluster's `config.yaml`, which `text` shows decoded. */
  readonly isConfiguration: boolean
  /** Unique within one rendering, and the same in the next one. */
  readonly id: string
  readonly kind: string
  readonly name: string
  readonly text: string
  /** Its first line in the whole text, starting at 1. */
  readonly line: number
}

function readManifestName({ object }: Manifest): string {
  const name = getAtPath(object, ['metadata', 'name'])
  return typeof name === 'string' || typeof name === 'number' ? String(name) : ''
}

function readManifestKind({ object }: Manifest): string {
  const kind = object?.['kind']
  return typeof kind === 'string' ? kind : t`No kind`
}

/** The text must end in a line break. */
export const splitIntoLines = (text: string): readonly string[] => text.split('\n').slice(0, -1)

/** The YAML of an object, with the values of `config.yaml` instead of their base64. */
const formatReadableYaml = memoizePerObject((manifest: Manifest): string => {
  const config = manifest.object && configYamlBySecret.get(manifest.object)
  const text = dumpManifests([manifest])
  if (!config) return text
  const note = t`shown decoded; the real Secret has base64`
  // Replace the base64 line with the decoded text, each line of which is indented by four spaces.
  return text.replace(
    /^ {2}config\.yaml: .*/m,
    () => `  config.yaml: # ${note}\n${config.replaceAll(/(?<=^|\n)/g, '    ')}`,
  )
})

/** Returns the number of the line with `kind`, which represents the whole object. */
export function findKindLine({ text, line }: ListedObject): number {
  const offset = splitIntoLines(text).findIndex((lineText) => lineText.startsWith('kind:'))
  return line + Math.max(0, offset)
}

/** The objects in the order of their text. */
export function listObjects(manifests: readonly Manifest[]): readonly ListedObject[] {
  const countsByKey = new Map<string, number>()
  let nextLine = 1
  return manifests.map((manifest) => {
    const kind = readManifestKind(manifest)
    const name = readManifestName(manifest)
    const text = formatReadableYaml(manifest)
    const line = nextLine
    const key = `${kind}/${name}`
    countsByKey.set(key, (countsByKey.get(key) ?? 0) + 1)
    nextLine += splitIntoLines(text).length
    const isConfiguration = manifest.object !== null && configYamlBySecret.has(manifest.object)
    return { ...manifest, isConfiguration, id: `${key}/${countsByKey.get(key)}`, kind, name, text, line }
  })
}

export const isControlPlane = ({ kind, text }: ListedObject): boolean =>
  (kind === 'StatefulSet' || kind === 'Deployment') && text.includes('name: syncer')

/**
 * Sort key: workloads first, because most readers look for them. The configuration Secret repeats every
 * setting, so it is last.
 */
export function rankObject({ kind, isConfiguration }: ListedObject): number {
  if (isConfiguration) return 2
  return /^(?:Deployment|StatefulSet|CronJob)$/.test(kind) ? 0 : 1
}
