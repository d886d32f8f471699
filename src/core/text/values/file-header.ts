/**
 * What a values file is for, which its values cannot say. Downloads contain these comments, so they are never translated or reworded:
 *
 *     # Chart 0.38.0, platform eks, zones 3.
 *     # Release shop, namespace vcluster-shop.
 *     # Started from ha, offline.
 */
export interface FileHeader {
  readonly version: string
  readonly platform: string | null
  readonly zones: number | null
  readonly name: string
  readonly namespace: string
  /** The IDs of the starting point and its options. */
  readonly origin: readonly string[]
}

const chartLine = /# ?Chart (\d[\w.+-]{2,60})(?:, platform ([a-z\d-]{1,20}))?(?:, zones ([1-9]\d?))?\./
const releaseLine = /# ?Release ([a-z\d.-]{1,63}), namespace ([a-z\d-]{1,63})\./
const originLine = /# ?Started from ([a-z\d, -]{1,100})\./
const headerLines = new RegExp(
  `^${chartLine.source}\\s*${releaseLine.source}(?:\\s*${originLine.source})? *\\r?\\n`,
  'm',
)

/** The line of a starting point, which stays the first: `# Small, vCluster 0.38`. */
const titleLine = /^(#.*(?:,|For) vCluster )\d+\.\d+(\r?\n)/

export function readFileHeader(text: string): FileHeader | null {
  const [, version, platform = null, zones, name = '', namespace = '', origin] = headerLines.exec(text) ?? []
  return version
    ? {
        version,
        platform,
        zones: zones ? Number(zones) : null,
        name,
        namespace,
        origin: origin?.split(', ') ?? [],
      }
    : null
}

export const withoutFileHeader = (text: string): string => text.replaceAll(new RegExp(headerLines, 'gm'), '')

/** Replaces or adds the header. There is none while a name is not valid, so a line break in one cannot add values. */
export function withFileHeader(text: string, header: FileHeader): string {
  const { version, platform, zones, name, namespace, origin } = header
  const eol = text.includes('\r\n') ? '\r\n' : '\n'
  const chart = [`Chart ${version}`, platform && `platform ${platform}`, zones && `zones ${zones}`]
  const lines = [
    chart.filter(Boolean).join(', '),
    `Release ${name}, namespace ${namespace}`,
    ...(origin.length > 0 ? [`Started from ${origin.join(', ')}`] : []),
  ]
    .map((line) => `# ${line}.${eol}`)
    .join('')
  if (withoutFileHeader(lines) !== '') return withoutFileHeader(text)
  const [title = '', words, end] = titleLine.exec(text) ?? []
  const newTitle = title && `${words}${version.split('.', 2).join('.')}${end}`
  const rest = text.slice(title.length)
  return newTitle + (headerLines.test(rest) ? rest.replace(headerLines, lines) : lines + rest)
}

/** Begins the file of one of several virtual clusters. The version is in a comment, because the chart rejects unknown keys. */
export const versionComment = '# Chart version: '

/** A download with another version in its header and title. Any other text stays as it is. */
export function withHeaderVersion(text: string, version: string): string {
  const header = readFileHeader(text)
  return header ? withFileHeader(text, { ...header, version }) : text
}
