import { expect, test } from 'vitest'
import { describeUnreadyPods } from './unready-pods.ts'
import { parseKubectlOutput } from './read-host.ts'

const output = `NAME       STATUS     ROLES    AGE   VERSION
worker-a   Ready      <none>   5d    v1.34.3
worker-b   NotReady   <none>   5d    v1.34.3

NAMESPACE   NAME                   READY   AGE   CONTAINERS   IMAGES
blue        statefulset.apps/crm   0/1     5d    syncer       ghcr.io/loft-sh/vcluster-pro:0.34.3
red         statefulset.apps/crm   0/1     5d    syncer       ghcr.io/loft-sh/vcluster-pro:0.34.3

NAMESPACE   NAME        READY   STATUS             RESTARTS   AGE   IP         NODE
blue        pod/crm-0   1/1     Running            0          5d    10.0.0.1   worker-b
red         pod/crm-0   0/1     CrashLoopBackOff   9          5d    10.0.0.2   worker-a
`
const read = parseKubectlOutput(output)
const facts = read.ok ? read.facts : null

const blue = 'blue/crm-0 is on the node worker-b, which is not ready.'
const red = 'red/crm-0 on the node worker-a is not ready.'

test.each([
  ['a pod and its namespace', 'kubectl logs crm-0 -n blue', {}, [blue]],
  ['a pod that two virtual clusters have', 'Error: pod crm-0', {}, [blue, red]],
  ['no pod', 'no route to host', {}, []],
  ['no pod, but the release is known', 'no route to host', { name: 'crm', namespace: 'red' }, [red]],
  ['the pod of a tenant', 'postgres-0 in xcrm-0', {}, []],
])('%s', (_, text, release, troubles) =>
  expect(facts && describeUnreadyPods(facts, text, release)).toEqual(troubles),
)
