import { t } from '../i18n/index.ts'
import type { OutputWithClusters } from './causes/problems.ts'
import type { ParsedOutput } from './evidence/evidence.ts'
import type { DiagnosisInput } from './question.ts'
import type { LogSource } from './symptoms/symptom.ts'
import type { ParsedDiagnosisInput } from './case.ts'
import { findDescribedSymptoms } from './choices.ts'
import { summariseClusterState } from './cluster-state.ts'
import type { SeenSymptom, InconclusiveDiagnosis } from './diagnosis.ts'
import { maskSecrets, maskEscapedYaml } from './excerpt.ts'
import { extractInnermostMessage } from './causes/failures.ts'
import { describeOrigin, findVclusterMessage, type KnownMessage } from './causes/known-messages.ts'
import { suggestNextCommand } from './next-output.ts'
import { describeConflict } from './notes.ts'
import { findMentionedSetting } from './mentioned-setting.ts'
import { buildSettingAtFault, type SettingAtFault, findSettingInMessage } from './setting.ts'
import { identifyLogSource } from './evidence/log-sources.ts'
import { findObjectOfLine } from './evidence/subject.ts'

// The diagnosis for pasted text in which no known symptom explains the failure, or which shows no failure at
// all.

/** A failure that no symptom explains. */
export interface UnknownFailure {
  readonly line: number
  readonly message: string
  /** The matching message in vCluster's source code; null if another program wrote it. */
  readonly known: KnownMessage | null
}

/** Returns the failure in a line, or else the first object that is not ready; null if there is none. */
export function readFailure(
  line: number | null,
  { parsedOutput, referenceData }: ParsedDiagnosisInput,
): UnknownFailure | null {
  const { faultCandidateLines, objects } = parsedOutput.evidence
  if (line !== null) {
    const message = extractInnermostMessage(maskEscapedYaml(faultCandidateLines[line] ?? ''))
    // Velero's S3 plugin has the same messages as vCluster, but sends them through gRPC.
    const isOfVelero = /desc = error (?:get|put)ting object /.test(message)
    return {
      line,
      message,
      known: isOfVelero ? null : findVclusterMessage(message, referenceData.knownMessages),
    }
  }
  const object = objects.find((candidate) => candidate.isReady === false)
  return object
    ? { line: object.lineIndex, message: (faultCandidateLines[object.lineIndex] ?? '').trim(), known: null }
    : null
}

const logSourceNames: Readonly<Partial<Record<LogSource, string>>> = {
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

/**
 * Describes a failure without a known cause: its message, who wrote it, the setting that it names, and the
 * command to run next.
 */
export function describeUnknownFailure(
  { line, message, known: knownMessage }: UnknownFailure,
  otherSymptoms: readonly SeenSymptom[],
  { input, parsedOutput, referenceData }: ParsedDiagnosisInput,
): InconclusiveDiagnosis {
  const { evidence } = parsedOutput
  if (!knownMessage && isProse(evidence))
    return buildInconclusiveDiagnosis({ input, parsedOutput, referenceData })
  const subject = findObjectOfLine(line, evidence, parsedOutput.knownClusters)
  const { name } = subject.cluster ?? {}
  const requestedName = input.release?.name
  const isOther = name !== undefined && requestedName !== undefined && requestedName !== name
  const logSource = identifyLogSource(evidence.faultCandidateLines[line] ?? '', evidence.findSection(line))
  return {
    kind: 'unknown',
    recognizedMessage: null,
    message: {
      text: maskSecrets(message),
      line: (evidence.originalLineIndexes[line] ?? 0) + 1,
      from: knownMessage ? describeOrigin(knownMessage) : (logSourceNames[logSource] ?? null),
    },
    setting: findRelatedSetting(message, knownMessage, isOther, { input, parsedOutput, referenceData }),
    reason: null,
    next: suggestNextCommand(parsedOutput, subject, line),
    choices: suggestChoices(input, parsedOutput),
    state: summariseClusterState(parsedOutput),
    also: otherSymptoms,
    otherClusterNote: isOther ? describeConflict(name, input) : null,
  }
}

/**
 * Returns the setting that a message names, else the one whose value has an address or name from it, else
 * that of the part of vCluster that wrote it.
 */
function findRelatedSetting(
  message: string,
  knownMessage: KnownMessage | null,
  isOtherCluster: boolean,
  { input: { values, release }, referenceData }: ParsedDiagnosisInput,
): SettingAtFault | null {
  const namedPath = findSettingInMessage(message, referenceData.findSettingVersions)
  const mentionedSetting =
    values && !isOtherCluster && !(namedPath && referenceData.findSettingVersions(namedPath))
      ? findMentionedSetting(message, values, [release?.name, release?.namespace])
      : null
  const path = namedPath ?? knownMessage?.setting?.split('.')
  return (
    mentionedSetting ?? (path ? buildSettingAtFault(path, values, referenceData.findSettingVersions) : null)
  )
}

/** Returns the answer to a text that proves nothing. */
export function buildInconclusiveDiagnosis({
  input,
  parsedOutput,
}: ParsedDiagnosisInput): InconclusiveDiagnosis {
  return {
    kind: 'unknown',
    recognizedMessage: null,
    message: null,
    setting: null,
    reason: isProse(parsedOutput.evidence)
      ? t`This text describes or asks. It contains no output that could prove a cause.`
      : t`This text shows neither a failure nor a healthy state.`,
    next: suggestNextCommand(parsedOutput),
    choices: suggestChoices(input, parsedOutput),
    state: [],
    also: [],
    otherClusterNote: null,
  }
}

const suggestChoices = ({ release }: DiagnosisInput, { evidence, deploymentMode }: OutputWithClusters) =>
  isPlainText(evidence)
    ? findDescribedSymptoms(evidence.faultCandidateLines.join(' '), release, deploymentMode)
    : []

/** Matches a line that starts with a letter, and has no characters of code, tables or JSON. */
const sentencePattern = /^["'(]?\p{L}[^=|{}<>\t"]*$/u
/** Matches a chain of errors (`a: b: c`), a path, or a Go file. */
const outputPattern = /: .*: |\S\/\S+\/|\.go\b/

/** Checks whether the text has only words, and nothing that is typical of a program's output. */
const isPlainText = ({ faultCandidateLines, rowObjectsByLine, objects }: ParsedOutput): boolean =>
  rowObjectsByLine.size === 0 &&
  objects.length === 0 &&
  faultCandidateLines.every(
    (line) => line.trim() === '' || (sentencePattern.test(line) && !outputPattern.test(line)),
  )

/** Checks whether somebody describes a problem or asks a question, in English or German. */
const isProse = (evidence: ParsedOutput): boolean =>
  isPlainText(evidence) &&
  evidence.faultCandidateLines.some((line) =>
    /\?\s*$|(?<![\w-])(?:I|my|we|our|how|why|what|ich|meine?r?|wir|unsere?|wie|warum|woran)(?![\w-])/i.test(
      line,
    ),
  )
