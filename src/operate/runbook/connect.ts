import { t } from '../../i18n/index.ts'
import { isEnabledWithExampleHostname } from '../../core/cluster/topology/missing-values.ts'
import { getDnsLocation, getCorednsLabels } from '../../core/cluster/topology/workloads.ts'
import { buildWorkerTokenCommand } from '../../core/exchange/installers/shared/commands.ts'
import { buildDnsRecordSteps } from '../../core/exchange/installers/shared/dns-record.ts'
import type { JsonObject } from '../../core/text/json.ts'
import {
  buildShellCommand,
  concatShellWords,
  type ShellWord,
  toInputFileArgument,
  toOutputFileArgument,
  redirectToFile,
  shellQuote,
} from '../../core/text/shell/command.ts'
import { getBackupsPath, getWorkFilePath, runWithWorkFolder } from '../../core/text/shell/backup-files.ts'
import { shellCode, wrapRawShellText } from '../../core/text/shell/compose.ts'
import { splitDottedPath, read } from '../../core/text/values/tree.ts'
import {
  formatKubectlSelector,
  readObjectName,
  getSecretAndLeaseNames,
  type RunbookContext,
} from './runbook-context.ts'
import { kubectl, type RunbookBlock, type RunbookSection, runbookBlock } from './write.ts'
import { hasPrivateNodes } from '../../core/cluster/topology/paths.ts'
import { buildConnectCommand, describeConnect } from '../../core/exchange/installers/shared/connect.ts'

// The runbook's sections on reaching the API server of a virtual cluster: its DNS record, connecting to it,
// and joining private nodes.

const ingressPath = splitDottedPath('controlPlane.ingress')

/** Explains the DNS record of the API server; returns null if it needs none. */
export function buildDnsRecordSection({ view, config }: RunbookContext): RunbookSection | null {
  // There is at most one step. Its commands only show the address for the record, so they change nothing.
  const [step] = buildDnsRecordSteps(view.effectiveValues, config)
  if (!step) return null
  const blocks = step.commands.map((text) =>
    runbookBlock.command(wrapRawShellText(text, { changeScope: 'nothing' }), step.note),
  )
  return { id: step.id, title: step.title, blocks }
}

export function buildConnectSection(context: RunbookContext): RunbookSection {
  return {
    id: 'connect',
    title: t`Connect`,
    blocks: [
      runbookBlock.command(buildConnectCommand(context.config), describeConnect(context.config)),
      runbookBlock.command(
        buildShellCommand('kubectl get', 'namespaces'),
        t`You should see the namespaces of the virtual cluster. kubectl now uses the virtual cluster; vcluster disconnect switches back. All other commands in this runbook are for the host cluster.`,
      ),
      ...buildCoreDnsCheck(context),
      runbookBlock.command(buildShellCommand('vcluster disconnect')),
      ...buildKubectlConnectionBlocks(context),
      ...buildExposedServiceCheck(context),
      ...buildRouteChecks(context),
    ],
  }
}

/**
 * Explains how to join private nodes; returns null without them. Needs no version check: both
 * `vcluster token` and private nodes exist since 0.26.
 */
export function buildJoinNodesSection(context: RunbookContext): RunbookSection | null {
  if (!hasPrivateNodes(context.view.effectiveValues)) return null
  return {
    id: 'join-nodes',
    title: t`Join nodes`,
    blocks: [
      runbookBlock.text(
        t`Connect as above, then create a token. Keep it secret: anyone who has it can add a node.`,
      ),
      runbookBlock.command(
        buildWorkerTokenCommand(),
        t`You should see a join command for the node. The node must be able to reach the API server at the address in it, so a cluster-internal address does not work.`,
      ),
      runbookBlock.text(t`Run that command as root on each node.`),
      runbookBlock.command(
        buildShellCommand('kubectl get', 'nodes', ['--output', 'wide']),
        t`While you are connected, every node should be Ready within minutes. If not, read the log of the kubelet on the node.`,
      ),
    ],
  }
}

/** Returns the check that CoreDNS runs; empty unless it has pods of its own on the host cluster. */
function buildCoreDnsCheck({ minor, view }: RunbookContext): readonly RunbookBlock[] {
  if (getDnsLocation(view.effectiveValues) !== 'pods') return []
  const selector = formatKubectlSelector(getCorednsLabels(minor))
  return [
    runbookBlock.command(
      buildShellCommand('kubectl get', 'pods', ['--selector', selector], ['--namespace', 'kube-system']),
      t`While you are connected, CoreDNS should be Running. Pending: the pods cannot be scheduled on the host cluster.`,
    ),
  ]
}

/** Explains how to connect without the vCluster CLI, with the kubeconfig from its Secret. */
function buildKubectlConnectionBlocks(context: RunbookContext): readonly RunbookBlock[] {
  const service = context.rendered.findFirstObjectOfTemplate('service.yaml')
  if (!service) return []
  return [
    runbookBlock.text(t`Or with kubectl alone:`),
    buildSaveKubeconfigBlock(context),
    buildServerAddressBlock(context, service),
    runbookBlock.command(
      buildShellCommand('kubectl get', 'namespaces', [
        '--kubeconfig',
        toInputFileArgument(getKubeconfigPath(context)),
      ]),
      t`You should see the namespaces of the virtual cluster, not those of the host cluster.`,
    ),
  ]
}

const getKubeconfigPath = ({ config: { release } }: RunbookContext): ShellWord =>
  concatShellWords(getBackupsPath(''), `${release.name}.${release.namespace}.kubeconfig.yaml`)

function buildSaveKubeconfigBlock(context: RunbookContext): RunbookBlock {
  const [download, kubeconfig] = [getWorkFilePath('kubeconfig'), getKubeconfigPath(context)]
  const { kubeConfigSecret } = getSecretAndLeaseNames(context)
  const saveCommand = kubectl(
    context,
    'get',
    `secret/${kubeConfigSecret}`,
    ['--output', 'go-template={{.data.config | base64decode}}'],
    redirectToFile(download),
  )
  const account = read.string(context.view.effectiveValues, ['exportKubeConfig', 'serviceAccount', 'name'])
  return runbookBlock.titledCommand(
    t`Save the kubeconfig`,
    runWithWorkFolder(
      shellCode`umask 077`,
      saveCommand,
      buildShellCommand('mv -f', toInputFileArgument(download), toOutputFileArgument(kubeconfig)),
      shellCode`echo Kubeconfig: ${kubeconfig}`,
    ),
    account
      ? t`You should get a kubeconfig with the rights of the service account ${account}. "not found": the control plane is not ready yet, or the account does not exist.`
      : t`You should get a kubeconfig with full access to the virtual cluster. "not found": the control plane is not ready yet.`,
  )
}

/** Names the server in the kubeconfig. If the values set none, the block forwards a local port instead. */
function buildServerAddressBlock(context: RunbookContext, service: JsonObject): RunbookBlock {
  const serverUrl = read.scalarAsString(context.view.effectiveValues, ['exportKubeConfig', 'server'])
  if (serverUrl !== '') return runbookBlock.text(t`The kubeconfig points to ${serverUrl}.`)

  const ports = read.objectList(service, ['spec', 'ports'])
  const apiPort = ports.find(({ name }) => name === 'https') ?? ports[0] ?? {}
  const portNumber = read.scalarAsString(apiPort, ['port'])
  return runbookBlock.command(
    kubectl(context, 'port-forward', `service/${readObjectName(service)}`, `8443:${portNumber}`),
    t`Leave this running and continue in a second terminal. The kubeconfig points to https://localhost:8443.`,
  )
}

/** Returns the check of the API server's Service; empty unless it is a LoadBalancer or a NodePort. */
function buildExposedServiceCheck(context: RunbookContext): readonly RunbookBlock[] {
  const service = context.rendered.findFirstObjectOfTemplate('service.yaml')
  if (!service) return []
  const notesByServiceType: Readonly<Record<string, string>> = {
    LoadBalancer: t`EXTERNAL-IP is the address of the API server. <pending>: the load balancer could not be created.`,
    NodePort: t`The port after the colon is open on every node of the host cluster.`,
  }
  const note = notesByServiceType[read.scalarAsString(service, ['spec', 'type'])]
  if (note === undefined) return []
  return [runbookBlock.command(kubectl(context, 'get', `service/${readObjectName(service)}`), note)]
}

/** Returns the checks of each rendered Ingress and TLSRoute. */
function buildRouteChecks(context: RunbookContext): readonly RunbookBlock[] {
  const { rendered, view } = context
  const ingresses = rendered.ofKind('Ingress')
  const routeChecks = [...ingresses, ...rendered.ofKind('TLSRoute')].map((route) =>
    runbookBlock.command(
      kubectl(context, 'get', formatKindAndName(route)),
      t`The host name points to the control plane. TLS must pass through to it, because it verifies client certificates.`,
    ),
  )
  // The chart's example host cannot be reached, so TLS cannot be tested with it.
  if (isEnabledWithExampleHostname(view.effectiveValues, ingressPath)) return routeChecks
  return [...routeChecks, ...ingresses.flatMap(buildPassthroughTest)]
}

function formatKindAndName(object: JsonObject): string {
  return `${read.scalarAsString(object, ['kind']).toLowerCase()}/${readObjectName(object)}`
}

/**
 * Explains TLS passthrough for an Ingress, and how to test it. Source: vcluster-docs
 * manage/accessing-vcluster.mdx.
 */
function buildPassthroughTest(ingress: JsonObject): readonly RunbookBlock[] {
  const quotedHost = shellQuote(read.scalarAsString(ingress, ['spec', 'rules', '0', 'host']))
  // openssl takes `-name value`, but `buildShellCommand` prints options as `--name=value`. The options are
  // therefore passed as raw shell text.
  const opensslCommand = buildShellCommand('openssl s_client', {
    shellText: `-connect ${quotedHost}:443 -servername ${quotedHost} </dev/null`,
  })
  return [
    runbookBlock.text(
      t`ingress-nginx passes TLS through only with the flag --enable-ssl-passthrough, which is off by default. Other controllers have their own setting.`,
    ),
    runbookBlock.command(
      opensslCommand,
      t`The subject should be that of the control plane. "Kubernetes Ingress Controller Fake Certificate" or "ingress.local": the flag is missing.`,
    ),
  ]
}
