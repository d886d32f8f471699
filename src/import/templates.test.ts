import { expect, test } from 'vitest'
import { readTemplatedValues } from './templates.ts'

test.each<[string, string, unknown]>([
  ['Terraform', '%{ if ha ~}\na:\n  b: ${n}\n%{ endif ~}\nc: 1', { a: { b: '${n}' }, c: 1 }],
  ['Go templates', '{{if .B}}a:\n  b: 1\n{{end}}c: 1', { a: { b: 1 }, c: 1 }],
  ['an inline choice', 'a: {{ if .x }}1{{ else }}2{{ end }}', { a: '{{ if .x }}1{{ else }}2{{ end }}' }],
  ['a closing tag after a value', '{{ if .x }}a: 1{{ end }}\nb: 2', { a: 1, b: 2 }],
  ['a placeholder in a comment', "a:\n  # b: {{ c['d'] }}\n  e: {{ f }}", { a: { e: '{{ f }}' } }],
  ['a placeholder in a comment after a key', "a: # {{ c['d'] }}\n  e: {{ f }}", { a: { e: '{{ f }}' } }],
  ['a comment over several lines', '{{- /*\nnot: [yaml\n*/ -}}\na: {{ .x }}', { a: '{{ .x }}' }],
  [
    'Jinja',
    '{% if x %}\na: {{ x }}\n{% endif %}\nb: [{{ y }}, "{{ z }}"]',
    { a: '{{ x }}', b: ['{{ y }}', '{{ z }}'] },
  ],
  ['ERB', '<% if x %>\na: 1\n<% end %>\nb: <%= y %>\nc: %{d}', { a: 1, b: '<%= y %>', c: '%{d}' }],
  ['variables in a list', 'a: [${X}, b.${Y}, {c: ${Z}}]', { a: ['${X}', 'b.${Y}', { c: '${Z}' }] }],
  [
    'a key',
    '{{ .name }}: 1\nb-{{ .x }}:\n  c: {{ .y }}',
    { '{{ .name }}': 1, 'b-{{ .x }}': { c: '{{ .y }}' } },
  ],
  ['GitHub expressions', 'a: ${{ b.c }}\nd: {{ e }}', { a: '${{ b.c }}', d: '{{ e }}' }],
])('reads %s', (_, text, values) => {
  expect(readTemplatedValues(text)).toMatchObject({ ok: true, values })
  expect(readTemplatedValues(text.replaceAll('\n', '\r\n'))).toMatchObject({ ok: true, values })
})

test('names the mistake beside the placeholders', () => {
  expect(readTemplatedValues('a: {{ .x }}\nb: "c\nd: 1')).toMatchObject({ ok: false, line: 2 })
})
