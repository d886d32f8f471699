import { valuePaths } from '../../../../cluster/topology/paths.ts'
import type { JsonObject } from '../../../../text/json.ts'
import { getAtPath, read } from '../../../../text/values/tree.ts'
import type { RuleContext } from '../../../engine/rule.ts'
import { listChartMountFolders } from '../../persistence/pod-volumes.ts'
import { getContextPaths, listHostPods } from '../../../../cluster/topology/pods/host-pods.ts'
import { listObjectsRenderedWithoutPlaceholders } from '../../manifests/rendered-objects.ts'

// Works out from the volumes and mounts in the values whether a file is missing in the container of the
// control plane, or cannot be written. In case of doubt, the file counts as present and writable.

/**
 * Why the container lacks a file: no mount contains its path, the path is the root folder of a volume instead
 * of a file, or the mounted volume has no such file.
 */
export type MissingFileCause =
  | { readonly kind: 'no-mount' }
  | { readonly kind: 'is-volume-folder' | 'not-in-volume'; readonly volumeName: string }

/**
 * The folders that the image, the kubelet or Vault's sidecar provides. Source: loft-sh/vcluster
 * Dockerfile.release@v0.36.1.
 */
const builtInFolders = [
  '/dev/',
  '/proc/',
  '/vault/',
  '/run/secrets/',
  '/var/run/secrets/',
  '/usr/share/ca-certificates/',
]
/**
 * Matches the CA bundles of the image, such as `/etc/ssl/cert.pem` and `/etc/ssl/certs/ca-certificates.crt`.
 */
const caBundlePattern = /^\/etc\/ssl[\d.]*\/(?:cert\.pem|certs\/ca-cert)/
/** Matches a reference to an annotation of the pod, such as `metadata.annotations['policy']`. */
const annotationReferencePattern = /^metadata\.annotations\['(?<key>[\w-]+)'\]$/

/** The root of a volume of these types is always a folder. */
const folderVolumeTypes = ['configMap', 'secret', 'projected', 'downwardAPI']

/**
 * Says why the container lacks the file at this absolute path. Returns null if it has the file or may have
 * it.
 */
export function findMissingFileCause(context: RuleContext, filePath: string): MissingFileCause | null {
  const mount = findDeepestMount(read.objectList(context.values, valuePaths.addVolumeMounts), filePath)
  if (mount) return findCauseInMount(context, mount, filePath)
  return isProvidedByImageOrChart(context, filePath) ? null : { kind: 'no-mount' }
}

/** Matches an absolute path without a variable or a template, such as `/etc/audit/policy.yaml`. */
const literalAbsolutePathPattern = /^\/[^${]*$/
/** Matches `//`, `/./` and `/../`. */
const unnormalisedSegmentPattern = /\/\.{0,2}\//

export const isComparablePath = (filePath: string): boolean =>
  literalAbsolutePathPattern.test(filePath) && !unnormalisedSegmentPattern.test(filePath)

/** Says why the container cannot write to this path. Returns null if it can or may. */
export function findWriteObstacle(
  context: RuleContext,
  filePath: string,
): 'read-only-mount' | 'read-only-root' | 'not-root' | null {
  const pods = listHostPods(listObjectsRenderedWithoutPlaceholders(context), context.values)
  const workload = pods.find(({ part }) => part === 'control-plane')?.workload
  const container = workload?.containers.find(({ name }) => name === 'syncer')
  const isBuiltIn = builtInFolders.some((folder) => filePath.startsWith(folder))
  if (!container || !isComparablePath(filePath) || isBuiltIn) return null
  const mount = findDeepestMount(read.objectList(container, ['volumeMounts']), filePath)
  if (mount) {
    const volume = read.objectList(workload?.podSpec, ['volumes']).find(({ name }) => name === mount['name'])
    const isReadOnly = mount['readOnly'] === true || folderVolumeTypes.some((type) => volume?.[type])
    return isReadOnly ? 'read-only-mount' : null
  }
  if (read.isTrue(container, ['securityContext', 'readOnlyRootFilesystem'])) return 'read-only-root'
  return isControlPlaneNonRoot(context) && !isInFolder(filePath, '/var/tmp') ? 'not-root' : null
}

export function isControlPlaneNonRoot({ values, cluster }: RuleContext): boolean {
  const { pod, container } = getContextPaths('control-plane')
  const readField = (key: string) =>
    getAtPath(values, [...container, key]) ?? getAtPath(values, [...pod, key])
  const userId = readField('runAsUser')
  if (typeof userId === 'number') return userId !== 0
  return cluster.platform === 'openshift' || readField('runAsNonRoot') === true
}

/** Of the mounts that contain the file, the deepest one counts. */
function findDeepestMount(mounts: readonly JsonObject[], filePath: string): JsonObject | undefined {
  const [deepestMount] = mounts
    .filter((mount) => readMountPath(mount) !== '' && isInFolder(filePath, readMountPath(mount)))
    .toSorted((a, b) => readMountPath(b).length - readMountPath(a).length)
  return deepestMount
}

function isProvidedByImageOrChart(context: RuleContext, filePath: string): boolean {
  if (builtInFolders.some((folder) => filePath.startsWith(folder))) return true
  if (caBundlePattern.test(filePath)) return true
  return listChartMountFolders(context).some((folder) => isInFolder(filePath, folder))
}

function findCauseInMount(
  context: RuleContext,
  mount: JsonObject,
  filePath: string,
): MissingFileCause | null {
  const volumeName = read.string(mount, ['name'])
  const volume = read
    .objectList(context.values, valuePaths.addVolumes)
    .find(({ name }) => name === volumeName)
  // `subPathExpr` chooses the mounted part of the volume with environment variables, whose values we do not
  // know.
  const isContentUnknown = !volume || 'subPathExpr' in mount
  if (isContentUnknown) return null

  const pathBelowMount = filePath.slice(readMountPath(mount).length)
  const pathInVolume = (read.string(mount, ['subPath']) + pathBelowMount).replace(/^\//, '')
  // An empty path is the root of the volume, which may be a folder instead of a file.
  const isVolumeFolder = pathInVolume === '' && folderVolumeTypes.some((type) => type in volume)
  if (isVolumeFolder) return { kind: 'is-volume-folder', volumeName }
  return mayVolumeHaveFile(context, volume, pathInVolume) ? null : { kind: 'not-in-volume', volumeName }
}

function mayVolumeHaveFile(context: RuleContext, volume: JsonObject, pathInVolume: string): boolean {
  // An emptyDir starts empty, but another container may write files to it.
  if ('emptyDir' in volume) return hasOtherContainers(context.values)
  const fileNames = listVolumeFiles(context, volume)
  if (fileNames === null) return true
  // A name with a template, such as `{{ .Release.Name }}.yaml`, may become any name.
  return fileNames.some((name) => name === pathInVolume || name.includes('{{'))
}

function hasOtherContainers(values: JsonObject): boolean {
  return ['initContainers', 'sidecarContainers'].some(
    (key) => read.list(values, [...valuePaths.controlPlaneStatefulSet, key]).length > 0,
  )
}

/**
 * Lists the files in a volume, from its `items` or from a ConfigMap that the chart renders. Returns null if
 * neither shows them.
 */
function listVolumeFiles(
  { values, renderedChart }: RuleContext,
  volume: JsonObject,
): readonly string[] | null {
  const items = ['configMap', 'secret', 'downwardAPI'].flatMap((key) =>
    read.objectList(volume, [key, 'items']),
  )
  if (items.length > 0) {
    return items
      .filter((item) => !refersToMissingAnnotation(values, item))
      .map((item) => read.string(item, ['path']))
  }
  const configMapName = getAtPath(volume, ['configMap', 'name'])
  const configMap = renderedChart?.objects.find(
    (object) => object['kind'] === 'ConfigMap' && read.string(object, ['metadata', 'name']) === configMapName,
  )
  if (!configMap) return null
  return ['data', 'binaryData'].flatMap((key) => Object.keys(read.object(configMap, [key])))
}

/** An item of the downward API that refers to an annotation needs that annotation on the pod. */
function refersToMissingAnnotation(values: JsonObject, item: JsonObject): boolean {
  const fieldPath = read.string(item, ['fieldRef', 'fieldPath'])
  const key = annotationReferencePattern.exec(fieldPath)?.groups?.['key']
  if (key === undefined) return false
  const annotations = read.object(values, [...valuePaths.controlPlaneStatefulSet, 'pods', 'annotations'])
  return !(key in annotations)
}

/** A folder also counts as being in itself. */
function isInFolder(filePath: string, folder: string): boolean {
  return `${filePath}/`.startsWith(`${folder}/`)
}

/** Returns the `mountPath` without a final slash. */
function readMountPath(mount: JsonObject): string {
  return read.string(mount, ['mountPath']).replace(/\/$/, '')
}
