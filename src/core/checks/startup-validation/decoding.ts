import { t } from '../../../i18n/index.ts'
import { parseDuration } from '../../text/formats/duration.ts'
import { isObject, type Json } from '../../text/json.ts'
import { isBase64 } from '../../text/go/encodings.ts'
import {
  findSettingEntries,
  convertScalarToText,
  type StartupRejection,
  type StartupInput,
} from './rejection.ts'

// The vCluster control plane decodes its values into Go types when it starts. This file finds values that
// pass the chart's schema but fail that decoding.

/** Returns what is wrong with a value; null if it can be decoded. */
type ValueCheck = (value: Json) => string | null

interface StrictSetting {
  /** A path pattern: `[]` matches any list item, and `*` any key. */
  readonly at: string
  readonly fault: ValueCheck
  /** The first and last chart minor version, as numbers: 32 for 0.32. */
  readonly from?: number
  readonly to?: number
}

const checkDuration: ValueCheck = (value) =>
  parseDuration(convertScalarToText(value)).ok
    ? null
    : t`"${convertScalarToText(value)}" is not a valid duration: use hours, minutes and seconds, such as 24h or 1h30m.`

const checkOptionalDuration: ValueCheck = (value) => (value === '' ? null : checkDuration(value))

const checkInt32: ValueCheck = (value) =>
  typeof value === 'number' && (value >= 2 ** 31 || value < -(2 ** 31))
    ? t`${value} is too large: the maximum is 2147483647.`
    : null

const webhookPatterns = ['validatingWebhooks', 'mutatingWebhooks'].map(
  (kind) => `policies.centralAdmission.${kind}.[].webhooks.[]`,
)
const policyRulePatterns = ['controlPlane', 'workload'].flatMap((part) => [
  `policies.networkPolicy.${part}.ingress.[]`,
  `policies.networkPolicy.${part}.egress.[]`,
])

/** Settings that Go decodes more strictly than the chart's schema, even if their feature is off. */
const strictSettings: readonly StrictSetting[] = [
  { at: 'sleep.auto.afterInactivity', from: 32, fault: checkOptionalDuration },
  { at: 'deletion.auto.afterInactivity', from: 32, fault: checkOptionalDuration },
  { at: 'sleepMode.autoSleep.afterInactivity', from: 24, to: 31, fault: checkDuration },
  { at: 'experimental.sleepMode.autoSleep.afterInactivity', from: 22, to: 23, fault: checkDuration },
  { at: 'external.*', to: 31, fault: (value) => (isObject(value) ? null : t`This value must be a map.`) },
  { at: 'controlPlane.statefulSet.highAvailability.replicas', fault: checkInt32 },
  ...webhookPatterns.flatMap((webhook): StrictSetting[] => [
    {
      at: `${webhook}.clientConfig.caBundle`,
      fault: (value) =>
        isBase64(convertScalarToText(value))
          ? null
          : t`This CA bundle is not valid base64: encode the PEM file as one string.`,
    },
    { at: `${webhook}.clientConfig.service.port`, fault: checkInt32 },
    { at: `${webhook}.timeoutSeconds`, fault: checkInt32 },
  ]),
  ...policyRulePatterns.map((rule): StrictSetting => ({
    at: `${rule}.ports.[].endPort`,
    from: 31,
    fault: checkInt32,
  })),
]

/** Finds values that the control plane cannot decode. It then exits before any other check. */
export function* checkValueDecoding({ values, chartMinor }: StartupInput): Generator<StartupRejection> {
  for (const { at: pattern, fault: findFault, from = 0, to = Infinity } of strictSettings) {
    if (chartMinor < from || chartMinor > to) continue
    for (const [path, value] of findSettingEntries(values, pattern)) {
      const message = findFault(value)
      if (message !== null) yield { path, message }
    }
  }
}
