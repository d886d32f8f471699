import { connectCommand, buildSyncerLogCommand } from './commands.ts'
import { settingEquals, settingIsEmpty, settingIsSet } from './shared-conditions.ts'
import type { LogSource, RepairStep, Symptom } from './symptom.ts'

// The known messages that appear when a certificate, a credential or a kubeconfig does not work.

/** How many characters of other text may lie between the parts of a message that a pattern looks for. */
const maxGapLength = 200

/** The programs with which people and pipelines connect to a cluster. `cli` is the vCluster CLI. */
const clientPrograms: readonly LogSource[] = ['kubectl', 'cli', 'argo-cd', 'flux', 'helm']

const connectAgainStep: RepairStep = {
  text: 'Connect again, which creates a new kubeconfig.',
  commands: [connectCommand],
}

/**
 * Matches what the API server logs when the certificate of a client has expired. The same x509 error in the
 * output of a client is about the certificate of the server.
 */
const expiredClientCertificatePattern = /Unable to authenticate the request.*certificate has expired/

/**
 * Matches an error of Microsoft Entra ID (`AADSTS…`) that names the issuer `https://kubernetes.default.svc`.
 */
const entraRejectsIssuerPattern = new RegExp(
  String.raw`AADSTS\d+: .{0,${maxGapLength}}https:\/\/kubernetes\.default\.svc`,
)

/** Matches Google's error `invalid_grant` if it names the issuer `https://kubernetes.default.svc`. */
const googleRejectsIssuerPattern = new RegExp(
  String.raw`invalid_grant.{0,${maxGapLength}}https:\/\/kubernetes\.default\.svc`,
)

/**
 * Source: the source code and issues of vCluster and kubectl.
 * @checked 2026-12-23
 */
export const authenticationSymptoms: readonly Symptom[] = [
  // Source: pkg/certs/ensure.go (renewal at start from v0.31.3, v0.32.2, v0.33.0).
  {
    id: 'certificate-expired',
    rankedAs: 'startup-failure',
    alsoOccursWithoutVcluster: true,
    patterns: [
      /x509: certificate has expired or is not yet valid/,
      /remote error: tls: expired certificate/,
      /\.crt\b.*\bEXPIRED\b/,
    ],
    meaning: 'A certificate has expired, or is not valid yet.',
    causes: [
      {
        title: 'The certificates of the control plane have expired',
        checkCommand: buildSyncerLogCommand({ lineCount: 20 }),
        outputIfConfirmed: 'The log names expired certificates as well.',
        warningText:
          'Never delete the Secret $VC-certs: it also holds the certificate authority, without which every kubeconfig and every pod loses access.',
        steps: [
          {
            text: 'On 0.26, upgrade to 0.27 first. A restart renews certificates only from 0.31.3, 0.32.2 and 0.33.0 on. k3s renews its own at a restart in any version, but not those of etcd.',
          },
          {
            text: 'Renew the certificates. The control plane and etcd restart: without persistent storage, this deletes all workloads and their volume claims.',
            commands: ['vcluster certs rotate $VC --namespace=$NS'],
          },
          {
            text: 'Connect again, because your kubeconfig has expired as well.',
            commands: [connectCommand],
          },
        ],
      },
      {
        title: 'Only your kubeconfig has expired',
        supportingPatterns: [expiredClientCertificatePattern],
        checkCommand: 'vcluster certs check $VC --namespace=$NS',
        outputIfConfirmed: 'All certificates of the control plane are valid.',
        steps: [connectAgainStep],
      },
      {
        title: 'The clock of a node is wrong',
        supportingPatterns: [/not yet valid: current time \S+ is before/],
        checkCommand: 'date -u',
        outputIfConfirmed: 'On the node, the time differs from the real one.',
        steps: [{ text: 'Repair the time service of the node.' }],
      },
    ],
  },
  {
    id: 'certificate-of-ingress',
    rankedAs: 'feature-failure',
    onlyFromSources: clientPrograms,
    alsoOccursWithoutVcluster: true,
    patterns: [
      /x509: certificate is valid for ingress\.local, not/,
      /Kubernetes Ingress Controller Fake Certificate/,
      /TRAEFIK DEFAULT CERT/,
      /certificate is valid for \S*traefik\.default, not/,
    ],
    meaning: 'The Ingress controller answers with its own certificate instead of passing the connection on.',
    causes: [
      {
        title: 'The Ingress does not pass TLS through',
        supportingConditions: [settingEquals('controlPlane.ingress.enabled', true)],
        lintRuleId: 'ingress-passthrough',
        checkCommand: 'kubectl describe ingress --namespace=$NS',
        outputIfConfirmed: 'The annotation for SSL passthrough is missing.',
        warningText:
          'Do not skip the verification of certificates: client certificates would still not arrive.',
        steps: [
          {
            text: 'Add the annotation for SSL passthrough of your controller to controlPlane.ingress.annotations. ingress-nginx also needs the flag --enable-ssl-passthrough.',
            editsValuesFile: true,
          },
          { text: 'Or use a load balancer instead of the Ingress.' },
        ],
      },
    ],
  },
  {
    id: 'anonymous',
    rankedAs: 'client-request-failure',
    onlyFromSources: clientPrograms,
    alsoOccursWithoutVcluster: true,
    patterns: [/User "system:anonymous" cannot/],
    meaning: 'The server sees you as anonymous, because your client certificate did not arrive.',
    causes: [
      {
        title: 'An Ingress or load balancer ends the TLS connection',
        supportingConditions: [settingEquals('controlPlane.ingress.enabled', true)],
        lintRuleId: 'ingress-passthrough',
        checkCommand: 'kubectl describe ingress --namespace=$NS',
        outputIfConfirmed: 'The annotation for SSL passthrough is missing.',
        warningText: 'Do not give system:anonymous any rights.',
        steps: [
          {
            text: 'Enable SSL passthrough. If TLS must end there, connect without --server first, and create a token.',
            editsValuesFile: true,
          },
        ],
      },
    ],
  },
  {
    id: 'certificate-other-name',
    rankedAs: 'client-request-failure',
    onlyFromSources: clientPrograms,
    alsoOccursWithoutVcluster: true,
    patterns: [/x509: (certificate is valid for|cannot validate certificate for) .+/],
    meaning: 'The certificate does not contain the address that you connect to.',
    causes: [
      {
        title: 'The address is missing from the certificate',
        supportingConditions: [settingIsEmpty('controlPlane.proxy.extraSANs')],
        lintRuleId: 'tlsroute-san',
        checkCommand: 'helm get values $VC --namespace=$NS',
        outputIfConfirmed: 'controlPlane.proxy.extraSANs lacks the address in the message.',
        steps: [
          {
            text: 'Add the host name or IP address to controlPlane.proxy.extraSANs. The control plane then creates a new certificate.',
            editsValuesFile: true,
          },
        ],
      },
      {
        title: 'vCluster 0.20.0 leaves out the host of the Ingress',
        requiredConditions: [settingIsSet('controlPlane.ingress.host')],
        fixedInVersions: ['0.20.1'],
        checkCommand: 'helm list --namespace=$NS',
        outputIfConfirmed: 'CHART is vcluster-0.20.0.',
        steps: [
          {
            text: 'Upgrade to 0.20.1 or later, or add the host to controlPlane.proxy.extraSANs.',
            editsValuesFile: true,
          },
        ],
      },
    ],
  },
  {
    id: 'certificate-unknown-authority',
    rankedAs: 'client-request-failure',
    onlyFromSources: clientPrograms,
    alsoOccursWithoutVcluster: true,
    needsEvidenceToPickCause: true,
    patterns: [/x509: certificate signed by unknown authority/],
    meaning: 'Your client does not trust the certificate of the server.',
    causes: [
      {
        title: 'An Ingress or load balancer ends the TLS connection',
        supportingPatterns: [/\bingress\b/i],
        supportingConditions: [settingEquals('controlPlane.ingress.enabled', true)],
        lintRuleId: 'ingress-passthrough',
        checkCommand: 'kubectl describe ingress --namespace=$NS',
        outputIfConfirmed: 'The annotation for SSL passthrough is missing.',
        steps: [
          {
            text: 'Enable SSL passthrough. If TLS must end there, use a kubeconfig with that CA and a token.',
            editsValuesFile: true,
          },
        ],
      },
      {
        title: 'Your kubeconfig belongs to an earlier cluster',
        checkCommand: 'kubectl get pods --namespace=$NS',
        outputIfConfirmed: 'The pod of the control plane is younger than your kubeconfig.',
        steps: [connectAgainStep],
      },
    ],
  },
  // Source: kubectl.
  {
    id: 'no-kubeconfig',
    rankedAs: 'client-request-failure',
    alsoOccursWithoutVcluster: true,
    patterns: [/The connection to the server localhost:8080 was refused/],
    meaning: 'kubectl has no kubeconfig, and tries a default address.',
    causes: [
      {
        title: 'No context is selected, or KUBECONFIG names a missing file',
        checkCommand: 'kubectl config current-context',
        outputIfConfirmed: 'The answer is "current-context is not set".',
        steps: [
          { text: 'Set KUBECONFIG to an existing kubeconfig, or select a context.' },
          {
            text: 'For a virtual cluster, connect from the context of its host cluster.',
            commands: [connectCommand],
          },
        ],
      },
    ],
  },
  {
    id: 'unauthorized',
    rankedAs: 'client-request-failure',
    onlyFromSources: clientPrograms,
    alsoOccursWithoutVcluster: true,
    needsEvidenceToPickCause: true,
    patterns: [
      /You must be logged in to the server/,
      /the server has asked for the client to provide credentials/,
    ],
    meaning: 'The server does not accept your login.',
    causes: [
      {
        title: 'An Ingress ends the TLS connection, so your client certificate does not arrive',
        supportingConditions: [settingEquals('controlPlane.ingress.enabled', true)],
        lintRuleId: 'ingress-passthrough',
        checkCommand: 'kubectl describe ingress --namespace=$NS',
        outputIfConfirmed: 'The annotation for SSL passthrough is missing.',
        steps: [{ text: 'Enable SSL passthrough, or use a kubeconfig with a token.', editsValuesFile: true }],
      },
      {
        title: 'Your kubeconfig belongs to an earlier cluster',
        checkCommand: 'kubectl config current-context',
        outputIfConfirmed: 'The context names the virtual cluster, which was recreated or restored.',
        steps: [connectAgainStep],
      },
    ],
  },
  // Source: vcluster pkg/cli/connect_helm.go.
  {
    id: 'kubeconfig-server-port',
    rankedAs: 'client-request-failure',
    patterns: [/unexpected server in kubeconfig: /],
    meaning: 'The vcluster CLI expects a host and a port in the address of the exported kubeconfig.',
    causes: [
      {
        title: 'exportKubeConfig.server has no port',
        requiredConditions: [settingIsSet('exportKubeConfig.server')],
        checkCommand: 'helm get values $VC --namespace=$NS',
        outputIfConfirmed: 'exportKubeConfig.server has the address in the message.',
        steps: [
          { text: 'Pass the address with --server, which needs no port.' },
          {
            text: 'If your computer cannot reach that address, put a command after --, and pass --server=https://localhost:18443 and --local-port=18443.',
          },
        ],
      },
    ],
  },
  // Source: public reports of AWS STS and Microsoft Entra ID (Azure/azure-workload-identity issue 616).
  {
    id: 'cloud-rejects-issuer',
    rankedAs: 'client-request-failure',
    alsoOccursWithoutVcluster: true,
    patterns: [
      /No OpenIDConnect provider found in your account for https:\/\/kubernetes\.default\.svc/,
      entraRejectsIssuerPattern,
      googleRejectsIssuerPattern,
    ],
    meaning:
      'The cloud rejects the token of a service account, because it does not trust the API server that issued it.',
    causes: [
      {
        title: 'The virtual cluster issued the token, and the cloud trusts only the host cluster',
        suspectSettingPaths: ['sync.toHost.serviceAccounts.enabled'],
        checkCommand: 'kubectl get serviceaccounts --namespace=$NS',
        outputIfConfirmed:
          'On the host cluster, a synced service account has a name with "-x-". The cloud must trust that name.',
        steps: [
          {
            text: 'Set sync.toHost.serviceAccounts.enabled to true, and let the cloud trust the synced service account, with its name and namespace on the host cluster.',
          },
          {
            text: 'Let the host cluster add the token to the pod. Tokens that a pod or webhook requests in the virtual cluster keep the issuer in the message.',
          },
        ],
      },
    ],
  },
  // Source: client-go clientcmd.
  {
    id: 'context-missing',
    rankedAs: 'client-request-failure',
    patterns: [/context "?[^"\n]+"? does not exist/, /context was not found for specified context/],
    meaning: 'The kubeconfig does not have this context.',
    causes: [
      {
        title: 'The context was removed, or another kubeconfig is active',
        checkCommand: 'kubectl config get-contexts',
        outputIfConfirmed: 'The context in the message is missing.',
        steps: [
          {
            text: 'Connect again, which creates the context.',
            commands: [connectCommand],
          },
        ],
      },
    ],
  },
  // Source: kubectl.
  {
    id: 'only-default-namespace',
    rankedAs: 'works-as-configured',
    patterns: [/No resources found in default namespace/],
    meaning: 'kubectl shows only the namespace "default", which is empty. This is not a fault.',
    causes: [
      {
        title: 'The objects are in other namespaces',
        checkCommand: 'kubectl get pods --all-namespaces',
        outputIfConfirmed: 'The pods are listed with their namespaces.',
        steps: [{ text: 'Add --all-namespaces, or name a namespace.' }],
      },
    ],
  },
]
