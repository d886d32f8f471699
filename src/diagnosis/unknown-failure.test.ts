import { expect, test } from 'vitest'
import type { JsonObject } from '../core/text/json.ts'
import { diagnoseInput } from './diagnose.ts'
import { loadDiagnosisReferenceData } from './reference-data.ts'

const facts = await loadDiagnosisReferenceData()
const diagnose = (text: string, values: JsonObject | null = null) =>
  diagnoseInput({ text, values, release: { name: 'team-a' } }, facts)

const values = {
  controlPlane: {
    proxy: { extraSANs: ['team-a', 'api.example.org'] },
    statefulSet: { env: [{ name: 'DB_PASSWORD', value: 'open-sesame' }] },
  },
  experimental: { deploy: { vcluster: { manifests: 'kind: Widget\nmetadata:\n  name: gizmo\n' } } },
}

test.each([
  [
    'error: https://api.example.org:8443/x failed to amuse',
    'controlPlane.proxy.extraSANs.1',
    'api.example.org',
  ],
  ['error: widget "gizmo" failed to amuse', 'experimental.deploy.vcluster.manifests', 'name: gizmo'],
])('finds the line of the values for %s', (text, path, value) => {
  expect(diagnose(text, values)).toMatchObject({ kind: 'unknown', setting: { path: path.split('.'), value } })
})

test.each(['my.api.example.org', 'team-a', 'open-sesame', 'metadata'])('finds no setting for %s', (word) => {
  expect(diagnose(`error: ${word} failed to amuse`, values)).toMatchObject({ kind: 'unknown', setting: null })
})

test('choices that need a host cluster do not displace those for Standalone', () => {
  const text = 'After the installation it is not ready, it restarts all the time and everything is slow'
  const diagnosis = diagnose(text, { controlPlane: { standalone: { enabled: true } } })
  expect(diagnosis).toMatchObject({ choices: [{ id: 'slow' }] })
})

const secret = 'plumbago'
const documents = [
  `kind: Secret\nstringData:\n  colour: ${secret}\n`,
  `stringData:\n  colour: ${secret}\n  other: ${'x '.repeat(1500)}\nkind: Secret\n`,
  `env:\n- name: DB_PASSWORD\n  value: "${secret}"\n`,
  `- name: API_TOKEN\r\n  value: ${secret}`,
  `a: b\napiKey: ${secret}\n`,
]
const lines: readonly ((yaml: string) => string)[] = [
  (yaml) => `level=error msg=${JSON.stringify(`failed to amuse: ${yaml}`)} try=2`,
  (yaml) => JSON.stringify({ level: 'error', error: `failed to amuse ${JSON.stringify(yaml)}` }),
  (yaml) => `error: failed to amuse: ${yaml.replaceAll('\r', '').replaceAll('\n', String.raw`\n`)}`,
  (yaml) => `Error: unknown flag: --x in ${JSON.stringify(yaml)}`,
]

test.each(lines.flatMap((line) => documents.map((yaml) => [line(yaml)])))(
  'hides a secret in YAML with escaped line breaks, %#',
  (line) => {
    const answer = JSON.stringify(diagnose(line))
    expect(answer).toContain('***')
    expect(answer).not.toContain(secret)
  },
)

test('lists a harmless line once', () => {
  const answer = diagnose('Starting k0s\nINFO failed to find IPv6 service CIDR')
  expect(JSON.stringify(answer).match(/harmless-ipv6/g)).toHaveLength(1)
})

test('a duration in days is no fault of the values', () => {
  expect(diagnose('fatal invalid duration: time: unknown unit "d" in duration "1d"')).toMatchObject({
    recognizedMessage: { symptom: 'duration-unit' },
  })
})
