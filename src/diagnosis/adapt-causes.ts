import { isPostgresUrl, withoutPostgresPassword } from '../core/cluster/topology/data-source.ts'
import { controlPlaneEnvPath } from '../core/cluster/topology/env-variables.ts'
import { valuePaths } from '../core/cluster/topology/paths.ts'
import { readPostgresSecret } from '../core/cluster/topology/postgres-login.ts'
import { describePlaceholders } from '../core/text/shell/placeholder-note.ts'
import { getAtPath, read, splitDottedPath } from '../core/text/values/tree.ts'
import { t } from '../i18n/index.ts'
import type { ValuesFileFacts } from './causes/file-facts.ts'
import type { ProblemDetails } from './causes/problem-details.ts'
import { keepIfValidWord } from './commands/command-words.ts'
import type { SelectedCauses } from './select-causes.ts'
import { restartControlPlaneCommand } from './symptoms/commands.ts'
import { defaultLimitCause } from './symptoms/host/invalid-objects.ts'
import type { Cause } from './symptoms/symptom.ts'

// Adapts the selected causes to facts of the values file that the conditions of a table cannot express.

export function adaptCausesToValues(
  causes: SelectedCauses,
  { problem, searchText }: ProblemDetails,
  fileFacts: ValuesFileFacts,
): SelectedCauses {
  if (problem.symptom.id === 'database-login') return namePasswordSecret(causes, fileFacts)
  const indexInTable = problem.symptom.causes?.indexOf(defaultLimitCause) ?? -1
  if (indexInTable < 0) return causes
  const isRestoreUnfinished = searchText.includes('restore has not finished')
  if (!isRestoreUnfinished && !isLimitUnset(fileFacts)) return causes
  const cause = isRestoreUnfinished ? buildLimitCauseWithoutUpgrade() : defaultLimitCause
  const hasSupportingEvidence = problem.subject.role !== 'unknown'
  const mainCause = { cause, indexInTable, hasSupportingEvidence, isGuess: false }
  return { mainCause, otherCauses: [], guessedCause: null, isCauseUnknown: false }
}

/** Applying the values would start the control plane on incomplete data. */
const buildLimitCauseWithoutUpgrade = (): Cause => ({
  ...defaultLimitCause,
  warningText: t`If a restore has stopped the control plane, do not start it: its data may be incomplete.`,
  steps: [
    { text: t`Have the default raised in the LimitRange itself. Do not upgrade the release.` },
    { text: t`Run the restore again, from a current runbook.` },
  ],
})

/** A password in the URL overrides the one from the Secret, so the user must not put one there. */
function namePasswordSecret(causes: SelectedCauses, { values }: ValuesFileFacts): SelectedCauses {
  const url = read.string(values, valuePaths.externalDataSource)
  const secret = readPostgresSecret(getAtPath(values ?? {}, controlPlaneEnvPath))
  if (!secret || !isPostgresUrl(url) || withoutPostgresPassword(url) !== url) return causes
  const name = keepIfValidWord('name', secret.name) ?? 'SECRET'
  const key = keepIfValidWord('key', secret.key) ?? 'KEY'
  const steps = [
    {
      text: t`PGPASSWORD comes from the Secret ${name}. Compare its length with that of the password: without single quotes, a shell cuts a password at $, & or a space.`,
      commands: [`kubectl describe secret/${name} --namespace=$NS`],
    },
    {
      text: `${t`Correct the password in the Secret, without percent-encoding. Do not add it to dataSource.`} ${describePlaceholders(['PASSWORD'])} ${t`Put a backslash before each double quote and backslash.`}`,
      // A patch keeps the other keys of the Secret, and there is no moment without it.
      commands: [`kubectl patch secret/${name} --patch={"stringData":{"${key}":"PASSWORD"}} --namespace=$NS`],
    },
    { text: t`Restart the control plane.`, commands: [restartControlPlaneCommand] },
  ]
  return { ...causes, mainCause: { ...causes.mainCause, cause: { ...causes.mainCause.cause, steps } } }
}

/** A LimitRange changes only pods, so this does not match the error of a StatefulSet or Deployment. */
const podOverLimitPattern = /\bPod \\?"[^"]+" is invalid.*? equal to (?<resource>[\w-]+) limit/

/** Checks whether the rejected pod has a limit that neither the values nor the chart set. */
function isLimitUnset(fileFacts: ValuesFileFacts): boolean {
  const { effectiveValues, errorLine, findPathInFaultyComponent } = fileFacts
  const resource = podOverLimitPattern.exec(errorLine)?.groups?.['resource']
  const path = findPathInFaultyComponent('controlPlane.statefulSet.resources')
  if (!effectiveValues || !resource || !path) return false
  return read.scalarAsString(effectiveValues, [...splitDottedPath(path), 'limits', resource]) === ''
}
