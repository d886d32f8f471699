import { expect, test } from 'vitest'
import type { JsonObject } from '../../text/json.ts'
import type { ChartTemplates } from './context.ts'
import { renderTemplatesCached } from './render-cache.ts'
import type { TemplatesInput } from './render.ts'
import { chart } from './templates/index.ts'

const chartOf = (kind: string): ChartTemplates => ({
  ...chart,
  templates: { 'a.yaml': ({ values }) => [{ apiVersion: 'v1', kind, metadata: values }] },
})

const usual: TemplatesInput = {
  chart: chartOf('Secret'),
  chartVersion: '0.36.1',
  kubeVersion: '1.33',
  release: { name: 'a', namespace: 'b', isUpgrade: false },
  values: { a: null, b: 1 },
}
const withValues = (values: JsonObject) => renderTemplatesCached({ ...usual, values })

test('equal values are rendered once', () => {
  expect(withValues({ a: null, b: 1 })).toBe(renderTemplatesCached(usual))
})

test.each<Partial<TemplatesInput>>([
  { chart: chartOf('Service') },
  { chartVersion: '0.36.0' },
  { kubeVersion: '1.34' },
  { release: { ...usual.release, isUpgrade: true } },
  { values: { a: Number.NaN, b: 1 } },
  { values: { b: 1, a: null } },
])('another input is rendered again: %j', (change) => {
  const before = renderTemplatesCached(usual)
  expect(renderTemplatesCached({ ...usual, ...change })).not.toBe(before)
})

test('earlier long values and old results are not kept', () => {
  const long = { a: 'x'.repeat(100_000) }
  const first = withValues(long)
  expect(withValues(long)).toBe(first)
  withValues({ ...long, b: 1 })
  expect(withValues(long)).not.toBe(first)
  const old = renderTemplatesCached(usual)
  for (let index = 0; index < 100; index++) withValues({ index })
  expect(renderTemplatesCached(usual)).not.toBe(old)
})
