import { expect, test } from 'vitest'
import type { HostStorageClass } from '../../core/cluster/host/index.ts'
import { rankHostStorageClasses } from './host-classes.ts'

const classNamed = (name: string, rest: Partial<HostStorageClass> = {}): HostStorageClass => ({
  name,
  isDefault: false,
  provisioner: null,
  disk: null,
  ...rest,
})

test('the default storage class comes first, and those that are unsuitable for etcd last', () => {
  const classes = [
    classNamed('shared', { disk: 'net-file' }),
    classNamed('fast', { disk: 'ssd' }),
    classNamed('slow', { disk: 'hdd', isDefault: true }),
    classNamed('unknown'),
    classNamed('general', { isDefault: true }),
  ]
  expect(rankHostStorageClasses(classes)).toEqual([
    { value: 'general', note: 'Default class.' },
    { value: 'fast', note: 'SSD.' },
    { value: 'unknown', note: '' },
    { value: 'shared', note: 'File share: unsuitable for etcd.', isDiscouraged: true },
    { value: 'slow', note: 'Default class. HDD: too slow for etcd.', isDiscouraged: true },
  ])
})
