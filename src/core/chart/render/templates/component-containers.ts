import type { Container } from 'kubernetes-types/core/v1'
import { printAndParseInQuotes, isTruthyInGo, toGoStringOrEmpty } from '../../../text/go/print.ts'
import type { TemplateContext } from '../context.ts'
import { formatControlPlaneImage, formatChartImage, buildBinaryCopyContainer } from './container.ts'

// Up to vCluster chart 0.24, each Kubernetes component, such as the API server, has its own image, and an
// init container copies its binary for the control plane. This file ports those containers from the chart's
// Helm helper `vcluster.k8s.initContainers`.

/**
 * Chooses the image tag of a component. `componentKey` is its key below `controlPlane.distro.k8s`, such as
 * `apiServer`.
 */
export type ChooseComponentImageTag = (context: TemplateContext, componentKey: string) => string

interface KubernetesComponent {
  readonly key: string
  readonly containerName: string
  readonly binaryName: string
  /** The path of the switch that enables the component. */
  readonly switchPath: string
}

const components: readonly KubernetesComponent[] = [
  {
    key: 'controllerManager',
    containerName: 'kube-controller-manager',
    binaryName: 'kube-controller-manager',
    switchPath: 'controlPlane.distro.k8s.controllerManager.enabled',
  },
  {
    key: 'scheduler',
    // This odd name is the one in the chart.
    containerName: 'kube-scheduler-manager',
    binaryName: 'kube-scheduler',
    switchPath: 'controlPlane.advanced.virtualScheduler.enabled',
  },
  {
    key: 'apiServer',
    containerName: 'kube-apiserver',
    binaryName: 'kube-apiserver',
    switchPath: 'controlPlane.distro.k8s.apiServer.enabled',
  },
]

const chartTestVersionPrefix = 'test-'

/** Matches `v1.31.1` in `v1.31.1-eks-1234`. */
const leadingVersionPattern = /^v[0-9]+\.[0-9]+\.[0-9]+/

/** Creates the function that builds the init containers for all enabled components. */
export function createComponentContainersBuilder(
  chooseTag: ChooseComponentImageTag,
): (context: TemplateContext) => Container[] {
  return (context) => {
    const copyToolContainer = buildCopyToolContainer(context)
    const componentContainers = components
      .filter(({ switchPath }) => isTruthyInGo(context.getValue(switchPath)))
      .map((component) => buildComponentContainer(context, component, chooseTag(context, component.key)))
    return [copyToolContainer, ...componentContainers]
  }
}

/**
 * The images of the components have no shell, so the control plane's own image runs first and provides the
 * tool for copying.
 */
function buildCopyToolContainer(context: TemplateContext): Container {
  return buildBinaryCopyContainer(context, {
    distroName: 'k8s',
    name: 'vcluster-copy',
    image: formatControlPlaneImage(context),
    command: ['/bin/sh'],
    args: ['-c', 'cp /vcluster /binaries/vcluster'],
    imagePullPolicy: context.getValue('controlPlane.statefulSet.imagePullPolicy'),
  })
}

function buildComponentContainer(
  context: TemplateContext,
  { key, containerName, binaryName }: KubernetesComponent,
  imageTag: string,
): Container {
  const componentPath = `controlPlane.distro.k8s.${key}`
  return buildBinaryCopyContainer(context, {
    distroName: 'k8s',
    name: containerName,
    // The chart prints the image between double quotes, where YAML resolves escapes and joins lines.
    image: printAndParseInQuotes(formatChartImage(context, `${componentPath}.image`, imageTag)),
    command: ['/binaries/vcluster'],
    args: ['cp', `/usr/local/bin/${binaryName}`, `/binaries/${binaryName}`],
    imagePullPolicy: context.getValue(`${componentPath}.imagePullPolicy`),
  })
}

/**
 * Creates a function that chooses an image tag. It takes the first of these that exists: a tag that the user
 * has changed, the version of the distribution, the Kubernetes version of the host cluster, and the chart's
 * default tag.
 */
export function createHostVersionTagChooser(defaultTag: string): ChooseComponentImageTag {
  return (context, componentKey) => {
    const distroVersion = context.getValue('controlPlane.distro.k8s.version')
    const configuredTag = context.getValue(`controlPlane.distro.k8s.${componentKey}.image.tag`)
    if (configuredTag !== defaultTag) return toGoStringOrEmpty(configuredTag)
    if (isTruthyInGo(distroVersion)) return toGoStringOrEmpty(distroVersion)
    return readHostVersion(context) ?? defaultTag
  }
}

/**
 * Ports the Helm helper `vcluster.k8s.capabilities.version`. The chart's own unit tests cannot set the
 * version of the host cluster, so they pass it as a chart version such as `test-v1.31.1`.
 */
function readHostVersion({ chart, kubeVersion }: TemplateContext): string | undefined {
  const isChartTest = chart.version.startsWith(chartTestVersionPrefix)
  const fullVersion = isChartTest ? chart.version.slice(chartTestVersionPrefix.length) : kubeVersion.version
  return leadingVersionPattern.exec(fullVersion)?.[0]
}
