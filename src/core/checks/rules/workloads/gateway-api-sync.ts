import { t } from '../../../../i18n/index.ts'
import type { JsonObject, Path } from '../../../text/json.ts'
import { formatPath, splitDottedPath, read } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import { isSyncedFromHost, isSectionSwitchedOn } from './host-sync.ts'
import type { RuleExample, RawFinding, Rule, RuleContext, Fix } from '../../engine/rule.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import { skipWithPrivateNodes } from './skip-with-private-nodes.ts'

// With the Gateway API, a route needs a Gateway, and a Gateway needs a GatewayClass. vCluster has a separate
// switch for the sync of each. These rules report a sync that lacks one link of that chain.

const wholeApiSwitchPath = splitDottedPath('sync.toHost.gatewayApi.enabled')
const gatewayImportPath = splitDottedPath('sync.fromHost.gateways.enabled')
const classImportPath = splitDottedPath('sync.fromHost.gatewayClasses.enabled')
/** The names of all route resources contain this, such as `grpcroutes.gateway.networking.k8s.io`. */
const routeResourceNamePart = 'routes.gateway.networking.'

// Data for the examples of the rules.
const enabledSection = { enabled: true }

const rules: readonly Rule[] = [
  {
    id: 'routes-without-gateway',
    severity: 'warning',
    versions: { from: '0.35' },
    title: 'Gateway API sync is incomplete',
    why: 'A route is synced only if its Gateway is imported or synced, and a Gateway only if its class is imported.',
    docs: [
      'loft-sh/vcluster pkg/util/gatewayapi/enabled.go@v0.36.1',
      'loft-sh/vcluster pkg/controllers/resources/gateways/syncer.go@v0.36.1',
    ],
    check: checkMissingGatewayOrClass,
    examples: {
      bad: [
        ruleExample.syncToHost({ gatewayApi: { httpRoutes: enabledSection } }),
        ruleExample.syncToHost({ gatewayApi: { gateways: enabledSection } }),
      ],
      good: [
        ruleExample.syncToHost({ gatewayApi: { ...enabledSection, tlsRoutes: enabledSection } }),
        {
          overrides: {
            sync: {
              toHost: { gatewayApi: { gateways: enabledSection } },
              fromHost: { gatewayClasses: enabledSection },
            },
          },
        },
      ],
    },
  },
  {
    id: 'gateways-without-routes',
    severity: 'warning',
    versions: { from: '0.35' },
    title: 'Gateways without routes',
    why: 'The Gateway controller runs on the host cluster and sees only the routes that are synced there.',
    docs: ['loft-sh/vcluster pkg/util/gatewayapi/enabled.go@v0.36.1'],
    check: checkMissingRoutes,
    examples: {
      bad: [importedGatewayExample({}), importedGatewayExample({ gatewayApi: { gateways: enabledSection } })],
      good: [
        {},
        ...[enabledSection, { httpRoutes: enabledSection }, { tlsRoutes: enabledSection }].map((gatewayApi) =>
          importedGatewayExample({ gatewayApi }),
        ),
        importedGatewayExample({
          customResources: { 'grpcroutes.gateway.networking.k8s.io': enabledSection },
        }),
      ],
    },
  },
]

export const gatewayApiSyncRules = rules.map(skipWithPrivateNodes)

/** Reports synced routes that have no Gateway, and synced Gateways that have no class. */
function checkMissingGatewayOrClass({ values }: RuleContext): readonly RawFinding[] {
  // Each of these switches provides both the Gateways and their classes.
  if (read.isTrue(values, wholeApiSwitchPath) || read.isTrue(values, gatewayImportPath)) return []
  // Unlike `read.isTrue`, this also accepts the string "true".
  const isKindSynced = (kind: string): boolean =>
    isSectionSwitchedOn(values, `sync.toHost.gatewayApi.${kind}`)

  if (isKindSynced('gateways')) {
    if (isSyncedFromHost(values, 'gatewayClasses')) return []
    const message = t`No GatewayClass is imported, so Gateways are not synced.`
    const paths = [getKindSwitchPath('gateways'), wholeApiSwitchPath, gatewayImportPath, classImportPath]
    return [{ paths, message, fix: buildEnableFix(classImportPath) }]
  }

  const routeKind = ['httpRoutes', 'tlsRoutes'].find(isKindSynced)
  if (routeKind === undefined) return []
  const message = t`Routes have no Gateway to attach to, so they are not synced. Import one with sync.fromHost.gateways, or sync Gateways too.`
  const paths = [getKindSwitchPath(routeKind), wholeApiSwitchPath, gatewayImportPath]
  return [{ paths, message, fix: buildEnableFix(wholeApiSwitchPath) }]
}

function checkMissingRoutes({ values }: RuleContext): readonly RawFinding[] {
  if (!read.isTrue(values, gatewayImportPath) || syncsAnyRoutes(values)) return []
  const httpRoutesPath = getKindSwitchPath('httpRoutes')
  const message = t`Gateways are imported, but no routes are synced, so the routes of tenants have no effect.`
  return [
    {
      paths: [gatewayImportPath, httpRoutesPath],
      message,
      fix: fix.toConfirm(t`Sync HTTPRoutes`, editValue.set(httpRoutesPath, true)),
    },
  ]
}

/** Checks whether routes are synced, by the built-in support or as custom resources. */
function syncsAnyRoutes(values: JsonObject): boolean {
  const switchPaths = [getKindSwitchPath('httpRoutes'), wholeApiSwitchPath, getKindSwitchPath('tlsRoutes')]
  if (switchPaths.some((path) => read.isTrue(values, path))) return true
  const customResources = read.object(values, splitDottedPath('sync.toHost.customResources'))
  return Object.entries(customResources).some(
    ([resourceName, settings]) =>
      resourceName.includes(routeResourceNamePart) && read.isTrue(settings, ['enabled']),
  )
}

function getKindSwitchPath(kind: string): Path {
  return splitDottedPath(`sync.toHost.gatewayApi.${kind}.enabled`)
}

function buildEnableFix(switchPath: Path): Fix {
  const sectionPath = switchPath.slice(0, -1)
  return fix.toConfirm(t`Enable ${formatPath(sectionPath)}`, editValue.set(switchPath, true))
}

function importedGatewayExample(toHost: JsonObject): RuleExample {
  const gateways = { ...enabledSection, mappings: { byName: { 'edge/public': 'edge/public' } } }
  return { overrides: { sync: { toHost, fromHost: { gateways } } } }
}
