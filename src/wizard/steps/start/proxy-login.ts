import { getAtPath, sortByVariableReferences, type Json, type JsonArray } from '../../../core/index.ts'
import { readSecretKeyRef, buildSecretVariable } from '../../form/variable-rows.ts'

// Keeps the user name and password of an HTTP proxy out of the values. They come from a Secret into two
// environment variables, and the proxy URL refers to those:
// `http://$(PROXY_USERNAME):$(PROXY_PASSWORD)@proxy:3128`.

/**
 * The variables of the login with their keys in the Secret, as in loft-sh/vcluster-docs
 * security/corporate-proxy.mdx.
 */
const defaultSecretKeys = { PROXY_USERNAME: 'username', PROXY_PASSWORD: 'password' }
const loginReference = '$(PROXY_USERNAME):$(PROXY_PASSWORD)@'

export const isLoginVariable = (name: Json | undefined): boolean =>
  typeof name === 'string' && Object.hasOwn(defaultSecretKeys, name)

export const hasLogin = (url: string): boolean => url.includes('@')

/** Puts references to the variables into a URL, in place of any other login. */
export const withLogin = (url: string): string =>
  // Matches the scheme and the login at the start of the URL. Both may be missing.
  url.replace(/^(\w+:\/\/)?(?:.*@)?/s, (_, scheme: string | undefined) => (scheme ?? '') + loginReference)

/** Removes those references from a URL. */
export const withoutLogin = (url: string): string => url.replace(loginReference, '')

const findVariable = (variables: JsonArray, name: string): Json =>
  variables.findLast((variable) => getAtPath(variable, ['name']) === name) ?? null

/** Returns the name of the Secret with the password, or an empty text if there is none. */
export const readLoginSecretName = (variables: JsonArray): string =>
  readSecretKeyRef(findVariable(variables, 'PROXY_PASSWORD'))?.secret ?? ''

/**
 * Makes the login variables read from a Secret, or removes them if its name is empty. Secret keys that the
 * user has chosen stay.
 */
export function withLoginVariables(variables: JsonArray, secretName: string): JsonArray {
  const otherVariables = variables.filter((variable) => !isLoginVariable(getAtPath(variable, ['name'])))
  if (secretName === '') return otherVariables
  const loginVariables = Object.entries(defaultSecretKeys).map(([name, key]) =>
    buildSecretVariable(name, secretName, readSecretKeyRef(findVariable(variables, name))?.key ?? key),
  )
  return sortByVariableReferences([...otherVariables, ...loginVariables])
}
