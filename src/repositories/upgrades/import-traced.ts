import { t } from '../../i18n/index.ts'
import { chartMinorsNewestStableFirst } from '../../core/chart/catalog/catalog.ts'
import { parseVersion, satisfiesVersionRange } from '../../core/text/go/semver.ts'
import { HelmError } from '../../core/text/go/helm-error.ts'
import {
  acceptHeaderVersion,
  type ImportResult,
  readInput,
  type ValueLocator,
} from '../../core/exchange/import/index.ts'
import {
  type TracedCluster,
  getTracedValue,
  toPlainJson,
  type TracedValue,
  type TracedString,
} from '../evaluate/index.ts'
import { isPlaceholder } from '../../core/text/values/placeholders.ts'
import type { NamedFile } from './identify.ts'

/**
 * Converts a virtual cluster of an evaluated repository to the result of importing a single file, so that all
 * later code works with both. For that, it is wrapped in a made-up HelmRelease and passed to the normal
 * importer.
 * @param getFile returns the file at a path in the repository
 */
export async function importTracedCluster(
  cluster: TracedCluster,
  getFile: (path: string) => NamedFile,
): Promise<ImportResult> {
  const { tool, name, namespace, version, versionRange, values, unreadableValues, installerObject } = cluster
  const chartVersion =
    version?.value ?? (versionRange && (findNewestMinor(versionRange.value) ?? versionRange.value))
  const release = {
    apiVersion: 'helm.toolkit.fluxcd.io/v2',
    kind: 'HelmRelease',
    metadata: { name: 'found' },
    spec: {
      chart: { spec: { chart: 'vcluster', ...(chartVersion !== null && { version: chartVersion }) } },
      values: toPlainJson(values),
      // The importer only notes that there are post renderers, so their content does not matter.
      ...(cluster.postRenderers && { postRenderers: [] }),
    },
  }
  const result = await readInput(JSON.stringify(release), { isKnownToBeVcluster: true })
  if (!result.ok) return { ...result, line: name.location.line, column: 1 }
  const input = cluster.isVersionFromHeader ? acceptHeaderVersion(result) : result
  return {
    ...input,
    title: name.value,
    release: { ...toFieldIfKnown('name', name), ...toFieldIfKnown('namespace', namespace) },
    installer: { tool, ...installerObject },
    ...(cluster.hasUnknownInputs && { hasUnknownInputs: true }),
    // These fields would describe the made-up HelmRelease, and not the user's files.
    definition: undefined,
    file: null,
    valuesOrigin: null,
    valuesFileText: null,
    hasValuesFromSecret: cluster.hasValuesFromSecret === true,
    // Values that were `converted` from the format before 0.20 have other paths than those in the files.
    locateValue: input.convertedFromDistro === null ? createValueLocator(cluster, getFile) : () => null,
    notes: [
      ...input.notes,
      ...(cluster.importNotes ?? []),
      ...unreadableValues.map((source) => ({
        kind: 'not-included' as const,
        path: [],
        message: t`The values in ${source.name} are encrypted or not in the repository.`,
        mayHideAnySetting: true, // Any setting may be among them.
      })),
    ],
  }
}

const toFieldIfKnown = (field: string, text: TracedString | null): object =>
  text === null || isPlaceholder(text.value) ? {} : { [field]: text.value }

/** Finds the newest known minor version in a range, which is what the tools install. */
function findNewestMinor(range: string): string | null {
  // A minor version fits if one of these patch numbers does: a very high one, those that the range names, or
  // the first.
  const patches = ['99', ...(range.match(/(?<=\d\.\d+\.)\d+/g) ?? []), '0']
  const fits = (minor: string): boolean =>
    patches.some((patch) => satisfiesVersionRange(range, parseVersion(`${minor}.${patch}`)))
  try {
    return chartMinorsNewestStableFirst.find(fits) ?? null
  } catch (error) {
    if (error instanceof HelmError) return null
    throw error
  }
}

/** Returns a function that finds the key of a value, or of its nearest ancestor, in the file that sets it. */
const createValueLocator =
  ({ values }: TracedCluster, getFile: (path: string) => NamedFile): ValueLocator =>
  (path) => {
    let node: TracedValue = values
    let depth = 0
    for (const key of path) {
      const child = getTracedValue(node, [key])
      if (!child) break
      node = child
      depth++
    }
    if (depth === 0) return null
    const file = getFile(node.location.file)
    const text = file.text.split('\n')[node.location.line - 1] ?? ''
    const keyOffset = text.indexOf(path[depth - 1] ?? '')
    // Columns start at 1. Without the key on that line, the span starts at its first visible character.
    const start = (keyOffset < 0 ? text.search(/\S|$/) : keyOffset) + 1
    const end = Math.max(start, text.trimEnd().length + 1)
    const [startLine, endLine] = [node.location.line, node.location.line]
    return { startLine, startColumn: start, endLine, endColumn: end, depth, file: file.name }
  }
