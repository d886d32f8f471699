import { readInput } from '../../core/exchange/import/index.ts'
import {
  areValuesWithinLimits,
  defaultConfig,
  type Json,
  renameToMatchSelectors,
  parseKubeVersion,
} from '../../core/index.ts'
import {
  chartVersionSchema,
  createCountSchema,
  type SchemaOutput,
  withDefaultValue,
  booleanSchema,
  createStringFormatSchema,
  createObjectSchema,
  withDefaultNull,
  parseValuesInput,
  stringSchema,
  valuesInputSchema,
  createEnumSchema,
} from '../../core/text/requests/fields.ts'
import { findNearestMinor } from '../charts.ts'
import { answerEach, type LineProblem } from '../lines.ts'
import { KnownSecrets } from '../secrets/known-secrets.ts'
import { checkValues, type FindingJson, toFindingsJson, toPurposeFields } from './check-values.ts'
import { optionValues } from '../options/common.ts'
import type { RunningReleaseState } from '../../core/config.ts'
import { describeUnknownChart, stripVersionPrefix, loadBuiltInChart } from '../built-in-charts.ts'

// `lint --batch`: each line of JSON describes one configuration, and is answered with its findings.

const maxNodesOrZones = 100_000

const nameField = createStringFormatSchema(
  'a string of at most 253 characters',
  (input) => input.length <= 253,
)
const kubernetesVersionField = createStringFormatSchema(
  'a Kubernetes version such as 1.35',
  (input) => parseKubeVersion(input) !== null,
)
const runningChartField = createStringFormatSchema('a chart version such as 0.24', (input) =>
  /^\d{1,3}\.\d{1,4}(\.\d{1,4})?$/.test(stripVersionPrefix(input)),
)

const defaultRelease = defaultConfig.release

/** A line of `lint --batch`. */
const lintRequest = createObjectSchema({
  chart: chartVersionSchema,
  kubeVersion: withDefaultNull(kubernetesVersionField),
  values: withDefaultValue(stringSchema, ''),
  release: withDefaultValue(
    createObjectSchema({
      name: withDefaultNull(nameField),
      namespace: withDefaultValue(nameField, defaultRelease.namespace),
      isUpgrade: withDefaultValue(booleanSchema, defaultRelease.isUpgrade),
    }),
    {},
  ),
  cluster: withDefaultValue(
    createObjectSchema({
      intent: withDefaultNull(createEnumSchema(optionValues.purpose)),
      platform: withDefaultNull(createEnumSchema(optionValues.platform)),
      nodes: withDefaultNull(createCountSchema(maxNodesOrZones)),
      zones: withDefaultNull(createCountSchema(maxNodesOrZones)),
      licence: withDefaultNull(createEnumSchema(optionValues.licence)),
      previous: withDefaultNull(
        createObjectSchema({ chart: runningChartField, values: withDefaultValue(valuesInputSchema, {}) }),
      ),
    }),
    {},
  ),
})
type Request = SchemaOutput<typeof lintRequest>

type LintError = Pick<LineProblem, 'kind' | 'message'>

/** The findings, or an error. */
type LintAnswer = { readonly findings: readonly FindingJson[] | Json } | { readonly error: LintError }

/** Checks each line of a batch. */
export const lintLines = (lines: readonly string[]): Promise<string> =>
  answerEach(lines, { type: lintRequest, answer: lintConfiguration })

/**
 * Checks one configuration. It does not use `runLint`, because a batch has no folders, host facts or team's
 * file.
 */
async function lintConfiguration(request: Request): Promise<LintAnswer> {
  // Read the host cluster, the release that is deployed now (`previous`), and the chart versions.
  const { previous: running, intent, ...facts } = request.cluster
  const previous = running && readPrevious(running)
  // Only an error has a `kind`.
  if (previous && 'kind' in previous) return { error: previous }
  const chart = await loadBuiltInChart(request.chart)
  if (!chart) return { error: { kind: 'schema', message: describeUnknownChart(request.chart) } }
  const cluster = { ...facts, ...toPurposeFields(intent), kubeVersion: request.kubeVersion, previous }
  const version = previous ? { ...chart, runningChart: await loadBuiltInChart(previous.chart) } : chart

  // Import the values. Without a name in the request, use the one that their selectors expect.
  const { values: text, release: requestedRelease } = request
  const release = { ...requestedRelease, name: requestedRelease.name ?? defaultRelease.name }
  const imported = await readInput(text, {
    release: release.name,
    chart: findNearestMinor(version),
    shouldReadLikeHelm: true,
  })
  const releaseContext = {
    chart: version.catalog.minor,
    release:
      imported.ok && requestedRelease.name === null
        ? renameToMatchSelectors(imported.values, release)
        : release,
    cluster,
  }

  // Check the values, and hide their secrets in the findings.
  const verdict = checkValues(imported, releaseContext, version, { files: [{ name: '', text }], team: null })
  const secrets = new KnownSecrets()
    .add(text)
    .add(imported.ok ? imported.values : {})
    .add(previous?.values ?? {})
  const findings = toFindingsJson(verdict.findings, { config: verdict.config, version, secrets })
  if (findings.length === 0 || secrets.isEmpty()) return { findings }
  return { findings: secrets.hideInJson(findings as unknown as Json) }
}

/** Reads the running configuration of a request. Returns an error if its values cannot be used. */
function readPrevious(
  previous: NonNullable<Request['cluster']['previous']>,
): RunningReleaseState | LintError {
  const parsed = parseValuesInput(previous.values)
  if (!parsed.ok) return { kind: 'yaml', message: `cluster.previous.values: ${parsed.message}` }
  if (!areValuesWithinLimits(parsed.values))
    return { kind: 'schema', message: 'cluster.previous.values is too large or too deeply nested.' }
  const version = stripVersionPrefix(previous.chart)
  // The minor version: `0.24.1` becomes `0.24`.
  const chart = version.split('.', 2).join('.')
  return { chart, values: parsed.values, ...(version !== chart && { version }) }
}
