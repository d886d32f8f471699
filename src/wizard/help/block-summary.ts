import type { JsonObject, Path } from '../../core/index.ts'
import { t } from '../../i18n/index.ts'
import { formatQuantityWithSpace, toNonEmptyTextOr } from '../form/format-values.ts'

// Summarises a `highAvailability` or `volumeClaim` block of the values file in a few words.

/** Returns a text such as `3 members` or `10 Gi gp3`. Returns an empty text for other blocks. */
export function summariseReplicasOrVolume(path: Path, block: JsonObject): string {
  const blockName = path.at(-1)
  if (blockName === 'highAvailability') return describeReplicas(block, { isEtcd: path.includes('etcd') })
  if (blockName === 'volumeClaim') return describeVolumeClaim(block)
  return ''
}

function describeReplicas({ replicas }: JsonObject, { isEtcd }: { readonly isEtcd: boolean }): string {
  if (replicas === undefined) return ''
  const count = Number(replicas)
  if (isEtcd) return count === 1 ? t`1 member` : t`${count} members`
  return count === 1 ? t`1 replica` : t`${count} replicas`
}

function describeVolumeClaim({ size, storageClass }: JsonObject): string {
  const sizeText = formatQuantityWithSpace(size)
  const className = toNonEmptyTextOr(storageClass, '')
  return [sizeText, className].filter(Boolean).join(' ')
}
