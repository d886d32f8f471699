import { startsWithPrompt } from '../../text/paste/terminal.ts'
import { hostKindsArgument, virtualClusterKindsArgument } from './columns.ts'
import type { UnusedOutput, UnusedReason } from './host-facts.ts'
import { type HostKind, isLimitKind, isNamespacedKind, limitKinds, listIdsByKind } from './kinds.ts'
import type { ParsedHostObject } from './parsed-objects.ts'
import {
  findWizardRowKind,
  type GetCommand,
  isDefaultTableRow,
  isFailedRequest,
  parseKindsArgument,
  readForbiddenList,
  readGetCommands,
  startsDescription,
} from './read-line.ts'
import type { DamagedRow, Listing } from './read-listing.ts'

// Goes through a pasted text in order, and ties each output to the command above it and the errors below it.

/** Says that the text has all objects of some kinds. Only then does finding none mean that none exists. */
export interface CompletenessClaim {
  readonly kinds: readonly HostKind[]
  /** Null for the whole cluster. */
  readonly namespace: string | null
  readonly isOfVirtualClusters?: boolean
  /** The output turned out to be damaged, or ended with an error. */
  isVoid?: boolean
}

/** Every cluster has objects of these kinds. If the output lacks one of them, the user lacks permissions. */
const alwaysPresentKinds = ['Node', 'PriorityClass', 'Namespace'] as const

export class Evidence {
  readonly listings: Listing[] = []
  /** The objects that a command picked out. They prove nothing about others of their kind. */
  readonly lookedUpObjects = new Set<ParsedHostObject>()
  readonly claims: CompletenessClaim[] = []
  readonly forbiddenLists: DamagedRow[] = []
  readonly damagedRows: DamagedRow[] = []
  readonly unusedOutputsById = new Map<string, UnusedOutput>()
  /** Whether a table was recognised, even if it gives no facts. */
  hasKnownTable = false

  /** The commands whose output comes next. A kind has null if several of them ask for it. */
  readonly #commandsByKind = new Map<HostKind, GetCommand | null>()
  /** For each kind, whether all of these commands that ask for it are look-ups. */
  readonly #isLookUpByKind = new Map<HostKind, boolean>()
  #previousLineCommands: readonly GetCommand[] = []
  #commandClaims: CompletenessClaim[] = []
  #tableClaims: CompletenessClaim[] = []
  #isInDescription = false

  addLine(line: string): void {
    const commands = readGetCommands(line)
    if (commands.length > 0 || startsWithPrompt(line)) this.#startCommands(commands)
    else this.#addMessageOrRow(line)
    this.#previousLineCommands = commands
  }

  addDocument(listing: Listing): void {
    // `kubectl describe` underlines its headings with hyphens, which also start YAML.
    if (this.#isInDescription && listing.objects.length === 0) return
    this.#claimCommand(() => !listing.unusedReason)
    this.#addListing(listing)
  }

  addTable(listing: Listing): void {
    this.#claimCommand(({ hasSeveralKinds }) => hasSeveralKinds)
    this.#addListing(listing)
  }

  #startCommands(commands: readonly GetCommand[]): void {
    if (this.#previousLineCommands.length === 0 || commands.length === 0) {
      this.#commandsByKind.clear()
      this.#isLookUpByKind.clear()
    }
    for (const command of commands) {
      for (const kind of command.kinds) {
        this.#commandsByKind.set(kind, this.#commandsByKind.has(kind) ? null : command)
        this.#isLookUpByKind.set(kind, command.isLookUp && this.#isLookUpByKind.get(kind) !== false)
      }
    }
    this.#commandClaims = []
    this.#tableClaims = []
    this.#isInDescription = false
  }

  #addMessageOrRow(line: string): void {
    const forbiddenList = readForbiddenList(line)
    const rowKind = findWizardRowKind(line)
    if (forbiddenList) {
      const { kind, namespace } = forbiddenList
      // A wrapped error has lost its namespace, which is then that of the table or command above it.
      const assumedNamespace = this.#tableClaims[0]?.namespace ?? this.#findNamespace(kind)
      this.forbiddenLists.push({
        kind,
        namespace: namespace ?? (line.includes('cluster scope') ? null : assumedNamespace),
      })
    } else if (line.startsWith('No resources found')) {
      this.#claimCommand(() => true)
    } else if (isFailedRequest(line)) {
      this.#noteUnused('failed')
      this.#voidOpenClaims()
    } else if (startsDescription(line)) {
      this.#isInDescription = true
      this.#noteUnused('described')
    } else if (rowKind) {
      this.#addDamagedRow({ kind: rowKind, namespace: line.trim().split(/\s+/, 2)[1] ?? null }, 'no-heading')
    } else if (!this.#isInDescription && isDefaultTableRow(line)) {
      this.#noteUnused('no-heading')
    }
  }

  /** The command directly above an output shows which kinds that output would list. */
  #claimCommand(isProof: (command: GetCommand) => boolean): void {
    const [command, otherCommand] = this.#previousLineCommands
    if (!command || otherCommand || command.isFiltered || !isProof(command)) return
    const { namespace, hasAllNamespaces } = command
    const hasScope = hasAllNamespaces || namespace !== null
    const kinds = command.kinds.filter(
      (kind) => this.#commandsByKind.get(kind) && (hasScope || !isNamespacedKind(kind)),
    )
    this.#commandClaims = [{ kinds, namespace }]
    this.claims.push(...this.#commandClaims)
  }

  #addListing(listing: Listing): void {
    const { unusedReason, damagedRows = [], wizardTable } = listing
    this.#previousLineCommands = []
    this.#isInDescription = false
    this.#tableClaims = this.#listTableClaims(listing)
    this.claims.push(...this.#tableClaims)
    if (wizardTable === 'virtualClusters' || damagedRows.length > 0) this.hasKnownTable = true
    if (unusedReason) this.#noteUnused(unusedReason)
    if (unusedReason === 'damaged' || unusedReason === 'no-rows') this.#voidOpenClaims()
    for (const row of damagedRows) this.#addDamagedRow(row, 'damaged')

    const objects = listing.objects.map((object) => this.#placeInNamespace(object))
    for (const object of objects) {
      if (object.kind !== 'Release' && this.#isLookUp(listing, object.kind)) this.lookedUpObjects.add(object)
    }
    this.listings.push({ ...listing, objects })
    // A second table of the same kind is the output of a command that was not pasted.
    for (const { kind } of objects) if (kind !== 'Release') this.#commandsByKind.delete(kind)
  }

  #isLookUp({ wizardTable, isOfOneObject }: Listing, kind: HostKind): boolean {
    // Our own tables are listings, although one of them has a selector.
    if (wizardTable && wizardTable !== 'namespace') return false
    return isOfOneObject === true || this.#isLookUpByKind.get(kind) === true
  }

  #listTableClaims(listing: Listing): CompletenessClaim[] {
    const { wizardTable, objects, provenNamespace, isClusterWide } = listing
    const hasKind = (kind: HostKind): boolean => objects.some((object) => object.kind === kind)
    if (wizardTable === 'virtualClusters')
      return [
        {
          kinds: parseKindsArgument(virtualClusterKindsArgument),
          namespace: null,
          isOfVirtualClusters: true,
        },
      ]
    if (wizardTable === 'host' && alwaysPresentKinds.every(hasKind))
      return [
        { kinds: parseKindsArgument(hostKindsArgument), namespace: this.#findNamespace('ResourceQuota') },
      ]
    if (provenNamespace && !isClusterWide) return [{ kinds: limitKinds, namespace: provenNamespace }]
    return limitKinds
      .filter((kind) => isClusterWide && hasKind(kind) && !this.#commandsByKind.get(kind)?.isFiltered)
      .filter((kind) => !this.#isLookUp(listing, kind))
      .map((kind) => ({ kinds: [kind], namespace: this.#findNamespace(kind) }))
  }

  /** The namespace stays empty if it is not known. */
  #placeInNamespace(object: ParsedHostObject): ParsedHostObject {
    const { kind } = object
    if (object.namespace !== '' || kind === 'Release') return object
    const namespace = this.#findNamespace(kind)
    if (namespace !== null) return { ...object, namespace }
    if (!isLimitKind(kind)) return object
    this.hasKnownTable = true
    this.#noteUnused('no-namespace', kind)
    return object
  }

  #findNamespace(kind: HostKind): string | null {
    return isNamespacedKind(kind) ? (this.#commandsByKind.get(kind)?.namespace ?? null) : null
  }

  #addDamagedRow(row: DamagedRow, reason: UnusedReason): void {
    this.damagedRows.push({ ...row, namespace: row.namespace ?? this.#findNamespace(row.kind) })
    this.#noteUnused(reason, row.kind)
    // Rows of another command say nothing about the table above them.
    for (const claim of this.#listOpenClaims()) if (claim.kinds.includes(row.kind)) claim.isVoid = true
  }

  #voidOpenClaims(): void {
    for (const claim of this.#listOpenClaims()) claim.isVoid = true
  }

  #listOpenClaims(): readonly CompletenessClaim[] {
    return [...this.#commandClaims, ...this.#tableClaims]
  }

  #noteUnused(reason: UnusedReason, kind?: HostKind): void {
    const list = kind ? listIdsByKind[kind] : null
    this.unusedOutputsById.set(`${reason}/${list}`, { reason, list })
  }
}
