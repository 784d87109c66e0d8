// The accounts service: user accounts, sign-in, sessions and role grants.

import {canSome, hasRole, type Module} from '#core'
import {defineTaskSource, whoCan} from '#services/tasks'
import {abilities} from './abilities.ts'
import {accountLinkRoutes} from './account-link.routes.ts'
import {confirmationTasks} from './confirmation.tasks.ts'
import {demoRoutes} from './demo.routes.ts'
import {purgeExpiredSessionData} from './forget.ts'
import {invitationsPath} from './invitation/invitation.ts'
import {renameOutdatedAccounts, syncAccountNames} from './name-from-file.ts'
import {records} from './records.ts'
import {confirmingRoles} from './role-grant.ts'
import {setupRedirectMiddleware, setupRoutes} from './setup.routes.ts'
import {signInRoutes} from './sign-in.routes.ts'
import {duplicateHolderTasks} from './two-holders.ts'
import {vacantRolePanels, vacantRoleTasks} from './undone.ts'
import {unlinkedHrAccountTasks} from './untied.tasks.ts'

export {createAccount, buildOfficialLinkAlert} from './account.actions.ts'
export {newAccountFields} from './account.fields.ts'
export {
  accountById,
  findOpenAccountId,
  accountNames,
  hasAnyAccount,
  invalidateAbility,
  officialsWithAccount,
  hasOtherRoleHolder,
} from './account.store.ts'
export {
  findHistoricalActor,
  loadActorByUsername,
  findAccountActor,
  buildAccountActor,
  cachedCaller,
  maxCachedCallers,
  invalidateAllAbilities,
} from './account-actor.ts'
export {createPasswordLink} from './account-link.actions.ts'
export {publicUrl} from './account-link.page.ts'
export {type OfficialNameMatch, splitNameAndPositionNumber, officialIndex, findOfficialsByName} from './called.store.ts'
export {hasDeparted, excludeDepartedOfficials} from './departed.ts'
export {purgeExpiredSessionData} from './forget.ts'
export {addLanguageToPath, buildPublicFormView, buildRefusalNotice} from './form-page.ts'
export {accountsWithFirstFactor, accountsWithResetAccess} from './hands.ts'
export {parseMandateAgencies, listMandateStartDates, parseMandateMatters, listMandateHolderIds} from './mandate.store.ts'
export type {MandateTable} from './mandate.tables.ts'
export {mfa, resetFactor} from './mfa/index.ts'
export {isSecondFactorRequired, lacksRequiredFactor} from './mfa/mfa.store.ts'
export {reauthenticationPath, requireRecentAuthentication, loadMfaContext} from './mfa/visit.ts'
export {requireSignedInAccount} from './own-account.routes.ts'
export {listOpenUnitNames} from './person.store.ts'
export {
  confirmGrant,
  endGrantsOverRecord,
  revokeGrantsForEndedDuty,
  grantRoleOverRecord,
  grantRole,
  type EndedDuty,
  correctGrantEndDate,
  restoreRevokedGrant,
  secureAccountBeforeRestore,
} from './role-grant.actions.ts'
export {buildGrantRows} from './role-grant.page.ts'
export {
  allGrantsInForce,
  selectGrantsConfirmedByOrder,
  listGrantsHeldOn,
  grantsToConfirm,
  selectRoleHolders,
  listRoleHolderIds,
  roleStartDays,
  loadRolesEverGranted,
  findVisibleGrant,
} from './role-grant.store.ts'
export {
  confirmingRoles,
  isSingleRecordRole,
  protectedRoles,
  toRoleMessages,
  getRoleScopeKind,
  signerOfficeRoles,
  wasAccountOpenOn,
} from './role-grant.ts'
export {overseerAccounts, selectUnexpiredMandates} from './second-person.store.ts'
export {buildAccountAlert} from './second-person.ts'
export {endAccountSessions, recentlySeenAccounts, wasSeenRecently} from './session.store.ts'
export {confirmSetupCode, firstRunCode} from './setup.actions.ts'
export {recordSignIn} from './sign-in.actions.ts'
export {signOn} from './sign-on/index.ts'
export {checkSignaturesAfterEndDate} from './signed-after.store.ts'
export {listDuplicateHolderWarnings} from './two-holders.ts'
export {listUnitsInRoleScope} from './unit-reach.store.ts'
export {createAbilityBuilder, authenticate, sessionCookie, requireSignIn} from './who.ts'

export const accounts: Module = {
  name: 'identity',
  middleware: setupRedirectMiddleware,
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
    {concerns: whoCan('replace', 'RoleGrant'), read: vacantRoleTasks},
    {concerns: ({actor}) => hasRole(actor, 'administrator', 'hr-head'), read: duplicateHolderTasks},
    defineTaskSource(({actor}) => hasRole(actor, 'administrator', 'chief-auditor'), unlinkedHrAccountTasks),
  ],
  responsibilities: async () => (await import('./responsibilities.ts')).responsibilities,
  panels: vacantRolePanels,
  listeners: [{hears: ['Official'], listen: syncAccountNames}],
  jobs: {'identity.forget': (deps) => purgeExpiredSessionData(deps), 'identity.update-names': renameOutdatedAccounts},
  records,
}
