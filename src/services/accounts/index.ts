// The accounts service: user accounts, sign-in, sessions and role grants.

import {canSome, hasRole, type Module} from '#core'
import {tasksFor, whoCan} from '#services/tasks'
import {abilities} from './abilities.ts'
import {accountLinkRoutes} from './account-link.routes.ts'
import {confirmationTasks} from './confirmation.tasks.ts'
import {demoRoutes} from './demo.routes.ts'
import {forgetOld} from './forget.ts'
import {invitationsPath} from './invitation/invitation.ts'
import {renameOutdatedAccounts, renameWithOfficials} from './name-from-file.ts'
import {records} from './records.ts'
import {confirmingRoles} from './role-grant.ts'
import {firstRun, setupRoutes} from './setup.routes.ts'
import {signInRoutes} from './sign-in.routes.ts'
import {twoHoldersTasks} from './two-holders.ts'
import {undonePanels, undoneTasks} from './undone.ts'
import {untiedTasks} from './untied.tasks.ts'

export {makeAccount, tieAlert} from './account.actions.ts'
export {newAccountFields} from './account.fields.ts'
export {
  accountById,
  accountIdOf,
  accountNames,
  anyAccount,
  invalidateAbility,
  officialsWithAccount,
  otherHolder,
} from './account.store.ts'
export {
  actorAsOf,
  actorNamed,
  actorOfAccount,
  actorOn,
  cachedCaller,
  mostCachedCallers,
  renewAbilities,
} from './account-actor.ts'
export {linkFor} from './account-link.actions.ts'
export {publicUrl} from './account-link.page.ts'
export {type Called, nameAndPost, officialIndex, officialsCalled} from './called.store.ts'
export {hasDeparted, withoutDeparted} from './departed.ts'
export {forgetOld} from './forget.ts'
export {inLanguage, publicFormView, refusedNotice} from './form-page.ts'
export {accountsWithFirstFactor, accountsWithResetAccess} from './hands.ts'
export {agencyList, mandatesBegun, matterList, standIns} from './mandate.store.ts'
export type {MandateTable} from './mandate.tables.ts'
export {mfa, resetFactor} from './mfa/index.ts'
export {isDemanded as isFactorDemanded, lacksDemandedFactor} from './mfa/mfa.store.ts'
export {proofFor, requireRecentProof, visitOf} from './mfa/visit.ts'
export {ownerOf} from './own-account.routes.ts'
export {openUnits} from './person.store.ts'
export {
  confirmGrant,
  endGrantsOverRecord,
  endWithDuty,
  grantOverRecord,
  grantRole,
  type LostDuty,
  redateWithDuty,
  restoreWithDuty,
  secureAccount,
} from './role-grant.actions.ts'
export {grantRows} from './role-grant.page.ts'
export {
  allGrantsInForce,
  grantsByOrder,
  grantsHeldOn,
  grantsToConfirm,
  holders,
  holdersOf,
  roleStartDays,
  rolesOfAccounts,
  visibleGrant,
} from './role-grant.store.ts'
export {
  confirmingRoles,
  isOfOneRecord,
  protectedRoles,
  roleNames,
  scopeKindOf,
  signersOffice,
  wasOpenOn,
} from './role-grant.ts'
export {overseerAccounts, standingMandates} from './second-person.store.ts'
export {accountAlert} from './second-person.ts'
export {endSessions as endSessionsOf, recentlySeenAccounts, wasSeenRecently} from './session.store.ts'
export {confirmSetupCode, firstRunCode} from './setup.actions.ts'
export {noteSignIn} from './sign-in.actions.ts'
export {signOn} from './sign-on/index.ts'
export {signedAfterWarnings} from './signed-after.store.ts'
export {twoHoldersWarnings} from './two-holders.ts'
export {unitsReached} from './unit-reach.store.ts'
export {abilitiesOver, authenticate, sessionCookie, signedIn} from './who.ts'

export const accounts: Module = {
  name: 'identity',
  middleware: firstRun,
  publicRoutes(router, deps) {
    setupRoutes(router, deps)
    signInRoutes(router, deps)
    accountLinkRoutes(router, deps)
    demoRoutes(router, deps)
  },
  pages: {under: ['account', 'accounts'], read: async () => (await import('./routes.ts')).routes},
  abilities,
  nav: [
    {
      label: 'identity.account.many',
      href: '/accounts',
      group: 'office',
      order: 5,
      shows: (ability) => canSome(ability, 'create', 'Account'),
    },
    {
      label: 'invitation.form.offices.title',
      href: invitationsPath,
      group: 'office',
      order: 5,
      // Administrators need no menu entry, because the accounts page links to the invitations.
      shows: (ability) => canSome(ability, 'make', 'Invitation') && !canSome(ability, 'create', 'Account'),
    },
    {
      label: 'identity.confirmation.many',
      href: '/accounts/confirmations',
      group: 'office',
      order: 6,
      hidden: 'when-empty',
      // This entry also covers the pages under `/accounts`, for confirmers who have no menu entry for accounts.
      under: ['/accounts'],
      shows: (_ability, actor) => hasRole(actor, ...confirmingRoles),
    },
  ],
  tasks: [
    {concerns: whoCan('confirm', 'RoleGrant'), read: confirmationTasks},
    {concerns: whoCan('replace', 'RoleGrant'), read: undoneTasks},
    {concerns: ({actor}) => hasRole(actor, 'administrator', 'hr-head'), read: twoHoldersTasks},
    tasksFor(({actor}) => hasRole(actor, 'administrator', 'chief-auditor'), untiedTasks),
  ],
  responsibilities: async () => (await import('./responsibilities.ts')).responsibilities,
  panels: undonePanels,
  listeners: [{hears: ['Official'], listen: renameWithOfficials}],
  jobs: {'identity.forget': (deps) => forgetOld(deps), 'identity.update-names': renameOutdatedAccounts},
  records,
}
