import { expect, test } from 'vitest'
import { matchesLabelSelector } from '../../core/cluster/topology/scheduling/selector.ts'
import type { JsonObject } from '../../core/text/json.ts'
import { compileLabelSelector } from './argo/selector.ts'
import { createMetadataTest } from './kustomize/label-selector.ts'
import { parseTracedFile } from './read-traced.ts'
import type { TracedMap } from './traced.ts'

function trace(value: object): TracedMap {
  const result = parseTracedFile(JSON.stringify(value), 'a.yaml')
  if (!result.ok) throw new Error(result.message)
  return result.documents[0] as TracedMap
}

const labels = { env: 'prod', blank: '' }
const expression = (key: string, operator: string, ...values: string[]) => ({
  matchExpressions: [{ key, operator, values }],
})

test.each<{ text: string; selector: JsonObject; matches: boolean }>([
  { text: 'env in (dev, prod)', selector: expression('env', 'In', 'dev', 'prod'), matches: true },
  { text: 'env notin (prod)', selector: expression('env', 'NotIn', 'prod'), matches: false },
  { text: 'missing notin (prod)', selector: expression('missing', 'NotIn', 'prod'), matches: true },
  { text: '!blank', selector: expression('blank', 'DoesNotExist'), matches: false },
  { text: 'constructor', selector: expression('constructor', 'Exists'), matches: false },
  { text: 'blank=', selector: { matchLabels: { blank: '' } }, matches: true },
  { text: 'missing=', selector: { matchLabels: { missing: '' } }, matches: false },
])('pods, Argo CD and Kustomize agree on the selector $text', ({ text, selector, matches }) => {
  expect({
    pods: matchesLabelSelector(selector, labels),
    argo: compileLabelSelector(trace(selector))(trace(labels)),
    kustomize: createMetadataTest(text, 'labels')(trace({ metadata: { labels } })),
  }).toEqual({ pods: matches, argo: matches, kustomize: matches })
})
