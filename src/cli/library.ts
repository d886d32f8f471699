import type { Json } from '../core/index.ts'
import type * as Api from './api.d.ts'
import type { WithStderrLines } from './operations/stderr-lines.ts'
import { createTextInput } from './operations/text-input.ts'
import { runWithCharts } from './options/charts-scope.ts'
import { parseOptionsObject } from './options/parse.ts'
import type { OptionTable } from './options/table.ts'
import { toLogSafeText } from './safe-text.ts'
import { KnownSecrets } from './secrets/known-secrets.ts'
import { UsageError } from './usage-error.ts'
import type { NamedText } from './command.ts'

// The public functions of the npm package, which `api.d.ts` declares and documents. Each one does the work of
// the command with the same name, and loads that code on first use. They read no files but the packages
// of `charts`, so their arguments are passed on as files in memory.

export const init: typeof Api.init = (startingPoint, options) =>
  runLibraryCall(options, async (secrets) => {
    const { runInit } = await import('./operations/init.ts')
    const { initOptions } = await import('./init/options.ts')
    const input = { ...parseOptionsObject(initOptions, options ?? {}), startingPoint }
    const { ok, values, findings, valuesToFill } = await runInit(input, { secrets })
    return { ok, values, ...copyWithoutSecrets({ findings, valuesToFill }, secrets) }
  })

/** The objects keep their secrets, as in the output of `helm template`. */
export const render: typeof Api.render = (values, options) =>
  runLibraryCall(options, async (secrets) => {
    const { renderObjects, renderOptionsWithExplainFlag } = await import('./operations/render.ts')
    // Rendering has no option for the team's file.
    const renderOptions = parseOptionsObject(renderOptionsWithExplainFlag, options ?? {})
    const result = await renderObjects({ ...renderOptions, file: toValuesFiles(values) }, { secrets })
    return result.ok ? { ok: true, ...copyJson(result.output) } : toRejection(result, secrets)
  })

export const lint: typeof Api.lint = (values, options) =>
  runLibraryCall(options, async (secrets) => {
    const { listRedactedFindings, runLint } = await import('./operations/lint.ts')
    const { lintOptions } = await import('./lint/options.ts')
    const input = { ...toOptionsWithTeamFile(lintOptions, options), file: toValuesFiles(values) }
    const redactedFindings = listRedactedFindings(await runLint(input, { secrets }))
    return copyJson(redactedFindings)
  })

export const plan: typeof Api.plan = (from, to, options) =>
  runLibraryCall(options, async (secrets) => {
    const { planChange } = await import('./operations/plan.ts')
    const { planOptions } = await import('./plan/options.ts')
    const { assertNotChartPath } = await import('./input/charts.ts')
    // The command `plan` also takes the path of a chart, but the library takes only a version.
    assertNotChartPath(options?.chart)
    const valuesFiles = { from: [toMemoryFile('from', from)], to: [toMemoryFile('to', to)] }
    const input = { ...toOptionsWithTeamFile(planOptions, options), ...valuesFiles, includeText: true }
    const result = await planChange(input, { secrets })
    return result.ok
      ? { ok: true, ...copyWithoutSecrets(result.report, secrets) }
      : toRejection(result, secrets)
  })

export const whatif: typeof Api.whatif = (values, options) =>
  runLibraryCall(options, async (secrets) => {
    const { simulateFailure } = await import('./operations/whatif.ts')
    const { whatifOptions } = await import('./whatif/options.ts')
    const input = { ...toOptionsWithTeamFile(whatifOptions, options), file: toValuesFiles(values) }
    const result = await simulateFailure(input, { secrets })
    // The kind `running` occurs only without a values file, so never here. Testing for it narrows the type.
    if (!result.ok || result.kind === 'running') return toRejection(result, secrets)
    return { ok: true, ...copyWithoutSecrets(result.report, secrets) }
  })

export const diagnose: typeof Api.diagnose = (text, { values, ...options } = {}) =>
  runLibraryCall(options, async (secrets) => {
    const { diagnoseOptions, runDiagnosis } = await import('./operations/diagnose.ts')
    const { toPublicDiagnosis } = await import('./diagnose/diagnosis-report.ts')
    const valuesFiles = values === undefined ? undefined : toValuesFiles(values)
    const input = {
      ...toOptionsWithTeamFile(diagnoseOptions, options),
      file: valuesFiles,
      text: toMemoryFile('text', text),
    }
    const report = await runDiagnosis(input, { secrets })
    return copyWithoutSecrets(toPublicDiagnosis(report), secrets)
  })

/**
 * Runs an operation, which collects the secrets of its inputs in `secrets`. A `UsageError` is rethrown as an
 * `Error` of one line, without those secrets.
 */
async function runLibraryCall<Result>(
  options: Api.WithCharts | undefined,
  operation: (secrets: KnownSecrets) => Promise<Result>,
): Promise<Result> {
  const secrets = new KnownSecrets()
  try {
    const { chartsOption } = await import('./options/common.ts')
    const { charts } = parseOptionsObject({ charts: chartsOption }, { charts: options?.charts })
    return await runWithCharts(charts, () => operation(secrets))
  } catch (error) {
    if (!(error instanceof UsageError)) throw error
    const [firstLine] = toLogSafeText(secrets.redactText(error.message)).split('\n')
    // oxlint-disable-next-line preserve-caught-error -- the cause may quote a secret
    throw new Error(firstLine)
  }
}

/**
 * Converts the options of a library call to those of the command. The library's option `team` has the content
 * of the team's file, and becomes the command's option `--config`. The options are validated at run time,
 * because JavaScript callers may pass anything.
 * @throws UsageError
 */
function toOptionsWithTeamFile<Table extends OptionTable>(
  table: Table,
  { team, ...options }: Api.WithTeam & object = {},
) {
  return {
    ...parseOptionsObject(table, options),
    config: team === undefined ? undefined : toMemoryFile('team', team),
  }
}

/** Builds the value of `--file`, which is a list because the command line can repeat that option. */
function toValuesFiles(values: Api.Values | undefined): readonly NamedText[] {
  return [toMemoryFile('values', values)]
}

function toMemoryFile(name: string, content: Api.Values = ''): NamedText {
  return createTextInput(name, typeof content === 'string' ? content : JSON.stringify(content))
}

/** The message of a rejection is what the command would have printed on standard error. */
function toRejection({ stderrLines }: WithStderrLines, secrets: KnownSecrets): Api.Rejected {
  const redactedMessage = secrets.redactText(stderrLines.join(''))
  return { ok: false, message: toLogSafeText(redactedMessage).trimEnd() }
}

function copyWithoutSecrets<Data>(data: Data, secrets: KnownSecrets): Data {
  return secrets.redactJson(copyJson(data) as Json) as Data
}

/**
 * Copies a result, without its undefined fields. Results share objects with the loaded charts, which callers
 * must not change.
 */
function copyJson<Data>(data: Data): Data {
  return JSON.parse(JSON.stringify(data)) as Data
}
