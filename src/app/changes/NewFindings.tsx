import { use, useMemo } from 'react'
import { runningIds } from '../../core/checks/rules/running-cluster.ts'
import { derive } from '../../core/derive.ts'
import type { Config, Finding, Previous } from '../../core/index.ts'
import { FindingCard, findingKey } from '../base/FindingCard.tsx'
import { pageSurroundings, useWizard } from '../base/store.ts'
import { cachedChart } from '../compare/sides.ts'
import styles from './Changes.module.css'
import { messages } from './messages.ts'

/** Findings with their fixes. */
export function FindingCards({ findings }: { readonly findings: readonly Finding[] }): React.JSX.Element {
  return (
    <div className={styles['findings']}>
      {findings.map((finding) => (
        <FindingCard key={findingKey(finding)} finding={finding} isBrief />
      ))}
    </div>
  )
}

/** The findings of the running release; none if its chart cannot be loaded, so that nothing is hidden. */
function useRunningFindings(config: Config, { chart, values }: Previous): readonly Finding[] {
  const loaded = use(cachedChart(chart))
  return useMemo(() => {
    const running = { ...config, chart, overrides: values, text: '' }
    return loaded.ok ? derive(running, loaded.version, pageSurroundings()).findings : []
  }, [config, chart, values, loaded])
}

/** A moved setting changes the paths of a finding, so a rule must also report more than before. */
function isNew(finding: Finding, now: readonly Finding[], before: readonly Finding[]): boolean {
  const alike = (all: readonly Finding[]): readonly Finding[] =>
    all.filter(({ rule, severity }) => rule === finding.rule && severity === finding.severity)
  const known = alike(before)
  return alike(now).length > known.length && !known.some((one) => findingKey(one) === findingKey(finding))
}

/** Errors and warnings that the change introduces, other than its effects, which have rows. */
export function NewFindings({ previous }: { readonly previous: Previous }): React.JSX.Element | null {
  const config = useWizard((state) => state.config)
  const now = useWizard(({ view }) => view.findings)
  const before = useRunningFindings(config, previous)
  const findings = now.filter(
    (one) => one.severity !== 'info' && !runningIds.has(one.rule) && isNew(one, now, before),
  )
  if (findings.length === 0) return null
  return (
    <section aria-label={messages.newFindings()} className={styles['new']}>
      <h2>{messages.newFindings()}</h2>
      <FindingCards findings={findings} />
    </section>
  )
}
