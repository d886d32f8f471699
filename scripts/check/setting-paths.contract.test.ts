import { expect, test } from 'vitest'
import { findSimilarName, isCertainTypo } from '../../src/core/chart/catalog/fields.ts'
import { loadKnownSettingsTree, loadSettingLifetimes } from '../../src/core/chart/catalog/lifetimes.ts'
import kubernetesTypes from '../../src/core/chart/facts/kubernetes/types.json'
import { settingRemovedInPatch } from '../../src/core/chart/facts/patch-settings.ts'
import { readSources, type Sources } from '../test/runner/imports.ts'
import { listLiteralPaths, type LiteralPath } from './setting-paths.fixture.ts'

// A misspelt path reads as "not set", which no compiler and few tests notice.

/** The settings of all catalogs. */
const settings = await loadKnownSettingsTree()

const knownNames = [...new Set(JSON.stringify([await loadSettingLifetimes(), kubernetesTypes]).match(/\w+/g))]
const isMisspeltName = (key: string): boolean =>
  /^[a-z]\w+$/.test(key) &&
  !knownNames.includes(key) &&
  knownNames.some(
    (name) => isCertainTypo(key, name) || (key.length < 6 && findSimilarName(key, [name]) !== null),
  )

const exceptions = [
  settingRemovedInPatch.path,
  // A frequent mistake, which `pdb-spec-key` reports.
  'controlPlane.advanced.podDisruptionBudget.spec',
  // A value of the chart of vCluster Platform.
  'config.loftHost',
  // A list of three sections.
  'sleepMode.sleep.deletion',
]

/** These get a path from the top of the values, or of a Kubernetes object. */
const pathReaderPattern =
  /^(?:splitDottedPath|paths?|\w+Paths?|readSetting|(?:whenS|s)etting[A-Z]\w+|context\.getValue)$/
const valuesPattern = /^(?:context\.|view\.)?(?:values|overrides|effectiveValues)$/

function isUnknownSetting({ file, path, reader, source }: LiteralPath): boolean {
  const keys = path.split('.')
  const readsValues = /^(?:read\.|get)/.test(reader) && valuesPattern.test(source)
  // The tables of integrations have paths within their own section `sync`.
  if (file.includes('/integration') && keys[0] === 'sync') return false
  const isPath = pathReaderPattern.test(reader)
  let node = settings
  for (const [index, key] of keys.entries()) {
    // Within lists and free maps, and after a variable, a key must at least exist somewhere.
    if (node.children.size === 0 || node.children.has('[]') || /[*?]|^\d+$/.test(key))
      return (readsValues || isPath) && keys.slice(index).some(isMisspeltName)
    const child = node.children.get(key) ?? node.children.get('*')
    if (!child) {
      if (readsValues || index > (isPath ? 0 : 1)) return true
      // Any other text may be an API group or a relative path, so only a near miss counts.
      return [...node.children].some(([name, { children }]) =>
        index > 0
          ? isCertainTypo(key, name)
          : children.has(keys[1] ?? '') && findSimilarName(key, [name]) !== null,
      )
    }
    node = child
  }
  return false
}

const listUnknownPaths = (sources: Sources): readonly string[] =>
  listLiteralPaths(sources)
    .filter((literal) => isUnknownSetting(literal) && !exceptions.includes(literal.path))
    .map(({ file, path }) => `${file}: ${path}`)

test('every path of a setting in the sources exists in some chart version', () => {
  const sources = [...readSources()].filter(
    ([file, text]) =>
      /^src\/(?!core\/text|.*legacy|.*\.(?:test|fixture|arbitrary)\.)/.test(file) &&
      /Path|\bread\.|['`}]\w*\.[a-z]/.test(text),
  )
  expect(listUnknownPaths(new Map(sources))).toEqual([])
}, 60_000)

test.each([
  "read.isTrue(context.values, ['ownNodes', 'enabled'])",
  "const section = 'sync.toHost'; splitDottedPath(`${section}.widgets.${key}`)",
  "const finding = { paths: [[...valuePaths.dns, 'replicas']] }",
  "const selectorPath = [...workload.schedulingPath, 'nodeSelecter']",
  "const table = ['controlPlane.proxy', 'contolPlane.service']",
])('the unknown path in %s is found', (code) => {
  const shared = "export const valuePaths = { dns: ['controlPlane', 'coredns'] } as const"
  expect(listUnknownPaths(new Map(Object.entries({ 'a.ts': code, 'b.ts': shared })))).toHaveLength(1)
})
