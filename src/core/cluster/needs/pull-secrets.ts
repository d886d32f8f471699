import type { Release } from '../../config.ts'
import type { JsonObject } from '../../text/json.ts'
import { read, splitDottedPath } from '../../text/values/tree.ts'
import { valuePaths } from '../topology/paths.ts'
import {
  formatCommandText,
  commandAfterDoubleDash,
  quotePlaceholder,
  type ShellOption,
} from '../../text/shell/command.ts'
import { describePlaceholders } from '../../text/shell/placeholder-note.ts'
import { defaultRegistrySettingPath } from '../topology/images/images.ts'
import { getDnsLocation } from '../topology/workloads.ts'
import { type HostCheck, buildKubectlGetCheck } from './check.ts'
import type { ListFromValues, PostInstallStep } from './prerequisites.ts'
import { findPrivateRegistry } from './registries.ts'
import { t } from '../../../i18n/index.ts'
import { parseDnsSubdomain } from '../../text/formats/names.ts'
import { listConnectArguments } from '../topology/network/connect.ts'

// Tenant pods get their pull secrets from one shared service account on the host cluster. With synced service
// accounts they do not use it, and neither does CoreDNS. Its login then belongs in the virtual cluster.

export const pullSecretPaths = ['workloadServiceAccount', 'serviceAccount'].map((account) =>
  splitDottedPath(`controlPlane.advanced.${account}.imagePullSecrets`),
)

export function listPullSecretNames(values: JsonObject): readonly string[] {
  const names = pullSecretPaths
    .flatMap((path) => read.list(values, path))
    .map((item) => read.string(item, ['name']))
  return [...new Set(names)].filter((name) => parseDnsSubdomain(name).ok)
}

/** Returns the private registry from which CoreDNS pulls without the user's pull secrets, or null. */
function findRegistryWithoutLogin(values: JsonObject): string | null {
  const areAccountsSynced = read.isTrue(values, splitDottedPath('sync.toHost.serviceAccounts.enabled'))
  if (!areAccountsSynced || getDnsLocation(values) !== 'pods' || listPullSecretNames(values).length === 0)
    return null
  const [mirror] = read.string(values, defaultRegistrySettingPath).split('/')
  return mirror || findPrivateRegistry(read.string(values, [...valuePaths.coredns, 'deployment', 'image']))
}

export function listDnsLoginChecks(values: JsonObject, release: Release): readonly HostCheck[] {
  const registry = findRegistryWithoutLogin(values)
  if (registry === null) return []
  const { title, note, commands } = buildDnsLoginStep(registry, release, values)
  return [
    {
      ...buildKubectlGetCheck(
        `dns-login/${release.namespace}/${registry}`,
        t`CoreDNS has a login for ${registry}`,
        'pods',
        ['--namespace', release.namespace],
      ),
      expectedOutput: t`Confirm this after the installation, when the CoreDNS pods are Running.`,
      help: { kind: 'commands', title, label: note, text: commands.join('\n') },
      ruleId: 'workload-account-unused',
    },
  ]
}

export const listDnsLoginSteps: ListFromValues<PostInstallStep> = (values, { release }) => {
  const registry = findRegistryWithoutLogin(values)
  return registry === null ? [] : [buildDnsLoginStep(registry, release, values)]
}

function buildDnsLoginStep(registry: string, release: Release, values: JsonObject): PostInstallStep {
  // The host cluster has a CoreDNS in kube-system too, so no command relies on the current context.
  const formatInside = (...words: readonly (string | ShellOption)[]): string =>
    formatCommandText(
      'vcluster connect',
      ...listConnectArguments(
        { ...release, values },
        commandAfterDoubleDash('kubectl', ...words, '--namespace=kube-system'),
      ),
    )
  const secret = 'registry-login'
  return {
    id: 'dns-login',
    title: t`Give CoreDNS a pull secret`,
    note: t`CoreDNS stays in ImagePullBackOff until you run this. ${describePlaceholders(['USER', 'PASSWORD'])} The last command replaces only CoreDNS pods that have not started. Tenants need such a Secret in each of their namespaces.`,
    commands: [
      formatInside(
        'create',
        'secret',
        'docker-registry',
        secret,
        `--docker-server=${registry}`,
        ['--docker-username', quotePlaceholder('USER')],
        ['--docker-password', quotePlaceholder('PASSWORD')],
      ),
      formatInside('patch', 'serviceaccount/coredns', `--patch=imagePullSecrets: [{name: ${secret}}]`),
      formatInside(
        'delete',
        'pods',
        '--selector=k8s-app in (kube-dns,vcluster-kube-dns)',
        '--field-selector=status.phase=Pending',
      ),
    ],
    runsInVirtualCluster: false,
  }
}
