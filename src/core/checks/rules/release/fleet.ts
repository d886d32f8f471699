import { t } from '../../../../i18n/index.ts'
import { getFleetIfSupported } from '../../../cluster/assumptions/fleet.ts'
import { computeFootprint } from '../../../cluster/footprint/footprint.ts'
import type { Fleet } from '../../../config.ts'
import type { Json, JsonObject, Path } from '../../../text/json.ts'
import { getAtPath, splitDottedPath, read } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import { checkUnreplacedNames, checkSharedAddresses, checkSharedSecrets } from './fleet-names.ts'
import { buildExampleNodePerZone } from '../host-cluster/host-nodes.ts'
import type { RuleExample, RawFinding, Rule, RuleContext } from '../../engine/rule.ts'
import type { SchedulableNode } from '../../../cluster/failures/placement.ts'
import { modelInstallation } from '../host-cluster/node-room.ts'

// A "fleet" is a group of virtual clusters that share one values file, in which the placeholder
// `each-vcluster` stands for the name of each. These rules report mistakes that matter only in a fleet.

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
        fleetExample(exampleDatabase('kine')),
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
        fleetExample(exampleDatabase('each-vcluster')),
        ruleExample.controlPlane(exampleDatabase('kine')),
      ],
    },
  },
  {
    id: 'fleet-name-not-replaced',
    severity: 'info',
    title: 'This name is not replaced',
    why: 'Typed values stay as they are. Only the word each-vcluster is replaced, and only in the files for several virtual clusters.',
    docs: ['https://helm.sh/docs/chart_template_guide/values_files/'],
    check: checkUnreplacedNames,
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
      bad: [singleNodeExample({ clusterCount: 30 })],
      good: [
        singleNodeExample({ clusterCount: 3 }),
        { cluster: { fleet: exampleFleet({ clusterCount: 30 }) } },
      ],
    },
  },
]

function checkUnshareableSettings(context: RuleContext): readonly RawFinding[] {
  // The fleet is null for a single or running virtual cluster, and if the installer cannot install a fleet.
  if (!getFleetIfSupported(context.cluster)) return []
  return [
    ...checkServiceSettings(context.values),
    ...checkSharedAddresses(context),
    ...checkSharedSecrets(context),
  ]
}

function checkServiceSettings(values: JsonObject): readonly RawFinding[] {
  return listExclusiveServicePaths(values)
    .filter((path) => isChosenByUser(getAtPath(values, path)))
    .map((path) => ({
      paths: [path],
      message: t`Only one virtual cluster can have this port or address.`,
      fix: fix.toConfirm(t`Remove it`, editValue.unset(path)),
    }))
}

/** Lists the paths of the ports and addresses that only one Service can have. */
function listExclusiveServicePaths(values: JsonObject): readonly Path[] {
  const keys = ['httpsNodePort', 'kubeletNodePort', 'spec.loadBalancerIP', 'spec.externalIPs']
  // A headless Service has no address, so any number of them can say "None".
  const isHeadless = read.string(values, buildServicePath('spec.clusterIP')) === 'None'
  if (!isHeadless) keys.push('spec.clusterIP')
  for (const index of read.list(values, buildServicePath('spec.ports')).keys()) {
    keys.push(`spec.ports.${index}.nodePort`)
  }
  return keys.map(buildServicePath)
}

function buildServicePath(key: string): Path {
  return splitDottedPath(`controlPlane.service.${key}`)
}

/** An empty text, an empty list and the port 0 all leave the choice to Kubernetes. */
function isChosenByUser(value: Json | undefined): boolean {
  return Array.isArray(value) ? value.length > 0 : Boolean(value)
}

function checkFleetFitsNodes(context: RuleContext): readonly RawFinding[] {
  const { cluster, renderedChart, values } = context
  const fleet = getFleetIfSupported(cluster)
  // A fleet either lists its names, or has one virtual cluster for each pull request. Only a list has a known
  // size.
  const hasListedNames = fleet?.kind === 'several'
  if (!hasListedNames || !renderedChart) return []
  const usableNodes = modelInstallation(context)?.nodes ?? []
  if (usableNodes.length === 0) return []

  // The footprint is computed from manifests. We leave their `source`, the name of the template file, empty.
  const manifests = renderedChart.objects.map((object) => ({ source: '', object }))
  const requestsPerCluster = computeFootprint(manifests, values)
  const maxCountByCpu = sumCapacity(usableNodes, 'cpu') / requestsPerCluster.cpu
  const maxCountByMemory = sumCapacity(usableNodes, 'memory') / requestsPerCluster.memory
  const maxClusterCount = Math.floor(Math.min(maxCountByCpu, maxCountByMemory))
  const isTooLarge = fleet.names.length > maxClusterCount
  if (!isTooLarge) return []
  const message = t`The nodes have CPU and memory for at most ${maxClusterCount} of the ${fleet.names.length} virtual clusters, even without other pods.`
  return [{ paths: [], configField: 'cluster.nodes', message }]
}

function sumCapacity(nodes: readonly SchedulableNode[], resource: 'cpu' | 'memory'): number {
  // A node of unknown size may have room for any number of clusters.
  return nodes.reduce((total, { size }) => total + (size?.[resource] ?? Infinity), 0)
}

function exampleFleet({ clusterCount }: { clusterCount: number }): Fleet {
  const names = Array.from({ length: clusterCount }, (_, index) => `team-${index}`)
  return { kind: 'several', names, repository: '' }
}

function fleetExample(controlPlane: JsonObject): RuleExample {
  return {
    release: { name: 'shop' },
    cluster: { fleet: exampleFleet({ clusterCount: 2 }) },
    ...ruleExample.controlPlane(controlPlane),
  }
}

function exportedSecretExample(secret: JsonObject): RuleExample {
  return { ...fleetExample({}), ...ruleExample.exportKubeConfig({ additionalSecrets: [secret] }) }
}

function singleNodeExample({ clusterCount }: { clusterCount: number }): RuleExample {
  const zone = 'a'
  return {
    cluster: { fleet: exampleFleet({ clusterCount }) },
    host: { nodes: buildExampleNodePerZone(zone) },
  }
}

function exampleDatabase(databaseName: string): JsonObject {
  const dataSource = `postgres://vc@db.example.com/${databaseName}`
  return { backingStore: { database: { external: { enabled: true, dataSource } } } }
}
