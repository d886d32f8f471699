import { listSecrets } from '../../core/cluster/secrets/index.ts'
import { exposesSecret, createStepFile } from '../../repositories/index.ts'
import { type ChangeDetails, evaluateChange, planUpgrade } from '../plan/change.ts'
import { toPlanJson, type PlanJson } from '../plan/json.ts'
import { loadChange } from '../plan/load-change.ts'
import type { ChangeInput } from '../plan/options.ts'
import { type ReleaseReplacement, toReplacementJson, findReplacement } from '../plan/replacement.ts'
import { describeHeaderVersions } from '../plan/sides.ts'
import { UsageError } from '../usage-error.ts'
import { collectNotes, type OperationIo, type WithNotes } from './notes.ts'
import { stripVersionPrefix } from '../built-in-charts.ts'

// The work behind `plan --from FILE --to FILE`, shared by the command, the library and the MCP server.

export interface PlanOutcome {
  readonly ok: true
  /** What `plan --output json` prints, and the library returns. */
  readonly report: PlanJson
  /** False if the change causes damage or is rejected, if values are missing, or if its effect is unknown. */
  readonly isPossible: boolean
  /** For `formatPlan`. */
  readonly details: ChangeDetails | ReleaseReplacement
}

/** `ok` is false if a file cannot be read, or if the running chart rejects its values. The notes say why. */
export type PlanResult = (PlanOutcome | { readonly ok: false }) & WithNotes

/**
 * Finds out what a change does to one running virtual cluster, and the steps to apply it. @throws UsageError
 */
export const planChange = (input: ChangeInput, operationIo: OperationIo = {}): Promise<PlanResult> =>
  collectNotes(operationIo, async (io): Promise<PlanOutcome | { readonly ok: false }> => {
    const change = await loadChange(io, input)
    if (!change) return { ok: false }
    const replacement = findReplacement(change)
    if (replacement)
      return { ok: true, report: toReplacementJson(replacement), isPossible: false, details: replacement }
    const details = await evaluateChange(change)
    const report = toPlanJson(details)
    const isPossible = details.missing.length === 0 && !details.isRejected && !report.isUnknown
    return { ok: true, report, isPossible, details }
  })

type PlannedFile = { readonly ok: true; readonly text: string } | { readonly ok: false }

/**
 * Implements `plan --values VERSION`: returns the file to deploy for one version of an upgrade, with its
 * secrets. That is the user's running file with new values and a new version, so the release keeps its
 * identity. If that file cannot be edited, only the values are returned. @throws UsageError
 */
export const writeUpgradeFile = (
  input: ChangeInput,
  { version, isOnlyValues }: { readonly version: string; readonly isOnlyValues: boolean },
  operationIo: OperationIo = {},
): Promise<PlannedFile & WithNotes> =>
  collectNotes(operationIo, async (io): Promise<PlannedFile> => {
    const change = await loadChange(io, input)
    if (!change) return { ok: false }
    for (const note of describeHeaderVersions(change.versionsFromComments)) io.err(`${note}\n`)
    const { plan } = await planUpgrade(change)
    const states = [...plan.intermediateUpgrades.map(({ to }) => to), plan.to].map(
      ({ catalog, overrides }) => ({
        catalog,
        values: overrides,
      }),
    )
    // `0.36.1` becomes `0.36`.
    const minor = stripVersionPrefix(version).replace(/^(\d+\.\d+)\..*$/, '$1')
    const state = states.find(({ catalog }) => catalog.minor === minor)
    const availableMinors = states.map(({ catalog }) => catalog.minor).join(', ')
    if (!state)
      throw new UsageError(`${minor} is not a version of this upgrade; available: ${availableMinors}`)
    // Without a file and an installer, the result is a plain values file.
    const { file, installer } = isOnlyValues ? { file: null, installer: null } : change.runningSide
    const { text, kind, hasVersion } = await createStepFile(file, {
      release: change.config.release.name,
      ...state,
      wrapper: change.installer.wrapper,
    })
    // An installer's file gets committed, so it may only contain secrets that the `--from` or `--to` file
    // already has.
    const { newSideAsWritten: newSide } = change
    const existingTexts = [file, newSide.installer ? newSide.file : null].join('\n')
    const name = change.runningSide.sources[0]?.name ?? ''
    const isInstallerFile = installer !== null && kind === 'file'
    if (
      isInstallerFile &&
      exposesSecret({ name, before: existingTexts, after: text }, listSecrets(state.values))
    ) {
      io.err(
        `The new values have a secret that ${name} does not. Refer to a Secret instead, or print only the values with --only-values.\n`,
      )
      return { ok: false }
    }
    if (installer && kind === 'values')
      io.err('The values cannot be changed where they are in the file, so only the values are printed.\n')
    else if (installer && !hasVersion)
      io.err(
        `The chart version is not in this file. Change it to ${state.catalog.chartVersion} where it is.\n`,
      )
    return { ok: true, text }
  })
