import type { ParsedOutput } from '../evidence/evidence.ts'
import { identifyLogSource } from '../evidence/log-sources.ts'
import { combineAlternatives } from '../regexp-parts.ts'
import { createProblem, type ObservedProblem, type OutputWithClusters } from './problems.ts'

// Finds a loss that the user describes in English or German, such as "my namespace was deleted". A clause
// must name a thing close to a word for its loss, and must not deny the loss or only suppose it.

const goneWords =
  'deleted|deletion|removed|pruned|wiped|erased|destroy(?:ed)?|dropped|nuked|purged|uninstalled|gone|' +
  'lost|loss|(?:is|are|went) missing(?! an? | the )|(?<=after )deleting|garbage.collected|' +
  'disappeared|vanished|fehlt|fehlen|gelöscht\\w*|entfernt|verschwunden|verloren|weg'

/** These words make a thing the place of a loss, and not its object: "a pod in my namespace is gone". */
const placeWords = 'in|inside|(?<!recover )from|to|on|with|for|between|im|aus de[mr]|zum'

/** A thing before one of these words only describes it: "the vcluster pod was deleted". */
const otherThingWords =
  '(?:pod|label|annotation|selector|secret|service|node|finalizer|flag|field|context|connection|access|' +
  'quorum|leader|lease|role|member|cli|kubeconfig|error|warning|ingress|image|config|quota|mount|log)s?'

/** Matches "we deleted the wrong THING" and "the THING has been deleted". */
function buildLossPattern(thingWords: string): RegExp {
  const wordsBeforeThing = `(?: (?!(?:${placeWords}|${otherThingWords}) )\\S+){0,4}`
  const wordsAfterThing = `(?: (?!${otherThingWords} )\\S+){0,7}`
  const notAfterPlaceWord = `(?<! (?:${placeWords}) (?:\\S+ ){0,2})`
  // In "the vcluster lost its data", the vcluster is still there.
  const notBeforeObject = `(?!(?:its|all|data|pvc|${otherThingWords}) )`
  const lossFirst = `(?:${goneWords})${wordsBeforeThing} (?:${thingWords})`
  const thingFirst = `${notAfterPlaceWord}(?:${thingWords})${wordsAfterThing} (?:${goneWords})`
  return new RegExp(` (?:${lossFirst}|${thingFirst}) ${notBeforeObject}`)
}

/** A deleted namespace explains lost data, so it comes first. */
const patternsBySymptomId = {
  'namespace-gone': [
    buildLossPattern('namespace|ns|namensraum|vcluster|virtual cluster|virtuellen? cluster'),
    / (?:ran|did) (?:\S+ )?(?:kubectl delete (?:ns|namespace)|vcluster delete) /,
    / (?:restore|recover) (?:\S+ ){0,2}namespace | namespace wiederherstellen /,
  ],
  'data-lost-with-pod': [
    buildLossPattern(
      'data|daten|state|database|datenbank|pvcs?|volumes?|everything|alles|namespaces|' +
        'alle? (?:\\S+ ){0,2}(?:deployments|pods|objects|resources|workloads|objekte|ressourcen)',
    ),
    /(?:suddenly|plötzlich|cluster (?:ist?|was|came (?:back|up))(?: \S+)?) (?:empty|leer) | datenverlust /,
    / (?:restore|recover) (?:\S+ ){0,4}(?:backup|data) | (?:backup|daten) wiederherstellen /,
  ],
}

/** These negations state a loss, so they are read as "gone". */
const noLongerExistsPattern = combineAlternatives(
  [
    /no longer (?:exists?|there)|(?:not|n['’]?t) (?:exist|there) any ?(?:more|longer)/,
    /can(?:not|['’]?t) find(?= (?:my|our) )/,
    /(?:existiert|gibt es) nicht mehr|nicht mehr (?:da|vorhanden)/,
  ],
  'g',
)

const clauseBoundaryPattern = /[,;:.!?](?: |$)| (?:and|but|because|so|who|why|und|aber|weil) /
const deniedOrSupposedPattern = combineAlternatives([
  / (?:not|cannot|\w+n['’]t|never|no|without(?! (?:\S+ )?backup)|nicht|keine?n?) /,
  / (?:if|will|would|should|be|avoid|prevent|vermeiden|wenn|werden) /,
])

/** The user wants the deletion: it hangs, or was part of another attempt. */
const intendedDeletionPattern = combineAlternatives(
  [
    /terminating|stuck|forever|hangs|hängt|still (?:there|exists|listed)/,
    /on purpose|(?:try|tried) again|retr(?:y|ied)|start(?:ed)? over/,
  ],
  'i',
)

/** People describe a problem before or after the output that they paste. */
const searchedLinesAtEachEnd = 20

export function findDescribedLoss({ evidence, deploymentMode }: OutputWithClusters): ObservedProblem | null {
  const lines = evidence.messageLines
  const clauses = lines.flatMap((line, lineIndex) => {
    const isNearStartOrEnd = Math.min(lineIndex, lines.length - lineIndex) < searchedLinesAtEachEnd
    if (!isNearStartOrEnd || !mayBeWrittenByUser(lineIndex, evidence)) return []
    // A terminal echoes our scripts, with the messages that they did not print.
    if (line.includes("echo 'Stopped: ")) return []
    return listStatedClauses(line).map((text) => ({ text, lineIndex }))
  })
  for (const [symptomId, patterns] of Object.entries(patternsBySymptomId)) {
    const clause = clauses.find(({ text }) => patterns.some((pattern) => pattern.test(text)))
    if (!clause) continue
    // Standalone and Docker have no namespace on a host cluster.
    const idInMode = deploymentMode ? 'data-lost-with-pod' : symptomId
    // The line is not searched for names: "namespace deleted" is not about a namespace called "deleted".
    return createProblem(idInMode, clause.lineIndex, {
      kind: '',
      role: 'unknown',
      isInsideVirtualCluster: false,
    })
  }
  return null
}

/** Matches the signs of a log, a table or a command, and a line that is longer than a paragraph. */
const programLinePattern = /^[\d[$#]|^\s*(?:error|warning|fatal|panic)\b|[=|{}\t]|\S {3}|: .*: .*: |^.{1000}/i

export function mayBeWrittenByUser(lineIndex: number, evidence: ParsedOutput): boolean {
  const line = evidence.messageLines[lineIndex] ?? ''
  return (
    !programLinePattern.test(line) && identifyLogSource(line, evidence.findSection(lineIndex)) === 'unknown'
  )
}

/** Returns the clauses in lower case, with one space before and after each word. */
function listStatedClauses(line: string): readonly string[] {
  if (intendedDeletionPattern.test(line)) return []
  return line
    .toLowerCase()
    .replaceAll(/\([^)]*\)/g, '')
    .replaceAll(noLongerExistsPattern, ' gone')
    .split(clauseBoundaryPattern)
    .map((clause) => ` ${clause} `.replaceAll(/[^\p{L}\d'’-]+/gu, ' '))
    .filter((clause) => !deniedOrSupposedPattern.test(clause))
}
