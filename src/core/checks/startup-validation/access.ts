import { t } from '../../../i18n/index.ts'
import type { Json, Path } from '../../text/json.ts'
import { splitDottedPath, read } from '../../text/values/tree.ts'
import { parseLabelKey } from '../../text/formats/names.ts'
import { isGoUrl } from './go-url.ts'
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

// Repeats the checks of access settings that the vCluster control plane runs at startup. Each rejection is a
// value that would make it exit. `minor` is the chart's minor version: 36 for 0.36.

const verbs = ['create', 'get', 'update', 'patch', 'delete']
const scopes = ['Cluster', 'Namespaced', '*']

/** Checks the rules that deny requests to the virtual cluster. */
export function* checkDeniedProxyRequests({ values }: StartupInput): Generator<StartupRejection> {
  const root = 'experimental.denyProxyRequests.[]'
  for (const [path, namespace] of findSettingEntries(values, `${root}.namespaces.[]`))
    if (!isValidNamespaceName(convertScalarToText(namespace)))
      yield { path, message: invalidNamespaceMessage(convertScalarToText(namespace)) }
  for (const [rulePath, rule] of findSettingEntries(values, `${root}.rules.[]`)) {
    for (const key of ['operations', 'apiGroups', 'apiVersions']) {
      const items = read.list(rule, [key]).map(convertScalarToText)
      const path = [...rulePath, key]
      if (items.includes('*') && items.length > 1)
        yield { path, message: t`A wildcard must be the only entry: remove the others.` }
      const unknownVerb =
        key === 'operations' ? items.find((item) => item !== '*' && !verbs.includes(item)) : undefined
      if (unknownVerb !== undefined) yield { path, message: notAllowedValueMessage(unknownVerb, verbs) }
    }
    for (const [path, scope] of findSettingEntries(rule, 'scope', rulePath))
      if (!scopes.includes(convertScalarToText(scope)))
        yield { path, message: notAllowedValueMessage(convertScalarToText(scope), scopes) }
  }
}

const hasNameOrNamespace = (secret: Json): boolean =>
  readScalarAtDottedPath(secret, 'name') !== '' || readScalarAtDottedPath(secret, 'namespace') !== ''

/** Checks the Secrets to which the kubeconfig of the virtual cluster is exported. */
export function* checkExportedKubeConfig({ values, chartMinor }: StartupInput): Generator<StartupRejection> {
  if (chartMinor < 24) return
  const additionalSecretsPath = splitDottedPath('exportKubeConfig.additionalSecrets')
  const secrets = read.list(values, additionalSecretsPath)
  if (
    secrets.length > 0 &&
    hasNameOrNamespace(read.object(values, splitDottedPath('exportKubeConfig.secret')))
  )
    yield {
      path: additionalSecretsPath,
      message: t`exportKubeConfig.secret and additionalSecrets exclude each other: move it to this list.`,
    }
  for (const [index, secret] of secrets.entries())
    if (!hasNameOrNamespace(secret))
      yield { path: [...additionalSecretsPath, String(index)], message: missingSettingMessage('name') }
  const server = readScalarAtDottedPath(values, 'exportKubeConfig.server')
  if (chartMinor >= 29 && server !== '' && !(/^https?:\/\//.test(server) && isGoUrl(server, chartMinor)))
    yield {
      path: splitDottedPath('exportKubeConfig.server'),
      message: invalidFormatMessage(server, 'https://HOST:PORT'),
    }
}

const classKinds = ['runtimeClasses', 'ingressClasses', 'gatewayClasses', 'priorityClasses', 'storageClasses']
const operators = ['In', 'NotIn', 'Exists', 'DoesNotExist']

/** Checks the selectors for classes of the host cluster, even if their sync is off. */
export const checkClassSelectors = ({ values, chartMinor }: StartupInput): readonly StartupRejection[] =>
  classKinds
    .filter((kind) => chartMinor >= (kind === 'gatewayClasses' ? 35 : 26))
    .flatMap((kind) => [...checkSelector(values, ['sync', 'fromHost', kind, 'selector'])])

function* checkSelector(values: Json, selectorPath: Path): Generator<StartupRejection> {
  const labelsPath = [...selectorPath, 'matchLabels']
  for (const [key, value] of readTextEntries(values, labelsPath)) {
    const path = [...labelsPath, key]
    if (!parseLabelKey(key).ok) yield { path, message: describeInvalidLabel(key) }
    else if (!isLabelValue(value)) yield { path, message: describeInvalidLabel(value) }
  }
  const termsPath = [...selectorPath, 'matchExpressions']
  for (const [index, term] of read.list(values, termsPath).entries()) {
    const message = findTermFault(term)
    if (message !== null) yield { path: [...termsPath, String(index)], message }
  }
}

function findTermFault(term: Json): string | null {
  const [key, operator] = [readScalarAtDottedPath(term, 'key'), readScalarAtDottedPath(term, 'operator')]
  const values = read.list(term, ['values']).map(convertScalarToText)
  if (!operators.includes(operator)) return notAllowedValueMessage(operator, operators)
  if (!parseLabelKey(key).ok) return describeInvalidLabel(key)
  const needsValues = operator.endsWith('In')
  if (needsValues && values.length === 0) return missingSettingMessage('values')
  if (!needsValues && values.length > 0) return t`Remove the values: ${operator} does not use them.`
  const invalidValue = values.find((value) => !isLabelValue(value))
  return invalidValue === undefined ? null : describeInvalidLabel(invalidValue)
}

const describeInvalidLabel = (text: string): string =>
  t`"${text}" is not a valid label: use up to 63 letters, digits, hyphens, underscores and dots.`
