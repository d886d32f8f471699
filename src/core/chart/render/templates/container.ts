import type { Container, EnvVar, Probe } from 'kubernetes-types/core/v1'
import { printAndParseInQuotes, toGoStringOrEmpty, isTruthyInGo } from '../../../text/go/print.ts'
import type { Json } from '../../../text/json.ts'
import type { TemplateContext, ChartDistro } from '../context.ts'
import { logsToFile } from './checks.ts'
import { securityContextSetting, addKubeVipCapabilities } from './kube-vip.ts'
import {
  emulateToYamlIfSet,
  emulateUnquotedValue,
  emulateToYaml,
  emulateUnquotedIfSet,
  emulateToYamlItems,
} from './helm-idioms.ts'
import { buildControlPlaneMounts, buildPluginInitContainers } from './volumes.ts'
import { hasOldBehaviour } from '../../facts/old-behaviours.ts'

// The container and init containers of the control plane, ported from the chart's templates to TypeScript.
// Names in parentheses are the chart's own template helpers. `context.parts` holds the pieces that differ
// between chart versions.
//
// Helm prints text and parses it as YAML. `emulateUnquotedValue` returns what that gives for `{{ value }}`,
// and the `renderYaml…` helpers for `{{ toYaml value }}`. Those that end in `IfSet` leave out the key if the
// value is empty.

/**
 * Builds the security context of the control plane's container. For kube-vip, the chart first adds
 * capabilities to the shared values.
 */
export function buildContainerSecurityContext(context: TemplateContext): Pick<Container, 'securityContext'> {
  const hasKubeVip = isTruthyInGo(context.getValue('controlPlane.advanced.kubeVip.enabled'))
  if (hasKubeVip)
    context.setValue(securityContextSetting, addKubeVipCapabilities(context.getValue(securityContextSetting)))
  return emulateToYamlIfSet('securityContext', context.getValue(securityContextSetting))
}

/**
 * Returns an image reference (`vcluster.image`) from the registry and repository at a values path. The
 * default registry replaces the image's own; duplicate slashes are kept.
 */
export function formatChartImage(context: TemplateContext, path: string, tag: Json | undefined): string {
  const defaultRegistry = context.getValue('controlPlane.advanced.defaultImageRegistry')
  const imageRegistry = context.getValue(`${path}.registry`)
  const registry = isTruthyInGo(defaultRegistry) ? defaultRegistry : imageRegistry
  const name = `${toGoStringOrEmpty(context.getValue(`${path}.repository`))}:${toGoStringOrEmpty(tag)}`
  return isTruthyInGo(registry) ? `${toGoStringOrEmpty(registry)}/${name}` : name
}

/**
 * Returns the control plane's image (`vcluster.controlPlane.image`); its default tag is the chart version.
 */
export function formatControlPlaneImage(context: TemplateContext): string {
  const tag = context.getValue('controlPlane.statefulSet.image.tag')
  return formatChartImage(
    context,
    'controlPlane.statefulSet.image',
    isTruthyInGo(tag) ? tag : context.chart.version,
  )
}

const buildEnv = (context: TemplateContext): EnvVar[] => [
  { name: 'VCLUSTER_NAME', value: context.release.name },
  ...buildLoggingEnv(context),
  ...Object.entries(context.versionSpecific.podFieldVariables).map(([name, fieldPath]) => ({
    name,
    valueFrom: { fieldRef: { fieldPath } },
  })),
  ...context.versionSpecific.buildUserEnv(context),
]

function buildLoggingEnv(context: TemplateContext): EnvVar[] {
  if (!isTruthyInGo(context.getValue('logging'))) return []
  const encoding = context.getValue('logging.encoding')
  return [
    { name: 'LOFT_LOG_ENCODING', value: emulateUnquotedValue(isTruthyInGo(encoding) ? encoding : 'console') },
    ...(logsToFile(context) ? [{ name: 'LOFT_LOG_FILE', value: '/var/log/vcluster/vcluster.log' }] : []),
  ]
}

const probePaths = { livenessProbe: '/healthz', readinessProbe: '/readyz', startupProbe: '/readyz' } as const

type Probes = Pick<Container, keyof typeof probePaths>

/** Builds the enabled probes of the control plane's container. */
function buildProbes(context: TemplateContext): Probes {
  const enabledProbes: Probes = {}
  for (const name of ['livenessProbe', 'readinessProbe', 'startupProbe'] as const) {
    if (!isTruthyInGo(context.getValue(`controlPlane.statefulSet.probes.${name}.enabled`))) continue
    enabledProbes[name] = {
      httpGet: { path: probePaths[name], port: 8443, scheme: 'HTTPS' },
      ...context.versionSpecific.buildProbeTimings(context, name),
    }
  }
  return enabledProbes
}

export const buildControlPlaneContainer = (context: TemplateContext): Container => ({
  name: 'syncer',
  image: formatControlPlaneImage(context),
  imagePullPolicy: emulateUnquotedValue(context.getValue('controlPlane.statefulSet.imagePullPolicy')),
  ...emulateUnquotedIfSet('workingDir', context.getValue('controlPlane.statefulSet.workingDir')),
  ...emulateToYamlIfSet('command', context.getValue('controlPlane.statefulSet.command')),
  ...emulateToYamlIfSet('args', context.getValue('controlPlane.statefulSet.args')),
  ...buildProbes(context),
  ...context.versionSpecific.buildContainerSecurityContext(context),
  resources: emulateToYaml(context.getValue('controlPlane.statefulSet.resources')),
  env: buildEnv(context),
  volumeMounts: buildControlPlaneMounts(context),
})

/** Maps each environment variable to the field of the pod that provides its value. */
export const podFieldVariables = {
  POD_NAME: 'metadata.name',
  POD_IP: 'status.podIP',
  NODE_NAME: 'spec.nodeName',
  NODE_IP: 'status.hostIP',
}

const timingKeysByProbe = {
  livenessProbe: ['initialDelaySeconds', 'periodSeconds', 'timeoutSeconds', 'failureThreshold'],
  readinessProbe: ['periodSeconds', 'timeoutSeconds', 'failureThreshold'],
  startupProbe: ['periodSeconds', 'timeoutSeconds', 'failureThreshold'],
} as const

/** Builds the timings and thresholds of a probe, all from the values. */
export const buildProbeTimings = (
  context: TemplateContext,
  name: keyof typeof timingKeysByProbe,
): Omit<Probe, 'httpGet'> =>
  Object.fromEntries(
    timingKeysByProbe[name].map((key) => [
      key,
      emulateUnquotedValue<number>(context.getValue(`controlPlane.statefulSet.probes.${name}.${key}`)),
    ]),
  )

/** Builds the user's environment variables, then those for the distribution in use. */
export const buildControlPlaneUserEnv = (context: TemplateContext): EnvVar[] => [
  ...emulateToYamlItems<EnvVar>(context.getValue('controlPlane.statefulSet.env')),
  ...emulateToYamlItems<EnvVar>(
    context.getValue(`controlPlane.distro.${context.versionSpecific.chooseDistro(context).name}.env`),
  ),
]

interface CopyStep {
  readonly name: string
  readonly image: string
  readonly command: readonly string[]
  readonly args: readonly string[]
  readonly imagePullPolicy: Json | undefined
}

/**
 * Builds an init container that copies a distribution's binaries to the control plane's volume, with that
 * distribution's security context and resources.
 */
export function buildBinaryCopyContainer(
  context: TemplateContext,
  distro: string,
  step: CopyStep,
): Container {
  return {
    name: step.name,
    image: step.image,
    volumeMounts: [{ mountPath: '/binaries', name: 'binaries' }],
    command: [...step.command],
    args: [...step.args],
    ...emulateUnquotedIfSet('imagePullPolicy', step.imagePullPolicy),
    securityContext: emulateToYaml(context.getValue(`controlPlane.distro.${distro}.securityContext`)),
    resources: emulateToYaml(context.getValue(`controlPlane.distro.${distro}.resources`)),
  }
}

/** Plugins first, then the distribution's binaries, then the user's own containers. */
export const buildInitContainers = (context: TemplateContext): Container[] => [
  ...buildPluginInitContainers(context),
  ...context.versionSpecific.chooseDistro(context).buildInitContainers(context),
  ...emulateToYamlItems<Container>(context.getValue('controlPlane.statefulSet.initContainers')),
]

/** Builds the init container that provides the Kubernetes binaries (`vcluster.k8s.initContainers`). */
export const buildKubernetesInitContainers = (context: TemplateContext): Container[] => [
  buildBinaryCopyContainer(context, 'k8s', {
    name: 'kubernetes',
    image: printAndParseInQuotes(
      formatChartImage(
        context,
        'controlPlane.distro.k8s.image',
        context.versionSpecific.formatKubernetesImageTag(context),
      ),
    ),
    command: ['cp'],
    args: [
      hasOldBehaviour(context, 'copy-preserves-attributes') ? '-a' : '-r',
      '/kubernetes/.',
      '/binaries/',
    ],
    imagePullPolicy: context.getValue('controlPlane.distro.k8s.imagePullPolicy'),
  }),
]

/**
 * Returns the tag of the Kubernetes image (`vcluster.k8s.image.tag`); private nodes need the image with node
 * binaries.
 */
export function formatKubernetesImageTag(context: TemplateContext): string {
  const version = context.getValue('controlPlane.distro.k8s.version')
  const suffix = isTruthyInGo(context.getValue('privateNodes.enabled')) ? '-full' : ''
  const tag = isTruthyInGo(version) ? version : context.getValue('controlPlane.distro.k8s.image.tag')
  return `${toGoStringOrEmpty(tag)}${suffix}`
}

/** Plain Kubernetes, the only distribution of the current chart. */
export const k8sDistro: ChartDistro = {
  name: 'k8s',
  buildInitContainers: (context) => context.versionSpecific.buildKubernetesInitContainers(context),
  emptyDirMounts: [],
}
