import { describe, expect, test } from 'vitest'
import type { JsonObject } from '../core/text/json.ts'
import { madeFiles } from '../core/exchange/installers/shared/made-files.fixture.ts'
import { targetInput, targets } from '../core/exchange/installers/shared/target-input.fixture.ts'
import { computeEffectiveValues } from '../core/text/values/coalesce.ts'
import { importText } from './import-text.ts'

const release = { name: 'green', namespace: 'meadow' }
const plain: JsonObject = {
  controlPlane: {
    backingStore: { etcd: { deploy: { enabled: true, statefulSet: { highAvailability: { replicas: 3 } } } } },
    statefulSet: { highAvailability: { replicas: 3 } },
    proxy: { extraSANs: ['a.example.com'] },
  },
}
/** A null removes a default, and tools lose it unless values are text. */
const withNull: JsonObject = { ...plain, telemetry: null }

/** Tools that read a separate values file, which alone contains the configuration. */
const besides = ['helm', 'vcluster', 'platform', 'values', 'terraform', 'standalone', 'docker']

describe.each(targets.map((target) => [target.id, target] as const))('the export for %s', (id, target) => {
  test.each([plain, withNull])('is read back as the same configuration: %j', async (overrides) => {
    const input = await targetInput({ release, overrides })
    const files = madeFiles(target, input)
    const text = besides.includes(id) ? files['values.yaml'] : Object.values(files).join('\n---\n')
    const read = await importText(text ?? '')
    if (!read.ok) throw new Error(read.message)
    const { defaults, minor } = input.catalog
    expect(computeEffectiveValues(defaults, read.values)).toEqual(computeEffectiveValues(defaults, overrides))
    expect(read.targetMinor).toBe(minor)
    expect(read.release).toEqual(besides.includes(id) ? {} : release)
    expect(read.declaredChart?.minor).toBe(besides.includes(id) ? undefined : minor)
  })
})

test('reads the version of a chart in a registry from the source next to the HelmRelease', async () => {
  const flux = targets.find(({ id }) => id === 'flux')
  const input = await targetInput({ chart: '0.35', release, ociChart: 'oci://ghcr.io/a/vcluster' })
  if (!flux) throw new Error('no such target')
  const read = await importText(Object.values(madeFiles(flux, input)).join('---\n'))
  expect(read).toMatchObject({ declaredChart: { minor: '0.35' }, release })
})

test('merges secrets from a separate file', async () => {
  const flux = targets.find(({ id }) => id === 'flux')
  const overrides: JsonObject = {
    controlPlane: { distro: { k8s: { enabled: true } } },
    platform: { apiKey: { value: 'very-secret' } },
  }
  const input = await targetInput({ release, overrides, split: true })
  if (!flux) throw new Error('no such target')
  const files = madeFiles(flux, input)
  expect(files['do-not-commit/secrets.yaml']).toContain('very-secret')
  const read = await importText(Object.values(files).join('---\n'))
  expect(read.ok && computeEffectiveValues(input.catalog.defaults, read.values)).toEqual(
    computeEffectiveValues(input.catalog.defaults, overrides),
  )
})
