import { t } from '../../../../i18n/index.ts'
import { quantityToNumber } from '../../../text/formats/quantity.ts'
import type { JsonObject, Path } from '../../../text/json.ts'
import { isPathPrefix, read, splitDottedPath } from '../../../text/values/tree.ts'
import { isInReleaseNamespace, normaliseQuotaKey } from '../../topology/resources/quota-usage.ts'
import { listObjectsOfManifests } from '../../topology/workloads.ts'
import { listUserChangedPaths } from '../changed-settings.ts'
import { type ChangeEffect, createEffect } from '../effect.ts'
import type { EffectId } from '../effect-kinds.ts'
import { findReleaseObjects, type RenderedRelease } from '../rendered-release.ts'
import { hasPrivateNodes } from '../../topology/paths.ts'

// Helm creates a quota before it restarts the control plane. If the workloads already use that quota up, the
// old pod stops and no new one is created. Measured with Kubernetes 1.34: 20 pods allowed, 25 running.

const restartIds: ReadonlySet<EffectId> = new Set(['api-away', 'rolling', 'workload-replaced'])
const timedOutageIds: ReadonlySet<EffectId> = new Set(['api-away', 'etcd-away'])

/** Matches the normalised keys that a new pod counts against. */
const podKeyPattern = /^(?:count\/pods|(?:requests|limits)\.(?:cpu|memory|ephemeral-storage))$/

/** The control plane has requests and no deadline. */
const excludingScopes: ReadonlySet<unknown> = new Set(['BestEffort', 'Terminating'])

const causePaths = [
  'policies.resourceQuota.enabled',
  'policies.resourceQuota.quota',
  'policies.limitRange.enabled',
  'experimental.deploy.host',
].map(splitDottedPath)

/** Adds a warning about amounts whose use is not known, and takes the duration out of the other effects. */
export function addNewQuotaEffects(
  from: RenderedRelease,
  to: RenderedRelease,
  restartEffects: readonly ChangeEffect[],
): readonly ChangeEffect[] {
  const hasWorkloadsOnHost = !hasPrivateNodes(to.effectiveValues)
  if (!hasWorkloadsOnHost || !restartEffects.some(({ name }) => restartIds.has(name))) return restartEffects
  const namespace = read.scalarAsString(findReleaseObjects(to).controlPlane?.object, [
    'metadata',
    'namespace',
  ])
  const oldQuotas = listQuotas(from, namespace)
  const details = [...listQuotas(to, namespace)].flatMap(([name, hard]) => {
    // `addHostLimitEffects` judges the amounts whose use was read.
    const used = to.host?.quotas?.find((quota) => quota.namespace === namespace && quota.name === name)?.used
    const amounts = Object.keys(hard)
      .filter((key) => podKeyPattern.test(normaliseQuotaKey(key)) && used?.[key] === undefined)
      .filter((key) => readLimit(hard, key) < readLimit(oldQuotas.get(name), key))
      .map((key) => `${key} ${read.scalarAsString(hard, [key])}`)
    return amounts.length > 0 ? t`The quota ${name} allows ${amounts.join(', ')}.` : []
  })
  if (details.length === 0) return restartEffects
  const summary = t`The API is unavailable until the quota admits the new pods and they have started.`
  const causePath = findCausePath(from, to)
  return [
    createEffect('quota-may-block-restart', causePath ? [causePath] : [], { detail: details.join(' ') }),
    ...restartEffects.map((effect) => (timedOutageIds.has(effect.name) ? { ...effect, summary } : effect)),
  ]
}

/** An effect on a whole section would hide the rows of its other changed settings. */
function findCausePath(from: RenderedRelease, to: RenderedRelease): Path | undefined {
  const changedPaths = listUserChangedPaths(from, to)
  return causePaths.flatMap((section) => changedPaths.filter((path) => isPathPrefix(section, path)))[0]
}

const readLimit = (hard: JsonObject | undefined, key: string): number =>
  quantityToNumber(hard?.[key] ?? null) ?? Infinity

/** Returns the amounts of each rendered quota that may count the control plane, by its name. */
function listQuotas({ manifests }: RenderedRelease, namespace: string): ReadonlyMap<string, JsonObject> {
  const quotas = listObjectsOfManifests(manifests)
    .filter((object) => object['kind'] === 'ResourceQuota' && isInReleaseNamespace(object, namespace))
    .filter((quota) => !listScopes(quota).some((scope) => excludingScopes.has(scope)))
  return new Map(
    quotas.map((quota) => [
      read.scalarAsString(quota, ['metadata', 'name']),
      read.object(quota, ['spec', 'hard']),
    ]),
  )
}

function listScopes(quota: JsonObject): readonly unknown[] {
  const terms = read.objectList(quota, ['spec', 'scopeSelector', 'matchExpressions'])
  return [...read.list(quota, ['spec', 'scopes']), ...terms.map((term) => term['scopeName'])]
}
