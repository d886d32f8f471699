import { readFileSync } from 'node:fs'
import { cursorKeys, editorVisitor, expect, test } from './page.ts'

test.use(editorVisitor)

const values = `# Small, vCluster 0.36.1
# Name shop, namespace team.
controlPlane:
  statefulSet:
    annotations:
      script: |
        echo one \\
          two
`

for (const { name, opened, saved } of [
  { name: 'LF', opened: '\n', saved: '\n' },
  { name: 'CRLF', opened: '\r\n', saved: '\r\n' },
  { name: 'CR CR LF', opened: '\r\r\n', saved: '\r\n' },
])
  test(`a file with ${name} has the right line ends after typing`, async ({ wizard, page }) => {
    await wizard.open('open')
    const buffer = Buffer.from(values.replaceAll('\n', opened))
    await page
      .locator('input[type=file]')
      .first()
      .setInputFiles({ name: 'values.yaml', mimeType: 'text/yaml', buffer })
    await page.getByRole('main').getByRole('button', { name: 'Open', exact: true }).click()
    await expect(wizard.heading).toHaveText('Changes to "shop"')
    await expect(page.getByRole('button', { name: 'Download the repaired file' })).toHaveCount(
      opened === saved ? 0 : 1,
    )
    await wizard.tab('values.yaml')
    await page.getByTestId('code-pane').click()
    await page.keyboard.press(cursorKeys.toEnd)
    await page.keyboard.type('# ok\n')
    const download = page.waitForEvent('download')
    await wizard.output.getByRole('button', { name: 'Download values.yaml' }).click()
    expect(readFileSync(await (await download).path(), 'utf8')).toBe(
      `${values}# ok\n`.replaceAll('\n', saved),
    )
  })
