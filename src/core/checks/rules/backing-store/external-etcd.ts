import { t } from '../../../../i18n/index.ts'
import { adviseVersion, supportFactsDate } from '../../../chart/facts/support.ts'
import {
  etcdClientFilePaths as tls,
  etcdClientVolume,
  findMountFolder,
  setEtcdClientMount,
} from '../../../cluster/topology/etcd-client.ts'
import { paths } from '../../../cluster/topology/paths.ts'
import { isFileMounted } from '../../../cluster/topology/volumes.ts'
import type { JsonObject } from '../../../text/json.ts'
import { read, getAtPath } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RuleExample, RawFinding, Rule, RuleContext } from '../../engine/rule.ts'
import { editValue, editList, fix } from '../../engine/fixes.ts'

// These rules check the endpoint and the certificates of an external etcd, which the user runs and the chart
// does not deploy.

const endpointPath = [...paths.externalEtcd, 'endpoint']
/** The settings `caFile`, `certFile` and `keyFile`. The default file names are in the same order. */
const tlsFilePaths = tls
const defaultFileNames = ['ca.crt', 'tls.crt', 'tls.key']
const docs = ['loft-sh/vcluster pkg/k8s/k8s.go@v0.36.1', 'loft-sh/vcluster pkg/etcd/util.go@v0.36.1']

const usesExternalEtcd = ({ values }: RuleContext): boolean => read.isTrue(values, paths.externalEtcdEnabled)
const readEndpoint = (context: RuleContext): string =>
  usesExternalEtcd(context) ? read.string(context.values, endpointPath) : ''

/**
 * Builds a fix that mounts a Secret in the folder of the first unmounted certificate file. The paths of the
 * other files are changed to that folder, and keep their file names.
 */
function buildMountFix(context: RuleContext, unmountedFiles: readonly string[]): Pick<RawFinding, 'fix'> {
  const { values, release } = context
  const files = tlsFilePaths.map((path) => read.string(values, path))
  // `setEtcdClientMount` changes nothing: it returns the new list of mounts, if the folder can be mounted.
  const candidateFolders = [...unmountedFiles, ...files].map(findMountFolder)
  const folder =
    candidateFolders.find((candidate) => candidate !== null && setEtcdClientMount(values, candidate)) ??
    '/etc/etcd-client'
  const mounts = setEtcdClientMount(values, folder)
  if (!mounts) return {}
  const hasVolume = read
    .list(values, paths.addVolumes)
    .some((volume) => read.string(volume, ['name']) === etcdClientVolume)
  const secret = { name: etcdClientVolume, secret: { secretName: `${release.name}-etcd-client` } }
  const edits = [
    ...(hasVolume ? [] : [editList.append(context, paths.addVolumes, secret)]),
    editValue.set(paths.addVolumeMounts, mounts),
    ...tlsFilePaths.map((path, index) => {
      const fileName = files[index]?.split('/').at(-1) || defaultFileNames[index]
      return editValue.set(path, `${folder}/${fileName}`)
    }),
  ]
  return {
    fix: fix.toConfirm(hasVolume ? t`Mount all 3 files in ${folder}` : t`Mount them from a Secret`, ...edits),
  }
}

const completeSettings = {
  endpoint: 'etcd-client.etcd.svc:2379',
  tls: {
    caFile: '/etc/etcd-client/ca.crt',
    certFile: '/etc/etcd-client/tls.crt',
    keyFile: '/etc/etcd-client/tls.key',
  },
}
const mountedCertificates = {
  persistence: {
    addVolumes: [{ name: 'etcd-client', secret: { secretName: 'etcd-client' } }],
    addVolumeMounts: [{ name: 'etcd-client', mountPath: '/etc/etcd-client', readOnly: true }],
  },
}
const externalEtcdExample = (
  settings: JsonObject,
  statefulSet: JsonObject = mountedCertificates,
): RuleExample =>
  ruleExample.storeAndStatefulSet({ etcd: { external: { enabled: true, ...settings } } }, statefulSet)

export const externalEtcdRules: readonly Rule[] = [
  {
    id: 'external-etcd-checklist',
    severity: 'info',
    versions: { from: '0.25' },
    skipIfAmbiguous: 'store',
    title: 'This etcd is not managed by vCluster',
    why: 'The usual recommendations for etcd apply: 3 or 5 members on SSDs, and regular snapshots.',
    docs: ['etcd-io/website content/en/docs/v3.6/op-guide/hardware.md'],
    check: (context) =>
      usesExternalEtcd(context)
        ? [
            {
              paths: [paths.externalEtcdEnabled],
              message: t`You are responsible for the members, volumes and backups of this etcd.`,
            },
          ]
        : [],
    examples: { bad: [externalEtcdExample(completeSettings)], good: [{}] },
  },
  {
    id: 'external-etcd-endpoint-empty',
    alsoInDeploymentModes: ['standalone', 'docker'],
    severity: 'error',
    versions: { from: '0.25' },
    skipIfAmbiguous: 'store',
    title: 'No etcd endpoint',
    why: 'Without an endpoint, the address is just "https://", and the control plane exits.',
    docs,
    check: (context) =>
      usesExternalEtcd(context) && readEndpoint(context) === ''
        ? [
            {
              paths: [endpointPath, paths.externalEtcdEnabled],
              message: t`External etcd needs an endpoint: host and port.`,
            },
          ]
        : [],
    examples: {
      bad: [externalEtcdExample({ ...completeSettings, endpoint: '' })],
      good: [externalEtcdExample(completeSettings)],
    },
  },
  {
    id: 'external-etcd-endpoint-list',
    alsoInDeploymentModes: ['standalone', 'docker'],
    severity: 'warning',
    versions: { from: '0.25' },
    skipIfAmbiguous: 'store',
    title: 'Only one etcd endpoint is supported',
    why: 'The whole text is used as one address. Use a single DNS name for all members.',
    docs,
    check: (context) =>
      readEndpoint(context).includes(',')
        ? [
            {
              paths: [endpointPath],
              message: t`The endpoint is a list, but vCluster supports only one address.`,
            },
          ]
        : [],
    examples: {
      bad: [externalEtcdExample({ ...completeSettings, endpoint: 'a:2379,b:2379' })],
      good: [externalEtcdExample(completeSettings)],
    },
  },
  {
    id: 'external-etcd-endpoint-scheme',
    alsoInDeploymentModes: ['standalone', 'docker'],
    severity: 'error',
    versions: { from: '0.25' },
    skipIfAmbiguous: 'store',
    title: 'Invalid etcd endpoint',
    why: 'The control plane always connects with https. Any other scheme results in an invalid address.',
    docs: [...docs, 'loft-sh/vcluster pkg/etcd/client.go@v0.36.1'],
    check(context) {
      const address = readEndpoint(context)
      const scheme = /^([a-z][a-z0-9+.-]*):\/\//i.exec(address)?.[0]
      if (scheme === undefined || scheme === 'https://') return []
      const message = t`The endpoint starts with ${scheme}, but the control plane always uses https.`
      return [
        {
          paths: [endpointPath],
          message,
          fix: fix.safe(t`Remove ${scheme}`, editValue.set(endpointPath, address.slice(scheme.length))),
        },
      ]
    },
    examples: {
      bad: [externalEtcdExample({ ...completeSettings, endpoint: 'http://etcd:2379' })],
      good: [
        externalEtcdExample(completeSettings),
        externalEtcdExample({ ...completeSettings, endpoint: 'https://etcd:2379' }),
      ],
    },
  },
  {
    id: 'external-etcd-tls',
    severity: 'error',
    versions: { from: '0.25' },
    skipIfAmbiguous: 'store',
    title: 'Missing certificates for etcd',
    why: 'The control plane needs the CA, a certificate and its key as files in its container. Mount them from a volume: there is no setting for a Secret.',
    docs,
    check(context) {
      if (!usesExternalEtcd(context)) return []
      const unmountedPaths = tlsFilePaths.filter(
        (path) => !isFileMounted(context.values, read.string(context.values, path)),
      )
      if (unmountedPaths.length === 0) return []
      const files = unmountedPaths.map((path) => read.string(context.values, path))
      const names = unmountedPaths.map((path) => path.at(-1)).join(', ')
      const message = files.includes('')
        ? t`External etcd needs ${names} in the control-plane container.`
        : t`No volume of the control plane is mounted at the path in ${names}.`
      return [{ paths: unmountedPaths, message, ...buildMountFix(context, files) }]
    },
    examples: {
      bad: [
        externalEtcdExample({ endpoint: completeSettings.endpoint }, {}),
        externalEtcdExample(completeSettings, {}),
        externalEtcdExample({ ...completeSettings, tls: { ...completeSettings.tls, keyFile: '' } }),
      ],
      good: [externalEtcdExample(completeSettings)],
    },
  },
  {
    id: 'external-etcd-shared',
    severity: 'warning',
    versions: { from: '0.25' },
    skipIfAmbiguous: 'store',
    title: 'Clusters that share an etcd overwrite each other',
    why: 'They all use the same key prefix, so each virtual cluster needs its own etcd.',
    docs: [...docs, 'loft-sh/vcluster pkg/mappings/store/backend_etcd.go@v0.36.1'],
    check(context) {
      const host = readEndpoint(context).replace(/^https:\/\//, '')
      const isLocalhost = /^(localhost|127\.0\.0\.1|\[::1\])(:|$)/.test(host)
      const isInKubeSystem = /\.kube-system(\.svc|[.:]|$)/.test(host)
      if (!isLocalhost && !isInKubeSystem) return []
      return [
        {
          paths: [endpointPath],
          message: t`${host} looks like the etcd of the host cluster.`,
        },
      ]
    },
    examples: {
      bad: [externalEtcdExample({ ...completeSettings, endpoint: 'etcd.kube-system.svc:2379' })],
      good: [externalEtcdExample(completeSettings)],
    },
  },
  {
    id: 'external-etcd-version',
    severity: 'error',
    versions: { to: '0.24' },
    hidesSameSettingFindingsOf: ['value-key-unknown'],
    title: 'External etcd needs vCluster 0.25 or later',
    why: 'Earlier charts reject this setting. What older documentation calls external etcd is the etcd that the chart deploys.',
    docs: ['loft-sh/vcluster chart/values.schema.json@v0.25.0'],
    check({ values, overrides, topology, today = supportFactsDate }) {
      if (getAtPath(values, paths.externalEtcd) === undefined) return []
      const removeFix = fix.toConfirm(t`Remove external etcd`, editValue.unset(paths.externalEtcd))
      const deployEtcdFix = fix.toConfirm(
        t`Use deployed etcd`,
        editValue.unset(paths.externalEtcd),
        editValue.set(paths.deployedEtcdEnabled, true),
      )
      const chart = adviseVersion({ today }).minor
      const upgradeFix = { kind: 'confirm', title: t`Use vCluster ${chart}`, patch: { chart } } as const
      const message = t`This chart has no backingStore.etcd.external, so Helm rejects the file.`
      const hasAllCertificates = tlsFilePaths.every((path) => read.string(overrides, path) !== '')
      return [
        {
          paths: [paths.externalEtcd],
          message,
          fix: topology.enabledStores.length > 0 ? removeFix : deployEtcdFix,
          ...(hasAllCertificates ? { alternatives: [upgradeFix] } : {}),
        },
      ]
    },
    examples: {
      bad: [
        externalEtcdExample({ endpoint: completeSettings.endpoint }, {}),
        externalEtcdExample(completeSettings),
        ruleExample.storeAndStatefulSet({
          etcd: { deploy: { enabled: true }, external: { endpoint: completeSettings.endpoint } },
        }),
      ],
      good: [{}],
    },
  },
]
