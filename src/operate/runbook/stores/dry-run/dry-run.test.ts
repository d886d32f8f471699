import { expect, test } from 'vitest'
import { nestedValues } from '../../../../core/cluster/changes/rendered-release.fixture.ts'
import { scratchMachine, type Texts } from '../../../../core/text/shell/scratch-machine.setup.ts'
import { chaptersOf, data, storePrograms, withBackupJob } from '../stand-ins.fixture.ts'

// The host answers with $ANSWER to the dry run of an object that contains $OBJECT. A model is passed on as
// its template. The answers are those of Kubernetes 1.34.
const kubectl = `
  case "$*" in
    config*) echo CONTEXT ;;
    'get sts,'*) echo pod/shop-0 ;;
    'get pods --selector=app=vcluster,'*) echo "\${FREED:-}" ;;
    'get pvc/'*) echo "\${CLAIM-Bound}" ;;
    get*'kind: Pod'*) printf '%s' "$*" ;;
    get*restoring*) echo "\${MARK:-}" ;;
    *--dry-run=server*) case "$* $(real cat)" in *"$OBJECT"*) echo "$ANSWER" >&2; return 1 ;; esac ;;
  esac`

const forbidden = 'Error from server (Forbidden): pods "a" is forbidden:'
const denial = `The pods "a" is invalid: : ValidatingAdmissionPolicy 'b' with binding 'b' denied request: it already exists`

const etcd = nestedValues({ 'controlPlane.backingStore.etcd.deploy.enabled': true })
const restores = {
  snapshot: [{}, '0.36', 'restore', 'Replace all'],
  file: [withBackupJob({ store: 'sqlite' }), '0.37', 'restore-scheduled', 'Replace all'],
  volume: [{}, '0.23', 'restore', 'Replace the volumes'],
  etcd: [etcd, '0.36', 'restore', 'Stop etcd'],
} as const

async function restore(kind: keyof typeof restores, variables: Texts) {
  const [values, chart, section, title] = restores[kind]
  const script = (await chaptersOf(values, chart)).chapter(section).scriptOf(title)
  const machine = scratchMachine({ FILE: data }, { ...storePrograms, kubectl })
  const defaults = { BACKUP: 'FILE', ARCHIVE: 'FILE', OBJECT: 'vcluster-snapshot-', ANSWER: denial }
  const { ok, err, calls } = machine.run(script, { ...defaults, ...variables })
  return { ok, err, changes: calls.filter((call) => !/^kubectl (?:get|config) |--dry-run=server/.test(call)) }
}

test.each<[keyof typeof restores, object: string, Texts?]>([
  ['snapshot', 'generateName: vcluster-snapshot-'],
  ['snapshot', 'initContainers'],
  ['snapshot', '"PersistentVolumeClaim"', { CLAIM: '' }],
  ['file', 'shop-restore'],
  ['file', 'app: vcluster-snapshot'],
  ['file', '"Secret"'],
  ['file', '"PersistentVolumeClaim"', { CLAIM: 'Bound2027-01-01T00:00:00Z' }],
  ['volume', '"dataSource"'],
  ['etcd', 'shop-etcd-restore'],
  ['etcd', 'deployment/shop'],
  ['etcd', 'statefulset/shop-etcd'],
])('the %s restore changes nothing if the host rejects %s', async (kind, object, variables = {}) => {
  const { ok, err, changes } = await restore(kind, { OBJECT: object, ...variables })
  expect([ok, changes]).toEqual([false, []])
  expect(err).toMatch(/denied request.*\n.*exemption.*\nNothing was changed.*SKIP_DRY_RUN=yes.\n$/)
})

const fullQuota = `${forbidden} exceeded quota: q, requested: cpu=100m,limits.memory=1Gi, used: cpu=1,limits.memory=3584Mi, limited: cpu=1,limits.memory=4Gi`
const missingRight = `${forbidden} User "b" cannot create resource "pods"`

test.each<[Texts, isRestored: boolean, message: RegExp]>([
  [{ MARK: 'true' }, false, /Do not start the control plane/],
  [{ SKIP_DRY_RUN: 'yes' }, true, /^Not checked/],
  [{ OBJECT: '"PersistentVolumeClaim"' }, true, /^$/],
  [{ ANSWER: `${forbidden} failed quota: q: must specify limits.cpu` }, false, /Add a LimitRange/],
  [{ ANSWER: 'Error from server: admission webhook "b" denied the request: no' }, false, /exemption/],
  [{ ANSWER: 'Error from server (AlreadyExists): pods "a" already exists' }, true, /^$/],
  [
    { ANSWER: 'Error from server (BadRequest): admission webhook "b" does not support dry run' },
    true,
    /^Not checked/,
  ],
  [{ ANSWER: missingRight }, false, /for this right/],
  [{ ANSWER: missingRight, OBJECT: 'ownerReferences' }, true, /^Not checked/],
  [{ ANSWER: fullQuota, FREED: 'requests.cpu=70m requests.cpu=30m limits.memory=512Mi' }, true, /^$/],
  [{ ANSWER: fullQuota, FREED: 'requests.cpu=1 limits.memory=512M' }, false, /frees too little/],
  [
    { ANSWER: fullQuota, FREED: 'requests.cpu=99m limits.cpu=1 limits.memory=1Gi' },
    false,
    /frees too little/,
  ],
  [{ ANSWER: `${forbidden} exceeded quota of the team`, FREED: 'pods=1' }, false, /frees too little/],
])('with %j, the restore goes on: %s', async (variables, isRestored, message) => {
  const { ok, err, changes } = await restore('snapshot', variables)
  expect([ok, changes.length > 0]).toEqual([isRestored, isRestored])
  expect(err).toMatch(message)
})
