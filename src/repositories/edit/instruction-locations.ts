import type { Path, PathChange } from '../../core/index.ts'
import { type FileLine, getTracedValue } from '../evaluate/traced.ts'
import type { NamedFile } from '../upgrades/identify.ts'
import type { ImportedCluster, TracedClusterWithFiles } from '../upgrades/imported-cluster.ts'
import { findPlaceOfSetting, listValuesFiles } from './values-places.ts'

// When we cannot write a change ourselves, the user gets an instruction such as "values.yaml:12: Set x to 1".
// This module finds the location in such an instruction: `FILE:LINE`, only `FILE`, or null if we know none.
//
// In a "traced" cluster, each value knows the line that sets it. If that line could not be determined, the
// value points to the first line of the installer instead. So we check the text of a line before we send the
// user there.

/** Matches the name in `$NAME`, `${NAME}`, `.Values.name` and `var.name`. */
const variableNamePattern = /(?<=\$\{?|\w\.)\w+/g

/**
 * Matches an assignment of a version outside a comment: `chartVersion: 0.35.1`, `CHART="v0.35.1"`, or in a
 * Makefile `CHART := 0.35.1` and `CHART ?= 0.35.1`.
 */
const versionAssignmentPattern = /^[^#]*?(?<variableName>\w+)["']?\s*[:?]?[:=]\s*["']?v?\d+\.\d+/

/** Finds the location at which to change the chart version. */
export function findVersionLocation({
  tracedCluster,
  file,
  importedRelease,
}: ImportedCluster): string | null {
  if (!tracedCluster) {
    const hasChartVersion = importedRelease.declaredChart !== null
    return hasChartVersion ? file.name : null
  }
  const versionLine = findVersionLine(tracedCluster)
  return versionLine ? formatLocation(tracedCluster, versionLine) : null
}

/**
 * Finds the location at which to add, change or remove one setting.
 * @param chosenFile the file into which we would have written the change, if we could choose one
 */
export function findSettingLocation(
  { tracedCluster, file }: ImportedCluster,
  change: PathChange,
  chosenFile: NamedFile | undefined,
): string | null {
  if (!tracedCluster) return file.name
  if (chosenFile) return locateInChosenFile(tracedCluster, change, chosenFile)
  const isNewSetting = change.before === undefined
  if (isNewSetting) return suggestLocationForNewSetting(tracedCluster, change.path)
  const settingLine = findConfirmedLine(tracedCluster, change.path)
  return settingLine ? formatLocation(tracedCluster, settingLine) : null
}

function findVersionLine(cluster: TracedClusterWithFiles): FileLine | null {
  const version = cluster.version ?? cluster.versionRange
  // The version is written out, as in `--version 0.35.1`.
  if (version && readLineText(cluster, version.location).includes(version.value)) return version.location

  // It comes from a variable, as in `--version "$CHART"`.
  const variableUse = cluster.computedVersionLocation
  if (variableUse) return findVersionAssignment(cluster, variableUse) ?? variableUse

  // As a last resort, a line that has the word "version" will do.
  if (version && /version/i.test(readLineText(cluster, version.location))) return version.location
  return null
}

/**
 * Finds `CHART=0.35.1` for the line `--version "$CHART"`, if the same file has exactly one such assignment.
 */
function findVersionAssignment(cluster: TracedClusterWithFiles, variableUse: FileLine): FileLine | null {
  const usedNames = new Set(readLineText(cluster, variableUse).match(variableNamePattern))
  const lineTexts = cluster.getFile(variableUse.file).text.split('\n')
  const assignments: FileLine[] = []
  for (const [index, lineText] of lineTexts.entries()) {
    const assignedName = versionAssignmentPattern.exec(lineText)?.groups?.['variableName']
    if (assignedName !== undefined && usedNames.has(assignedName)) {
      assignments.push({ ...variableUse, line: index + 1 })
    }
  }
  return assignments.length === 1 ? (assignments[0] ?? null) : null
}

/**
 * Returns a location in `chosenFile`. It has a line number only if that file has the setting, or the nearest
 * parent of a new setting. The setting may instead be in another file, such as a shared base that must stay
 * as it is.
 */
function locateInChosenFile(
  cluster: TracedClusterWithFiles,
  { path, before }: PathChange,
  chosenFile: NamedFile,
): string {
  const isNewSetting = before === undefined
  const fileLine = isNewSetting ? findParentLine(cluster, path) : findConfirmedLine(cluster, path)
  const isInChosenFile = fileLine !== null && cluster.getFile(fileLine.file) === chosenFile
  return isInChosenFile ? formatLocation(cluster, fileLine) : chosenFile.name
}

/**
 * Finds the location at which to add a setting. The last values file is best, even if a parent of the setting
 * is elsewhere, because it overrides the other files.
 */
function suggestLocationForNewSetting(cluster: TracedClusterWithFiles, path: Path): string {
  const lastValuesFile = listValuesFiles(cluster).at(-1)
  if (lastValuesFile) return lastValuesFile.name
  const parentLine = findParentLine(cluster, path)
  if (parentLine) return formatLocation(cluster, parentLine)
  // A wrapper chart has vCluster as a dependency. Its values.yaml need not exist yet.
  if (cluster.wrapperChart) return getRootFolderPrefix(cluster) + cluster.wrapperChart.valuesFile
  // The values are written in the installer's own file, or there are none yet.
  return cluster.getFile(cluster.values.location.file).name
}

/**
 * Returns the traced line of an existing setting, if the file really has its key or its value there.
 * Otherwise returns null.
 */
function findConfirmedLine(cluster: TracedClusterWithFiles, path: Path): FileLine | null {
  const lastKey = path.at(-1)
  const setting = getTracedValue(cluster.values, path)
  if (lastKey === undefined || !setting) return null
  const lineText = readLineText(cluster, setting.location)
  // In a YAML file, the parser confirms the key. Elsewhere, as in `--set a.b=1`, we search the line for the
  // key.
  const isWrittenAsYamlKey = findPlaceOfSetting(cluster, path) !== null
  const showsKey = isWrittenAsYamlKey || lineText.includes(lastKey)
  const showsValue = setting.kind === 'scalar' && lineText.includes(String(setting.value))
  return showsKey || showsValue ? setting.location : null
}

/**
 * Finds the line of the nearest existing parent of a new setting: that of `a.b`, or else `a`, for `a.b.c`.
 */
function findParentLine(cluster: TracedClusterWithFiles, path: Path): FileLine | null {
  for (let parentLength = path.length - 1; parentLength > 0; parentLength--) {
    const fileLine = findConfirmedLine(cluster, path.slice(0, parentLength))
    if (fileLine) return fileLine
  }
  return null
}

/**
 * Returns the folder under which the repository was opened. For example, if its file `apps/a.yaml` was opened
 * as `repo/apps/a.yaml`, the result is `repo/`.
 */
function getRootFolderPrefix({ getFile, file: filePathInRepository }: TracedClusterWithFiles): string {
  const openedName = getFile(filePathInRepository).name
  return openedName.slice(0, -filePathInRepository.length)
}

function readLineText(cluster: TracedClusterWithFiles, fileLine: FileLine): string {
  const lineTexts = cluster.getFile(fileLine.file).text.split('\n')
  return lineTexts[fileLine.line - 1] ?? ''
}

function formatLocation(cluster: TracedClusterWithFiles, fileLine: FileLine): string {
  return `${cluster.getFile(fileLine.file).name}:${fileLine.line}`
}
