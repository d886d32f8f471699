import { writeScalar } from '../../../core/text/go/write-scalar.ts'
import { inputLimits } from '../../../core/text/values/limits.ts'
import { parseYaml } from '../../../core/text/values/yaml.ts'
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
import { expandVariables, type FluxVariables } from './expand-variables.ts'

const optOutKey = 'kustomize.toolkit.fluxcd.io/substitute'

/**
 * Replaces the `${name}` variables in an object as a Flux Kustomization does, unless a label or annotation
 * disables that.
 */
export function substituteObject(object: TracedMap, variables: FluxVariables): TracedMap {
  const isOptedOut = ['labels', 'annotations'].some(
    (field) => getTracedString(object, ['metadata', field, optOutKey])?.value === 'disabled',
  )
  if (isOptedOut) return object
  return mapScalarsAndKeys(
    object,
    (scalar) => substituteText(scalar, variables),
    ({ value: key }) => (key.includes('${') ? expandVariables(key, variables).text : key),
  )
}

/**
 * Flux replaces variables in the YAML text of an object, so the result can have another type, as in
 * `replicas: ${count}`.
 */
function substituteText(scalar: TracedScalar, variables: FluxVariables): TracedValue {
  const source = scalar.value
  if (typeof source !== 'string' || !/\$[${]/.test(source)) return scalar
  const isMultiline = source.includes('\n')
  const yamlText = isMultiline ? source : writeScalar(source, { column: 0, indent: 0, simpleKey: true })
  const { text, usedVariables, isWhole: isOneVariable } = expandVariables(yamlText, variables)
  const [firstVariable] = usedVariables
  // A variable that is only a placeholder has its encrypted text in `sealed`. The result keeps those texts,
  // so that a change of them is noticed.
  const sealed = usedVariables.flatMap((variable) => variable.encryptedText ?? []).join('\n')
  // A value that consists of one readable variable gets the line of that variable.
  const at =
    isOneVariable && firstVariable?.encryptedText === undefined
      ? (firstVariable?.location ?? scalar.location)
      : scalar.location
  if (text.length > inputLimits.textCharacters)
    throw new BuildError(`${formatFileLine(scalar.location)} is longer than 1 MiB with its variables`)
  if (isMultiline) return { ...scalar, value: text, ...(sealed !== '' && { encryptedText: sealed }) }
  const parsed = parseYaml(`value: ${text}`)
  if (!parsed.ok)
    throw new BuildError(
      `${formatFileLine(scalar.location)} is not valid YAML after the substitution of variables`,
    )
  const value = (parsed.value as { readonly value: string }).value
  const traced = traceJson(value, at)
  return traced.kind === 'scalar' && sealed !== '' ? { ...traced, encryptedText: sealed } : traced
}
