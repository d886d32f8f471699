import { t } from '../../i18n/index.ts'
import type { KnownSettingsTree } from '../../core/chart/catalog/lifetimes.ts'
import {
  type FoundCommand,
  type CommandRelease,
  getInlineContentOrigin,
} from '../commands/command-release.ts'
import type { FoundRelease } from '../found-release.ts'
import { type ImportFailure, type ImportNote, createNotIncludedNote } from '../result.ts'
import { evaluateInstallCommands, formatReleaseKey } from './script-commands.ts'
import { readTemplatedValues } from '../templates.ts'
import { wrapValuesAsRelease } from '../values-file.ts'
import { detectValuesFormat, type ValuesFormat } from '../versions/values-format.ts'
import type { FileWrite } from './inline-files.ts'
import type { ChartTest } from '../vcluster-chart-name.ts'

// Finds vCluster releases in a shell script or a guide. `readPastedScriptOrGuide` is lenient, because the
// user wants to import something from the text. `findReleasesThatScriptInstalls` is strict, and only counts
// the commands that really run.
//
// An "inline" file is spelled out in the text. Its type is `FileWrite`, because a script usually writes it
// with `cat` or `echo`. An "external" file is only named by a command, so its content is unknown.

type ScriptResult = { readonly ok: true; readonly releases: readonly FoundRelease[] } | ImportFailure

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

  // Each command gives one release.
  const allReleases = installations.map(({ release }) => release)
  const releases = dropVariantsWithoutValues(allReleases)

  // A command whose values are all in external files has nothing to import. Its release comes with a failure
  // that tells the user so. We report the first such failure only if every release has one.
  const failures = releases.map((release) => release.externalValuesFailure)
  const [firstFailure] = failures
  if (firstFailure && failures.every((failure) => failure !== null)) return firstFailure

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
  // A release records the document that it was found in. Here, that document is the script from its first
  // line.
  const document = { text: scriptText, linesBefore: 0 }
  return inlineValuesFiles.map((inlineFile) => {
    // `valuesText` is the file as plain YAML. For example, `name: {{ name }}` has become
    // `name: '{{ name }}'`.
    const parsed = readTemplatedValues(inlineFile.text)
    const valuesText = parsed.text
    const values = parsed.ok ? parsed.values : {}
    const positionInScript = getInlineContentOrigin({ ...inlineFile, text: valuesText })
    const release = wrapValuesAsRelease(document, values, { valuesText, valuesOrigin: positionInScript })
    if (inlineValuesFiles.length === 1) return release
    return { ...release, title: inlineFile.name ?? t`block in line ${inlineFile.firstLineIndex + 1}` }
  })
}

/** Checks whether a command names values files, but none whose content we know, and has no other values. */
const usesOnlyExternalFiles = (release: CommandRelease): boolean => release.externalValuesFailure !== null

/**
 * Drops a command without any values if another command installs the same release from external files. For
 * example, a guide often shows both `vcluster create dev` and `vcluster create dev --values vcluster.yaml`.
 * Only the second is kept.
 */
function dropVariantsWithoutValues(releases: readonly CommandRelease[]): readonly CommandRelease[] {
  const keysWithExternalFiles = new Set(releases.filter(usesOnlyExternalFiles).map(formatReleaseKey))
  return releases.filter((release) => {
    if (usesOnlyExternalFiles(release)) return true
    const hasValues = Object.keys(release.values).length > 0
    if (hasValues) return true
    const hasVariantWithExternalFiles = keysWithExternalFiles.has(formatReleaseKey(release))
    return !hasVariantWithExternalFiles
  })
}

const maxUnusedValuesNotes = 5

function listUnusedValuesNotes(
  inlineValuesFiles: readonly FileWrite[],
  releases: readonly CommandRelease[],
): readonly ImportNote[] {
  const usedInlineFiles = new Set(releases.flatMap((release) => release.usedInlineFiles))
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
export function findReleasesThatScriptInstalls(
  text: string,
  isYaml: boolean,
  installsVcluster: ChartTest,
): readonly FoundRelease[] {
  // An inline file that merely looks like values must not count here. So every inline file is declared
  // `unrelated` to vCluster, and is read only if a command names it.
  const script = evaluateInstallCommands(text, { isYaml, detectFormat: () => 'unrelated', installsVcluster })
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
 * Completes the release of a command with `--reuse-values`. That release already has the inline values of the
 * previous release. It still lacks the external files and the notes of the previous release, so these are
 * added.
 */
function combineReleases(previousRelease: FoundRelease, release: FoundRelease): FoundRelease {
  // Every release of a command has `unmergedInputs`, so this test only satisfies the compiler.
  if (!previousRelease.unmergedInputs || !release.unmergedInputs) return release
  // `layers` lists the values files in the order in which Helm merges them. An inline file is listed as
  // `{ values }`, and an external file as `{ file }`.
  const previousExternalFiles = previousRelease.unmergedInputs.layers.filter((layer) => 'file' in layer)
  const layers = [...previousExternalFiles, ...release.unmergedInputs.layers]
  return {
    ...release,
    notes: [...new Set([...previousRelease.notes, ...release.notes])],
    unmergedInputs: { ...release.unmergedInputs, layers },
  }
}
