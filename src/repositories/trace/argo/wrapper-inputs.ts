import { isVclusterChart } from '../../../import/vcluster-chart-name.ts'
import type { Json, JsonObject, Path } from '../../../core/text/json.ts'
import { formatPath, getAtPath } from '../../../core/text/values/tree.ts'
import { listFilesRecursively, type Repository, toNormalizedPath } from '../repository.ts'
import type { WrapperInputs, ReadChecks } from '../traced-cluster.ts'
import { getStringOrEmpty, toPlainJson } from '../traced.ts'
import { listAllDependencies, type RepositoryChart } from './repository-chart.ts'
import { createFilesReadChecks } from './files-references.ts'

// Collects the templates of a wrapper chart and the values that they may read. It searches their text,
// because rendering misses the branches that depend on the host cluster or on values that we cannot read.

/** A wrapper chart or one of its subcharts. `key` is the path of its values in those of the wrapper. */
export interface OwnChart extends RepositoryChart {
  readonly key: Path
}

/** Matches `.Values.quota.memory`, `index .Values "quota" "memory"`, and a bare `.Values`. */
const valuesReferencePattern =
  /(?<lookup>\b(?:index|get) \$?\w*)?\.Values\b(?<fields>[.\w]*)(?<keys>(?: "[^"\n]*")*)/g
const definitionPattern = /\bdefine "([^"\n]*)"/g
const inclusionPattern = /\b(?:include|template) "([^"\n]*)"/g
/** Matches a blank line, a YAML comment without an action of the template, or a comment of the template. */
const emptyLinePattern = /^\s*(?:#(?!.*\{\{)|\{\{-? ?\/\*[^*]*\*\/ ?-?\}\}\s*$|$)/

export function readWrapperInputs(repository: Repository, charts: readonly OwnChart[]): WrapperInputs {
  const textsByFile = new Map(charts.flatMap(({ folder }) => readTemplates(repository, folder)))
  const linkedTexts = charts.flatMap(({ folder }) => readLinkedTemplates(repository, folder))
  // A chart can include the definitions of any other, with its own values.
  const code = [...textsByFile.values(), ...linkedTexts].join('\n')
  const valuesByPath = new Map<string, Json | undefined>()
  for (const chart of charts) {
    const values = toPlainJson(chart.values)
    const paths = [
      // `tpl` runs a value as a template.
      ...listValuesReferences(/\btpl\b/.test(code) ? code + JSON.stringify(values) : code, values),
      ...(includesRemoteTemplate(code) ? listSectionsBesideVcluster(repository, chart) : []),
    ]
    for (const path of paths) valuesByPath.set(formatPath([...chart.key, ...path]), getAtPath(values, path))
  }
  const chartFolders = charts.map((chart) => ({
    folder: repository.resolveLinks(chart.folder),
    ...createReadChecks(repository, chart, code),
  }))
  return { textsByFile, valuesByPath, chartFolders }
}

function createReadChecks(
  repository: Repository,
  { folder, values }: RepositoryChart,
  code: string,
): ReadChecks {
  const valuesText = JSON.stringify(toPlainJson(values)).replaceAll('\\"', '"')
  const mayRunValues = /\btpl\b/.test(code) || includesRemoteTemplate(code)
  const { mayRead, mayReadBelow } = createFilesReadChecks(mayRunValues ? code + valuesText : code, valuesText)
  const templatesFolder = repository.resolveLinks(toNormalizedPath(folder, 'templates'))
  const listedTemplates = new Set(
    listFilesRecursively(repository, templatesFolder).map(
      (file) => `templates${file.slice(templatesFolder.length)}`,
    ),
  )
  // Helm also renders templates with an unusual extension, and those in linked folders.
  const isUnlistedTemplate = (path: string): boolean =>
    path.startsWith('templates/') && !path.endsWith('NOTES.txt') && !listedTemplates.has(path)
  return {
    mayRead: (path) => mayRead(path) || isUnlistedTemplate(path),
    mayReadBelow: (path) => mayReadBelow(path) || `${path}/`.startsWith('templates/'),
  }
}

/** Reads each folder once, because the texts only tell which values and files are used. */
function readLinkedTemplates(repository: Repository, chartFolder: string): readonly string[] {
  const targets = new Set(repository.listLinkTargets(toNormalizedPath(chartFolder, 'templates')))
  for (const target of targets) {
    for (const next of repository.listLinkTargets(target)) targets.add(next)
  }
  const files = new Set([...targets].flatMap((target) => listFilesRecursively(repository, target)))
  return [...files].map((file) => removeEmptyLines(repository.files.get(file) ?? ''))
}

function readTemplates(
  repository: Repository,
  folder: string,
): readonly (readonly [file: string, text: string])[] {
  return listFilesRecursively(repository, toNormalizedPath(folder, 'templates'))
    .filter((file) => !file.endsWith('NOTES.txt'))
    .map((file) => [file, removeEmptyLines(repository.files.get(file) ?? '')] as const)
    .filter(([, text]) => text !== '')
}

function removeEmptyLines(text: string): string {
  return text
    .split(/\r?\n/)
    .filter((line) => !emptyLinePattern.test(line))
    .join('\n')
}

function listValuesReferences(code: string, values: JsonObject): readonly Path[] {
  const paths = [...code.matchAll(valuesReferencePattern)].map(({ groups = {} }) => {
    const { lookup, fields = '', keys = '' } = groups
    const lookedUpKeys = lookup ? keys.slice(2, -1).split('" "') : []
    // `AsMap` is a method that returns all values.
    return [...fields.split('.'), ...lookedUpKeys].filter((key) => key !== '' && key !== 'AsMap')
  })
  const mayReadAll = paths.some((path) => path.length === 0) || code.includes('.Subcharts')
  return mayReadAll ? Object.keys(values).map((key) => [key]) : paths
}

/** We cannot see which values the templates of a remote library chart read. */
function includesRemoteTemplate(code: string): boolean {
  const definedNames = new Set([...code.matchAll(definitionPattern)].map(([, name]) => name))
  return [...code.matchAll(inclusionPattern)].some(([, name]) => !definedNames.has(name))
}

function listSectionsBesideVcluster(
  repository: Repository,
  { folder, values }: RepositoryChart,
): readonly Path[] {
  const keys = new Set(values.entries.keys())
  for (const dependency of listAllDependencies(repository, folder)) {
    const name = getStringOrEmpty(dependency, ['name'])
    if (isVclusterChart(name)) keys.delete(getStringOrEmpty(dependency, ['alias']) || name)
  }
  return [...keys].map((key) => [key])
}
