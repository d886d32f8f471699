import { bytesPerGibibyte } from '../../text/formats/quantity.ts'
import type { JsonObject } from '../../text/json.ts'
import { read } from '../../text/values/tree.ts'
import { joinFlagsWithValues } from './args.ts'
import { valuePaths } from './paths.ts'

const quotaFlagPattern = /^--quota-backend-bytes=(?<bytes>-?\d+)$/

/**
 * Returns the maximum database size of deployed etcd: `--quota-backend-bytes` in its `extraArgs`, or else
 * etcd's default of 2 GiB. A negative value disables the quota, which gives Infinity.
 */
export function readEtcdQuotaBytes(values: JsonObject): number {
  const quotaBytes = findLastQuotaFlagValue(values) ?? 0
  if (quotaBytes < 0) return Infinity
  return quotaBytes === 0 ? 2 * bytesPerGibibyte : quotaBytes
}

function findLastQuotaFlagValue(values: JsonObject): number | null {
  const extraArgs = read.list(values, [...valuePaths.etcdStatefulSet, 'extraArgs'])
  let quotaBytes: number | null = null
  for (const { joinedArgument: argument } of joinFlagsWithValues(extraArgs)) {
    if (typeof argument !== 'string') continue
    const writtenBytes = quotaFlagPattern.exec(argument)?.groups?.['bytes']
    if (writtenBytes !== undefined) quotaBytes = Number(writtenBytes)
  }
  return quotaBytes
}
