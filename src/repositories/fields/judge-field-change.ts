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
// HelmRelease. The role of the field decides:
// - `host` selects the host cluster.
// - `origin` leads to the files and the chart.
// - `version` is the chart version.
// - `policy` decides about removals and rollbacks.
// - `unchecked` is a field that we do not understand.
//
// The two "sides" are the repository before and after the change. On each side, the installer consists of
// several objects, such as a HelmRelease and its HelmRepository. An object has the same `pairingKey` on both
// sides.
//
// A field has a list of occurrences on each side. The list is empty if the field is not set. It has several
// entries if the field is set in several items of a YAML list.

/** Returns the consequence of a changed field, or null if the change needs no mention. */
export function judgeFieldChange(
  pair: InstallerFieldPair,
  { before, after }: InstallerComparison,
): Verdict | null {
  const roles = new Set([...pair.oldOccurrences, ...pair.newOccurrences].map(({ role }) => role))
  if (roles.has('unchecked'))
    return createUnknownVerdict(t`This field is not checked, so the effect is unknown.`)

  const bothInstallers = [before.definition, after.definition]
  // The field may name another object, as `sourceRef` names a HelmRepository. If both sides have that object,
  // its content is compared elsewhere, and its name does not matter.
  if (bothInstallers.every((installer) => hasObjectNamedByField(installer, pair.field))) return null

  const isContainingObjectOnBothSides = bothInstallers.every(({ objects }) =>
    objects.some(({ pairingKey }) => pairingKey === pair.field.object.pairingKey),
  )
  if (roles.has('host')) {
    return isContainingObjectOnBothSides
      ? createEffectVerdict('host-changed')
      : createUnknownVerdict(t`This may select another host cluster.`)
  }
  // The field was added or removed together with its object. Another check reports such objects.
  if (!isContainingObjectOnBothSides) return null

  const { tool } = after.definition
  if (roles.has('origin')) return judgeOriginChange(pair, tool)
  if (roles.has('version')) return judgeVersionChange(after)
  return judgePolicyChange(pair, tool)
}

function hasObjectNamedByField({ objects }: InstallerDefinition, field: InstallerField): boolean {
  // `referringField` is the field that names an object. Its `key` is the pairing key of the object that
  // contains the field, and its `field` is the dotted path.
  return objects.some(
    ({ referringField }) =>
      referringField?.key === field.object.pairingKey && referringField.field === field.dottedPath,
  )
}

function judgeOriginChange(
  { oldOccurrences, newOccurrences }: InstallerFieldPair,
  tool: InstallerDefinition['tool'],
): Verdict | null {
  // The upgrade to chart 0.20 renames `vcluster-k8s` to `vcluster`. Only Flux has a problem with that, and
  // another check reports it.
  if (isChartRenamed(readFirstText(oldOccurrences), readFirstText(newOccurrences))) return null
  return createUnknownVerdict(
    t`This can change what ${tool} installs, or where. That is not checked, so the effect is unknown.`,
  )
}

function readFirstText(occurrences: readonly InstallerField[]): string {
  const firstValue = occurrences[0]?.value
  return firstValue?.kind === 'scalar' ? String(firstValue.value) : ''
}

/** Returns a verdict only if the version was removed. Other changes of the version are compared elsewhere. */
function judgeVersionChange({ version, definition }: InstallerComparison['after']): Verdict | null {
  const allowsAnyVersion = version === null || version === '*'
  // An explicit `version: "*"` also allows any version, but is a change and not a removal.
  const isVersionRemoved =
    allowsAnyVersion && !listInstallerFields(definition).some(({ role }) => role === 'version')
  if (!isVersionRemoved) return null
  return createUnknownVerdict(t`Without a version, ${definition.tool} may install any later one.`)
}

function judgePolicyChange(
  { field, newOccurrences }: InstallerFieldPair,
  tool: InstallerDefinition['tool'],
): Verdict {
  if (tool === 'Helmfile' && field.dottedPath === 'installed') {
    // `installed: true` is the default, and does not count as an occurrence. So a new occurrence is always
    // `installed: false`.
    const isNowFalse = newOccurrences.length > 0
    return isNowFalse
      ? createEffectVerdict('release-uninstalled')
      : createHarmlessVerdict(t`Helmfile installs the release.`)
  }
  return createHarmlessVerdict(t`This decides how ${tool} handles later upgrades or a removal.`)
}
