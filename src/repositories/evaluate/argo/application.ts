import { t } from '../../../i18n/index.ts'
import { argoRelease } from '../../../core/exchange/import/argo-rules.ts'
import { isVclusterChart } from '../../../core/exchange/import/releases.ts'
import { buildFolder } from '../build-folder.ts'
import {
  type FoundCluster,
  type InstalledContent,
  nothingInstalled,
  versionFields,
} from '../found-cluster.ts'
import { reportOtherChart } from '../other-charts.ts'
import {
  filesBelowFolder,
  type InstallSite,
  joinPath,
  namePath,
  namespacePath,
  objectsInFile,
  type Repository,
} from '../read-folder.ts'
import {
  entriesIn,
  flagIn,
  leavesOf,
  mapIn,
  mapsIn,
  stringIn,
  textIn,
  type TracedMap,
  tracedMap,
  type TracedText,
} from '../traced.ts'
import { tracedFields } from '../traced-fields.ts'
import { kustomizationIn } from '../kustomize/kustomize.ts'
import { type ChartSource, mergeHelmValues } from './helm-values.ts'
import { NotEvaluated, OutOfReach, tryEvaluating } from './not-evaluated.ts'
import { installChart } from './install-chart.ts'
import { pathPattern } from './path-pattern.ts'
import { isChartFolder } from './repository-chart.ts'
import { overrideFiles, withOverrides } from './source-overrides.ts'

/** The parts that an Application installs, one after the other. `report` receives those that cannot be evaluated. */
export function installApplication(
  application: TracedMap,
  site: InstallSite,
  report: (problem: NotEvaluated) => void,
): InstalledContent {
  const all = sourcesOf(application)
  site.repository.spend(10 * all.length)
  const references = new Map(
    all.flatMap((source) => {
      const name = textIn(source, ['ref'])?.value
      return name === undefined ? [] : [[name, source] as const]
    }),
  )
  const parts = all.flatMap(
    (source) =>
      tryEvaluating(report, () => installSource({ ...site, application, source, references })) ?? [],
  )
  return {
    clusters: parts.flatMap(({ clusters }) => clusters),
    objects: parts.flatMap(({ objects }) => objects),
  }
}

export function sourcesOf(application: TracedMap): readonly TracedMap[] {
  const sources = mapsIn(application, ['spec', 'sources'])
  if (sources.length > 0) return sources
  const one =
    mapIn(application, ['spec', 'source']) ?? mapIn(application, ['spec', 'sourceHydrator', 'drySource'])
  return one ? [one] : []
}

interface Source extends InstallSite {
  readonly application: TracedMap
  readonly source: TracedMap
  readonly references: ReadonlyMap<string, TracedMap>
}

function installSource(given: Source): InstalledContent {
  const { source, repository, paths } = given
  const address = textIn(source, ['repoURL'])
  const chart = textIn(source, ['chart']) ?? (address?.value.startsWith('oci://') ? address : null)
  if (chart && isVclusterChart(chart.value.replace(/\/$/, '')))
    return { clusters: [clusterOf(given, null, textIn(source, ['targetRevision']))], objects: [] }
  if (chart) {
    const [{ values }] = repository.collect(() => mergeHelmValues(chartSource(given, null), repository))
    reportOtherChart(repository, chart, values)
  }
  const path = textIn(source, ['path'])
  if (chart || !path) return nothingInstalled
  // idpBuilder serves a folder next to the file as a repository.
  const folder = address?.value.startsWith('cnoe://')
    ? joinPath(address.at.file, '..', address.value.slice('cnoe://'.length), path.value)
    : joinPath(path.value)
  if (repository.entries(folder).length === 0)
    throw new OutOfReach(
      t`It installs ${path.value} of ${address?.value ?? '?'}, which is not in this folder.`,
      path.at,
      address?.value,
    )
  const overrides = overrideFiles(given.application, folder, repository)
  for (const file of overrides) paths.add(file)
  return installFolder({ ...given, source: withOverrides(source, overrides, repository) }, folder)
}

function installFolder(given: Source, folder: string): InstalledContent {
  const { source, repository, paths } = given
  const type = typeOf(source, folder, repository)
  if (type === 'plugin') {
    for (const one of [folder, ...repository.entries(folder)]) paths.add(one)
    throw new OutOfReach(t`A plugin renders its files.`, source.at)
  }
  if (type === 'helm') {
    paths.add(folder)
    return installChart(repository, folder, clusterOf(given, folder, null))
  }
  return {
    clusters: [],
    objects: type === 'kustomize' ? kustomizeObjects(given, folder) : directoryObjects(given, folder),
  }
}

/** A type with settings wins over what the folder contains. Argo CD drops settings that are all empty or off, except for a plugin. */
function typeOf(
  source: TracedMap,
  folder: string,
  repository: Repository,
): 'helm' | 'kustomize' | 'directory' | 'plugin' {
  if (mapIn(source, ['plugin'])) return 'plugin'
  for (const type of ['helm', 'kustomize', 'directory'] as const)
    for (const [, leaf] of leavesOf(mapIn(source, [type]) ?? tracedMap(source.at)))
      if (leaf.kind === 'scalar' && leaf.value) return type
  if (isChartFolder(repository, folder)) return 'helm'
  return kustomizationIn(repository, folder) === null ? 'directory' : 'kustomize'
}

function chartSource({ application, source, references }: Source, folder: string | null): ChartSource {
  const fields = { application: tracedFields(application), source: tracedFields(source) }
  return { source, folder, references, fields }
}

function clusterOf(given: Source, folder: string | null, version: TracedText | null): FoundCluster {
  const chart = chartSource(given, folder)
  const { values, missing } = mergeHelmValues(chart, given.repository)
  const { name, namespace } = argoRelease(chart.fields)
  return {
    tool: 'argo-cd',
    name: name ?? { kind: 'scalar', value: '', at: given.application.at },
    namespace,
    ...versionFields(version),
    values,
    missing,
    file: given.application.at.file,
    installer: {
      name: stringIn(given.application, namePath),
      namespace: textIn(given.application, namespacePath)?.value ?? 'argocd',
    },
    destination: ['server', 'name']
      .map((key) => textIn(given.application, ['spec', 'destination', key])?.value)
      .find(Boolean),
  }
}

/** Settings of an Application that Argo CD adds to the kustomization. */
const additions = ['components', 'namePrefix', 'nameSuffix', 'namespace', 'patches'] as const

function kustomizeObjects({ source, repository, paths }: Source, folder: string): readonly TracedMap[] {
  const file = kustomizationIn(repository, folder)
  if (file === null)
    throw new NotEvaluated(t`${joinPath(folder, 'kustomization.yaml')} is not in this repository.`)
  paths.add(file)
  const added = entriesIn(mapIn(source, ['kustomize']), additions)
  return buildFolder(repository, folder, tracedMap(source.at, added))
}

function directoryObjects(
  { application, source, repository, paths }: Source,
  folder: string,
): readonly TracedMap[] {
  const settings = mapIn(source, ['directory']) ?? undefined
  const all = flagIn(settings, ['recurse'])
    ? filesBelowFolder(repository, folder)
    : repository.entries(folder).filter((entry) => !entry.endsWith('/'))
  const start = folder === '' ? 0 : folder.length + 1
  const [include, exclude] = ['include', 'exclude'].map((field) => {
    const pattern = textIn(settings, [field])
    return pattern && pathPattern(pattern.value, 'manifests')
  })
  repository.spend(all.length)
  const files = all.filter((path) => {
    const below = path.slice(start)
    return (!include || include(below)) && !exclude?.(below)
  })
  const jsonnet = files.find((path) => path.endsWith('.jsonnet'))
  const reason = t`Jsonnet is not evaluated.`
  if (jsonnet) repository.report({ file: jsonnet, reason, mayBeCorrect: true })
  if (jsonnet || mapIn(settings, ['jsonnet'])?.entries.size)
    repository.report({ ...application.at, reason, mayBeCorrect: true })
  const manifests = files.filter(
    (path) =>
      /\.(?:ya?ml|json)$/.test(path) && !repository.files.get(path)?.includes('+argocd:skip-file-rendering'),
  )
  for (const path of manifests) paths.add(path)
  return manifests.flatMap((path) => objectsInFile(repository, path))
}
