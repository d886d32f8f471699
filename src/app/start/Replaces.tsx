import { useState } from 'react'
import { formatPath, type Json } from '../../core/index.ts'
import { Button } from '../../ui/Button.tsx'
import type { PendingChoice } from '../base/starting-point.ts'
import styles from './Cards.module.css'
import { messages } from './messages.ts'

const short = (value: Json | undefined): string => {
  const text = value === undefined ? messages.theDefault() : JSON.stringify(value)
  return text.length > 40 ? `${text.slice(0, 40)}…` : text
}

/** Asks before replacing the user's settings. Ignoring the question changes nothing. */
export default function Replaces({ question }: { readonly question: PendingChoice }): React.JSX.Element {
  const [isShown, setShown] = useState(false)
  const { replaced, answer } = question
  return (
    <div className={styles['question']}>
      <output>{messages.replaces(replaced.length)}</output>
      <Button size="small" onClick={() => answer(true)}>
        {messages.replace()}
      </Button>
      <Button size="small" onClick={() => answer(false)}>
        {messages.keep()}
      </Button>
      {replaced.length > 0 && (
        <Button variant="link" aria-expanded={isShown} onClick={() => setShown(!isShown)}>
          {isShown ? messages.hide() : messages.show()}
        </Button>
      )}
      {isShown && (
        <ul>
          {replaced.map(({ path, after }) => (
            <li key={formatPath(path)}>
              <code>{formatPath(path)}</code> {short(after)}
            </li>
          ))}
        </ul>
      )}
    </div>
  )
}
