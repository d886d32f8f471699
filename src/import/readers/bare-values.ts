import { t } from '../../i18n/index.ts'
import { isObject } from '../../core/text/json.ts'
import { extractNestedText } from '../embedded-text.ts'
import { readPastedScriptOrGuide } from '../shell/script.ts'
import { readValues } from '../../core/text/values/yaml.ts'
import { wrapValuesAsRelease } from '../values-file.ts'
import { hasMostlyKnownKeys } from '../versions/values-format.ts'
import type { ImportReader } from './reader.ts'

// Import readers for values that were copied without their command or object. They name no release, chart or
// installer. Helm accepts neither as a values file.

/** Matches comments and line ends, which would end the command. It captures quotes and escapes. */
const separatorPattern = /('[^']*'?|"(?:\\[^]|[^"\\])*"?|\\.)|(?<=\s)#.*|\\?(?:\r?\n|$)/g

/** Reads options such as `--set a.b=1`, on one line or several. */
export const readBareSetOptions: ImportReader = ({ text, knownSettings, options }) => {
  if (options.shouldReadLikeHelm || !/^\s*--set(?:-[a-z]+)?[ =]/.test(text)) return null
  const optionsText = text.replaceAll(separatorPattern, (_, literal?: string) => literal ?? ' ')
  const script = readPastedScriptOrGuide(
    `helm install vcluster loft/vcluster ${optionsText}`,
    knownSettings,
    false,
  )
  if (!script.ok) return script
  const [release] = script.releases
  if (!release) return null
  return {
    ...wrapValuesAsRelease({ text, linesBefore: 0 }, release.values),
    title: t`Options of a Helm command`,
    notes: release.notes,
  }
}

const valuesKeys = ['values', 'valuesObject', 'valuesContent']

/** Reads the block `values:` of a HelmRelease or an Application, which is a map or a string. */
export const readBareValuesBlock: ImportReader = ({ knownSettings, options, getParsedYaml }) => {
  const {
    plainMaps: [map],
    parsedDocuments,
    firstSyntaxFailure,
  } = getParsedYaml()
  if (options.shouldReadLikeHelm || firstSyntaxFailure || parsedDocuments.length > 1 || !map) return null
  const [key = '', ...otherKeys] = Object.keys(map.object)
  if (!valuesKeys.includes(key) || otherKeys.length > 0) return null
  const block = map.object[key]
  const parsed = typeof block === 'string' ? readValues(block) : null
  const values = parsed?.ok ? parsed.values : block
  if (!isObject(values) || !hasMostlyKnownKeys(values, knownSettings)) return null
  const valuesText = typeof block === 'string' ? block : extractNestedText(map.document.text, [key])
  return {
    ...wrapValuesAsRelease(map.document, values, { valuesText, valuesOrigin: null }),
    title: t`The block ${key} of a release`,
  }
}
