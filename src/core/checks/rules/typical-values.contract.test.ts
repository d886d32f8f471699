import { expect, test } from 'vitest'
import { type StatedClusterFacts, defaultConfig } from '../../config.ts'
import { derive } from '../../derive.ts'
import { loadChartOfMinor } from '../../chart/load-version.ts'
import { readValues } from '../../text/values/yaml.ts'
import { notSureAnswersToAllQuestions } from '../engine/questions.ts'

const replicated =
  '{highAvailability: {replicas: 3}, persistence: {volumeClaim: {size: 3Gi, retentionPolicy: Delete}}}'

/**
 * Typical values and their findings: `severity rule`, optionally with `: words` of the message. `- rule` must
 * not be reported.
 */
const cases: readonly {
  readonly values: string
  readonly chart?: string
  readonly cluster?: Partial<StatedClusterFacts>
  readonly output: readonly string[]
}[] = [
  // Licences: one finding for each feature
  {
    values: 'integrations: {certManager: {enabled: true}}',
    cluster: { licence: 'none' },
    output: ['error image-pro-no-licence'],
  },
  {
    values: 'sync: {toHost: {services: {patches: [{path: a, expression: b}]}}}',
    chart: '0.32',
    cluster: { licence: 'none' },
    output: ['error image-pro-no-licence'],
  },
  {
    values: 'sync: {fromHost: {deviceClasses: {enabled: true}}}',
    cluster: { licence: 'none' },
    output: ['error image-pro-no-licence'],
  },
  {
    values: 'deletion: {auto: {afterInactivity: 24h}}',
    cluster: { licence: 'free' },
    output: ['warning image-pro-no-licence'],
  },
  { values: '{}', cluster: { licence: 'none' }, output: ['- image-pro-no-licence'] },
  // Quota and LimitRange also apply to the control plane
  {
    values: 'policies: {resourceQuota: {enabled: true}, limitRange: {enabled: false}}',
    output: ['error quota-own-pods', '- quota-needs-requests'],
  },
  {
    values: 'policies: {limitRange: {enabled: true, min: {cpu: 50m}}}',
    output: ['error limitrange-own-pods'],
  },
  {
    values: 'policies: {limitRange: {enabled: true, max: {memory: 2Gi}}}',
    output: ['error limitrange-own-pods'],
  },
  // TLS termination
  {
    values: 'controlPlane: {ingress: {enabled: true, host: a.b, spec: {ingressClassName: traefik}}}',
    output: ['warning ingress-passthrough', '- ingress-passthrough-flag'],
  },
  {
    values: 'controlPlane: {ingress: {enabled: true, host: a.b, spec: {ingressClassName: nginx}}}',
    output: ['info ingress-passthrough-flag', '- ingress-passthrough'],
  },
  // No unnecessary findings
  { values: '{}', cluster: { platform: 'gke' }, output: ['- storageclass-unset'] },
  {
    values: 'controlPlane: {distro: {k8s: {image: {tag: v1.35.0}}}}',
    chart: '0.35',
    output: ['- distro-none-enabled'],
  },
  {
    values: 'controlPlane: {statefulSet: {image: {tag: 0.30.0}}}',
    chart: '0.30',
    output: ['- image-tag-chart-skew'],
  },
  {
    values: 'controlPlane: {distro: {k8s: {image: {repository: team/kubernetes, tag: release-1.34.1}}}}',
    output: ['- k8s-tag-format'],
  },
  {
    values:
      'controlPlane: {distro: {k3s: {enabled: true}}, statefulSet: {env: [{name: K3S_DATASTORE_ENDPOINT, value: "postgres://db/vc"}], persistence: {volumeClaim: {enabled: false}}}}',
    chart: '0.32',
    output: ['- persistence-off-sqlite', 'info store-by-variable'],
  },
  // A deliberate choice is a note, and a likely harm a warning
  { values: 'controlPlane: {coredns: {enabled: false}}', output: ['warning coredns-disabled'] },
  {
    values: 'controlPlane: {distro: {k8s: {apiServer: {command: [/binaries/own]}}}}',
    output: ['info custom-command'],
  },
  {
    values: 'controlPlane: {distro: {k8s: {apiServer: {extraArgs: [--bind-address=0.0.0.0]}}}}',
    output: ['info flag-duplicate'],
  },
  {
    values: 'controlPlane: {distro: {k8s: {apiServer: {extraArgs: [--v=2, --v=2]}}}}',
    output: ['info flag-duplicate'],
  },
  {
    values: 'controlPlane: {distro: {k8s: {apiServer: {extraArgs: [--v=2, --v=4]}}}}',
    output: ['warning flag-duplicate'],
  },
  {
    values: 'controlPlane: {distro: {k8s: {apiServer: {extraArgs: [--secure-port=7443]}}}}',
    output: ['warning flag-duplicate'],
  },
  {
    values: 'controlPlane: {statefulSet: {security: {containerSecurityContext: {runAsUser: 1000680000}}}}',
    cluster: { platform: 'openshift' },
    output: ['info openshift-uid-fixed'],
  },
  {
    values:
      'controlPlane: {statefulSet: {security: {podSecurityContext: {runAsUser: 1000}, containerSecurityContext: {runAsUser: 1000}}}}',
    output: ['- rootless-incomplete'],
  },
  {
    values: 'controlPlane: {statefulSet: {scheduling: {priorityClassName: system-cluster-critical}}}',
    cluster: { platform: 'eks' },
    output: ['info priorityclass-system'],
  },
  {
    values: 'controlPlane: {statefulSet: {scheduling: {priorityClassName: system-cluster-critical}}}',
    cluster: { platform: 'gke' },
    output: ['warning priorityclass-system'],
  },
  {
    values: '{controlPlane: {standalone: {joinNode: {enabled: true}}}, privateNodes: {enabled: true}}',
    output: ['info standalone-install', '- private-nodes-reach'],
  },
  {
    values:
      '{controlPlane: {standalone: {dataDir: /var/lib/vcluster}, service: {enabled: true}}, privateNodes: {enabled: true}}',
    output: ['- standalone-install', 'warning private-nodes-reach'],
  },
  // Settings with consequences elsewhere
  {
    values: 'controlPlane: {statefulSet: {security: {containerSecurityContext: {runAsUser: 10001}}}}',
    cluster: { platform: 'openshift' },
    output: ['warning openshift-uid-fixed'],
  },
  { values: 'sync: {toHost: {networkPolicies: {enabled: true}}}', output: ['info tenant-dns-port'] },
  {
    values: 'experimental: {docker: {nodes: [{name: a}]}}',
    output: ['info docker-driver', '- docker-only', '- storageclass-unset'],
  },
  { values: 'serviceCIDR: 10.96.0.0/12', output: ['info value-deprecated: has no replacement'] },
  {
    values: '{serviceCIDR: 10.96.0.0/12, privateNodes: {enabled: true}}',
    output: ['info value-deprecated: use networking.serviceCIDR'],
  },
  {
    values: 'exportKubeConfig: {secret: {name: a}}',
    output: ['info value-deprecated: use exportKubeConfig.additionalSecrets'],
  },
  // Moved settings
  {
    values: 'sync: {ingresses: {enabled: true}}',
    output: ['error value-key-unknown: is now sync.toHost.ingresses'],
  },
  {
    values: 'sync: {ingressclasses: {enabled: true}}',
    output: ['error value-key-unknown: is now sync.fromHost.ingressClasses'],
  },
  {
    values: 'sleepMode: {enabled: true, autoSleep: {afterInactivity: 1h}}',
    output: ['error value-key-unknown: is now sleep.auto'],
  },
  { values: '{}', chart: '0.34', output: ['info version-eol'] },
  // SQLite with several replicas: 0.20 does not check it
  {
    values: 'controlPlane: {statefulSet: {highAvailability: {replicas: 3}}}',
    chart: '0.21',
    output: ['error ha-sqlite-replicas: exits at startup'],
  },
  {
    values: 'controlPlane: {statefulSet: {highAvailability: {replicas: 3}}}',
    chart: '0.20',
    output: ['error ha-sqlite-replicas: different data'],
  },
  {
    values: 'sync: {fromHost: {configMaps: {enabled: true, mappings: {byName: {"": team/my-cm}}}}}',
    chart: '0.29',
    output: ['warning sync-mapping-name-ignored', '- sync-mappings'],
  },
  // Values that another tool fills in
  {
    values:
      'controlPlane: {statefulSet: {highAvailability: {replicas: "${N}"}, persistence: {volumeClaim: {size: "${SIZE}"}}}}',
    output: ['info value-filled-later', '- value-refused', '- size-invalid'],
  },
  // Values beside them are checked
  {
    values: 'controlPlane: {proxy: {extraSANs: ["${HOST}", "https://a.example.com"]}}',
    output: ['warning san-invalid: https://a.example.com'],
  },
  {
    values:
      'controlPlane: {statefulSet: {labels: {team: my team}, persistence: {addVolumes: [{name: "{{ volume }}", emptyDir: {}}]}}}',
    output: ['error kubernetes-rejects-object: labels.team', '- chart-refuses'],
  },
  // A purpose that follows from several replicas adds no warnings
  {
    values: `controlPlane: {backingStore: {etcd: {embedded: {enabled: true}}}, statefulSet: ${replicated}}`,
    output: ['info size-small', 'info retention-delete'],
  },
  {
    values: `controlPlane: {backingStore: {etcd: {embedded: {enabled: true}}}, statefulSet: ${replicated}}`,
    cluster: { intent: 'production', confirmed: ['purpose'] },
    output: ['warning size-small', 'warning retention-delete'],
  },
  // No host cluster
  {
    values:
      'controlPlane: {standalone: {enabled: true}, statefulSet: {highAvailability: {replicas: 3}}, backingStore: {etcd: {embedded: {enabled: true}}}}',
    output: ['- storageclass-unset', '- cp-antiaffinity-missing', '- kind-explained'],
  },
]

test.each(cases)('$values: $said', async ({ values, chart = '0.36', cluster, output }) => {
  const [version, read] = [await loadChartOfMinor(chart), readValues(values)]
  if (!version || !read.ok) throw new Error('invalid test case')
  const config = {
    ...defaultConfig,
    chart,
    cluster: { ...defaultConfig.cluster, ...cluster },
    overrides: read.values,
    confirmedChecks: notSureAnswersToAllQuestions,
  }
  const { findings } = derive(config, version, { today: '2026-12-17' })
  const isFound = (text: string): boolean => {
    const [id, words = ''] = text.split(': ')
    return findings.some(
      ({ severity, rule, message }) => `${severity} ${rule}` === id && message.includes(words),
    )
  }
  const isMissed = (text: string): boolean =>
    text.startsWith('- ') ? findings.some(({ rule }) => rule === text.slice(2)) : !isFound(text)
  expect(output.filter(isMissed)).toEqual([])
})
