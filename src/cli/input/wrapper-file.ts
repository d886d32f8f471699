import { basename, relative } from 'node:path'
import { formatChartVersion, getAtPath, readValues, isObject } from '../../core/index.ts'
import type { ImportOptions } from '../../import/index.ts'
import { type ImportedCluster, listClustersInFiles } from '../../repositories/index.ts'
import type { NamedText, ReadingIo } from '../command.ts'
import { UsageError } from '../usage-error.ts'
import { readFolder } from './read-files.ts'

// Evaluates one values file with its wrapper chart, just as in a folder. Import this module on demand: it
// loads the code for all GitOps tools.

/**
 * @param filePath null if the text is not in the chart, so that only its keys can tell whether it fits
 * @throws UsageError if the values.yaml below the file is broken
 */
export async function describeWrapperFile(
  { folder, files }: { readonly folder: string; readonly files: readonly NamedText[] },
  text: string,
  filePath: string | null,
): Promise<Pick<ImportOptions, 'dependencyVersion' | 'enclosingChart'>> {
  // Before 0.20, vCluster's own values had a section `vcluster` too.
  if (filePath === null && /^sync(?:er)?:/m.test(text)) return {}
  const ownPath = filePath === null ? '' : relative(folder, filePath).replaceAll('\\', '/')
  const path = /\.ya?ml$/.test(ownPath) ? ownPath : 'copy.yaml'
  const chartFiles = files.map((file) => ({ ...file, name: basename(file.name) }))
  const allClusters = await listClustersInFiles([
    ...chartFiles.filter(({ name }) => name !== path),
    { name: path, text },
  ])
  const clusters = allClusters.filter(({ tracedCluster }) => tracedCluster?.wrapperChart)

  const isBase = path === 'values.yaml'
  const content = readValues(text)
  const hasSection = (cluster: ImportedCluster): boolean =>
    content.ok && getAtPath(content.values, [getKey(cluster)]) !== undefined
  const environments = clusters.filter(({ tracedCluster }) => tracedCluster?.isEnvironmentFile)
  const cluster = isBase ? clusters.find(hasSection) : (environments.find(hasSection) ?? environments[0])
  if (!cluster) return { dependencyVersion: path.includes('/') ? undefined : findOnlyVersion(clusters) }

  const key = getKey(cluster)
  const baseFile = isBase ? undefined : files.find(({ name }) => basename(name) === 'values.yaml')
  return {
    dependencyVersion: findOnlyVersion([cluster]),
    enclosingChart: {
      folder,
      key,
      base: baseFile && readBase(baseFile, key),
      usesOnlyOwnValues: cluster.tracedCluster?.wrapperChart?.usesOnlyOwnValues,
    },
  }
}

const getKey = ({ tracedCluster }: ImportedCluster): string => tracedCluster?.wrapperChart?.key[0] ?? ''

function readBase({ name, text }: NamedText, key: string) {
  const content = readValues(text)
  if (!content.ok) throw new UsageError(`${name}: ${content.message}`)
  const section = content.values[key]
  return { name, text, values: isObject(section) ? section : {} }
}

function findOnlyVersion(clusters: readonly ImportedCluster[]): string | undefined {
  const versions = clusters.map(({ tracedCluster, importedRelease }) => {
    const chartId = importedRelease.declaredChart?.minor
    return tracedCluster?.version?.value ?? (chartId && formatChartVersion(chartId))
  })
  return new Set(versions).size === 1 ? versions[0] : undefined
}

/** Checks whether a file is the values.yaml of a wrapper chart that has further values files. */
export async function isSharedBase(io: ReadingIo, filePath: string, chartFolder: string): Promise<boolean> {
  if (relative(chartFolder, filePath) !== 'values.yaml') return false
  const clusters = await listClustersInFiles((await readFolder(io, chartFolder)) ?? [])
  return clusters.some(({ tracedCluster }) => tracedCluster?.isEnvironmentFile)
}
