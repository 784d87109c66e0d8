// Whoever leaves service, is suspended or goes to another office loses what he had because of his duty, from that day.

import {historyOf, type Reader, type Recorded, readInBatches, type Tx} from '#core'
import {endSessionsOf, endWithDuty, invalidateAbility} from '#services/accounts'
import {endOfOfficials} from '#services/mandates'
import {comingLines, timelines} from '../../departure/departure.store.ts'
import {movingDays, withoutDutySince} from '../../departure/departure.ts'
import {withoutDuty} from '../official-status.ts'
import {orderTypist} from '../overseer.actions.ts'

/** The reason in the trail of a role that ended with a move. */
export const movedAway = 'ย้ายสังกัด'

/** Events after which an official may have another status or unit. A merger moves whole units with their people. */
export const moving =
  /^personnel\.official\.(corrected|imported|import-reversed|merged|ordered|order-undone|took-effect)$/

export async function endDutiesOfChanged(tx: Tx, officials: readonly Recorded[]): Promise<void> {
  const changed = officials.filter(({type}) => moving.test(type))
  if (changed.length === 0) return
  const officialIds = [...new Set(changed.map(({subjectId}) => subjectId))]
  // an assessor or the owner of a task has no role that could end
  for (const {accountId} of await holdersAmong(tx.db, officialIds)) await invalidateAbility(tx.db, accountId)
  await endDuties(tx, officialIds)
}

/** Ends the roles and mandates of those among these officials who lost the duty for which they had them. */
export async function endDuties(tx: Tx, officialIds: readonly string[]): Promise<void> {
  const holders = await holdersAmong(tx.db, officialIds)
  const timelineOf = await timelines(
    tx.db,
    holders.map(({officialId}) => officialId),
    'begun',
  )
  const gone = holders.filter(({status}) => withoutDuty.includes(status))
  for (const {accountId, officialId, status, isElsewhere} of gone) {
    const reason = isElsewhere ? movedAway : status
    const on = withoutDutySince(timelineOf(officialId)) ?? tx.today
    // what he was given for the post to which an order brings him stays
    const before = await orderedArrival(tx.db, officialId)
    await endOfOfficials(tx, [officialId], on, before ?? undefined)
    await endWithDuty(tx, accountId, {on, before, reason, ...causeIn(tx.db, officialId)})
    await endSessionsOf(tx.db, accountId)
  }
  for (const {accountId, officialId} of holders.filter(({status}) => !withoutDuty.includes(status))) {
    const before = movingDays(timelineOf(officialId)).at(-1)
    if (!before) continue
    await endOfOfficials(tx, [officialId], before, before)
    await endWithDuty(tx, accountId, {on: before, before, reason: movedAway, ...causeIn(tx.db, officialId)})
  }
  await tx.flush()
}

async function orderedArrival(db: Reader, officialId: string): Promise<Day | null> {
  const line = await comingLines(db)
    .where('line.officialId', '=', officialId)
    .where('line.action', 'in', ['move-in', 'instate'])
    .where('head.heldUp', 'is', null)
    .orderBy('head.effectiveOn')
    .executeTakeFirst()
  return line?.effectiveOn ?? null
}

/** The file, and who last changed it: by hand, or by an order that he entered. */
const causeIn = (db: Reader, officialId: string) => ({
  officialId,
  async enteredBy() {
    for (const {type, accountId, payload} of await historyOf(db, 'Official', officialId)) {
      const orderId = payload?.after?.orderId
      if (moving.test(type) && (accountId || orderId)) return accountId ?? orderTypist(db, String(orderId))
    }
    return null
  },
})

/** The officials who hold a role: for those whose duty ended before the program ended roles with it. */
export async function officialsWithRole(db: Reader): Promise<string[]> {
  const rows = await db
    .selectFrom('account')
    .innerJoin('roleGrant', 'roleGrant.accountId', 'account.id')
    .select('account.officialId')
    .distinct()
    .where('account.officialId', 'is not', null)
    .where('account.closedAt', 'is', null)
    .where('roleGrant.revokedAt', 'is', null)
    .execute()
  return rows.flatMap(({officialId}) => officialId ?? [])
}

type Holder = {accountId: string; officialId: string; status: string; isElsewhere?: number | null | undefined}

/** The officials with an open account. */
function holdersAmong(db: Reader, officialIds: readonly string[]): Promise<Holder[]> {
  return readInBatches(officialIds, (batch) =>
    db
      .selectFrom('account')
      .innerJoin('official', 'official.id', 'account.officialId')
      .select(['account.id as accountId', 'official.id as officialId', 'official.status', 'official.isElsewhere'])
      .where('account.closedAt', 'is', null)
      .where('official.id', 'in', batch),
  )
}
