import { secretPlaceholder } from '../../../text/values/placeholders.ts'
import { isDatabaseConnectionString } from '../addresses/data-sources.ts'
import { couldBeLiteralSecret } from '../names.ts'
import { templateActionPattern } from '../read-structure.ts'
import { isSafeSchedule } from '../safe-values/wizard-values.ts'

// The judge of free text: it decides by its shape whether a value may leave in a link or a report unasked.
// Detection must have run before, because `DB_PASSWORD=postgres` has a plain shape too. The address bar must
// not use it: that is written while the user types, and most passwords begin as a short word.

/** This also bounds the time that the patterns below can take. */
const maxPlainLength = 1000
const maxWords = 2

/** Whether a text has only words, small numbers, versions, hosts and paths. */
export function isPlainValue(name: string, text: string): boolean {
  if (text.length > maxPlainLength) return false
  const value = text.trim()
  // A command or a template is no secret for detection, but its arguments can be.
  if (!couldBeLiteralSecret(value) && !/^\$?\{\{|^\$\(/.test(value)) return true
  if (/[\r\n]/.test(value)) return false
  const literalText = removeVariables(value)
  if (!/[^\s*]/.test(literalText)) return true
  if (isGuardedName(name) || listAssignedNames(value).some(isGuardedName)) return false
  if (name === 'name' && (variableNamePattern.test(value) || settingPathPattern.test(value))) return true
  // The resources of a Role are long compounds, such as `customresourcedefinitions`.
  if (name === 'resources' && /^[a-z./-]+$/.test(value)) return true
  // Of such an address, detection leaves only the parts that it knows. A web address keeps its path.
  if (isDatabaseConnectionString(name, value) && !value.startsWith('http')) return true
  if (value.includes('*') && isSafeSchedule(value)) return true
  if (!identifierFieldPattern.test(name) && looksLikeChosenPassword(value)) return false
  const words = literalText.split(/\s+/)
  // Lists, assignments and tags such as `team:shop` are no prose.
  return words.filter((word) => !/[=,]|:\w/.test(word)).length <= maxWords && words.every(isPlainWord)
}

/** The values of these names are often a plain word or a small number, and still secret. */
const guardedWords = new Set(['pin', 'login', 'phrase'])

/** `ADMIN_PIN` and `simPin`, but not `SHIPPING`. */
export function isGuardedName(name: string): boolean {
  return name.split(/[^a-zA-Z]+|(?<=[a-z])(?=[A-Z])/).some((word) => guardedWords.has(word.toLowerCase()))
}

/** The names in `pin=1234`, `pin: 1234` and `--pin 1234`, but not the host in `login.example.com:443`. */
function listAssignedNames(text: string): readonly string[] {
  return text.match(/(?<![\w.-])(?:[\w.-]+(?= ?=|: )|-[\w-]+(?= )|[\w-]+(?=:))/g) ?? []
}

/** The name of a variable is a key. */
export const variableNamePattern = /^[A-Z][A-Z\d]*(?:_[A-Z\d]+)+$/

/** So is the path of a list item, by which Argo CD and Terraform set a value: `env[0].value`. */
const settingPathPattern = /^[\w.]+\[\d+\][\w.[\]]*$/

/** `$(POD_NAME)`, `${HOST}`, `$HOST`, and nginx's `$host$uri`. */
const variablePattern =
  /\$\([A-Z_\d]+\)|\$\{[\w.]+\}|(?<![a-zA-Z\d$])(?:\$(?:[a-z_]{3,24}|[A-Z_]{3,40}))+(?!\w)/g

/** Puts `*` for all that is filled in later. */
function removeVariables(text: string): string {
  return text
    .replaceAll(secretPlaceholder, '*')
    .replaceAll(templateActionPattern, (action) => (isPlainAction(action) ? '*' : action))
    .replaceAll(variablePattern, '*')
}

/** A comment in a template is the user's, like any other. */
function isPlainAction(action: string): boolean {
  return !action.includes('/*') && action.split(/[\s{}()|$"]+/).every(isPlainWord)
}

/** Here, `cluster01`, `kube-state-metrics` and `system:masters` are expected. */
const identifierFieldPattern =
  /name|kind|type|class|policy|image|host|cluster|tenant|node|app|chart|release|component|service|instance|group|subject|role|resource|mode|plugin/i

/** `sunshine42`, `admin:letmein`, or `blue-apple-tree`, `BlueAppleTree` or `1234-5678-9012`. */
function looksLikeChosenPassword(text: string): boolean {
  if (/^[a-z]{6,}\d+$/i.test(text) || /^(?!system:|arn:)\w+:[a-z]\w*$/i.test(text)) return true
  const words = /^[\w-]+$/.test(text) ? text.split(/[-_]|(?<=[a-z])(?=[A-Z])/) : []
  return words.filter((word) => word.length >= 4).length > maxWords
}

/** Their digits would not pass as parts of a name. */
const amountPatterns = [
  /^(?:\d{1,5}(?:\.\d{1,3})?|\d{1,3}0{3,9})(?:[KMGT]i?B?|ms|[smhd%]|(?:sec|min|hour|day)s?)?$/,
  /^(?:\d{1,4}[hms]){2,3}$/,
]

/** The parts of a name, a host or a path. */
const partPatterns = [
  // `debug`, `Lisbon`, `PROXY` and `oauth2`.
  /^(?:[A-Z]?[a-z]{1,16}|[A-Z]{1,14}s?)\d{0,2}$/,
  // `443`, `1a`, `k8s`, `K8S` and `v1beta1`.
  /^(?:\d{1,4}[a-z]?|[a-z]{1,2}\d{1,2}[a-z]{1,2}\d?|[A-Z]\d[A-Z]|v\d{1,4}(?:(?:alpha|beta)\d)?)$/,
  // `maxSurge` and `ClusterIP`.
  /^(?:[a-z]{2,14}|[A-Z]{2,4})?(?:[A-Z][a-z]{2,14}|API|CA|DNS|ID|IP|TLS|URL|If|In|Is|Of|On|To){1,6}s?$/,
]
/** Words hardly have these runs of letters, but random text often does. */
const unspeakablePattern = /[b-df-hj-np-tv-xz]{6}|^(?=[a-z]{8}).*[jq][^aeilosu]/

const digestPattern = /(?:^|@)sha256:[\da-f]{64}$/
const longPortPattern = /(?<=[a-z\d]):\d{5}(?=$|[/,])/g
const mailSignPattern = /@(?=[a-z\d-]+(?:\.[a-z\d-]+)+$)/

function isPlainWord(word: string): boolean {
  // Detection has judged the login and the query of an address.
  const name = /^[a-z]+:\/\//.test(word) ? word.replaceAll(/[@?&]/g, '/') : word.replace(mailSignPattern, '.')
  return name
    .replace(/^[@#]/, '')
    .replace(digestPattern, '')
    .replaceAll(longPortPattern, '')
    .split(/[=,]/)
    .every(
      (item) =>
        amountPatterns.some((pattern) => pattern.test(item)) || item.split(/[-_./:*]/).every(isPlainPart),
    )
}

export function isPlainPart(part: string): boolean {
  return part === '' || (partPatterns.some((pattern) => pattern.test(part)) && !unspeakablePattern.test(part))
}
