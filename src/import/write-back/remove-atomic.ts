import type { JsonObject } from '../../core/text/json.ts'
import { findHclEntry } from '../terraform/hcl-positions.ts'
import { blankHclBlockComments, parseHclBody } from '../terraform/hcl.ts'

const releaseHeaderPattern = /^[ \t]*resource[ \t]+"helm_release"[^{\n]*\{/gm
/** Matches the rest of a line, if that is at most a comment. */
const emptyRestPattern = /^[ \t]*(?:(?:#|\/\/).*|\/\*.*\*\/[ \t]*)?\r?\n/

/** Returns the file without the release's `atomic = true`, or unchanged if that has not exactly one place. */
export function removeAtomic(text: string, releaseName: string): string {
  const releases = listReleaseArguments(text)
  const [own, ...namesakes] = releases.filter(({ name }) => releases.length === 1 || name === releaseName)
  const entry = own?.['atomic'] === true && namesakes.length === 0 && findHclEntry(own, ['atomic'])
  if (!entry) return text
  const [before, after] = [text.slice(0, entry.offsets.start), text.slice(entry.offsets.end)]
  const lineStart = before.lastIndexOf('\n') + 1
  return before.slice(lineStart).trim() === '' && emptyRestPattern.test(after)
    ? before.slice(0, lineStart) + after.replace(emptyRestPattern, '')
    : before + after
}

function listReleaseArguments(text: string): readonly JsonObject[] {
  const releases: JsonObject[] = []
  let end = 0
  for (const header of blankHclBlockComments(text).matchAll(releaseHeaderPattern)) {
    if (header.index < end) continue
    const parsed = parseHclBody(text, header.index + header[0].length)
    if (!parsed) return []
    releases.push(parsed.body.attributes)
    end = parsed.end
  }
  return releases
}
