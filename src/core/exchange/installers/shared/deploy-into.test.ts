import { load } from 'js-yaml'
import { expect, test } from 'vitest'
import type { JsonObject } from '../../../text/json.ts'
import { buildFleetInstallSteps, madeUpRelease } from '../fleet/index.ts'
import { type DownloadFormatId, getDownloadFormat } from '../targets.ts'
import { buildGitOpsRegistrationSteps } from './deploy-into.ts'
import { targetInput } from './target-input.fixture.ts'

const { config } = await targetInput({ release: { name: 'dev', namespace: 'team' } })

/** The data of the Secret, with the name of each exported key in place of its value. */
function secretData(target: DownloadFormatId, effective: JsonObject): Record<string, string> {
  const [step] = buildGitOpsRegistrationSteps(
    getDownloadFormat(target).writeClusterRegistration,
    { config, effectiveValues: effective },
    'posix',
  )
  const [, template = ''] =
    /'go-template=([^']*)' \|\n {2}kubectl apply --server-side/.exec(step?.script.textBeforeInput ?? '') ?? []
  const text = template.replaceAll(/\{\{[^}]*?([-\w]+)"?\}\}/g, '$1')
  return (load(text) as { stringData: Record<string, string> }).stringData
}

const withToken = { exportKubeConfig: { insecure: true, serviceAccount: { name: 'deployer' } } }

test.each([
  [
    {},
    {
      tlsClientConfig: {
        caData: 'certificate-authority',
        certData: 'client-certificate',
        keyData: 'client-key',
      },
    },
  ],
  [withToken, { bearerToken: 'token', tlsClientConfig: { insecure: true } }],
])('Argo CD gets the exported credentials of %j', (values, expected) => {
  const data = secretData('argo-cd', values)
  expect(data['server']).toBe('https://dev.team')
  expect(JSON.parse(data['config'] ?? '')).toEqual(expected)
})

test.each([
  [
    {},
    { 'certificate-authority-data': 'certificate-authority' },
    { 'client-certificate-data': 'client-certificate', 'client-key-data': 'client-key' },
  ],
  [withToken, { 'insecure-skip-tls-verify': true }, { token: 'token' }],
])('Flux gets the exported credentials of %j', (values, trust, user) => {
  expect(load(secretData('flux', values)['value'] ?? '')).toMatchObject({
    clusters: [{ cluster: { server: 'https://dev.team', ...trust } }],
    users: [{ user }],
  })
})

test('Flux is said to need a CA only if the exported kubeconfig has none', () => {
  const noteFor = (effective: JsonObject) =>
    buildGitOpsRegistrationSteps(
      getDownloadFormat('flux').writeClusterRegistration,
      { config, effectiveValues: effective },
      'posix',
    )[0]?.note
  expect(noteFor(withToken)).toContain('--insecure-kubeconfig-tls')
  expect(noteFor({})).not.toContain('insecure')
})

test('several virtual clusters each get a whole command', () => {
  const probed = { ...config, release: { ...config.release, ...madeUpRelease } }
  const single = buildGitOpsRegistrationSteps(
    getDownloadFormat('argo-cd').writeClusterRegistration,
    { config: probed, effectiveValues: {} },
    'posix',
  )
  const fleet = { kind: 'several', names: ['a', 'b'], repository: '' } as const
  const steps = buildFleetInstallSteps(fleet, { files: [], steps: [], notes: [] }, single, 'posix')
  expect(steps.at(-1)?.script.textBeforeInput.match(/disconnect|https:\S+|kubectl apply/g)).toEqual([
    'disconnect',
    'https://a.vcluster-a',
    'kubectl apply',
    'https://b.vcluster-b',
    'kubectl apply',
  ])
})
