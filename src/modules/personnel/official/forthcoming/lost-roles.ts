// Restores roles and mandates that were ended by a status, move or retirement date that has since been corrected. Roles
// that cannot be restored automatically are shown to HR and the administrator.

import {
  type Ability,
  type Caller,
  can,
  canSome,
  type Deps,
  loadRecordEvents,
  type Reader,
  type RecordedEvent,
  type Tx,
  translator,
} from '#core'
import {addMs, dayMs, once, pluckIds} from '#lib'
import {correctGrantEndDate, restoreRevokedGrant} from '#services/accounts'
import {restoreMandate} from '#services/mandates'
import type {Task} from '#services/tasks'
import {bangkokDay, type Day, type Lang} from '#thai'
import type {Panel} from '#web'
import {loadServiceTimeline, selectPendingOrderLines} from '../../departure/departure.store.ts'
import {
  findArrivalAfterStart,
  findReachedRetirementDate,
  listOffDutyPeriods,
  listOfficeTransferDates,
} from '../../departure/departure.ts'
import {officialPath} from '../official.ts'
import {findVisibleOfficial} from '../official-file.store.ts'
import {offDutyStatuses} from '../official-status.ts'
import {
  postponeRolesToArrival,
  roleAffectingEventPattern,
  roleEndedByMoveReason,
  roleEndedByRetirementReason,
} from './duty.actions.ts'
import {listMandatesEndedEarly, listRevokedRoleGrants, listRolesRevokedBeforeCorrection} from './lost-roles.store.ts'

const shownDays = 90

type Revoked = Awaited<ReturnType<typeof listRolesRevokedBeforeCorrection>>[number]

const revocationOf = async (db: Reader, id: string) =>
  (await loadRecordEvents(db, 'RoleGrant', id)).find(({type}) => type === 'identity.role-grant.revoked')

type Ended = Pick<Revoked, 'officialId' | 'fromDay' | 'endedOn' | 'grantedAt'>

/**
 * Lists the dates on which an official moved, went off duty or retired, according to the current personnel file. Each
 * of these would end a role or mandate. Null stands for a departure whose date is unknown.
 */
async function endingDays(db: Reader, {officialId, endedOn, grantedAt, ...role}: Ended, today: Day) {
  const timeline = await loadServiceTimeline(db, officialId, 'begun')
  const fromDay = findArrivalAfterStart(timeline, role.fromDay, bangkokDay(grantedAt)) ?? role.fromDay
  const retiredOn = findReachedRetirementDate(await loadServiceTimeline(db, officialId, 'expected'), today)
  const absences = listOffDutyPeriods(timeline).filter(
    ({until}) => !until || (until > fromDay && until > (endedOn ?? '')),
  )
  return [
    ...listOfficeTransferDates(timeline, {since: fromDay}),
    ...absences.map(({day, isUndated}) => (isUndated ? null : day)),
    ...(retiredOn && retiredOn > fromDay ? [retiredOn] : []),
  ]
}

async function isRevocationUnfounded(db: Reader, grant: Revoked, today: Day): Promise<boolean> {
  if (offDutyStatuses.includes(grant.status) || (await endingDays(db, grant, today)).length > 0) return false
  return [roleEndedByMoveReason, roleEndedByRetirementReason, ...offDutyStatuses].includes(
    (await revocationOf(db, grant.id))?.payload?.reason ?? '',
  )
}

const wasEndSetByHand = async (db: Reader, id: string) =>
  (await loadRecordEvents(db, 'RoleGrant', id))
    .slice(0, 1)
    .some(({type, payload}) => type === 'identity.role-grant.end-set' && payload?.reason)

async function followCorrectedDay(tx: Tx, grant: Revoked): Promise<void> {
  const [on] = (await endingDays(tx.db, grant, tx.today)).filter((day) => day && day > grant.fromDay).sort()
  // Correct the role's end date only if the new date is no later than the day on which the role was revoked. A later
  // date comes from a later move of the official, which did not cause this revocation.
  if (on && on <= bangkokDay(grant.revokedAt ?? '')) await correctGrantEndDate(tx, grant, on)
}

export async function restoreRolesAfterCorrection(tx: Tx, events: readonly RecordedEvent[]): Promise<void> {
  const changed = new Set(
    events.filter(({type}) => roleAffectingEventPattern.test(type)).map(({subjectId}) => subjectId),
  )
  // Also check officials with a pending retirement order. An order that sets a later retirement date extends their
  // service as soon as it is issued, so roles ended at retirement age may need restoring.
  if (events.some(({subject}) => subject === 'Order'))
    for (const {officialId} of await selectPendingOrderLines(tx.db).where('action', '=', 'retire').execute())
      changed.add(officialId)
  if (changed.size === 0) return
  const ever = {since: '', day: tx.today}
  const corrected = once(async () => pluckIds(await listRolesRevokedBeforeCorrection(tx.db, ever)))
  const postpone = async (holder: {accountId: string; officialId: string}) =>
    postponeRolesToArrival(tx, holder, await loadServiceTimeline(tx.db, holder.officialId, 'begun'))
  for (const grant of await listRevokedRoleGrants(tx.db, ever)) {
    const revocation = changed.has(grant.officialId) ? await revocationOf(tx.db, grant.id) : undefined
    // Restore a role only if it was revoked automatically by a change to this official's personnel file. Skip it if an
    // administrator revoked it, or if a different personnel file caused the revocation.
    if (revocation?.payload?.after?.officialId !== grant.officialId) continue
    if (await wasEndSetByHand(tx.db, grant.id)) continue
    if (await isRevocationUnfounded(tx.db, grant, tx.today)) {
      await restoreRevokedGrant(tx, grant, revocation.id)
      await postpone(grant)
    } else if (revocation.payload?.reason === roleEndedByRetirementReason || (await corrected()).includes(grant.id))
      await followCorrectedDay(tx, grant)
  }
  for (const {officialId, ...row} of await listMandatesEndedEarly(tx.db, {day: tx.today})) {
    const mandate = {...row, officialId, grantedAt: row.recordedAt}
    if (!changed.has(officialId) || (await endingDays(tx.db, mandate, tx.today)).length > 0) continue
    await restoreMandate(tx, row, officialId)
    await postpone(mandate)
  }
  await tx.flush()
}

const canGrantRoles = (ability: Ability) => can(ability, 'create', 'Account', {})

async function canCorrectFile(db: Reader, ability: Ability, officialId: string): Promise<boolean> {
  const row = await findVisibleOfficial(db, ability, officialId)
  return row !== undefined && can(ability, 'correct', 'Official', row)
}

async function lostRoles({db, clock}: Deps, ability: Ability, officialId?: string): Promise<Revoked[]> {
  if (!canGrantRoles(ability) && !canSome(ability, 'correct', 'Official')) return []
  const since = addMs(clock.now(), -shownDays * dayMs)
  const lost: Revoked[] = []
  // Pass only the date part of `since`, so that the query stays the same all day and can be cached. The loop then
  // filters by the exact time.
  for (const grant of await listRolesRevokedBeforeCorrection(db, {since: since.slice(0, 10), day: clock.today()})) {
    if ((grant.revokedAt ?? '') < since || (officialId && grant.officialId !== officialId)) continue
    const maySee = canGrantRoles(ability) || (await canCorrectFile(db, ability, grant.officialId))
    if (maySee && (await isRevocationUnfounded(db, grant, clock.today()))) lost.push(grant)
  }
  return lost
}

/**
 * Lists a task for each account that lost a role because of a personnel entry that was later corrected. For an
 * administrator, the task links to the account. For HR staff, it links to the personnel file.
 */
export async function wronglyRevokedRoleTasks(deps: Deps, {ability}: Caller): Promise<Task[]> {
  const byAccount = new Map((await lostRoles(deps, ability)).map((grant) => [grant.accountId, grant]))
  return [...byAccount.values()].map(({accountId, officialId, name}) => ({
    label: {key: canGrantRoles(ability) ? 'official.lostRoles.give' : 'official.lostRoles.follow'},
    about: {key: 'official.lostRoles.about', values: {name}},
    href: canGrantRoles(ability) ? `/accounts/${accountId}` : officialPath(officialId),
  }))
}

export async function wronglyRevokedRolesPanel(
  deps: Deps,
  {ability}: Caller,
  officialId: string,
  lang: Lang,
): Promise<Panel[]> {
  const t = translator(lang)
  const items = (await lostRoles(deps, ability, officialId)).map(({role}) => ({text: t(`role.${role}`), href: null}))
  if (items.length === 0) return []
  const model = {tone: 'attention', title: t('official.lostRoles.title'), text: t('official.lostRoles.text'), items}
  return [{view: 'partials/callout', model, tab: 'above'}]
}
