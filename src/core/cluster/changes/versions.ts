import { imageOf } from '../topology/workloads.ts'
import { pathOf, read } from '../../text/values/tree.ts'
import { type ChangeEffect, effect } from './effect.ts'
import { differs, minorNumberOf, workloadsOfState, type State, stateValueAt } from './state.ts'
import { storeOf } from './stores.ts'

interface Version {
  readonly minor: number
  readonly patch: number
}

const versionIn = (text: string): Version | null => {
  const match = /(?:^|:)v?\d+\.(\d+)\.(\d+)/.exec(text)
  return match ? { minor: Number(match[1]), patch: Number(match[2]) } : null
}

/** Init containers with the Kubernetes image: k8s since 0.25, k8s before, k3s and k0s. */
const carriers = ['kubernetes', 'kube-apiserver', 'vcluster']

const apiServerTag = 'controlPlane.distro.k8s.apiServer.image.tag'

/**
 * Whether the virtual cluster uses the Kubernetes version of the host: in 0.21 to 0.24, unless a version is set. Source:
 * chart/templates/_init-containers.tpl of loft-sh/vcluster.
 */
function followsHost(state: State): boolean {
  const minor = minorNumberOf(state)
  const image = imageOf(workloadsOfState(state).controlPlane, ['kube-apiserver'])
  return (
    minor >= 21 &&
    minor <= 24 &&
    image !== '' &&
    !stateValueAt(state, 'controlPlane.distro.k8s.version') &&
    stateValueAt(state, apiServerTag) === read.text(state.catalog.defaults, pathOf(apiServerTag))
  )
}

const tagOf = (image: string): string => /:([^:/@]+)(?:@.*)?$/.exec(image)?.[1] ?? ''

/** The tag of the Kubernetes image, `v1.35.0`; empty if the image has none. */
export const kubernetesTagOf = (state: State): string =>
  tagOf(imageOf(workloadsOfState(state).controlPlane, carriers))

/** The tag of deployed etcd, `3.6.4-0`; empty without it. */
export const etcdTagOf = (state: State): string => tagOf(imageOf(workloadsOfState(state).etcd, ['etcd']))

/** Whether the Kubernetes change depends on the version of the host, which the user has not set. */
export const dependsOnHost = (from: State, to: State): boolean =>
  from.isHostGuessed === true && followsHost(from) !== followsHost(to)

/** The Kubernetes versions of both states. If that of the host is a guess, the chart default replaces it. */
function kubernetesOf(from: State, to: State): readonly (Version | null)[] {
  const [one, other] = [followsHost(from), followsHost(to)]
  return [from, to].map((state) =>
    one !== other && state.isHostGuessed && followsHost(state)
      ? versionIn(read.text(state.catalog.defaults, pathOf(apiServerTag)))
      : versionIn(kubernetesTagOf(state)),
  )
}

/** By how many minor versions Kubernetes is upgraded; 0 if the images do not tell. */
function kubernetesStep(from: State, to: State): number {
  const [before, after] = kubernetesOf(from, to)
  return before && after ? after.minor - before.minor : 0
}

/** The warning for a change that passes minor versions. */
export const skipEffects = (from: State, to: State): readonly ChangeEffect[] =>
  minorNumberOf(to) - minorNumberOf(from) > 1 && to.rejections.length === 0 ? [effect('minors-skipped')] : []

/**
 * Effects of changing the chart or Kubernetes version. Sources: vcluster-docs manage/upgrade/upgrade-version.mdx; the version skew policy
 * of Kubernetes.
 */
export function versionEffects(from: State, to: State): readonly ChangeEffect[] {
  const step = minorNumberOf(to) - minorNumberOf(from)
  const kubernetes = kubernetesStep(from, to)
  const distro = [pathOf('controlPlane.distro')]
  return [
    ...skipEffects(from, to),
    ...(step < 0 ? [effect('downgrade')] : []),
    ...(kubernetes > 1 ? [effect('kubernetes-skips', distro)] : []),
    ...(kubernetes < 0 ? [effect('kubernetes-back', distro)] : []),
    ...(kubernetes === 1 ? [effect('kubernetes-minor', distro)] : []),
    // Source: vcluster-docs deploy/worker-nodes/private-nodes/manage.mdx.
    ...(kubernetes > 0 && stateValueAt(to, 'privateNodes.enabled') === true
      ? [
          effect(
            stateValueAt(to, 'privateNodes.autoUpgrade.enabled') === false ? 'nodes-stay' : 'nodes-upgraded',
          ),
        ]
      : []),
    ...etcdEffects(from, to),
  ]
}

const etcdImage = [pathOf('controlPlane.backingStore.etcd.deploy.statefulSet.image')]

/**
 * An older etcd cannot read newer data unless the downgrade was enabled before, and 3.6 requires a late 3.5 release first. Sources: etcd.io
 * upgrades to 3.6 (3.5.26 or later; before 3.5.24, removed members reappear); vcluster-docs safely-upgrade-etcd.mdx for embedded etcd,
 * which got 3.5.25 in the same patch releases as the default image of deployed etcd.
 */
function etcdEffects(from: State, to: State): readonly ChangeEffect[] {
  const [was, is] = [storeOf(from), storeOf(to)]
  if (was === 'embedded-etcd' && is === 'embedded-etcd') {
    const own = versionIn(read.text(from.catalog.defaults, [...etcdImage.flat(), 'tag']))
    return own?.minor === 5 && own.patch < 24 && minorNumberOf(to) >= 29
      ? [effect('etcd-too-old-for-36')]
      : []
  }
  const [before, after] = [from, to].map((state) => versionIn(etcdTagOf(state)))
  if (!before || !after) return []
  const part = 'etcd'
  if (after.minor < before.minor) return [effect('etcd-back', etcdImage, { part })]
  if (after.minor > before.minor + 1) return [effect('etcd-skips', etcdImage, { part })]
  if (before.minor !== 5 || after.minor <= 5 || before.patch >= 26) return []
  const severity = before.patch < 24 ? 'error' : 'warning'
  return [effect('etcd-too-old-for-36', etcdImage, { part, severity })]
}

/** Whether etcd may not start after this upgrade, because a late 3.5 release must come first. */
export const isEtcdTooOld = (from: State, to: State): boolean =>
  etcdEffects(from, to).some((one) => one.effect === 'etcd-too-old-for-36' && one.severity === 'error')

/** Whether the CoreDNS Deployment is recreated: its label changed in 0.22. */
const isDnsRecreated = (from: State, to: State): boolean =>
  minorNumberOf(from) < 22 && minorNumberOf(to) >= 22

const dns = 'controlPlane.coredns'

/** Effects on DNS. Sources: loft-sh/vcluster pkg/coredns/coredns.go, pkg/setup/controllers.go. */
export function dnsEffects(from: State, to: State): readonly ChangeEffect[] {
  const isOn = (state: State, key: string): boolean => Boolean(stateValueAt(state, `${dns}.${key}`))
  if (isOn(from, 'enabled') && !isOn(to, 'enabled')) return [effect('dns-left', [pathOf(`${dns}.enabled`)])]
  if (!isOn(from, 'embedded') && isOn(to, 'embedded'))
    return [effect('dns-moves', [pathOf(`${dns}.embedded`)])]
  if (!isOn(to, 'enabled') || isOn(to, 'embedded')) return []
  const changed = ['deployment', 'overwriteManifests'].filter((key) => differs(from, to, `${dns}.${key}`))
  const isRecreated = isDnsRecreated(from, to)
  if (!isRecreated && changed.length === 0 && kubernetesStep(from, to) === 0) return []
  const isAway = isRecreated || Number(stateValueAt(to, `${dns}.deployment.replicas`)) < 2
  const paths = changed.map((key) => pathOf(`${dns}.${key}`))
  return [effect('dns-restarts', paths, { severity: isAway ? 'warning' : 'info' })]
}
