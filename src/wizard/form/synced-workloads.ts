import { resolveDeploymentMode } from '../../core/index.ts'
import { allOf, always, getDottedValue } from './conditions.ts'
import { syncsWorkloadsToHost } from './field.ts'
import type { ConfigCondition, FormRow, StepEntry } from './step.ts'

// With private nodes, the form hides the controls for synced workloads. The chart still reads their values,
// for example to grant permissions, so a control stays until the user has taken its values out of the file.

export const whenSyncedOrSet =
  (paths: readonly string[]): ConfigCondition =>
  (config, view) =>
    syncsWorkloadsToHost(config, view) ||
    (resolveDeploymentMode(config) === null &&
      paths.some((path) => getDottedValue(view.minimalOverrides, path) !== undefined))

export function limitEntryToSyncedWorkloads(entry: StepEntry): StepEntry {
  const paths = 'path' in entry ? [entry.path] : entry.paths
  return { ...entry, when: allOf(whenSyncedOrSet(paths), entry.when ?? always) }
}

export function limitToSyncedWorkloads(row: FormRow): FormRow {
  return {
    ...row,
    entries: row.entries.map(limitEntryToSyncedWorkloads),
    ...(row.followUpEntries && { followUpEntries: row.followUpEntries.map(limitEntryToSyncedWorkloads) }),
  }
}
