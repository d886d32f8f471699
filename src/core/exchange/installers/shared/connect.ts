import { t } from '../../../../i18n/index.ts'
import { resolveInstaller } from '../../../cluster/assumptions/assume.ts'
import {
  type ConnectTarget,
  listConnectArguments,
  listServerOptions,
  readExportedServer,
} from '../../../cluster/topology/network/connect.ts'
import type { Config } from '../../../config.ts'
import {
  buildShellCommand,
  type CommandPart,
  commandAfterDoubleDash,
  formatInlineCommand,
  type PrintedCommand,
} from '../../../text/shell/command.ts'
import { installerTraitsById } from '../../../tool-names.ts'

type ConnectConfig = Pick<Config, 'cluster' | 'release' | 'overrides'>

/** Builds the command that points kubectl to a release's virtual cluster, or runs another command in it. */
export function buildConnectCommand(config: ConnectConfig, ...parts: readonly CommandPart[]): PrintedCommand {
  return buildShellCommand('vcluster connect', ...listConnectArguments(toTarget(config), ...parts))
}

function toTarget(config: ConnectConfig): ConnectTarget {
  const driver = installerTraitsById[resolveInstaller(config).tool].cliDriver ?? 'helm'
  return { ...config.release, values: config.overrides, driver }
}

/** Says what to expect of the command that `buildConnectCommand` builds without further parts. */
export function describeConnect(config: ConnectConfig): string {
  const target = toTarget(config)
  const server = readExportedServer(target.values)
  if (listServerOptions(target, { runsCommand: false }).length > 0)
    return t`${server} must already lead to the control plane. Otherwise, the command waits for 3 minutes, and fails.`
  const note = t`If the command keeps running, it is forwarding a port: leave it open, and continue in a second terminal.`
  if (listServerOptions(target, { runsCommand: true }).length === 0) return note
  const example = commandAfterDoubleDash('kubectl', 'get', 'namespaces')
  const command = formatInlineCommand('vcluster connect', ...listConnectArguments(target, example))
  return t`${note} Without Docker, it may fail because of exportKubeConfig.server. Then run each command like this: ${command}`
}
