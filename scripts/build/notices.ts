import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Plugin, ResolvedConfig } from 'vite'

/**
 * Adds `licences.txt`: the third-party packages in a build from these folders of `src`, with the texts of
 * their licences.
 */
export function notices(folders: readonly string[] = ['.']): Plugin {
  let config: ResolvedConfig
  return {
    name: 'notices',
    apply: 'build',
    configResolved(resolved) {
      config = resolved
    },
    generateBundle() {
      const source = writeNotices(shippedPackages(config.root, folders))
      this.emitFile({ type: 'asset', fileName: 'licences.txt', source })
    },
  }
}

const line = '-'.repeat(78)

function section({ name, version, licence, texts }: Package): string {
  const text =
    texts.length > 0 ? texts.join('\n\n') : `The package does not include its licence text: ${licence}.`
  return `${line}\n${name} ${version} (${licence})\n${line}\n\n${text}\n`
}

/** Parts of packages that have a licence of their own. */
const parts: Readonly<Record<string, readonly Package[]>> = {
  'monaco-editor': [
    {
      name: 'Codicons, the icon font of monaco-editor',
      version: '',
      licence: 'CC-BY-4.0',
      direct: false,
      texts: [
        'Codicons by Microsoft (https://github.com/microsoft/vscode-codicons), licensed under the Creative Commons Attribution 4.0\nInternational Licence: https://creativecommons.org/licenses/by/4.0/legalcode. The font is unchanged.',
      ],
    },
  ],
}

/**
 * What the builds leave out: the command line of js-yaml, and the network transports of the Model Context
 * Protocol.
 */
const notShipped = [
  'argparse',
  '@hono/node-server',
  'content-type',
  'cors',
  'cross-spawn',
  'eventsource',
  'eventsource-parser',
  'express',
  'express-rate-limit',
  'hono',
  'jose',
  'pkce-challenge',
  'raw-body',
]

/** The third-party notices of the site: each package with the full texts of its licence. */
const writeNotices = (packages: readonly Package[]): string =>
  [
    'vCluster Wizard is licensed under the Apache License 2.0.',
    `It is built with ${packages.length} third-party packages, under the licences below.\n`,
    ...packages.map(section),
  ].join('\n')

export interface Package {
  readonly name: string
  readonly version: string
  /** An SPDX expression; empty if the package declares none. */
  readonly licence: string
  /** Listed in `package.json` itself, not required by another package. */
  readonly direct: boolean
  /** Licence and notice files, in full. */
  readonly texts: readonly string[]
}

interface LockedPackage {
  readonly version?: string
  readonly license?: string
  readonly dependencies?: Readonly<Record<string, string>>
}

const textsIn = (folder: string): readonly string[] =>
  existsSync(folder)
    ? readdirSync(folder)
        .filter((name) => /^(licen[cs]e|notice|copying|thirdpartynotices)/i.test(name))
        .toSorted()
        .map((name) => readFileSync(join(folder, name), 'utf8').trim())
    : []

/**
 * All packages whose code is in the site or the command line, by name. `package.json` cannot tell: it lists
 * them as development dependencies, because they are part of the build, so nobody has to install them.
 */
export function shippedPackages(root: string, folders: readonly string[] = ['.']): readonly Package[] {
  const { packages } = JSON.parse(readFileSync(join(root, 'package-lock.json'), 'utf8')) as {
    readonly packages: Readonly<Record<string, LockedPackage>>
  }
  const direct = new Set(folders.flatMap((folder) => importedPackages(join(root, 'src', folder))))
  // The editor provides this module to its extensions.
  direct.delete('vscode')
  const names = new Set(direct)
  // A set also iterates over what is added meanwhile.
  for (const name of names)
    for (const needed of Object.keys(packages[`node_modules/${name}`]?.dependencies ?? {}))
      if (!needed.startsWith('@types/') && !notShipped.includes(needed)) names.add(needed)
  return [...names].toSorted().flatMap((name) => {
    const path = `node_modules/${name}`
    const { version = '', license = '' } = packages[path] ?? {}
    const texts = textsIn(join(root, path))
    return [{ name, version, licence: license, direct: direct.has(name), texts }, ...(parts[name] ?? [])]
  })
}

/** The packages that the sources import, without those of tests and of types. */
function importedPackages(folder: string): readonly string[] {
  const files = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter(
    (file) => /\.(tsx?|css)$/.test(file) && !/\.(test|arbitrary|fixture|setup|d)\.tsx?$/.test(file),
  )
  const imported = files.flatMap((file) => {
    const text = readFileSync(join(folder, file), 'utf8').replaceAll(
      /^(?:import|export) type\b[^'"]*'.*/gm,
      '',
    )
    return [...text.matchAll(/(?:\bfrom |^import |\b(?:import|url)\()'((?:@[\w-]+\/)?[\w-]+)[/']/gm)]
  })
  return imported.map(([, name = '']) => name)
}

/** Licences that only require their text to be included. */
const allowed = new Set([
  '0BSD',
  'CC-BY-4.0',
  'Apache-2.0',
  'BSD-2-Clause',
  'BSD-3-Clause',
  'BlueOak-1.0.0',
  'CC0-1.0',
  'ISC',
  'MIT',
  'OFL-1.1',
  'Unlicense',
])

/**
 * Whether an SPDX expression can be satisfied with allowed licences: `MIT`, `(MPL-2.0 OR Apache-2.0)`,
 * `MIT AND ISC`.
 */
export function isAllowed(expression: string): boolean {
  const plain = expression.replaceAll(/[()]/g, '').trim()
  // Expressions that mix both operators do not occur; to be safe, each of their licences must be allowed.
  if (/ OR /.test(plain) && / AND /.test(plain)) return plain.split(/ OR | AND /).every(isAllowed)
  if (/ OR /.test(plain)) return plain.split(' OR ').some(isAllowed)
  return plain.split(' AND ').every((licence) => allowed.has(licence.trim()))
}
