// Prepares a search query: splits it into words, normalises them, and removes filler words such as "how" and
// "the".

/**
 * Splits a text into lowercase words: `highAvailability` into high and availability, `etcd-io/v3` into etcd,
 * io and v3.
 */
export const splitCamelCaseWords = (text: string): readonly string[] =>
  text
    // `highAvailability` becomes `high Availability`.
    .replaceAll(/([a-z\d])([A-Z])/g, '$1 $2')
    // `DNSConfig` becomes `DNS Config`, but a plural such as `SANs` stays one word.
    .replaceAll(/([A-Z])([A-Z](?!s\b)[a-z])/g, '$1 $2')
    .toLowerCase()
    .match(/[\p{L}\p{N}]+/gu) ?? []

/** The first of these that matches a word turns it into its singular. */
const pluralRules = [
  { pluralEnding: /ies$/, singularEnding: 'y' }, // policies
  { pluralEnding: /(?<=ss|x|ch)es$/, singularEnding: '' }, // classes, prefixes, patches
  { pluralEnding: /s$/, singularEnding: '' }, // pods
]

/** Matches singular words that end in s, such as ingress, status and redis. */
const singularWithFinalSPattern = /(?:[su]s|is)$/
const pluralsThatLookSingular: ReadonlySet<string> = new Set(['cpus', 'gpus'])

/** Shorter words, such as `dns`, are left as they are. */
const minPluralLength = 4

/** Normalises a word to the singular: `policies` to `policy`. */
export function toSingular(word: string): string {
  if (word.length < minPluralLength) return word
  const isSingular = singularWithFinalSPattern.test(word) && !pluralsThatLookSingular.has(word)
  if (isSingular) return word
  const rule = pluralRules.find(({ pluralEnding }) => pluralEnding.test(word))
  return rule ? word.replace(rule.pluralEnding, rule.singularEnding) : word
}

/** Queries are typed; longer text was probably pasted by mistake. */
export const maxQueryLength = 200

/** Returns the lowercase words of a query as they were typed, for highlighting them in the results. */
export const listWordsToHighlight = (query: string): readonly string[] =>
  query.slice(0, maxQueryLength).toLowerCase().split(/\s+/).filter(Boolean)

const toWordSet = (text: string): ReadonlySet<string> => new Set(text.split(/\s+/))

/** Words of questions that say nothing about the setting, in English and German. */
const fillerWords = toWordSet(
  `a an the my our this that its it i we you me is are be do does did can could should will would want need how what where which when why
  if and or of for in on at to by with from as into set change make use get have enable configure more less increase reduce please not
  cannot work works there has was without disable turn off
  ein eine einen einem einer der die das den dem des mein meine meinen unser unsere ich wir sie es ist sind kann soll will möchte wie was wo
  welche wann warum wieso und oder von vom für im in am an auf zu zum zur mit aus mehr weniger ändern einstellen erhöhen nicht funktioniert
  geht man ohne deaktivieren abschalten ausschalten vcluster vclusters`,
)

/**
 * Words that occur in the names of settings, such as "add" in `addVolumes`. They count as fillers only in a
 * whole sentence.
 */
const sentenceFillerWords = toWordSet(
  `add allow support provide option ability able unable possible way using working specify define configuration feature request question
  issue problem bug error seems gives failed failing no any all some only also still even but so than between inside within via through after
  they them their your own new kein keine keinen möglich`,
)
const minSentenceWords = 5

/**
 * Replacements that give one spelling to things that users write in many ways. They are applied in this
 * order.
 */
const spellingRules = [
  // The whole of "can't" and "won't", and the ending of "isn't" and "doesnt", become the word "not".
  { pattern: /\b(?:can|won)['’]?t\b|n['’]t\b|(?<=\bdoes|\bdo|\bis)nt\b/gi, replacement: ' not' },
  // "host's" becomes "host".
  { pattern: /['’]s\b/g, replacement: '' },
  // "v-cluster" and "vCluster" become "vcluster".
  { pattern: /\bv-?cluster/gi, replacement: 'vcluster' },
  // "physical cluster" becomes "host".
  { pattern: /\b(?:host|physical|parent|underlying)[ -]?cluster\b/gi, replacement: 'host' },
  // "from the host" and "onto my host" become the two directions of the sync.
  { pattern: /\b(?:from|vom|aus) (?:(?:the|my|our|dem) )?host\b/gi, replacement: 'fromhost' },
  { pattern: /\b(?:(?:in|on)?to|zum) (?:(?:the|my|our) )?host\b/gi, replacement: 'tohost' },
  // A final "my cluster" says nothing, so it becomes the filler word "vcluster". Elsewhere, "cluster" stays,
  // because it can be part of a name such as "cluster domain".
  { pattern: /\b(?:the|my|our|a) (?:virtual )?cluster$/gi, replacement: 'vcluster' },
]

/** Matches a run of letters, digits, underscores and hyphens, such as `cert-manager`. */
const queryWordPattern = /[\p{L}\p{N}_-]+/gu

/**
 * Returns the words of a query with uniform spellings: `secrets from the host cluster` gives secrets and
 * fromhost.
 */
export function normaliseQueryWords(query: string): readonly string[] {
  let text = query
  for (const { pattern, replacement } of spellingRules) {
    text = text.replaceAll(pattern, replacement)
  }
  return text.match(queryWordPattern) ?? []
}

/**
 * Checks whether a word says nothing about the setting that the user is looking for. More words count as
 * fillers if the query is long enough to be a sentence.
 */
export function isFillerWord(word: string, { queryWordCount }: { readonly queryWordCount: number }): boolean {
  const lowerCaseWord = word.toLowerCase()
  if (fillerWords.has(lowerCaseWord)) return true
  const isSentence = queryWordCount >= minSentenceWords
  return isSentence && sentenceFillerWords.has(lowerCaseWord)
}

/** Matches a path with several keys, such as `sync.toHost` or `taints[0]`. */
const pathQueryPattern = /^[\w-]+(?:[.[]\S+)+$/

export const isPathQuery = (query: string): boolean => pathQueryPattern.test(query)

/** Removes the filler words from a query, unless it has no other words. A path stays as it is. */
export function removeFillerWords(query: string): string {
  if (isPathQuery(query)) return query
  const words = normaliseQueryWords(query)
  const essentialWords = words.filter((word) => !isFillerWord(word, { queryWordCount: words.length }))
  return (essentialWords.length > 0 ? essentialWords : words).join(' ')
}
