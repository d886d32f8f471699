import { expect, test } from 'vitest'
import { inputLimits } from '../../text/values/limits.ts'
import { parseStructure } from './read-structure.ts'
import { findOutermostBraces } from './outermost-braces.ts'
import { outlineStructure } from './outline-structure.ts'
import type { PositionedNode } from './text-node.ts'

/** A tree in short: `key=text` for a scalar, `key(…)` for a map or list, and `*` before an alias. */
const shapeOf = (branches: readonly PositionedNode[]): string =>
  branches
    .map(
      ({ key, text, children, isAlias }) =>
        `${isAlias ? '*' : ''}${key}${text === null ? `(${shapeOf(children)})` : `=${text}`}`,
    )
    .join(' ')

test.each([
  ['a:\n  b: c\n  d:\n    e: f\ng: h', '(a(b=c d(e=f)) g=h)'],
  ['a:\n- b: c\n  d: e\n- f: g\nh: i', '(a((b=c d=e) (f=g)) h=i)'],
  ['a:\n  - b\n  -   c\nd: e', '(a(=b =c) d=e)'],
  ['"a.b"  : \'c\'\nd:\t"e" # f', '(a.b=c d=e)'],
  ['a: b  # c\nd: e#f  ', '(a=b d=e#f)'],
  ['a: # b\n  # c\n\n  d: e', '(a(d=e))'],
  ['a: !!str  &name b\nc: *name\nd: *other', '(a=b *c=b d=*other)'],
  ['a: b\n---\nc: d\n--- # e\nf: g', '(a=b) (c=d) (f=g)'],
])('YAML has the same structure whether it is parsed or outlined: %j', (text, shape) => {
  expect([shapeOf(parseStructure(text)?.roots ?? []), shapeOf(outlineStructure(text))]).toEqual([
    shape,
    shape,
  ])
})

test.each([
  ['a: b\n  c\n\n  d\n\ne: f', '(a=b\n  c\n\n  d e=f)'],
  ['a: |\n  b\nc: >-2  # d\n  e\nf: |', '(a=  b c=  e f=)'],
  ['a: |b\nc: d|\ne: | f', '(a=|b c=d| e=| f)'],
  ['a: "b\nc: "d"e\nf: "" g', '(a="b c="d"e f=)'],
  ['a: {\n  b: c\nd: [\n  e: f\ng: h{', '(a(b=c) d(e=f) g=h{)'],
  ['a: [b\nc: {{ d }}\n{{ e }}\nf {{ g', '(a=[b c={{ d }} =f {{ g)'],
  ['a: b\n```yaml\nc: d\ne: ---\n----\nf ---', '(a=b) (c=d e=--- =---- =f ---)'],
  ['some prose\n  more prose\na:b', '(=some prose =more prose =a:b)'],
  ['a: &b # c\nd: !\ne:', '(a=&b d=! e())'],
  ['a: &b c\nd: x*b\ne: &f\ng: *f', '(a=c d=x*b e=&f g=*f)'],
])('the outline of %j is %j', (text, shape) => expect(shapeOf(outlineStructure(text))).toBe(shape))

test.each([
  ['a: {b}\nc: [d]\ne: {f, g}\nh: {i: j}\nk: {}', '(a={b} c(=d) e(f= g=) h(i=j) k())'],
  ['a: &x {b: c}\nd: &y {e: *x, f: g}\nh: *y', '(a(b=c) d(*e(*b=c) f=g) *h(*f=g))'],
  ['  {{ if .a }} {{ .b }}\nc: {{ .d }}-{{ .e }}\n{{}}', '(c={{ .d }}-{{ .e }})'],
  ['a: |\n  b\nc: d', '(a=  b c=d)'],
  ['prose', null],
  ['a: b\n---\nprose', null],
  ['', null],
])('%j is parsed as %j', (text, shape) => {
  const parsed = parseStructure(text)
  expect(parsed && shapeOf(parsed.roots)).toBe(shape)
})

test('aliases stop repeating a long value, and a text above the limit is not parsed', () => {
  const text = `a: &x ${'b'.repeat(600)}\n${Array.from({ length: 9 }, (_, index) => `k${index}: *x`).join('\n')}`
  const aliases = (roots: readonly PositionedNode[] = []) => shapeOf(roots).match(/\*k/g)?.length ?? 0
  expect([aliases(parseStructure(text)?.roots), aliases(outlineStructure(text))]).toEqual([4, 0])
  expect(parseStructure('a: '.padEnd(inputLimits.textCharacters + 1, 'b'))).toBeNull()
})

test.each(['a «{b {c} {d}}» } «{e}» {', '{ «{a}»', '«{"a}b": "}\\"}", c:\'}}\', d: ["}"]}»', '«{a "}» b"}'])(
  'the outermost braces are %s',
  (text) => {
    const plain = text.replaceAll(/[«»]/g, '')
    expect(findOutermostBraces(plain).map(({ start, end }) => plain.slice(start, end))).toEqual(
      text.match(/(?<=«)[^»]*/g),
    )
  },
)
