import { translate } from '../i18n/index.ts'
import type { DeploymentMode } from '../core/cluster/topology/without-host.ts'
import { fillCommandTemplate } from './commands/command-context.ts'
import { type PlaceholderValues, resolvePlaceholderValues } from './commands/command-placeholders.ts'
import type { DiagnosisInput } from './input.ts'
import type { SubjectOfLine } from './evidence/subject.ts'
import { kubectlDescribeReleaseTemplate } from './commands/selectors.ts'
import { formatHostlessLogCommand } from '../core/exchange/installers/shared/log-command.ts'
import { wrapInVclusterConnect, buildSyncerLogCommand, buildLogTemplate } from './symptoms/commands.ts'
import { hasHostClusterTerms, adaptTemplateToDeploymentMode } from './without-host.ts'

// Users who have no error text can choose what they observe from a list, such as "Pod stays Pending". Each
// choice has a command whose output they then paste for the diagnosis.

/** A choice as it is shown, translated and with the names filled in. */
export interface SymptomChoice {
  readonly id: string
  /** The title of its group. */
  readonly group: string
  readonly title: string
  /** The command whose output shows the cause; null if the user must paste the error itself. */
  readonly command: string | null
}

interface ChoiceDefinition {
  readonly id: string
  /**
   * The English title. Its wording also decides where the choice is offered: a title that mentions Helm, a
   * pod or a similar object is not offered for Standalone and Docker.
   */
  readonly title: string
  /** `$VC` stands for the release name, and `$NS` for its namespace. */
  readonly commandTemplate: string | null
  /**
   * Words and phrases with which people describe this observation, in English and German. One that ends in
   * `*` also matches longer words: `crash*` matches "crashloop".
   */
  readonly keywords: readonly string[]
  /**
   * For a fault without an error message of its own: the known symptom to report if the output shows no
   * other.
   */
  readonly fallbackSymptomId?: string
}

interface ChoiceGroup {
  readonly title: string
  readonly choices: readonly ChoiceDefinition[]
}

/** The groups are in the order of the page. */
export const symptomChoiceGroups: readonly ChoiceGroup[] = [
  {
    title: 'Control plane',
    choices: [
      {
        id: 'helm',
        title: 'Helm install or upgrade fails',
        commandTemplate: null,
        keywords: ['helm install', 'helm upgrade', 'upgrade fails', 'installation*', 'aktualisieren'],
      },
      {
        id: 'missing',
        title: 'Pod is missing',
        commandTemplate: kubectlDescribeReleaseTemplate,
        keywords: ['does not exist', 'no pod', 'not created', 'pod fehlt'],
      },
      {
        id: 'pending',
        title: 'Pod stays Pending',
        commandTemplate: kubectlDescribeReleaseTemplate,
        keywords: ['pending', 'hängt'],
      },
      {
        id: 'restarts',
        title: 'Pod keeps restarting',
        commandTemplate: buildLogTemplate('--selector=app=vcluster,release=$VC', { isPrevious: true }),
        keywords: ['restart', 'crash*', 'startet dauernd neu', 'startet immer', 'abgestürzt'],
      },
      {
        id: 'not-ready',
        title: 'Pod never becomes ready',
        commandTemplate: buildLogTemplate('--selector=app=vcluster,release=$VC'),
        keywords: ['never ready', 'not ready', 'wird nicht bereit'],
      },
      {
        id: 'image',
        title: 'Image cannot be pulled',
        commandTemplate: 'kubectl describe pods --selector=release=$VC --namespace=$NS',
        keywords: ['image*', 'pull', 'registry'],
      },
    ],
  },
  {
    title: 'Virtual cluster',
    choices: [
      {
        id: 'connect',
        title: 'kubectl cannot connect',
        commandTemplate: 'kubectl get namespaces',
        keywords: ['connect*', 'cannot reach', 'verbinden', 'verbindung*', 'nicht erreichbar'],
      },
      {
        id: 'read-only',
        title: 'Nothing can be created or changed',
        commandTemplate: buildLogTemplate('--selector=release=$VC', { lineCount: 20 }),
        keywords: ['nothing can be', 'cannot create', 'read-only', 'nichts mehr anlegen'],
      },
      {
        id: 'slow',
        title: 'Everything is slow',
        commandTemplate: buildSyncerLogCommand({ lineCount: 500 }),
        keywords: ['slow*', 'langsam', 'latency', 'takes long'],
      },
      {
        id: 'year',
        title: 'Stopped working after a year',
        commandTemplate: 'vcluster certs check $VC --namespace=$NS',
        keywords: ['a year', 'einem jahr', 'certificate', 'zertifikat*', 'abgelaufen', 'expired'],
      },
      {
        id: 'empty',
        title: 'Suddenly empty',
        commandTemplate: 'kubectl get pods,pvc --namespace=$NS',
        keywords: ['empty', 'gone', 'disappeared', 'lost', 'verschwunden', 'leer'],
        fallbackSymptomId: 'data-lost-with-pod',
      },
      {
        id: 'namespace-gone',
        title: 'Host namespace is gone',
        commandTemplate: 'kubectl get namespaces',
        keywords: ['accident*', 'by mistake', 'recover*', 'restore', 'versehen*', 'wiederherstell*'],
        fallbackSymptomId: 'namespace-gone',
      },
    ],
  },
  {
    title: 'Workloads',
    choices: [
      {
        id: 'workload-pending',
        title: 'Pods stay Pending',
        commandTemplate: wrapInVclusterConnect('kubectl get events --all-namespaces'),
        keywords: ['creating', 'workload', 'pods stay'],
      },
      {
        id: 'deployments',
        title: 'Deployments never become ready',
        commandTemplate: buildSyncerLogCommand({ lineCount: 200 }),
        keywords: ['deployment', 'never become ready', 'but running'],
      },
      {
        id: 'dns',
        title: 'DNS names do not resolve',
        commandTemplate: wrapInVclusterConnect(
          buildLogTemplate('--selector=k8s-app=vcluster-kube-dns', { namespace: 'kube-system' }),
        ),
        keywords: [
          'dns',
          'resolve',
          'lookup',
          'namen auflösen',
          'name resolution',
          'names',
          'namensauflösung',
        ],
      },
      {
        id: 'address',
        title: 'Load balancer has no address',
        commandTemplate: 'kubectl get service,ingress --namespace=$NS',
        keywords: ['load balancer', 'loadbalancer', 'ingress', 'no address', 'external ip'],
      },
    ],
  },
  {
    title: 'Leftovers',
    choices: [
      {
        id: 'namespace',
        title: 'Namespace cannot be deleted',
        commandTemplate: wrapInVclusterConnect('kubectl get namespaces --output=yaml'),
        keywords: ['namespace cannot', 'terminating', 'namespace löschen'],
      },
      {
        id: 'nodes',
        title: 'Old nodes are still listed',
        commandTemplate: wrapInVclusterConnect('kubectl get nodes'),
        keywords: ['old nodes', 'nodes stay', 'alte knoten'],
        fallbackSymptomId: 'old-nodes',
      },
    ],
  },
]

/**
 * Returns the names that replace `$VC` and `$NS` in a command. An unknown name becomes `NAME` or `NAMESPACE`.
 */
function resolveReleaseNames(
  { name, namespace }: NonNullable<DiagnosisInput['release']>,
  values: DiagnosisInput['values'],
): PlaceholderValues {
  // Other placeholders come from the object that a pasted error is about. No error has been pasted yet.
  const unknownObject: SubjectOfLine = { kind: '', role: 'unknown', isInsideVirtualCluster: false }
  return resolvePlaceholderValues({
    subject: unknownObject,
    // This is the source of `$VC`.
    cluster: name === undefined ? null : { name, namespace },
    // This is the source of `$NS`, which may be known although the name is not.
    namespace,
    values,
  })
}

/**
 * Lists the choices. Their commands use the names of the release, as far as they are known. `deploymentMode`
 * is null on a host cluster.
 */
export function listSymptomChoices(
  release: NonNullable<DiagnosisInput['release']> = {},
  deploymentMode: DeploymentMode | null = null,
  values: DiagnosisInput['values'] = null,
): readonly SymptomChoice[] {
  const names = resolveReleaseNames(release, values)
  return symptomChoiceGroups.flatMap((group) =>
    group.choices
      .filter((choice) => isPossibleInMode(choice, deploymentMode))
      .map(({ id, title, commandTemplate }) => ({
        id,
        group: translate(group.title),
        title: translate(title),
        command: commandTemplate === null ? null : formatCommand(commandTemplate, names, deploymentMode),
      })),
  )
}

const maxSuggestedChoices = 3

/**
 * Finds the choices that fit a description in a person's own words, the best match first. For example, "my
 * pod is pending" finds "Pod stays Pending".
 */
export function findChoicesMatchingDescription(
  description: string,
  release: DiagnosisInput['release'],
  deploymentMode: DeploymentMode | null,
  values: DiagnosisInput['values'] = null,
): readonly SymptomChoice[] {
  const possibleChoices = listSymptomChoices(release, deploymentMode, values)
  return rankChoiceIds(description)
    .map((id) => possibleChoices.find((choice) => choice.id === id))
    .filter((choice) => choice !== undefined)
    .slice(0, maxSuggestedChoices)
}

/** Returns the ID of the symptom to report if the output for a choice shows no other. */
export function findFallbackSymptomId(choiceId: string): string | undefined {
  return listChoiceDefinitions().find(({ id }) => id === choiceId)?.fallbackSymptomId
}

function listChoiceDefinitions(): readonly ChoiceDefinition[] {
  return symptomChoiceGroups.flatMap((group) => group.choices)
}

/**
 * Checks whether a choice can apply. For example, "Pod stays Pending" cannot apply without a host cluster,
 * because the control plane then has no pod.
 */
function isPossibleInMode({ title }: ChoiceDefinition, deploymentMode: DeploymentMode | null): boolean {
  const hasHostCluster = deploymentMode === null
  return hasHostCluster || !hasHostClusterTerms(title)
}

/**
 * Fills the names into a template. If the command needs a host cluster and there is none, the result shows
 * the log of the control plane instead.
 */
function formatCommand(
  template: string,
  names: PlaceholderValues,
  deploymentMode: DeploymentMode | null,
): string {
  if (deploymentMode === null) return fillCommandTemplate(template, names).text
  const adaptedTemplate = adaptTemplateToDeploymentMode(template, {
    deploymentMode,
    // No error has been pasted yet that could name a pod.
    isAboutWorkloadPod: false,
  })
  if (adaptedTemplate !== null) return fillCommandTemplate(adaptedTemplate, names).text
  const releaseName = names.VC
  return formatHostlessLogCommand(deploymentMode, releaseName)
}

/** Matches everything between words: all characters except letters, digits and hyphens. */
const wordSeparatorPattern = /[^\p{L}\d-]+/gu

/**
 * Returns the IDs of the choices whose keywords occur in a description, the one with the most keywords first.
 */
function rankChoiceIds(description: string): readonly string[] {
  const spacedWords = ` ${description.toLowerCase().replaceAll(wordSeparatorPattern, ' ')} `
  // A keyword may be inflected, but is not the start of another word: `names` must not match "namespace".
  const isInDescription = (keyword: string): boolean =>
    new RegExp(` ${keyword.replace('*', '\\S*')}(?:e?[dnrs]?|ing)[ -]`).test(spacedWords)
  return listChoiceDefinitions()
    .map(({ id, keywords }) => ({ id, matchCount: keywords.filter(isInDescription).length }))
    .filter(({ matchCount }) => matchCount > 0)
    .toSorted((a, b) => b.matchCount - a.matchCount)
    .map(({ id }) => id)
}
