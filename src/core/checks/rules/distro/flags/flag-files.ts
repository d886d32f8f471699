import { t } from '../../../../../i18n/index.ts'
import { paths } from '../../../../cluster/topology/paths.ts'
import type { JsonArray, JsonObject } from '../../../../text/json.ts'
import { getAtPath, read } from '../../../../text/values/tree.ts'
import { editList, fix, toValidObjectName } from '../../../engine/fixes.ts'
import type { RuleExample, Fix, RawFinding, Rule, RuleContext } from '../../../engine/rule.ts'
import {
  type Component,
  type Flag,
  flagComponents,
  readComponentFlags,
  maxFlagFindings,
  replaceFlag,
} from './extra-args.ts'
import { getBaseName } from '../../../../text/basics.ts'
import { listChartMountPaths } from '../../persistence/pod-volumes.ts'

// Some flags of the Kubernetes components name a file, such as `--audit-policy-file`. This rule checks that
// the file exists in the control-plane container, usually because a volume is mounted there.

/**
 * Matches the flags whose value is a file that is read at startup, such as `audit-policy-file`, `etcd-cafile`
 * and `kubeconfig`, but not `log-file`. Source: `--help` of the three programs in Kubernetes 1.34.
 */
const fileFlagPattern =
  /^(?!log-file$)(?:.*(?:-file|-(?:ca|cert|key)file|-filepath-\w+)|(?:.*-)?(?:kube)?config|kubelet-(?:certificate-authority|client-certificate|client-key)|tls-sni-cert-key)$/

/** For these flags, every repetition takes effect, not only the last one. */
const repeatableFlags = ['service-account-key-file', 'tls-sni-cert-key']

/**
 * Matches the files that the image, the kubelet or Vault's sidecar provides. Source: loft-sh/vcluster
 * Dockerfile.release@v0.36.1.
 */
const builtInFilePattern =
  /^\/(?:dev|proc|vault|(?:var\/)?run\/secrets|usr\/share\/ca-certificates)\/|^\/etc\/ssl[\d.]*\/(?:cert\.pem|certs\/ca-cert)/

const isBelow = (file: string, folder: string): boolean => `${file}/`.startsWith(`${folder}/`)
const readMountPath = (mount: JsonObject): string => read.string(mount, ['mountPath']).replace(/\/$/, '')

/**
 * Lists the absolute file paths in a flag. Paths with a variable or a template are skipped, because their
 * value is unknown.
 */
function parseFilePaths({ name, text }: Flag): readonly string[] {
  // `--runtime-config` ends like a file flag, but lists APIs.
  const isFileFlag = fileFlagPattern.test(name) && !name.startsWith('runtime-')
  const value = isFileFlag ? text.slice(text.indexOf('=') + 1) : ''
  // This flag has the form `certificate,key:domains`.
  const files = name === 'tls-sni-cert-key' ? (value.split(':')[0] ?? '').split(',') : [value]
  return files.filter((file) => {
    const isAbsoluteLiteral = /^\/[^${]*$/.test(file)
    const hasDetour = /\/\.{0,2}\//.test(file) // `//`, `/./` or `/../`
    return isAbsoluteLiteral && !hasDetour
  })
}

/** Lists the files in a volume. Returns null if the values do not show them. */
function listVolumeFiles(
  { values, renderedChart }: RuleContext,
  volume: JsonObject,
): readonly string[] | null {
  if ('emptyDir' in volume) {
    // It starts empty, but another container may write files to it.
    const otherContainerPaths = ['initContainers', 'sidecarContainers'].map((key) => [
      ...paths.controlPlaneStatefulSet,
      key,
    ])
    return otherContainerPaths.some((path) => read.list(values, path).length > 0) ? null : []
  }
  const items = ['configMap', 'secret', 'downwardAPI'].flatMap((key) =>
    read.objectList(volume, [key, 'items']),
  )
  const annotations = read.object(values, [...paths.controlPlaneStatefulSet, 'pods', 'annotations'])
  // An item of the downward API that refers to `metadata.annotations['key']` needs that annotation on the
  // pod.
  const hasSource = (item: JsonObject): boolean => {
    const [, key] =
      /^metadata\.annotations\['([\w-]+)'\]$/.exec(read.string(item, ['fieldRef', 'fieldPath'])) ?? []
    return key === undefined || key in annotations
  }
  if (items.length > 0) return items.filter(hasSource).map((item) => read.string(item, ['path']))
  const name = getAtPath(volume, ['configMap', 'name'])
  const renderedConfigMap = renderedChart?.objects.find(
    (object) => object['kind'] === 'ConfigMap' && read.string(object, ['metadata', 'name']) === name,
  )
  return renderedConfigMap
    ? ['data', 'binaryData'].flatMap((key) => Object.keys(read.object(renderedConfigMap, [key])))
    : null
}

/** Says why the container lacks a file. Returns null if it has the file or may have it. */
function explainMissingFile(
  context: RuleContext,
  flag: string,
  file: string,
): { text: string; isMounted: boolean } | null {
  const { values } = context
  // Of the mounts that contain the file, the deepest one counts.
  const [mount] = read
    .objectList(values, paths.addVolumeMounts)
    .filter((candidate) => readMountPath(candidate) !== '' && isBelow(file, readMountPath(candidate)))
    .toSorted((a, b) => readMountPath(b).length - readMountPath(a).length)
  if (!mount) {
    const isProvided =
      builtInFilePattern.test(file) || listChartMountPaths(context).some((folder) => isBelow(file, folder))
    return isProvided
      ? null
      : { text: t`${flag} names ${file}, but no volume is mounted there.`, isMounted: false }
  }
  const name = read.string(mount, ['name'])
  const volume = read.objectList(values, paths.addVolumes).find((candidate) => candidate['name'] === name)
  const pathBelowMount = file.slice(readMountPath(mount).length)
  const pathInVolume = (read.string(mount, ['subPath']) + pathBelowMount).replace(/^\//, '')
  if (!volume || 'subPathExpr' in mount) return null
  if (pathInVolume === '' && ['configMap', 'secret', 'projected', 'downwardAPI'].some((key) => key in volume))
    return { text: t`${flag} names ${file}, which is the folder of the volume "${name}".`, isMounted: true }
  const volumeFiles = listVolumeFiles(context, volume)
  if (volumeFiles === null || volumeFiles.some((path) => path === pathInVolume || path.includes('{{')))
    return null
  return { text: t`${flag} names ${file}, but the volume "${name}" has no such file.`, isMounted: true }
}

/**
 * The fix mounts only the file, because a folder could hide other files. It prefers a Secret, as most of
 * these files contain keys or tokens.
 */
function buildMountFix(context: RuleContext, flag: Flag, file: string): Fix {
  const key = getBaseName(file)
  const volumeNames = read.objectList(context.values, paths.addVolumes).map((volume) => volume['name'])
  // A volume name may have 63 characters, and needs room for the suffix.
  const preferredName = toValidObjectName(flag.name).slice(0, 55)
  const name = volumeNames.includes(preferredName) ? `${preferredName}-${volumeNames.length}` : preferredName
  const items = [{ key, path: key }]
  const isPublic = /^audit-policy|ca-?file$|authority$/.test(flag.name)
  return fix.toConfirm(
    isPublic ? t`Mount it from the ConfigMap ${name}` : t`Mount it from the Secret ${name}`,
    editList.append(context, paths.addVolumes, {
      name,
      ...(isPublic ? { configMap: { name, items } } : { secret: { secretName: name, items } }),
    }),
    editList.append(context, paths.addVolumeMounts, { name, mountPath: file, subPath: key, readOnly: true }),
  )
}

/** A custom image or command may provide the file without a volume. */
function hasCustomImageOrCommand({ values, catalog }: RuleContext): boolean {
  if (read.list(values, [...paths.controlPlaneStatefulSet, 'command']).length > 0) return true
  const repositoryPath = [...paths.controlPlaneStatefulSet, 'image', 'repository']
  const repository =
    read.string(values, repositoryPath) || read.string(catalog.defaults, repositoryPath) || 'vcluster'
  return !/(?:^|\/)vcluster(?:-pro|-oss)?(?:-fips)?$/.test(repository)
}

function checkComponentFiles(context: RuleContext, component: Component): readonly RawFinding[] {
  const flags = readComponentFlags(context, component)
  const lastFlagByName = new Map(flags.map((flag) => [flag.name, flag]))
  return flags
    .filter((flag) => lastFlagByName.get(flag.name) === flag || repeatableFlags.includes(flag.name))
    .flatMap((flag) => parseFilePaths(flag).map((file) => ({ flag, file })))
    .slice(0, maxFlagFindings)
    .flatMap(({ flag, file }): readonly RawFinding[] => {
      const missingFile = explainMissingFile(context, `--${flag.name}`, file)
      if (!missingFile) return []
      const removeFix = fix.toConfirm(t`Remove ${`--${flag.name}`}`, replaceFlag(context, flag.path, null))
      const problem = { paths: [flag.path], message: missingFile.text }
      if (missingFile.isMounted || file.endsWith('/')) return [{ ...problem, fix: removeFix }]
      const severity = hasCustomImageOrCommand(context) ? 'warning' : 'error'
      return [{ ...problem, severity, fix: buildMountFix(context, flag, file), alternatives: [removeFix] }]
    })
}

const flagExample = (
  component: Component,
  extraArgs: JsonArray,
  volume?: JsonObject,
  mount?: JsonObject,
): RuleExample => ({
  overrides: {
    controlPlane: {
      distro: { k8s: { [component]: { extraArgs } } },
      ...(volume && {
        statefulSet: {
          persistence: {
            addVolumes: [{ name: 'audit', ...volume }],
            addVolumeMounts: [{ name: 'audit', mountPath: '/etc/audit', ...mount }],
          },
        },
      }),
    },
  },
})

const auditFlags = ['--audit-policy-file=/etc/audit/policy.yaml', '--audit-log-path=-']
const buildConfigMapVolume = (...files: readonly string[]): JsonObject => ({
  configMap: { name: 'audit', ...(files.length > 0 && { items: files.map((key) => ({ key, path: key })) }) },
})

/**
 * The rule skips Standalone and Docker. They read the files of their machine, which the values do not show.
 */
export const flagFileMissingRule: Rule = {
  id: 'flag-file-missing',
  severity: 'error',
  title: 'No volume provides the file of a flag',
  why: 'The API server, the controller manager and the scheduler read their files at the start. If one is missing, the control plane exits.',
  docs: [
    'loft-sh/vcluster pkg/k8s/k8s.go@v0.36.1',
    'loft-sh/vcluster chart/templates/statefulset.yaml@v0.36.1',
  ],
  check: (context) => flagComponents.flatMap((component) => checkComponentFiles(context, component)),
  examples: {
    bad: [
      flagExample('apiServer', auditFlags),
      flagExample('apiServer', ['--encryption-provider-config', '/etc/encryption/config.yaml']),
      flagExample('controllerManager', ['--cluster-signing-cert-file=/etc/signing/ca.crt']),
      flagExample('apiServer', auditFlags, buildConfigMapVolume(), { mountPath: '/etc/aud' }),
      flagExample('apiServer', auditFlags, buildConfigMapVolume(), { mountPath: '/etc/audit/policy.yaml' }),
      flagExample('apiServer', auditFlags, buildConfigMapVolume('audit.yaml')),
      flagExample('apiServer', auditFlags, { emptyDir: {} }),
      flagExample('apiServer', auditFlags, {
        downwardAPI: {
          items: [{ path: 'policy.yaml', fieldRef: { fieldPath: "metadata.annotations['a']" } }],
        },
      }),
    ],
    good: [
      flagExample('apiServer', auditFlags, buildConfigMapVolume()),
      flagExample('apiServer', auditFlags, buildConfigMapVolume('policy.yaml'), { mountPath: '/etc/audit/' }),
      flagExample('apiServer', auditFlags, buildConfigMapVolume('a'), {
        mountPath: '/etc/audit/policy.yaml',
        subPath: 'a',
      }),
      flagExample('apiServer', [
        '--kubelet-certificate-authority=/data/pki/ca.crt',
        '--audit-log-path=/var/log/a.log',
      ]),
      flagExample('controllerManager', ['--root-ca-file=/etc/ssl/certs/ca-certificates.crt']),
      {},
    ],
  },
}
