import { expect, test } from 'vitest'
import { hasExternalPlaceholder, findPlaceholderPaths, removePlaceholders } from './placeholders.ts'

test.each([
  '${KUBE_VERSION}',
  '${MEMORY:=4Gi}',
  'v${MINOR}.2',
  'apps-$COMMIT_HASH/*',
  '$(HOST).example.com',
  '$((port + 1))',
  'pr-${{ github.event.number }}',
  '%{ if ha }3%{ else }1%{ endif }',
  '<%= name %>',
  '{{.name}}',
  '{{name}}.example.com',
  '<path:kv/data/db#password>',
  'ENC[AES256_GCM,data:Zm9v,iv:YQ==,tag:Yg==,type:str]',
  'ref+vault://kv/db#/password',
])('%s is a placeholder', (text) => expect(hasExternalPlaceholder(text)).toBe(true))

test.each(['$host', '/$2', 'a$', '5Gi', '{}', '#!/bin/sh\necho ${HOME}\n', '<none>', 3, true, null])(
  '%j is not',
  (value) => expect(hasExternalPlaceholder(value)).toBe(false),
)

test('distinguishes values by their path', () => {
  const values = {
    controlPlane: { statefulSet: { highAvailability: { replicas: '{{.replicas}}' }, image: { tag: 'a' } } },
    sync: { toHost: { pods: { enforceTolerations: ['a', '${TAINT}'] } } },
  }
  expect(findPlaceholderPaths(values)).toEqual([
    ['controlPlane', 'statefulSet', 'highAvailability', 'replicas'],
    ['sync', 'toHost', 'pods', 'enforceTolerations', '1'],
  ])
  expect(removePlaceholders(values)).toEqual({
    controlPlane: { statefulSet: { highAvailability: {}, image: { tag: 'a' } } },
    sync: { toHost: { pods: {} } },
  })
})

test('leaves variables to Kubernetes where it replaces them', () => {
  expect(findPlaceholderPaths({ a: { extraArgs: ['--ip=$(POD_IP)'] }, host: '$(HOST)' })).toEqual([['host']])
})

test('leaves the name of the release to vCluster in mappings of namespaces', () => {
  const mappings = { mappings: { byName: { '${name}-*': '${name}-x-*', a: '${ns}' } } }
  const path = ['sync', 'toHost', 'namespaces', 'mappings', 'byName', 'a']
  expect(findPlaceholderPaths({ sync: { toHost: { namespaces: mappings } } })).toEqual([path])
  expect(findPlaceholderPaths({ image: '${name}' })).toEqual([['image']])
})
