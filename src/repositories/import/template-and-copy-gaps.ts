import { t } from '../../i18n/index.ts'
import type { RepositoryWithFiles } from './evaluate-files.ts'
import { importIfAboutVcluster, type NamedFile } from '../trace/files/identify.ts'
import { createGapProblem, type ImportProblem } from './import-problems.ts'

// Reports two kinds of file that concern vCluster, but that we do not check:
// - A template, which has a placeholder in its path, such as `{{team}}/vcluster.yaml`.
// - A copy of the vCluster chart.
//
// Each is reported as a gap. Normally a gap warns that we may have missed a virtual cluster. If nothing
// installs the file, we cannot have missed one, and the gap is marked with `hidesNoCluster`.

/** Returns a gap for each file that is a template, or the Chart.yaml of a copy of the chart. */
export async function listTemplateAndChartCopyGaps(
  files: readonly NamedFile[],
  repository: RepositoryWithFiles,
): Promise<readonly ImportProblem[]> {
  const gaps: ImportProblem[] = []
  for (const file of files) {
    const gap = (await findTemplateGap(file, repository)) ?? findChartCopyGap(file, repository)
    if (gap) gaps.push(gap)
  }
  return gaps
}

async function findTemplateGap(
  file: NamedFile,
  repository: RepositoryWithFiles,
): Promise<ImportProblem | null> {
  const filePath = repository.getPath(file)
  if (!filePath.includes('{{')) return null
  // The evaluation of the repository excludes some files from the later import. Any other file is imported
  // and checked, so it needs no gap.
  const isExcludedFromImport = repository.isFileCoveredByEvaluation(filePath)
  if (!isExcludedFromImport) return null
  const isAboutVcluster = (await importIfAboutVcluster(file, { filePath })) !== null
  if (!isAboutVcluster) return null
  const message = t`The path has a placeholder, so this template is not checked.`
  return createGapProblem(file, message, { hidesNoCluster: true })
}

function findChartCopyGap(file: NamedFile, repository: RepositoryWithFiles): ImportProblem | null {
  if (!repository.isChartYamlOfVcluster(repository.getPath(file))) return null
  const message = t`This is a copy of the vCluster chart. Changes to its defaults are not checked.`
  // If the repository installs no other virtual cluster, the copy itself is probably what gets installed.
  const isCopyProbablyInstalled = repository.clusters.length === 0
  if (isCopyProbablyInstalled) return createGapProblem(file, message)
  return createGapProblem(file, message, { hidesNoCluster: true })
}
