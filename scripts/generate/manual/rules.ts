import { loadChartOfMinor } from '../../../src/core/chart/load-version.ts'
import { buildRuleInput } from '../../../src/core/checks/rule-input.ts'
import { buildExampleConfig } from '../../../src/core/checks/engine/example-config.ts'
import { runRules } from '../../../src/core/checks/engine/findings.ts'
import { rules } from '../../../src/core/checks/rules/index.ts'
import type { Finding, Rule } from '../../../src/core/checks/engine/rule.ts'

// `npm run rules`: prints every rule with severity, versions and kinds of fix.

/** The findings of a rule in its own bad examples. */
async function found(rule: Rule): Promise<readonly Finding[]> {
  const all = await Promise.all(
    rule.examples.bad.map(async (example) => {
      const config = buildExampleConfig(rule, example)
      const version = await loadChartOfMinor(config.chart, config.cluster.previous?.chart)
      return version
        ? runRules(buildRuleInput(config, version, example.today ? { today: example.today } : {}))
        : []
    }),
  )
  return all.flat().filter((finding) => finding.rule === rule.id)
}

async function row(rule: Rule): Promise<string> {
  const problems = await found(rule)
  const severities = [...new Set(problems.map(({ severity }) => severity))].join('/')
  const kinds = problems.flatMap(({ fix, alternatives = [] }) => [...(fix ? [fix] : []), ...alternatives])
  const { from, to } = rule.versions ?? {}
  const range = from === undefined && to === undefined ? 'all' : `${from ?? ''}..${to ?? ''}`
  const fixes = [...new Set(kinds.map(({ kind }) => kind))].join('/') || '-'
  return [rule.id.padEnd(38), severities.padEnd(16), range.padEnd(12), fixes].join(' ')
}

const rows = await Promise.all(rules.map(row))
console.log(`${rows.toSorted().join('\n')}\n\n${rules.length} rules`)
