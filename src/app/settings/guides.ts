import { t, translate } from '../../i18n/index.ts'
import { questions } from '../../wizard/questions/index.ts'
import type { Guide } from '../../wizard/search/search-entries.ts'
import { steps } from '../../wizard/steps/index.ts'
import { allFieldSets, getEntryElementId, findQuestionByPath } from '../../wizard/steps/field-index.ts'
import { openRunbookChapter } from '../base/state/output-view.ts'
import { openField, openRow, restrictionsFold } from '../base/routing/open-field.ts'
import { navigate } from '../base/routing/route.ts'

// Lists the search results that are not a single chart setting: features that take several settings
// ("set-ups"), questions of the form, runbook chapters and other views. `words` are extra search terms, in
// English and German.

const createChapterGuide = (id: string, title: string, help: string, words: string): Guide => ({
  id: `runbook/${id}`,
  title,
  locationTitle: t`Runbook`,
  help,
  keywords: `runbook ${words}`,
  open: () => openRunbookChapter(id),
})

const apiFlags = ['controlPlane', 'distro', 'k8s', 'apiServer', 'extraArgs']

/** A search result for a feature that takes several settings. Its search phrases are in `need-phrases.ts`. */
const createSetUpGuide = (
  id: string,
  title: string,
  place: string,
  help: string,
  open: () => void,
): Guide => ({
  id: `set-up/${id}`,
  title,
  locationTitle: place,
  help,
  keywords: '',
  open,
})

const listSetUpGuides = (): readonly Guide[] => [
  createSetUpGuide('audit', t`Audit log`, t`Access`, t`Flags, policy, volume and mount`, () =>
    openField([...apiFlags, '--audit-policy-file']),
  ),
  createSetUpGuide(
    'oidc',
    t`Sign-in with OIDC`,
    t`Access`,
    t`Issuer, client, administrators and their kubeconfig`,
    () => openField([...apiFlags, '--oidc-groups-prefix']),
  ),
  createSetUpGuide(
    'backups',
    t`Backups`,
    t`Persistence`,
    t`Scheduled or manual, depending on the backing store`,
    () => openRow('persistence', 'backups'),
  ),
  createSetUpGuide('tool', t`Install with`, t`Install`, 'Helm, Argo CD, Flux, Terraform', () =>
    navigate('install'),
  ),
  createSetUpGuide('several', t`How many?`, t`Install`, t`One for each team, or for each pull request`, () =>
    navigate('install'),
  ),
  createSetUpGuide('proxy', t`HTTP proxy`, t`Start`, t`With the NO_PROXY that this configuration needs`, () =>
    openRow('start', 'option.proxy', restrictionsFold),
  ),
  createSetUpGuide(
    'dns-zones',
    t`DNS zones of your company`,
    t`Workloads`,
    t`With the exception in the network policy`,
    () => openField(['networking', 'advanced', 'clusterDomain']),
  ),
]

/** Search results for the questions that cannot be found through a single chart setting. */
const listQuestionGuides = (): readonly Guide[] =>
  questions
    // Leave out questions that a setting or a set-up guide already leads to.
    .filter(
      ({ id, paths: [path = ''] }) =>
        findQuestionByPath(path) === undefined &&
        !listSetUpGuides().some((guide) => guide.id === `set-up/${id}`),
    )
    // Of several questions with the same title, keep the last.
    .filter(
      ({ title }, index, candidates) => candidates.findLastIndex((other) => other.title === title) === index,
    )
    .map(({ id, title, step, help = '' }) => {
      const fieldSet = allFieldSets.find(({ entries }) =>
        entries.some((entry) => getEntryElementId(entry) === id),
      )
      // The options of the starting points, such as `option.offline`, are in the section for restrictions.
      const fold = fieldSet?.id ?? (id.startsWith('option.') ? restrictionsFold : null)
      const place = translate(steps.find((other) => other.id === step)?.title ?? '')
      return createSetUpGuide(id, translate(title), place, translate(help), () => openRow(step, id, fold))
    })

/** Created when the search starts, because the language is known only then. */
export const listSearchGuides = (): readonly Guide[] => [
  ...listSetUpGuides(),
  ...listQuestionGuides(),
  createChapterGuide(
    'back-up',
    t`Back up`,
    t`Commands that save the state, and how to test them`,
    'backup snapshot disaster recovery velero etcd save sicherung sichern',
  ),
  createChapterGuide(
    'restore',
    t`Restore`,
    t`Commands that bring a saved state back`,
    'restore backup disaster recovery data loss rollback wiederherstellen',
  ),
  createChapterGuide(
    'certificates',
    t`Certificates`,
    t`When they expire, and how to renew them`,
    'certificate expired renew rotate rotation tls x509 zertifikat abgelaufen erneuern',
  ),
  createChapterGuide(
    'failures',
    t`When something fails`,
    t`What to do after a node, zone or pod failure`,
    'outage incident node down recovery quorum lost disaster emergency ausfall notfall',
  ),
  createChapterGuide(
    'fail-over',
    t`Test the failover`,
    t`How to check that another replica takes over`,
    'failover leader chaos drill test ausfall testen',
  ),
  createChapterGuide(
    'scale',
    t`Scale`,
    t`How to change the number of replicas`,
    'scale up down resize skalieren',
  ),
  createChapterGuide(
    'connect',
    t`Connect`,
    t`How to get a kubeconfig and reach the API`,
    'connect kubeconfig login access kubectl verbinden zugriff',
  ),
  createChapterGuide(
    'remove',
    t`Remove`,
    t`How to uninstall the virtual cluster, and what stays`,
    'uninstall delete remove destroy clean up löschen entfernen deinstallieren',
  ),
  {
    id: 'distro',
    title: t`Distro`,
    locationTitle: t`Views`,
    help: t`Choose k8s, k3s or k0s, and the versions`,
    keywords: 'distro distribution k3s k0s',
    open: () => navigate('distro'),
  },
  {
    id: 'runs-now',
    title: t`Change a running cluster`,
    locationTitle: t`Views`,
    help: t`Shows every step of an upgrade or change`,
    keywords: 'upgrade update migrate running cluster aktualisieren',
    open: () => navigate('open'),
  },
  {
    id: 'what-if',
    title: t`What if…`,
    locationTitle: t`Views`,
    help: t`What still works after a node or zone failure`,
    keywords: 'simulate node failure drain outage availability zone down maintenance ausfall wartung',
    open: () => navigate('what-if'),
  },
  {
    id: 'broken',
    title: t`Troubleshoot`,
    locationTitle: t`Views`,
    help: t`Finds the cause of an error message`,
    keywords: 'error broken crash crashloopbackoff pending debug problem fehler kaputt absturz',
    open: () => navigate('broken'),
  },
]
