import { assert, expect, test } from 'vitest'
import { loadChartOfMinor } from '../../../chart/load-version.ts'
import { defaultConfig } from '../../../config.ts'
import { derive } from '../../../derive.ts'

test.each([
  { storageClass: 'azureblob-fuse-premium', severity: 'warning' },
  { storageClass: 'team-s3', severity: 'warning' },
  { storageClass: 'managed-csi', severity: undefined },
])(
  'object storage gets a warning, and a disk does not: $storageClass',
  async ({ storageClass, severity }) => {
    const chart = await loadChartOfMinor(defaultConfig.chart)
    assert(chart)
    const overrides = { controlPlane: { statefulSet: { persistence: { volumeClaim: { storageClass } } } } }
    const { findings } = derive({ ...defaultConfig, overrides }, chart)
    expect(findings.find(({ rule }) => rule === 'storageclass-network-file')?.severity).toBe(severity)
  },
)
