import { expect, test } from 'vitest'
import type { Platform } from '../../config.ts'
import { classifyStorageClass, readStatedKind } from './storage-classes.ts'

test.each<[string, Platform | null, string | null, string | null]>([
  ['gp2', 'eks', 'ssd-burst', 'high'],
  ['gp3', null, 'ssd', 'medium'],
  ['standard', 'gke', 'hdd', 'high'],
  ['standard', 'kind', 'local', 'high'],
  ['standard', 'eks', 'hdd', 'medium'],
  ['standard', null, null, null],
  ['default', 'aks', 'ssd', 'high'],
  ['default', null, null, null],
  ['default', 'gke', null, null],
  ['hyperdisk-throughput-sc', 'gke', 'hdd', 'medium'],
  ['our-hyperdisk-throughput', 'gke', 'hdd', 'low'],
  ['hyperdisk-fast', 'gke', 'ssd', 'low'],
  ['longhorn', 'bare-metal', 'net-block', 'high'],
  ['azurefile-premium', 'aks', 'net-file', 'high'],
  ['my-nfs', null, 'net-file', 'low'],
  ['s3-csi', null, 'object', 'low'],
  ['cold-tier', null, 'hdd', 'low'],
  ['NVMe-Pool', null, 'ssd', 'low'],
  ['cinder-hdd', null, 'hdd', 'low'],
  ['ceph-hddpool', null, 'hdd', 'low'],
  ['sata-ssd', null, 'ssd', 'low'],
  ['nfs4', null, 'net-file', 'low'],
  ['azurefiles', null, 'net-file', 'low'],
  ['gcsfuse', null, 'object', 'low'],
  ['profile-us-east1-misc1-refused', null, null, null],
  ['team-a', null, null, null],
])('%s on %s', (name, platform, kind, confidence) => {
  const verdict = classifyStorageClass({ name }, platform)
  expect(verdict.kind).toBe(kind)
  expect(verdict.confidence).toBe(confidence)
})

test.each([
  ['a', 'blob.csi.azure.com', { skuName: 'Premium_LRS' }, 'object', false],
  ['gold', 'csi.trident.netapp.io', { backendType: 'ontap-nas', media: 'ssd' }, 'net-file', false],
  ['gold', 'csi.trident.netapp.io', { backendType: 'ontap-san' }, 'ssd', true],
  ['gold', 'csi.trident.netapp.io', null, 'ssd', false],
  ['a', 'fss.csi.oraclecloud.com', null, 'net-file', false],
  ['a', 'filestorage.csi.scaleway.com', null, 'net-file', false],
  ['a', 'cluster.local/nfs-provisioner', null, 'net-file', false],
  ['a', 'block.csi.vastdata.com', null, 'net-block', true],
  ['a', 'example.com/store', { bucket: 'b' }, 'object', false],
  ['a', 'example.com/zfs', null, null, false],
  ['slow', 'kubernetes.io/aws-ebs', { type: 'io1' }, 'ssd', true],
  ['fast', 'rook.rbd.csi.ceph.com', { pool: 'ssd', dataPool: 'ec-hdd' }, 'hdd', true],
  ['a', 'rook.rbd.csi.ceph.com', { userSecretName: 'hdd' }, 'net-block', true],
  ['local-hdd', 'rancher.io/local-path', {}, 'hdd', false],
  ['fast', 'rawfile.csi.openebs.io', {}, 'local', false],
  ['a', 'pd.csi.storage.gke.io', {}, 'hdd', true],
  ['standard-rwo', 'pd.csi.storage.gke.io', null, 'ssd', true],
])('%s of %s with the parameters %j is %s', (name, provisioner, parameters, kind, isKnownBlock) => {
  const disk = parameters && readStatedKind(provisioner, parameters)
  expect(classifyStorageClass({ name, provisioner, disk }, null)).toMatchObject({ kind, isKnownBlock })
})
