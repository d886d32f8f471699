import { create } from 'zustand'
import type { ImportedRelease, ImportFailure, LegacyDistro } from '../../core/exchange/import/index.ts'
import { dumpYamlFragment } from '../../core/index.ts'
import type { NamedFile, ImportedCluster } from '../../repositories/index.ts'
import { navigate } from '../base/routing/route.ts'
import { getWizardState } from '../base/state/store.ts'
import { suggestImportMinor } from './best-minor.ts'
import { messages } from './file-messages.ts'
import { type ListedRelease, parseHelmList } from './helm-list.ts'
import type { ParsedImport } from './open-release.ts'
import { showClusters } from './show-clusters.ts'

// The state of the view "Open existing": the text that the user pasted or dropped, the result of parsing it,
// and the user's answers to what the text leaves open.

/** The user's answers to what the text does not specify. */
interface ImportAnswers {
  /** A minor version of the chart, such as `0.36`. */
  readonly chart: string | null
  readonly distro: LegacyDistro | null
  /** The virtual cluster that the user has selected, if the text contains several. */
  readonly release: string | null
}

/** Where the text came from, and the result of parsing it. */
interface ParseState {
  /** The file from which the text was read, with its original line endings; null for pasted text. */
  readonly file: NamedFile | null
  /** The error message if there is no text to parse. */
  readonly readError: string | null
  readonly parseFailure: ImportFailure | null
  readonly parsedRelease: ParsedImport | null
}

/** A text and its parsed content, which is not part of the configuration yet. */
interface ImportState extends ImportAnswers, ParseState {
  readonly text: string
  /** The virtual clusters of the last `helm list` that was pasted. */
  readonly helmListReleases: readonly ListedRelease[]
}

/** A text to import, or an error message. */
export type ImportSource =
  | { readonly ok: true; readonly text: string; readonly file?: NamedFile }
  | { readonly ok: false; readonly message: string }

const noAnswers: ImportAnswers = { chart: null, distro: null, release: null }
const emptyParseState: ParseState = { file: null, readError: null, parseFailure: null, parsedRelease: null }

/** Matches the line `kind: HelmRelease` of Flux, or `kind: Application` of Argo CD. */
const gitOpsKindPattern = /^kind: (?:HelmRelease|Application)$/m

/** The text being imported. It is kept while the user looks at other views. */
export const useImportState = create<ImportState>()(() => ({
  text: '',
  helmListReleases: [],
  ...noAnswers,
  ...emptyParseState,
}))

/** Replaces the text while the user types, and parses it without opening the release. */
export function setTypedImportText(text: string): void {
  useImportState.setState({ text, ...noAnswers, ...emptyParseState })
  if (text.trim() !== '') void parseAndShowResult()
}

export function setImportAnswers(answers: Partial<ImportAnswers>): void {
  useImportState.setState(answers)
  void parseAndShowResult()
}

/**
 * Opens the text of a file, drop or paste, or shows why there is none. After an error, the current text is
 * kept.
 */
export function openImportSource(source: ImportSource): void {
  if (source.ok) return openImportText(source.text, source.file)
  useImportState.setState({ readError: source.message })
  navigate('open')
}

/** Opens the release in a text that was pasted or dropped as a whole. Asks first if facts are missing. */
export function openImportText(text: string, file: NamedFile | null = null): void {
  const helmListReleases = parseHelmList(text)
  useImportState.setState({ text, ...noAnswers, ...emptyParseState, file })
  navigate('open')
  if (helmListReleases.length > 0) {
    // The text area is emptied, so that the user can paste the output of the next commands.
    useImportState.setState({ text: '', helmListReleases })
  } else if (text.trim() !== '') {
    void parseAndShowResult({ shouldOpen: true })
  }
}

/**
 * Opens a row of the table of virtual clusters, with the values merged from all its files. Asks first if
 * facts are missing.
 */
export function openFromFiles(
  files: readonly NamedFile[],
  { importedRelease: imported, uniqueLabel }: ImportedCluster,
): void {
  const minor = suggestImportMinor(imported, getWizardState().config.chart)
  // The row is already parsed. It is stored with its label, by which `isFromClusterTable` recognises it.
  useImportState.setState({
    text: imported.valuesFileText ?? dumpYamlFragment(imported.values),
    ...noAnswers,
    ...emptyParseState,
    parsedRelease: { imported, chartMinor: minor, files, label: uniqueLabel },
  })
  if (!canOpenWithoutQuestions(imported)) navigate('open')
  void parseAndShowResult({ shouldOpen: true })
}

/**
 * Returns the running minor version if the text states it, or else null. A range of versions or a header
 * comment does not count.
 */
export function findStatedMinor({ declaredChart, exactChartVersion }: ImportedRelease): string | null {
  if (!declaredChart || declaredChart.isFromHeader || exactChartVersion === null) return null
  return declaredChart.minor
}

/**
 * Parses the current text and stores the result. The previous result stays until then, and the new one is
 * discarded if the input has changed meanwhile. With `shouldOpen`, it leaves this view if there is nothing to
 * ask, and shows the release or the table of virtual clusters instead.
 */
async function parseAndShowResult({ shouldOpen = false } = {}): Promise<void> {
  const stateAtStart = useImportState.getState()
  // The parser and `open-release.ts` are loaded over the network on first use, which may fail.
  const loadResults = await Promise.all([parseText(stateAtStart), import('./open-release.ts')]).catch(
    () => null,
  )
  const hasInputChanged = !hasSameInput(useImportState.getState(), stateAtStart)
  if (hasInputChanged) return
  if (!loadResults)
    return useImportState.setState({ ...emptyParseState, readError: messages.importCodeNotLoaded() })

  const [outcome, { openRunningRelease }] = loadResults
  if (shouldOpen && outcome.parsedRelease && canOpenWithoutQuestions(outcome.parsedRelease.imported)) {
    clearImport()
    openRunningRelease(outcome.parsedRelease)
    return
  }
  const hasSeveralReleases = outcome.parseFailure?.reason === 'several'
  const shouldShowClusterTable = shouldOpen && hasSeveralReleases && gitOpsKindPattern.test(stateAtStart.text)
  if (shouldShowClusterTable) {
    clearImport()
    await openClusterTable(stateAtStart)
    return
  }
  useImportState.setState(outcome)
}

/** Only a release that `openFromFiles` took from the table of virtual clusters has a label. */
function isFromClusterTable(release: ParsedImport): boolean {
  return release.label !== undefined
}

/**
 * Parses the text. A release from the table of virtual clusters is already parsed, and only gets the answered
 * version.
 */
async function parseText(state: ImportState): Promise<Partial<ParseState>> {
  const { text, file, parsedRelease: storedRelease, chart: answeredMinor } = state
  if (storedRelease && isFromClusterTable(storedRelease))
    return { parsedRelease: { ...storedRelease, chartMinor: answeredMinor ?? storedRelease.chartMinor } }

  const { importText } = await import('../../core/exchange/import/import-text.ts')
  const options = toImportOptions(state)
  // The first attempt shows which chart version fits. If the attempt was made for another version, the text
  // is parsed again.
  const firstAttempt = await importText(text, options)
  if (!firstAttempt.ok) return { parseFailure: firstAttempt, parsedRelease: null }
  const minor = answeredMinor ?? suggestImportMinor(firstAttempt, getWizardState().config.chart)
  const isParsedForMinor = minor === firstAttempt.targetMinor
  const imported = isParsedForMinor ? firstAttempt : await importText(text, { ...options, chart: minor })
  if (!imported.ok) return { parseFailure: imported, parsedRelease: null }
  return { parseFailure: null, parsedRelease: { imported, chartMinor: minor, files: file ? [file] : [] } }
}

/** Leaves out what the user has not answered. */
function toImportOptions({ chart, distro, release }: ImportAnswers) {
  const options: { chart?: string; distro?: LegacyDistro; release?: string } = {}
  if (chart !== null) options.chart = chart
  if (distro !== null) options.distro = distro
  if (release !== null) options.release = release
  return options
}

function hasSameInput(a: ImportState, b: ImportState): boolean {
  return a.text === b.text && a.chart === b.chart && a.distro === b.distro && a.release === b.release
}

function canOpenWithoutQuestions(imported: ImportedRelease): boolean {
  const hasVersion = findStatedMinor(imported) !== null
  const hasNames = Boolean(imported.release.name && imported.release.namespace)
  // Notes about unknown settings need not be shown first, because they become findings.
  const hasOnlyUnknownSettingNotes = imported.notes.every(({ kind }) => kind === 'unknown')
  return hasVersion && hasNames && hasOnlyUnknownSettingNotes
}

function clearImport(): void {
  setTypedImportText('')
}

/** Shows the table of virtual clusters for a text with several GitOps objects. */
async function openClusterTable({ text, file }: ImportState): Promise<void> {
  const noFolderName = ''
  await showClusters(noFolderName, [file ?? { name: 'clusters.yaml', text, encoding: 'utf-8' }])
}
