import { applyEditToValues } from '../../apply.ts'
import { supportsSetting } from '../../chart/catalog/fields.ts'
import { resolveDistro } from '../../cluster/topology/distro.ts'
import { isPolicyRendered, policyEnabledPaths } from '../../cluster/topology/resources.ts'
import { deriveTopology } from '../../cluster/topology/topology.ts'
import type { Edit } from '../../config.ts'
import { isObject, type Json, type Path } from '../../text/json.ts'
import { isPathPrefix, splitDottedPath, read } from '../../text/values/tree.ts'
import { isSyncedFromHost, isFeatureEnabled } from '../rules/workloads/host-sync.ts'
import type { RuleId } from './rule-ids.ts'
import type { RuleContext } from './rule.ts'

// Many sections of the values have a switch, the key `enabled`. While it is off, the other settings in the
// section have no effect. This file lists those sections, so that rules can report ignored settings.

type ValuesContext = Pick<RuleContext, 'values' | 'catalog' | 'chartMinor'>

/** A section of the values that is read only while its key `enabled` is true. */
export interface SwitchedSection {
  /** The dotted path of the section. */
  readonly part: string
  /** Settings in it that apply without the switch. */
  readonly except?: readonly string[]
  /** Other switches that enable it, too. */
  readonly otherSwitches?: readonly string[]
  /** Decides whether the section is in use, if the switches alone do not tell. */
  readonly isOn?: (context: ValuesContext) => boolean
  /** Enabling the section changes the kind of virtual cluster or has prerequisites, so no fix offers that. */
  readonly isDecision?: true
  /** The rule that reports its unused settings; default: `options-without-switch`. */
  readonly rule?: RuleId
}

/** Builds the entries for several sections below one parent. `keys` are separated by spaces. */
const listSections = (
  parent: string,
  keys: string,
  options: Omit<SwitchedSection, 'part'> = {},
): readonly SwitchedSection[] => keys.split(' ').map((key) => ({ part: `${parent}.${key}`, ...options }))

const store = 'controlPlane.backingStore'
const advanced = 'controlPlane.advanced'
const quotaOrLimits = ['policies.resourceQuota.enabled', 'policies.limitRange.enabled']

/**
 * The sections that have a switch; outer ones come first. Source: loft-sh/vcluster chart/templates,
 * pkg/controllers/resources/register.go, pkg/server, pkg/etcd/client.go and pkg/k8s/k8s.go of v0.24.2 and
 * v0.36.1.
 * @checked 2026-12-27
 */
export const switchedSections: readonly SwitchedSection[] = [
  ...['k8s', 'k3s', 'k0s'].map((distro): SwitchedSection => ({
    part: `controlPlane.distro.${distro}`,
    isOn: ({ values, chartMinor }) => resolveDistro(values, chartMinor) === distro,
    rule: 'distro-settings-unused',
  })),
  {
    part: 'controlPlane.distro.k8s.scheduler',
    otherSwitches: [`${advanced}.virtualScheduler.enabled`, 'privateNodes.enabled'],
    rule: 'scheduler-unused',
  },
  ...listSections('controlPlane.distro.k8s', 'apiServer controllerManager'),
  {
    part: `${store}.database.embedded`,
    isOn: ({ values, catalog }) => deriveTopology(values, catalog.minor).declaredStore === 'sqlite',
    isDecision: true,
  },
  ...listSections(store, 'database.external etcd.external etcd.embedded', { isDecision: true }),
  {
    part: `${store}.etcd.deploy`,
    otherSwitches: [`${store}.etcd.embedded.migrateFromDeployedEtcd`],
    isDecision: true,
  },
  ...listSections(`${store}.etcd.deploy`, 'statefulSet service headlessService'),
  { part: `${store}.etcd.deploy.statefulSet.persistence.volumeClaim`, except: ['retentionPolicy'] },
  {
    part: 'controlPlane.statefulSet.persistence.volumeClaim',
    except: ['retentionPolicy'],
    isOn: ({ values, catalog }) => deriveTopology(values, catalog.minor).dataVolumeKind === 'claim',
    isDecision: true,
  },
  ...listSections('controlPlane.statefulSet.probes', 'livenessProbe readinessProbe startupProbe'),
  // The host becomes a name of the certificate.
  { part: 'controlPlane.ingress', except: ['host'], isDecision: true },
  { part: 'controlPlane.tlsRoute', isDecision: true },
  ...listSections('controlPlane', 'coredns service serviceMonitor'),
  { part: `${advanced}.serviceAccount`, except: ['name', 'imagePullSecrets'] },
  { part: `${advanced}.workloadServiceAccount`, except: ['name'] },
  ...listSections(advanced, 'podDisruptionBudget kubeVip registry', { isDecision: true }),
  ...listSections(`${advanced}.konnectivity`, 'server agent'),
  {
    part: 'policies.resourceQuota',
    otherSwitches: quotaOrLimits,
    isOn: (context) => isPolicyRendered(context, policyEnabledPaths.resourceQuota),
  },
  {
    part: 'policies.limitRange',
    otherSwitches: quotaOrLimits,
    isOn: (context) => isPolicyRendered(context, policyEnabledPaths.limitRange),
  },
  { part: 'policies.networkPolicy', except: ['fallbackDns'] },
  { part: 'policies.networkPolicy.workload.publicEgress' },
  ...listSections(
    'sync.toHost',
    'services endpoints endpointSlices configMaps secrets persistentVolumeClaims',
  ),
  ...listSections('sync.toHost', 'ingresses networkPolicies podDisruptionBudgets serviceAccounts namespaces'),
  ...listSections('sync.toHost', 'persistentVolumes storageClasses volumeSnapshots volumeSnapshotContents'),
  { part: 'sync.toHost.priorityClasses', otherSwitches: ['sync.fromHost.priorityClasses.enabled'] },
  ...listSections('sync.toHost.pods', 'hybridScheduling rewriteHosts', { isDecision: true }),
  // The labels become the node selector of every pod.
  { part: 'sync.fromHost.nodes', except: ['selector.labels'] },
  ...listSections('sync.fromHost', 'events secrets configMaps gateways'),
  ...['storage', 'ingress', 'priority', 'runtime', 'gateway', 'device'].map((kind): SwitchedSection => ({
    part: `sync.fromHost.${kind}Classes`,
    isOn: ({ values }) => isSyncedFromHost(values, `${kind}Classes`),
  })),
  ...listSections('integrations', 'metricsServer externalSecrets kubeVirt certManager istio', {
    isDecision: true,
  }),
  ...listSections('deploy', 'kubeProxy metallb ingressNginx', { isDecision: true }),
  { part: 'privateNodes', otherSwitches: ['controlPlane.standalone.enabled'], isDecision: true },
  { part: 'rbac.role' },
  {
    part: 'rbac.clusterRole',
    isOn: ({ values }) =>
      read.switchAsString(values, splitDottedPath('rbac.clusterRole.enabled')) !== 'false',
  },
  { part: 'sleepMode', isDecision: true },
]

export const getSwitchPath = ({ part }: SwitchedSection): Path => splitDottedPath(`${part}.enabled`)

function isOff(context: ValuesContext, entry: SwitchedSection): boolean {
  const { part, isOn, otherSwitches = [] } = entry
  if (!supportsSetting(context.catalog, getSwitchPath(entry))) return false
  if (isOn) return !isOn(context)
  return (
    !isFeatureEnabled(context.values, part) &&
    !otherSwitches.some((other) => read.isTrue(context.values, splitDottedPath(other)))
  )
}

const controlsSetting = ({ part, except = [] }: SwitchedSection, path: Path): boolean =>
  isPathPrefix(splitDottedPath(part), path) &&
  !['enabled', ...except].some((key) => isPathPrefix(splitDottedPath(`${part}.${key}`), path))

/** Finds the outermost section that is switched off and so leaves a setting without effect. */
export const findDisabledSection = (context: ValuesContext, path: Path): SwitchedSection | undefined =>
  switchedSections.find((entry) => controlsSetting(entry, path) && isOff(context, entry))

/** Lists the paths of all values below a path that are not maps. */
export const listLeafPaths = (value: Json | undefined, path: Path): readonly Path[] =>
  isObject(value)
    ? Object.entries(value).flatMap(([key, child]) => listLeafPaths(child, [...path, key]))
    : [path]

/**
 * Finds the disabled section into which edits would move a value. Moves within a section do not count, nor do
 * moves of a whole section or of its switch, because they do not change what is in use.
 */
export function findDisabledMoveTarget(
  context: ValuesContext,
  edits: readonly Edit[],
): SwitchedSection | undefined {
  const removedPaths = edits.flatMap(({ op, path }) => (op === 'unset' ? [path] : []))
  const isMove = removedPaths.length > 0 && removedPaths.length < edits.length
  if (!isMove) return undefined
  const editedContext = { ...context, values: edits.reduce(applyEditToValues, context.values) }
  const isMovedIntoSection = (entry: SwitchedSection): boolean =>
    !removedPaths.some((path) => isPathPrefix(splitDottedPath(entry.part), path)) &&
    !edits.some(({ path }) => isPathPrefix(path, getSwitchPath(entry)))
  const addedPaths = edits.flatMap((edit) => (edit.op === 'set' ? listLeafPaths(edit.value, edit.path) : []))
  for (const path of addedPaths) {
    const section = findDisabledSection(editedContext, path)
    if (section && isMovedIntoSection(section)) return section
  }
  return undefined
}
