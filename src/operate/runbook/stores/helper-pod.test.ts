import { expect, test } from 'vitest'
import { buildHelperPod } from './helper-pod.ts'
import { factsOf } from './stand-ins.fixture.ts'

test('the helper pod inherits what policies ask for, but no selector, sidecar or secret', async () => {
  const appArmor = 'container.apparmor.security.beta.kubernetes.io'
  const pods = {
    labels: { team: 'shop', 'istio.io/rev': 'stable' },
    annotations: {
      'linkerd.io/inject': 'disabled',
      'vault.hashicorp.com/agent-inject': 'true',
      [`${appArmor}/syncer`]: 'runtime/default',
      [`${appArmor}/kubernetes`]: 'unconfined',
      monitor: 'postgres://shop:Zq7xMark9@db/shop',
    },
  }
  const context = await factsOf({
    controlPlane: { statefulSet: { pods, scheduling: { priorityClassName: 'gold' } } },
  })
  const pod = buildHelperPod(context, context.controlPlane, 'data', '/data')
  const { metadata, spec } = JSON.parse(
    /--overrides='(.*)'/.exec(pod.startCommands[1]?.text ?? '')?.[1] ?? '',
  )
  expect(metadata).toEqual({
    labels: { team: 'shop' },
    annotations: {
      'linkerd.io/inject': 'disabled',
      [`${appArmor}/restore`]: 'runtime/default',
      monitor: expect.not.stringContaining('Zq7xMark9'),
    },
  })
  expect(spec.priorityClassName).toBe('gold')
  for (const { text } of [pod.buildExecCommand(), pod.buildUploadCommand('a', '/b')])
    expect(text).toContain(`--container=${spec.containers[0].name}`)
})
