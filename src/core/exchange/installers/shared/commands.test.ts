import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import type { Release } from '../../../config.ts'
import { buildVclusterCreateWithValuesFiles } from '../vcluster/operate.ts'
import { buildHelmInstallOrUpgrade } from './commands.ts'
import { hostileText, nastyTexts } from './hostile-text.arbitrary.ts'
import { execFileSync } from '../../../../testing/child-process.setup.ts'

/**
 * Runs the commands in a real shell in which both programs are functions that print their arguments, and
 * returns these.
 */
function argumentsOf(commands: readonly string[]): string[][] {
  const show = `{ printf '%s\\0' "$#" "$@"; }`
  const script = [`helm() ${show}`, `vcluster() ${show}`, ...commands].join('\n')
  const words = execFileSync('/bin/sh', { encoding: 'utf8', input: script }).split('\0')
  const calls: string[][] = []
  for (let at = 0; at < words.length - 1; at += Number(words[at]) + 1)
    calls.push(words.slice(at + 1, at + 1 + Number(words[at])))
  return calls
}

/** Parses arguments like pflag: `--` ends the options. */
function parse(words: readonly string[]): { args: string[]; options: [string, string][] } {
  const args: string[] = []
  const options: [string, string][] = []
  for (let at = 0; at < words.length; at += 1) {
    const word = words[at] ?? ''
    if (word === '--') return { args: [...args, ...words.slice(at + 1)], options }
    if (!word.startsWith('-')) args.push(word)
    else {
      const [name = '', ...value] = word.split('=')
      options.push([name, value.join('=')])
    }
  }
  return { args, options }
}

const release = fc.record<Release>({ name: hostileText, namespace: hostileText, isUpgrade: fc.boolean() })

const samples: readonly Release[] = [
  ...nastyTexts.map((text) => ({ name: text, namespace: text, isUpgrade: false })),
  ...(await fc.sample(release, { numRuns: 100, seed: 11 })),
]

test('a shell passes exactly the intended arguments to helm', () => {
  const files = ['values.yaml', 'secrets.values.yaml']
  const calls = argumentsOf(
    samples.map((sample) => buildHelmInstallOrUpgrade(sample, '0.36.1', ...files).text),
  )
  expect(calls.map(parse)).toEqual(
    samples.map(({ name, namespace, isUpgrade }) => ({
      args: [isUpgrade ? 'upgrade' : 'install', name, 'vcluster'],
      options: [
        ...(isUpgrade ? [['--install', '']] : []),
        ['--version', '0.36.1'],
        ['--repo', 'https://charts.loft.sh'],
        ...(isUpgrade
          ? []
          : [
              ['--namespace', namespace],
              ['--create-namespace', ''],
            ]),
        ['--values', 'values.yaml'],
        ['--values', 'secrets.values.yaml'],
        ...(isUpgrade
          ? [
              ['--reset-values', ''],
              ['--namespace', namespace],
            ]
          : []),
      ],
    })),
  )
})

test('a shell passes exactly the intended arguments to vcluster', () => {
  const calls = argumentsOf(
    samples.map((sample) => buildVclusterCreateWithValuesFiles(sample, '0.24.2', 'values.yaml').text),
  )
  expect(calls.map(parse)).toEqual(
    samples.map(({ name, namespace, isUpgrade }) => ({
      args: ['create', name],
      options: [
        ['--namespace', namespace],
        ['--connect', 'false'],
        ['--chart-version', '0.24.2'],
        ['--values', 'values.yaml'],
        ...(isUpgrade ? [['--upgrade', '']] : []),
        ['--driver', 'helm'],
      ],
    })),
  )
})

describe('commands', () => {
  test('vcluster create', () =>
    expect(
      buildVclusterCreateWithValuesFiles(
        { name: 'my-vcluster', namespace: 'team-x', isUpgrade: true },
        '0.36.1',
        'values.yaml',
      ).text,
    ).toBe(`vcluster create my-vcluster --namespace=team-x --connect=false \\
  --chart-version=0.36.1 --values=values.yaml --upgrade --driver=helm`))

  test('the host version is never passed to helm', () =>
    expect(
      buildHelmInstallOrUpgrade({ name: 'a', namespace: 'b', isUpgrade: false }, '0.20.6').text,
    ).not.toContain('kube-version'))
})

describe('buildHelmInstallOrUpgrade', () => {
  test('a first install creates the namespace', () =>
    expect(
      buildHelmInstallOrUpgrade({ name: 'my-vcluster', namespace: 'team-x', isUpgrade: false }, '0.36.1')
        .text,
    ).toBe(`helm install my-vcluster vcluster --version=0.36.1 \\
  --repo=https://charts.loft.sh --namespace=team-x --create-namespace \\
  --values=values.yaml`))

  test('an upgrade requires the namespace', () =>
    expect(
      buildHelmInstallOrUpgrade({ name: 'a', namespace: 'b', isUpgrade: true }, '0.24.2').text,
    ).not.toContain('--create-namespace'))
})
