import {
  apply,
  isSameJson,
  type Fix,
  isObject,
  type Json,
  type JsonObject,
  type LoadedChart,
  type Path,
  dumpValuesYaml,
} from '../../core/index.ts'
import { redact } from '../../core/cluster/secrets/index.ts'
import type { KnownSecrets } from '../secrets/known-secrets.ts'
import type { Release, Config } from '../../core/config.ts'

// The `fix` of a finding in the JSON output. It contains the whole fixed values file, unless that would
// reveal a secret.

/** Sets a value, or removes the key if there is none. */
interface ValueEdit {
  readonly path: Path
  readonly value?: Json
}

/** A fix, with the values file after it, unless that would make the answer too long. */
export interface FixJson {
  readonly kind: Fix['kind']
  readonly title: string
  readonly values?: string
  /** `values` has placeholders for secrets, so saving it would lose them. */
  readonly redacted?: true
  /** With `redacted`: the changes alone, unless they contain a secret. */
  readonly edits?: readonly ValueEdit[]
  /** Changes outside the values. */
  readonly release?: Partial<Release>
  readonly chart?: string
}

/** What the fixes of a configuration are applied to. */
export interface FixContext {
  readonly config: Config | null
  readonly version: LoadedChart
  readonly secrets: KnownSecrets | undefined
}

const redactionWarning = '# Secrets are replaced by REPLACE-ME. Do not save this over your file.\n'

/**
 * Converts a fix to JSON. If secrets had to be removed from its file, the fix is never marked `safe`, because
 * tools apply safe fixes without asking. Without `hasRoom`, the file is left out.
 */
export function toFixJson(
  fix: Fix,
  { config, version, secrets }: FixContext,
  hasRoom: boolean,
): FixJson | null {
  if (!config) return null
  const { release, chart } = fix.patch
  const summary = { kind: fix.kind, title: fix.title, ...(release && { release }), ...(chart && { chart }) }
  if (!hasRoom) return summary
  const fixed = apply(config, fix.patch).overrides
  const redactedValues =
    !secrets || secrets.isEmpty() ? fixed : (secrets.hideInJson(redact(fixed).values) as JsonObject)
  const text = dumpValuesYaml(version.catalog, redactedValues)
  const values = secrets?.hide(text) ?? text
  if (values === text && isSameJson(redactedValues, fixed)) return { ...summary, values }
  const edits = listEdits(config.overrides, fixed, redactedValues, [])
  const isComplete = edits.every((edit) => edit !== null)
  return {
    ...summary,
    kind: 'confirm',
    values: redactionWarning + values,
    redacted: true,
    ...(isComplete && { edits }),
  }
}

/** Lists the edits that turn `before` into `after`. An edit that would contain a secret is listed as null. */
function listEdits(
  before: Json | undefined,
  after: Json | undefined,
  redactedValues: Json | undefined,
  path: Path,
): readonly (ValueEdit | null)[] {
  if (after === undefined) return [{ path }]
  if (isObject(before) && isObject(after) && isObject(redactedValues))
    return Object.keys({ ...before, ...after }).flatMap((key) =>
      listEdits(before[key], after[key], redactedValues[key], [...path, key]),
    )
  if (isSameJson(before, after)) return []
  return [isSameJson(after, redactedValues) ? { path, value: after } : null]
}
