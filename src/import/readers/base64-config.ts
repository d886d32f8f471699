import { t } from '../../i18n/index.ts'
import { decodeBase64 } from '../../core/text/go/encodings.ts'
import { isObject } from '../../core/text/json.ts'
import { parseYaml } from '../../core/text/values/yaml.ts'
import { wrapValuesAsRelease } from '../values-file.ts'
import type { ImportReader } from './reader.ts'

/** A shorter text is not decoded, because an ordinary word can look like base64. */
const minBase64Length = 64

/**
 * Reads a text that is only base64: the value of `data["config.yaml"]`, copied from vCluster's config Secret.
 * Returns null for other texts.
 */
export const readBase64ConfigText: ImportReader = ({ wholeText }) => {
  const base64Text = wholeText.replaceAll(/\s/g, '')
  if (base64Text.length < minBase64Length) return null
  const yamlText = decodeBase64(base64Text)
  if (yamlText === null) return null
  const parseResult = parseYaml(yamlText)
  if (!parseResult.ok || !isObject(parseResult.value)) return null
  return {
    ...wrapValuesAsRelease({ text: yamlText, linesBefore: 0 }, parseResult.value),
    kind: 'config-text',
    title: t`The config.yaml of a config Secret, in base64`,
    includesChartDefaults: true,
  }
}
