import { describe, expect, test } from 'vitest'
import { cases } from '../../core/cluster/changes/cases.fixture.ts'
import { nestedValues } from '../../core/cluster/changes/rendered-release.fixture.ts'
import { defaultConfig } from '../../core/config.ts'
import { installerIds } from '../../core/index.ts'
import { type Call, callFaults } from '../../core/text/shell/call-faults.fixture.ts'
import { runGroups } from '../../core/text/shell/run-commands.setup.ts'
import { resolvePlaceholderValues } from './command-placeholders.ts'
import { changingCommand } from '../recorded-cases.setup.ts'
import { buildRepairInstructions } from './steps.ts'
import { symptoms } from '../symptoms/index.ts'
import { planBetween } from '../../operate/plan/plan-between.fixture.ts'
import { runbookCase } from '../../operate/runbook/runbook-case.fixture.ts'
import { buildRunbook } from '../../operate/runbook/runbook.ts'
import { sampleValues } from '../../operate/runbook/sample-values.fixture.ts'
import { listProgramCalls, type RunbookBlock } from '../../operate/runbook/write.ts'
import { sampleOf } from '../../testing/test-depth.setup.ts'

// Checks that all plans, runbooks and repair steps keep the user's files and data safe.

const tools = installerIds.filter((tool) => tool !== 'standalone' && tool !== 'docker')
const release = { name: 'a', namespace: 'b', isUpgrade: true }

/**
 * The user's input files. They take every name that a plan might choose for a file that it writes, to provoke
 * a collision.
 */
const inputs = ['values', 'helmrelease', 'application', 'values.backup', 'a'].flatMap((stem) => [
  `${stem}.yaml`,
  ...Array.from({ length: 19 }, (_, index) => `./${stem}-0.${20 + index}.yaml`),
])

const long = Object.values(sampleValues)
  .filter(([, from = '0.20', to]) => from <= '0.29' && to === undefined)
  .map(
    ([values]) =>
      [
        ['0.29', values],
        ['0.33', values],
      ] as const,
  )
const moving = [
  ['0.29', { controlPlane: { distro: { k3s: { enabled: true } } } }],
  ['0.34', { telemetry: { enabled: false } }],
] as const
const changes = cases.map(
  ({ from, to }) =>
    [
      [from[0], nestedValues(from[1]), from[2]],
      [to[0], nestedValues(to[1])],
    ] as const,
)

const plans = await Promise.all(
  tools.flatMap((tool, index) =>
    [moving, ...sampleOf(long, 2, index), ...sampleOf(changes, tools.length, index)].map(([from, to]) =>
      planBetween(from, to, tool, release, { tool, ...release }, { files: { allFileNames: inputs } }),
    ),
  ),
)

const runbooks = await Promise.all(
  [...tools, 'standalone' as const, 'docker' as const].flatMap((tool) =>
    Object.values(sampleValues).map(async ([overrides, , chart = defaultConfig.chart]) => ({
      installer: { tool, ...release },
      ...buildRunbook(await runbookCase(chart, { overrides, release, cluster: { tool } })),
    })),
  ),
)

const ofEtcd = runbooks[Object.keys(sampleValues).indexOf('deployed etcd')]?.sections ?? []
const repairs = [false, true].flatMap((isEmbedded) =>
  symptoms
    .flatMap(({ causes = [] }) => causes)
    .filter(({ onlyInDeploymentModes }) => !onlyInDeploymentModes)
    .map(({ steps = [] }) =>
      buildRepairInstructions(steps, {
        installer: { tool: 'helm', ...release },
        isInstallerStatedByUser: true,
        valuesFileNames: ['values.yaml'],
        names: resolvePlaceholderValues({
          subject: { name: 'a-etcd-1', kind: 'pod', role: 'etcd', isInsideVirtualCluster: false },
          cluster: release,
          namespace: 'b',
        }),
        hasEmbeddedEtcd: isEmbedded,
        isCauseProven: true,
        releaseChart: 'vcluster',
        getRunbookSection: (id) => ofEtcd.find((section) => section.id === id)?.blocks ?? [],
      }),
    ),
)

const sections = [
  ...plans.flatMap(({ steps, stepsForDisplay }) => [...steps, ...stepsForDisplay]),
  ...runbooks.flatMap((runbook) => runbook.sections),
]
const commandsOf = (blocks: readonly RunbookBlock[]) => blocks.filter((block) => block.kind === 'command')
const lineOf = ({ program, args }: Pick<Call, 'program' | 'args'>): string => [program, ...args].join(' ')

/**
 * The distinct command blocks of all procedures, except those for the installation, which has no data to
 * lose.
 */
const blocks = [
  ...new Set([
    ...sections
      .filter(
        ({ id }) => !['prerequisites', 'install', 'check', 'connect', 'certificates', 'mirror'].includes(id),
      )
      .flatMap((section) => commandsOf(section.blocks).map(({ text }) => text)),
    ...repairs
      .flat()
      .flatMap(({ commands }) => commands.filter((text) => text.startsWith('(') || text.includes('&&'))),
  ]),
]

const variables = 'BACKUP BROKEN DB_USER FILE HOST_NAMESPACE MEMBER NODE SNAPSHOTS VALUES VERSION node'
const setUp = `set +e; ${variables.replaceAll(/\w+/g, '$&=NAME')}`
let recordedCalls: ReturnType<typeof runGroups> | undefined
/** Runs within a test, so that a system without a shell skips only that test. */
const recordCalls = () => (recordedCalls ??= runGroups(blocks.map((text) => [setUp, text])))

const isNew = (name: string, text: string): boolean =>
  name.startsWith('$work/') ||
  (/^\$\w+$/.test(name) && new RegExp(String.raw`\b${name.slice(1)}=\S*\$\(date `).test(text))

describe('files', () => {
  test('no plan writes to one of its inputs', () => {
    const taken = inputs.map((name) => name.replace('./', ''))
    expect(plans.flatMap(({ files }) => files).length).toBeGreaterThan(0)
    const written = plans.flatMap(({ steps, files }) => [
      ...files.map(({ name }) => name),
      ...steps.flatMap((step) => listProgramCalls(step.blocks)).flatMap(({ writtenFiles }) => writtenFiles),
    ])
    expect(written.filter((name) => taken.includes(name))).toEqual([])
  })

  test('a backup is written only to its work folder, and to a name with the time in it', () => {
    const backups = sections
      .filter(({ id }) => /^(?:back-up|snapshot|restore)/.test(id))
      .flatMap((section) => commandsOf(section.blocks))
    const written = backups.flatMap(({ text, programCalls }) =>
      programCalls
        .filter(({ program }) => program !== 'terraform')
        .flatMap(({ writtenFiles }) => writtenFiles.map((name) => ({ name, text }))),
    )
    expect(written.length).toBeGreaterThan(100)
    expect(written.filter(({ name, text }) => !isNew(name, text) && !name.startsWith('/etc/'))).toEqual([])
  })

  test('a command declares each file that its text redirects to', () => {
    const undeclared = sections
      .filter(({ id }) => id !== 'install')
      .flatMap((section) =>
        commandsOf(section.blocks).flatMap(({ text, programCalls }) =>
          // In an awk program, `>` compares.
          [...text.replaceAll(/\bawk [^'\n]*'[^']*'/g, '').matchAll(/ > "?([^\s"]+)/g)].filter(
            ([, name = '']) => !programCalls.some(({ writtenFiles }) => writtenFiles.includes(name)),
          ),
        ),
      )
    expect(undeclared.map(([all]) => all)).toEqual([])
  })
})

/** Whether a command verifies a backup: it reads the whole backup, or queries whether it is complete. */
const isVerifying = (line: string): boolean =>
  /^(?:etcdutl snapshot restore|pg_restore --file=|gzip -(?:dcf|t)|vcluster snapshot get|kubectl wait volumesnapshot)/.test(
    line,
  )
const isChanging = (line: string): boolean =>
  (!line.includes('--dry-run=server') && changingCommand(line) !== undefined) ||
  /^(?:mysql|pg_restore --single|mv|systemctl restart|terraform apply|vcluster snapshot)\b(?! get)/.test(line)
const savesData =
  /^(?:etcdctl snapshot save|pg_dump|mysqldump|vcluster snapshot create(?!.*docker)|kubectl create --filename)/

describe('in a shell', () => {
  test('every command is right', () => {
    expect(blocks.length).toBeGreaterThan(100)
    expect(recordCalls().flat().flatMap(callFaults)).toEqual([])
  })

  test('a backup is verified after it is taken', () => {
    const backups = recordCalls().filter(
      (calls, index) =>
        !blocks[index]?.includes('$BACKUP') && calls.some((call) => savesData.test(lineOf(call))),
    )
    expect(backups.length).toBeGreaterThan(5)
    const unverified = backups
      .map((calls) => calls.map(lineOf))
      .filter((lines) => !lines.slice(lines.findLastIndex((line) => savesData.test(line))).some(isVerifying))
    expect(unverified).toEqual([])
  })

  test('a restore verifies its backup before it changes anything', () => {
    const restores = recordCalls()
      .filter((_, index) => blocks[index]?.includes('$BACKUP'))
      .map((calls) => calls.map(lineOf))
    expect(restores.length).toBeGreaterThan(5)
    const unverified = restores.filter(
      (lines) => !lines.slice(0, lines.findIndex(isChanging)).some(isVerifying),
    )
    expect(unverified).toEqual([])
  })

  test(
    'a block changes nothing after its first error, and the shell stays open',
    { timeout: 180_000 },
    () => {
      // Each trial makes one command of a block fail. `kubectl port-forward` is exempt because it runs in the
      // background and is checked with `kill -0`, and `curl` because `sh` gets no script from it and does
      // nothing. `systemctl is-active` answers by failing, a dry run stops only at a rejection, and the
      // backup of an external store does not depend on kubectl.
      const trials = recordCalls().flatMap((calls, index) =>
        calls.length < 2
          ? []
          : [
              ...new Set(
                calls.map((call) => lineOf(call).replace(/(?:\/work\.|stopped-by=|\d{8}-\d{6})[^]*/, '')),
              ),
            ]
              .filter((line) => !/^(?:kubectl port-forward|curl|rm|systemctl is-active)/.test(line))
              .filter((line) => !/--dry-run=server|kind: Pod/.test(line))
              .map((line) => ({ line, text: blocks[index] ?? '' }))
              .filter(
                ({ line, text }) =>
                  !(line.includes('/restoring') && text.includes('Not checked: whether a restore')),
              ),
      )
      const groups = trials.map(({ line, text }) => [
        `failing='${line.replaceAll("'", String.raw`'\''`)}'`,
        setUp,
        text,
      ])
      const results = runGroups([...groups, ['failing=none', 'helm version']])
      expect(results.at(-1)?.map(lineOf)).toEqual(['helm version'])
      const wentOn = trials.flatMap(({ line, text }, index) => {
        const lines = (results[index] ?? []).map(lineOf)
        const cleanUp = text
          .match(/^ *trap '(?!exit)[^']*/gm)
          ?.join()
          .match(/kubectl \w+/g) ?? ['rm -rf']
        const later = lines.slice(lines.findIndex((candidate) => candidate.startsWith(line)) + 1)
        return later
          .filter(
            (item) =>
              isChanging(item) &&
              !cleanUp.some((verb) => item.startsWith(verb)) &&
              !item.startsWith('rm -rf ./vcluster-backups/work.'),
          )
          .map((item) => `${line} -> ${item}`)
      })
      expect(wentOn).toEqual([])
    },
  )
})

const isUpgrade = (id: string): boolean => /^(?:to-|upgrade$|kubernetes-)/.test(id)

test('no plan upgrades before it has taken a backup', () => {
  const unsaved = plans.flatMap(({ steps, upgrades }) =>
    upgrades.flatMap(({ id, undoMethod }, index) => {
      const before = steps
        .slice(
          0,
          steps.findIndex((step) => step.id === id),
        )
        .map((step) => step.id)
      const since = before.slice(before.findLastIndex(isUpgrade) + 1)
      return (index === 0 || undoMethod.kind !== 'roll-back') &&
        !since.some((text) => /^(?:back-up|snapshot)/.test(text))
        ? [id]
        : []
    }),
  )
  expect(unsaved).toEqual([])
})

test('a step of a repair that changes the cluster is marked', () => {
  const isLocal = /^(?:vcluster (?:connect|disconnect|platform login)|docker logout|etcdctl snapshot|rm )/
  const steps = repairs
    .flat()
    .filter(({ commands }) => commands.some((text) => !isLocal.test(changingCommand(text)?.trim() ?? 'rm ')))
  expect(steps.length).toBeGreaterThan(50)
  expect(steps.filter((step) => !step.changes)).toEqual([])
})
