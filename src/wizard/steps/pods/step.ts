import { hasDnsPods, hasEtcdPods, whenSettingIsTrue, isK8sDistroSelected } from '../../form/conditions.ts'
import { suggestHostClasses } from '../../form/host-classes.ts'
import {
  vclusterImageFields,
  defaultImageRegistryPath,
  kubernetesAndEtcdImageRows,
} from '../../form/images.ts'
import type { FormTableCell, FormTableRow, FormTable, FieldEntry, FormRow, Step } from '../../form/step.ts'
import { yamlExamples } from '../../form/yaml-examples.ts'
import { kubernetesComponentImageSections } from '../distro/kubernetes-components.ts'
import { hostPoliciesGroup } from './host-policies.ts'

// The form of the step "Pods and images": images, security contexts, labels, DNS, extra containers and
// probes. Most of it is in collapsible sections.

const statefulSetPath = 'controlPlane.statefulSet'
const etcdStatefulSetPath = 'controlPlane.backingStore.etcd.deploy.statefulSet'
const k8sPath = 'controlPlane.distro.k8s'

const securitySection: FormRow = {
  title: 'Security context',
  entries: [
    {
      path: `${statefulSetPath}.security.podSecurityContext`,
      title: 'Pod security context',
      help: 'fsGroup makes the volume writable for non-root users.',
      example: yamlExamples.podSecurityContext,
    },
    {
      path: `${statefulSetPath}.security.containerSecurityContext`,
      title: 'Container security context',
      help: 'With runAsNonRoot, also set runAsUser and runAsGroup.',
      example: yamlExamples.containerSecurityContext,
    },
    {
      path: `${etcdStatefulSetPath}.security.podSecurityContext`,
      title: 'etcd pod security context',
      help: 'Without root, etcd needs an fsGroup to write its data.',
      example: yamlExamples.podSecurityContext,
      when: hasEtcdPods,
    },
    {
      path: `${etcdStatefulSetPath}.security.containerSecurityContext`,
      title: 'etcd container security context',
      help: 'Inherits nothing from the control plane.',
      example: yamlExamples.containerSecurityContext,
      when: hasEtcdPods,
    },
    {
      path: `${k8sPath}.securityContext`,
      title: 'Init container security context',
      help: 'Needed if pods must not run as root.',
      example: yamlExamples.containerSecurityContext,
      when: isK8sDistroSelected,
    },
  ],
}

const commandSection: FormRow = {
  title: 'Environment and command',
  entries: [
    {
      path: `${statefulSetPath}.env`,
      title: 'Environment variables',
      help: 'For the control plane, such as HTTP_PROXY.',
      example: yamlExamples.controlPlaneEnv,
    },
    {
      path: `${etcdStatefulSetPath}.env`,
      title: 'etcd environment variables',
      help: 'etcd reads variables that start with ETCD_ as flags.',
      example: yamlExamples.etcdEnv,
      when: hasEtcdPods,
    },
    {
      path: `${statefulSetPath}.command`,
      title: 'Command',
      help: 'Replaces the entry point of the image. For debugging.',
    },
    {
      path: `${statefulSetPath}.args`,
      title: 'Arguments',
      help: 'Passed to the command of the container.',
    },
    {
      path: `${statefulSetPath}.workingDir`,
      title: 'Working directory',
      help: 'The directory in which the command starts.',
      example: '/data',
    },
  ],
}

const metadataSection: FormRow = {
  title: 'Labels and annotations',
  entries: [
    {
      path: 'controlPlane.advanced.globalMetadata.annotations',
      title: 'Annotations for all objects',
      help: 'On nearly every object that the chart creates.',
      example: yamlExamples.annotations,
    },
    {
      path: `${statefulSetPath}.pods.labels`,
      title: 'Control-plane pod labels',
      help: 'Usable in selectors. app and release are reserved.',
      example: yamlExamples.labels,
    },
    {
      path: `${statefulSetPath}.pods.annotations`,
      title: 'Control-plane pod annotations',
      help: 'Changes restart the pods.',
      example: yamlExamples.podAnnotations,
    },
    {
      path: `${etcdStatefulSetPath}.pods.labels`,
      title: 'etcd pod labels',
      help: 'Added to the pod of each member.',
      example: yamlExamples.labels,
      when: hasEtcdPods,
    },
    {
      path: `${etcdStatefulSetPath}.pods.annotations`,
      title: 'etcd pod annotations',
      help: 'Changes restart the etcd members.',
      example: yamlExamples.podAnnotations,
      when: hasEtcdPods,
    },
    {
      path: `${statefulSetPath}.labels`,
      title: 'Control-plane workload labels',
      help: 'On the StatefulSet or Deployment, not on its pods.',
      example: yamlExamples.labels,
    },
    {
      path: `${statefulSetPath}.annotations`,
      title: 'Control-plane workload annotations',
      help: 'For tools that watch the StatefulSet or Deployment.',
      example: yamlExamples.annotations,
    },
    {
      path: `${etcdStatefulSetPath}.labels`,
      title: 'etcd StatefulSet labels',
      help: 'Not applied to the pods.',
      example: yamlExamples.labels,
      when: hasEtcdPods,
    },
    {
      path: `${etcdStatefulSetPath}.annotations`,
      title: 'etcd StatefulSet annotations',
      help: 'For tools that watch the etcd StatefulSet.',
      example: yamlExamples.annotations,
      when: hasEtcdPods,
    },
  ],
}

const dnsSection: FormRow = {
  title: 'DNS and service links',
  entries: [
    {
      path: `${statefulSetPath}.dnsPolicy`,
      title: 'DNS policy',
      help: 'With None, only the name servers below are used.',
      options: ['', 'ClusterFirst', 'Default', 'ClusterFirstWithHostNet', 'None'],
    },
    {
      path: `${statefulSetPath}.dnsConfig.nameservers`,
      title: 'Name servers',
      help: 'IP addresses of up to 3 DNS servers.',
      example: yamlExamples.nameservers,
    },
    {
      path: `${statefulSetPath}.dnsConfig.searches`,
      title: 'Search domains',
      help: 'Tried for short names.',
      example: yamlExamples.dnsSearchDomains,
    },
    {
      path: `${statefulSetPath}.dnsConfig.options`,
      title: 'Resolver options',
      help: 'Added to resolv.conf, such as ndots.',
      example: yamlExamples.dnsOptions,
    },
    {
      path: `${statefulSetPath}.hostAliases`,
      title: 'Host aliases',
      help: 'For names that are not in DNS.',
      example: yamlExamples.hostAliases,
    },
    {
      path: `${statefulSetPath}.enableServiceLinks`,
      title: 'Service links',
      help: 'Adds variables for each Service of the namespace.',
    },
    {
      path: `${etcdStatefulSetPath}.enableServiceLinks`,
      title: 'Service links for etcd',
      help: 'Adds these variables to the etcd pods.',
      when: hasEtcdPods,
    },
  ],
}

const containersSection: FormRow = {
  title: 'Init and sidecar containers',
  entries: [
    {
      path: `${statefulSetPath}.initContainers`,
      title: 'Init containers',
      help: 'The control plane starts after they finish.',
      example: yamlExamples.initContainers,
    },
    {
      path: `${statefulSetPath}.sidecarContainers`,
      title: 'Sidecar containers',
      help: 'Run in every pod and add to its resource usage.',
      example: yamlExamples.sidecarContainers,
    },
  ],
}

const monitorPath = 'controlPlane.serviceMonitor'

const serviceMonitorSection: FormRow = {
  title: 'ServiceMonitor for Prometheus',
  entries: [
    {
      path: `${monitorPath}.enabled`,
      title: 'Create a ServiceMonitor',
      help: 'The host cluster needs the Prometheus Operator.',
    },
    {
      path: `${monitorPath}.labels`,
      title: 'ServiceMonitor labels',
      help: 'Must match the selector of your Prometheus.',
      example: 'release: prometheus',
      when: whenSettingIsTrue(`${monitorPath}.enabled`),
    },
  ],
}

const telemetrySection: FormRow = {
  title: 'Telemetry and log format',
  entries: [
    { path: 'telemetry.enabled', title: 'Send usage data', help: 'Sent to vCluster Labs.' },
    {
      path: 'logging.encoding',
      title: 'Log format',
      help: 'Log collectors usually need json.',
      options: ['console', 'json'],
    },
  ],
}

const runtimeClassField: FieldEntry = {
  path: `${statefulSetPath}.runtimeClassName`,
  title: 'Runtime class',
  help: 'Only for the control plane. Must exist on the host.',
  example: 'gvisor',
  format: 'dns-subdomain',
  suggestions: suggestHostClasses('runtimeClasses'),
}

const probeTimings = [
  {
    key: 'failureThreshold',
    title: 'Failure threshold',
    help: 'Consecutive failed checks before the probe fails.',
  },
  { key: 'periodSeconds', title: 'Period (s)', help: 'Seconds between checks.' },
  { key: 'timeoutSeconds', title: 'Timeout (s)', help: 'Seconds until a check counts as failed.' },
]

/**
 * Builds the table row with the switch and timing of a probe. The timing is shown only while the probe is on,
 * and exists since chart 0.26.
 */
function buildProbeRow(id: string, title: string, help: string): FormTableRow {
  const probePath = `${statefulSetPath}.probes.${id}`
  const isProbeOn = whenSettingIsTrue(`${probePath}.enabled`)
  const cells: Record<string, FormTableCell> = {
    enabled: { entries: [{ path: `${probePath}.enabled`, title, help }] },
  }
  for (const { key, ...texts } of probeTimings) {
    cells[key] = { entries: [{ path: `${probePath}.${key}`, ...texts, format: 'positive', when: isProbeOn }] }
  }
  return { id, title, cells }
}

const livenessPath = `${statefulSetPath}.probes.livenessProbe`

const probesTable: FormTable = {
  rowTitle: 'Probe',
  columns: [
    { id: 'enabled', title: 'Enabled' },
    ...probeTimings.map(({ key, title }) => ({ id: key, title })),
  ],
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
    hostPoliciesGroup,
    {
      title: 'Private registry',
      rows: [
        {
          title: 'Registry for all images',
          entries: [
            {
              path: defaultImageRegistryPath,
              title: 'Registry for all images',
              help: 'Excludes tenants’ images. Mirror under the same paths.',
              example: 'registry.internal.example',
              format: 'image-registry',
            },
          ],
        },
      ],
      collapsibleSections: [
        {
          title: 'Registry login (pull secrets)',
          entries: [
            {
              path: 'controlPlane.advanced.serviceAccount.imagePullSecrets',
              title: 'Image pull secrets',
              help: 'In the host namespace. Also added to tenant pods.',
              example: yamlExamples.pullSecrets,
            },
            {
              path: 'controlPlane.advanced.workloadServiceAccount.imagePullSecrets',
              title: 'Image pull secrets for workloads',
              help: 'In the host namespace. Added only to tenant pods.',
              example: yamlExamples.pullSecrets,
            },
          ],
        },
      ],
    },
    {
      title: 'Control-plane image',
      rows: [{ title: 'Control-plane image', entries: vclusterImageFields }],
    },
    {
      title: 'Other images',
      isTitleHidden: true,
      collapsibleSections: [
        ...kubernetesAndEtcdImageRows,
        ...kubernetesComponentImageSections,
        {
          title: 'CoreDNS image',
          when: hasDnsPods,
          entries: [
            {
              path: 'controlPlane.coredns.deployment.image',
              title: 'CoreDNS image',
              help: 'If this is empty, vCluster chooses the image.',
              example: 'coredns/coredns:1.12.1',
              when: hasDnsPods,
            },
          ],
        },
      ],
    },
    {
      title: 'Pods',
      collapsibleSections: [
        securitySection,
        commandSection,
        metadataSection,
        dnsSection,
        containersSection,
        { title: 'Runtime class', entries: [runtimeClassField] },
        serviceMonitorSection,
        telemetrySection,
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
