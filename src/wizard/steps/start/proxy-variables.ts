import {
  applyPatch,
  controlPlaneEnvPath,
  listRequiredNoProxyEntries,
  type EnvVariable,
  listControlPlaneEnvVariables,
  isSameJson,
  getAtPath,
  type JsonArray,
  asList,
  splitCommaSeparatedList,
  type Path,
  findProxyVariable,
  toSetOrUnsetEdit,
  type Config,
} from '../../../core/index.ts'
import {
  readLoginSecretName,
  withLoginReferences,
  withLoginVariables,
  withoutLoginReferences,
} from './proxy-login.ts'

// Reads and writes the environment variables that give the control plane an HTTP proxy. An exemption is a
// host in NO_PROXY. Some exemptions, such as etcd, are required by the config and maintained by the wizard;
// the user adds the rest.

/**
 * The proxy as the form shows it. The URL may contain a password, so the proxy is stored in the values. It
 * must not be an option of the starting point, because shared links treat those options as public.
 */
interface ProxySettings {
  /** Empty without a proxy; null if the URL comes from a Secret or ConfigMap. */
  readonly url: string | null
  /**
   * The exemptions that are not required, joined by commas; null if NO_PROXY comes from a Secret or
   * ConfigMap.
   */
  readonly userExemptions: string | null
}

type Exemptions = readonly string[]

/** Writing this value removes a variable. It is also what a missing variable reads as. */
const noValue = ''

const proxyUrlVariablePattern = /^(?:HTTPS?_PROXY|https?_proxy)$/

export const isProxyUrlVariableName = (name: string): boolean => proxyUrlVariablePattern.test(name)
export const isNoProxyVariableName = (name: string): boolean => name === 'NO_PROXY' || name === 'no_proxy'

export function readProxySettings(config: Config): ProxySettings {
  const variables = listControlPlaneEnvVariables(config.overrides)
  const urlVariable =
    findProxyVariable(variables, 'HTTPS_PROXY') ?? findProxyVariable(variables, 'HTTP_PROXY')
  const noProxyVariable = findProxyVariable(variables, 'NO_PROXY')
  const url = urlVariable ? urlVariable.value : noValue
  const noProxyText = noProxyVariable ? noProxyVariable.value : noValue
  const isNoProxyFromReference = noProxyText === null
  if (isNoProxyFromReference) return { url, userExemptions: null }
  const userExemptions = subtract(splitCommaSeparatedList(noProxyText), listRequiredExemptions(config))
  return { url, userExemptions: userExemptions.join(',') }
}

export function hasHttpProxy(config: Config): boolean {
  const { url } = readProxySettings(config)
  const isUrlFromReference = url === null
  return isUrlFromReference || url !== noValue
}

/** Returns the name of the Secret with the proxy's login, or an empty string if there is none. */
export function readProxySecretName(config: Config): string {
  return readLoginSecretName(readList(config, controlPlaneEnvPath))
}

/** Adds or changes the proxy. An empty `url` removes it. */
export function withProxyUrl(config: Config, url: string): Config {
  if (url === noValue) return removeProxy(config)
  if (!hasHttpProxy(config)) return addProxy(config, url)
  // Only the variables with the old URL change, so that a different proxy for plain HTTP stays.
  const oldUrl = readProxySettings(config).url
  const variablesWithOldUrl = listUrlVariables(config).filter(({ value }) => value === oldUrl)
  return rewriteOrRemoveVariables(config, variablesWithOldUrl, () => url)
}

/**
 * Makes every proxy URL take its login from a Secret. The URL then refers to two variables that are filled
 * from the Secret: `http://$(PROXY_USERNAME):$(PROXY_PASSWORD)@proxy:3128`. An empty `secretName` undoes
 * that.
 */
export function withLoginSecret(config: Config, secretName: string): Config {
  const variablesWithUrl = listUrlVariables(config).filter(({ value }) => value !== null && value !== noValue)
  const configWithUrls = rewriteOrRemoveVariables(
    config,
    variablesWithUrl,
    secretName === '' ? withoutLoginReferences : withLoginReferences,
  )
  const envItems = withLoginVariables(readList(configWithUrls, controlPlaneEnvPath), secretName)
  return writeList(configWithUrls, controlPlaneEnvPath, envItems)
}

/** Replaces the user's exemptions, which are given as one text with commas. */
export function withUserProxyExemptions(config: Config, userExemptions: string): Config {
  const requiredExemptions = hasHttpProxy(config) ? listRequiredExemptions(config) : []
  return changeExemptions(config, () => [...requiredExemptions, ...splitCommaSeparatedList(userExemptions)])
}

/** Updates the required exemptions after a change of the release name, the backing store or an address. */
export function updateRequiredProxyExemptions(oldConfig: Config, newConfig: Config): Config {
  if (!hasHttpProxy(oldConfig) || !hasHttpProxy(newConfig)) return newConfig
  const oldRequired = listRequiredExemptions(oldConfig)
  const newRequired = listRequiredExemptions(newConfig)
  if (isSameJson(oldRequired, newRequired)) return newConfig
  return changeExemptions(newConfig, (exemptions) => {
    const startsWithOldRequired = oldRequired.every((exemption, index) => exemptions[index] === exemption)
    if (startsWithOldRequired) return [...newRequired, ...exemptions.slice(oldRequired.length)]
    // The user has rearranged or removed exemptions, so apply only the difference.
    const addedExemptions = subtract(newRequired, oldRequired)
    const obsoleteExemptions = subtract(oldRequired, newRequired)
    return [...addedExemptions, ...subtract(exemptions, obsoleteExemptions)]
  })
}

/** Sets HTTP_PROXY and HTTPS_PROXY, and adds the required exemptions. */
function addProxy(config: Config, url: string): Config {
  const urlVariables = listUrlVariables(config)
  const existingNames = urlVariables.map(({ name }) => name.toUpperCase())
  const missingVariables = subtract(['HTTP_PROXY', 'HTTPS_PROXY'], existingNames).map((name) => ({
    name,
    value: url,
  }))
  const rewrittenConfig = rewriteOrRemoveVariables(config, urlVariables, () => url)
  const configWithUrl = appendVariables(rewrittenConfig, missingVariables)
  const requiredExemptions = listRequiredExemptions(config)
  return changeExemptions(configWithUrl, (exemptions) => [...requiredExemptions, ...exemptions])
}

/** Removes the URL variables and the required exemptions. The user's exemptions stay. */
function removeProxy(config: Config): Config {
  const requiredExemptions = listRequiredExemptions(config)
  const configWithoutUrl = rewriteOrRemoveVariables(config, listUrlVariables(config), () => noValue)
  return changeExemptions(configWithoutUrl, (exemptions) => subtract(exemptions, requiredExemptions))
}

/**
 * Applies `change` to both NO_PROXY and no_proxy, and adds NO_PROXY if neither exists. A variable that comes
 * from a Secret or ConfigMap is left alone.
 */
function changeExemptions(config: Config, change: (exemptions: Exemptions) => Exemptions): Config {
  const computeValue = (oldValue: string): string => {
    const oldExemptions = splitCommaSeparatedList(oldValue)
    const newExemptions = [...new Set(change(oldExemptions))]
    return isSameJson(newExemptions, oldExemptions) ? oldValue : newExemptions.join(',')
  }
  const variables = listControlPlaneEnvVariables(config.overrides).filter(({ name }) =>
    isNoProxyVariableName(name),
  )
  if (variables.length > 0) {
    const literalVariables = variables.filter(({ value }) => value !== null)
    return rewriteOrRemoveVariables(config, literalVariables, computeValue)
  }
  const value = computeValue(noValue)
  return value === noValue ? config : appendVariables(config, [{ name: 'NO_PROXY', value }])
}

/** Replaces the value of each variable with `computeValue(oldValue)`, or removes it if that is `noValue`. */
function rewriteOrRemoveVariables(
  config: Config,
  variables: readonly EnvVariable[],
  computeValue: (oldValue: string) => string,
): Config {
  let newConfig = config
  // The loop runs backwards, so that a removal does not shift the indexes that are still needed.
  for (const variable of variables.toReversed()) {
    const newValue = computeValue(variable.value ?? noValue)
    if (newValue !== variable.value) newConfig = setOrRemoveVariable(newConfig, variable, newValue)
  }
  return newConfig
}

function setOrRemoveVariable(config: Config, { path, name }: EnvVariable, value: string): Config {
  // The path of a variable is the path of its list, followed by its index.
  const listPath = path.slice(0, -1)
  const index = Number(path.at(-1))
  const oldItems = readList(config, listPath)
  const newItems =
    value === noValue ? oldItems.toSpliced(index, 1) : oldItems.toSpliced(index, 1, { name, value })
  return writeList(config, listPath, newItems)
}

function appendVariables(config: Config, variables: JsonArray): Config {
  return writeList(config, controlPlaneEnvPath, [...readList(config, controlPlaneEnvPath), ...variables])
}

function listUrlVariables({ overrides }: Config): readonly EnvVariable[] {
  return listControlPlaneEnvVariables(overrides).filter(({ name }) => isProxyUrlVariableName(name))
}

function listRequiredExemptions({ overrides, release }: Config): Exemptions {
  return listRequiredNoProxyEntries(overrides, release)
}

function readList({ overrides }: Config, path: Path): JsonArray {
  return asList(getAtPath(overrides, path))
}

/** An empty list removes the setting. */
function writeList(config: Config, path: Path, items: JsonArray): Config {
  const edit = toSetOrUnsetEdit({ path, after: items.length > 0 ? items : undefined })
  return applyPatch(config, { edits: [edit] })
}

function subtract(items: readonly string[], excludedItems: readonly string[]): readonly string[] {
  return items.filter((item) => !excludedItems.includes(item))
}
