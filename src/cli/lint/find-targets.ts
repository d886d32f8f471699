import { type ImportResult, readInput } from '../../core/exchange/import/index.ts'
import { type ValuesSource, importIfAboutVcluster, type NamedFile } from '../../repositories/index.ts'
import { type ReadingIo } from '../command.ts'
import { readFolder, readSiblingFile } from '../read-files.ts'
import type { Coverage } from './coverage.ts'
import type { LintTarget, LintTargets } from './folder-targets.ts'
import type { PathOrText, NamedText } from '../read-input.ts'
import { readPathOrText } from '../read-input.ts'

/**
 * Finds the virtual clusters in the given files and folders. In a folder, files that are not about vCluster
 * are skipped, and a values file that another file refers to is checked together with that file.
 * @param skipsOthers `--skip-other-files`: also skip individually named files that are not about vCluster
 */
export async function findTargets(
  io: ReadingIo,
  inputs: readonly PathOrText[],
  skipsOthers = false,
): Promise<LintTargets> {
  const targets: (readonly LintTarget[])[] = []
  const holders: (readonly ValuesSource[])[] = []
  const coverages: Coverage[] = []
  for (const path of inputs) {
    const folderFiles = typeof path === 'string' ? await readFolder(io, path) : null
    // Standard input can be read only once.
    if (path === '-') targets.push([{ file: path }])
    else if (folderFiles) {
      const evaluated = await (await import('./folder-targets.ts')).findFolderTargets(folderFiles)
      targets.push(evaluated.targets)
      holders.push(evaluated.holders)
      coverages.push(evaluated.coverage)
    } else {
      const file = await readPathOrText(io, path)
      const { name } = file
      const input = await importIfAboutVcluster(
        file,
        skipsOthers
          ? { chartYamlText: await readSiblingFile(io, name, 'Chart.yaml') }
          : { isNamedByUser: true },
      )
      if (input) targets.push(await findTargetsInFile(file, input))
      else if (!skipsOthers || (await isBrokenValuesFile(io, file)))
        targets.push([{ file: name, source: file }])
    }
  }
  const coverage = {
    fileOutcomes: coverages.flatMap(({ fileOutcomes }) => fileOutcomes),
    gaps: coverages.flatMap(({ gaps }) => gaps),
    otherGaps: coverages.reduce((sum, { otherGaps }) => sum + otherGaps, 0),
    isEmpty: targets.flat().length === 0,
  }
  return {
    targets: targets.flat(),
    holders: holders.flat(),
    coverage: coverages.length > 0 ? coverage : null,
  }
}

/**
 * Whether an empty or not yet valid text is meant to be a values file. It tries to import a valid outline
 * with the same top-level keys. A text without keys gets `telemetry`, a key of vCluster.
 */
export async function isMeantAsValues(io: ReadingIo, { name, text }: NamedFile): Promise<boolean> {
  const keys = new Set(text.match(/^[\w-]+:/gm))
  const outline = [...(keys.size > 0 ? keys : ['telemetry:'])]
    .map((key) => `${key} {enabled: true}\n`)
    .join('')
  const input = await importIfAboutVcluster(
    { name, text: outline },
    { chartYamlText: await readSiblingFile(io, name, 'Chart.yaml') },
  )
  return input?.ok === true && input.isValuesFile
}

async function isBrokenValuesFile(io: ReadingIo, file: NamedFile): Promise<boolean> {
  if (!(await isMeantAsValues(io, file))) return false
  const input = await readInput(file.text, { encoding: file.encoding, path: file.name })
  return !input.ok && input.reason === 'unreadable'
}

/**
 * Checking a release parses its whole file again. A file with more releases than this is evaluated once, like
 * a folder.
 */
const maxSeparateReleases = 20

/** Matches a reference to the chart: `chart: vcluster`, or an address that ends in `/vcluster`. */
const chartReference = /chart"?: *["']?vcluster|\/vcluster["']?\r?$/m

function hasSeveralVclusterSources(text: string): boolean {
  if (!/\bsources"?:/.test(text)) return false
  const referenceCount = text.split(chartReference).length - 1
  return referenceCount > 1
}

/** Returns one target for each virtual cluster that a file installs. */
async function findTargetsInFile(file: NamedText, input: ImportResult): Promise<readonly LintTarget[]> {
  // An Argo CD Application may install vCluster from several `sources`. `readInput` reads only one, so
  // evaluate the file like a folder.
  if (hasSeveralVclusterSources(file.text)) {
    const { targets, coverage } = await (await import('./folder-targets.ts')).findFolderTargets([file])
    const count = !input.ok && input.reason === 'several' ? input.options.length : 1
    if (coverage.gaps.length === 0 && targets.length > count) return targets
  }
  // With several virtual clusters, the import fails and lists their names as `options`.
  if (input.ok || input.reason !== 'several') return [{ file: file.name, source: file }]
  if (input.options.length > maxSeparateReleases) {
    const { targets, coverage } = await (await import('./folder-targets.ts')).findFolderTargets([file])
    if (coverage.gaps.length === 0 && targets.length === input.options.length) return targets
  }
  return input.options.map((release) => ({
    file: file.name,
    source: file,
    release,
    // A single file does not tell whether anything installs it.
    cluster: { uniqueLabel: release, isInstallerFound: null },
  }))
}
