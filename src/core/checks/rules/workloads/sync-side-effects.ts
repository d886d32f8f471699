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
import { isSyncedFromHost, isSectionSwitchedOn, hasVirtualScheduler } from './host-sync.ts'
import type { RawFinding, Rule, RuleContext } from '../../engine/rule.ts'
import { skipWithPrivateNodes } from './skip-with-private-nodes.ts'

// These rules report settings that do not do what their names suggest when the virtual cluster shares the
// nodes of the host cluster: the sync of volumes and storage classes, and add-ons for private nodes.

const volumeSyncPath = splitDottedPath('sync.toHost.persistentVolumes.enabled')
const classesToHostPath = splitDottedPath('sync.toHost.storageClasses.enabled')
const classesFromHostPath = splitDottedPath('sync.fromHost.storageClasses.enabled')
const claimSyncerSource =
  'loft-sh/vcluster pkg/controllers/resources/persistentvolumeclaims/translate.go@v0.36.1'

/**
 * Add-ons that vCluster installs only on private nodes. The metrics server and ingress-nginx are not among
 * them.
 */
const nodeAddOns = ['metallb', 'cni', 'kubeProxy', 'localPathProvisioner']

// Data for the examples of the rules.
const enabled = { enabled: true }
const classReaderRole = {
  extraRules: [{ apiGroups: ['storage.k8s.io'], resources: ['storageclasses'], verbs: ['*'] }],
}

const rules: readonly Rule[] = [
  {
    id: 'volumes-without-classes',
    severity: 'warning',
    title: 'Synced volumes need storage classes',
    why: 'With this sync, the control plane looks up the storage class of each PersistentVolumeClaim in the host cluster. The chart allows that only if classes are synced too.',
    docs: [claimSyncerSource, 'loft-sh/vcluster chart/templates/clusterrole.yaml@v0.36.1'],
    check: checkVolumesWithoutClasses,
    examples: {
      bad: [{ overrides: { sync: { toHost: { persistentVolumes: enabled }, fromHost: {} } } }],
      good: [
        {
          overrides: {
            sync: { toHost: { persistentVolumes: enabled }, fromHost: { storageClasses: enabled } },
          },
        },
        {
          overrides: {
            sync: { toHost: { persistentVolumes: enabled, storageClasses: enabled }, fromHost: {} },
          },
        },
        {
          overrides: {
            sync: { toHost: { persistentVolumes: enabled }, fromHost: {} },
            rbac: { clusterRole: classReaderRole },
          },
        },
      ],
    },
  },
  {
    id: 'own-classes-hide-host',
    severity: 'info',
    title: 'Tenants cannot name host storage classes',
    why: 'While storage classes are synced to the host cluster, vCluster rewrites the class name of every PersistentVolumeClaim.',
    docs: [claimSyncerSource],
    check: checkHiddenHostClasses,
    examples: {
      bad: [{ overrides: { sync: { toHost: { storageClasses: enabled }, fromHost: {} } } }],
      good: [{ overrides: { sync: { toHost: {}, fromHost: { storageClasses: enabled } } } }],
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
      // Standalone has no host cluster whose nodes it could share. Any setting in its section is a sign of
      // it.
      const mayBeStandalone = getAtPath(overrides, splitDottedPath('controlPlane.standalone')) !== undefined
      // A placeholder, such as a variable of Terraform, may turn private nodes on later.
      const isPrivateNodesPlaceholder = placeholderPaths.some((path) =>
        isPathPrefix(path, ['privateNodes', 'enabled']),
      )
      if (mayBeStandalone || isPrivateNodesPlaceholder) return []
      return nodeAddOns.flatMap((addOnKey) => checkAddOn({ values, catalog }, addOnKey))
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

function checkVolumesWithoutClasses({ values }: RuleContext): readonly RawFinding[] {
  if (!read.isTrue(values, volumeSyncPath) || !syncsClaims(values)) return []
  if (mayListHostClasses(values)) return []
  return [
    {
      paths: [volumeSyncPath, classesFromHostPath],
      message: t`A volume claim that names a class will stay Pending without an event, because the control plane cannot list the classes of the host cluster.`,
      fix: fix.toConfirm(
        t`Sync the storage classes of the host cluster`,
        editValue.set(classesFromHostPath, true),
      ),
    },
  ]
}

/**
 * Checks whether the chart, or a role of the user, may let the control plane list the storage classes of the
 * host cluster.
 */
function mayListHostClasses(values: JsonObject): boolean {
  const isGrantedByChart =
    isSyncedFromHost(values, 'storageClasses') ||
    read.isTrue(values, classesToHostPath) ||
    hasVirtualScheduler(values)
  if (isGrantedByChart) return true

  const clusterRolePath = splitDottedPath('rbac.clusterRole')
  // A user who disables the ClusterRole of the chart provides another one, which we cannot see.
  const hasExternalRole = read.switchAsString(values, [...clusterRolePath, 'enabled']) === 'false'
  if (hasExternalRole) return true

  const grantedResources = ['extraRules', 'overwriteRules']
    .flatMap((key) => read.objectList(values, [...clusterRolePath, key]))
    .flatMap((rule) => read.list(rule, ['resources']))
  return grantedResources.includes('storageclasses') || grantedResources.includes('*')
}

function checkHiddenHostClasses({ values }: RuleContext): readonly RawFinding[] {
  const areClassNamesRewritten = read.isTrue(values, classesToHostPath) && syncsClaims(values)
  if (!areClassNamesRewritten || isSyncedFromHost(values, 'storageClasses')) return []
  return [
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
}

function syncsClaims(values: JsonObject): boolean {
  return isSectionSwitchedOn(values, 'sync.toHost.persistentVolumeClaims')
}

/** Reports an add-on whose settings differ from the chart defaults. */
function checkAddOn(
  { values, catalog }: Pick<RuleContext, 'values' | 'catalog'>,
  addOnKey: string,
): readonly RawFinding[] {
  const path = ['deploy', addOnKey]
  if (isSameJson(getAtPath(values, path), getAtPath(catalog.defaults, path))) return []
  const message = t`${formatPath(path)} has no effect on shared nodes, where vCluster does not install it.`
  const removeFix = fix.toConfirm(t`Remove ${formatPath(path)}`, editValue.unset(path))
  // Someone who enables MetalLB expects load balancers, so that is a warning. The other add-ons are on by
  // default, and nobody misses them on shared nodes.
  const isMetallbRequested = addOnKey === 'metallb' && isSectionSwitchedOn(values, 'deploy.metallb')
  if (isMetallbRequested) return [{ paths: [path], severity: 'warning', message, fix: removeFix }]
  return [{ paths: [path], message, fix: removeFix }]
}
