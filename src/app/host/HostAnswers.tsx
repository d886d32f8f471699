import {
  defaultKubeVersion,
  type Fact,
  isTestedWith,
  type Licence,
  parsePositive,
  unsure,
} from '../../core/index.ts'
import { translate } from '../../i18n/index.ts'
import { Button } from '../../ui/Button.tsx'
import { fieldIds, NumberInput, SelectInput } from '../../ui/Field.tsx'
import { Panel } from '../../ui/Panel.tsx'
import { SuggestInput } from '../../ui/SuggestInput.tsx'
import { licences, platforms } from '../../wizard/form/conditions.ts'
import { keepingFocus } from '../base/components/keep-focus.ts'
import { LabelledInput } from '../base/components/LabelledInput.tsx'
import { useWizard } from '../base/state/store.ts'
import { orEmpty, useDraft } from '../base/state/use-draft.ts'
import { useDeploymentMode } from '../base/state/deployment-mode.ts'
import { dispatchEdit } from '../base/state/dispatch.ts'
import { chooseStart } from '../base/state/starting-point.ts'
import { parseHostVersion } from './host-version.ts'
import { tick } from './HostNeeds.tsx'
import { answerMessages as messages } from './reading-messages.ts'

const idOf = (fact: Fact): string => `host-${fact}`

interface RowProps {
  readonly fact: Fact
  readonly error?: string | null
  readonly children: React.ReactNode
}

/** The row of a fact. While findings wait for the answer, it says why, and "Not sure" shows them as notes. */
function Row({ fact, error = null, children }: RowProps): React.JSX.Element {
  const question = useWizard(({ view }) => view.questions.find((one) => one.fact === fact))
  const [title, help] = messages.facts[fact]()
  return (
    <LabelledInput
      id={idOf(fact)}
      title={title}
      help={question ? `${question.title} ${question.why}` : help}
      error={error}
    >
      {question && (
        <Button
          variant="link"
          aria-label={`${title}: ${messages.notSure()}`}
          onClick={() => keepingFocus(() => tick(unsure(fact), true))}
        >
          {messages.notSure()}
        </Button>
      )}
      {children}
    </LabelledInput>
  )
}

const choices = { platform: platforms, licence: licences }

function Choice({ of }: { readonly of: keyof typeof choices }): React.JSX.Element {
  const value = useWizard((state) => state.config.cluster[of])
  const options = choices[of].map(({ id, title }) => ({ value: id, label: translate(title) }))
  return (
    <Row fact={of}>
      <SelectInput
        id={idOf(of)}
        value={value ?? ''}
        aria-describedby={fieldIds(idOf(of)).help}
        options={[{ value: '', label: messages.notKnown() }, ...options]}
        onChange={({ target }) =>
          of === 'platform'
            ? chooseStart(of, target.value)
            : dispatchEdit({ cluster: { licence: (target.value || null) as Licence | null } })
        }
      />
    </Row>
  )
}

const parseCount = orEmpty(parsePositive)

function Count({ of }: { readonly of: 'nodes' | 'zones' }): React.JSX.Element {
  const id = idOf(of)
  const value = useWizard((state) => state.config.cluster[of])
  const write = (count: number | null): void =>
    dispatchEdit({ cluster: { [of]: count } }, { undoGroup: `cluster.${of}` })
  const { text, error, onChange, onBlur } = useDraft({ name: id, value, parse: parseCount, write })
  return (
    <Row fact={of} error={error}>
      <NumberInput
        id={id}
        value={text}
        invalid={error !== null}
        aria-describedby={fieldIds(id).describedBy(error !== null)}
        onChange={(event) => onChange(event.target.value)}
        onBlur={onBlur}
      />
    </Row>
  )
}

const versionId = idOf('kubeVersion')
const parseVersion = orEmpty(parseHostVersion)
const writeVersion = (kubeVersion: string | null): void =>
  dispatchEdit({ cluster: { kubeVersion } }, { undoGroup: 'cluster.kubeVersion' })

/** The host's Kubernetes version, which some templates and many rules depend on. */
function HostVersion(): React.JSX.Element {
  const value = useWizard((state) => state.config.cluster.kubeVersion)
  const minor = useWizard((state) => state.catalog.minor)
  const support = useWizard((state) => state.catalog.kubernetesVersionSupport)
  const { text, error, onChange, onBlur } = useDraft({
    name: versionId,
    value,
    parse: parseVersion,
    write: writeVersion,
  })
  const versions = Object.keys(support['k8s'] ?? support['k8sApiServer'] ?? {})
    .filter((version) => isTestedWith(minor, version))
    .toSorted((a, b) => Number(b.slice(2)) - Number(a.slice(2)))
    .map((version) => ({ value: version, note: messages.sameInside() }))
  return (
    <Row fact="kubeVersion" error={error}>
      <SuggestInput
        id={versionId}
        value={text}
        invalid={error !== null}
        aria-describedby={fieldIds(versionId).describedBy(error !== null)}
        placeholder={messages.assumed(defaultKubeVersion)}
        suggestions={versions}
        onChange={onChange}
        onBlur={onBlur}
      />
    </Row>
  )
}

/** All facts about the host cluster that rules can ask for. Without one, only the licence matters. */
export function HostAnswers(): React.JSX.Element {
  const hasHost = useDeploymentMode() === null
  return (
    <Panel>
      {hasHost && (
        <>
          <Choice of="platform" />
          <Count of="nodes" />
          <Count of="zones" />
          <HostVersion />
        </>
      )}
      <Choice of="licence" />
    </Panel>
  )
}
