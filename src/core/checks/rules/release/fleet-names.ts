import { t } from '../../../../i18n/index.ts'
import { getActiveFleet, namePlaceholder, replaceName } from '../../../cluster/assumptions/fleet.ts'
import { findApiDnsName } from '../../../cluster/topology/api-name.ts'
import { isEnabledWithExampleHostname } from '../../../cluster/topology/missing-values.ts'
import { paths } from '../../../cluster/topology/paths.ts'
import type { Edit } from '../../../config.ts'
import { extractHost, isHostName } from '../../../text/formats/host-name.ts'
import type { JsonObject, Path } from '../../../text/json.ts'
import { groupItems } from '../../../text/values/group-by.ts'
import { listScalars } from '../../../text/values/leaves.ts'
import { splitDottedPath, read } from '../../../text/values/tree.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import type { RawFinding, RuleContext } from '../../engine/rule.ts'

// A "fleet" is a group of virtual clusters that share one values file. In that file, a placeholder
// (`each-vcluster`) stands for the name of each cluster. These checks find addresses and Secrets that lack
// the placeholder, so that all clusters would share them.

/**
 * Checks whether the text has the name as a word of its own: `shop.example.com` has `shop`, but
 * `workshop.example.com` does not.
 */
const containsName = (text: string, name: string): boolean => replaceName(text, name, '') !== text

const listStringSettings = (overrides: JsonObject) =>
  listScalars(overrides).flatMap(([path, text]) => (typeof text === 'string' ? { path, text } : []))

function listAdditionalSecretPaths(values: JsonObject): readonly Path[] {
  const listPath = splitDottedPath('exportKubeConfig.additionalSecrets')
  return read.list(values, listPath).map((_, index) => [...listPath, String(index)])
}

/**
 * Reports kubeconfig Secrets with a fixed name in a fixed namespace. Without a namespace, each virtual
 * cluster uses its own.
 */
export function checkSharedSecrets({ values, release }: RuleContext): readonly RawFinding[] {
  return [splitDottedPath('exportKubeConfig.secret'), ...listAdditionalSecretPaths(values)].flatMap(
    (secretPath) => {
      const path = [...secretPath, 'name']
      const name = read.string(values, path)
      const namespace = read.string(values, [...secretPath, 'namespace'])
      if (name === '' || namespace === '' || containsName(`${namespace}/${name}`, namePlaceholder)) return []
      const newName = containsName(name, release.name)
        ? replaceName(name, release.name, namePlaceholder)
        : `${name}-${namePlaceholder}`
      return {
        paths: [path],
        message: t`All virtual clusters would overwrite each other in this Secret. Put ${namePlaceholder} into its name.`,
        fix: fix.toConfirm(t`Insert ${namePlaceholder}`, editValue.set(path, newName)),
      }
    },
  )
}

/**
 * Finds the settings with an address that must differ for each virtual cluster, but lacks the placeholder.
 */
function findFixedAddressPaths(values: JsonObject): readonly Path[] {
  const serverPath = splitDottedPath('exportKubeConfig.server')
  // The first extra name of the certificate counts only if it is the DNS name of the API.
  const sanPath = splitDottedPath('controlPlane.proxy.extraSANs.0')
  return [
    ...['ingress', 'tlsRoute']
      .map((key) => ['controlPlane', key])
      .filter(
        (path) => read.isTrue(values, [...path, 'enabled']) && !isEnabledWithExampleHostname(values, path),
      )
      .map((path) => [...path, 'host']),
    [...splitDottedPath('controlPlane.service.annotations'), 'external-dns.alpha.kubernetes.io/hostname'],
    splitDottedPath('controlPlane.endpoint'),
    serverPath,
    ...listAdditionalSecretPaths(values).map((secretPath) => [...secretPath, 'server']),
    ...(findApiDnsName(values)?.name === read.string(values, sanPath) ? [sanPath] : []),
    ...(read.isTrue(values, paths.externalDatabaseEnabled) ? [paths.externalDataSource] : []),
    ...(read.isTrue(values, paths.externalEtcdEnabled) ? [[...paths.externalEtcd, 'endpoint']] : []),
  ].filter((path) => {
    const text = read.string(values, path)
    return text !== '' && !text.includes('//localhost') && !containsName(text, namePlaceholder)
  })
}

/**
 * Suggests a host name that differs for each cluster, and keeps the domain. The placeholder replaces the
 * release name, or else the first label: `api.example.com` becomes `each-vcluster.example.com`.
 */
function insertPlaceholderIntoHost(host: string, name: string): string {
  // `shop.vcluster-shop` is the Service with its namespace, so both parts change.
  if (host.startsWith(`${name}.vcluster-${name}`)) return replaceName(host, name, namePlaceholder)
  // The last two labels are the domain.
  const labels = host.split('.')
  if (labels.length < 3) return host === name ? namePlaceholder : `${namePlaceholder}.${host}`
  const nameIndex = labels.slice(0, -2).findIndex((label) => containsName(label, name))
  if (nameIndex < 0) return labels.with(0, namePlaceholder).join('.')
  return labels.with(nameIndex, replaceName(labels[nameIndex] ?? '', name, namePlaceholder)).join('.')
}

/** Matches the settings that may repeat an address, such as the names in the certificate. */
const addressSettingPattern =
  /^(?:exportKubeConfig|controlPlane\.(?:ingress|tlsRoute|service|proxy|endpoint|backingStore))\b/

/** Matches the database at the end of a data source: `kine` in `postgres://host/kine?sslmode=require`. */
const databaseNamePattern = /(?<=[^/]\/)[-\w]+(?=(?:\?[^@]*)?$)/

/**
 * Returns the edits that insert the placeholder: into the database name of a data source, or else into the
 * host wherever it is repeated.
 */
function buildPlaceholderEdits({ values, overrides, release }: RuleContext, path: Path): readonly Edit[] {
  const address = read.string(values, path)
  if (path === paths.externalDataSource) {
    const newAddress = address.replace(databaseNamePattern, (database) =>
      containsName(database, release.name)
        ? replaceName(database, release.name, namePlaceholder)
        : namePlaceholder,
    )
    return newAddress === address ? [] : [editValue.set(path, newAddress)]
  }
  const host = extractHost(address) ?? ''
  if (!isHostName(host)) return []
  return listStringSettings(overrides)
    .filter(
      (setting) =>
        addressSettingPattern.test(setting.path.join('.')) &&
        extractHost(setting.text) === host &&
        setting.text.includes(host),
    )
    .map((setting) =>
      editValue.set(setting.path, setting.text.replace(host, insertPlaceholderIntoHost(host, release.name))),
    )
}

/** Reports each address that all virtual clusters would share. */
export function checkSharedAddresses(context: RuleContext): readonly RawFinding[] {
  const { values } = context
  // Settings with the same host share one finding, but each store gets its own.
  const groups = groupItems(findFixedAddressPaths(values), (path) =>
    path.includes('backingStore') ? path.join('.') : (extractHost(read.string(values, path)) ?? ''),
  )
  return [...groups.values()].map((addressPaths) => {
    const [path = []] = addressPaths
    const edits = buildPlaceholderEdits(context, path)
    return {
      paths: addressPaths,
      message: path.includes('backingStore')
        ? t`All virtual clusters would overwrite each other in this store. Put ${namePlaceholder} into its address: each gets its own name there.`
        : t`All virtual clusters would have this address. Put ${namePlaceholder} into it: each gets its own name there.`,
      ...(edits.length > 0 && { fix: fix.toConfirm(t`Insert ${namePlaceholder}`, ...edits) }),
    }
  })
}

/** An address has a dot or a slash, and no spaces or commas. */
const looksLikeAddress = (text: string): boolean => /[./]/.test(text) && !/[\s,]/.test(text)

/**
 * For a single virtual cluster, reports a placeholder, since nothing replaces it. For a fleet, reports
 * addresses that contain the release name, which version 1.1.0 of this tool replaced automatically.
 */
export function checkNamePlaceholder({
  values,
  overrides,
  cluster,
  release: { name },
}: RuleContext): readonly RawFinding[] {
  const settings = listStringSettings(overrides)
  const buildReplaceFix = (from: string, to: string, affectedSettings: typeof settings) =>
    fix.toConfirm(
      t`Insert ${to}`,
      ...affectedSettings.map(({ path, text }) => editValue.set(path, replaceName(text, from, to))),
    )
  if (!getActiveFleet(cluster)) {
    if (containsName(name, namePlaceholder)) return []
    const settingsWithPlaceholder = settings.filter(({ text }) => containsName(text, namePlaceholder))
    if (settingsWithPlaceholder.length === 0) return []
    return [
      {
        paths: settingsWithPlaceholder.map(({ path }) => path),
        severity: 'warning',
        message: t`${namePlaceholder} stands for the name only if you install several virtual clusters.`,
        fix: buildReplaceFix(namePlaceholder, name, settingsWithPlaceholder),
      },
    ]
  }
  const reportedHosts = new Set(
    findFixedAddressPaths(values).map((path) => extractHost(read.string(values, path))),
  )
  return settings
    .filter(({ text }) => looksLikeAddress(text) && !reportedHosts.has(extractHost(text)))
    .filter(({ text }) => containsName(text, name) && !containsName(text, namePlaceholder))
    .map((setting) => ({
      paths: [setting.path],
      message: t`All virtual clusters get this value with ${name} in it. Write ${namePlaceholder} where each needs its own name.`,
      fix: buildReplaceFix(name, namePlaceholder, [setting]),
    }))
}
