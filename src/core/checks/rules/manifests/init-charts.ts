import { t } from '../../../../i18n/index.ts'
import { isObject, type JsonObject, type Path } from '../../../text/json.ts'
import { splitDottedPath, read } from '../../../text/values/tree.ts'
import {
  buildInitManifestExample,
  type EmbeddedYaml,
  listInitManifests,
  initManifestPaths,
  parseYamlWithPlaceholders,
} from './parse-init-manifests.ts'
import { isSyncedFromHost } from '../workloads/host-sync.ts'
import type { RawFinding, Rule, RuleContext, RuleExample } from '../../engine/rule.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import { skipWithPrivateNodes } from '../workloads/skip-with-private-nodes.ts'
import { toShortText } from '../../engine/wording.ts'

// The values can list "init charts": Helm charts that the control plane installs in the virtual cluster at
// startup. These rules check them, and report classes that such charts or manifests create and vCluster then
// deletes.

/** One entry of `experimental.deploy.vcluster.helm`. */
interface InitChart {
  /** Whether the entry is a YAML map, as it should be. */
  readonly isMap: boolean
  readonly name: string
  readonly repo: string
  /** Whether the entry contains the packed chart itself, so that it needs no repository. */
  readonly hasBundle: boolean
  /** Parses the YAML text that the entry passes to its chart as `values`. */
  readonly parseValuesText: () => EmbeddedYaml
  /** Returns the full path of a key of this entry, such as `chart.repo`. */
  readonly buildPath: (key: string) => Path
}

/** A kind of class that vCluster can sync from the host cluster. */
interface SyncedClassKind {
  readonly kind: string
  /** The key of these classes, both under `sync.fromHost` and in the facts about the host cluster. */
  readonly resource: 'storageClasses' | 'ingressClasses' | 'priorityClasses' | 'runtimeClasses'
}

const syncedClassKinds: readonly SyncedClassKind[] = [
  { resource: 'storageClasses', kind: 'StorageClass' },
  { resource: 'ingressClasses', kind: 'IngressClass' },
  { resource: 'priorityClasses', kind: 'PriorityClass' },
  { resource: 'runtimeClasses', kind: 'RuntimeClass' },
]

/** These charts create an IngressClass, unless this setting of theirs turns it off. */
const ingressClassSwitchByChart = new Map([
  ['ingress-nginx', 'controller.ingressClassResource.enabled'],
  ['traefik', 'ingressClass.enabled'],
])

/**
 * Limits the time for parsing. With YAML aliases (`*name`), even a short file can hold many expensive texts.
 */
const maxParsedTextCount = 50

/** Splits `oci://ghcr.io/team/podinfo` into `oci://ghcr.io/team` and `podinfo`. */
const ociChartUrlPattern = /^(?<repo>oci:\/\/.+)\/(?<name>[\w.-]+)$/
/** Matches an OCI address that has a path after its host, such as `oci://ghcr.io/team`. */
const ociUrlWithPathPattern = /^oci:\/\/[^/]+\//

const helmSource = 'loft-sh/vcluster pkg/helm/helm.go@v0.36.1'

// The examples of the rules use these settings.
const podinfo = { name: 'podinfo', repo: 'oci://ghcr.io/stefanprodan/charts' }
const traefik = { chart: { name: 'traefik', repo: 'https://traefik.github.io/charts' } }
const storageClassManifests = {
  manifests: 'apiVersion: storage.k8s.io/v1\nkind: StorageClass\nmetadata:\n  name: own\n',
}

const chartCannotInstallRule: Rule = {
  id: 'chart-cannot-install',
  alsoInDeploymentModes: ['standalone', 'docker'],
  severity: 'error',
  title: 'A chart cannot be installed',
  why: 'The control plane installs the charts in order and stops at the first failure. Only its log and an annotation report that.',
  docs: [helmSource, 'loft-sh/vcluster pkg/controllers/deploy/deploy.go@v0.36.1'],
  check: ({ values }) =>
    listInitCharts(values).flatMap((chart) => [...checkChartSource(chart), ...checkChartValues(chart)]),
  examples: {
    bad: [
      initChartExample({ name: 'oci://ghcr.io/stefanprodan/charts/podinfo' }),
      initChartExample(podinfo, { values: 'replicaCount=2' }),
      initChartExample(podinfo, { values: 'a: b: c\n' }),
    ],
    good: [
      initChartExample(podinfo, { values: 'replicaCount: 2\n' }),
      initChartExample({ name: 'podinfo' }, { bundle: 'H4sI' }),
      initChartExample({ name: 'podinfo', repo: '${REPO}' }, { values: '${VALUES}\n' }),
    ],
  },
}

const repoRepeatsNameRule: Rule = {
  id: 'chart-repo-repeats-name',
  alsoInDeploymentModes: ['standalone', 'docker'],
  severity: getRepeatedNameSeverity,
  title: 'The repository URL includes the chart name',
  why: 'For oci://, the control plane appends the name to the repository. If the chart is not there, neither it nor any later chart is installed.',
  docs: [helmSource],
  check: (context) => findChartsWithNameInRepo(context).map(reportRepeatedName),
  examples: {
    bad: [
      initChartExample({ ...podinfo, repo: `${podinfo.repo}/podinfo` }),
      initChartExample({ ...podinfo, repo: 'oci://ghcr.io/podinfo' }),
      initChartExample({ ...podinfo, repo: 'oci://ghcr.io/charts/podinfo' }),
    ],
    good: [
      initChartExample(podinfo),
      initChartExample({ name: 'podinfo', repo: 'https://stefanprodan.github.io/podinfo' }),
    ],
  },
}

const classDeletedRule: Rule = {
  id: 'own-class-deleted',
  severity: 'warning',
  title: 'A class of the virtual cluster is deleted',
  why: 'While classes are synced from the host cluster, vCluster deletes those that exist only in the virtual cluster.',
  docs: [
    'loft-sh/vcluster pkg/controllers/resources/storageclasses/host_syncer.go@v0.36.1',
    'loft-sh/vcluster pkg/controllers/resources/ingressclasses/syncer.go@v0.36.1',
  ],
  check: (context) => syncedClassKinds.flatMap((classKind) => checkDeletedClass(context, classKind)),
  examples: {
    bad: [
      classSyncExample('storageClasses', storageClassManifests),
      classSyncExample('ingressClasses', { helm: [traefik] }),
      // With a virtual scheduler, vCluster syncs the storage classes automatically.
      buildInitManifestExample(storageClassManifests, {
        controlPlane: { advanced: { virtualScheduler: { enabled: true } } },
        sync: { fromHost: { nodes: { enabled: true } } },
      }),
    ],
    good: [
      buildInitManifestExample(storageClassManifests),
      classSyncExample('ingressClasses', storageClassManifests),
      classSyncExample('ingressClasses', {
        helm: [{ ...traefik, values: 'ingressClass:\n  enabled: false\n' }],
      }),
    ],
  },
}

export const initChartRules: readonly Rule[] = [
  chartCannotInstallRule,
  repoRepeatsNameRule,
  skipWithPrivateNodes(classDeletedRule),
]

function checkChartSource({ isMap, name, repo, hasBundle, buildPath }: InitChart): readonly RawFinding[] {
  const hasSource = repo !== '' || hasBundle
  if (!isMap || hasSource) return []
  const paths = [buildPath('chart.repo'), buildPath('bundle')]
  const message = t`This chart has neither chart.repo nor bundle, so it cannot be installed.`
  // The user may have written the whole URL as the name.
  const { repo: intendedRepo, name: intendedName } = ociChartUrlPattern.exec(name)?.groups ?? {}
  if (!intendedRepo || !intendedName) return [{ paths, message }]
  const edits = [
    editValue.set(buildPath('chart.repo'), intendedRepo),
    editValue.set(buildPath('chart.name'), intendedName),
  ]
  return [{ paths, message, fix: fix.toConfirm(t`Split the name into repo and name`, ...edits) }]
}

function checkChartValues({ parseValuesText, buildPath }: InitChart): readonly RawFinding[] {
  const { value = null, errorLine } = parseValuesText()
  const paths = [buildPath('values')]
  if (errorLine !== undefined)
    return [{ paths, message: t`Line ${errorLine} of this text is not valid YAML.` }]
  if (value === null || isObject(value)) return []
  return [{ paths, message: t`The values of this chart are not a YAML map.` }]
}

/** Finds the charts whose repository, such as `oci://ghcr.io/team/podinfo`, already ends in their name. */
function findChartsWithNameInRepo({ values }: RuleContext): readonly InitChart[] {
  return listInitCharts(values).filter(({ name, repo, hasBundle }) => {
    if (name === '' || hasBundle) return false
    return ociUrlWithPathPattern.test(repo) && repo.endsWith(`/${name}`)
  })
}

/**
 * Returns `warning` if any of the reported repositories has several path segments, as in
 * `oci://ghcr.io/team/podinfo`. Returns `info` if all have only one, as in `oci://public.ecr.aws/karpenter`.
 * A single segment is often an organization that has a chart of the same name, so the repetition may be
 * right.
 */
function getRepeatedNameSeverity(context: RuleContext): 'warning' | 'info' {
  const hasLongerPath = findChartsWithNameInRepo(context).some(({ repo }) => {
    const [, ...partsAfterHost] = repo.slice('oci://'.length).split('/')
    return partsAfterHost.length > 1
  })
  return hasLongerPath ? 'warning' : 'info'
}

function reportRepeatedName({ name, repo, buildPath }: InitChart): RawFinding {
  const repoPath = buildPath('chart.repo')
  const repoWithoutName = repo.slice(0, repo.lastIndexOf(`/${name}`))
  const shownName = toShortText(name)
  return {
    paths: [repoPath, buildPath('chart.name')],
    message: t`The control plane will pull …/${shownName}/${shownName}, which usually does not exist.`,
    fix: fix.toConfirm(t`Remove the name from the repository`, editValue.set(repoPath, repoWithoutName)),
  }
}

function checkDeletedClass(context: RuleContext, classKind: SyncedClassKind): readonly RawFinding[] {
  if (!isSyncedFromHost(context.values, classKind.resource)) return []
  const creatorPath = findClassCreatorPath(context, classKind)
  if (!creatorPath) return []
  const syncEnabledPath = ['sync', 'fromHost', classKind.resource, 'enabled']
  return [
    {
      paths: [creatorPath, syncEnabledPath],
      message: t`vCluster deletes the ${classKind.kind} that this creates, unless the host cluster has one of the same name.`,
      fix: fix.toConfirm(t`Stop syncing these classes`, editValue.set(syncEnabledPath, false)),
    },
  ]
}

/** Finds the manifests or the chart that create a class which the host cluster is not known to have. */
function findClassCreatorPath(
  { values, host }: RuleContext,
  { kind, resource }: SyncedClassKind,
): Path | undefined {
  // The facts about the host cluster list storage classes as objects, and all other classes by name.
  const hostClasses = host?.[resource] ?? []
  const hostClassNames = new Set(hostClasses.map((item) => (typeof item === 'string' ? item : item.name)))
  const isOnlyInVirtualCluster = (object: JsonObject): boolean =>
    object['kind'] === kind && !hostClassNames.has(read.string(object, ['metadata', 'name']))

  const manifest = listInitManifests(values).find(({ objects }) => objects.some(isOnlyInVirtualCluster))
  if (manifest) return manifest.path
  if (kind !== 'IngressClass') return undefined
  return listInitCharts(values).find(createsIngressClass)?.buildPath('chart.name')
}

function createsIngressClass({ name, parseValuesText }: InitChart): boolean {
  const switchDottedPath = ingressClassSwitchByChart.get(name)
  if (switchDottedPath === undefined) return false
  const chartValues = parseValuesText().value
  const areValuesUnreadable = chartValues === undefined
  if (areValuesUnreadable) return false
  const switchValue = read.switchAsString(chartValues, splitDottedPath(switchDottedPath))
  const isSwitchUnset = switchValue === ''
  return isSwitchUnset || switchValue === 'true'
}

function listInitCharts(values: JsonObject): readonly InitChart[] {
  const parseText = createLimitedParser()
  return read.list(values, initManifestPaths.helm).map((entry, index) => ({
    isMap: isObject(entry),
    name: read.string(entry, ['chart', 'name']),
    repo: read.string(entry, ['chart', 'repo']),
    hasBundle: read.string(entry, ['bundle']) !== '',
    parseValuesText: () => parseText(read.string(entry, ['values'])),
    buildPath: (key) => [...initManifestPaths.helm, String(index), ...splitDottedPath(key)],
  }))
}

/**
 * Creates a YAML parser with a cache. Beyond `maxParsedTextCount` different texts, its result has neither a
 * value nor an error, so those texts go unchecked.
 */
function createLimitedParser(): (text: string) => EmbeddedYaml {
  const resultsByText = new Map<string, EmbeddedYaml>()
  return (text) => {
    const cachedResult = resultsByText.get(text)
    if (cachedResult) return cachedResult
    if (resultsByText.size >= maxParsedTextCount) return {}
    const result = parseYamlWithPlaceholders(text)
    resultsByText.set(text, result)
    return result
  }
}

function initChartExample(chart: JsonObject, otherFields: JsonObject = {}): RuleExample {
  return buildInitManifestExample({ helm: [{ chart, ...otherFields }] })
}

function classSyncExample(resource: SyncedClassKind['resource'], initSettings: JsonObject): RuleExample {
  return buildInitManifestExample(initSettings, { sync: { fromHost: { [resource]: { enabled: true } } } })
}
