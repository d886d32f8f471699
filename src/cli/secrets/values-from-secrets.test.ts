import { describe, expect, test } from 'vitest'
import { release } from '../../repositories/edit/files.fixture.ts'
import { tryRun } from '../try-run.fixture.ts'

const marker = /kanari|8675309/i

const writeValues = (suffix: string): string => `controlPlane:
  proxy: {extraSANs: [kanari${suffix}.example.com, kanaris${suffix}, a-long-name-of-a-host.example.org]}
  distro: {k8s: {apiServer: {extraArgs: [--oidc-client-id=KanariArg${suffix}, --v=KanariLevel]}}}
  statefulSet:
    annotations:
      word: kanari${suffix}
      long: https://example.com/kanari_${suffix}/${'x'.repeat(60)}
      lines: "kanari ${suffix}\\n  and more\\n"
    resources: {limits: {memory: ${suffix === 'a' ? 5 : 6}Gi}}
    env: [{name: SEAT, value: kanarie${suffix}}, {name: PIN, value: 8675309}]
`
const oak = release('oak', '  valuesFrom: [{kind: Secret, name: private}]\n', '0.36.1')
const secret = 'apiVersion: v1\nkind: Secret\nmetadata: {name: private, namespace: oak}\n'

const layouts = {
  data: (values: string) => ({ 'oak.yaml': `${oak}---\n${secret}data: {values.yaml: ${btoa(values)}}\n` }),
  stringData: (values: string) => ({
    'oak.yaml': `${oak}---\n${secret}stringData:\n  values.yaml: |\n${values.replaceAll(/^(?=.)/gm, '    ')}`,
  }),
  secretGenerator: (values: string) => ({
    'oak.yaml': oak,
    'private.yaml': values,
    'kustomization.yaml': `namespace: oak
resources: [oak.yaml]
generatorOptions: {disableNameSuffixHash: true}
secretGenerator: [{name: private, files: [values.yaml=private.yaml]}]`,
  }),
}

describe.each(Object.entries(layouts))('values in %s', (layout, writeFiles) => {
  const files = Object.fromEntries(
    ['a', 'b'].flatMap((side) =>
      Object.entries(writeFiles(writeValues(side))).map(([name, text]) => [`${side}/${name}`, text]),
    ),
  )
  const run = (command: string) => tryRun(command.split(' '), files)
  const commands = (layout === 'secretGenerator' ? [''] : ['', '/oak.yaml']).flatMap((file) => [
    ...['text', 'json', 'sarif'].map((format) => `lint a${file} -o ${format}`),
    ...['text', 'json', 'markdown'].flatMap((format) => [
      `plan a${file} -o ${format}`,
      `plan --from a${file} --to b${file} -o ${format}`,
    ]),
  ])

  test.each(commands)('are hidden by %s', async (command) => {
    const { out, err } = await run(command)
    expect(out).toMatch(/oak|private/)
    expect(`${out}${err}`.split('\n').filter((line) => marker.test(line))).toEqual([])
  })

  test('still show a changed quantity', async () =>
    expect((await run('plan --from a --to b')).out).toContain('5Gi -> 6Gi'))

  test('never make a safe fix with placeholders', async () => {
    const { out } = await run('lint a -o json')
    expect(out).toContain('"redacted": true')
    expect(out).not.toContain('"kind": "safe"')
  })
})

test('a variable from a generated Secret is hidden', async () => {
  const { out } = await tryRun(['lint', 'a', '-o', 'json'], {
    'a/root/kustomization.yaml': `namespace: flux-system
resources: [apps.yaml]
generatorOptions: {disableNameSuffixHash: true}
secretGenerator: [{name: variables, envs: [variables.env]}]`,
    'a/root/variables.env': 'SEAT=Kanari42\n',
    'a/root/apps.yaml': `apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: apps}
spec:
  path: ./apps
  sourceRef: {kind: GitRepository, name: flux-system}
  postBuild: {substituteFrom: [{kind: Secret, name: variables}]}`,
    'a/apps/oak.yaml': release(
      'oak',
      '  values: {controlPlane: {statefulSet: {annotations: {a: "at-${SEAT}"}}}}',
    ),
  })
  expect(out).toContain('at-REPLACE-ME')
  expect(out).not.toMatch(marker)
})
