import { parseDns1035Label, parseDnsLabel } from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { dispatch, dispatchEdit } from '../state/dispatch.ts'
import { type WizardState } from '../state/store.ts'
import { DraftField } from './DraftField.tsx'

const messages = {
  name: () => t`Name`,
  nameHelp: () => t`Cannot be changed later.`,
  namespace: () => t`Namespace`,
  namespaceHelp: () => t`Cannot be changed later. One virtual cluster per namespace.`,
}

const fields = {
  name: {
    title: messages.name,
    help: messages.nameHelp,
    parse: parseDns1035Label,
    write: (name: string) => dispatch({ type: 'name', name }, { undoGroup: 'release.name' }),
  },
  namespace: {
    title: messages.namespace,
    help: messages.namespaceHelp,
    parse: parseDnsLabel,
    write: (namespace: string) =>
      dispatchEdit({ release: { namespace } }, { undoGroup: 'release.namespace' }),
  },
} as const

/** Applies a name that was typed before the page could react. */
export function writeName(of: keyof typeof fields, text: string): void {
  const parsed = fields[of].parse(text)
  if (parsed.ok) fields[of].write(parsed.value)
}

interface NameFieldProps {
  readonly of: keyof typeof fields
  readonly id: string
}

/** The name or namespace of the release. */
export function NameField({ of, id }: NameFieldProps): React.JSX.Element {
  const { title, help, parse, write } = fields[of]
  const select = ({ config }: WizardState): string => config.release[of]
  return <DraftField title={title()} help={help()} {...{ id, select, parse, write }} />
}
