import { t } from '../../../i18n/index.ts'
import {
  type PrintedCommand,
  buildShellCommand,
  redirectToFile,
  type ShellWord,
  type ShellOption,
} from '../../../core/text/shell/command.ts'
import { buildExitTrap, buildFailFastSubshell, shellCode } from '../../../core/text/shell/compose.ts'
import { read } from '../../../core/text/values/tree.ts'
import {
  readContainerArgument,
  findEtcdClientPort,
  type NamedWorkload,
  type RunbookContext,
  type SecretKey,
  findSecretOfFile,
} from '../runbook-context.ts'
import { type CommandTarget, kubectl, type RunbookBlock, runbookBlock } from '../write.ts'
import { buildExecCommandForImage, listImagePrograms } from '../../../core/chart/facts/image-programs.ts'
import {
  backupsFolder,
  createWorkFolder,
  getBackupsPath,
  removeWorkFolder,
  runWithWorkFolder,
  getWorkFilePath,
} from '../../../core/text/shell/backup-files.ts'

// Builds etcdctl commands for the etcd of a virtual cluster, whether it is embedded in the control plane,
// deployed by the chart, or external.

/** One item, such as a file path, for each of the three files that a client needs for TLS. */
interface TlsFiles<Item> {
  readonly authority: Item
  readonly certificate: Item
  readonly privateKey: Item
}

/**
 * An etcd, and how commands reach it. From `CommandTarget`, it has the `config` and the kubectl `context`.
 */
export interface EtcdAccess extends CommandTarget {
  /** `statefulset/NAME`; null for an external etcd. */
  readonly statefulSetRef: string | null
  /**
   * `pod/NAME` of the member that commands talk to. Without it, kubectl picks a ready pod of the StatefulSet.
   */
  readonly memberPodRef?: ShellWord
  readonly endpoint: string
  /** The Secrets with the TLS files; null if only the user has these files. */
  readonly tlsSecrets: TlsFiles<SecretKey> | null
  /**
   * The container of deployed etcd, and the paths of the TLS files in it. It is not set for embedded or
   * external etcd.
   */
  readonly deployedContainer?: { readonly name: string; readonly files: TlsFiles<string> }
  /** The image of deployed etcd is not one that is known to contain etcdctl. */
  readonly mayLackEtcdctl?: boolean
}

type EtcdctlArgs = readonly (ShellWord | ShellOption)[]

const defaultClientPort = '2379'

/** The names of the TLS files on the user's machine. */
const localFileNames: TlsFiles<string> = {
  authority: 'ca.crt',
  certificate: 'client.crt',
  privateKey: 'client.key',
}

/**
 * Returns the access to the etcd of a configuration; null if there is no etcd, or no pod to reach it through.
 */
export function findEtcdAccess(runbookContext: RunbookContext): EtcdAccess | null {
  const { topology, controlPlane, deployedEtcd } = runbookContext
  if (topology.store === 'embedded-etcd') {
    return controlPlane.pods.length > 0 ? getEmbeddedEtcdAccess(runbookContext) : null
  }
  if (topology.store === 'external-etcd') return getExternalEtcdAccess(runbookContext)
  if (!deployedEtcd || deployedEtcd.pods.length === 0) return null
  return getDeployedEtcdAccess(runbookContext, deployedEtcd)
}

/** Reads the access to deployed etcd from its rendered StatefulSet. */
export function getDeployedEtcdAccess(
  runbookContext: RunbookContext,
  etcdWorkload: NamedWorkload,
): EtcdAccess {
  const { container } = etcdWorkload
  const filePaths = {
    authority: readContainerArgument(container, 'trusted-ca-file'),
    certificate: readContainerArgument(container, 'cert-file'),
    privateKey: readContainerArgument(container, 'key-file'),
  }
  const knownPrograms = listImagePrograms(read.scalarAsString(container, ['image'])) ?? []
  return {
    config: runbookContext.config,
    context: runbookContext.context,
    statefulSetRef: etcdWorkload.kindAndName,
    endpoint: formatLoopbackUrl(findEtcdClientPort(runbookContext)),
    tlsSecrets: findTlsSecrets(etcdWorkload, filePaths),
    deployedContainer: { name: etcdWorkload.containerName, files: filePaths },
    mayLackEtcdctl: !knownPrograms.includes('etcdctl'),
  }
}

/**
 * Returns the access to embedded or deployed etcd as every chart has it by default. Source: loft-sh/vcluster
 * pkg/certs/constants.go@v0.20.6,v0.36.1.
 */
export function getDefaultEtcdAccess(target: CommandTarget, isEmbedded: boolean): EtcdAccess {
  if (isEmbedded) return getEmbeddedEtcdAccess(target)
  const { name } = target.config.release
  const fileNames = getChartFileNames('etcd-server')
  return {
    config: target.config,
    context: target.context,
    statefulSetRef: `statefulset/${name}-etcd`,
    endpoint: formatLoopbackUrl(defaultClientPort),
    tlsSecrets: mapTlsFiles(fileNames, (fileName) => ({ secret: `${name}-certs`, key: fileName })),
    deployedContainer: {
      name: 'etcd',
      files: mapTlsFiles(fileNames, (fileName) => `/run/config/pki/${fileName}`),
    },
  }
}

/**
 * Uses the same client certificate as vCluster's debug shell. Source: loft-sh/vcluster
 * pkg/util/debugshell/embedded_etcd.go@v0.36.1.
 */
function getEmbeddedEtcdAccess(target: CommandTarget): EtcdAccess {
  const { name } = target.config.release
  const fileNames = getChartFileNames('etcd-healthcheck-client')
  return {
    config: target.config,
    context: target.context,
    statefulSetRef: `statefulset/${name}`,
    endpoint: formatLoopbackUrl(defaultClientPort),
    tlsSecrets: mapTlsFiles(fileNames, (fileName) => ({ secret: `${name}-certs`, key: fileName })),
  }
}

function getExternalEtcdAccess({
  config,
  context: kubeContext,
  view,
  controlPlane,
}: RunbookContext): EtcdAccess {
  const settings = read.object(view.effectiveValues, ['controlPlane', 'backingStore', 'etcd', 'external'])
  const address = read.scalarAsString(settings, ['endpoint']).replace(/^https:\/\//, '')
  const secrets = findTlsSecrets(controlPlane, {
    authority: read.scalarAsString(settings, ['tls', 'caFile']),
    certificate: read.scalarAsString(settings, ['tls', 'certFile']),
    privateKey: read.scalarAsString(settings, ['tls', 'keyFile']),
  })
  return {
    config,
    context: kubeContext,
    statefulSetRef: null,
    endpoint: `https://${address}`,
    tlsSecrets: secrets,
  }
}

/**
 * Builds a complete etcdctl command. It runs in a pod of deployed etcd if the image has etcdctl, and
 * otherwise on the user's machine.
 */
export function etcdctl(access: EtcdAccess, verb: string, ...etcdctlArgs: EtcdctlArgs): PrintedCommand {
  const { deployedContainer, statefulSetRef } = access
  const isDeployedEtcd = deployedContainer !== undefined && statefulSetRef !== null
  if (!isDeployedEtcd || access.mayLackEtcdctl) {
    return wrapWithEtcdConnection(access, buildLocalEtcdctlCommand(access, verb, ...etcdctlArgs))
  }

  const connectionOptions = buildConnectionOptions(access, etcdctlArgs, deployedContainer.files)
  const commandInPod = buildExecCommandForImage(
    'etcd', // The compiler checks that this image contains the program.
    'etcdctl',
    ...verb.split(' '),
    ...etcdctlArgs,
    ...connectionOptions,
  )
  return kubectl(
    access,
    'exec',
    access.memberPodRef ?? statefulSetRef,
    ['--container', deployedContainer.name],
    commandInPod,
  )
}

/** Builds an etcdctl command for the user's machine. It works only inside `wrapWithEtcdConnection`. */
export function buildLocalEtcdctlCommand(
  access: EtcdAccess,
  verb: string,
  ...etcdctlArgs: EtcdctlArgs
): PrintedCommand {
  // Files from Secrets are downloaded into the work folder. The user's own are beside the backups.
  const areFilesFromSecrets = access.tlsSecrets !== null
  const filePaths = mapTlsFiles(localFileNames, areFilesFromSecrets ? getWorkFilePath : getBackupsPath)
  return buildShellCommand(
    `etcdctl ${verb}`,
    ...etcdctlArgs,
    ...buildConnectionOptions(access, etcdctlArgs, filePaths),
  )
}

/**
 * Wraps commands in a script that downloads the TLS files into a temporary work folder, and forwards a port
 * to etcd unless it is external. The script cleans up both at its end.
 */
export function wrapWithEtcdConnection(
  access: EtcdAccess,
  ...commands: readonly PrintedCommand[]
): PrintedCommand {
  const downloadCommands = buildTlsDownloadCommands(access)
  const forwardTarget = access.memberPodRef ?? access.statefulSetRef
  const isExternalEtcd = forwardTarget === null
  if (isExternalEtcd) return runWithWorkFolder(...downloadCommands, ...commands)

  const port = access.endpoint.split(':').at(-1) ?? ''
  const forwardCommand = kubectl(access, 'port-forward', forwardTarget, port, ['--address', '127.0.0.1'])
  return buildFailFastSubshell(
    createWorkFolder,
    shellCode`${forwardCommand} &`,
    buildExitTrap(removeWorkFolder, shellCode`kill $!`),
    ...downloadCommands,
    // `$!` is the port-forward, and `kill -0` fails if it has ended. If the port was taken, another etcd
    // might answer.
    shellCode`sleep 3; kill -0 $!`,
    ...commands,
  )
}

/** Asks the user for the TLS files; empty if Secrets have them. */
export function buildEtcdCertificatesPrompt(access: EtcdAccess): readonly RunbookBlock[] {
  if (access.tlsSecrets) return []
  const fileNames = Object.values(localFileNames).join(', ')
  return [
    runbookBlock.text(
      t`Put the CA, the client certificate and its key into ${backupsFolder} as ${fileNames}.`,
    ),
  ]
}

function buildTlsDownloadCommands(access: EtcdAccess): readonly PrintedCommand[] {
  if (!access.tlsSecrets) return []
  const buildDownload = ({ secret, key }: SecretKey, fileName: string): PrintedCommand =>
    kubectl(
      access,
      'get',
      `secret/${secret}`,
      ['--output', `go-template={{index .data ${JSON.stringify(key)}|base64decode}}`],
      redirectToFile(getWorkFilePath(fileName)),
    )
  return [
    buildDownload(access.tlsSecrets.authority, localFileNames.authority),
    buildDownload(access.tlsSecrets.certificate, localFileNames.certificate),
    buildDownload(access.tlsSecrets.privateKey, localFileNames.privateKey),
  ]
}

/**
 * Returns the endpoint and TLS options of etcdctl. The endpoint is left out if the arguments already name
 * one.
 */
function buildConnectionOptions(
  access: EtcdAccess,
  etcdctlArgs: EtcdctlArgs,
  filePaths: TlsFiles<ShellWord>,
): readonly ShellOption[] {
  const tlsOptions: readonly ShellOption[] = [
    ['--cacert', filePaths.authority],
    ['--cert', filePaths.certificate],
    ['--key', filePaths.privateKey],
  ]
  const hasEndpointsOption = etcdctlArgs.some((arg) => Array.isArray(arg) && arg[0] === '--endpoints')
  return hasEndpointsOption ? tlsOptions : [['--endpoints', access.endpoint], ...tlsOptions]
}

/** Finds the Secrets from which a workload mounts the TLS files; null unless all three come from a Secret. */
function findTlsSecrets(workload: NamedWorkload, filePaths: TlsFiles<string>): TlsFiles<SecretKey> | null {
  const { authority, certificate, privateKey } = mapTlsFiles(filePaths, (filePath) =>
    findSecretOfFile(workload, filePath),
  )
  return authority && certificate && privateKey ? { authority, certificate, privateKey } : null
}

function getChartFileNames(clientName: string): TlsFiles<string> {
  return { authority: 'etcd-ca.crt', certificate: `${clientName}.crt`, privateKey: `${clientName}.key` }
}

function mapTlsFiles<Result>(files: TlsFiles<string>, convert: (file: string) => Result): TlsFiles<Result> {
  return {
    authority: convert(files.authority),
    certificate: convert(files.certificate),
    privateKey: convert(files.privateKey),
  }
}

function formatLoopbackUrl(port: string): string {
  return `https://127.0.0.1:${port}`
}

/** Makes commands talk to the member in the given pod. For null, kubectl keeps choosing any ready member. */
export function selectEtcdMember(access: EtcdAccess, podName: string | null): EtcdAccess {
  return podName ? { ...access, memberPodRef: `pod/${podName}` } : access
}
