import { expect, test } from 'vitest'
import { defaultConfig, splitOffFreeText } from '../../../core/index.ts'
import { platforms } from '../../form/conditions.ts'
import { allPresets, availablePresetOptions } from './presets.ts'
import { writeStartingPoint } from './write.ts'
import type { Config } from '../../../core/config.ts'

test.each(allPresets)('the starting point $id has no free text on any platform', ({ id: presetId }) => {
  const choice = { presetId, presetOptions: availablePresetOptions.map(({ id }) => id) }
  for (const { id: platform } of platforms) {
    const ground: Config = { ...defaultConfig, cluster: { ...defaultConfig.cluster, platform } }
    const { text, values: overrides } = writeStartingPoint(choice, ground)
    const { safe, freeText } = splitOffFreeText({ ...ground, overrides, text, start: { ...choice, text } })
    expect([safe.overrides, freeText]).toEqual([overrides, []])
  }
})
