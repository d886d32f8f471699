import { t } from '../../../../i18n/index.ts'
import { findSimilarName } from '../../../chart/catalog/fields.ts'
import type { HostFacts } from '../../../cluster/host/host-facts.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RuleExample, RawFinding, Rule, RuleContext } from '../../engine/rule.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import { listNestedSettings } from '../../engine/find-causing-setting.ts'

// These rules report priority, Ingress and runtime classes that the values name, but that the host cluster
// does not have. They need host facts, which are read from the output of kubectl.

const maxListedClasses = 5

type ClassKind = 'PriorityClass' | 'IngressClass' | 'RuntimeClass'

interface ClassFields {
  /** The last key of the settings that name such a class. */
  readonly settingKey: string
  /** The host fact that lists the existing classes. */
  readonly hostFact: 'priorityClasses' | 'ingressClasses' | 'runtimeClasses'
}

const fieldsByClassKind: Readonly<Record<ClassKind, ClassFields>> = {
  PriorityClass: { settingKey: 'priorityClassName', hostFact: 'priorityClasses' },
  IngressClass: { settingKey: 'ingressClassName', hostFact: 'ingressClasses' },
  RuntimeClass: { settingKey: 'runtimeClassName', hostFact: 'runtimeClasses' },
}

export const hostClassRules: readonly Rule[] = [
  {
    id: 'priorityclass-missing',
    severity: 'error',
    requiredHostFacts: ['priorityClasses'],
    replacedGuessingRuleIds: ['priorityclass-exists'],
    stops: 'its-pod',
    title: 'The priority class does not exist',
    why: 'Kubernetes creates no pod with an unknown priority class.',
    docs: ['https://kubernetes.io/docs/concepts/scheduling-eviction/pod-priority-preemption/'],
    check: (context) => reportMissingClasses(context, 'PriorityClass'),
    examples: {
      bad: [
        priorityClassExample('tenants', { priorityClasses: ['tenant'] }),
        priorityClassExample('high', { priorityClasses: [] }),
      ],
      good: [
        priorityClassExample('tenants', { priorityClasses: ['tenants'] }),
        priorityClassExample('tenants', {}),
      ],
    },
  },
  {
    id: 'ingressclass-missing',
    severity: 'error',
    requiredHostFacts: ['ingressClasses'],
    title: 'The Ingress class does not exist',
    why: 'No controller serves the Ingress, so the API is not reachable through it.',
    docs: ['https://kubernetes.io/docs/concepts/services-networking/ingress/#ingress-class'],
    check: (context) => reportMissingClasses(context, 'IngressClass'),
    examples: {
      bad: [ingressClassExample('nginx', { ingressClasses: ['traefik'] })],
      good: [ingressClassExample('nginx', { ingressClasses: ['nginx'] })],
    },
  },
  {
    id: 'runtimeclass-missing',
    severity: 'error',
    versions: { from: '0.23' },
    requiredHostFacts: ['runtimeClasses'],
    stops: 'its-pod',
    title: 'The runtime class does not exist',
    why: 'Kubernetes creates no pod with an unknown runtime class.',
    docs: ['https://kubernetes.io/docs/concepts/containers/runtime-class/'],
    check: (context) => reportMissingClasses(context, 'RuntimeClass'),
    examples: {
      bad: [runtimeClassExample('gvisor', { runtimeClasses: [] })],
      good: [runtimeClassExample('gvisor', { runtimeClasses: ['gvisor'] })],
    },
  },
]

/** Reports each class of a kind that a rendered object uses and the host cluster lacks. */
function reportMissingClasses(context: RuleContext, kind: ClassKind): readonly RawFinding[] {
  const missingHostObjects = context.unmetHostRequirements ?? []
  return missingHostObjects
    .filter((object) => object.kind === kind)
    .flatMap(({ name }) => reportMissingClass(context, kind, name))
}

/** Builds one finding for each setting that names the missing class. */
function reportMissingClass(context: RuleContext, kind: ClassKind, className: string): readonly RawFinding[] {
  const usableNames = listUsableClassNames(context, kind)
  const replacement = suggestReplacement(className, usableNames)
  let message = t`The host cluster has no ${kind} ${className}.`
  if (usableNames.length > 0) message += ` ${t`It has ${usableNames.slice(0, maxListedClasses).join(', ')}.`}`

  const { settingKey } = fieldsByClassKind[kind]
  // Unlike `overrides`, `overridesAsWritten` includes the values that repeat a chart default.
  const userSettings = listNestedSettings(context.overridesAsWritten ?? context.overrides)
  return userSettings
    .filter(({ path, value }) => path.at(-1) === settingKey && value === className)
    .map(({ path }) => ({
      paths: [path],
      message,
      fix:
        replacement === null
          ? fix.toConfirm(t`Remove the setting`, editValue.unset(path))
          : fix.toConfirm(t`Use ${replacement}`, editValue.set(path, replacement)),
    }))
}

function listUsableClassNames({ host }: RuleContext, kind: ClassKind): readonly string[] {
  const { hostFact } = fieldsByClassKind[kind]
  const existingNames = host?.[hostFact] ?? []
  // Kubernetes reserves the names of its own priority classes for system namespaces.
  return existingNames.filter((name) => !name.startsWith('system-'))
}

/** Suggests the class with a similar name, or else the only class. Returns null if there is neither. */
function suggestReplacement(className: string, usableNames: readonly string[]): string | null {
  const onlyName = usableNames.length === 1 ? usableNames[0] : undefined
  return findSimilarName(className, usableNames) ?? onlyName ?? null
}

function priorityClassExample(priorityClassName: string, host: Partial<HostFacts>): RuleExample {
  return { ...ruleExample.statefulSet({ scheduling: { priorityClassName } }), host }
}

function ingressClassExample(ingressClassName: string, host: Partial<HostFacts>): RuleExample {
  const ingress = { enabled: true, host: 'a.example.com', spec: { ingressClassName } }
  return { ...ruleExample.controlPlane({ ingress }), host }
}

function runtimeClassExample(runtimeClassName: string, host: Partial<HostFacts>): RuleExample {
  return { ...ruleExample.syncToHost({ pods: { runtimeClassName } }), host }
}
