import { t } from '../../../../i18n/index.ts'
import { resolveDistro } from '../../../cluster/topology/distro.ts'
import { paths } from '../../../cluster/topology/paths.ts'
import { isObject, type Json, type JsonObject } from '../../../text/json.ts'
import { splitDottedPath, read, getAtPath } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RuleExample, Rule, RuleContext } from '../../engine/rule.ts'
import { editValue, fix } from '../../engine/fixes.ts'

// These rules check the components of the virtual cluster's control plane: admission webhooks, the API
// server, the controller manager and the scheduler.

const webhookListPaths = ['validatingWebhooks', 'mutatingWebhooks'].map((kind) =>
  splitDottedPath(`policies.centralAdmission.${kind}`),
)
const base64Pattern = /^[A-Za-z0-9+/\r\n]+=*[\r\n]*$/
/** Matches white space, a `%` without two hexadecimal digits, or a missing scheme before the colon. */
const urlFaultPattern = /\s|%(?![0-9A-Fa-f]{2})|^:/

/** Says why the `clientConfig` of a webhook is invalid. Returns null if it is valid. */
function describeClientConfigFault(clientConfig: Json): string | null {
  const service = getAtPath(clientConfig, ['service'])
  const url = getAtPath(clientConfig, ['url'])
  const bundle = read.string(clientConfig, ['caBundle'])
  if (bundle !== '' && !base64Pattern.test(bundle)) return t`its CA bundle is not base64`
  if (!isObject(service) && (url === undefined || url === null)) return t`it has neither a service nor a URL`
  if (
    isObject(service) &&
    (read.string(service, ['name']) === '' || read.string(service, ['namespace']) === '')
  )
    return t`its service needs a name and a namespace`
  if (typeof url === 'string' && urlFaultPattern.test(url)) return t`its URL cannot be read`
  return null
}

const webhookExample = (clientConfig: JsonObject): RuleExample =>
  ruleExample.policies({
    centralAdmission: {
      validatingWebhooks: [
        { metadata: { name: 'policy' }, webhooks: [{ name: 'policy.example.com', clientConfig }] },
      ],
    },
  })

export const centralAdmissionRule: Rule = {
  id: 'central-admission',
  alsoInDeploymentModes: ['standalone', 'docker'],
  severity: 'error',
  title: 'Invalid admission webhook',
  why: 'The control plane calls central admission webhooks itself, and exits if one has no valid address. They require a licence.',
  docs: ['loft-sh/vcluster pkg/config/validation.go@v0.36.1'],
  check: ({ values }) =>
    webhookListPaths.flatMap((listPath) =>
      read.list(values, listPath).flatMap((configuration, configurationIndex) =>
        read.list(configuration, ['webhooks']).flatMap((hook, webhookIndex) => {
          const fault = describeClientConfigFault(read.object(hook, ['clientConfig']))
          const name = read.string(hook, ['name']) || read.string(configuration, ['metadata', 'name'])
          const clientConfigPaths = [
            [...listPath, String(configurationIndex), 'webhooks', String(webhookIndex), 'clientConfig'],
          ]
          return fault === null
            ? []
            : [{ paths: clientConfigPaths, message: t`The webhook "${name}" is invalid: ${fault}.` }]
        }),
      ),
    ),
  examples: {
    bad: [
      webhookExample({}),
      webhookExample({ service: { name: 'policy' } }),
      webhookExample({ url: 'https://policy.example.com', caBundle: 'not a bundle' }),
    ],
    good: [
      webhookExample({ service: { name: 'policy', namespace: 'policies' } }),
      webhookExample({ url: 'https://policy.example.com/check' }),
      {},
    ],
  },
}

const apiServerEnabledPath = [...paths.k8sDistro, 'apiServer', 'enabled']
const controllerManagerEnabledPath = [...paths.k8sDistro, 'controllerManager', 'enabled']
const schedulerEnabledPath = [...paths.k8sDistro, 'scheduler', 'enabled']
const schedulerArgsPath = [...paths.k8sDistro, 'scheduler', 'extraArgs']
const virtualSchedulerPath = splitDottedPath('controlPlane.advanced.virtualScheduler.enabled')
const hybridSchedulingPath = splitDottedPath('sync.toHost.pods.hybridScheduling')
const nodeSyncPath = splitDottedPath('sync.fromHost.nodes.enabled')
const startupSource = 'loft-sh/vcluster pkg/k8s/k8s.go@v0.36.1'
const validationSource = 'loft-sh/vcluster pkg/config/validation.go@v0.36.1'

const hasScheduler = ({ values }: RuleContext): boolean =>
  read.isTrue(values, virtualSchedulerPath) || read.isTrue(values, schedulerEnabledPath)

/** Returns the path of the setting that turns the virtual scheduler on, or null if none does. */
function findSchedulerSwitch({ values, chartMinor }: RuleContext) {
  if (read.isTrue(values, virtualSchedulerPath)) return virtualSchedulerPath
  if (read.isTrue(values, schedulerEnabledPath) && resolveDistro(values, chartMinor) === 'k8s')
    return schedulerEnabledPath
  return null
}

const virtualSchedulerExample = (otherOverrides: JsonObject = {}): RuleExample =>
  ruleExample.controlPlane({ advanced: { virtualScheduler: { enabled: true } } }, otherOverrides)

/** API server, controller manager and scheduler of the virtual cluster. */
export const componentRules: readonly Rule[] = [
  {
    id: 'apiserver-off',
    alsoInDeploymentModes: ['standalone', 'docker'],
    severity: 'error',
    title: 'API server is disabled',
    why: 'The control plane waits for its own API server and exits after 5 minutes.',
    docs: [startupSource],
    check: ({ values, chartMinor }) =>
      read.switchAsString(values, apiServerEnabledPath) === 'false' &&
      resolveDistro(values, chartMinor) === 'k8s'
        ? [
            {
              paths: [apiServerEnabledPath],
              message: t`The API server is disabled, so the control plane will not start.`,
              fix: fix.safe(t`Enable the API server`, editValue.unset(apiServerEnabledPath)),
            },
          ]
        : [],
    examples: { bad: [ruleExample.k8s({ apiServer: { enabled: false } })], good: [{}] },
  },
  {
    id: 'controllermanager-off',
    alsoInDeploymentModes: ['standalone', 'docker'],
    severity: 'info',
    title: 'Controller manager is disabled',
    why: 'It creates the pods of Deployments, and the default service account without which a namespace accepts no pods. It also runs garbage collection.',
    docs: [startupSource],
    check: ({ values, chartMinor }) =>
      read.switchAsString(values, controllerManagerEnabledPath) === 'false' &&
      resolveDistro(values, chartMinor) === 'k8s'
        ? [
            {
              paths: [controllerManagerEnabledPath],
              message: t`The controller manager is disabled, so Deployments create no pods.`,
              fix: fix.toConfirm(
                t`Enable the controller manager`,
                editValue.unset(controllerManagerEnabledPath),
              ),
            },
          ]
        : [],
    examples: { bad: [ruleExample.k8s({ controllerManager: { enabled: false } })], good: [{}] },
  },
  {
    id: 'custom-command',
    alsoInDeploymentModes: ['standalone', 'docker'],
    severity: 'info',
    title: 'This command replaces all generated flags',
    why: 'They include addresses, certificates and the store. To add flags, use extraArgs.',
    docs: [startupSource],
    check: ({ values }) =>
      ['apiServer', 'controllerManager', 'scheduler']
        .map((name) => [...paths.k8sDistro, name, 'command'])
        .filter((path) => read.list(values, path).length > 0)
        .map((path) => ({
          paths: [path],
          message: t`${path.at(-2) ?? ''} starts without the addresses and certificates that vCluster normally passes to it.`,
          fix: fix.toConfirm(t`Remove the command`, editValue.unset(path)),
        })),
    examples: {
      bad: [ruleExample.k8s({ apiServer: { command: ['/binaries/kube-apiserver', '--v=4'] } })],
      good: [{}, ruleExample.k8s({ apiServer: { extraArgs: ['--v=4'] } })],
    },
  },
  {
    id: 'hybrid-no-schedulers',
    severity: 'info',
    versions: { from: '0.26' },
    title: 'Hybrid scheduling has no effect',
    why: 'It hands pods to schedulers of the host cluster. Without hostSchedulers, the virtual scheduler handles all pods.',
    docs: ['loft-sh/vcluster pkg/config/lint.go@v0.36.1'],
    check(context) {
      const hostSchedulersPath = [...hybridSchedulingPath, 'hostSchedulers']
      if (!read.isTrue(context.values, [...hybridSchedulingPath, 'enabled']) || !hasScheduler(context))
        return []
      if (read.list(context.values, hostSchedulersPath).length > 0) return []
      return [
        {
          paths: [hostSchedulersPath, [...hybridSchedulingPath, 'enabled']],
          message: t`hostSchedulers is empty, so no pod is handed to a scheduler of the host cluster.`,
        },
      ]
    },
    examples: {
      bad: [
        virtualSchedulerExample({
          sync: {
            toHost: { pods: { hybridScheduling: { enabled: true } } },
            fromHost: { nodes: { enabled: true } },
          },
        }),
      ],
      good: [
        {},
        virtualSchedulerExample({
          sync: {
            toHost: { pods: { hybridScheduling: { enabled: true, hostSchedulers: ['default-scheduler'] } } },
            fromHost: { nodes: { enabled: true } },
          },
        }),
      ],
    },
  },
  {
    id: 'scheduler-key',
    severity: 'info',
    versions: { from: '0.26' },
    title: 'Deprecated scheduler setting',
    why: 'Since 0.26, the scheduler is enabled under its distribution.',
    docs: ['loft-sh/vcluster chart/values.schema.json@v0.26.0'],
    check({ values }) {
      if (!read.isTrue(values, virtualSchedulerPath)) return []
      const moveEdits = [editValue.unset(virtualSchedulerPath), editValue.set(schedulerEnabledPath, true)]
      return [
        {
          paths: [virtualSchedulerPath],
          message: t`controlPlane.advanced.virtualScheduler is deprecated: use distro.k8s.scheduler.`,
          fix: fix.safe(t`Use distro.k8s.scheduler`, ...moveEdits),
        },
      ]
    },
    examples: {
      bad: [virtualSchedulerExample({ sync: { fromHost: { nodes: { enabled: true } } } })],
      good: [{}],
    },
  },
  {
    id: 'scheduler-needs-nodes',
    severity: 'error',
    title: 'Virtual scheduler without synced nodes',
    why: 'The virtual scheduler must see the nodes of the host cluster. Without them, the control plane exits at startup.',
    docs: [validationSource],
    check(context) {
      const { values, chartMinor } = context
      const isHybrid = chartMinor >= 26 && read.isTrue(values, [...hybridSchedulingPath, 'enabled'])
      const schedulerSwitch = findSchedulerSwitch(context)
      if (!schedulerSwitch && !isHybrid) return []
      if (read.isTrue(values, nodeSyncPath) || read.isTrue(values, ['privateNodes', 'enabled'])) return []
      return [
        {
          paths: [nodeSyncPath, schedulerSwitch ?? [...hybridSchedulingPath, 'enabled']],
          message: t`The virtual scheduler needs the nodes of the host cluster, which are not synced.`,
          fix: fix.safe(t`Sync the nodes`, editValue.set(nodeSyncPath, true)),
        },
      ]
    },
    examples: {
      bad: [
        virtualSchedulerExample(),
        { chart: '0.26', overrides: { sync: { toHost: { pods: { hybridScheduling: { enabled: true } } } } } },
      ],
      good: [
        {},
        virtualSchedulerExample({ sync: { fromHost: { nodes: { enabled: true } } } }),
        {
          chart: '0.28',
          ...ruleExample.distro({ k3s: { enabled: true }, k8s: { scheduler: { enabled: true } } }),
        },
      ],
    },
  },
  {
    id: 'scheduler-unused',
    severity: 'info',
    title: 'Scheduler flags have no effect',
    why: 'The host cluster schedules the pods, so the virtual scheduler is disabled.',
    docs: [startupSource],
    check(context) {
      const { values } = context
      if (read.list(values, schedulerArgsPath).length === 0 || hasScheduler(context)) return []
      if (read.isTrue(values, ['privateNodes', 'enabled'])) return []
      return [
        {
          paths: [schedulerArgsPath],
          message: t`The virtual scheduler is disabled: enable it, or remove its flags.`,
          fix: fix.safe(t`Remove the flags`, editValue.unset(schedulerArgsPath)),
        },
      ]
    },
    examples: { bad: [ruleExample.k8s({ scheduler: { extraArgs: ['--v=4'] } })], good: [{}] },
  },
]
