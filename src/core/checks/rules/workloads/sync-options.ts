import { t } from '../../../../i18n/index.ts'
import { parseDnsLabel, parseDnsSubdomain, parseLabelKey } from '../../../text/formats/names.ts'
import type { JsonObject, Path } from '../../../text/json.ts'
import { formatPath, getAtPath, splitDottedPath, read } from '../../../text/values/tree.ts'
import { isToleration } from '../../startup-validation/index.ts'
import { ruleExample } from '../../engine/example.ts'
import { isSyncedFromHost, isFeatureEnabled } from './host-sync.ts'
import type { RuleExample, RawFinding, Rule, RuleContext } from '../../engine/rule.ts'
import { editValue, editList, fix } from '../../engine/fixes.ts'
import { skipWithPrivateNodes } from './synced-only.ts'
import { formatValueForMessage } from '../../engine/wording.ts'

// vCluster syncs the pods of tenants, and the resources that they use, to the host cluster. These rules
// report sync options that cannot work: invalid tolerations, missing resources, an incomplete Gateway API
// sync, and malformed names of custom resources.

const enabled = { enabled: true }
const disabled = { enabled: false }
const buildEnableFix = (path: Path) =>
  fix.toConfirm(t`Enable ${formatPath(path.slice(0, -1))}`, editValue.set(path, true))

const tolerationsPath = splitDottedPath('sync.toHost.pods.enforceTolerations')
const taintEffects = ['NoSchedule', 'PreferNoSchedule', 'NoExecute']
const tolerationsExample = (...enforceTolerations: string[]): RuleExample =>
  ruleExample.syncToHost({ pods: { enforceTolerations } })

/** Checks a toleration in vCluster's short form, `key=value:effect`. */
function checkTolerationSyntax(context: RuleContext, text: string, path: Path): readonly RawFinding[] {
  // `*` tolerates all taints. Another rule reports the forms that the control plane rejects at startup.
  if (text === '*' || !isToleration(text)) return []
  const [taint = '', effect] = text.split(':')
  const [key = ''] = taint.split('=')
  // Only the form ":effect" gets the operator Exists, which an empty key needs.
  if (key === '' && (taint !== '' || effect === undefined))
    return [
      {
        paths: [path],
        message: t`"${formatValueForMessage(text)}" has no key, so the host cluster will reject every pod. Use "*" to tolerate all taints.`,
        fix: fix.toConfirm(t`Remove this entry`, editList.remove(context, path)),
      },
    ]
  if (taint !== '' && !parseLabelKey(key).ok)
    return [{ paths: [path], message: t`"${formatValueForMessage(key)}" is not a valid key of a taint.` }]
  if (!effect || taintEffects.includes(effect)) return []
  const intendedEffect = taintEffects.find(
    (name) => name.toLowerCase() === effect.toLowerCase().replace(/[\s_-]/g, ''),
  )
  return [
    {
      paths: [path],
      message: t`"${formatValueForMessage(effect)}" is not an effect: use NoSchedule, PreferNoSchedule or NoExecute.`,
      ...(intendedEffect && {
        fix: fix.safe(
          t`Use ${intendedEffect}`,
          editList.replace(context, path, `${taint}:${intendedEffect}`),
        ),
      }),
    },
  ]
}

/** Builds a check that runs `checkToleration` on each toleration that vCluster adds to synced pods. */
const checkEachToleration =
  (checkToleration: typeof checkTolerationSyntax): Rule['check'] =>
  (context) => {
    if (!isFeatureEnabled(context.values, 'sync.toHost.pods')) return []
    return read
      .list(context.values, tolerationsPath)
      .flatMap((text, index) =>
        typeof text === 'string' ? checkToleration(context, text, [...tolerationsPath, String(index)]) : [],
      )
  }

const invalidTolerationRule: Rule = {
  id: 'toleration-no-pod',
  severity: 'error',
  title: 'Invalid enforced toleration',
  why: 'vCluster adds it to every synced pod without checking its key and effect. The host cluster then rejects all of them, including CoreDNS.',
  docs: ['loft-sh/vcluster pkg/util/toleration/toleration.go@v0.36.1'],
  check: checkEachToleration(checkTolerationSyntax),
  examples: {
    bad: [
      tolerationsExample('pool=a:noschedule'),
      tolerationsExample('pool:a'),
      tolerationsExample('*:NoSchedule'),
      tolerationsExample(''),
      tolerationsExample('=a:NoSchedule'),
    ],
    good: [
      tolerationsExample('pool=a:NoSchedule', 'nvidia.com/gpu:', 'spot=true', ':NoExecute', '*', '${TAINT}'),
    ],
  },
}

const poolLabelsPath = splitDottedPath('sync.fromHost.nodes.selector.labels')

const tolerationKeyOnlyRule: Rule = {
  id: 'toleration-key-only',
  severity: 'info',
  title: 'The toleration needs an empty value',
  why: 'vCluster compares the value of the taint unless a colon follows the key. Pods stay Pending if the taints of their nodes have a value.',
  docs: ['loft-sh/vcluster pkg/util/toleration/toleration.go@v0.36.1'],
  check: checkEachToleration((context, key, path) =>
    parseLabelKey(key).ok
      ? [
          {
            paths: [path],
            // The taint of a pool usually repeats its label.
            ...(read.scalarAsString(context.values, [...poolLabelsPath, key]) !== '' && {
              severity: 'warning',
            }),
            message: t`"${key}" does not tolerate a taint such as ${key}=VALUE. Write "${key}:" for any value.`,
            fix: fix.toConfirm(t`Tolerate any value`, editList.replace(context, path, `${key}:`)),
          },
        ]
      : [],
  ),
  examples: {
    bad: [tolerationsExample('pool')],
    good: [tolerationsExample('pool:', 'pool=a', 'pool:NoSchedule', '*')],
  },
}

const missingSyncMessages = {
  services: () => t`Services are not synced, so pods wait for the DNS Service and do not start.`,
  configMaps: () => t`ConfigMaps are not synced, so pods wait for kube-root-ca.crt and do not start.`,
  secrets: () => t`Secrets are not synced, so pods that use one do not start.`,
  persistentVolumeClaims: () => t`Volume claims are not synced, so pods that use one stay Pending.`,
}

const basicSyncOffRule: Rule = {
  id: 'basic-sync-off',
  severity: 'warning',
  title: 'Pods depend on a resource that is not synced',
  why: 'Pods run in the host cluster, so everything that they use must exist there. All of them use the DNS Service and the ConfigMap kube-root-ca.crt.',
  docs: ['loft-sh/vcluster pkg/controllers/resources/pods/translate.go@v0.36.1'],
  check: ({ values }) =>
    Object.entries(missingSyncMessages).flatMap(([kind, message]) => {
      const path = splitDottedPath(`sync.toHost.${kind}.enabled`)
      if (!isFeatureEnabled(values, 'sync.toHost.pods') || getAtPath(values, path) !== false) return []
      return [
        {
          paths: [path, splitDottedPath('sync.toHost.pods.enabled')],
          message: message(),
          fix: buildEnableFix(path),
        },
      ]
    }),
  examples: {
    bad: Object.keys(missingSyncMessages).map((kind) => ruleExample.syncToHost({ [kind]: disabled })),
    good: [ruleExample.syncToHost({ pods: disabled, services: disabled, configMaps: disabled }), {}],
  },
}

const workloadAccountPath = splitDottedPath('controlPlane.advanced.workloadServiceAccount')
const buildAccountOverrides = (workloadServiceAccount: JsonObject): JsonObject => ({
  controlPlane: { advanced: { workloadServiceAccount } },
})
const pullSecrets = buildAccountOverrides({ imagePullSecrets: [{ name: 'registry-login' }] })

const workloadAccountUnusedRule: Rule = {
  id: 'workload-account-unused',
  severity: 'warning',
  title: 'Pods do not use the workload service account',
  why: 'With synced service accounts, each pod runs as its own account in the host cluster instead of the shared one.',
  docs: ['loft-sh/vcluster pkg/controllers/resources/serviceaccounts/syncer.go@v0.36.1'],
  check: ({ values }) =>
    ['imagePullSecrets', 'annotations'].flatMap((key) => {
      const path = [...workloadAccountPath, key]
      const isSet = read.list(values, path).length + Object.keys(read.object(values, path)).length > 0
      if (!isSet || !isFeatureEnabled(values, 'sync.toHost.serviceAccounts')) return []
      const message = t`These ${key} do not reach pods while service accounts are synced. Set them on the accounts in the virtual cluster.`
      const removeFix = fix.toConfirm(t`Remove these ${key}`, editValue.unset(path))
      return [
        { paths: [path, splitDottedPath('sync.toHost.serviceAccounts.enabled')], message, fix: removeFix },
      ]
    }),
  examples: {
    bad: [
      ruleExample.syncToHost({ serviceAccounts: enabled }, pullSecrets),
      ruleExample.syncToHost(
        { serviceAccounts: enabled },
        buildAccountOverrides({ annotations: { 'example.com/role': 'reader' } }),
      ),
    ],
    good: [ruleExample.syncToHost({ serviceAccounts: enabled }), { overrides: pullSecrets }],
  },
}

const gatewayApiSetting = 'sync.toHost.gatewayApi'

const routesWithoutGatewayRule: Rule = {
  id: 'routes-without-gateway',
  severity: 'warning',
  versions: { from: '0.35' },
  title: 'Gateway API sync is incomplete',
  why: 'A route is synced only if its Gateway is imported or synced, and a Gateway only if its class is imported.',
  docs: [
    'loft-sh/vcluster pkg/util/gatewayapi/enabled.go@v0.36.1',
    'loft-sh/vcluster pkg/controllers/resources/gateways/syncer.go@v0.36.1',
  ],
  check({ values }) {
    const gatewayApiPath = splitDottedPath(`${gatewayApiSetting}.enabled`)
    const gatewayImportPath = splitDottedPath('sync.fromHost.gateways.enabled')
    const classImportPath = splitDottedPath('sync.fromHost.gatewayClasses.enabled')
    const kind = ['gateways', 'httpRoutes', 'tlsRoutes'].find((candidate) =>
      isFeatureEnabled(values, `${gatewayApiSetting}.${candidate}`),
    )
    if (kind === undefined || read.isTrue(values, gatewayApiPath) || read.isTrue(values, gatewayImportPath))
      return []
    const paths = [splitDottedPath(`${gatewayApiSetting}.${kind}.enabled`), gatewayApiPath, gatewayImportPath]
    if (kind !== 'gateways') {
      const message = t`Routes have no Gateway to attach to, so they are not synced. Import one with sync.fromHost.gateways, or sync Gateways too.`
      return [{ paths, message, fix: buildEnableFix(gatewayApiPath) }]
    }
    if (isSyncedFromHost(values, 'gatewayClasses')) return []
    const message = t`No GatewayClass is imported, so Gateways are not synced.`
    return [{ paths: [...paths, classImportPath], message, fix: buildEnableFix(classImportPath) }]
  },
  examples: {
    bad: [
      ruleExample.syncToHost({ gatewayApi: { httpRoutes: enabled } }),
      ruleExample.syncToHost({ gatewayApi: { gateways: enabled } }),
    ],
    good: [
      ruleExample.syncToHost({ gatewayApi: { ...enabled, tlsRoutes: enabled } }),
      {
        overrides: {
          sync: { toHost: { gatewayApi: { gateways: enabled } }, fromHost: { gatewayClasses: enabled } },
        },
      },
    ],
  },
}

const importedGatewayExample = (kinds: JsonObject): RuleExample => ({
  overrides: {
    sync: {
      toHost: kinds,
      fromHost: { gateways: { ...enabled, mappings: { byName: { 'edge/public': 'edge/public' } } } },
    },
  },
})

const gatewaysWithoutRoutesRule: Rule = {
  id: 'gateways-without-routes',
  severity: 'warning',
  versions: { from: '0.35' },
  title: 'Gateways without routes',
  why: 'The Gateway controller runs on the host cluster and sees only the routes that are synced there.',
  docs: ['loft-sh/vcluster pkg/util/gatewayapi/enabled.go@v0.36.1'],
  check({ values }) {
    const gatewayImportPath = splitDottedPath('sync.fromHost.gateways.enabled')
    const httpRoutesPath = splitDottedPath(`${gatewayApiSetting}.httpRoutes.enabled`)
    const switches = [
      httpRoutesPath,
      splitDottedPath(`${gatewayApiSetting}.enabled`),
      splitDottedPath(`${gatewayApiSetting}.tlsRoutes.enabled`),
    ]
    const hasRoutes =
      switches.some((path) => read.isTrue(values, path)) ||
      Object.entries(read.object(values, splitDottedPath('sync.toHost.customResources'))).some(
        ([key, resource]) => key.includes('routes.gateway.networking.') && read.isTrue(resource, ['enabled']),
      )
    if (!read.isTrue(values, gatewayImportPath) || hasRoutes) return []
    const message = t`Gateways are imported, but no routes are synced, so the routes of tenants have no effect.`
    return [
      {
        paths: [gatewayImportPath, httpRoutesPath],
        message,
        fix: fix.toConfirm(t`Sync HTTPRoutes`, editValue.set(httpRoutesPath, true)),
      },
    ]
  },
  examples: {
    bad: [importedGatewayExample({}), importedGatewayExample({ gatewayApi: { gateways: enabled } })],
    good: [
      {},
      ...[enabled, { httpRoutes: enabled }, { tlsRoutes: enabled }].map((kinds) =>
        importedGatewayExample({ gatewayApi: kinds }),
      ),
      importedGatewayExample({ customResources: { 'grpcroutes.gateway.networking.k8s.io': enabled } }),
    ],
  },
}

/** Matches the start of `virtualmachines/status.kubevirt.io`, and captures the resource. */
const subresourcePattern = /^([a-z\d-]+)\/(?:status|scale)\./

/**
 * Checks whether a key has the form `plural.group`. From 0.27, the chart also understands a `/version` after
 * it.
 */
function isResourceKey(key: string, minor: number): boolean {
  // Before 0.27, a slash names a subresource instead: virtualmachines/status.kubevirt.io.
  const keyWithoutSubresource = minor < 27 ? key.replace(subresourcePattern, '$1.') : key
  const [name = '', version, extraPart] = keyWithoutSubresource.split('/')
  const isVersionValid = version === undefined || (minor >= 27 && parseDnsLabel(version).ok)
  return name.includes('.') && parseDnsSubdomain(name).ok && isVersionValid && extraPart === undefined
}

const customResourceExample = (key: string): RuleExample =>
  ruleExample.syncToHost({ customResources: { [key]: enabled } })

const customResourceKeyRule: Rule = {
  id: 'custom-resource-key',
  severity: 'error',
  versions: { from: '0.21' },
  title: 'Invalid custom resource name',
  why: 'The chart splits the key at its first dot into resource and API group. With any other form, it grants the wrong permissions and nothing is synced.',
  docs: ['loft-sh/vcluster chart/templates/_rbac.tpl@v0.36.1'],
  check: ({ values, chartMinor }) =>
    ['toHost', 'fromHost'].flatMap((direction) => {
      const sectionPath = ['sync', direction, 'customResources']
      return Object.entries(read.object(values, sectionPath)).flatMap(([key, resource]): RawFinding[] => {
        if (!read.isTrue(resource, ['enabled']) || isResourceKey(key, chartMinor)) return []
        const path = [...sectionPath, key]
        const [name = ''] = key.split('/')
        if (chartMinor >= 27 && subresourcePattern.test(key)) {
          const message = t`From 0.27, the chart reads everything after the slash in "${formatValueForMessage(key)}" as a version, and grants nothing in this API group. Grant the subresource in rbac.role.extraRules.`
          return [{ paths: [path], message }]
        }
        if (chartMinor >= 27 || !isResourceKey(name, chartMinor)) {
          const message = t`"${formatValueForMessage(key)}" is not a resource name. Use plural.group in lower case, as kubectl get crd shows it.`
          return [{ paths: [path], message }]
        }
        const message = t`Charts before 0.27 take the version in "${formatValueForMessage(key)}" as part of the API group.`
        if (getAtPath(values, [...sectionPath, name]) !== undefined) return [{ paths: [path], message }]
        const edits = [editValue.unset(path), editValue.set([...sectionPath, name], resource)]
        return [{ paths: [path], message, fix: fix.toConfirm(t`Use ${name}`, ...edits) }]
      })
    }),
  examples: {
    bad: [
      customResourceExample('ServiceMonitor.monitoring.coreos.com'),
      customResourceExample('servicemonitors'),
      { chart: '0.27', ...customResourceExample('virtualmachines/status.kubevirt.io') },
      customResourceExample('monitoring.coreos.com/v1/servicemonitors'),
      { chart: '0.26', ...customResourceExample('servicemonitors.monitoring.coreos.com/v1') },
      { chart: '0.27', ...customResourceExample('servicemonitors.monitoring.coreos.com/V1') },
    ],
    good: [
      customResourceExample('servicemonitors.monitoring.coreos.com'),
      { chart: '0.26', ...customResourceExample('virtualmachines/status.kubevirt.io') },
      { chart: '0.27', ...customResourceExample('servicemonitors.monitoring.coreos.com/v1') },
      ruleExample.syncToHost({ customResources: { ServiceMonitor: disabled } }),
    ],
  },
}

export const syncOptionRules: readonly Rule[] = [
  invalidTolerationRule,
  tolerationKeyOnlyRule,
  basicSyncOffRule,
  workloadAccountUnusedRule,
  routesWithoutGatewayRule,
  gatewaysWithoutRoutesRule,
  customResourceKeyRule,
].map(skipWithPrivateNodes)
