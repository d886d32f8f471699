import { nearestKey } from '../../core/chart/catalog/fields.ts'
import { type Lifetimes, lifetimeTree } from '../../core/chart/catalog/lifetimes.ts'
import { type ImportResult, readInput } from '../../core/exchange/import/index.ts'
import {
  distinctiveSettings,
  hasRelease,
  installsVcluster,
  mentionsVcluster,
  namesVcluster,
} from '../evaluate/about-vcluster.ts'
import { get } from '../../core/text/values/tree.ts'
import { readValues } from '../../core/text/values/yaml.ts'
import { isObject, type JsonObject } from '../../core/text/json.ts'
import type { FileEncoding } from '../../core/text/values/decode-file.ts'
import type { UnreadReason } from './unread.ts'

/** A file with its path, as the user sees it. */
export interface NamedFile {
  readonly name: string
  readonly text: string
  /** Null if it is not text. */
  readonly encoding?: FileEncoding | null | undefined
  readonly hasByteOrderMark?: true
  /** Why the file was not read. `mayHideCluster` decides whether a report mentions it, and `unreadMessage` gives the wording. */
  readonly unread?: UnreadReason | undefined
  /** The name of the file or folder that a `link` points to. */
  readonly target?: string | undefined
}

/** Files that often lie next to values files, but are never one: a team's rules, and Terraform variables. */
const isOther = /(?:^|[/\\])vcluster-wizard\.yaml$|\.tfvars$/

/** Whether a file looks like values of vCluster, without parsing it. */
export const hasValuesKeys = ({ name, text }: NamedFile): boolean =>
  /\.ya?ml$/.test(name) &&
  !/^(?:kind|apiVersion):/m.test(text) &&
  /^(?:controlPlane|sync|syncer|exportKubeConfig|privateNodes):/m.test(text)

/** What is known about a file apart from its text. */
export interface FileContext {
  /** The user named it as a file about vCluster. */
  readonly isChosen?: boolean
  /** Its path within the repository. The file's `name` may also include folders above the repository. */
  readonly path?: string
  /** The text of the Chart.yaml in the same folder. */
  readonly chart?: string | undefined
  /** Objects of other files, from which it may take values. */
  readonly around?: readonly JsonObject[]
}

/** Reads a file if it is about vCluster; null otherwise. Folders, the Git hook and editors all use this one decision. */
export async function identify(
  file: NamedFile,
  { isChosen = false, path = file.name, chart, around = [] }: FileContext = {},
): Promise<ImportResult | null> {
  const { name, text, encoding } = file
  if (isOther.test(name) || !mentionsVcluster(`${name}\n${text}`)) return null
  const isOfOtherChart = !isChosen && chart !== undefined && !wrapsVcluster(chart)
  // The values.yaml of a chart, even of a copy of vCluster's, holds defaults and does not describe a virtual cluster.
  if (isOfOtherChart && /(?:^|[/\\])values\.yaml$/.test(name)) return null
  const top = parsed(text)
  if (isOfPlatform(top) && !hasRelease(top)) return null
  const input = await readInput(text, { around, encoding, path: name })
  const hint = nameHint(isOfOtherChart ? (path.split(/[/\\]/).at(-1) ?? '') : path)
  if (input.ok) {
    if (isChosen || addsPlugin(top, text)) return input
    if (input.kind === 'legacy-values') return areOldValues(top, hint) ? input : null
    if (input.kind === 'values') return (await areOurValues(input.values, hint)) ? input : null
    // Embedded values that look like those of a chart before 0.20 may be another chart's, so they need a section typical of vCluster.
    const isGuess = /^(?:ConfigMap|Secret)\b/.test(input.title) && input.converted !== null
    return isGuess && text.includes(': |') && !oldSectionInText.test(text) ? null : input
  }
  if (input.reason === 'several') return input
  // Valid YAML in a format that no reader knows is not a broken values file, unless it has the name of one.
  const isOtherFormat = input.reason === 'unrecognised' && (hint !== 'file' || 'kind' in top)
  if (!isOtherFormat && installsVcluster(text)) return input
  if (input.reason === 'ambiguous') return isChosen || areOldValues(top, hint) ? input : null
  if (input.reason === 'unreadable')
    return hint === 'file' || (hint === 'path' && hasValuesKeys(file)) ? input : null
  return (await areOurValues(top, hint)) ? input : null
}

/** Whether a Chart.yaml has vCluster as a dependency. It is searched as text, because it may not be valid YAML. */
const wrapsVcluster = (chart: string): boolean => installsVcluster(chart.slice(chart.indexOf('dependencies')))

/** Empty if the text is not a map. */
function parsed(text: string): JsonObject {
  const read = readValues(text)
  return read.ok ? read.values : {}
}

/** Values of vCluster Platform are often next to those of virtual clusters, and share some names with them. */
const isOfPlatform = (values: JsonObject): boolean =>
  'admin' in values || 'loftHost' in values || get(values, ['config', 'loftHost']) !== undefined

/** Whether these are the values of a vCluster plugin, which its authors publish as a separate file. */
const addsPlugin = ({ plugin }: JsonObject, text: string): boolean =>
  isObject(plugin) &&
  Object.values(plugin).some((one) => isObject(one) && 'image' in one) &&
  namesVcluster(text)

/** What a file's path suggests. `file`: it has a usual name, such as vcluster.yaml. `path`: "vcluster" is elsewhere in the path. */
type NameHint = 'file' | 'path' | 'none'

const nameHint = (path: string): NameHint =>
  /(?:^|[/\\])vcluster(?:[-_.]values)?\.ya?ml$/i.test(path) ? 'file' : namesVcluster(path) ? 'path' : 'none'

/** The sections that identify values from before 0.20. Most of their other keys, such as `replicas` and `service`, occur in any chart. */
const oldSections = ['syncer', 'mapServices', 'multiNamespaceMode', 'embeddedEtcd']
const likelyOldSections = [
  ...oldSections,
  'vcluster',
  'sync',
  'isolation',
  'coredns',
  'etcd',
  'fallbackHostDns',
]
const oldSectionInText = new RegExp(`^[ \\t]+(?:${oldSections.join('|')}|vcluster|sync|isolation):`, 'm')

const areOldValues = (values: JsonObject, hint: NameHint): boolean =>
  hint === 'file' || (hint === 'path' ? likelyOldSections : oldSections).some((key) => key in values)

/**
 * Whether values are vCluster's. Much other software has `controlPlane`, `sync` or `networking` too, so the keys in and beside those
 * sections decide.
 */
async function areOurValues(values: JsonObject, hint: NameHint): Promise<boolean> {
  if ('apiVersion' in values) return false
  const tree = await lifetimeTree()
  // Every chart has `global`.
  const entries = Object.entries(values).filter(([key]) => key !== 'global')
  const sections: string[] = []
  const settings: (string | null)[] = []
  for (const [written, value] of entries) {
    const section = meantKey(written, tree)
    const node = tree.below.get(section ?? '')
    if (section === null || !node) continue
    sections.push(section)
    for (const key of isObject(value) && !node.below.has('*') ? Object.keys(value) : []) {
      const setting = meantKey(key, node)
      settings.push(setting && `${section}.${setting}`)
    }
  }
  if (distinctiveSettings.some((one) => sections.includes(one) || settings.includes(one))) return true
  if (sections.length === 0 || hint === 'file') return sections.length > 0
  const unknown = settings.filter((one) => one === null).length
  const lead = settings.length - 2 * unknown
  const hasOnlyOurs = sections.length === entries.length
  if (hint === 'path') return lead > 0 || (hasOnlyOurs && lead === 0)
  return sections.includes('controlPlane') && hasOnlyOurs && (unknown === 0 || lead > 0)
}

/** The known key that `key` stands for, allowing for typos; null if there is none. Short keys must match exactly, as they are too alike. */
const meantKey = (key: string, { below }: Lifetimes): string | null =>
  below.has(key) ? key : key.length > 5 ? nearestKey(key, [...below.keys()]) : null
