import { Button } from '../../ui/Button.tsx'
import { openDialog } from '../base/state/open-dialog.ts'
import { chooseTeamStart } from '../base/state/starting-point.ts'
import { type SiteTeamFile, formatTeamTitle } from '../base/state/team.ts'
import { messages } from './messages.ts'
import styles from './TeamStarts.module.css'

/**
 * Shown on the first step if a team file is in use. It names the team's rules, and offers the team's own
 * starting points (ready-made values).
 */
export default function TeamStarts({ file }: { readonly file: SiteTeamFile }): React.JSX.Element {
  // `read` is the result of parsing the file. An invalid file has no starting points.
  const startingPoints = file.read.ok ? (file.read.team.startingPoints ?? []) : []
  return (
    <div className={styles['starts']}>
      <Button variant="link" icon="shield" onClick={() => openDialog({ name: 'team' })}>
        {formatTeamTitle(file)}
      </Button>
      <ul aria-label={messages.teamStartingPoints()}>
        {startingPoints.map((point) => (
          <li key={point.title}>
            <Button size="small" onClick={() => chooseTeamStart(point)}>
              {point.title}
            </Button>
            {point.summary}
          </li>
        ))}
      </ul>
    </div>
  )
}
