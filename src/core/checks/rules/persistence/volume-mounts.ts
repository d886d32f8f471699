import { t } from '../../../../i18n/index.ts'
import { valuePaths } from '../../../cluster/topology/paths.ts'
import { type Json, type JsonArray, type JsonObject, type Path, isObject } from '../../../text/json.ts'
import { read, getAtPath, setAtPath } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import type { Fix, RawFinding, RuleExample, Rule, RuleContext } from '../../engine/rule.ts'
import { listPodVolumeLayouts, type PodVolumeLayout } from './pod-volumes.ts'
import { editValue, fix } from '../../engine/fixes.ts'

// The user can add volumes and mounts to the pods of the control plane and of etcd. These rules check that
// they fit together, and do not clash with those that the chart adds itself.

const persistencePath = [...valuePaths.controlPlaneStatefulSet, 'persistence']
const binariesVolumePath = [...persistencePath, 'binariesVolume']
const statefulSetSource = 'loft-sh/vcluster chart/templates/statefulset.yaml@v0.36.1'
const etcdStatefulSetSource = 'loft-sh/vcluster chart/templates/etcd-statefulset.yaml@v0.36.1'

/**
 * Matches the slashes at the end of a folder, and captures the character before them, so that `/` can stay.
 */
const trailingSlashesPattern = /(.)\/+$/

export const volumeMountRules: readonly Rule[] = [
  {
    id: 'binaries-volume',
    severity: 'error',
    hidesSameSettingFindingsOf: ['chart-refuses'],
    stops: 'its-pod',
    title: 'No volume named "binaries"',
    why: 'The Kubernetes binaries are unpacked into it. An empty list also breaks the YAML of the chart.',
    docs: [statefulSetSource],
    check: checkBinariesVolume,
    examples: {
      bad: [binariesVolumeExample([]), binariesVolumeExample([{ name: 'bin', emptyDir: {} }])],
      good: [{}, binariesVolumeExample([{ name: 'binaries', emptyDir: { sizeLimit: '2Gi' } }])],
    },
  },
  {
    id: 'mount-path-clash',
    severity: (context) => (hasExactMountClash(context) ? 'error' : 'warning'),
    stops: 'its-pod',
    title: 'Duplicate mount path',
    why: 'Kubernetes rejects two mounts with the same path. With a slash at the end it accepts them, but one volume hides the other.',
    docs: [statefulSetSource, etcdStatefulSetSource],
    check: (context) => listPodVolumeLayouts(context).flatMap((pod) => checkMountFolders(context, pod)),
    examples: {
      bad: [
        volumeExample({ name: 'extra', mountPath: '/data' }),
        volumeExample({ name: 'extra', mountPath: '/tmp/' }),
        { ...volumeExample({ name: 'extra', mountPath: '/var/vcluster' }), chart: '0.25' },
        { ...volumeExample({ name: 'extra', mountPath: '/var/lib/vcluster' }), chart: '0.26' },
      ],
      good: [
        volumeExample({ name: 'extra', mountPath: '/etc/extra' }),
        volumeExample({ name: 'extra', mountPath: '/data/extra' }),
      ],
    },
  },
  {
    id: 'mount-without-volume',
    severity: 'error',
    stops: 'its-pod',
    title: 'Mount without a volume',
    why: 'Each mount must name a volume of the pod. Otherwise Kubernetes rejects the pod.',
    docs: [statefulSetSource, etcdStatefulSetSource],
    check: (context) =>
      listPodVolumeLayouts(context).flatMap((pod) => checkMountedVolumesExist(context, pod)),
    examples: {
      bad: [persistenceExample({ addVolumeMounts: [{ name: 'extra', mountPath: '/etc/extra' }] })],
      good: [volumeExample({ name: 'extra', mountPath: '/etc/extra' }), {}],
    },
  },
  {
    id: 'volume-name-clash',
    severity: (context) => (hasFatalNameClash(context) ? 'error' : 'warning'),
    stops: 'its-pod',
    title: 'Duplicate volume name',
    why: 'The chart already has a volume with this name in the pod.',
    docs: [statefulSetSource, etcdStatefulSetSource],
    check: (context) => listPodVolumeLayouts(context).flatMap((pod) => checkVolumeNames(context, pod)),
    examples: {
      bad: [
        volumeExample({ name: 'certs', mountPath: '/etc/extra' }),
        volumeExample({ name: 'tmp' }),
        addPluginToExample(volumeExample({ name: 'plugins' })),
        { ...volumeExample({ name: 'coredns' }), chart: '0.25' },
      ],
      good: [
        volumeExample({ name: 'extra', mountPath: '/etc/extra' }),
        volumeExample({ name: 'plugins', mountPath: '/plugins' }),
        { ...volumeExample({ name: 'coredns' }), chart: '0.26' },
      ],
    },
  },
]

function checkBinariesVolume({ values }: RuleContext): readonly RawFinding[] {
  const volumeNames = readNames(values, binariesVolumePath)
  if (volumeNames.includes('binaries')) return []
  // If the user sets `persistence` to null, Helm removes that section. The rule `chart-refuses` reports that.
  if (getAtPath(values, persistencePath) === undefined) return []
  const message =
    volumeNames.length === 0
      ? t`The list of binariesVolume is empty.`
      : t`No entry of binariesVolume is called "binaries".`
  const resetFix = fix.safe(t`Use the default`, editValue.unset(binariesVolumePath))
  return [{ paths: [binariesVolumePath], message, fix: resetFix }]
}

function checkMountFolders({ values }: RuleContext, pod: PodVolumeLayout): readonly RawFinding[] {
  const findings: RawFinding[] = []
  for (const [index, writtenFolder] of readUserMountFolders(values, pod).entries()) {
    const folder = writtenFolder.replace(trailingSlashesPattern, '$1')
    if (!pod.chartMountFolders.includes(folder)) continue
    const message =
      pod.componentName === 'etcd'
        ? t`The chart already mounts a volume at ${folder} in the etcd container.`
        : t`The chart already mounts a volume at ${folder} in the control-plane container.`
    findings.push({ paths: [[...pod.addMountsPath, String(index), 'mountPath']], message })
  }
  return findings
}

/** Kubernetes rejects a second mount at `/tmp`, but accepts one at `/tmp/`. */
function hasExactMountClash(context: RuleContext): boolean {
  return listPodVolumeLayouts(context).some((pod) =>
    readUserMountFolders(context.values, pod).some((folder) => pod.chartMountFolders.includes(folder)),
  )
}

function checkMountedVolumesExist({ values }: RuleContext, pod: PodVolumeLayout): readonly RawFinding[] {
  const claimTemplates = read.list(values, pod.claimTemplatesPath)
  const claimNames = claimTemplates.map((template) => read.string(template, ['metadata', 'name']))
  const volumeNames = new Set([
    ...pod.chartVolumeNames,
    ...readNames(values, pod.addVolumesPath),
    ...claimNames,
  ])
  const findings: RawFinding[] = []
  for (const [index, mountedName] of readNames(values, pod.addMountsPath).entries()) {
    if (volumeNames.has(mountedName)) continue
    const message = t`No volume of the pod is called "${mountedName}".`
    findings.push({ paths: [[...pod.addMountsPath, String(index)]], message })
  }
  return findings
}

/**
 * Reports each volume name that both the chart and the user have, at the user's first volume with that name.
 */
function checkVolumeNames(context: RuleContext, pod: PodVolumeLayout): readonly RawFinding[] {
  const userVolumeNames = readNames(context.values, pod.addVolumesPath)
  const clashingNames = pod.chartVolumeNames.filter((volumeName) => userVolumeNames.includes(volumeName))
  return clashingNames.map((volumeName) => ({
    paths: [[...pod.addVolumesPath, String(userVolumeNames.indexOf(volumeName)), 'name']],
    message:
      pod.componentName === 'etcd'
        ? t`The etcd pod already has a volume called "${volumeName}".`
        : t`The control-plane pod already has a volume called "${volumeName}".`,
    fix: buildRenameVolumeFix(context, pod, volumeName),
  }))
}

/**
 * A name clash keeps the pod from starting. The exception is a clash with the chart's volume claim, because
 * the claim replaces the user's volume.
 */
function hasFatalNameClash(context: RuleContext): boolean {
  return listPodVolumeLayouts(context).some((pod) =>
    readNames(context.values, pod.addVolumesPath).some((volumeName) => {
      const isReplacedByClaim = volumeName === 'data' && pod.isDataVolumeAClaim
      return pod.chartVolumeNames.includes(volumeName) && !isReplacedByClaim
    }),
  )
}

/** Builds a fix that renames all of the user's volumes and mounts with this name. */
function buildRenameVolumeFix(
  { values, overrides }: RuleContext,
  pod: PodVolumeLayout,
  oldName: string,
): Fix {
  const newName = `extra-${oldName}`
  const renameItem = (item: Json): Json =>
    isObject(item) && readName(item) === oldName ? setAtPath(item, ['name'], newName) : item
  const edits = [pod.addVolumesPath, pod.addMountsPath]
    .filter((listPath) => getAtPath(overrides, listPath) !== undefined)
    .map((listPath) => editValue.set(listPath, read.list(values, listPath).map(renameItem)))
  return fix.safe(t`Rename it to "${newName}"`, ...edits)
}

function readUserMountFolders(values: JsonObject, pod: PodVolumeLayout): readonly string[] {
  return read.list(values, pod.addMountsPath).map((mount) => read.string(mount, ['mountPath']))
}

function readNames(values: JsonObject, listPath: Path): readonly string[] {
  return read.list(values, listPath).map(readName)
}

function readName(item: Json): string {
  return read.string(item, ['name'])
}

function persistenceExample(persistence: JsonObject): RuleExample {
  return ruleExample.statefulSet({ persistence: { addVolumes: [], addVolumeMounts: [], ...persistence } })
}

function binariesVolumeExample(binariesVolume: JsonArray): RuleExample {
  return persistenceExample({ binariesVolume })
}

/** Builds an example that adds one volume to the control plane, and mounts it if `mountPath` is given. */
function volumeExample({ name, mountPath }: { name: string; mountPath?: string }): RuleExample {
  return persistenceExample({
    addVolumes: [{ name, secret: { secretName: 'extra' } }],
    addVolumeMounts: mountPath ? [{ name, mountPath }] : [],
  })
}

function addPluginToExample({ overrides }: RuleExample): RuleExample {
  return { overrides: { ...overrides, plugins: { audit: { image: 'audit:1' } } } }
}
