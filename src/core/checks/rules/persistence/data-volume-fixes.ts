import { t } from '../../../../i18n/index.ts'
import { isStoreInsideControlPlane } from '../../../cluster/topology/data-location.ts'
import { valuePaths } from '../../../cluster/topology/paths.ts'
import type { JsonObject } from '../../../text/json.ts'
import { buildSingleReplicaEdits, editValue, fix, isInstalled } from '../../engine/fixes.ts'
import type { Fix, RuleContext } from '../../engine/rule.ts'

// The fixes for a `dataVolume` that several pods would mount.

export const switchToChartClaimEdits = [
  editValue.unset(valuePaths.dataVolume),
  editValue.set(valuePaths.volumeClaimEnabled, 'auto'),
]

export function buildVolumeRemovalFix(): Fix {
  return fix.toConfirm(t`Use the chart’s volume instead`, ...switchToChartClaimEdits)
}

export function buildSingleReplicaFix(values: JsonObject): Fix {
  return fix.toConfirm(t`Keep the volume, and use 1 replica`, ...buildSingleReplicaEdits(values))
}

/**
 * A store outside the control plane writes nothing to the user's volume, so one replica alone would gain
 * nothing. Returns null if the data is already on the volume, or if a running cluster would lose its data.
 */
export function buildSqliteOnVolumeFix(context: RuleContext): Fix | null {
  const { topology, values } = context
  if (isInstalled(context) || isStoreInsideControlPlane(topology.store)) return null
  return fix.toConfirm(
    t`Use SQLite on this volume, with 1 replica`,
    editValue.unset(valuePaths.backingStore),
    // With SQLite, the chart would otherwise claim a new volume. Size and class no longer have an effect.
    editValue.set(valuePaths.volumeClaim, { enabled: false }),
    ...buildSingleReplicaEdits(values),
  )
}
