import { t } from '../../../../i18n/index.ts'
import {
  type PrintedCommand,
  buildShellCommand,
  markAsReadFile,
  redirectToFile,
  type ShellWord,
  type ShellOption,
} from '../../../text/shell/command.ts'
import { buildExitTrap, buildFailFastSubshell, shellCode } from '../../../text/shell/compose.ts'
import { read } from '../../../text/values/tree.ts'
import {
  readContainerArgument,
  findEtcdClientPort,
  type NamedWorkload,
  type RunbookContext,
  type SecretKey,
  findSecretOfFile,
} from '../runbook-context.ts'
import { type CommandTarget, kubectl, type RunbookBlock, runbookBlock } from '../write.ts'
import { createWorkFolder, removeWorkFolder, runWithWorkFolder, getWorkFilePath } from './procedure.ts'
import { buildImageCommand, listImagePrograms } from '../../../chart/facts/image-programs.ts'

// Builds etcdctl commands for the etcd of a virtual cluster, whether it is embedded in the control plane,
// deployed by the chart, or external.

/** The three files that a client needs for TLS: the CA certificate, its own certificate, and its key. */
type TlsFiles<Item> = readonly [authority: Item, certificate: Item, key: Item]

/** An etcd, and how commands reach it. */
export interface EtcdAccess extends CommandTarget {
  /** The StatefulSet of its members, for which kubectl picks a ready pod; null for an external etcd. */
  readonly ref: string | null
  readonly endpoint: string
  /** Where the client certificates are; null if only the user has them. */
  readonly secrets: TlsFiles<SecretKey> | null
  /** The container of deployed etcd, and the certificates in it. Other pods have no etcdctl. */
  readonly container?: { readonly name: string; readonly files: TlsFiles<string> }
  /** Its image is the user's own, and may lack etcdctl. */
  readonly hasOwnImage?: boolean
}

const formatLoopbackUrl = (port: string): string => `https://127.0.0.1:${port}`

/**
 * Returns the access to embedded or deployed etcd as every chart has it by default. The client certificate of
 * embedded etcd is that of vCluster's debug shell.
 * Sources: loft-sh/vcluster pkg/util/debugshell/embedded_etcd.go@v0.36.1,
 * pkg/certs/constants.go@v0.20.6,v0.36.1.
 */
export function getDefaultEtcdAccess({ config, context }: CommandTarget, isEmbedded: boolean): EtcdAccess {
  const { name } = config.release
  const client = isEmbedded ? 'etcd-healthcheck-client' : 'etcd-server'
  const mapCertificates = <Item>(convert: (key: string) => Item): TlsFiles<Item> => [
    convert('etcd-ca.crt'),
    convert(`${client}.crt`),
    convert(`${client}.key`),
  ]
  return {
    config,
    context,
    ref: isEmbedded ? `statefulset/${name}` : `statefulset/${name}-etcd`,
    endpoint: formatLoopbackUrl('2379'),
    secrets: mapCertificates((key) => ({ secret: `${name}-certs`, key })),
    ...(!isEmbedded && {
      container: { name: 'etcd', files: mapCertificates((key) => `/run/config/pki/${key}`) },
    }),
  }
}

function findCertificateSecrets(
  workload: NamedWorkload,
  files: TlsFiles<string>,
): TlsFiles<SecretKey> | null {
  const [authority, certificate, key] = files.map((file) => findSecretOfFile(workload, file))
  return authority && certificate && key ? [authority, certificate, key] : null
}

/**
 * Returns the access to the etcd of a configuration; null if there is no etcd, or no pod to reach it through.
 */
export function findEtcdAccess(facts: RunbookContext): EtcdAccess | null {
  const { topology, controlPlane, deployedEtcd, config, context, view } = facts
  if (topology.store === 'embedded-etcd') {
    const isEmbedded = true
    return controlPlane.pods.length > 0 ? getDefaultEtcdAccess(facts, isEmbedded) : null
  }
  if (topology.store === 'external-etcd') {
    const section = read.object(view.effective, ['controlPlane', 'backingStore', 'etcd', 'external'])
    const file = (field: string): string => read.scalarAsString(section, ['tls', field])
    const endpoint = `https://${read.scalarAsString(section, ['endpoint']).replace(/^https:\/\//, '')}`
    const secrets = findCertificateSecrets(controlPlane, [file('caFile'), file('certFile'), file('keyFile')])
    return { config, context, ref: null, endpoint, secrets }
  }
  return deployedEtcd && deployedEtcd.pods.length > 0 ? getDeployedEtcdAccess(facts, deployedEtcd) : null
}

export function getDeployedEtcdAccess(facts: RunbookContext, etcd: NamedWorkload): EtcdAccess {
  const file = (flag: string): string => readContainerArgument(etcd.container, flag)
  const files = [file('trusted-ca-file'), file('cert-file'), file('key-file')] as const
  return {
    config: facts.config,
    context: facts.context,
    ref: etcd.kindAndName,
    endpoint: formatLoopbackUrl(findEtcdClientPort(facts)),
    secrets: findCertificateSecrets(etcd, files),
    container: { name: etcd.containerName, files },
    hasOwnImage: !listImagePrograms(read.scalarAsString(etcd.container, ['image']))?.includes('etcdctl'),
  }
}

/** The client certificates on the reader's machine. */
const certificateFiles = ['ca.crt', 'client.crt', 'client.key'] as const

/** Asks for the certificates if no Secret has them. */
export const askForEtcdCertificates = ({ secrets }: EtcdAccess): readonly RunbookBlock[] =>
  secrets
    ? []
    : [
        runbookBlock.text(
          t`Put the CA, the client certificate and its key into the current directory as ${certificateFiles.join(', ')}.`,
        ),
      ]

/** Returns the endpoint and TLS options of etcdctl. The endpoint is left out if `parts` already names one. */
function buildConnectionOptions(
  { endpoint }: EtcdAccess,
  parts: readonly (ShellWord | ShellOption)[],
  files: readonly ShellWord[],
) {
  const hasEndpointsOption = parts.some((part) => Array.isArray(part) && part[0] === '--endpoints')
  const options = ['--cacert', '--cert', '--key'].map((name, index): ShellOption => [
    name,
    files[index] ?? '',
  ])
  return hasEndpointsOption ? options : [['--endpoints', endpoint] as const, ...options]
}

/** Runs etcdctl on the reader's machine. Pass the command to `runWithEtcdConnection`. */
export const localEtcdctl = (
  etcd: EtcdAccess,
  verb: string,
  ...parts: readonly (ShellWord | ShellOption)[]
): PrintedCommand =>
  buildShellCommand(
    `etcdctl ${verb}`,
    ...parts,
    ...buildConnectionOptions(
      etcd,
      parts,
      etcd.secrets ? certificateFiles.map(getWorkFilePath) : certificateFiles.map(markAsReadFile),
    ),
  )

/**
 * Wraps commands so that they run with a temporary folder, the certificates in it, and a port forwarded to
 * `forwardTarget`, if that is set. All of these are removed afterwards.
 */
export function runWithEtcdConnection(
  etcd: EtcdAccess,
  forwardTarget: ShellWord | null,
  ...commands: readonly PrintedCommand[]
): PrintedCommand {
  const fetchCertificates = (etcd.secrets ?? []).map(({ secret, key }, index) =>
    kubectl(
      etcd,
      'get',
      `secret/${secret}`,
      ['--output', `go-template={{index .data ${JSON.stringify(key)}|base64decode}}`],
      redirectToFile(getWorkFilePath(certificateFiles[index] ?? '')),
    ),
  )
  if (forwardTarget === null) return runWithWorkFolder(...fetchCertificates, ...commands)
  const port = etcd.endpoint.split(':').at(-1) ?? ''
  return buildFailFastSubshell(
    createWorkFolder,
    shellCode`${kubectl(etcd, 'port-forward', forwardTarget, port, ['--address', '127.0.0.1'])} &`,
    buildExitTrap(removeWorkFolder, shellCode`kill $!`),
    ...fetchCertificates,
    // `$!` is the port-forward, and `kill -0` fails if it has ended. If the port was taken, another etcd
    // might answer.
    shellCode`sleep 3; kill -0 $!`,
    ...commands,
  )
}

/**
 * Runs etcdctl once: in a member whose image has it, else on the reader's machine. `member` is `pod/NAME`; by
 * default, a ready one.
 */
export function etcdctl(
  etcd: EtcdAccess,
  member: ShellWord | null,
  verb: string,
  ...parts: readonly (ShellWord | ShellOption)[]
): PrintedCommand {
  const { container, ref } = etcd
  if (!container || etcd.hasOwnImage || ref === null)
    return runWithEtcdConnection(etcd, member ?? ref, localEtcdctl(etcd, verb, ...parts))
  return kubectl(
    etcd,
    'exec',
    member ?? ref,
    ['--container', container.name],
    buildImageCommand(
      'etcd',
      'etcdctl',
      ...verb.split(' '),
      ...parts,
      ...buildConnectionOptions(etcd, parts, container.files),
    ),
  )
}
