import { create } from 'zustand'
import { t } from '../../../i18n/index.ts'

// Besides the charts of the site, the page offers chart packages (.tgz) that the user opens.
// The code that reads packages is loaded late. This file has what the page needs before that:
// the entries in the version list, the callback for finished renderings, and the messages.

interface OfferedChart {
  readonly id: string
  readonly title: string
}

/** How the settings of a package differ from those of a built-in chart. */
interface SettingChangeCounts {
  readonly added: number
  readonly removed: number
  readonly changed: number
}

/** The charts that the version list offers besides those of the site. */
export const useOfferedCharts = create<readonly OfferedChart[]>()(() => [])

/** Adds charts to the top of the version list. */
export function addToVersionList(...charts: readonly OfferedChart[]): void {
  const otherCharts = useOfferedCharts.getState().filter(({ id }) => !charts.some((chart) => chart.id === id))
  const shouldReplaceState = true
  useOfferedCharts.setState([...charts, ...otherCharts], shouldReplaceState)
}

let renderedHandler = (): void => {}

/**
 * Sets the function to call when a chart package has rendered. Packages render in a worker, so their result
 * arrives after the view was derived.
 */
export const setPackageRenderedHandler = (handler: () => void): void => {
  renderedHandler = handler
}

export const callPackageRenderedHandler = (): void => renderedHandler()

export const chartPackageMessages = {
  openOwnChart: () => t`Open your own chart`,
  fileInputLabel: () => t`Chart to open (.tgz)`,
  fromPackage: (title: string) => t`${title}, from your package`,
  tooLarge: (name: string) => t`${name} is larger than 20 MiB.`,
  opened: (title: string) => t`Opened ${title}.`,
  openedWithChanges: (title: string, baseTitle: string, { added, removed, changed }: SettingChangeCounts) =>
    added + removed + changed === 0
      ? t`Opened ${title}. It has the same settings as ${baseTitle}.`
      : t`Opened ${title}: ${added} settings added, ${removed} removed, ${changed} changed.`,
  showDifferences: () => t`Show them`,
  differencesTitle: (title: string, baseTitle: string) => t`Settings of ${title}, compared with ${baseTitle}`,
  addedSettings: () => t`New settings`,
  removedSettings: () => t`Removed settings`,
  changedSettings: () => t`Changed settings`,
  packageMissing: (title: string, digest: string, fallbackChart: string) =>
    t`This configuration uses chart ${title} from a package (${digest}) that this browser does not have. Drop its .tgz file here. Until then, it is shown with ${fallbackChart}.`,
}
