import {
  applyPatch,
  diffValues,
  getAtPath,
  isPathPrefix,
  memoizePerObject,
  isSameJson,
  type Fix,
  isObject,
  type Json,
  type JsonObject,
  type LoadedChart,
  type Path,
  dumpValuesYaml,
  type Release,
  type Config,
} from '../../core/index.ts'
import { hideUnknownText, redact } from '../../core/cluster/secrets/index.ts'
import type { KnownSecrets } from '../secrets/known-secrets.ts'

// The `fix` of a finding in the JSON output. It contains the whole fixed values file, with placeholders
// for secrets. A file with unknown text is left out.

/** Sets the value at a path. Without `value`, it removes the key. */
interface ValueEdit {
  readonly path: Path
  readonly value?: Json
}

export interface FixJson {
  readonly kind: Fix['kind']
  readonly title: string
  /** The text of the values file after the fix. It is missing if it has unknown text or is too long. */
  readonly values?: string
  /** `values` has placeholders for secrets, so saving it would lose them. */
  readonly redacted?: true
  /** With `redacted`, or for a file with unknown text: the changes alone, unless they contain either. */
  readonly edits?: readonly ValueEdit[]
  /** The new name or namespace of the release, if the fix changes them. */
  readonly release?: Partial<Release>
  /** The new chart version, if the fix changes it. */
  readonly chart?: string
}

/** What the fixes of a configuration are applied to. */
export interface FixContext {
  readonly config: Config | null
  readonly chart: LoadedChart
  readonly secrets: KnownSecrets | undefined
  readonly includeText: boolean
}

/** One place in the values, in three states. A state is undefined if it does not have the key. */
interface ValueStates {
  readonly before: Json | undefined
  readonly after: Json | undefined
  readonly afterWithoutSecrets: Json | undefined
}

const redactionWarning = '# Secrets are replaced by REPLACE-ME. Do not save this over your file.\n'

/**
 * Converts a fix to JSON. If secrets had to be removed from its file, the fix is never marked `safe`, because
 * tools apply safe fixes without asking.
 */
export function toFixJson(
  fix: Fix,
  context: FixContext,
  { shouldIncludeValues }: { readonly shouldIncludeValues: boolean },
): FixJson | null {
  const { config, secrets } = context
  if (!config) return null
  const { release, chart } = fix.patch
  const summary = { kind: fix.kind, title: fix.title, ...(release && { release }), ...(chart && { chart }) }
  if (!shouldIncludeValues) return summary

  const fixedValues = applyPatch(config, fix.patch).overrides
  // A list can repeat a mistake in each item, and a search of the whole file for each would take seconds.
  if (!context.includeText && editsListWithUnknownText(config.overrides, fixedValues, secrets)) return summary
  // Merging repeated keys brings back ignored values, whose secrets are not among the known ones.
  const printableValues = fix.patch.text === undefined ? fixedValues : redact(fixedValues).values
  const redactedValues = redactValues(printableValues, secrets)
  const buildEdits = (afterWithoutSecrets: JsonObject): Pick<FixJson, 'edits'> => {
    const rootStates = { before: config.overrides, after: fixedValues, afterWithoutSecrets }
    const edits = listEdits(rootStates, [])
    return edits.every((edit) => edit !== null) ? { edits } : {}
  }
  const hidden = context.includeText ? null : hideUnknownText(redactedValues)
  if (hidden?.unknownTexts.length) return { ...summary, ...buildEdits(hidden.values) }

  const valuesYaml = dumpValuesYaml(context.chart.catalog, redactedValues)
  // A secret may also be a number, or a key that has only letters. `redactValues` skips those, so we search
  // the text too.
  const redactedYaml = secrets?.redactText(valuesYaml) ?? valuesYaml
  const hasNoSecrets = redactedYaml === valuesYaml && isSameJson(redactedValues, fixedValues)
  if (hasNoSecrets) return { ...summary, values: redactedYaml }

  return {
    ...summary,
    kind: 'confirm',
    values: redactionWarning + redactedYaml,
    redacted: true,
    ...buildEdits(redactedValues),
  }
}

const findUnknownTexts = memoizePerObject(
  (values: JsonObject, secrets: KnownSecrets | undefined) =>
    hideUnknownText(redactValues(values, secrets)).unknownTexts,
)

/** An edit has the whole list. If that keeps unknown text, neither the edits nor the file can be printed. */
function editsListWithUnknownText(
  before: JsonObject,
  after: JsonObject,
  secrets: KnownSecrets | undefined,
): boolean {
  return diffValues(before, after).some(
    (change) =>
      Array.isArray(change.before) &&
      findUnknownTexts(before, secrets).some(
        ({ path }) => isPathPrefix(change.path, path) && getAtPath(after, path) === getAtPath(before, path),
      ),
  )
}

/**
 * Replaces what looks like a secret by its key or content, and then all copies of the secrets in the input
 * files.
 */
function redactValues(values: JsonObject, inputSecrets: KnownSecrets | undefined): JsonObject {
  if (!inputSecrets || inputSecrets.hasNoSecrets()) return values
  return inputSecrets.redactValues(redact(values).values) as JsonObject
}

/** Lists the edits that turn `before` into `after`. An edit that would contain a secret is listed as null. */
function listEdits(
  { before, after, afterWithoutSecrets }: ValueStates,
  path: Path,
): readonly (ValueEdit | null)[] {
  if (after === undefined) return [{ path }]
  if (isObject(before) && isObject(after) && isObject(afterWithoutSecrets)) {
    return Object.keys({ ...before, ...after }).flatMap((key) => {
      const childStates = {
        before: before[key],
        after: after[key],
        afterWithoutSecrets: afterWithoutSecrets[key],
      }
      return listEdits(childStates, [...path, key])
    })
  }
  if (isSameJson(before, after)) return []
  const hasSecret = !isSameJson(after, afterWithoutSecrets)
  return [hasSecret ? null : { path, value: after }]
}
