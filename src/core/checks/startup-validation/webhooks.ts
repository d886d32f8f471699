import { t } from '../../../i18n/index.ts'
import { decodeBase64, isBase64 } from '../../text/go/encodings.ts'
import type { Json, Path } from '../../text/json.ts'
import { getAtPath, read } from '../../text/values/tree.ts'
import { findGoTypeMismatches, webhookGoType } from './go-types.ts'
import { canControlPlaneParseUrl } from './go-url.ts'
import {
  findSettingEntries,
  readScalarAtDottedPath,
  type StartupRejection,
  type StartupInput,
} from './rejection.ts'
import { exactlyOneMessage, missingSettingMessage, invalidFormatMessage } from './wording.ts'

// Checks the webhooks in `policies.centralAdmission` as the vCluster control plane does at startup. Each
// rejection is a value that would make it exit.

const pemCertificatePattern =
  /-----BEGIN CERTIFICATE-----(?<body>[A-Za-z0-9+/=\s]+)-----END CERTIFICATE-----/g

/** A certificate is a DER sequence, whose first bytes look like this in base64. */
const derSequencePrefix = 'MI'

export function* checkAdmissionWebhooks({ values, chartMinor }: StartupInput): Generator<StartupRejection> {
  for (const listName of ['validatingWebhooks', 'mutatingWebhooks']) {
    const webhooks = findSettingEntries(values, `policies.centralAdmission.${listName}.[].webhooks.[]`)
    for (const [webhookPath, webhook] of webhooks) {
      yield* findGoTypeMismatches(webhookGoType, webhook, webhookPath, { shouldIgnoreKeyCase: true })
      const clientConfig = read.object(webhook, ['clientConfig'])
      const rejection = checkClientConfig(clientConfig, [...webhookPath, 'clientConfig'], chartMinor)
      if (rejection) yield rejection
    }
  }
}

/** Returns the first mistake in the `clientConfig` of a webhook, or null. */
function checkClientConfig(clientConfig: Json, path: Path, chartMinor: number): StartupRejection | null {
  if (lacksCertificate(readScalarAtDottedPath(clientConfig, 'caBundle'))) {
    return { path: [...path, 'caBundle'], message: t`This CA bundle contains no PEM certificate.` }
  }
  const service = getAtPath(clientConfig, ['service']) ?? null
  const hasUrl = (getAtPath(clientConfig, ['url']) ?? null) !== null
  if (service === null && !hasUrl) return { path, message: exactlyOneMessage(['service', 'url']) }
  if (service !== null) {
    const missingKey = ['name', 'namespace'].find((key) => readScalarAtDottedPath(service, key) === '')
    if (missingKey) return { path: [...path, 'service'], message: missingSettingMessage(missingKey) }
  }
  const url = readScalarAtDottedPath(clientConfig, 'url')
  if (hasUrl && !canControlPlaneParseUrl(url, chartMinor)) {
    return { path: [...path, 'url'], message: invalidFormatMessage(url, 'https://HOST:PORT/PATH') }
  }
  return null
}

/**
 * Whether a CA bundle is set, but has no PEM block that looks like a certificate. A bundle that is not base64
 * gives false, because the rule `central-admission` reports it.
 */
function lacksCertificate(caBundle: string): boolean {
  if (caBundle === '' || !isBase64(caBundle)) return false
  const pemText = decodeBase64(removeWhitespace(caBundle)) ?? ''
  for (const match of pemText.matchAll(pemCertificatePattern)) {
    const body = match.groups?.['body'] ?? ''
    if (startsLikeCertificate(body) && isBase64(removeWhitespace(body))) return false
  }
  return true
}

function startsLikeCertificate(pemBody: string): boolean {
  return pemBody.trimStart().startsWith(derSequencePrefix)
}

function removeWhitespace(text: string): string {
  return text.replaceAll(/\s/g, '')
}
