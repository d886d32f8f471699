import type { DeploymentMode } from '../core/cluster/topology/without-host.ts'
import type { Cause, RepairStep } from './symptoms/symptom.ts'
import { type LikelyCause, createFallbackCause } from './causes/likely-causes.ts'
import type { ObservedProblem } from './causes/problems.ts'
import type { ObjectOfLine } from './evidence/subject.ts'

// The symptom tables assume a host cluster. This file adapts their causes and commands to the deployment
// modes that have none: Standalone and the Docker driver. In commands, `$VC` and `$NS` are the release and
// its namespace, and the pseudo-command `log` reads the log of the control plane.

/**
 * Checks whether an error is about a pod. Without a host cluster, that must be a workload, because the
 * control plane has no pod.
 */
export const isHostlessWorkload = ({ name, kind }: Partial<ObjectOfLine>): boolean =>
  name !== undefined && kind === 'pod'

/**
 * Terms and settings that only apply with a host cluster. The replica count is excluded: it is checked at
 * startup in every mode.
 */
const hostWords =
  /[Hh]ost(?:'s| cluster| namespace)|\b[Hh]elm\b|\bchart\b|\brelease\b|\bsync(?:ed|er)?\b|Argo CD|Flux|\$(?:ETCD|MEMBER|STS|PVC|VC-)|controlPlane\.(?:statefulSet(?!\.highAvailability)|service|ingress)|etcd\.deploy|exportKubeConfig|policies\.|rbac\./

/** Terms that only apply to workloads if there is no host cluster. */
const podWords =
  /\b(?:[Pp]ods?|namespaces?|StatefulSet|claims?|storage class|Ingress|NodePort|Secret)\b|\$(?:POD|NS)\b/

/**
 * Checks whether a text of the symptom tables assumes a host cluster. `hasPod` says that the error is about a
 * workload's pod.
 */
export const assumesHostCluster = (text: string, hasPod = false): boolean =>
  hostWords.test(text) || (!hasPod && podWords.test(text))

/**
 * Adapts a command template, or returns null if it needs a host cluster. kubectl reaches the cluster
 * directly, without `vcluster connect`.
 */
export function adaptCommandToHostless(
  text: string,
  deploymentMode: DeploymentMode,
  hasPod = false,
): string | null {
  const [, verb] = /^vcluster (connect|resume) \$VC --driver=helm --namespace=\$NS$/.exec(text) ?? []
  if (verb !== undefined && deploymentMode === 'docker') return `vcluster ${verb} $VC --driver=docker`
  const directCommand = text.replace(/^vcluster connect .*? -- /, '')
  const isOfRelease = /^(?:vcluster (?:connect|resume|platform add)|etcdctl|flux|argocd) |\$VC\b/.test(
    directCommand,
  )
  return isOfRelease || assumesHostCluster(directCommand, hasPod) ? null : directCommand
}

/**
 * Lists the causes that are possible in a deployment mode: those written for it, then the others as far as
 * they need no host cluster. Without any, the log is the next thing to read.
 */
export function selectCausesForMode(
  deploymentMode: DeploymentMode | null,
  likelyCauses: readonly LikelyCause[],
  problem: ObservedProblem,
): readonly LikelyCause[] {
  const generalCauses = likelyCauses.filter(({ cause }) => !cause.onlyInDeploymentModes)
  const { symptom, subject } = problem
  if (deploymentMode === null || symptom.onlyInDeploymentMode) return generalCauses
  const hasPod = isHostlessWorkload(subject)
  // `also` has patterns that confirm a cause, which then must be shown. `of` lists the roles of the objects
  // to which it applies.
  const causes = [
    ...likelyCauses.filter(
      ({ cause, isShown }) =>
        cause.onlyInDeploymentModes?.includes(deploymentMode) && (isShown || !cause.supportingPatterns),
    ),
    ...generalCauses
      .filter(({ cause }) => !assumesHostCluster(cause.title, hasPod))
      .filter(
        ({ cause: { appliesToRoles } }) =>
          !hasPod ||
          !appliesToRoles ||
          appliesToRoles.some((role) => role !== 'control-plane' && role !== 'etcd'),
      )
      .map((likelyCause) => ({
        ...likelyCause,
        cause: adaptCause(likelyCause.cause, deploymentMode, hasPod),
      })),
  ]
  return causes.length > 0 || hasPod ? causes : [createFallbackCause(symptom, 'log')]
}

/**
 * Returns a cause without the check, texts, conditions (`when`, `supportingValues`) and steps that need a
 * host cluster.
 */
function adaptCause(cause: Cause, deploymentMode: DeploymentMode, hasPod: boolean): Cause {
  const {
    checkCommand,
    outputIfConfirmed,
    warningText,
    relatedSettings = [],
    requiredValues,
    supportingValues,
    steps = [],
    ...rest
  } = cause
  const appliesWithoutHost = (text: string | undefined): text is string =>
    text !== undefined && !assumesHostCluster(text, hasPod)
  const adaptedCheck = adaptCommandToHostless(checkCommand, deploymentMode, hasPod)
  const adaptedSteps = steps.map((step): RepairStep | null => {
    const commands = (step.commands ?? []).map((template) =>
      adaptCommandToHostless(template, deploymentMode, hasPod),
    )
    return appliesWithoutHost(step.text) &&
      step.etcdMemberProcedure === undefined &&
      commands.every((command) => command !== null)
      ? { ...step, commands }
      : null
  })
  // Later steps need the earlier ones, so the steps end before the first one that needs a host cluster. If
  // the warning `never` does not apply, all steps go, because none is safe without it.
  const firstUnfitIndex = adaptedSteps.includes(null) ? adaptedSteps.indexOf(null) : adaptedSteps.length
  const end = warningText === undefined || appliesWithoutHost(warningText) ? firstUnfitIndex : 0
  return {
    ...rest,
    checkCommand: adaptedCheck ?? 'log',
    ...(adaptedCheck !== null && appliesWithoutHost(outputIfConfirmed) && { outputIfConfirmed }),
    ...(appliesWithoutHost(warningText) && { warningText }),
    ...(requiredValues?.every(([path]) => appliesWithoutHost(path)) && { requiredValues }),
    ...(supportingValues?.every(([path]) => appliesWithoutHost(path)) && { supportingValues }),
    relatedSettings: relatedSettings.filter(appliesWithoutHost),
    steps: adaptedSteps.slice(0, end).filter((step) => step !== null),
  }
}
