import { derive } from '../../core/derive.ts'
import {
  formatPath,
  notSureAnswersToAllQuestions,
  type Config,
  type DerivedView,
  findClusterComponentsInView,
  readClusterDataVolumes,
  describeClassToCreate,
  offersClassManifest,
} from '../../core/index.ts'
import type { NewValues } from '../api.d.ts'
import { createCliDeriveOptions } from '../command.ts'
import { fillForm } from '../init/fill-form.ts'
import type { InitInput } from '../init/options.ts'
import { listOutdatedListRemarks, warnIfVersionUnverified } from '../input/built-in-charts.ts'
import { toPrintableLine } from '../safe-text.ts'
import { collectStderrLines, type OperationIo, type WithStderrLines } from './stderr-lines.ts'

/**
 * The work behind `init`, shared by the command, the library and the MCP server.
 * @throws UsageError
 */
export function runInit(input: InitInput, callerIo: OperationIo): Promise<NewValues & WithStderrLines> {
  return collectStderrLines(callerIo, async (io) => {
    const { config, chart, notes } = await fillForm(input, io)
    io.secrets?.addInput(config.overrides)
    await warnIfVersionUnverified(io, input.chart)
    const view = derive({ ...config, confirmedChecks: notSureAnswersToAllQuestions }, chart, {
      ...createCliDeriveOptions(),
      mayBeRunning: false,
    })
    // The need for a licence is only a note here, but the cluster does not start without one.
    const findings = view.findings
      .filter(({ severity, missingFact }) => severity !== 'info' || missingFact === 'licence')
      .map(({ rule, severity, title, message, paths: [path = []] }) => ({
        rule,
        severity,
        title,
        message,
        path,
      }))
    const valuesToFill = view.valuesToFill.map(({ path, help }) => ({ path, help }))
    const lines = [
      ...listOutdatedListRemarks().map((sentence) => `version: ${sentence}`),
      ...describeAssumptions(config, view, input),
      // A finding reports a class that is known to be missing.
      ...view.hostCheckResults
        .filter((check) => check.isMet === null && offersClassManifest(check))
        .map((check) => `storage class: ${describeClassToCreate(check)}`),
      ...notes.map((note) => `size: ${note}`),
      ...findings
        .filter(({ rule }) => rule !== 'value-to-fill-in')
        .map(({ severity, title, message, rule }) => `${severity}: ${title}. ${message} [${rule}]`),
      ...valuesToFill.map(({ path, help }) => `to fill in: ${formatPath(path)}: ${help}`),
    ]
    for (const line of lines) io.err(`${toPrintableLine(line)}\n`)
    return {
      ok: findings.every(({ severity }) => severity !== 'error'),
      values: view.valuesYaml,
      findings,
      valuesToFill,
    }
  })
}

/** Says what the values assume because `--cluster` did not show it. */
function describeAssumptions(
  { host, chart }: Config,
  view: DerivedView,
  input: InitInput,
): readonly string[] {
  if (!host) return []
  const lines: string[] = []
  const { location, storageClass } = readClusterDataVolumes(findClusterComponentsInView(chart, view))
  if (!host.storageClasses && location.kind === 'claims') {
    const className = storageClass === '' ? 'a default storage class' : `the storage class ${storageClass}`
    const advice = input.storageClass === undefined ? ' Choose another with --storage-class.' : ''
    lines.push(`assumed: ${className} exists, because the storage classes were not read.${advice}`)
  }
  if (!host.nodes)
    lines.push('assumed: there are enough nodes for the replicas, because the nodes were not read.')
  return lines
}
