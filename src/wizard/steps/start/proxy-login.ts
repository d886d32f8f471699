import { getAtPath, sortByVariableReferences, type Json, type JsonArray } from '../../../core/index.ts'
import { readSecretKeyRef, buildSecretVariable } from '../../form/variable-rows.ts'

// Keeps the login of an HTTP proxy (its user name and password) out of the values. The login comes from a
// Secret into two environment variables, to which the proxy URL refers:
// `http://$(PROXY_USERNAME):$(PROXY_PASSWORD)@proxy:3128`.

/**
 * The variables of the login with their keys in the Secret, as in loft-sh/vcluster-docs
 * security/corporate-proxy.mdx.
 */
const defaultSecretKeys = { PROXY_USERNAME: 'username', PROXY_PASSWORD: 'password' }
const loginReferences = '$(PROXY_USERNAME):$(PROXY_PASSWORD)@'

/** Matches `http://user:password@` at the start of a URL. The scheme and the login may both be missing. */
const schemeAndLoginPattern = /^(?<scheme>\w+:\/\/)?(?:.*@)?/s

export const isLoginVariable = (name: Json | undefined): boolean =>
  typeof name === 'string' && Object.hasOwn(defaultSecretKeys, name)

export const hasLogin = (url: string): boolean => url.includes('@')

/** Puts references to the login variables into a URL, in place of any other login. */
export const withLoginReferences = (url: string): string =>
  url.replace(schemeAndLoginPattern, (_, scheme: string | undefined) => (scheme ?? '') + loginReferences)

export const withoutLoginReferences = (url: string): string => url.replace(loginReferences, '')

const findVariable = (variables: JsonArray, name: string): Json =>
  variables.findLast((variable) => getAtPath(variable, ['name']) === name) ?? null

/** Returns the name of the Secret with the password, or an empty text if there is none. */
export const readLoginSecretName = (variables: JsonArray): string =>
  readSecretKeyRef(findVariable(variables, 'PROXY_PASSWORD'))?.secretName ?? ''

/**
 * Makes the login variables read from the Secret `secretName`, and keeps the Secret keys that the user has
 * chosen. An empty `secretName` removes the login variables.
 */
export function withLoginVariables(variables: JsonArray, secretName: string): JsonArray {
  const otherVariables = variables.filter((variable) => !isLoginVariable(getAtPath(variable, ['name'])))
  if (secretName === '') return otherVariables
  const loginVariables = Object.entries(defaultSecretKeys).map(([variableName, defaultKey]) => {
    const currentKey = readSecretKeyRef(findVariable(variables, variableName))?.key
    return buildSecretVariable(variableName, secretName, currentKey ?? defaultKey)
  })
  // Kubernetes expands `$(PROXY_PASSWORD)` only if that variable comes before the variable with the URL.
  return sortByVariableReferences([...otherVariables, ...loginVariables])
}
