import { t } from '../../i18n/index.ts'
import { listSettingsMissingFromUrl, leftOutTodoText } from '../cluster/secrets/left-out.ts'
import { findMissingUserInputs, optionalUserInputs } from '../cluster/topology/missing-values.ts'
import { type JsonObject, type Path, isEmptyValue } from '../text/json.ts'
import { findTodoComments } from '../text/values/todo-comments.ts'
import { parseValuesDocumentCached } from '../text/values/read-document.ts'
import { formatPath, getAtPath } from '../text/values/tree.ts'
import { findOmittedSecrets, secretPlaceholder } from '../text/values/placeholders.ts'
import { findEnvVariableName } from '../text/values/variable-at.ts'

// Finds the values that the user still has to enter before a configuration can be installed.

/** A value that only the user knows and that is still missing, such as the address of the API. */
export interface ValueToFill {
  readonly path: Path
  /** The name of its field. */
  readonly title: string
  /** What to enter. */
  readonly help: string
}

/**
 * Finds the values that only a comment of the file asks for, such as `# defaultImageRegistry: TO FILL IN, the
 * registry that mirrors all images`.
 * @param effective the user's values merged with the chart defaults
 */
export function findMarkedValues(effective: JsonObject, text: string): readonly ValueToFill[] {
  const requestsByPath = new Map(optionalUserInputs.map((request) => [formatPath(request.path), request]))
  // `words` is the description in a comment. `leftOutTodoText` marks a setting that the page's URL left out;
  // those are added below.
  const commentedValues = findTodoComments(text)
    .filter(({ path, words }) => words !== leftOutTodoText && isEmptyValue(getAtPath(effective, path)))
    .map(({ path, words }) => {
      const { title, help } = requestsByPath.get(formatPath(path)) ?? {}
      return { path, title: title?.() ?? formatTitle(path, words), help: help?.() ?? '' }
    })
  const markedValues = [...commentedValues, ...findValuesOmittedFromUrl(text)]
  if (markedValues.length === 0) return []
  const alreadyReportedPaths = new Set(findMissingUserInputs(effective).map(({ path }) => formatPath(path)))
  return markedValues.filter(({ path }) => !alreadyReportedPaths.has(formatPath(path)))
}

/**
 * If the file was restored from the page's URL, finds the settings that the URL left out. A chart default
 * does not count as filling them in, so only the file's own values are read.
 */
function findValuesOmittedFromUrl(text: string): readonly ValueToFill[] {
  // The comment that lists these settings has this phrase. Searching for it saves parsing most files.
  const values = text.includes('the address lacks') ? parseValuesDocumentCached(text)?.values : undefined
  return (values ? listSettingsMissingFromUrl(text, values) : []).map(({ path, isPartial }) => ({
    path,
    title: formatPath(path),
    help: isPartial
      ? t`The address left out a part. Add it, then delete the comment at the end of the values file.`
      : t`The address left it out.`,
  }))
}

/**
 * Finds the secrets that were replaced by a placeholder. All proxy variables share one form field, so they
 * count as one value.
 */
function findSecretsToFill(effective: JsonObject): readonly ValueToFill[] {
  const paths = findOmittedSecrets(effective)
  const proxyPaths = paths.filter((path) =>
    /^https?_proxy$/i.test(findEnvVariableName(effective, path) ?? ''),
  )
  const [firstProxyPath, ...otherProxyPaths] = proxyPaths
  return paths
    .filter((path) => !otherProxyPaths.includes(path))
    .map((path) =>
      path === firstProxyPath
        ? {
            path,
            title: t`Password of the proxy`,
            help: t`Replace ${secretPlaceholder} in the address of the HTTP proxy, on Start`,
          }
        : {
            path,
            title: t`Password, token or key`,
            help: t`Replace ${secretPlaceholder} in ${findEnvVariableName(effective, path) ?? formatPath(path)}`,
          },
    )
}

/**
 * Lists everything that the user still has to fill in: values that other settings need, secrets that a link
 * omitted, and values that a comment asks for.
 */
export function findValuesToFill(effective: JsonObject, text: string): readonly ValueToFill[] {
  return [
    ...findMissingUserInputs(effective).map(({ path, title, help }) => ({
      path,
      title: title(),
      help: help(),
    })),
    ...findSecretsToFill(effective),
    ...findMarkedValues(effective, text),
  ]
}

/** Sets `isValueToFill` on the findings that only say that one of these values is missing. */
export function markAsMissing<Finding extends { readonly paths: readonly Path[] }>(
  findings: readonly Finding[],
  valuesToFill: readonly ValueToFill[],
): readonly (Finding & { readonly isValueToFill?: boolean })[] {
  const missingPaths = new Set(valuesToFill.map(({ path }) => formatPath(path)))
  return missingPaths.size === 0
    ? findings
    : findings.map((finding) => {
        const [path] = finding.paths
        return path !== undefined && missingPaths.has(formatPath(path))
          ? { ...finding, isValueToFill: true }
          : finding
      })
}

/** Returns the description from a "TO FILL IN" comment (`words`) as a title, or the path if there is none. */
const formatTitle = (path: Path, words: string): string =>
  words === '' ? formatPath(path) : words.charAt(0).toUpperCase() + words.slice(1)
