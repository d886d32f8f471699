import { describeHost } from './describe-host.ts'
import { t } from '../../i18n/index.ts'
import {
  type Config,
  describeMixedMachines,
  describePassedOverHardDisks,
  diffValues,
  findHostStorageClass,
  findUnmetKubeVersionForClass,
  type Path,
  getAtPath,
  limitHostToVolumeNodes,
} from '../../core/index.ts'
import type { HostFacts } from '../../core/cluster/host/index.ts'
import { findSettingTitle } from '../base/text/setting-title.ts'

/** The log of recent answers keeps the config before and after a paste under this ID. */
export const getPasteControlId = (pasteTimeMs: number): string => `host-facts/${pasteTimeMs}`

/** Names the values that pasted facts have changed, and the reason. */
export function describeChangedValues(before: Config, after: Config): readonly string[] {
  const { host } = after
  if (!host) return []
  const sentences = new Set<string>()
  const otherTitles = new Set<string>()
  for (const { path } of diffValues(before.overrides, after.overrides)) {
    if (path.at(-1) !== 'storageClass') {
      otherTitles.add(findSettingTitle(path))
      continue
    }
    const [oldClass, newClass] = [readClass(before, path), readClass(after, path)]
    const change =
      newClass === '' ? t`The default storage class now applies.` : t`The storage class is now ${newClass}.`
    sentences.add(`${change} ${explainClassChange(oldClass, newClass, after, host)}`)
  }
  if (otherTitles.size > 0)
    sentences.add(t`Changed to suit ${describeHost(host)}: ${[...otherTitles].join(', ')}`)
  return [...sentences]
}

function readClass({ overrides }: Config, path: Path): string {
  const value = getAtPath(overrides, path)
  return typeof value === 'string' ? value : ''
}

function explainClassChange(
  oldClass: string,
  newClass: string,
  { cluster, overrides }: Config,
  host: HostFacts,
): string {
  const { platform, kubeVersion } = cluster
  if (host.storageClasses) {
    const known = { cluster, host: limitHostToVolumeNodes(host, overrides) }
    if (!findHostStorageClass(newClass, host)) {
      const advice =
        describeMixedMachines(known) ?? t`None of the existing classes fits, so you must create it.`
      return [advice, describePassedOverHardDisks(known)].filter(Boolean).join(' ')
    }
    if (oldClass !== '' && !findHostStorageClass(oldClass, host))
      return t`The host cluster has no storage class ${oldClass}.`
    return t`Of the existing classes, it suits the data and the nodes best.`
  }
  const neededVersion = findUnmetKubeVersionForClass(oldClass, platform, kubeVersion)
  if (neededVersion !== null)
    return t`${oldClass} needs Kubernetes ${neededVersion}, but the nodes run ${kubeVersion ?? ''}.`
  return t`It is assumed for this platform, because the storage classes were not read.`
}
