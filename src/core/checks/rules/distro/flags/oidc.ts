import { t } from '../../../../../i18n/index.ts'
import { readApiServerFlag } from '../../../../cluster/topology/api-flags.ts'
import { findMissingOidcFlags } from '../../../../cluster/topology/missing-values.ts'
import { fix } from '../../../engine/fixes.ts'
import type { RawFinding, Rule, RuleContext } from '../../../engine/rule.ts'
import { ruleExample } from '../../../engine/example.ts'
import { type Flag, readComponentFlags, replaceFlag } from './extra-args.ts'

// This rule checks the `--oidc-*` flags, with which the API server of the virtual cluster accepts logins
// through OpenID Connect.

const issuerFlag = '--oidc-issuer-url=https://login.example.com'
const clientIdFlag = '--oidc-client-id=kubernetes'

/** Matches an HTTPS URL without a user, query or fragment. */
const validIssuerPattern = /^https:\/\/[^\s/?#@]+(?:\/[^\s?#]*)?$/i
/** Matches `https://login.example.com/path`. The host must have a dot. */
const plausibleUrlPattern = /^https:\/\/[\w-]+\.[\w.:-]+(?:\/[^\s?#]*)?$/

function checkIssuerUrl(context: RuleContext, flag: Flag | undefined): readonly RawFinding[] {
  const url = readApiServerFlag(context.values, '--oidc-issuer-url')
  const hasPlaceholder = url.includes('$') || url.includes('{')
  if (!flag || url === '' || hasPlaceholder || validIssuerPattern.test(url)) return []
  const httpsUrl = `https://${url.replace(/^http:\/\//, '')}`
  const isValidWithHttps = plausibleUrlPattern.test(httpsUrl)
  return [
    {
      // The second path ends in the name of the flag, so that the form can show the finding at that flag's
      // field.
      paths: [flag.path, [...flag.path.slice(0, -1), '--oidc-issuer-url']],
      message: t`The issuer must be a URL with https://, without a user, query or fragment.`,
      ...(isValidWithHttps && {
        fix: fix.toConfirm(
          t`Use ${httpsUrl}`,
          replaceFlag(context, flag.path, `--oidc-issuer-url=${httpsUrl}`),
        ),
      }),
    },
  ]
}

export const oidcFlagsRule: Rule = {
  id: 'flag-oidc',
  alsoInDeploymentModes: ['standalone', 'docker'],
  severity: 'error',
  title: 'The API server rejects the OIDC flags',
  why: 'It needs an issuer with HTTPS and a client ID, and accepts either these flags or --authentication-config. Otherwise it exits.',
  docs: ['kubernetes/kubernetes pkg/kubeapiserver/options/authentication.go'],
  check(context) {
    const flags = readComponentFlags(context, 'apiServer')
    const findLastFlag = (flagName: string) => flags.findLast(({ name }) => name === flagName)
    if (!flags.some(({ name }) => name.startsWith('oidc-'))) return []
    const configFileFlag = findLastFlag('authentication-config')
    if (configFileFlag)
      return [
        { paths: [configFileFlag.path], message: t`--authentication-config excludes all --oidc flags.` },
      ]
    return [
      ...findMissingOidcFlags(context.values).map((path) => ({
        paths: [path],
        message: t`${path.at(-1) ?? ''} is missing.`,
      })),
      ...checkIssuerUrl(context, findLastFlag('oidc-issuer-url')),
    ]
  },
  examples: {
    bad: [
      ruleExample.apiServerArgs(issuerFlag),
      ruleExample.apiServerArgs('--oidc-groups-claim=groups'),
      ruleExample.apiServerArgs('--oidc-issuer-url=login.example.com', clientIdFlag),
      ruleExample.apiServerArgs(
        issuerFlag,
        clientIdFlag,
        '--authentication-config=/data/authentication.yaml',
      ),
    ],
    good: [
      ruleExample.apiServerArgs(issuerFlag, clientIdFlag),
      ruleExample.apiServerArgs(issuerFlag, '--oidc-client-id', 'kubernetes'),
      {},
    ],
  },
}
