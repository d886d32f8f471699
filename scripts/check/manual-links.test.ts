import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { dirname, join, normalize } from 'node:path'
import { expect, test } from 'vitest'

const root = join(import.meta.dirname, '../..')
const manual = [
  ...readdirSync(root).filter((name) => name.endsWith('.md')),
  ...readdirSync(join(root, 'docs'))
    .filter((name) => name.endsWith('.md'))
    .map((name) => `docs/${name}`),
]
const textOf = (file: string): string =>
  readFileSync(join(root, file), 'utf8').replaceAll(/^```[\s\S]*?^```/gm, '')

/** Converts a heading to its anchor as GitHub does: lower case, without punctuation, spaces as hyphens. */
const toAnchor = (title: string): string =>
  title
    .toLowerCase()
    .replaceAll(/[^\p{L}\p{N}\s_-]/gu, '')
    .replaceAll(/\s/g, '-')

/** Lists the anchors of a file: those of its headings, and those that stand in for headings that moved. */
const anchorsIn = (file: string): readonly string[] => [
  ...[...textOf(file).matchAll(/^#+ (.*)$/gm)].map(([, title = '']) => toAnchor(title)),
  ...[...textOf(file).matchAll(/<a id="([^"]+)">/g)].map(([, id = '']) => id),
]

const links = manual.flatMap((file) =>
  [...textOf(file).matchAll(/\]\(([^)\s]+)\)/g)]
    .map(([, target = '']) => target)
    .filter((target) => !/^[a-z]+:/.test(target))
    .map((target) => [file, target] as const),
)

test('the manual has links within itself', () => expect(links.length).toBeGreaterThan(20))

test.each(links)('%s: the link %s leads to a file and a heading', (file, target) => {
  const [path = '', anchor = ''] = target.split('#')
  const to = path === '' ? file : normalize(join(dirname(file), path))
  expect(existsSync(join(root, to))).toBe(true)
  expect(['', ...anchorsIn(to)]).toContain(anchor)
})

/** People have linked to these headings of release 1.4.0. */
const releasedAnchors = {
  'docs/page.md': `create-a-virtual-cluster harden-shared-nodes install-several-virtual-clusters install-with-secrets
    choose-nodes choose-how-many-nodes-may-fail set-ups-of-several-settings http-proxy fips-images
    backups alerts sign-in-and-audit-log dns-zones-and-cloud-identity variables-from-secrets
    try-things-out read-the-manifests fix-findings check-against-the-host-cluster simulate-a-failure
    change-or-upgrade-a-running-virtual-cluster troubleshoot save-compare-and-share`,
  'docs/command-line.md': `installation input-files check-values fixes settings-that-moved folders check-against-the-host-cluster
    plan-a-change-or-an-upgrade checks-before-the-first-upgrade upgrades-across-versions
    values-in-other-files changes-of-identity upgrade-many-virtual-clusters repositories
    changes-of-a-repository diagnose-an-error use-it-in-scripts-and-ci exit-codes
    output-in-ci-logs-and-comments batch-mode`,
}

test.each(Object.entries(releasedAnchors))('%s keeps the anchors of earlier releases', (file, anchors) => {
  expect(anchors.split(/\s+/).filter((anchor) => !anchorsIn(file).includes(anchor))).toEqual([])
})

/** Released commands and workflows print these, and `docs/rules.md#ID` for each rule. */
const printedAddresses = [
  'docs/backups.md#the-namespace-is-gone',
  'docs/editors.md',
  'docs/recipes.md#add-a-version-of-the-chart',
  'docs/team-rules.md',
]

test.each(printedAddresses)('the printed address %s exists', (address) => {
  const [file = '', anchor = ''] = address.split('#')
  expect(['', ...anchorsIn(file)]).toContain(anchor)
})
