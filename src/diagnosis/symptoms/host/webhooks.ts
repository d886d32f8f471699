import { componentsInAndOutsideVcluster } from '../shared-conditions.ts'
import type { RepairStep, Symptom } from '../symptom.ts'
import { policyRejectsSysctlsCause } from './keepalive.ts'

// The known messages that appear when a webhook or policy rejects or changes an object.

/**
 * Matches `admission webhook "validate.kyverno.svc" denied the request`, except for the webhook that enforces
 * the quotas of vCluster Platform.
 */
const policyWebhookDeniesPattern = /admission webhook "(?!quota\.loft\.sh)[^"]+" denied the request/

const readRuleStep: RepairStep = {
  text: 'Read the text behind "denied the request", which names the rule. Change the setting, or ask an administrator for an exemption. For a virtual cluster’s own pods, “Policies of the host” in the wizard meets common rules.',
  isFallbackAdvice: true,
}

/**
 * Source: the code of Kubernetes, and the manuals of its providers.
 * @checked 2026-12-23
 */
export const webhookSymptoms: readonly Symptom[] = [
  // Source: API server admission.
  {
    id: 'webhook-denies',
    rankedAs: 'rejected-object',
    alsoOccursWithoutVcluster: true,
    mayComeFromEitherApiServer: true,
    patterns: [policyWebhookDeniesPattern],
    meaning: 'A policy of the cluster rejects this object.',
    causes: [
      {
        title: 'A policy tool rejects the object',
        checkCommand: 'kubectl get validatingwebhookconfigurations',
        outputIfConfirmed: 'The list contains the webhook in the message, often of Kyverno or Gatekeeper.',
        warningText: 'Do not delete the webhook configuration.',
        steps: [
          readRuleStep,
          {
            text: 'For a virtual cluster’s own pods and workloads, the trial (render --trial) leads to each setting.',
            isFallbackAdvice: true,
          },
        ],
      },
      {
        title: 'Another Ingress uses the same host and path',
        supportingPatterns: [/is already defined in ingress/],
        checkCommand: 'kubectl get ingress --all-namespaces',
        outputIfConfirmed: 'HOSTS contains the host of the message elsewhere.',
        steps: [{ text: 'Use another host name in the Ingress of the workload.' }],
      },
      {
        title: 'Azure Policy rejects the object, as the Deployment Safeguards of AKS Automatic do',
        supportingPatterns: [/\[azurepolicy-/],
        checkCommand: 'kubectl get constraints',
        warningText: 'Do not delete the webhook configuration.',
        steps: [
          readRuleStep,
          {
            text: 'On AKS Automatic, ask an administrator to exclude the namespace: az aks safeguards update --resource-group GROUP --name CLUSTER --level Enforce --excluded-ns $NS',
          },
        ],
      },
      policyRejectsSysctlsCause,
    ],
  },
  // Source: apiserver admission/plugin/policy/validating.
  {
    id: 'admission-policy-denies',
    rankedAs: 'rejected-object',
    alsoOccursWithoutVcluster: true,
    mayComeFromEitherApiServer: true,
    patterns: [/ValidatingAdmissionPolicy '[^']+' (?:with binding '[^']+' )?denied request/],
    meaning: 'A policy of the cluster rejects this object.',
    causes: [
      {
        title: 'The object breaks a rule of a validating admission policy',
        // Without the next line, this cause would be ruled out for an object that is known not to belong to a
        // virtual cluster.
        appliesToComponents: componentsInAndOutsideVcluster,
        checkCommand: 'kubectl get validatingadmissionpolicies,validatingadmissionpolicybindings',
        outputIfConfirmed: 'The list contains the policy in the message.',
        steps: [
          {
            text: 'Read the text behind "denied request", which names the rule. Change the setting, or ask an administrator for an exemption. For a virtual cluster’s own pods, “Policies of the host” in the wizard meets common rules.',
            isFallbackAdvice: true,
          },
        ],
      },
    ],
  },
  // Source: the code of the API server.
  {
    id: 'webhook-unreachable',
    rankedAs: 'rejected-object',
    alsoOccursWithoutVcluster: true,
    mayComeFromEitherApiServer: true,
    patterns: [/failed calling webhook "/],
    meaning: 'The API server must ask a webhook about this object, and the webhook does not answer.',
    causes: [
      {
        title: 'The webhook has no ready pod',
        supportingPatterns: [/no endpoints available|connection refused|not found/],
        checkCommand: 'kubectl get validatingwebhookconfigurations,mutatingwebhookconfigurations',
        outputIfConfirmed:
          'The list contains the webhook in the message. Its service names the namespace of the pods to look at.',
        warningText: 'Do not let a security policy ignore failures.',
        steps: [
          {
            text: 'Find out why the pods of this service are not ready. They belong to the tool in the message.',
          },
        ],
      },
      {
        title: 'The webhook has an outdated certificate',
        supportingPatterns: [/x509/],
        checkCommand:
          'kubectl get validatingwebhookconfigurations --output=custom-columns=NAME:.metadata.name,CA:.webhooks[0].clientConfig.caBundle',
        outputIfConfirmed: 'CA is empty for this webhook, or unlike the certificate of its service.',
        steps: [
          {
            text: 'Run the upgrade of that tool again, often ingress-nginx, so that it writes its certificate.',
          },
        ],
      },
      {
        title: 'The webhook answers too slowly or cannot be reached',
        supportingPatterns: [/i\/o timeout|deadline exceeded/],
        checkCommand: 'kubectl get validatingwebhookconfigurations,mutatingwebhookconfigurations',
        outputIfConfirmed:
          'The list of one cluster contains the webhook in the message: the host cluster or the virtual one.',
        warningText: 'Do not let a security policy ignore failures.',
        steps: [
          {
            text: 'Look at the pods of its service in that cluster. If they run, a network policy or firewall between the API server and them is the next suspect.',
          },
        ],
      },
    ],
  },
  // Despite its ID, this symptom also covers Linkerd.
  // Source: vcluster issue 995.
  {
    id: 'istio-injection',
    rankedAs: 'internal-connection-failure',
    alsoOccursWithoutVcluster: true,
    patterns: [
      /istio-(?:proxy|init).*(?:failed|Back-off|Unhealthy|not ready|refused)/,
      /linkerd-(?:proxy|init).*(?:failed|Back-off|Unhealthy|not ready|refused)/,
    ],
    meaning: 'The proxy of a service mesh fails in this pod.',
    causes: [
      {
        title: 'The host namespace has sidecar injection enabled',
        checkCommand: 'kubectl get namespace $NS --show-labels',
        outputIfConfirmed: 'istio-injection or a similar label is set.',
        steps: [
          {
            text: 'Remove the label from the namespace, or set the annotation sidecar.istio.io/inject to "false" on the pods of the control plane and CoreDNS.',
          },
        ],
      },
    ],
  },
  // Source: vcluster issue 394.
  {
    id: 'host-webhook-changes-pods',
    rankedAs: 'feature-failure',
    patterns: [
      /pod-syncer.*(?:error in remove for path|invalid index referenced|Duplicate value)/,
      /SyncError.*(?:error in remove for path|invalid index referenced|Duplicate value)/,
    ],
    meaning: 'A webhook of the host cluster changes synced pods and makes them invalid.',
    causes: [
      {
        title: 'A webhook handles the pod in both clusters',
        checkCommand: 'kubectl get mutatingwebhookconfigurations',
        outputIfConfirmed: 'The list contains Istio, Linkerd, Kyverno or Vault.',
        steps: [
          {
            text: 'Exclude the namespace $NS from that webhook, or let only one of the two clusters inject.',
          },
        ],
      },
    ],
  },
]
