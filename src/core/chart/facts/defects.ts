import { parseMinorNumber, parsePatchNumber } from '../../text/formats/minor.ts'
import type { Json, JsonObject } from '../../text/json.ts'
import { getAtPath, splitDottedPath } from '../../text/values/tree.ts'

// Lists the known bugs of vCluster releases, so that we can warn users whose version and values are affected.

/** Facts besides the values that decide whether a defect applies. */
export interface DefectContext {
  /** The Kubernetes version of the host cluster. */
  readonly kubeVersion?: string | null
  /** The namespace of the release. */
  readonly namespace?: string
}

/**
 * The warning for users whose values trigger a defect. Its texts are in English and are translated where they
 * are shown.
 */
export interface DefectWarning {
  readonly title: string
  readonly workaround: string
  /** The setting to show it at; without one, it is shown at the version. */
  readonly path?: string
  /** Set if the workaround is to add an item to a list. */
  readonly add?: { readonly list: string; readonly item: JsonObject }
  readonly applies: (setting: (path: string) => Json | undefined, context: DefectContext) => boolean
}

/** A bug in some releases of vCluster. Symptoms and rules refer to it by its key in `defects`. */
export interface Defect {
  /** The first release with it; missing if all earlier ones may have it. */
  readonly since?: string
  /**
   * The first fixed release of each minor version that got the fix, in order. Minor versions after the last
   * one are fixed as well.
   */
  readonly fixedIn: readonly string[]
  /** Releases in between that do not have it. */
  readonly except?: readonly string[]
  /** The file, commit, issue or pull request in loft-sh/vcluster. */
  readonly source: string
  /** Missing if the values do not reveal the defect, or if it has a rule of its own. */
  readonly warning?: DefectWarning
}

const isEmptyList = (list: Json | undefined): boolean => !Array.isArray(list) || list.length === 0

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
      add: {
        list: 'rbac.clusterRole.extraRules',
        item: { apiGroups: ['node.k8s.io'], resources: ['runtimeclasses'], verbs: ['get', 'list', 'watch'] },
      },
      applies: (setting) =>
        setting('sync.fromHost.runtimeClasses.enabled') === true &&
        setting('rbac.clusterRole.enabled') !== false &&
        setting('rbac.clusterRole.enabled') !== 'false' &&
        isEmptyList(setting('rbac.clusterRole.overwriteRules')) &&
        // The user's extra rules name neither the right API group nor all groups.
        !/"node\.k8s\.io"|"apiGroups":\["\*"/.test(
          JSON.stringify(setting('rbac.clusterRole.extraRules') ?? []),
        ),
    },
  },
  'platform-key-binding': {
    fixedIn: ['0.23.3', '0.24.2'],
    source: 'pull request 2766',
    warning: {
      title: 'This chart gives the right to read the platform API key to an account in the wrong namespace',
      workaround: 'Keep the Secret with the key in the namespace of the release.',
      path: 'external.platform.apiKey.namespace',
      applies: (setting, { namespace }) =>
        Boolean(setting('external.platform.apiKey.namespace')) &&
        setting('external.platform.apiKey.namespace') !== namespace &&
        setting('external.platform.apiKey.createRBAC') !== false,
    },
  },
  // These releases read the range from an error of the host cluster, which omits it from Kubernetes 1.33 on.
  'service-range-fallback': {
    fixedIn: ['0.24.2', '0.25.1'],
    source: 'pull request 2834',
    warning: {
      title:
        'This version assumes the Service range 10.96.0.0/12 if it cannot detect it, as on Kubernetes 1.33 and later',
      workaround: 'Set serviceCIDR to the Service range of the host cluster.',
      applies: (setting, { kubeVersion }) =>
        (parseMinorNumber(kubeVersion) ?? 0) >= 33 && !setting('serviceCIDR'),
    },
  },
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
  'service-type-change': { fixedIn: ['0.28.0'], source: 'commit 7d2bcf18d' },
  'hash-of-private-nodes-only': {
    since: '0.28.0',
    fixedIn: ['0.28.1'],
    source: 'chart/templates/_vclusterconfighash.tpl@v0.28.0',
    warning: {
      title: 'This chart does not restart the control plane for most changes, so they have no effect yet',
      workaround: 'Restart the control plane after each change of the values.',
      applies: (setting) => setting('controlPlane.standalone.enabled') !== true,
    },
  },
  'netpol-api-blocked': { since: '0.31.0', fixedIn: ['0.33.2'], source: 'pull request 3765' },
  'numeric-name': { fixedIn: ['0.33.0'], source: 'pull request 3592' },
  'etcd-leases': { fixedIn: ['0.35.0'], source: 'pull request 3965' },
  'snapshot-tagging': { fixedIn: ['0.35.0'], source: 'pull request 3947' },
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
      applies: (setting) => setting('integrations.metricsServer.enabled') === true,
    },
  },
} as const satisfies Readonly<Record<string, Defect>>

export type DefectId = keyof typeof defects

/**
 * Converts a version to a number for comparisons: `0.33.1` gives 33001. A minor version alone stands for its
 * last patch release, so `0.33` gives 33999.
 */
const toSortableNumber = (version: string): number =>
  (parseMinorNumber(version) ?? 0) * 1000 + (parsePatchNumber(version) ?? 999)

/** Checks whether a release is among those with a fault. */
export function isAffected(
  { since = '0.0.0', fixedIn, except = [] }: Omit<Defect, 'source'>,
  version: string,
): boolean {
  // The fix in the same minor version counts, or else the last fix.
  const fixedRelease =
    fixedIn.find((release) => parseMinorNumber(release) === parseMinorNumber(version)) ??
    fixedIn.at(-1) ??
    since
  const versionNumber = toSortableNumber(version)
  return (
    versionNumber >= toSortableNumber(since) &&
    versionNumber < toSortableNumber(fixedRelease) &&
    !except.some((release) => toSortableNumber(release) === versionNumber)
  )
}

/** Checks whether a release (`0.33.1`), or the last one of a minor version (`0.33`), has a defect. */
export const hasDefect = (version: string, id: DefectId): boolean => isAffected(defects[id], version)

/** Lists the releases after `version` that fix a defect. */
export const listNewerFixedReleases = (version: string, { fixedIn }: Defect): readonly string[] =>
  fixedIn.filter((fix) => toSortableNumber(fix) > toSortableNumber(version))

/** Finds the defects of a version that these values trigger. */
export function findTriggeredDefects(
  version: string,
  values: JsonObject,
  context: DefectContext = {},
): readonly (Defect & { readonly warning: DefectWarning })[] {
  const setting = (path: string): Json | undefined => getAtPath(values, splitDottedPath(path))
  return Object.values<Defect>(defects).flatMap(({ warning, ...defect }) =>
    warning && isAffected(defect, version) && warning.applies(setting, context)
      ? [{ ...defect, warning }]
      : [],
  )
}
