import { t } from '../../../../i18n/index.ts'
import { resolveDistro } from '../../../cluster/topology/distro.ts'
import {
  firstChartMinorWithFipsTags,
  listEditsToUseFipsImages,
} from '../../../cluster/topology/images/fips-images.ts'
import {
  fipsRepository,
  controlPlaneImageRepositoryPath,
  usesFips,
} from '../../../cluster/topology/images/fips.ts'
import { valuePaths, hasPrivateNodes } from '../../../cluster/topology/paths.ts'
import type { JsonObject } from '../../../text/json.ts'
import { splitDottedPath, read } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import type { RuleExample, RawFinding, Rule, RuleContext } from '../../engine/rule.ts'

// If the control plane uses the FIPS image of vCluster, this rule checks that Kubernetes, CoreDNS and etcd
// are FIPS builds too.

const embeddedDnsPath = [...valuePaths.coredns, 'embedded']
const etcdImagePath = splitDottedPath('controlPlane.backingStore.etcd.deploy.statefulSet.image')
const embeddedEtcdEnabledPath = splitDottedPath('controlPlane.backingStore.etcd.embedded.enabled')

export const fipsRules: readonly Rule[] = [
  {
    id: 'fips-incomplete',
    alsoInDeploymentModes: ['standalone'],
    severity: 'warning',
    title: 'A component is not a FIPS build',
    why: 'The FIPS image of vCluster covers only the control plane itself. Kubernetes, CoreDNS and deployed etcd have images of their own.',
    docs: ['loft-sh/vcluster-docs deploy/control-plane/kubernetes-pod/security/fips.mdx'],
    check(context) {
      if (!usesFips(context.values)) return []
      return [...checkKubernetesImage(context), ...checkCorednsImage(context), ...checkEtcdImage(context)]
    },
    examples: {
      bad: [
        fipsExample({ distro: {} }),
        fipsExample({ distro: {} }, '0.28'),
        fipsExample({ coredns: {} }),
        fipsExample({ backingStore: { etcd: { deploy: { enabled: true } } } }),
      ],
      good: [{}, fipsExample()],
    },
  },
]

function checkKubernetesImage(context: RuleContext): readonly RawFinding[] {
  const { values, overrides, catalog, chartMinor } = context
  const distro = resolveDistro(values, chartMinor)
  if (distro !== 'k8s') return [buildNoFipsImageFinding(t`Only the k8s distribution has FIPS images.`)]
  const hasFipsTags = chartMinor >= firstChartMinorWithFipsTags
  if (hasOwnNodes(context) && !hasFipsTags) {
    return [buildNoFipsImageFinding(t`FIPS on private nodes and Standalone needs vCluster 0.31 or later.`)]
  }
  // The image settings are for the pod of the control plane, which exists only on a host cluster.
  if (!hasHostCluster(context)) return []
  const missingEdits = listEditsToUseFipsImages(overrides, catalog.defaults, chartMinor)
  if (missingEdits.length === 0) return []
  const edits = missingEdits.map(({ path, value = '' }) => editValue.set(path, value))
  return [
    {
      paths: [...missingEdits.map(({ path }) => path), controlPlaneImageRepositoryPath],
      message: t`The Kubernetes image is not a FIPS build.`,
      fix: fix.toConfirm(t`Use the FIPS image`, ...edits),
    },
  ]
}

function buildNoFipsImageFinding(message: string): RawFinding {
  return {
    paths: [controlPlaneImageRepositoryPath],
    message,
    fix: fix.toConfirm(t`Use the usual image`, editValue.unset(controlPlaneImageRepositoryPath)),
  }
}

function checkCorednsImage(context: RuleContext): readonly RawFinding[] {
  const { values } = context
  const hasFipsImage = read.string(values, [...valuePaths.coredns, 'deployment', 'image']).includes('fips')
  const isDisabled = read.switchAsString(values, [...valuePaths.coredns, 'enabled']) === 'false'
  const isEmbedded = read.isTrue(values, embeddedDnsPath)
  if (hasOwnNodes(context) || hasFipsImage || isDisabled || isEmbedded) return []
  return [
    {
      paths: [controlPlaneImageRepositoryPath, embeddedDnsPath],
      message: t`CoreDNS has no FIPS image, so it must run inside the control plane.`,
      fix: fix.toConfirm(t`Use embedded CoreDNS`, editValue.set(embeddedDnsPath, true)),
    },
  ]
}

/**
 * vCluster's manual mentions an image etcd-fips but none of its tags, so the fix switches to embedded etcd
 * instead.
 */
function checkEtcdImage({ values, topology, runningCluster }: RuleContext): readonly RawFinding[] {
  if (topology.store !== 'deployed-etcd') return []
  // "fips" may be in any part of the image: its registry, its repository or its tag.
  const imageSettingsText = JSON.stringify(read.object(values, etcdImagePath))
  if (imageSettingsText.includes('fips')) return []
  const finding = {
    paths: [controlPlaneImageRepositoryPath, valuePaths.deployedEtcdEnabled],
    message: t`The image of deployed etcd is not a FIPS build. Use embedded etcd, or set a FIPS image for etcd.`,
  }
  // Switching the store is offered only before the first installation.
  if (runningCluster) return [finding]
  const edits = [
    editValue.unset(valuePaths.deployedEtcdEnabled),
    editValue.set(embeddedEtcdEnabledPath, true),
  ]
  return [{ ...finding, fix: fix.toConfirm(t`Use embedded etcd`, ...edits) }]
}

/** A deployment mode is set only for Standalone and the Docker driver, which have no host cluster. */
function hasHostCluster({ deploymentMode }: RuleContext): boolean {
  return !deploymentMode
}

/** Checks whether the virtual cluster has nodes of its own, instead of sharing those of a host cluster. */
function hasOwnNodes(context: RuleContext): boolean {
  return !hasHostCluster(context) || hasPrivateNodes(context.values)
}

/**
 * Builds an example in which everything is a FIPS build. Each replacement overwrites a whole section of
 * `controlPlane`: `{ distro: {} }` removes the FIPS tag of Kubernetes.
 */
function fipsExample(replacements: JsonObject = {}, chart = '0.36'): RuleExample {
  return {
    chart,
    ...ruleExample.controlPlane({
      statefulSet: { image: { repository: fipsRepository } },
      distro: { k8s: { image: { tag: 'v1.35.0-fips' } } },
      coredns: { embedded: true },
      ...replacements,
    }),
  }
}
