import type { Translations, MessageArgument } from '../index.ts'

// The German translations whose wording depends on an argument, such as singular and plural. Each key is an
// English text, and its function receives the values of `{0}`, `{1}` and so on. All other translations are in
// the JSON files.

const formatPodsNeed = (replicas: MessageArgument, name: MessageArgument): string =>
  replicas === 1 ? `Der Pod von ${name} braucht` : `Die ${replicas} Pods von ${name} brauchen`

const formatObjectCount = (count: MessageArgument | undefined): string =>
  count === 1 ? '1 Objekt' : `${count} Objekte`

const inflectMinutes = (count: MessageArgument | undefined): string => (count === 1 ? 'Minute' : 'Minuten')

const formatPodCount = (count: MessageArgument | undefined): string =>
  count === 1 ? '1 Pod' : `${count} Pods`

const formatReadyState = (count: MessageArgument | undefined): string =>
  count === 1 ? 'Running und bereit' : 'alle Running und bereit'

/**
 * The forms that the German names of types take after "Liste von". The names of Kubernetes types stay as they
 * are.
 */
const dativePluralsByTypeName: Readonly<Record<string, string>> = {
  Wahrheitswert: 'Wahrheitswerten',
  Text: 'Texten',
  'ganze Zahl': 'ganzen Zahlen',
  Zahl: 'Zahlen',
  Liste: 'Listen',
  'ganze Zahl oder Text': 'ganzen Zahlen oder Texten',
}

/** Turns `2026-12-25` into `25.12.2026`. */
const formatGermanDate = (date: MessageArgument | undefined): string =>
  String(date).split('-').toReversed().join('.')

/** These are loaded before the first paint, together with the fixed texts in `page.json`. */
export const firstPaintInflectedTranslations: Translations = {
  'The {0} pods of {1} need {2} nodes: {3}.': (replicas, name, count, reason) =>
    `${formatPodsNeed(replicas, name)} ${count} ${count === 1 ? 'Node' : 'Nodes'}: ${reason}.`,
  'The {0} pods of {1} need {2} zones: {3}.': (replicas, name, count, reason) =>
    `${formatPodsNeed(replicas, name)} ${count} ${count === 1 ? 'Zone' : 'Zonen'}: ${reason}.`,
  'at least {0} character{1}': (count) => `mindestens ${count} Zeichen`,
  '{0} error{1}': (count) => `${count} Fehler`,
  '{0} more differ only in the chart label.': (count) =>
    count === 1
      ? '1 weiteres unterscheidet sich nur im Chart-Label.'
      : `${count} weitere unterscheiden sich nur im Chart-Label.`,
  '{0} node{1}': (count) => `${count} ${count === 1 ? 'Node' : 'Nodes'}`,
  '{0} setting{1}': (count) => `${count} ${count === 1 ? 'Einstellung' : 'Einstellungen'}`,
  '{0} warning{1}': (count) => `${count} ${count === 1 ? 'Warnung' : 'Warnungen'}`,
  '{0} zone{1}': (count) => `${count} ${count === 1 ? 'Zone' : 'Zonen'}`,
  '{0}<hidden> error{1}</hidden>': (count) => `${count}<hidden> Fehler</hidden>`,
  '{0}<hidden> note{1}</hidden>': (count) =>
    `${count}<hidden> ${count === 1 ? 'Hinweis' : 'Hinweise'}</hidden>`,
  '{0}<hidden> warning{1}</hidden>': (count) =>
    `${count}<hidden> ${count === 1 ? 'Warnung' : 'Warnungen'}</hidden>`,
}

/** These are loaded after the first paint, together with the fixed texts in `rest.json`. */
export const remainingInflectedTranslations: Translations = {
  'A Service of type {0} needs {1} node port{2}, and the quota allows {3}.': (
    type,
    needed,
    _plural,
    allowed,
  ) =>
    `Ein Service vom Typ ${type} braucht ${needed} Node-Port${needed === 1 ? '' : 's'}, die Quota erlaubt ${allowed}.`,
  'Every endpoint is healthy, {0} of {1} members are started, and exactly one is the leader. A missing member has lost its data or cannot reach the others on port 2380.':
    (started, memberCount) =>
      `Jeder Endpunkt meldet „healthy“, ${started} von ${memberCount} ${memberCount === 1 ? 'Mitglied' : 'Mitgliedern'} ${started === 1 ? 'ist' : 'sind'} „started“, genau eines ist der Leader. Ein fehlendes Mitglied hat seine Daten verloren oder erreicht die anderen nicht über Port 2380.`,
  'Other documents in the text are not used: {0} and {1} more.': (namedDocuments, moreCount) =>
    `Andere Dokumente im Text werden nicht verwendet: ${namedDocuments} und ${moreCount} ${moreCount === 1 ? 'weiteres' : 'weitere'}.`,
  'The disruption budget allows evicting {0} of {1} etcd members at once; etcd tolerates the loss of {2}.': (
    evicted,
    members,
    tolerated,
  ) => {
    let toleratedPhrase = `nur ${tolerated} dürfen`
    if (tolerated === 0) toleratedPhrase = 'keines darf'
    else if (tolerated === 1) toleratedPhrase = 'nur eines darf'
    return `Das Budget erlaubt, ${evicted} von ${members} etcd-Mitgliedern zugleich zu verdrängen; ${toleratedPhrase} fehlen.`
  },
  'The endpoint is healthy; {0} members are started and none is a learner.': (count) =>
    count === 1
      ? 'Der Endpunkt meldet „healthy“; 1 Mitglied ist „started“ und kein Learner.'
      : `Der Endpunkt meldet „healthy“; ${count} Mitglieder sind „started“, keines ist ein Learner.`,
  'Use {0} etcd member{1}': (members) =>
    members === 1 ? '1 etcd-Mitglied verwenden' : `${members} etcd-Mitglieder verwenden`,
  'Use {0} replica{1}': (count) => `${count} ${count === 1 ? 'Replikat' : 'Replikate'} verwenden`,
  'about {0} minutes': (count) => `etwa ${count} ${inflectMinutes(count)}`,
  'list of {0}': (item) => `Liste von ${dativePluralsByTypeName[String(item)] ?? item}`,
  'up to about {0} minutes': (count) => `bis zu etwa ${count} ${inflectMinutes(count)}`,
  'vCluster {0} gets only critical security fixes, until {1}.': (minor, date) =>
    `vCluster ${minor} bekommt nur noch kritische Sicherheitskorrekturen, bis zum ${formatGermanDate(date)}.`,
  'vCluster {0} has had no fixes since {1}.': (minor, date) =>
    `vCluster ${minor} bekommt seit dem ${formatGermanDate(date)} keine Korrekturen mehr.`,
  'vCluster {0} is supported until {1}.': (minor, date) =>
    `vCluster ${minor} wird bis zum ${formatGermanDate(date)} unterstützt.`,
  '{0} control-plane pod{1}, all Running and ready.': (count) =>
    `${formatPodCount(count)} der Control Plane, ${formatReadyState(count)}.`,
  '{0} etcd pod{1}, all Running and ready.': (count) =>
    `${formatPodCount(count)} von etcd, ${formatReadyState(count)}.`,
  '{0} must be at least 1 second.': (names) =>
    `${names} ${String(names).includes(',') ? 'müssen' : 'muss'} mindestens 1 Sekunde betragen.`,
  '{0} object{1} added': (count) => `${formatObjectCount(count)} hinzugefügt`,
  '{0} object{1} changed': (count) => `${formatObjectCount(count)} geändert`,
  '{0} object{1} removed': (count) => `${formatObjectCount(count)} entfernt`,
  '{0} of the objects are Helm hooks. Without Helm they are ordinary objects: no order, no waiting, no cleanup.':
    (hooks) =>
      hooks === 1
        ? 'Eines der Objekte ist ein Helm-Hook. Ohne Helm ist es ein gewöhnliches Objekt: keine Reihenfolge, kein Warten, kein Aufräumen.'
        : `${hooks} der Objekte sind Helm-Hooks. Ohne Helm sind es gewöhnliche Objekte: keine Reihenfolge, kein Warten, kein Aufräumen.`,
}
