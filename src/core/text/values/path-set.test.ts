import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { PathSet } from './path-set.ts'
import { isPathPrefix } from './tree.ts'

const path = fc.array(fc.constantFrom('a', 'b', '0'), { maxLength: 3 })

test('answers like a comparison with every path', async () => {
  await fc.assert(
    fc.property(fc.array(path, { maxLength: 4 }), path, (all, asked) => {
      const set = new PathSet(all)
      expect(set.hasPathOrAncestor(asked)).toBe(all.some((item) => isPathPrefix(item, asked)))
      expect(set.hasPathAncestorOrDescendant(asked)).toBe(
        all.some((item) => isPathPrefix(item, asked) || isPathPrefix(asked, item)),
      )
    }),
  )
})
