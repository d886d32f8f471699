import {
  buildPartlyOmittedComment,
  incompleteFileComment,
  omittedSettingTodoText,
} from '../../cluster/secrets/left-out.ts'
import { getTextWrittenByWizard } from '../../cluster/secrets/safe-values/possible-secrets.ts'
import { listTodoCommentTexts } from '../../cluster/topology/missing-values.ts'
import type { Config } from '../../config.ts'
import { findSettingComments, type SettingComment } from '../../text/values/comments/comments.ts'
import { todoMarker } from '../../text/values/comments/todo-syntax.ts'
import { allKnownFileComments } from './file-comments.ts'
import { isStartingPointHeading } from './file-heading.ts'
import { isKnownSetting } from '../../cluster/secrets/safe-values/places.ts'

// Tells the user's comments from the wizard's own, by the tables and the file from which those are written.

const todoPrefixPattern = new RegExp(String.raw`^[\w.-]+: ${todoMarker},?`)

/** Returns a test for one line of a comment, without its `#`. */
export function createOwnCommentTest(config: Config): (line: string) => boolean {
  const ownTexts = [
    ...findSettingComments(getTextWrittenByWizard(config)).map(({ text }) => text.replaceAll(/\s+/g, ' ')),
    ...allKnownFileComments.map(({ getText }) => getText(config.overrides) ?? ''),
    ...listTodoCommentTexts(),
    ...`${incompleteFileComment}${buildPartlyOmittedComment('')}`.split('\n'),
    omittedSettingTodoText,
  ]
  // Where a comment is wrapped depends on its indentation, so any run of its words counts.
  const ownWords = ` ${ownTexts.join(' \n ')} `
  return (line) => {
    const words = line.replace(todoPrefixPattern, '').trim()
    return (
      words === '' ||
      isKnownSetting(words) ||
      isStartingPointHeading(`# ${words}`) ||
      ownWords.includes(` ${words} `)
    )
  }
}

export function listUserComments(config: Config): readonly SettingComment[] {
  const isOwn = createOwnCommentTest(config)
  return findSettingComments(config.text).flatMap(({ path, text }) => {
    const userLines = text.split('\n').filter((line) => line === '' || !isOwn(line))
    const userText = userLines.join('\n').trim()
    return userText === '' ? [] : [{ path, text: userText }]
  })
}
