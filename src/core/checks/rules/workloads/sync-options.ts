import { t } from '../../../../i18n/index.ts'
import type { JsonObject, Path } from '../../../text/json.ts'
import { formatPath, getAtPath, splitDottedPath, read } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import { isSectionSwitchedOn } from './host-sync.ts'
import type { RawFinding, Rule, RuleContext } from '../../engine/rule.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import { skipWithPrivateNodes } from './skip-with-private-nodes.ts'
import { listDnsLoginChecks, pullSecretPaths } from '../../../cluster/needs/pull-secrets.ts'

// vCluster syncs the pods of tenants, and the resources that they use, to the host cluster. These rules
// report sync settings that leave those pods without something they need: a kind of resource, or the settings
// of their service account.

const podSyncPath = splitDottedPath('sync.toHost.pods.enabled')
const serviceAccountSyncPath = splitDottedPath('sync.toHost.serviceAccounts.enabled')
const workloadAccountPath = splitDottedPath('controlPlane.advanced.workloadServiceAccount')

/** The keys in `sync.toHost` that pods depend on, each with the consequence of disabling it. */
const missingSyncMessages = {
  services: () => t`Services are not synced, so pods wait for the DNS Service and do not start.`,
  configMaps: () => t`ConfigMaps are not synced, so pods wait for kube-root-ca.crt and do not start.`,
  secrets: () => t`Secrets are not synced, so pods that use one do not start.`,
  persistentVolumeClaims: () => t`Volume claims are not synced, so pods that use one stay Pending.`,
}

const resourcesOfEveryPod: ReadonlySet<string> = new Set(['services', 'configMaps'])

// Data for the examples of the rules.
const enabled = { enabled: true }
const disabled = { enabled: false }
const pullSecretOverrides = buildAccountOverrides({ imagePullSecrets: [{ name: 'registry-login' }] })

const basicSyncOffRule: Rule = {
  id: 'basic-sync-off',
  severity: 'warning',
  title: 'Pods depend on a resource that is not synced',
  why: 'Pods run in the host cluster, so everything that they use must exist there. All of them use the DNS Service and the ConfigMap kube-root-ca.crt.',
  docs: ['loft-sh/vcluster pkg/controllers/resources/pods/translate.go@v0.36.1'],
  check: checkRequiredSyncs,
  examples: {
    bad: Object.keys(missingSyncMessages).map((kind) => ruleExample.syncToHost({ [kind]: disabled })),
    good: [ruleExample.syncToHost({ pods: disabled, services: disabled, configMaps: disabled }), {}],
  },
}

const workloadAccountUnusedRule: Rule = {
  id: 'workload-account-unused',
  severity: 'warning',
  title: 'Pods do not use the workload service account',
  why: 'With synced service accounts, each pod runs as its own account in the host cluster instead of the shared one.',
  docs: ['loft-sh/vcluster pkg/controllers/resources/serviceaccounts/syncer.go@v0.36.1'],
  check: checkWorkloadAccount,
  examples: {
    bad: [
      ruleExample.syncToHost({ serviceAccounts: enabled }, pullSecretOverrides),
      ruleExample.syncToHost(
        { serviceAccounts: enabled },
        buildAccountOverrides({ annotations: { 'example.com/role': 'reader' } }),
      ),
      ruleExample.syncToHost(
        { serviceAccounts: enabled },
        {
          controlPlane: {
            advanced: {
              defaultImageRegistry: 'registry.example.com',
              serviceAccount: { imagePullSecrets: [{ name: 'login' }] },
            },
          },
        },
      ),
    ],
    good: [ruleExample.syncToHost({ serviceAccounts: enabled }), { overrides: pullSecretOverrides }],
  },
}

export const syncOptionRules: readonly Rule[] = [basicSyncOffRule, workloadAccountUnusedRule].map(
  skipWithPrivateNodes,
)

function checkRequiredSyncs({ values }: RuleContext): readonly RawFinding[] {
  if (!isSectionSwitchedOn(values, 'sync.toHost.pods')) return []
  const findings: RawFinding[] = []
  for (const [resourceKey, describeConsequence] of Object.entries(missingSyncMessages)) {
    const sectionPath = ['sync', 'toHost', resourceKey]
    const switchPath = [...sectionPath, 'enabled']
    const isExplicitlyDisabled = getAtPath(values, switchPath) === false
    if (!isExplicitlyDisabled) continue
    findings.push({
      paths: [switchPath, podSyncPath],
      message: describeConsequence(),
      ...(resourcesOfEveryPod.has(resourceKey) && { stops: 'workloads' }),
      fix: fix.toConfirm(t`Enable ${formatPath(sectionPath)}`, editValue.set(switchPath, true)),
    })
  }
  return findings
}

function checkWorkloadAccount({ values, release, isInWebPage }: RuleContext): readonly RawFinding[] {
  if (!isSectionSwitchedOn(values, 'sync.toHost.serviceAccounts')) return []
  const findings: RawFinding[] = []
  const [dnsLoginCheck] = listDnsLoginChecks(values, release)
  if (dnsLoginCheck) {
    findings.push({
      paths: [serviceAccountSyncPath, ...pullSecretPaths.filter((path) => isNonEmptyListOrMap(values, path))],
      ...(isInWebPage && { stops: 'dns' }),
      clearedByCheckId: dnsLoginCheck.id,
      title: t`CoreDNS gets no pull secret`,
      message: t`With synced service accounts, your pull secrets reach neither CoreDNS nor tenant pods. DNS will not start until you add one to the service account kube-system/coredns in the virtual cluster.`,
      fix: fix.toConfirm(t`Stop syncing service accounts`, editValue.unset(serviceAccountSyncPath)),
    })
  }
  for (const key of dnsLoginCheck ? ['annotations'] : ['imagePullSecrets', 'annotations']) {
    const path = [...workloadAccountPath, key]
    if (!isNonEmptyListOrMap(values, path)) continue
    findings.push({
      paths: [path, serviceAccountSyncPath],
      message: t`These ${key} do not reach pods while service accounts are synced. Set them on the accounts in the virtual cluster.`,
      fix: fix.toConfirm(t`Remove these ${key}`, editValue.unset(path)),
    })
  }
  return findings
}

function isNonEmptyListOrMap(values: JsonObject, path: Path): boolean {
  const hasItems = read.list(values, path).length > 0
  const hasKeys = Object.keys(read.object(values, path)).length > 0
  return hasItems || hasKeys
}

function buildAccountOverrides(workloadServiceAccount: JsonObject): JsonObject {
  return { controlPlane: { advanced: { workloadServiceAccount } } }
}
