import { t } from '../../../../i18n/index.ts'
import { valuePaths } from '../../../cluster/topology/paths.ts'
import { parseMinorNumber } from '../../../text/formats/minor.ts'
import type { Json, Path, JsonObject } from '../../../text/json.ts'
import { read } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RawFinding, RuleExample, Rule, RuleContext } from '../../engine/rule.ts'

// Some pod fields are behind feature gates that are off by default, and the API server of the host cluster
// then drops them without an error. This rule reports such fields in the volumes and containers that the
// chart copies to its pods.

const volumeListPaths: readonly Path[] = [
  valuePaths.addVolumes,
  valuePaths.dataVolume,
  [...valuePaths.controlPlaneStatefulSet, 'persistence', 'binariesVolume'],
  [...valuePaths.etcdStatefulSet, 'persistence', 'addVolumes'],
]
const containerListPaths: readonly Path[] = ['initContainers', 'sidecarContainers'].map((key) => [
  ...valuePaths.controlPlaneStatefulSet,
  key,
])

/**
 * A field behind a feature gate. The behaviour was tested with Kubernetes 1.34.3. Source for other versions:
 * kubernetes/kubernetes test/compatibility_lifecycle/reference/versioned_feature_list.yaml, releases 1.31 to
 * 1.36.
 */
interface GatedField {
  /** The paths of the lists whose items can have the field `key`. */
  readonly listPaths: readonly Path[]
  readonly key: string
  readonly isUsedByItem: (item: Json) => boolean
  /**
   * The first Kubernetes minor version that ignores the field, such as 34 for 1.34. Earlier versions reject
   * the field or do not know it. Null if every version up to `lastIgnoringMinor` ignores the field.
   */
  readonly firstIgnoringMinor: number | null
  readonly lastIgnoringMinor: number
  readonly describeEffect: (itemName: string) => string
}

const gatedFields: readonly GatedField[] = [
  {
    listPaths: volumeListPaths,
    key: 'image',
    isUsedByItem: (volume) => Object.keys(read.object(volume, ['image'])).length > 0,
    firstIgnoringMinor: null,
    lastIgnoringMinor: 34,
    describeEffect: (name) =>
      t`Kubernetes before 1.35 ignores the volume "${name}" and its mounts, because image volumes are off by default.`,
  },
  {
    listPaths: containerListPaths,
    key: 'restartPolicy',
    isUsedByItem: (container) => !['', 'Always'].includes(read.string(container, ['restartPolicy'])),
    firstIgnoringMinor: 34,
    lastIgnoringMinor: 34,
    describeEffect: (name) => t`Kubernetes 1.34 ignores the restart policy of "${name}" by default.`,
  },
]

// Data for the examples of the rule.
const imageVolumeSettings = {
  persistence: { addVolumes: [{ name: 'tools', image: { reference: 'registry.example.com/tools:1' } }] },
}
const restartPolicySettings = {
  initContainers: [{ name: 'prepare', image: 'busybox:1.37', restartPolicy: 'OnFailure' }],
}

export const featureGatedFieldsRule: Rule = {
  id: 'feature-off',
  severity: 'warning',
  title: 'The host cluster ignores a setting',
  why: 'The feature is off by default in this Kubernetes version, so the API server removes the field without an error. Its feature gate can enable it.',
  docs: ['https://kubernetes.io/docs/reference/command-line-tools-reference/feature-gates/'],
  check({ values, cluster }: RuleContext) {
    const kubeMinor = parseMinorNumber(cluster.kubeVersion)
    return gatedFields
      .filter((field) => mayBeIgnored(field, kubeMinor))
      .flatMap((field) => reportFieldUses(field, values))
  },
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

function mayBeIgnored(
  { firstIgnoringMinor, lastIgnoringMinor }: GatedField,
  kubeMinor: number | null,
): boolean {
  // If the version is unknown, a field that only a narrow range of versions ignores is not reported.
  if (kubeMinor === null) return firstIgnoringMinor === null
  if (firstIgnoringMinor !== null && kubeMinor < firstIgnoringMinor) return false
  return kubeMinor <= lastIgnoringMinor
}

function reportFieldUses(field: GatedField, values: JsonObject): readonly RawFinding[] {
  const findings: RawFinding[] = []
  for (const listPath of field.listPaths) {
    for (const [index, item] of read.list(values, listPath).entries()) {
      if (!field.isUsedByItem(item)) continue
      findings.push({
        paths: [[...listPath, String(index), field.key]],
        message: field.describeEffect(read.string(item, ['name'])),
        // This has an effect only while the version is unknown: the user is then asked for it.
        missingFact: 'kubeVersion',
      })
    }
  }
  return findings
}

function statefulSetExample(statefulSet: JsonObject, kubeVersion: string): RuleExample {
  return { ...ruleExample.statefulSet(statefulSet), cluster: { kubeVersion } }
}
