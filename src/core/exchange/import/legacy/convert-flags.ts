import { t } from '../../../../i18n/index.ts'
import { asList, type Json, type JsonObject, type Path } from '../../../text/json.ts'
import { getAtPath } from '../../../text/values/tree.ts'
import type { ConversionDraft } from './draft.ts'
import { flagRows, type FlagRow } from './flag-rows.ts'
import { legacyConversions } from './row.ts'

// Before 0.20, many features were set with command-line flags in `syncer.extraArgs`. This file converts those
// flags to settings. The table `flagRows` has a row for each flag that says which settings replace it.

interface Flag {
  readonly name: string
  readonly value: string
}

const flagsPath: Path = ['syncer', 'extraArgs']

/** Limits the work. No real command line has this many. */
const maxArguments = 500

/** Converts the flags in the old values, and writes the settings and notes to the draft. */
export function convertSyncerFlags(legacyValues: JsonObject, draft: ConversionDraft): void {
  const args = asList(getAtPath(legacyValues, flagsPath)).slice(0, maxArguments)
  const flags = parseFlags(args, draft)
  for (const flag of flags) {
    // The flags for the kubeconfig Secret become one setting together.
    if (!flag.name.startsWith('out-kube-config-secret')) convertFlag(flag, draft)
  }
  convertKubeconfigSecret(flags, draft)
}

/** Reads `--a=b`, `--a b` and `--a`, like the old command line. Any other argument gets a note. */
function parseFlags(args: readonly Json[], draft: ConversionDraft): readonly Flag[] {
  const flags: Flag[] = []
  const words = args.map((arg) => (typeof arg === 'string' ? arg : JSON.stringify(arg)))
  for (let index = 0; index < words.length; index++) {
    const { name, value } = /^--(?<name>[^=]+)(?:=(?<value>.*))?$/s.exec(words[index] ?? '')?.groups ?? {}
    const nextWord = words[index + 1]
    if (name === undefined) {
      draft.noteDropped([...flagsPath, String(index)], t`This is not a flag.`)
    } else if (value === undefined && nextWord !== undefined && !nextWord.startsWith('--')) {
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
  const row = flagRows.find(({ flag, distros }) => flag === name && (distros?.includes(draft.distro) ?? true))
  if (!row) return draft.noteDropped(oldPath, t`This flag is not known.`)
  if (row.dropReason !== undefined) return draft.noteDropped(oldPath, row.dropReason())
  const newValue = parseFlagValue(row, value, draft)
  if (newValue === undefined) return draft.noteDropped(oldPath, t`Its value cannot be converted.`)
  // A flag can become several settings, and each of them has had several keys over time.
  const newKeys = (row.to ?? []).map((alternativeKeys) => draft.chooseKey(alternativeKeys))
  const newPaths = newKeys.map((key) => draft.write(key, newValue, { append: row.kind === 'list' }))
  if (row.alsoEnables !== undefined) draft.write(row.alsoEnables, true)
  if (row.alsoDisables !== undefined) draft.write(row.alsoDisables, false)
  // One note is enough.
  const [firstPath] = newPaths
  if (firstPath) draft.noteMoved(oldPath, firstPath)
}

/**
 * Returns undefined for a value that cannot be converted. The kinds `on` and `no` accept only true, which
 * enables or disables the setting.
 */
function parseFlagValue({ kind, to = [] }: FlagRow, value: string, draft: ConversionDraft): Json | undefined {
  const isTrue = value === '' || value === 'true'
  if (kind === 'switch' && value === 'false') return false
  if (kind === 'switch') return isTrue ? true : undefined
  if (kind === 'on') return isTrue ? true : undefined
  if (kind === 'no') return isTrue ? false : undefined
  if (value === '') return undefined
  if (kind === 'list') return value.split(',')
  if (kind === 'labels') return legacyConversions.parseLabels(value)
  if (kind === 'number') return /^\d{1,9}$/.test(value) ? Number(value) : undefined
  if (kind === 'image') {
    // Newer charts split an image into registry, repository and tag.
    const imageKey = to[0]?.[0]
    if (draft.chartHasSetting(`${imageKey}.repository`)) return legacyConversions.splitImage(value)
  }
  return value
}

/**
 * Converts the flags for the kubeconfig Secret. That Secret had the context and server of the main one, which
 * now only the list of additional Secrets (since 0.24) supports.
 */
function convertKubeconfigSecret(flags: readonly Flag[], draft: ConversionDraft): void {
  const getLastValue = (name: string): string => flags.findLast((flag) => flag.name === name)?.value ?? ''
  const name = getLastValue('out-kube-config-secret')
  const namespace = getLastValue('out-kube-config-secret-namespace')
  if (!name && !namespace) return
  const secret = { ...(name && { name }), ...(namespace && { namespace }) }
  const context = getLastValue('kube-config-context-name')
  const server = getLastValue('out-kube-config-server')
  const additionalSecrets = [{ ...(context && { context }), ...(server && { server }), ...secret }]
  const path = draft.chartHasSetting('exportKubeConfig.additionalSecrets')
    ? draft.write('exportKubeConfig.additionalSecrets', additionalSecrets)
    : draft.write('exportKubeConfig.secret', secret)
  draft.noteMoved([...flagsPath, '--out-kube-config-secret'], path)
}
