import {
  defaultKubeVersion,
  isTestedKubernetesVersion,
  type Parsed,
  parsePositive,
  getUnsureAnswerId,
} from '../../core/index.ts'
import { translate } from '../../i18n/index.ts'
import { Button } from '../../ui/Button.tsx'
import { buildFieldIds, NumberInput, SelectInput } from '../../ui/Field.tsx'
import { Panel } from '../../ui/Panel.tsx'
import { SuggestInput } from '../../ui/SuggestInput.tsx'
import { licences, platforms } from '../../wizard/form/conditions.ts'
import { runKeepingFocus } from '../base/components/keep-focus.ts'
import { buildInputProps, LabelledInput } from '../base/components/LabelledInput.tsx'
import { createParserSchema } from '../base/form/field.ts'
import { useTextField } from '../base/form/use-field.ts'
import { useWizard } from '../base/state/store.ts'
import { useDeploymentMode } from '../base/state/deployment-mode.ts'
import { dispatchEdit } from '../base/state/dispatch.ts'
import { dispatchAnswer } from '../base/state/dispatch.ts'
import { parseHostVersion } from './host-version.ts'
import { setCheckConfirmed } from './HostNeeds.tsx'
import { manualFactMessages as messages } from './host-messages.ts'
import type { Licence, OptionalFactId } from '../../core/config.ts'

// The fields in which the user states facts about the host cluster that rules need: its platform, nodes,
// zones, Kubernetes version and the licence.

const buildInputId = (fact: OptionalFactId): string => `host-${fact}`

interface FactRowProps {
  readonly fact: OptionalFactId
  readonly error?: string | null
  readonly children: React.ReactNode
}

/**
 * If findings depend on the fact, its row says why, and offers "Not sure", which shows those findings as
 * notes.
 */
function FactRow({ fact, error = null, children }: FactRowProps): React.JSX.Element {
  const question = useWizard(({ view }) => view.openQuestions.find((candidate) => candidate.fact === fact))
  const { title, help } = messages.facts[fact]()
  return (
    <LabelledInput
      id={buildInputId(fact)}
      title={title}
      help={question ? `${question.title} ${question.why}` : help}
      error={error}
    >
      {question && (
        <Button
          variant="link"
          aria-label={`${title}: ${messages.notSure()}`}
          onClick={() => runKeepingFocus(() => setCheckConfirmed(getUnsureAnswerId(fact), true))}
        >
          {messages.notSure()}
        </Button>
      )}
      {children}
    </LabelledInput>
  )
}

const choices = { platform: platforms, licence: licences }

/** A drop-down for the fact that `of` names. The empty option means that it is not known. */
function FactSelect({ of }: { readonly of: keyof typeof choices }): React.JSX.Element {
  const value = useWizard((state) => state.config.cluster[of])
  const options = choices[of].map(({ id, title }) => ({ value: id, label: translate(title) }))
  return (
    <FactRow fact={of}>
      <SelectInput
        id={buildInputId(of)}
        value={value ?? ''}
        aria-describedby={buildFieldIds(buildInputId(of)).help}
        options={[{ value: '', label: messages.notKnown() }, ...options]}
        onChange={({ target }) =>
          of === 'platform'
            ? dispatchAnswer(of, target.value)
            : dispatchEdit({ cluster: { licence: (target.value || null) as Licence | null } })
        }
      />
    </FactRow>
  )
}

/** An empty field means that the fact is not known. */
const useFactField = (
  fact: 'nodes' | 'zones' | 'kubeVersion',
  parse: (text: string) => Parsed<string | number>,
) =>
  useTextField<string | number | null>({
    name: buildInputId(fact),
    title: () => messages.facts[fact]().title,
    schema: createParserSchema<string | number | null>((text) =>
      text === '' ? { ok: true, value: null } : parse(text),
    ),
    read: ({ config }) => config.cluster[fact],
    write: (value) => ({ type: 'edit', patch: { cluster: { [fact]: value } } }),
  })

function FactCount({ of }: { readonly of: 'nodes' | 'zones' }): React.JSX.Element {
  const input = useFactField(of, parsePositive)
  return (
    <FactRow fact={of} error={input.error}>
      <NumberInput {...buildInputProps(buildInputId(of), input)} />
    </FactRow>
  )
}

/** Returns 35 for `1.35`. */
const parseKubeMinor = (version: string): number => Number(version.slice('1.'.length))

/** The host's Kubernetes version, which some templates and many rules depend on. */
function HostVersion(): React.JSX.Element {
  const minor = useWizard((state) => state.catalog.minor)
  const support = useWizard((state) => state.catalog.kubernetesVersionSupport)
  const input = useFactField('kubeVersion', parseHostVersion)
  // Suggest the tested versions that the chart can run inside the virtual cluster, latest first. Charts list
  // them under one of two keys.
  const versions = Object.keys(support['k8s'] ?? support['k8sApiServer'] ?? {})
    .filter((version) => isTestedKubernetesVersion(minor, version))
    .toSorted((a, b) => parseKubeMinor(b) - parseKubeMinor(a))
    .map((version) => ({ value: version, note: messages.virtualClusterCanMatchVersion() }))
  return (
    <FactRow fact="kubeVersion" error={input.error}>
      <SuggestInput
        {...buildInputProps(buildInputId('kubeVersion'), input)}
        placeholder={messages.assumedKubeVersion(defaultKubeVersion)}
        suggestions={versions}
        onChange={input.change}
      />
    </FactRow>
  )
}

/** Without a host cluster, only the licence matters. */
export function HostAnswers(): React.JSX.Element {
  const hasHost = useDeploymentMode() === null
  return (
    <Panel>
      {hasHost && (
        <>
          <FactSelect of="platform" />
          <FactCount of="nodes" />
          <FactCount of="zones" />
          <HostVersion />
        </>
      )}
      <FactSelect of="licence" />
    </Panel>
  )
}
