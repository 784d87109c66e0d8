// Who people are: accounts, signing in, sessions, and the roles they are given.
import {canSome} from '../access/ability.ts'
import {hasRole} from '../access/actor.ts'
import {resetsToConfirm} from '../factor/reset.store.ts'
import type {Slice, Tile} from '../slice.ts'
import {tilesOf} from '../tiles.ts'
import {abilities} from './abilities.ts'
import {accountLinkRoutes} from './account-link.routes.ts'
import {linksToConfirm} from './account-link.store.ts'
import {demoRoutes} from './demo.routes.ts'
import {forgetOld} from './forget.ts'
import {records} from './records.ts'
import {grantsToConfirm} from './role-grant.store.ts'
import {confirmingRoles} from './role-grant.ts'
import {firstRun, setupRoutes} from './setup.routes.ts'
import {signInRoutes} from './sign-in.routes.ts'
import {undonePanels, undoneTiles} from './undone.ts'

export {makeAccount} from './account.actions.ts'
export {accountIdOf, anyAccount, bumpAccess, officialsWithAccount} from './account.store.ts'
export {newAccount} from './account.ts'
export {actorNamed, actorOfAccount} from './account-actor.ts'
export {linkFor, type MadeLink} from './account-link.actions.ts'
export {firstRunCode} from './first-run-code.ts'
export {forgetOld} from './forget.ts'
export {inLanguage, refusedNotice} from './form-page.ts'
export {confirmGrant, endGrantsOverRecord, endWithDuty, grantOverRecord, grantRole} from './role-grant.actions.ts'
export {holders, holdersOf, holdingsBegun, rolesOfAccounts} from './role-grant.store.ts'
export {isOfOneRecord, isPowerful, type NewGrant, scopeKindOf} from './role-grant.ts'
export {endSessions as endSessionsOf} from './session.store.ts'
export {confirmSetupCode} from './setup.actions.ts'

const confirmationsTile = async (...[parts, caller]: Parameters<NonNullable<Slice['tiles']>>): Promise<Tile[]> => {
  const {ability} = caller
  if (!canSome(ability, 'confirm', 'RoleGrant')) return []
  const waiting = await Promise.all([
    grantsToConfirm(parts.db, ability, parts.clock.today()),
    linksToConfirm(parts.db, ability, parts.clock.now()),
    resetsToConfirm(parts.db, ability, parts.clock.now()),
  ])
  const count = waiting.flat().length
  if (count === 0) return []
  return [
    {label: {key: 'identity.confirmation.tile'}, count, href: '/accounts/confirmations', tone: 'due', notice: 'decide'},
  ]
}

export const identity: Slice = {
  name: 'identity',
  passes: firstRun,
  publicRoutes(router, parts) {
    setupRoutes(router, parts)
    signInRoutes(router, parts)
    accountLinkRoutes(router, parts)
    demoRoutes(router, parts)
  },
  pages: {under: ['account', 'accounts'], read: async () => (await import('./routes.ts')).routes},
  abilities,
  nav: [
    {
      label: 'identity.account.many',
      href: '/accounts',
      icon: 'key',
      place: 'end',
      shows: (ability) => canSome(ability, 'create', 'Account'),
    },
    {
      label: 'identity.confirmation.many',
      href: '/accounts/confirmations',
      icon: 'circle-check',
      seldom: () => true,
      shows: (_ability, actor) => hasRole(actor, ...confirmingRoles),
    },
  ],
  tiles: tilesOf(confirmationsTile, undoneTiles),
  panels: undonePanels,
  jobs: {'identity.forget': (parts) => forgetOld(parts)},
  records,
}
