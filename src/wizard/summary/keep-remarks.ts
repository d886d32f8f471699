import { findAcceptComments } from '../../core/checks/team/index.ts'
import { listUserComments } from '../../core/exchange/values-file/user-comments.ts'
import { type Config, createYamlLocator, groupItems, writeOverridesIntoText } from '../../core/index.ts'

// A link leaves out the user's comments and their reasons for accepting findings. When it comes back to them,
// this puts both in again.

export function restoreRemarks(receivedConfig: Config, localConfig: Config): Config {
  const receivedComments = listUserComments(receivedConfig)
  const receivedTexts = new Set(receivedComments.map(({ text }) => text))
  const localComments = listUserComments(localConfig)
  // If the link has some of the comments, it had all, and the others were deleted on purpose.
  const lacksComments = localComments.length > 0 && !localComments.some(({ text }) => receivedTexts.has(text))
  const text = lacksComments
    ? insertComments(writeOverridesIntoText(localConfig.text, receivedConfig.overrides), receivedComments)
    : receivedConfig.text

  // A link accepts the whole rule in place of such a comment, which is narrower and may expire.
  const rulesWithComment = new Set(findAcceptComments(lacksComments ? text : '').map(({ rule }) => rule))
  const localReasons = new Map(Object.entries(localConfig.mutes))
  const mutes = Object.entries(receivedConfig.mutes)
    .filter(([rule]) => !rulesWithComment.has(rule) || localReasons.has(rule))
    .map(([rule, reason]) => [rule, reason || (localReasons.get(rule) ?? '')] as const)
  return { ...receivedConfig, text, mutes: Object.fromEntries(mutes) }
}

const formatComment = (comment: string, indent = ''): string =>
  `${comment.replaceAll(/^/gm, `${indent}# `)}\n`

/** Puts each comment above its setting. */
function insertComments(text: string, comments: ReturnType<typeof listUserComments>): string {
  if (comments.length === 0) return text
  const locate = createYamlLocator(text)
  const lines = text.split(/(?<=\n)/)
  const commentsByLine = groupItems(comments, ({ path }) => String((path && locate(path)?.startLine) ?? 1))
  return lines
    .map((line, index) => {
      const indent = /^ */.exec(line)?.[0]
      return (
        (commentsByLine.get(String(index + 1)) ?? [])
          .map((comment) => formatComment(comment.text, indent))
          .join('') + line
      )
    })
    .join('')
}
