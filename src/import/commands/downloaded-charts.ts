import { expandShellVariables, type ShellVariableLookup } from '../shell/shell-words.ts'
import { isVclusterChart } from '../vcluster-chart-name.ts'

// A script may save the chart's archive under a name that tells neither the chart nor its version:
// `curl -o chart.tgz https://charts.loft.sh/charts/vcluster-0.36.1.tgz`.

const downloadPattern = /^[^#]*\b(?:curl|wget)\s/
const archiveUrlPattern = /\bhttps?:\/\/\S+\.tgz(?!\S)/
/** Matches `-o FILE`, `-sLo FILE`, `-O FILE`, `--output=FILE` and `> FILE`. */
const destinationPattern =
  /\s(?:-[a-zA-Z]*[oO]\s+|--output(?:-document)?[=\s]+|>\s*)(?<file>(?!https?:|-)[^\s;&|]+)/
const maxCommandLength = 1000

/**
 * Returns a function that gives the address from which a file was downloaded before a line. It returns null
 * unless all downloads to that file are the same archive of vCluster.
 */
export function createChartDownloadLookup(
  text: string,
  getLineVariables: (lineIndex: number) => ShellVariableLookup,
): (file: string, lineIndex: number) => string | null {
  const downloadsByFile = new Map<string, { readonly url: string | null; readonly lineIndex: number }>()
  const lines = text.split('\n')
  for (const [lineIndex, line] of lines.entries()) {
    if (line.length > maxCommandLength || !downloadPattern.test(line)) continue
    const [writtenCommand = ''] = lines
      .slice(lineIndex, lineIndex + 10)
      .join('\n')
      .replaceAll(/\\\r?\n/g, ' ')
      .slice(0, maxCommandLength)
      .split('\n')
    const command = expandShellVariables(writtenCommand, getLineVariables(lineIndex)).replaceAll(/["']/g, '')
    const writtenFile = destinationPattern.exec(command)?.groups?.['file']
    if (writtenFile === undefined) continue
    const file = removeCurrentFolder(writtenFile)
    const [url = ''] = archiveUrlPattern.exec(command) ?? []
    const earlierDownload = downloadsByFile.get(file)
    const isCertain = isVclusterChart(url) && (!earlierDownload || earlierDownload.url === url)
    downloadsByFile.set(file, {
      url: isCertain ? url : null,
      lineIndex: earlierDownload?.lineIndex ?? lineIndex,
    })
  }
  return (file, lineIndex) => {
    const download = downloadsByFile.get(removeCurrentFolder(file))
    return download && download.lineIndex <= lineIndex ? download.url : null
  }
}

const removeCurrentFolder = (file: string): string => file.replace(/^\.\//, '')
