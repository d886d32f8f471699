import { t } from '../../../i18n/index.ts'
import type { Json, Path } from '../../text/json.ts'
import { read } from '../../text/values/tree.ts'
import {
  isSectionEnabled,
  findSettingEntries,
  readScalarAtDottedPath,
  type StartupRejection,
  type StartupInput,
} from './rejection.ts'
import {
  exactlyOneMessage,
  missingSettingMessage,
  notAllowedValueMessage,
  usedTwiceMessage,
} from './wording.ts'

// `privateNodes.autoNodes` describes pools of worker machines that are created automatically. This file
// repeats the checks of those pools that the vCluster control plane runs at startup. Each rejection is a
// value that would make it exit.
//
// `readScalarAtDottedPath` returns '' for a field that is not set.

/** A group of pools, or a pool, with its place in the values. */
interface Section {
  readonly path: Path
  readonly settings: Json
}

interface Pool extends Section {
  readonly kind: 'static' | 'dynamic'
}

const firstMinorWithAutoNodes = 28
const firstMinorWithProviderGroups = 30
const operators = ['In', 'NotIn', 'Exists', 'DoesNotExist', 'Gt', 'Lt']

export function* checkAutoNodes({ values, chartMinor }: StartupInput): Generator<StartupRejection> {
  if (chartMinor < firstMinorWithAutoNodes || !isSectionEnabled(values, 'privateNodes')) return
  if (chartMinor >= firstMinorWithProviderGroups) yield* checkProviderGroups(values)
  else yield* checkSingleGroup(values)
}

/** Checks the current format, a list with one group of pools for each provider. */
function* checkProviderGroups(values: Json): Generator<StartupRejection> {
  const checkUniqueProvider = createUniquenessCheck('provider')
  const checkUniquePoolName = createUniquenessCheck('name')
  for (const [path, settings] of findSettingEntries(values, 'privateNodes.autoNodes.[]')) {
    const group = { path, settings }
    yield* checkRequiredField(group, 'provider')
    yield* checkUniqueProvider(group)
    for (const pool of listPools(group)) {
      yield* checkRequiredField(pool, 'name')
      yield* checkUniquePoolName(pool)
      yield* checkQuantity(pool)
      yield* checkRequirements(pool, 'nodeTypeSelector')
    }
  }
}

/** Checks the format of charts 0.28 and 0.29, in which each pool names its provider, and names may repeat. */
function* checkSingleGroup(values: Json): Generator<StartupRejection> {
  const path = ['privateNodes', 'autoNodes']
  for (const pool of listPools({ path, settings: read.object(values, path) })) {
    yield* checkRequiredField(pool, 'name')
    yield* checkRequiredField(pool, 'provider')
    yield* checkQuantity(pool)
    yield* checkRequirements(pool, 'requirements')
  }
}

function listPools(group: Section): readonly Pool[] {
  return (['static', 'dynamic'] as const).flatMap((kind) =>
    listItems(group, kind).map((item) => ({ ...item, kind })),
  )
}

/** Returns the items of the list that a section has under a key, except those that are null. */
function listItems(section: Section, listKey: string): readonly Section[] {
  const entries = findSettingEntries(section.settings, `${listKey}.[]`, section.path)
  return entries.map(([path, settings]) => ({ path, settings }))
}

function* checkRequiredField({ path, settings }: Section, key: string): Generator<StartupRejection> {
  const isMissing = readScalarAtDottedPath(settings, key) === ''
  if (isMissing) yield { path: [...path, key], message: missingSettingMessage(key) }
}

/** Creates a check that remembers this field of each section, and rejects a value that it has seen before. */
function createUniquenessCheck(key: string): (section: Section) => readonly StartupRejection[] {
  const seenValues = new Set<string>()
  return ({ path, settings }) => {
    const value = readScalarAtDottedPath(settings, key)
    const isRepeated = value !== '' && seenValues.has(value)
    seenValues.add(value)
    return isRepeated ? [{ path: [...path, key], message: usedTwiceMessage(value) }] : []
  }
}

function* checkQuantity({ path, settings, kind }: Pool): Generator<StartupRejection> {
  const quantity = read.number(settings, ['quantity']) ?? 0
  if (kind === 'static' && quantity < 0) {
    yield { path: [...path, 'quantity'], message: t`The quantity must not be negative.` }
  }
}

/** Checks the requirements that select the node type of a pool. */
function* checkRequirements(pool: Pool, listKey: string): Generator<StartupRejection> {
  for (const requirement of listItems(pool, listKey)) {
    const message = describeInvalidRequirement(requirement.settings)
    if (message !== null) yield { path: requirement.path, message }
  }
}

/** Says what is wrong with a requirement, or returns null if it is valid. */
function describeInvalidRequirement(requirement: Json): string | null {
  if (readScalarAtDottedPath(requirement, 'property') === '') return missingSettingMessage('property')
  const operator = readScalarAtDottedPath(requirement, 'operator')
  if (operator !== '' && !operators.includes(operator)) return notAllowedValueMessage(operator, operators)

  const hasSingleValue = readScalarAtDottedPath(requirement, 'value') !== ''
  const hasValueList = read.list(requirement, ['values']).length > 0
  if (operator === 'Exists' || operator === 'DoesNotExist') {
    return hasSingleValue || hasValueList ? t`Remove the values: ${operator} does not use them.` : null
  }
  const hasExactlyOne = hasSingleValue !== hasValueList
  return hasExactlyOne ? null : exactlyOneMessage(['value', 'values'])
}
