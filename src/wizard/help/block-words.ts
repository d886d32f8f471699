import type { JsonObject, Path } from '../../core/index.ts'
import { t } from '../../i18n/index.ts'
import { quantityText, textWords } from '../form/words.ts'

function replicasWords(count: number, path: Path): string {
  if (path.includes('etcd')) return count === 1 ? t`1 member` : t`${count} members`
  return count === 1 ? t`1 replica` : t`${count} replicas`
}

/** The replicas or the volume of a block in a few words: `3 members`, `10 Gi`. Empty for other blocks. */
export function summaryOfBlock(path: Path, { replicas, size, storageClass }: JsonObject): string {
  const key = path.at(-1)
  if (key === 'highAvailability' && replicas !== undefined) return replicasWords(Number(replicas), path)
  if (key !== 'volumeClaim') return ''
  return [quantityText(size), textWords(storageClass, '')].filter(Boolean).join(' ')
}
