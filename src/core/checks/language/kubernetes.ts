import { t } from '../../../i18n/index.ts'
import { findSimilarName } from '../../chart/catalog/fields.ts'
import {
  type KubernetesType,
  parseKubernetesType,
  kubernetesSchemaVersion,
} from '../../chart/facts/kubernetes-types.ts'
import { isObject, type Json, type JsonObject, type Path } from '../../text/json.ts'
import {
  getFieldTypeText,
  getKubernetesValueKind,
  type KubernetesValueKind,
  removeListOrMapMark,
  resolveReferenceToTypeText,
} from '../../chart/facts/kubernetes-type-lookup.ts'

// Checks a setting that the chart passes on to Kubernetes, such as `tolerations`, against its Kubernetes
// type. It finds unknown and missing fields, wrong types and invalid enum values.

/** A part of a value that Kubernetes would reject. */
export interface KubernetesProblem {
  readonly kind: 'unknown-field' | 'missing-field' | 'wrong-type' | 'invalid-enum-value'
  /** The path is relative to the checked value. For a missing field, it is the path of the map. */
  readonly path: Path
  readonly message: string
  /** The field or value that was probably meant. */
  readonly suggestion: string | null
  /** Only a problem of the kind `wrong-type` has this. */
  readonly expectedValueKind?: KubernetesValueKind
}

/** The state of the walk at one value. */
interface Visit {
  readonly path: Path
  /** The nearest struct type around the value, such as `Toleration`. Messages name it. */
  readonly structName: string
  /** All visits of a walk add to the same list. */
  readonly problems: KubernetesProblem[]
}

interface ValueKindRule {
  readonly accepts: (value: Json) => boolean
  readonly describe: () => string
}

// These limits keep the output short enough to read.
const maxProblems = 100
const maxListedEnumValues = 12
const maxQuotedNameLength = 60
const maxQuotedStringLength = 40

/**
 * Matches a decimal number with an optional binary, SI or exponent suffix, such as `2Gi`, `500m` or `1e3`
 * (k8s.io/apimachinery pkg/api/resource). The digits may be missing: Kubernetes reads `Mi` as zero.
 */
const quantityPattern = /^[+-]?\d*(?:\.\d*)?(?:[KMGTPE]i|[numkMGTPE]|[eE][+-]?\d+)?$/
/** Matches `Pi` and `Ei`, the two suffixes that Kubernetes rejects without digits. */
const bareLargeSuffixPattern = /^[+-]?\.?[PE]i$/

const rulesByValueKind: Readonly<Record<KubernetesValueKind, ValueKindRule>> = {
  string: { accepts: (value) => typeof value === 'string', describe: () => t`a string` },
  integer: { accepts: Number.isInteger, describe: () => t`a whole number` },
  number: { accepts: (value) => typeof value === 'number', describe: () => t`a number` },
  boolean: { accepts: (value) => typeof value === 'boolean', describe: () => t`true or false` },
  array: { accepts: Array.isArray, describe: () => t`a list` },
  object: { accepts: isObject, describe: () => t`a map` },
  quantity: { accepts: isQuantity, describe: () => t`a quantity, such as 500m or 2Gi` },
  'int-or-string': {
    accepts: (value) => typeof value === 'string' || Number.isInteger(value),
    describe: () => t`a whole number or a string`,
  },
  any: { accepts: () => true, describe: () => t`another value` },
}

/**
 * Checks a value against a Kubernetes type. Null counts as not set, and a string with template actions
 * matches any type, because the chart may evaluate it.
 * @param typeReference a type such as `[]Toleration` (a list), or a field such as `PodSpec.dnsPolicy`
 */
export function checkAgainstKubernetesType(typeReference: string, value: Json): readonly KubernetesProblem[] {
  const problems: KubernetesProblem[] = []
  const typeText = resolveReferenceToTypeText(typeReference) ?? 'any'
  checkValue(typeText, value, { path: [], structName: removeListOrMapMark(typeReference), problems })
  return problems
}

/** @param typeText a type as the schema spells it, such as `string` or `[]Toleration` */
function checkValue(typeText: string, value: Json, visit: Visit): void {
  const isTemplate = typeof value === 'string' && value.includes('{{')
  if (value === null || isTemplate || visit.problems.length >= maxProblems) return
  const type = parseKubernetesType(typeText)
  const valueKind = getKubernetesValueKind(type)
  if (!rulesByValueKind[valueKind].accepts(value)) {
    addProblem(visit, buildWrongTypeProblem(valueKind, value, visit.path))
  } else if (Array.isArray(value)) {
    checkItems(type, value, visit)
  } else if (isObject(value) && type.structFields) {
    // Only a struct has fixed fields. Any other map has free keys.
    checkStruct(type, value, { ...visit, structName: type.name })
  } else if (isObject(value)) {
    checkItems(type, value, visit)
  } else if (typeof value === 'string') {
    checkEnumValue(type, value, visit)
  }
}

/**
 * Checks the items of a list or the entries of a map. Inside a value of the type `any`, they can be anything
 * too.
 */
function checkItems(type: KubernetesType, listOrMap: readonly Json[] | JsonObject, visit: Visit): void {
  const itemTypeText = type.itemTypeText || 'any'
  for (const [indexOrKey, item] of Object.entries(listOrMap)) {
    checkValue(itemTypeText, item, enterChild(visit, indexOrKey))
  }
}

function checkStruct(type: KubernetesType, struct: JsonObject, visit: Visit): void {
  const typeTextsByField = type.structFields ?? {}
  const fieldNames = Object.keys(typeTextsByField)
  const isMisspelt = (fieldName: string): boolean =>
    Object.keys(struct).some((key) => findSimilarName(key, fieldNames) === fieldName && key !== fieldName)
  for (const [fieldName, fieldTypeText] of Object.entries(typeTextsByField)) {
    const isMissing = !Object.hasOwn(struct, fieldName) || struct[fieldName] === null
    if (isMissing && parseKubernetesType(fieldTypeText).isRequiredField && !isMisspelt(fieldName)) {
      const message = t`${visit.structName} needs "${fieldName}".`
      addProblem(visit, { kind: 'missing-field', path: visit.path, message, suggestion: null })
    }
  }
  for (const [fieldName, fieldValue] of Object.entries(struct)) {
    const fieldTypeText = getFieldTypeText(type, fieldName)
    if (fieldTypeText === undefined) {
      addProblem(visit, buildUnknownFieldProblem(fieldName, fieldNames, visit))
    } else {
      checkValue(fieldTypeText, fieldValue, enterChild(visit, fieldName))
    }
  }
}

function checkEnumValue({ enumValues }: KubernetesType, value: string, visit: Visit): void {
  // Kubernetes treats an empty string like an unset field.
  if (!enumValues || value === '' || enumValues.includes(value)) return
  const allowedValues = enumValues.filter((enumValue) => enumValue !== '')
  const listedValues = allowedValues.slice(0, maxListedEnumValues).join(', ')
  const valueList = allowedValues.length > maxListedEnumValues ? `${listedValues} …` : listedValues
  const quotedValue = JSON.stringify(value.slice(0, maxQuotedNameLength))
  addProblem(visit, {
    kind: 'invalid-enum-value',
    path: visit.path,
    message: t`${quotedValue} is not a valid value here: use one of ${valueList}.`,
    suggestion: findSimilarName(value, allowedValues),
  })
}

function isQuantity(value: Json): boolean {
  if (typeof value !== 'string') return typeof value === 'number'
  return value !== '' && quantityPattern.test(value) && !bareLargeSuffixPattern.test(value)
}

function enterChild(visit: Visit, segment: string): Visit {
  return { ...visit, path: [...visit.path, segment] }
}

function addProblem({ problems }: Visit, problem: KubernetesProblem): void {
  if (problems.length < maxProblems) problems.push(problem)
}

function buildUnknownFieldProblem(
  fieldName: string,
  knownFieldNames: readonly string[],
  structVisit: Visit,
): KubernetesProblem {
  const suggestion = findSimilarName(fieldName, knownFieldNames)
  const quotedName = JSON.stringify(fieldName.slice(0, maxQuotedNameLength))
  const baseMessage = t`Kubernetes ${kubernetesSchemaVersion} has no field ${quotedName} in ${structVisit.structName}.`
  const message = suggestion === null ? baseMessage : `${baseMessage} ${t`Did you mean "${suggestion}"?`}`
  return { kind: 'unknown-field', path: [...structVisit.path, fieldName], message, suggestion }
}

function buildWrongTypeProblem(valueKind: KubernetesValueKind, value: Json, path: Path): KubernetesProblem {
  const message = t`Kubernetes expects ${rulesByValueKind[valueKind].describe()} here, but this is ${describeValue(value)}.`
  return { kind: 'wrong-type', path, message, suggestion: null, expectedValueKind: valueKind }
}

function describeValue(value: Json): string {
  if (Array.isArray(value)) return t`a list`
  if (isObject(value)) return t`a map`
  if (typeof value === 'string') return t`the string ${JSON.stringify(value.slice(0, maxQuotedStringLength))}`
  return typeof value === 'number' ? t`the number ${String(value)}` : JSON.stringify(value)
}
