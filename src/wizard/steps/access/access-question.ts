import { type Edit, type FormView, findChartSetting, type JsonObject } from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { buildSetOrUnsetEdit } from '../../form/conditions.ts'
import type { AnswerOption, FormState, QuestionEntry, DescribedView } from '../../form/step.ts'
import { buildAddressChangeEdits, readAddressText, readApiAddress } from './address-settings.ts'
import { type Address, isIp } from './address.ts'
import { listLoadBalancerSchemeRemovals } from './load-balancer.ts'
import {
  type AccessMethod,
  accessMethods,
  apiServiceTypePath,
  findAccessMethod,
  isAccessMethodEnabled,
} from './methods.ts'

// The question "API access", which asks how clients outside the host cluster reach the API. Each answer is
// the ID of an access method, such as a load balancer or an Ingress.

/** The answer for no access method: the API is reachable only within the host cluster. */
export const internalOnlyAccessAnswer = 'host'

export const accessQuestion: QuestionEntry = {
  questionId: 'api-access',
  paths: [apiServiceTypePath, 'controlPlane.tlsRoute.enabled', 'controlPlane.ingress.enabled'],
  title: 'API access',
  help: 'How clients reach the API server.',
  answers: listAccessAnswers,
  read: ({ view }) => findAccessMethod(view.effectiveValues)?.id ?? internalOnlyAccessAnswer,
  applyAnswer: ({ view }, answer) => buildAccessMethodEdits(view, answer),
}

/**
 * Returns the edits that switch to an access method and keep the address. An ID that no method has, such as
 * `internalOnlyAccessAnswer`, turns all of them off.
 */
export function buildAccessMethodEdits(
  { effectiveValues }: Pick<FormView, 'effectiveValues'>,
  methodId: string,
): readonly Edit[] {
  const oldMethod = findAccessMethod(effectiveValues)
  const newMethod = accessMethods.find(({ id }) => id === methodId)
  // A values file can enable several methods at once, so all others are turned off.
  const methodsToDisable = accessMethods.filter(
    (method) => method !== newMethod && isAccessMethodEnabled(method, effectiveValues),
  )
  if (newMethod === oldMethod && methodsToDisable.length === 0) return []

  const edits = buildDisableEdits(methodsToDisable, effectiveValues)
  if (newMethod) edits.push(buildSetOrUnsetEdit(newMethod.enabledBy.path, newMethod.enabledBy.value))
  const oldAddress = readApiAddress(effectiveValues, oldMethod)
  const newAddress = newMethod ? chooseAddress(newMethod, oldAddress, effectiveValues) : null
  return [
    ...edits,
    ...buildAddressChangeEdits({ values: effectiveValues, method: newMethod, oldAddress, newAddress }),
  ]
}

/** Describes the access for the list of steps: its address if that is known, and otherwise its method. */
export function describeAccess({ effectiveValues, valuesToFill = [] }: DescribedView): string {
  const method = findAccessMethod(effectiveValues)
  if (!method) return t`Internal only`
  const methodPaths = listDetailPaths(method)
  const missingCount = valuesToFill.filter(({ path }) => methodPaths.includes(path.join('.'))).length
  if (missingCount > 0) return t`${method.title()}, ${missingCount} to fill in`
  return readAddressText(effectiveValues) || method.title()
}

function listAccessAnswers({ catalog }: FormState): readonly AnswerOption[] {
  const isInChart = ({ enabledBy }: AccessMethod): boolean =>
    findChartSetting(catalog, enabledBy.path.split('.')) !== null
  const methodAnswers = accessMethods
    .filter(isInChart)
    .map(({ id, title }) => ({ value: id, title: title() }))
  return [{ value: internalOnlyAccessAnswer, title: t`Internal only` }, ...methodAnswers]
}

/** Lists the dotted paths of a method's settings, apart from the one that enables it. */
function listDetailPaths(method: AccessMethod): readonly string[] {
  const relatedPaths = method.relatedPaths ?? []
  return method.hostnamePath === undefined ? relatedPaths : [method.hostnamePath, ...relatedPaths]
}

/** Returns the edits that remove all settings of the methods. */
function buildDisableEdits(methods: readonly AccessMethod[], values: JsonObject): Edit[] {
  const paths = methods.flatMap((method) => [method.enabledBy.path, ...listDetailPaths(method)])
  const edits = paths.map((path) => buildSetOrUnsetEdit(path, undefined))
  const hasLoadBalancer = methods.some(({ id }) => id === 'load-balancer')
  if (hasLoadBalancer) edits.push(...listLoadBalancerSchemeRemovals(values))
  return edits
}

/**
 * Chooses the address after a switch of method, without a port. If the new method was already enabled beside
 * the old one, it keeps its own address. Otherwise it takes over the old address.
 */
function chooseAddress(
  newMethod: AccessMethod,
  oldAddress: Address | null,
  values: JsonObject,
): Address | null {
  const addressOfNewMethod = isAccessMethodEnabled(newMethod, values)
    ? readApiAddress(values, newMethod)
    : null
  const host = (addressOfNewMethod ?? oldAddress)?.host
  if (!host) return null
  // An Ingress or Gateway needs a DNS name, so it cannot keep an IP address.
  const requiresDnsName = newMethod.hostnamePath !== undefined
  return requiresDnsName && isIp(host) ? null : { host, port: null }
}
