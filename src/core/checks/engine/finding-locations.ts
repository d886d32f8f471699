import { PathSet } from '../../text/values/path-set.ts'
import type { Finding } from './rule.ts'

// Checks whether findings are about the same place. The "locations" of a finding are the settings and the
// form field that it is about.
//
// A long file may have thousands of findings, so they are looked up in an index and never compared in pairs.

/** The settings and form fields that some findings are about. */
export interface LocationIndex {
  readonly paths: PathSet
  readonly configFields: ReadonlySet<string>
}

export function indexLocations(findings: readonly Finding[]): LocationIndex {
  const configFields = findings.map(({ configField }) => configField).filter((field) => field !== undefined)
  return { paths: new PathSet(findings.flatMap(({ paths }) => paths)), configFields: new Set(configFields) }
}

/** If the index has `a.b`, this holds for a finding about `a.b` or `a.b.c`, but not for one about `a`. */
export function isWithinLocations(finding: Finding, locations: LocationIndex): boolean {
  return finding.paths.some((path) => locations.paths.hasPathOrAncestor(path))
}

/**
 * If the index has `a.b`, this holds for a finding about `a`, `a.b` or `a.b.c`. The same form field counts
 * too.
 */
export function overlapsLocations(finding: Finding, locations: LocationIndex): boolean {
  const hasSameFormField =
    finding.configField !== undefined && locations.configFields.has(finding.configField)
  return hasSameFormField || finding.paths.some((path) => locations.paths.hasPathAncestorOrDescendant(path))
}

interface HidingConditions {
  readonly hidesOthers: (finding: Finding) => boolean
  readonly canBeHidden: (finding: Finding) => boolean
}

/** Drops each finding that can be hidden, if it overlaps a finding that hides others. */
export function dropOverlappingFindings(
  findings: readonly Finding[],
  { hidesOthers, canBeHidden }: HidingConditions,
): readonly Finding[] {
  const hidingLocations = indexLocations(findings.filter(hidesOthers))
  const isRedundant = (finding: Finding): boolean =>
    canBeHidden(finding) && overlapsLocations(finding, hidingLocations)
  return findings.filter((finding) => !isRedundant(finding))
}
