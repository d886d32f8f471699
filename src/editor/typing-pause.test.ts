import { expect, onTestFinished, test, vi } from 'vitest'
import { runAtTypingPause } from './typing-pause.ts'

test('a pause in typing begins only once the suggestions are closed', () => {
  let suggestionList: object | null = {}
  let pauseCount = 0
  vi.useRealTimers().useFakeTimers()
  vi.stubGlobal('document', { querySelector: () => suggestionList })
  onTestFinished(() => void vi.useRealTimers().unstubAllGlobals())
  runAtTypingPause(() => pauseCount++)
  vi.advanceTimersByTime(5000)
  expect(pauseCount).toBe(0)
  suggestionList = null
  vi.advanceTimersByTime(5000)
  expect(pauseCount).toBe(1)
})
