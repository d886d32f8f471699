import type { JsonObject } from '../../text/json.ts'
import { memoizePerObject } from '../../text/once-for.ts'
import type { Manifest, RenderInput, RenderResult } from './chart.ts'
import {
  type ChartTemplates,
  type KubernetesObject,
  type Template,
  type TemplateContext,
  createContext,
  type KubeVersion,
  HelmError,
} from './context.ts'
import { sortManifests } from './manifests.ts'

// Renders a built-in chart version, whose templates are ported to TypeScript, with the same result as
// `helm template`.

/** `RenderInput` with the parts of a built-in minor version. */
export interface TemplatesInput extends RenderInput {
  readonly chart: ChartTemplates
  readonly chartVersion: string
}

/**
 * Parses a version into `.Capabilities.KubeVersion`, or returns null. Missing parts count as 0 and the `v` is
 * optional, as in Helm's `--kube-version`.
 */
export function parseKubeVersion(text: string): KubeVersion | null {
  // Matches `1.31`, `v1.31.1` and `v1.31.1-gke.100+build`.
  const match =
    /^v?(\d{1,9})(?:\.(\d{1,9}))?(?:\.(\d{1,9}))?((?:-[0-9A-Za-z.-]+)?(?:\+[0-9A-Za-z.-]+)?)$/.exec(
      text.trim(),
    )
  if (!match) return null
  const [, major = '0', minor = '0', patch = '0', suffix = ''] = match
  return { version: `v${major}.${minor}.${patch}${suffix}`, major, minor }
}

/**
 * `helm template`: runs every template of the chart and sorts the objects like Helm. If the chart rejects the
 * values, the result says so; nothing is thrown. The first failing template in Helm's execution order
 * decides.
 */
export function renderTemplates(input: TemplatesInput): RenderResult {
  const kubeVersion = parseKubeVersion(input.kubeVersion)
  if (!kubeVersion)
    return { ok: false, kind: 'render', message: `${input.kubeVersion} is not a valid Kubernetes version` }
  const context = createContext({
    values: input.values,
    release: input.release,
    chart: { name: 'vcluster', version: input.chartVersion },
    templatesVersion: input.templatesVersion ?? input.chartVersion,
    kubeVersion,
    versionSpecific: input.chart.versionSpecific,
    encodings: input.encodings,
  })
  try {
    return { ok: true, manifests: sortManifests(listManifests(runTemplates(input.chart, context))) }
  } catch (error) {
    if (!(error instanceof HelmError)) throw error
    const { kind, message, valuesPath } = error
    return valuesPath ? { ok: false, kind, message, path: valuesPath } : { ok: false, kind, message }
  }
}

type ObjectsByFile = Map<string, readonly (KubernetesObject | null)[]>

/**
 * Helm executes templates in reverse alphabetical order, which matters for failures and shared values. It
 * parses their output as YAML only after all have run, so any other failure comes before invalid YAML.
 */
function runTemplates(chart: ChartTemplates, context: TemplateContext): ObjectsByFile {
  const objectsByFile: ObjectsByFile = new Map()
  let firstYamlError: HelmError | null = null
  for (const [file, template] of sortTemplates(chart).toReversed())
    try {
      objectsByFile.set(file, template(context))
    } catch (error) {
      // The kind `manifest` means that the output is not valid YAML.
      if (!(error instanceof HelmError) || error.kind !== 'manifest') throw error
      firstYamlError ??= error
    }
  if (firstYamlError) throw firstYamlError
  return objectsByFile
}

type NamedTemplate = readonly [file: string, template: Template]

/** Sorts the templates by file name. A chart never changes, so they are sorted once. */
const sortTemplates = memoizePerObject((chart: ChartTemplates): readonly NamedTemplate[] =>
  Object.entries(chart.templates).toSorted(compareFileNames),
)

function compareFileNames([a]: NamedTemplate, [b]: NamedTemplate): number {
  if (a === b) return 0
  return a < b ? -1 : 1
}

/**
 * Lists the objects with their files in alphabetical order, which is the reverse of the order in which they
 * ran.
 */
const listManifests = (objectsByFile: ObjectsByFile): Manifest[] =>
  [...objectsByFile].toReversed().flatMap(([file, objects]) =>
    objects.map((object) => ({
      source: `templates/${file}`,
      object: object as unknown as JsonObject | null,
    })),
  )
