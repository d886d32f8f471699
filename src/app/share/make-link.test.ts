import { expect, test } from 'vitest'
import { defaultConfig, loadCatalog } from '../../core/index.ts'
import { withCircumstances } from '../../wizard/steps/start/circumstances.ts'
import { allPresets } from '../../wizard/steps/start/presets.ts'
import { withPreset } from '../../wizard/steps/start/follow.ts'
import { previewLink } from './make-link.ts'

const catalog = await loadCatalog(defaultConfig.chart)
if (!catalog) throw new Error('No chart')

test.each([null, 'eks', 'openshift'] as const)(
  'every starting point on %s is shared with one click',
  (platform) => {
    const base = withCircumstances(defaultConfig, { cluster: { platform } })
    for (const { id } of allPresets) {
      const config = withPreset(base, id)
      expect(previewLink({ config, view: { accepted: [] } }).freeText).toEqual([])
    }
  },
)
