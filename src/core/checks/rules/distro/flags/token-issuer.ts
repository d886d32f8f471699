import { t } from '../../../../../i18n/index.ts'
import { hasExternalPlaceholder } from '../../../../text/values/placeholders.ts'
import { read, splitDottedPath } from '../../../../text/values/tree.ts'
import { ruleExample } from '../../../engine/example.ts'
import { editList, fix } from '../../../engine/fixes.ts'
import type { RawFinding, Rule, RuleContext } from '../../../engine/rule.ts'
import { runsPods } from '../../dns/coredns.ts'
import { buildExtraArgsPath, hasGeneratedFlags, readComponentFlags, readFlagValue } from './extra-args.ts'
import { hasPrivateNodes } from '../../../../cluster/topology/paths.ts'

// On shared nodes, vCluster requests each pod's token once, for three fixed audiences. The API server accepts
// the audiences of `--api-audiences`, or else its issuers.

const serviceUrl = 'https://kubernetes.default.svc'
const sampleIssuerFlag = '--service-account-issuer=https://id.example.com'

export const tokenIssuerRule: Rule = {
  id: 'flag-token-issuer',
  severity: 'error',
  // Earlier versions keep their own flag next to the user's.
  versions: { from: '0.26' },
  title: 'The API server rejects the tokens of workloads',
  why: 'Your --service-account-issuer replaces the built-in one, which the tokens of workloads need. With both flags, the first issuer signs new tokens, and both are accepted.',
  docs: [
    'loft-sh/vcluster pkg/k8s/k8s.go@v0.36.1',
    'loft-sh/vcluster pkg/controllers/resources/pods/translate/translator.go@v0.36.1',
  ],
  check: checkTokenIssuer,
  examples: {
    bad: [
      ruleExample.apiServerArgs(sampleIssuerFlag),
      ruleExample.apiServerArgs(sampleIssuerFlag, '--api-audiences=vault'),
      ruleExample.apiServerArgs(sampleIssuerFlag, `--api-audiences=vault,${serviceUrl}`),
    ],
    good: [
      ruleExample.apiServerArgs(sampleIssuerFlag, `--service-account-issuer=${serviceUrl}.cluster.local`),
      {},
    ],
  },
}

function checkTokenIssuer(context: RuleContext): readonly RawFinding[] {
  const { values } = context
  const flags = readComponentFlags(context, 'apiServer')
  const issuerFlags = flags.filter(({ name }) => name === 'service-account-issuer')
  if (issuerFlags.length === 0 || !hasGeneratedFlags(context, 'apiServer')) return []
  if (hasPrivateNodes(values) || !runsPods(values)) return []
  const issuers = issuerFlags.map(readFlagValue)
  const audiences = flags
    .filter(({ name }) => name === 'api-audiences')
    .flatMap((flag) => readFlagValue(flag).split(','))
  if ([...issuers, ...audiences].some((text) => hasExternalPlaceholder(text))) return []

  const domain = read.string(values, splitDottedPath('networking.advanced.clusterDomain')) || 'cluster.local'
  const builtInIssuer = `${serviceUrl}.${domain}`
  const tokenAudiences = [builtInIssuer, serviceUrl, 'https://kubernetes.default']
  const acceptsNewTokens = (audiences.length > 0 ? audiences : issuers).some((url) =>
    tokenAudiences.includes(url),
  )
  const missingFlags: string[] = []
  if (!issuers.includes(builtInIssuer)) missingFlags.push(`--service-account-issuer=${builtInIssuer}`)
  if (audiences.length > 0 && !acceptsNewTokens) missingFlags.push(`--api-audiences=${builtInIssuer}`)
  if (missingFlags.length === 0) return []

  const listPath = buildExtraArgsPath('apiServer')
  const finding = {
    paths: [listPath],
    fix: fix.toConfirm(
      t`Also accept the built-in issuer`,
      editList.append(context, listPath, ...missingFlags),
    ),
  }
  const flagsText = missingFlags.join(' ')
  if (!acceptsNewTokens) {
    return [
      {
        ...finding,
        message: t`The tokens of workloads will get 401, also in new pods. Append ${flagsText}.`,
      },
    ]
  }
  const message = t`Tokens of pods that started before the issuer changed will get 401. Recreate those pods, or append ${flagsText}.`
  return [{ ...finding, severity: 'warning', message }]
}
