import { t } from '../../../i18n/index.ts'
import { buildHostFacts } from './build-host-facts.ts'
import { Evidence } from './collect-evidence.ts'
import { type ParsedHostObject, ParsedObjectStore } from './parsed-objects.ts'
import {
  type HostFacts,
  type HostListId,
  hostListIds,
  type LimitListId,
  objectListIds,
} from './host-facts.ts'
import { type HostKind, isLimitKind, type LimitKind, limitKinds, listIdsByKind } from './kinds.ts'
import { startsDescription } from './read-line.ts'
import { readDocumentListing, readTableListing } from './read-listing.ts'
import { readTable } from './read-table.ts'
import { splitOutputs, type OutputPart } from './split-outputs.ts'
import { findCutWidth } from './repair-wrapped-tables.ts'
import { getYamlErrorReason, readValues } from '../../text/values/yaml.ts'

// Parses the text that a user has pasted from a terminal into facts about the host cluster.
//
// The wizard suggests two kubectl commands, each of which prints a table with custom columns. The "host
// table" has nodes, classes, quotas and more. The "virtual cluster table" lists the virtual clusters. The
// user may also paste other output of kubectl or Helm.
//
// A kind is "complete" if the text is known to list all of its objects. Only then does finding no object mean
// that none exists.

export interface ParsedHostOutput {
  readonly facts: HostFacts
  /** Whether the text has any facts, or else a known table, whose lists may be forbidden or unusable. */
  readonly isRecognised: boolean
}

type HostReadResult =
  | ({ readonly ok: true } & ParsedHostOutput)
  | { readonly ok: false; readonly message: string }

/** Limits of the text, far above the output for 500 nodes. docs/limits.md lists them. */
const limits = { length: 16 * 1024 * 1024, lines: 500_000, objects: 20_000 } as const

const lineBreakPattern = /\r\n?|\n/

/**
 * Reads the host facts from tables, JSON and YAML. Several outputs can be in one text, with the commands
 * around them.
 */
export function parseKubectlOutput(text: string): HostReadResult {
  if (text.length > limits.length) {
    return {
      ok: false,
      message: t`The output has ${text.length} characters, and the limit is ${limits.length}.`,
    }
  }
  const hasTooManyLines = text.split(lineBreakPattern, limits.lines + 1).length > limits.lines
  if (hasTooManyLines) return { ok: false, message: t`The output has more than ${limits.lines} lines.` }

  const evidence = collectEvidence(splitOutputs(text))
  if (!evidence) return { ok: false, message: t`The output has more than ${limits.objects} objects.` }
  const facts = concludeFacts(evidence)
  const hasFacts = facts.lookedUp !== undefined || hostListIds.some((id) => facts[id])
  return { ok: true, facts, isRecognised: evidence.hasKnownTable || hasFacts }
}

/** Parses the tables, JSON, YAML and single lines of the text. Returns null if they have too many objects. */
function collectEvidence(parts: readonly OutputPart[]): Evidence | null {
  // A narrow window may have cut the lines of all tables after the same number of characters.
  const tableParts = parts.filter((part) => part.kind === 'table')
  const cutLineWidth = findCutWidth(tableParts.map(({ lines }) => lines))
  const evidence = new Evidence()
  const objectIds = new Set<string>()
  for (const part of parts) {
    if (part.kind === 'line') {
      evidence.addLine(part.text)
      continue
    }
    const isTable = part.kind === 'table'
    if (isTable && hasTooManyRows(part)) return null
    const listing = isTable
      ? readTableListing(readTable(part.lines, cutLineWidth))
      : readDocumentListing(part.kind, part.text)
    if (isTable) evidence.addTable(listing)
    else evidence.addDocument(listing)
    for (const { kind, namespace, name } of listing.objects) objectIds.add(`${kind}/${namespace}/${name}`)
    if (objectIds.size > limits.objects) return null
  }
  return evidence
}

function hasTooManyRows({ lines, linesPerRow }: Extract<OutputPart, { kind: 'table' }>): boolean {
  const maxRowCountWithHeader = limits.objects + 1
  return lines.length > maxRowCountWithHeader * linesPerRow
}

function concludeFacts(evidence: Evidence): HostFacts {
  const usableObjects = listUsableObjects(evidence)
  const objects = new ParsedObjectStore(usableObjects.filter((object) => !isUnplacedLimit(object)))
  const listedObjects = usableObjects.filter(
    (object) => !evidence.lookedUpObjects.has(object) && !isUnplacedLimit(object),
  )
  const completeKinds = findCompleteKinds(evidence)
  const readNamespaces: { [Id in LimitListId]?: readonly string[] } = {}
  for (const kind of limitKinds) {
    if (completeKinds.has(kind)) continue
    const namespaces = listCompleteNamespaces(evidence, listedObjects, kind)
    if (namespaces.length === 0 && !objects.has(kind)) continue
    completeKinds.add(kind)
    readNamespaces[listIdsByKind[kind]] = namespaces
  }
  const forbidden = [...new Set(evidence.forbiddenLists.map(({ kind }) => listIdsByKind[kind]))]
  const unused = [...evidence.unusedOutputsById.values()]
  const listedKinds = new Set([...completeKinds, ...listedObjects.map(({ kind }) => kind)])
  const unplacedLimits = buildHostFacts(
    new ParsedObjectStore(usableObjects.filter(isUnplacedLimit)),
    new Set(),
  )
  return {
    ...separateLookUps(buildHostFacts(objects, completeKinds), listedKinds, unplacedLimits),
    ...(Object.keys(readNamespaces).length > 0 && { readNamespaces }),
    ...(forbidden.length > 0 && { forbidden }),
    ...(unused.length > 0 && { unused }),
  }
}

const isUnplacedLimit = ({ kind, namespace }: ParsedHostObject): boolean =>
  isLimitKind(kind) && namespace === ''

/** Moves the objects of kinds that nothing has listed out of their lists. */
function separateLookUps(
  facts: HostFacts,
  listedKinds: ReadonlySet<string>,
  unplacedLimits: HostFacts,
): HostFacts {
  const isListed = (id: HostListId): boolean =>
    Object.entries(listIdsByKind).some(([kind, listId]) => listId === id && listedKinds.has(kind))
  const unlistedIds = objectListIds.filter((id) => facts[id] && !isListed(id))
  const lookedUp = objectListIds.flatMap((id) => {
    const items = unlistedIds.includes(id) ? facts[id] : unplacedLimits[id]
    return items ? [[id, items] as const] : []
  })
  const areClustersListed = ['VirtualCluster', 'Release', 'StatefulSet', 'Deployment'].some((kind) =>
    listedKinds.has(kind),
  )
  return {
    ...facts,
    ...Object.fromEntries(unlistedIds.map((id) => [id, null])),
    ...(lookedUp.length > 0 && { lookedUp: Object.fromEntries(lookedUp) }),
    ...(facts.virtualClusters && !areClustersListed && { hasOnlySomeVirtualClusters: true }),
  }
}

/**
 * With a damaged row, the other nodes or classes of a wizard table would pass for all that exist. A quota or
 * a virtual cluster counts by itself.
 */
function listUsableObjects({ listings, damagedRows }: Evidence): readonly ParsedHostObject[] {
  const damagedKinds = new Set<string>(damagedRows.map(({ kind }) => kind))
  return listings.flatMap(({ objects, wizardTable }) =>
    objects.filter(({ kind }) => wizardTable !== 'host' || isLimitKind(kind) || !damagedKinds.has(kind)),
  )
}

/** The made-up kind `VirtualCluster` stands for the rows of the virtual cluster table. */
function findCompleteKinds(evidence: Evidence): Set<HostKind | 'VirtualCluster'> {
  const { claims, forbiddenLists, damagedRows, listings } = evidence
  const failedKinds = new Set([...forbiddenLists, ...damagedRows].map(({ kind }) => kind))
  // With `> FILE`, the errors are lost, and only the headings show that the user may list nothing.
  const hasOnlyHeadings =
    listings.some(({ unusedReason }) => unusedReason === 'no-rows') &&
    listings.every(({ wizardTable, objects }) => wizardTable !== 'virtualClusters' || objects.length === 0)
  const completeKinds = new Set<HostKind | 'VirtualCluster'>()
  for (const { kinds, namespace, isOfVirtualClusters } of claims.filter(({ isVoid }) => !isVoid)) {
    const readKinds = kinds.filter((kind) => !failedKinds.has(kind))
    for (const kind of readKinds) if (namespace === null || !isLimitKind(kind)) completeKinds.add(kind)
    if (isOfVirtualClusters && readKinds.length === kinds.length && !hasOnlyHeadings)
      completeKinds.add('VirtualCluster')
  }
  return completeKinds
}

function listCompleteNamespaces(
  { claims, forbiddenLists, damagedRows }: Evidence,
  listedObjects: readonly ParsedHostObject[],
  kind: LimitKind,
): readonly string[] {
  const validClaims = claims.filter(({ kinds, isVoid }) => !isVoid && kinds.includes(kind))
  const namespaces = new Set(
    [...validClaims, ...listedObjects.filter((object) => object.kind === kind)].flatMap(
      ({ namespace }) => namespace ?? [],
    ),
  )
  for (const failure of [...forbiddenLists, ...damagedRows]) {
    if (failure.kind === kind && failure.namespace !== null) namespaces.delete(failure.namespace)
  }
  return [...namespaces].toSorted()
}

/** Matches the errors that kubectl or the shell prints instead of objects. */
const kubectlErrorPattern =
  /^error: |error from server|connection to the server|unable to connect|no route to host|i\/o timeout|must be logged in|unauthorized|forbidden|command not found|not recognized/i
const maxQuotedErrorLength = 200

/** Says why a text has no facts: an error of kubectl, or damaged YAML. Returns null if it shows no cause. */
export function explainMissingFacts(text: string): string | null {
  for (const part of splitOutputs(text)) {
    if (part.kind === 'line' && kubectlErrorPattern.test(part.text))
      return t`kubectl could not read the cluster: ${part.text.slice(0, maxQuotedErrorLength)}`
    // The lines of hyphens in a description are not YAML.
    if (part.kind === 'line' && startsDescription(part.text)) return null
    const result = part.kind === 'yaml' ? readValues(part.text) : null
    if (result && !result.ok)
      return t`The YAML cannot be read at its line ${result.line}: ${getYamlErrorReason(result)}`
  }
  return null
}
