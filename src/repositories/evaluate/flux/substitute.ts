import { writeScalar } from '../../../core/text/go/write-scalar.ts'
import { limits } from '../../../core/text/values/limits.ts'
import { parseYaml } from '../../../core/text/values/yaml.ts'
import { BuildError } from '../kustomize/resource.ts'
import {
  mapScalars,
  placeText,
  textIn,
  type Traced,
  type TracedMap,
  type TracedScalar,
  traceJson,
} from '../traced.ts'
import { expandVariables, type FluxVariables } from './expand-variables.ts'

const marker = 'kustomize.toolkit.fluxcd.io/substitute'

/** Replaces the variables in an object, unless it has a label or annotation against that. */
export function substituteObject(object: TracedMap, variables: FluxVariables): TracedMap {
  const isLeft = ['labels', 'annotations'].some(
    (field) => textIn(object, ['metadata', field, marker])?.value === 'disabled',
  )
  if (isLeft) return object
  return mapScalars(
    object,
    (scalar) => substituteText(scalar, variables),
    ({ value: key }) => (key.includes('${') ? expandVariables(key, variables).text : key),
  )
}

/** Flux replaces variables in the YAML text of an object, so that the result can have another type: `replicas: ${count}`. */
function substituteText(scalar: TracedScalar, variables: FluxVariables): Traced {
  const source = scalar.value
  if (typeof source !== 'string' || !/\$[${]/.test(source)) return scalar
  const isText = source.includes('\n')
  const written = isText ? source : writeScalar(source, { column: 0, indent: 0, simpleKey: true })
  const { text, used, isWhole } = expandVariables(written, variables)
  const [first] = used
  const sealed = used.flatMap((variable) => variable.sealed ?? []).join('\n')
  const at = isWhole && first?.sealed === undefined ? (first?.at ?? scalar.at) : scalar.at
  if (text.length > limits.length)
    throw new BuildError(`${placeText(scalar.at)} is longer than 1 MiB with its variables`)
  if (isText) return { ...scalar, value: text, ...(sealed !== '' && { sealed }) }
  const parsed = parseYaml(`value: ${text}`)
  if (!parsed.ok)
    throw new BuildError(`${placeText(scalar.at)} is not valid YAML after the substitution of variables`)
  const value = (parsed.value as { readonly value: string }).value
  const traced = traceJson(value, at)
  return traced.kind === 'scalar' && sealed !== '' ? { ...traced, sealed } : traced
}
