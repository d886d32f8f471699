import { installerAndClientSources } from '../shared-conditions.ts'
import type { RepairStep, Symptom } from '../symptom.ts'
import { applyValuesCommandMarker } from '../commands.ts'
import { negatePattern } from '../../regexp-parts.ts'
import { localVclusterCause } from './cli.ts'

// The known messages that appear when Helm fails because of a chart, a release or the ownership of an object.

/** Matches the status of a locked release in the output of `helm history`. */
const pendingRevisionPattern = /pending-(?:install|upgrade|rollback)/

/** Matches the columns STATUS and CHART of `helm list`: `failed  vcluster-0.36.1`. */
const failedReleaseRowPattern = /\bfailed\s+vcluster-v?\d/

/** Matches a command whose chart is a path, or has the name of a repository: `helm install a ./chart`. */
const helmWithOtherChartPattern = /\bhelm (?:install|upgrade|template) (?!.*(?:--repo\b|\\$))/m

const pauseConflictPattern = /conflicts? with "vcluster"/

/** Helm puts one field at the end of its line, and several fields into a list below it. */
const etcdReplicasConflictPattern =
  /\/[\w-]{1,63}-etcd\s+apps\/v1,\s+Kind=StatefulSet:(?:(?!Kind=)[^]){0,2000}?\s\.spec\.replicas/

const forceWarning =
  '--force-conflicts also overwrites the objects that Helm has not named yet. First check that the values have as many replicas as etcd has members, and that no restore is under way.'

/** The user's own command has all their files and flags, which a printed one would lack. */
const forceStep: RepairStep = { text: 'Repeat your upgrade with --force-conflicts.' }

/**
 * Source: the code of Helm and Flux.
 * @checked 2026-12-23
 */
export const helmSymptoms: readonly Symptom[] = [
  // Source: the code of Helm.
  {
    id: 'foreign-object',
    rankedAs: 'rejected-input',
    alsoOccursWithoutVcluster: true,
    patterns: [/invalid ownership metadata/, /cannot be imported into the current release/],
    meaning: 'An object with the same name exists, and it belongs to another Helm release or to none.',
    causes: [
      {
        title: 'This release did not create the object',
        checkCommand: 'kubectl get $OBJECT --output=jsonpath={.metadata.annotations} --namespace=$NS',
        outputIfConfirmed: 'meta.helm.sh/release-name is missing or names another release.',
        warningText:
          'Do not delete a StatefulSet, Secret or volume claim for this: they hold the data and certificates of the cluster.',
        steps: [
          { text: 'Find out who created the object, and whether it is still needed.' },
          {
            text: 'To hand it over to Helm, set the label app.kubernetes.io/managed-by=Helm and the annotations meta.helm.sh/release-name and meta.helm.sh/release-namespace.',
          },
        ],
      },
      {
        title: 'Two virtual clusters share the name of a ClusterRole',
        supportingPatterns: [/ClusterRole/],
        lintRuleId: 'clusterrole-name-truncated',
        checkCommand: 'kubectl get clusterrole',
        outputIfConfirmed:
          'A ClusterRole that begins with "vc-" has the name in the message. Long names are shortened.',
        steps: [{ text: 'Use another name, or a shorter name or namespace, for the new virtual cluster.' }],
      },
    ],
  },
  // Source: the code of Helm.
  {
    id: 'helm-operation-pending',
    rankedAs: 'rejected-input',
    alsoOccursWithoutVcluster: true,
    patterns: [/another operation \(install\/upgrade\/rollback\) is in progress/],
    meaning: 'An earlier Helm operation was interrupted, and the release is still locked.',
    causes: [
      {
        title: 'Helm was stopped during an upgrade',
        proofPatternForRepairCommands: pendingRevisionPattern.source,
        checkCommand: 'helm history $VC --namespace=$NS',
        outputIfConfirmed: 'The last revision is pending-upgrade, pending-install or pending-rollback.',
        warningText: 'Do not remove the release: this can delete the volume with all data.',
        steps: [
          { text: 'Make sure that no other Helm process or pipeline is running.' },
          {
            text: 'Return to the last deployed revision in that list.',
            commands: ['helm rollback $VC REVISION --namespace=$NS'],
          },
          { text: 'Run the upgrade again.', commands: [applyValuesCommandMarker] },
        ],
      },
    ],
  },
  // Source: the code of Helm.
  {
    id: 'chart-repository-unreachable',
    rankedAs: 'rejected-input',
    needsEvidenceToPickCause: true,
    patterns: [
      /charts\.loft\.sh.*(no such host|i\/o timeout|connection refused|cannot be reached|x509)/,
      /is not a valid chart repository or cannot be reached/,
    ],
    meaning: 'Helm cannot reach the chart repository.',
    causes: [
      {
        title: 'A proxy or firewall blocks charts.loft.sh',
        checkCommand: 'curl --head https://charts.loft.sh/index.yaml',
        outputIfConfirmed: 'The answer is not 200.',
        steps: [
          {
            text: 'Set HTTPS_PROXY for Helm or for the Argo CD repo server. Without internet access, install the chart from your own registry.',
          },
        ],
      },
    ],
  },
  // Source: the code of Helm.
  {
    id: 'chart-version-missing',
    rankedAs: 'rejected-input',
    patterns: [
      /chart "vcluster" (matching|version) \S+ not found/,
      /no chart version found for vcluster/,
      /improper constraint/,
    ],
    meaning: 'The chart repository does not have this version.',
    causes: [
      {
        title: 'The chart version is misspelled or starts with "v"',
        checkCommand: 'helm show chart vcluster --repo=https://charts.loft.sh',
        outputIfConfirmed: 'The output shows the newest version.',
        steps: [{ text: 'Use a published version without "v", such as 0.36.1.' }],
      },
    ],
  },
  // Source: Flux.
  {
    id: 'flux-chart-not-ready',
    rankedAs: 'rejected-input',
    alsoOccursWithoutVcluster: true,
    patterns: [/HelmChart '?\S+'? is not ready/, /dependency '[^']+' is not ready/],
    meaning: 'Flux is waiting for the chart or for another release.',
    causes: [
      {
        title: 'The chart source or a dependency is not ready',
        checkCommand: 'flux get sources all --all-namespaces',
        outputIfConfirmed: 'READY is False for the named source.',
        steps: [{ text: 'Repair this source or dependency first. Flux then continues automatically.' }],
      },
    ],
  },
  // Source: vcluster issue 972.
  {
    id: 'helm-too-old',
    rankedAs: 'rejected-input',
    patterns: [/unclosed action/, /function "\w+" not defined/],
    meaning: 'This Helm version cannot read the templates of the chart.',
    causes: [
      {
        title: 'Helm is older than 3.10',
        excludingPatterns: [/error calling tpl/],
        checkCommand: 'helm version --short',
        outputIfConfirmed: 'The version is below v3.10.',
        steps: [{ text: 'Install a current Helm 3 or 4, and run the command again.' }],
      },
    ],
  },
  // Source: the code of Helm.
  {
    id: 'no-deployed-release',
    rankedAs: 'rejected-input',
    alsoOccursWithoutVcluster: true,
    patterns: [/has no deployed releases/],
    meaning: 'The first installation failed, so there is nothing to upgrade.',
    causes: [
      {
        title: 'The release was never deployed',
        checkCommand: 'helm history $VC --namespace=$NS',
        outputIfConfirmed: 'Every revision is "failed" or "pending-install".',
        warningText:
          'Do not remove the release while a volume claim exists: the cluster has run before and may hold data.',
        steps: [
          {
            text: 'Make sure that no volume with data exists.',
            commands: ['kubectl get pvc --namespace=$NS'],
          },
          { text: 'If the list is empty, remove the failed release and install it again.' },
        ],
      },
    ],
  },
  // Source: the code of Helm.
  {
    id: 'release-name-in-use',
    rankedAs: 'rejected-input',
    onlyFromSources: installerAndClientSources,
    alsoOccursWithoutVcluster: true,
    patterns: [/cannot re-?use a name that is still in use/],
    meaning: 'A release with this name exists in the namespace.',
    causes: [
      {
        title: 'A release with this name exists in the namespace.',
        checkCommand: 'helm list --deployed --failed --pending --namespace=$NS',
        outputIfConfirmed: 'CHART and UPDATED show what it is. Find out whose it is before you change it.',
        warningText:
          "Do not upgrade or remove a release that may be somebody else's: an upgrade replaces it, and a removal can delete its data.",
        steps: [
          {
            text: 'If it is not yours, choose another name. If it is yours, upgrade it with its own values instead of installing it again.',
          },
        ],
      },
    ],
  },
  {
    id: 'release-name-number',
    rankedAs: 'invalid-object-name',
    onlyFromSources: ['control-plane'],
    patterns: [/cannot unmarshal number into Go struct field \S*metadata\.labels/],
    meaning: 'The release has a number as its name, which old charts write without quotes.',
    causes: [
      {
        title: 'A bug in charts before 0.33',
        requiredChartDefect: 'numeric-name',
        checkCommand: 'helm list --namespace=$NS',
        outputIfConfirmed: 'NAME is a number.',
        steps: [{ text: 'Upgrade to 0.33.0 or later, or choose a name with a letter.' }],
      },
    ],
  },
  // Source: `vcluster pause` patches the replicas (pkg/lifecycle/lifecycle.go). We observed the messages when
  // running Helm 4.2 after such a patch, and after `kubectl scale`, `edit` and `set`.
  {
    id: 'fields-of-another-tool',
    rankedAs: 'rejected-object',
    alsoOccursWithoutVcluster: true,
    patterns: [
      /conflict occurred while applying object/,
      /FAILED: .*conflicts? with "/,
      pauseConflictPattern,
    ],
    meaning: 'Helm 4 stops when another tool has changed a field that the upgrade would change.',
    causes: [
      {
        title: '"vcluster pause" has changed the replicas',
        supportingPatterns: [pauseConflictPattern],
        excludingPatterns: [negatePattern(pauseConflictPattern)],
        checkCommand:
          'kubectl get statefulsets,deployments --selector=app=vcluster,release=$VC --output=yaml --show-managed-fields --namespace=$NS',
        outputIfConfirmed: 'The manager "vcluster" has f:replicas.',
        warningText: forceWarning,
        steps: [forceStep],
      },
      {
        title: 'Another tool has changed the replicas of etcd',
        supportingPatterns: [etcdReplicasConflictPattern],
        excludingPatterns: [negatePattern(etcdReplicasConflictPattern)],
        checkCommand: 'kubectl get statefulset/$ETCD --namespace=$NS',
        outputIfConfirmed: 'The number after the slash in READY differs from the replicas in the values.',
        warningText:
          'Do not force the upgrade yet: with other replicas than it has members, etcd can lose its majority.',
        steps: [
          { text: 'If a restore or a rebuild has scaled etcd, finish that first.' },
          {
            text: 'Give the values as many replicas as etcd has members. If no member runs, keep the replicas that were last deployed.',
            commands: ['etcdctl member list --write-out=table'],
          },
          forceStep,
        ],
      },
      {
        title: 'Another tool has changed the field in the message',
        excludingPatterns: [pauseConflictPattern, etcdReplicasConflictPattern],
        checkCommand:
          'kubectl get statefulsets,deployments,services --selector=release=$VC --output=yaml --show-managed-fields --namespace=$NS',
        outputIfConfirmed: 'The manager in the message owns the field, and "time" says since when.',
        warningText: forceWarning,
        steps: [
          { text: 'To keep the change, put it into the values, and repeat your upgrade.' },
          { text: 'To undo it, repeat your upgrade with --force-conflicts.' },
        ],
      },
    ],
  },
  // Source: the code of Helm 3.
  {
    id: 'local-folder-without-chart',
    rankedAs: 'rejected-input',
    alsoOccursWithoutVcluster: true,
    patterns: [/^Error: (?:\w+ FAILED: )?Chart\.yaml file is missing/],
    meaning: 'Helm took a local folder for the chart, and that folder has no Chart.yaml.',
    causes: [
      { ...localVclusterCause, excludingPatterns: [helmWithOtherChartPattern] },
      {
        title: 'The path of the chart is wrong',
        checkCommand: 'ls',
        steps: [{ text: 'Give Helm the folder that contains Chart.yaml.' }],
      },
    ],
  },
  // Source: the code of Helm.
  {
    id: 'release-failed',
    rankedAs: 'waiting-or-restarting',
    alsoOccursWithoutVcluster: true,
    patterns: [failedReleaseRowPattern, /^STATUS: failed/m],
    meaning: 'The last Helm operation failed. Its own error names the reason.',
    causes: [
      {
        title: 'Helm stopped with an error',
        checkCommand: 'helm history $VC --namespace=$NS',
        outputIfConfirmed: 'DESCRIPTION of the last revision contains the error.',
      },
    ],
  },
]
