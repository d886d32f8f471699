import { create } from 'zustand'
import { shallow } from 'zustand/shallow'
import { defaultConfig, encodeAddressBarFragment, memoizePerObject } from '../../core/index.ts'
import { deliver, type Delivery } from '../../wizard/delivery/deliver.ts'
import type { BoundChart, DeliveryRequest, DeliveryKind } from '../../wizard/delivery/request.ts'
import type { SecretChoice } from '../../wizard/delivery/secrets.ts'
import { computeConfigAfterAction } from '../base/state/dispatch.ts'
import { getShownMemberState } from '../base/state/shown-cluster.ts'
import { getWizardState, useWizard, deriveConfigView } from '../base/state/store.ts'
import { getExportChoices, useExportChoices } from './choices.ts'
import type { Config } from '../../core/config.ts'

// Computes the files that the page offers for download. A "parcel" names what is requested (the values text,
// the manifests, the files for the tool, or everything). A "delivery" is the result: the files, and the
// secrets found in them.

/** How the user chose to handle secrets during this visit. This is never saved. */
export const useSecretAnswers = create<DeliveryRequest['answers']>()(() => ({}))

/** Records the user's choice as the answer to the delivery's `question` about secrets. */
export const chooseSecrets = ({ question }: Delivery, choice: SecretChoice): void =>
  useSecretAnswers.setState({ [question]: choice })

/**
 * The link that is embedded in exported files; null if it is too long. The user gets no preview of its
 * content, so it has only the settings that are allowed in the address bar, and the names of the omitted
 * ones.
 */
const buildEmbeddedLink = memoizePerObject((config: Config): string | null => {
  const fragment = encodeAddressBarFragment(config, defaultConfig)
  return fragment !== null ? `${location.origin}${location.pathname}#${fragment}` : null
})

/** Lets the export code derive and edit configs with the chart that the page has loaded. */
const boundChart: BoundChart = {
  derive: deriveConfigView,
  perform: (config, action) => computeConfigAfterAction(action, config),
}

export interface PageDelivery extends Delivery {
  readonly request: DeliveryRequest
}

/** Caches the last delivery of each parcel, which the Install step, its footer and the output tab share. */
const deliveryCache = new Map<DeliveryKind, PageDelivery>()

export function getCurrentDelivery(parcel: DeliveryKind): PageDelivery {
  // The files for a tool cover a whole fleet. The values text and the manifests are those that the page
  // shows.
  const coversFleet = parcel === 'tool' || parcel === 'everything'
  const defaultFleetView = parcel === 'text' ? 'shared-values' : 'first-member'
  const { config, catalog, view } = coversFleet ? getWizardState() : getShownMemberState(defaultFleetView)
  const { isLinked, ...options } = getExportChoices()
  const link = isLinked ? buildEmbeddedLink(getWizardState().config) : null
  const request = { ...options, config, catalog, view, parcel, link, answers: useSecretAnswers.getState() }
  const cached = deliveryCache.get(parcel)
  if (cached && shallow(cached.request, request)) return cached
  const delivery = { ...deliver(request, boundChart), request }
  deliveryCache.set(parcel, delivery)
  return delivery
}

/** `getCurrentDelivery` as a hook. The first three calls only subscribe the component to its inputs. */
export function useDelivery(parcel: DeliveryKind): PageDelivery {
  useWizard((state) => state)
  useExportChoices()
  useSecretAnswers()
  return getCurrentDelivery(parcel)
}
