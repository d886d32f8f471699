import type { DeploymentMode } from '../core/cluster/topology/without-host.ts'
import type { Cause, RepairStep } from './symptoms/symptom.ts'
import { type LikelyCause, unknownCause } from './causes/likely-causes.ts'
import type { ObjectSymptom } from './causes/problems.ts'
import type { LineSubject } from './evidence/subject.ts'

/** Whether a text is about a pod, which can only be a workload: the control plane has none. */
export const isWorkload = ({ name, kind }: Partial<LineSubject>): boolean =>
  name !== undefined && kind === 'pod'

/** Terms and settings that only apply with a host cluster. The replica count is excluded: it is checked at startup in every mode. */
const hostWords =
  /[Hh]ost(?:'s| cluster| namespace)|\b[Hh]elm\b|\bchart\b|\brelease\b|\bsync(?:ed|er)?\b|Argo CD|Flux|\$(?:ETCD|MEMBER|STS|PVC|VC-)|controlPlane\.(?:statefulSet(?!\.highAvailability)|service|ingress)|etcd\.deploy|exportKubeConfig|policies\.|rbac\./

/** Terms that only apply to workloads if there is no host cluster. */
const podWords =
  /\b(?:[Pp]ods?|namespaces?|StatefulSet|claims?|storage class|Ingress|NodePort|Secret)\b|\$(?:POD|NS)\b/

/** Whether a text of the tables assumes a host cluster. */
export const isAboutHost = (text: string, hasPod = false): boolean =>
  hostWords.test(text) || (!hasPod && podWords.test(text))

/** A command of the tables without a host cluster; null if it needs one. kubectl reaches the cluster directly. */
export function hostlessCommand(text: string, deploymentMode: DeploymentMode, hasPod = false): string | null {
  const [, verb] = /^vcluster (connect|resume) \$VC --driver=helm --namespace=\$NS$/.exec(text) ?? []
  if (verb !== undefined && deploymentMode === 'docker') return `vcluster ${verb} $VC --driver=docker`
  const direct = text.replace(/^vcluster connect .*? -- /, '')
  const isOfRelease = /^(?:vcluster (?:connect|resume|platform add)|etcdctl|flux|argocd) |\$VC\b/.test(direct)
  return isOfRelease || isAboutHost(direct, hasPod) ? null : direct
}

/**
 * The causes that are possible in a deployment mode: those written for it, then the others as far as they need no host cluster. Without
 * any, the log is the next thing to read.
 */
export function causesFor(
  deploymentMode: DeploymentMode | null,
  all: readonly LikelyCause[],
  problem: ObjectSymptom,
): readonly LikelyCause[] {
  const general = all.filter(({ cause }) => !cause.deploymentModes)
  const { symptom, subject } = problem
  if (deploymentMode === null || symptom.deploymentMode) return general
  const hasPod = isWorkload(subject)
  const causes = [
    ...all.filter(
      ({ cause, isShown }) => cause.deploymentModes?.includes(deploymentMode) && (isShown || !cause.also),
    ),
    ...general
      .filter(({ cause }) => !isAboutHost(cause.title, hasPod))
      .filter(
        ({ cause: { of } }) =>
          !hasPod || !of || of.some((role) => role !== 'control-plane' && role !== 'etcd'),
      )
      .map((one) => ({ ...one, cause: adapted(one.cause, deploymentMode, hasPod) })),
  ]
  return causes.length > 0 || hasPod ? causes : [unknownCause(symptom, 'log')]
}

function adapted(cause: Cause, deploymentMode: DeploymentMode, hasPod: boolean): Cause {
  const { check, expected, never, settings = [], when, likelyIf, steps = [], ...rest } = cause
  const fits = (text: string | undefined): text is string => text !== undefined && !isAboutHost(text, hasPod)
  const own = hostlessCommand(check, deploymentMode, hasPod)
  const adaptedSteps = steps.map((step): RepairStep | null => {
    const commands = (step.commands ?? []).map((one) => hostlessCommand(one, deploymentMode, hasPod))
    return fits(step.text) && step.members === undefined && commands.every((one) => one !== null)
      ? { ...step, commands }
      : null
  })
  // Later steps need the earlier ones, and none is safe without its warning.
  const end = never === undefined || fits(never) ? [...adaptedSteps, null].indexOf(null) : 0
  return {
    ...rest,
    check: own ?? 'log',
    ...(own !== null && fits(expected) && { expected }),
    ...(fits(never) && { never }),
    ...(when?.every(([path]) => fits(path)) && { when }),
    ...(likelyIf?.every(([path]) => fits(path)) && { likelyIf }),
    settings: settings.filter(fits),
    steps: adaptedSteps.slice(0, end).filter((step) => step !== null),
  }
}
