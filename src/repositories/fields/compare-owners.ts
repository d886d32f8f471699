import { t } from '../../i18n/index.ts'
import type { InstallerComparison } from './installer-comparison.ts'
import type { InstallerWithObjects, InstallerObject } from './installer-object.ts'
import {
  createEffectVerdict,
  type InstallerChange,
  createUnknownVerdict,
  createHarmlessVerdict,
  formatInstallerObjectName,
  type Verdict,
} from './installer-report.ts'

// Reports three kinds of changes around a release:
// - An owner is renamed or gone. An owner is an object that applies the release, such as a Flux
//   Kustomization.
// - A source, such as a HelmRepository, is gone.
// - The address of the release in Terraform changes.
//
// An object is the same before and after the change if it has the same `pairingKey`.

/** A release of Terraform has only an address. Any other release has owners and sources. */
export function reportChangesAroundRelease(comparison: InstallerComparison): readonly InstallerChange[] {
  if (comparison.after.definition.tool === 'Terraform') return reportChangedAddress(comparison)
  return [...reportLostOwner(comparison), ...reportLostSources(comparison)]
}

/** The owner of `appliedObject` was `oldOwner`, and is now `newOwner`, if there is any. */
interface OwnerChange {
  readonly appliedObject: InstallerObject
  readonly oldOwner: InstallerObject
  readonly newOwner: InstallerObject | undefined
}

/**
 * Finds the changed owner that is nearest to the release.
 *
 * The owners form a chain that starts at the release. For example, the Kustomization `apps` applies a
 * HelmRelease, and the Kustomization `root` applies `apps`. The chain is then `apps`, `root`.
 */
function findOwnerChange({ before, after }: InstallerComparison): OwnerChange | null {
  const oldChain = before.definition.objects.filter(({ isOwner }) => isOwner)
  const newChain = after.definition.objects.filter(({ isOwner }) => isOwner)
  // The first object of a definition is the release object, such as the HelmRelease.
  const [releaseObject] = after.definition.objects
  for (const [index, oldOwner] of oldChain.entries()) {
    const newOwner = newChain[index]
    if (newOwner?.pairingKey === oldOwner.pairingKey) continue
    // Each owner applies the one before it in the chain. The first owner applies the release object.
    const unchangedOwners = newChain.slice(0, index)
    return { appliedObject: unchangedOwners.at(-1) ?? releaseObject, oldOwner, newOwner }
  }
  return null
}

/** Reports an owner that no longer applies the object that it applied before. */
function reportLostOwner(comparison: InstallerComparison): readonly InstallerChange[] {
  const change = findOwnerChange(comparison)
  if (!change) return []
  const { appliedObject, oldOwner, newOwner } = change
  // Several Kustomizations can apply the same object. A chain has only one of them, but `directOwnerKeys` has
  // all.
  const isStillOwner = appliedObject.directOwnerKeys?.includes(oldOwner.pairingKey)
  if (isStillOwner) return []
  return [
    {
      ...locateObject('owner', appliedObject, comparison.after.definition),
      ...judgeLostOwner(oldOwner, comparison),
      ...formatOwnerNames(oldOwner, newOwner),
    },
  ]
}

function formatOwnerNames(
  oldOwner: InstallerObject,
  newOwner: InstallerObject | undefined,
): Pick<InstallerChange, 'before' | 'after'> {
  const oldName = formatInstallerObjectName(oldOwner)
  if (!newOwner) return { before: oldName, after: t`not set` }
  const newName = formatInstallerObjectName(newOwner)
  // Equal names would hide the change. The pairing keys also include the namespace.
  if (oldName === newName) return { before: oldOwner.pairingKey, after: newOwner.pairingKey }
  return { before: oldName, after: newName }
}

/**
 * Decides whether the lost owner deletes the release. We predict that only for a Flux Kustomization, and only
 * if we have the whole repository. Source: fluxcd.io/flux/faq, "How can I safely move resources from one dir
 * to another?"
 */
function judgeLostOwner(owner: InstallerObject, { predictOwnerLoss }: InstallerComparison): Verdict {
  // The comparison offers a prediction only if it has the whole repository.
  const hasWholeRepository = predictOwnerLoss !== undefined
  const outcome = hasWholeRepository && owner.kind === 'Kustomization' ? predictOwnerLoss(owner) : null
  if (!outcome) {
    return createUnknownVerdict(
      t`The old owner may delete the release. That is not checked, so the effect is unknown.`,
    )
  }
  // The effect `owner-changed` warns that Flux may uninstall the release.
  if (outcome.kind !== 'kept') return createEffectVerdict('owner-changed')
  // A setting such as `prune: false` protects the release.
  const { decidingObject: protectingObject, settingText: protectingSetting = '' } = outcome
  return createHarmlessVerdict(
    t`Nothing is pruned, because the ${protectingObject.kind} ${protectingObject.name} has ${protectingSetting}.`,
  )
}

/** Reports each source that is gone, although the object that referred to the source is still there. */
function reportLostSources({ before, after }: InstallerComparison): readonly InstallerChange[] {
  const remainingKeys = new Set(after.definition.objects.map(({ pairingKey }) => pairingKey))
  const isLostSource = ({ pairingKey, kind, referencedBy }: InstallerObject): boolean => {
    // A source is an object to which another object refers, as a HelmRelease refers to its HelmRepository.
    const referringObjectKey = referencedBy?.key
    if (referringObjectKey === undefined) return false
    // A HelmChart may be gone because the HelmRelease now names the chart itself. That is reported elsewhere,
    // as a change of the HelmRelease.
    if (kind === 'HelmChart') return false
    return remainingKeys.has(referringObjectKey) && !remainingKeys.has(pairingKey)
  }
  return before.definition.objects.filter(isLostSource).map((source) => ({
    ...locateObject('source', source, before.definition),
    ...createUnknownVerdict(
      t`The new files do not have the source of the release, so the effect is unknown.`,
    ),
    before: formatInstallerObjectName(source),
    after: t`not set`,
  }))
}

/** Terraform destroys a resource whose address is gone, unless a `moved` block names that address. */
function reportChangedAddress({ before, after }: InstallerComparison): readonly InstallerChange[] {
  const oldParts = listAddressParts(before.definition)
  const newParts = listAddressParts(after.definition)
  if (isAddressKeptOrMoved(oldParts, newParts, after.definition.movedAddresses ?? [])) return []
  return [
    {
      ...locateObject('address', after.definition.objects[0], after.definition),
      ...createUnknownVerdict(
        t`Terraform destroys the release at the old address, unless its state is moved. Add a moved block.`,
      ),
      before: oldParts.join('.'),
      after: newParts.join('.'),
    },
  ]
}

/** Returns the parts of a Terraform address, such as `['module.tenants', 'helm_release.shop']`. */
function listAddressParts({ objects }: InstallerWithObjects): readonly string[] {
  // The objects are the release's block, the modules around it, and its provider, which is no part of an
  // address.
  const innermostFirst = objects.filter(({ kind }) => kind !== 'provider')
  return innermostFirst.map(({ kind, name }) => `${kind}.${name}`).toReversed()
}

/** Checks whether the Terraform address is unchanged, or whether `moved` blocks cover its change. */
function isAddressKeptOrMoved(
  oldParts: readonly string[],
  newParts: readonly string[],
  movedAddresses: readonly string[],
): boolean {
  const isNamedInMovedBlock = (part: string): boolean =>
    movedAddresses.some((address) => hasAddressPart(address, part))
  // If `helm_release.shop` becomes `helm_release.store`, a block must name the lost part `helm_release.shop`.
  const lostParts = oldParts.filter((part) => !newParts.includes(part))
  if (lostParts.length > 0) return lostParts.every(isNamedInMovedBlock)

  // If `helm_release.shop` becomes `module.tenants.helm_release.shop`, no part is lost. A block may then name
  // any of the old parts.
  const hasGainedParts = newParts.length !== oldParts.length
  return hasGainedParts ? oldParts.some(isNamedInMovedBlock) : true
}

/** `module.tenants["a"].helm_release.shop` has the part `module.tenants`, but not `module.tenant`. */
function hasAddressPart(address: string, part: string): boolean {
  // A `[` starts the key of a loop, and ends a segment just like a dot.
  const dottedAddress = address.replaceAll('[', '.')
  // The surrounding dots make sure that only whole segments match.
  return `.${dottedAddress}.`.includes(`.${part}.`)
}

/**
 * Returns the object, file and line for the report of a change. As the change concerns a whole object,
 * `aspect` stands in for the name of a field.
 */
function locateObject(
  aspect: 'owner' | 'source' | 'address',
  object: InstallerObject,
  { getFileName }: InstallerWithObjects,
): Pick<InstallerChange, 'field' | 'object' | 'file' | 'line'> {
  const { file, line } = object.content.location
  return { field: aspect, object: formatInstallerObjectName(object), file: getFileName(file), line }
}
