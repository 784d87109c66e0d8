// Roles that ended with a status or move which the file no longer shows. They never come back by themselves, or HR could
// give a role without the administrator and the second person.
import {type Ability, type Caller, can, canSome, type Deps, historyOf, type Reader, translator} from '#core'
import type {Task} from '#services/tasks'
import {bangkokDay, type Lang} from '#thai'
import type {Panel} from '#web'
import {officialPath} from '../official.ts'
import {datedRowsOf, visibleOfficial} from '../official-file.store.ts'
import {movedAway, movedOn, withoutDuty} from './duty.actions.ts'
import {revokedBeforeCorrection} from './lost-roles.store.ts'

const shownDays = 90

type Revoked = Awaited<ReturnType<typeof revokedBeforeCorrection>>[number]

async function hasLostItsCause(db: Reader, {id, officialId, status, fromDay, revokedAt}: Revoked): Promise<boolean> {
  if (withoutDuty.includes(status) || fromDay < ((await movedOn(db, officialId)) ?? '')) return false
  const revocation = (await historyOf(db, 'RoleGrant', id)).find(({type}) => type === 'identity.role-grant.revoked')
  if (![movedAway, ...withoutDuty].includes(revocation?.payload?.reason ?? '')) return false
  const endedOn = bangkokDay(revokedAt ?? '')
  const onThatDay = (await datedRowsOf(db, officialId)).status
    .filter(({supersededAt, validFrom}) => supersededAt === null && (validFrom ?? '') <= endedOn)
    .sort((a, b) => (a.validFrom ?? '').localeCompare(b.validFrom ?? ''))
    .at(-1)
  return !withoutDuty.includes(onThatDay?.status ?? '')
}

const givesRoles = (ability: Ability) => can(ability, 'create', 'Account', {})

async function keepsFile(db: Reader, ability: Ability, officialId: string): Promise<boolean> {
  const row = await visibleOfficial(db, ability, officialId)
  return row !== undefined && can(ability, 'correct', 'Official', row)
}

async function lostRoles({db, clock}: Deps, ability: Ability, officialId?: string): Promise<Revoked[]> {
  if (!givesRoles(ability) && !canSome(ability, 'correct', 'Official')) return []
  const since = new Date(Date.parse(clock.now()) - shownDays * 86_400_000).toISOString()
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
    dueOn: null,
  }))
}

export async function lostRolesPanel(deps: Deps, {ability}: Caller, officialId: string, lang: Lang): Promise<Panel[]> {
  const t = translator(lang)
  const items = (await lostRoles(deps, ability, officialId)).map(({role}) => ({text: t(`role.${role}`), href: null}))
  if (items.length === 0) return []
  const model = {tone: 'attention', title: t('official.lostRoles.title'), text: t('official.lostRoles.text'), items}
  return [{view: 'partials/callout', model, tab: 'above'}]
}
