import { expect, test } from 'vitest'
import { apply, defaultConfig, type JsonObject } from '../../core/index.ts'
import { valueAt } from '../form/conditions.ts'
import { withSecretReferences } from './secret-references.ts'

const referring = (statefulSet: JsonObject) =>
  valueAt(
    withSecretReferences(
      apply(defaultConfig, { overrides: { controlPlane: { statefulSet } }, cluster: { tool: 'flux' } }),
    ) ?? {},
    'controlPlane.statefulSet',
  )

const proxy = (name: string, login: string) => ({ name, value: `http://${login}@proxy.example:3128` })
const reference = (name: string, key: string) => ({
  name,
  valueFrom: { secretKeyRef: { name: 'control-plane-env', key } },
})

test('each sidecar gets its own key, also for a proxy', () => {
  const sidecars = (env: (name: string) => JsonObject) =>
    ['a', 'b'].map((name) => ({ name, env: [env(name)] }))
  expect(
    referring({ sidecarContainers: sidecars((name) => proxy('HTTPS_PROXY', `${name}:Zq7hunter2x`)) }),
  ).toEqual({
    sidecarContainers: sidecars((name) => reference('HTTPS_PROXY', `${name}.HTTPS_PROXY`)),
  })
})

test('proxies with different logins do not share one', () =>
  expect(
    referring({ env: [proxy('HTTP_PROXY', 'a:Zq7hunter2x'), proxy('HTTPS_PROXY', 'b:Yk8tiger3z')] }),
  ).toEqual({
    env: [reference('HTTP_PROXY', 'HTTP_PROXY'), reference('HTTPS_PROXY', 'HTTPS_PROXY')],
  }))
