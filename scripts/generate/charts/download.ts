const timeoutMs = 30_000

/** A chart package, and the digest that its source promises; null if it promises none. */
interface Download {
  readonly data: Uint8Array
  readonly digest: string | null
}

/** Downloads a file of limited size. @throws if it cannot be had */
export async function download(url: string, limit: number, headers: HeadersInit = {}): Promise<Uint8Array> {
  return bodyOf(await request(url, headers), limit)
}

/**
 * Downloads a chart from a web server, or from an OCI registry: `oci://HOST/PATH:VERSION`. @throws if it
 * cannot be had
 */
export async function downloadChart(url: string, version: string, limit: number): Promise<Download> {
  const oci = /^oci:\/\/([^/]+)\/([^:]+)(?::(.+))?$/.exec(url)
  if (!oci) return { data: await download(url, limit), digest: null }
  const [, host = '', name = '', tag = version] = oci
  // Like Helm and Docker: only a registry on this computer may do without TLS.
  const scheme = /^(localhost|127\.0\.0\.1)(:|$)/.test(host) ? 'http' : 'https'
  const registry = `${scheme}://${host}/v2/${name}`
  const accept = { accept: 'application/vnd.oci.image.manifest.v1+json' }
  // A tag cannot contain a plus sign.
  const address = `${registry}/manifests/${tag.replaceAll('+', '_')}`
  const token = await tokenFor(address, accept)
  const manifest = JSON.parse(
    new TextDecoder().decode(await download(address, limit, { ...accept, ...token })),
  ) as { readonly layers?: readonly { readonly mediaType: string; readonly digest: string }[] }
  const layer = manifest.layers?.find(({ mediaType }) =>
    mediaType.startsWith('application/vnd.cncf.helm.chart.content'),
  )
  if (!layer) throw new Error(`${url} is not a chart`)
  const data = await download(`${registry}/blobs/${layer.digest}`, limit, token)
  return { data, digest: layer.digest.replace(/^sha256:/, '') }
}

/** The header that an OCI registry asks anonymous visitors for. */
async function tokenFor(address: string, headers: HeadersInit): Promise<Record<string, string>> {
  const response = await send(address, headers, 'HEAD')
  const asked = response.headers.get('www-authenticate') ?? ''
  const part = (name: string): string => new RegExp(`${name}="([^"]*)"`).exec(asked)?.[1] ?? ''
  if (response.status !== 401 || !part('realm')) return {}
  const url = new URL(part('realm'))
  for (const name of ['service', 'scope']) url.searchParams.set(name, part(name))
  const { token, access_token: other } = (await (await request(url.href, {})).json()) as Record<
    string,
    string
  >
  return { authorization: `Bearer ${token ?? other}` }
}

/** Keeps no connection open: while Helm blocks this process, we would miss that the server has closed it. */
export function send(url: string, headers: HeadersInit = {}, method = 'GET'): Promise<Response> {
  const allHeaders = new Headers(headers)
  allHeaders.set('connection', 'close')
  return fetch(url, { method, headers: allHeaders, signal: AbortSignal.timeout(timeoutMs) })
}

async function request(url: string, headers: HeadersInit): Promise<Response> {
  const response = await send(url, headers)
  if (!response.ok) throw new Error(`${url}: ${response.status} ${response.statusText}`)
  return response
}

async function bodyOf({ url, body }: Response, limit: number): Promise<Uint8Array> {
  const chunks: Uint8Array[] = []
  let size = 0
  const parts: AsyncIterable<Uint8Array> | null = body
  if (!parts) throw new Error(`${url} is empty`)
  for await (const chunk of parts) {
    size += chunk.length
    if (size > limit) throw new Error(`${url} is larger than ${limit >> 20} MiB`)
    chunks.push(chunk)
  }
  return Buffer.concat(chunks)
}
