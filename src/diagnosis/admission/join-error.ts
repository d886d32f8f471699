import { findTrialName } from '../../core/cluster/topology/trial/names.ts'
import type { ProblemInvestigation } from '../case.ts'
import { classifyKind, findDeniedObject, maxErrorLength, takeErrorLines } from '../evidence/denials.ts'
import { hasKnownAdmissionCause } from './causes.ts'
import { limitDemands } from './limit-demands.ts'
import { podDemands } from './policy-demands.ts'
import { findNamedContainers, isChartContainer, splitViolations } from './violation.ts'
import { releaseParts } from '../../core/cluster/topology/resources/part-settings.ts'

/** Reads the error of a problem, which may take several lines. */
export const readWholeError = ({ outputWithClusters, problemDetails }: ProblemInvestigation): string =>
  joinErrorLines(takeErrorLines(outputWithClusters.evidence.allLines, problemDetails.problem.lineIndex))

/** A terminal breaks a line at any character, and a mail program at a space. The clearer reading wins. */
export function joinErrorLines(lines: readonly string[]): string {
  const spaced = tidy(lines.join(' '))
  if (lines.length === 1) return spaced
  const fullWidth = Math.max(...lines.map(({ length }) => length))
  const unwrapped = tidy(lines.map((line) => (line.length === fullWidth ? line : `${line} `)).join(''))
  const looksWrapped =
    lines[0]?.length === fullWidth && lines.filter(({ length }) => length === fullWidth).length > 2
  return countClues(unwrapped) + Number(looksWrapped) > countClues(spaced) ? unwrapped : spaced
}

const tidy = (text: string): string => text.slice(0, maxErrorLength).replaceAll(/\s+/g, ' ').trim()

const isKnownContainer = (name: string): boolean => releaseParts.some((part) => isChartContainer(part, name))

function countClues(text: string): number {
  const clues = splitViolations(text).flatMap((violation) => [
    ...[...podDemands, ...limitDemands].map(({ pattern }) => pattern.test(violation)),
    ...findNamedContainers(violation, isKnownContainer).flatMap((name) => [true, isKnownContainer(name)]),
  ])
  const kind = classifyKind(findDeniedObject(text).kind)
  return [findTrialName(text), kind, hasKnownAdmissionCause(text), ...clues].filter(Boolean).length
}
