import { create } from 'zustand'
import { buildFleetMemberValues, madeUpRelease } from '../../../core/exchange/installers/fleet/split.ts'
import { addVclusterPrefix, getFleetIfSupported, type Config } from '../../../core/index.ts'
import { computeConfigAfterAction } from './dispatch.ts'
import { getWizardState, useWizard, deriveConfigView, type WizardState } from './store.ts'

// A configuration can be the template for several virtual clusters (a "fleet"). This file tracks which member
// of the fleet the page shows, and derives its state.

/**
 * What a pane shows until the user selects a member: the values that all members share, or the first member.
 * Manifests and runbook need a name, so they start with the first member.
 */
export type DefaultFleetSelection = 'shared-values' | 'first-member'

/** Stands in for the name of a member when none is selected or shown. */
const noMember = ''

/** The name of the member that the user selected. It is not part of the config. */
const useSelectedName = create<string>()(() => noMember)

export const showFleetMember = (memberName: string): void => useSelectedName.setState(memberName, true)

/** Like `useWizard`, but selects from the state of the member that is shown. */
export function useShownMemberState<Selected>(
  defaultContent: DefaultFleetSelection,
  select: (state: WizardState) => Selected,
): Selected {
  const memberName = useShownMemberName(defaultContent)
  return useWizard((state) => select(getMemberState(state, memberName)))
}

/** The name of the member that is shown; empty if the page shows the config itself. */
export function useShownMemberName(defaultContent: DefaultFleetSelection): string {
  const selectedName = useSelectedName()
  return useWizard((state) => resolveShownName(state, selectedName, defaultContent))
}

export function getShownMemberState(defaultContent: DefaultFleetSelection): WizardState {
  const state = getWizardState()
  const memberName = resolveShownName(state, useSelectedName.getState(), defaultContent)
  return getMemberState(state, memberName)
}

/**
 * The names of the members of a fleet; empty for a single virtual cluster. Pull requests are represented by
 * the example `pr-1`.
 */
export function listFleetNames(config: Config): readonly string[] {
  const fleet = getFleetIfSupported(config.cluster)
  if (fleet?.kind === 'pull-requests') return ['pr-1']
  return fleet?.names ?? []
}

/** The member state that was derived last, and the config of the fleet at that time. */
let lastDerived: { readonly fleetConfig: Config; readonly memberState: WizardState } | undefined

/**
 * Returns the state of one member, or `state` itself for `noMember`. The result is cached, because a React
 * selector must return the same object until the config changes.
 */
export function getMemberState(state: WizardState, memberName: string): WizardState {
  if (memberName === noMember) return state
  const lastOfMember = lastDerived?.memberState.config.release.name === memberName ? lastDerived : undefined
  if (lastOfMember?.fleetConfig === state.config) return lastOfMember.memberState

  // If this member was derived before, the user has edited the config since. The page compares the old view
  // with the new one to mark the changed lines.
  const viewBeforeEdit = lastOfMember?.memberState.view ?? null
  const memberState = { ...deriveMemberState(state, memberName), viewBeforeEdit }
  lastDerived = { fleetConfig: state.config, memberState }
  return memberState
}

function deriveMemberState(state: WizardState, memberName: string): WizardState {
  // The config keeps its `fleet`, because commands need the object names that the fleet's files use. The view
  // is derived without it, because rules check a single virtual cluster.
  const config = buildMemberConfig(state.config, memberName)
  return { ...state, config, view: deriveConfigView(removeFleet(config)) }
}

/** Builds the config of one member, with the values that the generated files give that member. */
function buildMemberConfig(fleetConfig: Config, memberName: string): Config {
  // Some values contain the name of the release, such as a label selector, and must get the member's name.
  // The files of a fleet are generated in the following two steps. We take the same steps, so that the result
  // matches those files.
  // 1. Rename the release to a made-up name that no value contains by chance, as if the user had done that in
  //    the form. The form then updates everything that depends on the name, in the overrides and in
  //    `cluster`.
  const renamedConfig = computeConfigAfterAction(
    { type: 'edit', patch: { release: madeUpRelease } },
    fleetConfig,
  )
  // 2. Replace the made-up name with the member's name.
  const overrides = buildFleetMemberValues(renamedConfig.overrides, memberName)
  const release = { ...renamedConfig.release, name: memberName, namespace: addVclusterPrefix(memberName) }
  // `invalidText` is invalid YAML that the user is typing. It belongs to the fleet's file, and not to the
  // member.
  return { ...fleetConfig, cluster: renamedConfig.cluster, release, invalidText: null, overrides }
}

function removeFleet(config: Config): Config {
  const { fleet: _, ...clusterWithoutFleet } = config.cluster
  return { ...config, cluster: clusterWithoutFleet }
}

function resolveShownName(
  { config, areOutputsReady }: WizardState,
  selectedName: string,
  defaultContent: DefaultFleetSelection,
): string {
  const memberNames = areOutputsReady ? listFleetNames(config) : []
  if (memberNames.includes(selectedName)) return selectedName
  if (defaultContent === 'first-member') return memberNames[0] ?? noMember
  return noMember
}
