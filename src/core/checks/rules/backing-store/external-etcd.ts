import { t } from '../../../../i18n/index.ts'
import { adviseVersion, supportFactsDate } from '../../../chart/facts/support.ts'
import {
  etcdTlsSettingPaths,
  etcdClientVolumeName,
  findMountFolder,
  planMountsWithEtcdCertificate,
} from '../../../cluster/topology/etcd-client.ts'
import { valuePaths } from '../../../cluster/topology/paths.ts'
import { isFileMounted } from '../../../cluster/topology/volumes.ts'
import type { Path, JsonObject } from '../../../text/json.ts'
import { read, getAtPath } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import type { Fix, RuleExample, RawFinding, Rule, RuleContext } from '../../engine/rule.ts'
import { editValue, editList, fix } from '../../engine/fixes.ts'
import type { Edit } from '../../../config.ts'
import { buildUseChartFix } from '../distro/use-chart-fix.ts'

// These rules check the endpoint and the certificates of an external etcd, which the user runs and the chart
// does not deploy.
//
// A rule with `hiddenIfSeveralEnabled: 'backing-stores'` does not apply if the values enable several backing
// stores.

/** A certificate file in the container of the control plane, and the setting that names it. */
interface CertificateFile {
  readonly settingPath: Path
  /** This is empty if the setting has no value. */
  readonly filePath: string
}

const endpointPath = [...valuePaths.externalEtcd, 'endpoint']
const externalEtcdDocs = [
  'loft-sh/vcluster pkg/k8s/k8s.go@v0.36.1',
  'loft-sh/vcluster pkg/etcd/util.go@v0.36.1',
]

const defaultMountFolder = '/etc/etcd-client'
const defaultFileNamesBySetting: Readonly<Record<string, string>> = {
  caFile: 'ca.crt',
  certFile: 'tls.crt',
  keyFile: 'tls.key',
}

/** Matches a scheme, such as `http://`. */
const schemePattern = /^[a-z][a-z0-9+.-]*:\/\//i
/** Matches `localhost:2379`, `127.0.0.1` and `[::1]:2379`. */
const localhostPattern = /^(localhost|127\.0\.0\.1|\[::1\])(:|$)/
/** Matches a Service in the namespace kube-system, such as `etcd.kube-system.svc:2379`. */
const kubeSystemServicePattern = /\.kube-system(\.svc|[.:]|$)/

// These constants are parts of the examples of the rules.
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
const noMounts = {}

export const externalEtcdRules: readonly Rule[] = [
  {
    id: 'external-etcd-checklist',
    severity: 'info',
    versions: { from: '0.25' },
    hiddenIfSeveralEnabled: 'backing-stores',
    title: 'This etcd is not managed by vCluster',
    why: 'The usual recommendations for etcd apply: 3 or 5 members on SSDs, and regular snapshots.',
    docs: ['etcd-io/website content/en/docs/v3.6/op-guide/hardware.md'],
    check(context) {
      if (!usesExternalEtcd(context)) return []
      const message = t`You are responsible for the members, volumes and backups of this etcd.`
      return [{ paths: [valuePaths.externalEtcdEnabled], message }]
    },
    examples: { bad: [externalEtcdExample(completeSettings)], good: [{}] },
  },
  {
    id: 'external-etcd-endpoint-empty',
    alsoInDeploymentModes: ['standalone', 'docker'],
    severity: 'error',
    versions: { from: '0.25' },
    hiddenIfSeveralEnabled: 'backing-stores',
    stops: 'api',
    title: 'No etcd endpoint',
    why: 'Without an endpoint, the address is just "https://", and the control plane exits.',
    docs: externalEtcdDocs,
    check(context) {
      if (!usesExternalEtcd(context) || readEndpoint(context) !== '') return []
      const message = t`External etcd needs an endpoint: host and port.`
      return [{ paths: [endpointPath, valuePaths.externalEtcdEnabled], message }]
    },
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
    hiddenIfSeveralEnabled: 'backing-stores',
    stops: 'api',
    title: 'Only one etcd endpoint is supported',
    why: 'The whole text is used as one address. Use a single DNS name for all members.',
    docs: externalEtcdDocs,
    check(context) {
      if (!readEndpoint(context).includes(',')) return []
      const message = t`The endpoint is a list, but vCluster supports only one address.`
      return [{ paths: [endpointPath], message }]
    },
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
    hiddenIfSeveralEnabled: 'backing-stores',
    stops: 'api',
    title: 'Invalid etcd endpoint',
    why: 'The control plane always connects with https. Any other scheme results in an invalid address.',
    docs: [...externalEtcdDocs, 'loft-sh/vcluster pkg/etcd/client.go@v0.36.1'],
    check(context) {
      const endpoint = readEndpoint(context)
      const scheme = schemePattern.exec(endpoint)?.[0]
      if (scheme === undefined || scheme === 'https://') return []
      const message = t`The endpoint starts with ${scheme}, but the control plane always uses https.`
      const removeSchemeEdit = editValue.set(endpointPath, endpoint.slice(scheme.length))
      return [{ paths: [endpointPath], message, fix: fix.safe(t`Remove ${scheme}`, removeSchemeEdit) }]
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
    hiddenIfSeveralEnabled: 'backing-stores',
    stops: 'api',
    title: 'Missing certificates for etcd',
    why: 'The control plane needs the CA, a certificate and its key as files in its container. Mount them from a volume: there is no setting for a Secret.',
    docs: externalEtcdDocs,
    check: checkCertificatesAreMounted,
    examples: {
      bad: [
        externalEtcdExample({ endpoint: completeSettings.endpoint }, noMounts),
        externalEtcdExample(completeSettings, noMounts),
        externalEtcdExample({ ...completeSettings, tls: { ...completeSettings.tls, keyFile: '' } }),
      ],
      good: [externalEtcdExample(completeSettings)],
    },
  },
  {
    id: 'external-etcd-shared',
    severity: 'warning',
    versions: { from: '0.25' },
    hiddenIfSeveralEnabled: 'backing-stores',
    title: 'Clusters that share an etcd overwrite each other',
    why: 'They all use the same key prefix, so each virtual cluster needs its own etcd.',
    docs: [...externalEtcdDocs, 'loft-sh/vcluster pkg/mappings/store/backend_etcd.go@v0.36.1'],
    check(context) {
      // The values cannot show whether another virtual cluster uses this etcd, so the rule recognises only
      // the etcd of the host cluster.
      const address = readEndpoint(context).replace(/^https:\/\//, '')
      const looksLikeHostEtcd = localhostPattern.test(address) || kubeSystemServicePattern.test(address)
      if (!looksLikeHostEtcd) return []
      return [{ paths: [endpointPath], message: t`${address} looks like the etcd of the host cluster.` }]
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
    check: checkExternalEtcdOnOldChart,
    examples: {
      bad: [
        externalEtcdExample({ endpoint: completeSettings.endpoint }, noMounts),
        externalEtcdExample(completeSettings),
        ruleExample.storeAndStatefulSet({
          etcd: { deploy: { enabled: true }, external: { endpoint: completeSettings.endpoint } },
        }),
      ],
      good: [{}],
    },
  },
]

function usesExternalEtcd({ values }: RuleContext): boolean {
  return read.isTrue(values, valuePaths.externalEtcdEnabled)
}

/** Returns an empty string if there is no endpoint, or if external etcd is disabled. */
function readEndpoint(context: RuleContext): string {
  return usesExternalEtcd(context) ? read.string(context.values, endpointPath) : ''
}

/** Lists the CA, the certificate and the key. */
function listCertificateFiles(values: JsonObject): readonly CertificateFile[] {
  return etcdTlsSettingPaths.map((settingPath) => ({
    settingPath,
    filePath: read.string(values, settingPath),
  }))
}

function checkCertificatesAreMounted(context: RuleContext): readonly RawFinding[] {
  if (!usesExternalEtcd(context)) return []
  const { values } = context
  const unmountedFiles = listCertificateFiles(values).filter(
    ({ filePath }) => !isFileMounted(values, filePath),
  )
  if (unmountedFiles.length === 0) return []
  const settingPaths = unmountedFiles.map(({ settingPath }) => settingPath)
  const settingNames = settingPaths.map((path) => path.at(-1)).join(', ')
  const hasEmptySetting = unmountedFiles.some(({ filePath }) => filePath === '')
  const message = hasEmptySetting
    ? t`External etcd needs ${settingNames} in the control-plane container.`
    : t`No volume of the control plane is mounted at the path in ${settingNames}.`
  const finding = { paths: settingPaths, message }
  const mountFix = buildMountFix(context, chooseMountFolder(values, unmountedFiles))
  return [mountFix ? { ...finding, fix: mountFix } : finding]
}

/**
 * Returns the first folder of a certificate file at which a Secret can be mounted, preferring the unmounted
 * files. Without such a folder, returns the default folder.
 */
function chooseMountFolder(values: JsonObject, unmountedFiles: readonly CertificateFile[]): string {
  for (const { filePath } of [...unmountedFiles, ...listCertificateFiles(values)]) {
    const folder = findMountFolder(filePath)
    if (folder === null) continue
    const canMount = planMountsWithEtcdCertificate(values, folder) !== null
    if (canMount) return folder
  }
  return defaultMountFolder
}

/**
 * Builds a fix that mounts a Secret at the folder, and points all three file settings to that folder. Returns
 * null if the Secret cannot be mounted there.
 */
function buildMountFix(context: RuleContext, folder: string): Fix | null {
  const { values, release } = context
  const newMounts = planMountsWithEtcdCertificate(values, folder)
  if (!newMounts) return null
  const mountEdits = [
    editValue.set(valuePaths.addVolumeMounts, newMounts),
    ...listCertificateFiles(values).map((file) => buildMoveFileEdit(file, folder)),
  ]
  const hasVolume = read
    .list(values, valuePaths.addVolumes)
    .some((volume) => read.string(volume, ['name']) === etcdClientVolumeName)
  if (hasVolume) return fix.toConfirm(t`Mount all 3 files in ${folder}`, ...mountEdits)

  const secretVolume = { name: etcdClientVolumeName, secret: { secretName: `${release.name}-etcd-client` } }
  const addVolumeEdit = editList.append(context, valuePaths.addVolumes, secretVolume)
  return fix.toConfirm(t`Mount them from a Secret`, addVolumeEdit, ...mountEdits)
}

/** The file keeps its name, or gets the default name if it has none. */
function buildMoveFileEdit({ settingPath, filePath }: CertificateFile, folder: string): Edit {
  const settingName = settingPath.at(-1) ?? ''
  const fileName = filePath.split('/').at(-1) || defaultFileNamesBySetting[settingName]
  return editValue.set(settingPath, `${folder}/${fileName}`)
}

function checkExternalEtcdOnOldChart(context: RuleContext): readonly RawFinding[] {
  const { values, overrides, topology } = context
  if (getAtPath(values, valuePaths.externalEtcd) === undefined) return []
  const removeEdit = editValue.unset(valuePaths.externalEtcd)
  const hasOtherStore = topology.enabledStores.length > 0
  const finding = {
    paths: [valuePaths.externalEtcd],
    message: t`This chart has no backingStore.etcd.external, so Helm rejects the file.`,
    fix: hasOtherStore
      ? fix.toConfirm(t`Remove external etcd`, removeEdit)
      : fix.toConfirm(t`Use deployed etcd`, removeEdit, editValue.set(valuePaths.deployedEtcdEnabled, true)),
  }
  // A later chart helps only if the certificates are set, because external etcd does not work without them.
  const hasAllCertificates = listCertificateFiles(overrides).every(({ filePath }) => filePath !== '')
  if (!hasAllCertificates) return [finding]

  // Without the current date, the advice is for the day on which the support dates were collected.
  const today = context.today ?? supportFactsDate
  const advisedVersion = adviseVersion({ today }).minor
  return [{ ...finding, alternatives: [buildUseChartFix(advisedVersion)] }]
}

function externalEtcdExample(
  settings: JsonObject,
  statefulSet: JsonObject = mountedCertificates,
): RuleExample {
  return ruleExample.storeAndStatefulSet({ etcd: { external: { enabled: true, ...settings } } }, statefulSet)
}
