import { afterEach, expect, test, vi } from 'vitest'
import { questions } from '../questions/index.ts'
import { backingStoreQuestion } from '../steps/backing-store/choice.ts'
import { clicked, controlsOf, firstVisit } from './wander.fixture.ts'

afterEach(() => vi.restoreAllMocks())

test('taking an answer back needs few writes after many clicks', { timeout: 120_000 }, () => {
  const choices = new Set([
    backingStoreQuestion,
    ...questions.map((question) => question.delegation?.targetQuestion ?? question),
  ])
  const spies = [...choices].map((choice) => vi.spyOn(choice, 'applyAnswer'))
  const countWrites = () => spies.reduce((sum, { mock }) => sum + mock.calls.length, 0)
  const costly = /^(?:preset|platform|store|failures|nodes-|zones-|take-over|quota|pod-sec|audit|real|fips)/
  let config = clicked(firstVisit(), 'option.rootless: on')
  const writes: number[] = []
  for (let count = 1; count <= 40; count++) {
    const controls = controlsOf(config).filter(({ name }) => costly.test(name))
    const control = controls[count % controls.length]
    const answers = control?.answers.filter((answer) => answer !== control.chosen) ?? []
    config = clicked(config, `${control?.name}: ${answers[count % answers.length]}`)
    if (count % 20 > 0) continue
    const before = countWrites()
    clicked(config, 'option.rootless: off')
    writes.push(countWrites() - before)
  }
  expect(Math.max(...writes)).toBeLessThan(70)
})
