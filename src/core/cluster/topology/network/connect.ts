import { extractUncheckedHost } from '../../../text/formats/host-name.ts'
import type { JsonObject } from '../../../text/json.ts'
import {
  type CommandPart,
  isInnerCommand,
  type ShellOption,
  type ShellWord,
} from '../../../text/shell/command.ts'
import { read, splitDottedPath } from '../../../text/values/tree.ts'
import { readRouteHost } from './api-name.ts'

// Chooses the arguments of `vcluster connect` for a virtual cluster on a host cluster.
//
// Without `--server`, the CLI forwards to the pod, and takes the port from `exportKubeConfig.server`. That
// fails unless it is 8443, on which the pod listens. With `--server`, the CLI uses that address, and forwards
// a port to 8443 only if it runs a command.
// Source: loft-sh/vcluster pkg/cli/connect_helm.go@v0.20.0,v0.36.1,v0.38.0, and docs/accuracy.md.

export interface ConnectTarget {
  readonly name: ShellWord
  readonly namespace: ShellWord
  readonly values: JsonObject
  /** Always passed, because the CLI would use the driver that was chosen last. */
  readonly driver?: string
}

/** The CLI's own choice is random, but `--server` must name the port. */
const forwardedPort = '18443'

export const readExportedServer = (values: JsonObject): string =>
  read.string(values, ['exportKubeConfig', 'server'])

export function listConnectArguments(
  target: ConnectTarget,
  ...parts: readonly CommandPart[]
): readonly CommandPart[] {
  const { name, namespace, driver = 'helm' } = target
  const serverOptions = listServerOptions(target, { runsCommand: parts.some(isInnerCommand) })
  return [name, ['--namespace', namespace], ['--driver', driver], ...serverOptions, ...parts]
}

export function listServerOptions(
  target: ConnectTarget,
  { runsCommand }: { readonly runsCommand: boolean },
): readonly ShellOption[] {
  // The driver of vCluster Platform rejects --server.
  if (target.driver === 'platform') return []
  const server = readExportedServer(target.values)
  if (!runsCommand) return isExposed(server, target) ? [['--server', server]] : []
  if (server === '' || /^https:\/\/[^:]+:8443$/.test(server)) return []
  // The exposed address may not work yet, and a check of the control plane must not depend on it.
  return [
    ['--server', `https://localhost:${forwardedPort}`],
    ['--local-port', forwardedPort],
  ]
}

/** Excludes a login, a path and a variable. */
const plainServerPattern = /^(?:https:\/\/)?[\w.:[\]-]+\/?$/
const internalHostPattern = /^(?:localhost|127\..*|.*\.svc(?:\..*)?)$/

function isExposed(server: string, { name, namespace, values }: ConnectTarget): boolean {
  const host = plainServerPattern.test(server) ? extractUncheckedHost(server) : null
  if (!host) return false
  if (['ingress', 'tlsRoute'].some((key) => readRouteHost(values, ['controlPlane', key]) === host))
    return true
  const [service, serviceNamespace = namespace, ...domain] = host.split('.')
  const isOwnService = service === name && serviceNamespace === namespace && domain.length === 0
  if (isOwnService || internalHostPattern.test(host)) return false
  // A further name in the certificate may belong to an Ingress that the user has written.
  const serviceType = read.string(values, splitDottedPath('controlPlane.service.spec.type'))
  return (
    ['LoadBalancer', 'NodePort'].includes(serviceType) ||
    read.list(values, splitDottedPath('controlPlane.proxy.extraSANs')).includes(host)
  )
}
