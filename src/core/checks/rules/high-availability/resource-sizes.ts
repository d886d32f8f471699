import { t } from '../../../../i18n/index.ts'
import { valuePaths } from '../../../cluster/topology/paths.ts'
import {
  type ContainerWithResources,
  listContainersWithResources,
  readResourceAmount,
  containerResourceNames,
} from '../../../cluster/topology/resources/resources.ts'
import { recommendedMemoryRequest } from '../../../chart/facts/control-plane-memory.ts'
import type { Edit } from '../../../config.ts'
import { bytesPerGibibyte, bytesPerMebibyte, quantityToNumber } from '../../../text/formats/quantity.ts'
import type { Path } from '../../../text/json.ts'
import { read, getAtPath } from '../../../text/values/tree.ts'
import { starvesControlPlane, recommendedLimits } from '../isolation/limit-checks.ts'
import type { Fix, RawFinding, RuleContext } from '../../engine/rule.ts'
import { editValue, editList, fix } from '../../engine/fixes.ts'
import { formatComponentName, joinNamesWithAnd, toShortText } from '../../engine/wording.ts'

// These functions check whether the CPU and memory requests and limits of the control plane and etcd have
// sensible sizes. Each exported function is the check of one rule in `resources.ts`.

const memoryLimitPath = [...valuePaths.controlPlaneStatefulSet, 'resources', 'limits', 'memory']
const envPath = [...valuePaths.controlPlaneStatefulSet, 'env']

/**
 * The limits that the vendor recommends for production, in cores and bytes. They are higher than our own
 * `recommendedLimits`, which only leave room for the usual load.
 */
const vendorProductionLimits = { cpu: 4, memory: 8 * bytesPerGibibyte }
/** Users have reported restarts only with this CPU limit or less. */
const maxCoresWithRestarts = 0.5
/** From this memory limit on, the control plane should have a GOMEMLIMIT. */
const largeMemoryLimitBytes = 8 * bytesPerGibibyte
/** The suggested GOMEMLIMIT is this share of the memory limit. */
const goShareOfMemoryLimit = 0.75

export function checkRequestsBelowDefault(context: RuleContext): readonly RawFinding[] {
  const controlPlane = findControlPlaneContainer(context)
  if (!controlPlane) return []
  const findings: RawFinding[] = []
  for (const resource of ['memory', 'ephemeral-storage']) {
    const { path, rawValue, amount } = readResourceAmount(context, controlPlane, 'requests', resource)
    const defaultRequest = getAtPath(context.catalog.defaults, path)
    const defaultAmount = quantityToNumber(defaultRequest) ?? 0
    if (amount === null || amount >= defaultAmount) continue
    const message = t`The control plane requests ${toShortText(rawValue)} of ${resource} instead of ${toShortText(defaultRequest)}.`
    findings.push({ paths: [path], message, fix: fix.toConfirm(t`Use the default`, editValue.unset(path)) })
  }
  return findings
}

export function checkLowControlPlaneLimits(context: RuleContext): readonly RawFinding[] {
  const controlPlane = findControlPlaneContainer(context)
  if (!controlPlane) return []
  const findings: RawFinding[] = []
  for (const [resource, recommendedLimit] of Object.entries(recommendedLimits['control plane'] ?? {})) {
    const { path, rawValue, amount } = readResourceAmount(context, controlPlane, 'limits', resource)
    // Kubernetes treats 0 as no limit.
    const hasLimit = amount !== null && amount > 0
    if (!hasLimit || !starvesControlPlane(resource, amount)) continue
    const finding = {
      paths: [path],
      message: describeLowLimit(resource, toShortText(rawValue)),
      fix: buildRecommendedLimitFix(path, recommendedLimit),
    }
    const isRestartUnlikely = resource === 'cpu' && amount > maxCoresWithRestarts
    findings.push(isRestartUnlikely ? { ...finding, severity: 'info' } : finding)
  }
  return findings
}

function describeLowLimit(resource: string, limitText: string): string {
  if (resource === 'cpu') {
    return t`A CPU limit of ${limitText} throttles the API server, so the control plane starts slowly and may restart under load.`
  }
  return t`With a memory limit of ${limitText}, the control plane may be killed: it uses about 560 MiB when idle.`
}

function buildRecommendedLimitFix(limitPath: Path, recommendedLimit: string): Fix {
  return fix.toConfirm(t`Raise the limit to ${recommendedLimit}`, editValue.set(limitPath, recommendedLimit))
}

/** Reports a large memory limit of the control plane without the environment variable GOMEMLIMIT. */
export function checkGoMemoryLimit(context: RuleContext): readonly RawFinding[] {
  const memoryLimit = getAtPath(context.values, memoryLimitPath)
  const limitBytes = quantityToNumber(memoryLimit)
  if (limitBytes === null || limitBytes < largeMemoryLimitBytes) return []
  const variableNames = read.list(context.values, envPath).map((variable) => read.string(variable, ['name']))
  if (variableNames.includes('GOMEMLIMIT')) return []

  const goLimit = `${Math.floor((goShareOfMemoryLimit * limitBytes) / bytesPerMebibyte)}MiB`
  const addVariableEdit = editList.append(context, envPath, { name: 'GOMEMLIMIT', value: goLimit })
  return [
    {
      paths: [memoryLimitPath, envPath],
      message: t`The memory limit is ${toShortText(memoryLimit)}, but GOMEMLIMIT is not set.`,
      fix: fix.safe(t`Set GOMEMLIMIT to ${goLimit}`, addVariableEdit),
    },
  ]
}

/** Reports a control plane that keeps the chart's default memory request, which is less than it uses. */
export function checkDefaultMemoryRequest(context: RuleContext): readonly RawFinding[] {
  const controlPlane = findControlPlaneContainer(context)
  const isSmallDevCluster =
    context.cluster.intent === 'development' && context.topology.controlPlaneReplicas < 2
  if (!controlPlane || isSmallDevCluster) return []
  const request = readResourceAmount(context, controlPlane, 'requests', 'memory')
  const defaultRequestBytes = quantityToNumber(getAtPath(context.catalog.defaults, request.path))
  if (request.amount === null || request.amount !== defaultRequestBytes) return []

  const finding = {
    paths: [request.path],
    message: t`The control plane uses more memory than the ${toShortText(request.rawValue)} that it requests.`,
  }
  const recommendedRequestBytes = quantityToNumber(recommendedMemoryRequest) ?? 0
  const limitBytes = readResourceAmount(context, controlPlane, 'limits', 'memory').amount
  const wouldExceedLimit = limitBytes !== null && limitBytes < recommendedRequestBytes
  if (wouldExceedLimit) return [finding]
  const raiseRequestFix = fix.safe(
    t`Request ${recommendedMemoryRequest}`,
    editValue.set(request.path, recommendedMemoryRequest),
  )
  return [{ ...finding, fix: raiseRequestFix }]
}

export function checkMissingRequests(context: RuleContext): readonly RawFinding[] {
  const findings: RawFinding[] = []
  for (const container of listControlPlaneAndEtcd(context)) {
    for (const resource of ['cpu', 'memory']) {
      const { path, rawValue } = readResourceAmount(context, container, 'requests', resource)
      if (rawValue !== undefined) continue
      const isEtcd = container.componentName === 'etcd'
      findings.push({
        paths: [path],
        message: isEtcd
          ? t`etcd has no ${resource} request.`
          : t`The control plane has no ${resource} request.`,
        fix: fix.safe(t`Use the default ${resource} request`, buildRestoreDefaultEdit(context, path)),
      })
    }
  }
  return findings
}

/** Builds the edit that restores a chart default which the user has removed with null. */
function buildRestoreDefaultEdit({ overrides, catalog }: RuleContext, path: Path): Edit {
  const isSettingItselfNull = getAtPath(overrides, path) === null
  if (isSettingItselfNull) return editValue.unset(path)
  // The null is on a parent, such as `requests: null`, so the default must be written out.
  return editValue.set(path, getAtPath(catalog.defaults, path) ?? '')
}

export function checkMissingMemoryLimits(context: RuleContext): readonly RawFinding[] {
  if (context.cluster.intent === 'development') return []
  return listControlPlaneAndEtcd(context).flatMap((container) => checkMissingMemoryLimit(context, container))
}

function checkMissingMemoryLimit(
  context: RuleContext,
  container: ContainerWithResources,
): readonly RawFinding[] {
  const { path, rawValue } = readResourceAmount(context, container, 'limits', 'memory')
  if (rawValue !== undefined) return []
  const isEtcd = container.componentName === 'etcd'
  const message = isEtcd
    ? t`etcd may use all the memory of its node.`
    : t`The control plane may use all the memory of its node.`

  const suggestedLimit = isEtcd ? '2Gi' : '4Gi'
  const requestBytes = readResourceAmount(context, container, 'requests', 'memory').amount ?? 0
  const wouldRequestExceedLimit = requestBytes > (quantityToNumber(suggestedLimit) ?? 0)
  if (wouldRequestExceedLimit) return [{ paths: [path], message }]
  const setLimitFix = fix.toConfirm(
    t`Set the limit to ${suggestedLimit}`,
    editValue.set(path, suggestedLimit),
  )
  return [{ paths: [path], message, fix: setLimitFix }]
}

/** Reports limits of the control plane that are below the vendor's recommendation for production. */
export function checkProductionLimits(context: RuleContext): readonly RawFinding[] {
  const controlPlane = findControlPlaneContainer(context)
  if (context.cluster.intent === 'development' || !controlPlane) return []
  const lowLimits: { path: Path; text: string }[] = []
  for (const [resource, productionAmount] of Object.entries(vendorProductionLimits)) {
    const { path, rawValue, amount } = readResourceAmount(context, controlPlane, 'limits', resource)
    const isLow = amount !== null && amount < productionAmount
    if (isLow) lowLimits.push({ path, text: `${toShortText(rawValue)} ${resource}` })
  }
  if (lowLimits.length === 0) return []
  const limitsText = joinNamesWithAnd(lowLimits.map(({ text }) => text))
  const message = t`A limit of ${limitsText} is below the recommendation for production: 4 CPU and 8Gi.`
  return [{ paths: lowLimits.map(({ path }) => path), message }]
}

export function checkRequestsAboveLimits(context: RuleContext): readonly RawFinding[] {
  return listContainersWithResources(context).flatMap((container) =>
    containerResourceNames.flatMap((resource) => checkRequestAboveLimit(context, container, resource)),
  )
}

function checkRequestAboveLimit(
  context: RuleContext,
  container: ContainerWithResources,
  resource: string,
): readonly RawFinding[] {
  const request = readResourceAmount(context, container, 'requests', resource)
  const limit = readResourceAmount(context, container, 'limits', resource)
  if (request.amount === null || limit.amount === null || request.amount <= limit.amount) return []
  const requestText = toShortText(request.rawValue)
  const finding = {
    paths: [limit.path, request.path],
    message: t`The ${resource} request of ${formatComponentName(container)} (${requestText}) is above its limit (${toShortText(limit.rawValue)}).`,
  }

  // The usual fix raises the limit to the request. If such a limit would still starve the control plane, the
  // fix uses the recommended limit instead.
  const wouldNewLimitStarve =
    container.componentName === 'control plane' && starvesControlPlane(resource, request.amount)
  const recommendedLimit = recommendedLimits[container.componentName]?.[resource]
  if (wouldNewLimitStarve && recommendedLimit !== undefined) {
    return [{ ...finding, fix: buildRecommendedLimitFix(limit.path, recommendedLimit) }]
  }
  // The request may be only a chart default so far, so the fix writes out the request as well as the limit.
  const edits = [request.path, limit.path].map((path) => editValue.set(path, request.rawValue ?? ''))
  return [{ ...finding, fix: fix.safe(t`Raise the limit to ${requestText}`, ...edits) }]
}

function findControlPlaneContainer(context: RuleContext): ContainerWithResources | undefined {
  return listContainersWithResources(context).find(({ componentName }) => componentName === 'control plane')
}

function listControlPlaneAndEtcd(context: RuleContext): readonly ContainerWithResources[] {
  return listContainersWithResources(context).filter(
    ({ componentName }) => componentName === 'control plane' || componentName === 'etcd',
  )
}
