import { t } from '../../../../i18n/index.ts'
import { isObject, type Json, type JsonObject, type Path } from '../../../text/json.ts'
import { splitDottedPath, read } from '../../../text/values/tree.ts'
import {
  buildInitManifestExample,
  type EmbeddedYaml,
  listInitManifests,
  initManifestPaths,
  parseYamlWithPlaceholders,
} from './parse-init-manifests.ts'
import { isSyncedFromHost } from '../workloads/host-sync.ts'
import type { RawFinding, Rule, RuleContext } from '../../engine/rule.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import { skipWithPrivateNodes } from '../workloads/synced-only.ts'
import { formatValueForMessage } from '../../engine/wording.ts'

// The values can list "init charts": Helm charts that the control plane installs in the virtual cluster at
// startup. These rules check them, and report classes that such charts or manifests create and vCluster then
// deletes.

const helmSource = 'loft-sh/vcluster pkg/helm/helm.go@v0.36.1'

/** One entry of `experimental.deploy.vcluster.helm`. */
interface InitChart {
  readonly entry: Json
  readonly name: string
  readonly repo: string
  readonly readValues: () => EmbeddedYaml
  /** Returns the full path of a key of this entry, such as `chart.repo`. */
  readonly buildPath: (key: string) => Path
}

/**
 * Aliases can make short values expensive, or repeat long ones, so only this many different texts are read.
 */
const maxParsedValueTexts = 50

function listInitCharts(values: JsonObject): readonly InitChart[] {
  const parsedTexts = new Map<string, EmbeddedYaml>()
  const readOnce = (text: string): EmbeddedYaml => {
    if (!parsedTexts.has(text) && parsedTexts.size < maxParsedValueTexts)
      parsedTexts.set(text, parseYamlWithPlaceholders(text))
    return parsedTexts.get(text) ?? {}
  }
  return read.list(values, initManifestPaths.helm).map((entry, index) => ({
    entry,
    name: read.string(entry, ['chart', 'name']),
    repo: read.string(entry, ['chart', 'repo']),
    readValues: () => readOnce(read.string(entry, ['values'])),
    buildPath: (key) => [...initManifestPaths.helm, String(index), ...splitDottedPath(key)],
  }))
}

const initChartExample = (chart: JsonObject, otherFields: JsonObject = {}) =>
  buildInitManifestExample({ helm: [{ chart, ...otherFields }] })
const podinfo = { name: 'podinfo', repo: 'oci://ghcr.io/stefanprodan/charts' }

function checkChartSource({ entry, name, repo, buildPath }: InitChart): readonly RawFinding[] {
  if (!isObject(entry) || repo !== '' || read.string(entry, ['bundle']) !== '') return []
  const paths = [buildPath('chart.repo'), buildPath('bundle')]
  const message = t`This chart has neither chart.repo nor bundle, so it cannot be installed.`
  // If the name is a whole URL such as `oci://ghcr.io/team/podinfo`, the fix splits it before the last part.
  const [, registry, chart] = /^(oci:\/\/.+)\/([\w.-]+)$/.exec(name) ?? []
  if (!registry || !chart) return [{ paths, message }]
  const edits = [
    editValue.set(buildPath('chart.repo'), registry),
    editValue.set(buildPath('chart.name'), chart),
  ]
  return [{ paths, message, fix: fix.toConfirm(t`Split the name into repo and name`, ...edits) }]
}

function checkChartValues({ readValues, buildPath }: InitChart): readonly RawFinding[] {
  const { value = null, errorLine } = readValues()
  if (errorLine === undefined && (value === null || isObject(value))) return []
  const message =
    errorLine === undefined
      ? t`The values of this chart are not a YAML map.`
      : t`Line ${errorLine} of this text is not valid YAML.`
  return [{ paths: [buildPath('values')], message }]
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

/** Finds the charts whose repository, such as `oci://ghcr.io/team/podinfo`, already ends in their name. */
const findChartsWithNameInRepo = ({ values }: RuleContext): readonly InitChart[] =>
  listInitCharts(values).filter(
    ({ entry, name, repo }) =>
      name !== '' &&
      /^oci:\/\/[^/]+\//.test(repo) &&
      repo.endsWith(`/${name}`) &&
      !read.string(entry, ['bundle']),
  )

/** Counts the parts after the host: 2 for `oci://ghcr.io/team/podinfo`. */
const countPathParts = (repo: string): number => repo.slice('oci://'.length).split('/').length - 1

const repoRepeatsNameRule: Rule = {
  id: 'chart-repo-repeats-name',
  alsoInDeploymentModes: ['standalone', 'docker'],
  // The first part of the path is often an organization with a chart of its own name:
  // oci://public.ecr.aws/karpenter.
  severity: (context) =>
    findChartsWithNameInRepo(context).some(({ repo }) => countPathParts(repo) > 1) ? 'warning' : 'info',
  title: 'The repository URL includes the chart name',
  why: 'For oci://, the control plane appends the name to the repository. If the chart is not there, neither it nor any later chart is installed.',
  docs: [helmSource],
  check: (context) =>
    findChartsWithNameInRepo(context).map(({ name, repo, buildPath }) => ({
      paths: [buildPath('chart.repo'), buildPath('chart.name')],
      message: t`The control plane will pull …/${formatValueForMessage(name)}/${formatValueForMessage(name)}, which usually does not exist.`,
      fix: fix.toConfirm(
        t`Remove the name from the repository`,
        editValue.set(buildPath('chart.repo'), repo.slice(0, -name.length - 1)),
      ),
    })),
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

const buildManifest = (apiVersion: string, kind: string): string =>
  `apiVersion: ${apiVersion}\nkind: ${kind}\nmetadata:\n  name: own\n`

const classKinds = [
  ['storageClasses', 'StorageClass'],
  ['ingressClasses', 'IngressClass'],
  ['priorityClasses', 'PriorityClass'],
  ['runtimeClasses', 'RuntimeClass'],
] as const

/** Charts that create an IngressClass, and their setting for it. */
const ingressCharts = new Map([
  ['ingress-nginx', 'controller.ingressClassResource.enabled'],
  ['traefik', 'ingressClass.enabled'],
])

function createsIngressClass({ name, readValues }: InitChart): boolean {
  const setting = ingressCharts.get(name)
  if (setting === undefined) return false
  const { value } = readValues()
  // These charts create the class by default, so an empty setting counts as true.
  return value !== undefined && ['', 'true'].includes(read.switchAsString(value, splitDottedPath(setting)))
}

const classSyncExample = (key: string, vcluster: JsonObject) =>
  buildInitManifestExample(vcluster, { sync: { fromHost: { [key]: { enabled: true } } } })
const storageClassManifests = { manifests: buildManifest('storage.k8s.io/v1', 'StorageClass') }
const traefik = { chart: { name: 'traefik', repo: 'https://traefik.github.io/charts' } }

const classDeletedRule: Rule = {
  id: 'own-class-deleted',
  severity: 'warning',
  title: 'A class of the virtual cluster is deleted',
  why: 'While classes are synced from the host cluster, vCluster deletes those that exist only in the virtual cluster.',
  docs: [
    'loft-sh/vcluster pkg/controllers/resources/storageclasses/host_syncer.go@v0.36.1',
    'loft-sh/vcluster pkg/controllers/resources/ingressclasses/syncer.go@v0.36.1',
  ],
  check: ({ values, host }) =>
    classKinds.flatMap(([key, kind]) => {
      if (!isSyncedFromHost(values, key)) return []
      const hostClassNames = new Set(
        host?.[key]?.map((hostClass) => (typeof hostClass === 'string' ? hostClass : hostClass.name)),
      )
      const isOnlyInVirtualCluster = (object: JsonObject): boolean =>
        object['kind'] === kind && !hostClassNames.has(read.string(object, ['metadata', 'name']))
      const manifestWithClass = listInitManifests(values).find(({ objects }) =>
        objects.some(isOnlyInVirtualCluster),
      )
      let path = manifestWithClass?.path
      if (!path && kind === 'IngressClass')
        path = listInitCharts(values).find(createsIngressClass)?.buildPath('chart.name')
      if (!path) return []
      const syncEnabledPath = ['sync', 'fromHost', key, 'enabled']
      return [
        {
          paths: [path, syncEnabledPath],
          message: t`vCluster deletes the ${kind} that this creates, unless the host cluster has one of the same name.`,
          fix: fix.toConfirm(t`Stop syncing these classes`, editValue.set(syncEnabledPath, false)),
        },
      ]
    }),
  examples: {
    bad: [
      classSyncExample('storageClasses', storageClassManifests),
      classSyncExample('ingressClasses', { helm: [traefik] }),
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
