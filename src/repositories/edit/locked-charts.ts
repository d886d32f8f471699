import type { LockedChart } from '../../core/operate/plan/plan.ts'
import { getFolderPath } from '../../core/text/basics.ts'
import type { NamedFile } from '../upgrades/identify.ts'

/** Charts for Helm 2 have their dependencies in requirements.yaml. */
const dependencyFilePattern = /(?<=^|\/)(Chart|requirements)\.yaml$/

/**
 * Lists the Helm charts whose lock file, such as Chart.lock, becomes outdated because their dependency file
 * is changed.
 */
export const findLockedCharts = (
  changedFileNames: readonly string[],
  files: readonly NamedFile[],
): readonly LockedChart[] =>
  changedFileNames
    .filter((name) => dependencyFilePattern.test(name))
    .flatMap((name) => {
      const lock = name.replace(dependencyFilePattern, '$1.lock')
      if (!files.some((file) => file.name === lock)) return []
      const archiveFolder = name.replace(dependencyFilePattern, 'charts/')
      const hasArchives = files.some(
        (file) => file.name.startsWith(archiveFolder) && file.name.endsWith('.tgz'),
      )
      return [{ folder: getFolderPath(name) || '.', lockFile: lock, hasPackedDependencies: hasArchives }]
    })
