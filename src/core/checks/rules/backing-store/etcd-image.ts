import { t } from '../../../../i18n/index.ts'
import { valuePaths } from '../../../cluster/topology/paths.ts'
import { hasDigest } from '../../../text/formats/formats.ts'
import type { JsonObject } from '../../../text/json.ts'
import { read } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RuleContext, RawFinding, RuleExample, Rule } from '../../engine/rule.ts'
import { limitToUpstreamImage } from '../pods/missing-image.ts'
import { editValue, fix } from '../../engine/fixes.ts'

// These rules check the image of the etcd StatefulSet that the chart can install next to the control plane:
// its tag must exist, and its version must support the probes of the chart. Both rules are hidden if several
// backing stores are enabled.

/** A version of etcd 3. */
interface EtcdVersion {
  readonly minor: number
  readonly patch: number
}

const imagePath = [...valuePaths.etcdStatefulSet, 'image']
const tagPath = [...imagePath, 'tag']
const registryPath = [...imagePath, 'registry']

/** Matches a tag of registry.k8s.io, such as `3.6.4-0`. */
const kubernetesRegistryTagPattern = /^3\.\d+\.\d+-\d+$/
/** Matches a tag that starts with a version, such as `v3.6.4` or `3.6.4-0`. */
const leadingVersionPattern = /^v?3\.(?<minor>\d+)\.(?<patch>\d+)/
/** Matches a version anywhere in a tag, such as the `3.6.4` of `etcd-3.6.4-0`. */
const embeddedVersionPattern = /3\.\d+\.\d+/

export const etcdImageRules: readonly Rule[] = [
  {
    id: 'etcd-image-tag-format',
    severity: 'error',
    hiddenIfSeveralEnabled: 'backing-stores',
    stops: 'its-pod',
    title: 'etcd image cannot be pulled',
    why: 'registry.k8s.io tags etcd as 3.6.4-0, quay.io/coreos/etcd as v3.6.4.',
    docs: ['loft-sh/vcluster-docs _fragments/safely-upgrade-etcd.mdx'],
    check: (context) =>
      checkTagFormat(context).map((finding) => limitToUpstreamImage(context.values, imagePath, finding)),
    examples: {
      bad: [
        imageExample({ tag: 'v3.6.4' }),
        imageExample({ repository: 'team/etcd', tag: 'v3.6.4' }),
        imageExample({ registry: 'quay.io', repository: 'coreos/etcd', tag: '3.6.4-0' }),
      ],
      good: [
        imageExample({ tag: `3.6.4-0@sha256:${'a'.repeat(64)}` }),
        imageExample({ tag: '3.6.4-0' }),
        imageExample({ registry: 'registry.example.com', tag: 'my-etcd' }),
      ],
    },
  },
  {
    id: 'etcd-image-too-old',
    traits: { judgesConvertedValues: true },
    severity: 'error',
    versions: { from: '0.28' },
    hiddenIfSeveralEnabled: 'backing-stores',
    stops: 'its-pod',
    title: 'etcd keeps restarting',
    why: 'Since 0.28, the probes call /livez and /readyz, which etcd introduced in 3.5.11.',
    docs: [
      'loft-sh/vcluster chart/templates/etcd-statefulset.yaml@v0.28.0',
      'etcd-io/website content/en/docs/v3.5/op-guide/monitoring.md',
    ],
    check({ topology, values }) {
      if (!topology.hasEtcdStatefulSet) return []
      const version = parseEtcdVersion(read.string(values, tagPath))
      if (!version || hasHealthEndpoints(version)) return []
      const minorAndPatch = `${version.minor}.${version.patch}`
      const message = t`etcd 3.${minorAndPatch} has no /livez and /readyz, so its startup probe always fails.`
      return [{ paths: [tagPath], message, fix: fix.safe(t`Use the default tag`, editValue.unset(tagPath)) }]
    },
    examples: {
      bad: [imageExample({ tag: '3.5.10-0' }), imageExample({ tag: '3.4.28-0' })],
      good: [
        imageExample({ tag: '3.5.11-0' }),
        imageExample({ tag: '3.4.29-0' }),
        {},
        imageExample({ tag: '3.6.0-0' }),
      ],
    },
  },
]

/** Checks the tag of the two public etcd images. Any other image can have any tag. */
function checkTagFormat({ topology, values, catalog }: RuleContext): readonly RawFinding[] {
  if (!topology.hasEtcdStatefulSet) return []
  const tag = read.string(values, tagPath)
  if (hasDigest(tag)) return []
  const defaultTag = read.string(catalog.defaults, tagPath)
  const registry = read.string(values, registryPath)
  if (registry === 'registry.k8s.io') return checkKubernetesRegistryTag(tag, defaultTag)
  const isQuayImage =
    registry === 'quay.io' && read.string(values, [...imagePath, 'repository']) === 'coreos/etcd'
  return isQuayImage ? checkQuayTag(tag, defaultTag) : []
}

function checkKubernetesRegistryTag(tag: string, defaultTag: string): readonly RawFinding[] {
  if (kubernetesRegistryTagPattern.test(tag)) return []
  return [
    {
      paths: [tagPath, registryPath],
      message: t`registry.k8s.io has no etcd "${tag}": its tags look like ${defaultTag}.`,
      fix: fix.safe(t`Use ${defaultTag}`, editValue.unset(tagPath)),
    },
  ]
}

function checkQuayTag(tag: string, defaultTag: string): readonly RawFinding[] {
  if (tag.startsWith('v')) return []
  const versionMatch = embeddedVersionPattern.exec(tag) ?? embeddedVersionPattern.exec(defaultTag)
  const suggestedTag = `v${versionMatch?.[0] ?? ''}`
  return [
    {
      paths: [tagPath, registryPath],
      message: t`quay.io tags etcd with a leading v: use ${suggestedTag} instead of ${tag || t`nothing`}.`,
      fix: fix.safe(t`Use ${suggestedTag}`, editValue.set(tagPath, suggestedTag)),
    },
  ]
}

/** Returns null if the tag does not start with a version of etcd 3. */
function parseEtcdVersion(tag: string): EtcdVersion | null {
  const groups = leadingVersionPattern.exec(tag)?.groups
  return groups ? { minor: Number(groups['minor']), patch: Number(groups['patch']) } : null
}

/** etcd got /livez and /readyz in 3.5.11 and 3.4.29. Source: its changelogs. */
function hasHealthEndpoints({ minor, patch }: EtcdVersion): boolean {
  if (minor === 4) return patch >= 29
  if (minor === 5) return patch >= 11
  return minor > 5
}

function imageExample(image: JsonObject): RuleExample {
  return ruleExample.etcdStatefulSet({ image })
}
