import { t } from '../../../../i18n/index.ts'
import { resolveDistro } from '../../../cluster/topology/distro.ts'
import { paths } from '../../../cluster/topology/paths.ts'
import { type Json, type JsonArray, type JsonObject, type Path, isObject } from '../../../text/json.ts'
import { read, getAtPath, setAtPath } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RuleExample, Rule, RuleContext } from '../../engine/rule.ts'
import { editValue, fix } from '../../engine/fixes.ts'

// The user can add volumes and mounts to the pods of the control plane and of etcd. These rules check that
// they fit together, and do not clash with those that the chart adds itself.

const binariesVolumePath = [...paths.controlPlaneStatefulSet, 'persistence', 'binariesVolume']
const statefulSetTemplate = 'loft-sh/vcluster chart/templates/statefulset.yaml@v0.36.1'
const etcdStatefulSetTemplate = 'loft-sh/vcluster chart/templates/etcd-statefulset.yaml@v0.36.1'

/**
 * The paths of the settings in which the user adds volumes to a pod, and the volumes and mounts that the
 * chart adds.
 */
interface PodVolumes {
  readonly name: 'control plane' | 'etcd'
  readonly volumesPath: Path
  readonly mountsPath: Path
  readonly claimTemplatesPath: Path
  readonly chartVolumeNames: readonly string[]
  /** Whether the volume `data` is a claim. */
  readonly hasClaim: boolean
  /** The folders that the chart mounts in the container. */
  readonly mountPaths: readonly string[]
}

/**
 * The chart adds the volume for plugins only if one of them has an image. Old plugins have their own
 * containers instead.
 */
const needsPluginVolume = (values: JsonObject): boolean =>
  ['plugins', 'plugin'].some((section) =>
    Object.values(read.object(values, [section])).some(
      (plugin) =>
        read.string(plugin, ['image']) !== '' &&
        (section === 'plugins' || read.string(plugin, ['version']) === 'v2'),
    ),
  )

function listPodVolumes(context: RuleContext): readonly PodVolumes[] {
  const { chartMinor, values, topology } = context
  const distro = resolveDistro(values, chartMinor)
  const configMountPaths = chartMinor <= 25 ? ['/var/vcluster', '/manifests/coredns'] : ['/var/lib/vcluster']
  const commonVolumes = ['data', 'binaries', 'certs', 'tmp', 'helm-cache', 'vcluster-config']
  const hasPlugins = needsPluginVolume(values)
  const hasDnsVolume =
    chartMinor <= 25 && read.switchAsString(values, [...paths.coredns, 'enabled']) !== 'false'
  const distroVolumes = [
    ...(distro === 'k3s' ? ['k3s-config'] : []),
    ...(distro === 'k0s' ? ['run-k0s'] : []),
  ]
  const controlPlane: PodVolumes = {
    name: 'control plane',
    volumesPath: paths.addVolumes,
    mountsPath: paths.addVolumeMounts,
    claimTemplatesPath: paths.volumeClaimTemplates,
    hasClaim: topology.dataVolumeKind === 'claim',
    chartVolumeNames: [
      ...commonVolumes,
      ...(hasPlugins ? ['plugins'] : []),
      ...(hasDnsVolume ? ['coredns'] : []),
      ...distroVolumes,
    ],
    mountPaths: [
      '/data',
      '/binaries',
      '/pki',
      '/.cache/helm',
      '/tmp',
      ...(hasPlugins ? ['/plugins'] : []),
      ...configMountPaths,
    ],
  }
  const etcd: PodVolumes = {
    name: 'etcd',
    volumesPath: [...paths.etcdStatefulSet, 'persistence', 'addVolumes'],
    mountsPath: [...paths.etcdStatefulSet, 'persistence', 'addVolumeMounts'],
    claimTemplatesPath: paths.etcdVolumeClaimTemplates,
    hasClaim:
      read.switchAsString(values, [...paths.etcdStatefulSet, 'persistence', 'volumeClaim', 'enabled']) !==
      'false',
    chartVolumeNames: ['data', 'certs'],
    mountPaths: ['/var/lib/etcd', '/run/config/pki'],
  }
  return topology.hasEtcdStatefulSet ? [controlPlane, etcd] : [controlPlane]
}

/** Lists the folders that the chart mounts in the control-plane container. */
export const listChartMountPaths = (context: RuleContext): readonly string[] =>
  listPodVolumes(context)[0]?.mountPaths ?? []

const readName = (item: Json): string => read.string(item, ['name'])
const readMountPath = (item: Json): string => read.string(item, ['mountPath'])
const readNames = ({ values }: RuleContext, path: Path): readonly string[] =>
  read.list(values, path).map(readName)

const renameEntries = (list: JsonArray, from: string, to: string): JsonArray =>
  list.map((item) => (isObject(item) && readName(item) === from ? setAtPath(item, ['name'], to) : item))

function volumesExample(
  addVolumes: JsonArray,
  addVolumeMounts: JsonArray = [],
  otherSettings: JsonObject = {},
): RuleExample {
  return ruleExample.statefulSet({ persistence: { addVolumes, addVolumeMounts, ...otherSettings } })
}
const buildSecretVolume = (name: string): JsonObject => ({ name, secret: { secretName: 'extra' } })
const buildMount = (name: string, mountPath: string): JsonObject => ({ name, mountPath })

const addPlugin = ({ overrides }: RuleExample): RuleExample => ({
  overrides: { ...overrides, plugins: { audit: { image: 'audit:1' } } },
})

export const volumeMountRules: readonly Rule[] = [
  {
    id: 'binaries-volume',
    severity: 'error',
    hidesSameSettingFindingsOf: ['chart-refuses'],
    title: 'No volume named "binaries"',
    why: 'The Kubernetes binaries are unpacked into it. An empty list also breaks the YAML of the chart.',
    docs: [statefulSetTemplate],
    check(context) {
      const list = read.list(context.values, binariesVolumePath)
      if (list.some((item) => readName(item) === 'binaries')) return []
      // `chart-refuses` reports a section that is null.
      if (getAtPath(context.values, binariesVolumePath.slice(0, -1)) === undefined) return []
      const message =
        list.length === 0
          ? t`The list of binariesVolume is empty.`
          : t`No entry of binariesVolume is called "binaries".`
      return [
        {
          paths: [binariesVolumePath],
          message,
          fix: fix.safe(t`Use the default`, editValue.unset(binariesVolumePath)),
        },
      ]
    },
    examples: {
      bad: [
        volumesExample([], [], { binariesVolume: [] }),
        volumesExample([], [], { binariesVolume: [{ name: 'bin', emptyDir: {} }] }),
      ],
      good: [
        {},
        volumesExample([], [], { binariesVolume: [{ name: 'binaries', emptyDir: { sizeLimit: '2Gi' } }] }),
      ],
    },
  },
  {
    id: 'mount-path-clash',
    severity: (context) =>
      listPodVolumes(context).some(({ mountsPath, mountPaths }) =>
        read.list(context.values, mountsPath).some((item) => mountPaths.includes(readMountPath(item))),
      )
        ? 'error'
        : 'warning',
    title: 'Duplicate mount path',
    why: 'Kubernetes rejects two mounts with the same path. With a slash at the end it accepts them, but one volume hides the other.',
    docs: [statefulSetTemplate, etcdStatefulSetTemplate],
    check: (context) =>
      listPodVolumes(context).flatMap(({ name, mountsPath, mountPaths }) =>
        read.list(context.values, mountsPath).flatMap((item, index) => {
          // Removes slashes at the end, but keeps the root folder `/`.
          const mountPath = readMountPath(item).replace(/(.)\/+$/, '$1')
          if (!mountPaths.includes(mountPath)) return []
          return [
            {
              paths: [[...mountsPath, String(index), 'mountPath']],
              message:
                name === 'etcd'
                  ? t`The chart already mounts a volume at ${mountPath} in the etcd container.`
                  : t`The chart already mounts a volume at ${mountPath} in the control-plane container.`,
            },
          ]
        }),
      ),
    examples: {
      bad: [
        volumesExample([buildSecretVolume('extra')], [buildMount('extra', '/data')]),
        volumesExample([buildSecretVolume('extra')], [buildMount('extra', '/tmp/')]),
        {
          ...volumesExample([buildSecretVolume('extra')], [buildMount('extra', '/var/vcluster')]),
          chart: '0.25',
        },
        {
          ...volumesExample([buildSecretVolume('extra')], [buildMount('extra', '/var/lib/vcluster')]),
          chart: '0.26',
        },
      ],
      good: [
        volumesExample([buildSecretVolume('extra')], [buildMount('extra', '/etc/extra')]),
        volumesExample([buildSecretVolume('extra')], [buildMount('extra', '/data/extra')]),
      ],
    },
  },
  {
    id: 'mount-without-volume',
    severity: 'error',
    title: 'Mount without a volume',
    why: 'Each mount must name a volume of the pod. Otherwise Kubernetes rejects the pod.',
    docs: [statefulSetTemplate, etcdStatefulSetTemplate],
    check: (context) =>
      listPodVolumes(context).flatMap(({ volumesPath, mountsPath, claimTemplatesPath, chartVolumeNames }) => {
        const claims = read
          .list(context.values, claimTemplatesPath)
          .map((item) => read.string(item, ['metadata', 'name']))
        const volumeNames = new Set([...chartVolumeNames, ...readNames(context, volumesPath), ...claims])
        return read.list(context.values, mountsPath).flatMap((item, index) => {
          const name = readName(item)
          if (volumeNames.has(name)) return []
          return [
            {
              paths: [[...mountsPath, String(index)]],
              message: t`No volume of the pod is called "${name}".`,
            },
          ]
        })
      }),
    examples: {
      bad: [volumesExample([], [buildMount('extra', '/etc/extra')])],
      good: [volumesExample([buildSecretVolume('extra')], [buildMount('extra', '/etc/extra')]), {}],
    },
  },
  {
    id: 'volume-name-clash',
    // A volume claim replaces other volumes of the same name, so the pod starts without them.
    severity: (context) =>
      listPodVolumes(context).some(({ volumesPath, chartVolumeNames, hasClaim }) =>
        readNames(context, volumesPath).some(
          (volume) => chartVolumeNames.includes(volume) && !(volume === 'data' && hasClaim),
        ),
      )
        ? 'error'
        : 'warning',
    title: 'Duplicate volume name',
    why: 'The chart already has a volume with this name in the pod.',
    docs: [statefulSetTemplate, etcdStatefulSetTemplate],
    check: (context) =>
      listPodVolumes(context).flatMap(({ name, volumesPath, mountsPath, chartVolumeNames }) =>
        // One fix renames all volumes of a name.
        chartVolumeNames.flatMap((volume) => {
          const index = readNames(context, volumesPath).indexOf(volume)
          if (index < 0) return []
          const newName = `extra-${volume}`
          const edits = [volumesPath, mountsPath]
            .filter((path) => getAtPath(context.overrides, path) !== undefined)
            .map((path) =>
              editValue.set(path, renameEntries(read.list(context.values, path), volume, newName)),
            )
          const message =
            name === 'etcd'
              ? t`The etcd pod already has a volume called "${volume}".`
              : t`The control-plane pod already has a volume called "${volume}".`
          return [
            {
              paths: [[...volumesPath, String(index), 'name']],
              message,
              fix: fix.safe(t`Rename it to "${newName}"`, ...edits),
            },
          ]
        }),
      ),
    examples: {
      bad: [
        volumesExample([buildSecretVolume('certs')], [buildMount('certs', '/etc/extra')]),
        volumesExample([buildSecretVolume('tmp')]),
        addPlugin(volumesExample([buildSecretVolume('plugins')])),
        { ...volumesExample([buildSecretVolume('coredns')]), chart: '0.25' },
      ],
      good: [
        volumesExample([buildSecretVolume('extra')], [buildMount('extra', '/etc/extra')]),
        volumesExample([buildSecretVolume('plugins')], [buildMount('plugins', '/plugins')]),
        { ...volumesExample([buildSecretVolume('coredns')]), chart: '0.26' },
      ],
    },
  },
]
