// Disposal of gift reports. A closed or withdrawn report is deleted together with its files and compliance results.

import type {Reader} from '#core'
import {forgetResults} from '#modules/compliance'
import {deletedWhole, wipe} from '#services/disposal'
import {bangkokDay, fiscalYearOf} from '#thai'
import {giftSubject} from './gift.ts'
import {giftsRuleSubject} from './rule-subject.ts'

/** Reads the date on which a gift report was withdrawn, which only the audit trail stores. */
async function withdrawnOn(db: Reader, subjectId: string) {
  const event = await db
    .selectFrom('event')
    .select('at')
    .where((where) => where.and({subject: giftSubject, subjectId, type: 'integrity.gift.withdrawn'}))
    .executeTakeFirst()
  return event ? bangkokDay(event.at) : null
}

export const disposableGifts = deletedWhole('gift', {
  subject: giftSubject,
  async endedOn({id, state, reportedOn, decidedOn, settledOn}, db) {
    if (state !== 'closed' && state !== 'withdrawn') return null
    const days = state === 'closed' ? [decidedOn, settledOn] : [await withdrawnOn(db, id)]
    return days.reduce<string>((last, day) => (day && day > last ? day : last), reportedOn)
  },
  async clear(tx, {id, unitId, state, receivedOn}) {
    await wipe(tx, {[giftSubject]: [id]})
    await forgetResults(tx, giftsRuleSubject.subject.name, [id])
    return {unitId, fiscalYear: state === 'withdrawn' ? null : fiscalYearOf(receivedOn)}
  },
})
