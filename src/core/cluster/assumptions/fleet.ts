import type { Cluster, Fleet } from '../../config.ts'
import { toolNames } from '../../tool-names.ts'

/** The fleet, if more than one new virtual cluster gets the values. */
export const fleetOf = ({ fleet, previous, tool = 'helm' }: Cluster): Fleet | null =>
  fleet && fleet.kind !== 'one' && previous === null && toolNames[tool].hasFleet ? fleet : null

export const maxFleet = 100

/** A name that leaves room for the suffixes of the chart, and that YAML reads as text: the chart writes it without quotes. */
export const fleetName = /^(?!(?:y|n|yes|no|on|off|true|false|null)$)[a-z](?:[-a-z0-9]{0,38}[a-z0-9])?$/

/** A Git URL without a login. */
export const fleetRepository = /^(?:(?:https:\/\/[-\w.]+(?::\d{1,5})?\/|git@[-\w.]+:)[-\w./~]{1,200})?$/

export const fleetNamespace = (name: string): string => `vcluster-${name}`

/** Stands for the name of each virtual cluster in what the user types. It is a valid name itself, so every field and rule can check the value. */
export const namePlaceholder = 'each-vcluster'

/** Replaces a name where it is not part of a longer word. */
export const replaceName = (text: string, name: string, next: string): string =>
  text.includes(name) && fleetName.test(name)
    ? text.replaceAll(new RegExp(`(?<![a-zA-Z0-9])${name}(?![a-zA-Z0-9])`, 'g'), () => next)
    : text
