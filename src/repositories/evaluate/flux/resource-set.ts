import { t } from '../../../i18n/index.ts'
import { writeScalar } from '../../../core/text/go/write-scalar.ts'
import { parseYaml } from '../../../core/text/values/yaml.ts'
import { NotEvaluatedError } from '../argo/not-evaluated.ts'
import { openTemplates, type ParameterTemplates } from '../argo/parameter-templates.ts'
import { isKind, metadataNamespacePath, formatObjectTitle, type Repository } from '../repository.ts'
import { parseEmbeddedYaml } from '../read-traced.ts'
import {
  getTracedValue,
  isTracedMap,
  getTracedItems,
  mapScalarsAndKeys,
  getTracedMaps,
  measureTracedSize,
  getTracedString,
  type TracedValue,
  type TracedMap,
  createTracedMap,
  type TracedScalar,
  traceJson,
} from '../traced.ts'

// Evaluates a ResourceSet of the Flux Operator, which renders its templates once for each of its inputs.
// Values are "traced": the `at` of each is its file and line.

/** For the limit on the work for a repository, this many characters count as one step. */
const charactersPerWorkStep = 10

export const isResourceSet = (object: TracedMap): boolean =>
  isKind(object, 'fluxcd.controlplane.io', 'ResourceSet')

/** Returns the objects that a ResourceSet creates. Source: fluxoperator.dev/docs/crd. */
export function expandResourceSet(resourceSet: TracedMap, repository: Repository): readonly TracedMap[] {
  const report = (message: string, { mayBeCorrect = false } = {}): void =>
    repository.reportGap({
      ...resourceSet.location,
      reason: t`${formatObjectTitle(resourceSet)} is not fully evaluated. ${message}`,
      isOurLimitation: mayBeCorrect,
    })
  const inputs = getTracedMaps(resourceSet, ['spec', 'inputs'])
  const isPermuted = getTracedString(resourceSet, ['spec', 'inputStrategy', 'name'])?.value === 'Permute'
  if (isPermuted || getTracedItems(resourceSet, ['spec', 'inputsFrom']).length > 0) {
    report(t`Inputs from providers, and combinations of inputs, are unknown.`, { mayBeCorrect: true })
    if (isPermuted || inputs.length === 0) return []
  }
  // The templates are converted to Go templates, so that the code for Argo CD's ApplicationSets can render
  // them.
  const spec = { goTemplate: true, goTemplateOptions: ['missingkey=error'] }
  const templates = openTemplates(traceJson({ spec }, resourceSet.location))
  // Resources can be in `spec` itself, and in each of its `steps`. Without inputs, they are rendered once.
  const steps = [getTracedValue(resourceSet, ['spec']), ...getTracedItems(resourceSet, ['spec', 'steps'])]
  const objects = new Map<string, TracedMap>()
  try {
    for (const input of inputs.length > 0 ? inputs : [createTracedMap(resourceSet.location)])
      for (const object of steps.flatMap((step) => renderStep(step, { templates, input }))) {
        repository.chargeWorkBudget(measureTracedSize(object) / charactersPerWorkStep)
        const key = `${formatObjectTitle(object)} ${getTracedString(object, metadataNamespacePath)?.value}`
        if (!isDisabled(object) && !objects.has(key)) objects.set(key, object)
      }
  } catch (error) {
    if (!(error instanceof NotEvaluatedError)) throw error
    report(error.message)
    return []
  }
  return [...objects.values()]
}

const isDisabled = (object: TracedMap): boolean =>
  getTracedString(object, ['metadata', 'annotations', 'fluxcd.controlplane.io/reconcile'])?.value ===
  'disabled'

interface RenderContext {
  readonly templates: ParameterTemplates
  readonly input: TracedMap
}

function renderStep(step: TracedValue | undefined, context: RenderContext): readonly TracedMap[] {
  const text = getTracedString(step, ['resourcesTemplate'])
  const result = text && parseEmbeddedYaml(renderText(text, context))
  if (result && !result.ok) throw new NotEvaluatedError(t`The template fails: ${result.message}`)
  return [
    ...getTracedItems(step, ['resources']).map((resource) => renderResource(resource, context)),
    ...(result?.documents ?? []),
  ].filter(isTracedMap)
}

/**
 * Returns a copy even if the resource has no templates, because each rendering creates an object of its own.
 */
const renderResource = (resource: TracedValue, context: RenderContext): TracedValue =>
  mapScalarsAndKeys(
    { ...resource },
    (scalar) => renderScalar(scalar, context),
    (key) => String(renderText(key, context).value),
  )

/**
 * The operator renders the YAML text of a resource, so a string such as `<< inputs.count >>` can become a
 * number.
 */
function renderScalar(node: TracedScalar, context: RenderContext): TracedValue {
  const { value } = node
  if (typeof value !== 'string' || !value.includes('<<')) return node
  if (value.includes('\n')) return renderText(node, context)
  const yamlText = writeScalar(value, { column: 0, indent: 0, simpleKey: true })
  const parsed = parseYaml(`value: ${renderText({ ...node, value: yamlText }, context).value}`)
  if (!parsed.ok) throw new NotEvaluatedError(t`The template fails: ${parsed.message}`)
  // A string that consists of one input, such as `<< inputs.name | quote >>`, gets the line of that input.
  const name = /^<< *inputs\.([\w.]+) *(?:\| *\w+ *)?>>$/.exec(value)?.[1]
  const at = name === undefined ? undefined : getTracedValue(context.input, name.split('.'))?.location
  return traceJson((parsed.value as { readonly value: string }).value, at ?? node.location)
}

function renderText(scalar: TracedScalar, { templates, input }: RenderContext): TracedScalar {
  const text = String(scalar.value)
  if (!text.includes('<<')) return scalar
  const replaceText = (value: string): TracedScalar => ({ ...scalar, value })
  return templates.fill(replaceText(convertToGoTemplate(text)), input)
}

/** Braces are plain text for the operator. */
const escapeBraces = (part: string): string => part.replaceAll('{', '{{"{"}}')

/**
 * Converts a template of the operator, which has its actions in `<< >>` and its data in `inputs`, to a normal
 * Go template.
 */
function convertToGoTemplate(text: string): string {
  const [leadingText = '', ...parts] = text.split('<<')
  const actions = parts.map((part) => {
    const end = part.indexOf('>>')
    if (end < 0) throw new NotEvaluatedError(t`The template fails: ${'unclosed action'}`)
    // `inputs.name` becomes `$.name`. In a replacement, `$$` stands for one dollar sign.
    const action = part.slice(0, end).replaceAll(/(?<![\w.$"])inputs\b/g, '$$')
    return `{{${action}}}${escapeBraces(part.slice(end + 2))}`
  })
  return escapeBraces(leadingText) + actions.join('')
}
