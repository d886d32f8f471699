import {
  applyPatch,
  buildReleaseRenamePatch,
  defaultConfig,
  type FileHeader,
  isStartingPointHeading,
  chartMinorsNewestFirst,
  inferReleaseNameFromSelectors,
  emptyStartingPoint,
  buildTypedTextPatch,
  platformIds,
  readFileHeader,
  type ConfigPatch,
  type Config,
  type Platform,
} from '../../../core/index.ts'
import { parseValuesOrEmpty } from './starting-point-diff.ts'
import { withDetectedPreset } from './detect-preset.ts'
import { platformHeadingSuffixes } from './write.ts'

// Builds the config patches for opening another values file, and for typing or pasting in the editor. A
// "download" is a values file that the wizard wrote. Its comments tell us the chart version, the platform,
// the name and the starting point.

/**
 * Clears two lists of the config that can contain passwords from the previous file. Those passwords must not
 * outlive their file.
 */
const forgetPasswordsPatch = {
  // The values that the form restores if the user switches a question back to an earlier answer.
  aside: [],
  // The texts that the user has marked "Not a secret".
  notSecret: [],
} as const

/**
 * The facts about a virtual cluster that the comments of a download record. An unknown name or namespace is
 * an empty string.
 */
export interface DownloadFacts extends Omit<FileHeader, 'platform' | 'origin'> {
  readonly platform: Platform | null
}

/** How much of the editor's text has changed. Empty and repeated lines do not count. */
interface TextChange {
  /** Typing changes one line at a time, so a larger change was pasted. */
  readonly isPasted: boolean
  /** More of the old lines were removed than kept. */
  readonly isMostlyNew: boolean
  /** One of the first lines is not in the old text. In a download, these lines identify the file. */
  readonly hasNewFirstLines: boolean
}

/**
 * Returns the patch for a change of the editor's text to `newText`. Pasted text may count as opening another
 * file.
 * @param lastValidText the values file of the config, which the editor shows unless it holds invalid YAML
 */
export function buildEditorChangePatch(config: Config, newText: string, lastValidText: string): ConfigPatch {
  const oldText = config.invalidText ?? lastValidText
  const { isPasted, isMostlyNew, hasNewFirstLines } = classifyTextChange(oldText, newText)
  const isDownload = isPasted && parseDownloadComments(newText) !== null
  const isAnotherFile = isPasted && (isMostlyNew || (isDownload && hasNewFirstLines))
  // The user can still edit the form while the editor holds invalid YAML. If `invalidText` is set,
  // `buildTypedTextPatch` carries those edits over into the new text. Another file must not inherit them.
  const baseConfig = isAnotherFile ? { ...config, invalidText: null } : config
  const textPatch = buildTypedTextPatch(baseConfig, newText, lastValidText)
  if (!isPasted) return textPatch
  // We cannot be sure that a small paste belongs to the same file, so we forget the passwords to be safe.
  if (!isAnotherFile) return { ...textPatch, ...forgetPasswordsPatch }

  // An installed virtual cluster keeps its chart version and name, whatever the comments of the file say.
  const isInstalled = Boolean(config.cluster.previous)
  if (isInstalled) return completeOpenFilePatch(config, textPatch)
  return completeOpenFilePatch(config, { ...textPatch, ...buildVersionAndNamePatch(newText) })
}

/**
 * Adds the platform, the zones and the starting point to a patch that opens another file. An installed
 * virtual cluster gets no starting point, because that would change its values unasked.
 */
export function completeOpenFilePatch(config: Config, filePatch: ConfigPatch): ConfigPatch {
  const facts = parseDownloadComments(filePatch.text ?? '')
  const recordedCluster = facts ? { platform: facts.platform, zones: facts.zones } : {}
  const cluster = { ...filePatch.cluster, ...recordedCluster }
  const patch = { ...filePatch, ...forgetPasswordsPatch, cluster, start: emptyStartingPoint }
  const openedConfig = applyPatch(config, patch)
  const isInstalled = Boolean(openedConfig.cluster.previous)
  const isInvalidYaml = openedConfig.invalidText !== null
  if (isInstalled || isInvalidYaml) return patch
  const { start: detectedStartingPoint, text } = withDetectedPreset(openedConfig)
  return { ...patch, start: detectedStartingPoint, text }
}

/** Returns null unless the wizard wrote the file. */
export function parseDownloadComments(text: string): DownloadFacts | null {
  const header = readFileHeader(text)
  if (!header) return parseOldDownload(text)
  return { ...header, platform: platformIds.find((id) => id === header.platform) ?? null }
}

/** A download of wizard 1.2.0 has its title within this many lines. */
const titleSearchLineCount = 5

/**
 * Reads a download of wizard 1.2.0. Its only comment with facts is a title such as
 * `# Highly available on Amazon EKS, vCluster 0.36`. The release name is in its label selectors.
 */
function parseOldDownload(text: string): DownloadFacts | null {
  const title = text.split(/\r?\n/, titleSearchLineCount).find(isStartingPointHeading)
  if (title === undefined) return null
  // The title ends with the version, such as `0.36`.
  const version = title.split(' ').at(-1) ?? ''
  // The platform stands right before the comma.
  const platform =
    platformIds.find((id) => id !== 'other' && title.includes(`${platformHeadingSuffixes[id]},`)) ?? null
  // The name stays empty if the selectors have none.
  const { name } = inferReleaseNameFromSelectors(parseValuesOrEmpty(text), { name: '', namespace: '' })
  return { version, platform, zones: null, name, namespace: '' }
}

/** This many lines count as the first lines of a text. */
const identifyingLineCount = 4

function classifyTextChange(oldText: string, newText: string): TextChange {
  const oldLines = collectNonEmptyLines(oldText)
  const newLines = collectNonEmptyLines(newText)
  const keptLineCount = [...oldLines].filter((line) => newLines.has(line)).length
  const removedLineCount = oldLines.size - keptLineCount
  const addedLineCount = newLines.size - keptLineCount
  const keepsNoLine = keptLineCount === 0
  const newFirstLines = [...newLines].slice(0, identifyingLineCount)
  return {
    isPasted: keepsNoLine || removedLineCount > 1 || addedLineCount > 1,
    isMostlyNew: newLines.size > 1 && (keepsNoLine || removedLineCount > keptLineCount),
    hasNewFirstLines: newFirstLines.some((line) => !oldLines.has(line)),
  }
}

function collectNonEmptyLines(text: string): ReadonlySet<string> {
  return new Set(text.split('\n').filter((line) => line.trim() !== ''))
}

/** Returns the patch that takes the chart version, the name and the namespace from a download. */
function buildVersionAndNamePatch(text: string): ConfigPatch {
  const facts = parseDownloadComments(text)
  if (!facts) return {}
  const { version, name, namespace } = facts
  const chartMinor = chartMinorsNewestFirst.find(
    (minor) => version === minor || version.startsWith(`${minor}.`),
  )
  const versionPatch = chartMinor ? { chart: chartMinor } : {}
  if (namespace !== '') return { ...versionPatch, release: { name, namespace } }
  if (name === '') return versionPatch
  // A download of wizard 1.2.0 has no namespace. Renaming a default release gives the usual `vcluster-NAME`.
  const renamedFields = buildReleaseRenamePatch(defaultConfig.release, name)
  return { ...versionPatch, release: { ...defaultConfig.release, ...renamedFields } }
}
