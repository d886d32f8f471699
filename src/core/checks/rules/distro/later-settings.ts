import { t } from '../../../../i18n/index.ts'
import {
  describeVersions,
  type OtherVersions,
  findOtherVersions,
  getReleasedMinor,
} from '../../../chart/catalog/other-versions.ts'
import { paths } from '../../../cluster/topology/paths.ts'
import { adviseVersion, supportFactsDate } from '../../../chart/facts/support.ts'
import { isAtLeast } from '../../../text/formats/minor.ts'
import type { Json, Path } from '../../../text/json.ts'
import { getAtPath, splitDottedPath, setAtPath } from '../../../text/values/tree.ts'
import type { RawFinding, Rule, RuleContext } from '../../engine/rule.ts'

// These rules report settings that the chosen chart version rejects because they were only added in a later
// one.

/**
 * Finds the other chart versions that accept the user's value at this path. Returns null if there are none.
 */
export const findVersionsWithSetting = (
  { catalog, overrides }: RuleContext,
  path: Path,
): OtherVersions | null => findOtherVersions(getReleasedMinor(catalog), path, getAtPath(overrides, path))

/**
 * Reports a setting of a later chart. The fix switches to that chart, since the user wants the setting. A
 * running cluster gets no fix, because it needs an upgrade plan.
 */
export function reportSettingTooNew(context: RuleContext, versions: OtherVersions): RawFinding {
  const problem = { paths: [versions.path], message: describeVersions(versions) }
  if (context.runningCluster || context.release.isUpgrade) return problem
  // `first` to `last` is the newest range of charts with the setting. Without `last`, the latest chart has
  // it.
  const { first: firstChart, last: lastChart } = versions.newest ?? versions
  const advisedChart = adviseVersion({ today: context.today ?? supportFactsDate }).minor
  const chart = lastChart ?? (isAtLeast(advisedChart, firstChart) ? advisedChart : firstChart)
  return { ...problem, fix: { kind: 'confirm', title: t`Use vCluster ${chart}`, patch: { chart } } }
}

interface NewerSetting extends Pick<Rule, 'id' | 'title' | 'why' | 'alsoInDeploymentModes'> {
  readonly path: Path
  /** First minor version with this setting, as a number. */
  readonly since: number
  /** A valid value, for the example of the rule. */
  readonly sample: Json
}

function buildNewerSettingRule({ path, since, sample, ...rule }: NewerSetting): Rule {
  return {
    ...rule,
    severity: 'error',
    versions: { to: `0.${since - 1}` },
    hidesSameSettingFindingsOf: ['value-key-unknown'],
    docs: [`loft-sh/vcluster chart/values.schema.json@v0.${since}.0`],
    check(context) {
      const versions =
        getAtPath(context.values, path) === undefined ? null : findVersionsWithSetting(context, path)
      return versions ? [reportSettingTooNew(context, versions)] : []
    },
    examples: { bad: [{ overrides: setAtPath({}, path, sample) }], good: [{}] },
  }
}

/** Popular settings that older charts do not have, with an explanation or an alternative. */
export const newerSettingRules: readonly Rule[] = [
  buildNewerSettingRule({
    id: 'db-connector',
    title: 'Database connectors need vCluster 0.21 or later',
    why: 'A connector gets the database credentials from vCluster Platform. Earlier charts need the full data source.',
    path: [...paths.externalDatabase, 'connector'],
    since: 21,
    sample: 'main',
  }),
  buildNewerSettingRule({
    id: 'db-identity-provider',
    title: 'Identity providers need vCluster 0.30 or later',
    why: 'They authenticate to the database with a cloud identity (aws) instead of a password.',
    path: [...paths.externalDatabase, 'identityProvider'],
    since: 30,
    sample: 'aws',
  }),
  buildNewerSettingRule({
    id: 'private-nodes-version',
    alsoInDeploymentModes: ['standalone', 'docker'],
    title: 'Private nodes need vCluster 0.26 or later',
    why: 'Earlier charts reject this section.',
    path: ['privateNodes'],
    since: 26,
    sample: { enabled: true },
  }),
  buildNewerSettingRule({
    id: 'tlsroute-version',
    title: 'TLSRoute needs vCluster 0.34 or later',
    why: 'With earlier charts, use an Ingress with TLS passthrough or a load balancer.',
    path: splitDottedPath('controlPlane.tlsRoute'),
    since: 34,
    sample: { enabled: true, host: 'team-a.example.com' },
  }),
]
