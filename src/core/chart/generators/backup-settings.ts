import type { Path } from '../../text/json.ts'
import {
  isManifestValueComputed,
  readEmbeddedManifest,
  setManifestValue,
} from '../../text/values/manifest-text.ts'
import { getAtPath, read } from '../../text/values/tree.ts'
import type { Platform } from '../facts/platform.ts'
import {
  backupAppLabel,
  type BackupJob,
  type BackupSetting,
  chooseS3Provider,
  formatSecretEnvSources,
} from './backup-job.ts'
import { formatFlowValue } from '../../text/values/format-value.ts'

// Reads and edits the settings of the etcd backup CronJob in the text of its manifest. The user may have
// changed that text by hand, so each edit touches only the lines that it must.

const templatePath = ['spec', 'jobTemplate', 'spec', 'template']
const podPath = [...templatePath, 'spec']
const securityContextPath = [...podPath, 'securityContext']

const variableNames = {
  keep: 'KEEP',
  bucket: 'BUCKET',
  endpoint: 'RCLONE_S3_ENDPOINT',
  region: 'RCLONE_S3_REGION',
  provider: 'RCLONE_S3_PROVIDER',
}

const readText = (manifest: string, path: Path): string =>
  read.scalarAsString(readEmbeddedManifest(manifest).object, path)
const readList = (manifest: string, path: Path) => read.list(readEmbeddedManifest(manifest).object, path)
const hasValue = (manifest: string, path: Path): boolean =>
  getAtPath(readEmbeddedManifest(manifest).object, path) !== undefined

/** Returns the path of the list item with a name. If there is none, returns the path after the last item. */
function findItemPath(manifest: string, list: Path, name: string): Path {
  const names = readList(manifest, list).map((item) => read.string(item, ['name']))
  return [...list, String(names.includes(name) ? names.lastIndexOf(name) : names.length)]
}

function findStoreContainerPath(manifest: string): Path {
  const namedContainerPath = findItemPath(manifest, [...podPath, 'containers'], 'store')
  return hasValue(manifest, namedContainerPath) ? namedContainerPath : [...podPath, 'containers', '0']
}

function findSettingPath(
  manifest: string,
  setting: 'schedule' | 'secret' | keyof typeof variableNames,
): Path {
  if (setting === 'schedule') return ['spec', 'schedule']
  if (setting === 'secret') return [...findStoreContainerPath(manifest), 'envFrom']
  return findItemPath(manifest, [...findStoreContainerPath(manifest), 'env'], variableNames[setting])
}

const readVariable = (manifest: string, setting: keyof typeof variableNames): string =>
  readText(manifest, [...findSettingPath(manifest, setting), 'value'])

/** Matches the line with `claimName`, unless it is commented out. */
const claimLine = /^(?! *#).*\bclaimName\b.*/m
/**
 * Matches ` # size: 20Gi` in that line. The claim is not among the manifests, so only this comment records
 * its size.
 */
const sizeComment = / # ?size: *(\d\S*)/

/**
 * Checks whether a manifest is our backup job. A job that cannot be parsed still counts, so that the form
 * does not add a second one.
 */
export function isBackupJob(manifest: string): boolean {
  if (!manifest.includes(backupAppLabel)) return false
  const { kind, object } = readEmbeddedManifest(manifest)
  const app = readText(manifest, [...templatePath, 'metadata', 'labels', 'app'])
  return kind === 'CronJob' && (!object || app === backupAppLabel)
}

/** Reads the settings from the CronJob. */
export function readBackupJob(manifest: string): BackupJob {
  // If the job cannot be parsed, its text decides.
  const isS3 = readEmbeddedManifest(manifest).object
    ? hasValue(manifest, findSettingPath(manifest, 'bucket'))
    : manifest.includes(variableNames.bucket)
  const secrets = readList(manifest, findSettingPath(manifest, 'secret')).map((source) =>
    read.scalarAsString(source, ['secretRef', 'name']),
  )
  return {
    storage: isS3 ? 's3' : 'volume',
    schedule: readText(manifest, findSettingPath(manifest, 'schedule')),
    keep: readVariable(manifest, 'keep'),
    size: claimLine.exec(manifest)?.[0].match(sizeComment)?.[1] ?? '',
    bucket: readVariable(manifest, 'bucket'),
    endpoint: readVariable(manifest, 'endpoint'),
    region: readVariable(manifest, 'region'),
    secret: secrets.find(Boolean) ?? '',
    isOpenShift: !hasValue(manifest, [...securityContextPath, 'runAsUser']),
  }
}

/** Returns the image that takes the snapshot if the user has replaced etcd's image, and otherwise null. */
export function findCustomSnapshotImage(manifest: string): string | null {
  const path = [...findItemPath(manifest, [...podPath, 'initContainers'], 'snapshot'), 'image']
  return isManifestValueComputed(manifest, path) ? null : readText(manifest, path) || null
}

/**
 * Checks whether a setting can be neither judged nor edited, because it comes from a template or a ConfigMap,
 * for example.
 */
export function isBackupSettingLocked(manifest: string, setting: BackupSetting): boolean {
  if (setting === 'size') return !claimLine.test(manifest)
  const path = findSettingPath(manifest, setting)
  if (isManifestValueComputed(manifest, path)) return true
  if (setting === 'schedule') return false
  // The form can edit only a single source, which must be a Secret.
  if (setting === 'secret')
    return readList(manifest, path).some((source, index) => index > 0 || !getAtPath(source, ['secretRef']))
  const envPath = path.slice(0, -1)
  return hasValue(manifest, [...path, 'valueFrom']) || readList(manifest, envPath).length === 0
}

const setVariable = (manifest: string, setting: keyof typeof variableNames, value: string): string =>
  setManifestValue(manifest, findSettingPath(manifest, setting), { name: variableNames[setting], value })

/** Changes one setting, and leaves the other lines as they are. */
export function setBackupSetting(manifest: string, setting: BackupSetting, text: string): string {
  const job = readBackupJob(manifest)
  if (job[setting] === text || isBackupSettingLocked(manifest, setting)) return manifest
  if (setting === 'size')
    return manifest.replace(
      claimLine,
      (line) => line.replace(sizeComment, '') + (text ? ` # size: ${text}` : ''),
    )
  const path = findSettingPath(manifest, setting)
  if (setting === 'schedule') return setManifestValue(manifest, path, text)
  if (setting === 'secret') {
    const isRenamed = job.secret !== '' && text !== ''
    if (isRenamed) return setManifestValue(manifest, [...path, '0', 'secretRef', 'name'], text)
    const sources = text ? [{ secretRef: { name: text } }] : []
    return setManifestValue(manifest, path, sources, formatSecretEnvSources(text))
  }
  const updatedManifest = setVariable(manifest, setting, text)
  // The S3 provider follows the endpoint, unless the user chose one.
  const hasOurProvider = readVariable(manifest, 'provider') === chooseS3Provider(job.endpoint)
  return setting === 'endpoint' && hasOurProvider
    ? setVariable(updatedManifest, 'provider', chooseS3Provider(text))
    : updatedManifest
}

/** Adds our fixed user ID, or removes it for OpenShift. A user ID that the user chose is kept. */
export function setBackupUser(manifest: string, isOpenShift: boolean): string {
  const user = { runAsUser: 65532, fsGroup: 65532 }
  const { runAsNonRoot, runAsUser, fsGroup, ...rest } = read.object(
    readEmbeddedManifest(manifest).object,
    securityContextPath,
  )
  const hasCustomId = [runAsUser, fsGroup].some((id) => id !== undefined && id !== user.runAsUser)
  if (!runAsNonRoot || hasCustomId) return manifest
  const context = { runAsNonRoot, ...(!isOpenShift && user), ...rest }
  const contextYaml = formatFlowValue(context, { isJson: false, newlineWithIndent: null, indentStep: '' })
  return setManifestValue(manifest, securityContextPath, context, contextYaml)
}

/**
 * Adapts the requested scratch space to the platform. GKE Autopilot lowers the limit of scratch space to its
 * request, which must then hold two copies of a full store of 2 GiB. Another request of the user stays.
 * Source: kelos-dev/kelos pull request 296.
 */
export function setBackupScratchSpace(manifest: string, platform: Platform | null): string {
  const [from, to] = platform === 'gke' ? ['400Mi', '4500Mi'] : ['4500Mi', '400Mi']
  return manifest.replace(`128Mi, ephemeral-storage: ${from}}`, `128Mi, ephemeral-storage: ${to}}`)
}

const etcdAffinityLine = 'affinity: {nodeAffinity: {{ toJson $etcd.scheduling.affinity.nodeAffinity }}}'

/**
 * Adds or removes the line that gives the job the node affinity of etcd. An affinity that the user wrote is
 * kept.
 */
export function setBackupAffinity(manifest: string, isOn: boolean): string {
  const withoutEtcdAffinity = manifest
    .split('\n')
    .filter((line) => line.trim() !== etcdAffinityLine)
    .join('\n')
  if (!isOn || /\baffinity"?:/.test(withoutEtcdAffinity)) return withoutEtcdAffinity
  // Insert the line above etcd's node selector, with the same indentation.
  return withoutEtcdAffinity.replace(
    /^( +)nodeSelector: \{\{ toJson \$etcd/m,
    (line, indent: string) => `${indent}${etcdAffinityLine}\n${line}`,
  )
}
