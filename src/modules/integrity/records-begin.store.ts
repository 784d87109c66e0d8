import type {Reader} from '#core'
import {firstYearDeleted} from '#services/disposal'
import {firstDaysIn, type RecordSource, readSetting} from '#services/settings'
import {bangkokDay, type Day, fiscalYearStart} from '#thai'
import {giftSubject} from './gift/gift.ts'
import {notClosed} from './statistics/statistics.store.ts'

/**
 * Determines when the complaint records begin. Dockets from which any reader of the statistics is excluded are ignored,
 * because the starting month could reveal them.
 */
export const complaintRecords: RecordSource = {
  setting: 'records.complaints',
  async firstDays(db, today) {
    return firstDaysIn((await notClosed(db, today)).dockets.where('docket.kind', '=', 'complaint'), 'receivedOn')
  },
}

/** Returns the day on which the first docket was entered and, if it is set, the day on which the office's records begin. */
export async function startsOfRecords(db: Reader, today: Day): Promise<Day[]> {
  const first = await db
    .selectFrom('docket')
    .select(({fn}) => fn.min('recordedAt').as('at'))
    .executeTakeFirstOrThrow()
  const stated = await readSetting(db, 'records.office', today)
  return [bangkokDay(first.at), ...(stated ? [stated] : [])]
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
