import { textTag as TextTag } from './jsx/jsx-runtime.ts'

/** Matches a name in quotes, or a word with its inner punctuation. */
const wordPattern = /(["„][^"„“\s]+["“]|[\w-]+(?:[./=][\w-]+)*)/

/** Matches a name in quotes, a flag, a path and a key in camel case. */
const codePattern = /^["„]|^--|\w[./][a-z]|^[a-z]{2,}[A-Z]/

/** A sentence that a browser may translate, apart from the paths, flags and quoted names in it. */
export function Prose({ text }: { readonly text: string }): React.JSX.Element {
  // A translator may reorder the parts, so a new text replaces them all.
  return (
    <TextTag key={text}>
      {text.split(wordPattern).map((part, index) => {
        const isWord = index % 2 === 1
        return isWord && codePattern.test(part) ? (
          // oxlint-disable-next-line react/no-array-index-key -- the parts have no other identity
          <bdi key={index}>{part}</bdi>
        ) : (
          part
        )
      })}
    </TextTag>
  )
}
