import { useState } from 'react'
import { type Config, diff, type Parsed, toEdit } from '../../core/index.ts'
import { t } from '../../i18n/index.ts'
import { fieldIds, TextInput } from '../../ui/Field.tsx'
import { withNeeds } from '../../wizard/actions/needs.ts'
import {
  parseExemptions,
  parseProxyUrl,
  proxyOf,
  withOwnExemptions,
  withProxyUrl,
} from '../../wizard/steps/start/proxy.ts'
import { LabelledInput } from '../base/components/LabelledInput.tsx'
import { applyPatch, current, useWizard, type WizardState } from '../base/state/store.ts'
import { useDraft } from '../base/state/use-draft.ts'
import { messages as startMessages } from './messages.ts'

const messages = {
  proxyHelp: () => t`For the control plane only.`,
  password: () => t`The password is stored in the values file.`,
  direct: () => t`No proxy for`,
  directHelp: () =>
    t`Your own hosts and ranges. The wizard adds the backing store, the host’s API and private ranges.`,
  elsewhere: () => t`From a Secret or ConfigMap`,
}

interface ProxyFieldProps {
  readonly of: 'url' | 'own'
  readonly title: string
  readonly help: string
  readonly example: string
  readonly parse: (text: string) => Parsed<string>
  readonly change: (config: Config, value: string) => Config
}

function ProxyField({ of, title, help, example, parse, change }: ProxyFieldProps): React.JSX.Element {
  const id = `start-proxy-${of}`
  const select = ({ config }: WizardState): string | null => proxyOf(config)[of]
  const value = useWizard(select)
  const write = (text: string | null): void => {
    const { config, catalog } = current()
    const edits = diff(config.overrides, change(config, text ?? '').overrides).map(toEdit)
    applyPatch({ edits: withNeeds(config, catalog, edits) }, { undoGroup: id })
  }
  // An entry that the wizard adds by itself is not read back, but must stay while a longer one is typed.
  const parseKept = (text: string): Parsed<string | null> => {
    const parsed = parse(text)
    return parsed.ok ? { ok: true, value: proxyOf(change(current().config, parsed.value))[of] } : parsed
  }
  const field = { title, select }
  const { text, error, onChange, onBlur } = useDraft({ name: id, value, parse: parseKept, write, field })
  return (
    <LabelledInput id={id} title={title} help={help} error={error}>
      <TextInput
        id={id}
        value={text}
        mono
        disabled={value === null}
        invalid={error !== null}
        placeholder={value === null ? messages.elsewhere() : example}
        aria-describedby={fieldIds(id).describedBy(error !== null)}
        onChange={(event) => onChange(event.target.value)}
        onBlur={onBlur}
      />
    </LabelledInput>
  )
}

/** The address of a proxy, and the hosts that bypass it. */
export function HttpProxy(): React.JSX.Element {
  const url = useWizard(({ config }) => proxyOf(config).url)
  // The second field stays while the address is retyped.
  const [wasSet, setWasSet] = useState(false)
  if (url !== '' && !wasSet) setWasSet(true)
  return (
    <>
      <ProxyField
        of="url"
        title={startMessages.proxy()}
        help={/\/\/[^@:]*:(?!\$\()[^@]+@/.test(url ?? '') ? messages.password() : messages.proxyHelp()}
        example="http://proxy.example:3128"
        parse={parseProxyUrl}
        change={withProxyUrl}
      />
      {wasSet && (
        <ProxyField
          of="own"
          title={messages.direct()}
          help={messages.directHelp()}
          example=".corp.example"
          parse={parseExemptions}
          change={withOwnExemptions}
        />
      )}
    </>
  )
}
