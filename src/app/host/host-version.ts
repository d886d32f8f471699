import type { Parsed } from '../../core/index.ts'
import { t } from '../../i18n/index.ts'

/** Matches versions such as `1.35`, `v1.35.2` and `v1.33.1-eks-595af52`. */
const kubeVersionPattern = /^v?\d{1,3}\.\d{1,3}(\.\d{1,3})?([-+][0-9A-Za-z.+-]+)?$/

/**
 * Validates the host cluster's Kubernetes version as the user has typed it. It needs at least a major and a
 * minor number.
 */
export function parseHostVersion(text: string): Parsed<string> {
  const kubeVersion = text.trim()
  if (kubeVersionPattern.test(kubeVersion)) return { ok: true, value: kubeVersion }
  return { ok: false, reason: t`Enter a major and minor version, such as 1.35 or v1.35.2.` }
}
