import { madeUpRelease, buildFleetOutput } from '../../core/exchange/installers/fleet/index.ts'
import type { FleetOutput } from '../../core/exchange/installers/fleet/writer.ts'
import { findFleetSupport, type DownloadFormatId } from '../../core/exchange/installers/index.ts'
import { acted, environment, firstVisit, typed, viewOf } from './wander.fixture.ts'
import type { Fleet, Config } from '../../core/index.ts'

/** The files that the page would offer for a fleet. */
export function fleetOutput(config: Config, target: DownloadFormatId, fleet: Fleet): FleetOutput {
  const probed = viewOf(acted(config, { type: 'edit', patch: { release: madeUpRelease } })).minimalOverrides
  const catalog = environment.getCatalog(config.chart)
  const result = buildFleetOutput(findFleetSupport(target), {
    fleet,
    config,
    catalog,
    valuesYaml: viewOf(config).valuesYaml,
    valuesForMadeUpName: probed,
  })
  if (!result.ok) throw new Error(result.message)
  return result.output
}

/** A config with several members of embedded etcd. The replica count comes from `firstVisit`. */
export const withEtcdMembers = (): Config =>
  typed(
    typed(firstVisit(), 'controlPlane.backingStore.etcd.deploy.enabled', false),
    'controlPlane.backingStore.etcd.embedded.enabled',
    true,
  )
