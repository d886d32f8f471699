import { expect, test } from 'vitest'
import type { Platform } from '../../../config.ts'
import type { HostFacts, HostStorageClass } from '../../host/host-facts.ts'
import { chooseStartingPointStorageClass } from './class-to-create.ts'
import { isZoneRedundant, findIncompatibleMachines, recommendStorageClass } from './fitting-class.ts'

const classOf = (name: string, diskType: string): HostStorageClass => ({
  name,
  diskType,
  isDefault: false,
  provisioner: 'pd.csi.storage.gke.io',
  disk: 'ssd',
})
const hostWith = (machine: string, ...storageClasses: readonly HostStorageClass[]): HostFacts =>
  ({ nodes: [{ name: 'a', machine }], storageClasses, csiDrivers: null }) as unknown as HostFacts

const premium = classOf('premium-rwo', 'pd-ssd')
const balanced = { ...classOf('standard-rwo', 'pd-balanced'), isDefault: true }
const own = classOf('own', 'hyperdisk-balanced')

const azureClasses = [
  classOf('managed-csi', 'StandardSSD_LRS'),
  classOf('managed-csi-premium', 'Premium_ZRS'),
].map((storageClass) => ({ ...storageClass, provisioner: 'disk.csi.azure.com' }))
const azureNames = azureClasses.map((storageClass) => ({ ...storageClass, diskType: undefined }))

test.each<[Platform, string | null, HostFacts | null, string | null]>([
  ['gke', null, null, 'dynamic-rwo'],
  ['gke', '1.35', null, 'dynamic-rwo'],
  ['gke', 'v1.35.2-gke.100', null, 'premium-rwo'],
  [
    'gke',
    '1.34',
    hostWith('n2-standard-4', balanced, premium, classOf('dynamic-rwo', 'dynamic')),
    'dynamic-rwo',
  ],
  ['gke', '1.36', hostWith('n2-standard-4', own, balanced, premium), 'premium-rwo'],
  ['gke', '1.34', hostWith('n4-standard-4', premium, own), 'own'],
  ['gke', '1.34', hostWith('c4-standard-4', premium), 'hyperdisk-balanced'],
  ['aks', null, hostWith('Standard_D4s_v3', ...azureClasses), 'managed-csi-premium'],
  ['aks', null, hostWith('Standard_D4_v3', ...azureClasses), 'managed-csi'],
  ['aks', null, hostWith('Standard_D4_v3', ...azureNames), 'managed-csi'],
  ['aks', null, hostWith('Standard_D4_v3'), 'managed-csi'],
  ['aks', null, { ...hostWith('Standard_D4_v3'), storageClasses: null }, 'managed-csi'],
  ['eks', null, null, 'gp3'],
  ['k3s', null, null, null],
])('a starting point on %s %s gets a class that fits (%#)', (platform, kubeVersion, host, name) => {
  expect(chooseStartingPointStorageClass({ cluster: { platform, kubeVersion }, host })).toBe(name)
})

test.each([
  ['g4-standard-48', 1, true],
  ['c4a-standard-4', 1, false],
  ['c3-standard-4', 0, false],
])('persistent disks on %s', (machine, count, isCertain) => {
  const { machines, affectsAllNodes } = findIncompatibleMachines('pd-ssd', hostWith(machine))
  expect([machines.length, affectsAllNodes]).toEqual([count, isCertain])
})

test.each<[string, number, HostFacts | null, boolean]>([
  ['', 3, null, true],
  ['managed-csi-premium', 3, null, true],
  ['managed-csi-premium', 1, null, false],
  ['managed-csi-premium-v2', 3, null, false],
  ['managed-csi', 3, hostWith('', classOf('managed-csi', 'StandardSSD_LRS')), false],
  ['own', 3, hostWith('', classOf('own', 'Premium_ZRS')), true],
])('whether "%s" on AKS with %i zones is zone-redundant', (name, zones, host, expected) => {
  expect(isZoneRedundant(name, { cluster: { platform: 'aks', kubeVersion: null, zones }, host })).toBe(
    expected,
  )
})

test('a hard disk is replaced only by known block storage, and a missing class by any but a file share', () => {
  const provisioners = {
    hdd: 'a',
    gold: 'csi.trident.netapp.io',
    fast: 'nfs.csi.k8s.io',
    node: 'rancher.io/local-path',
    pool: 'rbd.csi.ceph.com',
  }
  const recommend = (replaced: string, ...names: (keyof typeof provisioners)[]) => {
    const classes = names.map((name) => ({
      name,
      provisioner: provisioners[name],
      disk: null,
      isDefault: false,
    }))
    return recommendStorageClass(
      { cluster: { platform: null, kubeVersion: null }, host: hostWith('', ...classes) },
      replaced,
    )
  }
  expect(recommend('hdd', 'hdd', 'gold', 'fast', 'node')).toBeNull()
  expect(recommend('hdd', 'hdd', 'gold', 'pool')).toBe('pool')
  expect(recommend('missing', 'gold', 'pool')).toBe('pool')
  expect(recommend('missing', 'hdd', 'fast', 'node')).toBe('node')
})
