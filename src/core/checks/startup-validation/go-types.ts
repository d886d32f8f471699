import { t } from '../../../i18n/index.ts'
import { isObject, type Json, type Path } from '../../text/json.ts'
import type { StartupRejection } from './rejection.ts'

// The chart's schema accepts anything in some settings, but the control plane decodes them into Go types and
// exits if that fails. This file describes those types and checks values against them.

/** `lenientString` is a string that also accepts numbers and booleans. */
type ScalarType = 'lenientString' | 'string' | 'boolean' | 'integer'
type ListType = readonly [itemType: DecodedGoType]
/** A struct or a map. The key `*` stands for all keys. Keys that are not listed are not checked. */
interface MapType {
  readonly [key: string]: DecodedGoType
}

/** Describes a Go type. For example, `{ add: ['string'] }` is a struct with a list of strings. */
export type DecodedGoType = ScalarType | ListType | MapType

interface DecodingOptions {
  /**
   * In some settings, such as webhooks, the control plane reads keys without regard to upper and lower case.
   */
  readonly shouldIgnoreKeyCase?: boolean
}

const labelSelectorType: DecodedGoType = {
  matchLabels: { '*': 'lenientString' },
  matchExpressions: [{ key: 'lenientString', operator: 'lenientString', values: ['lenientString'] }],
}

/** Settings of an admission webhook. */
export const webhookGoType: DecodedGoType = {
  rules: [
    {
      operations: ['lenientString'],
      apiGroups: ['string'],
      apiVersions: ['string'],
      resources: ['string'],
      scope: 'string',
    },
  ],
  namespaceSelector: labelSelectorType,
  objectSelector: labelSelectorType,
  matchConditions: [{ name: 'lenientString', expression: 'lenientString' }],
}

const securityProfileType: DecodedGoType = { type: 'string', localhostProfile: 'string' }
const commonSecurityFieldTypes = {
  seLinuxOptions: { user: 'string', role: 'string', type: 'string', level: 'string' },
  windowsOptions: {
    gmsaCredentialSpecName: 'string',
    gmsaCredentialSpec: 'string',
    runAsUserName: 'string',
    hostProcess: 'boolean',
  },
  runAsUser: 'integer',
  runAsGroup: 'integer',
  runAsNonRoot: 'boolean',
  seccompProfile: securityProfileType,
  appArmorProfile: securityProfileType,
} satisfies DecodedGoType

/** The security contexts of the pods that upgrade private nodes. */
export const securityContextGoTypes: Readonly<Record<string, DecodedGoType>> = {
  podSecurityContext: {
    ...commonSecurityFieldTypes,
    supplementalGroups: ['integer'],
    supplementalGroupsPolicy: 'string',
    fsGroup: 'integer',
    sysctls: [{ name: 'string', value: 'string' }],
    fsGroupChangePolicy: 'string',
    seLinuxChangePolicy: 'string',
  },
  containerSecurityContext: {
    ...commonSecurityFieldTypes,
    capabilities: { add: ['string'], drop: ['string'] },
    privileged: 'boolean',
    readOnlyRootFilesystem: 'boolean',
    allowPrivilegeEscalation: 'boolean',
    procMount: 'string',
  },
}

/** Finds the parts of a value that Go cannot decode into a type. */
export function findGoTypeMismatches(
  goType: DecodedGoType,
  value: Json | undefined,
  path: Path,
  options: DecodingOptions = {},
): readonly StartupRejection[] {
  if (value === null || value === undefined) return []
  if (typeof goType === 'string') {
    return matchesScalarType(goType, value) ? [] : [{ path, message: describeExpectedScalar(goType) }]
  }
  if (isListType(goType)) {
    if (!Array.isArray(value)) return [{ path, message: t`This value must be a list.` }]
    const [itemType] = goType
    const items: readonly Json[] = value
    return items.flatMap((item, index) =>
      findGoTypeMismatches(itemType, item, [...path, String(index)], options),
    )
  }
  if (!isObject(value)) return [{ path, message: t`This value must be a map.` }]
  return Object.entries(value).flatMap(([key, child]) => {
    const childType = findFieldType(goType, key, options)
    return childType === undefined ? [] : findGoTypeMismatches(childType, child, [...path, key], options)
  })
}

function isListType(goType: DecodedGoType): goType is ListType {
  return Array.isArray(goType)
}

function findFieldType(
  mapType: MapType,
  key: string,
  { shouldIgnoreKeyCase }: DecodingOptions,
): DecodedGoType | undefined {
  for (const [fieldName, fieldType] of Object.entries(mapType)) {
    if (fieldName === '*' || fieldName === key) return fieldType
    if (shouldIgnoreKeyCase && fieldName.toLowerCase() === key.toLowerCase()) return fieldType
  }
  return undefined
}

function matchesScalarType(scalarType: ScalarType, value: Json): boolean {
  if (scalarType === 'lenientString') return typeof value !== 'object'
  if (scalarType === 'integer') return Number.isInteger(value)
  return typeof value === scalarType
}

function describeExpectedScalar(scalarType: ScalarType): string {
  if (scalarType === 'boolean') return t`This value must be true or false, without quotes.`
  if (scalarType === 'integer') return t`This value must be a whole number, without quotes.`
  return t`This value must be a string: put it in quotes.`
}
