import type { Installer } from '../core/config.ts'
import { toolNames } from '../core/tool-names.ts'
import type { ToolId } from '../core/index.ts'
import { get, splitDottedPath } from '../core/text/values/tree.ts'
import type { ProblemDetails } from './causes/problem-details.ts'
import { connectedContextPattern, type VirtualCluster } from './evidence/clusters.ts'
import type { Evidence } from './evidence/evidence.ts'
import type { DiagnosisContext } from './causes/problems.ts'
import type { DiagnosisInput } from './question.ts'
import { validateCommandWord } from './command-words.ts'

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
  readonly installer: Installer
}

const embeddedEtcd = splitDottedPath('controlPlane.backingStore.etcd.embedded.enabled')

/** Helm 4 names a rejected object with its namespace. */
const appliedObjectPattern = /(?:for|applying) object ([a-z\d-]+)\//

/**
 * Works out which virtual cluster a problem in the pasted output belongs to, and how that cluster was
 * installed.
 */
export function identifyDiagnosedCluster(
  { problem, text }: ProblemDetails,
  { evidence, clusters, clustersInText }: DiagnosisContext,
  question: DiagnosisInput,
): DiagnosedCluster {
  const { subject, logSources } = problem
  const { release = {}, values } = question

  // `release` has the names from the user's file or options. The other names come from the pasted text, in
  // which `subject` is the object that the error is about.
  const isOther = subject.role === 'other'
  const onlyCluster = clusters.size === 1 ? [...clusters.values()][0] : undefined
  const mayAssumeOnlyCluster = subject.name === undefined || subject.isTenant || subject.kind === 'node'
  const namedCluster =
    subject.cluster ??
    clustersInText.get(subject.name ?? '') ??
    (mayAssumeOnlyCluster ? onlyCluster : undefined)
  const cluster = isOther ? null : (namedCluster ?? null)
  // Find its namespace on the host cluster. A tenant's object is in a namespace of the virtual cluster
  // instead.
  const isClusterOfFile = release.name !== undefined && cluster?.name === release.name
  const namespaceOfFile = isClusterOfFile || release.name === undefined ? release.namespace : undefined
  const mentionedNamespace =
    subject.namespace ?? appliedObjectPattern.exec(evidence.lines[problem.line] ?? '')?.[1]
  const namespace = subject.isTenant ? cluster?.namespace : (mentionedNamespace ?? cluster?.namespace)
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
      ? get(values, embeddedEtcd) === true
      : subject.role === 'control-plane' && logSources.has('etcd'),
    context: evidence.findSection(problem.line).command?.context,
    installer: identifyInstaller(question, evidence, text, {
      name: cluster?.name ?? 'NAME',
      namespace: namespace ?? namespaceOfFile ?? 'NAMESPACE',
    }),
  }
}

/** Guesses the installing tool from the pasted output; Helm unless it mentions Flux or Argo CD. */
function guessTool(text: string): ToolId {
  if (/HelmRelease|helm-controller|Helm (?:install|upgrade) failed for release|\bflux /.test(text))
    return 'flux'
  return /argocd app |argoproj\.io|SYNC STATUS|ComparisonError|Manifest generation error/.test(text)
    ? 'argo-cd'
    : 'helm'
}

const objectKinds: Partial<Record<ToolId, string>> = {
  flux: 'helmrelease',
  'argo-cd': 'application',
}

/**
 * Returns the installer to name in commands. Its object's name comes from the user's file or options, else
 * the pasted output, else the release.
 */
function identifyInstaller(
  { installer }: DiagnosisInput,
  { objects }: Evidence,
  text: string,
  release: Pick<Installer, 'name' | 'namespace'>,
): Installer {
  // `installs` is the release that an Argo CD Application in the text installs.
  const applications = objects.filter(({ installs }) => installs?.name === release.name)
  const tool = installer?.tool ?? (applications.length > 0 ? 'argo-cd' : guessTool(text))
  const matchingObjects = objects.filter(
    ({ kind, name, installs }) =>
      kind === objectKinds[tool] && (installs ? installs.name === release.name : name.includes(release.name)),
  )
  const installerObject = matchingObjects.length === 1 ? matchingObjects[0] : undefined
  // If only the pasted output mentions the tool, even its usual namespace, such as `argocd`, would be a
  // guess, so a placeholder is used.
  const { objectNamespace } = toolNames[tool]
  const toolNamespace = installer ? objectNamespace : objectNamespace && 'NAMESPACE'
  const namespace = toolNamespace ?? release.namespace
  return {
    tool,
    name: validateCommandWord('name', installer?.name ?? installerObject?.name ?? release.name) ?? 'NAME',
    namespace:
      validateCommandWord('namespace', installer?.namespace ?? installerObject?.namespace ?? namespace) ??
      'NAMESPACE',
    ...(installer?.isRendered && { isRendered: true }),
    ...(installer?.areInputsKnown !== undefined && { areInputsKnown: installer.areInputsKnown }),
    ...(installer?.timeoutMinutes !== undefined && { timeoutMinutes: installer.timeoutMinutes }),
    ...(installer?.owners && {
      owners: installer.owners.map((owner) => ({
        kind: owner.kind,
        name: validateCommandWord('name', owner.name) ?? 'NAME',
        namespace: validateCommandWord('namespace', owner.namespace) ?? 'NAMESPACE',
      })),
    }),
    ...(installer?.wrapper !== undefined && { wrapper: installer.wrapper }),
    ...(installer?.storageNamespace !== undefined && {
      storageNamespace: validateCommandWord('namespace', installer.storageNamespace) ?? 'NAMESPACE',
    }),
  }
}

/**
 * Checks whether the output is from a virtual cluster, so that commands for the host cluster need another
 * context.
 */
export const isOutputOfVirtualCluster = ({ context }: DiagnosedCluster): boolean =>
  connectedContextPattern.test(context ?? '')
