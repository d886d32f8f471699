import type { ConfigMap, PodTemplateSpec, Secret } from 'kubernetes-types/core/v1'
import type { ObjectMeta } from 'kubernetes-types/meta/v1'
import { t } from '../../../i18n/index.ts'
import { decodeBase64, encodeUtf8 } from '../../text/go/encodings.ts'
import { parseJson } from '../../text/json.ts'
import {
  checkAnnotations,
  type ChecksByType,
  type ObjectLabels,
  type ReportFault,
  createNestedReporter,
} from './checks.ts'
import type { ApiServerDecoded } from './decode.ts'
import { checkDataKeyFormat, checkLabelKeyFormat } from './formats.ts'
import { duplicateValueReason, requiredValueReason, conflictsReason } from './reasons.ts'

// Repeats the API server's validation of metadata, Secrets and ConfigMaps. Each method is named after the
// Kubernetes type that it checks. `reportFault` ignores an empty reason, which means that the value is valid.

const maxDataBytes = 1024 ** 2
const maxAnnotationBytes = 256 * 1024
const sum = (numbers: readonly number[]): number => numbers.reduce((total, number) => total + number, 0)
const countBytes = (text: string): number => encodeUtf8(text).length
const countTextBytes = (map: ObjectLabels): number => sum(Object.values(map).map(countBytes))
/** Four characters of base64 hold three bytes. Line breaks and padding hold none. */
const countDecodedBytes = (map: ObjectLabels): number =>
  sum(Object.values(map).map((text) => Math.floor((text.replaceAll(/[\r\n=]/g, '').length * 3) / 4)))

/** Keys that a Secret of this type must have. */
const requiredKeysBySecretType: Readonly<Record<string, readonly string[]>> = {
  'kubernetes.io/tls': ['tls.crt', 'tls.key'],
  'kubernetes.io/dockercfg': ['.dockercfg'],
  'kubernetes.io/dockerconfigjson': ['.dockerconfigjson'],
}

function isJsonMap(text: string): boolean {
  const value = parseJson(text)
  return typeof value === 'object' && !Array.isArray(value)
}

export function checkFinalizers(finalizers: readonly string[] = [], reportFault: ReportFault['pod']): void {
  const builtInFinalizers = ['kubernetes', 'orphan', 'foregroundDeletion']
  const isInvalid = (name: string): boolean =>
    checkLabelKeyFormat(name) !== '' || !(name.includes('/') || builtInFinalizers.includes(name))
  if (finalizers.some(isInvalid)) reportFault(t`use names such as example.com/cleanup`, 'finalizers')
  const index = finalizers.indexOf('foregroundDeletion')
  if (index >= 0 && finalizers.includes('orphan'))
    reportFault(conflictsReason('orphan'), 'finalizers', String(index))
}

export const dataChecksByType: ChecksByType = {
  ObjectMeta({ annotations = {}, ownerReferences = [] }: ApiServerDecoded<ObjectMeta>, reportFault) {
    checkAnnotations(annotations, reportFault, 'annotations')
    if (countTextBytes(annotations) + sum(Object.keys(annotations).map(countBytes)) > maxAnnotationBytes)
      reportFault(t`all annotations together can have at most ${256} KiB`, 'annotations')
    const [, secondController] = ownerReferences.filter(({ controller }) => controller)
    if (secondController)
      reportFault(
        duplicateValueReason(),
        'ownerReferences',
        String(ownerReferences.indexOf(secondController)),
        'controller',
      )
  },
  PodTemplateSpec({ metadata }: ApiServerDecoded<PodTemplateSpec>, reportFault) {
    checkFinalizers(metadata?.finalizers, createNestedReporter(reportFault, 'metadata').pod)
  },
  Secret({ data = {}, stringData = {}, type = '', metadata }: ApiServerDecoded<Secret>, reportFault) {
    const allData = { ...data, ...stringData }
    for (const key of Object.keys(allData)) reportFault(checkDataKeyFormat(key), 'data', key)
    const encodedEntries = Object.entries(data).filter(([key]) => !Object.hasOwn(stringData, key))
    if (countDecodedBytes(Object.fromEntries(encodedEntries)) + countTextBytes(stringData) > maxDataBytes)
      reportFault(t`it can have at most ${1} MiB`, 'data')

    // Some types of Secrets require certain keys or annotations.
    const requiredKeys = Object.hasOwn(requiredKeysBySecretType, type)
      ? (requiredKeysBySecretType[type] ?? [])
      : []
    for (const key of requiredKeys)
      if (!Object.hasOwn(allData, key)) reportFault(requiredValueReason(), 'data', key)
    if (type === 'kubernetes.io/basic-auth' && !('username' in allData) && !('password' in allData))
      reportFault(requiredValueReason(), 'data', 'username')
    if (type === 'kubernetes.io/ssh-auth' && !allData['ssh-privatekey'])
      reportFault(requiredValueReason(), 'data', 'ssh-privatekey')
    const accountAnnotation = 'kubernetes.io/service-account.name'
    if (type === 'kubernetes.io/service-account-token' && !metadata?.annotations?.[accountAnnotation])
      reportFault(requiredValueReason(), 'metadata', 'annotations', accountAnnotation)

    // The only required key of a Docker config must contain JSON.
    const [jsonKey = ''] = requiredKeys
    if (!jsonKey.startsWith('.docker') || !Object.hasOwn(allData, jsonKey)) return
    if (!isJsonMap(stringData[jsonKey] ?? decodeBase64(data[jsonKey] ?? '') ?? ''))
      reportFault(t`it must contain a JSON object`, 'data', jsonKey)
  },
  ConfigMap({ data = {}, binaryData = {} }: ApiServerDecoded<ConfigMap>, reportFault) {
    for (const key of Object.keys(data)) {
      const duplicateReason = Object.hasOwn(binaryData, key) ? t`binaryData contains the same key` : ''
      reportFault(checkDataKeyFormat(key) || duplicateReason, 'data', key)
    }
    for (const key of Object.keys(binaryData)) reportFault(checkDataKeyFormat(key), 'binaryData', key)
    if (countTextBytes(data) + countDecodedBytes(binaryData) > maxDataBytes)
      reportFault(t`it can have at most ${1} MiB`, 'data')
  },
}
