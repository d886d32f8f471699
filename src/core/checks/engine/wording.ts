import { t } from '../../../i18n/index.ts'
import type { ContainerWithResources } from '../../cluster/topology/resources.ts'
import type { VolumeClaimSettings } from '../../cluster/topology/volumes.ts'
import type { Json, JsonObject } from '../../text/json.ts'

// Formats names and values for the messages of rules.

/** Joins names for a sentence: `a and b and c`. */
export const joinNamesWithAnd = (names: readonly string[]): string =>
  names.reduce((list, name) => t`${list} and ${name}`)

/** Formats a value for messages: cut to 40 characters, and strings without quotes. */
export function formatValueForMessage(value: Json | undefined): string {
  return (typeof value === 'string' ? value : JSON.stringify(value ?? null)).slice(0, 40)
}

/** Formats a selector for messages: `app=vcluster, release=demo`. */
export function formatSelectorForMessage(labels: JsonObject): string {
  return Object.entries(labels)
    .map(([key, value]) => `${key}=${formatValueForMessage(value)}`)
    .join(', ')
}

/** Adds the first releases without the fault to a message. */
export const appendFixedReleases = (message: string, ...releases: readonly string[]): string =>
  `${message} ${t`Fixed in vCluster ${joinNamesWithAnd(releases)}.`}`

/** Names the owner of a volume claim, request or limit for a message: `the control plane`, `etcd`. */
export function formatComponentName({ componentName }: VolumeClaimSettings | ContainerWithResources): string {
  if (componentName === 'control plane') return t`the control plane`
  return componentName === 'init container' ? t`the init container` : componentName
}
