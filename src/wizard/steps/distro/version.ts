import { moveToChart } from '../../../core/cluster/changes/index.ts'
import {
  apply,
  applyEdit,
  type Catalog,
  type Config,
  describe,
  diff,
  isAtLeast,
  type JsonObject,
  toEdit,
} from '../../../core/index.ts'
import { accessMethodIn, changeAccessMethod } from '../access/methods.ts'
import { distroIn, distros } from '../../form/conditions.ts'
import { distribution } from './distribution.ts'
import { hasBudgets, withoutBudgets } from '../high-availability/budgets.ts'
import { follow } from '../start/follow.ts'
import type { Question } from '../../actions/choice.ts'
import { earlierAnswers, rewriteAside } from '../../actions/aside.ts'

const answerOf = (distro: string, chart: string): string => `${distro}@${chart}`

/** Splits an answer such as `k3s@0.32` at the first `@`, because the ID of a user's chart package contains one too. */
function partsOf(answer: string): { readonly distro: string; readonly chart: string } {
  const [distro = '', ...chart] = answer.split('@')
  return { distro, chart: chart.join('@') }
}

/** Settings that define the kind of cluster. They are kept even if an older chart lacks them, so that the user sees an error. */
const defining =
  /^(?:privateNodes|experimental\.docker|controlPlane\.(?:standalone|backingStore\.etcd\.external))\b/

/** The values without the settings that an older chart does not have yet. */
const withoutNewer = (values: JsonObject, from: Catalog, to: Catalog): JsonObject =>
  diff(values, {})
    .filter(
      ({ path }) =>
        describe(from, path) !== null && describe(to, path) === null && !defining.test(path.join('.')),
    )
    .map(toEdit)
    .reduce(applyEdit, values)

/** Distribution and chart version are one question, because k3s and k0s need an older chart. An answer looks like `k3s@0.32`. */
export const versionChoice: Question = {
  id: 'version',
  read: ({ config }) => answerOf(distroIn(config.overrides), config.chart),
  chartsFor: (config, answer) => [
    ...new Set([config.chart, ...[partsOf(answer), ...earlierOf(config)].map(({ chart }) => chart)]),
  ],
  write: (input, answer, { catalogOf }) => {
    const { config, catalog, view } = input
    const { distro, chart } = partsOf(answer)
    const edits = distro === distroIn(config.overrides) ? [] : distribution.write(input, distro)
    const method = accessMethodIn(view.effective)
    // If the new chart lacks the access method, remove it with its address. Otherwise, the kubeconfig would point to nothing.
    const isClosed =
      config.cluster.previous === null &&
      method &&
      describe(catalogOf(chart), method.sign[0].split('.')) === null
    const switched = apply(config, {
      edits: [...edits, ...(isClosed ? changeAccessMethod(view, 'host') : [])],
    })
    const next = follow(switched, { chart })
    if (chart === config.chart) return next
    const target = catalogOf(chart)
    // `follow` rewrites the disruption budgets for the new chart. It must not restore budgets that the user has removed.
    const isBack = hasBudgets(next.overrides) && !hasBudgets(config.overrides)
    const followed = isBack ? withoutBudgets(next.overrides) : next.overrides
    const overrides = moveToChart(followed, catalog, target, config.cluster.previous?.values)
    const isOlder = config.cluster.previous === null && !isAtLeast(chart, config.chart)
    const moved = apply(next, { overrides: isOlder ? withoutNewer(overrides, catalog, target) : overrides })
    return rewriteAside(moved, (values) => moveToChart(values, catalog, target), versionChoice.id)
  },
}

const earlierOf = (config: Config) =>
  earlierAnswers(config, versionChoice.id).map(({ answer }) => partsOf(answer))

/** The answer for another chart with the same distribution. */
export const answerForChart = ({ overrides }: Config, chart: string): string =>
  answerOf(distroIn(overrides), chart)

const lastChartOf = (distro: string): string | undefined => distros.find(({ id }) => id === distro)?.to

/** The `versionChoice` answer for another distribution. If the current one forced an older chart, the chart used before is restored. */
export function answerForDistro(config: Config, distro: string): string {
  const earlier = config.chart === lastChartOf(distroIn(config.overrides)) ? earlierOf(config) : []
  const [present] = earlier
  const isForced = present !== undefined && present.distro !== distroIn(config.overrides)
  const before = isForced
    ? (earlier.find((one) => one.distro === distro) ?? earlier.find((one) => one.distro === 'k8s'))
    : undefined
  const chart = before?.chart ?? config.chart
  const last = lastChartOf(distro)
  return answerOf(distro, last === undefined || isAtLeast(last, chart) ? chart : last)
}
