import { controlPlaneEnvPath, parsersByFormat, type Parsed, type Config } from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import type { MultiSettingTextInput } from '../../form/step.ts'
import { diffOverridesToEdits } from '../../form/switch.ts'
import type { SetUp } from '../../set-ups/set-up.ts'
import { hasLogin, isLoginVariable, withLoginReferences, withoutLoginReferences } from './proxy-login.ts'
import {
  hasHttpProxy,
  isNoProxyVariableName,
  isProxyUrlVariableName,
  readProxySecretName,
  readProxySettings,
  updateRequiredProxyExemptions,
  withLoginSecret,
  withProxyUrl,
  withUserProxyExemptions,
} from './proxy-variables.ts'

// The form's three inputs for an HTTP proxy: its URL, the Secret with its login, and the exemptions (hosts in
// NO_PROXY). The inputs edit environment variables of the control plane. The wizard adds the exemptions that
// the config requires, such as etcd, and keeps them up to date.
//
// Each input has three functions:
// - `read` returns the text to show. It returns null if the variable has no literal value, but comes from a
//   Secret or ConfigMap.
// - `parse` checks and normalises the typed text.
// - `write` returns the edits that store the parsed text.

const envPath = controlPlaneEnvPath.join('.')

function hasLoginSecret(config: Config): boolean {
  return readProxySecretName(config) !== ''
}

/**
 * The input for the proxy's URL. If the login comes from a Secret, the stored URL contains the "login
 * references" `$(PROXY_USERNAME):$(PROXY_PASSWORD)@`. The input hides these references.
 */
export const proxyUrlInput: MultiSettingTextInput = {
  path: () => envPath,
  example: 'http://proxy.example:3128',
  read: ({ config }) => {
    const { url } = readProxySettings(config)
    // The URL is empty without a proxy, and null if it comes from a Secret or ConfigMap.
    const hasLiteralUrl = url !== null && url !== ''
    return hasLiteralUrl && hasLoginSecret(config) ? withoutLoginReferences(url) : url
  },
  parse: (text, { config }) => {
    const hasSecondLogin = hasLoginSecret(config) && hasLogin(text)
    if (hasSecondLogin)
      return { ok: false, reason: t`The login comes from the Secret. Enter the URL without one.` }
    return parseProxyUrl(text)
  },
  write: (state, url) => {
    const needsLoginReferences = url !== '' && hasLoginSecret(state.config)
    const newConfig = withProxyUrl(state.config, needsLoginReferences ? withLoginReferences(url) : url)
    return diffOverridesToEdits(state, newConfig.overrides)
  },
}

/**
 * Matches `http://user:password@proxy.example:3128`, with optional login and port, or an empty text. The host
 * may also be an IPv6 address in brackets, or contain a variable reference such as `$(PROXY_HOST)`. The
 * scheme is required, so that a half-typed `htt` is not accepted as a host name.
 */
const proxyUrlPattern =
  /^(?:(?:https?|socks5h?):\/\/(?:[^\s/?#]+@)?(?:\[[\da-f:]+\]|[\w.$()-]+)(?::\d{1,5})?\/?)?$/i

/** Accepts a URL, or an empty text for no proxy. */
function parseProxyUrl(text: string): Parsed<string> {
  const url = text.trim()
  if (proxyUrlPattern.test(url)) return { ok: true, value: url }
  return {
    ok: false,
    reason: t`Enter a URL such as http://proxy.example.com:3128. Percent-encode special characters in a password.`,
  }
}

/**
 * The input for the name of the Secret with the login. It stays visible while the URL is emptied and retyped.
 */
export const proxyLoginInput: MultiSettingTextInput = {
  path: () => envPath,
  example: 'proxy-login',
  when: (config) => hasHttpProxy(config) || hasLoginSecret(config),
  read: ({ config }) => {
    const isUrlInSecretOrConfigMap = readProxySettings(config).url === null
    return isUrlInSecretOrConfigMap ? null : readProxySecretName(config)
  },
  parse: (text) => {
    const secretName = text.trim()
    return secretName === '' ? { ok: true, value: '' } : parsersByFormat['dns-subdomain'](secretName)
  },
  write: (state, secretName) =>
    diffOverridesToEdits(state, withLoginSecret(state.config, secretName).overrides),
}

/** The input for the user's exemptions. It does not show the exemptions that the config requires. */
export const proxyExemptionsInput: MultiSettingTextInput = {
  path: () => envPath,
  example: '.corp.example',
  when: hasHttpProxy,
  read: ({ config }) => readProxySettings(config).userExemptions,
  parse: (text, { config }) => {
    const result = parseExemptions(text)
    return result.ok ? { ok: true, value: omitRequiredExemptions(result.value, config) } : result
  },
  write: (state, userExemptions) =>
    diffOverridesToEdits(state, withUserProxyExemptions(state.config, userExemptions).overrides),
}

/**
 * Accepts exemptions separated by spaces, commas or semicolons, and joins them with commas, the only
 * separator that Go understands.
 */
function parseExemptions(text: string): Parsed<string> {
  const exemptions = text.split(/[\s,;]+/).filter((exemption) => exemption !== '')
  const hasScheme = exemptions.some((exemption) => exemption.includes('://'))
  if (hasScheme) return { ok: false, reason: t`Enter hosts, domains or IP ranges, without http://.` }
  return { ok: true, value: [...new Set(exemptions)].join(',') }
}

/**
 * Removes the exemptions that the config requires anyway. For example, `localhost,.corp` becomes `.corp`.
 *
 * The form keeps the typed text only while `parse` and `read` agree, and `read` omits the required
 * exemptions. If `parse` kept them, `localhost` would vanish from the input while the user is typing
 * `localhost.corp`.
 */
function omitRequiredExemptions(exemptions: string, config: Config): string {
  const configWithExemptions = withUserProxyExemptions(config, exemptions)
  return readProxySettings(configWithExemptions).userExemptions ?? ''
}

function isProxyVariableName(name: string): boolean {
  return isProxyUrlVariableName(name) || isNoProxyVariableName(name) || isLoginVariable(name)
}

export const httpProxySetUp: SetUp = {
  textInputs: [proxyUrlInput, proxyLoginInput, proxyExemptionsInput],
  // The list of environment variables is shared with the user and other set-ups. Only the proxy's variables
  // belong to this set-up. The `key` of a variable is its name.
  ownsItemByListPath: { [envPath]: (variable) => isProxyVariableName(variable.key) },
  updateAfterChange: (before, after) => updateRequiredProxyExemptions(before.config, after.config).overrides,
}
