import { t } from '../../../../i18n/index.ts'
import type { Path } from '../../../text/json.ts'
import { checkDnsLabel, checkDnsSubdomain } from '../../kubernetes/formats.ts'
import { splitDottedPath, read } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import type { Rule, RuleContext } from '../../engine/rule.ts'
import { editValue, fix, toValidObjectName } from '../../engine/fixes.ts'

// vCluster can export its kubeconfig to Secrets in the host cluster. This rule checks their names and
// namespaces.

const secretPath = splitDottedPath('exportKubeConfig.secret')
const additionalSecretsPath = splitDottedPath('exportKubeConfig.additionalSecrets')

/** Finds the names and namespaces of exported Secrets that Kubernetes rejects. */
function findInvalidNames({ values }: RuleContext) {
  // In standalone mode, the kubeconfig is written to a file.
  if (read.isTrue(values, splitDottedPath('controlPlane.standalone.enabled'))) return []
  const secretPaths: readonly Path[] = [
    secretPath,
    ...read.list(values, additionalSecretsPath).map((_, index) => [...additionalSecretsPath, String(index)]),
  ]
  return secretPaths.flatMap((path) =>
    (['name', 'namespace'] as const).flatMap((key) => {
      const name = read.string(values, [...path, key])
      // Both validators return an error message, or an empty string for a valid name.
      const validate = key === 'name' ? checkDnsSubdomain : checkDnsLabel
      const isValid = name === '' || validate(name) === ''
      return isValid ? [] : [{ path: [...path, key], key, name }]
    }),
  )
}

export const exportSecretNameRule: Rule = {
  id: 'export-secret-name',
  severity: 'warning',
  hidesSameSettingFindingsOf: ['export-secret-access'],
  title: 'Invalid name for the kubeconfig Secret',
  why: 'Kubernetes rejects the Secret. The control plane only logs the error and tries again, so the kubeconfig is never exported.',
  docs: [
    'loft-sh/vcluster pkg/setup/controllers.go@v0.36.1',
    'https://kubernetes.io/docs/concepts/overview/working-with-objects/names/',
  ],
  check: (context) =>
    findInvalidNames(context).map(({ path, key, name }) => {
      const validName = toValidObjectName(name, '')
      return {
        paths: [path],
        message:
          key === 'name'
            ? t`"${name}" is not a valid Secret name: use lowercase letters, digits, "-" and ".".`
            : t`"${name}" is not a valid namespace name.`,
        ...(validName !== '' &&
          checkDnsLabel(validName) === '' && {
            fix: fix.toConfirm(t`Use ${validName}`, editValue.set(path, validName)),
          }),
      }
    }),
  examples: {
    bad: [
      ruleExample.exportKubeConfig({ secret: { name: 'Blue_Config' } }),
      { chart: '0.36', ...ruleExample.exportKubeConfig({ additionalSecrets: [{ name: 'Blue_Config' }] }) },
      {
        chart: '0.36',
        ...ruleExample.exportKubeConfig({ additionalSecrets: [{ name: 'blue', namespace: 'Team A' }] }),
      },
    ],
    good: [
      {},
      ruleExample.exportKubeConfig({ secret: { name: 'blue.config' } }),
      {
        chart: '0.36',
        ...ruleExample.exportKubeConfig({ additionalSecrets: [{ name: 'blue', namespace: 'team-a' }] }),
      },
    ],
  },
}
