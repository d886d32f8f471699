import { t } from '../../../i18n/index.ts'
import { distroOf } from '../../cluster/topology/distro.ts'
import { isPolicyRendered, quotaSwitches } from '../../cluster/topology/resources.ts'
import type { JsonObject } from '../../text/json.ts'
import { diff, formatPath, get, pathOf, read } from '../../text/values/tree.ts'
import { comesFromHost, isFeatureOn } from './host-sync.ts'
import type { Example, Rule, RuleContext } from './rule.ts'
import { editFix, fix } from './fixes.ts'
import { unlessPrivateNodes } from './synced-only.ts'

/** Features, and the options that only they read. Node labels and `fallbackDns` apply without their switch. */
const features: readonly (readonly [feature: string, ...options: string[]])[] = [
  ['policies.resourceQuota', 'quota', 'scopes', 'scopeSelector'],
  ['policies.limitRange', 'default', 'defaultRequest', 'min', 'max'],
  [
    'policies.networkPolicy',
    'workload',
    'controlPlane',
    'outgoingConnections',
    'extraWorkloadRules',
    'extraControlPlaneRules',
  ],
  ['sync.toHost.namespaces', 'mappings'],
  ['sync.fromHost.nodes', 'selector.all'],
  ...['secrets', 'configMaps', 'gateways'].map((kind) => [`sync.fromHost.${kind}`, 'mappings'] as const),
  ...['storage', 'ingress', 'priority', 'runtime', 'gateway', 'device'].map(
    (kind) => [`sync.fromHost.${kind}Classes`, 'selector'] as const,
  ),
]

function isActive(context: RuleContext, feature: string): boolean {
  const [, direction, kind = ''] = pathOf(feature)
  if (direction === 'fromHost') return comesFromHost(context.values, kind)
  if (direction !== 'resourceQuota' && direction !== 'limitRange') return isFeatureOn(context.values, feature)
  // Either switch enables both, so one that is filled in later may do so.
  const switches = new Set(Object.values(quotaSwitches).map(formatPath))
  return (
    isPolicyRendered(context, pathOf(`${feature}.enabled`)) ||
    context.later.some((path) => switches.has(formatPath(path)))
  )
}

/** Whether an option has a value that is neither its default nor empty. */
function isChanged({ values, catalog }: RuleContext, option: string): boolean {
  const within = (tree: JsonObject): JsonObject => ({ option: get(tree, pathOf(option)) ?? {} })
  return diff(within(catalog.defaults), within(values)).some(
    ({ after }) => after !== undefined && !['{}', '[]', 'null'].includes(JSON.stringify(after)),
  )
}

const policies = (settings: JsonObject): Example => ({ overrides: { policies: settings } })
const fromHost = (kinds: JsonObject): Example => ({ chart: '0.36', overrides: { sync: { fromHost: kinds } } })
const quota = { 'requests.cpu': 4 }

export const optionsWithoutSwitch = unlessPrivateNodes({
  id: 'options-without-switch',
  severity: 'warning',
  title: 'Settings for a disabled feature',
  why: 'Setting the options of a feature does not enable it. To keep them for later, set enabled to false.',
  docs: [
    'loft-sh/vcluster pkg/controllers/resources/register.go@v0.36.1',
    'loft-sh/vcluster chart/templates/resourcequota.yaml@v0.36.1',
  ],
  check: (context) =>
    features.flatMap(([feature, ...options]) => {
      const toggle = pathOf(`${feature}.enabled`)
      const section = read.map(context.allOverrides ?? context.overrides, pathOf(feature))
      if (Object.keys(section).length === 0 || 'enabled' in section || isActive(context, feature)) return []
      const changed = options.map((key) => `${feature}.${key}`).find((option) => isChanged(context, option))
      if (changed === undefined) return []
      return [
        {
          paths: [pathOf(changed), toggle],
          message: t`${changed} has no effect until you enable ${feature}.`,
          fix: fix.confirm(t`Enable ${feature}`, editFix.set(toggle, true)),
        },
      ]
    }),
  examples: {
    bad: [
      policies({ resourceQuota: { quota } }),
      policies({ limitRange: { default: { cpu: '2' } } }),
      fromHost({ storageClasses: { selector: { matchLabels: { team: 'a' } } } }),
      fromHost({ secrets: { mappings: { byName: { 'shared/login': 'default/login' } } } }),
      fromHost({ nodes: { selector: { all: true } } }),
    ],
    good: [
      policies({ resourceQuota: { quota }, limitRange: { enabled: true } }),
      policies({ resourceQuota: { enabled: false, quota } }),
      policies({ resourceQuota: { quota: { 'count/pods': 20 } } }),
      fromHost({ nodes: { clearImageStatus: true, selector: { labels: { pool: 'a' } } } }),
      fromHost({ storageClasses: { selector: { matchLabels: {} } } }),
    ],
  },
})

/** Settings that decide how Kubernetes behaves. Registries, resources and security contexts are often set for all distributions alike. */
const behaviour = [
  'extraArgs',
  'command',
  'env',
  'version',
  'image.tag',
  'config',
  'apiServer.extraArgs',
  'controllerManager.extraArgs',
  'scheduler.extraArgs',
]

const distros = (distro: JsonObject): Example => ({ overrides: { controlPlane: { distro } } })
const resources = { limits: { memory: '640Mi' } }
const extraArgs = ['--service-cidr=10.48.0.0/16']

export const otherDistroOptions: Rule = {
  id: 'distro-settings-unused',
  deploymentModes: ['standalone', 'docker'],
  severity: 'warning',
  versions: { to: '0.32' },
  needs: 'distro',
  hides: ['distro-none-enabled'],
  title: 'Settings for a distribution that does not run',
  why: 'Only the section of the enabled distribution is read, or that of k8s if none is enabled. To keep the settings for later, set enabled to false.',
  docs: ['loft-sh/vcluster chart/templates/_distro.tpl@v0.24.2'],
  check(context) {
    const { values, minor, allOverrides, overrides, catalog } = context
    const running = distroOf(values, minor)
    return ['k8s', 'k3s', 'k0s'].flatMap((distro) => {
      const section = `controlPlane.distro.${distro}`
      const isStated = get(allOverrides ?? overrides, pathOf(`${section}.enabled`)) !== undefined
      if (distro === running || isStated || get(catalog.defaults, pathOf(section)) === undefined) return []
      const hasResources = get(overrides, pathOf(`controlPlane.distro.${running}.resources`)) !== undefined
      const changed = [...behaviour, ...(hasResources ? [] : ['resources'])]
        .map((key) => `${section}.${key}`)
        .find((option) => get(overrides, pathOf(option)) !== undefined && isChanged(context, option))
      if (changed === undefined) return []
      const path = pathOf(changed)
      return [
        {
          paths: [path, pathOf(`controlPlane.distro.${running}.enabled`)],
          message: t`${changed} has no effect, because the control plane runs ${running}.`,
          fix: fix.confirm(t`Remove the setting`, editFix.unset(path)),
        },
      ]
    })
  },
  examples: {
    bad: [
      distros({ k3s: { extraArgs } }),
      distros({ k3s: { enabled: true }, k8s: { apiServer: { extraArgs: ['--v=2'] } } }),
      distros({ k3s: { resources } }),
    ],
    good: [
      distros({ k3s: { enabled: true, extraArgs } }),
      distros({ k3s: { enabled: false, extraArgs } }),
      distros({ k3s: { resources }, k8s: { resources } }),
      distros({ k3s: { image: { registry: 'registry.example.com' } } }),
    ],
  },
}
