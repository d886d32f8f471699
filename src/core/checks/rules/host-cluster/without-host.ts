import { t } from '../../../../i18n/index.ts'
import { valuePaths } from '../../../cluster/topology/paths.ts'
import {
  dockerSectionPath,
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
// If the installer uses Helm, as Flux does, the context has no `deploymentMode`. That holds even if the
// values are written for one of the two modes.

const endpointPath = splitDottedPath('controlPlane.endpoint')
const extraSansPath = splitDottedPath('controlPlane.proxy.extraSANs')
const workersPath = [...dockerSectionPath, 'nodes']
/** These settings give the API an address. */
const exposureSettings = ['controlPlane.service', 'controlPlane.ingress', 'controlPlane.tlsRoute']

/** Matches `api.example.com:8443` and `[2001:db8::1]:8443`. */
const endpointPattern = /^\[?(?<hostname>[^/\s]+?)\]?:\d+$/
/** Matches `api` in `api.example.com`. */
const firstLabelPattern = /^[^.]+/

const standaloneManualSource = 'loft-sh/vcluster-docs deploy/control-plane/binary'
const dockerDriverSource = 'loft-sh/vcluster pkg/cli/create_docker.go@v0.37.0-rc.1'

const deployedEtcdStore = { etcd: { deploy: { enabled: true } } }
/**
 * Standalone sets `standalone.enabled` itself, so its files often have only other settings of that section.
 */
const implicitStandaloneExample: RuleExample = {
  chart: '0.36',
  overrides: { controlPlane: { standalone: { joinNode: { enabled: false } } } },
}

const installationRules: readonly Rule[] = [
  {
    id: 'standalone-install',
    traits: { isOnlyFact: true, isPrinted: 'always' },
    alsoInDeploymentModes: ['standalone', 'docker'],
    // Without a deployment mode, the installer uses Helm. That is a warning, because Helm cannot install the
    // file.
    severity: ({ deploymentMode }) => (deploymentMode ? 'info' : 'warning'),
    versions: { from: '0.26' },
    hidesAllFindingsOf: ['store-default-sqlite'],
    title: 'This file is for Standalone',
    why: 'Standalone runs as a service on Linux machines, and needs no host cluster. Helm and the tools that use it cannot install it.',
    docs: [`${standaloneManualSource}/basics.mdx`],
    check(context) {
      // vCluster Platform can manage Standalone machines, so the advice does not apply there.
      if (!isFileForStandalone(context) || context.hasVclusterPlatform === true) return []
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
    traits: { isOnlyFact: true, isPrinted: 'always' },
    alsoInDeploymentModes: ['standalone', 'docker'],
    severity: 'info',
    versions: { from: '0.31' },
    hidesAllFindingsOf: ['store-default-sqlite'],
    title: 'This file is for the Docker driver',
    why: 'The vCluster CLI runs such a cluster in containers on one computer. It does not remember the values: an upgrade without the file deletes all workers with their volumes.',
    docs: [dockerDriverSource],
    check({ deploymentMode }) {
      if (deploymentMode !== 'docker') return []
      const message = t`Install it with "vcluster create NAME --driver=docker --values=FILE", and keep the file for every upgrade.`
      return [{ paths: [dockerSectionPath], message }]
    },
    examples: {
      bad: [dockerExample({ name: 'a' })],
      good: [{}, installWithFlux(dockerExample({ name: 'a' }))],
    },
  },
  {
    id: 'docker-only',
    // This rule has no `alsoInDeploymentModes`, so it runs only if the installer uses Helm.
    severity: 'info',
    versions: { from: '0.31' },
    hidesAllFindingsOf: ['store-default-sqlite'],
    title: 'Helm ignores these settings',
    why: 'Only "vcluster create --driver=docker" reads them.',
    docs: [dockerDriverSource],
    check({ overrides }) {
      if (getAtPath(overrides, dockerSectionPath) === undefined) return []
      return [{ paths: [dockerSectionPath], message: t`Helm ignores experimental.docker.` }]
    },
    examples: {
      bad: [installWithFlux(dockerExample({ name: 'a' }))],
      good: [{}, dockerExample({ name: 'a' })],
    },
  },
]

const noEffectRule: Rule = {
  id: 'without-host-no-effect',
  alsoInDeploymentModes: ['standalone', 'docker'],
  severity: ({ overrides }) => (expectsAddressOrReplicas(overrides) ? 'warning' : 'info'),
  versions: { from: '0.26' },
  title: 'No effect without a host cluster',
  why: 'These settings describe pods and other objects on a host cluster. For one address, put a load balancer in front of port 8443. For high availability, join more control-plane machines.',
  docs: ['loft-sh/vcluster-docs configure/vcluster-yaml'],
  check({ deploymentMode, overrides }) {
    if (!deploymentMode) return []
    return listHostOnlySettings(overrides).map((path) => ({
      paths: [path],
      message: t`${formatModeName(deploymentMode)} ignores ${formatPath(path)}.`,
      fix: fix.toConfirm(t`Remove it`, editValue.unset(path)),
    }))
  },
  examples: {
    bad: [standaloneExample({ service: { spec: { type: 'LoadBalancer' } } })],
    good: [standaloneExample(), ruleExample.controlPlane({ service: { spec: { type: 'NodePort' } } })],
  },
}

const storeRule: Rule = {
  id: 'standalone-store',
  alsoInDeploymentModes: ['standalone', 'docker'],
  severity: ({ topology }) => (topology.store === 'deployed-etcd' ? 'error' : 'info'),
  versions: { from: '0.26' },
  // The findings are hidden if several backing stores are enabled.
  hiddenIfSeveralEnabled: 'backing-stores',
  stops: 'api',
  title: 'Store is not supported without a host cluster',
  why: 'Without a host cluster, etcd cannot run in its own pods. SQLite works on one control-plane machine, and embedded etcd on several.',
  docs: [
    'loft-sh/vcluster-docs configure/vcluster-yaml/control-plane/components/backing-store',
    `${standaloneManualSource}/high-availability.mdx`,
  ],
  check(context) {
    const { deploymentMode, topology } = context
    if (!deploymentMode) return []
    if (topology.store === 'deployed-etcd') {
      const message = t`${formatModeName(deploymentMode)} does not support deployed etcd.`
      return [reportUnsupportedStore(context, valuePaths.deployedEtcdEnabled, message)]
    }
    if (topology.store === 'external-database') {
      const message = t`One page of vCluster's manual allows an external database for Standalone, and another does not. Try it before you rely on it.`
      return [reportUnsupportedStore(context, valuePaths.externalDatabaseEnabled, message)]
    }
    return []
  },
  examples: {
    bad: [
      storeExample(deployedEtcdStore),
      { ...storeExample(deployedEtcdStore), cluster: { licence: 'none' } },
    ],
    good: [
      storeExample({ etcd: { embedded: { enabled: true } } }),
      ruleExample.storeAndStatefulSet(deployedEtcdStore),
    ],
  },
}

const endpointRule: Rule = {
  id: 'standalone-endpoint',
  alsoInDeploymentModes: ['standalone', 'docker'],
  severity: 'info',
  versions: { from: '0.26' },
  title: 'The endpoint is not in extraSANs',
  why: 'The control plane adds the host of its endpoint to the certificate of its proxy. The manual also lists it in extraSANs.',
  docs: [
    `${standaloneManualSource}/high-availability.mdx`,
    'loft-sh/vcluster pkg/server/cert/cert.go@v0.36.1',
  ],
  check({ deploymentMode, values }) {
    if (deploymentMode !== 'standalone') return []
    const hostname = endpointPattern.exec(read.string(values, endpointPath))?.groups?.['hostname']
    if (hostname === undefined) return []
    const extraSans = read.list(values, extraSansPath)
    const wildcardName = hostname.replace(firstLabelPattern, '*')
    if (extraSans.includes(hostname) || extraSans.includes(wildcardName)) return []
    return [
      {
        paths: [extraSansPath, endpointPath],
        message: t`vCluster's manual also lists ${hostname} in controlPlane.proxy.extraSANs, although the control plane adds it to its certificate.`,
        fix: fix.safe(t`Add ${hostname}`, editValue.set(extraSansPath, [...extraSans, hostname])),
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

const workerNameRule: Rule = {
  id: 'docker-worker-name',
  alsoInDeploymentModes: ['standalone', 'docker'],
  severity: 'error',
  versions: { from: '0.31' },
  stops: 'api',
  title: 'Invalid Docker worker name',
  why: 'Each worker needs a name of its own. The CLI stops otherwise, and during an upgrade it has already stopped the cluster by then.',
  docs: [dockerDriverSource],
  check: checkWorkerNames,
  examples: {
    bad: [
      dockerExample({ ports: ['9090:9090'] }),
      dockerExample({ name: 'a' }, { name: 'a' }),
      dockerExample({ name: 'my-vcluster' }),
    ],
    good: [dockerExample({ name: 'a' }, { name: 'b' })],
  },
}

export const withoutHostRules: readonly Rule[] = [
  ...installationRules,
  noEffectRule,
  storeRule,
  endpointRule,
  workerNameRule,
]

function isFileForStandalone({ deploymentMode, overridesAsWritten, overrides }: RuleContext): boolean {
  if (deploymentMode) return deploymentMode === 'standalone'
  // The installer uses Helm, but the user's file may enable Standalone all the same. `overridesAsWritten` is
  // optional. Unlike `overrides`, it keeps the values that repeat a chart default.
  return read.isTrue(overridesAsWritten ?? overrides, standaloneEnabledPath)
}

/** Checks whether the user relies on an ignored setting to give the API an address or several replicas. */
function expectsAddressOrReplicas(overrides: JsonObject): boolean {
  const expectsAddress = listHostOnlySettings(overrides).some((path) =>
    exposureSettings.includes(formatPath(path)),
  )
  return expectsAddress || getAtPath(overrides, valuePaths.controlPlaneReplicas) !== undefined
}

function reportUnsupportedStore(context: RuleContext, storePath: Path, message: string): RawFinding {
  const finding = { paths: [storePath, standaloneEnabledPath], message }
  // Embedded etcd needs a licence.
  if (context.cluster.licence === 'none') return { ...finding, fix: buildSqliteFix(context, storePath) }
  const edits = [editValue.unset(storePath), editValue.set(valuePaths.embeddedEtcdEnabled, true)]
  return { ...finding, fix: fix.toConfirm(t`Use embedded etcd`, ...edits) }
}

/** Builds a fix that replaces the store at `storePath` by SQLite, which allows only one replica. */
export function buildSqliteFix({ topology }: RuleContext, storePath: Path): Fix {
  const edits = [editValue.unset(storePath)]
  if (topology.controlPlaneReplicas > 1) edits.push(editValue.unset(valuePaths.controlPlaneReplicas))
  return fix.toConfirm(t`Use SQLite`, ...edits)
}

function checkWorkerNames({ deploymentMode, values, release }: RuleContext): readonly RawFinding[] {
  if (deploymentMode !== 'docker') return []
  const usedNames = new Set<string>()
  const findings: RawFinding[] = []
  for (const [index, worker] of read.list(values, workersPath).entries()) {
    const name = read.string(worker, ['name'])
    const namePath = [...workersPath, String(index), 'name']
    if (name === '') {
      findings.push({ paths: [namePath], message: t`Worker ${index + 1} has no name.` })
    } else if (name === release.name) {
      findings.push({ paths: [namePath], message: t`${name} is the name of the cluster.` })
    } else if (usedNames.has(name)) {
      findings.push({ paths: [namePath], message: t`Two workers are called ${name}.` })
    }
    usedNames.add(name)
  }
  return findings
}

function formatModeName(deploymentMode: DeploymentMode): string {
  return deploymentMode === 'docker' ? t`The Docker driver` : 'Standalone'
}

function standaloneExample(controlPlane: JsonObject = {}): RuleExample {
  return ruleExample.controlPlane({ standalone: { enabled: true }, ...controlPlane })
}

function storeExample(backingStore: JsonObject): RuleExample {
  return standaloneExample({ backingStore })
}

function dockerExample(...nodes: readonly JsonObject[]): RuleExample {
  return { overrides: { experimental: { docker: { nodes } } } }
}

function installWithFlux(example: RuleExample): RuleExample {
  return { ...example, cluster: { tool: 'flux' } }
}
