import { t } from '../../../../i18n/index.ts'
import { isEnabledWithExampleHostname } from '../../../cluster/topology/missing-values.ts'
import { extractUncheckedHost } from '../../../text/formats/host-name.ts'
import type { Json, JsonObject, Path } from '../../../text/json.ts'
import { splitDottedPath, read } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RawFinding, RuleExample, Rule, RuleContext } from '../../engine/rule.ts'
import { editValue, editList, fix } from '../../engine/fixes.ts'

// vCluster exports a kubeconfig for the virtual cluster to one or more Secrets (`exportKubeConfig`). These
// rules check the list of Secrets, and that each kubeconfig has a server address that clients can reach.

const ingressPath = splitDottedPath('controlPlane.ingress')
const routePath = splitDottedPath('controlPlane.tlsRoute')
const serviceTypePath = splitDottedPath('controlPlane.service.spec.type')
const serverPath = splitDottedPath('exportKubeConfig.server')
const legacySecretPath = splitDottedPath('exportKubeConfig.secret')
const additionalSecretsPath = splitDottedPath('exportKubeConfig.additionalSecrets')
const chartValuesSource = 'loft-sh/vcluster chart/values.yaml@v0.36.1'

/**
 * The legacy `secret` inherits these settings from `exportKubeConfig`, but an additional Secret inherits
 * nothing.
 */
const inheritedKeys = ['context', 'server', 'insecure', 'serviceAccount']

/** Matches a text that starts with `http://` or `https://`. */
const httpUrlPattern = /^https?:\/\//
/** Matches any scheme, such as the `tcp://` of `tcp://example.com`. */
const schemePattern = /^[a-z]+:\/\//i

const sampleServer = 'https://team-a.example.com'

export const exportedKubeconfigRules: readonly Rule[] = [
  {
    id: 'export-secret-conflict',
    severity: 'error',
    versions: { from: '0.24' },
    hidesSameSettingFindingsOf: ['chart-refuses'],
    title: 'Invalid kubeconfig Secrets',
    why: '"secret" is the old form of "additionalSecrets", and the chart accepts only one of them. An additional Secret needs a name or a namespace.',
    docs: ['loft-sh/vcluster chart/templates/_exportKubeConfig.tpl@v0.24.2'],
    check(context) {
      const finding = findLegacySecretConflict(context) ?? findNamelessSecret(context.values)
      return finding ? [finding] : []
    },
    examples: {
      bad: [
        ruleExample.exportKubeConfig({
          secret: { name: 'a' },
          additionalSecrets: [{ name: 'b', namespace: 'c' }],
        }),
        ruleExample.exportKubeConfig({ additionalSecrets: [{ server: 'https://a.example.com' }] }),
        ruleExample.exportKubeConfig({
          server: 'https://a.example.com',
          context: 'a',
          secret: { name: 'a' },
          additionalSecrets: [{ name: 'b', server: 'https://b.example.com' }],
        }),
      ],
      good: [{}, ruleExample.exportKubeConfig({ additionalSecrets: [{ name: 'b' }] })],
    },
  },
  {
    id: 'export-secret-server',
    severity: 'warning',
    versions: { from: '0.24' },
    title: 'An additional kubeconfig points to localhost',
    why: 'An additional Secret inherits nothing from exportKubeConfig, not even the server.',
    docs: ['loft-sh/vcluster pkg/setup/controllers.go@v0.36.1'],
    check: checkAdditionalSecretServers,
    examples: {
      bad: [
        { overrides: buildServerOverrides({ mainServer: sampleServer }) },
        ingressExample(buildServerOverrides({})),
      ],
      good: [
        { overrides: buildServerOverrides({}) },
        { overrides: buildServerOverrides({ mainServer: sampleServer, secretServer: sampleServer }) },
        { overrides: buildServerOverrides({ mainServer: 'https://localhost:8443' }) },
      ],
    },
  },
  {
    id: 'export-server-missing',
    severity: 'info',
    title: 'The kubeconfig works only with port forwarding',
    why: 'Without a server address, it points to localhost:8443.',
    docs: [chartValuesSource],
    check: checkMainServerIsSet,
    examples: {
      bad: [ingressExample(), ruleExample.controlPlane({ service: { spec: { type: 'LoadBalancer' } } })],
      good: [{}, ingressExample({ exportKubeConfig: { server: 'https://team-a.example.com' } })],
    },
  },
  {
    id: 'export-server-scheme',
    severity: 'error',
    versions: { from: '0.29' },
    stops: 'api',
    title: 'Invalid kubeconfig server',
    why: 'Since 0.29, it must be a URL that starts with https:// or http://. Otherwise the control plane exits at startup.',
    docs: ['loft-sh/vcluster pkg/config/validation.go@v0.36.1'],
    check(context) {
      const server = read.string(context.values, serverPath)
      if (server === '' || httpUrlPattern.test(server)) return []
      const httpsUrl = `https://${server.replace(schemePattern, '')}`
      return [
        {
          paths: [serverPath],
          message: t`"${server}" must start with https://, or the control plane will not start.`,
          fix: fix.safe(t`Use ${httpsUrl}`, editValue.set(serverPath, httpsUrl)),
        },
      ]
    },
    examples: {
      bad: [ruleExample.exportKubeConfig({ server: 'team-a.example.com' })],
      good: [{}, ruleExample.exportKubeConfig({ server: 'https://team-a.example.com' })],
    },
  },
]

/** Reports values that have both `secret` and `additionalSecrets`. */
function findLegacySecretConflict(context: RuleContext): RawFinding | null {
  const name = read.string(context.values, [...legacySecretPath, 'name']).trim()
  const namespace = read.string(context.values, [...legacySecretPath, 'namespace']).trim()
  const hasLegacySecret = name !== '' || namespace !== ''
  const hasAdditionalSecrets = read.list(context.values, additionalSecretsPath).length > 0
  if (!hasLegacySecret || !hasAdditionalSecrets) return null

  // The fix turns the legacy Secret into an additional one, which needs its own copy of the inherited
  // settings.
  const movedSecret: Record<string, Json> = {}
  if (name !== '') movedSecret['name'] = name
  if (namespace !== '') movedSecret['namespace'] = namespace
  for (const [key, value] of Object.entries(read.object(context.overrides, ['exportKubeConfig']))) {
    if (inheritedKeys.includes(key)) movedSecret[key] = value
  }
  const edits = [
    editList.append(context, additionalSecretsPath, movedSecret),
    editValue.unset(legacySecretPath),
  ]
  return {
    paths: [legacySecretPath, additionalSecretsPath],
    message: t`exportKubeConfig has both "secret" and "additionalSecrets".`,
    fix: fix.safe(t`Move it to additionalSecrets`, ...edits),
  }
}

/** Reports the first additional Secret that has neither a name nor a namespace. */
function findNamelessSecret(values: JsonObject): RawFinding | null {
  const namelessIndex = read.list(values, additionalSecretsPath).findIndex(isNameless)
  if (namelessIndex < 0) return null
  return {
    paths: [[...additionalSecretsPath, String(namelessIndex)]],
    message: t`An additional Secret needs a name or a namespace.`,
  }
}

function isNameless(secret: Json): boolean {
  return ['name', 'namespace'].every((key) => read.string(secret, [key]).trim() === '')
}

function checkAdditionalSecretServers({ values }: RuleContext): readonly RawFinding[] {
  if (!hasRemoteClients(values)) return []
  const suggestedServer = suggestServerUrl(values)
  const findings: RawFinding[] = []
  for (const [index, secret] of read.list(values, additionalSecretsPath).entries()) {
    const name = read.string(secret, ['name']) || read.string(secret, ['namespace'])
    const hasServer = read.string(secret, ['server']) !== ''
    if (name === '' || hasServer) continue
    const path = [...additionalSecretsPath, String(index), 'server']
    const finding = {
      paths: [path],
      message: t`The kubeconfig for "${name}" has no server of its own, so it points to localhost.`,
    }
    if (suggestedServer === null) {
      findings.push(finding)
    } else {
      const useServerFix = fix.toConfirm(t`Use ${suggestedServer}`, editValue.set(path, suggestedServer))
      findings.push({ ...finding, fix: useServerFix })
    }
  }
  return findings
}

/**
 * Checks whether the main kubeconfig points to another machine or, if it has no server, whether the API is
 * exposed.
 */
function hasRemoteClients(values: JsonObject): boolean {
  const mainServer = read.string(values, serverPath)
  if (mainServer === '') return isApiExposed(values)
  const hostname = extractUncheckedHost(mainServer)
  return hostname !== 'localhost' && hostname !== '127.0.0.1'
}

/**
 * Returns the server of the main kubeconfig, or else the URL of the Ingress or TLSRoute. Returns null if
 * there is no valid URL.
 */
function suggestServerUrl(values: JsonObject): string | null {
  const mainServer = read.string(values, serverPath)
  if (mainServer !== '') return httpUrlPattern.test(mainServer) ? mainServer : null
  if (isExposedAtExampleHostname(values)) return null
  const hostname = readExposedHostname(values)
  return hostname === '' ? null : `https://${hostname}`
}

function checkMainServerIsSet({ values }: RuleContext): readonly RawFinding[] {
  const hasServer = read.string(values, serverPath) !== ''
  if (hasServer || !isApiExposed(values) || isExposedAtExampleHostname(values)) return []
  const finding = {
    paths: [serverPath],
    message: t`The API is exposed, but the exported kubeconfig points to localhost.`,
  }
  const hostname = readExposedHostname(values)
  if (hostname === '') return [finding]
  return [
    {
      ...finding,
      fix: fix.safe(t`Use https://${hostname}`, editValue.set(serverPath, `https://${hostname}`)),
    },
  ]
}

function isApiExposed(values: JsonObject): boolean {
  return (
    findIngressOrRoutePath(values) !== undefined || read.string(values, serviceTypePath) === 'LoadBalancer'
  )
}

/** Checks whether the Ingress or TLSRoute still has the example host name of the chart defaults. */
function isExposedAtExampleHostname(values: JsonObject): boolean {
  const sectionPath = findIngressOrRoutePath(values)
  return sectionPath !== undefined && isEnabledWithExampleHostname(values, sectionPath)
}

/** Returns the host name of the Ingress or TLSRoute, or an empty string if neither is enabled. */
function readExposedHostname(values: JsonObject): string {
  const sectionPath = findIngressOrRoutePath(values)
  return sectionPath ? read.string(values, [...sectionPath, 'host']) : ''
}

/** Returns the path of the Ingress if it is enabled, or else that of an enabled TLSRoute. */
function findIngressOrRoutePath(values: JsonObject): Path | undefined {
  return [ingressPath, routePath].find((path) => read.isTrue(values, [...path, 'enabled']))
}

function ingressExample(otherSections: JsonObject = {}): RuleExample {
  return ruleExample.controlPlane({ ingress: { enabled: true, host: 'team-a.example.com' } }, otherSections)
}

/**
 * Builds example values with one additional Secret. The main kubeconfig and the Secret may each have a
 * server.
 */
function buildServerOverrides(servers: {
  readonly mainServer?: string
  readonly secretServer?: string
}): JsonObject {
  const mainSettings = servers.mainServer ? { server: servers.mainServer } : {}
  const secretSettings = servers.secretServer ? { server: servers.secretServer } : {}
  return { exportKubeConfig: { ...mainSettings, additionalSecrets: [{ name: 'team-a', ...secretSettings }] } }
}
