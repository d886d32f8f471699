import { expect, test } from 'vitest'
import { createPastedFileReplacement } from './downloadable-patch.ts'

test.each([
  { suffix: '-1-0.34', name: 'main-1-0.34.tf.txt' },
  { suffix: '', name: 'main.tf' },
])('Terraform does not read a pasted file twice: $name', ({ suffix, name }) => {
  const { patch, howToApply } = createPastedFileReplacement(
    [{ name: 'main.tf', before: '', after: '' }],
    suffix,
  )
  expect([patch.name, howToApply.instructions]).toEqual([name, [expect.stringContaining(`${name} from`)]])
})
