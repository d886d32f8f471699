import { t } from '../../../i18n/index.ts'
import { placeholderPoolLabel, poolLabels } from '../../chart/facts/node-labels.ts'
import { isObject, type JsonObject, type Path } from '../../text/json.ts'
import { splitDottedPath, read } from '../../text/values/tree.ts'
import { listMissingBackupBucketPaths } from './host-manifests.ts'
import { valuePaths } from './paths.ts'
import { listMissingSnapshotLocationPaths } from './snapshots.ts'

// Some settings need a value that only the user knows, such as the host name of an Ingress or the address of
// a database. This file finds those that are still missing, so that the wizard can ask for them.

/** A kind of input that only the user can give. */
interface UserInput {
  /** The name of its form field. */
  readonly title: () => string
  /** What to enter. */
  readonly help: () => string
  /** Describes the input in the to-do comment of the values file, which is never translated. */
  readonly todoCommentText: string
  /**
   * Set if the setting already exists, and has a placeholder that the input replaces. For example, a node
   * selector may have a pool label with an empty value. The path of such an input is the path of the setting,
   * followed by a name for the placeholder: `…nodeSelector.POOL`.
   */
  readonly isPlaceholderInSetting?: true
  /** Returns the paths at which the effective values need this input and lack it. */
  readonly findMissingPaths: (values: JsonObject) => readonly Path[]
}

const ingressPath = splitDottedPath('controlPlane.ingress')
const tlsRoutePath = splitDottedPath('controlPlane.tlsRoute')

/**
 * Whether the Ingress or TLSRoute at `path` is enabled, but still has the example host of the chart defaults.
 */
export const isEnabledWithExampleHostname = (values: JsonObject, path: Path): boolean =>
  read.isTrue(values, [...path, 'enabled']) && read.string(values, [...path, 'host']) === 'my-host.com'

/** Whether a TLSRoute is enabled that belongs to no Gateway. */
const lacksGateway = (values: JsonObject): boolean =>
  read.isTrue(values, [...tlsRoutePath, 'enabled']) &&
  read.list(values, [...tlsRoutePath, 'parentRefs']).length === 0 &&
  read.list(values, [...tlsRoutePath, 'spec', 'parentRefs']).length === 0

const lacksDatabaseConnection = (values: JsonObject): boolean =>
  read.isTrue(values, valuePaths.externalDatabaseEnabled) &&
  [valuePaths.externalDataSource, [...valuePaths.externalDatabase, 'connector']].every(
    (path) => read.string(values, path).trim() === '',
  )

const etcdEndpointPath = [...valuePaths.externalEtcd, 'endpoint']

const lacksEtcdEndpoint = (values: JsonObject): boolean =>
  read.isTrue(values, valuePaths.externalEtcdEnabled) && read.string(values, etcdEndpointPath).trim() === ''

/** The `claimName` paths of the `dataVolume` entries that refer to a volume claim without naming one. */
export function findUnnamedClaimPaths(values: JsonObject): readonly Path[] {
  const claimNamePaths: Path[] = []
  for (const [index, volume] of read.list(values, valuePaths.dataVolume).entries()) {
    const claim = isObject(volume) ? volume['persistentVolumeClaim'] : undefined
    const isUnnamed = isObject(claim) && read.string(claim, ['claimName']) === ''
    if (isUnnamed)
      claimNamePaths.push([...valuePaths.dataVolume, String(index), 'persistentVolumeClaim', 'claimName'])
  }
  return claimNamePaths
}

const apiServerArgsPath = [...valuePaths.k8sDistro, 'apiServer', 'extraArgs']

/**
 * Returns the paths of the required OIDC flags that are missing although another OIDC flag is set. Such a
 * flag is not in the list at all, not even as a placeholder. So its path has the name of the flag instead of
 * a list index: `…extraArgs.--oidc-client-id`.
 */
export function findMissingOidcFlags(
  values: JsonObject,
  requiredFlagSuffixes = ['issuer-url', 'client-id'],
): readonly Path[] {
  const args = read
    .list(values, apiServerArgsPath)
    .filter((arg) => typeof arg === 'string')
    .map((arg) => arg.replaceAll('_', '-'))
  const usesOidcFlags = args.some((arg) => arg.startsWith('--oidc-'))
  const usesConfigFile = args.some((arg) => arg.startsWith('--authentication-config'))
  if (!usesOidcFlags || usesConfigFile) return []
  // A flag with nothing after its `=` counts as missing.
  const isSet = (flag: string): boolean => args.some((arg) => arg.startsWith(flag) && arg !== `${flag}=`)
  const missingFlags = requiredFlagSuffixes.map((name) => `--oidc-${name}`).filter((flag) => !isSet(flag))
  return missingFlags.map((flag) => [...apiServerArgsPath, flag])
}

const nodeSelectorPath = splitDottedPath('controlPlane.statefulSet.scheduling.nodeSelector')

/**
 * Whether a node pool label in the node selector has an empty value. Other labels, such as
 * `node-role.kubernetes.io/infra`, may be empty.
 */
const lacksNodePoolName = (values: JsonObject): boolean =>
  poolLabels.some((label) => read.object(values, nodeSelectorPath)[label] === '')

/** Whether the node selector still has the example label that is written while the platform is unknown. */
function hasExamplePoolLabel(values: JsonObject): boolean {
  return Boolean(read.object(values, nodeSelectorPath)[placeholderPoolLabel])
}

// A node selector has two placeholders, which need different paths.
export const poolNamePlaceholderPath = [...nodeSelectorPath, 'POOL']
export const poolLabelPlaceholderPath = [...nodeSelectorPath, 'LABEL']

const apiAddressTexts = { title: () => t`Address of the API`, todoCommentText: 'the address of the API' }

const requiredInputs: readonly UserInput[] = [
  {
    ...apiAddressTexts,
    help: () => t`The DNS name that leads to your Ingress controller, without https://`,
    findMissingPaths: (values) =>
      isEnabledWithExampleHostname(values, ingressPath) ? [[...ingressPath, 'host']] : [],
  },
  {
    ...apiAddressTexts,
    help: () => t`The DNS name that leads to your Gateway, without https://`,
    findMissingPaths: (values) =>
      isEnabledWithExampleHostname(values, tlsRoutePath) ? [[...tlsRoutePath, 'host']] : [],
  },
  {
    title: () => t`Gateway`,
    help: () => t`Its namespace and name, such as infra/public`,
    todoCommentText: 'the Gateway that serves the API',
    findMissingPaths: (values) => (lacksGateway(values) ? [[...tlsRoutePath, 'parentRefs']] : []),
  },
  {
    title: () => t`Connection string`,
    help: () => t`Address, user and password of your database`,
    todoCommentText: 'the connection string of your database',
    findMissingPaths: (values) => (lacksDatabaseConnection(values) ? [valuePaths.externalDataSource] : []),
  },
  {
    title: () => t`Address of your etcd`,
    help: () => t`Host and port, without https://`,
    todoCommentText: 'host and port of your etcd',
    findMissingPaths: (values) => (lacksEtcdEndpoint(values) ? [etcdEndpointPath] : []),
  },
  {
    title: () => t`Volume claim`,
    help: () => t`The name of your existing volume claim`,
    todoCommentText: 'the name of your volume claim',
    findMissingPaths: findUnnamedClaimPaths,
  },
  {
    title: () => t`Node pool`,
    help: () => t`Its name in your host cluster`,
    todoCommentText: 'the name of your node pool',
    isPlaceholderInSetting: true,
    findMissingPaths: (values) => (lacksNodePoolName(values) ? [poolNamePlaceholderPath] : []),
  },
  {
    title: () => t`Label of the pool`,
    help: () => t`The node label that contains the name of the pool.`,
    todoCommentText: 'the label of your node pool',
    isPlaceholderInSetting: true,
    findMissingPaths: (values) => (hasExamplePoolLabel(values) ? [poolLabelPlaceholderPath] : []),
  },
  {
    title: () => t`Snapshot location`,
    help: () => t`Your bucket, repository or volume claim`,
    todoCommentText: 'where to store snapshots',
    findMissingPaths: listMissingSnapshotLocationPaths,
  },
  {
    title: () => t`Bucket URL`,
    help: () => t`Where the backups are stored`,
    todoCommentText: 'the S3 bucket for backups, as BUCKET in the CronJob',
    isPlaceholderInSetting: true,
    findMissingPaths: listMissingBackupBucketPaths,
  },
  {
    title: () => t`Issuer URL`,
    help: () => t`From your identity provider`,
    todoCommentText: 'the URL of your identity provider',
    findMissingPaths: (values) => findMissingOidcFlags(values, ['issuer-url']),
  },
  {
    title: () => t`Client ID`,
    help: () => t`From your identity provider`,
    todoCommentText: 'the client ID at your identity provider',
    findMissingPaths: (values) => findMissingOidcFlags(values, ['client-id']),
  },
]

/** An input that only the user can give, with the setting that it belongs to. */
export interface UserInputAtPath extends Omit<UserInput, 'findMissingPaths'> {
  readonly path: Path
}

/** Finds all inputs that the effective values need and lack. */
export const findMissingUserInputs = (values: JsonObject): readonly UserInputAtPath[] =>
  requiredInputs.flatMap(({ findMissingPaths, ...input }) =>
    findMissingPaths(values).map((path) => ({ path, ...input })),
  )

/**
 * Inputs that only some users need. For example, an empty registry is normal, but not for a cluster without
 * internet access. The wizard asks for such an input only if the values file has a to-do comment for it.
 */
export const optionalUserInputs: readonly UserInputAtPath[] = [
  {
    path: splitDottedPath('controlPlane.advanced.defaultImageRegistry'),
    title: () => t`Private registry`,
    help: () => t`The registry that mirrors all images, without https://`,
    todoCommentText: 'the registry that mirrors all images',
  },
  {
    path: splitDottedPath('controlPlane.endpoint'),
    title: () => t`Address of the API`,
    help: () => t`Host and port of a load balancer in front of port 8443 of the control-plane machines`,
    todoCommentText: 'host and port of the load balancer in front of the machines',
  },
]

export const listTodoCommentTexts = (): readonly string[] =>
  [...requiredInputs, ...optionalUserInputs].map(({ todoCommentText }) => todoCommentText)
