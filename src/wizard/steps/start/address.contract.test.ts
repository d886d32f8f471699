import { expect, test } from 'vitest'
import { defaultConfig, separatePossibleSecrets, type Config } from '../../../core/index.ts'
import { platforms } from '../../form/conditions.ts'
import { allPresets, allPresetOptions } from './presets.ts'
import { generateStartingPointFile } from './write.ts'

test.each(allPresets)('the starting point $id has no free text on any platform', ({ id: presetId }) => {
  const choice = { presetId, presetOptions: allPresetOptions.map(({ id }) => id) }
  for (const { id: platform } of platforms) {
    const ground: Config = { ...defaultConfig, cluster: { ...defaultConfig.cluster, platform } }
    const { text, values: overrides } = generateStartingPointFile(choice, ground)
    const { safeConfig, possibleSecrets } = separatePossibleSecrets({
      ...ground,
      overrides,
      text,
      start: { ...choice, text },
    })
    expect([safeConfig.overrides, possibleSecrets]).toEqual([overrides, []])
  }
})
