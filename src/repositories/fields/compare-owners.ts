import { t } from '../../i18n/index.ts'
import type { InstallerComparison } from './installer-comparison.ts'
import type { InstallerDefinition, InstallerObject } from './installer-object.ts'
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

/** Reports a lost owner and lost sources. For Terraform, it reports a changed address instead. */
export function reportLostOwnersAndSources(comparison: InstallerComparison): readonly InstallerChange[] {
  if (comparison.after.definition.tool === 'Terraform') return reportChangedAddress(comparison)
  return [...reportLostOwner(comparison), ...reportLostSources(comparison)]
}

/**
 * Reports the first owner that no longer applies the object that it applied before.
 *
 * The owners form a chain. For example, the Kustomization `apps` applies a HelmRelease, and the Kustomization
 * `root` applies `apps`. The old and new chains are compared in this order, from the release outwards. A new
 * owner at the outer end of the chain is harmless.
 */
function reportLostOwner(comparison: InstallerComparison): readonly InstallerChange[] {
  const newInstaller = comparison.after.definition
  const oldOwners = comparison.before.definition.objects.filter(({ isOwner }) => isOwner)
  const newOwners = newInstaller.objects.filter(({ isOwner }) => isOwner)

  const oldOwner = oldOwners.find((owner, index) => owner.pairingKey !== newOwners[index]?.pairingKey)
  if (!oldOwner) return []
  const changedIndex = oldOwners.indexOf(oldOwner)

  // The first owner applies the release object, and each further owner applies the owner before it.
  const [releaseObject] = newInstaller.objects
  const ownedObject = newOwners[changedIndex - 1] ?? releaseObject
  // Several owners can apply the same object, but a chain shows only one of them. So the old owner may still
  // apply the object, although it is not in the new chain. The chains then cannot be compared any further.
  const isStillOwner = ownedObject.directOwnerKeys?.includes(oldOwner.pairingKey)
  if (isStillOwner) return []
  return [
    {
      ...locateObject('owner', ownedObject, newInstaller),
      ...judgeLostOwner(oldOwner, comparison),
      ...formatOwnerNames(oldOwner, newOwners[changedIndex]),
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
function judgeLostOwner(owner: InstallerObject, comparison: InstallerComparison): Verdict {
  const outcome = owner.kind === 'Kustomization' ? comparison.predictOwnerLoss?.(owner) : null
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

/** Reports each source that is gone, although the object that referred to it is still there. */
function reportLostSources({ before, after }: InstallerComparison): readonly InstallerChange[] {
  const remainingKeys = new Set(after.definition.objects.map(({ pairingKey }) => pairingKey))
  const isLostSource = ({ pairingKey, kind, referringField }: InstallerObject): boolean => {
    if (!referringField) return false
    const referringObjectKey = referringField.key
    // A HelmRelease can name its chart in its own fields instead of in a HelmChart. `compareInstallers`
    // reports changes of those fields.
    if (kind === 'HelmChart') return false
    const doesReferringObjectRemain = remainingKeys.has(referringObjectKey)
    return doesReferringObjectRemain && !remainingKeys.has(pairingKey)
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
function listAddressParts({ objects }: InstallerDefinition): readonly string[] {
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
  const isMoved = (part: string): boolean => movedAddresses.some((address) => hasAddressPart(address, part))
  const lostParts = oldParts.filter((part) => !newParts.includes(part))
  if (lostParts.length > 0) return lostParts.every(isMoved)
  if (oldParts.length === newParts.length) return true
  // The address has gained a part, as when the release moves into a module.
  return oldParts.some(isMoved)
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
  { getFileName }: InstallerDefinition,
): Pick<InstallerChange, 'field' | 'object' | 'file' | 'line'> {
  const { file, line } = object.content.location
  return { field: aspect, object: formatInstallerObjectName(object), file: getFileName(file), line }
}
