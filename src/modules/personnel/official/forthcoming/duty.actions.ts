// Ends an official's roles and mandates from the date on which they leave, retire, are suspended or move to another
// office.

import {loadRecordEvents, type Reader, type RecordedEvent, readInBatches, type Tx} from '#core'
import {
  endAccountSessions,
  type FindPostponedStart,
  invalidateAbility,
  type OfficialPositionEndInput,
  postponeGrants,
  revokeGrantsForEndedDuty,
} from '#services/accounts'
import {endMandatesOfOfficials, postponeMandates} from '#services/mandates'
import {bangkokDay, type Day} from '#thai'
import {loadServiceTimelines} from '../../departure/departure.store.ts'
import {
  findArrivalAfterStart,
  findOffDutyStartDate,
  findReachedRetirementDate,
  listOffDutyPeriods,
  listOfficeTransferDates,
  type ServiceTimeline,
} from '../../departure/departure.ts'
import {isDepartedStatus, offDutyStatuses} from '../official-status.ts'
import {findOrderAuthorAccount} from '../overseer.actions.ts'

/** The reason recorded in the audit trail when a role ends because its holder moved. */
export const roleEndedByMoveReason = 'ย้ายสังกัด'

/**
 * The reason recorded in the audit trail when a role ends at retirement age, before the personnel file shows a
 * departure.
 */
export const roleEndedByRetirementReason = 'เกษียณอายุราชการ'

/**
 * Matches the events that may change an official's status, unit or retirement date. Unit mergers are excluded, because
 * they move whole units with their staff.
 */
export const roleAffectingEventPattern =
  /^personnel\.official\.(corrected|imported|import-reversed|merged|ordered|order-undone|took-effect|withdrawn)$/

export async function endRolesOnOfficialEvents(tx: Tx, officials: readonly RecordedEvent[]): Promise<void> {
  const changed = officials.filter(({type}) => roleAffectingEventPattern.test(type))
  if (changed.length === 0) return
  const officialIds = [...new Set(changed.map(({subjectId}) => subjectId))]
  // Clear these officials' cached permissions even if none of their roles ends. Some permissions come from being an
  // appraiser or owning a task, not from a role.
  for (const {accountId} of await selectAccountHolders(tx.db, officialIds)) await invalidateAbility(tx.db, accountId)
  await endRolesAfterDeparture(tx, officialIds)
}

/** Ends the roles and mandates of any of these officials who have left, moved, retired or been suspended. */
export async function endRolesAfterDeparture(tx: Tx, officialIds: readonly string[]): Promise<void> {
  const holders = await selectAccountHolders(tx.db, officialIds)
  const ids = holders.map(({officialId}) => officialId)
  const begunOf = await loadServiceTimelines(tx.db, ids, 'begun')
  const expectedOf = await loadServiceTimelines(tx.db, ids, 'expected')
  for (const {accountId, officialId, status, isElsewhere} of holders) {
    const begun = begunOf(officialId)
    const expected = expectedOf(officialId)
    await postponeRolesToArrival(tx, {accountId, officialId}, expected)
    async function end(on: Day, reason: string, stays: OfficialPositionEndInput['stays'] = (fromDay) => fromDay >= on) {
      const lost = {on, reason, stays, ...describeCause(tx.db, officialId)}
      await endMandatesOfOfficials(tx, [officialId], on, lost)
      await revokeGrantsForEndedDuty(tx, accountId, lost)
    }
    if (offDutyStatuses.includes(status)) {
      const stays = isDepartedStatus(status) ? buildUpcomingRoleTest(begun, expected, tx.today) : () => false
      await end(findOffDutyStartDate(begun) ?? tx.today, isElsewhere ? roleEndedByMoveReason : status, stays)
      await endAccountSessions(tx.db, accountId)
      continue
    }
    const movedOn = listOfficeTransferDates(begun).at(-1)
    if (movedOn) await end(movedOn, roleEndedByMoveReason)
    const retiredOn = findReachedRetirementDate(expected, tx.today)
    if (retiredOn) await end(retiredOn, roleEndedByRetirementReason)
  }
  await tx.flush()
}

/**
 * Postpones the roles and mandates that would start before the official arrives. It waits for their first day, because
 * the arrival may still be brought forward.
 */
export async function postponeRolesToArrival(
  tx: Tx,
  {accountId, officialId}: {accountId: string; officialId: string},
  expected: ServiceTimeline,
): Promise<void> {
  if (!listOffDutyPeriods(expected).some(({until}) => until)) return
  const findStart: FindPostponedStart = ({fromDay, toDay}, grantedAt) => {
    const arrival = fromDay <= tx.today ? findArrivalAfterStart(expected, fromDay, bangkokDay(grantedAt)) : null
    return arrival && (toDay === null || arrival <= toDay) ? arrival : null
  }
  await postponeGrants(tx, accountId, findStart)
  await postponeMandates(tx, officialId, findStart)
}

/**
 * An official's user roles are normally revoked when they go away. This returns a test for the roles to keep, namely
 * those that start on or after the official's expected arrival. A future role granted during the absence is also kept
 * until it starts, so that HR has time to record the arrival order.
 */
function buildUpcomingRoleTest(
  begun: ServiceTimeline,
  expected: ServiceTimeline,
  today: Day,
): OfficialPositionEndInput['stays'] {
  const away = begun.statuses.at(-1)
  const arrival = listOffDutyPeriods(expected).find(({until}) => until && until > (away?.day ?? ''))?.until
  return (fromDay, givenAt) =>
    (!!arrival && fromDay >= arrival) || (!!away && fromDay > today && bangkokDay(givenAt) >= away.recordedOn)
}

/**
 * Identifies what caused a role to end: the personnel file, and the user who last changed it directly or by entering an
 * order.
 */
const describeCause = (db: Reader, officialId: string) => ({
  officialId,
  async enteredBy() {
    for (const {type, accountId, payload} of await loadRecordEvents(db, 'Official', officialId)) {
      const orderId = payload?.after?.orderId
      if (roleAffectingEventPattern.test(type) && (accountId || orderId))
        return accountId ?? findOrderAuthorAccount(db, String(orderId))
    }
    return null
  },
})

/**
 * Lists the ids of officials who have a role or mandate. They are checked nightly, because no event marks reaching the
 * retirement date.
 */
export async function listOfficialIdsWithRole(db: Reader): Promise<string[]> {
  const rows = await db
    .selectFrom('account')
    .select('officialId')
    .where('closedAt', 'is', null)
    .where((where) =>
      where.or([
        where('id', 'in', db.selectFrom('roleGrant').select('accountId').where('revokedAt', 'is', null)),
        where('id', 'in', db.selectFrom('mandate').select('accountId')),
      ]),
    )
    .execute()
  return rows.flatMap(({officialId}) => officialId ?? [])
}

type Holder = {accountId: string; officialId: string; status: string; isElsewhere?: number | null | undefined}

/** Selects those of the given officials who have an open account. */
function selectAccountHolders(db: Reader, officialIds: readonly string[]): Promise<Holder[]> {
  return readInBatches(officialIds, (batch) =>
    db
      .selectFrom('account')
      .innerJoin('official', 'official.id', 'account.officialId')
      .select(['account.id as accountId', 'official.id as officialId', 'official.status', 'official.isElsewhere'])
      .where('account.closedAt', 'is', null)
      .where('official.id', 'in', batch),
  )
}
