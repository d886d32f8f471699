import type { TracedCluster } from '../traced-cluster.ts'
import { openRepository, type Repository } from '../repository.ts'
import { walkTracedLeaves, formatFileLine, toPlainJson, type TracedValue } from '../traced.ts'

/** A repository from one text, in which `=== PATH` starts each file. */
export const repositoryOf = (text: string): Repository =>
  openRepository(
    new Map(
      text
        .split(/^=== /m)
        .slice(1)
        .map((part) => {
          const end = part.indexOf('\n')
          return [part.slice(0, end), part.slice(end + 1)] as const
        }),
    ),
  )

/** An Application that installs the vCluster chart. */
export const application = (name: string, source = ''): string =>
  `apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: { name: ${name} }
spec:
  destination: { namespace: ${name} }
  source:
    chart: vcluster
    targetRevision: 0.34.2
${source}`

/** What a test compares: `NAMESPACE/NAME VERSION`, values and their lines. */
export const clusterSummary = ({ name, namespace, version, versionRange, values }: TracedCluster) => ({
  title: `${namespace?.value ?? '-'}/${name.value} ${version?.value ?? versionRange?.value ?? '-'}`,
  values: toPlainJson(values),
  lines: {
    name: formatFileLine(name.location),
    ...(version && { version: formatFileLine(version.location) }),
    ...linesByPath(values),
  },
})

/** The line that determines each value, by its path. */
export const linesByPath = (root: TracedValue, path = ''): Record<string, string> =>
  Object.fromEntries(
    [...walkTracedLeaves(root, path)].map(([name, { location }]) => [name, formatFileLine(location)]),
  )
