import type { DeploymentMode } from '../core/cluster/topology/without-host.ts'
import type { Cause, RepairStep, SettingCondition } from './symptoms/symptom.ts'
import { type LikelyCause, createFallbackCause } from './causes/likely-causes.ts'
import type { ObservedProblem } from './causes/problems.ts'
import type { SubjectOfLine } from './evidence/subject.ts'
import { combineAlternatives } from './regexp-parts.ts'
import { releaseNamePlaceholderPattern, showLogPseudoCommand } from './commands/template-words.ts'

// The symptom tables, which list the causes of known errors, assume a host cluster. This file adapts the
// causes and their command templates to the deployment modes that have none: Standalone and the Docker
// driver. In a template, `$VC` is the release name and `$NS` its namespace.
// The template `showLogPseudoCommand` is later replaced by the command that shows the log of the control
// plane in the given mode.

/** The circumstances of an error in a virtual cluster without a host cluster. */
interface ErrorSituation {
  readonly deploymentMode: DeploymentMode
  /**
   * The error is about a pod. That must be a workload, because the control plane has no pod in these modes.
   */
  readonly isAboutWorkloadPod: boolean
}

/**
 * Lists the causes that are possible in a deployment mode, which is null on a host cluster. A cause may be
 * restricted to certain modes. The causes that are restricted to this mode come first. The unrestricted
 * causes follow, without the parts that need a host cluster.
 */
export function selectCausesForMode(
  deploymentMode: DeploymentMode | null,
  likelyCauses: readonly LikelyCause[],
  { symptom, subject }: ObservedProblem,
): readonly LikelyCause[] {
  const unrestrictedCauses = likelyCauses.filter(({ cause }) => !cause.onlyInDeploymentModes)
  const hasHostCluster = deploymentMode === null
  if (hasHostCluster) return unrestrictedCauses
  // A whole symptom can be restricted to one mode. Its causes then do not repeat that restriction, and they
  // need no adapting, because none of them assumes a host cluster.
  const isWholeSymptomRestricted = Boolean(symptom.onlyInDeploymentMode)
  if (isWholeSymptomRestricted) return unrestrictedCauses

  // The subject is the Kubernetes object that the error message is about.
  const situation = { deploymentMode, isAboutWorkloadPod: isNamedPod(subject) }
  const restrictedCauses = likelyCauses.filter((likelyCause) =>
    isLikelyCauseOfMode(likelyCause, deploymentMode),
  )
  const adaptedCauses = unrestrictedCauses
    .filter(({ cause }) => isPossibleWithoutHostCluster(cause, situation))
    .map((likelyCause) => ({ ...likelyCause, cause: adaptCause(likelyCause.cause, situation) }))
  const causes = [...restrictedCauses, ...adaptedCauses]
  const shouldAskForLog = causes.length === 0 && !situation.isAboutWorkloadPod
  return shouldAskForLog ? [createFallbackCause(symptom, showLogPseudoCommand)] : causes
}

export function isNamedPod({ name, kind }: SubjectOfLine): boolean {
  return name !== undefined && kind === 'pod'
}

/** Checks whether a cause was written for this mode, and has the evidence that it needs. */
function isLikelyCauseOfMode(likelyCause: LikelyCause, deploymentMode: DeploymentMode): boolean {
  const { onlyInDeploymentModes, supportingPatterns } = likelyCause.cause
  if (!onlyInDeploymentModes?.includes(deploymentMode)) return false
  // `supportingPatterns` describe output that is typical of the cause. Such a cause is not listed on the
  // strength of the error message alone.
  const needsEvidence = supportingPatterns !== undefined
  return !needsEvidence || likelyCause.hasSupportingEvidence
}

function isPossibleWithoutHostCluster(
  { title, appliesToComponents }: Cause,
  situation: ErrorSituation,
): boolean {
  if (hasHostClusterTerms(title, situation)) return false
  if (!situation.isAboutWorkloadPod || !appliesToComponents) return true
  const isOnlyForControlPlaneOrEtcd = appliesToComponents.every(
    (role) => role === 'control-plane' || role === 'etcd',
  )
  return !isOnlyForControlPlaneOrEtcd
}

/** Matches what exists only with a host cluster. */
const hostClusterTermPattern = combineAlternatives([
  /[Hh]ost(?:'s| cluster| namespace)|\bsync(?:ed|er)?\b/,
  /\b[Hh]elm\b|\bchart\b|\brelease\b|Argo CD|Flux/,
  // These are the placeholders for the pods, StatefulSets and volume claims of the control plane and of etcd.
  /\$(?:ETCD|MEMBER|STS|PVC|VC-)/,
  // `highAvailability` is left out, because the control plane checks its replica count in every mode.
  /controlPlane\.statefulSet(?!\.highAvailability)/,
  /controlPlane\.(?:service|ingress)|etcd\.deploy|exportKubeConfig|policies\.|rbac\./,
])

/**
 * Matches the words for Kubernetes objects, such as "pod". Without a host cluster, the control plane has no
 * such objects, so a text with these words can only apply to the user's workloads.
 */
const kubernetesObjectPattern =
  /\b(?:[Pp]ods?|namespaces?|StatefulSet|claims?|storage class|Ingress|NodePort|Secret)\b|\$(?:POD|NS)\b/

/**
 * Checks whether a text of the symptom tables speaks of something that needs a host cluster. Pods and similar
 * objects count too, unless `situation` says that the error is about a workload.
 */
export function hasHostClusterTerms(text: string, situation?: ErrorSituation): boolean {
  if (hostClusterTermPattern.test(text)) return true
  const isAboutWorkloadPod = situation?.isAboutWorkloadPod ?? false
  if (isAboutWorkloadPod) return false
  return kubernetesObjectPattern.test(text)
}

/**
 * Returns a cause without the parts that need a host cluster. If its check command needs one, the log is read
 * instead.
 */
function adaptCause(cause: Cause, situation: ErrorSituation): Cause {
  const { outputIfConfirmed, warningText, requiredConditions, supportingConditions, ...otherFields } = cause
  const isApplicable = (text: string): boolean => !hasHostClusterTerms(text, situation)
  // All conditions in a list must hold together, so the whole list is dropped if one of them needs a host
  // cluster.
  const areAllApplicable = (conditions: readonly SettingCondition[]): boolean =>
    conditions.every(({ path }) => isApplicable(path))
  const checkCommand = adaptTemplateToDeploymentMode(cause.checkCommand, situation)
  // `outputIfConfirmed` describes what the check command prints, so it is dropped together with that command.
  const keepsOutput =
    checkCommand !== null && outputIfConfirmed !== undefined && isApplicable(outputIfConfirmed)
  return {
    ...otherFields,
    checkCommand: checkCommand ?? showLogPseudoCommand,
    suspectSettingPaths: (cause.suspectSettingPaths ?? []).filter(isApplicable),
    steps: adaptSteps(cause, situation),
    ...(keepsOutput && { outputIfConfirmed }),
    ...(warningText !== undefined && isApplicable(warningText) && { warningText }),
    ...(requiredConditions && areAllApplicable(requiredConditions) && { requiredConditions }),
    ...(supportingConditions && areAllApplicable(supportingConditions) && { supportingConditions }),
  }
}

/**
 * Returns the steps before the first one that needs a host cluster, because later steps build on that one.
 */
function adaptSteps({ steps = [], warningText }: Cause, situation: ErrorSituation): readonly RepairStep[] {
  // No step is safe without the warning that belongs to it.
  const isWarningDropped = warningText !== undefined && hasHostClusterTerms(warningText, situation)
  if (isWarningDropped) return []
  const adaptedSteps: RepairStep[] = []
  for (const step of steps) {
    const adaptedStep = adaptStep(step, situation)
    if (adaptedStep === null) break
    adaptedSteps.push(adaptedStep)
  }
  return adaptedSteps
}

/** Returns null if the step needs a host cluster, as all procedures for etcd members do. */
function adaptStep(step: RepairStep, situation: ErrorSituation): RepairStep | null {
  if (step.etcdMemberProcedure !== undefined || hasHostClusterTerms(step.text, situation)) return null
  const commands = (step.commands ?? []).map((template) => adaptTemplateToDeploymentMode(template, situation))
  return commands.every((command) => command !== null) ? { ...step, commands } : null
}

/** Matches the templates that also work for the Docker driver, if `--driver` is changed. */
const helmDriverCommandPattern =
  /^vcluster (?<verb>connect|resume) \$VC --driver=helm --namespace=\$NS(?: --)?$/
/** Matches what comes before `kubectl` in `vcluster connect $VC -- kubectl get pods`. */
const connectPrefixPattern = /^vcluster connect .*? -- /
/** Matches the commands that manage a release on a host cluster, or its etcd. */
const releaseManagementPattern = /^(?:vcluster (?:connect|resume|platform add)|etcdctl|flux|argocd) /

/** Adapts a command template, or returns null if it needs a host cluster. */
export function adaptTemplateToDeploymentMode(template: string, situation: ErrorSituation): string | null {
  const { verb } = helmDriverCommandPattern.exec(template)?.groups ?? {}
  if (verb !== undefined && situation.deploymentMode === 'docker')
    return `vcluster ${verb} $VC --driver=docker`
  // In these modes, kubectl reaches the cluster directly, without `vcluster connect`.
  const directTemplate = template.replace(connectPrefixPattern, '')
  const needsHelmRelease =
    releaseManagementPattern.test(directTemplate) || releaseNamePlaceholderPattern.test(directTemplate)
  return needsHelmRelease || hasHostClusterTerms(directTemplate, situation) ? null : directTemplate
}
