import { t } from '../../../../i18n/index.ts'
import type { JsonObject } from '../../../text/json.ts'
import {
  isSameJson,
  formatPath,
  getAtPath,
  isPathPrefix,
  splitDottedPath,
  read,
} from '../../../text/values/tree.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import { isSyncedFromHost, isFeatureEnabled, hasVirtualScheduler } from './host-sync.ts'
import type { RuleExample, RawFinding, Rule } from '../../engine/rule.ts'
import { skipWithPrivateNodes } from './synced-only.ts'

// These rules report settings that do not do what their names suggest when the virtual cluster shares the
// nodes of the host cluster: the sync of volumes and storage classes, and add-ons for private nodes.

const volumeSyncPath = splitDottedPath('sync.toHost.persistentVolumes.enabled')
const classesToHostPath = splitDottedPath('sync.toHost.storageClasses.enabled')
const classesFromHostPath = splitDottedPath('sync.fromHost.storageClasses.enabled')
const claimSource = 'loft-sh/vcluster pkg/controllers/resources/persistentvolumeclaims/translate.go@v0.36.1'

const syncsClaims = (values: JsonObject): boolean =>
  isFeatureEnabled(values, 'sync.toHost.persistentVolumeClaims')

/**
 * Checks whether the chart, or a role of the user, may let the control plane list the storage classes of the
 * host cluster.
 */
function mayListClasses(values: JsonObject): boolean {
  const clusterRolePath = splitDottedPath('rbac.clusterRole')
  const grantedResources = ['extraRules', 'overwriteRules']
    .flatMap((key) => read.objectList(values, [...clusterRolePath, key]))
    .flatMap((rule) => read.list(rule, ['resources']))
  return (
    isSyncedFromHost(values, 'storageClasses') ||
    read.isTrue(values, classesToHostPath) ||
    hasVirtualScheduler(values) ||
    read.switchAsString(values, [...clusterRolePath, 'enabled']) === 'false' ||
    grantedResources.some((resource) => resource === 'storageclasses' || resource === '*')
  )
}

/**
 * Add-ons that vCluster installs only on private nodes. The metrics server and ingress-nginx are not among
 * them.
 */
const nodeAddOns = ['metallb', 'cni', 'kubeProxy', 'localPathProvisioner']

const enabled = { enabled: true }
const syncExample = (
  toHost: JsonObject,
  fromHost: JsonObject = {},
  otherOverrides: JsonObject = {},
): RuleExample => ({
  overrides: { sync: { toHost, fromHost }, ...otherOverrides },
})

const rules: readonly Rule[] = [
  {
    id: 'volumes-without-classes',
    severity: 'warning',
    title: 'Synced volumes need storage classes',
    why: 'With this sync, the control plane looks up the storage class of each PersistentVolumeClaim in the host cluster. The chart allows that only if classes are synced too.',
    docs: [claimSource, 'loft-sh/vcluster chart/templates/clusterrole.yaml@v0.36.1'],
    check: ({ values }) =>
      read.isTrue(values, volumeSyncPath) && syncsClaims(values) && !mayListClasses(values)
        ? [
            {
              paths: [volumeSyncPath, classesFromHostPath],
              message: t`A volume claim that names a class will stay Pending without an event, because the control plane cannot list the classes of the host cluster.`,
              fix: fix.toConfirm(
                t`Sync the storage classes of the host cluster`,
                editValue.set(classesFromHostPath, true),
              ),
            },
          ]
        : [],
    examples: {
      bad: [syncExample({ persistentVolumes: enabled })],
      good: [
        syncExample({ persistentVolumes: enabled }, { storageClasses: enabled }),
        syncExample({ persistentVolumes: enabled, storageClasses: enabled }),
        syncExample(
          { persistentVolumes: enabled },
          {},
          {
            rbac: {
              clusterRole: {
                extraRules: [{ apiGroups: ['storage.k8s.io'], resources: ['storageclasses'], verbs: ['*'] }],
              },
            },
          },
        ),
      ],
    },
  },
  {
    id: 'own-classes-hide-host',
    severity: 'info',
    title: 'Tenants cannot name host storage classes',
    why: 'While storage classes are synced to the host cluster, vCluster rewrites the class name of every PersistentVolumeClaim.',
    docs: [claimSource],
    check: ({ values }) =>
      read.isTrue(values, classesToHostPath) &&
      syncsClaims(values) &&
      !isSyncedFromHost(values, 'storageClasses')
        ? [
            {
              paths: [classesToHostPath, classesFromHostPath],
              message: t`A volume claim stays Pending if its class exists only in the host cluster.`,
              fix: fix.toConfirm(
                t`Sync the storage classes of the host cluster`,
                editValue.unset(classesToHostPath),
                editValue.set(classesFromHostPath, true),
              ),
            },
          ]
        : [],
    examples: {
      bad: [syncExample({ storageClasses: enabled })],
      good: [syncExample({}, { storageClasses: enabled })],
    },
  },
  {
    id: 'add-on-needs-private-nodes',
    severity: 'info',
    versions: { from: '0.26' },
    title: 'This add-on is for private nodes only',
    why: 'On shared nodes, the host cluster provides load balancers, the pod network and volumes.',
    docs: ['loft-sh/vcluster-docs configure/vcluster-yaml/deploy.mdx'],
    check({ values, overrides, catalog, placeholderPaths }) {
      const mayBePrivate =
        getAtPath(overrides, splitDottedPath('controlPlane.standalone')) !== undefined ||
        placeholderPaths.some((path) => isPathPrefix(path, ['privateNodes', 'enabled']))
      if (mayBePrivate) return []
      return nodeAddOns.flatMap((name): RawFinding[] => {
        const path = ['deploy', name]
        if (isSameJson(getAtPath(values, path), getAtPath(catalog.defaults, path))) return []
        return [
          {
            paths: [path],
            // The other add-ons are on by default, and nobody misses them on shared nodes.
            ...(name === 'metallb' && isFeatureEnabled(values, 'deploy.metallb') && { severity: 'warning' }),
            message: t`${formatPath(path)} has no effect on shared nodes, where vCluster does not install it.`,
            fix: fix.toConfirm(t`Remove ${formatPath(path)}`, editValue.unset(path)),
          },
        ]
      })
    },
    examples: {
      bad: [
        { overrides: { deploy: { metallb: enabled } } },
        { overrides: { deploy: { cni: { flannel: { enabled: false } } } } },
      ],
      good: [
        { overrides: { deploy: { metallb: enabled }, privateNodes: enabled } },
        { overrides: { deploy: { metricsServer: enabled, kubeProxy: enabled } } },
      ],
    },
  },
]

export const syncSideEffectRules = rules.map(skipWithPrivateNodes)
