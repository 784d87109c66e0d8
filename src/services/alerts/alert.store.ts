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
import {getTrustedTimeAfterJump, newId} from '#lib'
import {applyDisclosureRules} from '#services/history'
import {type AlertTable, initialOverseerRoles} from './alert.ts'

export const alertStorageListener: Listener = {
  async listen({db, actor, now, today}, events) {
    const rows = events.flatMap(({subject, subjectId, alert}): AlertTable[] => {
      if (!alert) return []
      const {concerns = null, unitId, ...message} = alert
      const about = {message: JSON.stringify(message), subject, subjectId, unitId, concerns}
      const cause = {
        causedBy: actor.accountId,
        causedByName: actor.name,
        raisedOn: today,
        raisedAt: getTrustedTimeAfterJump() ?? now,
      }
      return [{id: newId(), ...about, ...cause, acknowledgedOn: null, acknowledgedByName: null}]
    })
    if (rows.length > 0) await insertMany(db, 'alert', rows)
  },
}

export const canReadAlerts = (ability: Ability): boolean =>
  canSome(ability, 'read', 'Alert') || canSome(ability, 'follow', 'Alert')

function selectPermittedAlerts(db: Reader, ability: Ability, action: 'read' | 'acknowledge') {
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

/** A filter for alerts. `month` has the format `YYYY-MM`. */
type Filter = {isOpen?: boolean; month?: string}

/** Lists the alerts that the user may read and that match the filter, latest first. */
export async function listReadableAlerts(deps: AlertDeps, ability: Ability, {isOpen, month}: Filter) {
  const rows = await selectPermittedAlerts(deps.db, ability, 'read')
    .$if(isOpen !== undefined, (query) => query.where('acknowledgedOn', isOpen ? 'is' : 'is not', null))
    .$if(month !== undefined, (query) => query.where('raisedOn', 'like', `${month}-%`))
    .execute()
  return applyDisclosureRules(deps, ability, rows)
}

/**
 * Lists the ids of the accounts that hold a role which no second person confirmed and whose alert is still
 * unacknowledged.
 */
export async function listAccountsWithUnverifiedRole(db: Reader): Promise<(string | null)[]> {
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

export const hasUnverifiedRoleGrant = async (db: Reader, accountId: string | null): Promise<boolean> =>
  (await listAccountsWithUnverifiedRole(db)).includes(accountId)

/**
 * Whether the actor may be relied on to verify other users' actions. An account whose own role nobody has verified is
 * not trusted, because it might be a test account. The head of HR and the chief auditor are always trusted.
 */
export const isTrustedVerifier = async (db: Reader, actor: Actor): Promise<boolean> =>
  hasRole(actor, ...initialOverseerRoles) || !(await hasUnverifiedRoleGrant(db, actor.accountId))

/** Lists the open alerts that the caller may acknowledge, which excludes alerts caused by or concerning the caller. */
export async function alertsToAcknowledge(deps: AlertDeps, {ability, actor}: Caller) {
  const {accountId} = actor
  if (!(await isTrustedVerifier(deps.db, actor))) return []
  const rows = await selectPermittedAlerts(deps.db, ability, 'acknowledge')
    .where('acknowledgedOn', 'is', null)
    .execute()
  const ofOthers = rows.filter(({causedBy, concerns}) => causedBy !== accountId && concerns !== accountId)
  return applyDisclosureRules(deps, ability, ofOthers)
}
