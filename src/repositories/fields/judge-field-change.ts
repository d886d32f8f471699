import { t } from '../../i18n/index.ts'
import { isChartRenamed } from './evaluate-flux.ts'
import type { InstallerFieldPair } from './field-pairs.ts'
import type { InstallerComparison } from './installer-comparison.ts'
import { type InstallerDefinition, type InstallerField, listInstallerFields } from './installer-object.ts'
import {
  createEffectVerdict,
  createHarmlessVerdict,
  createUnknownVerdict,
  type Verdict,
} from './installer-report.ts'

// Decides what it means for a release when one field of its installer changes, such as a field of a Flux
// HelmRelease. The role of the field decides: `host` selects the host cluster, `origin` leads to the files
// and the chart, `version` is the chart version, `policy` decides about removals and rollbacks, and
// `unchecked` is a field that we do not understand.
//
// An installer consists of several objects, such as a HelmRelease and its HelmRepository. The two "sides" are
// the repository before and after the change, and an object has the same `pairingKey` on both sides.

/** Returns the consequence of a changed field, or null if the change needs no mention. */
export function judgeFieldChange(
  pair: InstallerFieldPair,
  { before, after }: InstallerComparison,
): Verdict | null {
  const roles = new Set([...pair.oldOccurrences, ...pair.newOccurrences].map(({ role }) => role))
  if (roles.has('unchecked'))
    return createUnknownVerdict(t`This field is not checked, so the effect is unknown.`)

  const bothInstallers = [before.definition, after.definition]
  // If both sides have the object that the field refers to, that object is compared instead of its name.
  if (bothInstallers.every((installer) => hasReferencedObject(installer, pair.field))) return null

  const isObjectOnBothSides = bothInstallers.every((installer) =>
    hasObjectContainingField(installer, pair.field),
  )
  if (roles.has('host')) {
    return isObjectOnBothSides
      ? createEffectVerdict('host-changed')
      : createUnknownVerdict(t`This may select another host cluster.`)
  }
  // An object that only one side has cannot be compared. `reportLostOwnersAndSources` reports the objects
  // that matter.
  if (!isObjectOnBothSides) return null

  const { tool } = after.definition
  if (roles.has('origin')) return judgeOriginChange(pair, tool)
  if (roles.has('version')) return judgeVersionChange(after)
  return judgePolicyChange(pair, tool)
}

/**
 * Checks whether the installer has the object that a field names, such as the HelmRepository in a
 * `sourceRef`.
 */
function hasReferencedObject({ objects }: InstallerDefinition, field: InstallerField): boolean {
  return objects.some(({ referringField }) => {
    if (!referringField) return false
    const { key: referringObjectKey, field: referringFieldPath } = referringField
    return referringObjectKey === field.object.pairingKey && referringFieldPath === field.dottedPath
  })
}

/** Checks whether the installer has the object that contains a field. */
function hasObjectContainingField({ objects }: InstallerDefinition, field: InstallerField): boolean {
  return objects.some(({ pairingKey }) => pairingKey === field.object.pairingKey)
}

function judgeOriginChange(
  { oldOccurrences, newOccurrences }: InstallerFieldPair,
  tool: InstallerDefinition['tool'],
): Verdict | null {
  // The upgrade to chart 0.20 renames `vcluster-k8s` to `vcluster`. Only Flux has a problem with that, which
  // `reportDangerousFluxFields` reports.
  if (isChartRenamed(readFirstText(oldOccurrences), readFirstText(newOccurrences))) return null
  return createUnknownVerdict(
    t`This can change what ${tool} installs, or where. That is not checked, so the effect is unknown.`,
  )
}

function readFirstText(occurrences: readonly InstallerField[]): string {
  const firstValue = occurrences[0]?.value
  return firstValue?.kind === 'scalar' ? String(firstValue.value) : ''
}

/** Chart versions are compared separately, so only the removal of the version gets a verdict. */
function judgeVersionChange({ version, definition }: InstallerComparison['after']): Verdict | null {
  const allowsAnyVersion = version === null || version === '*'
  if (!allowsAnyVersion) return null
  // If the field still exists, as with `version: "*"`, the version was changed and not removed.
  const hasVersionField = listInstallerFields(definition).some(({ role }) => role === 'version')
  if (hasVersionField) return null
  return createUnknownVerdict(t`Without a version, ${definition.tool} may install any later one.`)
}

function judgePolicyChange(
  { field, newOccurrences }: InstallerFieldPair,
  tool: InstallerDefinition['tool'],
): Verdict {
  if (tool === 'Helmfile' && field.dottedPath === 'installed') {
    // A field with a harmless value, such as `installed: true`, is not recorded. So if the field occurs after
    // the change, its value is false.
    const isNowFalse = newOccurrences.length > 0
    return isNowFalse
      ? createEffectVerdict('release-uninstalled')
      : createHarmlessVerdict(t`Helmfile installs the release.`)
  }
  return createHarmlessVerdict(t`This decides how ${tool} handles later upgrades or a removal.`)
}
