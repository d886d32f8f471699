// vCluster Platform loads the time zone of a snapshot schedule with Go's `time.LoadLocation`. This file
// predicts the result with JavaScript's `Intl`, which is more lenient.

const threeCapitalsPattern = /^[A-Z]{3}$/

/**
 * These are the three-letter names in the IANA database. JavaScript also accepts Java's abbreviations, such
 * as PST.
 */
const ianaAbbreviations = [
  'CET',
  'EET',
  'EST',
  'GMT',
  'HST',
  'MET',
  'MST',
  'PRC',
  'ROC',
  'ROK',
  'UCT',
  'UTC',
  'WET',
]

/** vCluster Platform reads the text after a `#` as an offset from UTC. */
export function isValidSnapshotTimeZone(timeZone: string): boolean {
  return timeZone.includes('#') || isKnownTimeZone(timeZone)
}

/** Go opens a file of that name, so the case matters: `Europe/Berlin` is valid, `europe/berlin` is not. */
export function isKnownTimeZone(timeZone: string): boolean {
  if (timeZone === '' || timeZone === 'Local') return true
  if (threeCapitalsPattern.test(timeZone)) return ianaAbbreviations.includes(timeZone)

  // Each part of a real name starts with a capital. That also excludes offsets such as +01:00, which only
  // JavaScript accepts.
  const doPartsStartWithCapital = timeZone.split('/').every((part) => /^[A-Z]/.test(part))
  if (!doPartsStartWithCapital) return false

  const canonicalName = findCanonicalName(timeZone)
  if (canonicalName === null) return false
  // For an alias such as `US/Pacific`, JavaScript returns another name, `America/Los_Angeles`. That tells us
  // nothing about the correct case of the alias, so we accept it.
  const isAlias = canonicalName.toLowerCase() !== timeZone.toLowerCase()
  return isAlias || canonicalName === timeZone
}

/** Looks up a time zone, whatever its case. Returns null if JavaScript does not know it. */
function findCanonicalName(timeZone: string): string | null {
  try {
    return new Intl.DateTimeFormat('en', { timeZone }).resolvedOptions().timeZone
  } catch {
    return null
  }
}
