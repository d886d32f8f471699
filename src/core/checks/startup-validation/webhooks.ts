import { t } from '../../../i18n/index.ts'
import { decodeBase64, isBase64 } from '../../text/go/encodings.ts'
import type { Json, Path } from '../../text/json.ts'
import { getAtPath, read } from '../../text/values/tree.ts'
import { findShapeMismatches, webhookShape } from './free-form.ts'
import { isGoUrl } from './go-url.ts'
import {
  findSettingEntries,
  readScalarAtDottedPath,
  type StartupRejection,
  type StartupInput,
} from './rejection.ts'
import { exactlyOneMessage, missingSettingMessage, invalidFormatMessage } from './wording.ts'

/**
 * Checks the webhooks in `policies.centralAdmission` as the vCluster control plane does at startup. Each
 * rejection would make it exit.
 */
export const checkAdmissionWebhooks = ({ values, chartMinor }: StartupInput): readonly StartupRejection[] =>
  ['validatingWebhooks', 'mutatingWebhooks']
    .flatMap((kind) => findSettingEntries(values, `policies.centralAdmission.${kind}.[].webhooks.[]`))
    .flatMap(([path, webhook]) => [
      ...findShapeMismatches(webhookShape, webhook, path, { shouldIgnoreKeyCase: true }),
      ...checkClientConfig(read.object(webhook, ['clientConfig']), [...path, 'clientConfig'], chartMinor),
    ])

function checkClientConfig(config: Json, path: Path, minor: number): readonly StartupRejection[] {
  const bundle = readScalarAtDottedPath(config, 'caBundle')
  if (bundle !== '' && isBase64(bundle) && !hasCertificate(bundle))
    return [{ path: [...path, 'caBundle'], message: t`This CA bundle contains no PEM certificate.` }]
  const service = getAtPath(config, ['service']) ?? null
  const url = getAtPath(config, ['url']) ?? null
  if (service === null && url === null) return [{ path, message: exactlyOneMessage(['service', 'url']) }]
  const missingKey = ['name', 'namespace'].find((key) => readScalarAtDottedPath(service ?? {}, key) === '')
  if (service !== null && missingKey !== undefined)
    return [{ path: [...path, 'service'], message: missingSettingMessage(missingKey) }]
  return url === null || isGoUrl(readScalarAtDottedPath(config, 'url'), minor)
    ? []
    : [
        {
          path: [...path, 'url'],
          message: invalidFormatMessage(readScalarAtDottedPath(config, 'url'), 'https://HOST:PORT/PATH'),
        },
      ]
}

/**
 * Checks whether there is a PEM block with a DER sequence, whose base64 starts with `MI`. The certificate
 * itself is not checked.
 */
function hasCertificate(bundle: string): boolean {
  const pem = decodeBase64(bundle.replaceAll(/\s/g, '')) ?? ''
  const blocks = pem.matchAll(/-----BEGIN CERTIFICATE-----([A-Za-z0-9+/=\s]+)-----END CERTIFICATE-----/g)
  return [...blocks].some(([, block = '']) => /^\s*MI/.test(block) && isBase64(block.replaceAll(/\s/g, '')))
}
