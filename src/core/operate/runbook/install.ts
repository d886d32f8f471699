import { t } from '../../../i18n/index.ts'
import { getActiveFleet } from '../../cluster/assumptions/fleet.ts'
import { getDnsLocation, getCorednsLabels } from '../../cluster/topology/workloads.ts'
import { isEnabledWithExampleHostname } from '../../cluster/topology/missing-values.ts'
import { isGitOps, getInstallerOfDownload, tools } from '../../exchange/installers/tools.ts'
import type { JsonObject } from '../../text/json.ts'
import { buildShellCommand, markAsReadFile, redirectToFile, shellQuote } from '../../text/shell/command.ts'
import { resolveInstaller } from '../../cluster/assumptions/assume.ts'
import { buildConnectCommand, buildWorkerTokenCommand } from '../../exchange/installers/shared/commands.ts'
import {
  type PlatformConnection,
  buildPlatformConnection,
} from '../../exchange/installers/shared/connect-platform.ts'
import { buildDnsRecordSteps } from '../../exchange/installers/shared/dns-record.ts'
import { redact } from '../../cluster/secrets/index.ts'
import { isPrivateFile, privateFolder } from '../../exchange/installers/shared/private-files.ts'
import { buildInstallStages } from '../../exchange/installers/shared/install-files.ts'
import { buildFailFastSubshell, shellCode, wrapRawShellText } from '../../text/shell/compose.ts'
import { splitDottedPath, read } from '../../text/values/tree.ts'
import { installerTraitsById } from '../../tool-names.ts'
import {
  formatKubectlSelector,
  readObjectName,
  isEffectiveSettingTrue,
  getSecretAndLeaseNames,
  type RunbookContext,
} from './runbook-context.ts'
import { kubectl, type RunbookBlock, type RunbookSection, type SectionWriter, runbookBlock } from './write.ts'

// The runbook's sections on installing the virtual cluster, connecting to it, and joining private nodes.

const kubeconfigFile = 'kubeconfig.yaml'
const ingressPath = splitDottedPath('controlPlane.ingress')

const formatRouteRef = (route: JsonObject): string =>
  `${read.scalarAsString(route, ['kind']).toLowerCase()}/${readObjectName(route)}`

/**
 * Returns checks for the rendered ways to reach the API server without port forwarding: a Service, an Ingress
 * or a TLSRoute.
 */
function buildExposureChecks(facts: RunbookContext): readonly RunbookBlock[] {
  const { rendered, view } = facts
  const service = rendered.firstOfTemplate('service.yaml')
  const type = service ? read.scalarAsString(service, ['spec', 'type']) : ''
  const notesByServiceType: Readonly<Record<string, string>> = {
    LoadBalancer: t`EXTERNAL-IP is the address of the API server. <pending>: the load balancer could not be created.`,
    NodePort: t`The port after the colon is open on every node of the host cluster.`,
  }
  const routes = [...rendered.ofKind('Ingress'), ...rendered.ofKind('TLSRoute')]
  return [
    ...(service && notesByServiceType[type] !== undefined
      ? [
          runbookBlock.command(
            kubectl(facts, 'get', `service/${readObjectName(service)}`),
            notesByServiceType[type],
          ),
        ]
      : []),
    ...routes.map((route) =>
      runbookBlock.command(
        kubectl(facts, 'get', formatRouteRef(route)),
        t`The host name points to the control plane. TLS must pass through to it, because it verifies client certificates.`,
      ),
    ),
    // No TLS test if the Ingress still has the chart's example host, which cannot be reached.
    ...(isEnabledWithExampleHostname(view.effective, ingressPath)
      ? []
      : rendered.ofKind('Ingress').flatMap(buildPassthroughTest)),
  ]
}

/**
 * Explains TLS passthrough for an Ingress, and how to test it. Source: vcluster-docs
 * manage/accessing-vcluster.mdx.
 */
function buildPassthroughTest(ingress: JsonObject): readonly RunbookBlock[] {
  const host = read.scalarAsString(ingress, ['spec', 'rules', '0', 'host'])
  const name = shellQuote(host)
  // The options of openssl and their values are separate words.
  const openssl = buildShellCommand('openssl s_client', {
    shellText: `-connect ${name}:443 -servername ${name} </dev/null`,
  })
  return [
    runbookBlock.text(
      t`ingress-nginx passes TLS through only with the flag --enable-ssl-passthrough, which is off by default. Other controllers have their own setting.`,
    ),
    runbookBlock.command(
      openssl,
      t`The subject should be that of the control plane. "Kubernetes Ingress Controller Fake Certificate" or "ingress.local": the flag is missing.`,
    ),
  ]
}

/** Connects with the kubeconfig Secret and a forwarded port. */
function connectWithKubectl(facts: RunbookContext): readonly RunbookBlock[] {
  const service = facts.rendered.firstOfTemplate('service.yaml')
  if (!service) return []
  const ports = read.objectList(service, ['spec', 'ports'])
  const port = read.scalarAsString(ports.find(({ name }) => name === 'https') ?? ports[0] ?? {}, ['port'])
  const server = read.scalarAsString(facts.view.effective, ['exportKubeConfig', 'server'])
  const secret = `secret/${getSecretAndLeaseNames(facts).kubeConfigSecret}`
  const output = 'go-template={{.data.config | base64decode}}'
  return [
    runbookBlock.text(t`Or with kubectl alone:`),
    runbookBlock.command(
      [
        buildFailFastSubshell(
          shellCode`umask 077`,
          kubectl(facts, 'get', secret, ['--output', output], redirectToFile(kubeconfigFile)),
        ),
      ],
      t`You should get a kubeconfig with full access to the virtual cluster. "not found": the control plane is not ready yet.`,
    ),
    ...(server === ''
      ? [
          runbookBlock.command(
            kubectl(facts, 'port-forward', `service/${readObjectName(service)}`, `8443:${port}`),
            t`Leave this running and continue in a second terminal. The kubeconfig points to https://localhost:8443.`,
          ),
        ]
      : [runbookBlock.text(t`The kubeconfig points to ${server}.`)]),
    runbookBlock.command(
      buildShellCommand('kubectl get', 'namespaces', ['--kubeconfig', markAsReadFile(kubeconfigFile)]),
      t`You should see the namespaces of the virtual cluster, not those of the host cluster.`,
    ),
  ]
}

/** CoreDNS runs in the virtual cluster, unless it is embedded in the control plane. */
function buildCoreDnsCheck(facts: RunbookContext): readonly RunbookBlock[] {
  const { minor, view } = facts
  if (getDnsLocation(view.effective) !== 'pods') return []
  const label = formatKubectlSelector(getCorednsLabels(minor))
  return [
    runbookBlock.command(
      buildShellCommand('kubectl get', 'pods', ['--selector', label], ['--namespace', 'kube-system']),
      t`While you are connected, CoreDNS should be Running. Pending: the pods cannot be scheduled on the host cluster.`,
    ),
  ]
}

/** Explains the DNS record of the API server; returns null if it needs none. */
export const writeDnsSection: SectionWriter = ({ view, config }) => {
  const [step] = buildDnsRecordSteps(view.effective, config)
  if (!step) return null
  // The second argument says what the command can change: it only reads.
  const blocks = step.commands.map((text) =>
    runbookBlock.command(wrapRawShellText(text, { changeScope: 'nothing' }), step.note),
  )
  return { id: step.id, title: step.title, blocks }
}

export const writeConnectSection: SectionWriter = (facts) => ({
  id: 'connect',
  title: t`Connect`,
  blocks: [
    runbookBlock.command(
      buildConnectCommand(facts.config),
      t`If the command keeps running, it is forwarding a port: leave it open, and continue in a second terminal.`,
    ),
    runbookBlock.command(
      buildShellCommand('kubectl get', 'namespaces'),
      t`You should see the namespaces of the virtual cluster. kubectl now uses the virtual cluster; vcluster disconnect switches back. All other commands in this runbook are for the host cluster.`,
    ),
    ...buildCoreDnsCheck(facts),
    runbookBlock.command(buildShellCommand('vcluster disconnect')),
    ...connectWithKubectl(facts),
    ...buildExposureChecks(facts),
  ],
})

/**
 * Returns the instructions that connect the virtual cluster to vCluster Platform, which provides the licence.
 */
export const buildLicenceBlocks = ({
  reason,
  note,
  commands,
}: PlatformConnection): readonly RunbookBlock[] => [
  runbookBlock.introduction(`${reason}. ${note}`),
  runbookBlock.command(commands),
]

/** The commands of the runbook read a single file, but the download may have the secrets in a second one. */
export function warnOfSecretFiles({ config }: RunbookContext): readonly RunbookBlock[] {
  if (getInstallerOfDownload(config).valuesFiles) return []
  if (redact(config.overrides, config.notSecret).redactedSecrets.length === 0) return []
  const text = tools[resolveInstaller(config).tool].operations.takesValuesFile
    ? t`If your secrets are in the folder ${privateFolder}, pass their file with a second --values. Without it, the virtual cluster runs without these settings.`
    : t`The values contain secrets. Never commit a file from the folder ${privateFolder}: Install, in the wizard, has the step that applies it.`
  return [runbookBlock.warning(text)]
}

/**
 * For a virtual cluster that is installed together with others, the section has no commands, because they
 * would install it a second time.
 */
const writeFleetInstallSection = (facts: RunbookContext): RunbookSection => ({
  id: 'install',
  title: t`Install`,
  blocks: [
    ...warnOfSecretFiles(facts),
    runbookBlock.text(
      t`This virtual cluster is installed together with the others, from the folder vclusters. Follow Install in the wizard, and run the commands below from the root of your repository.`,
    ),
  ],
})

function describeSavingFiles(files: readonly string[], installer: Parameters<typeof isGitOps>[0]): string {
  const names = files.join(', ')
  if (names === 'values.yaml')
    return t`Save this configuration as values.yaml in the current directory. Other versions of the chart may not support all of its keys.`
  if (isGitOps(installer) && !files.some(isPrivateFile))
    return t`Save ${names} in the current directory. After these commands, commit it to the repository that ${installerTraitsById[installer.tool].title} watches.`
  return t`Save ${names} in the current directory.`
}

/** Explains the first installation; returns null if the release exists already. */
export const writeInstallSection: SectionWriter = (facts) => {
  const { config, catalog, view } = facts
  if (config.release.isUpgrade) return null
  if (getActiveFleet(config.cluster)) return writeFleetInstallSection(facts)
  const installer = getInstallerOfDownload(config)
  const target = tools[installer.tool]
  // Standalone and the Docker driver have a runbook of their own.
  if ('deploymentMode' in target.install) return null
  const files = installer.fileName ? [installer.fileName] : target.install.listDefaultFileNames(installer)
  const { release } = config
  const platform = buildPlatformConnection(target, {
    values: view.effective,
    chartMinor: facts.minor,
    release,
  })
  // The Secret with the licence needs the namespace first, unless the preparation has already created it.
  const hasNamespace = platform?.secret?.namespace === release.namespace
  const isPrepared = view.manualHostChecks.some(({ id }) => id === `namespace/${release.namespace}`)
  const namespaceCommands =
    hasNamespace && !isPrepared ? [buildShellCommand('kubectl create namespace', release.namespace)] : []
  const stages = buildInstallStages(
    target.install,
    { config, isNamespaceCreated: hasNamespace, chart: catalog, files, manifests: view.manifests },
    isGitOps(installer),
  )
  return {
    id: 'install',
    title: t`Install`,
    blocks: [
      ...warnOfSecretFiles(facts),
      runbookBlock.text(describeSavingFiles(files, installer)),
      ...namespaceCommands.map((create) => runbookBlock.command(create)),
      ...(platform ? buildLicenceBlocks(platform) : []),
      ...stages.map(({ commands, note }) =>
        runbookBlock.command(wrapRawShellText(commands, { changeScope: 'cluster' }), note),
      ),
      ...(target.install.connectsAfterInstall
        ? [
            runbookBlock.command(
              buildShellCommand('vcluster disconnect'),
              t`kubectl uses the host cluster again.`,
            ),
          ]
        : []),
    ],
  }
}

/**
 * Explains how to join private nodes; returns null without them. Needs no version check: both
 * `vcluster token` and private nodes exist since 0.26.
 */
export const writeJoinNodesSection: SectionWriter = (facts) =>
  isEffectiveSettingTrue(facts, ['privateNodes', 'enabled'])
    ? {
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
    : null
