import { t } from '../../../../i18n/index.ts'
import { getActiveFleet } from '../../../cluster/assumptions/fleet.ts'
import { computeFootprint } from '../../../cluster/footprint/footprint.ts'
import { hasNodesOnDemand } from '../../../cluster/host/host-cluster.ts'
import type { Fleet } from '../../../config.ts'
import { quantityToNumber } from '../../../text/formats/quantity.ts'
import type { JsonObject, Path } from '../../../text/json.ts'
import { getAtPath, splitDottedPath, read } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import { checkNamePlaceholder, checkSharedAddresses, checkSharedSecrets } from './fleet-names.ts'
import { buildZonalExampleNodes } from '../host-cluster/host-nodes.ts'
import type { RuleExample, RawFinding, Rule, RuleContext } from '../../engine/rule.ts'

// A "fleet" is a group of virtual clusters that share one values file, in which the placeholder
// `each-vcluster` stands for the name of each. These rules report faults that appear only in a fleet.

const buildServicePath = (key: string): Path => splitDottedPath(`controlPlane.service.${key}`)

/** Lists the paths of the ports and addresses that only one Service can have. */
const listExclusivePaths = (values: JsonObject): readonly Path[] => [
  ...['httpsNodePort', 'kubeletNodePort', 'spec.loadBalancerIP', 'spec.externalIPs'].map(buildServicePath),
  ...(read.string(values, buildServicePath('spec.clusterIP')) === 'None'
    ? []
    : [buildServicePath('spec.clusterIP')]),
  ...read
    .list(values, buildServicePath('spec.ports'))
    .map((_, index) => buildServicePath(`spec.ports.${index}.nodePort`)),
]

/** An empty text, an empty list and the port 0 all leave the choice to Kubernetes. */
const isSet = (values: JsonObject, path: Path): boolean =>
  Boolean(getAtPath(values, path)) && JSON.stringify(getAtPath(values, path)) !== '[]'

function checkUnshareableSettings(context: RuleContext): readonly RawFinding[] {
  const { values, cluster } = context
  if (!getActiveFleet(cluster)) return []
  return [
    ...listExclusivePaths(values)
      .filter((path) => isSet(values, path))
      .map((path) => ({
        paths: [path],
        message: t`Only one virtual cluster can have this port or address.`,
        fix: fix.toConfirm(t`Remove it`, editValue.unset(path)),
      })),
    ...checkSharedAddresses(context),
    ...checkSharedSecrets(context),
  ]
}

function checkFleetFitsNodes({ cluster, host, renderedChart, values }: RuleContext): readonly RawFinding[] {
  const fleet = getActiveFleet(cluster)
  if (fleet?.kind !== 'several' || !host?.nodes || hasNodesOnDemand(host) || !renderedChart) return []
  const nodes = host.nodes.filter(({ ready, schedulable }) => ready && schedulable)
  const requestsPerCluster = computeFootprint(
    renderedChart.objects.map((object) => ({ source: '', object })),
    values,
  )
  const clustersPerResource = (['cpu', 'memory'] as const).map((resource) => {
    // A node of unknown size may have room for any number.
    const capacity = nodes.reduce(
      (sum, node) => sum + (quantityToNumber(node[resource] ?? undefined) ?? Infinity),
      0,
    )
    return capacity / requestsPerCluster[resource]
  })
  const maxClusters = Math.floor(Math.min(...clustersPerResource))
  const clusterCount = fleet.names.length
  return maxClusters < clusterCount
    ? [
        {
          paths: [],
          configField: 'cluster.nodes',
          message: t`The nodes have CPU and memory for at most ${maxClusters} of the ${clusterCount} virtual clusters, even without other pods.`,
        },
      ]
    : []
}

const buildFleet = (count: number): Fleet => ({
  kind: 'several',
  names: Array.from({ length: count }, (_, index) => `team-${index}`),
  repository: '',
})
const fleetExample = (controlPlane: JsonObject): RuleExample => ({
  release: { name: 'shop' },
  cluster: { fleet: buildFleet(2) },
  ...ruleExample.controlPlane(controlPlane),
})
const exportedSecretExample = (secret: JsonObject): RuleExample => ({
  ...fleetExample({}),
  ...ruleExample.exportKubeConfig({ additionalSecrets: [secret] }),
})
const buildDatabaseSettings = (name: string): JsonObject => ({
  backingStore: {
    database: { external: { enabled: true, dataSource: `postgres://vc@db.example.com/${name}` } },
  },
})

export const fleetRules: readonly Rule[] = [
  {
    id: 'fleet-setting-not-shareable',
    severity: 'error',
    title: 'Several virtual clusters cannot share this',
    why: 'A node port, an address or a database belongs to one virtual cluster. The second one is rejected, gets no traffic, or destroys the data of the first.',
    docs: ['https://kubernetes.io/docs/concepts/services-networking/service/'],
    check: checkUnshareableSettings,
    examples: {
      bad: [
        fleetExample({ service: { spec: { type: 'NodePort' }, httpsNodePort: 30_443 } }),
        fleetExample({ ingress: { enabled: true, host: 'api.example.com' } }),
        fleetExample(buildDatabaseSettings('kine')),
        fleetExample({
          ingress: { enabled: true, host: 'api.shop.example.com' },
          proxy: { extraSANs: ['api.shop.example.com'] },
        }),
        exportedSecretExample({ name: 'kubeconfig', server: 'https://shop.vcluster-shop' }),
        exportedSecretExample({ name: 'kubeconfig', namespace: 'argocd' }),
      ],
      good: [
        exportedSecretExample({ name: 'kubeconfig' }),
        exportedSecretExample({ name: 'vc-each-vcluster', namespace: 'argocd' }),
        fleetExample({ ingress: { enabled: true, host: 'each-vcluster.example.com' } }),
        fleetExample(buildDatabaseSettings('each-vcluster')),
        ruleExample.controlPlane(buildDatabaseSettings('kine')),
      ],
    },
  },
  {
    id: 'fleet-name-not-replaced',
    severity: 'info',
    title: 'This name is not replaced',
    why: 'Typed values stay as they are. Only the word each-vcluster is replaced, and only in the files for several virtual clusters.',
    docs: ['https://helm.sh/docs/chart_template_guide/values_files/'],
    check: checkNamePlaceholder,
    examples: {
      bad: [
        fleetExample({ proxy: { extraSANs: ['shop.example.com'] } }),
        ruleExample.controlPlane({ proxy: { extraSANs: ['each-vcluster.example.com'] } }),
      ],
      good: [
        fleetExample({ proxy: { extraSANs: ['workshop.example.com', 'each-vcluster.shop.example'] } }),
        {},
      ],
    },
  },
  {
    id: 'fleet-too-large',
    severity: 'warning',
    requiredHostFacts: ['nodes'],
    title: 'The nodes are too small for all virtual clusters',
    why: 'Their requests add up. Pods that find no room stay Pending.',
    docs: ['https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/'],
    check: checkFleetFitsNodes,
    examples: {
      bad: [{ cluster: { fleet: buildFleet(30) }, host: { nodes: buildZonalExampleNodes('a') } }],
      good: [
        { cluster: { fleet: buildFleet(3) }, host: { nodes: buildZonalExampleNodes('a') } },
        { cluster: { fleet: buildFleet(30) } },
      ],
    },
  },
]
