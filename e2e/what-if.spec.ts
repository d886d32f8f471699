import { linkOf } from './hostile.ts'
import { faultsIn } from './looks.ts'
import { expectFit } from './overflow.ts'
import { expect, test } from './page.ts'

test('in a low window, the diagram keeps its nodes and its height, also with an error', async ({
  wizard,
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 720 })
  await wizard.open()
  await wizard.whole()
  const picture = page.getByRole('region', { name: 'What will run' })
  await expect(picture.getByRole('button', { name: /^Node 1/ })).toBeInViewport({ ratio: 1 })
  const height = async (): Promise<number | undefined> => (await picture.boundingBox())?.height
  await expect.poll(height).toBe(172)
  await page.locator('.monaco-editor .view-line', { hasText: 'cpu: 2000m' }).first().click()
  await page.keyboard.press('End')
  await page.keyboard.press('Enter')
  await page.keyboard.insertText('memroy: 8Gi')
  const headline = picture.getByRole('alert')
  await expect(headline).toHaveText('Line 13: "memroy" is not a resource')
  expect((await headline.boundingBox())?.height).toBeLessThan(24)
  expect(await height()).toBe(172)
})

/** Three etcd members on different nodes, but not necessarily in different zones. */
const apartByNode = {
  c: '0.36',
  k: { nodes: 6, zones: 3 },
  v: {
    controlPlane: {
      statefulSet: {
        highAvailability: { replicas: 3 },
        scheduling: {
          affinity: {
            podAntiAffinity: {
              requiredDuringSchedulingIgnoredDuringExecution: [
                {
                  labelSelector: { matchLabels: { app: 'vcluster', release: 'my-vcluster' } },
                  topologyKey: 'kubernetes.io/hostname',
                },
              ],
            },
          },
        },
      },
      backingStore: { etcd: { embedded: { enabled: true } } },
      coredns: { deployment: { replicas: 2 } },
    },
  },
}

test('a zone can be switched off and a scheduling rule added with the keyboard only', async ({
  wizard,
  page,
}) => {
  await wizard.openLink(linkOf(JSON.stringify(apartByNode)))
  await wizard.whole()
  const opener = page.getByRole('button', { name: 'What if…' })
  await opener.focus()
  await page.keyboard.press('Enter')
  await expect(wizard.heading).toHaveText('What if something fails?')
  await expect(wizard.heading).toBeFocused()
  // After the heading, Tab reaches "Close" and the first zone.
  await page.keyboard.press('Tab')
  await page.keyboard.press('Tab')
  await expect(page.getByRole('button', { name: /^Zone a · 2 nodes/ })).toBeFocused()
  await page.keyboard.press('Space')
  await expect(wizard.heading).toHaveText('If zone a fails, the API stops')
  await expect(page.getByText('No rule keeps the pods in different zones.')).toBeVisible()
  await page.getByRole('button', { name: 'Add a rule' }).focus()
  await page.keyboard.press('Enter')
  await expect(page.getByText('No rule keeps the pods in different zones.')).toHaveCount(0)
  await page.keyboard.press('Escape')
  await expect(opener).toBeFocused()
  await expect(page.getByRole('region', { name: 'What will run' })).toContainText('Survives one failed node')
  expect(await wizard.values()).toContain('whenUnsatisfiable: DoNotSchedule')
})

for (const width of [1440, 390])
  test(`axe finds nothing in the large view, ${width} pixels wide`, async ({ wizard, page }) => {
    await page.setViewportSize({ width, height: 900 })
    await wizard.open('what-if')
    await page.getByRole('button', { name: 'One etcd volume' }).click()
    expect(await faultsIn(page)).toEqual([])
    await expectFit(page)
  })
