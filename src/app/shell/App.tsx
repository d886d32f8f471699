import { useEffect, useLayoutEffect, useRef, useState } from 'react'
import { loadDiagnosisMessages } from '../../i18n/languages.ts'
import { OnExportContext } from '../../ui/ExportButtons.tsx'
import { Splitter } from '../../ui/Splitter.tsx'
import { StatusRegion, VisuallyHidden } from '../../ui/Text.tsx'
import { steps } from '../../wizard/steps/index.ts'
import { reportInvalidInputs } from '../export/report-invalid-inputs.ts'
import { FormStep } from '../form/form-engine.ts'
import { DropZone } from '../import/DropZone.tsx'
import { LazyPart } from '../base/components/LazyPart.tsx'
import { useClusters } from '../base/state/clusters.ts'
import { useIsNarrowScreen, outputWidthLimits, useOutputPaneLayout } from '../base/state/output-view.ts'
import { OutputPane } from './OutputPane.tsx'
import { useReadiness } from '../base/state/readiness.ts'
import { useView } from '../base/routing/route.ts'
import { useReceivedLink } from '../base/routing/received-link.ts'
import { openSearch } from '../base/routing/setting-address.ts'
import { hasOwnUndo, isSlashShortcut } from '../base/components/shortcut-keys.ts'
import { StartStep } from '../start/StartStep.tsx'
import { useDeepEqualSelector, useWizard } from '../base/state/store.ts'
import { useDeploymentMode } from '../base/state/deployment-mode.ts'
import styles from './App.module.css'
import { Dialogs } from './Dialogs.tsx'
import { reportFirstPaint } from '../base/loading/first-paint.ts'
import { messages } from './messages.ts'
import { Page } from '../base/components/Page.tsx'
import { redo, undo } from '../base/state/dispatch.ts'
import { PhoneBar, StepFoot } from './StepFoot.tsx'
import { StepList } from './Steps.tsx'
import { type Task, TopBar } from './TopBar.tsx'
import { createLazyComponent, busyPlaceholder } from '../base/loading/lazy-component.tsx'

// The root component. It shows the top bar and one of three tasks: Configure (steps, form and output), Open
// existing, or Troubleshoot. The URL selects the view, and most views are loaded on demand.

/**
 * Delay before a status change is announced, in milliseconds, so that typing does not trigger announcements.
 */
const debounceMs = 900

const maxAnnouncedProblems = 2

/** Announces changes of the configuration's status to screen readers, with the new problems. */
function StatusAnnouncer(): React.JSX.Element {
  const { title, state } = useReadiness()
  const problems = useDeepEqualSelector(({ view }) =>
    view.findings.filter(({ severity }) => severity !== 'info').map(({ message }) => message),
  )
  const [announcement, setAnnouncement] = useState('')
  const announcedProblems = useRef<readonly string[] | null>(null)
  useEffect(() => {
    if (state === 'loading') return undefined
    // The problems that exist when the page has loaded are not new.
    announcedProblems.current ??= problems
    const timer = setTimeout(() => {
      const previousProblems = announcedProblems.current ?? problems
      announcedProblems.current = problems
      const newProblems = problems
        .filter((problem) => !previousProblems.includes(problem))
        .slice(0, maxAnnouncedProblems)
      setAnnouncement(newProblems.length === 0 ? title : `${title}. ${newProblems.join(' ')}`)
    }, debounceMs)
    return () => clearTimeout(timer)
  }, [title, state, problems])
  return <StatusRegion text={announcement} />
}

/** Returns the action for a key that is pressed with Ctrl or Command. */
function findHistoryAction(event: KeyboardEvent): (() => void) | null {
  const key = event.key.toLowerCase()
  if (key === 'z') return event.shiftKey ? redo : undo
  return key === 'y' ? redo : null
}

/**
 * Keyboard shortcuts for undo, redo and search. In a text field, the browser's own undo takes precedence,
 * unless a fix put the focus there.
 */
function useShortcuts(): void {
  useEffect(() => {
    const onKey = (event: KeyboardEvent): void => {
      if (isSlashShortcut(event)) {
        event.preventDefault()
        openSearch()
        return
      }
      if (!(event.ctrlKey || event.metaKey) || event.altKey || hasOwnUndo(event.target)) return
      const action = findHistoryAction(event)
      if (!action) return
      event.preventDefault()
      action()
    }
    document.addEventListener('keydown', onKey)
    return () => document.removeEventListener('keydown', onKey)
  }, [])
}

const Clusters = createLazyComponent(() => import('../clusters/Clusters.tsx'))
const Findings = createLazyComponent(() => import('../findings/Findings.tsx'))
const Install = createLazyComponent(() => import('../install/Install.tsx'))
const SettingsView = createLazyComponent(() => import('../settings/SettingsView.tsx'))
const Changes = createLazyComponent(() => import('../changes/Changes.tsx'))
const RunbookPage = createLazyComponent(() => import('../runbook/RunbookPage.tsx'))
const OpenExisting = createLazyComponent(() => import('../open/OpenExisting.tsx'))
const SharedSummary = createLazyComponent(() => import('../share/summary/SharedSummary.tsx'))
const WhatIf = createLazyComponent(() => import('../diagram/WhatIf.tsx'))

const Troubleshoot = createLazyComponent(async () => {
  // Without the translations, a diagnosis is in English.
  const translations = loadDiagnosisMessages().catch(() => {})
  const module = await import('../troubleshoot/Troubleshoot.tsx')
  await translations
  return module
})

const views = {
  broken: Troubleshoot,
  findings: Findings,
  install: Install,
  runbook: RunbookPage,
  settings: SettingsView,
  open: OpenExisting,
  shared: SharedSummary,
  'what-if': WhatIf,
} as const

/** Preloads a view when its link is hovered or focused. If that fails, the view reports the error itself. */
function preloadLinkedView({ target }: React.SyntheticEvent): void {
  const link = target instanceof Element ? target.closest('a[href^="#"]') : null
  const view = link?.getAttribute('href')?.slice(1) ?? ''
  if (Object.hasOwn(views, view)) views[view as keyof typeof views].preload().catch(() => {})
}

const stepIds = steps.map((step) => step.id)

interface AppProps {
  /** Called once after the first render. */
  readonly onShown?: () => void
}

/** The task of each view that is not part of Configure. */
const taskByView: Readonly<Record<string, Task>> = {
  open: 'open',
  clusters: 'open',
  broken: 'troubleshoot',
}

/** The current step, or the last one that was visible. */
function useLastStep(view: string): string {
  const [lastStep, setLastStep] = useState('start')
  // React's pattern for adjusting state to a prop: setting it during render renders again immediately.
  if (view !== lastStep && stepIds.includes(view)) setLastStep(view)
  return lastStep
}

export function App({ onShown }: AppProps): React.JSX.Element {
  const view = useView(stepIds)
  const step = useLastStep(view)
  const task = taskByView[view] ?? 'configure'
  useLayoutEffect(() => onShown?.(), [onShown])
  useEffect(reportFirstPaint, [])
  return (
    <div className={styles['app']} onPointerOver={preloadLinkedView} onFocus={preloadLinkedView}>
      <a className={styles['skip']} href="#main" onClick={focusMain}>
        {messages.skip()}
      </a>
      <TopBar task={task} step={step} />
      <Dialogs />
      {task === 'configure' ? (
        <Configure asked={view} step={step} />
      ) : (
        <main className={styles['form']} id="main" tabIndex={-1}>
          <LazyPart key={task} loadingFallback={busyPlaceholder}>
            <Page>
              <TaskView view={view} />
            </Page>
          </LazyPart>
        </main>
      )}
      <DropZone />
    </div>
  )
}

/**
 * A view without steps and output. Until the table of virtual clusters has content, its address shows Open
 * existing.
 */
function TaskView({ view }: { readonly view: string }): React.JSX.Element {
  const hasFiles = useClusters(({ files }) => files.length > 0)
  const isHostRead = useWizard(({ config }) => Boolean(config.host?.virtualClusters))
  if (view === 'broken') return <Troubleshoot />
  return view === 'clusters' && (hasFiles || isHostRead) ? <Clusters /> : <OpenExisting />
}

interface ConfigureProps {
  /** The view in the address. */
  readonly asked: string
  readonly step: string
}

/** Steps on the left, form in the middle, output on the right. On phones, only one of them is visible. */
function Configure({ asked: requestedView, step }: ConfigureProps): React.JSX.Element {
  const isShared = useReceivedLink() !== null
  const hasHost = useDeploymentMode() === null
  // The browser history may still have the address of a view that no longer applies.
  const isGone = (requestedView === 'shared' && !isShared) || (requestedView === 'what-if' && !hasHost)
  const view = isGone ? 'start' : requestedView
  const size = useOutputPaneLayout()
  useShortcuts()
  const isOutputRequested = view === 'output'
  const isWide = size.mode === 'maximised' && view !== 'what-if'
  // If only the output is visible, it is the main region. The width of the screen matters only in these two
  // cases.
  const isNarrow = useIsNarrowScreen({ isEnabled: isOutputRequested || isWide })
  const isOutputAlone = isNarrow ? isOutputRequested : isWide
  return (
    <OnExportContext value={reportInvalidInputs}>
      <div className={styles['columns']} style={size.gridStyle} data-shown={view} data-wide={isWide}>
        <StepList view={view} />
        <main className={styles['form']} id={isOutputAlone ? undefined : 'main'} tabIndex={-1}>
          <LazyPart key={view} loadingFallback={view === 'settings' && busyPlaceholder}>
            <View view={isOutputRequested ? step : view} step={step} />
          </LazyPart>
        </main>
        <section
          className={styles['output']}
          aria-label={messages.output()}
          {...(isOutputAlone && { role: 'main', id: 'main', tabIndex: -1 })}
        >
          {isOutputAlone && <VisuallyHidden as="h1">{messages.output()}</VisuallyHidden>}
          {size.mode === 'side' && (
            <Splitter
              label={messages.outputWidth()}
              value={size.widthPercent}
              min={outputWidthLimits.minPercent}
              max={outputWidthLimits.maxPercent}
              onChange={size.setWidthPercent}
            />
          )}
          <LazyPart>
            <OutputPane size={size} />
          </LazyPart>
        </section>
      </div>
      <PhoneBar view={view} step={step} />
      <StatusAnnouncer />
    </OnExportContext>
  )
}

function View({ view, step }: { readonly view: string; readonly step: string }): React.JSX.Element {
  if (view === 'settings') return <SettingsView />
  return (
    <Page foot={view !== 'what-if' && <StepFoot view={view} step={step} />}>
      <Content view={view} />
    </Page>
  )
}

function Content({ view }: { readonly view: string }): React.JSX.Element {
  const hasRunning = useWizard((state) => state.config.cluster.previous !== null)
  if (view === 'what-if') return <WhatIf />
  if (view === 'findings') return <Findings />
  if (view === 'runbook') return <RunbookPage />
  if (view === 'shared') return <SharedSummary />
  if (view === 'install') return <Install />
  if (view !== 'start') return <FormStep id={view} />
  return hasRunning ? <Changes /> : <StartStep />
}

function focusMain(event: React.MouseEvent): void {
  event.preventDefault()
  document.getElementById('main')?.focus()
}
