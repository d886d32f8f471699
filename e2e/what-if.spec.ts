import { linkOf } from './hostile.ts'
import { faultsIn } from './looks.ts'
import { expectFit } from './overflow.ts'
import { expect, test, type Wizard } from './page.ts'

/** Selects the highly available preset for three nodes in three zones. */
async function makeHighlyAvailable(wizard: Wizard): Promise<void> {
  const { page } = wizard
  await page.getByRole('radio', { name: /^Highly available/ }).check({ force: true })
  await page.getByRole('radio', { name: 'EKS' }).check({ force: true })
  await page
    .getByRole('navigation')
    .getByRole('button', { name: /^Host cluster/ })
    .click()
  await page.getByRole('textbox', { name: 'Nodes', exact: true }).fill('3')
  await page.getByRole('textbox', { name: 'Zones', exact: true }).fill('3')
  await page.keyboard.press('Escape')
}

test('switching a node off shows the same results as the table', async ({ wizard, page }) => {
  await page.setViewportSize({ width: 1440, height: 900 })
  await wizard.open()
  await wizard.whole()
  await makeHighlyAvailable(wizard)
  const picture = page.getByRole('region', { name: 'What will run' })
  await expect(picture).toContainText('Survives one failed node')
  const node = { name: 'Zone a · node 1: Control plane, etcd, CoreDNS. Switch off' }
  await picture.getByRole('button', node).click()
  await expect(picture).toContainText('Without node 1, the API recovers within 75 s')
  await picture.getByRole('button', { name: /node 2/ }).click()
  await expect(picture.getByRole('status')).toHaveText(
    'etcd has 1 of 3 members, and needs 2. DNS is down too.',
  )
  await picture.getByRole('button', { name: 'What if…' }).click()
  await expect(wizard.heading).toBeFocused()
  await page.getByRole('main').getByRole('button', node).click()
  await expect(wizard.heading).toHaveText('If node 1 fails, the API keeps working')
  const answers = page.getByRole('region', { name: 'What still works' })
  await expect(answers).toContainText('Start late, by up to about 2 minutes')
  await expect(page.getByRole('listitem').filter({ hasText: 'machine must be powered off.' })).toContainText(
    'kubectl taint node NODE node.kubernetes.io/out-of-service=nodeshutdown:NoExecute',
  )
  const row = page.getByRole('row', { name: /^Node 1 or 2, or zone a or b/ })
  await expect(row).toHaveAttribute('aria-current', 'true')
  await expect(row).toContainText('some fail, up to 75 s')
  await page.getByRole('button', { name: 'All etcd volumes' }).click()
  await expect(wizard.heading).toHaveText('All etcd volumes: all data is lost')
  await expect(answers).toContainText('Are deleted, possibly with their volumes')
})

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
  await expect(headline).toHaveText('Line 12: "memroy" is not a resource')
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
