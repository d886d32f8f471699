import { type Finding, getAtPath, groupItems, parseMinorNumber, type Path } from '../../core/index.ts'
import { documentedRules, fileRules, getRuleFields } from '../explain/documented-rules.ts'
import { applyTeamPolicyToFindings } from '../input/team-file.ts'
import { sortErrorsFirst } from './check-values.ts'
import type { LintedRelease } from './check.ts'
import type { LintTarget } from './folder-targets.ts'
import { findPlacement, type Placement, unknownNamespace } from './host-placement.ts'
import { findSharedStores } from './shared-store.ts'

// Finds conflicts between the virtual clusters of one repository: two in the same namespace, or two with the
// same node port. That is an error if they are certainly on the same host cluster, and a warning if they
// probably are.
//
// The `Placement` of a virtual cluster has two keys for its host cluster. An equal `likelyHostKey` means
// probably the same host cluster. If `certainHostKey` is equal too, it is certainly the same.

/**
 * Adds a finding to each virtual cluster that shares a namespace, a node port or a store with another.
 * `releases` has the results of `targets`, in the same order.
 */
export function addSharedHostFindings(
  targets: readonly LintTarget[],
  releases: readonly LintedRelease[],
): readonly LintedRelease[] {
  const placementsByRelease = new Map<LintedRelease, Placement>()
  for (const [index, release] of releases.entries()) {
    const target = targets[index]
    const placement = target && findPlacement(target, release)
    if (placement) placementsByRelease.set(release, placement)
  }
  const placementsByHost = groupItems([...placementsByRelease.values()], ({ likelyHostKey }) => likelyHostKey)
  const storeFindingsByRelease = findSharedStores(releases, placementsByRelease)

  return releases.map((release) => {
    const placement = placementsByRelease.get(release)
    const conflicts = placement
      ? listConflicts(release, placement, placementsByHost.get(placement.likelyHostKey) ?? [])
      : []
    const storeFinding = storeFindingsByRelease.get(release)
    return addFindings(release, storeFinding ? [...conflicts, storeFinding] : conflicts)
  })
}

/**
 * Lists the namespace and node port conflicts of one virtual cluster. `hostPlacements` are all virtual
 * clusters that are probably on the same host cluster, including this one.
 */
function listConflicts(
  release: LintedRelease,
  placement: Placement,
  hostPlacements: readonly Placement[],
): readonly Finding[] {
  const findings: Finding[] = []
  const namespaceFinding = needsOwnNamespace(release)
    ? findNamespaceConflict(placement, hostPlacements)
    : null
  if (namespaceFinding) findings.push(namespaceFinding)
  for (const [port, path] of placement.pathsByNodePort) {
    const portFinding = findPortConflict(placement, hostPlacements, port, path)
    if (portFinding) findings.push(portFinding)
  }
  return findings
}

/**
 * Before chart 0.24, virtual clusters may share a namespace. In 0.24 they need `reuseNamespace`, and later
 * they cannot.
 */
const reuseNamespaceMinor = 24

function needsOwnNamespace(release: LintedRelease): boolean {
  const { config } = release.verdict
  // What the import has found out about the values is kept in `fixInputs`, because `--fix` needs it too.
  const importResult = release.fixInputs?.importResult
  if (!config || !importResult) return false
  // Values in the format before 0.20 belong to a chart that may share a namespace. `config.chart` does not
  // show that, because such values are checked with a newer chart.
  const hasLegacyFormat = importResult.convertedFromDistro !== null
  if (hasLegacyFormat) return false
  const chartMinor = parseMinorNumber(config.chart) ?? 0
  if (chartMinor < reuseNamespaceMinor) return false
  if (chartMinor > reuseNamespaceMinor) return true
  return getAtPath(config.overrides, ['experimental', 'reuseNamespace']) !== true
}

/** Releases with the same name are variants of one virtual cluster, and do not conflict. */
function findNamespaceConflict(placement: Placement, hostPlacements: readonly Placement[]): Finding | null {
  const { name, namespace } = placement
  if (namespace === unknownNamespace) return null
  const conflictingPlacements = hostPlacements.filter(
    (other) => other.namespace === namespace && other.name !== name,
  )
  const certainConflict = conflictingPlacements.find(
    (other) => other.certainHostKey === placement.certainHostKey,
  )
  const otherPlacement = certainConflict ?? conflictingPlacements[0]
  if (!otherPlacement) return null
  const conflictText = `${name} and ${otherPlacement.name} are both installed in "${namespace}"`
  return {
    ...getRuleFields(fileRules.sharedNamespace),
    severity: certainConflict ? 'error' : 'warning',
    paths: [],
    configField: 'release.namespace',
    filePosition: placement.filePosition,
    message: certainConflict
      ? `${conflictText}, so the control plane of ${name} exits at startup. Give each its own namespace.`
      : `${conflictText}. If that is on one host cluster, the control plane of ${name} exits at startup: give each its own namespace.`,
  }
}

function findPortConflict(
  placement: Placement,
  hostPlacements: readonly Placement[],
  port: number,
  path: Path,
): Finding | null {
  const conflictingPlacements = hostPlacements.filter(
    (other) => other.pathsByNodePort.has(port) && !isSameRelease(other, placement),
  )
  const certainConflict = conflictingPlacements.find(
    (other) => other.certainHostKey === placement.certainHostKey,
  )
  const otherPlacement = certainConflict ?? conflictingPlacements[0]
  if (!otherPlacement) return null
  const rule = documentedRules.find(({ id }) => id === 'nodeport-collision')
  if (!rule) return null
  const hasSameName = placement.name === otherPlacement.name
  const labels = [placement, otherPlacement].map(({ name, namespace }) =>
    hasSameName ? `${namespace}/${name}` : name,
  )
  const conflictText = `${labels.join(' and ')} both use node port ${port}`
  return {
    ...getRuleFields(rule),
    severity: certainConflict ? 'error' : 'warning',
    paths: [path],
    message: certainConflict
      ? `${conflictText}, so Kubernetes will reject the second Service. Give each its own port.`
      : `${conflictText}. If that is on one host cluster, Kubernetes will reject the second Service: give each its own port.`,
  }
}

function isSameRelease(a: Placement, b: Placement): boolean {
  return a.name === b.name && a.namespace === b.namespace
}

/** The rules of the user's team apply to the new findings too, and may change their severity. */
function addFindings(release: LintedRelease, findings: readonly Finding[]): LintedRelease {
  if (findings.length === 0) return release
  const { verdict } = release
  const adjustedFindings = applyTeamPolicyToFindings(findings, release.fixInputs?.team ?? null)
  return {
    ...release,
    verdict: { ...verdict, findings: sortErrorsFirst([...adjustedFindings, ...verdict.findings]) },
  }
}
