import { t } from '../../../i18n/index.ts'
import type { Platform } from '../../chart/facts/platform.ts'
import {
  buildShellCommand,
  formatCommandText,
  type ShellOption,
  type PrintedCommand,
} from '../../text/shell/command.ts'
import {
  joinCommandLines,
  buildExitTrap,
  pipeCommands,
  buildFailFastSubshell,
  shellCode,
  buildRetryLoop,
} from '../../text/shell/compose.ts'
import { splitDottedPath, read } from '../../text/values/tree.ts'
import { type HostCheck, buildKubectlGetCheck } from './check.ts'
import type { ListFromValues, PostInstallStep } from './prerequisites.ts'
import { buildExecCommandForImage } from '../../chart/facts/image-programs.ts'
import type { JsonObject } from '../../text/json.ts'
import type { Release } from '../../config.ts'
import { findMirroredBusybox } from '../topology/images/images.ts'
import { listPullSecretNames } from './pull-secrets.ts'
import { hasPrivateNodes } from '../topology/paths.ts'

// Network policies only work if the network plugin of the host cluster enforces them. This file builds the
// check for that, the commands that turn enforcement on in each cloud, and a test that proves it.

const checkName = 'network-plugin'

/**
 * The ID that `buildKubectlGetCheck` gives to the check. The user ticks it once network policies are
 * enforced.
 */
export const enforcementCheckId = `software/${checkName}`

/**
 * The commands that turn enforcement on, with their caption. `otherHostVariant` has the commands for a second
 * kind of cluster in the same cloud.
 */
type EnablingHelp = Pick<NonNullable<HostCheck['help']>, 'label' | 'text' | 'otherHostVariant'>

const kubeSystemOption: ShellOption = ['--namespace', 'kube-system']
const controllerSettingKey = 'enable-network-policy-controller'

/**
 * Builds the commands for EKS. `aws eks update-addon` replaces the add-on's configuration and role, so the
 * user must fill in the placeholders with what the add-on has now. That command fails while they are not
 * filled in.
 */
function buildEksHelp(): EnablingHelp {
  const addOnOptions: readonly ShellOption[] = [
    ['--cluster-name', 'CLUSTER'],
    ['--addon-name', 'vpc-cni'],
  ]
  const createConfigMapCommand = buildShellCommand(
    'kubectl create configmap',
    'amazon-vpc-cni',
    ['--from-literal', `${controllerSettingKey}=true`],
    kubeSystemOption,
  )
  const patchConfigMapCommand = buildShellCommand(
    'kubectl patch',
    'configmap/amazon-vpc-cni',
    ['--patch', JSON.stringify({ data: { [controllerSettingKey]: 'true' } })],
    kubeSystemOption,
  )
  return {
    label: t`Without Auto Mode: replace CLUSTER, and run the first command. VALUES is its configurationValues with "enableNetworkPolicy": "true" added, as JSON in single quotes. ROLE_ARN is its serviceAccountRoleArn; omit that option if it has none.`,
    text: joinCommandLines(
      buildShellCommand('aws eks describe-addon', ...addOnOptions),
      buildShellCommand(
        'aws eks update-addon',
        ...addOnOptions,
        ['--resolve-conflicts', 'PRESERVE'],
        ['--service-account-role-arn', 'ROLE_ARN'],
        ['--configuration-values', 'VALUES'],
      ),
    ).text,
    otherHostVariant: {
      label: t`With Auto Mode:`,
      text: `${createConfigMapCommand.text} ||\n${patchConfigMapCommand.text}`,
    },
  }
}

const formatGkeUpdate = (option: ShellOption): string =>
  formatCommandText('gcloud container clusters update', 'CLUSTER', ['--location', 'LOCATION'], option)

/**
 * How the clouds turn enforcement on. Sources: amazon-eks-user-guide cni-network-policy-configure.adoc and
 * auto-net-pol.adoc; the help of gcloud for --enable-network-policy; azure-aks-docs use-network-policies.md
 * and upgrade-aks-ipam-and-dataplane.md.
 * @checked 2026-12-27
 */
const helpBuildersByPlatform: Readonly<Partial<Record<Platform, () => EnablingHelp>>> = {
  eks: buildEksHelp,
  gke: () => ({
    label: t`Not needed with Autopilot or Dataplane V2. This recreates all nodes. Replace CLUSTER and LOCATION.`,
    text: `${formatGkeUpdate(['--update-addons', 'NetworkPolicy=ENABLED'])} &&\n${formatGkeUpdate(['--enable-network-policy'])}`,
  }),
  aks: () => ({
    label: t`Not needed if Cilium, Calico or azure-npm runs. This reimages all nodes, and needs Azure CNI without Windows nodes. Replace CLUSTER and GROUP.`,
    text: formatCommandText(
      'az aks update',
      ['--name', 'CLUSTER'],
      ['--resource-group', 'GROUP'],
      ['--network-dataplane', 'cilium'],
    ),
  }),
}

/**
 * Builds the check to run before the installation. It gives only a hint; `listNetworkPolicyTestSteps` gives
 * the proof.
 */
export function buildNetworkPolicyCheck(platform: Platform | null): HostCheck {
  const check = platform === 'eks' ? buildEksConfigCheck() : buildPluginNameCheck()
  const enablingHelp = helpBuildersByPlatform[platform ?? 'other']?.()
  if (!enablingHelp) return check
  const title = t`Enforce all network policies of the host cluster`
  return { ...check, help: { ...enablingHelp, title, kind: 'commands' } }
}

function buildEksConfigCheck(): HostCheck {
  const title = t`Network policies are enabled (${controllerSettingKey} is "true"), or another network plugin enforces them`
  return buildKubectlGetCheck(checkName, title, 'configmap/amazon-vpc-cni', kubeSystemOption, [
    '--output',
    'yaml',
  ])
}

function buildPluginNameCheck(): HostCheck {
  const title = t`The network plugin enforces network policies (the command only shows its name)`
  return buildKubectlGetCheck(checkName, title, 'daemonsets', ['--all-namespaces'])
}

const denyIngressPolicyJson = JSON.stringify({
  apiVersion: 'networking.k8s.io/v1',
  kind: 'NetworkPolicy',
  metadata: { name: 'deny' },
  spec: { podSelector: {}, policyTypes: ['Ingress'] },
})

/** Builds the arguments that make a busybox container run a script. */
const toContainerCommand = (script: string) => buildExecCommandForImage('busybox', 'sh', '-c', script)

/**
 * Builds a script in which a client pod connects to a server pod, before and after a policy forbids that. The
 * pods belong to Deployments, because EKS applies no policy to a pod without an owner. The client prints the
 * verdict itself, so that a failure of kubectl cannot pass for a blocked connection.
 */
function buildTestCommands(values: JsonObject, release: Release): string {
  const mirroredImage = findMirroredBusybox(values)
  const testNamespace = 'network-policy-test'
  const namespaceOption: ShellOption = ['--namespace', testNamespace]
  const buildDeployCommand = (app: string, script: string) =>
    buildShellCommand(
      'kubectl create deployment',
      app,
      ['--image', mirroredImage ?? 'busybox:stable'],
      namespaceOption,
      toContainerCommand(script),
    )
  const execInClient = (script: string) =>
    buildShellCommand(
      'kubectl exec',
      'deployment/client',
      ['--container', 'busybox'],
      namespaceOption,
      toContainerCommand(script),
    )
  const requestScript = 'timeout 5 wget -q --spider http://server:8080/hostname'
  return buildFailFastSubshell(
    // If the namespace exists already, this stops the script before the exit trap could delete it.
    buildShellCommand('kubectl create namespace', testNamespace),
    buildExitTrap(buildShellCommand('kubectl delete', `namespace/${testNamespace}`)),
    ...(mirroredImage ? buildCopyLoginCommands(values, release, namespaceOption) : []),
    buildDeployCommand('server', 'httpd -f -p 8080 -h /etc'),
    buildDeployCommand('client', 'sleep 3600'),
    buildShellCommand('kubectl expose', 'deployment/server', ['--port', '8080'], namespaceOption),
    buildRetryLoop(execInClient(requestScript)),
    pipeCommands(
      shellCode`echo ${denyIngressPolicyJson}`,
      buildShellCommand('kubectl create', ['--filename', '-'], namespaceOption),
    ),
    shellCode`sleep 30`,
    execInClient(`${requestScript} && echo OPEN || echo BLOCKED`),
  ).text
}

/** Gives the pods of another namespace the pull secrets of the release. */
function buildCopyLoginCommands(
  values: JsonObject,
  release: Release,
  target: ShellOption,
): readonly PrintedCommand[] {
  const names = listPullSecretNames(values)
  if (names.length === 0) return []
  const patch = JSON.stringify({ imagePullSecrets: names.map((name) => ({ name })) })
  return [
    ...names.map((name) =>
      pipeCommands(
        buildShellCommand(
          'kubectl get',
          `secret/${name}`,
          ['--output', 'go-template={{index .data ".dockerconfigjson" | base64decode}}'],
          ['--namespace', release.namespace],
        ),
        buildShellCommand(
          'kubectl create secret generic',
          name,
          ['--type', 'kubernetes.io/dockerconfigjson'],
          ['--from-file', '.dockerconfigjson=/dev/stdin'],
          target,
        ),
      ),
    ),
    // Kubernetes creates this account shortly after the namespace.
    buildRetryLoop(buildShellCommand('kubectl patch', 'serviceaccount/default', ['--patch', patch], target)),
  ]
}

/** Proves that the host cluster enforces network policies, in a namespace that it deletes again. */
export const listNetworkPolicyTestSteps: ListFromValues<PostInstallStep> = (values, { release }) => {
  const usesPolicies = ['policies.networkPolicy', 'sync.toHost.networkPolicies'].some((section) =>
    read.isTrue(values, splitDottedPath(`${section}.enabled`)),
  )
  // With private nodes, the workloads do not run on the host cluster.
  if (!usesPolicies || hasPrivateNodes(values)) return []
  return [
    {
      id: 'enforcement',
      title: t`Test that network policies are enforced`,
      note: t`This runs two busybox pods in a temporary namespace, and must print BLOCKED. OPEN means that the host cluster ignores network policies, so tenants are not isolated.`,
      commands: [buildTestCommands(values, release)],
      runsInVirtualCluster: false,
    },
  ]
}
