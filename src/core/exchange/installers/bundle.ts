import { t } from '../../../i18n/index.ts'
import { resolveDeploymentMode } from '../../cluster/assumptions/assume.ts'
import type { DownloadFile } from './shared/download-file.ts'
import type { DownloadInput } from './shared/target.ts'
import { buildDownloadFiles, type DownloadFormatId, downloadFormatIds, getDownloadFormat } from './targets.ts'

// Builds the zip with which a user downloads a virtual cluster in all formats at once, such as Helm, Flux and
// plain manifests. The zip has a README with one section for each format.

/** What one download format contributes to the zip and to its README. */
interface FormatSection {
  readonly title: string
  readonly description: string
  /** The files, with their paths within the zip. */
  readonly files: readonly DownloadFile[]
  readonly notes: readonly string[]
  /** Why the format is not in the zip; null if it is. */
  readonly omissionReason: string | null
}

/** The README names at most this many files per format, and counts the rest. */
const maxListedFiles = 4

/** Matches a character with a meaning in Markdown, such as `*` or `|`. */
const markdownSyntaxPattern = /[\\`*_<>[\]#|!]/g

/**
 * Returns all files of the zip, with unique names and `README.md` first. Each folder is self-contained.
 * Formats that cannot be created, such as manifests for rejected values, are omitted, and the README says
 * why.
 */
export function buildBundleFiles(input: DownloadInput): readonly DownloadFile[] {
  const sections = listBundledFormatIds(input).map((id) => buildSection(id, input))
  // Formats in the same folder can have the same file, such as `values.yaml`. The map keeps it once.
  const filesByName = new Map<string, DownloadFile>()
  for (const file of sections.flatMap(({ files }) => files)) filesByName.set(file.name, file)
  const readme: DownloadFile = {
    name: 'README.md',
    text: formatReadme(input, sections),
    language: 'markdown',
  }
  return [readme, ...filesByName.values()]
}

function listBundledFormatIds({ config }: DownloadInput): readonly DownloadFormatId[] {
  // Standalone and Docker run without a host cluster. Each has a single format, whose ID is that of the mode.
  const deploymentMode = resolveDeploymentMode(config)
  if (deploymentMode) return [deploymentMode]
  // On a host cluster, the zip has every format that names a folder for it.
  return downloadFormatIds.filter((id) => getDownloadFormat(id).folderInZip !== null)
}

function buildSection(id: DownloadFormatId, input: DownloadInput): FormatSection {
  const { title, description, folderInZip } = getDownloadFormat(id)
  const heading = { title, description: description() }
  const result = buildDownloadFiles(id, input)
  if (!result.ok) return { ...heading, files: [], notes: [], omissionReason: result.message }
  const files = result.files.map((file) => ({ ...file, name: `${folderInZip ?? ''}${file.name}` }))
  return { ...heading, files, notes: result.notes, omissionReason: null }
}

function formatReadme(input: DownloadInput, sections: readonly FormatSection[]): string {
  const sharedNotes = findSharedNotes(sections)
  const parts = [formatIntroduction(input)]
  if (sharedNotes.size > 0) {
    const title = t`Before you start`
    parts.push(`## ${title}\n\n${formatBulletList([...sharedNotes])}`)
  }
  for (const section of sections) parts.push(formatSection(section, sharedNotes))
  return parts.join('\n')
}

/** Returns the notes that all formats in the zip share, so that they are listed only once. */
function findSharedNotes(sections: readonly FormatSection[]): ReadonlySet<string> {
  const [firstSection, ...otherSections] = sections.filter(({ omissionReason }) => omissionReason === null)
  const isInAllOtherSections = (note: string): boolean =>
    otherSections.every(({ notes }) => notes.includes(note))
  return new Set(firstSection?.notes.filter(isInAllOtherSections))
}

/** Formats the title of the README, its purpose, and a table with the release and the chart. */
function formatIntroduction({ config, catalog }: DownloadInput): string {
  const { name, namespace, isUpgrade } = config.release
  // Without a host cluster, there is no namespace, and only one format.
  const hasHostCluster = !resolveDeploymentMode(config)
  const sentences = [
    isUpgrade ? t`These files upgrade one virtual cluster.` : t`These files install one virtual cluster.`,
  ]
  const tableRows = ['| | |', '|---|---|', formatTableRow(t`Release`, escapeMarkdown(name))]
  if (hasHostCluster) {
    sentences.push(
      t`Use one of the options below: each is complete, and two of them would conflict. Each folder is self-contained.`,
    )
    tableRows.push(formatTableRow(t`Namespace`, escapeMarkdown(namespace)))
  }
  tableRows.push(formatTableRow(t`Chart`, `vcluster ${catalog.chartVersion}`))
  const title = t`Virtual cluster`
  return `# ${title}\n\n${sentences.join(' ')}\n\n${tableRows.join('\n')}\n`
}

function formatSection(section: FormatSection, sharedNotes: ReadonlySet<string>): string {
  const { title, description, files, notes, omissionReason } = section
  if (omissionReason !== null) {
    const status = t`Not included.`
    return `## ${title}\n\n${status} ${escapeMarkdown(omissionReason)}\n`
  }
  const filesLine = t`Files: ${formatFileList(files)}`
  const unsharedNotes = notes.filter((note) => !sharedNotes.has(note))
  const notesBlock = unsharedNotes.length === 0 ? '' : `\n${formatBulletList(unsharedNotes)}`
  return `## ${title}\n\n${description}\n\n${filesLine}\n${notesBlock}`
}

function formatFileList(files: readonly DownloadFile[]): string {
  const listedNames = files
    .slice(0, maxListedFiles)
    .map(({ name }) => `\`${name}\``)
    .join(', ')
  const unlistedCount = files.length - maxListedFiles
  return unlistedCount > 0 ? t`${listedNames} and ${unlistedCount} more` : listedNames
}

function formatTableRow(label: string, value: string): string {
  return `| ${label} | ${value} |`
}

function formatBulletList(items: readonly string[]): string {
  return items.map((item) => `- ${escapeMarkdown(item)}\n`).join('')
}

/** Puts a text on one line and escapes Markdown syntax, because it may contain user input. */
function escapeMarkdown(text: string): string {
  const singleLine = text.replaceAll(/\s+/g, ' ')
  return singleLine.replaceAll(markdownSyntaxPattern, (character) => `\\${character}`)
}
