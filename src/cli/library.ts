import type { Json } from '../core/index.ts'
import type * as Api from './api.d.ts'
import type { WithNotes } from './operations/notes.ts'
import { createTextInput } from './operations/text-input.ts'
import { checkOptions } from './options/parse.ts'
import type { OptionTable } from './options/table.ts'
import { toLogSafeText } from './safe-text.ts'
import { KnownSecrets } from './secrets/known-secrets.ts'
import { UsageError } from './usage-error.ts'
import type { NamedText } from './read-input.ts'

/**
 * The public functions of the npm package. Each loads the operation behind its CLI command on first use, and
 * calls it with texts and without file access. `api.d.ts` declares them, and is published unchanged.
 */

const toTextInput = (name: string, values: Api.Values = ''): NamedText =>
  createTextInput(name, typeof values === 'string' ? values : JSON.stringify(values))

/** Validates the options at run time, because JavaScript callers may pass anything. @throws UsageError */
const readOptions = <Table extends OptionTable>(
  table: Table,
  { team, ...options }: Api.WithTeam & object = {},
) => ({
  ...checkOptions(table, options),
  config: team === undefined ? undefined : toTextInput('team', team),
})

/**
 * Runs `call` with a collector for the secrets in its inputs. Rethrows a `UsageError` as a one-line `Error`
 * with those redacted.
 */
async function withSecrets<Result>(call: (secrets: KnownSecrets) => Promise<Result>): Promise<Result> {
  const secrets = new KnownSecrets()
  try {
    return await call(secrets)
  } catch (error) {
    if (!(error instanceof UsageError)) throw error
    // oxlint-disable-next-line preserve-caught-error -- the cause may quote a secret
    throw new Error(toLogSafeText(secrets.hide(error.message)).split('\n')[0])
  }
}

/**
 * Copies a result, without its undefined fields. Results share objects with the loaded charts, which callers
 * must not change.
 */
const copyJson = <Data>(data: Data): Data => JSON.parse(JSON.stringify(data)) as Data

const redactResult = <Data>(data: Data, secrets: KnownSecrets): Data =>
  secrets.hideInJson(copyJson(data) as Json) as Data

const toRejection = ({ notes }: WithNotes, secrets: KnownSecrets): Api.Rejected => ({
  ok: false,
  message: toLogSafeText(secrets.hide(notes.join(''))).trimEnd(),
})

export const render: typeof Api.render = (values, options) =>
  withSecrets(async (secrets) => {
    const { renderObjects, explainedRenderOptions } = await import('./operations/render.ts')
    const input = {
      ...checkOptions(explainedRenderOptions, options ?? {}),
      file: [toTextInput('values', values)],
    }
    const result = await renderObjects(input, { secrets })
    return result.ok ? { ok: true, ...copyJson(result.output) } : toRejection(result, secrets)
  })

export const lint: typeof Api.lint = (values, options) =>
  withSecrets(async (secrets) => {
    const { formatLintJson, runLint } = await import('./operations/lint.ts')
    const { lintOptions } = await import('./lint/options.ts')
    const input = { ...readOptions(lintOptions, options), file: [toTextInput('values', values)] }
    return copyJson(formatLintJson(await runLint(input, { secrets })))
  })

export const plan: typeof Api.plan = (from, to, options) =>
  withSecrets(async (secrets) => {
    const { planChange } = await import('./operations/plan.ts')
    const { planOptions } = await import('./plan/options.ts')
    const { rejectChartPath } = await import('./charts.ts')
    rejectChartPath(options?.chart)
    const sides = { from: [toTextInput('from', from)], to: [toTextInput('to', to)] }
    const result = await planChange({ ...readOptions(planOptions, options), ...sides }, { secrets })
    return result.ok ? { ok: true, ...redactResult(result.report, secrets) } : toRejection(result, secrets)
  })

export const whatif: typeof Api.whatif = (values, options) =>
  withSecrets(async (secrets) => {
    const { simulateFailure } = await import('./operations/whatif.ts')
    const { whatifOptions } = await import('./whatif/options.ts')
    const input = { ...readOptions(whatifOptions, options), file: [toTextInput('values', values)] }
    const result = await simulateFailure(input, { secrets })
    // `running` cannot occur here: it is returned only if no values are given.
    if (!result.ok || result.kind === 'running') return toRejection(result, secrets)
    return { ok: true, ...redactResult(result.report, secrets) }
  })

export const diagnose: typeof Api.diagnose = (text, { values, ...options } = {}) =>
  withSecrets(async (secrets) => {
    const { diagnoseOptions, runDiagnosis } = await import('./operations/diagnose.ts')
    const { formatDiagnosisJson } = await import('./diagnosis-report.ts')
    const file = values === undefined ? undefined : [toTextInput('values', values)]
    const input = { ...readOptions(diagnoseOptions, options), file, text: toTextInput('text', text) }
    return redactResult(formatDiagnosisJson(await runDiagnosis(input, { secrets })), secrets)
  })
