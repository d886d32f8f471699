import { t } from '../../../../i18n/index.ts'
import { paths } from '../../../cluster/topology/paths.ts'
import {
  dockerSection,
  listHostOnlySettings,
  standaloneEnabledPath,
  type DeploymentMode,
} from '../../../cluster/topology/without-host.ts'
import type { JsonObject, Path } from '../../../text/json.ts'
import { formatPath, getAtPath, splitDottedPath, read } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RuleExample, Fix, RawFinding, Rule, RuleContext } from '../../engine/rule.ts'
import { editValue, fix } from '../../engine/fixes.ts'

// vCluster can run without a host cluster in two deployment modes: Standalone, as a service on Linux
// machines, and the Docker driver, in containers on one computer. These rules check values for those modes.
// `deploymentMode` is undefined if the control plane runs as pods.

const standaloneManual = 'loft-sh/vcluster-docs deploy/control-plane/binary'
const dockerDriverSource = 'loft-sh/vcluster pkg/cli/create_docker.go@v0.37.0-rc.1'

const standaloneExample = (controlPlane: JsonObject = {}): RuleExample =>
  ruleExample.controlPlane({ standalone: { enabled: true }, ...controlPlane })
const implicitStandaloneExample: RuleExample = {
  chart: '0.36',
  overrides: { controlPlane: { standalone: { joinNode: { enabled: false } } } },
}
const dockerExample = (...nodes: readonly JsonObject[]): RuleExample => ({
  overrides: { experimental: { docker: { nodes } } },
})
const installWithFlux = (example: RuleExample): RuleExample => ({ ...example, cluster: { tool: 'flux' } })

const formatModeName = (deploymentMode: DeploymentMode): string =>
  deploymentMode === 'docker' ? t`The Docker driver` : 'Standalone'

const installationRules: readonly Rule[] = [
  {
    id: 'standalone-install',
    alsoInDeploymentModes: ['standalone', 'docker'],
    // Without a deployment mode, a tool installs the file with Helm.
    severity: ({ deploymentMode }) => (deploymentMode ? 'info' : 'warning'),
    versions: { from: '0.26' },
    hidesAllFindingsOf: ['store-default-sqlite'],
    title: 'This file is for Standalone',
    why: 'Standalone runs as a service on Linux machines, and needs no host cluster. Helm and the tools that use it cannot install it.',
    docs: [`${standaloneManual}/basics.mdx`],
    check({ deploymentMode, overridesAsWritten, overrides, hasVclusterPlatform }) {
      const isStandalone = deploymentMode
        ? deploymentMode === 'standalone'
        : read.isTrue(overridesAsWritten ?? overrides, standaloneEnabledPath)
      if (!isStandalone || hasVclusterPlatform === true) return []
      const message = t`Helm does not install Standalone. Save the file as /etc/vcluster/vcluster.yaml on the machine, and run install-standalone.sh there.`
      return [{ paths: [standaloneEnabledPath], message }]
    },
    examples: {
      bad: [standaloneExample(), installWithFlux(standaloneExample()), implicitStandaloneExample],
      good: [{}, installWithFlux(implicitStandaloneExample)],
    },
  },
  {
    id: 'docker-driver',
    alsoInDeploymentModes: ['standalone', 'docker'],
    severity: 'info',
    versions: { from: '0.31' },
    hidesAllFindingsOf: ['store-default-sqlite'],
    title: 'This file is for the Docker driver',
    why: 'The vCluster CLI runs such a cluster in containers on one computer. It does not remember the values: an upgrade without the file deletes all workers with their volumes.',
    docs: [dockerDriverSource],
    check: ({ deploymentMode }) =>
      deploymentMode === 'docker'
        ? [
            {
              paths: [dockerSection],
              message: t`Install it with "vcluster create NAME --driver=docker --values=FILE", and keep the file for every upgrade.`,
            },
          ]
        : [],
    examples: {
      bad: [dockerExample({ name: 'a' })],
      good: [{}, installWithFlux(dockerExample({ name: 'a' }))],
    },
  },
  {
    id: 'docker-only',
    severity: 'info',
    versions: { from: '0.31' },
    hidesAllFindingsOf: ['store-default-sqlite'],
    title: 'Helm ignores these settings',
    why: 'Only "vcluster create --driver=docker" reads them.',
    docs: [dockerDriverSource],
    check: ({ overrides }) =>
      getAtPath(overrides, dockerSection) === undefined
        ? []
        : [{ paths: [dockerSection], message: t`Helm ignores experimental.docker.` }],
    examples: {
      bad: [installWithFlux(dockerExample({ name: 'a' }))],
      good: [{}, dockerExample({ name: 'a' })],
    },
  },
]

/**
 * A user who sets one of these expects an address for the API, so ignoring them deserves a warning. The same
 * applies to replicas.
 */
const exposureSettings = ['controlPlane.service', 'controlPlane.ingress', 'controlPlane.tlsRoute']
const isExposureSetting = (path: Path): boolean => exposureSettings.includes(formatPath(path))

const noEffectRule: Rule = {
  id: 'without-host-no-effect',
  alsoInDeploymentModes: ['standalone', 'docker'],
  severity: ({ overrides }) =>
    listHostOnlySettings(overrides).some(isExposureSetting) ||
    getAtPath(overrides, paths.controlPlaneReplicas) !== undefined
      ? 'warning'
      : 'info',
  versions: { from: '0.26' },
  title: 'No effect without a host cluster',
  why: 'These settings describe pods and other objects on a host cluster. For one address, put a load balancer in front of port 8443. For high availability, join more control-plane machines.',
  docs: ['loft-sh/vcluster-docs configure/vcluster-yaml'],
  check: ({ deploymentMode, overrides }) =>
    deploymentMode
      ? listHostOnlySettings(overrides).map((path) => ({
          paths: [path],
          message: t`${formatModeName(deploymentMode)} ignores ${formatPath(path)}.`,
          fix: fix.toConfirm(t`Remove it`, editValue.unset(path)),
        }))
      : [],
  examples: {
    bad: [standaloneExample({ service: { spec: { type: 'LoadBalancer' } } })],
    good: [standaloneExample(), ruleExample.controlPlane({ service: { spec: { type: 'NodePort' } } })],
  },
}

const storeExample = (backingStore: JsonObject): RuleExample => standaloneExample({ backingStore })
const deployedEtcd = { etcd: { deploy: { enabled: true } } }

/** Builds a fix that replaces the store at `storePath` by SQLite, which allows only one replica. */
export const buildSqliteFix = ({ topology }: RuleContext, storePath: Path): Fix =>
  fix.toConfirm(
    t`Use SQLite`,
    editValue.unset(storePath),
    ...(topology.controlPlaneReplicas > 1 ? [editValue.unset(paths.controlPlaneReplicas)] : []),
  )

const storeRule: Rule = {
  id: 'standalone-store',
  alsoInDeploymentModes: ['standalone', 'docker'],
  severity: ({ topology }) => (topology.store === 'deployed-etcd' ? 'error' : 'info'),
  versions: { from: '0.26' },
  skipIfAmbiguous: 'store',
  title: 'Store is not supported without a host cluster',
  why: 'Without a host cluster, etcd cannot run in its own pods. SQLite works on one control-plane machine, and embedded etcd on several.',
  docs: [
    'loft-sh/vcluster-docs configure/vcluster-yaml/control-plane/components/backing-store',
    `${standaloneManual}/high-availability.mdx`,
  ],
  check(context) {
    const { deploymentMode, topology, cluster } = context
    const isDeployed = topology.store === 'deployed-etcd'
    if (!deploymentMode || (!isDeployed && topology.store !== 'external-database')) return []
    const storePath = isDeployed ? paths.deployedEtcdEnabled : paths.externalDatabaseEnabled
    const embeddedEtcdFix = fix.toConfirm(
      t`Use embedded etcd`,
      editValue.unset(storePath),
      editValue.set(paths.embeddedEtcdEnabled, true),
    )
    return [
      {
        paths: [storePath, standaloneEnabledPath],
        message: isDeployed
          ? t`${formatModeName(deploymentMode)} does not support deployed etcd.`
          : t`One page of vCluster's manual allows an external database for Standalone, and another does not. Try it before you rely on it.`,
        // Embedded etcd needs a licence.
        fix: cluster.licence === 'none' ? buildSqliteFix(context, storePath) : embeddedEtcdFix,
      },
    ]
  },
  examples: {
    bad: [storeExample(deployedEtcd), { ...storeExample(deployedEtcd), cluster: { licence: 'none' } }],
    good: [
      storeExample({ etcd: { embedded: { enabled: true } } }),
      ruleExample.storeAndStatefulSet(deployedEtcd),
    ],
  },
}

const endpointPath = splitDottedPath('controlPlane.endpoint')
const extraSansPath = splitDottedPath('controlPlane.proxy.extraSANs')

const endpointRule: Rule = {
  id: 'standalone-endpoint',
  alsoInDeploymentModes: ['standalone', 'docker'],
  severity: 'info',
  versions: { from: '0.26' },
  title: 'The endpoint is not in extraSANs',
  why: 'The control plane adds the host of its endpoint to the certificate of its proxy. The manual also lists it in extraSANs.',
  docs: [`${standaloneManual}/high-availability.mdx`, 'loft-sh/vcluster pkg/server/cert/cert.go@v0.36.1'],
  check({ deploymentMode, values }) {
    // Takes the host from `api.example.com:8443` or `[2001:db8::1]:8443`.
    const host = /^\[?([^/\s]+?)\]?:\d+$/.exec(read.string(values, endpointPath))?.[1]
    const names = read.list(values, extraSansPath)
    if (deploymentMode !== 'standalone' || host === undefined) return []
    const wildcardName = host.replace(/^[^.]+/, '*')
    if (names.includes(host) || names.includes(wildcardName)) return []
    return [
      {
        paths: [extraSansPath, endpointPath],
        message: t`vCluster's manual also lists ${host} in controlPlane.proxy.extraSANs, although the control plane adds it to its certificate.`,
        fix: fix.safe(t`Add ${host}`, editValue.set(extraSansPath, [...names, host])),
      },
    ]
  },
  examples: {
    bad: [standaloneExample({ endpoint: 'api.example.com:8443' })],
    good: [
      standaloneExample(),
      standaloneExample({ endpoint: 'api.example.com:8443', proxy: { extraSANs: ['api.example.com'] } }),
    ],
  },
}

const workersPath = [...dockerSection, 'nodes']

const workerNameRule: Rule = {
  id: 'docker-worker-name',
  alsoInDeploymentModes: ['standalone', 'docker'],
  severity: 'error',
  versions: { from: '0.31' },
  title: 'Invalid Docker worker name',
  why: 'Each worker needs a name of its own. The CLI stops otherwise, and during an upgrade it has already stopped the cluster by then.',
  docs: [dockerDriverSource],
  check({ deploymentMode, values, release }) {
    if (deploymentMode !== 'docker') return []
    const usedNames = new Set<string>()
    return read.list(values, workersPath).flatMap((node, index): readonly RawFinding[] => {
      const name = read.string(node, ['name'])
      const namePaths = [[...workersPath, String(index), 'name']]
      if (name === '') return [{ paths: namePaths, message: t`Worker ${index + 1} has no name.` }]
      if (name === release.name)
        return [{ paths: namePaths, message: t`${name} is the name of the cluster.` }]
      if (usedNames.has(name)) return [{ paths: namePaths, message: t`Two workers are called ${name}.` }]
      usedNames.add(name)
      return []
    })
  },
  examples: {
    bad: [
      dockerExample({ ports: ['9090:9090'] }),
      dockerExample({ name: 'a' }, { name: 'a' }),
      dockerExample({ name: 'my-vcluster' }),
    ],
    good: [dockerExample({ name: 'a' }, { name: 'b' })],
  },
}

export const hostlessRules: readonly Rule[] = [
  ...installationRules,
  noEffectRule,
  storeRule,
  endpointRule,
  workerNameRule,
]
