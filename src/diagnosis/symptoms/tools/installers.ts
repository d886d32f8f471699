import { settingEquals, settingIsEmpty } from '../shared-conditions.ts'
import { combineAlternatives } from '../../regexp-parts.ts'
import type { Symptom } from '../symptom.ts'

// The known messages that appear when a tool such as Argo CD, Flux or Helm installs a virtual cluster and
// waits for it.

/** Matches a line of the Argo CD CLI: its name, or a fatal error in one of its log formats. */
const argoCdCliLinePattern = /argocd|"level":"fatal"|FATA\[|level=fatal/

/** Matches the start of Helm's error, also where another program or `helm history` quotes it. */
const helmFailurePattern = combineAlternatives([
  /(?:INSTALLATION|UPGRADE|ROLLBACK) FAILED:/,
  /Error: failed (?:pre|post)-\w+:/, // a hook
  /(?:[Rr]elease|Upgrade|Rollback) \S+ failed:/,
  /Helm \w+ failed/, // Flux
  /failed to \w+ release:/, // Crossplane
])

/**
 * Source: the code and issue trackers of Argo CD, Flux, Helm, Cluster API and vCluster.
 * @checked 2026-12-23
 */
export const installerSymptoms: readonly Symptom[] = [
  // Source: Kustomize 5.7.1 with the output of chart 0.36.1.
  {
    id: 'kustomize-key-twice',
    rankedAs: 'rejected-object',
    alsoOccursWithoutVcluster: true,
    patterns: [/mapping key \\?"(?:priorityClassName|app|chart|release|heritage)\\?" already defined/],
    meaning: 'A key appears twice in a manifest, which Flux and Kustomize reject.',
    causes: [
      {
        title: 'The chart prints the priority class of the control plane twice',
        excludingPatterns: [/mapping key \\?"(?:app|chart|release|heritage)\b/],
        suspectSettingPaths: ['controlPlane.statefulSet.scheduling.priorityClassName'],
        lintRuleId: 'flux-key-twice',
        checkCommand: 'kubectl get helmreleases --output=yaml --namespace=$NS',
        outputIfConfirmed: 'The values have the key in the message.',
        steps: [
          {
            text: 'Remove controlPlane.statefulSet.scheduling.priorityClassName, and set the class with a patch in postRenderers.',
            editsValuesFile: true,
          },
        ],
      },
      {
        title: 'One of your labels repeats a label of the chart',
        supportingPatterns: [/mapping key \\?"(?:app|chart|release|heritage)\b/],
        lintRuleId: 'flux-key-twice',
        checkCommand: 'kubectl get helmreleases --output=yaml --namespace=$NS',
        outputIfConfirmed: 'The values have the key in the message.',
        steps: [
          {
            text: 'Remove the label from the values, and set it with a patch in postRenderers.',
            editsValuesFile: true,
          },
        ],
      },
    ],
  },
  // Source: vcluster issues 893, 1035.
  {
    id: 'argocd-cluster-login',
    rankedAs: 'effect-of-another-fault',
    alsoOccursWithoutVcluster: true,
    patterns: [
      /error getting server version: .*/,
      /failed to get cluster info for \S+/,
      /error synchronizing cache state/,
    ],
    meaning: 'Argo CD cannot reach a cluster that it deploys to, or cannot log in there.',
    causes: [
      {
        title: 'Argo CD has an address that only your computer can reach',
        supportingPatterns: [/localhost|127\.0\.0\.1/],
        supportingConditions: [settingIsEmpty('exportKubeConfig.server')],
        lintRuleId: 'export-server-missing',
        checkCommand: 'argocd cluster list',
        outputIfConfirmed: 'SERVER is localhost or 127.0.0.1.',
        steps: [
          {
            text: 'Set exportKubeConfig.server to https://$VC.$NS.svc:443, and add the cluster to Argo CD with this kubeconfig.',
            editsValuesFile: true,
          },
        ],
      },
      {
        title: 'A network policy blocks the control plane',
        supportingPatterns: [/i\/o timeout/],
        requiredConditions: [settingEquals('policies.networkPolicy.enabled', true)],
        lintRuleId: 'netpol-api-blocked',
        checkCommand: 'kubectl get networkpolicy --namespace=$NS',
        outputIfConfirmed: 'A policy allows no traffic to port 8443.',
        steps: [
          {
            text: 'Allow the namespace of Argo CD to reach port 8443 of the control plane.',
            editsValuesFile: true,
          },
        ],
      },
      {
        title: 'An Ingress ends the TLS connection',
        supportingPatterns: [/x509|provide credentials/],
        lintRuleId: 'ingress-passthrough',
        checkCommand: 'kubectl describe ingress --namespace=$NS',
        outputIfConfirmed: 'The annotation for SSL passthrough is missing.',
        steps: [
          {
            text: 'Enable SSL passthrough, or use a token instead of a client certificate.',
            editsValuesFile: true,
          },
        ],
      },
    ],
  },
  // Source: cluster-api-provider-vcluster issues 20, 43.
  {
    id: 'capi-secret-missing',
    rankedAs: 'effect-of-another-fault',
    patterns: [/CheckFailed.*Secret "vc-[^"]+" not found/, /Secret "vc-[^"]+" not found/],
    meaning: 'Cluster API waits for the kubeconfig Secret, which the control plane writes when it runs.',
    causes: [
      {
        title: 'The control plane does not run yet',
        checkCommand: 'kubectl get pods --namespace=$NS',
        outputIfConfirmed: 'The pod of the control plane is not ready.',
      },
    ],
  },
  // Source: pkg/util/clihelper, pkg/cli/podprinter.
  {
    id: 'cli-waits',
    rankedAs: 'waiting-or-restarting',
    patterns: [
      /Waiting for vcluster to come up/,
      /has critical status: \w+/,
      /vcluster is waiting, because vcluster pod \S+ has status/,
    ],
    resolvedPattern: /is up and running|Successfully created virtual cluster/,
    meaning: 'The CLI is waiting for the control plane. The events of its pod show why.',
    causes: [
      { title: 'The control plane is not ready', checkCommand: 'kubectl describe pod/$POD --namespace=$NS' },
      {
        title: 'The CLI cannot read the kubeconfig Secret',
        supportingPatterns: [/in-?cluster/],
        checkCommand: 'kubectl auth can-i get secrets --namespace=$NS',
        outputIfConfirmed: 'The answer is "no".',
        steps: [{ text: 'Ask an administrator for the right to read the Secret vc-$VC.' }],
      },
    ],
  },
  // Source: Argo CD.
  {
    id: 'argocd-manifest-error',
    rankedAs: 'waiting-or-restarting',
    alsoOccursWithoutVcluster: true,
    patterns: [
      /Manifest generation error \(cached\)/,
      /ComparisonError/,
      /failed to generate manifest for source/,
    ],
    meaning: 'Argo CD could not create the manifests. The end of the message names the reason.',
    causes: [
      {
        title: 'Argo CD could not create the manifests. The end of the message names the reason.',
        checkCommand: 'argocd app get APPLICATION',
      },
      {
        title: 'Helm rejects the values',
        supportingPatterns: [/helm template/],
        checkCommand: 'argocd app get APPLICATION',
      },
      {
        title: 'A file in valueFiles does not exist in the repository',
        supportingPatterns: [/no such file or directory/],
        checkCommand: 'argocd app get APPLICATION --output=yaml',
        outputIfConfirmed: 'valueFiles has a path that is not relative to the chart or $values.',
        steps: [{ text: 'Correct the path in the Application.' }],
      },
    ],
  },
  // Source: Argo CD.
  {
    id: 'argocd-sync-failed',
    rankedAs: 'waiting-or-restarting',
    alsoOccursWithoutVcluster: true,
    patterns: [
      /one or more (objects failed to apply|synchronization tasks (are not valid|completed unsuccessfully))/,
    ],
    meaning: 'The cluster rejects at least one object of the Application.',
    causes: [
      {
        title: 'An object was not applied',
        checkCommand: 'argocd app get APPLICATION --output=yaml',
        warningText: 'Do not sync with Replace or Force: both delete and recreate the StatefulSet.',
      },
    ],
  },
  // Source: Argo CD 3.4.
  {
    id: 'argocd-invalid-spec',
    rankedAs: 'rejected-object',
    alsoOccursWithoutVcluster: true,
    patterns: [
      /InvalidSpecError/,
      /Application referencing project \S+ which does not exist/,
      /app is not allowed in project/,
    ],
    meaning: 'Argo CD rejects the Application itself, and syncs nothing.',
    causes: [
      {
        title: 'Its project, source or destination is missing or not allowed',
        checkCommand: 'argocd app get APPLICATION',
        steps: [
          { text: 'Correct what the condition InvalidSpecError names, and apply the Application again.' },
        ],
      },
    ],
  },
  // Source: Argo CD 3.4.
  {
    id: 'argocd-requires-pruning',
    rankedAs: 'rejected-object',
    alsoOccursWithoutVcluster: true,
    patterns: [/\d resources require pruning/, /ignored \(requires pruning\)/],
    meaning: 'The sync left objects behind that are no longer rendered.',
    causes: [
      {
        title: 'Argo CD deletes objects only when it prunes',
        checkCommand: 'argocd app get APPLICATION',
        warningText: 'Do not prune a Namespace or a volume claim: that deletes its data.',
        steps: [{ text: 'Prune these objects by name. The plan for this change has the command.' }],
      },
    ],
  },
  // Source: Argo CD 3.4.
  {
    id: 'argocd-operation-running',
    rankedAs: 'rejected-object',
    alsoOccursWithoutVcluster: true,
    patterns: [/another operation is already in progress/],
    meaning: 'Argo CD runs only one sync of an Application at a time.',
    causes: [
      {
        title: 'Another sync is running, usually an automatic one',
        checkCommand: 'argocd app get APPLICATION --show-operation',
        steps: [{ text: 'Wait until it has finished, then repeat your command.' }],
      },
    ],
  },
  // Source: Argo CD 3.4.
  {
    id: 'argocd-permission-denied',
    rankedAs: 'rejected-object',
    alsoOccursWithoutVcluster: true,
    patterns: [/code = PermissionDenied desc = permission denied/],
    requiredContextPattern: argoCdCliLinePattern,
    meaning: 'Argo CD gives this answer for an Application that does not exist, or that you may not use.',
    causes: [
      {
        title: 'The Application has another name, or your role does not include it',
        checkCommand: 'kubectl get applications.argoproj.io --all-namespaces',
        steps: [
          {
            text: 'Use the name from this list. If it was right, ask an administrator of Argo CD for access.',
          },
        ],
      },
    ],
  },
  // Source: Argo CD 3.4.
  {
    id: 'argocd-out-of-sync',
    rankedAs: 'effect-of-another-fault',
    alsoOccursWithoutVcluster: true,
    patterns: [/Status: +OutOfSync/],
    meaning:
      'The Application is OutOfSync: a change is not synced yet, or Kubernetes fills in a field, such as a node port.',
    causes: [
      {
        title: 'A change is not synced yet, or Kubernetes fills in a field',
        checkCommand: 'argocd app get APPLICATION',
        steps: [
          {
            text: 'If only the Service stays OutOfSync after a sync, add its node ports to ignoreDifferences of the Application: the chart renders nodePort: 0.',
          },
        ],
      },
    ],
  },
  // Source: Flux helm-controller.
  {
    id: 'flux-helm-failed',
    rankedAs: 'waiting-or-restarting',
    alsoOccursWithoutVcluster: true,
    patterns: [
      /Helm (install|upgrade) failed for release/,
      /(install|upgrade) retries exhausted/,
      /RetriesExceeded/,
      /Helm rollback to previous release/,
    ],
    meaning: 'Flux stopped after Helm had failed. The first failed attempt names the reason.',
    causes: [
      {
        title: 'Helm or the host cluster rejects the release',
        checkCommand: 'kubectl describe helmrelease/$VC --namespace=$NS',
        warningText:
          'Do not set remediation.strategy to uninstall: Flux would delete the cluster when an upgrade fails.',
      },
      {
        title: 'The control plane needs more time than Flux allows',
        supportingPatterns: [/timed out|deadline exceeded/],
        checkCommand: 'kubectl get pods --namespace=$NS',
        outputIfConfirmed: 'The pods are ready now.',
        steps: [
          {
            text: 'Set spec.timeout of the HelmRelease to 10m.',
            commands: ['flux reconcile helmrelease $VC --reset --namespace=$NS'],
          },
        ],
      },
    ],
  },
  // Source: the code of Helm.
  {
    id: 'helm-wait-timeout',
    rankedAs: 'waiting-or-restarting',
    alsoOccursWithoutVcluster: true,
    patterns: [
      // kubectl, the scheduler and the kubelet use these words too.
      new RegExp(`(?:${helmFailurePattern.source}).*timed out waiting for the condition`),
      /Error: timed out waiting for the condition/,
      /(INSTALLATION|UPGRADE) FAILED: (context deadline exceeded|resource .* not ready)/,
      /release \S+ failed, and has been (rolled back|uninstalled) due to (atomic|rollback-on-failure)/,
    ],
    resolvedPattern: /STATUS: deployed/,
    meaning: 'Helm waited for the pods, which did not become ready in time. Their events show why.',
    causes: [
      {
        title: 'The pods are not ready in time',
        checkCommand: 'kubectl get events --sort-by=.lastTimestamp --namespace=$NS',
        warningText:
          'Do not use --rollback-on-failure for the first installation: Helm would remove everything when it takes too long.',
      },
    ],
  },
]
