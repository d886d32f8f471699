import { create } from 'zustand'
import { t } from '../../../i18n/index.ts'

/** Additional charts for the version list: ids and titles, latest first. */
interface Offered {
  readonly id: string
  readonly title: string
}

export const useOffered = create<readonly Offered[]>()(() => [])

/** Adds charts to the top of the version list. */
export function offer(...charts: readonly Offered[]): void {
  const others = useOffered.getState().filter(({ id }) => !charts.some((chart) => chart.id === id))
  useOffered.setState([...charts, ...others], true)
}

let rendered = (): void => {}

/** Sets the handler for charts from packages that have rendered. They do so in a worker, after the view was derived. */
export const onRendered = (act: () => void): void => {
  rendered = act
}

export const reportRendered = (): void => rendered()

/** Messages about charts from packages. */
export const messages = {
  choose: () => t`Open your own chart`,
  chooseLabel: () => t`Chart to open (.tgz)`,
  fromPackage: (title: string) => t`${title}, from your package`,
  tooLarge: (name: string) => t`${name} is larger than 20 MiB.`,
  opened: (title: string) => t`Opened ${title}.`,
  summary: (title: string, than: string, added: number, gone: number, changed: number) =>
    added + gone + changed === 0
      ? t`Opened ${title}. It has the same settings as ${than}.`
      : t`Opened ${title}: ${added} settings added, ${gone} removed, ${changed} changed.`,
  show: () => t`Show them`,
  title: (title: string, than: string) => t`Settings of ${title}, compared with ${than}`,
  added: () => t`New settings`,
  gone: () => t`Removed settings`,
  changed: () => t`Changed settings`,
  wanted: (title: string, digest: string, chart: string) =>
    t`This configuration uses chart ${title} from a package (${digest}) that this browser does not have. Drop its .tgz file here. Until then, it is shown with ${chart}.`,
}
