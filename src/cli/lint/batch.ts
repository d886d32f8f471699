import { readInput } from '../../core/exchange/import/index.ts'
import {
  areValues,
  defaultConfig,
  type Json,
  nameBy,
  parseKubeVersion,
  type Previous,
} from '../../core/index.ts'
import {
  chartField,
  countField,
  type FieldValue,
  fieldWithDefault,
  flagField,
  formatField,
  objectField,
  optionalField,
  readValuesField,
  stringField,
  valuesField,
  wordField,
} from '../../core/text/requests/fields.ts'
import { minorFor } from '../charts.ts'
import { findVersion, plainVersion, unknownChart } from '../command.ts'
import { answerEach, type LineProblem } from '../lines.ts'
import { KnownSecrets } from '../secrets/known-secrets.ts'
import { checkValues, type FindingJson, findingsJson, statedPurpose } from './check-values.ts'
import { optionValues } from '../options/common.ts'

const name = formatField('a string of at most 253 characters', (input) => input.length <= 253)
const kubernetesVersion = formatField(
  'a Kubernetes version such as 1.35',
  (input) => parseKubeVersion(input) !== null,
)
const runningChart = formatField('a chart version such as 0.24', (input) =>
  /^\d{1,3}\.\d{1,4}(\.\d{1,4})?$/.test(plainVersion(input)),
)

const defaults = defaultConfig.release

/** A line of `lint --batch`. */
const configuration = objectField({
  chart: chartField,
  kubeVersion: optionalField(kubernetesVersion),
  values: fieldWithDefault(stringField, ''),
  release: fieldWithDefault(
    objectField({
      name: optionalField(name),
      namespace: fieldWithDefault(name, defaults.namespace),
      isUpgrade: fieldWithDefault(flagField, defaults.isUpgrade),
    }),
    {},
  ),
  cluster: fieldWithDefault(
    objectField({
      intent: optionalField(wordField(optionValues.purpose)),
      platform: optionalField(wordField(optionValues.platform)),
      nodes: optionalField(countField(100_000)),
      zones: optionalField(countField(100_000)),
      licence: optionalField(wordField(optionValues.licence)),
      previous: optionalField(
        objectField({ chart: runningChart, values: fieldWithDefault(valuesField, {}) }),
      ),
    }),
    {},
  ),
})
type Request = FieldValue<typeof configuration>

type LintError = Pick<LineProblem, 'kind' | 'message'>

/** The findings, or an error. */
type LintAnswer = { readonly findings: readonly FindingJson[] | Json } | { readonly error: LintError }

/** Checks each line of a batch. */
export const lintLines = (lines: readonly string[]): Promise<string> =>
  answerEach(lines, { type: configuration, answer })

/** Unlike `runLint`, this needs no reader of folders, facts or a team's file. */
async function answer(request: Request): Promise<LintAnswer> {
  const { previous: running, intent, ...facts } = request.cluster
  const previous = running && readPrevious(running)
  if (previous && 'kind' in previous) return { error: previous }
  const found = await findVersion(request.chart)
  if (!found) return { error: { kind: 'schema', message: unknownChart(request.chart) } }
  const cluster = { ...facts, ...statedPurpose(intent), kubeVersion: request.kubeVersion, previous }
  const version = previous ? { ...found, running: await findVersion(previous.chart) } : found
  const { values: text, release: stated } = request
  const release = { ...stated, name: stated.name ?? defaults.name }
  const imported = await readInput(text, { release: release.name, chart: minorFor(version), asWritten: true })
  const setting = {
    chart: version.catalog.minor,
    release: imported.ok && stated.name === null ? nameBy(imported.values, release) : release,
    cluster,
  }
  const verdict = checkValues(imported, setting, version, { files: [{ name: '', text }], team: null })
  const secrets = new KnownSecrets()
    .add(text)
    .add(imported.ok ? imported.values : {})
    .add(previous?.values ?? {})
  const findings = findingsJson(verdict.findings, { config: verdict.config, version, secrets })
  if (findings.length === 0 || secrets.isEmpty()) return { findings }
  return { findings: secrets.hideInJson(findings as unknown as Json) }
}

/** The running configuration, or an error if its values cannot be used. */
function readPrevious(previous: NonNullable<Request['cluster']['previous']>): Previous | LintError {
  const read = readValuesField(previous.values)
  if (!read.ok) return { kind: 'yaml', message: `cluster.previous.values: ${read.message}` }
  if (!areValues(read.values))
    return { kind: 'schema', message: 'cluster.previous.values is too large or too deeply nested.' }
  const version = plainVersion(previous.chart)
  const chart = version.split('.', 2).join('.')
  return { chart, values: read.values, ...(version !== chart && { version }) }
}
