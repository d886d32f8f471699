import { t } from '../../../../i18n/index.ts'
import { auditLogPaths } from '../../../chart/generators/audit-policy.ts'
import { buildAuditPathEdits } from '../../../cluster/needs/non-root.ts'
import { controlPlaneEnvPath, listControlPlaneEnvVariables } from '../../../cluster/topology/env-variables.ts'
import { valuePaths } from '../../../cluster/topology/paths.ts'
import type { JsonObject } from '../../../text/json.ts'
import { read, splitDottedPath } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import { editList, fix } from '../../engine/fixes.ts'
import type { Fix, RawFinding, Rule, RuleContext, RuleExample } from '../../engine/rule.ts'
import { findWriteObstacle, isControlPlaneNonRoot } from '../distro/flags/container-files.ts'
import {
  type ComponentFlag,
  buildReplaceFlagEdit,
  readComponentFlags,
  readFlagValue,
} from '../distro/flags/extra-args.ts'
import { chooseVolumeName } from '../distro/flags/flag-files.ts'

// Without root, or on a read-only root file system, the control plane can write only to its mounts. Traced
// with the open-source image of 0.36.1, only Helm and an audit file need more.

const chartsPath = splitDottedPath('experimental.deploy.vcluster.helm')

/** The folders below HOME that Helm writes to, and the variables that move them. */
const helmFolders = [
  {
    folder: '.config/helm',
    variables: ['XDG_CONFIG_HOME', 'HELM_CONFIG_HOME', 'HELM_REGISTRY_CONFIG'],
    isNeededBy: (chart: JsonObject) => Boolean(chart['username'] && chart['password']),
  },
  {
    folder: '.cache/helm',
    variables: ['XDG_CACHE_HOME', 'HELM_CACHE_HOME', 'HELM_REPOSITORY_CACHE'],
    isNeededBy: (chart: JsonObject) => /^https?:/.test(read.string(chart, ['repo'])),
  },
]

/** Matches the folders in which a new volume would hide files of the image. */
const imageFolderPattern = /^(?:|\/etc|\/var|(?:\/var)?\/run|\/(?:usr|s?bin|lib|etc\/ssl)(?:\/.*)?)$/

const readOnly = { security: { containerSecurityContext: { readOnlyRootFilesystem: true } } }
const nonRoot = { security: { containerSecurityContext: { runAsUser: 12345 } } }
const login = { repo: 'oci://registry.example.com/charts', username: 'ci', password: 'example' }

function chartExample(statefulSet: JsonObject, fields: JsonObject = {}): RuleExample {
  const chart = { name: 'web', repo: 'https://charts.example.com', version: '1.0.0', ...fields }
  const helm = [{ chart, release: { name: 'web', namespace: 'web' } }]
  return ruleExample.controlPlane({ statefulSet }, { experimental: { deploy: { vcluster: { helm } } } })
}

function auditExample(statefulSet: JsonObject, logPath = '/var/log/audit.log'): RuleExample {
  const k8s = { apiServer: { extraArgs: [`--audit-log-path=${logPath}`] } }
  return ruleExample.controlPlane({ statefulSet, distro: { k8s } })
}

const mountExample = (source: JsonObject): JsonObject => ({
  ...readOnly,
  persistence: {
    addVolumes: [{ name: 'log', ...source }],
    addVolumeMounts: [{ name: 'log', mountPath: '/var/log/' }],
  },
})

export const writablePathRules: readonly Rule[] = [
  {
    id: 'helm-home-unwritable',
    severity: 'warning',
    title: 'Helm cannot write to its home folder',
    why: 'The control plane runs Helm, which saves logins and repository indexes below HOME. If that fails, the control plane stays ready, and logs any password at each retry.',
    docs: ['loft-sh/vcluster pkg/helm/helm.go@v0.36.1'],
    check: checkHelmHome,
    examples: {
      bad: [
        chartExample(nonRoot, login),
        chartExample(readOnly),
        chartExample({ ...nonRoot, env: [{ name: 'HOME', value: '/home/me' }] }),
      ],
      good: [
        chartExample({}, login),
        chartExample(nonRoot),
        chartExample(readOnly, { repo: login.repo }),
        chartExample({ ...readOnly, env: [{ name: 'HOME', value: '/data/' }] }, login),
        chartExample({ ...readOnly, env: [{ name: 'XDG_CACHE_HOME', value: '/tmp' }] }),
      ],
    },
  },
  {
    id: 'audit-log-unwritable',
    severity: 'error',
    stops: 'its-pod',
    title: 'The audit log cannot be written',
    why: 'The API server opens its audit log at the start. If that fails, the control plane exits.',
    docs: ['https://kubernetes.io/docs/tasks/debug/debug-cluster/audit/'],
    check: checkAuditLog,
    examples: {
      bad: [
        auditExample(readOnly),
        auditExample(nonRoot),
        auditExample(readOnly, '/etc/audit.log'),
        auditExample(mountExample({ configMap: { name: 'log' } })),
        auditExample(nonRoot, auditLogPaths.containerStdout),
      ],
      good: [
        auditExample({}),
        auditExample(readOnly, '-'),
        auditExample(readOnly, '/data/audit/log'),
        auditExample(readOnly, auditLogPaths.containerStdout),
        auditExample(nonRoot, '/dev/stdout'),
        auditExample(mountExample({ emptyDir: {} })),
      ],
    },
  },
]

function checkHelmHome(context: RuleContext): readonly RawFinding[] {
  const releases = read.list(context.values, chartsPath)
  if (releases.length === 0) return []
  const env = listControlPlaneEnvVariables(context.values)
  const homeVariable = env.findLast(({ name }) => name === 'HOME')
  if (homeVariable?.value === null) return []
  // A user that the image does not know has the home `/`, whose cache folder the chart mounts.
  const home = (homeVariable?.value || (isControlPlaneNonRoot(context) ? '/' : '/root')).replace(/\/$/, '')
  const blockedFolders = helmFolders.filter(
    ({ folder, variables }) =>
      !env.some(({ name }) => variables.includes(name)) && findWriteObstacle(context, `${home}/${folder}`),
  )
  const index = releases.findIndex(
    (release) =>
      read.string(release, ['bundle']) === '' &&
      blockedFolders.some(({ isNeededBy }) => isNeededBy(read.object(release, ['chart']))),
  )
  if (index < 0) return []
  const variable = { name: 'HOME', value: '/tmp' }
  const title = t`Set HOME to /tmp`
  return [
    {
      paths: [[...chartsPath, String(index), 'chart'], controlPlaneEnvPath],
      message: t`With the security context of the control plane, HOME is not writable, so this chart and those after it are never installed.`,
      fix: homeVariable
        ? fix.toConfirm(title, editList.replace(context, homeVariable.path, variable))
        : fix.safe(title, editList.append(context, controlPlaneEnvPath, variable)),
    },
  ]
}

function checkAuditLog(context: RuleContext): readonly RawFinding[] {
  const flag = readComponentFlags(context, 'apiServer').findLast(({ name }) => name === 'audit-log-path')
  if (!flag) return []
  const logPath = readFlagValue(flag)
  const isRootsPipe = logPath === auditLogPaths.containerStdout && isControlPlaneNonRoot(context)
  const obstacle = isRootsPipe ? 'not-root' : findWriteObstacle(context, logPath)
  if (!obstacle) return []

  const stdoutEdits = isRootsPipe
    ? buildAuditPathEdits(context.values)
    : [buildReplaceFlagEdit(context, flag.path, `--${flag.name}=${auditLogPaths.apiServerStdout}`)]
  const stdoutFix = fix.toConfirm(t`Write it to the pod’s log`, ...stdoutEdits)
  const folder = logPath.slice(0, logPath.lastIndexOf('/'))
  const canMount = !isRootsPipe && obstacle !== 'read-only-mount' && !imageFolderPattern.test(folder)
  const finding = {
    paths: [flag.path],
    ...(canMount
      ? { fix: buildMountFix(context, flag, folder), alternatives: [stdoutFix] }
      : { fix: stdoutFix }),
  }
  if (obstacle !== 'not-root')
    return [{ ...finding, message: t`The audit log ${logPath} is on a read-only file system.` }]
  // The owner of the path depends on the image and the container runtime.
  const message = t`Without root, the API server usually cannot open the audit log ${logPath}.`
  return [{ ...finding, severity: 'warning', message }]
}

function buildMountFix(context: RuleContext, flag: ComponentFlag, mountPath: string): Fix {
  const name = chooseVolumeName(context.values, flag)
  return fix.toConfirm(
    t`Mount an emptyDir for it`,
    editList.append(context, valuePaths.addVolumes, { name, emptyDir: {} }),
    editList.append(context, valuePaths.addVolumeMounts, { name, mountPath }),
  )
}
