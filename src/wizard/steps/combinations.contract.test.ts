import { expect, test } from 'vitest'
import { loadChartOfMinor } from '../../core/chart/load-version.ts'
import { buildInstallationModel, judgeWorstCaseSurvival } from '../../core/cluster/failures/index.ts'
import { derive } from '../../core/derive.ts'
import {
  applyPatch,
  type Finding,
  listActionableFindings,
  assessReadiness,
  type DerivedView,
  type Config,
} from '../../core/index.ts'
import {
  allCombinations,
  type Combination,
  combinationCharts,
  combinationFields,
  combinationHosts,
  configOfCombination,
  soundCombination,
} from './combinations.fixture.ts'
import { judge, type JudgedComponent, type JudgedFault, type JudgedPart } from './judge.fixture.ts'
import { summariseStep } from './summaries.ts'
import { sampleOf } from '../../testing/test-depth.setup.ts'

const versions = await Promise.all(combinationCharts.map((chart) => loadChartOfMinor(chart)))

function viewOf(config: Config): DerivedView {
  const version = versions[combinationCharts.indexOf(config.chart)]
  if (!version) throw new Error(`No chart ${config.chart}`)
  return derive(config, version)
}

/** A combination, what the wizard makes of it, and what the judge does. */
function tried(combination: Combination) {
  const config = configOfCombination(combination)
  const view = viewOf(config)
  const objects = view.manifests.map(({ object }) => object)
  const parts = judge(objects, combinationHosts[combination.host])
  const failures = Math.min(...parts.map((part) => part.failures))
  // Zero replicas are a way to pause, so they do not count as a failed start.
  const fatal = parts.filter((part) => part.part !== 'coredns' && part.replicas > 0 && part.failures < 0)
  return { config, view, objects, parts, failures, fatal, findings: faultsIn(view) }
}
type Tried = ReturnType<typeof tried>

const faultsIn = (view: DerivedView): readonly Finding[] =>
  listActionableFindings(view).filter(({ severity }) => severity !== 'info')

function fieldsOf(part: JudgedPart, fault: JudgedFault): readonly string[] {
  const { replicas, scheduling, claim } = combinationFields[part]
  if (fault === 'crowded' || fault === 'pending')
    return [`${scheduling}.affinity`, `${scheduling}.topologySpreadConstraints`]
  if (fault === 'volatile' || fault === 'idle') return [`${claim}.enabled`]
  return fault === 'slow' || fault === 'unsafe' ? [`${claim}.storageClass`] : [replicas]
}

const findingsAt = (findings: readonly Finding[], part: JudgedPart, fault: JudgedFault): readonly Finding[] =>
  findings.filter(({ paths }) =>
    paths.some((path) => fieldsOf(part, fault).some((field) => path.join('.').startsWith(field))),
  )

const unless = (holds: boolean, complaint: string): readonly string[] => (holds ? [] : [complaint])

/** An error hides what only matters once the API starts. */
function ofFindings({ parts, fatal, findings }: Tried): readonly string[] {
  const errors = findings.filter(({ severity }) => severity === 'error')
  if (fatal.length > 0)
    return fatal.flatMap(({ part, faults }) => {
      const fault = faults.includes('split') ? 'split' : 'pending'
      return unless(findingsAt(errors, part, fault).length > 0, `no error for ${part} ${fault}`)
    })
  return [
    ...errors.map(({ rule }) => `error ${rule}, but the API starts`),
    ...parts.flatMap(({ part, faults }) =>
      faults.flatMap((fault) =>
        unless(findingsAt(findings, part, fault).length > 0, `no finding for ${part} ${fault}`),
      ),
    ),
  ]
}

const sharing = /^(?:All |(?<both>Both))?(?<count>\d*) .*(?:on one node|share the only node)/

/**
 * A warning about pods on one node names as many as the worst placement has there, and no other component has
 * one.
 */
const ofWords = ({ parts, fatal, findings }: Tried): readonly string[] =>
  (fatal.length > 0 ? [] : parts).flatMap(({ part, faults, together }) => {
    const said = findingsAt(findings, part, 'crowded').flatMap(({ message }) => {
      const { both, count } = sharing.exec(message)?.groups ?? {}
      return count === undefined ? [] : [both ? 2 : Number(count)]
    })
    const expected = faults.includes('crowded') ? [together] : []
    return unless(
      said.join() === expected.join(),
      `${part}: [${said.join()}] pods on one node, not [${expected.join()}]`,
    )
  })

function ofStatus({ config, view, parts, fatal }: Tried): readonly string[] {
  const { title } = assessReadiness(view, config)
  const pending = parts.reduce((all, part) => all + part.pending, 0)
  const isFaulty = parts.some(({ faults }) => faults.length > 0)
  const running = isFaulty ? /^\d+ warning/ : /warning|^Needs vCluster Platform$|host requirement/
  const starting = pending > 0 ? new RegExp(`^${pending} pods? cannot run$`) : running
  return unless((fatal.length > 0 ? /^It will not start$/ : starting).test(title), `status: ${title}`)
}

function ofPicture({ config, view, parts, failures }: Tried): readonly string[] {
  const installation = buildInstallationModel(config, view)
  const worst = installation && judgeWorstCaseSurvival(installation)
  const isSingle = parts[0]?.replicas === 1 && !parts.some(({ faults }) => faults.includes('crowded'))
  let tone = failures > 0 ? 'ok' : 'warning'
  if (failures < 0) tone = 'error'
  else if (isSingle) tone = 'plain'
  return unless(
    worst?.tone === tone && worst.toleratedNodeFailures === Math.max(0, failures),
    `picture: ${worst?.tone} with ${worst?.toleratedNodeFailures}, not ${tone} with ${failures}`,
  )
}

const mayFail = ['Stops if a node fails', 'Tolerates one failed node', 'Tolerates two failed nodes']

/** The words for what the pods survive, or for what their replicas would survive if each had its own node. */
function describeAvailability(parts: readonly JudgedComponent[], failures: number): string {
  const spare = Math.min(...parts.map(({ replicas, needed }) => replicas - needed))
  const intended = parts[0]?.replicas === 1 ? 0 : Math.max(1, spare)
  if (failures < intended) return `May stop if ${intended === 1 ? 'a node fails' : `${intended} nodes fail`}`
  return mayFail[failures] ?? `Tolerates ${failures} failed nodes`
}

function ofSummaries({ config, view, parts, failures }: Tried): readonly string[] {
  const [availability = '', scheduling] = ['high-availability', 'scheduling'].map((step) =>
    summariseStep(step, view, config),
  )
  const isShort = parts.some(({ pending }) => pending > 0) && /^\d of \d nodes$/.test(availability)
  const isTrue =
    failures < 0 ? availability.endsWith(' is down') : availability === describeAvailability(parts, failures)
  const isApart = parts.every(({ together }) => together <= 1)
  return [
    ...unless(isShort || isTrue, `High availability: ${availability}`),
    ...unless(isApart || scheduling !== 'One replica per node', `Scheduling: ${scheduling}`),
  ]
}

const survives = ({ failures }: JudgedComponent): boolean => failures > 0

/** The file goes to any host cluster, so its comments are judged with enough nodes. */
function ofComments({ view, objects }: Tried): readonly string[] {
  const parts = judge(objects, null)
  const times = (comment: string): number => view.valuesYaml.split(`# ${comment}`).length - 1
  const dns = parts.filter(({ part }) => part === 'coredns')
  const apart = parts.filter(({ part, together }) => part !== 'coredns' && together <= 1)
  return [
    ...unless(times('DNS keeps working') === Number(dns.every(survives)), 'comment about DNS'),
    ...unless(times('Highly available') === Number(parts.every(survives)), 'first line of the file'),
    ...unless(times('At most one of these pods') <= apart.length, 'comment about one pod per node'),
  ]
}

const idOf = ({ rule, paths }: Finding): string => `${rule} at ${paths[0]?.join('.')}`

/**
 * If crowded pods are the only fault, its fix leaves no other. The same holds for stopped ones, if there is
 * room for all.
 */
function ofFix({ config, parts, findings }: Tried): readonly string[] {
  const hasRoom = (config.cluster.zones ?? 3) >= 3
  const [only, ...others] = parts.flatMap(({ part, faults }) => faults.map((fault) => ({ part, fault })))
  if (!only || others.length > 0 || !(only.fault === 'crowded' || (only.fault === 'stopped' && hasRoom)))
    return []
  return findingsAt(findings, only.part, only.fault).flatMap((finding) => {
    if (!finding.fix) return [`no fix for ${finding.rule}`]
    const known = findings.filter((candidate) => candidate !== finding).map(idOf)
    const left = faultsIn(viewOf(applyPatch(config, finding.fix.patch))).filter(
      (fault) => !known.includes(idOf(fault)),
    )
    return left.map(({ rule }) => `"${finding.fix?.title}" leaves ${rule}`)
  })
}

function disagreements(combination: Combination): readonly string[] {
  const result = tried(combination)
  return [ofFindings, ofWords, ofStatus, ofPicture, ofSummaries, ofComments, ofFix]
    .flatMap((compare) => compare(result))
    .map((complaint) => `${complaint} | ${Object.values(combination).join(' | ')}`)
}

const sound = soundCombination('deployed etcd')

test.each<[string, Partial<Combination>, readonly string[], number]>([
  ['nothing wrong', {}, [], 1],
  ['no control plane', { controlPlane: [0, 'required', 'none'] }, ['controlPlane stopped'], -1],
  ['no etcd', { etcd: [0, 'required', 'none'] }, ['etcd stopped'], -1],
  ['no CoreDNS', { coredns: [0, 'none', 'nodes'] }, ['coredns stopped'], -1],
  ['CoreDNS on any node', { coredns: [2, 'none', 'none'] }, ['coredns crowded'], 0],
  ['a preference for etcd', { etcd: [3, 'preferred', 'none'] }, ['etcd crowded'], 0],
  ['4 members on hard disks', { etcd: [4, 'required', 'none'], disk: 'st1' }, ['etcd even', 'etcd slow'], 1],
  ['4 members in 3 zones', { etcd: [4, 'none', '3 zones'] }, ['etcd crowded', 'etcd even'], 0],
  ['3 members on 2 nodes', { host: '2 pasted nodes' }, ['controlPlane pending', 'etcd pending'], 0],
])('the judge and the wizard agree about %s', (_, change, faults, failures) => {
  const combination = { ...sound, ...change }
  const result = tried(combination)
  expect(result.parts.flatMap((part) => part.faults.map((fault) => `${part.part} ${fault}`))).toEqual(faults)
  expect(result.failures).toBe(failures)
  expect(disagreements(combination)).toEqual([])
})

// The distance is a prime number, so that the sample does not keep meeting the same answer.
const sample = sampleOf(allCombinations, 211)
const perTest = 50

test.each(Array.from({ length: Math.ceil(sample.length / perTest) }, (_, index) => index * perTest))(
  'every combination is judged as it behaves, from number %i',
  (start) => expect(sample.slice(start, start + perTest).flatMap(disagreements)).toEqual([]),
)
