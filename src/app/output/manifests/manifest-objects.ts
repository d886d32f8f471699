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
export interface DisplayedManifest extends Manifest {
  /** True for the Secret that contains vCluster's `config.yaml`, which `text` shows decoded. */
  readonly isConfigSecret: boolean
  /** Unique within one rendering, and the same in the next one. */
  readonly id: string
  readonly kind: string
  readonly name: string
  readonly text: string
  /** Counted in the text of all objects, starting at 1. */
  readonly firstLineNumber: number
}

/** Matches the line of the configuration Secret that holds the base64 of `config.yaml`. */
const encodedConfigLinePattern = /^ {2}config\.yaml: .*/m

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
  // When the chart renders the configuration Secret, it also records the plain text for that object.
  const configYaml = manifest.object && configYamlBySecret.get(manifest.object)
  const text = dumpManifests([manifest])
  if (!configYaml) return text
  const note = t`shown decoded; the real Secret has base64`
  const indentedLines = configYaml.split('\n').map((line) => `    ${line}`)
  const decodedEntry = `  config.yaml: # ${note}\n${indentedLines.join('\n')}`
  // A function keeps `replace` from interpreting a `$` in the values.
  return text.replace(encodedConfigLinePattern, () => decodedEntry)
})

/** Returns the number of the line with `kind`, which represents the whole object. */
export function findKindLineNumber(object: DisplayedManifest): number {
  const offset = splitIntoLines(object.text).findIndex((lineText) => lineText.startsWith('kind:'))
  return object.firstLineNumber + Math.max(0, offset)
}

/**
 * Prepares the manifests in their given order. An ID looks like `Service/my-vcluster/1`, where the number
 * tells objects of the same kind and name apart.
 */
export function listDisplayedManifests(manifests: readonly Manifest[]): readonly DisplayedManifest[] {
  const countsByKindAndName = new Map<string, number>()
  let nextLineNumber = 1
  return manifests.map((manifest) => {
    const kind = readManifestKind(manifest)
    const name = readManifestName(manifest)
    const text = formatReadableYaml(manifest)
    const firstLineNumber = nextLineNumber
    nextLineNumber += splitIntoLines(text).length
    const kindAndName = `${kind}/${name}`
    const occurrence = (countsByKindAndName.get(kindAndName) ?? 0) + 1
    countsByKindAndName.set(kindAndName, occurrence)
    const id = `${kindAndName}/${occurrence}`
    const isConfigSecret = manifest.object !== null && configYamlBySecret.has(manifest.object)
    return { ...manifest, isConfigSecret, id, kind, name, text, firstLineNumber }
  })
}

/** The control plane is the workload that has the container `syncer`. */
export const isControlPlane = ({ kind, text }: DisplayedManifest): boolean =>
  (kind === 'StatefulSet' || kind === 'Deployment') && text.includes('name: syncer')

const workloadKinds = new Set(['Deployment', 'StatefulSet', 'CronJob'])

/**
 * Workloads come first, because most readers look for them. The configuration Secret repeats every setting,
 * so it is last.
 */
const sortRanks = { workload: 0, other: 1, configSecret: 2 }

/** Returns a number by which objects can be sorted, lowest first. */
export function getWorkloadsFirstRank(object: DisplayedManifest): number {
  if (object.isConfigSecret) return sortRanks.configSecret
  return workloadKinds.has(object.kind) ? sortRanks.workload : sortRanks.other
}

/**
 * Returns the number that each shown line has in the download; null for the decoded lines, which it lacks.
 */
export function listDownloadLineNumbers(objects: readonly DisplayedManifest[]): readonly (number | null)[] {
  let nextNumber = 1
  return objects.flatMap(({ object, text }) => {
    const lines = splitIntoLines(text)
    const configYaml = object && configYamlBySecret.get(object)
    const keyIndex = configYaml ? lines.findIndex((line) => encodedConfigLinePattern.test(line)) : -1
    const decodedCount = configYaml && keyIndex >= 0 ? configYaml.split('\n').length : 0
    return lines.map((_, index) =>
      index > keyIndex && index <= keyIndex + decodedCount ? null : nextNumber++,
    )
  })
}
