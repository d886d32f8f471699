import { t } from '../../../i18n/index.ts'
import type { Path } from '../json.ts'
import { findRepeatedKeys, type YamlNode } from '../values/syntax/nodes.ts'
import { findLineIndex, indexTextPositions } from '../values/positions.ts'

/** A key that occurs again in its map. Lines count from 1. */
export interface RepeatedKeyLines {
  readonly path: Path
  readonly earlierLine: number
  readonly line: number
}

const maxReportedKeys = 50

export function locateRepeatedKeys(text: string, root: YamlNode | null): readonly RepeatedKeyLines[] {
  const keys = root ? findRepeatedKeys(root).slice(0, maxReportedKeys) : []
  if (keys.length === 0) return []
  const { lineStarts } = indexTextPositions(text)
  return keys.map(({ path, earlierKeyNode, laterKeyNode }) => ({
    path,
    earlierLine: findLineIndex(lineStarts, earlierKeyNode.start) + 1,
    line: findLineIndex(lineStarts, laterKeyNode.start) + 1,
  }))
}

export const describeRepeatedKey = ({ path, earlierLine, line }: RepeatedKeyLines): string =>
  t`"${path.at(-1) ?? ''}" appears in lines ${earlierLine} and ${line}; Helm ignores the first one.`
