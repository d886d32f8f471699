import { secretPlaceholder } from '../../text/values/placeholders.ts'

// Heuristics that decide from a name and its value whether the value is a secret, for redaction:
// `DB_PASSWORD=abc` is one, but `secretName: db` and `token: $TOKEN` are not.
//
// The file has three parts: tests of a value alone, tests of a name alone, and the decisions that combine
// both.

// Tests of a value alone.

/** Our stand-in for a value that the files lack: `${Secret db, key url}`, `${patch 3fa2 from spec.size}`. */
export const unreadValuePlaceholderRegexSource = String.raw`\$\{(?:Secret|ConfigMap|patch) [\w ,./-]{1,600}\}`
const unreadValuePattern = new RegExp(`^${unreadValuePlaceholderRegexSource}$`)

export const isUnreadValuePlaceholder = (text: string): boolean => unreadValuePattern.test(text)

/** Values that stand where a secret could be, but reveal none. */
const nonSecretValuePatterns = [
  // A switch or a mask: `true`, `none`, `***`.
  /^(?:true|false|yes|no|on|off|none|null|~|auto|enabled|disabled|required|optional|\*+|…)$/i,
  // A command or a Kubernetes variable: `$(TOKEN)`.
  /^\$\([^\n]*\)$/,
  // `${TOKEN}`, but not `${TOKEN:-abc}`, whose default may be a secret.
  /^\$\{[\w.:/-]*(?<!:-[\w.:/-]{1,200})\}$/,
  // `$TOKEN`.
  /^\$[A-Z_]+$/,
  // A template, also on several lines: `{{ .Values.token }}`, `${{ secrets.TOKEN }}`.
  /^\$?\{\{[^]*\}\}$/,
  // A hint: `<your password>` or `<PASSWORD>`.
  /^<[a-z _.-]*>$/,
  /^<[A-Z _-]+>$/,
  // How Argo CD refers to an entry of its Secret: `$oidc.clientSecret`.
  /^\$[a-z]+[.-][a-z.-]*(?:secret|token|password|key)$/i,
  unreadValuePattern,
]

/**
 * Whether a string can be a secret itself: not empty, not a switch, and not a variable or template that
 * provides the secret later.
 */
export function couldBeLiteralSecret(text: string): boolean {
  const value = text.trim()
  if (value === '' || value === secretPlaceholder) return false
  return !nonSecretValuePatterns.some((pattern) => pattern.test(value))
}

const minRandomPasswordLength = 6

/** Whether a word has a letter, and also a digit, an inner symbol or odd capitals (`aBCd`). */
export const looksLikeRandomPassword = (word: string): boolean =>
  word.length >= minRandomPasswordLength &&
  !/\s/.test(word) &&
  /[a-z]/i.test(word) &&
  /\d|[!#$%^&*+?@]\w|[a-z][A-Z]{2}[a-z]/.test(word)

const minLetterDigitPairs = 3

/**
 * Whether a value looks like hexadecimal, base64, a UUID or a run of capitals: long, and unlike the words of
 * a name or a path.
 */
export function looksLikeEncodedBytes(text: string): boolean {
  const isLongAndEncoded = /^[\w+/-]{16,}={0,2}$/.test(text)
  if (!isLongAndEncoded) return false
  const isAllCapitals = /^[A-Z]+$/.test(text)
  const letterDigitPairs = text.match(/\d[a-z]|[a-z]\d/gi) ?? []
  return isAllCapitals || letterDigitPairs.length >= minLetterDigitPairs
}

/**
 * Whether a text looks like the name of a Kubernetes object, with or without namespace: `db` or `prod/db`.
 */
export const looksLikeObjectName = (text: string): boolean =>
  /^[a-z\d][a-z\d.-]*(?:\/[a-z\d.-]+)?$/.test(text)

/** Whether a text is a lower-case path that starts with `/`, `./` or `~/`. */
export const isFilePath = (text: string): boolean => /^[.~]?\/[a-z\d._/-]*$/.test(text)

/**
 * Whether a value is like `3600` or `1h30m`. Under a secret-like name, that is usually a setting such as a
 * lifetime.
 */
export const isSmallNumberOrDuration = (text: string): boolean =>
  /^(?:\d{1,4}|(?:\d{1,6}(?:ms|[smhd])){1,4})$/.test(text)

// Tests of a name alone.

/** Only this many characters at the end of a name are examined. */
export const maxExaminedNameLength = 300

/**
 * Whether a setting, variable, flag or field of this name contains a secret (`DB_PASSWORD`, `apiKey`) rather
 * than a reference to one. Ignores a domain before a `/`.
 */
export function doesNameSuggestSecret(name: string): boolean {
  // An annotation such as `checksum/secret` holds only a hash of the secret.
  if (name.startsWith('checksum/')) return false
  const localName = name.slice(name.lastIndexOf('/') + 1).slice(-maxExaminedNameLength)
  // The tests go from the specific to the general, and the first that applies decides.
  if (isWellKnownSecretName(localName)) return true
  if (isReferenceName(localName)) return false
  if (endsInShortSecretWord(localName)) return true
  return secretWordPattern.test(localName) && !harmlessEndingPattern.test(localName)
}

/** Names of a key or a file with keys: `tls.key`, `appKey`, `.dockerconfigjson`. */
const keyFileNamePattern =
  /^(?:tls\.key|(?:app|application|certificate)[-_]?key|\.docker(?:cfg|configjson))$/i

/** A variable such as `LICENSE` or `VAULT_LICENSE`. In lower case, it is usually the licence of a program. */
const licenceVariablePattern = /^(?:[A-Z\d_]+_)?LICEN[CS]E$/

const wellKnownSecretNamePatterns = [
  licenceVariablePattern,
  // IDs that are secret: `accessKeyId`, `secret_id`.
  /access[-_]?key[-_]?id$|secret[-_]id$|(?:vault|role)secretid$/i,
  keyFileNamePattern,
  // `secretKey` or `SECRET_KEY`.
  /secret[-_]?key$/i,
  // Variables such as `STRIPE_KEY`, but not public keys or lookup keys such as `PUBLIC_KEY` and
  // `TOPOLOGY_KEY`.
  /^[A-Z\d_]+(?<!PUBLIC|PUB|CACHE|PARTITION|SORT|TOPOLOGY|LABEL|TAINT|ANNOTATION|PRIMARY|ROUTING|OBJECT)_KEY$/,
]

function isWellKnownSecretName(name: string): boolean {
  return wellKnownSecretNamePatterns.some((pattern) => pattern.test(name))
}

/** Names whose value says where a secret is, or is derived from a secret. */
const referenceNamePatterns = [
  // The name of a Secret: `imagePullSecret`, `tlsSecret`, `envFromSecret`.
  /(?:pull|tls|cert|certificate|ca|registry|existing|external|env(?:vars|from)?)[-_]?secret$/i,
  // Something that exists in the cluster already: `existingToken`.
  /(?:^|\.)existing/i,
  // The key of an entry in a Secret: `passwordKey`.
  /(?:password|token)key$/i,
  // An annotation for the Vault agent, whose value is a path in Vault: `agent-inject-secret-db`.
  /^agent-inject-/i,
  // The name of an etcd cluster, which all its members share.
  /initial[-_]cluster[-_]token$/i,
  // A hash: `checksumToken`.
  /^checksum/i,
  // The name of a data file or source file: `secret.yaml`, `token.go`.
  /\.(?:ya?ml|json|go)$/i,
]

function isReferenceName(name: string): boolean {
  return referenceNamePatterns.some((pattern) => pattern.test(name))
}

/**
 * A short word such as `pass` must be the last word of the name: `DB_PASS` and `dbPass`, but not `bypass`.
 */
function endsInShortSecretWord(name: string): boolean {
  // `pass`, `DB_PWD`, `github-pat` (a personal access token), or a known name without a separator: `rootpw`.
  const anyCasePattern =
    /(?:^|[-_.])(?:pass|pwd?|psk|creds)$|[-_.](?:pat|auth|salt)$|^(?:pgpass|dbpass|requirepass|masterauth|bindpw|rootpw)$/i
  const camelCasePattern = /[a-z\d](?:Pass|Pwd?|PAT|Pat|Creds)$/
  return anyCasePattern.test(name) || camelCasePattern.test(name)
}

const secretWordPattern = new RegExp(
  [
    'pass(?:wor[dt]|wd|phrase|code)',
    'token(?!iz|review)', // Not `tokenizer` or `tokenReview`.
    'secret(?!sman|ary)', // Not `secretsManager` or `secretary`.
    'credential',
    // `key` counts only with a word that makes it secret: `apiKey`, `private_key`, `client-key-data`.
    '(?:private|access|api|encryption|signing|ssh|client|licen[cs]e|shared|account|master|auth|deploy|storage|unseal|preshared|fernet|hmac|jwt|aes|crypto?|cipher|gossip)[-_.]?key',
    'key[-_]data$',
  ].join('|'),
  'i',
)

/** Endings of names that are about a secret, but do not hold it. */
const harmlessEndings = [
  // Where the secret is: `secretName`, `tokenFile`.
  'names?|namespaces?|refs?|secrets|files?|paths?|dir|mounts?|ur[il]|endpoint|store|selector|id|arn|header|field',
  // How long it lasts: `tokenTtl`.
  'ttl|seconds|duration|period|interval|timeout|lifetime|expiration|expiry|expires',
  // What it is like: `tokenType`, `passwordLength`.
  'format|class|type|kind|version|length|prefix|suffix|template|labels?|annotations?|alg|algo|algorithms?',
  // Who issues it, and for whom: `tokenIssuer`.
  'issuer|provider|audiences?',
  // How it is used: `secretEnabled`, `apiKey.createRBAC`, `--concurrent-serviceaccount-token-syncs`.
  'enabled|method|mode|policy|createrbac|syncs',
]
const harmlessEndingPattern = new RegExp(`(?:${harmlessEndings.join('|')})$`, 'i')

/** `DB_PASSWORD`, `passphrase` or `rootpw`. */
const passwordNamePattern = /pass(?:wor[dt]|wd|phrase|code)?$|pwd?$/i

export const doesNameSuggestPassword = (name: string): boolean => passwordNamePattern.test(name)

/** `routing_key`, `erlangCookie` or `salt`. */
const generatedKeySuffixPattern = /(?:[-_.]key|cookie|seed|pepper|salt)$/i
/** `routingKey`, but not `monkey`. */
const camelCaseKeySuffixPattern = /[a-z]Key$/
/**
 * Keys that are public or only identify something: `publicKey`, `siteKey`, `hostKey`, `cacheKey`, `kmsKey`.
 */
const harmlessKeyWordPattern = /pub|site|host|cache|kms/i

/**
 * Whether a name is ambiguous, so that the value must decide: `routing_key` and `erlangCookie` hold secrets,
 * but `topologyKey` and `sessionCookie: sid` do not.
 */
export function mayNameHoldGeneratedKey(name: string): boolean {
  const hasKeySuffix = generatedKeySuffixPattern.test(name) || camelCaseKeySuffixPattern.test(name)
  return hasKeySuffix && !harmlessKeyWordPattern.test(name)
}

// Decisions by name and value.

/** The name of an algorithm, as in `jwtToken: RS256` or `password_encryption: scram-sha-256`. */
const algorithmPattern =
  /^(?:[HREP]S(?:256|384|512)|(?:scram-|hmac-)?sha-?(?:1|256|512)|md5|[bs]crypt|argon2(?:id?)?|pbkdf2|aes-?(?:128|256)?-?(?:gcm|cbc)|ed25519|ecdsa|rsa)$/i
/** Names whose value is a login such as `root:abc`, for etcdctl and curl: `ETCDCTL_USER`, `proxy-user`. */
const loginNamePattern = /(?:etcdctl|etcd|proxy)[-_]user$/i
/** The `root:` of `root:abc`. */
const loginUserPattern = /^[^:]*:?/

/**
 * Whether a value is a secret because of its name. Some names have a second meaning, which the value reveals.
 */
export function doNameAndValueSuggestSecret(name: string, value: string): boolean {
  if (algorithmPattern.test(value) || looksLikeMountedFile(value)) return false
  if (mayNameHoldGeneratedKey(name) && looksLikeEncodedBytes(value)) return true
  // `auth` holds a login in a Docker config, but is often just the name of a method.
  if (name === 'auth') return looksLikeDockerLogin(value)
  if (loginNamePattern.test(name)) {
    const password = value.replace(loginUserPattern, '')
    return couldBeLiteralSecret(password)
  }
  if (!doesNameSuggestSecret(name) || !couldBeLiteralSecret(value)) return false
  return !doesValueDisproveName(name, value)
}

/** `/etc/TLS/tls.key`, `./key.pem` or `~/.ssh/id_rsa`. */
const anyCasePathPattern = /^[.~]?(?:\/[\w.-]+)+$/
/** A path that starts like `/etc/`, or ends like `.pem`. */
const usualFolderOrExtensionPattern =
  /^\/(?:etc|var|run|mnt|opt|home|root|tmp|vault|secrets?|config|data|app)\/|\.(?:json|ya?ml|pem|key|crt|txt|conf)$/

/**
 * Whether a text is a path with a usual folder or extension. A leading slash is not enough, because a
 * password may begin with one too.
 */
function looksLikeMountedFile(text: string): boolean {
  return anyCasePathPattern.test(text) && usualFolderOrExtensionPattern.test(text)
}

/** Base64, or `user:password`. */
const dockerLoginPattern = /^(?:[\w+/-]{8,}={0,2}|\w+:[^\s/]+)$/
const base64BlockLength = 4

function looksLikeDockerLogin(text: string): boolean {
  if (!dockerLoginPattern.test(text)) return false
  const hasBase64Length = text.length % base64BlockLength === 0
  return (hasBase64Length || looksLikeRandomPassword(text)) && couldBeLiteralSecret(text)
}

/** `auth` or `basicAuth`, whose value may be just a method such as `basic`. */
const authSuffixPattern = /auth$/i
/** `basic`, `oidc` or `https://login.example.com`. */
const authMethodOrUrlPattern = /^(?:basic|digest|bearer|oidc|ldap|oauth2?|token|password|\d|https?:.*)$/i
/** `tls.key` or `app-key`. */
const lowerCaseNamePattern = /^[a-z._-]+$/

const publicLicencePatterns = [
  // Consent or an edition.
  /^(?:[01]|accept(?:-[a-z]+)+)$/i,
  /^(?:[A-Z]?[a-z]{1,11}|[A-Z]{1,12})$/,
  // The name or the text of an open licence.
  /^(?:cc-by\S*|(?:apache|bsd|busl|sspl|[al]?gpl|mpl)[- ]?v?\d\S*)$|\bCopyright\s/i,
  // Where the licence is: `license.txt`, or a URL without a login or a query.
  /^[\w-]+\.(?:txt|md|json|key|\w*lic)$|^(?:https?|file):\/\/[\w./-]+$/,
]

const etcdTokenKindPattern =
  /^(?:simple|jwt(?:,(?:(?:pub|priv)-key=\/[\w./-]+|(?:sign-method|ttl)=\w{1,8}))*)$/

/** Whether a value is harmless, although its name alone suggests a secret. */
function doesValueDisproveName(name: string, value: string): boolean {
  if (authSuffixPattern.test(name)) return authMethodOrUrlPattern.test(value)
  // `appKey: /keys/app` and `appKey: app-key` only say where the key is stored.
  if (keyFileNamePattern.test(name)) return isFilePath(value) || lowerCaseNamePattern.test(value)
  if (licenceVariablePattern.test(name))
    return publicLicencePatterns.some((pattern) => pattern.test(value)) || isFilePath(value)
  // The flag `--auth-token` of etcd chooses a kind of token. The options of `jwt` name files.
  if (/^(?:etcd_)?auth[-_]token$/i.test(name) && etcdTokenKindPattern.test(value)) return true
  // `PWD` is also the working directory.
  if (name === 'PWD') return isFilePath(value)
  // The `proxy_pass` of nginx has a URL, and not a password.
  if (/^proxy.pass$/i.test(name)) return value.includes('://')
  // External Secrets and many charts use `secretKey` or `…SecretKey` for the name of an entry in a Secret.
  if (/[sS]ecretKey$/.test(name)) return looksLikeSecretEntryName(value)
  // `token: 24h` is a lifetime. But `password: 24h` and `token: 1234` may be secrets.
  const isBareNumber = /^\d+$/.test(value)
  const isDuration = isSmallNumberOrDuration(value) && !isBareNumber
  return isDuration && !doesNameSuggestPassword(name)
}

/** Whether a value looks like `tls.key` or `postgresAdminPassword`, and not like random letters. */
function looksLikeSecretEntryName(text: string): boolean {
  const hasOnlyNameCharacters = /^[a-z][a-z._-]{0,40}$/i.test(text)
  if (!hasOnlyNameCharacters) return false
  const hasLongRunOfLetters = /[a-z]{20}/i.test(text)
  const endsInKnownWord = /(?:Key|Password|Token|Secret|String|Name|Id|Url)$/.test(text)
  return !hasLongRunOfLetters || endsInKnownWord
}

/** Fields that name a Kubernetes object: `name`, `storageClassName`, `targetNamespace`. */
const objectNameFieldPattern =
  /^(?:name|namespace)$|(?:release|[cC]lass|[sS]ecret|[aA]ccount|[sS]ervice|[cC]luster|[cC]laim)Name$|Namespace$/
/** `okta:admins@corp.example`. */
const rbacSubjectPattern = /^[\w-]+:[\w:.+-]+@[\w.-]+\.[a-z]+$/i

/**
 * Whether the field holds the name of a Kubernetes object or of an RBAC subject, and its value looks like
 * one.
 */
export const isObjectNameField = (fieldName: string, value: string): boolean =>
  objectNameFieldPattern.test(fieldName) && (looksLikeObjectName(value) || rbacSubjectPattern.test(value))
