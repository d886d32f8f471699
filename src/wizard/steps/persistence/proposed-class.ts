import { type Config, isNewInstallation } from '../../../core/index.ts'
import { classPaths, keepDecidedValues, recordDecisions } from '../../actions/decisions.ts'
import { readLastKnownFacts } from '../start/known-facts.ts'
import { patchAndRegeneratePreset } from '../start/regenerate-preset.ts'

// The storage class of a starting point changes if, and only if, we would now propose another one.

/**
 * Lets the class follow a choice of nodes, such as a pool. A rename keeps it, even if an earlier release of
 * the wizard proposed it.
 */
export function adaptProposedClass(before: Config, after: Config): Config {
  const hasSameFacts = before.host === after.host && before.cluster.platform === after.cluster.platform
  if (!after.host || !hasSameFacts || after.start.presetId === null) return after
  const isRenamed =
    before.release.name !== after.release.name || before.release.namespace !== after.release.namespace
  if (isRenamed) return keepDecidedValues(recordDecisions(before, classPaths), after, classPaths)
  if (!isNewInstallation(after) || haveSameProposal(before, after)) return after
  return keepDecidedValues(after, patchAndRegeneratePreset(after))
}

function haveSameProposal(before: Config, after: Config): boolean {
  const [oldFacts, newFacts] = [readLastKnownFacts(before), readLastKnownFacts(after)]
  return (
    oldFacts.storageClass === newFacts.storageClass &&
    oldFacts.hasUsableDefaultStorageClass === newFacts.hasUsableDefaultStorageClass
  )
}
