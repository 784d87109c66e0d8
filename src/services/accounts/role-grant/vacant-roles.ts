// Reports roles that are vacant because their holder left, was transferred or lost the role.
import {type Ability, can, canSome, type Deps, type Reader, translator} from '#core'
import {addMs, dayMs} from '#lib'
import type {Task} from '#services/tasks'
import {bangkokDay, type Lang} from '#thai'
import type {PanelLoader} from '#web'
import {buildGrantRows} from './role-grant.page.ts'
import {listRolesVacatedSince} from './role-grant.store.ts'

const shownDays = 90

export const listVacantRoles = (db: Reader, clock: Deps['clock']) =>
  listRolesVacatedSince(db, addMs(clock.now(), -shownDays * dayMs), clock.today())

/**
 * Lists the vacant roles that the user is responsible for filling: all of them for the administrator, and those of
 * their own office for a unit head.
 */
export async function listVacantRolesForUser({db, clock}: Pick<Deps, 'db' | 'clock'>, ability: Ability) {
  const lost = await listVacantRoles(db, clock)
  return lost.filter((grant) => can(ability, 'replace', 'RoleGrant', grant))
}

/** Builds a callout that lists vacant roles, each with its last holder and end date. */
export async function buildVacantRolesCallout(
  deps: Deps,
  ability: Ability,
  lost: Awaited<ReturnType<typeof listVacantRolesForUser>>,
  lang: Lang,
) {
  const t = translator(lang)
  const opens = can(ability, 'create', 'Account', {})
  const rows = await buildGrantRows(deps, ability, lost, lang)
  return {
    tone: 'attention',
    title: t('identity.undone.title'),
    text: t(opens ? 'identity.undone.text' : 'identity.undone.textForHead'),
    items: rows.map(({role, where, account, accountId, lastDay, revokedAt}) => ({
      text: t('identity.undone.line', {
        role,
        where: where ?? '',
        name: account ?? '',
        day: lastDay ?? bangkokDay(revokedAt ?? ''),
      }),
      href: opens ? `/accounts/${accountId}` : null,
    })),
  }
}

/** Shows a unit's vacant roles on the unit's page, for its head. */
export const vacantRolePanels: PanelLoader = async (deps, {ability}, {subject, id}, lang) => {
  if (subject !== 'Unit' || !canSome(ability, 'replace', 'RoleGrant')) return []
  const lost = (await listVacantRolesForUser(deps, ability)).filter(({scopeId}) => scopeId === id)
  if (lost.length === 0) return []
  return [{view: 'partials/callout', model: await buildVacantRolesCallout(deps, ability, lost, lang)}]
}

/**
 * Returns a task with the number of vacant roles. It links to the accounts page for the administrator, and to the first
 * affected unit for a unit head.
 */
export async function vacantRoleTasks(deps: Deps, {ability}: {ability: Ability}): Promise<Task[]> {
  const lost = await listVacantRolesForUser(deps, ability)
  const [first] = lost
  if (!first) return []
  const unit = deps.modules.map(({records}) => records?.Unit).find((record) => record?.href)
  const href = can(ability, 'create', 'Account', {}) ? '/accounts' : (unit?.href?.(first.scopeId ?? '') ?? '/')
  return [{label: {key: 'identity.undone.tile'}, count: lost.length, href}]
}
