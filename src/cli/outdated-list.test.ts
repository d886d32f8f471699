import { afterEach, expect, test, vi } from 'vitest'
import { tryRun } from './try-run.fixture.ts'

const release = `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: team, namespace: team}
spec: {chart: {spec: {chart: vcluster, version: 0.37.0}}}
`

afterEach(() => vi.useRealTimers())

async function runOn(day: string, line: string): Promise<string> {
  vi.setSystemTime(`${day}T09:00Z`)
  const { out, err } = await tryRun(line.split(' '), { 'release.yaml': release })
  return line === 'init' ? err : out
}

const upgrade = 'plan --from release.yaml --to release.yaml --chart 0.38'

test.each(['init', upgrade, 'plan release.yaml'])(
  '%s says that the list of versions is old only once it is, and then recommends none',
  async (line) => {
    expect(await runOn('2027-01-05', line)).not.toContain('The list of vCluster versions')
    const text = await runOn('2037-01-05', line)
    expect(text).toContain('The list of vCluster versions is from 20')
    expect(text).not.toContain('recommended')
  },
)
