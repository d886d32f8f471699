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

/** A question that consists of one entry. */
export const rowWith = (entry: StepEntry): FieldSet => ({ title: entry.title, entries: [entry] })

/** Only workloads on the nodes of a host cluster are synced. */
export const isSyncing: ConfigTest = (config, { effective }) =>
  deploymentModeOf(config) === null && get(effective, ['privateNodes', 'enabled']) !== true
