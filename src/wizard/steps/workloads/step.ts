import { asMap, type DerivedView } from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { not, getDottedValue } from '../../form/conditions.ts'
import { toRow, defineField, syncsWorkloadsToHost } from '../../form/field.ts'
import type { ConfigCondition, FieldEntry, Step } from '../../form/step.ts'
import {
  identitySwitch,
  ingressSwitch,
  metricsSwitch,
  nodeSwitch,
  storageClassSwitch,
  visibleNodesQuestion,
} from './features.ts'
import { workloadFolds } from './folds.ts'
import { ownNodeFolds } from './own-nodes.ts'
import { sleepsWhenIdle } from './sleep.ts'
import { whenInValuesFile } from '../../form/switch.ts'
import type { Config } from '../../../core/config.ts'

// The form of the Workloads step: what tenants may use of the host cluster, and what is synced. The file also
// writes the step's summary for the list of steps.

const defineHostCopiesField = (kind: string, title: string): FieldEntry =>
  defineField(
    `sync.fromHost.${kind}`,
    title,
    'Read-only copies from the host, as NAMESPACE/NAME.',
    'enabled: true\nmappings:\n  byName:\n    shared/registry: default/registry',
  )

export const workloadsStep: Step = {
  id: 'workloads',
  groups: [
    {
      title: 'Use the host cluster for',
      when: syncsWorkloadsToHost,
      customComponent: 'cloud-identity',
      rows: [
        toRow(ingressSwitch),
        toRow(storageClassSwitch),
        { ...toRow(nodeSwitch), followUpEntries: [visibleNodesQuestion] },
        toRow(metricsSwitch),
        toRow(identitySwitch),
      ],
    },
    {
      title: 'Shared with the host cluster',
      when: syncsWorkloadsToHost,
      rows: [
        toRow(
          defineField(
            'networking.replicateServices',
            'Services',
            'Replicated from or to the host, as NAMESPACE/NAME.',
            'fromHost:\n  - from: shared/postgres\n    to: default/postgres',
          ),
        ),
        toRow(defineHostCopiesField('secrets', 'Secrets')),
        toRow(defineHostCopiesField('configMaps', 'ConfigMaps')),
      ],
    },
    {
      title: 'Install on the cluster’s own nodes',
      when: not(syncsWorkloadsToHost),
      rows: [
        defineField(
          'deploy.metricsServer.enabled',
          'Metrics server',
          'Needed for kubectl top and autoscalers.',
        ),
        defineField(
          'deploy.localPathProvisioner.enabled',
          'Local volumes',
          'A storage class on the nodes’ disks.',
        ),
        defineField(
          'deploy.cni.flannel.enabled',
          'Flannel',
          'The pod network. Switch it off to install your own.',
        ),
        defineField(
          'deploy.kubeProxy.enabled',
          'kube-proxy',
          'Routes Services, unless your network plugin does.',
        ),
      ].map(toRow),
    },
    {
      title: 'Rarely needed',
      isTitleHidden: true,
      collapsibleSections: [...workloadFolds, ...ownNodeFolds],
      customComponent: 'synced',
    },
  ],
}

/**
 * The features that the step list mentions by name: the dotted path of their settings, whether they are on,
 * and their name.
 */
const namedFeatures: readonly (readonly [string, ConfigCondition, () => string])[] = [
  ['sync.toHost.ingresses', ingressSwitch.isActive, () => t`Ingresses`],
  ['sync.fromHost.nodes', nodeSwitch.isActive, () => t`nodes`],
  ['sync.fromHost.storageClasses', storageClassSwitch.isActive, () => t`storage classes`],
  ['integrations.metricsServer', metricsSwitch.isActive, () => t`metrics`],
  ['sync.toHost.serviceAccounts', identitySwitch.isActive, () => t`cloud identity`],
]

/** Counts the other kinds, integrations and features that the values switch on. */
function countOtherFeatures(config: Config, view: DerivedView): number {
  // `view.minimal` holds the values that differ from the chart defaults.
  const enabledSections = ['sync.toHost', 'sync.fromHost', 'integrations']
    .flatMap((parent) =>
      Object.keys(asMap(getDottedValue(view.minimalOverrides, parent))).map((key) => `${parent}.${key}`),
    )
    .filter((path) => !namedFeatures.some(([featurePath]) => featurePath === path))
    .filter(
      (path) =>
        getDottedValue(view.minimalOverrides, `${path}.enabled`) === true ||
        path.endsWith('.customResources'),
    )
  const configuredSections = ['networking.replicateServices', 'experimental.deploy.vcluster'].filter((path) =>
    whenInValuesFile(path)(config, view),
  )
  return enabledSections.length + configuredSections.length + Number(sleepsWhenIdle(config, view))
}

/** Names two features, and counts the others that are in use: `Ingresses, nodes, 2 more`. */
export function summariseWorkloads(view: DerivedView, config: Config): string {
  if (!syncsWorkloadsToHost(config, view)) return t`Nothing is synced`
  const names = namedFeatures.flatMap(([, isActive, getName]) => (isActive(config, view) ? [getName()] : []))
  const text = names.slice(0, 2).join(', ') || t`Pods and Services`
  const capitalisedText = text.charAt(0).toUpperCase() + text.slice(1)
  const moreCount = names.slice(2).length + countOtherFeatures(config, view)
  return moreCount > 0 ? t`${capitalisedText}, ${moreCount} more` : capitalisedText
}
