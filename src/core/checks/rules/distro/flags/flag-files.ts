import { t } from '../../../../../i18n/index.ts'
import { valuePaths } from '../../../../cluster/topology/paths.ts'
import type { JsonArray, JsonObject } from '../../../../text/json.ts'
import { read } from '../../../../text/values/tree.ts'
import { editList, fix, toValidObjectName } from '../../../engine/fixes.ts'
import type { RuleExample, Fix, RawFinding, Rule, RuleContext } from '../../../engine/rule.ts'
import { findMissingFileCause, isComparablePath, type MissingFileCause } from './container-files.ts'
import {
  buildRemoveFlagEdit,
  type ComponentFlag,
  type KubernetesComponent,
  kubernetesComponents,
  maxFlagFindings,
  readComponentFlags,
  locateFlag,
} from './extra-args.ts'
import { getBaseName } from '../../../../text/basics.ts'

// Some flags of the API server, the controller manager and the scheduler name a file, such as
// `--audit-policy-file`. This rule checks that the file exists in the control-plane container, usually
// because a volume is mounted there. It is not enabled for Standalone and Docker, which read files of their
// machine that the values do not show.

/**
 * These patterns match the flags whose value is a file that is read at startup. Source: `--help` of the three
 * components in Kubernetes 1.34.
 */
const fileFlagPatterns = [
  /-(?:ca|cert|key)?file$/, // audit-policy-file, etcd-cafile
  /-filepath-\w+$/, // pv-recycler-pod-template-filepath-nfs
  /(?:^|-)(?:kube)?config$/, // encryption-provider-config, kubeconfig
  /^kubelet-(?:certificate-authority|client-certificate|client-key)$/,
  /^tls-sni-cert-key$/,
]

/** For these flags, every repetition takes effect, not only the last one. */
const repeatableFlags = ['service-account-key-file', 'tls-sni-cert-key']

/** Matches the flags whose file is no secret, such as `audit-policy-file` and `client-ca-file`. */
const nonSecretFlagPattern = /^audit-policy|ca-?file$|authority$/
/** Matches the official images, such as `loft-sh/vcluster-pro`. */
const officialRepositoryPattern = /(?:^|\/)vcluster(?:-pro|-oss)?(?:-fips)?$/

/** A volume name may have 63 characters, and needs room for a suffix. */
const maxVolumeBaseNameLength = 55

/** Data for the examples of the rule. */
const auditFlags = ['--audit-policy-file=/etc/audit/policy.yaml', '--audit-log-path=-']

export const flagFileMissingRule: Rule = {
  id: 'flag-file-missing',
  severity: 'error',
  stops: 'its-pod',
  title: 'No volume provides the file of a flag',
  why: 'The API server, the controller manager and the scheduler read their files at the start. If one is missing, the control plane exits.',
  docs: [
    'loft-sh/vcluster pkg/k8s/k8s.go@v0.36.1',
    'loft-sh/vcluster chart/templates/statefulset.yaml@v0.36.1',
  ],
  check: (context) => kubernetesComponents.flatMap((component) => checkComponentFiles(context, component)),
  examples: {
    bad: [
      flagExample('apiServer', auditFlags),
      flagExample('apiServer', ['--encryption-provider-config', '/etc/encryption/config.yaml']),
      flagExample('controllerManager', ['--cluster-signing-cert-file=/etc/signing/ca.crt']),
      auditVolumeExample({ volume: buildConfigMapVolume(), mount: { mountPath: '/etc/aud' } }),
      auditVolumeExample({ volume: buildConfigMapVolume(), mount: { mountPath: '/etc/audit/policy.yaml' } }),
      auditVolumeExample({ volume: buildConfigMapVolume('audit.yaml') }),
      auditVolumeExample({ volume: { emptyDir: {} } }),
      auditVolumeExample({
        volume: {
          downwardAPI: {
            items: [{ path: 'policy.yaml', fieldRef: { fieldPath: "metadata.annotations['a']" } }],
          },
        },
      }),
      {
        overrides: {
          controlPlane: {
            distro: { k8s: { apiServer: { extraArgs: auditFlags } } },
            statefulSet: {
              persistence: {
                addVolumes: ['audit-policy-file', 'audit-policy-file-2'].map((name) => ({
                  name,
                  emptyDir: {},
                })),
              },
            },
          },
        },
      },
    ],
    good: [
      auditVolumeExample({ volume: buildConfigMapVolume() }),
      auditVolumeExample({
        volume: buildConfigMapVolume('policy.yaml'),
        mount: { mountPath: '/etc/audit/' },
      }),
      auditVolumeExample({
        volume: buildConfigMapVolume('a'),
        mount: { mountPath: '/etc/audit/policy.yaml', subPath: 'a' },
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

function checkComponentFiles(context: RuleContext, component: KubernetesComponent): readonly RawFinding[] {
  const flags = readComponentFlags(context, component)
  const lastFlagByName = new Map(flags.map((flag) => [flag.name, flag]))
  const effectiveFlags = flags.filter(
    (flag) => lastFlagByName.get(flag.name) === flag || repeatableFlags.includes(flag.name),
  )
  const namedFiles = effectiveFlags.flatMap((flag) =>
    listFilePaths(flag).map((filePath) => ({ flag, filePath })),
  )
  // Each file gives at most one finding, so limiting the files also limits the findings.
  return namedFiles
    .slice(0, maxFlagFindings)
    .flatMap(({ flag, filePath }) => checkFile(context, flag, filePath))
}

/**
 * Lists the files that a flag names, as far as their paths can be compared with those of the mounts. That
 * excludes relative paths, variables, templates and segments such as `..`.
 */
function listFilePaths({ name, text }: ComponentFlag): readonly string[] {
  if (!isFileFlag(name)) return []
  // `text` has the form `--name=value`, even if the name and the value are two items in the values.
  const value = text.slice(text.indexOf('=') + 1)
  const filePaths = name === 'tls-sni-cert-key' ? parseSniFilePaths(value) : [value]
  return filePaths.filter(isComparablePath)
}

function isFileFlag(name: string): boolean {
  // These only look like such flags: `--log-file` is written and not read, and `--runtime-config` lists APIs.
  if (name === 'log-file' || name.startsWith('runtime-')) return false
  return fileFlagPatterns.some((pattern) => pattern.test(name))
}

/** Returns both files of a value in the form `certificate,key:domains`. */
function parseSniFilePaths(value: string): readonly string[] {
  const [fileList = ''] = value.split(':')
  return fileList.split(',')
}

function checkFile(context: RuleContext, flag: ComponentFlag, filePath: string): readonly RawFinding[] {
  const cause = findMissingFileCause(context, filePath)
  if (!cause) return []
  const dashedName = `--${flag.name}`
  const finding = {
    ...locateFlag(flag, [`${flag.name}=${filePath}`]),
    message: describeMissingFile(dashedName, filePath, cause),
  }
  const removeFix = fix.toConfirm(t`Remove ${dashedName}`, buildRemoveFlagEdit(context, flag.path))
  const canMountFile = cause.kind === 'no-mount' && !filePath.endsWith('/')
  if (!canMountFile) return [{ ...finding, fix: removeFix }]
  const severity = hasCustomImageOrCommand(context) ? 'warning' : 'error'
  return [{ ...finding, severity, fix: buildMountFix(context, flag, filePath), alternatives: [removeFix] }]
}

function describeMissingFile(dashedName: string, filePath: string, cause: MissingFileCause): string {
  switch (cause.kind) {
    case 'no-mount':
      return t`${dashedName} names ${filePath}, but no volume is mounted there.`
    case 'is-volume-folder':
      return t`${dashedName} names ${filePath}, which is the folder of the volume "${cause.volumeName}".`
    case 'not-in-volume':
      return t`${dashedName} names ${filePath}, but the volume "${cause.volumeName}" has no such file.`
  }
}

/** A custom image or command may provide the file without a volume. */
function hasCustomImageOrCommand({ values, catalog }: RuleContext): boolean {
  if (read.list(values, [...valuePaths.controlPlaneStatefulSet, 'command']).length > 0) return true
  const repositoryPath = [...valuePaths.controlPlaneStatefulSet, 'image', 'repository']
  // If no repository is named anywhere, the image counts as official.
  const repository =
    read.string(values, repositoryPath) || read.string(catalog.defaults, repositoryPath) || 'vcluster'
  return !officialRepositoryPattern.test(repository)
}

/**
 * Builds a fix that mounts only the file, because a mounted folder could hide other files. The file comes
 * from a Secret, unless the flag is known to name a file without keys or tokens.
 */
function buildMountFix(context: RuleContext, flag: ComponentFlag, filePath: string): Fix {
  const name = chooseVolumeName(context.values, flag)
  const fileName = getBaseName(filePath)
  const items = [{ key: fileName, path: fileName }]
  const usesConfigMap = nonSecretFlagPattern.test(flag.name)
  const volume = usesConfigMap
    ? { name, configMap: { name, items } }
    : { name, secret: { secretName: name, items } }
  const mount = { name, mountPath: filePath, subPath: fileName, readOnly: true }
  return fix.toConfirm(
    usesConfigMap ? t`Mount it from the ConfigMap ${name}` : t`Mount it from the Secret ${name}`,
    editList.append(context, valuePaths.addVolumes, volume),
    editList.append(context, valuePaths.addVolumeMounts, mount),
  )
}

/** Names a new volume after its flag, and appends a number if that name is taken. */
export function chooseVolumeName(values: JsonObject, flag: ComponentFlag): string {
  const takenNames = read.objectList(values, valuePaths.addVolumes).map((volume) => volume['name'])
  const baseName = toValidObjectName(flag.name).slice(0, maxVolumeBaseNameLength)
  if (!takenNames.includes(baseName)) return baseName
  let suffix = takenNames.length
  while (takenNames.includes(`${baseName}-${suffix}`)) suffix++
  return `${baseName}-${suffix}`
}

function flagExample(component: KubernetesComponent, extraArgs: JsonArray): RuleExample {
  return { overrides: { controlPlane: { distro: { k8s: { [component]: { extraArgs } } } } } }
}

/** Builds an example whose audit policy is meant to come from a volume at `/etc/audit`. */
function auditVolumeExample({
  volume,
  mount,
}: {
  readonly volume: JsonObject
  readonly mount?: JsonObject
}): RuleExample {
  const persistence = {
    addVolumes: [{ name: 'audit', ...volume }],
    addVolumeMounts: [{ name: 'audit', mountPath: '/etc/audit', ...mount }],
  }
  const distro = { k8s: { apiServer: { extraArgs: auditFlags } } }
  return { overrides: { controlPlane: { distro, statefulSet: { persistence } } } }
}

function buildConfigMapVolume(...fileNames: readonly string[]): JsonObject {
  if (fileNames.length === 0) return { configMap: { name: 'audit' } }
  return { configMap: { name: 'audit', items: fileNames.map((key) => ({ key, path: key })) } }
}
