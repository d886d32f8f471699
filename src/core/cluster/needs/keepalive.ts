import { t } from '../../../i18n/index.ts'
import {
  firstKubeVersionWithKeepalive,
  isKeepaliveSysctl,
  sysctlsPath,
} from '../../chart/facts/dead-member-settings.ts'
import type { JsonObject } from '../../text/json.ts'
import { read } from '../../text/values/tree.ts'
import { buildKubectlGetCheck, type HostCheck } from './check.ts'

/** The host facts do not show admission policies, so only the user can confirm this check. */
export function listKeepaliveChecks(values: JsonObject): readonly HostCheck[] {
  if (!read.list(values, sysctlsPath).some(isKeepaliveSysctl)) return []
  return [
    {
      ...buildKubectlGetCheck(
        'keepalive-sysctls',
        t`The host cluster allows keepalive sysctls`,
        'validatingwebhookconfigurations',
      ),
      expectedOutput: t`They need Kubernetes ${firstKubeVersionWithKeepalive}. If you see a policy engine such as Kyverno, or Pod Security is pinned to an older version, try it on the host (render --trial). If they are rejected, turn off “Recover faster from a dead etcd member”.`,
      ruleId: 'keepalive-host-too-old',
    },
  ]
}
