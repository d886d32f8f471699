import type { JsonObject, Path } from '../../../text/json.ts'
import { read, splitDottedPath } from '../../../text/values/tree.ts'
import { valuePaths } from '../../../cluster/topology/paths.ts'
import type { Rule, RuleContext, RawFinding, RuleExample } from '../../engine/rule.ts'
import { fix, editValue, editList } from '../../engine/fixes.ts'
import { t } from '../../../../i18n/index.ts'
import { buildAddNamespacesFix, mayHaveNamespace } from '../manifests/init-needs.ts'
import { parseDnsLabel } from '../../../text/formats/names.ts'
import { resolveDistro } from '../../../cluster/topology/distro.ts'
import { isReleaseNameOnlyDefault } from '../../engine/fix-safety.ts'

// An exported kubeconfig can contain the token of a service account instead of the administrator's
// certificate. `vcluster connect` reads the main kubeconfig, so a fault in that one locks out the owner.

const mainAccountPath = splitDottedPath('exportKubeConfig.serviceAccount')
const additionalSecretsPath = splitDottedPath('exportKubeConfig.additionalSecrets')
const domainPath = splitDottedPath('networking.advanced.clusterDomain')
const docs = ['loft-sh/vcluster pkg/setup/controllers.go@v0.36.1']

const accountExample = (serviceAccount: JsonObject, otherOverrides: JsonObject = {}): RuleExample => ({
  chart: '0.36',
  overrides: { exportKubeConfig: { serviceAccount }, ...otherOverrides },
})
const administrator = { name: 'ci', clusterRole: 'cluster-admin' }
const otherDomain = { networking: { advanced: { clusterDomain: 'team.local' } } }

export const exportedTokenRules: readonly Rule[] = [
  {
    id: 'export-token-account',
    severity: 'warning',
    title: 'The service account of a kubeconfig is not created',
    why: 'vCluster creates it only together with a clusterRole. Without the main kubeconfig, "vcluster connect" hangs.',
    docs,
    check: ({ values }) =>
      listAccounts(values)
        .filter(({ name, role }) => role === '' && !mayBeCreatedAtStartup(values, name))
        .map(({ path, name }) => {
          const role = path === mainAccountPath ? 'cluster-admin' : 'view'
          return {
            paths: [
              [...path, 'name'],
              [...path, 'clusterRole'],
            ],
            message: t`The serviceAccount ${name} has no clusterRole, so no kubeconfig is written unless the account already exists.`,
            fix: fix.toConfirm(t`Use ${role}`, editValue.set([...path, 'clusterRole'], role)),
          }
        }),
    examples: {
      bad: [accountExample({ name: 'ci' })],
      good: [
        accountExample(administrator),
        accountExample(
          { name: 'ci' },
          {
            experimental: {
              deploy: {
                vcluster: {
                  manifests:
                    'apiVersion: v1\nkind: ServiceAccount\nmetadata: {name: ci, namespace: kube-system}',
                },
              },
            },
          },
        ),
      ],
    },
  },
  {
    id: 'export-token-namespace',
    severity: 'warning',
    title: 'The namespace of a service account is not created',
    why: 'vCluster creates the account for an exported kubeconfig, but not its namespace. It writes the kubeconfig only once that exists.',
    docs,
    check: (context) =>
      listAccounts(context.values).flatMap(({ path, name }) => {
        const namespace = read.string(context.values, [...path, 'namespace'])
        if (!parseDnsLabel(namespace).ok || mayHaveNamespace(context.values, namespace)) return []
        return {
          paths: [[...path, 'namespace']],
          message: t`No kubeconfig is written for the account ${name} unless the namespace ${namespace} exists in the virtual cluster.`,
          fix: buildAddNamespacesFix(context, [namespace]),
        }
      }),
    examples: {
      bad: [accountExample({ ...administrator, namespace: 'ci' })],
      good: [accountExample(administrator), accountExample({ ...administrator, namespace: 'default' })],
    },
  },
  {
    id: 'export-token-owner',
    severity: 'warning',
    title: 'The owner loses administrator access',
    why: '"vcluster connect" uses the main kubeconfig. A token with fewer rights belongs in an additional Secret.',
    docs,
    check: checkOwnerAccess,
    examples: {
      bad: [
        accountExample({ name: 'ci', clusterRole: 'view' }),
        { ...accountExample({ name: 'default' }), release: { name: 'shop', namespace: 'team' } },
      ],
      good: [accountExample(administrator)],
    },
  },
  {
    id: 'export-token-domain',
    severity: 'warning',
    versions: { from: '0.23' },
    title: 'The API server rejects the exported token',
    why: 'vCluster issues it for the audiences of cluster.local, whatever the cluster domain is.',
    docs,
    check({ values, chartMinor }) {
      // vCluster does not pass the domain to k3s, which therefore keeps the audiences of cluster.local.
      if (resolveDistro(values, chartMinor) === 'k3s') return []
      const domain = read.string(values, domainPath)
      const accounts = listAccounts(values)
      const hasOwnAudiences = read
        .list(values, [...valuePaths.k8sDistro, 'apiServer', 'extraArgs'])
        .some(
          (flag) =>
            typeof flag === 'string' &&
            /^--(?:api-audiences|service-account-issuer=.*svc\.cluster\.local)/.test(flag),
        )
      if (accounts.length === 0 || ['', 'cluster.local'].includes(domain) || hasOwnAudiences) return []
      return [
        {
          paths: [domainPath, ...accounts.map(({ path }) => [...path, 'name'])],
          message: t`With the cluster domain ${domain}, the token in an exported kubeconfig is Unauthorized.`,
          fix: fix.toConfirm(t`Use ${'cluster.local'}`, editValue.unset(domainPath)),
        },
      ]
    },
    examples: {
      bad: [accountExample(administrator, otherDomain)],
      good: [
        accountExample(administrator),
        { overrides: otherDomain },
        {
          ...accountExample(administrator, {
            ...otherDomain,
            controlPlane: { distro: { k3s: { enabled: true } } },
          }),
          chart: '0.30',
        },
      ],
    },
  },
]

function listAccounts(values: JsonObject): readonly { path: Path; name: string; role: string }[] {
  const additionalPaths = read
    .list(values, additionalSecretsPath)
    .map((_, index) => [...additionalSecretsPath, String(index), 'serviceAccount'])
  return [mainAccountPath, ...additionalPaths]
    .map((path) => ({
      path,
      name: read.string(values, [...path, 'name']),
      role: read.string(values, [...path, 'clusterRole']),
    }))
    .filter(({ name }) => name !== '')
}

function mayBeCreatedAtStartup(values: JsonObject, name: string): boolean {
  const words = ['manifests', 'manifestsTemplate'].flatMap((key) =>
    read.string(values, ['experimental', 'deploy', 'vcluster', key]).split(/[^\w.-]+/),
  )
  return name === 'default' || (words.includes('ServiceAccount') && words.includes(name))
}

function checkOwnerAccess(context: RuleContext): readonly RawFinding[] {
  const { values, overrides, chartMinor } = context
  const account = listAccounts(values).find(({ path }) => path === mainAccountPath)
  if (!account || account.role === 'cluster-admin') return []
  // Any other account without a role is missing, or gets its rights from the user's manifests.
  if (account.role === '' && account.name !== 'default') return []
  const finding = {
    paths: [
      [...mainAccountPath, 'clusterRole'],
      [...mainAccountPath, 'name'],
    ],
    message: t`"vcluster connect" will have only the rights of the service account ${account.name}, also for you.`,
  }
  const {
    secret: legacySecret,
    additionalSecrets: _others,
    ...settings
  } = read.object(overrides, ['exportKubeConfig'])
  if (chartMinor < 24 || legacySecret) return [finding]
  // Without a server, the kubeconfig points to localhost.
  const { name, namespace } = context.release
  const serviceUrl = isReleaseNameOnlyDefault(context) ? '' : `https://${name}.${namespace}`
  const server = read.string(settings, ['server']) || serviceUrl
  const serverAdvice = server
    ? ''
    : ` ${t`Then set the server of the new Secret, such as https://NAME.NAMESPACE.`}`
  const edits = [
    editList.append(context, additionalSecretsPath, {
      name: `${account.name}-kubeconfig`,
      ...settings,
      ...(server && { server }),
    }),
    editValue.unset(mainAccountPath),
  ]
  return [
    {
      ...finding,
      message: `${finding.message} ${t`If you move the token, everyone who reads the main Secret gets full access.`}${serverAdvice}`,
      fix: fix.toConfirm(t`Move it to additionalSecrets`, ...edits),
    },
  ]
}
