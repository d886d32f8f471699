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

/**
 * For each kind of class, `key` is the setting that names it, and `fact` is the host fact that lists the
 * existing ones.
 */
const classKinds: Readonly<Record<ClassKind, { readonly key: string; readonly fact: keyof HostFacts }>> = {
  PriorityClass: { key: 'priorityClassName', fact: 'priorityClasses' },
  IngressClass: { key: 'ingressClassName', fact: 'ingressClasses' },
  RuntimeClass: { key: 'runtimeClassName', fact: 'runtimeClasses' },
}

/**
 * Reports each class that a rendered object uses and the host cluster lacks, at the settings that name it.
 */
function reportMissingClasses(context: RuleContext, kind: ClassKind): readonly RawFinding[] {
  const { key, fact } = classKinds[kind]
  // Kubernetes reserves the names of its own priority classes for system namespaces.
  const existingNames =
    (context.host?.[fact] as readonly string[] | null)?.filter((name) => !name.startsWith('system-')) ?? []
  const missingClasses = (context.unmetHostRequirements ?? []).filter((need) => need.kind === kind)
  return missingClasses.flatMap(({ name }) => {
    const replacement =
      findSimilarName(name, existingNames) ?? (existingNames.length === 1 ? (existingNames[0] ?? null) : null)
    const existingText =
      existingNames.length === 0
        ? ''
        : ` ${t`It has ${existingNames.slice(0, maxListedClasses).join(', ')}.`}`
    return listNestedSettings(context.overridesAsWritten ?? context.overrides)
      .filter(({ path, value }) => path.at(-1) === key && value === name)
      .map(({ path }) => ({
        paths: [path],
        message: t`The host cluster has no ${kind} ${name}.` + existingText,
        fix:
          replacement === null
            ? fix.toConfirm(t`Remove the setting`, editValue.unset(path))
            : fix.toConfirm(t`Use ${replacement}`, editValue.set(path, replacement)),
      }))
  })
}

const priorityClassExample = (priorityClassName: string, host: Partial<HostFacts>): RuleExample => ({
  ...ruleExample.statefulSet({ scheduling: { priorityClassName } }),
  host,
})
const ingressClassExample = (ingressClassName: string, host: Partial<HostFacts>): RuleExample => ({
  ...ruleExample.controlPlane({
    ingress: { enabled: true, host: 'a.example.com', spec: { ingressClassName } },
  }),
  host,
})
const runtimeClassExample = (runtimeClassName: string, host: Partial<HostFacts>): RuleExample => ({
  ...ruleExample.syncToHost({ pods: { runtimeClassName } }),
  host,
})

export const hostClassRules: readonly Rule[] = [
  {
    id: 'priorityclass-missing',
    severity: 'error',
    requiredHostFacts: ['priorityClasses'],
    skipsGuessingRules: ['priorityclass-exists'],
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
