import { t } from '../../../i18n/index.ts'
import { findSimilarName } from '../../chart/catalog/fields.ts'
import { type PathTreeNode, buildPathTree } from '../../text/values/pattern-tree.ts'
import {
  type KubernetesType,
  parseKubernetesType,
  kubernetesSchemaVersion,
} from '../../chart/facts/kubernetes-types.ts'
import { isObject, type Json, type JsonObject, type Path } from '../../text/json.ts'
import { kubernetesTypesBySetting } from './kubernetes-fields.ts'

// Checks a setting that the chart passes on to Kubernetes, such as `tolerations`, against its Kubernetes
// type. It finds unknown and missing fields, wrong types and invalid enum values.

/** The basic shape of a Kubernetes type, in the terms of JSON schemas. */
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
export const getKubernetesForm = ({ name, fields }: KubernetesType): KubernetesForm =>
  forms[name] ?? (fields ? 'object' : 'any')

const getFieldType = ({ fields }: KubernetesType, field: string): string | undefined =>
  fields && Object.hasOwn(fields, field) ? fields[field] : undefined

/**
 * Resolves a name such as `PodSpec.dnsPolicy` to the type of that field, or undefined if there is none. Other
 * names, such as `[]Toleration`, are already types.
 */
export function resolveKubernetesTypeName(name: string): string | undefined {
  const [owner = '', field] = name.split('.')
  return field === undefined ? name : getFieldType(parseKubernetesType(owner), field)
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
  readonly expectedForm?: KubernetesForm
}

/** Nobody would read more. */
const maxProblems = 100

/**
 * Checks a value against a Kubernetes type, such as `[]Toleration`. Returns at most 100 problems. Null counts
 * as not set, and a string with template actions matches any type, because the chart may evaluate it.
 */
export function checkAgainstKubernetesType(name: string, value: Json): readonly KubernetesProblem[] {
  const problems: KubernetesProblem[] = []
  // `[]` marks a list and `{}` a map. Messages name the type of their items.
  const owner = name.replace(/^\[\]|^\{\}/, '')
  visit(problems, resolveKubernetesTypeName(name) ?? 'any', value, [], owner)
  return problems
}

/**
 * Checks a value and everything in it. The "owner" is the nearest struct type around a value, such as
 * `Toleration`.
 */
function visit(
  problems: KubernetesProblem[],
  typeText: string,
  value: Json,
  path: Path,
  parentOwner: string,
): void {
  if (value === null || problems.length >= maxProblems || isTemplated(value)) return
  const type = parseKubernetesType(typeText)
  const owner = type.fields ? type.name : parentOwner
  if (!formChecks[getKubernetesForm(type)](value))
    return report(problems, describeWrongType(type, value, path))
  if (Array.isArray(value))
    for (const [index, item] of (value as readonly Json[]).entries())
      visit(problems, type.item || 'any', item, [...path, String(index)], owner)
  else if (isObject(value)) visitMap(problems, type, value, path, owner)
  else if (typeof value === 'string') visitString(problems, type, value, path)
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
    if (parseKubernetesType(field).isRequired && (!Object.hasOwn(value, key) || value[key] === null))
      report(problems, {
        kind: 'missing-field',
        path,
        message: t`${owner} needs "${key}".`,
        suggestion: null,
      })
  for (const [key, child] of Object.entries(value)) {
    const childType = fields ? getFieldType(type, key) : item || 'any'
    if (childType === undefined)
      report(problems, describeUnknownField(Object.keys(fields ?? {}), [...path, key], owner))
    else visit(problems, childType, child, [...path, key], owner)
  }
}

function describeUnknownField(fieldNames: readonly string[], path: Path, owner: string): KubernetesProblem {
  const key = path.at(-1) ?? ''
  const suggestion = findSimilarName(key, fieldNames)
  const quotedKey = JSON.stringify(key.slice(0, 60))
  const baseMessage = t`Kubernetes ${kubernetesSchemaVersion} has no field ${quotedKey} in ${owner}.`
  const message = suggestion === null ? baseMessage : `${baseMessage} ${t`Did you mean "${suggestion}"?`}`
  return { kind: 'unknown-field', path, message, suggestion }
}

function visitString(problems: KubernetesProblem[], type: KubernetesType, value: string, path: Path): void {
  if (type.name === 'quantity' && !isQuantity(value))
    return report(problems, describeWrongType(type, value, path))
  // Kubernetes treats an empty string like an unset field.
  if (!type.enumValues || value === '' || type.enumValues.includes(value)) return
  const words = type.enumValues.filter((word) => word !== '')
  const allowedValues = words.length > 12 ? `${words.slice(0, 12).join(', ')} …` : words.join(', ')
  const suggestion = findSimilarName(value, words)
  const message = t`${JSON.stringify(value.slice(0, 60))} is not a valid value here: use one of ${allowedValues}.`
  report(problems, { kind: 'wrong-word', path, message, suggestion })
}

const formNames: Readonly<Record<KubernetesForm, () => string>> = {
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

function describeWrongType(type: KubernetesType, value: Json, path: Path): KubernetesProblem {
  const expectedForm = getKubernetesForm(type)
  const message = t`Kubernetes expects ${formNames[expectedForm]()} here, but this is ${describeValue(value)}.`
  return { kind: 'wrong-type', path, message, suggestion: null, expectedForm }
}

function describeValue(value: Json): string {
  if (Array.isArray(value)) return t`a list`
  if (isObject(value)) return t`a map`
  if (typeof value === 'string') return t`the string ${JSON.stringify(value.slice(0, 40))}`
  return typeof value === 'number' ? t`the number ${String(value)}` : JSON.stringify(value)
}

const formChecks: Readonly<Record<KubernetesForm, (value: Json) => boolean>> = {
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

/**
 * Decimal number with an SI, binary or exponent suffix (k8s.io/apimachinery pkg/api/resource). Most suffixes
 * alone are zero.
 */
const isQuantity = (text: string): boolean =>
  /^(?!$|[+-]?\.?[PE]i$)[+-]?\d*(?:\.\d*)?(?:[KMGTPE]i|[numkMGTPE]|[eE][+-]?\d+)?$/.test(text)

const isTemplated = (value: Json): boolean => typeof value === 'string' && value.includes('{{')

function report(problems: KubernetesProblem[], problem: KubernetesProblem): void {
  if (problems.length < maxProblems) problems.push(problem)
}

/** Paths in the values that take Kubernetes types, as a tree. */
export const kubernetesTypeTree: PathTreeNode<string> = buildPathTree(
  Object.entries(kubernetesTypesBySetting),
)

/** Returns the type of a field, a free key or an item, or undefined if there is none. */
export function getChildKubernetesType(type: KubernetesType, segment: string): string | undefined {
  if (type.name === '[]') return /^\d+$|^\[\]$/.test(segment) ? type.item : undefined
  if (type.fields) return getFieldType(type, segment)
  if (type.name === '{}') return type.item
  return type.name === 'any' ? 'any' : undefined
}
