import { expect, test } from 'vitest'
import { formatSummaryMarkdown } from './markdown.ts'
import { rowOf, summaryWith } from './summary.fixture.ts'

test('groups the stated rows under headings, and ends with the remarks', () => {
  const answers = [
    ...['start', 'host', 'install', 'findings'].map((step) => rowOf(step, 'Yes', { stepId: step })),
    rowOf('Optional', 'On', { stepId: 'access', secondaryText: 'why' }),
    rowOf('Reviewed', 'Off', { summaryOptions: { isAlwaysListed: true } }),
    rowOf('Implied', 'On', { isImplied: true }),
    rowOf('Store', 'etcd', { stepId: 'backing-store' }),
    rowOf('Other', 'On', { stepId: 'settings' }),
  ]
  expect(formatSummaryMarkdown(summaryWith({ answers }), ['One.', '*Two*'])).toBe(`## shop

### Control plane

- **Store:** etcd
- **Other:** On

### Operation

- **Optional:** On (why)
- **Reviewed:** Off

### Installation

- **start:** Yes
- **host:** Yes
- **install:** Yes
- **findings:** Yes

One.

\\*Two\\*
`)
})

test('only YAML of several lines becomes a code block, inside its list item', () => {
  const alsoSet = [
    rowOf('List', '- a\n- b', { isCode: true, secondaryText: 'path' }),
    rowOf('Size', '5Gi', { isCode: true }),
    rowOf('Text', 'a\nb'),
  ]
  expect(formatSummaryMarkdown(summaryWith({ unexplainedSettings: alsoSet }))).toBe(`## shop

### Also set

- **List:** (path)
  \`\`\`yaml
  - a
  - b
  \`\`\`
- **Size:** 5Gi
- **Text:** a b
`)
})

test('unknown text and the reasons for accepted findings stay out', () => {
  const values = { env: [{ name: 'PIN', value: '4821' }], id: 'Zk3vQ9xT7mWb' }
  const answers = [
    rowOf('Variables', '- name: PIN\n  value: "4821"', { isCode: true }),
    rowOf('Client', 'ID Zk3vQ9xT7mWb'),
    rowOf('Accepted', 'a-rule', { id: 'mute/a-rule', secondaryText: 'pelican' }),
  ]
  const markdown = formatSummaryMarkdown(summaryWith({ answers, values }))
  expect(markdown).toContain('name: PIN')
  expect(markdown).not.toMatch(/4821|Zk3v|pelican/)
})

test('the name stays readable if unknown text repeats it', () => {
  const values = { controlPlane: { statefulSet: { env: [{ name: 'ENV', value: 'team-search-prod' }] } } }
  const answers = [rowOf('Name', 'team-search-prod in the namespace oak')]
  const format = (names: string[]) => formatSummaryMarkdown(summaryWith({ answers, values, names }))
  expect(format(['team-search-prod', 'oak'])).toContain('team-search-prod in the namespace oak')
  expect(format(['oak'])).toContain('REPLACE-ME in the namespace oak')
})

test('the titles of errors and warnings come first, escaped and counted', () => {
  const findings = [
    { severity: 'warning', title: 'No memory limit' },
    { severity: 'info', title: 'A note' },
    { severity: 'error', title: 'Ask @platform for *any* class' },
    { severity: 'warning', title: 'No memory limit' },
  ] as const
  const answers = [rowOf('Store', 'etcd', { stepId: 'backing-store' })]
  expect(formatSummaryMarkdown(summaryWith({ answers }), [], findings)).toContain(`## shop

### Errors

- Ask <code>@</code>platform for \\*any\\* class

### Warnings

- No memory limit (2)

### Control plane`)
})
