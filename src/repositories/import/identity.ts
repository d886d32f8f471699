import type { InstallerId } from '../../core/index.ts'
import { installerTraitsById } from '../../core/tool-names.ts'
import { t } from '../../i18n/index.ts'
import { findDataLocation } from '../../core/cluster/changes/index.ts'
import { type RenderedRelease, findStoreWorkload } from '../../core/cluster/changes/rendered-release.ts'
import { getReleaseStore } from '../../core/cluster/changes/effects/stores.ts'
import { type ImportedRelease, parseKubernetesObjects } from '../../import/index.ts'
import { getInstallerOperations } from '../../core/exchange/installers/index.ts'
import { read } from '../../core/text/values/tree.ts'

// Detects changes that make an installer (`tool`) replace a release instead of upgrading it, such as a new
// name. Also explains what then happens to the data of the release.

/**
 * The fields by which an installer identifies a release: changing one installs a different release. Unknown
 * fields are omitted.
 */
export interface ReleaseIdentity {
  readonly tool?: InstallerId | undefined
  readonly name?: string | undefined
  readonly namespace?: string | undefined
  /** The name of the HelmRelease or Application. */
  readonly objectName?: string | undefined
  readonly objectNamespace?: string | undefined
  /** The namespace in which Flux keeps Helm's records of the release. */
  readonly storageNamespace?: string | undefined
  /** The host cluster to which Argo CD deploys, by address or name. */
  readonly destination?: string | undefined
}

type IdentityField = Exclude<keyof ReleaseIdentity, 'tool'>

/** A field of the identity that differs. */
export interface IdentityChange {
  readonly field: IdentityField
  /**
   * The old value. A namespace is null if it defaults to that of a HelmRelease whose file states no
   * namespace.
   */
  readonly before: string | null
  /** The new value. Null means the same as in `before`. */
  readonly after: string | null
}

export const identityTitles: Readonly<Record<IdentityField, () => string>> = {
  name: () => t`Release name`,
  namespace: () => t`Namespace`,
  objectName: () => t`Name of the HelmRelease or Application`,
  objectNamespace: () => t`Namespace of the HelmRelease or Application`,
  storageNamespace: () => 'storageNamespace',
  destination: () => t`Destination cluster`,
}

/** Checks whether an import is output from the running cluster, and not a file of an installer. */
export const isLiveClusterOutput = ({ kind }: Pick<ImportedRelease, 'kind'>): boolean =>
  kind === 'config-secret' || kind === 'helm-output'

/**
 * Returns the identity of an imported release. Without a file of an installer, the identity is only the name
 * and namespace. `fileTexts` are the files that the release was read from.
 */
export function getReleaseIdentity(imported: ImportedRelease, fileTexts: readonly string[]): ReleaseIdentity {
  const { release, installer } = imported
  if (!installer || isLiveClusterOutput(imported)) return release
  const { tool } = installer
  if (!installerTraitsById[tool].isGitOps) return { ...release, tool }
  return {
    ...release,
    tool,
    objectName: installer.name,
    objectNamespace: installer.namespace,
    storageNamespace: installer.storageNamespace,
    destination: tool === 'argo-cd' ? findArgoDestination(installer.name, fileTexts) : undefined,
  }
}

/** Finds the address, or else the name, of the cluster to which an Application deploys. */
function findArgoDestination(
  applicationName: string | undefined,
  fileTexts: readonly string[],
): string | undefined {
  const application = fileTexts
    .flatMap((text) => parseKubernetesObjects(text))
    .find(
      (object) =>
        object['kind'] === 'Application' && read.string(object, ['metadata', 'name']) === applicationName,
    )
  const serverAddress = read.string(application, ['spec', 'destination', 'server'])
  if (serverAddress !== '') return serverAddress
  const clusterName = read.string(application, ['spec', 'destination', 'name'])
  return clusterName === '' ? undefined : clusterName
}

/** The fields of an identity, as they are compared. */
type FieldValues = { readonly [F in IdentityField]?: IdentityChange['before'] | undefined }

/** The fields in the order in which their changes are listed. */
const allFields: readonly IdentityField[] = [
  'name',
  'namespace',
  'objectName',
  'objectNamespace',
  'storageNamespace',
  'destination',
]

/** Lists the fields that differ. A field that is undefined on either side is unknown, and is skipped. */
function listChangedFields(
  from: FieldValues,
  to: FieldValues,
  fields = allFields,
): readonly IdentityChange[] {
  const changes: IdentityChange[] = []
  for (const field of fields) {
    const before = from[field]
    const after = to[field]
    const isKnownOnBothSides = before !== undefined && after !== undefined
    if (isKnownOnBothSides && before !== after) changes.push({ field, before, after })
  }
  return changes
}

/** An Application can refer to the cluster in which Argo CD runs by this address or by this name. */
const argoLocalCluster = { address: 'https://kubernetes.default.svc', name: 'in-cluster' }

/** Replaces the address of Argo CD's own cluster with its name, so that both spellings are equal. */
function normaliseDestination(identity: ReleaseIdentity): ReleaseIdentity {
  const hasLocalAddress = identity.destination === argoLocalCluster.address
  return hasLocalAddress ? { ...identity, destination: argoLocalCluster.name } : identity
}

/**
 * Fills in a missing `namespace` or `storageNamespace` as Flux does: with the namespace of the HelmRelease.
 * Source: docs/spec/v2/helmreleases.md of fluxcd/helm-controller.
 * @param assumedObjectNamespace used if the file does not state the namespace of the HelmRelease
 */
function fillInNamespaces(identity: ReleaseIdentity, assumedObjectNamespace: string | null): FieldValues {
  const objectNamespace = identity.objectNamespace ?? assumedObjectNamespace
  return {
    ...identity,
    namespace: identity.namespace ?? objectNamespace,
    storageNamespace: identity.storageNamespace ?? objectNamespace,
  }
}

/** Lists the differences that make an installer install another release. */
export function compareIdentities(from: ReleaseIdentity, to: ReleaseIdentity): readonly IdentityChange[] {
  // Two different installers have only the name and namespace in common.
  if (from.tool !== to.tool) return listChangedFields(from, to, ['name', 'namespace'])

  const hasDefaultNamespaces = from.tool && installerTraitsById[from.tool].defaultsToObjectNamespace
  if (!hasDefaultNamespaces) return listChangedFields(normaliseDestination(from), normaliseDestination(to))

  // If only one side states the namespace of the HelmRelease, we assume that namespace for both sides. If
  // neither side does, null stands for it. For example, a release that newly gets the namespace `shop` then
  // changes from null to `shop`.
  const assumedObjectNamespace = from.objectNamespace ?? to.objectNamespace ?? null
  return listChangedFields(
    fillInNamespaces(from, assumedObjectNamespace),
    fillInNamespaces(to, assumedObjectNamespace),
  )
}

/**
 * Explains what a change of identity does to the release and its data. `runningRelease` is null if it cannot
 * be rendered.
 */
export function describeReplacement(
  tool: ReleaseIdentity['tool'],
  changes: readonly IdentityChange[],
  runningRelease: RenderedRelease | null,
): readonly string[] {
  const sentences = [describeOldReleaseOutcome(tool)]
  if (runningRelease) sentences.push(describeDataOutcome(runningRelease, changes))
  return sentences
}

function describeOldReleaseOutcome(tool: ReleaseIdentity['tool']): string {
  const toolDescription = tool && getInstallerOperations({ tool }).describeRenaming?.()
  return (
    toolDescription ??
    t`This installs a second virtual cluster. The old one runs until it is uninstalled, which deletes all workloads.`
  )
}

const claimRetentionPath = ['spec', 'persistentVolumeClaimRetentionPolicy', 'whenDeleted']

/**
 * The claims of a StatefulSet are named after the release, so a new release only finds them again if these
 * fields stay the same.
 */
const fieldsThatLocateClaims: ReadonlySet<IdentityField> = new Set(['name', 'namespace', 'destination'])

/** Says whether the data of the running release is deleted, left behind or used again. */
function describeDataOutcome(runningRelease: RenderedRelease, changes: readonly IdentityChange[]): string {
  const store = getReleaseStore(runningRelease)
  if (store === 'external-etcd' || store === 'external-database')
    return t`The external store is kept, but may lose synced objects, so back it up first. Two virtual clusters must never use it at the same time.`
  const storeWorkload = findStoreWorkload(runningRelease)
  const dataLocationKind = findDataLocation(storeWorkload).kind
  const deletesClaims =
    dataLocationKind === 'claims' && read.string(storeWorkload?.object, claimRetentionPath) === 'Delete'
  if (dataLocationKind === 'emptyDir' || deletesClaims)
    return t`The data is deleted with the old release. The new virtual cluster starts empty.`
  // The data is on a volume that the user has provided, such as a hostPath.
  if (dataLocationKind !== 'claims')
    return t`Your own volume is kept if it outlives the pod, but may lose synced objects, so back it up first.`
  return changes.some(({ field }) => fieldsThatLocateClaims.has(field))
    ? t`The new virtual cluster starts empty. The old volume stays until its claim or the namespace is deleted, but may lose synced objects, so back it up first.`
    : t`The volume with the data of the control plane is kept and used again, but may lose synced objects, so back it up first. The volumes of workloads can be lost.`
}
