import { t } from '../../../../../i18n/index.ts'
import { readApiServerFlag } from '../../../../cluster/topology/api-flags.ts'
import { findMissingOidcFlags } from '../../../../cluster/topology/missing-values.ts'
import { fix } from '../../../engine/fixes.ts'
import type { RawFinding, Rule, RuleContext } from '../../../engine/rule.ts'
import { ruleExample } from '../../../engine/example.ts'
import { buildReplaceFlagEdit, type ComponentFlag, readComponentFlags, locateFlag } from './extra-args.ts'

// This rule checks the `--oidc-*` flags, with which the API server of the virtual cluster accepts logins
// through OpenID Connect.

/** Matches the issuers that the API server accepts: HTTPS URLs without a user, query or fragment. */
const validIssuerPattern = /^https:\/\/[^\s/?#@]+(?:\/[^\s?#]*)?$/i
/**
 * Matches the URLs that a fix may suggest, such as `https://login.example.com/path`. This is stricter than
 * what the API server accepts, because the host must have a dot.
 */
const suggestableUrlPattern = /^https:\/\/[\w-]+\.[\w.:-]+(?:\/[^\s?#]*)?$/

const sampleIssuerFlag = '--oidc-issuer-url=https://login.example.com'
const sampleClientIdFlag = '--oidc-client-id=kubernetes'

export const oidcFlagsRule: Rule = {
  id: 'flag-oidc',
  alsoInDeploymentModes: ['standalone', 'docker'],
  severity: 'error',
  stops: 'its-pod',
  title: 'The API server rejects the OIDC flags',
  why: 'It needs an issuer with HTTPS and a client ID, and accepts either these flags or --authentication-config. Otherwise it exits.',
  docs: ['kubernetes/kubernetes pkg/kubeapiserver/options/authentication.go'],
  check(context) {
    const flags = readComponentFlags(context, 'apiServer')
    const findLastFlag = (nameWithoutDashes: string) =>
      flags.findLast(({ name }) => name === nameWithoutDashes)
    const hasOidcFlags = flags.some(({ name }) => name.startsWith('oidc-'))
    if (!hasOidcFlags) return []
    const configFileFlag = findLastFlag('authentication-config')
    if (configFileFlag) {
      return [
        { ...locateFlag(configFileFlag), message: t`--authentication-config excludes all --oidc flags.` },
      ]
    }
    // The path of a missing flag ends in the name of the flag, such as `--oidc-client-id`.
    const missingFlagFindings = findMissingOidcFlags(context.values).map((path) => {
      const flagName = path.at(-1) ?? ''
      return { paths: [path], message: t`${flagName} is missing.` }
    })
    return [...missingFlagFindings, ...checkIssuerUrl(context, findLastFlag('oidc-issuer-url'))]
  },
  examples: {
    bad: [
      ruleExample.apiServerArgs(sampleIssuerFlag),
      ruleExample.apiServerArgs('--oidc-groups-claim=groups'),
      ruleExample.apiServerArgs('--oidc-issuer-url=login.example.com', sampleClientIdFlag),
      ruleExample.apiServerArgs(
        sampleIssuerFlag,
        sampleClientIdFlag,
        '--authentication-config=/data/authentication.yaml',
      ),
    ],
    good: [
      ruleExample.apiServerArgs(sampleIssuerFlag, sampleClientIdFlag),
      ruleExample.apiServerArgs(sampleIssuerFlag, '--oidc-client-id', 'kubernetes'),
      {},
    ],
  },
}

function checkIssuerUrl(context: RuleContext, flag: ComponentFlag | undefined): readonly RawFinding[] {
  if (!flag) return []
  const dashedName = `--${flag.name}`
  const url = readApiServerFlag(context.values, dashedName)
  const hasPlaceholder = url.includes('$') || url.includes('{') // such as `$(ISSUER)` or `{{ .Values.issuer }}`
  if (url === '' || hasPlaceholder || validIssuerPattern.test(url)) return []

  // This path ends in the name of the flag, so that the form can show the finding at that flag's field.
  const formFieldPath = [...flag.path.slice(0, -1), dashedName]
  const finding = {
    paths: [flag.path, formFieldPath],
    subject: flag.name,
    message: t`The issuer must be a URL with https://, without a user, query or fragment.`,
  }
  const httpsUrl = `https://${url.replace(/^http:\/\//, '')}`
  if (!suggestableUrlPattern.test(httpsUrl)) return [finding]
  const useHttpsEdit = buildReplaceFlagEdit(context, flag.path, `${dashedName}=${httpsUrl}`)
  return [{ ...finding, fix: fix.toConfirm(t`Use ${httpsUrl}`, useHttpsEdit) }]
}
