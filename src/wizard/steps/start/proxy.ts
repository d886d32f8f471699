import {
  apply,
  controlPlaneEnvPath,
  listNoProxyEntries,
  type EnvVariable,
  listControlPlaneVariables,
  isSameJson,
  formatValidators,
  getAtPath,
  type Json,
  type JsonArray,
  asList,
  splitNoProxyEntries,
  type Parsed,
  type Path,
  findProxyVariable,
  toSetOrUnsetEdit,
} from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import type { MultiSettingTextInput } from '../../form/step.ts'
import { diffOverridesToEdits } from '../../form/switch.ts'
import type { SetUp } from '../../set-ups/set-up.ts'
import {
  hasLogin,
  isLoginVariable,
  readLoginSecretName,
  withLogin,
  withLoginVariables,
  withoutLogin,
} from './proxy-login.ts'
import type { Config } from '../../../core/config.ts'

// The three inputs for an HTTP proxy: its URL, the Secret with its login, and the exemptions (hosts in
// NO_PROXY). They edit environment variables of the control plane. The wizard adds the exemptions that the
// config requires, such as etcd, and keeps them up to date.

/**
 * The HTTP proxy of the control plane, read from its environment variables. It is not an option of the
 * starting point, because links treat the text of a starting point as public, and a proxy URL may contain a
 * password.
 */
interface ProxySettings {
  /** Empty without a proxy; null if it comes from a Secret or ConfigMap. */
  readonly url: string | null
  /**
   * The entries of NO_PROXY besides those that the configuration needs; null if they come from a Secret or
   * ConfigMap.
   */
  readonly userExemptions: string | null
}

type NamedVariable = Pick<EnvVariable, 'name'>

const isProxyUrlVariable = ({ name }: NamedVariable): boolean => /^(?:HTTPS?_PROXY|https?_proxy)$/.test(name)
const isNoProxyVariable = ({ name }: NamedVariable): boolean => name === 'NO_PROXY' || name === 'no_proxy'

const listRequiredExemptions = ({ overrides, release }: Config): readonly string[] =>
  listNoProxyEntries(overrides, release)

const without = (entries: readonly string[], excludedEntries: readonly string[]): readonly string[] =>
  entries.filter((entry) => !excludedEntries.includes(entry))

function readProxySettings(config: Config): ProxySettings {
  const variables = listControlPlaneVariables(config.overrides)
  const { value: url = '' } =
    findProxyVariable(variables, 'HTTPS_PROXY') ?? findProxyVariable(variables, 'HTTP_PROXY') ?? {}
  const { value: noProxy = '' } = findProxyVariable(variables, 'NO_PROXY') ?? {}
  return {
    url,
    userExemptions:
      noProxy === null
        ? null
        : without(splitNoProxyEntries(noProxy), listRequiredExemptions(config)).join(','),
  }
}

const readList = ({ overrides }: Config, path: Path): JsonArray => asList(getAtPath(overrides, path))

const withList = (config: Config, path: Path, list: JsonArray): Config =>
  apply(config, { edits: [toSetOrUnsetEdit({ path, after: list.length > 0 ? list : undefined })] })

const appendVariables = (config: Config, items: JsonArray): Config =>
  withList(config, controlPlaneEnvPath, [...readList(config, controlPlaneEnvPath), ...items])

/**
 * Replaces the value of each variable in place with `computeValue(oldValue)`. An empty result removes the
 * variable.
 */
const rewriteVariables = (
  config: Config,
  variables: readonly EnvVariable[],
  computeValue: (oldValue: string) => string,
): Config =>
  // The last variable comes first, so that a removal does not shift the others. A `path` ends in the
  // variable's index.
  variables.reduceRight((newConfig, { path, name, value: oldValue }) => {
    const value = computeValue(oldValue ?? '')
    if (value === oldValue) return newConfig
    const listPath = path.slice(0, -1)
    const items: readonly Json[] = value === '' ? [] : [{ name, value }]
    return withList(
      newConfig,
      listPath,
      readList(newConfig, listPath).toSpliced(Number(path.at(-1)), 1, ...items),
    )
  }, config)

/**
 * Applies `change` to the entries of both NO_PROXY and no_proxy. A variable that comes from a Secret or
 * ConfigMap is left alone.
 */
function withExemptions(config: Config, change: (entries: readonly string[]) => readonly string[]): Config {
  const variables = listControlPlaneVariables(config.overrides).filter(isNoProxyVariable)
  const computeValue = (oldValue: string): string => {
    const entries = splitNoProxyEntries(oldValue)
    const newEntries = [...new Set(change(entries))]
    return isSameJson(newEntries, [...entries]) ? oldValue : newEntries.join(',')
  }
  if (variables.length > 0)
    return rewriteVariables(
      config,
      variables.filter(({ value }) => value !== null),
      computeValue,
    )
  const value = computeValue('')
  return value === '' ? config : appendVariables(config, [{ name: 'NO_PROXY', value }])
}

/**
 * Sets HTTP_PROXY and HTTPS_PROXY, and adds the required NO_PROXY entries. An empty `url` removes all of
 * these, but not the user's entries.
 */
function withProxyUrl(config: Config, url: string): Config {
  const { url: oldUrl } = readProxySettings(config)
  const requiredEntries = listRequiredExemptions(config)
  const urlVariables = listControlPlaneVariables(config.overrides).filter(isProxyUrlVariable)
  if (url === '')
    return withExemptions(
      rewriteVariables(config, urlVariables, () => ''),
      (entries) => without(entries, requiredEntries),
    )
  // There already is a proxy, so only its URL changes.
  // A different proxy for plain HTTP stays.
  if (oldUrl !== '')
    return rewriteVariables(
      config,
      urlVariables.filter(({ value }) => value === oldUrl),
      () => url,
    )
  // This is the first proxy, so add the missing variables and the exemptions.
  const missingNames = without(
    ['HTTP_PROXY', 'HTTPS_PROXY'],
    urlVariables.map(({ name }) => name.toUpperCase()),
  )
  const configWithUrl = appendVariables(
    rewriteVariables(config, urlVariables, () => url),
    missingNames.map((name) => ({ name, value: url })),
  )
  return withExemptions(configWithUrl, (entries) => [...requiredEntries, ...entries])
}

/**
 * Makes every proxy URL take its credentials from the Secret `secret`. An empty name removes the credentials.
 */
export function withLoginSecret(config: Config, secret: string): Config {
  const urlVariables = listControlPlaneVariables(config.overrides).filter(
    (variable) => isProxyUrlVariable(variable) && variable.value,
  )
  const configWithUrls = rewriteVariables(config, urlVariables, secret === '' ? withoutLogin : withLogin)
  return withList(
    configWithUrls,
    controlPlaneEnvPath,
    withLoginVariables(readList(configWithUrls, controlPlaneEnvPath), secret),
  )
}

const readSecretName = (config: Config): string => readLoginSecretName(readList(config, controlPlaneEnvPath))

/** Replaces the entries of NO_PROXY that the configuration does not need. */
function withOwnExemptions(config: Config, userEntries: string): Config {
  const requiredEntries = readProxySettings(config).url === '' ? [] : listRequiredExemptions(config)
  return withExemptions(config, () => [...requiredEntries, ...splitNoProxyEntries(userEntries)])
}

/**
 * Updates NO_PROXY after a change of the release name, the backing store or an address. Unaffected entries
 * are left as they are.
 */
function updateExemptions(before: Config, after: Config): Config {
  if (readProxySettings(before).url === '' || readProxySettings(after).url === '') return after
  const oldRequired = listRequiredExemptions(before)
  const newRequired = listRequiredExemptions(after)
  if (isSameJson([...oldRequired], [...newRequired])) return after
  return withExemptions(after, (entries) => {
    const startsWithOldEntries = oldRequired.every((entry, index) => entries[index] === entry)
    if (startsWithOldEntries) return [...newRequired, ...entries.slice(oldRequired.length)]
    // The user has rearranged or removed entries, so apply only the difference.
    const addedEntries = without(newRequired, oldRequired)
    const obsoleteEntries = without(oldRequired, newRequired)
    return [...addedEntries, ...without(entries, obsoleteEntries)]
  })
}

/** Matches `scheme://user:password@host:port`, with optional login and port, or an empty text. */
const proxyUrlPattern =
  /^(?:(?:https?|socks5h?):\/\/(?:[^\s/?#]+@)?(?:\[[\da-f:]+\]|[\w.$()-]+)(?::\d{1,5})?\/?)?$/i

/**
 * The scheme is required, so that a half-typed `htt` is not accepted as a host name. Empty text means no
 * proxy.
 */
const parseProxyUrl = (text: string): Parsed<string> =>
  proxyUrlPattern.test(text.trim())
    ? { ok: true, value: text.trim() }
    : {
        ok: false,
        reason: t`Enter a URL such as http://proxy.example.com:3128. Percent-encode special characters in a password.`,
      }

/**
 * Accepts entries separated by spaces, commas or semicolons, and joins them with commas, the only separator
 * that Go understands.
 */
function parseExemptions(text: string): Parsed<string> {
  const entries = text.split(/[\s,;]+/).filter((entry) => entry !== '')
  return entries.some((entry) => entry.includes('://'))
    ? { ok: false, reason: t`Enter hosts, domains or IP ranges, without http://.` }
    : { ok: true, value: [...new Set(entries)].join(',') }
}

const envPath = controlPlaneEnvPath.join('.')

export const proxyUrlInput: MultiSettingTextInput = {
  path: () => envPath,
  example: 'http://proxy.example:3128',
  read: ({ config }) => {
    const { url } = readProxySettings(config)
    return url && readSecretName(config) !== '' ? withoutLogin(url) : url
  },
  parse: (text, { config }) =>
    readSecretName(config) !== '' && hasLogin(text)
      ? { ok: false, reason: t`The login comes from the Secret. Enter the URL without one.` }
      : parseProxyUrl(text),
  write: (input, url) => {
    const fullUrl = url !== '' && readSecretName(input.config) !== '' ? withLogin(url) : url
    return diffOverridesToEdits(input, withProxyUrl(input.config, fullUrl).overrides)
  },
}

/**
 * The name of the Secret with the proxy credentials. The field stays visible while the URL is emptied and
 * retyped.
 */
export const proxyLoginInput: MultiSettingTextInput = {
  path: () => envPath,
  example: 'proxy-login',
  when: (config) => readProxySettings(config).url !== '' || readSecretName(config) !== '',
  read: ({ config }) => (readProxySettings(config).url === null ? null : readSecretName(config)),
  parse: (text) =>
    text.trim() === '' ? { ok: true, value: '' } : formatValidators['dns-subdomain'](text.trim()),
  write: (input, secret) => diffOverridesToEdits(input, withLoginSecret(input.config, secret).overrides),
}

export const proxyExemptionsInput: MultiSettingTextInput = {
  path: () => envPath,
  example: '.corp.example',
  when: (config) => readProxySettings(config).url !== '',
  read: ({ config }) => readProxySettings(config).userExemptions,
  // Return what `read` will return, which omits the wizard's own entries. Otherwise, the field would drop
  // such an entry while the user is typing a longer one that starts with it.
  parse: (text, { config }) => {
    const parsed = parseExemptions(text)
    return parsed.ok
      ? { ok: true, value: readProxySettings(withOwnExemptions(config, parsed.value)).userExemptions ?? '' }
      : parsed
  },
  write: (input, userEntries) =>
    diffOverridesToEdits(input, withOwnExemptions(input.config, userEntries).overrides),
}

export const httpProxySetUp: SetUp = {
  textInputs: [proxyUrlInput, proxyLoginInput, proxyExemptionsInput],
  ownsItemByListPath: {
    [envPath]: ({ key: name }) =>
      isProxyUrlVariable({ name }) || isNoProxyVariable({ name }) || isLoginVariable(name),
  },
  updateAfterChange: (before, after) => updateExemptions(before.config, after.config).overrides,
}
