import {
  apply,
  type Config,
  defaultConfig,
  type FileHeader,
  isHeading,
  minors,
  nameBy,
  noStart,
  type Patch,
  patchOfText,
  type Platform,
  platformIds,
  readFileHeader,
} from '../../../core/index.ts'
import { valuesIn } from './origin.ts'
import { recogniseStart } from './recognise.ts'
import { platformNames } from './write.ts'

/** What the comments of a download say about its virtual cluster. */
export interface DownloadFacts extends Omit<FileHeader, 'platform' | 'origin'> {
  readonly platform: Platform | null
}

/** Null for any other file. Those of 1.2.0 have only the minor version, the platform, and a name in their selectors. */
export function downloadFacts(text: string): DownloadFacts | null {
  const header = readFileHeader(text)
  if (header) return { ...header, platform: platformIds.find((id) => id === header.platform) ?? null }
  const heading = text.split(/\r?\n/, 5).find(isHeading)
  if (heading === undefined) return null
  return {
    version: heading.split(' ').at(-1) ?? '',
    platform: platformIds.find((id) => id !== 'other' && heading.includes(`${platformNames[id]},`)) ?? null,
    zones: null,
    name: nameBy(valuesIn(text), { name: '', namespace: '' }).name,
    namespace: '',
  }
}

/** What belonged to the previous file, and may contain its passwords. */
const forgotten = { aside: [], notSecret: [] } as const

/** Completes a patch that brings another file. A running cluster gets no starting point, which would change its values unasked. */
export function openFile(config: Config, file: Patch): Patch {
  const facts = downloadFacts(file.text ?? '')
  const cluster = { ...file.cluster, ...(facts && { platform: facts.platform, zones: facts.zones }) }
  const patch = { ...file, ...forgotten, cluster, start: noStart }
  const opened = apply(config, patch)
  if (opened.cluster.previous || opened.invalidText !== null) return patch
  const { start, text } = recogniseStart(opened)
  return { ...patch, start, text }
}

/** The version and the names of a download that is pasted into the editor. */
function identityOf(text: string): Patch {
  const facts = downloadFacts(text)
  if (!facts) return {}
  const { version, name, namespace } = facts
  const chart = minors.find((minor) => `${version}.`.startsWith(`${minor}.`))
  const release = namespace ? { name, namespace } : name && nameBy(valuesIn(text), defaultConfig.release)
  return { ...(chart && { chart }), ...(release && { release }) }
}

const linesOf = (text: string): ReadonlySet<string> =>
  new Set(text.split('\n').filter((line) => line.trim() !== ''))

/** The patch for a new text in the editor, where `shown` was. Typing changes one line at a time; anything more may be another file. */
export function editFile(config: Config, typed: string, shown: string): Patch {
  const [before, after] = [linesOf(config.invalidText ?? shown), linesOf(typed)]
  const kept = [...before].filter((line) => after.has(line)).length
  const isPasted = kept === 0 || Math.max(before.size, after.size) - kept > 1
  if (!isPasted) return patchOfText(config, typed, shown)
  const isMostlyNew = after.size > 1 && (kept === 0 || 2 * kept < before.size)
  const facts = downloadFacts(typed)
  const hasOtherTop = [...after].slice(0, 4).some((line) => !before.has(line))
  if (!isMostlyNew && !(facts && hasOtherTop)) return { ...patchOfText(config, typed, shown), ...forgotten }
  const file = patchOfText({ ...config, invalidText: null }, typed, shown)
  return openFile(config, config.cluster.previous ? file : { ...file, ...identityOf(typed) })
}
