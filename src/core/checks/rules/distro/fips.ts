import { t } from '../../../../i18n/index.ts'
import { resolveDistro } from '../../../cluster/topology/distro.ts'
import { fipsTagsSince, listMissingFipsSettings } from '../../../cluster/topology/fips-images.ts'
import { fipsRepository, fipsImagePath, usesFips } from '../../../cluster/topology/fips.ts'
import { paths } from '../../../cluster/topology/paths.ts'
import type { JsonObject } from '../../../text/json.ts'
import { splitDottedPath, read } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import type { RuleExample, RawFinding, Rule, RuleContext } from '../../engine/rule.ts'

// If the control plane uses the FIPS image of vCluster, this rule checks that Kubernetes, CoreDNS and etcd
// are FIPS builds too. `deploymentMode` is set only for Standalone and the Docker driver, which have no host
// cluster.

const embeddedDnsPath = [...paths.coredns, 'embedded']
const etcdSetting = 'controlPlane.backingStore.etcd'

/**
 * Checks whether the virtual cluster has its own nodes (private nodes, Standalone or Docker) instead of those
 * of a host cluster.
 */
const hasDedicatedNodes = ({ values, deploymentMode }: RuleContext): boolean =>
  Boolean(deploymentMode) || read.isTrue(values, splitDottedPath('privateNodes.enabled'))

const reportFipsUnavailable = (message: string): readonly RawFinding[] => [
  {
    paths: [fipsImagePath],
    message,
    fix: fix.toConfirm(t`Use the usual image`, editValue.unset(fipsImagePath)),
  },
]

function checkKubernetesImage(context: RuleContext): readonly RawFinding[] {
  const { values, overrides, catalog, chartMinor, deploymentMode } = context
  const distro = resolveDistro(values, chartMinor)
  if (distro !== 'k8s') return reportFipsUnavailable(t`Only the k8s distribution has FIPS images.`)
  if (hasDedicatedNodes(context) && chartMinor < fipsTagsSince)
    return reportFipsUnavailable(t`FIPS on private nodes and Standalone needs vCluster 0.31 or later.`)
  const missingImages = deploymentMode ? [] : listMissingFipsSettings(overrides, catalog.defaults, chartMinor)
  if (missingImages.length === 0) return []
  return [
    {
      paths: [...missingImages.map(({ path }) => path), fipsImagePath],
      message: t`The Kubernetes image is not a FIPS build.`,
      fix: fix.toConfirm(
        t`Use the FIPS image`,
        ...missingImages.map(({ path, value = '' }) => editValue.set(path, value)),
      ),
    },
  ]
}

function checkCorednsImage(context: RuleContext): readonly RawFinding[] {
  const { values } = context
  const hasFipsImage = read.string(values, [...paths.coredns, 'deployment', 'image']).includes('fips')
  const isDisabled = read.switchAsString(values, [...paths.coredns, 'enabled']) === 'false'
  if (hasDedicatedNodes(context) || hasFipsImage || isDisabled || read.isTrue(values, embeddedDnsPath))
    return []
  return [
    {
      paths: [fipsImagePath, embeddedDnsPath],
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
  const image = read.object(values, splitDottedPath(`${etcdSetting}.deploy.statefulSet.image`))
  if (topology.store !== 'deployed-etcd' || JSON.stringify(image).includes('fips')) return []
  const edits = [
    editValue.unset(paths.deployedEtcdEnabled),
    editValue.set(splitDottedPath(`${etcdSetting}.embedded.enabled`), true),
  ]
  return [
    {
      paths: [fipsImagePath, paths.deployedEtcdEnabled],
      message: t`The image of deployed etcd is not a FIPS build. Use embedded etcd, or set a FIPS image for etcd.`,
      ...(!runningCluster && { fix: fix.toConfirm(t`Use embedded etcd`, ...edits) }),
    },
  ]
}

const fipsExample = (settings: JsonObject = {}, chart = '0.36'): RuleExample => ({
  chart,
  ...ruleExample.controlPlane({
    statefulSet: { image: { repository: fipsRepository } },
    distro: { k8s: { image: { tag: 'v1.35.0-fips' } } },
    coredns: { embedded: true },
    ...settings,
  }),
})

export const fipsRules: readonly Rule[] = [
  {
    id: 'fips-incomplete',
    alsoInDeploymentModes: ['standalone'],
    severity: 'warning',
    title: 'A component is not a FIPS build',
    why: 'The FIPS image of vCluster covers only the control plane itself. Kubernetes, CoreDNS and deployed etcd have images of their own.',
    docs: ['loft-sh/vcluster-docs deploy/control-plane/kubernetes-pod/security/fips.mdx'],
    check: (context) =>
      usesFips(context.values)
        ? [checkKubernetesImage, checkCorednsImage, checkEtcdImage].flatMap((check) => check(context))
        : [],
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
