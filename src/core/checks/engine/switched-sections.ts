import { applyEditToValues } from '../../apply.ts'
import { supportsSetting } from '../../chart/catalog/fields.ts'
import { resolveDistro } from '../../cluster/topology/distro.ts'
import { isPolicyRendered, policyEnabledPaths } from '../../cluster/topology/resources/resources.ts'
import { deriveTopology } from '../../cluster/topology/topology.ts'
import type { Edit } from '../../config.ts'
import { isObject, type Json, type Path } from '../../text/json.ts'
import { isPathPrefix, splitDottedPath, read } from '../../text/values/tree.ts'
import { isSyncedFromHost, isSectionSwitchedOn } from '../rules/workloads/host-sync.ts'
import type { RuleId } from './rule-ids.ts'
import type { RuleContext } from './rule.ts'

// Many sections of the values have a switch, the key `enabled`. While it is off, the other settings in the
// section have no effect. This file lists those sections, so that rules can report ignored settings.

type ValuesContext = Pick<RuleContext, 'values' | 'catalog' | 'chartMinor'>

/** A section of the values that is read only while its key `enabled` is true. */
export interface SwitchedSection {
  readonly dottedPath: string
  /** The settings in the section that apply even while it is disabled. */
  readonly alwaysActiveKeys?: readonly string[]
  /** The dotted paths of other switches that can enable the section too. */
  readonly otherSwitchPaths?: readonly string[]
  /**
   * Decides whether the section is in use, if reading its switches is not enough. If this function is
   * present, it alone decides. `otherSwitchPaths` then only tells rules which further switches affect the
   * section.
   */
  readonly isInUse?: (context: ValuesContext) => boolean
  /**
   * No fix offers to enable the section, because that changes the kind of virtual cluster or has
   * prerequisites.
   */
  readonly hasNoEnablingFix?: true
  /** The rule that reports the ignored settings of the section. The default is `options-without-switch`. */
  readonly reportingRuleId?: RuleId
}

const storePath = 'controlPlane.backingStore'
const advancedPath = 'controlPlane.advanced'
const quotaAndLimitSwitchPaths = ['policies.resourceQuota.enabled', 'policies.limitRange.enabled']

/**
 * The sections that have a switch. A section comes before the sections inside it. Source: loft-sh/vcluster
 * chart/templates, pkg/controllers/resources/register.go, pkg/server, pkg/etcd/client.go and pkg/k8s/k8s.go
 * of v0.24.2 and v0.36.1.
 * @checked 2026-12-27
 */
export const switchedSections: readonly SwitchedSection[] = [
  ...['k8s', 'k3s', 'k0s'].map((distro): SwitchedSection => ({
    dottedPath: `controlPlane.distro.${distro}`,
    isInUse: ({ values, chartMinor }) => resolveDistro(values, chartMinor) === distro,
    reportingRuleId: 'distro-settings-unused',
  })),
  {
    dottedPath: 'controlPlane.distro.k8s.scheduler',
    otherSwitchPaths: [`${advancedPath}.virtualScheduler.enabled`, 'privateNodes.enabled'],
    reportingRuleId: 'scheduler-unused',
  },
  ...listSections('controlPlane.distro.k8s', ['apiServer', 'controllerManager']),
  {
    dottedPath: `${storePath}.database.embedded`,
    isInUse: ({ values, catalog }) => deriveTopology(values, catalog.minor).declaredStore === 'sqlite',
    hasNoEnablingFix: true,
  },
  ...listSectionsWithoutEnablingFix(storePath, ['database.external', 'etcd.external', 'etcd.embedded']),
  {
    dottedPath: `${storePath}.etcd.deploy`,
    otherSwitchPaths: [`${storePath}.etcd.embedded.migrateFromDeployedEtcd`],
    hasNoEnablingFix: true,
  },
  ...listSections(`${storePath}.etcd.deploy`, ['statefulSet', 'service', 'headlessService']),
  {
    dottedPath: `${storePath}.etcd.deploy.statefulSet.persistence.volumeClaim`,
    alwaysActiveKeys: ['retentionPolicy'],
  },
  {
    dottedPath: 'controlPlane.statefulSet.persistence.volumeClaim',
    alwaysActiveKeys: ['retentionPolicy'],
    isInUse: ({ values, catalog }) => deriveTopology(values, catalog.minor).dataVolumeKind === 'claim',
    hasNoEnablingFix: true,
  },
  ...listSections('controlPlane.statefulSet.probes', ['livenessProbe', 'readinessProbe', 'startupProbe']),
  // Even without an Ingress, `host` is added to the names in the certificate.
  { dottedPath: 'controlPlane.ingress', alwaysActiveKeys: ['host'], hasNoEnablingFix: true },
  { dottedPath: 'controlPlane.tlsRoute', hasNoEnablingFix: true },
  ...listSections('controlPlane', ['coredns', 'service', 'serviceMonitor']),
  { dottedPath: `${advancedPath}.serviceAccount`, alwaysActiveKeys: ['name', 'imagePullSecrets'] },
  { dottedPath: `${advancedPath}.workloadServiceAccount`, alwaysActiveKeys: ['name'] },
  ...listSectionsWithoutEnablingFix(advancedPath, ['podDisruptionBudget', 'kubeVip', 'registry']),
  ...listSections(`${advancedPath}.konnectivity`, ['server', 'agent']),
  {
    dottedPath: 'policies.resourceQuota',
    otherSwitchPaths: quotaAndLimitSwitchPaths,
    isInUse: (context) => isPolicyRendered(context, policyEnabledPaths.resourceQuota),
  },
  {
    dottedPath: 'policies.limitRange',
    otherSwitchPaths: quotaAndLimitSwitchPaths,
    isInUse: (context) => isPolicyRendered(context, policyEnabledPaths.limitRange),
  },
  { dottedPath: 'policies.networkPolicy', alwaysActiveKeys: ['fallbackDns'] },
  { dottedPath: 'policies.networkPolicy.workload.publicEgress' },
  ...listSections('sync.toHost', [
    'services',
    'endpoints',
    'endpointSlices',
    'configMaps',
    'secrets',
    'persistentVolumeClaims',
    'ingresses',
    'networkPolicies',
    'podDisruptionBudgets',
    'serviceAccounts',
    'namespaces',
    'persistentVolumes',
    'storageClasses',
    'volumeSnapshots',
    'volumeSnapshotContents',
  ]),
  { dottedPath: 'sync.toHost.priorityClasses', otherSwitchPaths: ['sync.fromHost.priorityClasses.enabled'] },
  ...listSectionsWithoutEnablingFix('sync.toHost.pods', ['hybridScheduling', 'rewriteHosts']),
  // Even if nodes are not synced, `selector.labels` becomes the node selector of every pod.
  { dottedPath: 'sync.fromHost.nodes', alwaysActiveKeys: ['selector.labels'] },
  ...listSections('sync.fromHost', ['events', 'secrets', 'configMaps', 'gateways']),
  ...['storage', 'ingress', 'priority', 'runtime', 'gateway', 'device'].map((kind): SwitchedSection => ({
    dottedPath: `sync.fromHost.${kind}Classes`,
    isInUse: ({ values }) => isSyncedFromHost(values, `${kind}Classes`),
  })),
  ...listSectionsWithoutEnablingFix('integrations', [
    'metricsServer',
    'externalSecrets',
    'kubeVirt',
    'certManager',
    'istio',
  ]),
  ...listSectionsWithoutEnablingFix('deploy', ['kubeProxy', 'metallb', 'ingressNginx']),
  {
    dottedPath: 'privateNodes',
    otherSwitchPaths: ['controlPlane.standalone.enabled'],
    hasNoEnablingFix: true,
  },
  { dottedPath: 'rbac.role' },
  {
    dottedPath: 'rbac.clusterRole',
    isInUse: ({ values }) =>
      read.switchAsString(values, splitDottedPath('rbac.clusterRole.enabled')) !== 'false',
  },
  { dottedPath: 'sleepMode', hasNoEnablingFix: true },
]

function listSections(parentPath: string, keys: readonly string[]): readonly SwitchedSection[] {
  return keys.map((key): SwitchedSection => ({ dottedPath: `${parentPath}.${key}` }))
}

function listSectionsWithoutEnablingFix(
  parentPath: string,
  keys: readonly string[],
): readonly SwitchedSection[] {
  return keys.map((key): SwitchedSection => ({ dottedPath: `${parentPath}.${key}`, hasNoEnablingFix: true }))
}

export const getSwitchPath = (section: SwitchedSection): Path =>
  splitDottedPath(`${section.dottedPath}.enabled`)

/** Finds the outermost section that is disabled and so leaves a setting without effect. */
export function findDisabledSection(context: ValuesContext, path: Path): SwitchedSection | undefined {
  return switchedSections.find((section) => controlsSetting(section, path) && isDisabled(context, section))
}

/** Checks whether the switch of a section decides if a setting has an effect. */
function controlsSetting(section: SwitchedSection, path: Path): boolean {
  if (!containsPath(section, path)) return false
  const alwaysActiveKeys = ['enabled', ...(section.alwaysActiveKeys ?? [])]
  return !alwaysActiveKeys.some((key) => isPathPrefix(splitDottedPath(`${section.dottedPath}.${key}`), path))
}

function containsPath(section: SwitchedSection, path: Path): boolean {
  return isPathPrefix(splitDottedPath(section.dottedPath), path)
}

function isDisabled(context: ValuesContext, section: SwitchedSection): boolean {
  // If this chart version has no switch for the section, nothing can disable it.
  const hasSwitchInChart = supportsSetting(context.catalog, getSwitchPath(section))
  if (!hasSwitchInChart) return false
  if (section.isInUse) return !section.isInUse(context)
  if (isSectionSwitchedOn(context.values, section.dottedPath)) return false
  const otherSwitchPaths = section.otherSwitchPaths ?? []
  return !otherSwitchPaths.some((switchPath) => read.isTrue(context.values, splitDottedPath(switchPath)))
}

/**
 * Finds the disabled section into which edits would move a value, so that the value loses its effect. Edits
 * are a move if they unset an old path and set a new one, as for a renamed setting.
 */
export function findDisabledMoveTarget(
  context: ValuesContext,
  edits: readonly Edit[],
): SwitchedSection | undefined {
  const oldPaths = edits.filter(({ op }) => op === 'unset').map(({ path }) => path)
  const setEdits = edits.filter((edit) => edit.op === 'set')
  const isMove = oldPaths.length > 0 && setEdits.length > 0
  if (!isMove) return undefined

  const contextAfterMove = { ...context, values: edits.reduce(applyEditToValues, context.values) }
  const newPaths = setEdits.flatMap((edit) => listLeafPaths(edit.value, edit.path))
  for (const newPath of newPaths) {
    const section = findDisabledSection(contextAfterMove, newPath)
    if (!section) continue
    // A value that moves within the disabled section had no effect before either.
    const isMoveWithinSection = oldPaths.some((oldPath) => containsPath(section, oldPath))
    if (isMoveWithinSection) continue
    // The edits may also move the key `enabled`, alone or with its whole section. The section was then
    // disabled before the move too.
    const isSwitchMovedToo = edits.some((edit) => isPathPrefix(edit.path, getSwitchPath(section)))
    if (!isSwitchMovedToo) return section
  }
  return undefined
}

/**
 * Lists the paths of the scalars and lists in a value. At the path `a`, `{b: 1, c: [2]}` gives `a.b` and
 * `a.c`.
 */
export function listLeafPaths(value: Json | undefined, path: Path): readonly Path[] {
  if (!isObject(value)) return [path]
  return Object.entries(value).flatMap(([key, child]) => listLeafPaths(child, [...path, key]))
}
