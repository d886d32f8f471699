import type { Locator, Page } from '@playwright/test'
import { expect, test, type Wizard } from './page.ts'

const etcdClaim = 'controlPlane.backingStore.etcd.deploy.statefulSet.persistence.volumeClaim'

/** Leaves the focus where it is. */
async function readFile({ page, output }: Wizard): Promise<string> {
  await page.evaluate(() => navigator.clipboard.writeText(''))
  await output.getByRole('button', { name: /^Cop/ }).dispatchEvent('click')
  const read = () => page.evaluate(() => navigator.clipboard.readText())
  await expect.poll(read).not.toBe('')
  return read()
}

/** Reading the file takes a click, which ends a gesture. So the second round plays them without reading. */
async function expectOneStepEach(
  wizard: Wizard,
  gestures: readonly (() => Promise<unknown>)[],
): Promise<void> {
  const { page } = wizard
  const click = (name: string) => () => page.getByRole('banner').getByRole('button', { name }).click()
  const press = (key: string) => () => page.keyboard.press(key)
  async function expectFiles(move: () => Promise<void>, expectedFiles: readonly string[]): Promise<void> {
    for (const file of expectedFiles) {
      await move()
      expect(await readFile(wizard)).toBe(file)
    }
  }
  const files = [await readFile(wizard)]
  for (const gesture of gestures) {
    await gesture()
    files.push(await readFile(wizard))
    expect(files.at(-1)).not.toBe(files.at(-2))
  }
  const [earlierFiles, laterFiles] = [files.slice(0, -1).toReversed(), files.slice(1)]
  await expectFiles(click('Undo'), earlierFiles)
  await expectFiles(click('Redo'), laterFiles)
  await expectFiles(click('Undo'), earlierFiles)
  for (const gesture of gestures) await gesture()
  await expectFiles(press('ControlOrMeta+z'), earlierFiles)
  await expectFiles(press('ControlOrMeta+Shift+z'), laterFiles)
}

async function paste(page: Page, box: Locator, text: string): Promise<void> {
  await page.evaluate((copied) => navigator.clipboard.writeText(copied), text)
  await box.press('ControlOrMeta+v')
}

async function retype(box: Locator, text: string): Promise<void> {
  await box.press('ControlOrMeta+a')
  await box.pressSequentially(text, { delay: 20 })
}

test.use({ permissions: ['clipboard-read', 'clipboard-write'] })

test('each gesture in each kind of control is one undo step @journey', async ({ wizard, page }) => {
  const main = page.getByRole('main')
  const play = (kind: string, ...gestures: (() => Promise<unknown>)[]) =>
    test.step(kind, () => expectOneStepEach(wizard, gestures))
  const click = (role: 'button' | 'radio' | 'switch' | 'checkbox', name: string | RegExp) => () =>
    main.getByRole(role, { name }).first().click()
  const type = (box: Locator, text: string) => async () => {
    await retype(box, text)
    await box.press('Tab')
  }
  const pasteOver = (box: Locator, text: string) => async () => {
    await box.press('ControlOrMeta+a')
    await paste(page, box, text)
  }
  await wizard.open('start')
  await wizard.whole()
  await play('card', click('radio', /EKS/))
  const name = main.getByRole('textbox', { name: 'Name', exact: true })
  await type(name, 'my-vcluster')()
  await page.keyboard.press('ControlOrMeta+z')
  await expect(main.getByRole('radio', { name: /EKS/ }).first()).not.toBeChecked()
  await page.keyboard.press('ControlOrMeta+y')
  await play('name', type(name, 'shop'), pasteOver(name, 'team-a '))

  await wizard.step('High availability')
  const more = click('button', 'More Control-plane replicas')
  const arrowUp = () => main.getByRole('spinbutton', { name: 'CoreDNS replicas' }).press('ArrowUp')
  await play('stepper', more, more, arrowUp, arrowUp)
  await play('question', click('switch', /^Recover faster/), click('switch', /^Recover faster/))

  await wizard.step('Persistence')
  const size = wizard.input(`${etcdClaim}.size`)
  const typeAndCorrect = async () => {
    await type(size, '80Gi')()
    await type(size, '9 GB')()
    await type(size, '80Gi')()
  }
  await play(
    'text',
    type(size, '50Gi'),
    typeAndCorrect,
    () => retype(size, '6'),
    () => paste(page, size, 'Ti'),
  )
  const choose = (storageClass: string) => async () => {
    await wizard.input(`${etcdClaim}.storageClass`).click()
    await page.getByRole('option', { name: new RegExp(`^${storageClass}`) }).click()
  }
  await play('suggestion and fix', choose('io2'), choose('sc1'), click('button', 'Use gp3'))
  await play('options', click('radio', 'Delete'), click('radio', 'Retain'))
  await play('switch', click('switch', 'Persistent volume'), click('switch', 'Persistent volume'))
  await wizard.reveal(`${etcdClaim}.accessModes`)
  await play('checkboxes', click('checkbox', 'ReadWriteMany'), click('checkbox', 'ReadWriteOncePod'))
  await wizard.reveal('controlPlane.statefulSet.persistence.addVolumes')
  const box = wizard.input('controlPlane.statefulSet.persistence.addVolumes')
  await play(
    'YAML box',
    type(box, '- name: a\nemptyDir: {}'),
    pasteOver(box, 'persistence:\n  addVolumes:\n    - name: b\n      emptyDir: {}\n'),
  )
  await expect(box).toHaveValue(/^- name: b\n {2}emptyDir/)

  await wizard.step('Pods and images')
  const pasteLabels = async () => {
    await click('button', 'Add label')()
    await paste(page, page.locator(':focus'), 'a: 1\nb: 2\nc: 3')
  }
  await play('rows', pasteLabels, click('button', 'Remove label 2'), click('button', /^Reset/))

  await wizard.step('Scheduling')
  const select = (label: string) => async () => {
    await main.getByRole('table').getByRole('combobox').first().focus()
    await page.locator(':focus').selectOption({ label })
  }
  await play('select', select('None'), select('Preferred'))
})

test("the browser's undo takes back only the present typing", async ({ wizard, page }) => {
  await wizard.open('persistence')
  await wizard.whole()
  const [size, storageClass] = [wizard.input(`${etcdClaim}.size`), wizard.input(`${etcdClaim}.storageClass`)]
  await retype(size, '80Gi')
  await storageClass.press('x')
  await page.keyboard.press('ControlOrMeta+z')
  await expect(storageClass).toHaveValue('')
  await page.keyboard.press('ControlOrMeta+z')
  await expect(size).toHaveValue('10Gi')

  await retype(size, '70Gi')
  await paste(page, storageClass, 'not valid')
  await page.keyboard.press('ControlOrMeta+z')
  await expect(storageClass).toHaveValue('')
  await expect(size).toHaveValue('70Gi')

  const search = page.getByRole('banner').getByRole('combobox')
  await search.press('ControlOrMeta+z')
  await expect(search).toBeFocused()
  await expect(size).toHaveValue('70Gi')
  expect(await wizard.values()).toContain('size: 70Gi')

  await wizard.reveal('controlPlane.statefulSet.persistence.addVolumes')
  const box = wizard.input('controlPlane.statefulSet.persistence.addVolumes')
  await paste(page, box, 'addVolumes:\n  not: a list')
  await expect(box).toHaveValue(/not: a list/)
  await page.keyboard.press('ControlOrMeta+z')
  await expect(box).toHaveValue('')
})

test('Ctrl+Z takes back invalid text that was left, and not the change before it', async ({
  wizard,
  page,
}) => {
  await wizard.open('start')
  await wizard.whole()
  await page.getByRole('radio', { name: /EKS/ }).first().click()
  await wizard.step('Persistence')
  const size = wizard.input(`${etcdClaim}.size`)
  await size.press('End')
  await page.keyboard.type('x')
  await page.keyboard.press('Tab')
  await expect(size).toHaveAttribute('aria-invalid', 'true')
  await page.keyboard.press('ControlOrMeta+z')
  await expect(size).toHaveValue('10Gi')
  expect(await readFile(wizard)).toContain('EKS')
})

test('Ctrl+Z takes back a paste into unfinished text alone', async ({ wizard, page }) => {
  await wizard.open('pods-and-image')
  await wizard.whole()
  await page.getByRole('button', { name: 'Add label' }).first().click()
  await page.keyboard.type('team')
  const value = page.getByRole('textbox', { name: 'label 1: value' })
  await paste(page, value, 'wrong')
  await page.keyboard.press('ControlOrMeta+z')
  await expect(value).toHaveValue('')
  await expect(value).toBeFocused()
  await expect(page.getByRole('textbox', { name: 'label 1: key' })).toHaveValue('team')
  expect(await readFile(wizard)).not.toContain('wrong')
})

test('Ctrl+Z takes back a row from its value to its key', async ({ wizard, page }) => {
  await wizard.open('pods-and-image')
  await wizard.whole()
  await page.getByRole('button', { name: 'Add label' }).first().click()
  const key = page.getByRole('textbox', { name: 'label 1: key' })
  await key.press('a')
  await page.getByRole('textbox', { name: 'label 1: value' }).press('b')
  await page.keyboard.press('ControlOrMeta+z')
  await page.keyboard.press('ControlOrMeta+z')
  await expect(key).toHaveValue('')
})
