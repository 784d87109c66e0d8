import type {Reader} from '#core'
import {findFirstYearWithDeletions} from '#services/disposal'
import {listEarliestDates, type RecordKeepingStartSource, readSetting} from '#services/settings'
import {bangkokDay, type Day, fiscalYearStart} from '#thai'
import {giftSubject} from './gift/gift.ts'
import {selectPubliclyCountedDockets} from './statistics/statistics.store.ts'

/**
 * Determines the date from which the office has recorded complaints in Mukda. A docket is ignored if someone who can
 * view the statistics is barred from it. That person could otherwise infer the hidden docket from an unexpectedly early
 * start date.
 */
export const complaintRecordsStartDateSource: RecordKeepingStartSource = {
  setting: 'records.complaints',
  async firstDays(db, today) {
    return listEarliestDates(
      (await selectPubliclyCountedDockets(db, today)).dockets.where('docket.kind', '=', 'complaint'),
      'receivedOn',
    )
  },
}

/** Returns the day on which the first docket was entered and, if it is set, the day on which the office's records begin. */
export async function listRecordStartDates(db: Reader, today: Day): Promise<Day[]> {
  const first = await db
    .selectFrom('docket')
    .select(({fn}) => fn.min('recordedAt').as('at'))
    .executeTakeFirstOrThrow()
  const stated = await readSetting(db, 'records.office', today)
  return [bangkokDay(first.at), ...(stated ? [stated] : [])]
}

export const giftRecordsStartDateSource: RecordKeepingStartSource = {
  setting: 'records.gifts',
  async firstDays(db) {
    const deleted = await findFirstYearWithDeletions(db, giftSubject)
    if (deleted) return [fiscalYearStart(deleted)]
    const policies = await listEarliestDates(db.selectFrom('giftPolicy'), 'declaredOn')
    return [...policies, ...(await listEarliestDates(db.selectFrom('gift'), 'receivedOn'))]
  },
}
