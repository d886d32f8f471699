import { createHash } from 'node:crypto'
import { expect, test } from 'vitest'
import { storePrograms } from '../../../operate/runbook/stores/stand-ins.fixture.ts'
import { scratchMachine, type Texts } from '../../text/shell/scratch-machine.setup.ts'
import { saveScriptBuildersByStorage } from './backup-scripts.ts'

const script = saveScriptBuildersByStorage.s3('.db').replace('{{ .Release.Namespace }}', 'team')
const folder = 's3/ab/team'

const backup = (day: string): string => `shop-202701${day}-030000.db`
const tag = (day: string, host: string): string =>
  `${backup(day)}.host-${createHash('sha256').update(host).digest('hex').slice(0, 12)}`
const tagged = (day: string, ...hosts: readonly string[]): readonly string[] => [
  backup(day),
  ...hosts.map((host) => tag(day, host)),
]

const surplus = [backup('04'), ...tagged('05', 'ours')]
const spared = [...tagged('03', 'ours', 'theirs'), ...tagged('06', 'ours'), ...tagged('07', 'theirs')]
const earlier = [...surplus, ...spared]

/** Runs the job on day 10. `failure` is a branch of `case` for the arguments of rclone. */
function runJob(variables: Texts = {}, failure = '') {
  const files = Object.fromEntries(earlier.map((name) => [`${folder}/${name}`, '']))
  const rclone = `case "$*" in ${failure} esac; ${storePrograms.rclone}`
  const machine = scratchMachine({ ...files, 'scratch/snapshot': 'data' }, { rclone })
  const settings = { NAME: 'shop', KEEP: '2', BUCKET: 's3://ab', HOST_CA: 'ours', ...variables }
  const result = machine.run(`set -e\n${script}`, settings)
  return { ...result, names: new Set(Object.keys(machine.files(folder))) }
}

test("tags the backup before its upload, and neither prunes nor counts another host's", () => {
  const { ok, err, names, calls } = runJob()
  expect([ok, err, names]).toEqual([true, '', new Set([...spared, ...tagged('10', 'ours')])])
  expect(calls.find((call) => call.startsWith('rclone'))).toContain(tag('10', 'ours'))
})

test.each<[string, Texts, string, readonly string[]]>([
  ['it may not read', { NO_READ: '1' }, '', [...earlier, ...tagged('10', 'ours')]],
  ['the host has no CA', { HOST_CA: '' }, '', [...earlier, backup('10')]],
  ['the tag fails', {}, 'copyto*.host-*) return 1 ;;', [...spared, backup('10')]],
  [
    'the listing breaks off',
    {},
    `lsf*) rooted ls /${folder} | grep -v host; return 1 ;;`,
    [...earlier, ...tagged('10', 'ours')],
  ],
])('stores the backup with a warning if %s', (_, variables, failure, names) =>
  expect(runJob(variables, failure)).toMatchObject({
    ok: true,
    err: expect.stringContaining('Warning: '),
    names: new Set(names),
  }),
)

test.each<[string, Texts, string]>([
  ['the upload fails', {}, "'copyto snapshot'*) return 1 ;;"],
  ['the copy is damaged', { NOISE: '?' }, ''],
])('leaves no tag if %s', (_, variables, failure) =>
  expect(runJob(variables, failure)).toMatchObject({ ok: false, names: new Set(earlier) }),
)
