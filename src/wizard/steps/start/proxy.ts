import {
  apply,
  type Config,
  controlPlaneEnv,
  directEntries,
  type EnvVariable,
  envVariables,
  equals,
  formats,
  get,
  type Json,
  type JsonArray,
  listOf,
  noProxyEntries,
  type Parsed,
  type Path,
  proxyVariable,
  toEdit,
} from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import type { TextEntry } from '../../form/step.ts'
import { editsTo } from '../../form/switch.ts'
import type { SetUp } from '../../set-ups/set-up.ts'
import {
  hasLogin,
  isLoginVariable,
  loginSecretOf,
  withLogin,
  withLoginVariables,
  withoutLogin,
} from './proxy-login.ts'

/**
 * The HTTP proxy of the control plane, read from its environment variables. It is not an option of the starting point, because links treat
 * the text of a starting point as public, and a proxy URL may contain a password.
 */
interface ProxySettings {
  /** Empty without a proxy; null if it comes from a Secret or ConfigMap. */
  readonly url: string | null
  /** The entries of NO_PROXY besides those that the configuration needs; null if they come from a Secret or ConfigMap. */
  readonly own: string | null
}

type Named = Pick<EnvVariable, 'name'>

const isAddress = ({ name }: Named): boolean => /^(?:HTTPS?_PROXY|https?_proxy)$/.test(name)
const isExemption = ({ name }: Named): boolean => name === 'NO_PROXY' || name === 'no_proxy'

const neededBy = ({ overrides, release }: Config): readonly string[] => directEntries(overrides, release)

const without = (entries: readonly string[], others: readonly string[]): readonly string[] =>
  entries.filter((entry) => !others.includes(entry))

function proxyOf(config: Config): ProxySettings {
  const variables = envVariables(config.overrides)
  const { value: url = '' } =
    proxyVariable(variables, 'HTTPS_PROXY') ?? proxyVariable(variables, 'HTTP_PROXY') ?? {}
  const { value: all = '' } = proxyVariable(variables, 'NO_PROXY') ?? {}
  return { url, own: all === null ? null : without(noProxyEntries(all), neededBy(config)).join(',') }
}

const listAt = ({ overrides }: Config, path: Path): JsonArray => listOf(get(overrides, path))

const withList = (config: Config, path: Path, list: JsonArray): Config =>
  apply(config, { edits: [toEdit({ path, after: list.length > 0 ? list : undefined })] })

const appended = (config: Config, items: JsonArray): Config =>
  withList(config, controlPlaneEnv, [...listAt(config, controlPlaneEnv), ...items])

/** Replaces the value of each variable in place with `valueOf(old)`. An empty result removes the variable. */
const rewritten = (
  config: Config,
  variables: readonly EnvVariable[],
  valueOf: (old: string) => string,
): Config =>
  variables.reduceRight((next, { path, name, value: old }) => {
    const value = valueOf(old ?? '')
    if (value === old) return next
    const list = path.slice(0, -1)
    const items: readonly Json[] = value === '' ? [] : [{ name, value }]
    return withList(next, list, listAt(next, list).toSpliced(Number(path.at(-1)), 1, ...items))
  }, config)

/** Applies `change` to the entries of both NO_PROXY and no_proxy. A variable that comes from a Secret or ConfigMap is left alone. */
function withExemptions(config: Config, change: (entries: readonly string[]) => readonly string[]): Config {
  const variables = envVariables(config.overrides).filter(isExemption)
  const valueOf = (old: string): string => {
    const entries = noProxyEntries(old)
    const next = [...new Set(change(entries))]
    return equals(next, [...entries]) ? old : next.join(',')
  }
  if (variables.length > 0)
    return rewritten(
      config,
      variables.filter(({ value }) => value !== null),
      valueOf,
    )
  const value = valueOf('')
  return value === '' ? config : appended(config, [{ name: 'NO_PROXY', value }])
}

/**
 * Sets HTTP_PROXY and HTTPS_PROXY, and adds the required NO_PROXY entries. An empty `url` removes all of these, but not the user's entries.
 */
function withProxyUrl(config: Config, url: string): Config {
  const { url: former } = proxyOf(config)
  const needed = neededBy(config)
  const addresses = envVariables(config.overrides).filter(isAddress)
  if (url === '')
    return withExemptions(
      rewritten(config, addresses, () => ''),
      (entries) => without(entries, needed),
    )
  // A different proxy for plain HTTP stays.
  if (former !== '')
    return rewritten(
      config,
      addresses.filter(({ value }) => value === former),
      () => url,
    )
  const names = without(
    ['HTTP_PROXY', 'HTTPS_PROXY'],
    addresses.map(({ name }) => name.toUpperCase()),
  )
  const added = appended(
    rewritten(config, addresses, () => url),
    names.map((name) => ({ name, value: url })),
  )
  return withExemptions(added, (entries) => [...needed, ...entries])
}

/** Makes every proxy URL take its credentials from the Secret `secret`. An empty name removes the credentials. */
export function withLoginSecret(config: Config, secret: string): Config {
  const addresses = envVariables(config.overrides).filter((one) => isAddress(one) && one.value)
  const next = rewritten(config, addresses, secret === '' ? withoutLogin : withLogin)
  return withList(next, controlPlaneEnv, withLoginVariables(listAt(next, controlPlaneEnv), secret))
}

const secretOf = (config: Config): string => loginSecretOf(listAt(config, controlPlaneEnv))

/** Replaces the entries of NO_PROXY that the configuration does not need. */
function withOwnExemptions(config: Config, own: string): Config {
  const needed = proxyOf(config).url === '' ? [] : neededBy(config)
  return withExemptions(config, () => [...needed, ...noProxyEntries(own)])
}

/** Updates NO_PROXY after a change of the release name, the backing store or an address. Unaffected entries are left as they are. */
function followProxy(before: Config, after: Config): Config {
  if (proxyOf(before).url === '' || proxyOf(after).url === '') return after
  const [was, is] = [neededBy(before), neededBy(after)]
  if (equals([...was], [...is])) return after
  return withExemptions(after, (entries) =>
    was.every((entry, index) => entries[index] === entry)
      ? [...is, ...entries.slice(was.length)]
      : [...without(is, was), ...without(entries, without(was, is))],
  )
}

const urlForm = /^(?:(?:https?|socks5h?):\/\/(?:[^\s/?#]+@)?(?:\[[\da-f:]+\]|[\w.$()-]+)(?::\d{1,5})?\/?)?$/i

/** The scheme is required, so that a half-typed `htt` is not accepted as a host name. Empty text means no proxy. */
const parseProxyUrl = (text: string): Parsed<string> =>
  urlForm.test(text.trim())
    ? { ok: true, value: text.trim() }
    : {
        ok: false,
        reason: t`Enter a URL such as http://proxy.example.com:3128. Percent-encode special characters in a password.`,
      }

/** Accepts entries separated by spaces, commas or semicolons, and joins them with commas, the only separator that Go understands. */
function parseExemptions(text: string): Parsed<string> {
  const entries = text.split(/[\s,;]+/).filter((entry) => entry !== '')
  return entries.some((entry) => entry.includes('://'))
    ? { ok: false, reason: t`Enter hosts, domains or IP ranges, without http://.` }
    : { ok: true, value: [...new Set(entries)].join(',') }
}

const envPath = controlPlaneEnv.join('.')

export const proxyAddress: TextEntry = {
  path: () => envPath,
  example: 'http://proxy.example:3128',
  read: ({ config }) => {
    const { url } = proxyOf(config)
    return url && secretOf(config) !== '' ? withoutLogin(url) : url
  },
  parse: (text, { config }) =>
    secretOf(config) !== '' && hasLogin(text)
      ? { ok: false, reason: t`The login comes from the Secret. Enter the URL without one.` }
      : parseProxyUrl(text),
  write: (input, url) => {
    const whole = url !== '' && secretOf(input.config) !== '' ? withLogin(url) : url
    return editsTo(input, withProxyUrl(input.config, whole).overrides)
  },
}

/** The name of the Secret with the proxy credentials. The field stays visible while the URL is emptied and retyped. */
export const proxyLogin: TextEntry = {
  path: () => envPath,
  example: 'proxy-login',
  when: (config) => proxyOf(config).url !== '' || secretOf(config) !== '',
  read: ({ config }) => (proxyOf(config).url === null ? null : secretOf(config)),
  parse: (text) => (text.trim() === '' ? { ok: true, value: '' } : formats['dns-subdomain'](text.trim())),
  write: (input, secret) => editsTo(input, withLoginSecret(input.config, secret).overrides),
}

export const proxyExemptions: TextEntry = {
  path: () => envPath,
  example: '.corp.example',
  when: (config) => proxyOf(config).url !== '',
  read: ({ config }) => proxyOf(config).own,
  // Return what `read` will return, which omits the wizard's own entries. Otherwise, the field would drop such an entry while the user is
  // typing a longer one that starts with it.
  parse: (text, { config }) => {
    const parsed = parseExemptions(text)
    return parsed.ok
      ? { ok: true, value: proxyOf(withOwnExemptions(config, parsed.value)).own ?? '' }
      : parsed
  },
  write: (input, own) => editsTo(input, withOwnExemptions(input.config, own).overrides),
}

export const httpProxy: SetUp = {
  texts: [proxyAddress, proxyLogin, proxyExemptions],
  items: {
    [envPath]: ({ key: name }) => isAddress({ name }) || isExemption({ name }) || isLoginVariable(name),
  },
  needs: (before, after) => followProxy(before.config, after.config).overrides,
}
