import type { Changes, State } from '../../core/cluster/changes/index.ts'
import type { Config, ToolId } from '../../core/index.ts'
import { type Plan, usualFileName } from '../../core/operate/plan/plan.ts'
import type { TargetFile } from '../../core/exchange/installers/index.ts'
import { fileStem } from '../base/text/describe-config.ts'
import { notify } from '../base/state/notices.ts'
import { current } from '../base/state/store.ts'
import { saveZip } from '../export/save-zip.ts'
import { messages } from './messages.ts'

const toolOf = ({ cluster }: Config): ToolId => cluster.previous?.installer?.tool ?? 'helm'

/** The file that the user opened, or the values file with its comments. */
const ownFile = ({ cluster, text }: Config): string | null =>
  cluster.previous?.file ?? (text === '' ? null : text)

/** Saves the file for each version whose values change: the user's own, in which only the needed lines differ. */
export async function saveSteps(plan: Plan): Promise<void> {
  const { config } = current()
  const { stepFile } = await import('../../repositories/upgrades/step-file.ts')
  const wrapper = config.cluster.previous?.installer?.wrapper
  const files: TargetFile[] = []
  for (const { name, state, isOwn } of plan.files) {
    const step = { release: config.release.name, catalog: state.catalog, values: state.overrides, wrapper }
    // Helm needs the values alone, also if they were opened as part of another file.
    const file = await stepFile(
      isOwn ? ownFile(config) : wrapper === undefined ? config.text || null : null,
      step,
    )
    files.push({ name, text: file.text, language: 'yaml' })
    if (isOwn && file.kind === 'values') notify({ tone: 'error', text: messages.onlyValues() })
    else if (isOwn && !file.hasVersion) notify({ tone: 'error', text: messages.versionElsewhere() })
  }
  return saveZip(`${fileStem()}-upgrade.zip`, files)
}

/** The change as Markdown for a pull request: effects, changed lines and plan, without secrets. */
export async function requestText({ from, to, effects }: Changes, plan: Plan): Promise<string> {
  const { config } = current()
  const [{ changeMarkdown }, { stepFile }] = await Promise.all([
    import('../../repositories/upgrades/markdown.ts'),
    import('../../repositories/upgrades/step-file.ts'),
  ])
  const { name } = config.release
  const fileAt = ({ catalog, overrides: values }: State): ReturnType<typeof stepFile> =>
    stepFile(ownFile(config), { release: name, catalog, values })
  const [{ text: before }, { text: after, hasSecret }] = await Promise.all([fileAt(from), fileAt(to)])
  const file = { name: usualFileName(toolOf(config)), before, after, hasSecret }
  return changeMarkdown({ name, from, to, effects, plan, missing: [] }, file)
}
