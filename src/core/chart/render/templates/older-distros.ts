import type { Container, VolumeMount } from 'kubernetes-types/core/v1'
import { isTruthyInGo, printAndParseInQuotes } from '../../../text/go/print.ts'
import { type ChartDistro, type TemplateContext, HelmError } from '../context.ts'
import { formatChartImage, k8sDistro, buildBinaryCopyContainer } from './container.ts'

// Older vCluster charts offer other Kubernetes distributions besides plain Kubernetes ("k8s"): k3s up to
// chart 0.32, and k0s up to chart 0.25. This file ports their init containers, and the choice among them.

/** A distribution that consists of one binary, which an init container copies for the control plane. */
interface SingleBinaryDistro {
  readonly name: ChartDistro['name']
  /** The location of the binary in the distribution's image. */
  readonly binaryFilePath: string
  /** The mount of an empty volume that the distribution needs. */
  readonly emptyDirMount: VolumeMount
}

/** Ports the Helm helper `vcluster.k3s.initContainers`. */
export const k3sDistro = defineDistro({
  name: 'k3s',
  binaryFilePath: '/bin/k3s',
  emptyDirMount: { name: 'k3s-config', mountPath: '/etc/rancher' },
})

/** Ports the Helm helper `vcluster.k0s.initContainers`. */
export const k0sDistro = defineDistro({
  name: 'k0s',
  binaryFilePath: '/usr/local/bin/k0s',
  emptyDirMount: { name: 'run-k0s', mountPath: '/run/k0s' },
})

/**
 * Returns the distribution that the values enable, or plain Kubernetes if they enable none. Ports the Helm
 * helper `vcluster.distro`.
 * @throws HelmError if several are enabled
 */
export function chooseEnabledDistro(context: TemplateContext, distros: readonly ChartDistro[]): ChartDistro {
  const enabledDistros = distros.filter(({ name }) =>
    isTruthyInGo(context.getValue(`controlPlane.distro.${name}.enabled`)),
  )
  if (enabledDistros.length > 1) {
    const enabledNames = enabledDistros.map(({ name }) => name).join(' and ')
    const pathAtFault = ['controlPlane', 'distro']
    // `fail` is the template function with which a chart refuses its values.
    throw new HelmError('fail', `only one distro can be enabled, not ${enabledNames}`, pathAtFault)
  }
  return enabledDistros[0] ?? k8sDistro
}

/** Checks whether the distribution is plain Kubernetes, whose components can be configured separately. */
export function usesK8sDistro(context: TemplateContext): boolean {
  return context.versionSpecific.getDistroName(context) === 'k8s'
}

function defineDistro(distro: SingleBinaryDistro): ChartDistro {
  return {
    name: distro.name,
    buildInitContainers: (context) => [buildInitContainer(context, distro)],
    emptyDirMounts: [distro.emptyDirMount],
  }
}

function buildInitContainer(
  context: TemplateContext,
  { name, binaryFilePath }: SingleBinaryDistro,
): Container {
  const distroPath = `controlPlane.distro.${name}`
  const imageTag = context.getValue(`${distroPath}.image.tag`)
  return buildBinaryCopyContainer(context, {
    distroName: name,
    name: 'vcluster',
    image: printAndParseInQuotes(formatChartImage(context, `${distroPath}.image`, imageTag)),
    command: ['/bin/sh'],
    args: ['-c', `cp ${binaryFilePath} /binaries/${name}`],
    imagePullPolicy: context.getValue(`${distroPath}.imagePullPolicy`),
  })
}
