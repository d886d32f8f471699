import { currentMarks, markAt } from '../../../core/exchange/share/index.ts'
import { formatPath, type Path } from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { Button } from '../../../ui/Button.tsx'
import { dispatchEdit } from '../state/dispatch.ts'
import { useWizard } from '../state/store.ts'

/** Marks the value at a path of the overrides as no secret, or takes that back. Renders nothing for other paths, such as a comment's. */
export function NotASecret({ path }: { readonly path: Path }): React.JSX.Element | null {
  const config = useWizard((state) => state.config)
  const mark = markAt(config.overrides, path)
  if (!mark) return null
  const marks = currentMarks(config)
  const others = marks.filter((other) => formatPath(other.path) !== formatPath(path))
  const isMarked = others.length < marks.length
  const label = isMarked ? t`Treat as a secret` : t`Not a secret`
  return (
    <Button
      variant="link"
      size="small"
      aria-label={`${label}: ${formatPath(path)}`}
      onClick={() => dispatchEdit({ notSecret: isMarked ? others : [...others, mark] })}
    >
      {label}
    </Button>
  )
}
