import { hasBackupLabels } from '../../../chart/generators/backup-labels.ts'
import type { JsonObject, Path } from '../../../text/json.ts'
import { read } from '../../../text/values/tree.ts'
import { type ReleasePart, findContainerSetting, findPartSetting } from '../resources/part-settings.ts'

// The settings behind those fields of a pod that are not simply below its part or container.

/** Before 0.25, each of these programs comes from an init container with an image of its own. */
const componentKeys: ReadonlyMap<string | null, string> = new Map([
  ['kube-apiserver', 'apiServer'],
  ['kube-controller-manager', 'controllerManager'],
  ['kube-scheduler-manager', 'scheduler'],
])

export function findImageSetting(
  values: JsonObject,
  part: ReleasePart,
  container: string | null,
  key: 'image' | 'imagePullPolicy',
): Path {
  if (container === 'vcluster-copy') return findPartSetting(values, part, key)
  const component = componentKeys.get(container)
  return findContainerSetting(values, part, container, ...(component ? [component, key] : [key]))
}

export function findMetadataSetting(
  values: JsonObject,
  part: ReleasePart,
  holder: 'pod' | 'workload',
  key: 'labels' | 'annotations',
): Path {
  const path = findPartSetting(values, part, ...(holder === 'pod' ? ['pods', key] : [key]))
  const isInherited = part === 'backup' && key === 'labels' && hasBackupLabels(read.string(values, path))
  return isInherited ? findPartSetting(values, 'control-plane', key) : path
}
