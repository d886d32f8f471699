import { t } from '../../i18n/index.ts'
import type { DeploymentMode } from '../../core/cluster/topology/without-host.ts'
import { symptoms } from '../symptoms/index.ts'
import type { Symptom } from '../symptoms/symptom.ts'
import type { VirtualCluster, VirtualClusters } from '../evidence/clusters.ts'
import type { Evidence } from '../evidence/evidence.ts'
import { ownedObjects } from '../evidence/owned-objects.ts'
import type { SymptomMatch } from './symptom-matches.ts'
import { type LineSubject, subjectOf } from '../evidence/subject.ts'
import { symptomWith } from './symptom-patterns.ts'
import { compareStages, isBefore } from '../symptoms/stages.ts'

/** A known symptom of one object. */
export interface ObjectSymptom extends Pick<SymptomMatch, 'symptom' | 'logSources'> {
  /** The line that shows it for this object. */
  readonly line: number
  /** The last line that shows it. */
  readonly last: number
  readonly subject: LineSubject
  /** A fact from elsewhere in the text that proves it. */
  readonly because?: string
}

/** Everything that the text is about. */
export interface DiagnosisContext {
  readonly evidence: Evidence
  /** Virtual clusters that the text itself names. */
  readonly stated: VirtualClusters
  /** The same, with `asked` if the text shows its objects or names no other. */
  readonly clusters: VirtualClusters
  /** The cluster of the file and the options; null if they name none. */
  readonly asked: VirtualCluster | null
  /** Null if the control plane runs in a host cluster, or nothing tells. */
  readonly deploymentMode: DeploymentMode | null
}

/** How close the object of a problem is to the virtual cluster, the closest first. */
const distances = ['own', 'workload', 'unrelated', 'foreign', 'recovered'] as const

type Distance = (typeof distances)[number]

const compareDistances = (one: Distance, other: Distance): number =>
  distances.indexOf(one) - distances.indexOf(other)

interface Ranked extends ObjectSymptom {
  readonly distance: Distance
  readonly length: number
}

/** Such a problem only counts if there is no other. */
const isAside = ({ distance }: Ranked): boolean => compareDistances(distance, 'unrelated') >= 0

function distanceOf(
  { role }: LineSubject,
  line: number,
  { stage }: Symptom,
  { evidence, stated }: DiagnosisContext,
): Distance {
  const row = evidence.rows.get(line)
  // Kubernetes reports some faults of volume claims as normal events.
  if (row?.isReady === true && row.kind !== 'event') return 'recovered'
  if (role === 'other') return 'foreign'
  if (role === 'unknown' && !isBefore(stage, 'consequence') && stated.size > 0) return 'unrelated'
  return role === 'workload' ? 'workload' : 'own'
}

/** The nodes of broken pods and of control planes, whose pods still look ready on a dead node. Other nodes explain nothing. */
const nodesInUse = ({ evidence, clusters }: DiagnosisContext): ReadonlySet<string> =>
  new Set(
    ownedObjects(evidence, clusters).flatMap(({ object: { kind, node, isReady }, role }) =>
      kind === 'pod' && node && (!isReady || role === 'control-plane' || role === 'etcd') ? node : [],
    ),
  )

/** The object of a symptom that matters most; among equals, the last one in the text. */
function rankMatch(symptomMatch: SymptomMatch, context: DiagnosisContext): Ranked {
  const { symptom, logSources, numbers, last, length } = symptomMatch
  const nodes = symptom.id === 'node-not-ready' ? nodesInUse(context) : new Set()
  const at = (line: number): Pick<Ranked, 'line' | 'subject' | 'distance'> => {
    const subject = subjectOf(line, context.evidence, context.clusters)
    const isElsewhere = subject.kind === 'node' && nodes.size > 0 && !nodes.has(subject.name ?? '')
    return {
      line,
      subject,
      distance: isElsewhere ? 'unrelated' : distanceOf(subject, line, symptom, context),
    }
  }
  const [closest = at(last)] = numbers
    .slice(-200)
    .map(at)
    .toSorted((one, other) => compareDistances(one.distance, other.distance) || other.line - one.line)
  return { symptom, logSources, last, length, ...closest }
}

/** The cause before its consequences. What only an earlier run of a log reports is over if the newest run reports something itself. */
export function findProblems(
  symptomMatches: readonly SymptomMatch[],
  ofState: readonly ObjectSymptom[],
  context: DiagnosisContext,
): readonly ObjectSymptom[] {
  const { lines } = context.evidence
  const newestRun = lines.findLastIndex((line) =>
    /\tvCluster version\t|"msg":"starting an etcd server"/.test(line),
  )
  const problems = symptomMatches
    .filter(({ symptom }) => symptom.stage !== 'harmless')
    .map((symptomMatch) => rankMatch(symptomMatch, context))
    .concat(ofState.map((one): Ranked => ({ ...one, distance: 'own', length: 0 })))
    .toSorted(
      (one, other) =>
        Number(isAside(one)) - Number(isAside(other)) ||
        Number(one.last < newestRun) - Number(other.last < newestRun) ||
        compareStages(one.symptom.stage, other.symptom.stage) ||
        compareDistances(one.distance, other.distance) ||
        other.length - one.length ||
        symptoms.indexOf(one.symptom) - symptoms.indexOf(other.symptom),
    )
  const moved = findOldAddress(context)
  return moved ? [moved, ...problems] : problems
}

/** Reports a symptom at a line that was found by other evidence, not by the patterns of the symptom. */
export const problemOf = (id: string, line: number, subject: LineSubject): ObjectSymptom => ({
  symptom: symptomWith(id),
  logSources: new Set(),
  line,
  last: line,
  subject,
})

/** The same for the object that the line is about. */
export const problemAt = (id: string, line: number, context: DiagnosisContext): ObjectSymptom =>
  problemOf(id, line, subjectOf(line, context.evidence, context.clusters))

const apiCall =
  /Get "https:\/\/(\d+\.\d+\.\d+\.\d+):443\/api\/v1\/.*(?:no route to host|i\/o timeout|refused)/

/** Pods that call an address that their Service no longer has. */
function findOldAddress(context: DiagnosisContext): ObjectSymptom | null {
  const { evidence } = context
  const services = evidence.objects.filter(
    ({ kind, name, row }) =>
      kind === 'service' && /^\d+\./.test(row['CLUSTER-IP'] ?? '') && !/-(?:headless|lb|etcd)$/.test(name),
  )
  if (services.length === 0) return null
  const calls = evidence.lines.flatMap((text, line) => {
    const address = /"component"|^\S* ?\S* (?:fatal|debug)/.test(text) ? undefined : apiCall.exec(text)?.[1]
    return address === undefined ? [] : [{ line, text }]
  })
  for (const { name, row } of services) {
    const address = row['CLUSTER-IP'] ?? ''
    const call = calls.find(({ text }) => !text.includes(address))
    if (call)
      return {
        ...problemAt('old-service-address', call.line, context),
        because: t`The Service ${name} has the address ${address}.`,
      }
  }
  return null
}
