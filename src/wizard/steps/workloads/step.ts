import { asMap, type FormView, type Config } from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { not, getDottedValue } from '../../form/conditions.ts'
import { toRow, syncsWorkloadsToHost } from '../../form/field.ts'
import type { ConfigCondition, FieldEntry, Step } from '../../form/step.ts'
import {
  cloudIdentitySwitch,
  ingressSwitch,
  metricsSwitch,
  syncRealNodesSwitch,
  storageClassSwitch,
  visibleNodesQuestion,
} from './features.ts'
import { workloadCollapsibleSections } from './collapsible-sections.ts'
import { dockerAndPrivateNodeSections } from './own-nodes.ts'
import { sleepsWhenIdle } from './sleep.ts'
import { whenInValuesFile } from '../../form/switch.ts'
import { virtualClusterManifestsPath, isWizardAdministratorBinding } from '../access/administrators.ts'
import { splitSettingIntoItems } from '../../set-ups/items.ts'
import { limitToSyncedWorkloads } from '../../form/synced-workloads.ts'

// The form of the Workloads step: what tenants may use of the host cluster, and what is synced. The file also
// writes the step's summary for the list of steps.

const defineSyncFromHostField = (kind: string, title: string): FieldEntry => ({
  path: `sync.fromHost.${kind}`,
  title,
  help: 'Read-only copies from the host, as NAMESPACE/NAME.',
  example: 'enabled: true\nmappings:\n  byName:\n    shared/registry: default/registry',
})

export const workloadsStep: Step = {
  id: 'workloads',
  groups: [
    {
      title: 'Use the host cluster for',
      customComponent: 'cloud-identity',
      rows: [
        toRow(ingressSwitch),
        toRow(storageClassSwitch),
        { ...toRow(syncRealNodesSwitch), followUpEntries: [visibleNodesQuestion] },
        toRow(metricsSwitch),
        toRow(cloudIdentitySwitch),
      ].map(limitToSyncedWorkloads),
    },
    {
      title: 'Shared with the host cluster',
      rows: [
        toRow({
          path: 'networking.replicateServices',
          title: 'Services',
          help: 'Replicated from or to the host, as NAMESPACE/NAME.',
          example: 'fromHost:\n  - from: shared/postgres\n    to: default/postgres',
        }),
        toRow(defineSyncFromHostField('secrets', 'Secrets')),
        toRow(defineSyncFromHostField('configMaps', 'ConfigMaps')),
      ].map(limitToSyncedWorkloads),
    },
    {
      title: 'Install on the cluster’s own nodes',
      when: not(syncsWorkloadsToHost),
      rows: [
        {
          path: 'deploy.metricsServer.enabled',
          title: 'Metrics server',
          help: 'Needed for kubectl top and autoscalers.',
        },
        {
          path: 'deploy.localPathProvisioner.enabled',
          title: 'Local volumes',
          help: 'A storage class on the nodes’ disks.',
        },
        {
          path: 'deploy.cni.flannel.enabled',
          title: 'Flannel',
          help: 'The pod network. Switch it off to install your own.',
        },
        {
          path: 'deploy.kubeProxy.enabled',
          title: 'kube-proxy',
          help: 'Routes Services, unless your network plugin does.',
        },
      ].map(toRow),
    },
    {
      title: 'Rarely needed',
      isTitleHidden: true,
      collapsibleSections: [...workloadCollapsibleSections, ...dockerAndPrivateNodeSections],
      customComponent: 'synced', // The table of all kinds that can be synced.
    },
  ],
}

interface NamedFeature {
  readonly sectionPath: string
  readonly isActive: ConfigCondition
  readonly getName: () => string
}

/** The features that the list of steps mentions by name. All other features are only counted. */
const namedFeatures: readonly NamedFeature[] = [
  { sectionPath: 'sync.toHost.ingresses', isActive: ingressSwitch.isActive, getName: () => t`Ingresses` },
  { sectionPath: 'sync.fromHost.nodes', isActive: syncRealNodesSwitch.isActive, getName: () => t`nodes` },
  {
    sectionPath: 'sync.fromHost.storageClasses',
    isActive: storageClassSwitch.isActive,
    getName: () => t`storage classes`,
  },
  { sectionPath: 'integrations.metricsServer', isActive: metricsSwitch.isActive, getName: () => t`metrics` },
  {
    sectionPath: 'sync.toHost.serviceAccounts',
    isActive: cloudIdentitySwitch.isActive,
    getName: () => t`cloud identity`,
  },
]

const maxShownNames = 2

/** Each key below these paths is a feature: a synced kind or an integration. */
const featureParentPaths = ['sync.toHost', 'sync.fromHost', 'integrations']

/** These features have no `enabled` switch. They are in use as soon as the values file has their section. */
const switchlessFeatureConditions = [whenInValuesFile('networking.replicateServices'), hasStartupObjects]

/** The binding of the OIDC administrators is a startup manifest too, but belongs to Access. */
function hasStartupObjects(_: Config, { minimalOverrides }: FormView): boolean {
  const { manifests, ...others } = asMap(getDottedValue(minimalOverrides, 'experimental.deploy.vcluster'))
  return (
    Object.keys(others).length > 0 ||
    !splitSettingIntoItems(virtualClusterManifestsPath, manifests).every(isWizardAdministratorBinding)
  )
}

/** Names the first features that are in use, and counts the rest: `Ingresses, nodes, 2 more`. */
export function summariseWorkloads(view: FormView, config: Config): string {
  if (!syncsWorkloadsToHost(config, view)) return t`Nothing is synced`
  const activeFeatures = namedFeatures.filter(({ isActive }) => isActive(config, view))
  const shownNames = activeFeatures.slice(0, maxShownNames).map(({ getName }) => getName())
  const text = shownNames.length > 0 ? shownNames.join(', ') : t`Pods and Services`
  const capitalisedText = text.charAt(0).toUpperCase() + text.slice(1)
  const moreCount = activeFeatures.length - shownNames.length + countUnnamedFeatures(view, config)
  return moreCount > 0 ? t`${capitalisedText}, ${moreCount} more` : capitalisedText
}

/** Counts the features that the values turn on, apart from `namedFeatures`. */
function countUnnamedFeatures(view: FormView, config: Config): number {
  const enabledPaths = listEnabledFeaturePaths(view)
  const unnamedPaths = enabledPaths.filter(
    (path) => !namedFeatures.some(({ sectionPath }) => sectionPath === path),
  )
  const switchlessAndSleepConditions = [...switchlessFeatureConditions, sleepsWhenIdle]
  const otherCount = switchlessAndSleepConditions.filter((isInUse) => isInUse(config, view)).length
  return unnamedPaths.length + otherCount
}

/** Lists the synced kinds and integrations that the values file turns on: `integrations.istio`. */
function listEnabledFeaturePaths({ minimalOverrides }: FormView): readonly string[] {
  const enabledPaths: string[] = []
  for (const parentPath of featureParentPaths) {
    for (const key of Object.keys(asMap(getDottedValue(minimalOverrides, parentPath)))) {
      const path = `${parentPath}.${key}`
      const isEnabled = getDottedValue(minimalOverrides, `${path}.enabled`) === true
      // `customResources` is a map of kinds, and has no `enabled` of its own.
      if (isEnabled || path.endsWith('.customResources')) enabledPaths.push(path)
    }
  }
  return enabledPaths
}
