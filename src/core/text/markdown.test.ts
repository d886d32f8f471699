import { expect, test } from 'vitest'
import { escapeMarkdownText } from './markdown.ts'

test.each([
  ['@team', '<code>@</code>team'],
  ['see #12 at https://example.com', 'see <code>#</code>12 at https<code>:</code>//example.com'],
  ['www.example.com', 'www<code>.</code>example.com'],
  ['a\n\u001b[31m| b', String.raw`a \[31m\| b`],
  ['1. first', String.raw`1\. first`],
])('%j keeps no meaning in Markdown', (text, markdown) => expect(escapeMarkdownText(text)).toBe(markdown))
