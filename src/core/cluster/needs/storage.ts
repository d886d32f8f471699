import { t } from '../../../i18n/index.ts'
import { readAsWorkload } from '../topology/workloads.ts'
import { cloudDiskDrivers, hyperdiskTypeAndClassName, guessDiskType } from '../../chart/facts/disks.ts'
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
import { detectEbsDriver, type StatedAndReadHostFacts } from './fitting-class.ts'

// Builds the checks that the host cluster has the storage classes and CSI drivers for the rendered volume
// claims.

/** A claim without a class name gets the default class. */
const unsetClassName = ''

/**
 * The name of a CSI driver. EKS has two: the driver of the EBS add-on, and the driver of Auto Mode. Null
 * means that the EKS cluster may use either of them.
 */
type DiskDriver = string | null

/** Lists the checks for the storage classes of the claims among `objects`, and on EKS for the disk driver. */
export function listStorageChecks(
  objects: readonly JsonObject[],
  { cluster, host: hostFacts }: StatedAndReadHostFacts,
): readonly HostCheck[] {
  const classNames = listClaimedClassNames(objects)
  if (classNames.length === 0) return []
  const { platform } = cluster
  const isEks = platform === 'eks'
  // A check may offer the manifest of a missing class, which names a driver. We have such manifests only for
  // gp3 on EKS, and for Google's Hyperdisk on GKE or OpenShift. On other platforms, the driver is not used.
  const driver: DiskDriver = isEks ? detectEbsDriver(hostFacts, classNames) : cloudDiskDrivers.google
  const checks = isEks ? [buildEbsDriverCheck(driver)] : []
  // If the host facts list the classes, a check is no work for the user, so every class gets one.
  const canCheckAutomatically = Boolean(hostFacts?.storageClasses)
  for (const className of classNames) {
    if (!canCheckAutomatically && isClassKnownFromPlatform(className, cluster)) continue
    const isDefaultClass = className === unsetClassName
    checks.push(
      isDefaultClass ? buildDefaultClassCheck(platform) : buildStorageClassCheck(className, platform, driver),
    )
  }
  return checks
}

function listClaimedClassNames(objects: readonly JsonObject[]): readonly string[] {
  const claims = objects.flatMap((object) =>
    object['kind'] === 'PersistentVolumeClaim' ? [object] : readAsWorkload(object).claimTemplates,
  )
  return [...new Set(claims.map((claim) => read.string(claim, ['spec', 'storageClassName'])))]
}

/** Whether the platform already tells us if the class exists, so that the user need not look. */
function isClassKnownFromPlatform(
  className: string,
  { platform, kubeVersion }: StatedAndReadHostFacts['cluster'],
): boolean {
  if (className === unsetClassName) {
    // New clusters on EKS never have a default class. A rule reports that, so there is nothing to look up.
    const isKnownToLackDefaultClass = platform === 'eks'
    const isKnownToHaveDefaultClass = Boolean(getPlatformFacts(platform).defaultStorageClass)
    return isKnownToLackDefaultClass || isKnownToHaveDefaultClass
  }
  const needsMinimumKubeVersion = Object.hasOwn(firstKubernetesVersions.withStorageClass, className)
  if (needsMinimumKubeVersion && kubeVersion === null) return false
  return isBuiltInStorageClass(className, platform, kubeVersion)
}

function buildEbsDriverCheck(driver: DiskDriver): HostCheck {
  const ruleId = 'storageclass-eks-driver'
  if (driver === cloudDiskDrivers.ebsAutoMode)
    return { ...buildClusterObjectCheck('CSIDriver', driver), ruleId }
  const addOnCheck = buildClusterObjectCheck('CSIDriver', cloudDiskDrivers.ebsAddOn)
  const help: HostCheck['help'] = {
    title: t`Install ${cloudDiskDrivers.ebsAddOn}`,
    label: t`Not needed with Auto Mode. Replace CLUSTER and ACCOUNT.`,
    kind: 'commands',
    text: formatEbsAddOnScript(),
  }
  const mayUseAutoMode = driver === null
  if (!mayUseAutoMode) return { ...addOnCheck, title: t`The EBS CSI driver is installed`, ruleId, help }
  return {
    ...addOnCheck,
    title: t`An EBS CSI driver is installed, by Auto Mode or as an add-on`,
    autoModeDriverName: cloudDiskDrivers.ebsAutoMode,
    command: formatCommandText('kubectl get', 'csidrivers'),
    ruleId,
    help,
  }
}

function formatEbsAddOnScript(): string {
  const oidcProviderCommand = formatCommandText(
    'eksctl utils associate-iam-oidc-provider',
    ['--cluster', 'CLUSTER'],
    ['--approve'],
  )
  const roleCommand = formatCommandText(
    'eksctl create iamserviceaccount',
    ['--cluster', 'CLUSTER'],
    ['--namespace', 'kube-system'],
    ['--name', 'ebs-csi-controller-sa'],
    ['--role-name', 'ebs-csi-CLUSTER'],
    ['--role-only'],
    ['--approve'],
    ['--attach-policy-arn', 'arn:aws:iam::aws:policy/service-role/AmazonEBSCSIDriverPolicy'],
  )
  const addOnCommand = formatCommandText(
    'eksctl create addon',
    ['--cluster', 'CLUSTER'],
    ['--name', 'aws-ebs-csi-driver'],
    ['--service-account-role-arn', 'arn:aws:iam::ACCOUNT:role/ebs-csi-CLUSTER'],
  )
  return `${oidcProviderCommand}\n${roleCommand}\n${addOnCommand}\n`
}

function buildDefaultClassCheck(platform: Platform | null): HostCheck {
  return {
    id: 'storageclass',
    requiredObject: { kind: 'StorageClass', namespace: null, name: unsetClassName },
    title:
      platform === 'openshift'
        ? t`On bare metal, a default storage class was added`
        : t`The host cluster has a default storage class`,
    command: formatCommandText('kubectl get', 'storageclass'),
    ruleId: 'storageclass-unset',
  }
}

/**
 * Builds the check that a class exists. If its name identifies the disk type, the help has a manifest for it.
 */
function buildStorageClassCheck(className: string, platform: Platform | null, driver: DiskDriver): HostCheck {
  const check = { ...buildClusterObjectCheck('StorageClass', className), ruleId: 'storageclass-not-builtin' }
  const diskType = guessDiskType(className, platform)
  // Google's Hyperdisk class has the same name as its disk type.
  if (diskType !== 'gp3' && diskType !== hyperdiskTypeAndClassName) return check
  const buildManifestHelp = (provisionerYaml: string) =>
    ({
      label: t`Copy its manifest`,
      kind: 'manifest',
      text: formatClassManifest(className, diskType, provisionerYaml),
    }) as const
  if (driver !== null) return { ...check, help: buildManifestHelp(driver) }

  // Either EBS driver is possible. The manifest uses the add-on, and names the other driver in a YAML
  // comment. A second manifest is for Auto Mode.
  const { ebsAddOn, ebsAutoMode } = cloudDiskDrivers
  const addOnHelp = buildManifestHelp(`${ebsAddOn} # Auto Mode: ${ebsAutoMode}`)
  const autoModeHelp = {
    label: t`Copy it for Auto Mode`,
    text: formatClassManifest(className, diskType, ebsAutoMode),
  }
  return { ...check, help: { ...addOnHelp, otherHostVariant: autoModeHelp } }
}

function formatClassManifest(className: string, diskType: string, provisionerYaml: string): string {
  return `apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: ${className}
provisioner: ${provisionerYaml}
parameters:
  type: ${diskType}${diskType === 'gp3' ? '\n  encrypted: "true"' : ''}
volumeBindingMode: WaitForFirstConsumer
allowVolumeExpansion: true
`
}
