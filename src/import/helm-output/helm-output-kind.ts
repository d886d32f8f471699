import type { KnownSettingsTree } from '../../core/chart/catalog/lifetimes.ts'
import { isObject, type Json } from '../../core/text/json.ts'
import { getAtPath } from '../../core/text/values/tree.ts'
import { parseYaml } from '../../core/text/values/yaml.ts'
import { type HelmFacts, parseHelmFactsFromJson } from './helm-facts.ts'
import { findVclusterSubchartValues } from '../subchart-values.ts'
import { detectValuesFormat } from '../versions/values-format.ts'

// Recognises what a piece of JSON or YAML in a pasted terminal session is. With `-o json` or `-o yaml`, Helm
// prints no heading, so the content has to tell. The "facts" of a release are its name, chart version and so
// on.

type ClassifiedOutput =
  /** From `helm get values`. */
  | { readonly kind: 'values' }
  /** From `helm list`. The facts are null for a list item that describes no release. */
  | { readonly kind: 'list'; readonly factsOfItems: readonly (HelmFacts | null)[] }
  /** From `helm get metadata` or `helm status`. */
  | { readonly kind: 'metadata' | 'status'; readonly facts: HelmFacts }
  | { readonly kind: 'unrelated' }

interface OutputContext {
  readonly knownSettings: KnownSettingsTree
  /** Whether a command above, such as `helm get values`, has not printed its values yet. */
  readonly areValuesExpected: boolean
}

/** Decides which Helm command has printed a piece of JSON or YAML. */
export function classifyHelmOutput(text: string, context: OutputContext): ClassifiedOutput {
  const parsedText = parseYaml(text)
  if (!parsedText.ok) return { kind: isInvalidYamlMeantAsValues(text, context) ? 'values' : 'unrelated' }

  const content = parsedText.value
  if (Array.isArray(content)) {
    const items = content as readonly Json[]
    return { kind: 'list', factsOfItems: items.map((item) => parseHelmFactsFromJson(item)) }
  }

  const facts = parseHelmFactsFromJson(content)
  if (facts) {
    // Only `helm status` prints the field `info`.
    const hasInfoField = getAtPath(content, ['info']) !== undefined
    return { kind: hasInfoField ? 'status' : 'metadata', facts }
  }
  return { kind: looksLikeValues(content, text, context) ? 'values' : 'unrelated' }
}

const firstWordPattern = /\w+/

/** Invalid YAML counts as values if values are expected, or if its first word is a top-level setting. */
function isInvalidYamlMeantAsValues(
  text: string,
  { knownSettings, areValuesExpected }: OutputContext,
): boolean {
  if (areValuesExpected) return true
  const firstWord = firstWordPattern.exec(text)?.[0] ?? ''
  return knownSettings.children.has(firstWord)
}

function looksLikeValues(
  content: Json,
  text: string,
  { knownSettings, areValuesExpected }: OutputContext,
): boolean {
  // Helm prints `null` for a release without values. An empty text is parsed as null too, but does not count.
  if (content === null) return text.trim() === 'null'
  if (!isObject(content)) return false
  const isKubernetesObject = content['kind'] !== undefined
  if (isKubernetesObject) return false
  if (areValuesExpected) return true
  const hasVclusterSettings = detectValuesFormat(content, knownSettings) !== 'unrelated'
  return hasVclusterSettings || findVclusterSubchartValues(content, knownSettings) !== null
}
