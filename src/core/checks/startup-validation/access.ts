import { t } from '../../../i18n/index.ts'
import type { Json, Path } from '../../text/json.ts'
import { getAtPath, splitDottedPath, read } from '../../text/values/tree.ts'
import { parseLabelKey } from '../../text/formats/names.ts'
import { canControlPlaneParseUrl } from './go-url.ts'
import { isLabelValue, isValidNamespaceName } from './grammars.ts'
import {
  findSettingEntries,
  readScalarAtDottedPath,
  convertScalarToText,
  readTextEntries,
  type StartupRejection,
  type StartupInput,
} from './rejection.ts'
import {
  missingSettingMessage,
  notAllowedValueMessage,
  invalidFormatMessage,
  invalidNamespaceMessage,
} from './wording.ts'

// Repeats the checks that the vCluster control plane runs at startup on three groups of settings:
// - the rules that deny requests;
// - the exported kubeconfig;
// - the selectors for classes of the host cluster, such as storage classes.
//
// Each rejection is a value that would make the control plane exit.

/** `[]` stands for every item of the list. */
const denyEntryDottedPath = 'experimental.denyProxyRequests.[]'
const validOperations = ['create', 'get', 'update', 'patch', 'delete']
const validScopes = ['Cluster', 'Namespaced', '*']
const validOperators = ['In', 'NotIn', 'Exists', 'DoesNotExist']
const httpSchemePattern = /^https?:\/\//

// Each check exists from a certain minor version of the chart: 24 means 0.24.
const firstMinorWithAdditionalSecrets = 24
const firstMinorWithServerCheck = 29
const firstMinorWithSelectorCheckByClassKind = {
  runtimeClasses: 26,
  ingressClasses: 26,
  gatewayClasses: 35,
  priorityClasses: 26,
  storageClasses: 26,
}

/** Checks the rules that deny requests to the virtual cluster. */
export function* checkDeniedProxyRequests({ values }: StartupInput): Generator<StartupRejection> {
  for (const [path, value] of findSettingEntries(values, `${denyEntryDottedPath}.namespaces.[]`)) {
    const namespace = convertScalarToText(value)
    if (!isValidNamespaceName(namespace)) yield { path, message: invalidNamespaceMessage(namespace) }
  }
  for (const [rulePath, rule] of findSettingEntries(values, `${denyEntryDottedPath}.rules.[]`)) {
    yield* checkDenyRule(rule, rulePath)
  }
}

function* checkDenyRule(rule: Json, rulePath: Path): Generator<StartupRejection> {
  yield* checkWildcardIsAlone(rule, rulePath, 'operations')
  const operations = read.list(rule, ['operations']).map(convertScalarToText)
  const unknownOperation = operations.find(
    (operation) => operation !== '*' && !validOperations.includes(operation),
  )
  if (unknownOperation !== undefined) {
    yield {
      path: [...rulePath, 'operations'],
      message: notAllowedValueMessage(unknownOperation, validOperations),
    }
  }
  yield* checkWildcardIsAlone(rule, rulePath, 'apiGroups')
  yield* checkWildcardIsAlone(rule, rulePath, 'apiVersions')

  const scopeValue = getAtPath(rule, ['scope']) ?? null
  if (scopeValue === null) return
  const scope = convertScalarToText(scopeValue)
  if (!validScopes.includes(scope))
    yield { path: [...rulePath, 'scope'], message: notAllowedValueMessage(scope, validScopes) }
}

function* checkWildcardIsAlone(rule: Json, rulePath: Path, listKey: string): Generator<StartupRejection> {
  const items = read.list(rule, [listKey]).map(convertScalarToText)
  if (items.includes('*') && items.length > 1) {
    yield { path: [...rulePath, listKey], message: t`A wildcard must be the only entry: remove the others.` }
  }
}

/** Checks the Secrets to which the kubeconfig of the virtual cluster is exported, and the address in it. */
export function* checkExportedKubeConfig({ values, chartMinor }: StartupInput): Generator<StartupRejection> {
  if (chartMinor < firstMinorWithAdditionalSecrets) return
  yield* checkAdditionalSecrets(values)

  if (chartMinor < firstMinorWithServerCheck) return
  const server = readScalarAtDottedPath(values, 'exportKubeConfig.server')
  if (server === '') return
  // What counts as a URL depends on the version of Go that this vCluster was built with.
  const isValidUrl = httpSchemePattern.test(server) && canControlPlaneParseUrl(server, chartMinor)
  if (!isValidUrl) {
    yield {
      path: splitDottedPath('exportKubeConfig.server'),
      message: invalidFormatMessage(server, 'https://HOST:PORT'),
    }
  }
}

function* checkAdditionalSecrets(values: Json): Generator<StartupRejection> {
  const additionalSecretsPath = splitDottedPath('exportKubeConfig.additionalSecrets')
  const secrets = read.list(values, additionalSecretsPath)
  const singleSecret = read.object(values, splitDottedPath('exportKubeConfig.secret'))
  if (secrets.length > 0 && hasNameOrNamespace(singleSecret)) {
    yield {
      path: additionalSecretsPath,
      message: t`exportKubeConfig.secret and additionalSecrets exclude each other: move it to this list.`,
    }
  }
  for (const [index, secret] of secrets.entries()) {
    if (hasNameOrNamespace(secret)) continue
    yield { path: [...additionalSecretsPath, String(index)], message: missingSettingMessage('name') }
  }
}

function hasNameOrNamespace(secret: Json): boolean {
  return readScalarAtDottedPath(secret, 'name') !== '' || readScalarAtDottedPath(secret, 'namespace') !== ''
}

/** Checks the selectors for classes of the host cluster, even if their sync is off. */
export function checkClassSelectors({ values, chartMinor }: StartupInput): readonly StartupRejection[] {
  return Object.entries(firstMinorWithSelectorCheckByClassKind)
    .filter(([, firstMinor]) => chartMinor >= firstMinor)
    .flatMap(([classKind]) => [...checkSelector(values, ['sync', 'fromHost', classKind, 'selector'])])
}

function* checkSelector(values: Json, selectorPath: Path): Generator<StartupRejection> {
  const labelsPath = [...selectorPath, 'matchLabels']
  for (const [key, value] of readTextEntries(values, labelsPath)) {
    const path = [...labelsPath, key]
    if (!parseLabelKey(key).ok) yield { path, message: describeInvalidLabel(key) }
    else if (!isLabelValue(value)) yield { path, message: describeInvalidLabel(value) }
  }
  const expressionsPath = [...selectorPath, 'matchExpressions']
  for (const [index, expression] of read.list(values, expressionsPath).entries()) {
    const message = describeInvalidExpression(expression)
    if (message !== null) yield { path: [...expressionsPath, String(index)], message }
  }
}

/** Says what is wrong with an entry of `matchExpressions`, or returns null if it is valid. */
function describeInvalidExpression(expression: Json): string | null {
  const operator = readScalarAtDottedPath(expression, 'operator')
  if (!validOperators.includes(operator)) return notAllowedValueMessage(operator, validOperators)
  const labelKey = readScalarAtDottedPath(expression, 'key')
  if (!parseLabelKey(labelKey).ok) return describeInvalidLabel(labelKey)

  const labelValues = read.list(expression, ['values']).map(convertScalarToText)
  const needsValues = operator === 'In' || operator === 'NotIn'
  if (needsValues && labelValues.length === 0) return missingSettingMessage('values')
  if (!needsValues && labelValues.length > 0) return t`Remove the values: ${operator} does not use them.`
  const invalidValue = labelValues.find((value) => !isLabelValue(value))
  return invalidValue === undefined ? null : describeInvalidLabel(invalidValue)
}

function describeInvalidLabel(text: string): string {
  return t`"${text}" is not a valid label: use up to 63 letters, digits, hyphens, underscores and dots.`
}
