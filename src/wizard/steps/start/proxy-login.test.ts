import { expect, test } from 'vitest'
import { splitVariableReferences } from '../../../core/checks/rules/pods/variable-references.ts'
import { decodeLink, defaultConfig, encodeLink, getAtPath, asList, type Config } from '../../../core/index.ts'
import { read } from '../../../core/text/values/tree.ts'
import {
  clicked,
  faultsOf,
  firstVisit,
  inputOf,
  typed,
  typedText,
  viewOf,
} from '../../actions/wander.fixture.ts'
import { buildSecretVariable } from '../../form/variable-rows.ts'
import { proxyUrlInput, proxyLoginInput } from './proxy.ts'

const url = 'http://proxy.example:3128'
const behind = (config: Config, address = url): Config => typedText(config, proxyUrlInput, address)
const signedIn = (config: Config, secret = 'corp'): Config => typedText(config, proxyLoginInput, secret)
const secrets: Record<string, string> = {
  'corp/username': 'bob',
  'corp/password': 's3cret',
  'corp/pw': 'other',
}

/** The environment of the control plane's container, as the kubelet expands it. */
function environmentOf(config: Config): Record<string, string> {
  const container = viewOf(config)
    .manifests.flatMap(({ object }) => asList(getAtPath(object, ['spec', 'template', 'spec', 'containers'])))
    .find((item) => getAtPath(item, ['name']) === 'syncer')
  return read.list(container ?? null, ['env']).reduce<Record<string, string>>((known, variable) => {
    const from = ['name', 'key'].map((part) => read.string(variable, ['valueFrom', 'secretKeyRef', part]))
    const pieces = splitVariableReferences(read.string(variable, ['value']))
    const value =
      secrets[from.join('/')] ??
      pieces.map(({ referencedName = '', literalText }) => known[referencedName] ?? literalText).join('')
    return { ...known, [read.string(variable, ['name'])]: value }
  }, {})
}

test.each(['store: sqlite', 'preset: large', 'chart: 0.20', 'network-isolation: on'])(
  'the control plane gets the login from the Secret, before and after "%s"',
  (click) => {
    const plain = behind(clicked(firstVisit(), click))
    const config = clicked(signedIn(behind(firstVisit())), click)
    const whole = 'http://bob:s3cret@proxy.example:3128'
    expect(environmentOf(config)).toMatchObject({ HTTP_PROXY: whole, HTTPS_PROXY: whole })
    expect(config.overrides).toEqual(signedIn(plain).overrides)
    expect(signedIn(config, '').overrides).toEqual(plain.overrides)
    expect(faultsOf(config)).toEqual(faultsOf(plain))
  },
)

test('Install asks for the Secret and its keys', () => {
  expect(JSON.stringify(viewOf(signedIn(behind(firstVisit()))).manualHostChecks)).toMatch(
    /corp[^{}]*password[^{}]*username/,
  )
})

test('replaces a password in the address, and stays while the address is retyped', () => {
  const config = signedIn(behind(firstVisit(), 'http://me:hunter2@proxy.example:3128'))
  expect(JSON.stringify(config.overrides)).not.toContain('hunter2')
  expect(proxyUrlInput.read(inputOf(config))).toBe(url)
  expect(behind(behind(config, '')).overrides).toEqual(config.overrides)
  expect(proxyUrlInput.parse('http://me:x@proxy', inputOf(config)).ok).toBe(false)
})

test('keeps the keys of a file, and repairs its order', () => {
  const config = typed(firstVisit(), 'controlPlane.statefulSet.env', [
    { name: 'HTTPS_PROXY', value: 'http://$(PROXY_USERNAME):$(PROXY_PASSWORD)@proxy' },
    buildSecretVariable('PROXY_USERNAME', 'old', 'username'),
    buildSecretVariable('PROXY_PASSWORD', 'old', 'pw'),
  ])
  expect(proxyLoginInput.read(inputOf(config))).toBe('old')
  expect(environmentOf(signedIn(config))['HTTPS_PROXY']).toBe('http://bob:other@proxy')
})

test('a link keeps the login, which has no secret', () => {
  const config = signedIn(behind(firstVisit()))
  const { fragment } = encodeLink(config, defaultConfig, {}, { withComments: true })
  const opened = JSON.stringify(decodeLink(fragment, defaultConfig, [config.chart]))
  expect(opened).toContain('$(PROXY_USERNAME):$(PROXY_PASSWORD)@')
  expect(opened).toContain('"corp"')
})
