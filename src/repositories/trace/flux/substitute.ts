import { inputLimits } from '../../../core/text/values/limits.ts'
import { BuildError } from '../kustomize/resource.ts'
import {
  mapScalarsAndKeys,
  formatFileLine,
  getTracedString,
  type TracedValue,
  type TracedMap,
  type TracedScalar,
  traceJson,
} from '../traced.ts'
import {
  expandFluxVariables,
  type FluxVariable,
  type FluxVariables,
  hasFluxVariableSyntax,
} from './expand-variables.ts'
import { parseYamlFieldValue, printSingleLineYaml } from './yaml-scalars.ts'

// Replaces the `${name}` variables in a Kubernetes object, as a Flux Kustomization does after its build.

const optOutKey = 'kustomize.toolkit.fluxcd.io/substitute'

/**
 * Replaces the variables in the keys and values of an object, unless a label or annotation disables that.
 * @throws BuildError if a value becomes too long, or is no longer valid YAML
 */
export function substituteVariablesInObject(object: TracedMap, variables: FluxVariables): TracedMap {
  const isOptedOut = ['labels', 'annotations'].some(
    (field) => getTracedString(object, ['metadata', field, optOutKey])?.value === 'disabled',
  )
  if (isOptedOut) return object
  const substituteValue = (scalar: TracedScalar) => substituteScalar(scalar, variables)
  const substituteKey = ({ value: key }: { readonly value: string }) =>
    key.includes('${') ? expandFluxVariables(key, variables).text : key
  return mapScalarsAndKeys(object, substituteValue, substituteKey)
}

function substituteScalar(scalar: TracedScalar, variables: FluxVariables): TracedValue {
  const template = scalar.value
  if (typeof template !== 'string' || !hasFluxVariableSyntax(template)) return scalar
  if (!template.includes('\n')) return substituteSingleLine(template, scalar, variables)
  // Several lines are a block of text in YAML, which stays a string whatever its variables contain.
  const { text, usedVariables } = expandWithinSizeLimit(template, scalar, variables)
  return addEncryptedTexts({ ...scalar, value: text }, usedVariables)
}

/**
 * Prints the string as YAML, replaces its variables, and parses it again, as Flux does. The result can
 * therefore have another type: `replicas: ${count}` becomes a number.
 */
function substituteSingleLine(template: string, scalar: TracedScalar, variables: FluxVariables): TracedValue {
  const { text, usedVariables, isSingleVariable } = expandWithinSizeLimit(
    printSingleLineYaml(template),
    scalar,
    variables,
  )
  const result = parseYamlFieldValue(text)
  if (!result.ok) {
    throw new BuildError(
      `${formatFileLine(scalar.location)} is not valid YAML after the substitution of variables`,
    )
  }
  // To change `replicas: ${count}`, the user edits the line that defines `count`, so the value is traced to
  // that line. This does not apply to a variable that we cannot read, such as an encrypted one.
  const singleVariable = isSingleVariable ? usedVariables[0] : undefined
  const isOneReadableVariable = singleVariable !== undefined && singleVariable.encryptedText === undefined
  const location = isOneReadableVariable ? singleVariable.location : scalar.location
  const value = traceJson(result.value, location)
  return value.kind === 'scalar' ? addEncryptedTexts(value, usedVariables) : value
}

function expandWithinSizeLimit(template: string, { location }: TracedScalar, variables: FluxVariables) {
  const expansion = expandFluxVariables(template, variables)
  if (expansion.text.length > inputLimits.textCharacters) {
    throw new BuildError(`${formatFileLine(location)} is longer than 1 MiB with its variables`)
  }
  return expansion
}

/**
 * Copies the `encryptedText` of the variables into the value that uses them. A variable has that field if we
 * cannot read it, for example because its Secret is encrypted. Such a variable always expands to the same
 * placeholder, so only `encryptedText` shows that the Secret has changed.
 */
function addEncryptedTexts(scalar: TracedScalar, usedVariables: readonly FluxVariable[]): TracedScalar {
  const encryptedText = usedVariables
    .map((variable) => variable.encryptedText)
    .filter((text) => text !== undefined)
    .join('\n')
  return encryptedText === '' ? scalar : { ...scalar, encryptedText }
}
