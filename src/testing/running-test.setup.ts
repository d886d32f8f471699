import { beforeEach } from 'vitest'
import { setRunningTest } from './system-tools.setup.ts'

beforeEach(({ task, skip }) => {
  setRunningTest({ task, skip })
  return () => setRunningTest(null)
})
