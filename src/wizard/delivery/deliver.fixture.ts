import type { TargetId } from '../../core/exchange/installers/index.ts'
import { apply, isInstallerId } from '../../core/index.ts'
import { acted, charts, viewOf } from '../actions/wander.fixture.ts'
import { deliver, type Delivery } from './deliver.ts'
import type { DeliveryRequest } from './request.ts'
import type { SecretChoice } from './secrets.ts'
import type { Fleet, Config } from '../../core/config.ts'

interface Wanted extends Partial<Pick<DeliveryRequest, 'parcel' | 'ociChart' | 'link' | 'answers'>> {
  readonly fleet?: Fleet
  readonly choice?: SecretChoice | undefined
}

/**
 * The files and steps that the page would offer for `target`. Without `choice`, secrets are handled in the
 * default way.
 */
export function delivered(
  form: Config,
  target: TargetId,
  { fleet, choice, ...given }: Wanted = {},
): Delivery {
  const config = apply(form, { cluster: { tool: isInstallerId(target) ? target : undefined, fleet } })
  const options = {
    parcel: 'tool',
    target,
    shell: 'posix',
    ociChart: '',
    link: null,
    answers: {},
    ...given,
  } as const
  const request = { ...options, config, catalog: charts.getCatalog(config.chart), view: viewOf(config) }
  const chart = { derive: viewOf, perform: acted }
  const usual = deliver(request, chart)
  return choice && choice !== usual.choice
    ? deliver({ ...request, answers: { [usual.question]: choice } }, chart)
    : usual
}
