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
  /** A dotted path, in which `[]` matches any list item, and `*` any key. */
  readonly pathPattern: string
  readonly checkValue: ValueCheck
  /** The first and last minor version of the chart that decode the setting like this: 32 for 0.32. */
  readonly firstChartMinor?: number
  readonly lastChartMinor?: number
}

const maxInt32 = 2 ** 31 - 1
const minInt32 = -(2 ** 31)

const webhookPathPatterns = ['validatingWebhooks', 'mutatingWebhooks'].map(
  (kind) => `policies.centralAdmission.${kind}.[].webhooks.[]`,
)
const policyRulePathPatterns = ['controlPlane', 'workload'].flatMap((part) => [
  `policies.networkPolicy.${part}.ingress.[]`,
  `policies.networkPolicy.${part}.egress.[]`,
])

/** Settings that Go decodes more strictly than the chart's schema, even if their feature is off. */
const strictSettings: readonly StrictSetting[] = [
  { pathPattern: 'sleep.auto.afterInactivity', firstChartMinor: 32, checkValue: checkOptionalDuration },
  { pathPattern: 'deletion.auto.afterInactivity', firstChartMinor: 32, checkValue: checkOptionalDuration },
  {
    pathPattern: 'sleepMode.autoSleep.afterInactivity',
    firstChartMinor: 24,
    lastChartMinor: 31,
    checkValue: checkDuration,
  },
  {
    pathPattern: 'experimental.sleepMode.autoSleep.afterInactivity',
    firstChartMinor: 22,
    lastChartMinor: 23,
    checkValue: checkDuration,
  },
  { pathPattern: 'controlPlane.backingStore.etcd.embedded.defragTimeout', checkValue: checkDuration },
  { pathPattern: 'external.*', lastChartMinor: 31, checkValue: checkMap },
  { pathPattern: 'controlPlane.statefulSet.highAvailability.replicas', checkValue: checkInt32 },
  ...webhookPathPatterns.flatMap((webhookPath): StrictSetting[] => [
    { pathPattern: `${webhookPath}.clientConfig.caBundle`, checkValue: checkCaBundle },
    { pathPattern: `${webhookPath}.clientConfig.service.port`, checkValue: checkInt32 },
    { pathPattern: `${webhookPath}.timeoutSeconds`, checkValue: checkInt32 },
  ]),
  ...policyRulePathPatterns.map((rulePath): StrictSetting => ({
    pathPattern: `${rulePath}.ports.[].endPort`,
    firstChartMinor: 31,
    checkValue: checkInt32,
  })),
]

/** Finds values that the control plane cannot decode. It then exits before any other check. */
export function* checkValueDecoding({ values, chartMinor }: StartupInput): Generator<StartupRejection> {
  for (const { pathPattern, checkValue, firstChartMinor = 0, lastChartMinor = Infinity } of strictSettings) {
    if (chartMinor < firstChartMinor || chartMinor > lastChartMinor) continue
    for (const [path, value] of findSettingEntries(values, pathPattern)) {
      const message = checkValue(value)
      if (message !== null) yield { path, message }
    }
  }
}

function checkDuration(value: Json): string | null {
  const text = convertScalarToText(value)
  if (parseDuration(text).ok) return null
  return t`"${text}" is not a valid duration: use hours, minutes and seconds, such as 24h or 1h30m.`
}

function checkOptionalDuration(value: Json): string | null {
  return value === '' ? null : checkDuration(value)
}

function checkInt32(value: Json): string | null {
  if (typeof value !== 'number') return null
  // A fraction just above the maximum, such as 2147483647.5, is not reported.
  const isOutOfRange = Math.floor(value) > maxInt32 || value < minInt32
  return isOutOfRange ? t`${value} is too large: the maximum is 2147483647.` : null
}

function checkMap(value: Json): string | null {
  return isObject(value) ? null : t`This value must be a map.`
}

function checkCaBundle(value: Json): string | null {
  if (isBase64(convertScalarToText(value))) return null
  return t`This CA bundle is not valid base64: encode the PEM file as one string.`
}
