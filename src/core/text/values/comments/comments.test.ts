import { expect, test } from 'vitest'
import { findSettingComments } from './comments.ts'

const text = `# Shop
controlPlane:
  statefulSet:
    resources:
      limits:
        # Load test of 14 August: 5.1 Gi
        # Ask Ana before you change it
        memory: 6Gi # was 4Gi
    image:
      tag: 'a # b'

sync: {} #
# The end
`

test('finds comments with the settings that they explain', () => {
  const memory = ['controlPlane', 'statefulSet', 'resources', 'limits', 'memory']
  expect(findSettingComments(text)).toEqual([
    { path: ['controlPlane'], text: 'Shop' },
    { path: memory, text: 'Load test of 14 August: 5.1 Gi\nAsk Ana before you change it' },
    { path: memory, text: 'was 4Gi' },
    { path: null, text: 'The end' },
  ])
})

test('leaves out comments of a known text, and finds none in an unreadable one', () => {
  expect(findSettingComments(text, '# Shop\na: 1 # was 4Gi\n').map((comment) => comment.text)).toEqual([
    'Load test of 14 August: 5.1 Gi\nAsk Ana before you change it',
    'The end',
  ])
  expect(findSettingComments('a: [ # no')).toEqual([])
})
