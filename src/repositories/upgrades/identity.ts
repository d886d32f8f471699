import type { InstallerId } from '../../core/index.ts'
import { installerTraitsById } from '../../core/tool-names.ts'
import { t } from '../../i18n/index.ts'
import { findDataLocation } from '../../core/cluster/changes/index.ts'
import { type RenderedRelease, findStoreWorkload } from '../../core/cluster/changes/rendered-release.ts'
import { getReleaseStore } from '../../core/cluster/changes/stores.ts'
import { type ImportedRelease, parseKubernetesObjects } from '../../core/exchange/import/index.ts'
import { getInstallerOperations } from '../../core/exchange/installers/index.ts'
import { read } from '../../core/text/values/tree.ts'

// Detects changes that make a tool replace a release instead of upgrading it, such as a new name, and
// explains what happens to its data.

/**
 * The fields by which a tool identifies a release: changing one installs a different release. Unknown fields
 * are omitted.
 */
export interface ReleaseIdentity {
  readonly tool?: InstallerId | undefined
  readonly name?: string | undefined
  readonly namespace?: string | undefined
  /** The name of the HelmRelease or Application. */
  readonly objectName?: string | undefined
  readonly objectNamespace?: string | undefined
  readonly storageNamespace?: string | undefined
  /** The host cluster of an Application, by address or name. */
  readonly destination?: string | undefined
}

type Field = Exclude<keyof ReleaseIdentity, 'tool'>

/**
 * A field of the identity that differs. Null means that the file sets no namespace, so it is decided when the
 * file is applied.
 */
export interface IdentityChange {
  readonly field: Field
  readonly before: string | null
  readonly after: string | null
}

export const identityTitles: Readonly<Record<Field, () => string>> = {
  name: () => t`Release name`,
  namespace: () => t`Namespace`,
  objectName: () => t`Name of the HelmRelease or Application`,
  objectNamespace: () => t`Namespace of the HelmRelease or Application`,
  storageNamespace: () => 'storageNamespace',
  destination: () => t`Destination cluster`,
}

/** Checks whether an import is output from the running cluster, and not a file that a tool installs from. */
export const isLiveClusterOutput = ({ kind }: Pick<ImportedRelease, 'kind'>): boolean =>
  kind === 'config-secret' || kind === 'helm-output'

/** Returns the identity of an imported release. `texts` are the files that it was read from. */
export function getReleaseIdentity(input: ImportedRelease, texts: readonly string[]): ReleaseIdentity {
  const { release, installer } = input
  if (!installer || isLiveClusterOutput(input)) return release
  const { tool, name, namespace, storageNamespace } = installer
  if (!installerTraitsById[tool].isGitOps) return { ...release, tool }
  const application = (tool === 'argo-cd' ? texts : [])
    .flatMap((text) => parseKubernetesObjects(text))
    .find((object) => object['kind'] === 'Application' && read.string(object, ['metadata', 'name']) === name)
  const destination = ['server', 'name']
    .map((key) => read.string(application, ['spec', 'destination', key]))
    .find(Boolean)
  return { ...release, tool, objectName: name, objectNamespace: namespace, storageNamespace, destination }
}

/**
 * Fills in the defaults of the tool, so that two identities can be compared. A HelmRelease without a
 * namespace gets one when it is applied, which is null here. Source: docs/spec/v2/helmreleases.md of
 * fluxcd/helm-controller.
 */
function applyToolDefaults(
  identity: ReleaseIdentity,
  otherIdentity: ReleaseIdentity,
): { readonly [F in Field]?: string | null | undefined } {
  const { name, namespace, objectNamespace, storageNamespace, destination } = identity
  // The other fields belong to one tool, so they cannot be compared between two.
  if (identity.tool !== otherIdentity.tool) return { name, namespace }
  if (destination === 'https://kubernetes.default.svc') return { ...identity, destination: 'in-cluster' }
  if (!identity.tool || !installerTraitsById[identity.tool].defaultsToObjectNamespace) return identity
  const defaultNamespace = objectNamespace ?? otherIdentity.objectNamespace ?? null
  return {
    ...identity,
    namespace: namespace ?? defaultNamespace,
    storageNamespace: storageNamespace ?? defaultNamespace,
  }
}

/**
 * Lists the differences that make a tool install another release. A field that only one side knows does not
 * count.
 */
export function compareIdentities(from: ReleaseIdentity, to: ReleaseIdentity): readonly IdentityChange[] {
  const [oldIdentity, newIdentity] = [applyToolDefaults(from, to), applyToolDefaults(to, from)]
  return (Object.keys(identityTitles) as Field[]).flatMap((field) => {
    const [before, after] = [oldIdentity[field], newIdentity[field]]
    return before === undefined || after === undefined || before === after ? [] : [{ field, before, after }]
  })
}

function describeRemoval(tool: ReleaseIdentity['tool']): string {
  const toolDescription = tool && getInstallerOperations({ tool }).describeRenaming?.()
  return (
    toolDescription ??
    t`This installs a second virtual cluster. The old one runs until it is uninstalled, which deletes all workloads.`
  )
}

const retentionPath = ['spec', 'persistentVolumeClaimRetentionPolicy', 'whenDeleted']
const locationFields: ReadonlySet<Field> = new Set(['name', 'namespace', 'destination'])

/**
 * The claims of a StatefulSet are named after the release, so only a release of the same name in the same
 * namespace finds them again.
 */
function describeDataOutcome(running: RenderedRelease, changes: readonly IdentityChange[]): string {
  const store = getReleaseStore(running)
  if (store === 'external-etcd' || store === 'external-database')
    return t`The data stays in the external store. Two virtual clusters must never use it at the same time.`
  const storeWorkload = findStoreWorkload(running)
  const dataLocation = findDataLocation(storeWorkload).kind
  if (
    dataLocation === 'emptyDir' ||
    (dataLocation === 'claims' && read.string(storeWorkload?.object, retentionPath) === 'Delete')
  )
    return t`The data is deleted with the old release. The new virtual cluster starts empty.`
  if (dataLocation !== 'claims') return t`The data stays on your own volume, if that outlives the pod.`
  return changes.some(({ field }) => locationFields.has(field))
    ? t`The new virtual cluster starts empty. The old data stays on its volume until the claim or the namespace is deleted.`
    : t`The volume with the data of the control plane is kept and used again. The volumes of workloads can be lost.`
}

/**
 * Explains what a change of identity does to the release and its data. `running` is null if the running
 * release cannot be rendered.
 */
export const describeReplacement = (
  tool: ReleaseIdentity['tool'],
  changes: readonly IdentityChange[],
  running: RenderedRelease | null,
): readonly string[] => [describeRemoval(tool), ...(running ? [describeDataOutcome(running, changes)] : [])]
