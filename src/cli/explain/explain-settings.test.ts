import { describe, expect, test } from 'vitest'
import { tryRun } from '../try-run.fixture.ts'

describe('explain for settings', { timeout: 120_000 }, () => {
  test.each([
    [
      ['controlPlane.statefulSet.highAvailability.replicas'],
      /^Type: +integer\nDefault: +1\nLicence: +none\nVersions: all.*^ {2}ha-sqlite-replicas /ms,
    ],
    [
      ['integrations.certManager'],
      /^Default: +enabled: false\nLicence: .*tier Dev.*^Versions: 0\.22 to .*^ {2}enabled /ms,
    ],
    [['controlPlane.statefulSet.resources.limits.memory'], /^Default: +\dGi$/m],
    [['controlPlane.statefulSet.resources.requests.memory'], /^ +2,500 +3\.5Gi, 7Gi +4Gi, 8Gi$/m],
    [['controlPlane.distro.k0s.enabled'], /does not have this setting\nVersions: 0\.20 to 0\.25$/m],
    [['controlPlane.distro.k0s.enabled', '--chart', '0.24'], /^Default: +false$/m],
    ['why does kubectl top not work'.split(' '), /^integrations\.metricsServer /],
    [['secrets from host'], /^sync\.fromHost\.secrets /],
    [['sleep'], /^Licence: .*tier Dev/m],
    [['sync.toHost.customResources'], /^Licence: .*tier Free/m],
    [['pdb'], /podDisruptionBudget.*^ {2}pdb-both /ms],
  ])('explains %j', async (args, expected) => {
    const { code, out } = await tryRun(['explain', ...args])
    expect(code).toBe(0)
    expect(out).toMatch(expected)
  })

  test.each([
    [['sync.toHost.ingreses'], /unknown setting .*similar: sync\.toHost\.ingresses/],
    [['zebra', 'giraffe'], /no setting or rule matches/],
    [['ingress-gone-for-good'], /unknown rule/],
    [['sleep', '--chart', '9.9'], /unknown chart version/],
  ])('rejects %j', async (args, message) => {
    const { code, out, err } = await tryRun(['explain', ...args])
    expect({ code, out }).toEqual({ code: 2, out: '' })
    expect(err).toMatch(message)
  })
})
