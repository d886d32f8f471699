import { t } from '../../../i18n/index.ts'
import type { JsonObject } from '../../text/json.ts'
import { buildShellCommand, formatCommandText, type ShellOption } from '../../text/shell/command.ts'
import { chainCommands } from '../../text/shell/compose.ts'
import { splitDottedPath, read } from '../../text/values/tree.ts'
import { getControlPlaneAccountName } from '../topology/cloud-use.ts'
import { type HostCheck, buildKubectlGetCheck } from './check.ts'
import type { ListFromValues, PostInstallStep } from './prerequisites.ts'

// Some settings need a part of vCluster that its chart does not install: the host path mapper, or the agent
// of vCluster Platform. This file lists the checks and installation steps for these companions.

/**
 * `own`: this virtual cluster needs its own mapper. `central`: it uses that of vCluster Platform. Null: it
 * needs none.
 */
function readMapperMode(values: JsonObject): 'own' | 'central' | null {
  const mapper = read.object(values, splitDottedPath('controlPlane.hostPathMapper'))
  if (!read.isTrue(mapper, ['enabled']) || read.isTrue(values, splitDottedPath('privateNodes.enabled')))
    return null
  return read.isTrue(mapper, ['central']) ? 'central' : 'own'
}

/**
 * Returns the step that installs the mapper. It mounts the kubeconfig of the virtual cluster, so it comes
 * after the installation. Sources: vcluster-docs control-plane/components/host-path-mapper.mdx;
 * loft-sh/vcluster-hostpath-mapper chart/hpm/templates/daemonset.yaml.
 * @checked 2026-12-27
 */
export const listHostPathMapperSteps: ListFromValues<PostInstallStep> = (
  values,
  { release: { name, namespace } },
) => {
  if (readMapperMode(values) !== 'own') return []
  const namespaceOption: ShellOption = ['--namespace', namespace]
  const account = getControlPlaneAccountName(values, name)
  const install = buildShellCommand(
    'helm upgrade',
    'vcluster-hpm',
    'vcluster-hpm',
    ['--install'],
    ['--repo', 'https://charts.loft.sh'],
    namespaceOption,
    ['--set-string', `VclusterReleaseName=${name}`],
    // `vc-NAME` is the usual name of the service account, and needs no option.
    ...(account === `vc-${name}` ? [] : [['--set-string', `serviceAccount.name=${account}`] as const]),
  )
  const wait = buildShellCommand(
    'kubectl rollout status',
    'daemonset/vcluster-hpm-hostpath-mapper',
    namespaceOption,
    ['--timeout', '5m'],
  )
  const notes = [
    t`Its pods mount host paths, which the namespace must allow. Its release notes say which version fits your vCluster.`,
    ...(read.isTrue(values, splitDottedPath('sync.toHost.namespaces.enabled'))
      ? [t`From 0.2.3, it does not work with namespace sync.`]
      : []),
  ]
  return [
    {
      id: 'mapper',
      title: t`Install the host path mapper`,
      note: notes.join(' '),
      commands: [chainCommands(install, wait).text],
      runsInVirtualCluster: false,
    },
  ]
}

/** Source: vcluster-docs platform/maintenance/monitoring/central-hostpath-mapper.mdx. */
const buildCentralMapperCheck = (): HostCheck =>
  buildKubectlGetCheck(
    'central-mapper',
    t`The Central HostPath Mapper is installed, from Apps in vCluster Platform`,
    'daemonsets',
    ['--all-namespaces'],
  )

/**
 * Automatic deletion needs the agent; sleep mode does not. Sources: vcluster-docs vcluster-yaml/deletion.mdx
 * and sleep.mdx, platform/administer/clusters/advanced/agent-config.mdx.
 */
const buildPlatformAgentCheck = (): HostCheck => ({
  ...buildKubectlGetCheck(
    'platform-agent',
    t`The agent of vCluster Platform runs, which deletes inactive virtual clusters`,
    'pods',
    ['--all-namespaces'],
    ['--selector', 'app=loft'],
  ),
  help: {
    title: t`Install the agent`,
    label: t`Replace PLATFORM_URL, and CLUSTER with a name for the host cluster. This gives vCluster Platform control of it.`,
    kind: 'commands',
    text: `${formatCommandText('vcluster platform login', 'PLATFORM_URL')} &&\n${formatCommandText('vcluster platform add cluster', 'CLUSTER')}`,
  },
})

const hasAutoDelete = (values: JsonObject): boolean =>
  ['deletion.auto', 'external.platform.autoDelete'].some(
    (section) => read.scalarAsString(values, splitDottedPath(`${section}.afterInactivity`)) !== '',
  )

export const listCompanionChecks: ListFromValues<HostCheck> = (values) => [
  ...(readMapperMode(values) === 'central' ? [buildCentralMapperCheck()] : []),
  ...(hasAutoDelete(values) ? [buildPlatformAgentCheck()] : []),
]
