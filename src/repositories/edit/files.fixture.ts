import type { NamedFile } from '../trace/files/identify.ts'

export type Texts = Readonly<Record<string, string>>

export const filesOf = (texts: Texts): readonly NamedFile[] =>
  Object.entries(texts).map(([name, text]) => ({ name, text }))

export const logs = (encoding: string) => ({ logging: { encoding } })

/** A HelmRelease in a namespace of the same name. `rest` continues its `spec`. */
export const release = (
  name: string,
  rest = '',
  version = '0.35.3',
): string => `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: ${name}, namespace: ${name}}
spec:
  chart: {spec: {chart: vcluster, version: ${version}}} # pinned
${rest}`

/** An Application. `rest` continues its `source`. */
export const application = (name: string, rest = ''): string => `apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: ${name}}
spec:
  destination: {namespace: ${name}}
  source:
    repoURL: https://charts.loft.sh
    chart: vcluster
    targetRevision: 0.35.3
${rest}`

/** A line of a script that installs a virtual cluster. */
export const helmCommand = (name: string, options = '', version = '0.35.3'): string =>
  `helm upgrade --install ${name} vcluster --repo https://charts.loft.sh --version ${version} -n ${name} ${options}\n`

/** Red and blue, each with a file of its own after the shared one. */
export const twoTeams = (shared: string, red = '', blue = ''): Texts => ({
  'install.sh': ['red', 'blue'].map((name) => helmCommand(name, `-f shared.yaml -f ${name}.yaml`)).join(''),
  'shared.yaml': shared,
  'red.yaml': red,
  'blue.yaml': blue,
})
