import { assert, expect, test } from 'vitest'
import { loadChartOfMinor } from '../../../chart/load-version.ts'
import { applyPatch } from '../../../apply.ts'
import { type Config, defaultConfig } from '../../../config.ts'
import { derive } from '../../../derive.ts'
import { emptyHostFacts } from '../../engine/example-config.ts'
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

const hostClass = (name: string, provisioner: string, isDefault = true) => ({
  name,
  provisioner,
  isDefault,
  disk: null,
})
const [defaultFix, hostButton] = ['confirm: Use the default class', 'Host cluster']

test.each([
  { about: 'unread classes', others: null, button: hostButton },
  { about: 'no default', others: [], button: hostButton },
  { about: 'a local default', others: [hostClass('node', 'rancher.io/local-path')], button: defaultFix },
  { about: 'a slow default', others: [hostClass('slow', 'example.com/a')], button: hostButton },
  { about: 'a file share as default', others: [hostClass('share', 'nfs.csi.k8s.io')], button: hostButton },
  { about: 'a default without its driver', others: [hostClass('a', 'ebs.csi.aws.com')], button: hostButton },
  { about: 'an SSD', others: [hostClass('ssd', 'rbd.csi.ceph.com')], button: 'confirm: Use ssd' },
  { about: 'a running cluster', others: [hostClass('node', 'rancher.io/local-path')], isUpgrade: true },
])('the button for a hard disk with $about', async ({ others, button, isUpgrade = false }) => {
  const chart = await loadChartOfMinor(defaultConfig.chart)
  assert(chart)
  const storageClasses = others && [hostClass('hdd', 'example.com/a', false), ...others]
  const config = {
    ...defaultConfig,
    overrides: ruleExample.etcdVolumeClaim({ storageClass: 'hdd' }).overrides ?? {},
    release: { ...defaultConfig.release, isUpgrade },
    host: { ...emptyHostFacts, storageClasses, csiDrivers: [] },
  }
  const findWarning = (at: Config) =>
    derive(at, chart).findings.find(({ rule }) => rule === 'storageclass-hdd')
  const { fix, leadsToHostCluster } = findWarning(config) ?? assert.fail()
  const buttons = [fix && `${fix.kind}: ${fix.title}`, leadsToHostCluster && hostButton]
  expect(buttons.filter(Boolean)).toEqual(button ? [button] : [])
  expect(fix && findWarning(applyPatch(config, fix.patch))).toBeUndefined()
})
