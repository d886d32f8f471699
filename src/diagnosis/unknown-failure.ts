import { t } from '../i18n/index.ts'
import type { ParsedOutput } from './evidence/evidence.ts'
import type { LogSource } from './symptoms/symptom.ts'
import type { ParsedDiagnosisInput } from './case.ts'
import { findChoicesMatchingDescription, type SymptomChoice } from './choices.ts'
import { summariseClusterState } from './cluster-state.ts'
import type { SeenSymptom, InconclusiveDiagnosis, UnknownMessage } from './diagnosis.ts'
import { maskSecrets, maskEscapedYaml } from './mask-secrets.ts'
import { extractInnermostMessage } from './causes/failures.ts'
import { describeOrigin, findVclusterMessage, type KnownMessage } from './causes/known-messages.ts'
import { suggestNextCommand } from './commands/next-output.ts'
import { formatOtherClusterWarning } from './notes.ts'
import { findSettingSharingName } from './mentioned-setting.ts'
import { buildSettingAtFault, type SettingAtFault, findSettingInMessage } from './setting.ts'
import { identifyLogSource } from './evidence/log-sources.ts'
import { findObjectOfLine } from './evidence/subject.ts'
import { isFreeOfProgramOutput, isPersonalQuestionOrDescription } from './prose.ts'

// Builds the diagnosis for pasted text in which no known symptom explains the failure, or which shows no
// failure at all. The diagnosis still tells the user which program wrote the error, which setting may be
// involved, and which command to run next.
//
// A `ParsedDiagnosisInput` has three parts:
// - `input` is what the user gave us. This file needs the values and the release from it.
// - `outputWithClusters` has the `evidence`: the pasted text, parsed into lines and Kubernetes objects.
// - `referenceData` is what we know about vCluster, such as its messages and settings.
//
// `evidence.messageLines` has an entry for every line of the pasted text. The entry is empty if the line
// cannot report a fault, such as a line of configuration.

/** A line that reports a fault, but matches no known symptom. */
export interface UnknownFailure {
  /** An index into `evidence.messageLines`. */
  readonly lineIndex: number
  readonly message: string
  /** The matching message in vCluster's source code; null if another program wrote the line. */
  readonly vclusterMessage: KnownMessage | null
}

/**
 * The backup tool Velero has the same messages about S3 as vCluster. Only Velero puts `desc = ` before them,
 * because it sends them through gRPC.
 */
const veleroErrorPattern = /desc = error (?:get|put)ting object /

/**
 * Finds the failure to report: the message in the most relevant error line or, if the text has no such line,
 * the first object that is not ready. Returns null if the text has neither.
 * @param errorLineIndex the index of the most relevant error line; null if there is none
 */
export function readUnknownFailure(
  errorLineIndex: number | null,
  { outputWithClusters: { evidence }, referenceData }: ParsedDiagnosisInput,
): UnknownFailure | null {
  if (errorLineIndex === null) return readFirstUnreadyObject(evidence)
  const errorLine = evidence.messageLines[errorLineIndex] ?? ''
  const message = extractInnermostMessage(maskEscapedYaml(errorLine))
  const isFromVelero = veleroErrorPattern.test(message)
  const vclusterMessage = isFromVelero ? null : findVclusterMessage(message, referenceData.knownMessages)
  return { lineIndex: errorLineIndex, message, vclusterMessage }
}

function readFirstUnreadyObject({ objects, messageLines }: ParsedOutput): UnknownFailure | null {
  const unreadyObject = objects.find(({ isReady }) => isReady === false)
  if (!unreadyObject) return null
  const { lineIndex } = unreadyObject
  return { lineIndex, message: (messageLines[lineIndex] ?? '').trim(), vclusterMessage: null }
}

/** Builds the diagnosis for a text that has no failure to report, such as a question. */
export function describeTextWithoutFailure(parsedInput: ParsedDiagnosisInput): InconclusiveDiagnosis {
  const { outputWithClusters } = parsedInput
  // The field names are short because they are published in the JSON output.
  return {
    kind: 'unknown',
    // The message of a known symptom.
    recognizedMessage: null,
    // An error message that matches no symptom.
    message: null,
    setting: null,
    // Why the text proves nothing.
    reason: isPersonalQuestionOrDescription(outputWithClusters.evidence)
      ? t`This text describes or asks. It contains no output that could prove a cause.`
      : t`This text shows neither a failure nor a healthy state.`,
    next: suggestNextCommand(outputWithClusters),
    choices: suggestSymptomChoices(parsedInput),
    // A summary of the cluster's state, such as "1 of 3 ready".
    state: [],
    // Other symptoms in the text.
    also: [],
    // A warning that the text is about another virtual cluster than the user's values.
    conflict: null,
  }
}

/**
 * Returns the known symptoms that fit a description in words, such as "The pods stay pending". The list is
 * empty if the text has tables, log lines or other typical output of a program.
 */
function suggestSymptomChoices({
  input,
  outputWithClusters,
}: ParsedDiagnosisInput): readonly SymptomChoice[] {
  const { evidence, deploymentMode } = outputWithClusters
  if (!isFreeOfProgramOutput(evidence)) return []
  return findChoicesMatchingDescription(
    evidence.messageLines.join(' '),
    input.release,
    deploymentMode,
    input.values,
  )
}

/**
 * Builds the diagnosis for a failure that matches no known symptom. `otherSymptoms` are known symptoms in the
 * same text that do not explain the failure.
 */
export function describeUnknownFailure(
  failure: UnknownFailure,
  otherSymptoms: readonly SeenSymptom[],
  parsedInput: ParsedDiagnosisInput,
): InconclusiveDiagnosis {
  const { input, outputWithClusters } = parsedInput
  const { evidence, knownClusters } = outputWithClusters
  // A sentence such as "Why does my upgrade fail?" only looks like an error line.
  const isUsersOwnDescription = !failure.vclusterMessage && isPersonalQuestionOrDescription(evidence)
  if (isUsersOwnDescription) return describeTextWithoutFailure(parsedInput)

  const faultyObject = findObjectOfLine(failure.lineIndex, evidence, knownClusters)
  const faultyClusterName = faultyObject.cluster?.name
  const requestedClusterName = input.release?.name
  const isOtherCluster =
    faultyClusterName !== undefined &&
    requestedClusterName !== undefined &&
    requestedClusterName !== faultyClusterName
  return {
    kind: 'unknown',
    recognizedMessage: null,
    message: quoteFailure(failure, evidence),
    setting: findRelatedSetting(failure, parsedInput, { isOtherCluster }),
    reason: null,
    next: suggestNextCommand(outputWithClusters, faultyObject, failure.lineIndex),
    choices: suggestSymptomChoices(parsedInput),
    state: summariseClusterState(outputWithClusters),
    also: otherSymptoms,
    conflict: isOtherCluster ? formatOtherClusterWarning(faultyClusterName, input) : null,
  }
}

function quoteFailure(failure: UnknownFailure, evidence: ParsedOutput): UnknownMessage {
  // Parsing reformats the text, so a line may have had another position in what the user pasted.
  const pastedLineIndex = evidence.originalLineIndexes[failure.lineIndex] ?? 0
  return {
    text: maskSecrets(failure.message),
    line: pastedLineIndex + 1,
    from: findProgramName(failure, evidence),
  }
}

const programNamesByLogSource: Readonly<Partial<Record<LogSource, string>>> = {
  'argo-cd': 'Argo CD',
  cli: 'vCluster CLI',
  coredns: 'CoreDNS',
  etcd: 'etcd',
  flux: 'Flux',
  helm: 'Helm',
  kubeadm: 'kubeadm',
  kubectl: 'kubectl',
  kubelet: 'kubelet',
  platform: 'vCluster Platform',
}

/** Names the part of vCluster or the other program that wrote the failure; null if that is unknown. */
function findProgramName(failure: UnknownFailure, evidence: ParsedOutput): string | null {
  if (failure.vclusterMessage) return describeOrigin(failure.vclusterMessage)
  const line = evidence.messageLines[failure.lineIndex] ?? ''
  const logSource = identifyLogSource(line, evidence.findSection(failure.lineIndex))
  return programNamesByLogSource[logSource] ?? null
}

/**
 * Returns the setting that is most likely involved in a failure. The candidates are tried from the most to
 * the least certain.
 */
function findRelatedSetting(
  failure: UnknownFailure,
  { input: { values, release }, referenceData: { findSettingVersions } }: ParsedDiagnosisInput,
  { isOtherCluster }: { readonly isOtherCluster: boolean },
): SettingAtFault | null {
  // 1. The message has the path of a setting that exists in some chart version.
  const pathInMessage = findSettingInMessage(failure.message, findSettingVersions)
  const isPathInAnyChart = pathInMessage !== null && findSettingVersions(pathInMessage) !== null
  if (isPathInAnyChart) return buildSettingAtFault(pathInMessage, values, findSettingVersions)

  // 2. The message has a name, such as a host name, that is also in the value of a setting.
  if (values && !isOtherCluster) {
    const ignoredNames = [release?.name, release?.namespace]
    const setting = findSettingSharingName(failure.message, values, ignoredNames)
    if (setting) return setting
  }

  // 3. The message has a path that no chart version knows.
  if (pathInMessage) return buildSettingAtFault(pathInMessage, values, findSettingVersions)

  // 4. The message comes from a part of vCluster that has a setting.
  const pathOfPart = failure.vclusterMessage?.settingPath?.split('.')
  return pathOfPart ? buildSettingAtFault(pathOfPart, values, findSettingVersions) : null
}
