import { t } from '../../../../i18n/index.ts'
import { paths } from '../../../cluster/topology/paths.ts'
import { parseMinorNumber } from '../../../text/formats/minor.ts'
import type { Json, Path } from '../../../text/json.ts'
import { read } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RuleExample, Rule, RuleContext } from '../../engine/rule.ts'

// Some pod fields are behind feature gates that are off by default, and the API server of the host cluster
// then drops them without an error. This rule reports such fields in the volumes and containers that the
// chart copies to its pods.

const volumeListPaths: readonly Path[] = [
  paths.addVolumes,
  paths.dataVolume,
  [...paths.controlPlaneStatefulSet, 'persistence', 'binariesVolume'],
  [...paths.etcdStatefulSet, 'persistence', 'addVolumes'],
]
const containerListPaths: readonly Path[] = ['initContainers', 'sidecarContainers'].map((key) => [
  ...paths.controlPlaneStatefulSet,
  key,
])

/**
 * A field behind a feature gate. The behaviour was tested with Kubernetes 1.34.3. Source for other versions:
 * kubernetes/kubernetes test/compatibility_lifecycle/reference/versioned_feature_list.yaml, releases 1.31 to
 * 1.36.
 */
interface GatedField {
  /** The paths of the lists whose items can have the field `key`. */
  readonly lists: readonly Path[]
  readonly key: string
  readonly isGated: (item: Json) => boolean
  /**
   * The Kubernetes minor versions in which the field is ignored: 31 for 1.31. Earlier ones reject it or do
   * not know it.
   */
  readonly from: number
  readonly to: number
  readonly message: (name: string) => string
}

/** As `from`, this means that the field is ignored in every version up to `to`. */
const oldestVersion = 0

const gatedFields: readonly GatedField[] = [
  {
    lists: volumeListPaths,
    key: 'image',
    isGated: (item) => Object.keys(read.object(item, ['image'])).length > 0,
    from: oldestVersion,
    to: 34,
    message: (name) =>
      t`Kubernetes before 1.35 ignores the volume "${name}" and its mounts, because image volumes are off by default.`,
  },
  {
    lists: containerListPaths,
    key: 'restartPolicy',
    isGated: (item) => !['', 'Always'].includes(read.string(item, ['restartPolicy'])),
    from: 34,
    to: 34,
    message: (name) => t`Kubernetes 1.34 ignores the restart policy of "${name}" by default.`,
  },
]

/**
 * Finds the gated fields in use. If the Kubernetes version is unknown, only those count that all older
 * versions ignore.
 */
function findIgnoredFields({ values, cluster }: RuleContext) {
  const hostMinor = parseMinorNumber(cluster.kubeVersion)
  const ignoredFields: { readonly path: Path; readonly message: string }[] = []
  for (const { lists, key, isGated, from, to, message } of gatedFields) {
    const isIgnored = hostMinor === null ? from === oldestVersion : hostMinor >= from && hostMinor <= to
    if (!isIgnored) continue
    for (const listPath of lists) {
      for (const [index, item] of read.list(values, listPath).entries()) {
        if (!isGated(item)) continue
        ignoredFields.push({
          path: [...listPath, String(index), key],
          message: message(read.string(item, ['name'])),
        })
      }
    }
  }
  return ignoredFields
}

const statefulSetExample = (
  statefulSet: NonNullable<RuleExample['overrides']>,
  kubeVersion: string,
): RuleExample => ({
  ...ruleExample.statefulSet(statefulSet),
  cluster: { kubeVersion },
})
const imageVolumeSettings = {
  persistence: { addVolumes: [{ name: 'tools', image: { reference: 'registry.example.com/tools:1' } }] },
}
const restartPolicySettings = {
  initContainers: [{ name: 'prepare', image: 'busybox:1.37', restartPolicy: 'OnFailure' }],
}

export const disabledFieldsRule: Rule = {
  id: 'feature-off',
  severity: 'warning',
  title: 'The host cluster ignores a setting',
  why: 'The feature is off by default in this Kubernetes version, so the API server removes the field without an error. Its feature gate can enable it.',
  docs: ['https://kubernetes.io/docs/reference/command-line-tools-reference/feature-gates/'],
  check: (context) =>
    findIgnoredFields(context).map(({ path, message }) => ({
      paths: [path],
      message,
      missingFact: 'kubeVersion',
    })),
  examples: {
    bad: [
      statefulSetExample(imageVolumeSettings, '1.34.3'),
      statefulSetExample(imageVolumeSettings, '1.31'),
      { chart: '0.36', ...statefulSetExample(restartPolicySettings, '1.34') },
    ],
    good: [
      {},
      statefulSetExample(imageVolumeSettings, '1.35'),
      statefulSetExample(restartPolicySettings, '1.35'),
    ],
  },
}
