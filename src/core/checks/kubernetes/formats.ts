import { t } from '../../../i18n/index.ts'
import { explainAllowedRange, explainMaxLength, explainAllowedValues, type Reason } from './reasons.ts'

// Checks the format of single values as Kubernetes 1.36.2 does (apimachinery pkg/util/validation and
// pkg/apis/core/validation). Each check returns the reason why a value is invalid, or '' if it is valid.

/** What checks need to know about the cluster, and about the object that contains a value. */
export interface ValidationContext {
  /** Minor version of the host cluster's Kubernetes: 36 for 1.36. */
  readonly kubeMinor: number
  /** Labels of the pod template around the value. */
  readonly podTemplateLabels: Readonly<Record<string, string>>
  readonly isNamespaced: boolean
  /** True inside a preferred node affinity, where Kubernetes does not check the format of label values. */
  readonly allowsFreeTextAffinityValues?: boolean
  /** The names of the pod's resource claims. */
  readonly resourceClaimNames?: readonly string[]
}

export type FormatCheck<Value = string> = (value: Value, context: ValidationContext) => Reason

const maxLabelLength = 63
const maxNameLength = 253
const maxPortNameLength = 15

const dnsLabelPattern = '[a-z0-9](?:[-a-z0-9]*[a-z0-9])?'
const dnsNamePattern = `${dnsLabelPattern}(?:\\.${dnsLabelPattern})*`
/** Like a DNS label, but with underscores in the middle and one at the start, as in `_tcp`. */
const underscoreLabelPattern = '_?[a-z0-9](?:[-_a-z0-9]*[a-z0-9])?'
/** Matches one part of a sysctl, such as `ip_forward` in `net.ipv4.ip_forward`. */
const sysctlPartPattern = '[a-z0-9](?:[-_a-z0-9]*[a-z0-9])?'
/** Matches a field path such as `metadata.labels['app']`. */
const metadataFieldPattern = /^metadata\.(?<section>labels|annotations)\['(?<key>.*)'\]$/
/** Matches all printable ASCII characters except `=`. */
const relaxedEnvNamePattern = /^[ -<>-~]+$/
const strictEnvNamePattern = /^[-._a-zA-Z][-._a-zA-Z0-9]*$/

/** Creates a check that a whole text matches a pattern, and is not too long. */
function createPatternCheck(
  pattern: string,
  maxLength: number,
  reason: () => Reason,
): (text: string) => Reason {
  const regex = new RegExp(`^(?:${pattern})$`)
  return (text) => {
    if (text.length > maxLength) return explainMaxLength(maxLength)
    return regex.test(text) ? '' : reason()
  }
}

export const checkDnsLabel = createPatternCheck(
  dnsLabelPattern,
  maxLabelLength,
  () => t`use lowercase letters, digits and "-", with a letter or digit at both ends`,
)
const checkRfc1035Label = createPatternCheck(
  '[a-z](?:[-a-z0-9]*[a-z0-9])?',
  maxLabelLength,
  () => t`use lowercase letters, digits and "-", starting with a letter`,
)
const invalidDnsNameReason = (): Reason => t`use a DNS name of lowercase letters, digits, "-" and "."`
export const checkDnsSubdomain = createPatternCheck(dnsNamePattern, maxNameLength, invalidDnsNameReason)
const checkWildcardName = createPatternCheck(`\\*\\.${dnsNamePattern}`, maxNameLength, invalidDnsNameReason)
/** Checks a DNS name that may start with a wildcard, such as `*.example.com`. */
export const checkHostNameFormat = (text: string): Reason =>
  text.includes('*') ? checkWildcardName(text) : checkDnsSubdomain(text)
const checkNameWithUnderscores = createPatternCheck(
  `${underscoreLabelPattern}(?:\\.${underscoreLabelPattern})*`,
  maxNameLength,
  invalidDnsNameReason,
)

/**
 * Checks a DNS search domain of a pod. From Kubernetes 1.33 on, it may have underscores, or be just a dot.
 */
export const checkSearchDomain: FormatCheck = (text, { kubeMinor }) => {
  const nameWithoutFinalDot = text.replace(/\.$/, '')
  if (kubeMinor < 33) return checkDnsSubdomain(nameWithoutFinalDot)
  const isValid = text === '.' || checkNameWithUnderscores(nameWithoutFinalDot) === ''
  return isValid ? '' : invalidDnsNameReason()
}

/** Names of Services may start with a digit from Kubernetes 1.36 on. */
export const checkServiceNameFormat: FormatCheck = (text, { kubeMinor }) =>
  kubeMinor >= 36 ? checkDnsLabel(text) : checkRfc1035Label(text)

export const checkLabelValueFormat = createPatternCheck(
  '(?:[A-Za-z0-9](?:[-A-Za-z0-9_.]*[A-Za-z0-9])?)?',
  maxLabelLength,
  () => t`a label value has letters, digits, "-", "_" and ".", with a letter or digit at both ends`,
)
const checkUnprefixedLabelKey = createPatternCheck(
  '[A-Za-z0-9](?:[-A-Za-z0-9_.]*[A-Za-z0-9])?',
  maxLabelLength,
  () => t`a key has letters, digits, "-", "_" and ".", with a letter or digit at both ends`,
)

/** Checks a key such as `app` or `example.com/app`. */
export function checkLabelKeyFormat(text: string): Reason {
  if (!text.includes('/')) return checkUnprefixedLabelKey(text)
  const [prefix = '', name = '', ...extraParts] = text.split('/')
  if (extraParts.length > 0) return t`a key can have at most one "/"`
  const isPrefixValid = checkDnsSubdomain(prefix) === ''
  return isPrefixValid ? checkUnprefixedLabelKey(name) : t`the part of a key before "/" must be a DNS name`
}

export const checkAnnotationKeyFormat = (text: string): Reason => checkLabelKeyFormat(text.toLowerCase())

const checkDataKeyCharacters = createPatternCheck(
  '[-._a-zA-Z0-9]+',
  maxNameLength,
  () => t`a key has letters, digits, "-", "_" and "."`,
)
/** Keys of Secrets and ConfigMaps. */
export function checkDataKeyFormat(text: string): Reason {
  const characterReason = checkDataKeyCharacters(text)
  if (characterReason !== '') return characterReason
  return text === '.' || text.startsWith('..') ? t`a key must not start with ".."` : ''
}

/** Checks that a name can be one segment of a URL path. */
export function checkPathSegmentName(text: string): Reason {
  const isInvalid = text === '.' || text === '..' || /[/%]/.test(text)
  return isInvalid ? t`a name must not contain "/" or "%"` : ''
}

/**
 * Turns the check of a name into a check of `generateName`. That is only a prefix, so it may end with a dash.
 * Like Kubernetes, the check replaces a final dash and the character before it with a letter: `web-` is
 * checked as `wea`.
 */
export const createGenerateNameCheck =
  (checkName: (text: string) => Reason) =>
  (text: string): Reason =>
    checkName(text.replace(/.-$/, 'a'))

export const createEnumCheck =
  (...words: readonly string[]) =>
  (text: string): Reason =>
    words.includes(text) ? '' : explainAllowedValues(words)
export const createRangeCheck =
  (min: number, max = Infinity) =>
  (value: number): Reason =>
    value >= min && value <= max ? '' : explainAllowedRange(min, max)

/** Creates a check that returns the reason of the first invalid item. */
export const createListCheck =
  <Value>(checkItem: FormatCheck<Value>): FormatCheck<readonly Value[]> =>
  (values, context) =>
    values.map((value) => checkItem(value, context)).find((reason) => reason !== '') ?? ''

export const checkPortNumber = createRangeCheck(1, 65_535)

export function checkPortName(text: string): Reason {
  const hasOnlyValidCharacters = /^[-a-z0-9]+$/.test(text)
  const hasLetter = /[a-z]/.test(text)
  const hasMisplacedDash = /--|^-|-$/.test(text)
  const isValid = text.length <= maxPortNameLength && hasOnlyValidCharacters && hasLetter && !hasMisplacedDash
  return isValid
    ? ''
    : t`a port name has at most 15 lowercase letters, digits and single "-", and at least one letter`
}

export const checkPortNumberOrName = (value: number | string): Reason =>
  typeof value === 'number' ? checkPortNumber(value) : checkPortName(value)

export function checkCountOrPercentage(value: number | string): Reason {
  if (typeof value === 'number') return createRangeCheck(0)(value)
  return /^\d+%$/.test(value) ? '' : t`use a number or a percentage such as 50%`
}
export function checkCountOrMax100Percent(value: number | string): Reason {
  const formatReason = checkCountOrPercentage(value)
  if (formatReason !== '') return formatReason
  return typeof value === 'string' && Number.parseInt(value) > 100 ? t`a percentage is at most 100%` : ''
}

export const checkNoParentFolder = (path: string): Reason =>
  path.split('/').includes('..') ? t`a path must not contain ".."` : ''
export const checkRelativePath = (path: string): Reason =>
  path.startsWith('/') ? t`the path must be relative` : checkNoParentFolder(path)
/** Checks that a path is relative and does not start with two dots. For example, `..data` is invalid. */
export function checkProjectedFilePath(path: string): Reason {
  const relativePathReason = checkRelativePath(path)
  if (relativePathReason !== '') return relativePathReason
  return path.startsWith('..') ? t`a path must not contain ".."` : ''
}

/** Checks the key in a field path such as `metadata.labels['app']`, if it has one. */
export function checkMetadataKeyInFieldPath(fieldPath: string): Reason {
  const { section, key } = metadataFieldPattern.exec(fieldPath)?.groups ?? {}
  if (key === undefined) return ''
  return section === 'labels' ? checkLabelKeyFormat(key) : checkAnnotationKeyFormat(key)
}

/** Kubernetes 1.32 relaxed the names of environment variables. */
export const checkEnvVariableName: FormatCheck = (text, { kubeMinor }) => {
  const isValid =
    kubeMinor >= 32
      ? relaxedEnvNamePattern.test(text)
      : strictEnvNamePattern.test(text) && !text.startsWith('..') && text !== '.'
  return isValid ? '' : t`this is not a valid name of an environment variable`
}
export const checkSysctlName = createPatternCheck(
  `(?:${sysctlPartPattern}[./])*${sysctlPartPattern}`,
  maxNameLength,
  () => t`this is not a valid name of a sysctl`,
)
export const checkHeaderName = createPatternCheck(
  '[-A-Za-z0-9]+',
  Infinity,
  () => t`a header name has letters, digits and "-"`,
)
