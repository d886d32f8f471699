import { useMemo, useState } from 'react'
import type { Finding } from '../../../core/index.ts'
import { sideEffects } from '../../../wizard/actions/side-effects.ts'
import { fieldPlacesOf } from '../../../wizard/steps/pages.ts'
import type { LastChoice } from '../state/last-choice.ts'
import { useDeepSelector, useWizard, viewAt } from '../state/store.ts'
import { FindingCard, findingKey } from './FindingCard.tsx'
import styles from './SideEffects.module.css'

const isFault = ({ severity, isOpen }: Finding): boolean => severity !== 'info' && !isOpen

/** Describes the side effects of the last answer, and shows the errors and warnings that it has caused on other steps. */
export default function SideEffects({
  last,
  step,
}: {
  readonly last: LastChoice
  readonly step: string
}): React.JSX.Element {
  const { control, before, after } = last
  const catalog = useWizard((state) => state.catalog)
  const result = useMemo(() => ({ config: after, catalog, view: viewAt(after, catalog) }), [after, catalog])
  const text = useWizard((now) => sideEffects(control, step, before, result, now))
  const caused = useDeepSelector(({ view }) =>
    view.findings.filter(
      (finding) =>
        isFault(finding) &&
        before.ready &&
        !before.view.findings.some(({ rule }) => rule === finding.rule) &&
        finding.paths.length > 0 &&
        !finding.paths.flatMap(fieldPlacesOf).some((place) => place.step === step),
    ),
  )
  // Remember the findings from directly after the answer, so that those caused by later edits are not attributed to it.
  const isLatest = useWizard(({ config }) => config === after)
  const [own, setOwn] = useState(caused)
  if (isLatest && own !== caused) setOwn(caused)
  return (
    <>
      {text !== '' && <output className={styles['note']}>{text}</output>}
      {caused
        .filter(({ rule }) => own.some((one) => one.rule === rule))
        .map((finding) => (
          <FindingCard key={findingKey(finding)} finding={finding} isBrief />
        ))}
    </>
  )
}
