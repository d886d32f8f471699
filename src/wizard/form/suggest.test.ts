import { expect, test } from 'vitest'
import { derive } from '../../core/derive.ts'
import { loadChartOfMinor } from '../../core/chart/load-version.ts'
import { defaultConfig } from '../../core/index.ts'
import { suggestStorageClassNames } from './suggest.ts'

test.each([null, 'eks', 'gke', 'aks', 'openshift', 'bare-metal'] as const)(
  'the hard disks of %s come last, and each is reported for etcd, without a platform with the SSD of its cloud',
  async (platform) => {
    const version = await loadChartOfMinor(defaultConfig.chart)
    if (!version) throw new Error('No default chart')
    const config = { ...defaultConfig, cluster: { ...defaultConfig.cluster, platform } }
    const all = suggestStorageClassNames(config, version.catalog)
    const slow = all.filter(({ note }) => note.startsWith('HDD'))
    expect(all.slice(-slow.length)).toEqual(slow)
    for (const { value: storageClass } of slow) {
      const deploy = { enabled: true, statefulSet: { persistence: { volumeClaim: { storageClass } } } }
      const overrides = { controlPlane: { backingStore: { etcd: { deploy } } } }
      const { findings } = derive({ ...config, overrides }, version)
      const finding = findings.find(({ rule }) => rule === 'storageclass-hdd')
      expect(finding).toBeDefined()
      if (platform !== null) continue
      const [cloud = ''] =
        /on [^:(]*\w/.exec(all.find(({ value }) => value === storageClass)?.note ?? '') ?? []
      expect(all.find(({ value }) => `Use ${value}` === finding?.fix?.title)?.note).toBe(`SSD ${cloud}.`)
    }
  },
)
