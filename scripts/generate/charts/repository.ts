import { fromYaml } from '../../../src/core/text/go/read-yaml.ts'
import { compareVersions, parseVersion } from '../../../src/core/text/go/semver.ts'
import { isObject, type Json } from '../../../src/core/text/json.ts'
import { computeDigest, maxChartBytes } from './chart-list.ts'
import { download, downloadChart } from './download.ts'

export interface Release {
  readonly version: string
  /** Empty if the repository lists none. */
  readonly digest: string
  /** As in the repository: it may be relative, or no address at all. */
  readonly url: string
}

const list = (value: Json | undefined): readonly Json[] =>
  Array.isArray(value) ? (value as readonly Json[]) : []
const text = (value: Json | undefined): string => (typeof value === 'string' ? value : '')

/**
 * The releases of the vCluster chart in a repository's `index.yaml`, without release candidates, newest
 * first.
 */
function releasesIn(index: Json): Release[] {
  const entries = isObject(index) && isObject(index['entries']) ? list(index['entries']['vcluster']) : []
  return entries
    .filter(isObject)
    .map((entry) => ({
      version: text(entry['version']).replace(/^v/, ''),
      digest: text(entry['digest']).replace(/^sha256:/, ''),
      url: text(list(entry['urls'])[0]),
    }))
    .filter(({ version }) => /^\d+\.\d+\.\d+$/.test(version))
    .toSorted((a, b) => compareVersions(parseVersion(b.version), parseVersion(a.version)))
}

/** @throws if the repository cannot be reached or read */
export async function listReleases(repo: string): Promise<readonly Release[]> {
  const index = await download(`${repo.replace(/\/$/, '')}/index.yaml`, 50 * 1024 ** 2)
  const releases = releasesIn(fromYaml(new TextDecoder().decode(index)))
  if (releases.length === 0) throw new Error(`${repo} has no chart vcluster`)
  // Like Helm, use the first entry of a version.
  return releases.filter(({ version }, i) => version !== releases[i - 1]?.version)
}

/** @throws if the package cannot be had, or has another digest than the repository lists */
export async function downloadRelease(repo: string, { version, digest, url }: Release): Promise<Uint8Array> {
  const address = new URL(url, `${repo.replace(/\/$/, '')}/`).href
  const { data, digest: promised } = await downloadChart(address, version, maxChartBytes)
  const found = computeDigest(data)
  const wrong = [digest, promised].find((item) => item && item !== found)
  if (wrong) throw new Error(`the digest is ${found}, but the repository lists ${wrong}`)
  return data
}
