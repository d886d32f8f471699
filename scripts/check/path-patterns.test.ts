import { readdirSync, readFileSync } from 'node:fs'
import { parseSync } from 'vite'
import { expect, test } from 'vitest'
import { isNode, type Node } from '../build/syntax-tree.ts'
import { areas } from '../test/mutation/areas.ts'
import { compileGlob, listPaths } from '../test/runner/paths.ts'
import { isTest } from '../test/runner/tiers.ts'

const paths = [...readdirSync('.'), ...listPaths('src', 'scripts', 'e2e', '.github', '.ci')]

/** Scripts also match the absolute paths of modules, and lines that start with a path. */
const spellings = [
  ...paths.flatMap((path) => [path, `/${path}`, `${path} `]),
  ...readdirSync('node_modules').map((name) => `/node_modules/${name}/`),
]

/** Each alternative must match a path, including those that the pattern excludes. */
function isAlive({ source }: RegExp): boolean {
  let marks = 0
  // An empty group on each side of a bar shows which alternative has matched.
  const marked = source.replaceAll(/\\.|\[(?:\\.|[^\]\\])*\]|\|/g, (part) =>
    part === '|' ? `(?<mark${marks++}>)|(?<mark${marks++}>)` : part,
  )
  const matchAll = (pattern: RegExp) =>
    spellings.filter((path) => pattern.test(path)).map((path) => pattern.exec(path)?.groups)
  const included = matchAll(new RegExp(marked))
  const excluded = marked.includes('(?!') ? matchAll(new RegExp(marked.replaceAll('(?!', '(?='))) : []
  const isUsed = (mark: number) => [...included, ...excluded].some((groups) => groups?.[`mark${mark}`] === '')
  return included.length > 0 && Array.from({ length: marks }).every((_, mark) => isUsed(mark))
}

/** Paths and globs that start at one of our folders. Of a path with a variable, the folder before it. */
function findGlobs(text: string): readonly string[] {
  const found = text
    .replaceAll(/[\w.-]*\$\{?/g, ' $')
    .matchAll(/(?<![\w/.$-])(?:\.\.?\/)*((?:src|scripts|e2e)\/(?:[\w./*-]|\{[\w.,/*-]+\})+)/g)
  return [...found].map(([, glob = '']) => glob.replace(/[./]+$/, ''))
}

/** Expressions that name one of our folders or a kind of source file. With quotes, they match code. */
function findExpressions(node: Node): readonly RegExp[] {
  const { pattern = '' } = (node['regex'] ?? {}) as { pattern?: string }
  if (/\b(?:src|scripts|e2e)\\\/[\w(]|\\\.(?:tsx?|test)\b/.test(pattern) && !/['"]/.test(pattern))
    return [new RegExp(pattern)]
  return Object.values(node).flat().filter(isNode).flatMap(findExpressions)
}

const isDeadGlob = (glob: string): boolean => !paths.includes(glob) && !isAlive(compileGlob(glob))

function findDeadPatterns(file: string, text: string): readonly string[] {
  const expressions = file.endsWith('.ts')
    ? findExpressions(parseSync(file, text).program as unknown as Node)
    : []
  return [
    ...findGlobs(text).filter(isDeadGlob),
    ...expressions.filter((pattern) => !isAlive(pattern)).map(String),
  ]
}

test('every path pattern in scripts, workflows and configuration matches a file', () => {
  const scripts = paths.filter(
    (path) =>
      /^(?:scripts|\.github)\/.*\.(?:ts|mjs|sh|yml)$|^\.ci\/run$|^[^/]+\.(?:ts|json|ya?ml)$/.test(path) &&
      path !== 'package-lock.json' &&
      !isTest(path),
  )
  const written = scripts.flatMap((file) =>
    findDeadPatterns(file, readFileSync(file, 'utf8')).map((pattern) => `${file}: ${pattern}`),
  )
  const ofMutation = Object.values(areas)
    .flatMap(({ sources, tests }) => sources.concat(tests.map((name) => `${name}.test.ts`)))
    .filter((glob) => isDeadGlob(`src/${glob}`))
  expect({ written, ofMutation }).toEqual({ written: [], ofMutation: [] })
})

test.each([
  "'../src/NAME/'",
  "'src/{app,NAME}/**/*.ts'",
  '`src/NAME/v${version}.ts`',
  String.raw`/src\/(app|(NAME|cli))\//`,
  String.raw`/src\/(?!app|NAME)/`,
])('the pattern %s is reported once its folder is gone', (code) => {
  expect(findDeadPatterns('script.ts', code.replace('NAME', 'core'))).toEqual([])
  expect(findDeadPatterns('script.ts', code.replace('NAME', 'gone'))).toHaveLength(1)
})
