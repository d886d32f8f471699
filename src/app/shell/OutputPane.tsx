import { Suspense } from 'react'
import { t } from '../../i18n/index.ts'
import { Menu } from '../../ui/Menu.tsx'
import { TabPanel, Tabs } from '../../ui/Tabs.tsx'
import { usePrecomputedResults } from '../base/loading/precomputed-results.ts'
import { mayEditFiles, useUserFiles } from '../base/state/own-files.ts'
import { LazyDiagram } from '../diagram/LazyDiagram.tsx'
import { useWizard } from '../base/state/store.ts'
import {
  isNarrowScreen,
  type OutputPaneLayout,
  openOutputTab,
  useOutputTab,
} from '../base/state/output-view.ts'
import { findToolFileName } from '../base/text/tool-file-name.ts'
import { useDeploymentMode } from '../base/state/deployment-mode.ts'
import { outputMessages as messages } from './messages.ts'
import styles from './OutputPane.module.css'
import { FileActions } from '../output/FileActions.tsx'
import { actionMessages } from '../output/messages.ts'
import { FirstValues } from '../output/FirstValues.tsx'
import {
  createLazyComponent,
  busyPlaceholder,
  createComponentLoadedAfterPaint,
} from '../base/loading/lazy-component.tsx'

// The pane beside the form, with a tab for each output (the values file, the file for the tool, the manifests
// and the comparison), and Copy and Download buttons.

const ValuesPane = createComponentLoadedAfterPaint(() => import('../output/ValuesPane.tsx'), {
  fallback: <FirstValues />,
})
const ManifestsPane = createLazyComponent(() => import('../output/manifests/ManifestsPane.tsx'))
const ToolPane = createLazyComponent(() => import('../output/ToolPane.tsx'))
const YourFilesPane = createLazyComponent(() => import('../changes/YourFilesPane.tsx'))
const ComparePane = createLazyComponent(() => import('../compare/ComparePane.tsx'))

export function OutputPane({ size }: { readonly size: OutputPaneLayout }): React.JSX.Element {
  const requestedTab = useOutputTab()
  // Standalone and Docker, which have a deployment mode, render no manifests.
  const hasManifests = useDeploymentMode() === null
  // Until the templates have loaded, a new visitor sees the count that was computed at build time.
  const firstVerdict = usePrecomputedResults()
  const objectCount = useWizard(({ areRulesLoaded, view }) =>
    areRulesLoaded ? view.manifests.length : (firstVerdict?.manifests ?? null),
  )
  const toolFile = useWizard(({ config }) => findToolFileName(config))
  const { files } = useUserFiles()
  const hasOwnFiles = useWizard(({ config }) => mayEditFiles(config, files))
  const valuesTab = { id: 'values', title: 'values.yaml', Content: ValuesPane }
  const tabs = [
    valuesTab,
    // The two `tool` tabs exclude each other: the first is for a new cluster, the second for a running one.
    ...(toolFile === null ? [] : [{ id: 'tool', title: toolFile, mayShorten: true, Content: ToolPane }]),
    ...(hasOwnFiles ? [{ id: 'tool', title: t`Your files`, Content: YourFilesPane }] : []),
    ...(hasManifests
      ? [{ id: 'manifests', title: messages.manifests(), count: objectCount, Content: ManifestsPane }]
      : []),
    ...(requestedTab === 'compare'
      ? [{ id: 'compare', title: messages.compare(), Content: ComparePane }]
      : []),
  ]
  // A link may name a tab of another version.
  const { id: tab, title, Content } = tabs.find(({ id }) => id === requestedTab) ?? valuesTab
  const widthLabel = size.mode === 'maximised' ? messages.showForm() : messages.maximise()
  return (
    <div className={styles['pane']}>
      <div className={styles['head']}>
        <Tabs name="output" label={messages.output()} tabs={tabs} selected={tab} onSelect={openOutputTab} />
        <div className={styles['actions']}>
          {tab === 'values' && <FileActions name={title} parcel="text" />}
          {tab === 'tool' && <FileActions name={title} parcel="tool" />}
          {tab === 'manifests' && <FileActions name={actionMessages.manifests()} parcel="manifests" />}
          <Menu
            icon="more"
            variant="quiet"
            size="small"
            label={actionMessages.more()}
            items={() => [
              { title: messages.compare(), onSelect: () => openOutputTab('compare') },
              ...(isNarrowScreen() ? [] : [{ title: widthLabel, onSelect: size.toggleMaximised }]),
            ]}
          />
        </div>
      </div>
      <TabPanel name="output" id={tab} className={styles['panel']}>
        {tab === 'values' && <LazyDiagram />}
        <Suspense fallback={busyPlaceholder}>
          <Content />
        </Suspense>
      </TabPanel>
    </div>
  )
}
