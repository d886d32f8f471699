import type { CallToolResult } from '@modelcontextprotocol/sdk/types.js'
import { assertNotChartPath } from '../input/charts.ts'
import { formatDiagnosis } from '../diagnose/diagnosis-text.ts'
import { lintOptions } from '../lint/options.ts'
import { runDiagnosis } from '../operations/diagnose.ts'
import { explainTopic } from '../operations/explain.ts'
import { formatLintText, runLint } from '../operations/lint.ts'
import { planChange } from '../operations/plan.ts'
import { renderObjects, renderOptions } from '../operations/render.ts'
import { createTextInput } from '../operations/text-input.ts'
import { simulateFailure } from '../operations/whatif.ts'
import { parseOptionsObject } from '../options/parse.ts'
import { planOptions } from '../plan/options.ts'
import { formatPlan } from '../plan/report.ts'
import { KnownSecrets } from '../secrets/known-secrets.ts'
import { getErrorMessage } from '../usage-error.ts'
import { whatifOptions } from '../whatif/options.ts'
import { formatWhatif } from '../whatif/report.ts'
import { initOptions } from '../init/options.ts'
import { runInit } from '../operations/init.ts'

// The tools of the MCP server. They get no access to files, so they read only the texts of the request. A
// request may have more fields than its type lists: these are the options of the CLI command that has the
// name of the tool, such as `lint`.

interface ToolAnswer {
  /** A file to save. It becomes an item of its own, unchanged and with its secrets. */
  readonly file?: string
  /** It is empty if the values are rejected. The reasons are then in `stderrLines`. */
  readonly text: string
  /** What the command would print on standard error. It is appended to the text. */
  readonly stderrLines: readonly string[]
  /** The text shows rendered objects or their names as they get installed, so it is not redacted. */
  readonly shouldKeepSecrets?: true
  /** The request was wrong. */
  readonly isError?: true
}

interface ValuesRequest {
  readonly values: string
}

interface RenderRequest extends ValuesRequest {
  /** The ID of the object to show, such as `StatefulSet/my-vcluster`. */
  readonly object?: string | undefined
}

interface PlanRequest {
  readonly from: string
  readonly to: string
}

interface DiagnoseRequest {
  readonly text: string
  readonly values?: string | undefined
}

interface ExplainRequest {
  readonly rule?: string | undefined
  readonly query?: string | undefined
  /** A chart version, such as `0.38`. An empty text counts as no version. */
  readonly chart?: string | undefined
}

export const initTool = ({ startingPoint, ...options }: { readonly startingPoint?: string | undefined }) =>
  runTool(async (secrets) => {
    const input = { ...parseOptionsObject(initOptions, options), startingPoint }
    const { values, stderrLines } = await runInit(input, { secrets })
    return { file: values, text: '', stderrLines }
  })

export const lintTool = ({ values, ...options }: ValuesRequest) =>
  runTool(async (secrets) => {
    const input = { ...parseOptionsObject(lintOptions, options), file: toValuesFiles(values) }
    const result = await runLint(input, { secrets })
    return { text: formatLintText(result, { verbose: true }), stderrLines: result.stderrLines }
  })

/** Lists the objects or shows one of them, because all together are too long for an answer. */
export const renderTool = ({ values, object: objectId, ...options }: RenderRequest) =>
  runTool(async (secrets) => {
    const input = { ...parseOptionsObject(renderOptions, options), file: toValuesFiles(values) }
    const result = await renderObjects(input, { secrets })
    const stderrLines = result.stderrLines
    if (!result.ok) return { text: '', stderrLines }

    const objects = result.output.docs.flatMap((manifest) => (manifest.object ? [manifest.object] : []))
    const idList = `${objects.map(formatObjectId).join('\n')}\n\n`
    if (objectId === undefined) return { text: idList, stderrLines, shouldKeepSecrets: true }
    const requestedObject = objects.find((object) => formatObjectId(object) === objectId)
    if (!requestedObject)
      return { text: `There is no ${objectId}. The objects are:\n${idList}`, stderrLines, isError: true }
    return { text: `${JSON.stringify(requestedObject, null, 2)}\n\n`, stderrLines, shouldKeepSecrets: true }
  })

export const planTool = ({ from, to, ...options }: PlanRequest) =>
  runTool(async (secrets) => {
    const oldAndNewValues = { from: [createTextInput('from', from)], to: [createTextInput('to', to)] }
    const input = { ...parseOptionsObject(planOptions, options), ...oldAndNewValues }
    // The option `chart` must be a version. The other tools check that when they load the chart.
    assertNotChartPath(input.chart)
    const result = await planChange(input, { secrets })
    return { text: result.ok ? formatPlan(result) : '', stderrLines: result.stderrLines }
  })

export const whatifTool = ({ values, ...options }: ValuesRequest) =>
  runTool(async (secrets) => {
    const input = { ...parseOptionsObject(whatifOptions, options), file: toValuesFiles(values) }
    const result = await simulateFailure(input, { secrets })
    return { text: result.ok ? formatWhatif(result) : '', stderrLines: result.stderrLines }
  })

export const diagnoseTool = ({ text, values }: DiagnoseRequest) =>
  runTool(async (secrets) => {
    const valuesFiles = values === undefined ? undefined : toValuesFiles(values)
    const result = await runDiagnosis({ text: createTextInput('text', text), file: valuesFiles }, { secrets })
    return { text: formatDiagnosis(result), stderrLines: result.stderrLines }
  })

export const explainTool = ({ rule, query, chart }: ExplainRequest) =>
  runTool(async () => {
    const words = [rule, query].filter((text) => text !== undefined)
    return { text: await explainTopic(words, chart === '' ? undefined : chart), stderrLines: [] }
  })

/**
 * Runs a tool, and returns its answer or its error. The tool adds the secrets of its inputs to `secrets`, and
 * they are redacted from the result.
 */
async function runTool(tool: (secrets: KnownSecrets) => Promise<ToolAnswer>): Promise<CallToolResult> {
  const secrets = new KnownSecrets()
  try {
    const answer = await tool(secrets)
    const mainText = answer.shouldKeepSecrets ? answer.text : secrets.redactText(answer.text)
    const stderrText = secrets.redactText(answer.stderrLines.join(''))
    const text = (mainText + stderrText).trim()
    const items = answer.file === undefined ? [text] : [answer.file, text].filter(Boolean)
    return { content: items.map((item) => ({ type: 'text', text: item })), isError: answer.isError ?? false }
  } catch (error) {
    const text = secrets.redactText(getErrorMessage(error))
    return { content: [{ type: 'text', text }], isError: true }
  }
}

function toValuesFiles(text: string) {
  return [createTextInput('values', text)]
}

function formatObjectId(kubernetesObject: object): string {
  const { kind, metadata } = kubernetesObject as { kind?: string; metadata?: { name?: string } }
  return `${kind ?? ''}/${metadata?.name ?? ''}`
}
