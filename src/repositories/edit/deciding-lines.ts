import type { Path, PathChange } from '../../core/index.ts'
import { type FileLine, getTracedValue } from '../evaluate/traced.ts'
import type { NamedFile } from '../upgrades/identify.ts'
import type { ImportedCluster, TracedClusterWithFiles } from '../upgrades/imported-cluster.ts'
import { findValueBlock, listValuesFiles } from './places.ts'

// When we cannot write a change ourselves, the user gets an instruction such as "values.yaml:12: Set x to 1".
// This module finds the location at its start: `FILE:LINE`, or only `FILE`. Null means that we know none.
//
// Each value of a traced cluster has a line in `at`. But for a value that the tracing could not find, that is
// merely the first line of the installer. So we look at the text of a line before we send the user there.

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
  const line = findChartVersionLine(tracedCluster)
  return line && formatLocation(tracedCluster, line)
}

function findChartVersionLine(traced: TracedClusterWithFiles): FileLine | null {
  const version = traced.version ?? traced.versionRange
  // The version is written out, as in `--version 0.35.1`.
  if (version && readLine(traced, version.location).includes(version.value)) return version.location

  // It comes from a variable, as in `--version "$CHART"`.
  const variableUse = traced.computedVersionLocation
  if (variableUse) return findVersionAssignment(traced, variableUse) ?? variableUse

  // As a last resort, a line that has the word "version" will do.
  if (version && /version/i.test(readLine(traced, version.location))) return version.location
  return null
}

/** Matches the name in `$NAME`, `${NAME}`, `.Values.name` and `var.name`. */
const variableNamePattern = /(?<=\$\{?|\w\.)\w+/g

/** Matches an assignment of a version, such as `chartVersion: 0.35.1` or `CHART="v0.35.1"`. */
const versionAssignmentPattern = /^[^#]*?(?<variableName>\w+)["']?\s*[:?]?[:=]\s*["']?v?\d+\.\d+/

/**
 * Finds `CHART=0.35.1` for the line `--version "$CHART"`, if the same file has exactly one such assignment.
 */
function findVersionAssignment(traced: TracedClusterWithFiles, variableUse: FileLine): FileLine | null {
  const usedNames = new Set(readLine(traced, variableUse).match(variableNamePattern))
  const assignments: FileLine[] = []
  for (const [index, text] of getFileOfLine(traced, variableUse).text.split('\n').entries()) {
    const assignedName = versionAssignmentPattern.exec(text)?.groups?.['variableName']
    if (assignedName !== undefined && usedNames.has(assignedName))
      assignments.push({ ...variableUse, line: index + 1 })
  }
  return assignments.length === 1 ? (assignments[0] ?? null) : null
}

/**
 * Finds the location at which to add, change or remove one setting.
 * @param chosenFile the file into which we would have written the change, if we could choose one
 */
export function findSettingLocation(
  { tracedCluster, file }: ImportedCluster,
  { path, before }: PathChange,
  chosenFile: NamedFile | undefined,
): string | null {
  if (!tracedCluster) return file.name
  const isNewSetting = before === undefined
  const line = isNewSetting ? findParentLine(tracedCluster, path) : findSettingLine(tracedCluster, path)
  if (chosenFile) {
    // The line may be in another file, such as a base that other clusters share and that must stay as it is.
    const isInChosenFile = line !== null && getFileOfLine(tracedCluster, line) === chosenFile
    return isInChosenFile ? formatLocation(tracedCluster, line) : chosenFile.name
  }
  if (isNewSetting) return findNewSettingLocation(tracedCluster, line)
  return line && formatLocation(tracedCluster, line)
}

/** Finds the line that sets an existing setting. */
function findSettingLine(traced: TracedClusterWithFiles, path: Path): FileLine | null {
  const key = path.at(-1)
  const setting = getTracedValue(traced.values, path)
  if (key === undefined || !setting) return null
  const lineText = readLine(traced, setting.location)
  const isYamlKey = findValueBlock(traced, path) !== null
  const showsValue = setting.kind === 'scalar' && lineText.includes(String(setting.value))
  return isYamlKey || lineText.includes(key) || showsValue ? setting.location : null
}

/**
 * Finds the line of the nearest existing parent of a new setting: that of `a.b`, or else `a`, for `a.b.c`.
 */
function findParentLine(traced: TracedClusterWithFiles, path: Path): FileLine | null {
  for (let length = path.length - 1; length > 0; length--) {
    const line = findSettingLine(traced, path.slice(0, length))
    if (line) return line
  }
  return null
}

/** Prefers the last values file, because it overrides the others. */
function findNewSettingLocation(traced: TracedClusterWithFiles, parentLine: FileLine | null): string {
  const lastValuesFile = listValuesFiles(traced).at(-1)
  if (lastValuesFile) return lastValuesFile.name
  if (parentLine) return formatLocation(traced, parentLine)
  // A wrapper chart has vCluster as a dependency. Its values.yaml need not exist yet.
  if (traced.wrapperChart) return getRootPrefix(traced) + traced.wrapperChart.valuesFile
  return getFileOfLine(traced, traced.values.location).name
}

/** Returns `repo/` if the file with the path `apps/a.yaml` was opened under the name `repo/apps/a.yaml`. */
const getRootPrefix = ({ getFile, file: filePath }: TracedClusterWithFiles): string =>
  getFile(filePath).name.slice(0, -filePath.length)

const getFileOfLine = ({ getFile }: TracedClusterWithFiles, { file: filePath }: FileLine): NamedFile =>
  getFile(filePath)

const readLine = (traced: TracedClusterWithFiles, fileLine: FileLine): string =>
  getFileOfLine(traced, fileLine).text.split('\n')[fileLine.line - 1] ?? ''

const formatLocation = (traced: TracedClusterWithFiles, fileLine: FileLine): string =>
  `${getFileOfLine(traced, fileLine).name}:${fileLine.line}`
