import { t } from '../../../../i18n/index.ts'
import { defaultRegistrySettingPath, rewriteHostsPath } from '../../../cluster/topology/images/images.ts'
import type { Json, JsonObject } from '../../../text/json.ts'
import { splitDottedPath, read, isSameJson, getAtPath } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RawFinding, RuleExample, Rule, RuleContext } from '../../engine/rule.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import { toShortText } from '../../engine/wording.ts'

// These rules report settings that need attention if the host cluster has no internet access ("air-gapped").

const telemetryPath = splitDottedPath('telemetry.enabled')
/** The feature `rewriteHosts` adds an init container with this image to the pods of StatefulSets. */
const rewriteHostsImagePath = [...rewriteHostsPath, 'initContainer', 'image']

export const airGapRules: readonly Rule[] = [
  {
    id: 'airgap-telemetry',
    alsoInDeploymentModes: ['standalone', 'docker'],
    severity: 'info',
    title: 'Telemetry needs internet access',
    why: 'All images come from one registry, which usually means that there is no internet access. Telemetry is still enabled.',
    docs: ['loft-sh/vcluster chart/values.yaml@v0.36.1'],
    check: checkTelemetry,
    examples: {
      bad: [mirrorRegistryExample()],
      good: [mirrorRegistryExample({ telemetry: { enabled: false } }), {}],
    },
  },
  {
    id: 'rewritehosts-image',
    severity: 'info',
    title: 'Your registry needs one more image',
    why: 'StatefulSet pods in the virtual cluster get an init container that writes their host names. Lists of vCluster images often omit its image.',
    docs: ['loft-sh/vcluster chart/values.yaml@v0.36.1'],
    check: checkRewriteHostsImage,
    examples: {
      bad: [mirrorRegistryExample()],
      good: [mirrorRegistryExample({ sync: { toHost: { pods: { rewriteHosts: { enabled: false } } } } }), {}],
    },
  },
]

function checkTelemetry({ values }: RuleContext): readonly RawFinding[] {
  if (!isAirGapped(values) || !read.isTrue(values, telemetryPath)) return []
  return [
    {
      paths: [telemetryPath],
      message: t`The control plane will try to send usage data, which fails on an air-gapped host cluster.`,
      fix: fix.safe(t`Disable telemetry`, editValue.set(telemetryPath, false)),
    },
  ]
}

function checkRewriteHostsImage({ values, catalog }: RuleContext): readonly RawFinding[] {
  if (!isAirGapped(values) || !read.isTrue(values, [...rewriteHostsPath, 'enabled'])) return []
  const image = getAtPath(values, rewriteHostsImagePath) ?? null
  const defaultImage = getAtPath(catalog.defaults, rewriteHostsImagePath) ?? null
  const isCustomImage = !isSameJson(image, defaultImage)
  if (isCustomImage) return []
  const message = t`Copy ${toShortText(formatImageName(image))} too: StatefulSet pods in the virtual cluster start with it.`
  return [{ paths: [rewriteHostsImagePath], message }]
}

/** A common registry for all images is the only sign in the values that a cluster has no internet access. */
function isAirGapped(values: JsonObject): boolean {
  return read.string(values, defaultRegistrySettingPath) !== ''
}

/** Returns the full name of an image whose setting is either that name, or a map of its parts. */
function formatImageName(image: Json): string {
  if (typeof image === 'string') return image
  const registry = read.string(image, ['registry'])
  const repositoryAndTag = `${read.string(image, ['repository'])}:${read.string(image, ['tag'])}`
  return registry === '' ? repositoryAndTag : `${registry}/${repositoryAndTag}`
}

/** Builds a rule example in which all images come from one registry. */
export function mirrorRegistryExample(otherOverrides: JsonObject = {}): RuleExample {
  return ruleExample.controlPlane(
    { advanced: { defaultImageRegistry: 'registry.example.com' } },
    otherOverrides,
  )
}
