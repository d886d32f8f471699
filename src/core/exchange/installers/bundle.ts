import { t } from '../../../i18n/index.ts'
import { resolveDeploymentMode } from '../../cluster/assumptions/assume.ts'
import type { TargetFile } from './shared/target-file.ts'
import type { DownloadInput } from './shared/target.ts'
import { buildTargetFiles, targetIds, getTarget } from './targets.ts'

// The bundle is the zip that a user downloads to get the files for all targets at once. A target is a way to
// install the virtual cluster, such as Helm, Flux or plain manifests.

/** A target's section in the README. */
interface Section {
  readonly title: string
  readonly description: string
  /** The files, with their names within the bundle. */
  readonly files: readonly TargetFile[]
  readonly notes: readonly string[]
  /** Why the target is not in the bundle; null if it is. */
  readonly missing: string | null
}

/** The README names at most this many files per target, and counts the rest. */
const maxListedFiles = 4

/** Puts a text on one line and escapes Markdown syntax, because it may contain user input. */
const escapeMarkdown = (text: string): string =>
  text.replaceAll(/\s+/g, ' ').replaceAll(/[\\`*_<>[\]#|!]/g, (character) => `\\${character}`)

function formatFileList(files: readonly TargetFile[]): string {
  const names = files.map(({ name }) => `\`${name}\``)
  const unlistedCount = names.length - maxListedFiles
  return unlistedCount > 0
    ? t`${names.slice(0, maxListedFiles).join(', ')} and ${unlistedCount} more`
    : names.join(', ')
}

function formatSection(
  { title, description, files, notes, missing }: Section,
  sharedNotes: ReadonlySet<string>,
): string {
  if (missing !== null) return `## ${title}\n\n${t`Not included.`} ${escapeMarkdown(missing)}\n`
  const targetNotes = notes.filter((note) => !sharedNotes.has(note))
  const list = targetNotes.map((note) => `- ${escapeMarkdown(note)}\n`).join('')
  const notesBlock = list === '' ? '' : `\n${list}`
  return `## ${title}\n\n${description}\n\n${t`Files: ${formatFileList(files)}`}\n${notesBlock}`
}

/** Returns the notes that all targets in the bundle share, so that they are listed only once. */
function findSharedNotes(sections: readonly Section[]): ReadonlySet<string> {
  const [first, ...others] = sections.filter(({ missing }) => missing === null)
  return new Set(first?.notes.filter((note) => others.every(({ notes }) => notes.includes(note))))
}

/**
 * Writes the README of a bundle, in Markdown: what it installs, which folder is for which tool, and notes.
 */
function formatReadme({ config, catalog }: DownloadInput, sections: readonly Section[]): string {
  const { name, namespace, isUpgrade } = config.release
  const sharedNotes = findSharedNotes(sections)
  const purpose = isUpgrade
    ? t`These files upgrade one virtual cluster.`
    : t`These files install one virtual cluster.`
  // Standalone and the Docker driver have no namespace, and their bundle has only one target.
  const hasHostCluster = !resolveDeploymentMode(config)
  const choiceHint = hasHostCluster
    ? ` ${t`Use one of the options below: each is complete, and two of them would conflict. Each folder is self-contained.`}`
    : ''
  const namespaceRow = hasHostCluster ? `| ${t`Namespace`} | ${escapeMarkdown(namespace)} |\n` : ''
  const head = `# ${t`Virtual cluster`}

${purpose}${choiceHint}

| | |
|---|---|
| ${t`Release`} | ${escapeMarkdown(name)} |
${namespaceRow}| ${t`Chart`} | vcluster ${catalog.chartVersion} |
`
  const sharedNoteList = [...sharedNotes].map((note) => `- ${escapeMarkdown(note)}\n`).join('')
  return [
    head,
    ...(sharedNoteList ? [`## ${t`Before you start`}\n\n${sharedNoteList}`] : []),
    ...sections.map((section) => formatSection(section, sharedNotes)),
  ].join('\n')
}

/**
 * Returns all files of the zip, with unique names and `README.md` first. Each folder is self-contained.
 * Targets that cannot be created, such as manifests for rejected values, are omitted, and the README says
 * why.
 */
export function buildBundleFiles(input: DownloadInput): readonly TargetFile[] {
  // Standalone or Docker, which is then the only target; null if there is a host cluster.
  const deploymentMode = resolveDeploymentMode(input.config)
  const includedTargets = deploymentMode
    ? [deploymentMode]
    : targetIds.filter((id) => getTarget(id).folderInZip !== null)
  const sections = includedTargets.map((id): Section => {
    const { title, description, folderInZip } = getTarget(id)
    const section = { title, description: description() }
    const result = buildTargetFiles(id, input)
    if (!result.ok) return { ...section, files: [], notes: [], missing: result.message }
    const files = result.files.map((file) => ({ ...file, name: `${folderInZip ?? ''}${file.name}` }))
    return { ...section, files, notes: result.notes, missing: null }
  })
  // Targets in the same folder can have the same file, such as `values.yaml`. The map keeps it once.
  const files = new Map(
    sections.flatMap((section) => section.files.map((file) => [file.name, file] as const)),
  )
  return [{ name: 'README.md', text: formatReadme(input, sections), language: 'markdown' }, ...files.values()]
}
