import type {
  DiagnosedMessage,
  InconclusiveDiagnosis,
  KnownCauseDiagnosis,
  SeenSymptom,
} from '../diagnosis.ts'
import type { DiagnosisInput } from '../input.ts'
import type { DiagnosisReferenceData } from '../reference-data.ts'
import { type ShellOption, formatCommandText } from '../../core/text/shell/command.ts'
import type { TrialAnswer, TrialEntry } from './read-answer.ts'
import {
  describeTrialLimits,
  formatTrialName,
  trialLabelKey,
  trialResources,
} from '../../core/cluster/topology/trial/names.ts'
import { type AdmissionAdvice, type Rejection, adviseOnRejections } from '../admission/advice.ts'
import { findAdmissionCause } from '../admission/causes.ts'
import { findDeniedObject } from '../evidence/denials.ts'
import { identifyRejectedObjects } from './identify-objects.ts'
import { maskSecrets } from '../mask-secrets.ts'
import { getLanguageId, t } from '../../i18n/index.ts'

// Explains the host cluster's answer to `render --trial`.

const maxExcerptLength = 600

export function diagnoseTrial(
  answer: TrialAnswer,
  input: DiagnosisInput,
  { findSettingVersions }: DiagnosisReferenceData,
): KnownCauseDiagnosis | InconclusiveDiagnosis {
  const { release, total, listed } = answer
  const acceptedCount = listed.filter(({ outcome }) => outcome === 'accepted').length
  const wereObjectsCreated = listed.some(({ outcome }) => outcome === 'created')
  const statedName = input.release?.name ?? release
  const conflict =
    statedName === release ? null : t`This trial is for ${release}, but the values are for ${statedName}.`
  const knownInput = conflict === null ? input : { text: input.text, values: null }
  const namespace = findNamespace(answer, knownInput)
  const listCommand = `kubectl get ${trialResources} --selector=${trialLabelKey}=${release} --namespace=${namespace}`
  const createdNote = t`kubectl ran without --dry-run=server, and has created these objects. They start nothing, but count against quotas: delete all with the label ${trialLabelKey}.`
  const notes = [...(conflict === null ? [] : [conflict]), ...(wereObjectsCreated ? [createdNote] : [])]

  const rejections = identifyRejectedObjects(answer, knownInput)
  const [first, ...others] = rejections
  if (first) {
    const advice = adviseOnRejections(rejections, knownInput, { isTrial: true, findSettingVersions })
    const recognizedMessage = describeRejection(first, describeObjects(release, rejections), {
      release,
      namespace,
      notes,
      advice,
    })
    const also = others.map((other) =>
      quoteRejection(
        other,
        `${describeObjects(release, [other])} ${findAdmissionCause(other.text).title()}.`,
      ),
    )
    return { kind: 'cause', recognizedMessage, state: [], also, conflict }
  }

  const fields = {
    kind: 'unknown',
    recognizedMessage: null,
    message: null,
    setting: null,
    choices: [],
    state: [],
    also: [],
    conflict,
  } as const
  if (wereObjectsCreated) return { ...fields, reason: createdNote, next: listCommand }
  if (acceptedCount === total && conflict === null) {
    const reason = `${t`The host cluster accepts all ${total} objects of the trial for ${release}. Nothing was installed.`} ${describeTrialLimits()}`
    return { ...fields, isTrialPassed: true, reason, next: `kubectl get pods --namespace=${namespace}` }
  }
  const files = (input.valuesFileNames?.length ? input.valuesFileNames : ['vcluster.yaml']).map(
    (file): ShellOption => ['--file', file],
  )
  const renderCommand = formatCommandText(
    'vcluster-wizard render',
    ['--trial'],
    ...files,
    ['--name', statedName],
    ['--namespace', namespace],
  )
  return {
    ...fields,
    reason:
      conflict ??
      t`Only ${acceptedCount} of the trial’s ${total} objects are listed as created in a server dry run. kubectl prints rejections on standard error, which a pipe loses without 2>&1.`,
    next: `${renderCommand} | kubectl create --dry-run=server --filename=- 2>&1`,
  }
}

function findNamespace({ rejections }: TrialAnswer, { release }: DiagnosisInput): string {
  const namespace =
    /namespaces? "(?<name>[a-z\d-]{1,63})"/.exec(rejections[0]?.text ?? '')?.groups?.['name'] ??
    findDeniedObject(rejections[0]?.text ?? '').namespace ??
    release?.namespace ??
    ''
  return /^[a-z\d][a-z\d-]*$/.test(namespace) ? namespace : 'NAMESPACE'
}

function quoteRejection({ text, lineIndex }: TrialEntry, means: string): SeenSymptom {
  const { pattern, symptomId } = findAdmissionCause(text)
  const quote = maskSecrets(text).slice(0, maxExcerptLength) + (text.length > maxExcerptLength ? '…' : '')
  const { index: start = 0, 0: highlight = '' } = pattern.exec(quote) ?? {}
  return {
    symptom: symptomId,
    means,
    excerpt: { text: quote, start, end: start + highlight.length, line: lineIndex + 1 },
  }
}

interface RejectionContext {
  readonly release: string
  readonly namespace: string
  readonly advice: AdmissionAdvice
  readonly notes: readonly string[]
}

function describeRejection(
  rejection: TrialEntry & Rejection,
  means: string,
  { release, namespace, notes, advice }: RejectionContext,
): DiagnosedMessage {
  const { name, part } = rejection
  const cause = findAdmissionCause(rejection.text)
  const lastStep = advice.setting
    ? t`Run the trial again. If you cannot make a change, ask an administrator to allow your value.`
    : t`Run the trial again.`
  const steps = advice.steps.concat(advice.isOnlyTrialRejected ? [] : { text: lastStep })
  return {
    ...quoteRejection(rejection, means),
    about: {
      name: name && formatTrialName(name),
      namespace: namespace === 'NAMESPACE' ? null : namespace,
      role: (['control-plane', 'etcd', 'coredns'] as const).find((role) => role === part) ?? 'unknown',
      cluster: release,
    },
    answers: [
      {
        id: `${cause.symptomId}/trial`,
        title: advice.isOnlyTrialRejected ? t`This policy rejects only the trial` : cause.title(),
        isShown: true,
        isAssumed: false,
        condition: null,
        setting: advice.setting,
        rule: null,
        check: { command: cause.checkCommand.replace('NAMESPACE', namespace), expected: null },
        never: [],
        steps: steps.map(({ text, control }) => ({
          text,
          commands: [],
          changes: false,
          ...(control && { control }),
        })),
        notes,
        failedNode: null,
      },
    ],
  }
}

function describeObjects(release: string, rejections: readonly Rejection[]): string {
  // Many policies reject a workload for the same reason as its pod.
  const hasRejectedPod = ({ part }: Rejection): boolean =>
    rejections.some((other) => other.part === part && other.kind === 'pod')
  const shown = rejections.filter((rejection) => rejection.kind !== 'workload' || !hasRejectedPod(rejection))
  const objects = new Intl.ListFormat(getLanguageId()).format(new Set(shown.map(describeObject)))
  return t`In the trial for ${release}, the host cluster rejects ${objects}.`
}

function describeObject({ part, kind }: Rejection): string {
  if (part === null) return t`an object`
  if (part === 'role') return t`a Role or ClusterRole`
  if (part === 'limits') return t`a quota or LimitRange`
  const owners = {
    'control-plane': t`the control plane`,
    etcd: 'etcd',
    coredns: 'CoreDNS',
    backup: t`the backup job`,
    other: t`a host manifest`,
  }
  if (kind === 'workload') return t`the workload for ${owners[part]}`
  return kind === 'claim' ? t`the volume for ${owners[part]}` : t`the pod for ${owners[part]}`
}
