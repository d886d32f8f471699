import { type DocumentedRule, documentedRules } from '../../../src/cli/explain/documented-rules.ts'

export const rulesPageFile = new URL('../../../docs/rules.md', import.meta.url)

const introduction = `# Rules

<!-- Generated from the rules by \`npm run generate:rules\`. Do not edit. -->

Every finding names one of these rules, unless it comes from your [team's rules](team-rules.md). Link to a rule with its ID:
\`docs/rules.md#etcd-replicas-even\`. \`vcluster-wizard explain etcd-replicas-even\` also shows examples, and whether there is a fix.

The severity is the usual one: a single finding may have another.
`

/** Keeps Markdown from reading parts of a text, such as `*` and `<name>`, as markup. */
const escapeMarkdown = (text: string): string => text.replaceAll(/[\\`*_<[~$]/g, String.raw`\$&`)

/** An open end stays open, so that a new chart version does not change the page. */
function chartVersions({ from, to }: DocumentedRule['versions'] = {}): string {
  if (from === undefined) return to === undefined ? 'all' : `up to ${to}`
  if (to === undefined) return `${from} and later`
  return from === to ? from : `${from} to ${to}`
}

const sourceItem = (source: string): string =>
  `- Source: ${/^https:\/\/\S+$/.test(source) ? `<${source}>` : `\`${source}\``}\n`

const section = ({ id, title, why, severity, versions, docs }: DocumentedRule): string => `## ${id}

**${escapeMarkdown(title)}.** ${escapeMarkdown(why)}

- Severity: ${typeof severity === 'string' ? severity : 'depends on the configuration'}
- Chart versions: ${chartVersions(versions)}
${docs.map(sourceItem).join('')}`

/** The text of `docs/rules.md`. Each heading is the ID of a rule, so links to it stay valid. */
export const rulesPage = (): string => [introduction, ...documentedRules.map(section)].join('\n')
