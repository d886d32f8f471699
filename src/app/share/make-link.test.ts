import { expect, test } from 'vitest'
import { applyPatch, decodeLink, defaultConfig, type Config } from '../../core/index.ts'
import { acted, clicked, controlsOf, firstVisit, viewOf } from '../../wizard/actions/wander.fixture.ts'
import { previewLink } from './make-link.ts'

const linkTo = (config: Config) => previewLink({ config, view: viewOf(config) })

test.each(['kind', 'eks', 'openshift'])('every starting point on %s is shared with one click', (platform) => {
  const config = clicked(firstVisit(), `platform: ${platform}`)
  const presets = controlsOf(config).find(({ name }) => name === 'preset')?.answers
  expect(presets?.flatMap((id) => linkTo(clicked(config, `preset: ${id}`)).optionalTexts)).toEqual([])
})

test.each([
  ['platform: eks', 'etcd-backups: s3'],
  ['platform: gke', 'etcd-backups: volume', 'chart: 0.33', 'failures: two'],
])(
  'a link with backups, alerts and three names fits into a chat, and has the file as it was: %s',
  (...answers) => {
    const fleet = { kind: 'several', names: ['payments', 'search', 'mobile'], repository: '' } as const
    const form = acted(clicked(firstVisit(), ...answers, 'alerts: on'), { type: 'name', name: 'shop' })
    const config = applyPatch(form, { cluster: { fleet, tool: 'flux' } })
    const { fragment, optionalTexts } = linkTo(config)
    expect(optionalTexts).toEqual([])
    expect(`https://example.github.io/vcluster-wizard/#${fragment}`.length).toBeLessThanOrEqual(600)
    expect(decodeLink(fragment, defaultConfig)).toMatchObject({
      config: { text: viewOf(config).valuesYaml, cluster: { fleet } },
    })
  },
)
