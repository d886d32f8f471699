import { expect, test } from 'vitest'
import { findHostlessInstaller } from '../../../core/exchange/installers/index.ts'
import { standaloneInstaller } from '../../../core/exchange/installers/standalone/index.ts'
import { buildHostlessInstallSteps } from '../../../core/exchange/installers/shared/hostless-install.ts'
import type { HostlessInstaller } from '../../../core/exchange/installers/shared/hostless-step.ts'
import { defaultConfig, type Config } from '../../../core/index.ts'
import { read } from '../../../core/text/values/tree.ts'
import {
  acted,
  clicked,
  controlsOf,
  faultsOf,
  firstVisit,
  typed,
  viewOf,
} from '../../actions/wander.fixture.ts'
import { fipsSetUp } from './fips.ts'

const imagesOf = (config: Config): string[] =>
  viewOf(config).manifests.flatMap(({ object }) =>
    ['initContainers', 'containers']
      .flatMap((key) => read.list(object, ['spec', 'template', 'spec', key]))
      .map((container) => read.string(container, ['image'])),
  )
const notFips = (config: Config): string[] => imagesOf(config).filter((image) => !image.includes('fips'))
const start = (): Config => clicked(firstVisit(), 'store: embedded-etcd')

test.each(['chart: 0.22', 'chart: 0.28', 'chart: 0.33', 'option.offline: on', 'store: sqlite'])(
  'all images are FIPS builds, before and after "%s"',
  (click) => {
    const plain = clicked(start(), click)
    const config = clicked(plain, 'fips: on')
    const first = clicked(start(), 'fips: on', click)
    expect(imagesOf(config).length).toBeGreaterThan(1)
    expect(notFips(config)).toEqual([])
    expect(imagesOf(first)).toEqual(imagesOf(config))
    expect(faultsOf(first).filter((rule) => rule !== 'image-pro-no-licence')).toEqual(
      faultsOf(plain).filter((rule) => rule !== 'image-pro-no-licence'),
    )
    expect(clicked(config, 'fips: off').overrides).toEqual(plain.overrides)
    expect(imagesOf(clicked(first, 'fips: off'))).toEqual(imagesOf(plain))
  },
)

test.each([
  ['preset: ha', 'preset: own-etcd'],
  ['preset: try-out', 'preset: ha'],
  ['platform: kind', 'platform: eks'],
])('after "%s" and FIPS, "%s" writes nothing for CoreDNS pods until FIPS is off', (first, later) => {
  const config = clicked(firstVisit(), first, 'fips: on', later)
  expect(read.object(config.overrides, ['controlPlane', 'coredns'])).toEqual({ embedded: true })
  expect(clicked(config, 'fips: off').overrides).toEqual(clicked(firstVisit(), first, later).overrides)
})

test('a typed setting for CoreDNS pods stays, also with a new name', () => {
  const config = typed(clicked(start(), 'fips: on'), 'controlPlane.coredns.deployment.replicas', 3)
  const { overrides } = acted(config, { type: 'name', name: 'shop' })
  expect(read.object(overrides, ['controlPlane', 'coredns', 'deployment'])).toEqual({ replicas: 3 })
})

test('takes the images from a private registry', () => {
  const config = typed(
    clicked(start(), 'fips: on'),
    'controlPlane.advanced.defaultImageRegistry',
    'mirror.example',
  )
  expect(imagesOf(config).filter((image) => !/^mirror\.example\/loft-sh\/.*fips/.test(image))).toEqual([])
})

const minorOf = (config: Config) => controlsOf(config).find(({ name }) => name === 'kubernetes-minor')

test('keeps the choice of the Kubernetes version', () => {
  const config = clicked(start(), 'fips: on')
  expect(minorOf(config)?.chosen).toBe(minorOf(start())?.chosen)
  const older = minorOf(config)?.answers.at(1) ?? ''
  expect(imagesOf(clicked(config, `kubernetes-minor: ${older}`))).toContain(
    `ghcr.io/loft-sh/kubernetes:${older}-fips`,
  )
})

test('says that it needs a licence, and replaces deployed etcd with a fix', () => {
  const config = clicked(firstVisit(), 'store: deployed-etcd', 'fips: on')
  const { findings } = viewOf({ ...config, cluster: { ...config.cluster, licence: 'free' } })
  expect(findings.map(({ message }) => message)).toContain(
    'FIPS: a vCluster Platform licence is required (scale).',
  )
  const { fix } = findings.find(({ rule }) => rule === 'fips-incomplete') ?? {}
  expect(notFips(config)).toHaveLength(1)
  expect(fix && notFips(acted(config, { type: 'fix', patch: fix.patch }))).toEqual([])
})

test('Standalone is installed and upgraded with --fips', () => {
  const plain = { ...defaultConfig, overrides: { controlPlane: { standalone: { enabled: true } } } }
  const config = fipsSetUp.question
    ? acted(plain, { type: 'answer', question: fipsSetUp.question, answer: 'on' })
    : plain
  const scripts = ({ overrides, release }: Config) => [
    buildHostlessInstallSteps(
      standaloneInstaller.install as HostlessInstaller,
      { ...plain, overrides },
      'VERSION',
      null,
    ).find(({ id }) => id === 'install')?.commands.text,
    findHostlessInstaller(standaloneInstaller)?.buildUpgradeCommand(
      release.name,
      'VERSION',
      'values.yaml',
      overrides,
    )?.text,
  ]
  expect(scripts(config)).toEqual([
    expect.stringMatching(/--fips.*--platform-host/s),
    expect.stringContaining('--fips'),
  ])
  expect(scripts(plain).join('')).not.toContain('--fips')
  expect(viewOf(config).findings.map(({ rule }) => rule)).not.toContain('without-host-no-effect')
  expect(config.overrides['controlPlane']).not.toHaveProperty('distro')
})
