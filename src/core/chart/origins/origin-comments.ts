import { groupItems } from '../../text/values/group-by.ts'
import { formatPath } from '../../text/values/tree.ts'
import { dumpManifests } from '../../text/values/write-yaml.ts'
import type { ManifestWithOrigins, FieldOrigin } from './origins.ts'
import { createStartLineFinder } from './yaml-line-paths.ts'

// Prints rendered manifests with comments that name the settings from which their fields come, such as
// `replicas: 3 # from controlPlane.statefulSet.highAvailability.replicas (yours)`.

/** Matches each character that is neither printable ASCII nor a letter. */
const unsafeCharacterPattern = /[^ -~\p{L}]/gu

/** Writes the manifests as YAML, with each origin as a comment on the first line of its field. */
export function formatYamlWithOrigins(manifests: readonly ManifestWithOrigins[]): string {
  return manifests.map(formatCommentedManifest).join('')
}

function formatCommentedManifest(manifest: ManifestWithOrigins): string {
  const yaml = dumpManifests([manifest])
  const findStartLine = createStartLineFinder(yaml)
  const originsByLineNumber = groupItems(manifest.origins ?? [], ({ path }) => {
    // A comment about the whole object goes on the line with its `kind`.
    const isWholeObject = path.length === 0
    return String(findStartLine(isWholeObject ? ['kind'] : path))
  })
  const commentedLines = yaml.split('\n').map((line, index) => {
    const lineNumber = index + 1
    const origins = originsByLineNumber.get(String(lineNumber))
    return origins ? `${line} # ${origins.map(formatOriginComment).join('; ')}` : line
  })
  return commentedLines.join('\n')
}

function formatOriginComment({ settings, role, isYours }: FieldOrigin): string {
  const [mainSetting = '', ...otherSettings] = settings.map(formatPath)
  const settingNames = [`${mainSetting} (${isYours ? 'yours' : 'default'})`, ...otherSettings].join(', ')
  const comment = `${role === 'value' ? 'from' : 'because of'} ${settingNames}`
  // A key may contain a line break that JSON does not escape, such as U+2028, which would end the comment.
  return comment.replaceAll(unsafeCharacterPattern, '?')
}
