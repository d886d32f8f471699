import { expect, test } from 'vitest'
import { diffValues, formatPath, type Config } from '../../core/index.ts'
import { sampleOf } from '../../testing/test-depth.setup.ts'
import { getDottedValue } from '../form/conditions.ts'
import {
  clicked,
  type Control,
  controlsOf,
  firstVisit,
  inputOf,
  resultOf,
  shownEntries,
  typed,
} from './wander.fixture.ts'

// Until the visitor chooses a starting point, the platform does.
const start = { ...firstVisit(), start: { ...firstVisit().start, isGiven: undefined } }

const settingIn = (config: Config, path: string) => getDottedValue(inputOf(config).view.effectiveValues, path)

/** The switches in All settings that the questions stand for, and those of the components. */
const settings = [
  ...new Set([
    ...shownEntries(inputOf(start)).flatMap((entry) =>
      'questionId' in entry && entry.questionId !== 'distribution' ? entry.paths.slice(0, 1) : [],
    ),
    ...['etcd.deploy', 'etcd.embedded', 'database.external'].map(
      (store) => `controlPlane.backingStore.${store}.enabled`,
    ),
    'controlPlane.coredns.enabled',
    'controlPlane.coredns.embedded',
    'privateNodes.enabled',
  ]),
].filter((path) => typeof settingIn(start, path) === 'boolean')

/** The table of synced kinds writes the same as All settings. */
const controlsIn = (config: Config): readonly Control[] => [
  ...controlsOf(config).filter(({ name }) => !name.startsWith('synced/')),
  ...settings
    .filter((path) => settingIn(config, path) !== undefined)
    .map((path) => ({
      name: path,
      answers: ['true', 'false'],
      chosen: String(settingIn(config, path) === true),
      click: (at: Config, answer: string) => typed(at, path, answer === 'true'),
    })),
]

const moves = controlsIn(start).flatMap((control) =>
  (control.name === 'chart' ? ['0.24', '0.33'] : control.answers)
    .filter((answer) => answer !== control.chosen)
    .map((answer) => {
      const alone = control.click(start, answer)
      return { title: `${control.name}: ${answer}`, control, answer, alone, controls: controlsIn(alone) }
    }),
)
type Move = (typeof moves)[number]

const controlOf = ({ control }: Move, all: readonly Control[]) =>
  all.find(({ name }) => name === control.name)

/** B is a new answer after A, and does not need another answer of A's control. */
const canFollow = (a: Move, b: Move): boolean =>
  controlOf(b, a.controls)?.answers.includes(b.answer) === true &&
  controlOf(b, a.controls)?.chosen !== b.answer &&
  controlOf(a, b.controls)?.chosen === a.control.chosen &&
  // With SQLite for three replicas or with two stores, this answer also decides the store.
  !(a.control.name.includes('backingStore.etcd') && b.control.name === 'failures') &&
  // Own volumes need storage classes, in one direction or the other.
  !(a.control.name === 'storage-classes' && b.control.name.includes('persistentVolumes'))

test.each(sampleOf(moves, 25))(
  '$title, then any other answer, and back equals that answer alone',
  { timeout: 120_000 },
  (a) => {
    const faults = moves
      .filter((b) => canFollow(a, b))
      .flatMap((b) => {
        const both = b.control.click(a.alone, b.answer)
        const back = a.control.click(both, a.control.chosen ?? '')
        // B may have replaced A, so that there is nothing to take back.
        if (diffValues(both.overrides, back.overrides).length === 0 && both.chart === back.chart) return []
        return diffValues(resultOf(b.alone), resultOf(back))
          .slice(0, 1)
          .map(({ path }) => `${b.title} differs in ${formatPath(path)}`)
      })
    expect(faults).toEqual([])
  },
)

test('several later answers and typed values stay, and the way back can be taken back too', () => {
  const later = (config: Config) =>
    typed(
      clicked(config, 'failures: two', 'quota: on', 'zones-etcd: always'),
      'policies.resourceQuota.quota.pods',
      77,
    )
  const withFips = later(clicked(start, 'fips: on'))
  expect(resultOf(clicked(withFips, 'fips: off'))).toEqual(resultOf(later(start)))
  expect(resultOf(clicked(withFips, 'fips: off', 'fips: on'))).toEqual(resultOf(withFips))
})
