import { assert, expect, test } from 'vitest'
import { loadChartOfMinor } from '../../../chart/load-version.ts'
import { defaultConfig } from '../../../config.ts'
import { derive } from '../../../derive.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RuleExample } from '../../engine/rule.ts'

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

test.each([
  { storageClass: 'tier-2', rule: 'speed-unknown', isCheckOffered: true },
  { storageClass: 'longhorn', rule: 'network-block', isCheckOffered: true },
  { storageClass: 'default', rule: 'standard-ambiguous', isCheckOffered: true },
  { storageClass: 'slow', rule: 'hdd', isCheckOffered: false },
  { storageClass: 'my-nfs', rule: 'network-file', isCheckOffered: false },
])(
  'the speed of $storageClass gets one finding, and only deployed etcd the check',
  async ({ storageClass, rule, isCheckOffered }) => {
    const chart = await loadChartOfMinor(defaultConfig.chart)
    assert(chart)
    const cluster = { ...defaultConfig.cluster, intent: 'production' as const }
    const listFindings = ({ overrides = {} }: RuleExample) =>
      derive({ ...defaultConfig, cluster, overrides }, chart)
        .findings.filter(
          (finding) => finding.rule.startsWith('storageclass-') && finding.rule !== 'storageclass-unset',
        )
        .map((finding) => [finding.rule, finding.runbookSectionId === 'disks'])
    expect(listFindings(ruleExample.etcdVolumeClaim({ storageClass }))).toEqual([
      [`storageclass-${rule}`, isCheckOffered],
    ])
    expect(listFindings(ruleExample.volumeClaim({ storageClass }))).toEqual([[`storageclass-${rule}`, false]])
  },
)
