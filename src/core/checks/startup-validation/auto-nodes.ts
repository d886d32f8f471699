import { t } from '../../../i18n/index.ts'
import type { Json } from '../../text/json.ts'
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

// Repeats the checks of `privateNodes.autoNodes` that the vCluster control plane runs at startup. Each
// rejection is a value that would make it exit. `minor` is the chart's minor version: 30 for 0.30. In
// patterns, `[]` matches any list item.

const operators = ['In', 'NotIn', 'Exists', 'DoesNotExist', 'Gt', 'Lt']

/**
 * Checks the pools of private nodes that are created automatically. Until 0.29, there was one group, and each
 * pool had its own provider.
 */
export function* checkAutoNodes({ values, chartMinor }: StartupInput): Generator<StartupRejection> {
  if (chartMinor < 28 || !isSectionEnabled(values, 'privateNodes')) return
  const isGrouped = chartMinor >= 30
  const [names, providers] = [new Set<string>(), new Set<string>()]
  for (const [groupPath, group] of findSettingEntries(
    values,
    `privateNodes.autoNodes${isGrouped ? '.[]' : ''}`,
  )) {
    if (isGrouped)
      yield* checkUniqueName(
        readScalarAtDottedPath(group, 'provider'),
        'provider',
        [...groupPath, 'provider'],
        providers,
      )
    for (const [path, pool] of ['static', 'dynamic'].flatMap((kind) =>
      findSettingEntries(group, `${kind}.[]`, groupPath),
    )) {
      // Before 0.30, names may repeat, so each pool gets a set of its own.
      yield* checkUniqueName(
        readScalarAtDottedPath(pool, 'name'),
        'name',
        [...path, 'name'],
        isGrouped ? names : new Set(),
      )
      if (!isGrouped && readScalarAtDottedPath(pool, 'provider') === '')
        yield { path: [...path, 'provider'], message: missingSettingMessage('provider') }
      if (path.at(-2) === 'static' && (read.number(pool, ['quantity']) ?? 0) < 0)
        yield { path: [...path, 'quantity'], message: t`The quantity must not be negative.` }
      for (const [termPath, term] of findSettingEntries(
        pool,
        `${isGrouped ? 'nodeTypeSelector' : 'requirements'}.[]`,
        path,
      )) {
        const message = findTermFault(term)
        if (message !== null) yield { path: termPath, message }
      }
    }
  }
}

function* checkUniqueName(
  text: string,
  key: string,
  path: StartupRejection['path'],
  seenNames: Set<string>,
): Generator<StartupRejection> {
  if (text === '') yield { path, message: missingSettingMessage(key) }
  else if (seenNames.has(text)) yield { path, message: usedTwiceMessage(text) }
  seenNames.add(text)
}

/** Returns what is wrong with a requirement for the type of a node, or null. */
function findTermFault(term: Json): string | null {
  const operator = readScalarAtDottedPath(term, 'operator')
  const valueFieldCount = [
    readScalarAtDottedPath(term, 'value') !== '',
    read.list(term, ['values']).length > 0,
  ].filter(Boolean).length
  if (readScalarAtDottedPath(term, 'property') === '') return missingSettingMessage('property')
  if (operator !== '' && !operators.includes(operator)) return notAllowedValueMessage(operator, operators)
  if (operator !== 'Exists' && operator !== 'DoesNotExist')
    return valueFieldCount === 1 ? null : exactlyOneMessage(['value', 'values'])
  return valueFieldCount === 0 ? null : t`Remove the values: ${operator} does not use them.`
}
