import { keepaliveSysctls, sysctlsPath } from '../../../chart/facts/dead-member-settings.ts'
import { spotLabels } from '../../../chart/facts/node-labels.ts'
import { explainInvalidCron, readCronTimeZone } from '../../../text/formats/cron.ts'
import { isKnownTimeZone } from '../../../text/formats/go-time-zones.ts'
import { asMap, type Json, type Path } from '../../../text/json.ts'
import { isSameJson } from '../../../text/values/tree.ts'
import { metadataAuditPolicy } from '../../../chart/generators/audit-policy.ts'

// Answers and fixes write some values into settings that otherwise hold free text. Each is safe only as its
// exact value or in a strict form, and only at its own place.

type ValueTest = (value: Json) => boolean

const isOneOf =
  (...values: readonly Json[]): ValueTest =>
  (value) =>
    values.some((candidate) => isSameJson(candidate, value))

const matches =
  (pattern: RegExp): ValueTest =>
  (value) =>
    typeof value === 'string' && pattern.test(value)

/** Cron takes any text after `TZ=`, and any number as a step. */
export function isSafeSchedule(text: string): boolean {
  const timeZone = readCronTimeZone(text)
  return (
    explainInvalidCron(text) === null &&
    !/\d{6}/.test(text) &&
    (timeZone === null || isKnownTimeZone(timeZone))
  )
}

function isGoMemoryLimit(variable: Json): boolean {
  const { value = null } = asMap(variable)
  return matches(/^\d{1,7}MiB$/)(value) && isSameJson(variable, { name: 'GOMEMLIMIT', value })
}

const isFixedVariable = isOneOf({ name: 'GOGC', value: '200' }, { name: 'HOME', value: '/tmp' })

const auditAnnotation = 'api-audit-policy'
const pod = 'controlPlane.statefulSet'
const volumes = `${pod}.persistence.addVolumes`
const isFileName = matches(/^[a-z][a-z0-9_-]{0,40}\.(?:ya?ml|json|crt|pem|key|conf|csv)$/)
const isDockerDataVolume = matches(/^[a-z0-9-]{1,80}-data:\/opt\/local-path-provisioner$/)

/** By the whole path, without list indices. */
const testsByPath = new Map<string, ValueTest>([
  [`${pod}.env`, (item) => isGoMemoryLimit(item) || isFixedVariable(item)],
  [sysctlsPath.join('.'), isOneOf(...keepaliveSysctls)],
  [`${pod}.pods.annotations.${auditAnnotation}`, isOneOf(metadataAuditPolicy)],
  [`${volumes}.downwardAPI.items.fieldRef.fieldPath`, isOneOf(`metadata.annotations['${auditAnnotation}']`)],
  [`${volumes}.downwardAPI.items.path`, isFileName],
  [`${volumes}.configMap.items.key`, isFileName],
  [`${volumes}.configMap.items.path`, isFileName],
  [`${volumes}.secret.items.key`, isFileName],
  [`${volumes}.secret.items.path`, isFileName],
  [`${pod}.persistence.addVolumeMounts.subPath`, isFileName],
  ['experimental.docker.volumes', isDockerDataVolume],
  ['experimental.docker.nodes.volumes', isDockerDataVolume],
  ['experimental.syncSettings.syncLabels', isOneOf('azure.workload.identity/use')],
  ['external.platform.autoSnapshot.enabled', isOneOf(true, false)],
])

/** By the last two keys, for settings that the chart has in several places. */
const testsByPathEnd = new Map<string, ValueTest>([
  ['matchExpressions.values', isOneOf(...spotLabels.values())],
  ['ipBlock.cidr', isOneOf('fd00::/8')],
  ['storage.type', isOneOf('s3', 'oci', 'azure', 'container')],
  ['container.path', isOneOf('/snapshots')],
  ['volume.path', isOneOf('/snapshots')],
])

/** The end of a path counts only in a known place, because other keys above it could be secrets. */
export function isWizardValue(
  pathWithoutIndices: Path,
  value: Json,
  { isKnownPlace }: { readonly isKnownPlace: boolean },
): boolean {
  if (testsByPath.get(pathWithoutIndices.join('.'))?.(value)) return true
  return isKnownPlace && testsByPathEnd.get(pathWithoutIndices.slice(-2).join('.'))?.(value) === true
}
