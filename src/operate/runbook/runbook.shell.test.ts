import { loadAll } from 'js-yaml'
import { describe, expect, test } from 'vitest'
import { generateStartingPointFile } from '../../wizard/steps/start/write.ts'
import { allPresets } from '../../wizard/steps/start/presets.ts'
import { type ConfigPatch, defaultConfig } from '../../core/config.ts'
import type { JsonObject } from '../../core/text/json.ts'
import { type Call, callFaults, option } from '../../core/text/shell/call-faults.fixture.ts'
import { listMutatingCommands } from '../../core/text/shell/excerpt.ts'
import { leader, runCommands } from '../../core/text/shell/run-commands.setup.ts'
import { knownNames } from './known-names.fixture.ts'
import { runbookCase } from './runbook-case.fixture.ts'
import { buildRunbook, type Runbook } from './runbook.ts'
import { sampleValues } from './sample-values.fixture.ts'
import type { RunbookInput } from './runbook-context.ts'
import { sampleOf } from '../../testing/test-depth.setup.ts'

const charts = ['0.20', '0.24', '0.30', '0.36']

/** Runs the commands of a runbook and returns the calls. Saved certificates have a test of their own. */
/** These refuse to run on the stand-ins here, and have tests of their own. */
const needsLostNamespace = /^(?:Put the certificates back|Reserve the chosen volumes|Switch to the old data)$/

const callsOf = ({ sections }: Runbook): readonly Call[] =>
  runCommands(
    sections.flatMap(({ blocks }) =>
      blocks.flatMap((block) =>
        block.kind === 'command' && !needsLostNamespace.test(block.title ?? '') ? [block.text] : [],
      ),
    ),
  )

const inRange = (chart: string, from = '0.20', to = '0.99'): boolean => chart >= from && chart <= to

const cases: readonly (readonly [name: string, chart: string, patch: ConfigPatch])[] = charts.flatMap(
  (chart) => [
    ...Object.entries(sampleValues)
      .filter(([, [, from, to]]) => inRange(chart, from, to))
      .map(([name, [overrides]]) => [name, chart, { overrides }] as const),
    ...allPresets
      .filter(({ deploymentMode }) => !deploymentMode)
      .filter(({ minChartMinor }) => inRange(chart, minChartMinor))
      .map(({ id }) => {
        const cluster = { ...defaultConfig.cluster, platform: 'eks' as const }
        const { values } = generateStartingPointFile(
          { presetId: id, presetOptions: [] },
          { ...defaultConfig, chart, cluster },
        )
        return [id, chart, { overrides: values }] as const
      }),
  ],
)

/** Resource types that the chart only refers to. */
const referred = ['storageclass', 'secret', 'pvc']

/** Labels that the control plane, a restore or the host's Ingress controller sets. */
const runtimeLabel =
  /^(?:k8s-app=|vcluster.loft.sh\/managed-by=|vcluster-wizard\/kept-for=|app=vcluster-snapshot$|.*=ingress-nginx$)/

/** References in a kubectl call to objects that do not exist. */
function strangers({ args }: Call, input: RunbookInput, own: ReadonlySet<string>): readonly string[] {
  const known = knownNames(input)
  // Checks ask for objects that the user creates.
  const asked = new Set(
    input.view.manualHostChecks.map(
      ({ requiredObject }) => `${requiredObject.kind.toLowerCase()}/${requiredObject.name}`,
    ),
  )
  const end = args.indexOf('--')
  const words = end < 0 ? args : args.slice(0, end)
  const refs = words.filter((word) => /^[a-z]+\//.test(word) && word !== `pod/${leader}`)
  const isKnown = (ref: string): boolean => {
    const [kind = '', ...name] = ref.split('/')
    return (
      known.refs.has(ref) ||
      own.has(ref) ||
      asked.has(ref) ||
      (referred.includes(kind) && known.texts.has(name.join('/')))
    )
  }
  const container = option(words, '--container')
  const isHelperContainer = container === 'restore' && args.some((arg) => arg.includes('-restore'))
  const namespace = option(words, '--namespace')
  const selector =
    option(words, '--selector')?.replace('app in (vcluster,vcluster-etcd)', 'app=vcluster').split(',') ?? []
  const files = ['--cacert', '--cert', '--key'].flatMap((name) => (end < 0 ? [] : (option(args, name) ?? [])))
  return [
    ...refs.filter((ref) => !isKnown(ref)),
    ...(container === undefined || known.containers.has(container) || isHelperContainer ? [] : [container]),
    ...(namespace === undefined ||
    [input.config.release.namespace, 'kube-system'].includes(namespace) ||
    namespace.startsWith(leader)
      ? []
      : [namespace]),
    ...selector.filter((label) => !known.labels.has(label) && !runtimeLabel.test(label)),
    ...files.filter((file) => !known.folders.some((folder) => file.startsWith(`${folder}/`))),
  ]
}

/** Objects that the runbook creates. */
function ownObjects(calls: readonly Call[]): ReadonlySet<string> {
  const objects = calls.flatMap(({ input, args }) =>
    input === '' || args.includes('--dry-run=server') ? [] : loadAll(input),
  )
  const created = objects.map((object) => {
    const { kind, metadata } = object as { kind: string; metadata: { name: string } }
    // A restore is given the name of a backup.
    return [metadata.name, metadata.name.replace(/backup-\d+-\d+$/, 'NAME')].map(
      (name) => `${kind.toLowerCase()}/${name}`,
    )
  })
  const helpers = calls
    .filter(({ args }) => args[0] === 'run')
    .map(({ args }) => `pod/${args.find((arg) => arg.endsWith('-restore'))}`)
  return new Set([...created.flat(), ...helpers])
}

function checked(input: RunbookInput): readonly Call[] {
  const calls = callsOf(buildRunbook(input))
  expect(calls.flatMap(callFaults)).toEqual([])
  const own = ownObjects(calls)
  const kubectl = calls.filter(({ program }) => program === 'kubectl')
  expect(kubectl.flatMap((call) => strangers(call, input, own))).toEqual([])
  return calls
}

describe.each(sampleOf(cases, 7))('%s, chart %s', (_name, chart, patch) => {
  test('the excerpt of a script hides no deletion, except that of its temporary folder', async () => {
    const countDeletions = (text: string): number =>
      text.match(/\b(?:(?:kubectl|vcluster|flux) delete|helm uninstall|rm -\w+ (?!"\$work"))/g)?.length ?? 0
    const blocks = buildRunbook(await runbookCase(chart, patch)).sections.flatMap((section) => section.blocks)
    const hidingScripts = blocks
      .filter((block) => block.kind === 'command')
      .filter(
        (block) => countDeletions(listMutatingCommands(block).join('\n')) !== countDeletions(block.text),
      )
    expect(hidingScripts.map(({ text }) => text)).toEqual([])
  })

  test('every command runs and refers only to existing objects', { timeout: 60_000 }, async () => {
    const input = await runbookCase(chart, patch)
    expect(input.view.helmRejections).toEqual([])
    const calls = checked(input)
    expect(calls.length).toBeGreaterThan(10)
  })
})

const external = (dataSource: string): JsonObject => ({
  controlPlane: { backingStore: { database: { external: { enabled: true, dataSource } } } },
})

/** Deployed etcd with a hostile name wherever commands contain one. */
const hostile = (name: string): JsonObject => ({
  controlPlane: {
    backingStore: {
      etcd: {
        deploy: {
          enabled: true,
          statefulSet: {
            highAvailability: { replicas: 3 },
            scheduling: { nodeSelector: { [name]: name } },
            persistence: {
              volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: { storageClassName: name } }],
              volumeClaim: { enabled: true },
              addVolumes: [{ name: 'more', secret: { secretName: name } }],
            },
          },
        },
      },
    },
    statefulSet: { highAvailability: { replicas: 3 } },
  },
})

describe('hostile names', () => {
  const names = [
    "it's",
    '$(reboot)',
    'x`id`',
    'a b',
    "x';reboot;'",
    '-n',
    '--help',
    'x*',
    'a&b|c;d>e',
    '${HOME}',
  ]
  test.each(sampleOf(names, 3, 1))('release and settings %j', { timeout: 60_000 }, async (name) => {
    const input = await runbookCase(
      '0.36',
      { release: { name, namespace: `ns ${name}` } },
      { overrides: hostile(name) },
    )
    expect(input.view.helmRejections).toEqual([])
    const helm = checked(input).filter(({ program, args }) => program === 'helm' && args[0] !== 'version')
    expect(
      helm.filter(({ args }) => !args.includes(name) || option(args, '--namespace') !== `ns ${name}`),
    ).toEqual([])
  })

  test('a command as the database name', async () => {
    const input = await runbookCase('0.36', { overrides: external('postgres://a:b@$(reboot)/`id`;x') })
    const dump = checked(input).find(({ program }) => program === 'pg_dump')
    expect(dump?.args).toEqual(expect.arrayContaining(['--host=$(reboot)', '--dbname=`id`;x']))
  })

  test('never shows the user and password of the database', async () => {
    const input = await runbookCase('0.36', {
      overrides: external('mysql://alice:hunter2@tcp(db:3306)/x'),
    })
    expect(JSON.stringify(buildRunbook({ ...input, view: { ...input.view, findings: [] } }))).not.toMatch(
      /alice|hunter2/,
    )
  })
})
