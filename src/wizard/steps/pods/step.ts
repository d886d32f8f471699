import { hasEtcdPods, whenSettingIsTrue, isK8sDistroSelected } from '../../form/conditions.ts'
import { suggestHostClasses } from '../../form/host-classes.ts'
import { vclusterImageFields, defaultImageRegistryPath, componentImageRows } from '../../form/images.ts'
import { defineField } from '../../form/field.ts'
import type { FormTableRow, FormTable, FieldEntry, FormRow, Step } from '../../form/step.ts'
import { yamlExamples } from '../../form/yaml-examples.ts'
import { kubernetesComponentImageRows } from '../distro/processes.ts'
import { runsDnsPods } from '../high-availability/step.ts'

// The form of the step "Pods and images": images, security contexts, labels, DNS, extra containers and
// probes. Most of it is in collapsible sections ("folds"). A field is declared as
// `defineField(path, title, help, example, condition)`.

const statefulSet = 'controlPlane.statefulSet'
const etcd = 'controlPlane.backingStore.etcd.deploy.statefulSet'
const k8s = 'controlPlane.distro.k8s'

const securityFold: FormRow = {
  title: 'Security context',
  entries: [
    defineField(
      `${statefulSet}.security.podSecurityContext`,
      'Pod security context',
      'fsGroup makes the volume writable for non-root users.',
      yamlExamples.podSecurityContext,
    ),
    defineField(
      `${statefulSet}.security.containerSecurityContext`,
      'Container security context',
      'With runAsNonRoot, also set runAsUser and runAsGroup.',
      yamlExamples.containerSecurityContext,
    ),
    defineField(
      `${etcd}.security.podSecurityContext`,
      'etcd pod security context',
      'Without root, etcd needs an fsGroup to write its data.',
      yamlExamples.podSecurityContext,
      hasEtcdPods,
    ),
    defineField(
      `${etcd}.security.containerSecurityContext`,
      'etcd container security context',
      'Inherits nothing from the control plane.',
      yamlExamples.containerSecurityContext,
      hasEtcdPods,
    ),
    defineField(
      `${k8s}.securityContext`,
      'Init container security context',
      'Needed if pods must not run as root.',
      yamlExamples.containerSecurityContext,
      isK8sDistroSelected,
    ),
  ],
}

const commandFold: FormRow = {
  title: 'Environment and command',
  entries: [
    defineField(
      `${statefulSet}.env`,
      'Environment variables',
      'For the control plane, such as HTTP_PROXY.',
      yamlExamples.env,
    ),
    defineField(
      `${etcd}.env`,
      'etcd environment variables',
      'etcd reads variables that start with ETCD_ as flags.',
      yamlExamples.etcdEnv,
      hasEtcdPods,
    ),
    defineField(
      `${statefulSet}.command`,
      'Command',
      'Replaces the entry point of the image. For debugging.',
      yamlExamples.containerCommand,
    ),
    defineField(
      `${statefulSet}.args`,
      'Arguments',
      'Passed to the command of the container.',
      yamlExamples.containerArgs,
    ),
    defineField(
      `${statefulSet}.workingDir`,
      'Working directory',
      'The directory in which the command starts.',
      '/data',
    ),
  ],
}

const metadataFold: FormRow = {
  title: 'Labels and annotations',
  entries: [
    defineField(
      'controlPlane.advanced.globalMetadata.annotations',
      'Annotations for all objects',
      'On nearly every object that the chart creates.',
      yamlExamples.annotations,
    ),
    defineField(
      `${statefulSet}.pods.labels`,
      'Control-plane pod labels',
      'Usable in selectors. app and release are reserved.',
      yamlExamples.labels,
    ),
    defineField(
      `${statefulSet}.pods.annotations`,
      'Control-plane pod annotations',
      'Changes restart the pods.',
      yamlExamples.podAnnotations,
    ),
    defineField(
      `${etcd}.pods.labels`,
      'etcd pod labels',
      'Added to the pod of each member.',
      yamlExamples.labels,
      hasEtcdPods,
    ),
    defineField(
      `${etcd}.pods.annotations`,
      'etcd pod annotations',
      'Changes restart the etcd members.',
      yamlExamples.podAnnotations,
      hasEtcdPods,
    ),
    defineField(
      `${statefulSet}.labels`,
      'Control-plane workload labels',
      'On the StatefulSet or Deployment, not on its pods.',
      yamlExamples.labels,
    ),
    defineField(
      `${statefulSet}.annotations`,
      'Control-plane workload annotations',
      'For tools that watch the StatefulSet or Deployment.',
      yamlExamples.annotations,
    ),
    defineField(
      `${etcd}.labels`,
      'etcd StatefulSet labels',
      'Not applied to the pods.',
      yamlExamples.labels,
      hasEtcdPods,
    ),
    defineField(
      `${etcd}.annotations`,
      'etcd StatefulSet annotations',
      'For tools that watch the etcd StatefulSet.',
      yamlExamples.annotations,
      hasEtcdPods,
    ),
  ],
}

const dnsFold: FormRow = {
  title: 'DNS and service links',
  entries: [
    {
      path: `${statefulSet}.dnsPolicy`,
      title: 'DNS policy',
      help: 'With None, only the name servers below are used.',
      options: ['', 'ClusterFirst', 'Default', 'ClusterFirstWithHostNet', 'None'],
    },
    defineField(
      `${statefulSet}.dnsConfig.nameservers`,
      'Name servers',
      'IP addresses of up to 3 DNS servers.',
      yamlExamples.nameservers,
    ),
    defineField(
      `${statefulSet}.dnsConfig.searches`,
      'Search domains',
      'Tried for short names.',
      yamlExamples.searches,
    ),
    defineField(
      `${statefulSet}.dnsConfig.options`,
      'Resolver options',
      'Added to resolv.conf, such as ndots.',
      yamlExamples.dnsOptions,
    ),
    defineField(
      `${statefulSet}.hostAliases`,
      'Host aliases',
      'For names that are not in DNS.',
      yamlExamples.hostAliases,
    ),
    defineField(
      `${statefulSet}.enableServiceLinks`,
      'Service links',
      'Adds variables for each Service of the namespace.',
    ),
    defineField(
      `${etcd}.enableServiceLinks`,
      'Service links for etcd',
      'Adds these variables to the etcd pods.',
      undefined,
      hasEtcdPods,
    ),
  ],
}

const containersFold: FormRow = {
  title: 'Init and sidecar containers',
  entries: [
    defineField(
      `${statefulSet}.initContainers`,
      'Init containers',
      'The control plane starts after they finish.',
      yamlExamples.initContainers,
    ),
    defineField(
      `${statefulSet}.sidecarContainers`,
      'Sidecar containers',
      'Run in every pod and add to its resource usage.',
      yamlExamples.sidecarContainers,
    ),
  ],
}

const monitorPath = 'controlPlane.serviceMonitor'

const serviceMonitorFold: FormRow = {
  title: 'ServiceMonitor for Prometheus',
  entries: [
    defineField(
      `${monitorPath}.enabled`,
      'Create a ServiceMonitor',
      'The host cluster needs the Prometheus Operator.',
    ),
    defineField(
      `${monitorPath}.labels`,
      'ServiceMonitor labels',
      'Must match the selector of your Prometheus.',
      'release: prometheus',
      whenSettingIsTrue(`${monitorPath}.enabled`),
    ),
  ],
}

const telemetryFold: FormRow = {
  title: 'Telemetry and log format',
  entries: [
    defineField('telemetry.enabled', 'Send usage data', 'Sent to vCluster Labs.'),
    {
      path: 'logging.encoding',
      title: 'Log format',
      help: 'Log collectors usually need json.',
      options: ['console', 'json'],
    },
  ],
}

const runtimeClassField: FieldEntry = {
  path: `${statefulSet}.runtimeClassName`,
  title: 'Runtime class',
  help: 'Must exist, or the pods will not start.',
  example: 'gvisor',
  format: 'dns-subdomain',
  suggestions: suggestHostClasses('runtimeClasses'),
}

const probeTimings = [
  ['failureThreshold', 'Failure threshold', 'Consecutive failed checks before the probe fails.'],
  ['periodSeconds', 'Period (s)', 'Seconds between checks.'],
  ['timeoutSeconds', 'Timeout (s)', 'Seconds until a check counts as failed.'],
] as const

/**
 * Builds the table row with the switch and timing of a probe. The timing is shown only while the probe is on,
 * and exists since chart 0.26.
 */
function buildProbeRow(id: string, title: string, help: string): FormTableRow {
  const path = `${statefulSet}.probes.${id}`
  const when = whenSettingIsTrue(`${path}.enabled`)
  const cells = probeTimings.map(([key, name, effect]) => {
    const entry: FieldEntry = { path: `${path}.${key}`, title: name, help: effect, format: 'positive', when }
    return [key, { entries: [entry] }] as const
  })
  return {
    id,
    title,
    cells: {
      enabled: { entries: [defineField(`${path}.enabled`, title, help)] },
      ...Object.fromEntries(cells),
    },
  }
}

const livenessPath = `${statefulSet}.probes.livenessProbe`

const probesTable: FormTable = {
  rowTitle: 'Probe',
  columns: [{ id: 'enabled', title: 'Enabled' }, ...probeTimings.map(([id, title]) => ({ id, title }))],
  rows: [
    buildProbeRow('startupProbe', 'Startup probe', 'Gives the control plane time to start.'),
    buildProbeRow('readinessProbe', 'Readiness probe', 'Sends requests only to pods that can serve them.'),
    buildProbeRow('livenessProbe', 'Liveness probe', 'Restarts a container that hangs.'),
  ],
}

const initialDelayField: FieldEntry = {
  path: `${livenessPath}.initialDelaySeconds`,
  title: 'Initial delay',
  help: 'Time before the first liveness check.',
  unit: 'seconds',
  format: 'natural',
  when: whenSettingIsTrue(`${livenessPath}.enabled`),
}

export const podsAndImageStep: Step = {
  id: 'pods-and-image',
  groups: [
    {
      title: 'Control-plane image',
      rows: [{ title: 'Control-plane image', entries: vclusterImageFields }],
    },
    {
      title: 'Other images and registries',
      isTitleHidden: true,
      collapsibleSections: [
        ...componentImageRows,
        ...kubernetesComponentImageRows,
        {
          title: 'Private registry and pull secrets',
          entries: [
            {
              path: defaultImageRegistryPath,
              title: 'Registry for all images',
              help: 'Mirror the images there first, under the same paths.',
              example: 'registry.internal.example',
              format: 'image-registry',
            },
            defineField(
              'controlPlane.coredns.deployment.image',
              'CoreDNS image',
              'If this is empty, vCluster chooses the image.',
              'coredns/coredns:1.12.1',
              runsDnsPods,
            ),
            defineField(
              'controlPlane.advanced.serviceAccount.imagePullSecrets',
              'Image pull secrets',
              'Also added to tenant pods.',
              yamlExamples.pullSecrets,
            ),
            defineField(
              'controlPlane.advanced.workloadServiceAccount.imagePullSecrets',
              'Image pull secrets for workloads',
              'Added only to tenant pods.',
              yamlExamples.pullSecrets,
            ),
          ],
        },
      ],
    },
    {
      title: 'Pods',
      collapsibleSections: [
        securityFold,
        commandFold,
        metadataFold,
        dnsFold,
        containersFold,
        { title: 'Runtime class', entries: [runtimeClassField] },
        serviceMonitorFold,
        telemetryFold,
      ],
    },
    { title: 'Probes', table: probesTable },
    {
      title: 'Liveness probe',
      isTitleHidden: true,
      rows: [{ title: 'Initial delay', entries: [initialDelayField] }],
    },
  ],
}
