import { useEffect, useId } from 'react'
import { isNameAssumed } from '../../core/index.ts'
import { registerDropReader, takeTextToDiagnose } from '../base/state/dropped.ts'
import { useWizard } from '../base/state/store.ts'
import { CausePage } from './CausePage.tsx'
import styles from './Troubleshoot.module.css'
import { HealthyPage } from './HealthyPage.tsx'
import {
  returnToQuestion,
  startDiagnosis,
  refreshDiagnosis,
  diagnoseDropped,
  useDiagnosisState,
} from './diagnosis-state.ts'
import { messages } from './messages.ts'
import { MorePage } from './MorePage.tsx'
import { PasteField } from './PasteField.tsx'
import { Symptoms } from './Symptoms.tsx'
import { hasOpenValuesFile } from './diagnosis-input.ts'

/**
 * Finds out what is wrong with a running virtual cluster, from pasted output or a symptom, and how to fix it.
 */
export default function Troubleshoot(): React.JSX.Element {
  const stage = useDiagnosisState((state) => state.stage)
  const values = useWizard(({ config }) => config.overrides)
  useEffect(() => {
    document.title = messages.pageTitle()
    const text = takeTextToDiagnose()
    if (text !== '') startDiagnosis(text)
    return registerDropReader(diagnoseDropped)
  }, [])
  useEffect(refreshDiagnosis, [values])
  useStageAddress(stage)
  return (
    <div className={styles['page']}>
      <CurrentStage />
    </div>
  )
}

function CurrentStage(): React.JSX.Element {
  // `found` is the recognised message with its possible causes (`answers`). `round` changes with each result,
  // so that its page mounts again and takes the focus.
  const { stage, recognisedMessage, causeIndex, healthyResult, resultCount } = useDiagnosisState()
  const answer = recognisedMessage?.answers[causeIndex]
  if (stage === 'answer' && recognisedMessage && answer)
    return <CausePage key={resultCount} found={recognisedMessage} answer={answer} at={causeIndex} />
  if (stage === 'healthy' && healthyResult) return <HealthyPage key={resultCount} healthy={healthyResult} />
  return stage === 'more' ? <MorePage key={resultCount} /> : <AskPage />
}

/** Gives the answer its own address, so that the browser's back button returns from it to the text. */
function useStageAddress(stage: string): void {
  useEffect(() => {
    const address = stage === 'ask' ? '#broken' : '#broken/answer'
    if (location.hash !== address) location.hash = address
    const onHashChange = (): void => {
      if (location.hash === '#broken' && stage !== 'ask') returnToQuestion()
    }
    window.addEventListener('hashchange', onHashChange)
    return () => window.removeEventListener('hashchange', onHashChange)
  }, [stage])
}

function AskPage(): React.JSX.Element {
  const text = useDiagnosisState((state) => state.text)
  const name = useWizard(({ config }) => (isNameAssumed(config) ? null : config.release.name))
  const hint = useId()
  return (
    <>
      <h1 tabIndex={-1}>{messages.title()}</h1>
      {hasOpenValuesFile() && (
        <p className={styles['lead']}>
          {name === null ? messages.comparedWithValues() : messages.comparedWith(name)}
        </p>
      )}
      <div className={styles['label']}>
        <span aria-hidden="true">{messages.paste()}</span>
        <small id={hint}>{messages.stays()}</small>
      </div>
      <PasteField
        label={messages.paste()}
        placeholder={messages.examples()}
        value={text}
        describedBy={hint}
        hasFocus
        onRead={startDiagnosis}
      />
      <Symptoms title={messages.orChoose()} />
    </>
  )
}
