import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { defaultConfig } from '../../config.ts'
import { derive } from '../../derive.ts'
import type { Json, JsonObject, Path } from '../../text/json.ts'
import { loadChartOfMinor } from '../../chart/load-version.ts'
import { setAtPath } from '../../text/values/tree.ts'
import { validateObjects } from './validate.ts'
import { runsOf } from '../../../testing/test-depth.setup.ts'

const version = await loadChartOfMinor(defaultConfig.chart)
const overrides = { controlPlane: { backingStore: { etcd: { deploy: { enabled: true } } } } }
const objects = version
  ? derive({ ...defaultConfig, overrides }, version).manifests.flatMap(({ object }) =>
      object ? [object] : [],
    )
  : []

const placesIn = (value: Json, at: Path = []): readonly Path[] =>
  typeof value === 'object' && value !== null
    ? Object.entries(value as JsonObject).flatMap(([key, item]) => [
        [...at, key],
        ...placesIn(item, [...at, key]),
      ])
    : []

const places = objects.flatMap((object) => placesIn(object).map((path) => ({ object, path })))

test('any value in any place of an object is accepted, or rejected with a reason', async () => {
  await fc.assert(
    fc.property(fc.constantFrom(...places), fc.jsonValue({ maxDepth: 3 }), ({ object, path }, value) => {
      const found = validateObjects([setAtPath(object, path, value as Json)], 36)
      expect(found.filter(({ reason }) => reason === '')).toEqual([])
    }),
    { numRuns: runsOf(3000) },
  )
})
