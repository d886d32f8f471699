import * as fc from 'fast-check'
import { test } from './page.ts'
import { type Visit, walks } from './wander/actions.ts'
import { wander } from './wander/visitor.ts'
import { isExhaustive, seed } from '../src/testing/test-depth.setup.ts'

// After any sequence of actions: nothing moves while someone types, a control keeps its kind, Tab goes to the
// next field, and nothing overlaps. `TEST_DEPTH=full SEED=7 npm run test:browser -- wander` tries random
// sequences.

const screens = [
  { width: 1440, height: 900 },
  { width: 1280, height: 720 },
  { width: 390, height: 844 },
]

const replicas = 'controlPlane.statefulSet.highAvailability.replicas'
const lease = 'controlPlane.statefulSet.highAvailability.leaseDuration'
const size = 'controlPlane.backingStore.etcd.deploy.statefulSet.persistence.volumeClaim.size'

/** Sequences that have broken a law. */
const known: readonly Visit[] = [
  { step: 'persistence', actions: [{ does: 'retype in the editor', anchor: size, text: '20Gi' }] },
  {
    step: 'high-availability',
    actions: [
      { does: 'type', anchor: 'controlPlane.statefulSet.resources.requests.cpu', text: '750m', key: 'Tab' },
      // The row above this field gets shorter, and the page cannot scroll up any further.
      { does: 'type', anchor: lease, text: '70', key: 'Enter' },
      { does: 'retype in the editor', anchor: replicas, text: '5' },
      { does: 'retype in the editor', anchor: replicas, text: '[a]' },
    ],
  },
]

test('the laws hold in the sequences that once broke them', async ({ wizard, page }) => {
  await page.setViewportSize({ width: 1440, height: 900 })
  await wander(wizard, known)
})

for (const screen of isExhaustive ? screens : []) {
  // A browser is too slow for shrinking. The report names each action instead.
  const sampled = await fc.sample(walks(5, 6), {
    seed: seed + screen.width,
    numRuns: 2,
  })
  for (const [index, visits] of sampled.entries())
    test(`the laws hold at ${screen.width} px in walk ${index + 1} of seed ${seed}`, async ({
      wizard,
      page,
    }) => {
      await page.setViewportSize(screen)
      await wander(wizard, visits)
    })
}
