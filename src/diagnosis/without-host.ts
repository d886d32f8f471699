import type { DeploymentMode } from '../core/cluster/topology/without-host.ts'
import type { Cause, RepairStep, SettingCondition } from './symptoms/symptom.ts'
import { type LikelyCause, createFallbackCause } from './causes/likely-causes.ts'
import type { ObservedProblem } from './causes/problems.ts'
import type { ObjectOfLine } from './evidence/subject.ts'
import { combineAlternatives } from './regexp-parts.ts'
import { releaseNamePlaceholderPattern, showLogPseudoCommand } from './template-words.ts'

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

type EditableCause = { -readonly [Key in keyof Cause]: Cause[Key] }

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

/** Matches the templates that also work for the Docker driver, if `--driver` is changed. */
const helmDriverCommandPattern = /^vcluster (?<verb>connect|resume) \$VC --driver=helm --namespace=\$NS$/
/** Matches what comes before `kubectl` in `vcluster connect $VC -- kubectl get pods`. */
const connectPrefixPattern = /^vcluster connect .*? -- /
/** Matches the commands that manage a release on a host cluster, or its etcd. */
const releaseManagementPattern = /^(?:vcluster (?:connect|resume|platform add)|etcdctl|flux|argocd) /

/**
 * Lists the causes that are possible in a deployment mode, which is null on a host cluster. A cause is
 * "mode-specific" if it names the modes to which it applies, and otherwise "general". Mode-specific causes
 * come first. General causes follow, without the parts that need a host cluster.
 */
export function selectCausesForMode(
  deploymentMode: DeploymentMode | null,
  likelyCauses: readonly LikelyCause[],
  { symptom, subject }: ObservedProblem,
): readonly LikelyCause[] {
  const generalCauses = likelyCauses.filter(({ cause }) => !cause.onlyInDeploymentModes)
  if (deploymentMode === null) return generalCauses
  // Some symptoms occur in only one mode. All of their causes were written for that mode, and need no
  // adapting.
  if (symptom.onlyInDeploymentMode) return generalCauses

  // The subject is the Kubernetes object that the error message is about.
  const situation = { deploymentMode, isAboutWorkloadPod: isNamedPod(subject) }
  const modeSpecificCauses = likelyCauses.filter((likelyCause) =>
    isLikelyCauseOfMode(likelyCause, deploymentMode),
  )
  const adaptedGeneralCauses = generalCauses
    .filter(({ cause }) => isPossibleWithoutHostCluster(cause, situation))
    .map((likelyCause) => ({ ...likelyCause, cause: adaptCause(likelyCause.cause, situation) }))
  const causes = [...modeSpecificCauses, ...adaptedGeneralCauses]
  const shouldAskForLog = causes.length === 0 && !situation.isAboutWorkloadPod
  return shouldAskForLog ? [createFallbackCause(symptom, showLogPseudoCommand)] : causes
}

export function isNamedPod({ name, kind }: ObjectOfLine): boolean {
  return name !== undefined && kind === 'pod'
}

/**
 * Checks whether a text of the symptom tables speaks of something that needs a host cluster. Pods and similar
 * objects count too, unless the error is about a workload.
 */
export function hasHostClusterTerms(text: string, situation?: ErrorSituation): boolean {
  if (hostClusterTermPattern.test(text)) return true
  return !situation?.isAboutWorkloadPod && kubernetesObjectPattern.test(text)
}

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

/**
 * Returns a cause without the parts that need a host cluster. If its check command needs one, the log is read
 * instead.
 */
function adaptCause(cause: Cause, situation: ErrorSituation): Cause {
  const { outputIfConfirmed, warningText, requiredConditions, supportingConditions, ...otherFields } = cause
  const isApplicable = (text: string): boolean => !hasHostClusterTerms(text, situation)
  const isConditionApplicable = ({ path }: SettingCondition): boolean => isApplicable(path)
  const checkCommand = adaptTemplateToDeploymentMode(cause.checkCommand, situation)
  const adaptedCause: EditableCause = {
    ...otherFields,
    checkCommand: checkCommand ?? showLogPseudoCommand,
    suspectSettingPaths: (cause.suspectSettingPaths ?? []).filter(isApplicable),
    steps: adaptSteps(cause, situation),
  }
  const isCheckKept = checkCommand !== null
  if (isCheckKept && outputIfConfirmed !== undefined && isApplicable(outputIfConfirmed)) {
    adaptedCause.outputIfConfirmed = outputIfConfirmed
  }
  if (warningText !== undefined && isApplicable(warningText)) adaptedCause.warningText = warningText
  // All conditions in a list must hold together, so the whole list is dropped if one of them needs a host
  // cluster.
  if (requiredConditions?.every(isConditionApplicable)) adaptedCause.requiredConditions = requiredConditions
  if (supportingConditions?.every(isConditionApplicable))
    adaptedCause.supportingConditions = supportingConditions
  return adaptedCause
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
