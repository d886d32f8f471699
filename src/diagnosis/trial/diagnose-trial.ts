import type { DiagnosedMessage, InconclusiveDiagnosis, KnownCauseDiagnosis } from '../diagnosis.ts'
import type { DiagnosisInput } from '../input.ts'
import type { DiagnosisReferenceData } from '../reference-data.ts'
import type { Path } from '../../core/text/json.ts'
import { type ShellOption, formatCommandText } from '../../core/text/shell/command.ts'
import type { TrialAnswer, TrialRejection } from './read-answer.ts'
import {
  type TrialName,
  describeTrialLimits,
  formatTrialName,
  trialLabelKey,
} from '../../core/cluster/topology/trial/names.ts'
import { buildSettingAtFault } from '../setting.ts'
import { findControlPlaneWorkload } from '../../core/cluster/topology/workloads.ts'
import { findTrialCause } from './causes.ts'
import { formatPath } from '../../core/text/values/tree.ts'
import { maskSecrets } from '../mask-secrets.ts'
import { t } from '../../i18n/index.ts'

// Explains the host cluster's answer to `render --trial`.

const maxExcerptLength = 600

export function diagnoseTrial(
  answer: TrialAnswer,
  input: DiagnosisInput,
  referenceData: DiagnosisReferenceData,
): KnownCauseDiagnosis | InconclusiveDiagnosis {
  const { release, total, acceptedPositions, wereObjectsCreated } = answer
  const statedName = input.release?.name ?? release
  const conflict =
    statedName === release ? null : t`This trial is for ${release}, but the values are for ${statedName}.`
  const knownInput = conflict === null ? input : { text: input.text, values: null }
  const namespace = findNamespace(answer, knownInput)
  const kinds = 'pods,persistentvolumeclaims,roles,clusterroles'
  const listCommand = `kubectl get ${kinds} --selector=${trialLabelKey}=${release} --namespace=${namespace}`
  const createdNote = t`kubectl ran without --dry-run=server, and has created these objects. They start nothing, but count against quotas: delete all with the label ${trialLabelKey}.`
  const notes = [...(conflict === null ? [] : [conflict]), ...(wereObjectsCreated ? [createdNote] : [])]

  const [recognizedMessage, ...others] = answer.rejections.map((rejection, index) => {
    // kubectl reports in the order of the objects, so the first error belongs to the control plane if that
    // was rejected.
    const isControlPlane =
      index === 0 && acceptedPositions.size + answer.rejections.length === total && !acceptedPositions.has(1)
    const part = rejection.name?.part ?? (isControlPlane ? 'control-plane' : guessPart(rejection.text))
    return describeRejection(rejection, { release, namespace, part, notes }, knownInput, referenceData)
  })
  if (recognizedMessage) {
    const also = others.map(({ symptom, means, excerpt, answers: [{ title, setting }] }) => ({
      symptom,
      means: `${means} ${title}${setting ? ` (${formatPath(setting.path)})` : ''}.`,
      excerpt,
    }))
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
  if (acceptedPositions.size === total && conflict === null) {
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
      t`Only ${acceptedPositions.size} of the trial’s ${total} objects are listed as created in a server dry run. kubectl prints rejections on standard error, which a pipe loses without 2>&1.`,
    next: `${renderCommand} | kubectl create --dry-run=server --filename=- 2>&1`,
  }
}

function findNamespace({ rejections }: TrialAnswer, { release }: DiagnosisInput): string {
  const namespace =
    /namespaces? "(?<name>[a-z\d-]{1,63})"/.exec(rejections[0]?.text ?? '')?.groups?.['name'] ??
    release?.namespace ??
    ''
  return /^[a-z\d][a-z\d-]*$/.test(namespace) ? namespace : 'NAMESPACE'
}

/** An error without the name of its object usually quotes a container or an image. */
function guessPart(text: string): TrialName['part'] | null {
  if (/resource "(?:cluster)?roles"/.test(text)) return 'role'
  if (/\bsyncer\b/.test(text)) return 'control-plane'
  return (['coredns', 'etcd'] as const).find((name) => text.includes(name)) ?? null
}

interface RejectionContext {
  readonly release: string
  readonly namespace: string
  readonly part: TrialName['part'] | null
  readonly notes: readonly string[]
}

function describeRejection(
  { name, text, lineIndex }: TrialRejection,
  { release, namespace, part, notes }: RejectionContext,
  input: DiagnosisInput,
  { findSettingVersions }: DiagnosisReferenceData,
): DiagnosedMessage {
  const cause = findTrialCause(text)
  const isClaim = /persistentvolumeclaims?[ /]/i.test(text)
  const values = input.valuesAnalysis?.effectiveValues ?? input.values ?? {}
  const workload =
    part === 'control-plane' ? findControlPlaneWorkload(input.valuesAnalysis?.manifests ?? []) : null
  const path =
    part === null || part === 'role'
      ? null
      : (cause.findSetting?.({ text, part, isClaim, values, workload }) ?? null)
  const steps = [...(cause.advice ? [cause.advice()] : adviseSetting(path)), t`Run the trial again.`]
  const quote = maskSecrets(text).slice(0, maxExcerptLength)
  const { index: start = 0, 0: highlight = '' } = cause.pattern.exec(quote) ?? {}
  return {
    symptom: cause.symptomId,
    means: t`In the trial for ${release}, the host cluster rejects ${describeObject(part, isClaim)}.`,
    excerpt: { text: quote, start, end: start + highlight.length, line: lineIndex + 1 },
    about: {
      name: name && formatTrialName(name),
      namespace: namespace === 'NAMESPACE' ? null : namespace,
      role: (['control-plane', 'etcd', 'coredns'] as const).find((role) => role === part) ?? 'unknown',
      cluster: release,
    },
    answers: [
      {
        id: `${cause.symptomId}/trial`,
        title: cause.title(),
        isShown: true,
        isAssumed: false,
        condition: null,
        setting: path && buildSettingAtFault(path, input.values, findSettingVersions),
        rule: null,
        check: { command: cause.checkCommand.replace('NAMESPACE', namespace), expected: null },
        never: [],
        steps: steps.map((step) => ({ text: step, commands: [], changes: false })),
        notes,
        failedNode: null,
      },
    ],
  }
}

function adviseSetting(path: Path | null): readonly string[] {
  if (!path) return [t`Change what the message names, or ask an administrator to allow it.`]
  const advice = t`Change ${formatPath(path)} to fit the message, or ask an administrator to allow it.`
  return path.at(-1) === 'image'
    ? [advice, t`To pull all images from one registry, set controlPlane.advanced.defaultImageRegistry.`]
    : [advice]
}

function describeObject(part: RejectionContext['part'], isClaim: boolean): string {
  if (part === null) return t`an object`
  if (part === 'role') return t`a Role or ClusterRole`
  const owners = {
    'control-plane': t`the control plane`,
    etcd: 'etcd',
    coredns: 'CoreDNS',
    backup: t`the backup job`,
    other: t`a host manifest`,
  }
  return isClaim ? t`the volume for ${owners[part]}` : t`the pod for ${owners[part]}`
}
