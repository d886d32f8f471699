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

/**
 * Reports the objects around a release that are renamed or gone after a change: its owner (an object that
 * applies it, such as a Flux Kustomization), its source, or its address in Terraform.
 */
export const compareOwners = (comparison: InstallerComparison): readonly InstallerChange[] =>
  comparison.after.definition.tool === 'Terraform'
    ? compareAddresses(comparison)
    : [...findLostOwner(comparison), ...findLostSources(comparison)]

const locateObject = (field: string, object: InstallerObject, { getFileName }: InstallerDefinition) => ({
  field,
  object: formatInstallerObjectName(object),
  file: getFileName(object.content.location.file),
  line: object.content.location.line,
})

/**
 * Compares the chains of owners. A new owner above the old ones only adopts them. Any other difference means
 * that an owner lets go of an object.
 */
function findLostOwner(comparison: InstallerComparison): readonly InstallerChange[] {
  const [oldDefinition, newDefinition] = [comparison.before.definition, comparison.after.definition]
  const oldOwners = oldDefinition.objects.filter(({ isOwner }) => isOwner)
  const newOwners = newDefinition.objects.filter(({ isOwner }) => isOwner)
  const firstDifference = oldOwners.findIndex(
    ({ pairingKey }, position) => pairingKey !== newOwners[position]?.pairingKey,
  )
  const [lostOwner, successor] = [oldOwners[firstDifference], newOwners[firstDifference]]
  // The object that the lost owner used to apply: the owner below it, or else the release's own object.
  const child = newOwners[firstDifference - 1] ?? newDefinition.objects[0]
  if (!lostOwner || child.directOwnerKeys?.includes(lostOwner.pairingKey)) return []
  const isNamesake =
    successor && formatInstallerObjectName(successor) === formatInstallerObjectName(lostOwner)
  const formatOwner = isNamesake ? ({ pairingKey }: InstallerObject) => pairingKey : formatInstallerObjectName
  return [
    {
      ...locateObject('owner', child, newDefinition),
      ...judgeLostOwner(lostOwner, comparison),
      before: formatOwner(lostOwner),
      after: successor ? formatOwner(successor) : t`not set`,
    },
  ]
}

/** Source: fluxcd.io/flux/faq, "How can I safely move resources from one dir to another?" */
function judgeLostOwner(owner: InstallerObject, { findRemoval }: InstallerComparison): Verdict {
  const outcome = owner.kind === 'Kustomization' ? findRemoval?.(owner) : null
  if (!outcome)
    return createUnknownVerdict(
      t`The old owner may delete the release. That is not checked, so the effect is unknown.`,
    )
  if (outcome.kind !== 'kept') return createEffectVerdict('owner-changed')
  const { by, setting = '' } = outcome
  return createHarmlessVerdict(t`Nothing is pruned, because the ${by.kind} ${by.name} has ${setting}.`)
}

function findLostSources({ before, after }: InstallerComparison): readonly InstallerChange[] {
  const keys = new Set(after.definition.objects.map(({ pairingKey }) => pairingKey))
  // A HelmChart may be replaced by the fields of the HelmRelease, which are compared.
  return before.definition.objects
    .filter(
      ({ pairingKey, kind, referringField }) =>
        referringField && kind !== 'HelmChart' && keys.has(referringField.key) && !keys.has(pairingKey),
    )
    .map((source) => ({
      ...locateObject('source', source, before.definition),
      ...createUnknownVerdict(
        t`The new files do not have the source of the release, so the effect is unknown.`,
      ),
      before: formatInstallerObjectName(source),
      after: t`not set`,
    }))
}

/** Terraform destroys a resource whose address is gone, unless a `moved` block names it. */
function compareAddresses({ before, after }: InstallerComparison): readonly InstallerChange[] {
  const [oldParts, newParts] = [listAddressParts(before.definition), listAddressParts(after.definition)]
  const lostParts = oldParts.filter((part) => !newParts.includes(part))
  // Checks whether an address contains a part as whole segments. `[` starts the key of a loop, and also ends
  // a segment.
  const isMoved = (part: string): boolean =>
    after.definition.movedAddresses?.some((address) =>
      `.${address.replaceAll('[', '.')}.`.includes(`.${part}.`),
    ) === true
  const isExplained =
    lostParts.length > 0
      ? lostParts.every(isMoved)
      : oldParts.length === newParts.length || oldParts.some(isMoved)
  if (isExplained) return []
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
const listAddressParts = ({ objects }: InstallerDefinition): readonly string[] =>
  objects
    .filter(({ kind }) => kind !== 'provider')
    .map(({ kind, name }) => `${kind}.${name}`)
    .toReversed()
