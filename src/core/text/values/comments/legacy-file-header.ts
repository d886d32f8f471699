// Reads and changes the header comment that version 1.3 of the wizard wrote into a downloaded values file.
// This "legacy header" has three lines, of which the last is optional:
//
//     # Chart 0.38.0, platform eks, zones 3.
//     # Release shop, namespace team.
//     # Started from ha, offline.

interface LegacyHeader {
  readonly version: string
  readonly platform: string | null
  readonly zones: number | null
  readonly name: string
  readonly namespace: string
  /** The IDs after "Started from", such as `['ha', 'offline']`. */
  readonly origin: readonly string[]
}

const legacyChartPattern =
  /# ?Chart (?<version>\d[\w.+-]{2,60})(?:, platform (?<platform>[a-z\d-]{1,20}))?(?:, zones (?<zones>[1-9]\d?))?\./
const legacyReleasePattern = /# ?Release (?<name>[a-z\d.-]{1,63}), namespace (?<namespace>[a-z\d-]{1,63})\./
const legacyStartPattern = /# ?Started from (?<ids>[a-z\d, -]{1,100})\./
const legacyHeaderPattern = new RegExp(
  `^${legacyChartPattern.source}\\s*${legacyReleasePattern.source}(?:\\s*${legacyStartPattern.source})? *\\r?\\n`,
  'm',
)

/** Returns null if the text has no legacy header. */
export function readLegacyHeader(text: string): LegacyHeader | null {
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

export function hasLegacyHeader(text: string): boolean {
  return legacyHeaderPattern.test(text)
}

export function removeLegacyHeaders(text: string): string {
  return text.replaceAll(new RegExp(legacyHeaderPattern, 'gm'), '')
}

/** Changes the version in the `# Chart` line. */
export function replaceLegacyHeaderVersion(text: string, oldVersion: string, newVersion: string): string {
  return text.replace(legacyHeaderPattern, (headerText) => headerText.replace(oldVersion, newVersion))
}
