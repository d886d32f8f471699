import { readdirSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { readTgz } from '../../core/chart/package/archive.ts'
import {
  hashFiles,
  openChartPackage,
  type OpenedChartPackage,
  readChart,
} from '../../core/chart/package/open-package.ts'
import type { ChartSource } from '../../core/chart/releases/chart-source.ts'
import { type ListedChart, parseListedCharts } from '../../core/chart/releases/listed-chart.ts'
import { chartMinorsNewestFirst, compareMinors } from '../../core/index.ts'
import { formatPullCommand } from '../options/pull-command.ts'
import { getErrorMessage, UsageError } from '../usage-error.ts'

// Reads the folder of `--charts`. If its file name gives the version, a package is only opened when a
// command needs it.

/** `helm pull` names a package after its chart and version. Other charts may share the folder. */
const packageNamePattern = /^vcluster-(?<version>\d+\.\d+\.\d+(?:-[\w.-]+)?)\.tgz$/

const maxPackageMebibytes = 32

/** @throws UsageError if the folder cannot be read */
export function readChartFolder(folder: string): ChartSource {
  // The user vouches for these packages: they are what Helm installs.
  const trust = { verified: new Date().toISOString().slice(0, 10), replacesBuiltIn: true }
  const filesByVersion = findPackages(folder)
  const entries = [...filesByVersion.keys()].flatMap((version) => {
    // Earlier charts have another format of values, which the import converts.
    if (compareMinors(version, chartMinorsNewestFirst.at(-1) ?? '') < 0) return []
    // A list allows only plain file names, so the real one is set after parsing.
    return { version, file: 'chart.tgz', id: `${version}@unreadable`, ...trust }
  })
  return {
    listed: parseListedCharts(entries).map((entry) =>
      addLazyId(folder, { ...entry, file: filesByVersion.get(entry.version) ?? '' }),
    ),
    openPackage: (entry) => openPackage(folder, entry),
  }
}

/** Returns the file of each version. The name from `helm pull` wins over a copy such as `… (1).tgz`. */
function findPackages(folder: string): ReadonlyMap<string, string> {
  const filesByVersion = new Map<string, string>()
  for (const file of listFileNames(folder)) {
    const versionInName = packageNamePattern.exec(file)?.groups?.['version']
    const version = versionInName ?? readPackageVersion(join(folder, file))
    if (version && (versionInName || !filesByVersion.has(version))) filesByVersion.set(version, file)
  }
  return filesByVersion
}

function readPackageVersion(filePath: string): string | null {
  if (!/\.(?:tgz|gz)$/i.test(filePath)) return null
  try {
    const { name, version } = readChart(
      readTgz(readPackage(filePath)).filter((file) => file.name === 'Chart.yaml'),
    )
    return name === 'vcluster' ? version : null
  } catch {
    // The folder may contain any other archive.
    return null
  }
}

function listFileNames(folder: string): readonly string[] {
  try {
    return readdirSync(folder)
  } catch (error) {
    const reasonsByCode: Readonly<Record<string, string>> = {
      ENOENT: 'no such folder',
      ENOTDIR: 'not a folder; name the folder that contains the packages',
    }
    const reason = reasonsByCode[(error as NodeJS.ErrnoException).code ?? ''] ?? getErrorMessage(error)
    throw new UsageError(`--charts ${folder}: ${reason}`, { cause: error })
  }
}

/** The ID contains a hash of the content, so that a link opens the same package on the site. */
function addLazyId(folder: string, entry: ListedChart): ListedChart {
  let id: string | undefined
  return {
    ...entry,
    get id() {
      try {
        id ??= `${entry.version}@${hashFiles(readTgz(readPackage(join(folder, entry.file))))}`
      } catch {
        // A damaged package must only fail the commands that open it.
        id = entry.id
      }
      return id
    },
  }
}

function readPackage(filePath: string): Uint8Array {
  const stats = statSync(filePath)
  if (!stats.isFile()) throw new Error('It is not a file.')
  if (stats.size > maxPackageMebibytes * 1024 ** 2)
    throw new Error(`It is larger than ${maxPackageMebibytes} MiB.`)
  return readFileSync(filePath)
}

async function openPackage(folder: string, { file, version }: ListedChart): Promise<OpenedChartPackage> {
  const filePath = join(folder, file)
  try {
    const opened = await openChartPackage(readPackage(filePath), Date.now())
    if (opened.valuesPrefix.length > 0) throw new Error('It has vCluster only as a dependency.')
    if (opened.name !== 'vcluster' || opened.version !== version)
      throw new Error(`It contains ${opened.name} ${opened.version}, not vcluster ${version}.`)
    return opened
  } catch (error) {
    const reason = getErrorMessage(error).replace(/\n.*/s, '').replace(/\.$/, '')
    const remedy = `Fetch it again: ${formatPullCommand(version, folder)}`
    throw new UsageError(`${filePath} cannot be used: ${reason}. ${remedy}`, { cause: error })
  }
}
