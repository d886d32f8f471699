import type { PlaceholderValues } from './command-placeholders.ts'
import type { ParsedOutput, PastedObject } from '../evidence/evidence.ts'
import type { SubjectOfLine } from '../evidence/subject.ts'
import { followUpTemplates } from './follow-up-commands.ts'
import { kubectlDescribeReleaseTemplate } from './selectors.ts'
import { hasKnownNamespace, hasKnownPodName, hasKnownReleaseName } from './template-words.ts'

// Chooses the commands that show more about the "subject", which is the object that an error is about. The
// `role` of the subject is the component to which it belongs, or `other` if it does not belong to vCluster.
//
// A command is given as a template with placeholders, such as `$POD`. `evidence` is the text that the user
// has pasted, after parsing.

/**
 * Chooses the templates that look at the subject as closely as the known names allow: one object, the whole
 * release, or all pods.
 */
export function listTemplatesForSubject(
  subject: SubjectOfLine,
  placeholderValues: PlaceholderValues,
  evidence: ParsedOutput,
): readonly string[] {
  const { kind, role } = subject
  if (kind === 'node') return [followUpTemplates.faultyNode]
  if (kind === 'release') return [followUpTemplates.helmHistory, kubectlDescribeReleaseTemplate]
  if (subject.isInsideVirtualCluster) return [followUpTemplates.events, followUpTemplates.controlPlaneLog]
  if (kind === 'service') return [followUpTemplates.services]

  const isReleaseKnown = hasKnownReleaseName(placeholderValues)
  // The description of the release includes the pods of the control plane and etcd, so only another pod is
  // described by itself.
  const isPartOfRelease = isReleaseKnown && (role === 'control-plane' || role === 'etcd')
  if (hasKnownPodName(placeholderValues) && !isPartOfRelease) {
    return [
      followUpTemplates.podDescription,
      ...listPodLogTemplates(placeholderValues, evidence),
      followUpTemplates.events,
    ]
  }
  // The description of the release includes only its own volume claims, and not those of workloads.
  if (kind === 'persistentvolumeclaim' && !isPartOfRelease) return [followUpTemplates.volumeClaims]
  const isOutsideVcluster = role === 'other'
  if (isOutsideVcluster) return [followUpTemplates.events]
  const canSelectRelease = isReleaseKnown || hasKnownNamespace(placeholderValues)
  if (canSelectRelease)
    return [kubectlDescribeReleaseTemplate, ...listPodLogTemplates(placeholderValues, evidence)]
  return [followUpTemplates.allPods]
}

/**
 * Matches the status of a pod without a log to read, such as `Pending`, `ContainerCreating` or
 * `ImagePullBackOff`.
 */
const statusWithoutLogPattern = /Pending|Creat|Image|Terminating|Unknown/

/**
 * Lists the templates that show the log of the faulty pod. The list is empty if the pasted text shows that
 * there is no log. If we do not know which pod is faulty, all pasted pods count.
 */
function listPodLogTemplates(
  placeholderValues: PlaceholderValues,
  { objects }: ParsedOutput,
): readonly string[] {
  const allPods = objects.filter(({ kind }) => kind === 'pod')
  const pods = hasKnownPodName(placeholderValues)
    ? allPods.filter(({ name }) => name === placeholderValues.POD)
    : allPods
  const areAllWithoutLog =
    pods.length > 0 && pods.every(({ status = '' }) => statusWithoutLogPattern.test(status))
  if (areAllWithoutLog) return []
  // The log of the previous container exists only after a restart.
  if (pods.some(hasRestarted)) return [followUpTemplates.previousPodLog, followUpTemplates.podLog]
  return [followUpTemplates.podLog]
}

/** Matches a status such as `CrashLoopBackOff` or `OOMKilled`. */
const crashedStatusPattern = /Crash|Error|OOM/
/** Matches a restart count above 0, such as `3 (2m ago)`. */
const positiveCountPattern = /^[1-9]/

function hasRestarted({ status = '', cellsByColumn }: PastedObject): boolean {
  const restartCount = cellsByColumn['RESTARTS']
  return restartCount === undefined
    ? crashedStatusPattern.test(status)
    : positiveCountPattern.test(restartCount)
}
