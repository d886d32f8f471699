import type { LockedChart } from '../../operate/plan/plan.ts'
import { getFolderPath } from '../../core/text/basics.ts'
import type { NamedFile } from '../trace/files/identify.ts'

/**
 * Matches the name of the file with a chart's dependencies. Charts for Helm 2 have them in requirements.yaml.
 */
const dependencyFilePattern = /(?<=^|\/)(?<stem>Chart|requirements)\.yaml$/

/**
 * Lists the Helm charts whose lock file, such as Chart.lock, becomes outdated because their dependency file
 * is changed.
 */
export function listChartsWithOutdatedLock(
  changedFileNames: readonly string[],
  files: readonly NamedFile[],
): readonly LockedChart[] {
  const charts: LockedChart[] = []
  for (const changedFileName of changedFileNames) {
    if (!dependencyFilePattern.test(changedFileName)) continue
    const lockFileName = changedFileName.replace(dependencyFilePattern, '$<stem>.lock')
    const hasLockFile = files.some(({ name }) => name === lockFileName)
    if (!hasLockFile) continue
    const archiveFolder = changedFileName.replace(dependencyFilePattern, 'charts/')
    charts.push({
      folder: getFolderPath(changedFileName) || '.',
      lockFile: lockFileName,
      hasPackedDependencies: files.some(
        ({ name }) => name.startsWith(archiveFolder) && name.endsWith('.tgz'),
      ),
    })
  }
  return charts
}
