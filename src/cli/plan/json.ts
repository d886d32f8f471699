import type { ChangeEffect } from '../../core/cluster/changes/index.ts'
import type { SupportStatus } from '../../core/index.ts'
import type { PlanStep } from '../../core/operate/plan/plan.ts'
import { addInstallerEffects, type InstallerReport } from '../../repositories/index.ts'
import type * as Api from '../api.d.ts'
import type { ChangeDetails } from './change.ts'

// The JSON output of `plan`. Its field names are published, so they must not change.

/** The type that the library publishes, plus the fields that only the command line prints. */
export interface PlanJson extends Omit<Api.Plan, 'ok'> {
  readonly name: string
  readonly support: SupportStatus | null
  readonly hangsOnHost: boolean
  readonly plan: readonly (Api.Plan['plan'][number] & Required<Pick<PlanStep, 'edits'>>)[]
}

/** Keeps the fields of an effect that the JSON has. */
export const toEffectJson = ({ name, severity, remedySteps }: ChangeEffect): Api.Plan['effects'][number] => ({
  effect: name,
  severity,
  steps: remedySteps,
})

/** Converts the comparison of the installers: the fields that changed, and those that are not checked. */
export const formatInstallerJson = ({
  changes,
  uncheckedFields,
}: InstallerReport): Pick<Api.Plan, 'installerChanges' | 'notChecked'> => ({
  installerChanges: changes.map(({ explanation, effect, ...change }) => ({
    ...change,
    effect: effect?.name ?? null,
    says: explanation,
  })),
  notChecked: uncheckedFields.map(({ explanation: _explanation, ...field }) => field),
})

export function toPlanJson(change: ChangeDetails): PlanJson {
  const {
    name,
    from,
    to,
    effects,
    rows,
    plan,
    newChartSupport,
    missing,
    assumed,
    warnings,
    versionsFromComments,
    installer,
  } = change
  return {
    name,
    from: from.catalog.chartVersion,
    to: to.catalog.chartVersion,
    ...(Object.keys(versionsFromComments).length > 0 && { headerVersions: versionsFromComments }),
    support: newChartSupport,
    missing,
    assumed,
    identity: [],
    warnings,
    isUnknown: installer.changes.some(({ isUnknown }) => isUnknown),
    ...formatInstallerJson(installer),
    effects: addInstallerEffects(effects, installer).map(toEffectJson),
    changes: rows.map((row) => ({
      group: row.group,
      path: row.path,
      before: row.before,
      after: row.after,
      // A row has the explanation of its worst effect, which may be empty, and those of `more` effects.
      says: [row.explanation, ...row.furtherExplanations].filter((words) => words !== ''),
    })),
    hangsOnHost: plan.dependsOnHostVersion,
    conditions: plan.newHostChecks.map(({ id, requiredObject, title, command }) => ({
      id,
      needs: requiredObject,
      title,
      command,
    })),
    plan: plan.steps.map(({ id, title, blocks, edits = [], isOptional }) => ({
      id,
      title,
      ...(isOptional && { optional: true }),
      commands: blocks.flatMap((block) => (block.kind === 'command' ? [block.text] : [])),
      edits,
    })),
  }
}
