import { useEffect, useId, useRef, useState } from 'react'
import { isSameJson, formatPath } from '../../core/index.ts'
import { Button } from '../../ui/Button.tsx'
import { Dialog } from '../../ui/Dialog.tsx'
import { VerdictLine } from '../../ui/Panel.tsx'
import type { Delivery } from '../../wizard/delivery/deliver.ts'
import type { DeliveryKind } from '../../wizard/delivery/request.ts'
import { NotASecret, createSecretFinder } from '../base/components/NotASecret.tsx'
import { InputNotes } from '../base/components/ValuesToCorrect.tsx'
import { useValuesToCorrect } from '../base/state/invalid-inputs.ts'
import { useReadiness } from '../base/state/readiness.ts'
import { useWizard } from '../base/state/store.ts'
import { describeSecretReason } from '../base/text/secret-reason.ts'
import { UseSecret } from './UseSecret.tsx'
import { setExportChoices, useExportChoices } from './choices.ts'
import { chooseSecrets, useDelivery } from './delivery.ts'
import { messages } from './messages.ts'
import { saveDelivery } from './save.ts'
import styles from './SaveDialog.module.css'

// The dialog that may appear before a download, and its options for secrets and the share link. A "parcel"
// names what is downloaded; a "delivery" has its files and the secrets that were found.

/** Selects whether files contain the share link. */
export function LinkSwitch(): React.JSX.Element {
  const { isLinked } = useExportChoices()
  const isTooLong = useDelivery('tool').request.link === null && isLinked
  return (
    <label className={styles['line']}>
      <input
        type="checkbox"
        checked={isLinked}
        onChange={(event) => setExportChoices({ isLinked: event.target.checked })}
      />
      <span>
        {messages.link()}
        {isTooLong && <small>{messages.tooLargeForLink()}</small>}
      </span>
    </label>
  )
}

interface SecretsChoiceProps {
  readonly delivery: Delivery
  /** Explains only the selected option. */
  readonly isBrief?: boolean
}

/** A longer list would push the options out of view. */
const maxListedItems = 4

/** Lists the secrets that were found and asks how to handle them. */
export function SecretsChoice({ delivery, isBrief = false }: SecretsChoiceProps): React.JSX.Element | null {
  const { found: secrets, choices, choice } = delivery
  const id = useId()
  const config = useWizard((state) => state.config)
  // No choices means no secrets. Values that the user marked as "not a secret" are still listed.
  if (choices.length === 0) return secrets.redacted.notSecret ? <SecretLocations {...secrets} /> : null
  // A value may contain several secrets, and counts as at least one.
  const count = secrets.inValues.reduce(
    (sum, { path }) => sum + (createSecretFinder(config)(path).length || 1),
    0,
  )
  return (
    <fieldset className={styles['group']}>
      <legend>{messages.secretsFound(count + Number(secrets.isInText))}</legend>
      <SecretLocations {...secrets} />
      <UseSecret />
      <div className={isBrief ? styles['row'] : undefined}>
        {choices.map((option) => (
          <div key={option} className={styles['option']}>
            <input
              id={`${id}-${option}`}
              type="radio"
              name={id}
              value={option}
              checked={option === choice}
              onChange={() => chooseSecrets(delivery, option)}
              aria-describedby={isBrief ? undefined : `${id}-${option}-about`}
            />
            <label htmlFor={`${id}-${option}`}>{messages.choiceTitle[option]()}</label>
            {!isBrief && <small id={`${id}-${option}-about`}>{messages.choiceDescription[option]()}</small>}
          </div>
        ))}
      </div>
      {isBrief && <p className={styles['about']}>{messages.choiceDescription[choice]()}</p>}
    </fieldset>
  )
}

/**
 * Lists where the secrets are: in values, in values marked as "not a secret", and in comments or invalid
 * text.
 */
const SecretLocations = ({ inValues, isInText, redacted }: Delivery['found']): React.JSX.Element => (
  <ul className={styles['places']}>
    {inValues.slice(0, maxListedItems).map(({ path, reason }) => (
      <li key={formatPath(path)}>
        <code>{formatPath(path)}</code> ({describeSecretReason(reason)}) <NotASecret path={path} />
      </li>
    ))}
    {inValues.length > maxListedItems && <li>{messages.morePlaces(inValues.length - maxListedItems)}</li>}
    {redacted.notSecret
      ?.filter(({ path }) => !inValues.some((secret) => isSameJson(secret.path, path)))
      .map(({ path }) => (
        <li key={formatPath(path)}>
          <code>{formatPath(path)}</code> <NotASecret path={path} />
        </li>
      ))}
    {isInText && <li>{messages.inText()}</li>}
  </ul>
)

function formatFileList({ files }: Delivery): string {
  const names = files
    .slice(0, maxListedItems)
    .map(({ name }) => name)
    .join(', ')
  return files.length > maxListedItems
    ? `${names} ${messages.morePlaces(files.length - maxListedItems)}`
    : names
}

interface SaveDialogProps {
  readonly parcel: DeliveryKind
  readonly onClose: () => void
}

/**
 * Asks for confirmation before saving files that have errors or lack typed values, and asks how to handle
 * secrets if the user has not decided yet.
 */
export default function SaveDialog({ parcel, onClose }: SaveDialogProps): React.JSX.Element {
  const delivery = useDelivery(parcel)
  const { config } = delivery.request
  const isZip = delivery.files.length > 1 && parcel !== 'everything'
  // `refused`: Helm rejects the values. `broken`: it installs them, but they do not work.
  const { state, title, detail, tone } = useReadiness()
  const isBroken = state === 'refused' || state === 'broken'
  const inputs = useValuesToCorrect()
  const [hadInputs] = useState(inputs.length > 0)
  const isCorrected = hadInputs && inputs.length === 0
  const saveButton = useRef<HTMLButtonElement>(null)
  // The button that corrected the last input is gone, and had the focus.
  useEffect(() => {
    if (isCorrected) saveButton.current?.focus()
  }, [isCorrected])
  const isFaulty = isBroken || inputs.length > 0
  const usualTitle = isZip ? messages.saveAsZip() : messages.save()
  const save = (): void => {
    void saveDelivery(parcel)
    onClose()
  }
  const actions = (
    <>
      <Button onClick={onClose}>{messages.cancel()}</Button>
      <Button ref={saveButton} variant={isFaulty ? 'plain' : 'primary'} icon="download" onClick={save}>
        {isFaulty ? messages.anyway() : usualTitle}
      </Button>
    </>
  )
  return (
    <Dialog title={messages.saveTitle[parcel]()} onClose={onClose} actions={actions}>
      <div className={styles['parts']}>
        {isBroken && (
          <div>
            <VerdictLine tone={tone}>{title}</VerdictLine>
            <p className={styles['hint']}>
              {detail} {messages.noUse[state === 'broken' && config.cluster.previous ? 'running' : state]()}
            </p>
          </div>
        )}
        <InputNotes inputs={inputs} onLeave={onClose} />
        {isCorrected && <p>{messages.corrected()}</p>}
        <SecretsChoice delivery={delivery} />
        {isZip && <p className={styles['hint']}>{messages.zipHolds(formatFileList(delivery))}</p>}
      </div>
    </Dialog>
  )
}
