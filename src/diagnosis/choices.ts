import { translate } from '../i18n/index.ts'
import type { DeploymentMode } from '../core/cluster/topology/without-host.ts'
import { fillCommandTemplate } from './command-context.ts'
import { resolvePlaceholderValues } from './command-placeholders.ts'
import type { DiagnosisInput } from './question.ts'
import { describeReleaseTemplate } from './selectors.ts'
import { formatHostlessLogCommand } from '../core/exchange/installers/shared/log-command.ts'
import { wrapInVclusterConnect, buildSyncerLogCommand } from './symptoms/commands.ts'
import { assumesHostCluster, adaptCommandToHostless } from './without-host.ts'

// Users who have no error text can pick what they observe from a list, such as "Pod stays Pending". Each
// choice has a command whose output they then paste for the diagnosis.

/** A choice as it is shown, translated and with the names filled in. */
export interface SymptomChoice {
  readonly id: string
  readonly group: string
  readonly title: string
  /** The command whose output shows the cause; null if the user must paste the error itself. */
  readonly command: string | null
}

interface ChoiceDefinition {
  readonly id: string
  readonly title: string
  /** The template of the command. `$VC` stands for the release name, and `$NS` for its namespace. */
  readonly check: string | null
  /** Words with which people describe it, in English and German. */
  readonly words: readonly string[]
  /**
   * The ID of the symptom to report if the output shows no other, because this fault has no message of its
   * own.
   */
  readonly otherwise?: string
}

/** Groups in the order of the page, with title and command of each symptom. */
export const symptomChoices: readonly {
  readonly title: string
  readonly choices: readonly ChoiceDefinition[]
}[] = [
  {
    title: 'Control plane',
    choices: [
      {
        id: 'helm',
        title: 'Helm install or upgrade fails',
        check: null,
        words: ['helm install', 'helm upgrade', 'upgrade fails', 'installation', 'aktualisieren'],
      },
      {
        id: 'missing',
        title: 'Pod is missing',
        check: describeReleaseTemplate,
        words: ['does not exist', 'no pod', 'not created', 'pod fehlt'],
      },
      {
        id: 'pending',
        title: 'Pod stays Pending',
        check: describeReleaseTemplate,
        words: ['pending', 'hängt'],
      },
      {
        id: 'restarts',
        title: 'Pod keeps restarting',
        check:
          'kubectl logs --selector=app=vcluster,release=$VC --all-containers --previous --tail=50 --namespace=$NS',
        words: ['restart', 'crash', 'startet dauernd neu', 'startet immer', 'abgestürzt'],
      },
      {
        id: 'not-ready',
        title: 'Pod never becomes ready',
        check: 'kubectl logs --selector=app=vcluster,release=$VC --all-containers --tail=50 --namespace=$NS',
        words: ['never ready', 'not ready', 'wird nicht bereit'],
      },
      {
        id: 'image',
        title: 'Image cannot be pulled',
        check: 'kubectl describe pods --selector=release=$VC --namespace=$NS',
        words: ['image', 'pull', 'registry'],
      },
    ],
  },
  {
    title: 'Virtual cluster',
    choices: [
      {
        id: 'connect',
        title: 'kubectl cannot connect',
        check: 'kubectl get namespaces',
        words: ['connect', 'cannot reach', 'verbinden', 'verbindung', 'nicht erreichbar'],
      },
      {
        id: 'read-only',
        title: 'Nothing can be created or changed',
        check: 'kubectl logs --selector=release=$VC --tail=20 --namespace=$NS',
        words: ['nothing can be', 'cannot create', 'read-only', 'nichts mehr anlegen'],
      },
      {
        id: 'slow',
        title: 'Everything is slow',
        check: buildSyncerLogCommand('--tail=500'),
        words: ['slow', 'langsam', 'latency', 'takes long'],
      },
      {
        id: 'year',
        title: 'Stopped working after a year',
        check: 'vcluster certs check $VC --namespace=$NS',
        words: ['a year', 'einem jahr', 'certificate', 'zertifikat', 'abgelaufen', 'expired'],
      },
      {
        id: 'empty',
        title: 'Suddenly empty',
        check: 'kubectl get pods,pvc --namespace=$NS',
        words: ['empty', 'gone', 'disappeared', 'lost', 'verschwunden', 'leer'],
      },
    ],
  },
  {
    title: 'Workloads',
    choices: [
      {
        id: 'workload-pending',
        title: 'Pods stay Pending',
        check: wrapInVclusterConnect('kubectl get events --all-namespaces'),
        words: ['creating', 'workload', 'pods stay'],
      },
      {
        id: 'deployments',
        title: 'Deployments never become ready',
        check: buildSyncerLogCommand('--tail=200'),
        words: ['deployment', 'never become ready', 'but running'],
      },
      {
        id: 'dns',
        title: 'DNS names do not resolve',
        check: wrapInVclusterConnect(
          'kubectl logs --selector=k8s-app=vcluster-kube-dns --tail=50 --namespace=kube-system',
        ),
        words: ['dns', 'resolve', 'lookup', 'namen auflösen', 'name resolution', 'names', 'namensauflösung'],
      },
      {
        id: 'address',
        title: 'Load balancer has no address',
        check: 'kubectl get service,ingress --namespace=$NS',
        words: ['load balancer', 'loadbalancer', 'ingress', 'no address', 'external ip'],
      },
    ],
  },
  {
    title: 'Leftovers',
    choices: [
      {
        id: 'namespace',
        title: 'Namespace cannot be deleted',
        check: wrapInVclusterConnect('kubectl get namespaces --output=yaml'),
        words: ['namespace cannot', 'terminating', 'namespace löschen'],
      },
      {
        id: 'nodes',
        title: 'Old nodes are still listed',
        check: wrapInVclusterConnect('kubectl get nodes'),
        words: ['old nodes', 'nodes stay', 'alte knoten'],
        otherwise: 'old-nodes',
      },
    ],
  },
]

/** Lists the choices. Their commands use the names from the user's file or from an earlier text. */
export function listSymptomChoices(
  { name, namespace }: NonNullable<DiagnosisInput['release']> = {},
  deploymentMode: DeploymentMode | null = null,
): readonly SymptomChoice[] {
  const names = resolvePlaceholderValues({
    subject: { kind: '', role: 'unknown', isInsideVirtualCluster: false },
    cluster: name === undefined ? null : { name, namespace },
    namespace,
  })
  const formatCheck = (check: string): string => {
    // Without a host cluster, a check that needs one is replaced by the pseudo-command `log`, which reads the
    // log.
    const template = deploymentMode ? (adaptCommandToHostless(check, deploymentMode) ?? 'log') : check
    return deploymentMode && template === 'log'
      ? formatHostlessLogCommand(deploymentMode, names.VC)
      : fillCommandTemplate(template, names).text
  }
  return symptomChoices.flatMap((group) =>
    group.choices
      .filter(({ title }) => !deploymentMode || !assumesHostCluster(title))
      .map(({ id, title, check }) => ({
        id,
        group: translate(group.title),
        title: translate(title),
        command: check === null ? null : formatCheck(check),
      })),
  )
}

/** Finds up to 3 choices that a text describes in a person's own words, the best match first. */
export function findDescribedSymptoms(
  text: string,
  release: DiagnosisInput['release'],
  deploymentMode: DeploymentMode | null,
): readonly SymptomChoice[] {
  // Keeps only letters, digits and hyphens. Each word then follows a space, so ` crash` matches the start of
  // a word.
  const normalised = ` ${text.toLowerCase().replaceAll(/[^\p{L}\d-]+/gu, ' ')}`
  const choices = listSymptomChoices(release, deploymentMode)
  return symptomChoices
    .flatMap((group) => group.choices)
    .map(({ id, words }) => ({ id, count: words.filter((word) => normalised.includes(` ${word}`)).length }))
    .filter(({ count }) => count > 0)
    .toSorted((a, b) => b.count - a.count)
    .slice(0, 3)
    .flatMap(({ id }) => choices.find((choice) => choice.id === id) ?? [])
}

/** Returns the ID of the symptom to report for a choice whose output shows no other. */
export const findFallbackSymptom = (choice: string): string | undefined =>
  symptomChoices.flatMap((group) => group.choices).find(({ id }) => id === choice)?.otherwise
