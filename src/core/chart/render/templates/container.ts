import type { Container, EnvVar, Probe } from 'kubernetes-types/core/v1'
import { printAndParseInQuotes, toGoStringOrEmpty, isTruthyInGo } from '../../../text/go/print.ts'
import type { Json } from '../../../text/json.ts'
import type { TemplateContext, ChartDistro } from '../context.ts'
import { isFileLoggingEnabled } from './value-validators.ts'
import { containerSecurityContextPath, addKubeVipCapabilities } from './kube-vip.ts'
import {
  emulateToYamlIfSet,
  emulateUnquotedValue,
  emulateToYaml,
  emulateUnquotedIfSet,
  emulateToYamlItems,
} from './helm-idioms.ts'
import { buildPluginInitContainers } from './plugins.ts'
import { buildControlPlaneMounts } from './volumes.ts'
import { hasOldBehaviour } from '../../facts/old-behaviours.ts'

// The container and init containers of vCluster's control plane, ported from the Helm chart; names in
// parentheses are the chart's own Helm helpers. The `emulate…` and `printAndParse…` functions return the
// value that YAML would read from the text that the chart prints.
//
// Whatever differs between chart versions is called through `context.versionSpecific`. Where this file
// exports the same name, such as `buildProbeTimings`, the export is the variant for the newest chart.

type ProbeName = 'livenessProbe' | 'readinessProbe' | 'startupProbe'

/** Describes an init container that copies binaries from its image to a volume of the control plane. */
interface BinaryCopyContainerDetails {
  /**
   * The container gets the security context and the resources that are set for this Kubernetes distribution.
   */
  readonly distroName: ChartDistro['name']
  readonly name: string
  readonly image: string
  readonly command: readonly string[]
  readonly args: readonly string[]
  readonly imagePullPolicy: Json | undefined
}

const urlPathByProbe = {
  livenessProbe: '/healthz',
  readinessProbe: '/readyz',
  startupProbe: '/readyz',
} as const

const timingKeysByProbe = {
  livenessProbe: ['initialDelaySeconds', 'periodSeconds', 'timeoutSeconds', 'failureThreshold'],
  readinessProbe: ['periodSeconds', 'timeoutSeconds', 'failureThreshold'],
  startupProbe: ['periodSeconds', 'timeoutSeconds', 'failureThreshold'],
} as const

/** Maps each environment variable to the field of the pod that provides its value. */
export const podFieldVariables = {
  POD_NAME: 'metadata.name',
  POD_IP: 'status.podIP',
  NODE_NAME: 'spec.nodeName',
  NODE_IP: 'status.hostIP',
}

/** Plain Kubernetes, the only distribution of the newest chart. */
export const k8sDistro: ChartDistro = {
  name: 'k8s',
  buildInitContainers: (context) => context.versionSpecific.buildKubernetesInitContainers(context),
  emptyDirMounts: [],
}

export function buildControlPlaneContainer(context: TemplateContext): Container {
  return {
    name: 'syncer',
    image: formatControlPlaneImage(context),
    imagePullPolicy: emulateUnquotedValue(context.getValue('controlPlane.statefulSet.imagePullPolicy')),
    ...emulateUnquotedIfSet('workingDir', context.getValue('controlPlane.statefulSet.workingDir')),
    ...emulateToYamlIfSet('command', context.getValue('controlPlane.statefulSet.command')),
    ...emulateToYamlIfSet('args', context.getValue('controlPlane.statefulSet.args')),
    ...buildEnabledProbes(context),
    ...context.versionSpecific.buildContainerSecurityContext(context),
    resources: emulateToYaml(context.getValue('controlPlane.statefulSet.resources')),
    env: buildEnv(context),
    volumeMounts: buildControlPlaneMounts(context),
  }
}

function buildEnabledProbes(context: TemplateContext): Pick<Container, ProbeName> {
  const probes: Pick<Container, ProbeName> = {}
  for (const probeName of ['livenessProbe', 'readinessProbe', 'startupProbe'] as const) {
    if (!isTruthyInGo(context.getValue(`controlPlane.statefulSet.probes.${probeName}.enabled`))) continue
    probes[probeName] = {
      httpGet: { path: urlPathByProbe[probeName], port: 8443, scheme: 'HTTPS' },
      ...context.versionSpecific.buildProbeTimings(context, probeName),
    }
  }
  return probes
}

/** Copies the timings and thresholds of a probe from the values. */
export function buildProbeTimings(context: TemplateContext, probeName: ProbeName): Omit<Probe, 'httpGet'> {
  const timings: Omit<Probe, 'httpGet'> = {}
  for (const key of timingKeysByProbe[probeName]) {
    timings[key] = emulateUnquotedValue<number>(
      context.getValue(`controlPlane.statefulSet.probes.${probeName}.${key}`),
    )
  }
  return timings
}

/**
 * Builds the security context of the control plane's container. For kube-vip, the chart writes more
 * capabilities into `.Values` itself. So this has a side effect too: templates that are rendered later see
 * the changed values.
 */
export function buildContainerSecurityContext(context: TemplateContext): Pick<Container, 'securityContext'> {
  const hasKubeVip = isTruthyInGo(context.getValue('controlPlane.advanced.kubeVip.enabled'))
  if (hasKubeVip) {
    const userSecurityContext = context.getValue(containerSecurityContextPath)
    context.setValue(containerSecurityContextPath, addKubeVipCapabilities(userSecurityContext))
  }
  return emulateToYamlIfSet('securityContext', context.getValue(containerSecurityContextPath))
}

function buildEnv(context: TemplateContext): EnvVar[] {
  const podFieldEnv = Object.entries(context.versionSpecific.podFieldVariables).map(([name, fieldPath]) => ({
    name,
    valueFrom: { fieldRef: { fieldPath } },
  }))
  return [
    { name: 'VCLUSTER_NAME', value: context.release.name },
    ...buildLoggingEnv(context),
    ...podFieldEnv,
    ...context.versionSpecific.buildUserEnv(context),
  ]
}

function buildLoggingEnv(context: TemplateContext): EnvVar[] {
  if (!isTruthyInGo(context.getValue('logging'))) return []
  const configuredEncoding = context.getValue('logging.encoding')
  const encoding = isTruthyInGo(configuredEncoding) ? configuredEncoding : 'console'
  const env: EnvVar[] = [{ name: 'LOFT_LOG_ENCODING', value: emulateUnquotedValue(encoding) }]
  if (isFileLoggingEnabled(context))
    env.push({ name: 'LOFT_LOG_FILE', value: '/var/log/vcluster/vcluster.log' })
  return env
}

/**
 * Builds the environment variables that the user has set for the control plane, then those for its
 * distribution. This is the newest chart's `buildUserEnv`.
 */
export function buildControlPlaneUserEnv(context: TemplateContext): EnvVar[] {
  const controlPlaneEnv = emulateToYamlItems<EnvVar>(context.getValue('controlPlane.statefulSet.env'))
  const distro = context.versionSpecific.chooseDistro(context)
  const distroEnv = emulateToYamlItems<EnvVar>(context.getValue(`controlPlane.distro.${distro.name}.env`))
  return [...controlPlaneEnv, ...distroEnv]
}

/**
 * Builds all init containers: those for plugins, those for the distribution's binaries, and the user's own.
 */
export function buildInitContainers(context: TemplateContext): Container[] {
  return [
    ...buildPluginInitContainers(context),
    ...context.versionSpecific.chooseDistro(context).buildInitContainers(context),
    ...emulateToYamlItems<Container>(context.getValue('controlPlane.statefulSet.initContainers')),
  ]
}

/** Builds the init container that provides the Kubernetes binaries (`vcluster.k8s.initContainers`). */
export function buildKubernetesInitContainers(context: TemplateContext): Container[] {
  const imageTag = context.versionSpecific.formatKubernetesImageTag(context)
  const image = formatChartImage(context, 'controlPlane.distro.k8s.image', imageTag)
  const copyFlag = hasOldBehaviour(context, 'copy-preserves-attributes') ? '-a' : '-r'
  const container = buildBinaryCopyContainer(context, {
    distroName: 'k8s',
    name: 'kubernetes',
    image: printAndParseInQuotes(image),
    command: ['cp'],
    args: [copyFlag, '/kubernetes/.', '/binaries/'],
    imagePullPolicy: context.getValue('controlPlane.distro.k8s.imagePullPolicy'),
  })
  return [container]
}

export function buildBinaryCopyContainer(
  context: TemplateContext,
  details: BinaryCopyContainerDetails,
): Container {
  const distroPath = `controlPlane.distro.${details.distroName}`
  return {
    name: details.name,
    image: details.image,
    volumeMounts: [{ mountPath: '/binaries', name: 'binaries' }],
    command: [...details.command],
    args: [...details.args],
    ...emulateUnquotedIfSet('imagePullPolicy', details.imagePullPolicy),
    securityContext: emulateToYaml(context.getValue(`${distroPath}.securityContext`)),
    resources: emulateToYaml(context.getValue(`${distroPath}.resources`)),
  }
}

/**
 * Returns the tag of the Kubernetes image (`vcluster.k8s.image.tag`). Private nodes need the `-full` image,
 * which includes the binaries for nodes.
 */
export function formatKubernetesImageTag(context: TemplateContext): string {
  const version = context.getValue('controlPlane.distro.k8s.version')
  const suffix = isTruthyInGo(context.getValue('privateNodes.enabled')) ? '-full' : ''
  const tag = isTruthyInGo(version) ? version : context.getValue('controlPlane.distro.k8s.image.tag')
  return `${toGoStringOrEmpty(tag)}${suffix}`
}

/**
 * Returns the control plane's image (`vcluster.controlPlane.image`). Its default tag is the chart version.
 */
export function formatControlPlaneImage(context: TemplateContext): string {
  const configuredTag = context.getValue('controlPlane.statefulSet.image.tag')
  const tag = isTruthyInGo(configuredTag) ? configuredTag : context.chart.version
  return formatChartImage(context, 'controlPlane.statefulSet.image', tag)
}

/**
 * Returns `registry/repository:tag` for the image settings at a path in the values (`vcluster.image`). The
 * default registry replaces the image's own. As in the chart, a registry that ends in a slash gives two
 * slashes.
 */
export function formatChartImage(context: TemplateContext, imagePath: string, tag: Json | undefined): string {
  const defaultRegistry = context.getValue('controlPlane.advanced.defaultImageRegistry')
  const imageRegistry = context.getValue(`${imagePath}.registry`)
  const registry = isTruthyInGo(defaultRegistry) ? defaultRegistry : imageRegistry
  const repository = context.getValue(`${imagePath}.repository`)
  const repositoryAndTag = `${toGoStringOrEmpty(repository)}:${toGoStringOrEmpty(tag)}`
  return isTruthyInGo(registry) ? `${toGoStringOrEmpty(registry)}/${repositoryAndTag}` : repositoryAndTag
}
