import { csiDriversByInTreePlugin } from './disks.ts'
import { findHintedKind, type StorageKind } from './storage-class-names.ts'

// What the provisioner of a storage class says about its volumes.

export interface StorageDriver {
  /** A `cloud-disk` is block storage in one zone. With `mixed`, the parameters choose files or blocks. */
  readonly provides: 'net-file' | 'object' | 'local' | 'net-block' | 'cloud-disk' | 'mixed'
  /** The provider's disk types whose names do not say "HDD" or "SSD", in lower case. */
  readonly diskTypes?: readonly (readonly [pattern: RegExp, medium: StorageKind])[]
  /** The medium of a class that names no disk type. */
  readonly defaultMedium?: StorageKind
}

/**
 * Source: kubernetes-csi/docs book/src/drivers.md, and the provisioners in kubernetes/website
 * concepts/storage/storage-classes.md. Further names are from the sample classes of their drivers. A driver
 * with a telling name, such as `nfs.csi.k8s.io` or `rbd.csi.ceph.com`, needs no row.
 * @checked 2027-01-01
 */
const driverRows: readonly (StorageDriver & { readonly names: string })[] = [
  {
    provides: 'net-file',
    names: `nasplugin.csi.alibabacloud.com csi.alluxio.com fsx.csi.aws.com csi.fs.bigtera.com csi.cubefs.com
      csi-infifs-plugin exa.csi.ddn.com com.hammerspace.csi com.mapr.csi-kdf filex.csi.hpe.com
      spectrumscale.csi.ibm.com nexentastor-csi-driver.nexenta.com fss.csi.oraclecloud.com quobyte-csi
      com.tencent.cloud.csi.cfs csi.vastdata.com csi.fs.xsky.com csi.weka.io kubernetes.io/quobyte`,
  },
  // The sample classes of these drivers. `fuseim.pri/ifs` is the old NFS client provisioner.
  {
    provides: 'net-file',
    names: `fsx.openzfs.csi.aws.com filecache.csi.aws.com parallelstore.csi.storage.gke.io csi.quobyte.com
      oracle.com/oci-fss alicloud/nas com.tencent.cloud.csi.cfsturbo sfs.csi.huaweicloud.com
      sfsturbo.csi.huaweicloud.com nas.csi.everest.io sfsturbo.csi.everest.io kadalu fuseim.pri/ifs`,
  },
  {
    provides: 'object',
    names: `ossplugin.csi.alibabacloud.com gcs.csi.ofek.dev kodoplugin.storage.qiniu.com
      com.tencent.cloud.csi.cosfs obs.csi.huaweicloud.com obs.csi.everest.io`,
  },
  {
    provides: 'mixed',
    names: `csi.trident.netapp.io netapp.io/trident csi-powerstore.dellemc.com csi-unity.dellemc.com csi.hpe.com
      csi.huawei.com infinibox-csi-driver csi-instorage csi.nutanix.com csi.san.synology.com csi.zadara.com
      csi-sandstone-plugin csi-soda-plugin pure-csi block.csi.vultr.com csi-powermax.dellemc.com
      csi-vxflexos.dellemc.com`,
  },
  {
    provides: 'net-block',
    names: `arstor.csi.huayun.io ceastor.csi.com hx-csi csi-infiblock-plugin dsp.csi.daterainc.io
      dcx.csi.diamanti.com dothill.csi.enix.io ember-csi.io
      nvmesh-csi.excelero.com org.gluster.glustervirtblock gluster.org/glusterblock io.hedvig.csi
      hspc.csi.hitachi.com eu.zetanova.csi.hyperv ionir flexblock.csi.kaixiangtech.com kumoscale.kioxia.com
      csi.lightbitslabs.com linstor.csi.linbit.com driver.longhorn.io csi-macrosan cstor.csi.openebs.io
      io.openebs.csi-mayastor com.open-e.joviandss.csi csi.opennebula.io csi.ovirt.org pxd.portworx.com
      kubernetes.io/portworx-volume neonsan.csi.qingstor.com robin csi-exos-x.seagate.com csi-smtx-plugin
      csi.spdk.io storageos csi.cio.storidge.com csi-driver.storpool.com csi.vda.io org.veritas.infoscale
      csi.vsphere.vmware.com`,
  },
  {
    provides: 'local',
    names: `hwameistor.io pmem-csi.intel.com local.csi.aliyun.com topolvm.io topolvm.cybozu.com
      openebs.io/local local.csi.openebs.io zfs.csi.openebs.io device.csi.openebs.io directpv-min-io`,
  },
  {
    provides: 'cloud-disk',
    names: `volume.csi.bizflycloud.vn cinder.csi.openstack.org vpc.block.csi.ibm.io csi.proxmox.sinextra.dev
      blockvolume.csi.oraclecloud.com disk.csi.qingcloud.com yandex.csi.flant.com disk.csi.everest.io
      dobs.csi.digitalocean.com csi.exoscale.com csi.hetzner.cloud linodebs.csi.linode.com csi.scaleway.com`,
  },
  // aws-ebs-csi-driver docs/parameters.md.
  {
    provides: 'cloud-disk',
    names: 'ebs.csi.aws.com ebs.csi.eks.amazonaws.com',
    diskTypes: [[/^standard$/, 'hdd']],
  },
  // gcp-compute-persistent-disk-csi-driver README.md and pkg/parameters/constants.go.
  {
    provides: 'cloud-disk',
    names: 'pd.csi.storage.gke.io',
    diskTypes: [
      [/^(?:pd-standard|hyperdisk-throughput)$/, 'hdd'],
      [/^(?:pd-|hyperdisk|dynamic)/, 'ssd'],
    ],
    defaultMedium: 'hdd',
  },
  // azuredisk-csi-driver docs/driver-parameters.md.
  {
    provides: 'cloud-disk',
    names: 'disk.csi.azure.com',
    diskTypes: [
      [/^standard_/, 'hdd'],
      [/^premium/, 'ssd'],
    ],
  },
  // The sample classes of alibaba-cloud-csi-driver. They do not state the medium; nor do the next two.
  {
    provides: 'cloud-disk',
    names: 'diskplugin.csi.alibabacloud.com alicloud/disk',
    diskTypes: [[/^cloud(?:_efficiency)?(?:,|$)/, 'hdd']],
  },
  // kubernetes-csi-tencentcloud deploy/cbs/examples.
  { provides: 'cloud-disk', names: 'com.tencent.cloud.csi.cbs', diskTypes: [[/^cloud_basic$/, 'hdd']] },
  // csi-cloudscale README.md.
  { provides: 'cloud-disk', names: 'csi.cloudscale.ch', diskTypes: [[/^bulk$/, 'hdd']] },
]

const driversByName = new Map(
  driverRows.flatMap((row) => row.names.split(/\s+/).map((name) => [name, row] as const)),
)

/** Returns null for an unknown driver whose name gives no hint. */
export function findStorageDriver(provisioner: string): StorageDriver | null {
  const isInTree = Object.hasOwn(csiDriversByInTreePlugin, provisioner)
  const name = ((isInTree && csiDriversByInTreePlugin[provisioner]) || provisioner).toLowerCase()
  const exactRow = driversByName.get(name)
  if (exactRow) return exactRow
  if (/\b(?:block|rbd|iscsi|nvmeof)\b/.test(name)) return { provides: 'net-block' }
  // An operator may put its namespace or the name of a backend first.
  const row = driversByName.get(name.slice(name.indexOf('.') + 1))
  // At a cloud, that word may name another product instead, as in `filestorage.csi.scaleway.com`.
  if (row && row.provides !== 'cloud-disk') return row
  const hintedKind = findHintedKind(name)
  if (hintedKind === 'net-file' || hintedKind === 'object') return { provides: hintedKind }
  if (row) return row
  // The word "local" alone proves nothing: charts name any provisioner `cluster.local/RELEASE`.
  if (/local-path|hostpath|rawfile|lvm/.test(name)) return { provides: 'local' }
  // Drivers of shared file systems are usually named after them, as in `upfs.csi.example.com`.
  return /(?<!z|x|btr|tmp|bcache)fs\b|^nas\.csi\./.test(name) ? { provides: 'net-file' } : null
}
