/**
 * The header comment of a downloaded values file. It records what the values cannot: the chart version, the
 * release, the platform and the starting point (the ready-made configuration that the user began with). We
 * parse it again on import, so it is never translated or reworded:
 *
 *     # Highly available on Amazon EKS, vCluster 0.38.0
 *     # Name shop, namespace vcluster-shop, 3 zones.
 *
 * The second line also has the platform and the starting point, if the first does not name them.
 */
export interface FileHeader {
  readonly version: string
  readonly platform: string | null
  readonly zones: number | null
  readonly name: string
  readonly namespace: string
  /**
   * The ID of the starting point, if there is one, followed by the IDs of its options: `['ha', 'offline']`.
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
 * The start of the first line of each virtual cluster's file in a fleet. The version is in a comment, because
 * the chart rejects unknown keys.
 */
export const chartVersionCommentPrefix = '# Chart version: '

const defaultTitlePrefix = '# For vCluster '

// The two lines of the header are matched separately, because the user may write comments between them.

/**
 * Matches the first line. In `# Small, vCluster 0.38.0`, the title is everything before the version, the
 * minor is `0.38`, and the patch suffix is `.0`.
 */
const versionLinePattern =
  /^(?<title>#.{0,100}(?:,|For) vCluster )(?<minor>\d+\.\d+)(?<patchSuffix>\.[\w.+-]{1,60}) *(?=\r?$)/m
/**
 * Matches the second line, such as `# Name shop, namespace team, 3 zones.`, whose details are `, 3 zones`.
 */
const nameLinePattern =
  /^# ?Name (?<name>[a-z\d.-]{1,63}), namespace (?<namespace>[a-z\d-]{1,63})(?<details>(?:, [\w -]{1,40}){0,8})\. *\r?\n/m
/**
 * Matches the first line without a full header, as in a starting point. It has only the minor:
 * `# Small, vCluster 0.38`.
 */
const minorOnlyLinePattern = /^(?<title>#.{0,100}(?:,|For) vCluster )\d+\.\d+\r?\n/m
const zoneCountPattern = /\b(?<zoneCount>[1-9]\d?) zone/
const fullVersionPattern = /^\d+\.\d+\.[\w.+-]+$/
const trailingVersionPattern = /[\d.]+(?=\s*$)/

// Version 1.3 of the wizard wrote a legacy header: these three lines below the title, of which the last is
// optional.

/** Matches `# Chart 0.38.0, platform eks, zones 3.` */
const legacyChartPattern =
  /# ?Chart (?<version>\d[\w.+-]{2,60})(?:, platform (?<platform>[a-z\d-]{1,20}))?(?:, zones (?<zones>[1-9]\d?))?\./
/** Matches `# Release shop, namespace team.` */
const legacyReleasePattern = /# ?Release (?<name>[a-z\d.-]{1,63}), namespace (?<namespace>[a-z\d-]{1,63})\./
/** Matches `# Started from ha, offline.` */
const legacyStartPattern = /# ?Started from (?<ids>[a-z\d, -]{1,100})\./
const legacyHeaderPattern = new RegExp(
  `^${legacyChartPattern.source}\\s*${legacyReleasePattern.source}(?:\\s*${legacyStartPattern.source})? *\\r?\\n`,
  'm',
)

/** Reads the header in the current or the legacy format. Returns null if the text has none. */
export function readFileHeader(text: string): FileHeader | null {
  return readCurrentHeader(text) ?? readLegacyHeader(text)
}

function readCurrentHeader(text: string): FileHeader | null {
  const { name, namespace = '', details = '' } = nameLinePattern.exec(text)?.groups ?? {}
  if (!name) return null
  const { title = '', minor, patchSuffix = '' } = versionLinePattern.exec(text)?.groups ?? {}
  if (!minor) return null
  const findIdInEitherLine = (wordsById: WordsById): string | undefined =>
    listMentionedIds(wordsById, details)[0] ?? listMentionedIds(wordsById, title)[0]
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

/**
 * Removes the header, except for its first line, whose version is cut to the minor:
 * `# Small, vCluster 0.38.0` becomes `# Small, vCluster 0.38`.
 */
export function removeFileHeader(text: string): string {
  const withoutCurrentHeader = nameLinePattern.test(text)
    ? text.replace(nameLinePattern, '').replace(versionLinePattern, '$<title>$<minor>')
    : text
  return withoutCurrentHeader.replaceAll(new RegExp(legacyHeaderPattern, 'gm'), '')
}

/**
 * Replaces or adds the header. It is left out if a name is invalid, so that a line break in a name cannot
 * inject values.
 */
export function setFileHeader(text: string, header: FileHeader): string {
  const existingHeader = readFileHeader(text)
  if (existingHeader && isSameExceptVersion(existingHeader, header))
    return setHeaderVersion(text, header.version)

  const textWithoutHeader = removeFileHeader(text)
  const titleMatch = minorOnlyLinePattern.exec(textWithoutHeader)
  const title = titleMatch?.groups?.['title'] ?? defaultTitlePrefix
  const lineBreak = text.includes('\r\n') ? '\r\n' : '\n'
  const versionLine = title + header.version
  const nameLine = formatNameLine(header, title) + lineBreak
  const canBeReadBack =
    matchesCompletely(versionLinePattern, versionLine) && matchesCompletely(nameLinePattern, nameLine)
  if (!canBeReadBack) return textWithoutHeader
  const headerText = versionLine + lineBreak + nameLine
  return titleMatch
    ? textWithoutHeader.replace(titleMatch[0], () => headerText)
    : headerText + textWithoutHeader
}

/** Formats the second line of the header. It leaves out what the title in the first line says already. */
function formatNameLine(header: FileHeader, title: string): string {
  const { name, namespace, platform, zones } = header
  const [startingPointId = ''] = header.origin
  const platformText = wordsByPlatform[platform ?? '']
  const startingPointText = wordsByStartingPoint[startingPointId]
  const parts = [`# Name ${name}, namespace ${namespace}`]
  if (platformText && !title.includes(platformText)) parts.push(platformText)
  if (zones) parts.push(zones === 1 ? '1 zone' : `${zones} zones`)
  if (startingPointText && !title.includes(startingPointText)) parts.push(`from ${startingPointText}`)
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

/**
 * Sets the version in the header and title of one of our downloads. A text without a header stays as it is.
 */
export function setHeaderVersion(text: string, version: string): string {
  const header = readFileHeader(text)
  if (!header || !fullVersionPattern.test(version)) return text
  const isLegacyHeader = legacyHeaderPattern.test(text)
  if (!isLegacyHeader) return text.replace(versionLinePattern, `$<title>${version}`)
  // A legacy header has the full version in its `# Chart` line, and only the minor in the title line above.
  const minor = version.split('.', 2).join('.')
  return text
    .replace(legacyHeaderPattern, (headerText) => headerText.replace(header.version, version))
    .replace(minorOnlyLinePattern, (titleLine) => titleLine.replace(trailingVersionPattern, minor))
}
