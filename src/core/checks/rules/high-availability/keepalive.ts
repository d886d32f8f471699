import { t } from '../../../../i18n/index.ts'
import {
  controllerManagerArgsPath,
  firstKubeVersionWithKeepalive,
  isKeepaliveSysctl,
  keepaliveSysctls,
  longLeaseFlags,
  sysctlsPath,
} from '../../../chart/facts/dead-member-settings.ts'
import { isOlderKubernetesVersion } from '../../../chart/facts/platform.ts'
import type { Edit } from '../../../config.ts'
import type { Json, Path } from '../../../text/json.ts'
import { read } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import type { RawFinding, Rule, RuleContext, RuleExample } from '../../engine/rule.ts'

// Reports keepalive sysctls that the kubelets of the host cluster are too old to allow.

const otherSysctl = { name: 'net.ipv4.tcp_syncookies', value: '1' }

export const keepaliveRule: Rule = {
  id: 'keepalive-host-too-old',
  severity: 'warning',
  title: 'The host cluster is too old for these sysctls',
  why: 'Before Kubernetes 1.29, the keepalive sysctls count as unsafe. A kubelet rejects their pod with SysctlForbidden, unless its allowedUnsafeSysctls lists them.',
  docs: ['https://kubernetes.io/docs/tasks/administer-cluster/sysctl-cluster/'],
  check: checkKeepalive,
  examples: {
    bad: [
      sysctlExample('1.28', ...keepaliveSysctls),
      sysctlExample('1.28', otherSysctl, ...keepaliveSysctls),
    ],
    good: [
      sysctlExample('1.29', ...keepaliveSysctls),
      sysctlExample(null, ...keepaliveSysctls),
      sysctlExample('1.28', otherSysctl),
    ],
  },
}

function checkKeepalive({ values, cluster: { kubeVersion } }: RuleContext): readonly RawFinding[] {
  const sysctls = read.list(values, sysctlsPath)
  if (
    !sysctls.some(isKeepaliveSysctl) ||
    !isOlderKubernetesVersion(kubeVersion, firstKubeVersionWithKeepalive)
  )
    return []
  const edits = [
    keepOnly(
      sysctlsPath,
      sysctls.filter((sysctl) => !isKeepaliveSysctl(sysctl)),
    ),
  ]
  // The long lease alone is worse than neither: the crash that it prevents would free a hanging leader.
  const flags = read.list(values, controllerManagerArgsPath)
  const otherFlags = flags.filter((flag) => !longLeaseFlags.some((leaseFlag) => leaseFlag === flag))
  const hasLongLease = longLeaseFlags.every((flag) => flags.includes(flag))
  if (hasLongLease) edits.push(keepOnly(controllerManagerArgsPath, otherFlags))
  const title = hasLongLease
    ? t`Remove the keepalive sysctls and the long lease`
    : t`Remove the keepalive sysctls`
  return [
    {
      paths: [sysctlsPath],
      message: t`On Kubernetes ${kubeVersion ?? ''}, the control plane will not start unless the kubelets allow its keepalive sysctls. They need ${firstKubeVersionWithKeepalive}.`,
      fix: fix.toConfirm(title, ...edits),
    },
  ]
}

const keepOnly = (path: Path, items: readonly Json[]): Edit =>
  items.length > 0 ? editValue.set(path, items) : editValue.unset(path)

function sysctlExample(kubeVersion: string | null, ...sysctls: readonly Json[]): RuleExample {
  return {
    ...ruleExample.statefulSet({ security: { podSecurityContext: { sysctls } } }),
    cluster: { kubeVersion },
  }
}
