import { t } from '../../../i18n/index.ts'
import type { ContainerWithResources } from '../../cluster/topology/resources/resources.ts'
import type { VolumeClaimSettings } from '../../cluster/topology/volumes.ts'
import type { Json, JsonObject } from '../../text/json.ts'

// Formats names and values for the messages of rules.

const maxValueLength = 40

/** Joins names for a sentence: `a and b and c`. */
export const joinNamesWithAnd = (names: readonly string[]): string =>
  names.reduce((list, name) => t`${list} and ${name}`)

/** Converts any value to a text that is short enough for a message. A string gets no quotes. */
export function toShortText(value: Json | undefined): string {
  const text = typeof value === 'string' ? value : JSON.stringify(value ?? null)
  return text.slice(0, maxValueLength)
}

/** Formats a selector for messages: `app=vcluster, release=demo`. */
export function formatSelectorForMessage(labels: JsonObject): string {
  return Object.entries(labels)
    .map(([key, value]) => `${key}=${toShortText(value)}`)
    .join(', ')
}

/** Adds to a message the first versions of vCluster in which the defect is fixed. */
export const appendFixedInVersions = (message: string, ...versions: readonly string[]): string =>
  `${message} ${t`Fixed in vCluster ${joinNamesWithAnd(versions)}.`}`

/** Names the owner of a volume claim, request or limit for a message: `the control plane`, `etcd`. */
export function formatComponentName({ componentName }: VolumeClaimSettings | ContainerWithResources): string {
  if (componentName === 'control plane') return t`the control plane`
  return componentName === 'init container' ? t`the init container` : componentName
}
