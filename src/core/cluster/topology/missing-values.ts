import { t } from '../../../i18n/index.ts'
import { getPoolLabel, poolLabels } from '../../chart/facts/node-labels.ts'
import { isObject, type JsonObject, type Path } from '../../text/json.ts'
import { splitDottedPath, read } from '../../text/values/tree.ts'
import { findMissingBackupBucket } from './host-manifests.ts'
import { paths } from './paths.ts'
import { findMissingSnapshotTarget } from './snapshots.ts'

// Some settings need a value that only the user knows, such as the host name of an Ingress or the address of
// a database. This file finds those that are still missing, so that the wizard can ask for them.

/** A kind of input that only the user can give. */
interface UserInput {
  /** The name of its form field. */
  readonly title: () => string
  /** What to enter. */
  readonly help: () => string
  /** Describes the input in the to-do comment of the values file, which is never translated. */
  readonly words: string
  /**
   * Whether the input replaces a placeholder inside a setting. Its path is then not a real one, but ends in
   * the name of the placeholder, such as `BUCKET`.
   */
  readonly isVariable?: true
  /** Returns the paths at which the effective values need this input and lack it. */
  readonly find: (values: JsonObject) => readonly Path[]
}

const ingressPath = splitDottedPath('controlPlane.ingress')
const tlsRoutePath = splitDottedPath('controlPlane.tlsRoute')

/**
 * Whether the Ingress or TLSRoute at `path` is enabled, but still has the example host of the chart defaults.
 */
export const lacksHost = (values: JsonObject, path: Path): boolean =>
  read.flag(values, [...path, 'enabled']) && read.text(values, [...path, 'host']) === 'my-host.com'

/** Whether a TLSRoute is enabled that belongs to no Gateway. */
const lacksGateway = (values: JsonObject): boolean =>
  read.flag(values, [...tlsRoutePath, 'enabled']) &&
  read.list(values, [...tlsRoutePath, 'parentRefs']).length === 0 &&
  read.list(values, [...tlsRoutePath, 'spec', 'parentRefs']).length === 0

const lacksDatabase = (values: JsonObject): boolean =>
  read.flag(values, paths.externalDatabaseEnabled) &&
  [paths.dataSource, [...paths.externalDatabase, 'connector']].every(
    (path) => read.text(values, path).trim() === '',
  )

const etcdEndpointPath = [...paths.externalEtcd, 'endpoint']

const lacksEtcd = (values: JsonObject): boolean =>
  read.flag(values, paths.externalEtcdEnabled) && read.text(values, etcdEndpointPath).trim() === ''

/** The `claimName` paths of the `dataVolume` entries that refer to a volume claim without naming one. */
export function findUnnamedClaimPaths(values: JsonObject): readonly Path[] {
  const claimNamePaths: Path[] = []
  for (const [index, volume] of read.list(values, paths.dataVolume).entries()) {
    const claim = isObject(volume) ? volume['persistentVolumeClaim'] : undefined
    const isUnnamed = isObject(claim) && read.text(claim, ['claimName']) === ''
    if (isUnnamed)
      claimNamePaths.push([...paths.dataVolume, String(index), 'persistentVolumeClaim', 'claimName'])
  }
  return claimNamePaths
}

const apiServerArgsPath = [...paths.k8s, 'apiServer', 'extraArgs']

/**
 * The required OIDC flags that are missing although another OIDC flag is set. A missing flag has no list
 * index, so its path ends with its name: `…extraArgs.--oidc-client-id`.
 */
export function findMissingOidcFlags(
  values: JsonObject,
  names = ['issuer-url', 'client-id'],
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
  const missingFlags = names.map((name) => `--oidc-${name}`).filter((flag) => !isSet(flag))
  return missingFlags.map((flag) => [...apiServerArgsPath, flag])
}

const nodeSelectorPath = splitDottedPath('controlPlane.statefulSet.scheduling.nodeSelector')

/**
 * Whether a node pool label in the node selector has an empty value. Other labels, such as
 * `node-role.kubernetes.io/infra`, may be empty.
 */
const lacksPool = (values: JsonObject): boolean =>
  poolLabels.some((label) => read.map(values, nodeSelectorPath)[label] === '')

/** Whether the node selector still has the example label that is written while the platform is unknown. */
function hasExamplePoolLabel(values: JsonObject): boolean {
  const unknownPlatform = null
  return Boolean(read.map(values, nodeSelectorPath)[getPoolLabel(unknownPlatform)])
}

const apiAddressTexts = { title: () => t`Address of the API`, words: 'the address of the API' }

const requiredInputs: readonly UserInput[] = [
  {
    ...apiAddressTexts,
    help: () => t`The DNS name that leads to your Ingress controller, without https://`,
    find: (values) => (lacksHost(values, ingressPath) ? [[...ingressPath, 'host']] : []),
  },
  {
    ...apiAddressTexts,
    help: () => t`The DNS name that leads to your Gateway, without https://`,
    find: (values) => (lacksHost(values, tlsRoutePath) ? [[...tlsRoutePath, 'host']] : []),
  },
  {
    title: () => t`Gateway`,
    help: () => t`Its namespace and name, such as infra/public`,
    words: 'the Gateway that serves the API',
    find: (values) => (lacksGateway(values) ? [[...tlsRoutePath, 'parentRefs']] : []),
  },
  {
    title: () => t`Connection string`,
    help: () => t`Address, user and password of your database`,
    words: 'the connection string of your database',
    find: (values) => (lacksDatabase(values) ? [paths.dataSource] : []),
  },
  {
    title: () => t`Address of your etcd`,
    help: () => t`Host and port, without https://`,
    words: 'host and port of your etcd',
    find: (values) => (lacksEtcd(values) ? [etcdEndpointPath] : []),
  },
  {
    title: () => t`Volume claim`,
    help: () => t`The name of your existing volume claim`,
    words: 'the name of your volume claim',
    find: findUnnamedClaimPaths,
  },
  {
    title: () => t`Node pool`,
    help: () => t`Its name in your host cluster`,
    words: 'the name of your node pool',
    isVariable: true,
    find: (values) => (lacksPool(values) ? [[...nodeSelectorPath, 'POOL']] : []),
  },
  {
    title: () => t`Label of the pool`,
    help: () => t`The node label that contains the name of the pool.`,
    words: 'the label of your node pool',
    isVariable: true,
    find: (values) => (hasExamplePoolLabel(values) ? [[...nodeSelectorPath, 'LABEL']] : []),
  },
  {
    title: () => t`Snapshot location`,
    help: () => t`Your bucket, repository or volume claim`,
    words: 'where to store snapshots',
    find: findMissingSnapshotTarget,
  },
  {
    title: () => t`Bucket URL`,
    help: () => t`Where the backups of etcd are stored`,
    words: 'the S3 bucket for backups, as BUCKET in the CronJob',
    isVariable: true,
    find: findMissingBackupBucket,
  },
  {
    title: () => t`Issuer URL`,
    help: () => t`From your identity provider`,
    words: 'the URL of your identity provider',
    find: (values) => findMissingOidcFlags(values, ['issuer-url']),
  },
  {
    title: () => t`Client ID`,
    help: () => t`From your identity provider`,
    words: 'the client ID at your identity provider',
    find: (values) => findMissingOidcFlags(values, ['client-id']),
  },
]

/** An input that only the user can give, with the setting that it belongs to. */
export interface MissingValue extends Omit<UserInput, 'find'> {
  readonly path: Path
}

/** Finds all inputs that the effective values need and lack. */
export const findMissingUserValues = (values: JsonObject): readonly MissingValue[] =>
  requiredInputs.flatMap(({ find, ...rest }) => find(values).map((path) => ({ path, ...rest })))

/**
 * Inputs that no other setting needs. The wizard asks for one only if a starting point or the user has put a
 * to-do comment for it into the values file.
 */
export const requestedValues: readonly MissingValue[] = [
  {
    path: splitDottedPath('controlPlane.advanced.defaultImageRegistry'),
    title: () => t`Private registry`,
    help: () => t`The registry that mirrors all images, without https://`,
    words: 'the registry that mirrors all images',
  },
  {
    path: splitDottedPath('controlPlane.endpoint'),
    title: () => t`Address of the API`,
    help: () => t`Host and port of a load balancer in front of port 8443 of the control-plane machines`,
    words: 'host and port of the load balancer in front of the machines',
  },
]
