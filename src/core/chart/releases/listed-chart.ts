import { compareMinors, parsePatchNumber } from '../../text/formats/minor.ts'
import { asMap, isObject, type Json } from '../../text/json.ts'
import type { Catalog } from '../catalog/catalog.ts'

/**
 * Support dates, and the Kubernetes versions with which a chart minor version was tested. Source: the
 * vCluster documentation.
 */
export interface ChartMinorFacts {
  readonly released: string
  /** Until this date, bugs are fixed. */
  readonly endOfSupport: string
  /** Until this date, serious vulnerabilities are fixed. */
  readonly endOfLife: string
  /** Recommended for new virtual clusters only. */
  readonly isLimited?: boolean
  /**
   * Later dates apply to users of vCluster Platform. `platform` is the oldest Platform version that gets
   * them.
   */
  readonly longTerm?: { readonly platform: string; readonly endOfSupport: string; readonly endOfLife: string }
  /** The oldest and the newest Kubernetes version, for the host and the virtual cluster. */
  readonly kubernetes?: readonly string[]
}

/** A release of vCluster's own chart that is available as a package: an entry of `charts/index.json`. */
export interface ListedChart {
  readonly version: string
  /** The version and a hash of the content, such as `0.39.0@9f86d081884c7d65`. */
  readonly id: string
  readonly file: string
  readonly support?: ChartMinorFacts
  readonly kubernetesImages?: Catalog['kubernetesVersionSupport']
  /** The date on which we rendered it like Helm. Without it, only its ID opens the package. */
  readonly verified?: string
  /** The built-in rendering, defaults or schema of this release differ from the package. */
  readonly replacesBuiltIn?: boolean
  /** Starting points or answers fail with this release. It is offered, but the wizard never chooses it. */
  readonly heldBack?: true
}

/** Most comparisons read only the minor number, so a 1.x can only be opened like a fork. */
const versionPattern = /^0\.\d+\.\d+(?:-[\w.-]+)?$/
const fileNamePattern = /^[\w.+-]+\.tgz$/
const minorPattern = /^\d+\.\d+$/
const imagePattern = /^\w[\w./:@+-]*$/

/**
 * Reads the parsed JSON of a list, newest first. Invalid entries and invalid optional fields are left out.
 */
export function parseListedCharts(json: unknown): ListedChart[] {
  if (!Array.isArray(json)) return []
  return (json as Json[]).flatMap((entry) => parseEntry(entry) ?? []).toSorted(compareNewestFirst)
}

function compareNewestFirst({ version: a }: ListedChart, { version: b }: ListedChart): number {
  return (
    compareMinors(b, a) ||
    (parsePatchNumber(b) ?? 0) - (parsePatchNumber(a) ?? 0) ||
    Number(a.includes('-')) - Number(b.includes('-'))
  )
}

function parseEntry(entry: Json): ListedChart | null {
  const { version, id, file, support, kubernetesImages, verified, replacesBuiltIn, heldBack } = asMap(entry)
  if (!matches(version, versionPattern) || !matches(file, fileNamePattern)) return null
  if (!matches(id, /^[^@]+@\w+$/) || !id.startsWith(`${version}@`)) return null
  return {
    version,
    id,
    file,
    ...(isSupport(support) && { support }),
    ...(isImageTable(kubernetesImages) && { kubernetesImages }),
    ...(isDate(verified) && { verified }),
    ...(replacesBuiltIn === true && { replacesBuiltIn }),
    ...(heldBack === true && { heldBack }),
  }
}

function matches(value: unknown, pattern: RegExp): value is string {
  return typeof value === 'string' && pattern.test(value)
}

function isDate(value: unknown): value is string {
  return matches(value, /^\d{4}-\d\d-\d\d$/) && !Number.isNaN(Date.parse(value))
}

function isSupport(value: Json | undefined): value is Json & ChartMinorFacts {
  const { released, endOfSupport, endOfLife, isLimited = false, longTerm, kubernetes = [] } = asMap(value)
  return (
    [released, endOfSupport, endOfLife].every(isDate) &&
    typeof isLimited === 'boolean' &&
    (longTerm === undefined || isLongTermSupport(longTerm)) &&
    Array.isArray(kubernetes) &&
    kubernetes.every((minor) => matches(minor, minorPattern))
  )
}

function isLongTermSupport(value: Json): boolean {
  const { platform, endOfSupport, endOfLife } = asMap(value)
  return matches(platform, /^v?[\d.]+$/) && isDate(endOfSupport) && isDate(endOfLife)
}

function isImageTable(value: Json | undefined): value is Catalog['kubernetesVersionSupport'] {
  const components = Object.values(asMap(value))
  return (
    components.length > 0 &&
    components.every(
      (images) =>
        isObject(images) &&
        Object.entries(images).every(
          ([minor, image]) => minorPattern.test(minor) && matches(image, imagePattern),
        ),
    )
  )
}
