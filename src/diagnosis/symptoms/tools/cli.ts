import type { Cause, Symptom } from '../symptom.ts'
import { connectCommand, buildLogTemplate } from '../commands.ts'

// The known messages with which the vCluster CLI or vCluster Platform refuses a command, such as create,
// connect, delete or snapshot.

/** Matches the name of a kubectl context that `vcluster connect` has created: `vcluster_dev_team_…`. */
const virtualClusterContextPattern = /vcluster_/

export const localVclusterCause: Cause = {
  title: 'A local file or folder is called "vcluster"',
  checkCommand: 'ls',
  outputIfConfirmed: 'The list contains "vcluster".',
  steps: [{ text: 'Run the command in another folder.' }],
}

/**
 * Source: the source code and the manual of vCluster.
 * @checked 2026-12-23
 */
export const cliSymptoms: readonly Symptom[] = [
  // Source: vcluster pkg/cli/certs.
  {
    id: 'certs-command-too-new',
    rankedAs: 'rejected-input',
    onlyFromSources: ['cli', 'unknown'],
    patterns: [
      /cert \w+ is not supported in vCluster version/,
      /certs? (?:check|rotat\w+) (?:is|are) not supported/,
    ],
    meaning: 'This vCluster version has no commands for certificates. They exist from 0.27 on.',
    causes: [
      {
        title: 'vCluster is older than 0.27',
        checkCommand: buildLogTemplate('--selector=app=vcluster,release=$VC', { lineCount: 20 }),
        outputIfConfirmed: 'The log names expired certificates.',
        steps: [
          {
            text: 'Upgrade to 0.27 or later, which can check and renew them. A restart renews only those of k3s.',
          },
        ],
      },
    ],
  },
  // Source: pkg/cli/create_helm.go.
  {
    id: 'cli-cluster-exists',
    rankedAs: 'rejected-input',
    patterns: [/vcluster \S+ already exists in namespace/],
    meaning: 'A virtual cluster with this name exists, and "create" does not change existing ones.',
    causes: [
      {
        title: 'The cluster exists already',
        checkCommand: 'vcluster list --namespace=$NS',
        outputIfConfirmed: 'The list contains the name.',
        warningText: 'Do not delete the cluster to create it again: its data would be lost.',
        steps: [
          {
            text: 'To change it, add --upgrade to the same command. To use it, connect.',
            commands: [connectCommand],
          },
        ],
      },
    ],
  },
  // Source: pkg/cli/find/find.go.
  {
    id: 'cli-not-found',
    rankedAs: 'rejected-input',
    needsEvidenceToPickCause: true,
    patterns: [/couldn't find vcluster/],
    meaning: 'The CLI finds no virtual cluster with this name in the current context.',
    causes: [
      {
        title: 'kubectl points to another cluster',
        supportingPatterns: [virtualClusterContextPattern],
        checkCommand: 'kubectl config current-context',
        outputIfConfirmed: 'The context is not that of the host cluster.',
        steps: [
          {
            text: 'Return to the host cluster, or pass its context with --context.',
            commands: ['vcluster disconnect'],
          },
        ],
      },
      {
        title: 'The name or the namespace is wrong',
        checkCommand: 'vcluster list',
        outputIfConfirmed:
          'The list shows another name or namespace. An empty list means that your account cannot list Services.',
        steps: [{ text: 'Use the name and namespace from the list.' }],
      },
    ],
  },
  // Source: pkg/cli/create_helm.go.
  {
    id: 'cli-agent-needed',
    rankedAs: 'rejected-input',
    patterns: [/(sleep mode|auto deletion) is configured but requires an agent/],
    meaning: 'Sleep mode and auto deletion need the agent of vCluster Platform on the host cluster.',
    causes: [
      {
        title: 'Sleep mode or auto deletion is enabled without the agent',
        suspectSettingPaths: ['sleepMode', 'sleep', 'deletion'],
        checkCommand: 'kubectl get deployment --all-namespaces',
        outputIfConfirmed: 'No deployment is called "loft".',
        steps: [
          {
            text: 'Install the agent with vcluster platform add cluster, or remove the setting.',
            editsValuesFile: true,
          },
        ],
      },
    ],
  },
  // Source: vcluster pkg/cli.
  {
    id: 'cli-command-too-new',
    rankedAs: 'rejected-input',
    onlyFromSources: ['cli', 'unknown'],
    patterns: [/can be used with vCluster version \S+ and newer/, /snapshotting is not supported/],
    meaning: 'This command needs a newer vCluster than the one that runs.',
    causes: [
      {
        title: 'The virtual cluster is older than the command',
        checkCommand: 'helm list --namespace=$NS',
        outputIfConfirmed: 'CHART is older than the version in the message.',
        // This assumes that the refused command was meant to take a backup.
        steps: [{ text: 'Back up in the way of the running version.', runbook: 'back-up' }],
      },
    ],
  },
  // Source: pkg/cli/delete_helm.go.
  {
    id: 'cli-deletion-prevented',
    rankedAs: 'rejected-input',
    patterns: [/deletion of virtual cluster \S+ is prevented/],
    meaning: 'vCluster Platform protects this virtual cluster against deletion.',
    causes: [
      {
        title: '"Prevent Deletion" is on',
        checkCommand: 'vcluster platform list vclusters',
        outputIfConfirmed: 'The list contains the virtual cluster.',
        warningText: 'Do not delete the Helm release instead.',
        steps: [{ text: 'If the deletion is intended, turn the protection off in the platform.' }],
      },
    ],
  },
  // Source: pkg/cli/create_helm.go.
  {
    id: 'cli-folder-in-the-way',
    rankedAs: 'rejected-input',
    patterns: [
      /Current working directory contains a file or a directory with the name equal to the vcluster chart name/,
      // Helm 3 prefers it to the chart of `--repo`.
      /local chart found in current working directory.* chart=vcluster\s/,
      /[/\\]vcluster' does not appear to be a gzipped archive/,
    ],
    meaning: 'The current folder contains something with the name of the chart, and Helm would install that.',
    causes: [localVclusterCause],
  },
  // Source: pkg/cli/create_helm.go.
  {
    id: 'cli-needs-login',
    rankedAs: 'rejected-input',
    patterns: [/you have vCluster pro features enabled, but seems like you are not logged in/],
    meaning: 'The values enable a licensed feature, and the CLI is not logged in to vCluster Platform.',
    causes: [
      {
        title: 'The CLI is not logged in',
        lintRuleId: 'image-pro-no-licence',
        checkCommand: 'vcluster platform list vclusters',
        outputIfConfirmed: 'The command asks for a login.',
        steps: [
          {
            text: 'Log in with vcluster platform login, or add --add=false if the license comes from elsewhere.',
          },
        ],
      },
    ],
  },
  // Source: pkg/cli/find/find.go.
  {
    id: 'cli-several-found',
    rankedAs: 'rejected-input',
    patterns: [/multiple vclusters with name \S+ found/],
    meaning: 'Several virtual clusters have this name.',
    causes: [
      {
        title: 'The name exists in several namespaces or projects',
        checkCommand: 'vcluster list',
        outputIfConfirmed: 'The name appears more than once.',
        steps: [{ text: 'Add --namespace, or --project for clusters of the platform.' }],
      },
    ],
  },
  // Source: vcluster pull request 3082.
  {
    id: 'platform-connect-external',
    rankedAs: 'rejected-input',
    onlyFromSources: ['cli', 'unknown'],
    patterns: [/find space instance cluster: couldn't find cluster/],
    meaning: 'The CLI cannot connect to a virtual cluster that was not created by vCluster Platform.',
    causes: [
      {
        title: 'A bug in the vCluster CLI before 0.27',
        fixedInVersions: ['vcluster CLI 0.27.0'],
        checkCommand: 'vcluster version',
        outputIfConfirmed: 'The version is older than 0.27.0.',
        steps: [{ text: 'Upgrade the vCluster CLI to 0.27.0 or later.' }],
      },
    ],
  },
  // Source: chart/templates/service.yaml.
  {
    id: 'platform-namespace',
    rankedAs: 'rejected-input',
    patterns: [/a vCluster platform installation exists in the namespace/],
    meaning: 'vCluster Platform runs in this namespace, and virtual clusters cannot share it.',
    causes: [
      {
        title: 'The namespace belongs to vCluster Platform',
        lintRuleId: 'namespace-platform',
        checkCommand: 'kubectl get service/loft --namespace=$NS',
        outputIfConfirmed: 'The Service exists.',
        warningText: 'Do not delete the Service "loft" to pass this check.',
        steps: [{ text: 'Install the virtual cluster into its own namespace.' }],
      },
    ],
  },
  // Source: vcluster-docs, quota-admission.
  {
    id: 'platform-quota',
    rankedAs: 'rejected-by-platform',
    patterns: [
      /(?:project|per-user|per-team) \w+(?:[.=]\w+)* limit of \d+ would be exceeded/,
      /quota\.loft\.sh/,
      /(?:failed quota|exceeded quota|unknown for quota): (?:project|user)-quota-/,
      /insufficient quota to consume/,
    ],
    meaning:
      'A quota of a project in vCluster Platform does not allow the object. This is not a ResourceQuota of the namespace.',
    causes: [
      {
        title: 'The project quota of vCluster Platform needs limits that the pod does not set',
        supportingPatterns: [/must specify/],
        supportingPatternStrength: 'strong',
        suspectSettingPaths: ['controlPlane.statefulSet.resources.limits.cpu'],
        checkCommand: 'kubectl get pods --namespace=$NS',
        outputIfConfirmed: 'The pod is missing.',
        steps: [
          {
            text: 'Set what the message names, for example controlPlane.statefulSet.resources.limits.cpu for the control plane.',
            editsValuesFile: true,
          },
        ],
      },
      {
        title: 'The project quota of vCluster Platform is used up',
        checkCommand: 'vcluster platform list vclusters',
        outputIfConfirmed: 'The project has as many virtual clusters as its quota allows.',
        steps: [
          { text: 'Delete what is not needed, or ask an administrator of the project for a larger quota.' },
        ],
      },
    ],
  },
]
