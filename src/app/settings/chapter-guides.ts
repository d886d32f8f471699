import type { Runbook } from '../../operate/runbook/runbook.ts'
import { t } from '../../i18n/index.ts'
import type { Guide } from '../../wizard/search/search-entries.ts'
import { openRunbookChapter } from '../base/state/output-view.ts'
import { openRecovery } from '../base/routing/recovery.ts'

/** Lists a search result for each chapter that the runbook of this configuration has. */
export function listChapterGuides({ sections }: Runbook): readonly Guide[] {
  const termsByChapterId = buildExtraSearchTerms()
  return sections.map(({ id, title }) => ({
    id: `runbook/${id}`,
    title,
    locationTitle: t`Runbook`,
    help: termsByChapterId[id]?.help ?? '',
    keywords: `runbook ${termsByChapterId[id]?.keywords ?? ''}`,
    open: () => (id === 'lost-namespace' ? openRecovery() : openRunbookChapter(id)),
  }))
}

/** A chapter needs an entry only if people look for it with other words than its title. */
function buildExtraSearchTerms(): Readonly<Record<string, Pick<Guide, 'help' | 'keywords'>>> {
  return {
    disks: {
      help: t`Whether the disks of etcd are slow or stall`,
      keywords: 'fsync slow disk ssd hdd latency iops langsame festplatte latenz',
    },
    'back-up': {
      help: t`Commands that save the state, and how to test them`,
      keywords: 'backup snapshot disaster recovery velero etcd save sicherung sichern',
    },
    restore: {
      help: t`Commands that bring a saved state back`,
      keywords: 'restore backup disaster recovery data loss lost data rollback datenverlust wiederherstellen',
    },
    'lost-namespace': {
      help: t`How to recover a deleted virtual cluster`,
      keywords:
        'accidentally deleted namespace deleted lost missing not found recover restore backup versehentlich gelöscht',
    },
    certificates: {
      help: t`When they expire, and how to renew them`,
      keywords: 'certificate expired renew rotate rotation tls x509 zertifikat abgelaufen erneuern',
    },
    failures: {
      help: t`What to do after a node, zone or pod failure`,
      keywords:
        'outage incident node fails node down recovery quorum lost disaster emergency ausfall notfall',
    },
    'fail-over': {
      help: t`How to check that another replica takes over`,
      keywords: 'failover leader chaos drill test ausfall testen',
    },
    scale: {
      help: t`How to change the number of replicas`,
      keywords: 'scale up down resize skalieren',
    },
    connect: {
      help: t`How to get a kubeconfig and reach the API`,
      keywords: 'connect kubeconfig login access kubectl verbinden zugriff',
    },
    remove: {
      help: t`How to uninstall the virtual cluster, and what stays`,
      keywords: 'uninstall delete namespace remove destroy clean up löschen entfernen deinstallieren',
    },
  }
}
