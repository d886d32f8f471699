import type { ConfigMap, Secret } from 'kubernetes-types/core/v1'
import { t } from '../../../i18n/index.ts'
import { decodeBase64, encodeUtf8 } from '../../text/go/encodings.ts'
import { isObject, parseJson } from '../../text/json.ts'
import type { ChecksByKubernetesType, StringMap } from './checks.ts'
import type { ApiServerDecoded } from './decode.ts'
import type { FaultReporter } from './fault-reporter.ts'
import { checkDataKeyFormat } from './formats.ts'
import { explainValueIsRequired } from './reasons.ts'

// Repeats the Kubernetes API server's validation of Secrets and ConfigMaps. A Secret's `data` and a
// ConfigMap's `binaryData` are still in base64 here.

const maxDataMebibytes = 1
const bytesPerMebibyte = 1024 ** 2
const serviceAccountAnnotationKey = 'kubernetes.io/service-account.name'

/** Matches the characters of base64 that hold no data: line breaks and padding. */
const base64FillerPattern = /[\r\n=]/g

export const secretAndConfigMapChecksByType: ChecksByKubernetesType = {
  Secret(secret: ApiServerDecoded<Secret>, reporter) {
    validateSecretData(secret, reporter.forField('data'))
    validateSecretType(secret, reporter)
  },
  ConfigMap: validateConfigMap,
}

function validateSecretData(
  { data = {}, stringData = {} }: ApiServerDecoded<Secret>,
  reporter: FaultReporter,
): void {
  for (const key of Object.keys({ ...data, ...stringData })) {
    reporter.rejectIfInvalid(checkDataKeyFormat(key), key)
  }
  // An entry of `stringData` replaces the entry of `data` that has the same key.
  const remainingEntries = Object.entries(data).filter(([key]) => !Object.hasOwn(stringData, key))
  const totalBytes = countBase64Bytes(Object.fromEntries(remainingEntries)) + countTextBytes(stringData)
  validateDataSize(totalBytes, reporter)
}

/** Some types of Secrets require certain keys or annotations. */
function validateSecretType(secret: ApiServerDecoded<Secret>, reporter: FaultReporter): void {
  const allData = { ...secret.data, ...secret.stringData }
  const hasKey = (key: string): boolean => Object.hasOwn(allData, key)
  const rejectMissingKey = (key: string): void => reporter.reject(explainValueIsRequired(), 'data', key)
  switch (secret.type ?? 'Opaque') {
    case 'kubernetes.io/tls':
      if (!hasKey('tls.crt')) rejectMissingKey('tls.crt')
      if (!hasKey('tls.key')) rejectMissingKey('tls.key')
      break
    case 'kubernetes.io/dockercfg':
      validateDockerConfig(secret, '.dockercfg', reporter)
      break
    case 'kubernetes.io/dockerconfigjson':
      validateDockerConfig(secret, '.dockerconfigjson', reporter)
      break
    case 'kubernetes.io/basic-auth':
      if (!hasKey('username') && !hasKey('password')) rejectMissingKey('username')
      break
    case 'kubernetes.io/ssh-auth':
      if (!allData['ssh-privatekey']) rejectMissingKey('ssh-privatekey')
      break
    case 'kubernetes.io/service-account-token':
      if (!secret.metadata?.annotations?.[serviceAccountAnnotationKey]) {
        reporter.reject(explainValueIsRequired(), 'metadata', 'annotations', serviceAccountAnnotationKey)
      }
      break
    default:
      break
  }
}

function validateDockerConfig(secret: ApiServerDecoded<Secret>, key: string, reporter: FaultReporter): void {
  const configText = readSecretText(secret, key)
  if (configText === undefined) {
    reporter.reject(explainValueIsRequired(), 'data', key)
  } else if (!isJsonObjectOrNull(configText)) {
    reporter.reject(t`it must contain a JSON object`, 'data', key)
  }
}

/** Returns the plain text under a key, or undefined if the Secret lacks the key. */
function readSecretText(
  { data = {}, stringData = {} }: ApiServerDecoded<Secret>,
  key: string,
): string | undefined {
  if (stringData[key] !== undefined) return stringData[key]
  const base64Text = data[key]
  if (base64Text === undefined) return undefined
  return decodeBase64(base64Text) ?? ''
}

function isJsonObjectOrNull(text: string): boolean {
  const value = parseJson(text)
  return value === null || isObject(value)
}

function validateConfigMap(
  { data = {}, binaryData = {} }: ApiServerDecoded<ConfigMap>,
  reporter: FaultReporter,
): void {
  for (const key of Object.keys(data)) {
    const formatFault = checkDataKeyFormat(key)
    if (formatFault) {
      reporter.reject(formatFault, 'data', key)
    } else if (Object.hasOwn(binaryData, key)) {
      reporter.reject(t`binaryData contains the same key`, 'data', key)
    }
  }
  for (const key of Object.keys(binaryData)) {
    reporter.rejectIfInvalid(checkDataKeyFormat(key), 'binaryData', key)
  }
  validateDataSize(countTextBytes(data) + countBase64Bytes(binaryData), reporter.forField('data'))
}

function validateDataSize(totalBytes: number, reporter: FaultReporter): void {
  if (totalBytes > maxDataMebibytes * bytesPerMebibyte) {
    reporter.reject(t`it can have at most ${maxDataMebibytes} MiB`)
  }
}

function countTextBytes(textsByKey: StringMap): number {
  return Object.values(textsByKey).reduce((totalBytes, text) => totalBytes + encodeUtf8(text).length, 0)
}

/** Counts the bytes after decoding. Four characters of base64 hold three bytes. */
function countBase64Bytes(base64TextsByKey: StringMap): number {
  let totalBytes = 0
  for (const base64Text of Object.values(base64TextsByKey)) {
    const characterCount = base64Text.replaceAll(base64FillerPattern, '').length
    totalBytes += Math.floor((characterCount * 3) / 4)
  }
  return totalBytes
}
