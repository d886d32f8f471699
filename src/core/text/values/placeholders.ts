import { setOwnProperty, isObject, type Json, type JsonObject, type Path } from '../json.ts'

// Finds values that are not final: placeholders that another tool fills in, and our own placeholder for
// omitted secrets.

/**
 * Placeholders that other tools replace before Helm reads the values: `${VAR}`, `${VAR:=default}` and `$VAR`
 * (Flux postBuild, envsubst, shells), `{{ .x }}` and `${{ x }}` (ApplicationSet, Helmfile, Jinja, GitHub
 * Actions), `%{ if x }` (Terraform), `<%= x %>` (ERB), `<path:...>` (argocd-vault-plugin), `<< inputs.x >>`
 * (Flux Operator), `ENC[...]` (SOPS), `ref+vault://...` (vals). Lower-case `$name` is left out, because
 * proxies and expressions use it for variables of their own.
 */
const placeholderPattern =
  /^[^`]*\$(?:\{[^{}]+\}|[A-Z][A-Z0-9_]+\b)|\{\{(?:(?!\{\{).)*?\}\}|\{%(?:(?!\{%).)*?%\}|%\{[^{}]*\}|<%(?:(?!<%).)*?%>|<path:[^<>]+>|<<-? ?(?:\w+ )?inputs\b[^<>]*>>|^ENC\[.+\]$|^ref\+\w+:\/\//

/** The output of a command or a variable of a pipeline: `$(date)`, `$(HOST)`. */
const substitution = /^[^`]*\$\(\(?[^()]+\)/

/** Fields in which Kubernetes itself replaces `$(NAME)` by an environment variable. */
const kubernetesFields = new Set(['env', 'args', 'extraArgs', 'command', 'subPathExpr'])

/**
 * Checks whether a scalar contains a placeholder. In multi-line strings and after a backtick, the same syntax
 * belongs to scripts.
 */
export const isPlaceholder = (value: Json | undefined, path: Path = []): boolean =>
  typeof value === 'string' &&
  !value.includes('\n') &&
  (placeholderPattern.test(removeReleaseNameVariable(value, path)) ||
    (substitution.test(value) && !path.some((key) => kubernetesFields.has(key))))

/** vCluster itself replaces `${name}` in the mappings of namespaces. */
const removeReleaseNameVariable = (text: string, path: Path): string =>
  text.includes('${name}') && path.join('.').startsWith('sync.toHost.namespaces.mappings.byName')
    ? text.replaceAll('${name}', '')
    : text

/** Paths of values that contain placeholders, in order. Anything that depends on them cannot be checked. */
export function findPlaceholderPaths(value: Json, path: Path = []): readonly Path[] {
  if (isPlaceholder(value, path)) return [path]
  if (typeof value !== 'object' || value === null) return []
  return Object.entries(value as JsonObject).flatMap(([key, child]) =>
    isPlaceholder(removeReleaseNameVariable(key, path))
      ? [[...path, key]]
      : findPlaceholderPaths(child, [...path, key]),
  )
}

/**
 * Returns the values without placeholders, for schema checks. A list with one as an item is removed as a
 * whole, to keep the positions of others. For checks of single values, `keepsItems` leaves the placeholder in
 * the list instead.
 */
export function removePlaceholders(values: JsonObject, path: Path = [], keepsItems = false): JsonObject {
  if (findPlaceholderPaths(values, path).length === 0) return values
  const result: Record<string, Json> = {}
  for (const [key, value] of Object.entries(values)) {
    if (isPlaceholder(removeReleaseNameVariable(key, path))) continue
    const remaining = stripPlaceholders(value, [...path, key], keepsItems)
    if (remaining !== undefined) setOwnProperty(result, key, remaining)
  }
  return result
}

/** Returns undefined if the value has to be removed. */
function stripPlaceholders(value: Json, path: Path, keepsItems: boolean): Json | undefined {
  if (isObject(value)) return removePlaceholders(value, path, keepsItems)
  if (!Array.isArray(value)) return isPlaceholder(value, path) ? undefined : value
  const items = (value as readonly Json[]).map(
    (item) => stripPlaceholders(item, path, keepsItems) ?? (keepsItems ? item : undefined),
  )
  return items.every((item) => item !== undefined) ? items : undefined
}

/**
 * The text that replaces a secret. A rule reports it, and if it is deployed anyway, it fails at once instead
 * of half working.
 */
export const secretPlaceholder = 'REPLACE-ME'

/** Returns the paths of strings in which a secret was replaced by the placeholder. */
export function findOmittedSecrets(values: JsonObject): readonly Path[] {
  const paths: Path[] = []
  const path: string[] = []
  const visit = (value: Json): void => {
    if (typeof value === 'string' && value.includes(secretPlaceholder)) paths.push([...path])
    if (typeof value !== 'object' || value === null) return
    for (const [key, child] of Object.entries(value)) {
      path.push(key)
      visit(child)
      path.pop()
    }
  }
  visit(values)
  return paths
}
