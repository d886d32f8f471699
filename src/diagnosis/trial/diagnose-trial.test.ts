import { expect, test } from 'vitest'
import { diagnoseInput } from '../diagnose.ts'
import { loadDiagnosisReferenceData } from '../reference-data.ts'
import { formatTrialWorkloadName } from '../../core/cluster/topology/trial/names.ts'

const facts = await loadDiagnosisReferenceData()
const diagnose = (lines: string[], name = 'shop') =>
  diagnoseInput({ text: lines.join('\n'), values: {}, release: { name } }, facts)

const pass = [
  'pod/shop-trial-control-plane-1of4',
  'pod/shop-trial-etcd-2of4',
  'persistentvolumeclaim/shop-trial-etcd-3of4',
  'pod/shop-trial-coredns-4of4',
].map((name) => `${name} created (server dry run)`)

function reject(position: number, reason: string) {
  const [kind, name] = String(pass[position - 1]).split(/[/ ]/)
  const error = `Error from server (Forbidden): error when creating "STDIN": ${kind}s "${name}" is forbidden: ${reason}`
  return [...pass.toSpliced(position - 1, 1), error]
}

test.each([
  ['a complete answer', true, pass],
  ['an answer from a mail', true, pass.map((line) => `> ${line.replaceAll(' ', '\u00a0')}`)],
  ['a pass after a rejection', true, [...reject(1, 'no'), ...pass]],
  ['an answer without standard error', false, pass.slice(0, -1)],
  ['two answers that each lack an object', false, [...pass.slice(1), ...pass.slice(0, -1)]],
  ['a dry run of the client', false, pass.map((line) => line.replace('server ', ''))],
  ['objects that were really created', false, pass.map((line) => line.replace(/ \(.*/, ''))],
])('%s is a pass: %s, and never healthy', (_, isPass, lines) => {
  const diagnosis = diagnose(lines)
  expect([diagnosis.kind, 'isTrialPassed' in diagnosis]).toEqual(['unknown', isPass])
})

test('the trial of another release is no pass', () =>
  expect(diagnose(pass, 'blog')).not.toHaveProperty('isTrialPassed'))

test('a workload with a shortened name belongs to the trial of a long release', () => {
  const release = 'a'.repeat(50)
  const name = formatTrialWorkloadName({ release, part: 'backup', position: 2, total: 2 })
  const lines = [`pod/${release}-trial-backup-1of2`, `cronjob.batch/${name}`]
  expect(name).toHaveLength(52)
  expect(
    diagnose(
      lines.map((line) => `${line} created (server dry run)`),
      release,
    ),
  ).toHaveProperty('isTrialPassed')
})

const memory = 'maximum memory usage per Container is 100Mi, but limit is 4Gi'
test.each([
  [1, memory, 'statefulSet.resources.limits.memory'],
  [2, memory, 'backingStore.etcd.deploy.statefulSet.resources.limits.memory'],
  [
    2,
    `${memory}\nName:  caps\nPersistentVolumeClaim  storage  -  5Gi`,
    'backingStore.etcd.deploy.statefulSet.resources.limits.memory',
  ],
  [4, memory, 'coredns.deployment.resources.limits.memory'],
  [
    3,
    'maximum storage usage per PersistentVolumeClaim is 5Gi, but request is 10Gi',
    'backingStore.etcd.deploy.statefulSet.persistence.volumeClaim.size',
  ],
  [
    1,
    'violates PodSecurity "restricted:latest": (container "kubernetes" must set it)',
    'distro.k8s.securityContext',
  ],
])('object %i, rejected for %j, leads to controlPlane.%s', (position, reason, path) =>
  expect(diagnose(reject(position, reason))).toMatchObject({
    kind: 'cause',
    recognizedMessage: {
      about: { cluster: 'shop' },
      answers: [{ setting: { path: ['controlPlane', ...path.split('.')] } }],
    },
  }),
)

test('an answer is read at any width of a terminal', () => {
  const rejection = reject(3, 'maximum storage usage per PersistentVolumeClaim is 5Gi, but request is 10Gi')
  for (let width = 40; width < 200; width++) {
    const wrap = (line: string) => line.match(new RegExp(`.{1,${width}}`, 'g')) ?? []
    expect(diagnose(pass.flatMap(wrap)), `width ${width}`).toHaveProperty('isTrialPassed')
    expect(JSON.stringify(diagnose(rejection.flatMap(wrap))), `width ${width}`).toContain(
      'etcd.deploy.statefulSet.persistence.volumeClaim.size',
    )
  }
})
