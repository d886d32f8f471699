import { createHash } from 'node:crypto'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { loadChartOfMinor } from '../../../src/core/chart/load-version.ts'
import type { ChartPackageFile, OpenedChartPackage } from '../../../src/core/chart/package/open-package.ts'
import type { Manifest, RenderResult } from '../../../src/core/chart/render/chart.ts'
import { compareMinors } from '../../../src/core/text/formats/minor.ts'
import type { Json } from '../../../src/core/text/json.ts'
import { isSameJson } from '../../../src/core/text/values/tree.ts'
import { readValues } from '../../../src/core/text/values/yaml.ts'
import type { Input } from '../../test/helm-check/renderings.ts'

// Finds the templates that a patch release changed. Test values do not reach every line of a template, so we
// keep a digest of each file of the built-in releases, and compare the output only where we have none.

/** The first digits of each template's SHA-256, by file name (`templates/role.yaml`). */
export type TemplateDigests = Readonly<Record<string, string>>

const digestsFile = join(import.meta.dirname, 'template-digests.json')

export const computeDigests = (files: readonly ChartPackageFile[]): TemplateDigests =>
  Object.fromEntries(
    files
      .filter(({ name }) => name.startsWith('templates/'))
      .map(({ name, data }) => [name, createHash('sha256').update(data).digest('hex').slice(0, 8)]),
  )

/** Reads the digests by release (`0.36.1`). */
export const readDigests = (): Readonly<Record<string, TemplateDigests>> =>
  JSON.parse(readFileSync(digestsFile, 'utf8')) as Record<string, TemplateDigests>

/** Stores the digests of the newest release of a minor version, with one line for each. */
export function storeDigests(version: string, digests: TemplateDigests): void {
  const others = Object.entries(readDigests()).filter(([release]) => compareMinors(release, version) !== 0)
  const rows = [...others, [version, digests] as const]
    .toSorted(([a], [b]) => compareMinors(a, b))
    .map(([release, files]) => `  "${release}": ${JSON.stringify(files)}`)
  writeFileSync(digestsFile, `{\n${rows.join(',\n')}\n}\n`)
}

/** Lists the templates that were added, removed or changed. */
export const listChangedFiles = (before: TemplateDigests, after: TemplateDigests): string[] =>
  Object.keys({ ...before, ...after })
    .filter((name) => before[name] !== after[name])
    .toSorted()

/** Lists the templates whose objects differ from ours for the same values, and failures of only one side. */
export async function listChangedOutputs(
  { chart }: OpenedChartPackage,
  minor: string,
  inputs: readonly Input[],
): Promise<string[]> {
  const builtIn = await loadChartOfMinor(minor)
  if (!builtIn) throw new Error(`${minor} is not built in`)
  const changedFiles = inputs.flatMap(({ values: text, release, kubeVersion }) => {
    const parsed = readValues(text)
    if (!parsed.ok) return []
    const values = chart.mergeWithDefaults(parsed.values)
    if (chart.validate(values).length > 0) return []
    const input = { values, release, kubeVersion, chartVersion: builtIn.catalog.chartVersion }
    return compareResults(builtIn.chart.render(input), chart.render(input))
  })
  return [...new Set(changedFiles)].toSorted()
}

function compareResults(before: RenderResult, after: RenderResult): string[] {
  if (!before.ok) return after.ok ? [`only our templates fail: ${before.message}`] : []
  if (!after.ok) return [`only the new templates fail: ${after.message}`]
  const files = new Set([...before.manifests, ...after.manifests].map(({ source }) => source))
  return [...files].filter(
    (file) => !isSameJson(listObjects(before.manifests, file), listObjects(after.manifests, file)),
  )
}

/** Lists the objects of a template. The round trip through JSON drops fields that are undefined. */
function listObjects(manifests: readonly Manifest[], file: string): Json {
  const objects = manifests.filter(({ source }) => source === file).map(({ object }) => object)
  return JSON.parse(JSON.stringify(objects)) as Json
}
