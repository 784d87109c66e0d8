// Disposal of gift reports. A closed or withdrawn report is deleted together with its files and compliance results.

import type {Reader} from '#core'
import {deleteResultsOfRecords} from '#modules/compliance'
import {defineDisposalByDeletion, wipeDataAttachedToRecords} from '#services/disposal'
import {bangkokDay, fiscalYearOf} from '#thai'
import {giftSubject} from './gift.ts'
import {giftsRuleSubject} from './rule-subject.ts'

/** Reads the date on which a gift report was withdrawn, which only the audit trail stores. */
async function findWithdrawalDate(db: Reader, subjectId: string) {
  const event = await db
    .selectFrom('event')
    .select('at')
    .where((where) => where.and({subject: giftSubject, subjectId, type: 'integrity.gift.withdrawn'}))
    .executeTakeFirst()
  return event ? bangkokDay(event.at) : null
}

export const disposableGifts = defineDisposalByDeletion('gift', {
  subject: giftSubject,
  async endedOn({id, state, reportedOn, decidedOn, settledOn}, db) {
    if (state !== 'closed' && state !== 'withdrawn') return null
    const days = state === 'closed' ? [decidedOn, settledOn] : [await findWithdrawalDate(db, id)]
    return days.reduce<string>((last, day) => (day && day > last ? day : last), reportedOn)
  },
  async clear(tx, {id, unitId, state, receivedOn}) {
    await wipeDataAttachedToRecords(tx, {[giftSubject]: [id]})
    await deleteResultsOfRecords(tx, giftsRuleSubject.subject.name, [id])
    return {unitId, fiscalYear: state === 'withdrawn' ? null : fiscalYearOf(receivedOn)}
  },
})
