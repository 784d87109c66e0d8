import {
  type Ability,
  type Actor,
  type Caller,
  canSome,
  type Deps,
  hasRole,
  insertMany,
  type Listener,
  type Reader,
  visible,
} from '#core'
import {believedInstant, newId} from '#lib'
import {withDisclosure} from '#services/history'
import {type AlertTable, firstOverseers} from './alert.ts'

export const storeAlerts: Listener = {
  async listen({db, actor, now, today}, events) {
    const rows = events.flatMap(({subject, subjectId, alert}): AlertTable[] => {
      if (!alert) return []
      const {concerns = null, unitId, ...message} = alert
      const about = {message: JSON.stringify(message), subject, subjectId, unitId, concerns}
      const cause = {
        causedBy: actor.accountId,
        causedByName: actor.name,
        raisedOn: today,
        raisedAt: believedInstant() ?? now,
      }
      return [{id: newId(), ...about, ...cause, acknowledgedOn: null, acknowledgedByName: null}]
    })
    if (rows.length > 0) await insertMany(db, 'alert', rows)
  },
}

export const readsAlerts = (ability: Ability): boolean =>
  canSome(ability, 'read', 'Alert') || canSome(ability, 'follow', 'Alert')

function alertsFor(db: Reader, ability: Ability, action: 'read' | 'acknowledge') {
  const units = db
    .selectFrom('unit')
    .select('unit.id')
    .where(visible(ability, action, 'Alert', 'unit'))
  const follows = action === 'read' && canSome(ability, 'follow', 'Alert')
  return db
    .selectFrom('alert')
    .selectAll()
    .where((where) =>
      where.or([
        ...(canSome(ability, action, 'Alert') ? [where('unitId', 'is', null), where('unitId', 'in', units)] : []),
        ...(follows ? [where('subject', 'in', ['Account', 'RoleGrant'])] : []),
      ]),
    )
    .orderBy('id', 'desc')
}

type AlertDeps = Pick<Deps, 'db' | 'modules' | 'clock'>

/** `month`: as `YYYY-MM`. */
type Filter = {isOpen?: boolean; month?: string}

/** The latest first. */
export async function readableAlerts(deps: AlertDeps, ability: Ability, {isOpen, month}: Filter) {
  const rows = await alertsFor(deps.db, ability, 'read')
    .$if(isOpen !== undefined, (query) => query.where('acknowledgedOn', isOpen ? 'is' : 'is not', null))
    .$if(month !== undefined, (query) => query.where('raisedOn', 'like', `${month}-%`))
    .execute()
  return withDisclosure(deps, ability, rows)
}

/** The accounts with a role that nobody confirmed, and whose alert nobody has acknowledged. */
export async function uncheckedAccounts(db: Reader): Promise<(string | null)[]> {
  const rows = await db
    .selectFrom('roleGrant')
    .innerJoin('alert', 'alert.subjectId', 'roleGrant.id')
    .select('accountId')
    .where('waived', 'is not', null)
    .where('revokedAt', 'is', null)
    .whereRef('concerns', '=', 'accountId')
    .where('acknowledgedOn', 'is', null)
    .execute()
  return rows.map(({accountId}) => accountId)
}

export const hasUncheckedRole = async (db: Reader, accountId: string | null): Promise<boolean> =>
  (await uncheckedAccounts(db)).includes(accountId)

/** A role that nobody has checked may be a test account's. */
export const isTrusted = async (db: Reader, actor: Actor): Promise<boolean> =>
  hasRole(actor, ...firstOverseers) || !(await hasUncheckedRole(db, actor.accountId))

/** Nobody acknowledges what he did himself, or what concerns him. */
export async function alertsToAcknowledge(deps: AlertDeps, {ability, actor}: Caller) {
  const {accountId} = actor
  if (!(await isTrusted(deps.db, actor))) return []
  const rows = await alertsFor(deps.db, ability, 'acknowledge').where('acknowledgedOn', 'is', null).execute()
  const ofOthers = rows.filter(({causedBy, concerns}) => causedBy !== accountId && concerns !== accountId)
  return withDisclosure(deps, ability, ofOthers)
}
