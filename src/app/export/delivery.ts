import { create } from 'zustand'
import { shallow } from 'zustand/shallow'
import { type Config, defaultConfig, encodeAddress, onceFor } from '../../core/index.ts'
import { deliver, type Delivery } from '../../wizard/delivery/deliver.ts'
import type { BoundChart, DeliveryRequest, Parcel } from '../../wizard/delivery/request.ts'
import type { SecretChoice } from '../../wizard/delivery/secrets.ts'
import { tryAction } from '../base/state/dispatch.ts'
import { shownCluster } from '../base/state/shown-cluster.ts'
import { current, useWizard, viewAt } from '../base/state/store.ts'
import { exportChoices, useChoices } from './choices.ts'

/** The choices about secrets of this visit, which are never saved. */
export const useSecretAnswers = create<DeliveryRequest['answers']>()(() => ({}))

export const chooseSecrets = ({ question }: Delivery, choice: SecretChoice): void =>
  useSecretAnswers.setState({ [question]: choice })

/**
 * The link that is embedded in exported files; null if it is too long. The user gets no preview of its content, so it has only the settings
 * that are allowed in the address bar, and the names of the omitted ones.
 */
const shareLink = onceFor((config: Config): string | null => {
  const fragment = encodeAddress(config, defaultConfig)
  return fragment !== null ? `${location.origin}${location.pathname}#${fragment}` : null
})

const chart: BoundChart = { derive: viewAt, perform: (config, action) => tryAction(action, config) }

export interface PageDelivery extends Delivery {
  readonly request: DeliveryRequest
}

/** Caches the last delivery of each parcel, which the Install step, its footer and the output tab share. */
const latest = new Map<Parcel, PageDelivery>()

/** The result of `deliver` for the present state of the page. */
export function currentDelivery(parcel: Parcel): PageDelivery {
  const { config, catalog, view } =
    parcel === 'tool' || parcel === 'everything'
      ? current()
      : shownCluster(parcel === 'text' ? 'all' : 'first')
  const { isLinked, ...options } = exportChoices()
  const link = isLinked ? shareLink(current().config) : null
  const request = { ...options, config, catalog, view, parcel, link, answers: useSecretAnswers.getState() }
  const known = latest.get(parcel)
  if (known && shallow(known.request, request)) return known
  const next = { ...deliver(request, chart), request }
  latest.set(parcel, next)
  return next
}

/** `currentDelivery` as a hook. */
export function useDelivery(parcel: Parcel): PageDelivery {
  useWizard((state) => state)
  useChoices()
  useSecretAnswers()
  return currentDelivery(parcel)
}
