import {firstYearDeleted} from '#services/disposal'
import {firstDaysIn, type RecordSource} from '#services/settings'
import {fiscalYearStart} from '#thai'
import {giftSubject} from './gift/gift.ts'
import {notClosed} from './statistics/statistics.store.ts'

/** A docket that is closed to a reader of the statistics does not count, or its month would tell him of it. */
export const complaintRecords: RecordSource = {
  setting: 'records.complaints',
  async firstDays(db, today) {
    return firstDaysIn((await notClosed(db, today)).dockets.where('docket.kind', '=', 'complaint'), 'receivedOn')
  },
}

export const giftRecords: RecordSource = {
  setting: 'records.gifts',
  async firstDays(db) {
    const deleted = await firstYearDeleted(db, giftSubject)
    if (deleted) return [fiscalYearStart(deleted)]
    const policies = await firstDaysIn(db.selectFrom('giftPolicy'), 'declaredOn')
    return [...policies, ...(await firstDaysIn(db.selectFrom('gift'), 'receivedOn'))]
  },
}
