import { t } from '../../../../i18n/index.ts'
import { type Path, isObject, type Json, type JsonObject } from '../../../text/json.ts'
import { splitDottedPath, read, getAtPath } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RawFinding, RuleExample, Rule } from '../../engine/rule.ts'

// "Central admission" applies admission webhooks from the values to the requests in the virtual cluster. This
// rule checks that each webhook has a valid address.

const webhookListPaths = ['validatingWebhooks', 'mutatingWebhooks'].map((kind) =>
  splitDottedPath(`policies.centralAdmission.${kind}`),
)
/** Matches base64, such as `LS0tCg==`, also with line breaks. */
const base64Pattern = /^[A-Za-z0-9+/\r\n]+=*[\r\n]*$/
/** Matches white space, a `%` without two hexadecimal digits, or a missing scheme before the colon. */
const urlFaultPattern = /\s|%(?![0-9A-Fa-f]{2})|^:/

export const centralAdmissionRule: Rule = {
  id: 'central-admission',
  alsoInDeploymentModes: ['standalone', 'docker'],
  severity: 'error',
  stops: 'api',
  title: 'Invalid admission webhook',
  why: 'The control plane calls central admission webhooks itself, and exits if one has no valid address. They require a licence.',
  docs: ['loft-sh/vcluster pkg/config/validation.go@v0.36.1'],
  check: ({ values }) => webhookListPaths.flatMap((listPath) => checkConfigurations(values, listPath)),
  examples: {
    bad: [
      webhookExample({}),
      webhookExample({ service: { name: 'policy' } }),
      webhookExample({ url: 'https://policy.example.com', caBundle: 'not a bundle' }),
    ],
    good: [
      webhookExample({ service: { name: 'policy', namespace: 'policies' } }),
      webhookExample({ url: 'https://policy.example.com/check' }),
      {},
    ],
  },
}

/** Checks a list of webhook configurations, each of which has several webhooks. */
function checkConfigurations(values: JsonObject, listPath: Path): readonly RawFinding[] {
  const findings: RawFinding[] = []
  for (const [configurationIndex, configuration] of read.list(values, listPath).entries()) {
    const webhooksPath = [...listPath, String(configurationIndex), 'webhooks']
    for (const [webhookIndex, webhook] of read.list(configuration, ['webhooks']).entries()) {
      const fault = describeClientConfigFault(read.object(webhook, ['clientConfig']))
      if (fault === null) continue
      const name = read.string(webhook, ['name']) || read.string(configuration, ['metadata', 'name'])
      const clientConfigPath = [...webhooksPath, String(webhookIndex), 'clientConfig']
      findings.push({ paths: [clientConfigPath], message: t`The webhook "${name}" is invalid: ${fault}.` })
    }
  }
  return findings
}

/** Says why the `clientConfig` of a webhook is invalid. Returns null if it is valid. */
function describeClientConfigFault(clientConfig: Json): string | null {
  const service = getAtPath(clientConfig, ['service'])
  const url = getAtPath(clientConfig, ['url'])
  const caBundle = read.string(clientConfig, ['caBundle'])
  if (caBundle !== '' && !base64Pattern.test(caBundle)) return t`its CA bundle is not base64`
  const hasService = isObject(service)
  const hasUrl = url !== undefined && url !== null
  if (!hasService && !hasUrl) return t`it has neither a service nor a URL`
  const isServiceComplete =
    read.string(service, ['name']) !== '' && read.string(service, ['namespace']) !== ''
  if (hasService && !isServiceComplete) return t`its service needs a name and a namespace`
  if (typeof url === 'string' && urlFaultPattern.test(url)) return t`its URL cannot be read`
  return null
}

function webhookExample(clientConfig: JsonObject): RuleExample {
  return ruleExample.policies({
    centralAdmission: {
      validatingWebhooks: [
        { metadata: { name: 'policy' }, webhooks: [{ name: 'policy.example.com', clientConfig }] },
      ],
    },
  })
}
