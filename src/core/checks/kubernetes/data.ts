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
  reportInside,
} from './checks.ts'
import type { Decoded } from './decode.ts'
import { configKey, labelKey } from './formats.ts'
import { duplicate, needed, notWith } from './reasons.ts'

/** Metadata, Secrets and ConfigMaps. */

const limit = 1024 ** 2
const annotationLimit = 256 * 1024
const sum = (numbers: readonly number[]): number => numbers.reduce((total, number) => total + number, 0)
const byteLength = (text: string): number => encodeUtf8(text).length
const textLength = (map: ObjectLabels): number => sum(Object.values(map).map(byteLength))
const base64Length = (map: ObjectLabels): number =>
  sum(Object.values(map).map((text) => (text.replaceAll(/[\r\n=]/g, '').length * 3) >> 2))

/** Keys that a Secret of this type must have. */
const keysOf: Readonly<Record<string, readonly string[]>> = {
  'kubernetes.io/tls': ['tls.crt', 'tls.key'],
  'kubernetes.io/dockercfg': ['.dockercfg'],
  'kubernetes.io/dockerconfigjson': ['.dockerconfigjson'],
}

function isJsonMap(text: string): boolean {
  const value = parseJson(text)
  return typeof value === 'object' && !Array.isArray(value)
}

export function checkFinalizers(finalizers: readonly string[] = [], reportFault: ReportFault['pod']): void {
  const plain = ['kubernetes', 'orphan', 'foregroundDeletion']
  if (finalizers.some((name) => labelKey(name) || !(name.includes('/') || plain.includes(name))))
    reportFault(t`use names such as example.com/cleanup`, 'finalizers')
  const index = finalizers.indexOf('foregroundDeletion')
  if (index >= 0 && finalizers.includes('orphan')) reportFault(notWith('orphan'), 'finalizers', String(index))
}

export const ofData: ChecksByType = {
  ObjectMeta({ annotations = {}, ownerReferences = [] }: Decoded<ObjectMeta>, reportFault) {
    checkAnnotations(annotations, reportFault, 'annotations')
    if (textLength(annotations) + sum(Object.keys(annotations).map(byteLength)) > annotationLimit)
      reportFault(t`all annotations together can have at most ${256} KiB`, 'annotations')
    const [, second] = ownerReferences.filter(({ controller }) => controller)
    if (second)
      reportFault(duplicate(), 'ownerReferences', String(ownerReferences.indexOf(second)), 'controller')
  },
  PodTemplateSpec({ metadata }: Decoded<PodTemplateSpec>, reportFault) {
    checkFinalizers(metadata?.finalizers, reportInside(reportFault, 'metadata').pod)
  },
  Secret({ data = {}, stringData = {}, type = '', metadata }: Decoded<Secret>, reportFault) {
    const all = { ...data, ...stringData }
    for (const key of Object.keys(all)) reportFault(configKey(key), 'data', key)
    const kept = Object.entries(data).filter(([key]) => !Object.hasOwn(stringData, key))
    if (base64Length(Object.fromEntries(kept)) + textLength(stringData) > limit)
      reportFault(t`it can have at most ${1} MiB`, 'data')
    const needs = Object.hasOwn(keysOf, type) ? (keysOf[type] ?? []) : []
    for (const key of needs) if (!Object.hasOwn(all, key)) reportFault(needed(), 'data', key)
    if (type === 'kubernetes.io/basic-auth' && !('username' in all) && !('password' in all))
      reportFault(needed(), 'data', 'username')
    if (type === 'kubernetes.io/ssh-auth' && !all['ssh-privatekey'])
      reportFault(needed(), 'data', 'ssh-privatekey')
    const account = 'kubernetes.io/service-account.name'
    if (type === 'kubernetes.io/service-account-token' && !metadata?.annotations?.[account])
      reportFault(needed(), 'metadata', 'annotations', account)
    const [json = ''] = needs
    if (!json.startsWith('.docker') || !Object.hasOwn(all, json)) return
    if (!isJsonMap(stringData[json] ?? decodeBase64(data[json] ?? '') ?? ''))
      reportFault(t`it must contain a JSON object`, 'data', json)
  },
  ConfigMap({ data = {}, binaryData = {} }: Decoded<ConfigMap>, reportFault) {
    for (const key of Object.keys(data)) {
      const twice = Object.hasOwn(binaryData, key) ? t`binaryData contains the same key` : ''
      reportFault(configKey(key) || twice, 'data', key)
    }
    for (const key of Object.keys(binaryData)) reportFault(configKey(key), 'binaryData', key)
    if (textLength(data) + base64Length(binaryData) > limit)
      reportFault(t`it can have at most ${1} MiB`, 'data')
  },
}
