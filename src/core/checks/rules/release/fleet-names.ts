import { t } from '../../../../i18n/index.ts'
import { getFleetIfSupported, namePlaceholder, replaceName } from '../../../cluster/assumptions/fleet.ts'
import { findApiDnsName } from '../../../cluster/topology/network/api-name.ts'
import { isEnabledWithExampleHostname } from '../../../cluster/topology/missing-values.ts'
import { valuePaths } from '../../../cluster/topology/paths.ts'
import type { Edit } from '../../../config.ts'
import { extractUncheckedHost, isHostName } from '../../../text/formats/host-name.ts'
import type { JsonObject, Path } from '../../../text/json.ts'
import { groupItems } from '../../../text/values/group-by.ts'
import { listScalars } from '../../../text/values/list-scalars.ts'
import { isPathPrefix, splitDottedPath, read } from '../../../text/values/tree.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import type { Fix, RawFinding, RuleContext } from '../../engine/rule.ts'

// A "fleet" is a group of virtual clusters that share one values file. In that file, a placeholder
// (`each-vcluster`) stands for the name of each cluster. These checks find addresses and Secrets that lack
// the placeholder, so that all clusters would share them.

interface StringSetting {
  readonly path: Path
  readonly text: string
}

/**
 * Matches the dotted paths of the settings that may repeat an address, such as the names in the certificate.
 */
const addressSettingPattern =
  /^(?:exportKubeConfig|controlPlane\.(?:ingress|tlsRoute|service|proxy|endpoint|backingStore))\b/

/**
 * Matches the database name of a data source: `kine` in `postgres://host/kine?sslmode=require`. The name
 * follows a single slash, and only a query may follow the name. That query must have no `@`, so that a part
 * of the password in `postgres://user:a/b?c@host` is not taken for the name.
 */
const databaseNamePattern = /(?<=[^/]\/)[-\w]+(?=(?:\?[^@]*)?$)/

/** We take the last two labels of a host name as its domain, such as `example.com`. */
const domainLabelCount = 2

const externalDnsPath = [
  ...splitDottedPath('controlPlane.service.annotations'),
  'external-dns.alpha.kubernetes.io/hostname',
]
const firstCertificateNamePath = splitDottedPath('controlPlane.proxy.extraSANs.0')

/** Reports kubeconfig Secrets that would have the same name and namespace for all virtual clusters. */
export function checkSharedSecrets(context: RuleContext): readonly RawFinding[] {
  const secretPaths = [
    splitDottedPath('exportKubeConfig.secret'),
    ...listAdditionalSecretPaths(context.values),
  ]
  return secretPaths.flatMap((secretPath) => checkSharedSecret(context, secretPath))
}

function checkSharedSecret({ values, release }: RuleContext, secretPath: Path): readonly RawFinding[] {
  const namePath = [...secretPath, 'name']
  const secretName = read.string(values, namePath)
  const namespace = read.string(values, [...secretPath, 'namespace'])
  // Without a namespace, each virtual cluster uses its own.
  if (secretName === '' || namespace === '') return []
  if (hasNamePlaceholder(secretName) || hasNamePlaceholder(namespace)) return []
  const newSecretName = containsWord(secretName, release.name)
    ? replaceName(secretName, release.name, namePlaceholder)
    : `${secretName}-${namePlaceholder}`
  return [
    {
      paths: [namePath],
      message: t`All virtual clusters would overwrite each other in this Secret. Put ${namePlaceholder} into its name.`,
      fix: fix.toConfirm(t`Insert ${namePlaceholder}`, editValue.set(namePath, newSecretName)),
    },
  ]
}

/** Reports each address that all virtual clusters would share. */
export function checkSharedAddresses(context: RuleContext): readonly RawFinding[] {
  const { values } = context
  const pathGroups = groupItems(findSharedAddressPaths(values), (path) => getFindingKey(values, path))
  return [...pathGroups.values()].map((addressPaths) => reportSharedAddress(context, addressPaths))
}

/**
 * Addresses with the same key share one finding. Each backing store has its own key. Addresses of the API are
 * grouped by host name, and those without a readable host name form one group.
 */
function getFindingKey(values: JsonObject, addressPath: Path): string {
  if (isBackingStoreSetting(addressPath)) return addressPath.join('.')
  return extractUncheckedHost(read.string(values, addressPath)) ?? ''
}

function reportSharedAddress(context: RuleContext, addressPaths: readonly Path[]): RawFinding {
  const [mainPath = []] = addressPaths
  const message = isBackingStoreSetting(mainPath)
    ? t`All virtual clusters would overwrite each other in this store. Put ${namePlaceholder} into its address: each gets its own name there.`
    : t`All virtual clusters would have this address. Put ${namePlaceholder} into it: each gets its own name there.`
  const isDataSource = isPathPrefix(valuePaths.externalDataSource, mainPath)
  const edits = isDataSource ? buildDatabaseNameEdits(context) : buildHostnameEdits(context, mainPath)
  if (edits.length === 0) return { paths: addressPaths, message }
  return { paths: addressPaths, message, fix: fix.toConfirm(t`Insert ${namePlaceholder}`, ...edits) }
}

/** Finds the addresses that must differ for each virtual cluster, but lack the placeholder. */
function findSharedAddressPaths(values: JsonObject): readonly Path[] {
  return [...listApiAddressPaths(values), ...listBackingStoreAddressPaths(values)].filter((path) => {
    const address = read.string(values, path)
    // `localhost` always means the caller's own machine or pod, so the virtual clusters do not share it.
    const isLocal = address.includes('//localhost')
    return address !== '' && !isLocal && !hasNamePlaceholder(address)
  })
}

/** Lists the settings that can hold the address of the virtual cluster's API. */
function listApiAddressPaths(values: JsonObject): readonly Path[] {
  const addressPaths: Path[] = []
  const exposureSectionPaths = [
    ['controlPlane', 'ingress'],
    ['controlPlane', 'tlsRoute'],
  ]
  for (const sectionPath of exposureSectionPaths) {
    const isEnabled = read.isTrue(values, [...sectionPath, 'enabled'])
    // The chart's example host, `my-host.com`, is a value that the user has yet to fill in, and no real
    // address.
    const hasRealHost = isEnabled && !isEnabledWithExampleHostname(values, sectionPath)
    if (hasRealHost) addressPaths.push([...sectionPath, 'host'])
  }
  addressPaths.push(
    externalDnsPath,
    splitDottedPath('controlPlane.endpoint'),
    splitDottedPath('exportKubeConfig.server'),
  )
  for (const secretPath of listAdditionalSecretPaths(values)) {
    addressPaths.push([...secretPath, 'server'])
  }
  // The first extra name in the certificate counts only if it is the DNS name under which clients reach the
  // API.
  const isCertificateNameOfApi =
    findApiDnsName(values)?.name === read.string(values, firstCertificateNamePath)
  if (isCertificateNameOfApi) addressPaths.push(firstCertificateNamePath)
  return addressPaths
}

function listBackingStoreAddressPaths(values: JsonObject): readonly Path[] {
  const addressPaths: Path[] = []
  if (read.isTrue(values, valuePaths.externalDatabaseEnabled))
    addressPaths.push(valuePaths.externalDataSource)
  if (read.isTrue(values, valuePaths.externalEtcdEnabled))
    addressPaths.push([...valuePaths.externalEtcd, 'endpoint'])
  return addressPaths
}

/**
 * Inserts the placeholder into the database name: `postgres://db/kine` becomes `postgres://db/each-vcluster`.
 */
function buildDatabaseNameEdits({ values, release }: RuleContext): readonly Edit[] {
  const dataSource = read.string(values, valuePaths.externalDataSource)
  const newDataSource = dataSource.replace(databaseNamePattern, (databaseName) =>
    containsWord(databaseName, release.name)
      ? replaceName(databaseName, release.name, namePlaceholder)
      : namePlaceholder,
  )
  return newDataSource === dataSource ? [] : [editValue.set(valuePaths.externalDataSource, newDataSource)]
}

/** Inserts the placeholder into the host name of an address, in all settings that repeat this host name. */
function buildHostnameEdits({ values, overrides, release }: RuleContext, addressPath: Path): readonly Edit[] {
  const hostname = extractUncheckedHost(read.string(values, addressPath)) ?? ''
  if (!isHostName(hostname)) return []
  const newHostname = insertPlaceholderIntoHostname(hostname, release.name)
  const edits: Edit[] = []
  for (const { path, text } of listStringSettings(overrides)) {
    const isSameAddress =
      addressSettingPattern.test(path.join('.')) && extractUncheckedHost(text) === hostname
    // The extracted host name is in lowercase, so it cannot be replaced in a text that has it in capitals.
    if (isSameAddress && text.includes(hostname))
      edits.push(editValue.set(path, text.replace(hostname, newHostname)))
  }
  return edits
}

/**
 * Suggests a host name that differs for each cluster, and keeps the domain. The examples are for the release
 * `shop`.
 */
function insertPlaceholderIntoHostname(hostname: string, releaseName: string): string {
  // `shop.vcluster-shop` is the Service with its namespace, so both parts change.
  const isServiceName = hostname.startsWith(`${releaseName}.vcluster-${releaseName}`)
  if (isServiceName) return replaceName(hostname, releaseName, namePlaceholder)

  const labels = hostname.split('.')
  const subdomains = labels.slice(0, -domainLabelCount)
  // `shop` becomes `each-vcluster`, and `example.com` becomes `each-vcluster.example.com`.
  if (subdomains.length === 0)
    return hostname === releaseName ? namePlaceholder : `${namePlaceholder}.${hostname}`

  for (const [index, subdomain] of subdomains.entries()) {
    if (!containsWord(subdomain, releaseName)) continue
    // `api.shop.example.com` becomes `api.each-vcluster.example.com`.
    return labels.with(index, replaceName(subdomain, releaseName, namePlaceholder)).join('.')
  }
  // `api.example.com` becomes `each-vcluster.example.com`.
  return labels.with(0, namePlaceholder).join('.')
}

/** Reports names that the user may expect to be replaced, but that stay as they are. */
export function checkUnreplacedNames(context: RuleContext): readonly RawFinding[] {
  return getFleetIfSupported(context.cluster)
    ? checkReleaseNameInFleet(context)
    : checkPlaceholderWithoutFleet(context)
}

/**
 * Reports addresses that contain the release name. Users may expect each cluster to get its own name there,
 * because an early version of this tool (1.1.0) did that.
 */
function checkReleaseNameInFleet({ values, overrides, release }: RuleContext): readonly RawFinding[] {
  // `checkSharedAddresses` already reports these.
  const reportedHostnames = new Set(
    findSharedAddressPaths(values).map((path) => extractUncheckedHost(read.string(values, path))),
  )
  return listStringSettings(overrides)
    .filter(({ text }) => looksLikeAddress(text) && !reportedHostnames.has(extractUncheckedHost(text)))
    .filter(({ text }) => containsWord(text, release.name) && !hasNamePlaceholder(text))
    .map((setting) => ({
      paths: [setting.path],
      message: t`All virtual clusters get this value with ${release.name} in it. Write ${namePlaceholder} where each needs its own name.`,
      fix: buildReplaceWordFix([setting], { oldWord: release.name, newWord: namePlaceholder }),
    }))
}

/** Reports the placeholder in the values of a single virtual cluster, where nothing replaces it. */
function checkPlaceholderWithoutFleet({ overrides, release }: RuleContext): readonly RawFinding[] {
  // If the release itself has such a name, the word is meant literally.
  if (hasNamePlaceholder(release.name)) return []
  const settings = listStringSettings(overrides).filter(({ text }) => hasNamePlaceholder(text))
  if (settings.length === 0) return []
  return [
    {
      paths: settings.map(({ path }) => path),
      severity: 'warning',
      message: t`${namePlaceholder} stands for the name only if you install several virtual clusters.`,
      fix: buildReplaceWordFix(settings, { oldWord: namePlaceholder, newWord: release.name }),
    },
  ]
}

function buildReplaceWordFix(
  settings: readonly StringSetting[],
  { oldWord, newWord }: { oldWord: string; newWord: string },
): Fix {
  const edits = settings.map(({ path, text }) => editValue.set(path, replaceName(text, oldWord, newWord)))
  return fix.toConfirm(t`Insert ${newWord}`, ...edits)
}

function listStringSettings(overrides: JsonObject): readonly StringSetting[] {
  const settings: StringSetting[] = []
  for (const [path, value] of listScalars(overrides)) {
    if (typeof value === 'string') settings.push({ path, text: value })
  }
  return settings
}

function listAdditionalSecretPaths(values: JsonObject): readonly Path[] {
  const listPath = splitDottedPath('exportKubeConfig.additionalSecrets')
  return read.list(values, listPath).map((_, index) => [...listPath, String(index)])
}

function isBackingStoreSetting(path: Path): boolean {
  return path.includes('backingStore')
}

function looksLikeAddress(text: string): boolean {
  const hasDotOrSlash = /[./]/.test(text)
  const hasSpaceOrComma = /[\s,]/.test(text)
  return hasDotOrSlash && !hasSpaceOrComma
}

function hasNamePlaceholder(text: string): boolean {
  return containsWord(text, namePlaceholder)
}

/**
 * Checks whether a text has a word that `replaceName` would replace: `shop.example.com` has `shop`, but
 * `workshop.example.com` does not.
 */
function containsWord(text: string, word: string): boolean {
  const textWithoutWord = replaceName(text, word, '')
  return textWithoutWord !== text
}
