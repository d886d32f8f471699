import { type Finding, groupItems, listStoreAddresses, type Path } from '../../core/index.ts'
import { fileRules, getRuleFields } from '../explain/documented-rules.ts'
import type { LintedRelease } from './check.ts'
import { type Placement, unknownNamespace } from './host-placement.ts'

// Finds the virtual clusters of one repository that use the same external database or etcd. Unlike a
// namespace or a node port, a store can be shared across host clusters.

interface StoreUse {
  readonly release: LintedRelease
  readonly placement: Placement | undefined
  readonly name: string
  readonly namespace: string | undefined
  readonly path: Path
  /** Equal for addresses that lead to the same store. */
  readonly storeKey: string
}

/** Matches `${HOST}`, `<host>`, `__HOST__`, `REPLACE-ME`, and a host such as `DB_HOST`. */
const placeholderPattern = /[${<*]|__|REPLACE.?ME|replace.?me|CHANGE.?ME|change.?me|^[A-Z_-]+:/
/** Matches the addresses that lead to the pod itself. */
const loopbackPattern = /^(?:localhost\b|127\.|0\.0\.0\.0|\[?::1\b|unix:)/
/** Matches `db:`, `db.data:`, `db.data.svc:` and `db-0.db.data.svc.cluster.local:`. */
const serviceHostPattern =
  /^(?:(?<service>[\w-]+)|(?<qualified>[\w-]+\.[\w-]+)|(?<beforeSvc>[\w.-]+?)\.svc(?:\.[\w.-]*)?)(?=:|$)/

/** Returns a warning for each virtual cluster that shares its store. */
export function findSharedStores(
  releases: readonly LintedRelease[],
  placementsByRelease: ReadonlyMap<LintedRelease, Placement>,
): ReadonlyMap<LintedRelease, Finding> {
  const allUses = releases.flatMap((release) => listStoreUses(release, placementsByRelease.get(release)))
  const findingsByRelease = new Map<LintedRelease, Finding>()
  for (const uses of groupItems(allUses, ({ storeKey }) => storeKey).values()) {
    for (const use of uses) {
      const otherUse = uses.find((other) => areDifferentClusters(use, other))
      if (!otherUse) continue
      const labels = [use, otherUse].map(({ release, name }) => release.cluster?.uniqueLabel ?? name)
      findingsByRelease.set(use.release, {
        ...getRuleFields(fileRules.sharedStore),
        severity: fileRules.sharedStore.severity,
        paths: [use.path],
        // The address may come from a Secret, so the message leaves it out.
        message: `${labels.join(' and ')} use the same backing store, so they will overwrite each other's data. Give each its own database or etcd.`,
      })
    }
  }
  return findingsByRelease
}

/** Releases with the same name are variants of one virtual cluster, unless their host clusters differ. */
function areDifferentClusters(a: StoreUse, b: StoreUse): boolean {
  if (a.name !== b.name || a.namespace !== b.namespace) return true
  return Boolean(a.placement && b.placement && a.placement.likelyHostKey !== b.placement.likelyHostKey)
}

function listStoreUses(release: LintedRelease, placement: Placement | undefined): readonly StoreUse[] {
  const { config } = release.verdict
  const { name, namespace } = release.fixInputs?.importResult.release ?? {}
  // A values file without a release name may be a copy or a layer of another one.
  if (!config || name === undefined) return []
  return listStoreAddresses(config.overrides, config.chart).flatMap(({ path, text }) => {
    const storeKey = formatStoreKey(text, placement)
    return storeKey === null ? [] : [{ release, placement, name, namespace, path, storeKey }]
  })
}

/** Returns null if the address does not tell which store is meant. */
function formatStoreKey(address: string, placement: Placement | undefined): string | null {
  if (placeholderPattern.test(address) || loopbackPattern.test(address)) return null
  const lowercaseAddress = address.replace(/^[^/]*/, (hostAndPort) => hostAndPort.toLowerCase())
  const match = serviceHostPattern.exec(lowercaseAddress)
  if (!match?.groups) return lowercaseAddress
  // Each host cluster has its own Services, and a short name is looked up in the release's namespace.
  const { service, qualified, beforeSvc } = match.groups
  // `etcd-0.etcd` is a pod behind a headless Service, and not a Service in the namespace `etcd`.
  const shortName = /^(.+)-\d+\.\1/.test(qualified ?? '') ? qualified : service
  if (!placement || (shortName && placement.namespace === unknownNamespace)) return null
  const host = shortName ? `${shortName}.${placement.namespace}` : (qualified ?? beforeSvc)
  return `${placement.likelyHostKey} ${host}${lowercaseAddress.slice(match[0].length)}`
}
