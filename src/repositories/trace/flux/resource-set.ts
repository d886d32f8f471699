import { t } from '../../../i18n/index.ts'
import { NotEvaluatedError } from '../argo/not-evaluated.ts'
import { createParameterRenderer, type ParameterRenderer } from '../argo/parameter-templates.ts'
import { isKind, metadataNamespacePath, formatObjectTitle, type Repository } from '../repository.ts'
import { parseEmbeddedYaml } from '../read-traced.ts'
import {
  getStringOrEmpty,
  type FileLine,
  getTracedValue,
  isTracedMap,
  getTracedItems,
  mapScalarsAndKeys,
  getTracedMapItems,
  measureTracedSize,
  getTracedString,
  type TracedValue,
  type TracedMap,
  createTracedMap,
  type TracedScalar,
  traceJson,
} from '../traced.ts'
import { parseYamlFieldValue, printSingleLineYaml } from './yaml-scalars.ts'

// Evaluates a ResourceSet of the Flux Operator, which renders its templates once for each of its inputs. The
// templates are converted to Go templates, so that the code for Argo CD's ApplicationSets can render them.
// Source: fluxoperator.dev/docs/crd.

interface RenderContext {
  readonly renderer: ParameterRenderer
  readonly input: TracedMap
}

/** For the limit on the work for a repository, this many characters count as one step. */
const charactersPerWorkStep = 10

// An "action" is an expression in a template. The operator writes it as `<< … >>`, and Go as `{{ … }}`.
const actionOpening = '<<'
const actionClosing = '>>'

export const isResourceSet = (object: TracedMap): boolean =>
  isKind(object, 'fluxcd.controlplane.io', 'ResourceSet')

/** Returns the objects that a ResourceSet creates. What we cannot evaluate is reported as a gap. */
export function expandResourceSet(resourceSet: TracedMap, repository: Repository): readonly TracedMap[] {
  const reportGap = (message: string, { isOurLimitation }: { readonly isOurLimitation: boolean }): void => {
    const reason = t`${formatObjectTitle(resourceSet)} is not fully evaluated. ${message}`
    repository.reportGap({ ...resourceSet.location, reason, isOurLimitation })
  }
  const inputs = getTracedMapItems(resourceSet, ['spec', 'inputs'])
  const isPermuted = getTracedString(resourceSet, ['spec', 'inputStrategy', 'name'])?.value === 'Permute'
  const hasInputProviders = getTracedItems(resourceSet, ['spec', 'inputsFrom']).length > 0
  if (isPermuted || hasInputProviders) {
    reportGap(t`Inputs from providers, and combinations of inputs, are unknown.`, { isOurLimitation: true })
    // Providers only add inputs, so the inputs that the ResourceSet lists itself can still be rendered.
    const hasRenderableInputs = !isPermuted && inputs.length > 0
    if (!hasRenderableInputs) return []
  }
  // Without inputs, the resources are rendered once.
  const inputsToRender = inputs.length > 0 ? inputs : [createTracedMap(resourceSet.location)]
  try {
    return renderUniqueObjects(resourceSet, inputsToRender, repository)
  } catch (error) {
    if (!(error instanceof NotEvaluatedError)) throw error
    // A template that fails is a mistake in the ResourceSet.
    reportGap(error.message, { isOurLimitation: false })
    return []
  }
}

/**
 * Renders the resources for each input. If several objects have the same kind, name and namespace, the first
 * one counts.
 */
function renderUniqueObjects(
  resourceSet: TracedMap,
  inputs: readonly TracedMap[],
  repository: Repository,
): readonly TracedMap[] {
  const renderer = createStrictGoRenderer(resourceSet.location)
  // Resources can be in `spec` itself, and in each item of `spec.steps`.
  const sections = [getTracedValue(resourceSet, ['spec']), ...getTracedItems(resourceSet, ['spec', 'steps'])]
  const objectsByKey = new Map<string, TracedMap>()
  for (const input of inputs) {
    const objects = sections.flatMap((section) => renderSection(section, { renderer, input }))
    for (const object of objects) {
      repository.chargeWorkBudget(measureTracedSize(object) / charactersPerWorkStep)
      const key = `${formatObjectTitle(object)} ${getTracedString(object, metadataNamespacePath)?.value}`
      if (!isDisabled(object) && !objectsByKey.has(key)) objectsByKey.set(key, object)
    }
  }
  return [...objectsByKey.values()]
}

/**
 * Creates a renderer for Go templates that fails on a missing key. It takes its options from an
 * ApplicationSet, so we make one up.
 */
function createStrictGoRenderer(location: FileLine): ParameterRenderer {
  const applicationSet = { spec: { goTemplate: true, goTemplateOptions: ['missingkey=error'] } }
  return createParameterRenderer(traceJson(applicationSet, location))
}

function isDisabled(object: TracedMap): boolean {
  return (
    getStringOrEmpty(object, ['metadata', 'annotations', 'fluxcd.controlplane.io/reconcile']) === 'disabled'
  )
}

function renderSection(section: TracedValue | undefined, context: RenderContext): readonly TracedMap[] {
  const templateDocuments = renderResourcesTemplate(section, context)
  const resources = getTracedItems(section, ['resources']).map((resource) =>
    renderResource(resource, context),
  )
  return [...resources, ...templateDocuments].filter(isTracedMap)
}

/** Renders `resourcesTemplate`, which is one string with any number of YAML documents. */
function renderResourcesTemplate(
  section: TracedValue | undefined,
  context: RenderContext,
): readonly TracedValue[] {
  const template = getTracedString(section, ['resourcesTemplate'])
  if (!template) return []
  const result = parseEmbeddedYaml(renderAsText(template, context))
  if (!result.ok) throw new NotEvaluatedError(t`The template fails: ${result.message}`)
  return result.documents
}

/** Renders the templates in the keys and values of one item of `resources`. */
function renderResource(resource: TracedValue, context: RenderContext): TracedValue {
  // A resource without templates would come back as the very same object. Later steps tell objects apart by
  // their identity, so each rendering starts from a copy.
  const resourceCopy = { ...resource }
  return mapScalarsAndKeys(
    resourceCopy,
    (value) => renderAsTypedValue(value, context),
    (key) => String(renderAsText(key, context).value),
  )
}

/**
 * Renders a value of a resource, which may change its type. For example, the string `<< inputs.count >>` can
 * become the number 3.
 *
 * The reason is that the operator prints the whole resource as YAML, renders that text, and parses the
 * result. We take the same three steps for each value by itself, so that the value keeps its file and line.
 */
function renderAsTypedValue(scalar: TracedScalar, context: RenderContext): TracedValue {
  const template = scalar.value
  if (typeof template !== 'string' || !template.includes(actionOpening)) return scalar
  // YAML prints a string of several lines as a block, which stays a string whatever is filled in.
  if (template.includes('\n')) return renderAsText(scalar, context)

  const printedYaml = { ...scalar, value: printSingleLineYaml(template) }
  const renderedYaml = String(renderAsText(printedYaml, context).value)
  const parsedYaml = parseYamlFieldValue(renderedYaml)
  if (!parsedYaml.ok) throw new NotEvaluatedError(t`The template fails: ${parsedYaml.message}`)
  return traceJson(parsedYaml.value, findSingleInputLocation(template, context.input) ?? scalar.location)
}

/** Matches a string that consists of one input, such as `<< inputs.name | quote >>`. */
const singleInputPattern = /^<< *inputs\.(?<inputName>[\w.]+) *(?:\| *\w+ *)?>>$/

/** Returns the line of the input, if a template consists of just one. */
function findSingleInputLocation(template: string, input: TracedMap): FileLine | undefined {
  const { inputName } = singleInputPattern.exec(template)?.groups ?? {}
  if (inputName === undefined) return undefined
  return getTracedValue(input, inputName.split('.'))?.location
}

/** Fills the input into a template. The result is always text. */
function renderAsText(scalar: TracedScalar, { renderer, input }: RenderContext): TracedScalar {
  if (!String(scalar.value).includes(actionOpening)) return scalar
  return renderer.render(convertToGoTemplate(scalar), input)
}

/** Matches the word `inputs`, but not in `myinputs`, `.inputs`, `$inputs` or `"inputs"`. */
const inputsWordPattern = /(?<![\w.$"])inputs\b/g

/**
 * Converts a template of the operator to a normal Go template: `app-<< inputs.name >>` becomes
 * `app-{{ $.name }}`.
 */
function convertToGoTemplate(template: TracedScalar): TracedScalar {
  const [leadingText = '', ...partsAfterOpening] = String(template.value).split(actionOpening)
  let goTemplate = escapeBraces(leadingText)
  for (const part of partsAfterOpening) {
    const actionEnd = part.indexOf(actionClosing)
    if (actionEnd < 0) throw new NotEvaluatedError(t`The template fails: ${'unclosed action'}`)
    const action = part.slice(0, actionEnd).replaceAll(inputsWordPattern, '$')
    const textAfterAction = part.slice(actionEnd + actionClosing.length)
    goTemplate += `{{${action}}}${escapeBraces(textAfterAction)}`
  }
  return { ...template, value: goTemplate }
}

/** Braces are plain text for the operator, so Go must print them instead of interpreting them. */
function escapeBraces(text: string): string {
  return text.replaceAll('{', '{{"{"}}')
}
