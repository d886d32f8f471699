import { bytesPerGibibyte } from '../../text/formats/quantity.ts'
import type { JsonObject } from '../../text/json.ts'
import { read } from '../../text/values/tree.ts'
import { readArgs } from './args.ts'
import { paths } from './paths.ts'

/**
 * Returns the maximum database size of deployed etcd: `--quota-backend-bytes` in its `extraArgs`, or else
 * etcd's default of 2 GiB. A negative value disables the quota, which gives Infinity.
 */
export function readEtcdQuotaBytes(values: JsonObject): number {
  const quotaValues = readArgs(read.list(values, [...paths.etcdStatefulSet, 'extraArgs'])).map(
    ({ flag }) => /^--quota-backend-bytes=(-?\d+)$/.exec(typeof flag === 'string' ? flag : '')?.[1],
  )
  const quotaBytes = Number(quotaValues.findLast((flag) => flag !== undefined) ?? 0)
  if (quotaBytes < 0) return Infinity
  return quotaBytes === 0 ? 2 * bytesPerGibibyte : quotaBytes
}
