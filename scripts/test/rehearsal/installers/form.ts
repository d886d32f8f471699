import { deepStrictEqual } from 'node:assert/strict'
import type { DownloadFormatId } from '../../../../src/core/exchange/installers/index.ts'
import {
  acted,
  environment,
  clicked,
  firstVisit,
  typed,
  typedText,
  viewOf,
} from '../../../../src/wizard/actions/wander.fixture.ts'
import { proxyUrlInput } from '../../../../src/wizard/steps/start/proxy.ts'
import { joinScriptParts } from '../../../../src/core/text/shell/script.ts'
import { delivered } from '../../../../src/wizard/delivery/deliver.fixture.ts'
import type { Delivery } from '../../../../src/wizard/delivery/deliver.ts'
import type { Fleet, Config } from '../../../../src/core/config.ts'

export const [olderChart, newerChart] = ['0.35', '0.36'] as const
export const exactVersion = (chart: string): string => environment.getCatalog(chart).chartVersion

/**
 * A highly available form with values that tools tend to lose or evaluate: a null, template syntax, and
 * strings such as `on` and `010`.
 */
export const availableForm = typed(
  typed(
    clicked(firstVisit(), `chart: ${olderChart}`),
    'controlPlane.statefulSet.resources.limits.ephemeral-storage',
    null,
  ),
  'controlPlane.statefulSet.annotations',
  { templates: '${HOME} $$ %{ if } {{ .name }}', flag: 'on', number: '010', lines: 'ä\n  b\n' },
)
export const sqliteForm = clicked(availableForm, 'store: sqlite')
export const embeddedForm = clicked(availableForm, 'store: embedded-etcd')
/** NO_PROXY contains the release name, so each virtual cluster of a fleet has values of its own. */
export const proxiedForm = clicked(
  typedText(availableForm, proxyUrlInput, 'http://proxy.example:3128'),
  'etcd-backups: volume',
)

export const formFor = (config: Config, name: string): Config => acted(config, { type: 'name', name })

/** The download that the page offers by default for a fleet with these names. */
export const filesForTeams = (
  config: Config,
  target: DownloadFormatId,
  names: readonly string[],
  kind: Fleet['kind'] = 'several',
): Delivery => delivered(config, target, { fleet: { kind, names, repository: '' } })

export const printedCommands = ({ steps }: Delivery, ids = ['install']): string =>
  steps.flatMap(({ id, script }) => (ids.includes(id) ? joinScriptParts(script) : [])).join('\n')

export const withPassword = (config: Config, component = 'controlPlane'): Config =>
  typed(config, `${component}.statefulSet.env`, [{ name: 'DB_PASSWORD', value: 'pa$$w0rd-${x}' }])

/**
 * Asserts that `values` equal those of the form for the release `name`. Fleets select pods with
 * `release Exists` instead of `release: NAME`, which is equivalent in a namespace with one release.
 */
export function assertFormValues(values: unknown, config: Config, name: string): void {
  const anyRelease = JSON.stringify([{ key: 'release', operator: 'Exists' }])
  const named: unknown = JSON.parse(JSON.stringify(values), (key, value: Record<string, object>) =>
    key === 'labelSelector' && JSON.stringify(value['matchExpressions']) === anyRelease
      ? { matchLabels: { ...value['matchLabels'], release: name } }
      : value,
  )
  deepStrictEqual(named, structuredClone(viewOf(formFor(config, name)).minimalOverrides))
}
