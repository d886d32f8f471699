import { readdirSync, readFileSync, statSync } from 'node:fs'
import { expect, test } from 'vitest'
import { tryRun } from './try-run.fixture.ts'

// Runs each `console` block of the manual on the files in docs/examples, and compares the output.

const exampleFiles = Object.fromEntries(
  readdirSync('docs/examples', { recursive: true, encoding: 'utf8' })
    .filter((name) => statSync(`docs/examples/${name}`).isFile())
    .map((name) => [name.replaceAll('\\', '/'), readFileSync(`docs/examples/${name}`, 'utf8')]),
)

const pages = ['README.md', ...readdirSync('docs').map((name) => `docs/${name}`)].filter((page) =>
  page.endsWith('.md'),
)

const examples = pages.flatMap((page) =>
  [...readFileSync(page, 'utf8').matchAll(/^```console\n(.*)\n([^]*?)^```$/gm)].map(
    ([, command = '', output = '']) => ({ page, command, output }),
  ),
)

/** Replaces the lines that the manual leaves out with `...`, so that a failure shows as a readable diff. */
function shortenLike(output: string, shownOutput: string): string {
  const pattern = shownOutput
    .split(/^\.\.\.\n/m)
    .map((part) => part.replaceAll(/[.*+?^${}()|[\]\\]/g, '\\$&'))
    .join('(?:.*\\n)*?')
  return new RegExp(`^${pattern}$`).test(output) ? shownOutput : output
}

test('the manual has examples', () => expect(examples.length).toBeGreaterThan(10))

test.each(examples)('$page: $command', async ({ command, output }) => {
  const [prompt, program, ...args] = command.split(' ')
  expect([prompt, program]).toEqual(['$', 'vcluster-wizard'])
  // A terminal shows both streams, in the order in which they are written.
  let terminal = ''
  const print = (text: string | Uint8Array): void => void (terminal += String(text))
  await tryRun(args, exampleFiles, { err: print, out: async (text) => print(text) })
  expect(shortenLike(terminal, output)).toBe(output)
})
