import { get, deploymentModeOf } from '../../core/index.ts'
import type { ConfigTest, FieldEntry, FieldSet, StepEntry } from './step.ts'

/** A field that needs no format, options or suggestions. */
export const field = (
  path: string,
  title: string,
  help: string,
  example?: string,
  when?: ConfigTest,
): FieldEntry => ({
  path,
  title,
  help,
  ...(example !== undefined && { example }),
  ...(when && { when }),
})

/** A row of the form with a single field or question. */
export const rowWith = (entry: StepEntry): FieldSet => ({ title: entry.title, entries: [entry] })

/** Whether workloads are synced to a host cluster. False for private nodes, Standalone and Docker. */
export const isSyncing: ConfigTest = (config, { effective }) =>
  deploymentModeOf(config) === null && get(effective, ['privateNodes', 'enabled']) !== true
