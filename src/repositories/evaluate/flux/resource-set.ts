import { t } from '../../../i18n/index.ts'
import { writeScalar } from '../../../core/text/go/write-scalar.ts'
import { parseYaml } from '../../../core/text/values/yaml.ts'
import { NotEvaluated } from '../argo/not-evaluated.ts'
import { openTemplates, type ParameterTemplates } from '../argo/parameter-templates.ts'
import { isKind, namespacePath, objectTitle, type Repository } from '../read-folder.ts'
import { readTracedScalar } from '../read-traced.ts'
import {
  getTraced,
  isTracedMap,
  itemsIn,
  mapScalars,
  mapsIn,
  sizeOf,
  textIn,
  type Traced,
  type TracedMap,
  tracedMap,
  type TracedScalar,
  traceJson,
} from '../traced.ts'

export const isResourceSet = (object: TracedMap): boolean =>
  isKind(object, 'fluxcd.controlplane.io', 'ResourceSet')

/** The objects that the Flux Operator creates from the templates of a ResourceSet, for each input. Source: fluxoperator.dev/docs/crd. */
export function expandResourceSet(set: TracedMap, repository: Repository): readonly TracedMap[] {
  const report = (message: string, mayBeCorrect = false): void =>
    repository.report({
      ...set.at,
      reason: t`${objectTitle(set)} is not fully evaluated. ${message}`,
      mayBeCorrect,
    })
  const inputs = mapsIn(set, ['spec', 'inputs'])
  const isPermuted = textIn(set, ['spec', 'inputStrategy', 'name'])?.value === 'Permute'
  if (isPermuted || itemsIn(set, ['spec', 'inputsFrom']).length > 0) {
    report(t`Inputs from providers, and combinations of inputs, are unknown.`, true)
    if (isPermuted || inputs.length === 0) return []
  }
  const spec = { goTemplate: true, goTemplateOptions: ['missingkey=error'] }
  const templates = openTemplates(traceJson({ spec }, set.at))
  const steps = [getTraced(set, ['spec']), ...itemsIn(set, ['spec', 'steps'])]
  const objects = new Map<string, TracedMap>()
  try {
    for (const input of inputs.length > 0 ? inputs : [tracedMap(set.at)])
      for (const object of steps.flatMap((step) => renderStep(step, { templates, input }))) {
        repository.spend(sizeOf(object) / 10)
        const key = `${objectTitle(object)} ${textIn(object, namespacePath)?.value}`
        if (!isDisabled(object) && !objects.has(key)) objects.set(key, object)
      }
  } catch (error) {
    if (!(error instanceof NotEvaluated)) throw error
    report(error.message)
    return []
  }
  return [...objects.values()]
}

const isDisabled = (object: TracedMap): boolean =>
  textIn(object, ['metadata', 'annotations', 'fluxcd.controlplane.io/reconcile'])?.value === 'disabled'

interface Rendering {
  readonly templates: ParameterTemplates
  readonly input: TracedMap
}

function renderStep(step: Traced | undefined, rendering: Rendering): readonly TracedMap[] {
  const text = textIn(step, ['resourcesTemplate'])
  const read = text && readTracedScalar(renderText(text, rendering))
  if (read && !read.ok) throw new NotEvaluated(t`The template fails: ${read.message}`)
  return [
    ...itemsIn(step, ['resources']).map((resource) => renderResource(resource, rendering)),
    ...(read?.documents ?? []),
  ].filter(isTracedMap)
}

/** A copy even without templates, because each rendering creates an object of its own. */
const renderResource = (resource: Traced, rendering: Rendering): Traced =>
  mapScalars(
    { ...resource },
    (scalar) => renderScalar(scalar, rendering),
    (key) => String(renderText(key, rendering).value),
  )

/** The operator renders the YAML text of a resource, so that a result can have another type. */
function renderScalar(node: TracedScalar, rendering: Rendering): Traced {
  const { value } = node
  if (typeof value !== 'string' || !value.includes('<<')) return node
  if (value.includes('\n')) return renderText(node, rendering)
  const written = writeScalar(value, { column: 0, indent: 0, simpleKey: true })
  const parsed = parseYaml(`value: ${renderText({ ...node, value: written }, rendering).value}`)
  if (!parsed.ok) throw new NotEvaluated(t`The template fails: ${parsed.message}`)
  const name = /^<< *inputs\.([\w.]+) *(?:\| *\w+ *)?>>$/.exec(value)?.[1]
  const at = name === undefined ? undefined : getTraced(rendering.input, name.split('.'))?.at
  return traceJson((parsed.value as { readonly value: string }).value, at ?? node.at)
}

function renderText(scalar: TracedScalar, { templates, input }: Rendering): TracedScalar {
  const text = String(scalar.value)
  if (!text.includes('<<')) return scalar
  const withText = (value: string): TracedScalar => ({ ...scalar, value })
  return templates.fill(withText(asGoTemplate(text)), input)
}

/** Braces are plain text for the operator. */
const literal = (part: string): string => part.replaceAll('{', '{{"{"}}')

/** The operator's templates are those of Go, with actions in `<< >>` and their data in `inputs`. */
function asGoTemplate(text: string): string {
  const [first = '', ...parts] = text.split('<<')
  const actions = parts.map((part) => {
    const end = part.indexOf('>>')
    if (end < 0) throw new NotEvaluated(t`The template fails: ${'unclosed action'}`)
    const action = part.slice(0, end).replaceAll(/(?<![\w.$"])inputs\b/g, '$$')
    return `{{${action}}}${literal(part.slice(end + 2))}`
  })
  return literal(first) + actions.join('')
}
