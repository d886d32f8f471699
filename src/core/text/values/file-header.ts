// Reads and writes the header comment of a downloaded values file. The header records what the values cannot:
// the chart version, the release, the platform and the starting point. We parse the header again on import,
// so it is never translated or reworded.
//
// The header consists of a "version line" and a "name line":
//
//     # Highly available on Amazon EKS, vCluster 0.38.0
//     # Name shop, namespace vcluster-shop, 3 zones.
//
// The text before the version is the "version prefix". If that prefix does not name the platform or the
// starting point, the name line does.
//
// The file of a starting point has no header, but a "minor-only line" such as `# Small, vCluster 0.38`.
// Adding a header turns that line into the version line, and removing the header turns it back.
//
// Files from version 1.3 of the wizard have a "legacy header", which is described at the end of this file.

export interface FileHeader {
  readonly version: string
  readonly platform: string | null
  readonly zones: number | null
  readonly name: string
  readonly namespace: string
  /**
   * The IDs of the starting point and of the chosen options: `['ha', 'offline']`. Without a starting point,
   * there are only options: `['offline']`.
   */
  readonly origin: readonly string[]
}

type WordsById = Readonly<Record<string, string>>

const wordsByPlatform: WordsById = {
  eks: 'on Amazon EKS',
  gke: 'on Google GKE',
  aks: 'on Azure AKS',
  openshift: 'on OpenShift',
  'bare-metal': 'on premises',
  k3s: 'on k3s',
  rke2: 'on RKE2',
  talos: 'on Talos',
  kind: 'on kind',
  other: 'on another platform',
}

const wordsByStartingPoint: WordsById = {
  ha: 'Highly available',
  'try-out': 'Small',
  'throw-away': 'Throw-away',
  'ha-embedded': 'HA with fewer pods',
  large: 'Large',
  'own-nodes': 'Private nodes',
  'own-database': 'External database',
  'own-etcd': 'External etcd',
  'own-volume': 'Existing volume',
  standalone: 'One control plane',
  'standalone-ha': 'Three control planes',
  docker: 'One node',
  'docker-workers': 'Three nodes',
}

const wordsByOption: WordsById = {
  offline: 'no internet',
  rootless: 'non-root',
  untrusted: 'hardened',
}

/**
 * Not a part of the header: in a fleet, the file of each member starts with this text and its chart version.
 * The version is in a comment, because the chart rejects unknown keys.
 */
export const chartVersionCommentPrefix = '# Chart version: '

/**
 * Matches the version line, such as `# Small, vCluster 0.38.0` or `# For vCluster 0.38.0`. In the first
 * example, the version prefix is `# Small, vCluster `, the minor is `0.38`, and the patch suffix is `.0`.
 */
const versionLinePattern =
  /^(?<versionPrefix>#.{0,100}(?:,|For) vCluster )(?<minor>\d+\.\d+)(?<patchSuffix>\.[\w.+-]{1,60}) *(?=\r?$)/m
/**
 * Matches the name line with its line break. In `# Name shop, namespace team, 3 zones.`, the details are
 * `, 3 zones`. It is matched separately, because the user may write comments between the two lines.
 */
const nameLinePattern =
  /^# ?Name (?<name>[a-z\d.-]{1,63}), namespace (?<namespace>[a-z\d-]{1,63})(?<details>(?:, [\w -]{1,40}){0,8})\. *\r?\n/m
/** Matches a minor-only line with its line break, such as `# Small, vCluster 0.38`. */
const minorOnlyLinePattern = /^(?<versionPrefix>#.{0,100}(?:,|For) vCluster )\d+\.\d+\r?\n/m
/** Matches `3 zones` in the details of the name line. */
const zoneCountPattern = /\b(?<zoneCount>[1-9]\d?) zone/

/** Reads the header in the current or the legacy format. Returns null if the text has none. */
export function readFileHeader(text: string): FileHeader | null {
  return readCurrentHeader(text) ?? readLegacyHeader(text)
}

function readCurrentHeader(text: string): FileHeader | null {
  const { name, namespace = '', details = '' } = nameLinePattern.exec(text)?.groups ?? {}
  if (!name) return null
  const { versionPrefix = '', minor, patchSuffix = '' } = versionLinePattern.exec(text)?.groups ?? {}
  if (!minor) return null
  const findIdInEitherLine = (wordsById: WordsById): string | undefined =>
    listMentionedIds(wordsById, details)[0] ?? listMentionedIds(wordsById, versionPrefix)[0]
  const startingPointId = findIdInEitherLine(wordsByStartingPoint)
  const optionIds = listMentionedIds(wordsByOption, details)
  const zoneCount = zoneCountPattern.exec(details)?.groups?.['zoneCount']
  return {
    version: minor + patchSuffix,
    platform: findIdInEitherLine(wordsByPlatform) ?? null,
    zones: zoneCount ? Number(zoneCount) : null,
    name,
    namespace,
    origin: startingPointId ? [startingPointId, ...optionIds] : optionIds,
  }
}

function listMentionedIds(wordsById: WordsById, text: string): readonly string[] {
  return Object.entries(wordsById)
    .filter(([, words]) => text.includes(words))
    .map(([id]) => id)
}

/**
 * Removes the header, in the current or the legacy format. The version line `# Small, vCluster 0.38.0` stays
 * as the minor-only line `# Small, vCluster 0.38`.
 */
export function removeFileHeader(text: string): string {
  const withoutCurrentHeader = nameLinePattern.test(text)
    ? text.replace(nameLinePattern, '').replace(versionLinePattern, '$<versionPrefix>$<minor>')
    : text
  return withoutCurrentHeader.replaceAll(new RegExp(legacyHeaderPattern, 'gm'), '')
}

/** The version prefix for a file that has no minor-only line. */
const defaultVersionPrefix = '# For vCluster '

/** Replaces or adds the header. If the new header would not be valid, the result has no header at all. */
export function setFileHeader(text: string, header: FileHeader): string {
  const existingHeader = readFileHeader(text)
  if (existingHeader && isSameExceptVersion(existingHeader, header))
    return setHeaderVersion(text, header.version)

  const textWithoutHeader = removeFileHeader(text)
  const minorOnlyMatch = minorOnlyLinePattern.exec(textWithoutHeader)
  const versionPrefix = minorOnlyMatch?.groups?.['versionPrefix'] ?? defaultVersionPrefix
  const lineBreak = text.includes('\r\n') ? '\r\n' : '\n'
  const versionLine = versionPrefix + header.version
  const nameLine = formatNameLine(header, versionPrefix) + lineBreak
  // This also keeps a name with a line break from injecting values into the file.
  const canBeReadBack =
    matchesCompletely(versionLinePattern, versionLine) && matchesCompletely(nameLinePattern, nameLine)
  if (!canBeReadBack) return textWithoutHeader

  const headerText = versionLine + lineBreak + nameLine
  if (!minorOnlyMatch) return headerText + textWithoutHeader
  const [minorOnlyLine] = minorOnlyMatch
  return textWithoutHeader.replace(minorOnlyLine, () => headerText)
}

/** Formats the name line. It leaves out what the prefix of the version line says already. */
function formatNameLine(header: FileHeader, versionPrefix: string): string {
  const { name, namespace, platform, zones } = header
  const platformText = wordsByPlatform[platform ?? '']
  const [firstOriginId = ''] = header.origin
  // This is undefined if `origin` has only options.
  const startingPointText = wordsByStartingPoint[firstOriginId]
  const parts = [`# Name ${name}, namespace ${namespace}`]
  if (platformText && !versionPrefix.includes(platformText)) parts.push(platformText)
  if (zones) parts.push(zones === 1 ? '1 zone' : `${zones} zones`)
  if (startingPointText && !versionPrefix.includes(startingPointText)) parts.push(`from ${startingPointText}`)
  for (const id of header.origin) {
    const optionText = wordsByOption[id]
    if (optionText) parts.push(optionText)
  }
  return `${parts.join(', ')}.`
}

function matchesCompletely(pattern: RegExp, line: string): boolean {
  return pattern.exec(line)?.[0] === line
}

function isSameExceptVersion(left: FileHeader, right: FileHeader): boolean {
  // Zero zones are not written, so they equal null.
  const serialize = (header: FileHeader): string =>
    JSON.stringify([header.platform, header.zones || null, header.name, header.namespace, header.origin])
  return serialize(left) === serialize(right)
}

/** Matches a version with its patch number, such as `0.38.0`. */
const fullVersionPattern = /^\d+\.\d+\.[\w.+-]+$/

/** Sets the chart version in the header. A text without a header stays as it is. */
export function setHeaderVersion(text: string, version: string): string {
  const header = readFileHeader(text)
  if (!header || !fullVersionPattern.test(version)) return text
  if (legacyHeaderPattern.test(text)) return setLegacyHeaderVersion(text, header.version, version)
  return text.replace(versionLinePattern, `$<versionPrefix>${version}`)
}

// The legacy header has three lines, of which the last is optional. It stands below a minor-only line:
//
//     # Highly available, vCluster 0.38
//     # Chart 0.38.0, platform eks, zones 3.
//     # Release shop, namespace team.
//     # Started from ha, offline.

const legacyChartPattern =
  /# ?Chart (?<version>\d[\w.+-]{2,60})(?:, platform (?<platform>[a-z\d-]{1,20}))?(?:, zones (?<zones>[1-9]\d?))?\./
const legacyReleasePattern = /# ?Release (?<name>[a-z\d.-]{1,63}), namespace (?<namespace>[a-z\d-]{1,63})\./
const legacyStartPattern = /# ?Started from (?<ids>[a-z\d, -]{1,100})\./
const legacyHeaderPattern = new RegExp(
  `^${legacyChartPattern.source}\\s*${legacyReleasePattern.source}(?:\\s*${legacyStartPattern.source})? *\\r?\\n`,
  'm',
)

function readLegacyHeader(text: string): FileHeader | null {
  const {
    version,
    platform,
    zones,
    name = '',
    namespace = '',
    ids,
  } = legacyHeaderPattern.exec(text)?.groups ?? {}
  if (!version) return null
  return {
    version,
    platform: platform ?? null,
    zones: zones ? Number(zones) : null,
    name,
    namespace,
    origin: ids?.split(', ') ?? [],
  }
}

const trailingVersionPattern = /[\d.]+(?=\s*$)/

/** Changes the version in the `# Chart` line, and the minor in the minor-only line above it. */
function setLegacyHeaderVersion(text: string, oldVersion: string, newVersion: string): string {
  const newMinor = newVersion.split('.', 2).join('.')
  return text
    .replace(legacyHeaderPattern, (headerText) => headerText.replace(oldVersion, newVersion))
    .replace(minorOnlyLinePattern, (line) => line.replace(trailingVersionPattern, newMinor))
}
