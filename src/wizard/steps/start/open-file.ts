import {
  apply,
  defaultConfig,
  type FileHeader,
  isHeading,
  chartMinorsNewestFirst,
  renameToMatchSelectors,
  emptyStartingPoint,
  buildTypedTextPatch,
  platformIds,
  readFileHeader,
} from '../../../core/index.ts'
import { parseStartValues } from './origin.ts'
import { recogniseStart } from './recognise.ts'
import { platformHeadingSuffixes } from './write.ts'
import type { ConfigPatch, Config } from '../../../core/config.ts'
import type { Platform } from '../../../core/chart/facts/platform.ts'

// Opens another values file, or takes one that is pasted into the editor. If the file was downloaded from the
// wizard, its comments tell us the chart version, the platform, the name and the starting point.

/** A download of release 1.2.0 has its heading within this many lines. */
const maxHeadingLines = 5
/** A pasted download counts as another file if one of this many first lines is new. */
const headerLineCount = 4

/** The facts about a virtual cluster that the comments of a downloaded file record. */
export interface DownloadFacts extends Omit<FileHeader, 'platform' | 'origin'> {
  readonly platform: Platform | null
}

/**
 * Returns null unless the wizard wrote the file. Files from release 1.2.0 have only the minor version, the
 * platform, and a name in their selectors.
 */
export function readDownloadFacts(text: string): DownloadFacts | null {
  const header = readFileHeader(text)
  if (header) return { ...header, platform: platformIds.find((id) => id === header.platform) ?? null }
  const heading = text.split(/\r?\n/, maxHeadingLines).find(isHeading)
  if (heading === undefined) return null
  // A heading looks like `# Highly available on Amazon EKS, vCluster 0.36`. An empty name or namespace is
  // unknown.
  return {
    version: heading.split(' ').at(-1) ?? '',
    platform:
      platformIds.find((id) => id !== 'other' && heading.includes(`${platformHeadingSuffixes[id]},`)) ?? null,
    zones: null,
    name: renameToMatchSelectors(parseStartValues(text), { name: '', namespace: '' }).name,
    namespace: '',
  }
}

/** Clears the state that belonged to the previous file, and may contain its passwords. */
const fileStateReset = { aside: [], notSecret: [] } as const

/**
 * Completes a patch that opens another file. A running cluster gets no starting point, because that would
 * change its values unasked.
 */
export function openFile(config: Config, file: ConfigPatch): ConfigPatch {
  const facts = readDownloadFacts(file.text ?? '')
  const cluster = { ...file.cluster, ...(facts && { platform: facts.platform, zones: facts.zones }) }
  const patch = { ...file, ...fileStateReset, cluster, start: emptyStartingPoint }
  const openedConfig = apply(config, patch)
  if (openedConfig.cluster.previous || openedConfig.invalidText !== null) return patch
  const { start, text } = recogniseStart(openedConfig)
  return { ...patch, start, text }
}

/**
 * Returns the patch that takes the chart version and the names from a download that is pasted into the
 * editor.
 */
function buildVersionAndNamePatch(text: string): ConfigPatch {
  const facts = readDownloadFacts(text)
  if (!facts) return {}
  const { version, name, namespace } = facts
  const chart = chartMinorsNewestFirst.find((minor) => `${version}.`.startsWith(`${minor}.`))
  let release: ConfigPatch['release']
  if (namespace) release = { name, namespace }
  // An old download has no namespace, and its name only in the selectors.
  else if (name) release = renameToMatchSelectors(parseStartValues(text), defaultConfig.release)
  return { ...(chart && { chart }), ...(release && { release }) }
}

const collectLines = (text: string): ReadonlySet<string> =>
  new Set(text.split('\n').filter((line) => line.trim() !== ''))

/**
 * Returns the patch for a change of the editor's text. Typing changes one line at a time, so a larger change
 * was pasted, and may be another file.
 */
export function editFile(config: Config, newText: string, shownText: string): ConfigPatch {
  const oldLines = collectLines(config.invalidText ?? shownText)
  const newLines = collectLines(newText)
  const keptLineCount = [...oldLines].filter((line) => newLines.has(line)).length
  const isPasted = keptLineCount === 0 || Math.max(oldLines.size, newLines.size) - keptLineCount > 1
  if (!isPasted) return buildTypedTextPatch(config, newText, shownText)

  const isMostlyNew = newLines.size > 1 && (keptLineCount === 0 || 2 * keptLineCount < oldLines.size)
  const isDownload = readDownloadFacts(newText) !== null
  const hasNewFirstLines = [...newLines].slice(0, headerLineCount).some((line) => !oldLines.has(line))
  const isAnotherFile = isMostlyNew || (isDownload && hasNewFirstLines)
  if (!isAnotherFile) return { ...buildTypedTextPatch(config, newText, shownText), ...fileStateReset }

  const filePatch = buildTypedTextPatch({ ...config, invalidText: null }, newText, shownText)
  return openFile(
    config,
    config.cluster.previous ? filePatch : { ...filePatch, ...buildVersionAndNamePatch(newText) },
  )
}
