import { expect, test } from 'vitest'
import { applyPatch } from '../../../apply.ts'
import { type Config, defaultConfig } from '../../../config.ts'
import { derive } from '../../../derive.ts'
import type { JsonObject } from '../../../text/json.ts'
import { loadChartOfMinor } from '../../../chart/load-version.ts'

const version = await loadChartOfMinor('0.36')

function view(overrides: JsonObject) {
  if (!version) throw new Error('no chart 0.36')
  const config: Config = { ...defaultConfig, overrides }
  const found = derive(config, version)
  const errors = found.findings.filter(({ severity }) => severity === 'error')
  return { config, rejections: found.helmRejections, errors, version }
}
const host = (text: string): JsonObject => ({
  experimental: { deploy: { host: { manifestsTemplate: text } } },
})

test.each<{ name: string; overrides: JsonObject; path: string }>([
  {
    name: 'a section that is null',
    overrides: { controlPlane: { ingress: null } },
    path: 'controlPlane.ingress',
  },
  { name: 'a section above it', overrides: { sync: { toHost: null } }, path: 'sync.toHost' },
  {
    name: 'a Service without a type',
    overrides: { controlPlane: { service: { spec: { type: null } } } },
    path: 'controlPlane.service.spec',
  },
  {
    name: 'a template that fails',
    overrides: host('{{ .Values.nothing.here }}'),
    path: 'experimental.deploy.host.manifestsTemplate',
  },
])('reports $name once, with a fix that lets the chart render', ({ overrides, path }) => {
  const { config, rejections, errors, version: loaded } = view(overrides)
  expect(rejections).toHaveLength(1)
  expect(errors.map(({ rule }) => rule)).toEqual(['chart-refuses'])
  const [error] = errors
  expect(error?.paths.map((at) => at.join('.'))).toEqual([path])
  expect(error?.message).not.toContain('\n')
  const cured = applyPatch(config, error?.fix?.patch ?? {})
  expect(derive(cured, loaded).helmRejections).toEqual([])
})

test.each<{ overrides: JsonObject; rule: string }>([
  {
    overrides: { controlPlane: { statefulSet: { persistence: { binariesVolume: [] } } } },
    rule: 'binaries-volume',
  },
  { overrides: host('a: b: c'), rule: 'host-manifests-yaml' },
])('$rule replaces the general finding', ({ overrides, rule }) => {
  expect(view(overrides).errors.map((error) => error.rule)).toEqual([rule])
})
