import { resolveDeploymentMode, hasPrivateNodes } from '../../core/index.ts'
import type { ConfigCondition, FormRow, StepEntry } from './step.ts'

// Shorthands for declaring the fields and rows of a wizard step, and a condition that many of those rows
// share.

/** Builds a row of the form that contains a single field or question. */
export const toRow = (entry: StepEntry): FormRow => ({ title: entry.title, entries: [entry] })

/**
 * Holds if workloads are synced to a host cluster. That is not the case for private nodes, Standalone and
 * Docker.
 */
export const syncsWorkloadsToHost: ConfigCondition = (config, { effectiveValues }) => {
  const hasHostCluster = resolveDeploymentMode(config) === null
  return hasHostCluster && !hasPrivateNodes(effectiveValues)
}
