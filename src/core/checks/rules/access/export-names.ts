import { t } from '../../../../i18n/index.ts'
import type { Path } from '../../../text/json.ts'
import { checkDnsLabel, checkDnsSubdomain } from '../../kubernetes/formats.ts'
import { splitDottedPath, read } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RawFinding, Rule, RuleContext } from '../../engine/rule.ts'
import { editValue, fix, toValidObjectName } from '../../engine/fixes.ts'

// vCluster can export its kubeconfig to Secrets in the host cluster. This rule checks their names and
// namespaces.

/** The name or the namespace of an exported Secret. */
interface NameSetting {
  readonly path: Path
  readonly key: 'name' | 'namespace'
  readonly name: string
}

const mainSecretPath = splitDottedPath('exportKubeConfig.secret')
const additionalSecretsPath = splitDottedPath('exportKubeConfig.additionalSecrets')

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
  check(context) {
    // In standalone mode, the kubeconfig is written to a file.
    if (read.isTrue(context.values, splitDottedPath('controlPlane.standalone.enabled'))) return []
    return listNameSettings(context).filter(isRejectedByKubernetes).map(buildInvalidNameFinding)
  },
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

/** Lists the names and namespaces that the values set for exported Secrets. */
function listNameSettings({ values }: RuleContext): readonly NameSetting[] {
  const allSecretPaths: readonly Path[] = [
    mainSecretPath,
    ...read.list(values, additionalSecretsPath).map((_, index) => [...additionalSecretsPath, String(index)]),
  ]
  const settings: NameSetting[] = []
  for (const sectionPath of allSecretPaths) {
    for (const key of ['name', 'namespace'] as const) {
      const path = [...sectionPath, key]
      const name = read.string(values, path)
      if (name !== '') settings.push({ path, key, name })
    }
  }
  return settings
}

function isRejectedByKubernetes({ key, name }: NameSetting): boolean {
  const errorMessage = key === 'name' ? checkDnsSubdomain(name) : checkDnsLabel(name)
  return errorMessage !== ''
}

function buildInvalidNameFinding({ path, key, name }: NameSetting): RawFinding {
  const message =
    key === 'name'
      ? t`"${name}" is not a valid Secret name: use lowercase letters, digits, "-" and ".".`
      : t`"${name}" is not a valid namespace name.`
  const finding = { paths: [path], message }
  const validName = suggestValidName(name)
  if (validName === null) return finding
  return { ...finding, fix: fix.toConfirm(t`Use ${validName}`, editValue.set(path, validName)) }
}

/** Returns `blue-config` for `Blue_Config`, or null if no valid name results. */
function suggestValidName(name: string): string | null {
  // By default, `toValidObjectName` puts `vc-` before a leading digit. Secrets and namespaces may start with
  // a digit.
  const noPrefix = ''
  const suggestedName = toValidObjectName(name, noPrefix)
  if (suggestedName === '') return null
  const errorMessage = checkDnsLabel(suggestedName)
  return errorMessage === '' ? suggestedName : null
}
