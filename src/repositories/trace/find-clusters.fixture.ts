import { repositoryOf, clusterSummary } from './argo/repository.fixture.ts'
import { findRepositoryClusters } from './find-clusters.ts'

/** An object as a document of its own. `name` may be followed by other metadata. */
export const object = (apiVersion: string, kind: string, name: string, rest: string): string =>
  `---\napiVersion: ${apiVersion}\nkind: ${kind}\nmetadata: {name: ${name}}\n${rest}\n`

const vcluster = 'chart: {spec: {chart: vcluster, version: 0.34.2}}'

export const release = (name: string, spec = '', chart = vcluster): string =>
  object('helm.toolkit.fluxcd.io/v2', 'HelmRelease', `${name}, namespace: vc`, `spec: {${chart}, ${spec}}`)

export const fluxKustomization = (name: string, path: string, spec = ''): string =>
  object(
    'kustomize.toolkit.fluxcd.io/v1',
    'Kustomization',
    `${name}, namespace: vc`,
    `spec: {path: '${path}', ${spec}}`,
  )

export const holder = (kind: string, name: string, data: string): string =>
  object('v1', kind, `${name}, namespace: vc`, `${kind === 'Secret' ? 'stringData' : 'data'}: ${data}`)

export const chartFields = 'chart: vcluster, targetRevision: 0.34.2'

export const app = (name: string, source = chartFields): string =>
  object(
    'argoproj.io/v1alpha1',
    'Application',
    name,
    `spec: {destination: {namespace: vc}, source: {${source}}}`,
  )

export const appSet = (generator: string, source = chartFields, destination = 'namespace: vc'): string =>
  object(
    'argoproj.io/v1alpha1',
    'ApplicationSet',
    'set',
    `spec:\n  generators: [{${generator}}]\n  template: {metadata: {name: '{{name}}'}, spec: {destination: {${destination}}, source: {${source}}}}`,
  )

/** An entry point of Flux, to which objects can be appended. */
export const fluxEntryPoint = `=== eu/sync.yaml\n${fluxKustomization('flux-system', 'eu')}`

export const wrapper = (folder: string, name = 'team'): string =>
  `=== ${folder}/Chart.yaml\n{name: ${name}, version: 1.0.0, dependencies: [{name: vcluster, version: 0.34.2}]}\n`

/** The virtual clusters of the files, and the files that are reported or that nothing installs. */
export function evaluate(...parts: readonly string[]) {
  const repository = repositoryOf(parts.join('\n'))
  const { clusters, unreferencedClusters } = findRepositoryClusters(repository)
  return {
    clusters,
    names: clusters.map(({ name }) => name.value).toSorted(),
    titles: clusters.map((cluster) => clusterSummary(cluster).title),
    values: clusters.map((cluster) => clusterSummary(cluster).values),
    lines: clusters.map((cluster) => clusterSummary(cluster).lines),
    missing: clusters.flatMap(({ unreadableValues }) => unreadableValues),
    named: [
      ...new Set([
        ...repository.gaps.map(({ file }) => file),
        ...unreferencedClusters.map((cluster) => cluster.comparisonKey ?? cluster.file),
      ]),
    ].toSorted(),
  }
}
