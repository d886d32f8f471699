import { type ImportResult, importFileText } from '../../import/index.ts'
import {
  isWithinLinkSizeLimits,
  defaultConfig,
  type Json,
  type LoadedChart,
  inferReleaseNameFromSelectors,
  parseKubeVersion,
  type Release,
  type RunningReleaseState,
  repairLineEnds,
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
import { resolveVersion } from '../../core/chart/releases/resolve-version.ts'
import { chooseImportTarget } from '../input/charts.ts'
import { answerJsonLines, type BatchLineError } from '../batch-lines.ts'
import { dropMissingChartVersion } from '../input/import-values.ts'
import { KnownSecrets } from '../secrets/known-secrets.ts'
import { checkValues } from './check-values.ts'
import { toFindingsJson } from './findings-json.ts'
import { hideQuotesInFindings } from './hide-quotes.ts'
import { toStoredPurpose } from './config-without-values.ts'
import { allowedChoices } from '../options/common.ts'
import { describeUnknownChart, stripVersionPrefix, loadChartVersion } from '../input/built-in-charts.ts'

// `lint --batch`: each line of JSON describes one configuration, and is answered with its findings.

const maxNodesOrZones = 100_000
const maxNameLength = 253

/** Matches a chart version with or without its patch number, such as `0.24` or `0.24.1`. */
const chartVersionPattern = /^\d{1,3}\.\d{1,4}(\.\d{1,4})?$/

const nameSchema = createStringFormatSchema(
  'a string of at most 253 characters',
  (text) => text.length <= maxNameLength,
)
const kubeVersionSchema = createStringFormatSchema(
  'a Kubernetes version such as 1.35',
  (text) => parseKubeVersion(text) !== null,
)
const runningVersionSchema = createStringFormatSchema('a chart version such as 0.24', (text) =>
  chartVersionPattern.test(stripVersionPrefix(text)),
)

const defaultRelease = defaultConfig.release

const lintRequestSchema = createObjectSchema({
  chart: chartVersionSchema,
  kubeVersion: withDefaultNull(kubeVersionSchema),
  /** The text of a values file. */
  values: withDefaultValue(stringSchema, ''),
  release: withDefaultValue(
    createObjectSchema({
      name: withDefaultNull(nameSchema),
      namespace: withDefaultValue(nameSchema, defaultRelease.namespace),
      isUpgrade: withDefaultValue(booleanSchema, defaultRelease.isUpgrade),
    }),
    {},
  ),
  cluster: withDefaultValue(
    createObjectSchema({
      /** The purpose of the virtual cluster, such as production. */
      intent: withDefaultNull(createEnumSchema(allowedChoices.purpose)),
      platform: withDefaultNull(createEnumSchema(allowedChoices.platform)),
      nodes: withDefaultNull(createCountSchema(maxNodesOrZones)),
      zones: withDefaultNull(createCountSchema(maxNodesOrZones)),
      licence: withDefaultNull(createEnumSchema(allowedChoices.licence)),
      /** The release that runs now, if the request describes an upgrade. */
      previous: withDefaultNull(
        createObjectSchema({ chart: runningVersionSchema, values: withDefaultValue(valuesInputSchema, {}) }),
      ),
    }),
    {},
  ),
})
type Request = SchemaOutput<typeof lintRequestSchema>

type RequestError = Pick<BatchLineError, 'kind' | 'message'>

type LintAnswer = { readonly findings: Json } | { readonly error: RequestError }

type RunningReleaseResult =
  | { readonly ok: true; readonly runningRelease: RunningReleaseState | null }
  | { readonly ok: false; readonly error: RequestError }

/** Checks each line of a batch, and returns one line of JSON for each. */
export function lintLines(lines: readonly string[], includeText = false): Promise<string> {
  const answerRequest = (request: Request) => answerLintRequest(request, includeText)
  return answerJsonLines(lines, { requestSchema: lintRequestSchema, answerRequest })
}

export const lintLinesWithText = (lines: readonly string[]): Promise<string> => lintLines(lines, true)

/** This does not use `runLint`, because a batch has no folders, no output of kubectl and no team's file. */
async function answerLintRequest(request: Request, includeText: boolean): Promise<LintAnswer> {
  const parseResult = parseRunningRelease(request.cluster.previous)
  if (!parseResult.ok) return { error: parseResult.error }
  const { runningRelease } = parseResult

  const requestedChart = await loadChartVersion(request.chart)
  if (!requestedChart) return { error: { kind: 'schema', message: describeUnknownChart(request.chart) } }
  const chart = runningRelease
    ? {
        ...requestedChart,
        runningChart: await loadChartVersion(runningRelease.version ?? runningRelease.chart),
      }
    : requestedChart
  return { findings: await listRedactedFindings(request, chart, runningRelease, includeText) }
}

async function listRedactedFindings(
  request: Request,
  chart: LoadedChart,
  runningRelease: RunningReleaseState | null,
  includeText: boolean,
): Promise<Json> {
  const unnamedFile = { name: '', ...repairLineEnds(request.values) }
  const valuesText = unnamedFile.text
  const { importResult, release } = await importValues({ ...request, values: valuesText }, chart)
  const { platform, nodes, zones, licence, intent: purpose } = request.cluster
  const purposeFields = toStoredPurpose(purpose)
  const cluster = {
    platform,
    nodes,
    zones,
    licence,
    ...purposeFields,
    kubeVersion: request.kubeVersion,
    previous: runningRelease,
  }
  const configFields = { chart: chart.catalog.minor, release, cluster }
  const verdict = checkValues(importResult, configFields, chart, { files: [unnamedFile], team: null })
  const { config, findings } = includeText ? verdict : hideQuotesInFindings(verdict)

  const secrets = new KnownSecrets()
    .addInput(valuesText)
    .addInput(importResult.ok ? importResult.values : {})
    .addInput(runningRelease?.values ?? {})
  // The cast is needed because TypeScript does not accept an interface as `Json`.
  const findingsJson = toFindingsJson(findings, { config, chart, secrets, includeText }) as unknown as Json
  const hasNothingToHide = findings.length === 0 || secrets.hasNoSecrets()
  return hasNothingToHide ? findingsJson : secrets.redactJson(findingsJson)
}

/**
 * Imports the values, and decides the name of the release. If the request has no name, it is the one that the
 * label selectors in the values expect, or else the default.
 */
async function importValues(
  request: Request,
  chart: LoadedChart,
): Promise<{ readonly importResult: ImportResult; readonly release: Release }> {
  const requestedName = request.release.name
  const release = { ...request.release, name: requestedName ?? defaultRelease.name }
  const fileResult = await importFileText(request.values, {
    release: release.name,
    ...chooseImportTarget(chart),
    shouldReadLikeHelm: true,
  })
  const importResult = fileResult.ok ? dropMissingChartVersion(fileResult) : fileResult
  if (requestedName !== null || !importResult.ok) return { importResult, release }
  return { importResult, release: inferReleaseNameFromSelectors(importResult.values, release) }
}

function parseRunningRelease(requestedRunningRelease: Request['cluster']['previous']): RunningReleaseResult {
  if (!requestedRunningRelease) return { ok: true, runningRelease: null }
  const parseResult = parseValuesInput(requestedRunningRelease.values)
  if (!parseResult.ok) {
    return { ok: false, error: { kind: 'yaml', message: `cluster.previous.values: ${parseResult.message}` } }
  }
  const { values } = parseResult
  // The values come from outside, so they get the same limits on size and depth as those in a shared link.
  if (!isWithinLinkSizeLimits(values)) {
    const message = 'cluster.previous.values is too large or too deeply nested.'
    return { ok: false, error: { kind: 'schema', message } }
  }
  // For example, `v0.24.1` gives the version `0.24.1` and the minor `0.24`.
  const chartVersion = stripVersionPrefix(requestedRunningRelease.chart)
  const { id, minor } = resolveVersion(chartVersion)
  const chart = id ?? minor
  if (chartVersion === minor) return { ok: true, runningRelease: { chart, values } }
  return { ok: true, runningRelease: { chart, values, version: chartVersion } }
}
