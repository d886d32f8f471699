import { t } from '../../../../i18n/index.ts'
import {
  isPolicyRendered,
  policyEnabledPaths,
  containerResourceNames,
} from '../../../cluster/topology/resources/resources.ts'
import { quantityToNumber } from '../../../text/formats/quantity.ts'
import type { Json, JsonObject, Path } from '../../../text/json.ts'
import { getAtPath, splitDottedPath, read } from '../../../text/values/tree.ts'
import { readQuotaInUserFile } from './quota-overhead.ts'
import type { Fix, RawFinding, RuleContext } from '../../engine/rule.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import { toShortText } from '../../engine/wording.ts'

// These functions find keys of the chart's ResourceQuota that have no effect, because nothing counts against
// them or because another key runs out first. The rules that call them are in `quota-keys.ts`.

/**
 * Two keys that limit the same thing, such as `pods` and `count/pods`. The chart defaults use the long one.
 */
interface EquivalentKeys {
  readonly shortKey: string
  readonly longKey: string
}

const quotaPath = splitDottedPath('policies.resourceQuota.quota')
const customResourceSyncPath = splitDottedPath('sync.toHost.customResources')
const countPrefix = 'count/'

/**
 * Objects of these built-in kinds stay in the virtual cluster, so the quota in the host cluster never sees
 * them.
 */
const neverSyncedResources = new Set([
  ...listWithAndWithoutGroup('apps', [
    'deployments',
    'statefulsets',
    'daemonsets',
    'replicasets',
    'controllerrevisions',
  ]),
  ...listWithAndWithoutGroup('batch', ['jobs', 'cronjobs']),
  ...listWithAndWithoutGroup('autoscaling', ['horizontalpodautoscalers']),
  ...listWithAndWithoutGroup('rbac.authorization.k8s.io', ['roles', 'rolebindings']),
  'leases.coordination.k8s.io',
  'replicationcontrollers',
  'podtemplates',
  'namespaces',
])

/**
 * Matches the keys of a storage or device class, such as `gp3.storageclass.storage.k8s.io/requests.storage`.
 */
const classKeyPattern = /\.(?:storageclass\.storage|deviceclass\.resource)\.k8s\.io\//
const limitsPrefixPattern = /^limits\./

const equivalentKeys: readonly EquivalentKeys[] = [
  ...['pods', 'services', 'secrets', 'configmaps', 'persistentvolumeclaims'].map((shortKey) => ({
    shortKey,
    longKey: `count/${shortKey}`,
  })),
  ...['cpu', 'memory', 'ephemeral-storage'].map((shortKey) => ({
    shortKey,
    longKey: `requests.${shortKey}`,
  })),
]

/**
 * Reports the keys that nothing ever counts against: devices without `requests.`, and kinds that are not
 * synced.
 */
export function checkUncountedQuotaKeys(context: RuleContext): readonly RawFinding[] {
  const quota = readEnabledQuota(context)
  const findings: RawFinding[] = []
  for (const [key, quantity] of Object.entries(quota)) {
    if (quantity === null) continue
    if (isUncountedDeviceKey(key)) findings.push(reportUncountedDevice(quota, key))
    else if (countsUnsyncedKind(context, key)) findings.push(reportUnsyncedKind(key))
  }
  return findings
}

/** Checks whether a key names a device, such as `nvidia.com/gpu`, without the prefix `requests.`. */
function isUncountedDeviceKey(key: string): boolean {
  const isDeviceKey = key.includes('/') && !key.startsWith(countPrefix) && !classKeyPattern.test(key)
  return isDeviceKey && !key.startsWith('requests.')
}

function reportUncountedDevice(quota: JsonObject, key: string): RawFinding {
  const countedKey = `requests.${key.replace(limitsPrefixPattern, '')}`
  return {
    paths: [toQuotaKeyPath(key)],
    message: t`Kubernetes never counts ${key}, only ${countedKey}.`,
    fix:
      countedKey in quota
        ? buildRemoveKeyFix(key)
        : buildRenameKeyFix(quota, { oldKey: key, newKey: countedKey }),
  }
}

/** Checks whether a key such as `count/jobs.batch` counts objects that never reach the host cluster. */
function countsUnsyncedKind({ values }: RuleContext, key: string): boolean {
  const hasCountPrefix = key.startsWith(countPrefix)
  // Of the kinds that are never synced, only `replicationcontrollers` also has a key without the prefix.
  if (!hasCountPrefix && key !== 'replicationcontrollers') return false
  const resource = hasCountPrefix ? key.slice(countPrefix.length) : key
  if (!neverSyncedResources.has(resource)) return false
  const isSyncedAsCustomResource = read.isTrue(values, [...customResourceSyncPath, resource, 'enabled'])
  return !isSyncedAsCustomResource
}

function reportUnsyncedKind(key: string): RawFinding {
  const message = t`${key} limits nothing in the virtual cluster, because this kind is never synced. Limit count/pods instead.`
  return { paths: [toQuotaKeyPath(key)], message, fix: buildRemoveKeyFix(key) }
}

/** Reports a key such as `pods: 200` that has no effect, because `count/pods` still has its lower default. */
export function checkEquivalentQuotaKeys(context: RuleContext): readonly RawFinding[] {
  const quota = readEnabledQuota(context)
  const ineffectivePairs = equivalentKeys.filter(
    ({ shortKey, longKey }) =>
      exceedsCap(quota[shortKey], quota[longKey]) && hasDefaultQuantity(context, longKey),
  )
  return ineffectivePairs.map((keys) => reportLowerEquivalentKey(context, keys))
}

function reportLowerEquivalentKey(context: RuleContext, { shortKey, longKey }: EquivalentKeys): RawFinding {
  const quota = readEnabledQuota(context)
  const higherText = toShortText(quota[shortKey])
  const lowerText = toShortText(quota[longKey])
  const pathsAndFix = {
    paths: [toQuotaKeyPath(shortKey), toQuotaKeyPath(longKey)],
    fix: buildRenameKeyFix(quota, { oldKey: shortKey, newKey: longKey }),
  }
  // A user who has repeated the default in the file does not think of it as a default.
  const isDefaultRepeated = longKey in readQuotaInUserFile(context)
  if (isDefaultRepeated) {
    const message = t`${shortKey} is ${higherText}, but ${longKey}: ${lowerText} limits the same thing.`
    return { ...pathsAndFix, title: t`The lower of two quotas applies`, message }
  }
  const message = t`You set ${shortKey} to ${higherText}, but the default ${longKey}: ${lowerText} still applies.`
  return { ...pathsAndFix, message }
}

/** Reports a key such as `requests.cpu: 96` that pods can never use up, because `limits.cpu` is lower. */
export function checkRequestQuotasAboveLimits(context: RuleContext): readonly RawFinding[] {
  const quota = readEnabledQuota(context)
  const findings: RawFinding[] = []
  for (const resource of containerResourceNames) {
    const limitKey = `limits.${resource}`
    // `cpu` means the same as `requests.cpu`. The lower of the two applies, so both must be too high.
    const requestKeys = [`requests.${resource}`, resource].filter(
      (key) => quota[key] !== undefined && quota[key] !== null,
    )
    const areAllAboveLimit = requestKeys.every((key) => exceedsCap(quota[key], quota[limitKey]))
    const changedRequestKey = requestKeys.find((key) => !hasDefaultQuantity(context, key))
    if (areAllAboveLimit && changedRequestKey !== undefined) {
      findings.push(reportCappedRequests(context, changedRequestKey, limitKey))
    }
  }
  return findings
}

function reportCappedRequests(context: RuleContext, requestKey: string, limitKey: string): RawFinding {
  const quota = readEnabledQuota(context)
  const requestText = toShortText(quota[requestKey])
  const limitText = toShortText(quota[limitKey])
  const raiseLimitEdit = editValue.set(toQuotaKeyPath(limitKey), quota[requestKey] ?? null)
  const pathsAndFix = {
    paths: [toQuotaKeyPath(requestKey), toQuotaKeyPath(limitKey)],
    fix: fix.toConfirm(t`Set ${limitKey} to ${requestText}`, raiseLimitEdit),
  }
  if (hasDefaultQuantity(context, limitKey)) {
    const message = t`You set ${requestKey} to ${requestText}, but the default ${limitKey}: ${limitText} still applies.`
    return { ...pathsAndFix, message }
  }
  // The user chose both quantities, so the lower one may be intended.
  const message = t`${requestKey} is ${requestText}, but ${limitKey}: ${limitText} is used up first.`
  return { ...pathsAndFix, severity: 'info', message }
}

/** Returns the quantities of the quota by key, or an empty object if the chart does not create the quota. */
export function readEnabledQuota(context: RuleContext): JsonObject {
  return isPolicyRendered(context, policyEnabledPaths.resourceQuota)
    ? read.object(context.values, quotaPath)
    : {}
}

function hasDefaultQuantity(context: RuleContext, key: string): boolean {
  return readEnabledQuota(context)[key] === getAtPath(context.catalog.defaults, toQuotaKeyPath(key))
}

/**
 * Checks whether a quantity exceeds a cap. A missing or invalid quantity counts as 0, and nothing exceeds a
 * missing or invalid cap.
 */
function exceedsCap(quantity: Json | undefined, cap: Json | undefined): boolean {
  const capAmount = quantityToNumber(cap)
  if (capAmount === null) return false
  return (quantityToNumber(quantity) ?? 0) > capAmount
}

function buildRenameKeyFix(quota: JsonObject, { oldKey, newKey }: { oldKey: string; newKey: string }): Fix {
  return fix.toConfirm(
    t`Use ${newKey}`,
    editValue.unset(toQuotaKeyPath(oldKey)),
    editValue.set(toQuotaKeyPath(newKey), quota[oldKey] ?? null),
  )
}

function buildRemoveKeyFix(key: string): Fix {
  return fix.toConfirm(t`Remove it`, editValue.unset(toQuotaKeyPath(key)))
}

function toQuotaKeyPath(key: string): Path {
  return [...quotaPath, key]
}

/** For `batch` and `jobs`, returns `jobs` and `jobs.batch`. */
function listWithAndWithoutGroup(apiGroup: string, resources: readonly string[]): readonly string[] {
  return resources.flatMap((resource) => [resource, `${resource}.${apiGroup}`])
}
