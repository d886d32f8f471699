import { t } from '../../../i18n/index.ts'
import { readAsWorkload, type Workload } from '../topology/workloads.ts'
import { cloudDiskDrivers, hyperdiskBalanced } from '../../chart/facts/disks.ts'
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
import {
  type ClassToCreate,
  describeMixedMachines,
  findClassToCreate,
  formatClassManifest,
} from './disks/class-to-create.ts'
import { detectEbsDriver, findHostStorageClass, type StatedAndReadHostFacts } from './disks/fitting-class.ts'
import { findContradictingPlatform } from '../host/find-platform.ts'
import type { HostFacts } from '../host/host-facts.ts'

// Builds the checks that the host cluster has the storage classes and CSI drivers for the rendered volume
// claims. The wizard answers a check itself if the host facts have what it asks for. Otherwise, the user has
// to run the check's command.

/** A claim without a class name gets the default class. */
const unsetClassName = ''

/**
 * The name of the CSI driver for disks on EKS: the driver of the EBS add-on, or the driver of Auto Mode. Null
 * means that the host cluster may use either of them.
 */
type EbsDriver = string | null

/** Lists the checks for the storage classes of the claims among `objects`, and on EKS for the disk driver. */
export function listStorageChecks(
  objects: readonly JsonObject[],
  { cluster, host: hostFacts }: StatedAndReadHostFacts,
): readonly HostCheck[] {
  const classNames = listClaimedClassNames(objects, hostFacts)
  if (classNames.length === 0) return []

  const canWizardAnswer = Boolean(hostFacts?.storageClasses)
  const isPlatformInDoubt = findContradictingPlatform(cluster.platform, hostFacts) !== null
  // A check that the wizard answers costs the user nothing. Any other check must tell the user something new.
  const classNamesToCheck = classNames.filter(
    (className) => canWizardAnswer || isPlatformInDoubt || !isClassKnownFromPlatform(className, cluster),
  )

  const { platform } = cluster
  const ebsDriver = detectEbsDriver(hostFacts, classNames)
  const classChecks = classNamesToCheck.map((className) =>
    className === unsetClassName
      ? buildDefaultClassCheck(platform)
      : buildNamedClassCheck(className, { cluster, host: hostFacts }),
  )
  return platform === 'eks' ? [buildEbsDriverCheck(ebsDriver), ...classChecks] : classChecks
}

/** Whether a check asks for a storage class that its platform does not include, and offers the manifest. */
export const offersClassManifest = ({ requiredObject, help }: HostCheck): boolean =>
  requiredObject.kind === 'StorageClass' && help?.kind === 'manifest'

export const describeClassToCreate = ({ requiredObject: { name }, help }: HostCheck): string =>
  [t`Create ${name} first, unless it exists.`, help?.caution].filter(Boolean).join(' ')

export const ebsDriverRuleId = 'storageclass-eks-driver'

const readClassName = (claim: JsonObject): string => read.string(claim, ['spec', 'storageClassName'])

function listClaimedClassNames(
  objects: readonly JsonObject[],
  host: HostFacts | null | undefined,
): readonly string[] {
  const claims = objects.flatMap((object) => {
    if (object['kind'] === 'PersistentVolumeClaim') return [object]
    const workload = readAsWorkload(object)
    return workload.claimTemplates.filter((template) => !isBoundWithoutClass(workload, template, host))
  })
  return [...new Set(claims.map(readClassName))]
}

/** A volume that was made by hand needs no class. It shows in the facts as a bound claim of each replica. */
export function isBoundWithoutClass(
  { object, name, replicas }: Workload,
  claimTemplate: JsonObject,
  host: HostFacts | null | undefined,
): boolean {
  const className = readClassName(claimTemplate)
  if (!host?.storageClasses || findHostStorageClass(className, host)) return false
  const namespace = read.scalarAsString(object, ['metadata', 'namespace'])
  const prefix = `${read.string(claimTemplate, ['metadata', 'name'])}-${name}-`
  const boundClaims = (host.virtualClusters ?? [])
    .flatMap((cluster) => (cluster.namespace === namespace ? (cluster.claims ?? []) : []))
    .filter((claim) => claim.name.startsWith(prefix) && Number(claim.name.slice(prefix.length)) < replicas)
    .filter(
      ({ phase, storageClass }) => phase === 'Bound' && [unsetClassName, storageClass].includes(className),
    )
  return replicas > 0 && boundClaims.length === replicas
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

function buildEbsDriverCheck(driver: EbsDriver): HostCheck {
  const ruleId = ebsDriverRuleId
  if (driver === cloudDiskDrivers.ebsAutoMode)
    return { ...buildClusterObjectCheck('CSIDriver', driver), ruleId }
  const addOnCheck = buildClusterObjectCheck('CSIDriver', cloudDiskDrivers.ebsAddOn)
  const help: HostCheck['help'] = {
    title: t`Install ${cloudDiskDrivers.ebsAddOn}`,
    // For commands, the label is a caption that says when they apply.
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
    // AWS's policy reference has this ARN. The driver's install guide wrongly adds `service-role/`.
    ['--attach-policy-arn', 'arn:aws:iam::aws:policy/AmazonEBSCSIDriverPolicyV2'],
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
    // OpenShift comes with a default class in a cloud, but not if it is installed on bare metal.
    title:
      platform === 'openshift'
        ? t`On bare metal, a default storage class was added`
        : t`The host cluster has a default storage class`,
    command: formatCommandText('kubectl get', 'storageclass'),
    ruleId: 'storageclass-unset',
  }
}

/** Builds the check that a class exists, with its manifest if the user may have to create it. */
function buildNamedClassCheck(className: string, known: StatedAndReadHostFacts): HostCheck {
  const check = { ...buildClusterObjectCheck('StorageClass', className), ruleId: 'storageclass-not-builtin' }
  const classToCreate = findClassToCreate(className, known)
  if (!classToCreate) return check
  const help = buildManifestHelp(classToCreate)
  if (known.host?.storageClasses) return { ...check, help }
  // The platforms include classes for the other disk types, so only the facts can show that one is missing.
  if (![hyperdiskBalanced, 'gp3'].includes(classToCreate.diskType)) return check
  // Without the classes, no finding says this.
  const caution = describeMixedMachines(known)
  return { ...check, help: { ...help, ...(caution && { caution }) } }
}

/**
 * Offers the manifest of a class. The label is the text of the button that copies it. If we do not know the
 * EBS driver, the main manifest is for the add-on, and a variant is for Auto Mode.
 */
function buildManifestHelp(classToCreate: ClassToCreate): NonNullable<HostCheck['help']> {
  const { driver } = classToCreate
  const { ebsAddOn, ebsAutoMode } = cloudDiskDrivers
  const text = formatClassManifest(classToCreate, driver ?? `${ebsAddOn} # Auto Mode: ${ebsAutoMode}`)
  const help = { label: t`Copy its manifest`, kind: 'manifest', text } as const
  if (driver !== null) return help
  const autoModeText = formatClassManifest(classToCreate, ebsAutoMode)
  return { ...help, otherHostVariant: { label: t`Copy it for Auto Mode`, text: autoModeText } }
}
