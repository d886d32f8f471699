import { type Json, type JsonObject, type Path, isObject } from '../../../text/json.ts'
import { getAtPath, read, setAtPath } from '../../../text/values/tree.ts'
import { matchesLabelSelector } from '../scheduling/selector.ts'
import type { Labels } from '../workloads.ts'
import { trialLabelKey } from './names.ts'

// Makes the objects of the trial harmless: created by mistake, they start, bind and match nothing.

export const omitKeys = (object: JsonObject, keys: readonly string[]): JsonObject =>
  Object.fromEntries(Object.entries(object).filter(([key]) => !keys.includes(key)))

export const getPodTemplatePath = (kind: string): Path =>
  kind === 'CronJob' ? ['spec', 'jobTemplate', 'spec', 'template'] : ['spec', 'template']

export function gatePodSpec(podSpec: JsonObject): JsonObject {
  // The claim of an ephemeral volume is created even for a gated pod.
  const claimPath = ['ephemeral', 'volumeClaimTemplate']
  const volumes = read.objectList(podSpec, ['volumes']).map((volume) => {
    const claim = getAtPath(volume, claimPath)
    return isObject(claim) ? setAtPath(volume, claimPath, preventBinding(claim)) : volume
  })
  // The API server rejects a gate beside `nodeName`.
  return { ...omitKeys(podSpec, ['nodeName']), volumes, schedulingGates: [{ name: trialLabelKey }] }
}

export function preventBinding(claim: JsonObject): JsonObject {
  // No volume has this label, and provisioners create none for a claim with a selector.
  const selector = { matchLabels: { [trialLabelKey]: 'never' } }
  const spec = omitKeys(read.object(claim, ['spec']), ['volumeName', 'dataSource', 'dataSourceRef'])
  return { metadata: read.object(claim, ['metadata']), spec: { ...spec, selector } }
}

export const removeLimits = (quotaOrRange: JsonObject): JsonObject => ({
  ...omitKeys(quotaOrRange, ['status']),
  spec: quotaOrRange['kind'] === 'LimitRange' ? { limits: [] } : {},
})

export interface TrialIdentity {
  readonly release: string
  /** All selectors of the real release. */
  readonly selectors: readonly JsonObject[]
}

export function buildTrialMetadata(object: JsonObject, { release, selectors }: TrialIdentity): JsonObject {
  const annotations = omitKeys(read.object(object, ['metadata', 'annotations']), ['vClusterConfigHash'])
  const labels = avoidSelectors(read.object(object, ['metadata', 'labels']), selectors)
  return {
    labels: { ...labels, [trialLabelKey]: release },
    ...(Object.keys(annotations).length > 0 && { annotations }),
  }
}

/** The template keeps its service account and classes, which the API server looks up only for pods. */
export function buildInertWorkload(object: JsonObject, name: string, identity: TrialIdentity): JsonObject {
  const kind = read.string(object, ['kind'])
  const template = read.object(object, getPodTemplatePath(kind))
  const nameLabelKey = `${trialLabelKey}-workload`
  const gated = setAtPath(object, getPodTemplatePath(kind), {
    metadata: setAtPath(buildTrialMetadata(template, identity), ['labels', nameLabelKey], name),
    spec: gatePodSpec(read.object(template, ['spec'])),
  })
  const spec = omitKeys(read.object(gated, ['spec']), ['selector', 'manualSelector'])
  if (kind.endsWith('Job')) return { ...object, spec: { ...spec, suspend: true } }
  // A StatefulSet copies these labels to its claims, so the clean-up finds those too.
  const selector = { matchLabels: { [trialLabelKey]: identity.release, [nameLabelKey]: name } }
  const volumeClaimTemplates = read.objectList(spec, ['volumeClaimTemplates']).map((claim) =>
    preventBinding({
      ...claim,
      metadata: {
        name: read.scalarAsString(claim, ['metadata', 'name']),
        ...buildTrialMetadata(claim, identity),
      },
    }),
  )
  return {
    ...object,
    spec: { ...spec, selector, ...(volumeClaimTemplates.length > 0 && { volumeClaimTemplates }) },
  }
}

export function listSelectors(value: Json): readonly JsonObject[] {
  if (Array.isArray(value)) return value.flatMap(listSelectors)
  if (!isObject(value)) return []
  if ('matchLabels' in value || 'matchExpressions' in value) return [value]
  if (value['kind'] === 'Service') return [{ matchLabels: read.object(value, ['spec', 'selector']) }]
  return Object.values(value).flatMap(listSelectors)
}

/** The vCluster CLI and our own commands select by these labels. */
const identityLabelKeys = new Set(['app', 'release', 'k8s-app'])

/** Keeps as many labels as possible, because a policy may require them. */
function avoidSelectors(originalLabels: JsonObject, selectors: readonly JsonObject[]): Labels {
  let entries = Object.keys(originalLabels)
    // Such a label would add the rules of a ClusterRole to other roles.
    .filter((key) => !key.includes('aggregate-to'))
    .map(
      (key) =>
        [
          key,
          identityLabelKeys.has(key) ? 'wizard.trial' : read.scalarAsString(originalLabels, [key]),
        ] as const,
    )
  for (const selector of selectors) {
    if (!matchesLabelSelector(selector, Object.fromEntries(entries))) continue
    const selectedKeys = new Set([
      ...Object.keys(read.object(selector, ['matchLabels'])),
      ...read.objectList(selector, ['matchExpressions']).map(({ key }) => key),
    ])
    entries = entries.filter(([key]) => !selectedKeys.has(key))
  }
  return Object.fromEntries(entries)
}
