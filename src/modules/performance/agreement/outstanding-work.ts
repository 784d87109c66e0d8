import {canSome, type Reader} from '#core'
import {loadPriorYearBacklogCard, type PageViewerContext} from '#web'
import {buildPendingReportsList} from '../report/waiting.ts'
import {listEarlierUnsignedAgreements} from './agreement.store.ts'
import {agreementPath, agreementTitle} from './agreement.ts'

/** Loads the pending reports of any year, and the unsigned agreements of the years before `year`. */
export const loadOutstandingWork = async (db: Reader, year: number, reader: PageViewerContext) => ({
  waiting: await buildPendingReportsList(
    db,
    reader,
    canSome(reader.ability, 'report', 'Agreement') ? 'report' : 'read',
  ),
  earlier: await loadPriorYearBacklogCard(year, reader, async () =>
    (await listEarlierUnsignedAgreements(db, reader.ability, year)).map((row) => ({
      agreementId: row.id,
      state: row.state,
      label: agreementTitle(row),
      note: reader.t(`agreement.state.${row.state}`),
      href: agreementPath(row.id),
    })),
  ),
})
