import { parseMinorNumber, parsePatchNumber } from '../../text/formats/minor.ts'
import type { Json, JsonObject } from '../../text/json.ts'
import { getAtPath, splitDottedPath } from '../../text/values/tree.ts'

// Lists the known defects of vCluster versions, so that we can warn users whose version and values trigger
// one.

/** Facts besides the values that decide whether a defect applies. */
export interface DefectContext {
  /** The Kubernetes version of the host cluster. */
  readonly kubeVersion?: string | null
  /** The namespace in which vCluster is installed. */
  readonly namespace?: string
}

/** Returns the value at a dotted path, such as `rbac.clusterRole.enabled`. */
type ReadSetting = (path: string) => Json | undefined

interface ListAddition {
  readonly listPath: string
  readonly item: JsonObject
}

/**
 * The warning for users whose values trigger a defect. Its texts are in English and are translated where they
 * are shown.
 */
export interface DefectWarning {
  readonly title: string
  readonly workaround: string
  /** The setting at which the warning is shown. Without it, the warning is shown at the chart version. */
  readonly path?: string
  /** This is set if the workaround is to add an item to a list in the values. */
  readonly workaroundListItem?: ListAddition
  readonly isTriggered: (readSetting: ReadSetting, context: DefectContext) => boolean
}

/** The versions of vCluster that have a defect. */
export interface AffectedVersions {
  /** The first version with the defect. It is missing if all earlier ones may have the defect. */
  readonly since?: string
  /**
   * The first fixed patch of each minor version that got the fix, in order. Minor versions after the last one
   * are fixed as well.
   */
  readonly fixedIn: readonly string[]
  /** Versions in between that do not have the defect. */
  readonly except?: readonly string[]
}

/** A defect in some versions of vCluster. Symptoms and rules refer to it by its key in `defects`. */
export interface Defect extends AffectedVersions {
  /** The file, commit, issue or pull request in loft-sh/vcluster. */
  readonly source: string
  /** This is missing if the values do not reveal the defect, or if it has a rule of its own. */
  readonly warning?: DefectWarning
}

type DefectWithWarning = Defect & { readonly id: string; readonly warning: DefectWarning }

/** Matches RBAC rules, written as JSON, that name the group `node.k8s.io` or have `"apiGroups":["*"]`. */
const nodeApiGroupPattern = /"node\.k8s\.io"|"apiGroups":\["\*"/

const maxPatchNumber = 999
/**
 * Old versions of vCluster read the Service range from an error message of Kubernetes. From Kubernetes 1.33
 * on, that message lacks the range.
 */
const firstKubeMinorWithoutRangeInError = 33

/**
 * Source: the history of loft-sh/vcluster, compared at each tag up to 0.36.1.
 * @checked 2026-12-26
 */
export const defects = {
  'runtime-classes-group': {
    since: '0.21.0',
    fixedIn: ['0.24.0'],
    source: 'chart/templates/clusterrole.yaml@v0.23.3',
    warning: {
      title: 'This chart names the wrong API group, so vCluster may not read RuntimeClasses',
      workaround:
        'Allow get, list and watch for runtimeclasses of node.k8s.io in rbac.clusterRole.extraRules.',
      path: 'sync.fromHost.runtimeClasses.enabled',
      workaroundListItem: {
        listPath: 'rbac.clusterRole.extraRules',
        item: { apiGroups: ['node.k8s.io'], resources: ['runtimeclasses'], verbs: ['get', 'list', 'watch'] },
      },
      isTriggered: (readSetting) =>
        readSetting('sync.fromHost.runtimeClasses.enabled') === true && lacksRuntimeClassRights(readSetting),
    },
  },
  'default-class-on-host': {
    since: '0.21.0',
    fixedIn: ['0.21.2'],
    source: 'issue 2295',
    warning: {
      title:
        'With this release, the default storage class of a tenant also becomes a default on the host cluster',
      workaround: 'Use a later patch release.',
      path: 'sync.toHost.storageClasses.enabled',
      isTriggered: (readSetting) => readSetting('sync.toHost.storageClasses.enabled') === true,
    },
  },
  'volume-class-mismatch': {
    since: '0.21.0',
    fixedIn: ['0.21.5', '0.22.2'],
    source: 'issue 2384',
    warning: {
      title:
        'This release renames the storage class of a claim, but not that of a volume made by a tenant, so they never bind',
      workaround: 'Use a later patch release.',
      path: 'sync.toHost.persistentVolumes.enabled',
      isTriggered: (readSetting) =>
        readSetting('sync.toHost.persistentVolumes.enabled') === true &&
        readSetting('sync.toHost.storageClasses.enabled') !== true,
    },
  },
  'platform-key-binding': {
    fixedIn: ['0.23.3', '0.24.2'],
    source: 'pull request 2766',
    warning: {
      title: 'This chart gives the right to read the platform API key to an account in the wrong namespace',
      workaround: 'Keep the Secret with the key in the namespace of the release.',
      path: 'external.platform.apiKey.namespace',
      isTriggered: (readSetting, { namespace }) =>
        Boolean(readSetting('external.platform.apiKey.namespace')) &&
        readSetting('external.platform.apiKey.namespace') !== namespace &&
        readSetting('external.platform.apiKey.createRBAC') !== false,
    },
  },
  // These versions read the Service range from an error message of the host cluster.
  'service-range-fallback': {
    fixedIn: ['0.24.2', '0.25.1'],
    source: 'pull request 2834',
    warning: {
      title:
        'This version assumes the Service range 10.96.0.0/12 if it cannot detect it, as on Kubernetes 1.33 and later',
      workaround: 'Set serviceCIDR to the Service range of the host cluster.',
      isTriggered: (readSetting, { kubeVersion }) =>
        (parseMinorNumber(kubeVersion) ?? 0) >= firstKubeMinorWithoutRangeInError &&
        !readSetting('serviceCIDR'),
    },
  },
  // Even with CoreDNS disabled, each new leader deletes the user's Deployment kube-system/coredns.
  'own-coredns-deleted': { since: '0.22.1', fixedIn: ['0.37.9', '0.38.1'], source: 'commit cc630f0f3' },
  // vCluster detects only one IP family of the host cluster, so dual-stack Services fail.
  'single-ip-family': {
    since: '0.24.2',
    except: ['0.25.0'],
    fixedIn: ['0.25.2'],
    source: 'pull request 2945',
  },
  // A restart renews nothing, so the certificates expire after a year unless `vcluster certs rotate` runs.
  // Before 0.26, they last ten years.
  'certificates-not-renewed': {
    since: '0.26.0',
    fixedIn: ['0.31.3', '0.32.2', '0.33.0'],
    source: 'pkg/certs/ensure.go@v0.32.1',
  },
  // vCluster writes the address of a load balancer into a Service of another type, which Kubernetes rejects.
  'service-type-change': { fixedIn: ['0.28.0'], source: 'commit 7d2bcf18d' },
  'hash-of-private-nodes-only': {
    since: '0.28.0',
    fixedIn: ['0.28.1'],
    source: 'chart/templates/_vclusterconfighash.tpl@v0.28.0',
    warning: {
      title: 'This chart does not restart the control plane for most changes, so they have no effect yet',
      workaround: 'Restart the control plane after each change of the values.',
      isTriggered: (readSetting) => readSetting('controlPlane.standalone.enabled') !== true,
    },
  },
  // The network policy of the control plane admits no clients from outside.
  'netpol-api-blocked': { since: '0.31.0', fixedIn: ['0.33.2'], source: 'pull request 3765' },
  // The chart writes a release name that is a number without quotes, which is invalid in a label.
  'numeric-name': { fixedIn: ['0.33.0'], source: 'pull request 3592' },
  // With embedded etcd and one replica, the control plane may not write Leases on the host cluster.
  'etcd-leases': { fixedIn: ['0.35.0'], source: 'pull request 3965' },
  // Snapshots fail on an object storage that does not support tags.
  'snapshot-tagging': { fixedIn: ['0.35.0'], source: 'pull request 3947' },
  // Pods may not become ready if the host cluster has a newer Kubernetes.
  'pods-never-ready': { fixedIn: ['0.35.3', '0.36.1'], source: 'issue 3578' },
  // Fixed a day after 0.37.0. That 0.37.1 has the fix is inferred from this date.
  'metrics-server-restart': {
    since: '0.37.0',
    fixedIn: ['0.37.1'],
    source: 'commit 33a99045',
    warning: {
      title: 'With the metrics server integration, this release crashes after every restart',
      workaround: 'Use a later patch release, or disable the integration.',
      path: 'integrations.metricsServer.enabled',
      isTriggered: (readSetting) => readSetting('integrations.metricsServer.enabled') === true,
    },
  },
} as const satisfies Readonly<Record<string, Defect>>

export type DefectId = keyof typeof defects

/** Checks whether a version (`0.33.1`), or the last patch of a minor version (`0.33`), has a defect. */
export const hasDefect = (version: string, id: DefectId): boolean => isInVersionRange(defects[id], version)

/** Checks whether a version is at least `since`, older than its fix, and not among the exceptions. */
export function isInVersionRange(
  { since = '0.0.0', fixedIn, except = [] }: AffectedVersions,
  version: string,
): boolean {
  const fixInSameMinor = fixedIn.find(
    (fixedVersion) => parseMinorNumber(fixedVersion) === parseMinorNumber(version),
  )
  const firstFixedVersion = fixInSameMinor ?? fixedIn.at(-1)
  // A range needs an end: one without any fixed version counts as empty.
  if (firstFixedVersion === undefined) return false
  const versionNumber = toSortableNumber(version)
  return (
    versionNumber >= toSortableNumber(since) &&
    versionNumber < toSortableNumber(firstFixedVersion) &&
    !except.some((exemptVersion) => toSortableNumber(exemptVersion) === versionNumber)
  )
}

/** Lists the versions after `version` that fix a defect. */
export const listNewerFixedVersions = (version: string, { fixedIn }: Defect): readonly string[] =>
  fixedIn.filter((fixedVersion) => toSortableNumber(fixedVersion) > toSortableNumber(version))

/** Finds the defects of a version that these values trigger. */
export function findTriggeredDefects(
  version: string,
  values: JsonObject,
  context: DefectContext = {},
): readonly DefectWithWarning[] {
  const readSetting: ReadSetting = (path) => getAtPath(values, splitDottedPath(path))
  const triggeredDefects: DefectWithWarning[] = []
  for (const [id, { warning, ...defect }] of Object.entries<Defect>(defects)) {
    if (!warning || !isInVersionRange(defect, version)) continue
    if (warning.isTriggered(readSetting, context)) triggeredDefects.push({ ...defect, id, warning })
  }
  return triggeredDefects
}

/**
 * Checks whether the chart's own ClusterRole rules are used, and no extra rule allows `node.k8s.io`, which is
 * the right API group for RuntimeClasses.
 */
function lacksRuntimeClassRights(readSetting: ReadSetting): boolean {
  const clusterRoleSwitch = readSetting('rbac.clusterRole.enabled')
  if (clusterRoleSwitch === false || clusterRoleSwitch === 'false') return false
  const overwriteRules = readSetting('rbac.clusterRole.overwriteRules')
  if (Array.isArray(overwriteRules) && overwriteRules.length > 0) return false
  const extraRulesJson = JSON.stringify(readSetting('rbac.clusterRole.extraRules') ?? [])
  return !nodeApiGroupPattern.test(extraRulesJson)
}

/**
 * Converts a version to a number for comparisons: `0.33.1` gives 33001. A minor version alone stands for its
 * last patch, so `0.33` gives 33999.
 */
function toSortableNumber(version: string): number {
  const minor = parseMinorNumber(version) ?? 0
  const patch = parsePatchNumber(version) ?? maxPatchNumber
  return minor * (maxPatchNumber + 1) + patch
}
