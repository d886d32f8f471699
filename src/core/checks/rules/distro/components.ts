import { t } from '../../../../i18n/index.ts'
import { resolveDistro } from '../../../cluster/topology/distro.ts'
import { valuePaths, hasPrivateNodes } from '../../../cluster/topology/paths.ts'
import { type Path, type JsonObject } from '../../../text/json.ts'
import { splitDottedPath, read } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RuleExample, Rule, RuleContext } from '../../engine/rule.ts'
import { editValue, fix } from '../../engine/fixes.ts'

// These rules check whether the API server, the controller manager and the scheduler of the virtual cluster
// can run as configured. Normally the host cluster schedules the pods. The "virtual scheduler" does so inside
// the virtual cluster, and "hybrid scheduling" uses both.

const apiServerEnabledPath = [...valuePaths.k8sDistro, 'apiServer', 'enabled']
const controllerManagerEnabledPath = [...valuePaths.k8sDistro, 'controllerManager', 'enabled']
const schedulerEnabledPath = [...valuePaths.k8sDistro, 'scheduler', 'enabled']
const schedulerArgsPath = [...valuePaths.k8sDistro, 'scheduler', 'extraArgs']
const legacySchedulerEnabledPath = splitDottedPath('controlPlane.advanced.virtualScheduler.enabled')
const hybridSchedulingPath = splitDottedPath('sync.toHost.pods.hybridScheduling')
const hybridEnabledPath = [...hybridSchedulingPath, 'enabled']
const nodeSyncPath = splitDottedPath('sync.fromHost.nodes.enabled')
const startupSourceCitation = 'loft-sh/vcluster pkg/k8s/k8s.go@v0.36.1'
const validationSourceCitation = 'loft-sh/vcluster pkg/config/validation.go@v0.36.1'

/** Hybrid scheduling exists since chart 0.26. */
const firstHybridChartMinor = 26

export const componentRules: readonly Rule[] = [
  {
    id: 'apiserver-off',
    alsoInDeploymentModes: ['standalone', 'docker'],
    severity: 'error',
    stops: 'api',
    title: 'API server is disabled',
    why: 'The control plane waits for its own API server and exits after 5 minutes.',
    docs: [startupSourceCitation],
    check(context) {
      if (!isK8sComponentDisabled(context, apiServerEnabledPath)) return []
      return [
        {
          paths: [apiServerEnabledPath],
          message: t`The API server is disabled, so the control plane will not start.`,
          fix: fix.safe(t`Enable the API server`, editValue.unset(apiServerEnabledPath)),
        },
      ]
    },
    examples: { bad: [ruleExample.k8s({ apiServer: { enabled: false } })], good: [{}] },
  },
  {
    id: 'controllermanager-off',
    alsoInDeploymentModes: ['standalone', 'docker'],
    severity: 'warning',
    stops: 'api',
    title: 'Controller manager is disabled',
    why: 'It creates the pods of Deployments, and the default service account without which a namespace accepts no pods. It also runs garbage collection.',
    docs: [startupSourceCitation],
    check(context) {
      if (!isK8sComponentDisabled(context, controllerManagerEnabledPath)) return []
      return [
        {
          paths: [controllerManagerEnabledPath],
          message: t`The controller manager is disabled, so a new control plane never becomes ready, and Deployments create no pods.`,
          fix: fix.toConfirm(t`Enable the controller manager`, editValue.unset(controllerManagerEnabledPath)),
        },
      ]
    },
    examples: { bad: [ruleExample.k8s({ controllerManager: { enabled: false } })], good: [{}] },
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
      if (!read.isTrue(context.values, hybridEnabledPath) || !isAnySchedulerSettingOn(context)) return []
      if (read.list(context.values, hostSchedulersPath).length > 0) return []
      return [
        {
          paths: [hostSchedulersPath, hybridEnabledPath],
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
      if (!read.isTrue(values, legacySchedulerEnabledPath)) return []
      const moveEdits = [
        editValue.unset(legacySchedulerEnabledPath),
        editValue.set(schedulerEnabledPath, true),
      ]
      return [
        {
          paths: [legacySchedulerEnabledPath],
          message: t`controlPlane.advanced.virtualScheduler is deprecated: use distro.k8s.scheduler.`,
          fix: fix.safe(t`Use the current setting`, ...moveEdits),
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
    stops: 'api',
    title: 'Virtual scheduler without synced nodes',
    why: 'The virtual scheduler must see the nodes of the host cluster. Without them, the control plane exits at startup.',
    docs: [validationSourceCitation],
    check(context) {
      const { values } = context
      const causePath = findSettingThatNeedsNodes(context)
      if (!causePath) return []
      if (read.isTrue(values, nodeSyncPath) || hasPrivateNodes(values)) return []
      return [
        {
          paths: [nodeSyncPath, causePath],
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
    docs: [startupSourceCitation],
    check(context) {
      const { values } = context
      if (read.list(values, schedulerArgsPath).length === 0 || isAnySchedulerSettingOn(context)) return []
      if (hasPrivateNodes(values)) return []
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

/**
 * Checks whether a component is explicitly switched off. These switches count only in the k8s distribution.
 */
function isK8sComponentDisabled({ values, chartMinor }: RuleContext, enabledPath: Path): boolean {
  return read.switchAsString(values, enabledPath) === 'false' && resolveDistro(values, chartMinor) === 'k8s'
}

/**
 * Checks whether the user asks for the virtual scheduler. `distro.k8s.scheduler.enabled` counts even if
 * another distribution is used, which ignores that setting.
 */
function isAnySchedulerSettingOn({ values }: RuleContext): boolean {
  return read.isTrue(values, legacySchedulerEnabledPath) || read.isTrue(values, schedulerEnabledPath)
}

/**
 * Returns the path of the setting that really turns on the virtual scheduler or hybrid scheduling, or null if
 * none does.
 */
function findSettingThatNeedsNodes({ values, chartMinor }: RuleContext): Path | null {
  if (read.isTrue(values, legacySchedulerEnabledPath)) return legacySchedulerEnabledPath
  // This setting is in the section of the k8s distribution, so other distributions ignore it.
  if (read.isTrue(values, schedulerEnabledPath) && resolveDistro(values, chartMinor) === 'k8s')
    return schedulerEnabledPath
  if (chartMinor >= firstHybridChartMinor && read.isTrue(values, hybridEnabledPath)) return hybridEnabledPath
  return null
}

function virtualSchedulerExample(otherSections: JsonObject = {}): RuleExample {
  return ruleExample.controlPlane({ advanced: { virtualScheduler: { enabled: true } } }, otherSections)
}
