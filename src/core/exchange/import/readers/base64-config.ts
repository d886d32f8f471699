import { t } from '../../../../i18n/index.ts'
import { decodeBase64 } from '../../../text/go/encodings.ts'
import { isObject } from '../../../text/json.ts'
import { parseYaml } from '../../../text/values/yaml.ts'
import { createValuesRelease } from '../values-file.ts'
import type { ImportReader } from './reader.ts'

/**
 * Reads a text that is only base64: the value of `data["config.yaml"]`, copied from vCluster's config Secret.
 * Returns null for other texts.
 */
export const base64ConfigReader: ImportReader = ({ wholeText }) => {
  const compact = wholeText.replaceAll(/\s/g, '')
  // A short word can look like base64.
  if (compact.length < 64) return null
  const decoded = decodeBase64(compact)
  const parsed = decoded === null ? null : parseYaml(decoded)
  if (decoded === null || !parsed?.ok || !isObject(parsed.value)) return null
  return {
    ...createValuesRelease({ text: decoded, linesBefore: 0 }, parsed.value),
    kind: 'config-text',
    title: t`The config.yaml of a config Secret, in base64`,
    includesChartDefaults: true,
  }
}
