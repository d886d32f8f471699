import { dispatchEdit } from '../state/dispatch.ts'
import { getWizardState } from '../state/store.ts'
import type { DerivedView } from '../../../core/index.ts'

/**
 * Records that the user has confirmed something. The confirmation is kept in the config, because the values
 * file has no place for it.
 */
export function addConfirmedCheck(id: string): void {
  dispatchEdit({ confirmedChecks: [...listOtherConfirmedIds(id), id] })
}

export function removeConfirmedCheck(id: string): void {
  dispatchEdit({ confirmedChecks: listOtherConfirmedIds(id) })
}

function listOtherConfirmedIds(excludedId: string): readonly string[] {
  return getWizardState().config.confirmedChecks.filter((id) => id !== excludedId)
}

/** Checks whether a requirement is open, and of a kind that pasted output may never settle. */
export function needsConfirmation(id: string, { hostCheckResults }: DerivedView): boolean {
  const check = hostCheckResults.find((result) => result.id === id)
  return check?.isMet === null && ['Software', 'WorkerNodes'].includes(check.requiredObject.kind)
}

/** Not a check: marks a copy of a running cluster's values, in a list that outlasts edits and reloads. */
export const secondClusterMarker = 'second-cluster'
