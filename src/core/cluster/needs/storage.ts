import { t } from '../../../i18n/index.ts'
import { readAsWorkload } from '../topology/workloads.ts'
import { cloudDiskDrivers, hyperdiskClassName, guessDiskType } from '../../chart/facts/disks.ts'
import {
  firstKubernetesVersions,
  isBuiltInStorageClass,
  type Platform,
  getPlatformFacts,
} from '../../chart/facts/platform.ts'
import type { JsonObject } from '../../text/json.ts'
import { formatCommandText } from '../../text/shell/command.ts'
import { read } from '../../text/values/tree.ts'
import { type HostCheck, buildClusterObjectCheck } from './check.ts'
import { detectEbsDriver, type KnownHost } from './fitting-class.ts'

// Builds the checks that the host cluster has the storage classes and CSI drivers for the rendered volume
// claims.

/** Storage classes of the volume claims; an empty string is the default class. */
function listClaimedClasses(objects: readonly JsonObject[]): readonly string[] {
  const claims = objects.flatMap((object) =>
    object['kind'] === 'PersistentVolumeClaim' ? [object] : readAsWorkload(object).claimTemplates,
  )
  return [...new Set(claims.map((claim) => read.string(claim, ['spec', 'storageClassName'])))]
}

/**
 * Lists the checks for the claims among `objects`. A class that every cluster of the platform has needs no
 * check by the user. It is listed only if the host's classes were read, because they answer the check.
 */
export function listStorageChecks(
  objects: readonly JsonObject[],
  { cluster, host }: KnownHost,
): readonly HostCheck[] {
  const classes = listClaimedClasses(objects)
  if (classes.length === 0) return []
  const { platform, kubeVersion } = cluster
  const areClassesRead = Boolean(host?.storageClasses)
  const driver = platform === 'eks' ? detectEbsDriver(host, classes) : cloudDiskDrivers.google
  return [
    ...(platform === 'eks' ? [buildEbsDriverCheck(driver)] : []),
    ...classes.flatMap((name) => {
      // An empty name means the default class. New clusters on EKS never have one, which a rule reports.
      if (name === '')
        return !areClassesRead && (platform === 'eks' || getPlatformFacts(platform).defaultClass)
          ? []
          : [buildDefaultClassCheck(platform)]
      // Some classes are only built in from a certain Kubernetes version on.
      const mayBeTooOld = kubeVersion === null && Object.hasOwn(firstKubernetesVersions.classes, name)
      return !areClassesRead && !mayBeTooOld && isBuiltInStorageClass(name, platform, kubeVersion)
        ? []
        : [buildStorageClassCheck(name, platform, driver)]
    }),
  ]
}

/** Builds the check for the EBS driver on EKS. `driver` is null if it is unknown whether Auto Mode is on. */
function buildEbsDriverCheck(driver: string | null): HostCheck {
  const rule = 'storageclass-eks-driver'
  if (driver === cloudDiskDrivers.ebsAutoMode)
    return { ...buildClusterObjectCheck('CSIDriver', driver), ruleId: rule }
  return {
    ...buildClusterObjectCheck('CSIDriver', cloudDiskDrivers.ebsAddOn),
    ...(driver === null
      ? {
          title: t`An EBS CSI driver is installed, by Auto Mode or as an add-on`,
          autoModeDriverName: cloudDiskDrivers.ebsAutoMode,
          command: formatCommandText('kubectl get', 'csidrivers'),
        }
      : { title: t`The EBS CSI driver is installed` }),
    ruleId: rule,
    help: {
      title: t`Install ${cloudDiskDrivers.ebsAddOn}`,
      label: t`Not needed with Auto Mode. Replace CLUSTER and ACCOUNT.`,
      kind: 'commands',
      text: `${formatCommandText('eksctl utils associate-iam-oidc-provider', ['--cluster', 'CLUSTER'], ['--approve'])}\n${formatCommandText(
        'eksctl create iamserviceaccount',
        ['--cluster', 'CLUSTER'],
        ['--namespace', 'kube-system'],
        ['--name', 'ebs-csi-controller-sa'],
        ['--role-name', 'ebs-csi-CLUSTER'],
        ['--role-only'],
        ['--approve'],
        ['--attach-policy-arn', 'arn:aws:iam::aws:policy/service-role/AmazonEBSCSIDriverPolicy'],
      )}
${formatCommandText(
  'eksctl create addon',
  ['--cluster', 'CLUSTER'],
  ['--name', 'aws-ebs-csi-driver'],
  ['--service-account-role-arn', 'arn:aws:iam::ACCOUNT:role/ebs-csi-CLUSTER'],
)}
`,
    },
  }
}

const buildDefaultClassCheck = (platform: Platform | null): HostCheck => ({
  id: 'storageclass',
  requiredObject: { kind: 'StorageClass', namespace: null, name: '' },
  title:
    platform === 'openshift'
      ? t`On bare metal, a default storage class was added`
      : t`The host cluster has a default storage class`,
  command: formatCommandText('kubectl get', 'storageclass'),
  ruleId: 'storageclass-unset',
})

/**
 * Builds the check for a class. If its name identifies the disk type, the help has a manifest for it.
 * `driver` is null if it is unknown whether EKS runs in Auto Mode; there are two manifests then.
 */
function buildStorageClassCheck(name: string, platform: Platform | null, driver: string | null): HostCheck {
  const check = { ...buildClusterObjectCheck('StorageClass', name), ruleId: 'storageclass-not-builtin' }
  const type = guessDiskType(name, platform)
  if (type !== 'gp3' && type !== hyperdiskClassName) return check
  const buildManifest = (provisioner: string): string => `apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: ${name}
provisioner: ${provisioner}
parameters:
  type: ${type}${type === 'gp3' ? '\n  encrypted: "true"' : ''}
volumeBindingMode: WaitForFirstConsumer
allowVolumeExpansion: true
`
  const { ebsAddOn, ebsAutoMode } = cloudDiskDrivers
  const text = buildManifest(driver ?? `${ebsAddOn} # Auto Mode: ${ebsAutoMode}`)
  const other = driver === null && { label: t`Copy it for Auto Mode`, text: buildManifest(ebsAutoMode) }
  return {
    ...check,
    help: { label: t`Copy its manifest`, kind: 'manifest', text, ...(other && { otherHostVariant: other }) },
  }
}
