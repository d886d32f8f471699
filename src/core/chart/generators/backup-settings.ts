import type { Path } from '../../text/json.ts'
import { isComputedAt, manifestIn, withManifestValue } from '../../text/values/manifest-text.ts'
import { get, read } from '../../text/values/tree.ts'
import type { Platform } from '../facts/platform.ts'
import { backupApp, type BackupJob, type BackupSetting, s3Provider, secretSources } from './backup-job.ts'
import { writeFlow } from '../../text/values/write-document.ts'

const template = ['spec', 'jobTemplate', 'spec', 'template']
const pod = [...template, 'spec']
const securityContext = [...pod, 'securityContext']

const variables = {
  keep: 'KEEP',
  bucket: 'BUCKET',
  endpoint: 'RCLONE_S3_ENDPOINT',
  region: 'RCLONE_S3_REGION',
  provider: 'RCLONE_S3_PROVIDER',
}

const textAt = (manifest: string, path: Path): string => read.scalar(manifestIn(manifest).object, path)
const listAt = (manifest: string, path: Path) => read.list(manifestIn(manifest).object, path)
const has = (manifest: string, path: Path): boolean => get(manifestIn(manifest).object, path) !== undefined

/** The path of the item with a name. If there is none, it is the place after the last item. */
function itemPath(manifest: string, list: Path, name: string): Path {
  const names = listAt(manifest, list).map((item) => read.text(item, ['name']))
  return [...list, String(names.includes(name) ? names.lastIndexOf(name) : names.length)]
}

function storePath(manifest: string): Path {
  const named = itemPath(manifest, [...pod, 'containers'], 'store')
  return has(manifest, named) ? named : [...pod, 'containers', '0']
}

function settingPath(manifest: string, setting: 'schedule' | 'secret' | keyof typeof variables): Path {
  if (setting === 'schedule') return ['spec', 'schedule']
  if (setting === 'secret') return [...storePath(manifest), 'envFrom']
  return itemPath(manifest, [...storePath(manifest), 'env'], variables[setting])
}

const variableOf = (manifest: string, setting: keyof typeof variables): string =>
  textAt(manifest, [...settingPath(manifest, setting), 'value'])

/** The claim is not among the manifests, so its size is only a comment in this line. */
const claimLine = /^(?! *#).*\bclaimName\b.*/m
const sizeComment = / # ?size: *(\d\S*)/

/** A job that cannot be read still counts, so that the form adds no second one. */
export function isBackupJob(manifest: string): boolean {
  if (!manifest.includes(backupApp)) return false
  const { kind, object } = manifestIn(manifest)
  const app = textAt(manifest, [...template, 'metadata', 'labels', 'app'])
  return kind === 'CronJob' && (!object || app === backupApp)
}

/** The settings of the CronJob, which the user may have edited. */
export function readBackupJob(manifest: string): BackupJob {
  const isS3 = manifestIn(manifest).object
    ? has(manifest, settingPath(manifest, 'bucket'))
    : manifest.includes(variables.bucket)
  const secrets = listAt(manifest, settingPath(manifest, 'secret')).map((source) =>
    read.scalar(source, ['secretRef', 'name']),
  )
  return {
    storage: isS3 ? 's3' : 'volume',
    schedule: textAt(manifest, settingPath(manifest, 'schedule')),
    keep: variableOf(manifest, 'keep'),
    size: claimLine.exec(manifest)?.[0].match(sizeComment)?.[1] ?? '',
    bucket: variableOf(manifest, 'bucket'),
    endpoint: variableOf(manifest, 'endpoint'),
    region: variableOf(manifest, 'region'),
    secret: secrets.find(Boolean) ?? '',
    isOpenShift: !has(manifest, [...securityContext, 'runAsUser']),
  }
}

/** The image that takes the snapshot, if the user has replaced that of etcd. */
export function ownSnapshotImage(manifest: string): string | null {
  const path = [...itemPath(manifest, [...pod, 'initContainers'], 'snapshot'), 'image']
  return isComputedAt(manifest, path) ? null : textAt(manifest, path) || null
}

/** Whether a setting can be neither judged nor edited, because it comes from a template or a ConfigMap, for example. */
export function isBackupSettingLocked(manifest: string, setting: BackupSetting): boolean {
  if (setting === 'size') return !claimLine.test(manifest)
  const path = settingPath(manifest, setting)
  if (isComputedAt(manifest, path)) return true
  if (setting === 'schedule') return false
  if (setting === 'secret')
    return listAt(manifest, path).some((source, index) => index > 0 || !get(source, ['secretRef']))
  return has(manifest, [...path, 'valueFrom']) || listAt(manifest, path.slice(0, -1)).length === 0
}

const withVariable = (manifest: string, setting: keyof typeof variables, value: string): string =>
  withManifestValue(manifest, settingPath(manifest, setting), { name: variables[setting], value })

/** Changes one setting, and leaves the other lines as they are. */
export function withBackupSetting(manifest: string, setting: BackupSetting, text: string): string {
  const job = readBackupJob(manifest)
  if (job[setting] === text || isBackupSettingLocked(manifest, setting)) return manifest
  if (setting === 'size')
    return manifest.replace(claimLine, (line) => line.replace(sizeComment, '') + (text && ` # size: ${text}`))
  const path = settingPath(manifest, setting)
  if (setting === 'schedule') return withManifestValue(manifest, path, text)
  if (setting === 'secret') {
    return job.secret && text
      ? withManifestValue(manifest, [...path, '0', 'secretRef', 'name'], text)
      : withManifestValue(manifest, path, text ? [{ secretRef: { name: text } }] : [], secretSources(text))
  }
  const next = withVariable(manifest, setting, text)
  const hasOurProvider = variableOf(manifest, 'provider') === s3Provider(job.endpoint)
  return setting === 'endpoint' && hasOurProvider ? withVariable(next, 'provider', s3Provider(text)) : next
}

/** Adds or removes our fixed user. Another one stays. */
export function withBackupUser(manifest: string, isOpenShift: boolean): string {
  const user = { runAsUser: 65532, fsGroup: 65532 }
  const { runAsNonRoot, runAsUser, fsGroup, ...rest } = read.map(manifestIn(manifest).object, securityContext)
  if (!runAsNonRoot || [runAsUser, fsGroup].some((id) => id !== undefined && id !== user.runAsUser))
    return manifest
  const context = { runAsNonRoot, ...(!isOpenShift && user), ...rest }
  const inThisOrder = writeFlow(context, { isJson: false, lineStart: null, step: '' })
  return withManifestValue(manifest, securityContext, context, inThisOrder)
}

/**
 * GKE Autopilot lowers the limit of scratch space to its request, which must then hold two copies of a full store of 2 GiB. Another
 * request of the user stays. Source: kelos-dev/kelos pull request 296.
 */
export function withBackupScratch(manifest: string, platform: Platform | null): string {
  const [from, to] = platform === 'gke' ? ['400Mi', '4500Mi'] : ['4500Mi', '400Mi']
  return manifest.replace(`128Mi, ephemeral-storage: ${from}}`, `128Mi, ephemeral-storage: ${to}}`)
}

const etcdNodes = 'affinity: {nodeAffinity: {{ toJson $etcd.scheduling.affinity.nodeAffinity }}}'

/** Whether the job takes the node affinity of etcd, besides its node selector. An affinity of the user stays. */
export function withBackupAffinity(manifest: string, isOn: boolean): string {
  const without = manifest
    .split('\n')
    .filter((line) => line.trim() !== etcdNodes)
    .join('\n')
  if (!isOn || /\baffinity"?:/.test(without)) return without
  return without.replace(
    /^( +)nodeSelector: \{\{ toJson \$etcd/m,
    (line, indent: string) => `${indent}${etcdNodes}\n${line}`,
  )
}
