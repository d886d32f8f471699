import { t } from '../../../i18n/index.ts'
import { nearestKey } from '../../chart/catalog/fields.ts'
import { type PatternNode, patternTree } from '../../text/values/pattern-tree.ts'
import { type KubernetesType, kubernetesType, schemaRelease } from '../../chart/facts/kubernetes-types.ts'
import { isObject, type Json, type JsonObject, type Path } from '../../text/json.ts'
import { kubernetesFields } from './kubernetes-fields.ts'

/** The form of a value of a Kubernetes type, in the words of chart schemas. */
export type KubernetesForm =
  | 'string'
  | 'integer'
  | 'number'
  | 'boolean'
  | 'array'
  | 'object'
  | 'quantity'
  | 'int-or-string'
  | 'any'

const forms: Readonly<Record<string, KubernetesForm>> = {
  '[]': 'array',
  '{}': 'object',
  bool: 'boolean',
  bytes: 'string',
  float: 'number',
  int32: 'integer',
  int64: 'integer',
  intOrString: 'int-or-string',
  quantity: 'quantity',
  string: 'string',
  time: 'string',
}
export const formOf = ({ name, fields }: KubernetesType): KubernetesForm =>
  forms[name] ?? (fields ? 'object' : 'any')

const fieldOf = ({ fields }: KubernetesType, field: string): string | undefined =>
  fields && Object.hasOwn(fields, field) ? fields[field] : undefined

/** The type that `kubernetesFields` names: `[]Toleration`, or `PodSpec.dnsPolicy` for that of a field. Undefined if there is no such field. */
export function namedType(name: string): string | undefined {
  const [owner = '', field] = name.split('.')
  return field === undefined ? name : fieldOf(kubernetesType(owner), field)
}

/** A part of a value that Kubernetes would reject. */
export interface KubernetesProblem {
  readonly kind: 'unknown-field' | 'missing-field' | 'wrong-type' | 'wrong-word'
  /** Relative to the checked value; for a missing field, its parent map. */
  readonly path: Path
  readonly message: string
  /** The field or value that was probably meant. */
  readonly suggestion: string | null
  /** For a wrong type: the expected one. */
  readonly wanted?: KubernetesForm
}

/** More would not be read. */
const maxProblems = 100

/**
 * Checks a value against a Kubernetes type, named as in `kubernetesFields`. Returns at most 100 problems. Null counts as not set, and a
 * string with template actions matches any type, because the chart may evaluate it.
 */
export function checkKubernetes(name: string, value: Json): readonly KubernetesProblem[] {
  const problems: KubernetesProblem[] = []
  visit(problems, namedType(name) ?? 'any', value, [], name.replace(/^\[\]|^\{\}/, ''))
  return problems
}

function visit(problems: KubernetesProblem[], text: string, value: Json, path: Path, above: string): void {
  if (value === null || problems.length >= maxProblems || isTemplated(value)) return
  const type = kubernetesType(text)
  const owner = type.fields ? type.name : above
  if (!fits[formOf(type)](value)) return report(problems, wrongType(type, value, path))
  if (Array.isArray(value))
    for (const [index, item] of (value as readonly Json[]).entries())
      visit(problems, type.item || 'any', item, [...path, String(index)], owner)
  else if (isObject(value)) visitMap(problems, type, value, path, owner)
  else if (typeof value === 'string') visitWord(problems, type, value, path)
}

function visitMap(
  problems: KubernetesProblem[],
  type: KubernetesType,
  value: JsonObject,
  path: Path,
  owner: string,
): void {
  const { fields, item } = type
  for (const [key, field] of Object.entries(fields ?? {}))
    if (kubernetesType(field).isRequired && (!Object.hasOwn(value, key) || value[key] === null))
      report(problems, {
        kind: 'missing-field',
        path,
        message: t`${owner} needs "${key}".`,
        suggestion: null,
      })
  for (const [key, inner] of Object.entries(value)) {
    const below = fields ? fieldOf(type, key) : item || 'any'
    if (below === undefined) report(problems, unknownField(Object.keys(fields ?? {}), [...path, key], owner))
    else visit(problems, below, inner, [...path, key], owner)
  }
}

function unknownField(known: readonly string[], path: Path, owner: string): KubernetesProblem {
  const key = path.at(-1) ?? ''
  const suggestion = nearestKey(key, known)
  const shown = JSON.stringify(key.slice(0, 60))
  const unknown = t`Kubernetes ${schemaRelease} has no field ${shown} in ${owner}.`
  const message = suggestion === null ? unknown : `${unknown} ${t`Did you mean "${suggestion}"?`}`
  return { kind: 'unknown-field', path, message, suggestion }
}

function visitWord(problems: KubernetesProblem[], type: KubernetesType, value: string, path: Path): void {
  if (type.name === 'quantity' && !isQuantity(value)) return report(problems, wrongType(type, value, path))
  // Kubernetes treats an empty string like an unset field.
  if (!type.words || value === '' || type.words.includes(value)) return
  const words = type.words.filter((word) => word !== '')
  const listed = words.length > 12 ? `${words.slice(0, 12).join(', ')} …` : words.join(', ')
  const suggestion = nearestKey(value, words)
  const message = t`${JSON.stringify(value.slice(0, 60))} is not a valid value here: use one of ${listed}.`
  report(problems, { kind: 'wrong-word', path, message, suggestion })
}

const nouns: Readonly<Record<KubernetesForm, () => string>> = {
  string: () => t`a string`,
  integer: () => t`a whole number`,
  number: () => t`a number`,
  boolean: () => t`true or false`,
  array: () => t`a list`,
  object: () => t`a map`,
  quantity: () => t`a quantity, such as 500m or 2Gi`,
  'int-or-string': () => t`a whole number or a string`,
  any: () => t`another value`,
}

function wrongType(type: KubernetesType, value: Json, path: Path): KubernetesProblem {
  const wanted = formOf(type)
  const message = t`Kubernetes expects ${nouns[wanted]()} here, but this is ${shownValue(value)}.`
  return { kind: 'wrong-type', path, message, suggestion: null, wanted }
}

function shownValue(value: Json): string {
  if (Array.isArray(value)) return t`a list`
  if (isObject(value)) return t`a map`
  if (typeof value === 'string') return t`the string ${JSON.stringify(value.slice(0, 40))}`
  return typeof value === 'number' ? t`the number ${String(value)}` : JSON.stringify(value)
}

const fits: Readonly<Record<KubernetesForm, (value: Json) => boolean>> = {
  array: Array.isArray,
  object: isObject,
  string: (value) => typeof value === 'string',
  number: (value) => typeof value === 'number',
  boolean: (value) => typeof value === 'boolean',
  integer: Number.isInteger,
  quantity: (value) => typeof value === 'string' || typeof value === 'number',
  'int-or-string': (value) => typeof value === 'string' || Number.isInteger(value),
  any: () => true,
}

/** Decimal number with an SI, binary or exponent suffix (k8s.io/apimachinery pkg/api/resource). Most suffixes alone are zero. */
const isQuantity = (text: string): boolean =>
  /^(?!$|[+-]?\.?[PE]i$)[+-]?\d*(?:\.\d*)?(?:[KMGTPE]i|[numkMGTPE]|[eE][+-]?\d+)?$/.test(text)

const isTemplated = (value: Json): boolean => typeof value === 'string' && value.includes('{{')

function report(problems: KubernetesProblem[], problem: KubernetesProblem): void {
  if (problems.length < maxProblems) problems.push(problem)
}

/** Paths in the values that take Kubernetes types, as a tree. */
export const fieldTree: PatternNode<string> = patternTree(Object.entries(kubernetesFields))

/** The type one level down: that of a field, a free key or an item; undefined if there is none. */
export function typeBelow(type: KubernetesType, segment: string): string | undefined {
  if (type.name === '[]') return /^\d+$|^\[\]$/.test(segment) ? type.item : undefined
  if (type.fields) return fieldOf(type, segment)
  return type.name === '{}' ? type.item : type.name === 'any' ? 'any' : undefined
}
