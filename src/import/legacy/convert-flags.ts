import { t } from '../../i18n/index.ts'
import { asList, type Json, type JsonObject, type Path } from '../../core/text/json.ts'
import { getAtPath } from '../../core/text/values/tree.ts'
import type { ConversionDraft } from './draft.ts'
import { flagRows, type FlagRow } from './flag-rows.ts'
import { legacyConversions } from '../../core/chart/legacy/row.ts'

// Before chart 0.20, many features were set with command-line flags in `syncer.extraArgs`. This file converts
// those flags to settings. The table `flagRows` has a row for each flag that says which settings replace it.

interface Flag {
  readonly name: string
  /** The value is empty for a flag without one, such as `--set-owner`. */
  readonly value: string
}

const flagsPath: Path = ['syncer', 'extraArgs']

/** Limits the work. No real command line has this many arguments. */
const maxArguments = 500

/** Matches `--name` and `--name=value`. */
const flagPattern = /^--(?<name>[^=]+)(?:=(?<value>.*))?$/s
const wholeNumberPattern = /^\d{1,9}$/

const secretNameFlag = 'out-kube-config-secret'
const secretNamespaceFlag = 'out-kube-config-secret-namespace'
const additionalSecretsKey = 'exportKubeConfig.additionalSecrets'

/** Converts the flags in the old values, and writes the settings and notes to the draft. */
export function convertSyncerFlags(legacyValues: JsonObject, draft: ConversionDraft): void {
  const args = asList(getAtPath(legacyValues, flagsPath)).slice(0, maxArguments)
  const flags = parseFlags(args, draft)
  for (const flag of flags) {
    // This matches both `--out-kube-config-secret` and `--out-kube-config-secret-namespace`. The two flags
    // become one setting after the loop.
    const isKubeconfigSecretFlag = flag.name.startsWith(secretNameFlag)
    if (!isKubeconfigSecretFlag) convertFlag(flag, draft)
  }
  convertKubeconfigSecretFlags(flags, draft)
}

/** Reads `--a=b`, `--a b` and `--a`, like the old command line. Any other argument gets a note. */
function parseFlags(args: readonly Json[], draft: ConversionDraft): readonly Flag[] {
  const flags: Flag[] = []
  const words = args.map((arg) => (typeof arg === 'string' ? arg : JSON.stringify(arg)))
  for (let index = 0; index < words.length; index++) {
    const { name, value } = flagPattern.exec(words[index] ?? '')?.groups ?? {}
    const nextWord = words[index + 1]
    const isValueInNextWord = value === undefined && nextWord !== undefined && !nextWord.startsWith('--')
    if (name === undefined) {
      draft.noteDropped([...flagsPath, String(index)], t`This is not a flag.`)
    } else if (isValueInNextWord) {
      flags.push({ name, value: nextWord })
      index++
    } else {
      flags.push({ name, value: value ?? '' })
    }
  }
  return flags
}

function convertFlag({ name, value }: Flag, draft: ConversionDraft): void {
  const oldPath = [...flagsPath, `--${name}`]
  const row = findFlagRow(name, draft.distro)
  if (!row) {
    draft.noteDropped(oldPath, t`This flag is not known.`)
    return
  }
  if (row.dropReason) {
    draft.noteDropped(oldPath, row.dropReason())
    return
  }
  const newValue = parseFlagValue(row, value, draft)
  if (newValue === undefined || newValue === null) {
    draft.noteDropped(oldPath, t`Its value cannot be converted.`)
    return
  }
  const newPath = draft.toNewPath(draft.chooseKeyForChart(row.to ?? []))
  draft.writeValue(newPath, newValue, { shouldAppend: row.kind === 'list' })
  writeAccompanyingSettings(row, newValue, draft)
  draft.noteMoved(oldPath, newPath)
}

function findFlagRow(flagName: string, distro: string): FlagRow | undefined {
  return flagRows.find(({ flag, distros }) => flag === flagName && (!distros || distros.includes(distro)))
}

function writeAccompanyingSettings(row: FlagRow, newValue: Json, draft: ConversionDraft): void {
  for (const key of row.alsoSets ?? []) draft.writeValue(draft.toNewPath(key), newValue)
  if (row.alsoEnables !== undefined) draft.writeValue(draft.toNewPath(row.alsoEnables), true)
  if (row.alsoDisables !== undefined) draft.writeValue(draft.toNewPath(row.alsoDisables), false)
}

/** Returns the value for the new setting, or undefined or null if the flag's value cannot be converted. */
function parseFlagValue(
  { kind, to: newKeys = [] }: FlagRow,
  value: string,
  draft: ConversionDraft,
): Json | undefined {
  const isTrue = value === '' || value === 'true'
  // Only the kind `boolean` can convert `--flag=false`.
  if (kind === 'boolean' && value === 'false') return false
  if (kind === 'boolean' || kind === 'enables-if-true') return isTrue ? true : undefined
  if (kind === 'disables-if-true') return isTrue ? false : undefined
  if (value === '') return undefined
  if (kind === 'list') return value.split(',')
  if (kind === 'key-value-pairs') return legacyConversions.parseLabels(value)
  if (kind === 'number') return wholeNumberPattern.test(value) ? Number(value) : undefined
  if (kind === 'image') {
    // Newer charts split an image into registry, repository and tag.
    const [imageKey] = newKeys
    if (draft.chartHasSetting(`${imageKey}.repository`)) return legacyConversions.splitImage(value)
  }
  return value
}

/**
 * Converts the flags that exported the kubeconfig to a second Secret. That Secret used the same context name
 * and server as the main kubeconfig, so both are copied into its entry of `additionalSecrets`. Charts before
 * 0.24 only have `exportKubeConfig.secret`, which takes just a name and a namespace.
 */
function convertKubeconfigSecretFlags(flags: readonly Flag[], draft: ConversionDraft): void {
  const secret = collectFlagValues(flags, { name: secretNameFlag, namespace: secretNamespaceFlag })
  if (Object.keys(secret).length === 0) return
  const connection = collectFlagValues(flags, {
    context: 'kube-config-context-name',
    server: 'out-kube-config-server',
  })
  const hasSecretList = draft.chartHasSetting(additionalSecretsKey)
  const newPath = draft.toNewPath(hasSecretList ? additionalSecretsKey : 'exportKubeConfig.secret')
  draft.writeValue(newPath, hasSecretList ? [{ ...connection, ...secret }] : secret)
  draft.noteMoved([...flagsPath, `--${secretNameFlag}`], newPath)
}

/** Fills each field with the last value of its flag. A field whose flag is missing or empty is left out. */
function collectFlagValues(
  flags: readonly Flag[],
  flagNamesByField: Readonly<Record<string, string>>,
): JsonObject {
  const valuesByField: Record<string, string> = {}
  for (const [field, flagName] of Object.entries(flagNamesByField)) {
    const value = flags.findLast((flag) => flag.name === flagName)?.value
    if (value) valuesByField[field] = value
  }
  return valuesByField
}
