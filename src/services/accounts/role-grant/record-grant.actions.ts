// Keeps the roles over a single record, such as a committee, equal to the appointments from which they come.
import type {Tx} from '#core'
import type {Day} from '#thai'
import {applyGrantChange, grantRecordScopedRole, type RoleAndScope, revocationColumns} from './role-grant.actions.ts'
import {listGrantsOverRecord} from './role-grant.store.ts'

/** The period for which an appointment gives an account access. */
type Appointment = {accountId: string; fromDay: Day; toDay: Day | null}

type Options = {
  /** The unit that owns the record. Permissions are checked against it. */
  unitId: string
  reason: string
  /** Limits the work to one account. A role that the administrator revoked from another account then stays revoked. */
  accountId?: string
}

/**
 * Revokes every grant of a role over a record that no appointment supports, and grants the role for every appointment
 * that lacks it. The grants are read from their own table, so none is missed when an appointment was corrected.
 * @returns the ID of each appointed account's grant
 * @throws Refusal as `grantRecordScopedRole`
 */
export async function reconcileRecordGrants(
  tx: Tx,
  over: RoleAndScope,
  appointments: readonly Appointment[],
  {unitId, reason, accountId}: Options,
): Promise<Map<string, string>> {
  const isIncluded = (row: Appointment) => accountId === undefined || row.accountId === accountId
  const startFromToday = ({fromDay}: Appointment) => (fromDay > tx.today ? fromDay : tx.today)
  const isSame = (one: Appointment, other: Appointment) =>
    one.accountId === other.accountId && one.toDay === other.toDay && startFromToday(one) === startFromToday(other)
  const isUnexpired = ({toDay}: Appointment) => toDay === null || toDay >= tx.today
  const all = (await listGrantsOverRecord(tx.db, over)).filter(isIncluded)
  const missing = new Set(appointments.filter(isIncluded).filter(isUnexpired))
  const grantIds = new Map<string, string>()
  for (const grant of all.filter(({revokedAt}) => revokedAt === null).filter(isUnexpired)) {
    const appointment = [...missing].find((each) => isSame(each, grant))
    if (appointment) {
      missing.delete(appointment)
      grantIds.set(grant.accountId, grant.id)
      continue
    }
    tx.require('revoke', 'RoleGrant', {...grant, unitId})
    await applyGrantChange(tx, grant, revocationColumns(tx), 'revoked', {reason})
  }
  for (const appointment of missing) {
    const {accountId: id, toDay} = appointment
    // Access that is given again is not backdated over the days without it.
    const fromDay = all.some((grant) => grant.accountId === id) ? startFromToday(appointment) : appointment.fromDay
    grantIds.set(id, await grantRecordScopedRole(tx, id, {...over, fromDay, toDay, reason}, unitId))
  }
  return grantIds
}
