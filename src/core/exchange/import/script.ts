import { t } from '../../../i18n/index.ts'
import type { KnownSettingsTree } from '../../chart/catalog/lifetimes.ts'
import { type FoundCommand, type CommandRelease, getInlineContentOrigin } from './command-release.ts'
import type { FoundRelease } from './found-release.ts'
import { type ImportFailure, type ImportNote, createNotIncludedNote } from './result.ts'
import { evaluateInstallCommands, formatReleaseKey } from './script-commands.ts'
import { readTemplatedValues } from './templates.ts'
import { wrapValuesAsRelease } from './values-file.ts'
import { detectValuesFormat, type ValuesFormat } from './values-format.ts'
import type { FileWrite } from './inline-files.ts'

// Finds vCluster releases in a shell script or a guide. `readPastedScriptOrGuide` is lenient, because the
// user wants to import something from the text. `findReleasesThatScriptInstalls` is strict, and only counts
// the commands that really run.
//
// An "inline" file is spelled out in the text, for example in a here-document. An "external" file is only
// named by a command, so its content is unknown.
//
// Each command gives one release. If all values of the command are in external files, the release has an
// `externalValuesFailure`. That is a prepared message for the user, which is shown only if no command has
// values that we can read.

type ScriptResult = { readonly ok: true; readonly releases: readonly FoundRelease[] } | ImportFailure

const maxUnusedValuesNotes = 5

/**
 * Returns the virtual clusters that a text installs with `helm` or `vcluster`. Without such a command, each
 * values file that the text spells out becomes a release. The list is empty if there is neither.
 * @param isYaml whether the text is YAML, such as a workflow
 */
export function readPastedScriptOrGuide(
  text: string,
  knownSettings: KnownSettingsTree,
  isYaml: boolean,
): ScriptResult {
  const detectFormat = (inlineFile: FileWrite): ValuesFormat =>
    detectInlineFileFormat(inlineFile, knownSettings)
  const script = evaluateInstallCommands(text, { isYaml, detectFormat })
  if (!script.ok) return script
  const { installations, inlineValuesFiles } = script
  if (installations.length === 0)
    return { ok: true, releases: convertInlineFilesToReleases(inlineValuesFiles, text) }

  const allReleases = installations.map(({ release }) => release)
  const releases = dropVariantsWithoutValues(allReleases)
  const areAllValuesExternal = releases.every(hasOnlyExternalValues)
  const firstFailure = releases[0]?.externalValuesFailure
  if (areAllValuesExternal && firstFailure) return firstFailure

  const unusedValuesNotes = listUnusedValuesNotes(inlineValuesFiles, allReleases)
  return {
    ok: true,
    releases: releases.map((release) => ({ ...release, notes: [...release.notes, ...unusedValuesNotes] })),
  }
}

function detectInlineFileFormat({ text }: FileWrite, knownSettings: KnownSettingsTree): ValuesFormat {
  const parsed = readTemplatedValues(text)
  return parsed.ok ? detectValuesFormat(parsed.values, knownSettings) : 'unrelated'
}

/** Makes a release of each values file in the script. If there are several, each gets a title of its own. */
function convertInlineFilesToReleases(
  inlineValuesFiles: readonly FileWrite[],
  scriptText: string,
): readonly FoundRelease[] {
  const wholeScript = { text: scriptText, linesBefore: 0 }
  return inlineValuesFiles.map((inlineFile) => {
    // The file may be a template. The result has the text that was given to the YAML parser, even if parsing
    // failed. In that text, placeholders such as `{{ name }}` may have been put in quotes.
    const parsed = readTemplatedValues(inlineFile.text)
    const values = parsed.ok ? parsed.values : {}
    const valuesText = parsed.text
    const valuesOrigin = getInlineContentOrigin({ ...inlineFile, text: valuesText })
    const release = wrapValuesAsRelease(wholeScript, values, { valuesText, valuesOrigin })
    if (inlineValuesFiles.length === 1) return release
    return { ...release, title: inlineFile.name ?? t`block in line ${inlineFile.firstLineIndex + 1}` }
  })
}

function hasOnlyExternalValues(release: CommandRelease): boolean {
  return release.externalValuesFailure !== null
}

/**
 * Drops a command without any values if another command installs the same release from external files. For
 * example, a guide often shows both `vcluster create dev` and `vcluster create dev --values vcluster.yaml`.
 * Only the second is kept.
 */
function dropVariantsWithoutValues(releases: readonly CommandRelease[]): readonly CommandRelease[] {
  const keysWithExternalValues = new Set(releases.filter(hasOnlyExternalValues).map(formatReleaseKey))
  return releases.filter((release) => {
    const isWithoutValues = !hasOnlyExternalValues(release) && Object.keys(release.values).length === 0
    const isSuperseded = isWithoutValues && keysWithExternalValues.has(formatReleaseKey(release))
    return !isSuperseded
  })
}

function listUnusedValuesNotes(
  inlineValuesFiles: readonly FileWrite[],
  releases: readonly CommandRelease[],
): readonly ImportNote[] {
  const usedInlineFiles = new Set(releases.flatMap((release) => release.usedWrites))
  const unusedInlineFiles = inlineValuesFiles.filter((inlineFile) => !usedInlineFiles.has(inlineFile))
  return unusedInlineFiles
    .slice(0, maxUnusedValuesNotes)
    .map((inlineFile) =>
      createNotIncludedNote(
        t`The values in line ${inlineFile.firstLineIndex + 1} are not read, because no command in this text installs them.`,
      ),
    )
}

/**
 * Returns the releases of the commands that a script really runs. A command such as
 * `helm upgrade --reuse-values` builds on the previous command for the same release. The two commands then
 * give one combined release.
 */
export function findReleasesThatScriptInstalls(text: string, isYaml: boolean): readonly FoundRelease[] {
  // An inline file that merely looks like values must not count here. So every inline file is declared
  // `unrelated` to vCluster, and is read only if a command names it.
  const script = evaluateInstallCommands(text, { isYaml, detectFormat: () => 'unrelated' })
  if (!script.ok) return []
  // A command that a sentence quotes in backticks is never run.
  if (script.areCommandsOnlyQuoted) return []

  const lines = text.split('\n')
  const releases = new Set<FoundRelease>()
  const latestReleasesByKey = new Map<string, FoundRelease>()
  for (const { command, release } of script.installations) {
    if (!isReallyInstalling(command, lines)) continue
    const releaseKey = formatReleaseKey(command)
    const previousRelease = latestReleasesByKey.get(releaseKey)
    const reusesValues = command.operation === 'reuse'
    let newRelease: FoundRelease = release
    if (previousRelease && reusesValues) {
      // The combined release takes the place of the previous one in the result.
      newRelease = combineReleases(previousRelease, release)
      releases.delete(previousRelease)
    }
    releases.add(newRelease)
    latestReleasesByKey.set(releaseKey, newRelease)
  }
  return [...releases]
}

const commentLinePattern = /^\s*#/
/**
 * Matches `| kubectl apply` and `| kubectl --context a create`, with up to 200 characters before the verb.
 */
const pipeToKubectlPattern = /\|[\s\\]*kubectl\b.{0,200}\b(?:apply|create)\b/

/**
 * Checks whether a command installs something. A command that is commented out does not. A preview, such as
 * `helm template`, does only if its output is piped to kubectl.
 */
function isReallyInstalling(command: FoundCommand, lines: readonly string[]): boolean {
  if (commentLinePattern.test(lines[command.firstLineIndex] ?? '')) return false
  if (!command.isPreview) return true
  const nextLineIndex = command.lastLineIndex + 1
  const lastAndNextLine = lines.slice(command.lastLineIndex, nextLineIndex + 1).join(' ')
  return pipeToKubectlPattern.test(lastAndNextLine)
}

/**
 * Returns `release` with the notes and the external files of `previousRelease` added. The inline values of
 * `previousRelease` are in `release.values` already.
 */
function combineReleases(previousRelease: FoundRelease, release: FoundRelease): FoundRelease {
  // The inputs of a command are its values files and `--set` options. Every command has inputs, so the test
  // below only satisfies the compiler.
  const previousInputs = previousRelease.unmergedInputs
  const inputs = release.unmergedInputs
  if (!previousInputs || !inputs) return release
  // Helm lays the inputs on top of each other, so each input is called a layer. The layer of an external file
  // has only the name of that `file`.
  const previousExternalFiles = previousInputs.layers.filter((layer) => 'file' in layer)
  return {
    ...release,
    notes: [...new Set([...previousRelease.notes, ...release.notes])],
    unmergedInputs: { ...inputs, layers: [...previousExternalFiles, ...inputs.layers] },
  }
}
