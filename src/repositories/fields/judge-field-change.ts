import { t } from '../../i18n/index.ts'
import { isOnlyDistroSuffixDropped } from './evaluate-flux.ts'
import type { InstallerFieldPair } from './field-pairs.ts'
import type { InstallerComparison } from './installer-comparison.ts'
import { type InstallerWithObjects, type InstallerField, listInstallerFields } from './installer-object.ts'
import {
  createEffectVerdict,
  createHarmlessVerdict,
  createUnknownVerdict,
  type Verdict,
} from './installer-report.ts'
import { isVclusterGitRepository, parseReleaseTag } from '../../import/git-chart.ts'
import { readFluxGitTag } from '../../import/objects/flux-helm-call.ts'
import { createTracedFieldReader } from '../trace/traced-fields.ts'

// Decides what it means for a release when one field of its installer changes, such as a field of a Flux
// HelmRelease. The role of the field decides:
// - `host` selects the host cluster.
// - `origin` leads to the files and the chart.
// - `version` is the chart version.
// - `policy` decides about removals and rollbacks.
// - `unchecked` is a field that we do not understand.
//
// An installer consists of several objects, such as a HelmRelease and its HelmRepository. An object has the
// same `pairingKey` before and after the change.

/** Returns the consequence of a changed field, or null if the change needs no mention. */
export function judgeFieldChange(
  pair: InstallerFieldPair,
  { before, after }: InstallerComparison,
): Verdict | null {
  // A field has no occurrence where it is not set, and several if it is set in several items of a YAML list.
  // `field` is any one of the occurrences, and tells where the field is.
  const { field, oldOccurrences, newOccurrences } = pair
  // The occurrences can differ in their role, because the role may depend on the value. For example, a
  // version field has the role `origin` while its value is a placeholder. The first role that is tested below
  // wins.
  const roles = new Set([...oldOccurrences, ...newOccurrences].map(({ role }) => role))
  if (roles.has('unchecked'))
    return createUnknownVerdict(t`This field is not checked, so the effect is unknown.`)

  // For example, `sourceRef` now names another HelmRepository. If we have both HelmRepositories, their
  // contents are compared elsewhere, and the name does not matter.
  const areBothNamedObjectsKnown =
    namesKnownObject(field, before.definition) && namesKnownObject(field, after.definition)
  if (areBothNamedObjectsKnown) return null

  const isWholeObjectAddedOrRemoved =
    !hasObject(before.definition, field.object) || !hasObject(after.definition, field.object)
  if (isWholeObjectAddedOrRemoved) {
    // Another check reports the object itself.
    return roles.has('host') ? createUnknownVerdict(t`This may select another host cluster.`) : null
  }

  const { tool } = after.definition
  if (roles.has('host')) return createEffectVerdict('host-changed')
  if (isChangeOfReleaseTag(pair)) return null
  if (roles.has('origin')) return judgeOriginChange(pair, tool)
  if (roles.has('version')) return judgeVersionChange(after)
  return judgePolicyChange(pair, tool)
}

/** Checks whether a field names one of the installer's objects, as `sourceRef` names a HelmRepository. */
function namesKnownObject(
  { object, dottedPath }: InstallerField,
  { objects }: InstallerWithObjects,
): boolean {
  // The HelmRepository records where it is named: in which object (`key`), and at which path (`field`).
  const references = objects.flatMap(({ referencedBy }) => referencedBy ?? [])
  return references.some(({ key, field }) => key === object.pairingKey && field === dottedPath)
}

function hasObject({ objects }: InstallerWithObjects, { pairingKey }: InstallerField['object']): boolean {
  return objects.some((object) => object.pairingKey === pairingKey)
}

/** A release tag of vCluster's Git repository is the chart version, which is compared elsewhere. */
function isChangeOfReleaseTag({ oldOccurrences, newOccurrences }: InstallerFieldPair): boolean {
  return [oldOccurrences, newOccurrences].every((fields) => fields.length > 0 && fields.every(isReleaseTag))
}

function isReleaseTag({ object, dottedPath }: InstallerField): boolean {
  if (!/\b(?:targetRevision|ref)\b/.test(dottedPath)) return false
  const source = createTracedFieldReader(object.content)
  const url = source.findScalarField('repoURL') ?? source.findScalarField('spec', 'url')
  const revision = source.findScalarField('targetRevision') ?? readFluxGitTag(source)
  return isVclusterGitRepository(url?.value ?? '') && parseReleaseTag(revision?.value) !== null
}

function judgeOriginChange(
  { oldOccurrences, newOccurrences }: InstallerFieldPair,
  tool: InstallerWithObjects['tool'],
): Verdict | null {
  // The upgrade to chart 0.20 renames `vcluster-k8s` to `vcluster`. Only Flux has a problem with that, and
  // another check reports it.
  if (isOnlyDistroSuffixDropped(readFirstText(oldOccurrences), readFirstText(newOccurrences))) return null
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
  // If the version field is gone and nothing else sets the version, we have no version at all, or Flux's
  // default, the range `*`.
  const allowsAnyVersion = version === null || version === '*'
  if (!allowsAnyVersion) return null
  const hasVersionField = listInstallerFields(definition).some(({ role }) => role === 'version')
  if (hasVersionField) return null
  return createUnknownVerdict(t`Without a version, ${definition.tool} may install any later one.`)
}

function judgePolicyChange(
  { field, newOccurrences }: InstallerFieldPair,
  tool: InstallerWithObjects['tool'],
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
