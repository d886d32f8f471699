import { expect, test, cursorKeys, editorVisitor } from './page.ts'

test.use(editorVisitor)
test.skip(process.platform === 'darwin', 'These are the keys of Windows')

test('the keys of VS Code work, and keep the answers that were set aside', async ({ wizard, page }) => {
  await wizard.open('persistence')
  await wizard.whole()
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
  const sizePath = 'controlPlane.backingStore.etcd.deploy.statefulSet.persistence.volumeClaim.size'
  await wizard.fill(sizePath, '17Gi')
  await wizard.step('Backing store')
  await page.getByRole('radio', { name: /SQLite/ }).click()
  const readTab = () =>
    page.evaluate(
      () =>
        Object.values(sessionStorage)
          .filter((text) => text.startsWith('{"config"'))
          .map((text) => JSON.parse(text).config)[0],
    )
  await expect.poll(async () => (await readTab())?.aside?.length).toBeGreaterThan(0)
  const { aside } = await readTab()
  const press = async (keys: string) => {
    for (const key of keys.split(' ')) await page.keyboard.press(key)
  }
  const expectEnd = (text: string) =>
    expect.poll(async () => (await readTab()).text.slice(-text.length)).toBe(text)

  await page.getByTestId('code-pane').locator('textarea, .native-edit-context').first().focus()
  await press(cursorKeys.toEnd)
  await page.keyboard.type('global:\nlist:\n- key: one two\nnext: 1')
  await expectEnd('    - key: one two\n      next: 1')
  await press('ArrowUp End Control+ArrowLeft Control+Backspace Shift+Alt+ArrowDown Alt+ArrowDown')
  await expectEnd('    - key: two\n      next: 1\n    - key: two')
  await press('Shift+ArrowUp Control+/')
  await expectEnd('    #   next: 1\n    # - key: two')
  await press('Control+/ Shift+ArrowUp Control+] Escape')
  await expectEnd('      - key: two\n        next: 1\n      - key: two')
  await press('End Control+Alt+ArrowDown 2 Escape 3')
  await expectEnd('      - key: two23\n        next: 12\n      - key: two')
  await press('Escape ArrowDown Control+c Control+v')
  await expectEnd('        next: 12\n        next: 12\n      - key: two')
  await press('Control+g 2 Enter')
  await page.keyboard.type('# second ')
  await expect.poll(async () => (await readTab()).text.split('\n')[1]).toMatch(/^# second #/)
  await press('Enter')
  await expect.poll(async () => (await readTab()).text.split('\n')[1]).toMatch(/^# second ?$/)
  expect((await readTab()).aside).toEqual(aside)
})
