import type { InstallerDetails } from '../core/config.ts'
import { installerTraitsById } from '../core/tool-names.ts'
import type { InstallerId } from '../core/index.ts'
import { getAtPath, splitDottedPath } from '../core/text/values/tree.ts'
import type { ProblemDetails } from './causes/problem-details.ts'
import { vclusterConnectContextPattern, type VirtualCluster } from './evidence/clusters.ts'
import type { ParsedOutput } from './evidence/evidence.ts'
import type { OutputWithClusters } from './causes/problems.ts'
import type { DiagnosisInput } from './question.ts'
import { keepIfValidWord } from './command-words.ts'

/**
 * Which virtual cluster a problem belongs to, and whether the user's file and options refer to the same one.
 */
export interface DiagnosedCluster {
  readonly cluster: VirtualCluster | null
  /** The namespace on the host cluster. */
  readonly namespace: string | undefined
  /** The object does not belong to vCluster. */
  readonly isOther: boolean
  /** The pasted output is about another cluster than the user's file or options. */
  readonly isConflict: boolean
  /**
   * Commands can name their target: the cluster is known, or the output names no object at all, so
   * placeholders such as NAME are used.
   */
  readonly isNamed: boolean
  /** The cluster uses embedded etcd. */
  readonly isEmbedded: boolean
  /** The kubectl context of the command whose output shows the problem, if the pasted text has one. */
  readonly context: string | undefined
  readonly installer: InstallerDetails
}

const embeddedEtcd = splitDottedPath('controlPlane.backingStore.etcd.embedded.enabled')

/** Helm 4 names a rejected object with its namespace. */
const appliedObjectPattern = /(?:for|applying) object ([a-z\d-]+)\//

/**
 * Works out which virtual cluster a problem in the pasted output belongs to, and how that cluster was
 * installed.
 */
export function identifyDiagnosedCluster(
  { problem, nearbyText }: ProblemDetails,
  { evidence, knownClusters, clustersNamedInText }: OutputWithClusters,
  question: DiagnosisInput,
): DiagnosedCluster {
  const { subject, logSources } = problem
  const { release = {}, values } = question

  // `release` has the names from the user's file or options. The other names come from the pasted text, in
  // which `subject` is the object that the error is about.
  const isOther = subject.role === 'other'
  const onlyCluster = knownClusters.size === 1 ? [...knownClusters.values()][0] : undefined
  const mayAssumeOnlyCluster =
    subject.name === undefined || subject.isInsideVirtualCluster || subject.kind === 'node'
  const namedCluster =
    subject.cluster ??
    clustersNamedInText.get(subject.name ?? '') ??
    (mayAssumeOnlyCluster ? onlyCluster : undefined)
  const cluster = isOther ? null : (namedCluster ?? null)
  // Find its namespace on the host cluster. A tenant's object is in a namespace of the virtual cluster
  // instead.
  const isClusterOfFile = release.name !== undefined && cluster?.name === release.name
  const namespaceOfFile = isClusterOfFile || release.name === undefined ? release.namespace : undefined
  const mentionedNamespace =
    subject.namespace ?? appliedObjectPattern.exec(evidence.faultCandidateLines[problem.lineIndex] ?? '')?.[1]
  const namespace = subject.isInsideVirtualCluster
    ? cluster?.namespace
    : (mentionedNamespace ?? cluster?.namespace)
  // Compare it with the cluster of the user's file.
  const isInOtherNamespace =
    cluster?.namespace !== undefined &&
    release.namespace !== undefined &&
    cluster.namespace !== release.namespace
  const hasUnknownOwner = !cluster && subject.name !== undefined && subject.role === 'unknown'
  const differsFromFile = isInOtherNamespace || hasUnknownOwner || (cluster !== null && !isClusterOfFile)
  const namesNoObject =
    subject.name === undefined &&
    release.name === undefined &&
    !evidence.objects.some(({ kind }) => kind === 'pod')
  return {
    cluster,
    namespace: namespace ?? namespaceOfFile,
    isOther,
    isConflict: !isOther && release.name !== undefined && differsFromFile,
    isNamed: cluster !== null || namesNoObject,
    isEmbedded: values
      ? getAtPath(values, embeddedEtcd) === true
      : subject.role === 'control-plane' && logSources.has('etcd'),
    context: evidence.findSection(problem.lineIndex).command?.kubeContext,
    installer: identifyInstaller(question, evidence, nearbyText, {
      name: cluster?.name ?? 'NAME',
      namespace: namespace ?? namespaceOfFile ?? 'NAMESPACE',
    }),
  }
}

/** Guesses the installing tool from the pasted output; Helm unless it mentions Flux or Argo CD. */
function guessTool(text: string): InstallerId {
  if (/HelmRelease|helm-controller|Helm (?:install|upgrade) failed for release|\bflux /.test(text))
    return 'flux'
  return /argocd app |argoproj\.io|SYNC STATUS|ComparisonError|Manifest generation error/.test(text)
    ? 'argo-cd'
    : 'helm'
}

const objectKinds: Partial<Record<InstallerId, string>> = {
  flux: 'helmrelease',
  'argo-cd': 'application',
}

/**
 * Returns the installer to name in commands. Its object's name comes from the user's file or options, else
 * the pasted output, else the release.
 */
function identifyInstaller(
  { installer }: DiagnosisInput,
  { objects }: ParsedOutput,
  text: string,
  release: Pick<InstallerDetails, 'name' | 'namespace'>,
): InstallerDetails {
  // `installs` is the release that an Argo CD Application in the text installs.
  const applications = objects.filter(({ installedRelease }) => installedRelease?.name === release.name)
  const tool = installer?.tool ?? (applications.length > 0 ? 'argo-cd' : guessTool(text))
  const matchingObjects = objects.filter(
    ({ kind, name, installedRelease }) =>
      kind === objectKinds[tool] &&
      (installedRelease ? installedRelease.name === release.name : name.includes(release.name)),
  )
  const installerObject = matchingObjects.length === 1 ? matchingObjects[0] : undefined
  // If only the pasted output mentions the tool, even its usual namespace, such as `argocd`, would be a
  // guess, so a placeholder is used.
  const { objectNamespace } = installerTraitsById[tool]
  const toolNamespace = installer ? objectNamespace : objectNamespace && 'NAMESPACE'
  const namespace = toolNamespace ?? release.namespace
  return {
    tool,
    name: keepIfValidWord('name', installer?.name ?? installerObject?.name ?? release.name) ?? 'NAME',
    namespace:
      keepIfValidWord('namespace', installer?.namespace ?? installerObject?.namespace ?? namespace) ??
      'NAMESPACE',
    ...(installer?.isRendered && { isRendered: true }),
    ...(installer?.areInputsKnown !== undefined && { areInputsKnown: installer.areInputsKnown }),
    ...(installer?.timeoutMinutes !== undefined && { timeoutMinutes: installer.timeoutMinutes }),
    ...(installer?.owners && {
      owners: installer.owners.map((owner) => ({
        kind: owner.kind,
        name: keepIfValidWord('name', owner.name) ?? 'NAME',
        namespace: keepIfValidWord('namespace', owner.namespace) ?? 'NAMESPACE',
      })),
    }),
    ...(installer?.wrapper !== undefined && { wrapper: installer.wrapper }),
    ...(installer?.storageNamespace !== undefined && {
      storageNamespace: keepIfValidWord('namespace', installer.storageNamespace) ?? 'NAMESPACE',
    }),
  }
}

/**
 * Checks whether the output is from a virtual cluster, so that commands for the host cluster need another
 * context.
 */
export const isOutputOfVirtualCluster = ({ context }: DiagnosedCluster): boolean =>
  vclusterConnectContextPattern.test(context ?? '')
