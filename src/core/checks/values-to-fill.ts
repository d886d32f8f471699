import { t } from '../../i18n/index.ts'
import { leftOutSettings, leftOutWords } from '../cluster/secrets/left-out.ts'
import { missingValues, requestedValues } from '../cluster/topology/missing-values.ts'
import { type JsonObject, type Path, isEmptyValue } from '../text/json.ts'
import { todoCommentsIn } from '../text/values/todo-comments.ts'
import { rememberedDocument } from '../text/values/read-document.ts'
import { formatPath, get } from '../text/values/tree.ts'
import { omittedSecrets, secretPlaceholder } from '../text/values/placeholders.ts'
import { variableAt } from '../text/values/variable-at.ts'

/** A value that only the user knows and that is still missing, such as the address of the API. */
export interface ValueToFill {
  readonly path: Path
  /** The name of its field. */
  readonly title: string
  /** What to enter. */
  readonly help: string
}

/**
 * The values that only a comment of the file asks for, such as `# defaultImageRegistry: TO FILL IN, the registry that mirrors all images`.
 * `effective`: the values with the chart's defaults.
 */
export function findMarkedValues(effective: JsonObject, text: string): readonly ValueToFill[] {
  const known = new Map(requestedValues.map((one) => [formatPath(one.path), one]))
  const asked = todoCommentsIn(text)
    .filter(({ path, words }) => words !== leftOutWords && isEmptyValue(get(effective, path)))
    .map(({ path, words }) => {
      const { title, help } = known.get(formatPath(path)) ?? {}
      return { path, title: title?.() ?? titleOf(path, words), help: help?.() ?? '' }
    })
  const all = [...asked, ...findLeftOut(text)]
  if (all.length === 0) return []
  const missing = new Set(missingValues(effective).map(({ path }) => formatPath(path)))
  return all.filter(({ path }) => !missing.has(formatPath(path)))
}

/**
 * The settings that were left out of the page's URL, from which this file was restored. A chart default does not count as filling them in,
 * so only the file's own values are read.
 */
function findLeftOut(text: string): readonly ValueToFill[] {
  const values = text.includes('the address lacks') ? rememberedDocument(text)?.values : undefined
  return (values ? leftOutSettings(text, values) : []).map(({ path, isPartial }) => ({
    path,
    title: formatPath(path),
    help: isPartial
      ? t`The address left out a part. Add it, then delete the comment at the end of the values file.`
      : t`The address left it out.`,
  }))
}

/** The secrets that were replaced by a placeholder. All proxy variables share one form field, so they count as one value. */
function secretsToFill(effective: JsonObject): readonly ValueToFill[] {
  const paths = omittedSecrets(effective)
  const ofProxy = paths.filter((path) => /^https?_proxy$/i.test(variableAt(effective, path) ?? ''))
  return paths
    .filter((path) => !ofProxy.slice(1).includes(path))
    .map((path) =>
      path === ofProxy[0]
        ? {
            path,
            title: t`Password of the proxy`,
            help: t`Replace ${secretPlaceholder} in the address of the HTTP proxy, on Start`,
          }
        : {
            path,
            title: t`Password, token or key`,
            help: t`Replace ${secretPlaceholder} in ${variableAt(effective, path) ?? formatPath(path)}`,
          },
    )
}

/** Everything that the user still has to fill in: what other settings need, secrets that a link omitted, and what the file asks for. */
export function findValuesToFill(effective: JsonObject, text: string): readonly ValueToFill[] {
  return [
    ...missingValues(effective).map(({ path, title, help }) => ({ path, title: title(), help: help() })),
    ...secretsToFill(effective),
    ...findMarkedValues(effective, text),
  ]
}

/** Marks the findings that only say that one of these values is missing. */
export function markAsMissing<Finding extends { readonly paths: readonly Path[] }>(
  findings: readonly Finding[],
  open: readonly ValueToFill[],
): readonly (Finding & { readonly isOpen?: boolean })[] {
  const places = new Set(open.map(({ path }) => formatPath(path)))
  return places.size === 0
    ? findings
    : findings.map((finding) => {
        const [path] = finding.paths
        return path !== undefined && places.has(formatPath(path)) ? { ...finding, isOpen: true } : finding
      })
}

/** The title of a value to fill in: the description from its comment (`words`), or else its path. */
const titleOf = (path: Path, words: string): string =>
  words === '' ? formatPath(path) : words.charAt(0).toUpperCase() + words.slice(1)
