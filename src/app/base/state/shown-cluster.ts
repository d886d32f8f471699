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
export type DefaultFleetView = 'shared-values' | 'first-member'

/** Stands in for the name of a member when none is selected or shown. */
const noMember = ''

/** The name of the member that the user selected. It is not part of the config. */
const useSelectedName = create<string>()(() => noMember)

export const showFleetMember = (memberName: string): void => useSelectedName.setState(memberName, true)

/** Like `useWizard`, but selects from the state of the member that is shown. */
export function useShownMemberState<Selected>(
  defaultSelection: DefaultFleetView,
  select: (state: WizardState) => Selected,
): Selected {
  const memberName = useShownMemberName(defaultSelection)
  return useWizard((state) => select(buildMemberState(state, memberName)))
}

/** The name of the member that is shown; empty if the page shows the config itself. */
export function useShownMemberName(defaultSelection: DefaultFleetView): string {
  const selectedName = useSelectedName()
  return useWizard((state) => resolveShownName(state, selectedName, defaultSelection))
}

export function getShownMemberState(defaultSelection: DefaultFleetView): WizardState {
  const state = getWizardState()
  const memberName = resolveShownName(state, useSelectedName.getState(), defaultSelection)
  return buildMemberState(state, memberName)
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
export function buildMemberState(state: WizardState, memberName: string): WizardState {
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
  // Some values contain the name of the release, such as a label selector. They get the member's name in two
  // steps. First, rename the release to a made-up name, as if the user had done that in the form. The form
  // then updates everything that depends on the name.
  const renamedConfig = computeConfigAfterAction(
    { type: 'edit', patch: { release: madeUpRelease } },
    fleetConfig,
  )
  // Second, replace the made-up name with the member's name.
  const overrides = buildFleetMemberValues(renamedConfig.overrides, memberName)
  const release = { ...renamedConfig.release, name: memberName, namespace: addVclusterPrefix(memberName) }
  return { ...fleetConfig, cluster: renamedConfig.cluster, release, invalidText: null, overrides }
}

function removeFleet(config: Config): Config {
  const { fleet: _, ...clusterWithoutFleet } = config.cluster
  return { ...config, cluster: clusterWithoutFleet }
}

function resolveShownName(
  { config, areOutputsReady }: WizardState,
  selectedName: string,
  defaultSelection: DefaultFleetView,
): string {
  const memberNames = areOutputsReady ? listFleetNames(config) : []
  if (memberNames.includes(selectedName)) return selectedName
  if (defaultSelection === 'first-member') return memberNames[0] ?? noMember
  return noMember
}
