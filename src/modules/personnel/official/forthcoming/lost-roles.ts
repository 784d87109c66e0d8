// Roles that ended with a status or move which the file no longer shows. They come back with the withdrawal; those that
// cannot are shown to HR and the administrator.

import {
  type Ability,
  type Caller,
  can,
  canSome,
  type Deps,
  historyOf,
  type Reader,
  type Recorded,
  type Tx,
  translator,
} from '#core'
import {addMs, dayMs} from '#lib'
import {redateWithDuty, restoreWithDuty} from '#services/accounts'
import type {Task} from '#services/tasks'
import {bangkokDay, type Lang} from '#thai'
import type {Panel} from '#web'
import {readTimeline} from '../../departure/departure.store.ts'
import {movingDays, withoutDutySince} from '../../departure/departure.ts'
import {officialPath} from '../official.ts'
import {visibleOfficial} from '../official-file.store.ts'
import {withoutDuty} from '../official-status.ts'
import {movedAway, moving} from './duty.actions.ts'
import {revokedBeforeCorrection} from './lost-roles.store.ts'

const shownDays = 90

type Revoked = Awaited<ReturnType<typeof revokedBeforeCorrection>>[number]

const revocationOf = async (db: Reader, id: string) =>
  (await historyOf(db, 'RoleGrant', id)).find(({type}) => type === 'identity.role-grant.revoked')

async function hasLostItsCause(db: Reader, {id, officialId, status, fromDay, revokedAt}: Revoked): Promise<boolean> {
  const timeline = await readTimeline(db, officialId, 'begun')
  if (withoutDuty.includes(status) || movingDays(timeline, {since: fromDay}).length > 0) return false
  const revocation = await revocationOf(db, id)
  if (![movedAway, ...withoutDuty].includes(revocation?.payload?.reason ?? '')) return false
  const endedOn = bangkokDay(revokedAt ?? '')
  const onThatDay = timeline.statuses.findLast(({day}) => (day ?? '') <= endedOn)
  return !withoutDuty.includes(onThatDay?.status ?? '')
}

const wasEndSetByHand = async (db: Reader, id: string) =>
  (await historyOf(db, 'RoleGrant', id))
    .slice(0, 1)
    .some(({type, payload}) => type === 'identity.role-grant.end-set' && payload?.reason)

async function followCorrectedDay(tx: Tx, grant: Revoked): Promise<void> {
  const timeline = await readTimeline(tx.db, grant.officialId, 'begun')
  const days = [movingDays(timeline).at(-1), withoutDutySince(timeline)]
  const [on] = days.filter((day) => day && day > grant.fromDay).sort()
  // a day after the revocation is that of a later move
  if (on && on <= bangkokDay(grant.revokedAt ?? '')) await redateWithDuty(tx, grant, on)
}

export async function restoreRoles(tx: Tx, events: readonly Recorded[]): Promise<void> {
  const changed = new Set(events.filter(({type}) => moving.test(type)).map(({subjectId}) => subjectId))
  if (changed.size === 0) return
  for (const grant of await revokedBeforeCorrection(tx.db, {since: '', day: tx.today})) {
    const revocation = changed.has(grant.officialId) ? await revocationOf(tx.db, grant.id) : undefined
    // never a role that the administrator revoked, or that another file ended
    if (revocation?.payload?.after?.officialId !== grant.officialId) continue
    if (await wasEndSetByHand(tx.db, grant.id)) continue
    if (await hasLostItsCause(tx.db, grant)) await restoreWithDuty(tx, grant, revocation.id)
    else await followCorrectedDay(tx, grant)
  }
  await tx.flush()
}

const givesRoles = (ability: Ability) => can(ability, 'create', 'Account', {})

async function keepsFile(db: Reader, ability: Ability, officialId: string): Promise<boolean> {
  const row = await visibleOfficial(db, ability, officialId)
  return row !== undefined && can(ability, 'correct', 'Official', row)
}

async function lostRoles({db, clock}: Deps, ability: Ability, officialId?: string): Promise<Revoked[]> {
  if (!givesRoles(ability) && !canSome(ability, 'correct', 'Official')) return []
  const since = addMs(clock.now(), -shownDays * dayMs)
  const lost: Revoked[] = []
  for (const grant of await revokedBeforeCorrection(db, {since, day: clock.today()})) {
    if (officialId && grant.officialId !== officialId) continue
    const maySee = givesRoles(ability) || (await keepsFile(db, ability, grant.officialId))
    if (maySee && (await hasLostItsCause(db, grant))) lost.push(grant)
  }
  return lost
}

/** Leads the administrator to the account, and HR to the file. */
export async function lostRoleTasks(deps: Deps, {ability}: Caller): Promise<Task[]> {
  const byAccount = new Map((await lostRoles(deps, ability)).map((grant) => [grant.accountId, grant]))
  return [...byAccount.values()].map(({accountId, officialId, name}) => ({
    label: {key: givesRoles(ability) ? 'official.lostRoles.give' : 'official.lostRoles.follow'},
    about: {key: 'official.lostRoles.about', values: {name}},
    href: givesRoles(ability) ? `/accounts/${accountId}` : officialPath(officialId),
  }))
}

export async function lostRolesPanel(deps: Deps, {ability}: Caller, officialId: string, lang: Lang): Promise<Panel[]> {
  const t = translator(lang)
  const items = (await lostRoles(deps, ability, officialId)).map(({role}) => ({text: t(`role.${role}`), href: null}))
  if (items.length === 0) return []
  const model = {tone: 'attention', title: t('official.lostRoles.title'), text: t('official.lostRoles.text'), items}
  return [{view: 'partials/callout', model, tab: 'above'}]
}
