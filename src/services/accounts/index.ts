// The accounts service: user accounts, sign-in, sessions and role grants.

import {canSome, hasRole, type Module} from '#core'
import {allUsersAudience, audienceWithPermission, defineTaskSource} from '#services/tasks'
import {abilities} from './abilities.ts'
import {demoRoutes} from './demo/demo.routes.ts'
import {invitationsPath} from './invitation/invitation.ts'
import {passwordSetupLinkRoutes} from './link/account-link.routes.ts'
import {renameOutdatedAccounts, syncAccountNames} from './official/name-sync.ts'
import {unlinkedHrAccountTasks} from './official/unlinked-hr-account.tasks.ts'
import {accountRecordKinds} from './records.ts'
import {grantHeldOnce} from './role-grant/role-grant.invariants.ts'
import {usualGrantConfirmerRoles} from './role-grant/role-grant.ts'
import {duplicateHolderTasks} from './role-grant/two-holders.ts'
import {vacantRolePanels, vacantRoleTasks} from './role-grant/vacant-roles.ts'
import {confirmationTasks} from './second-person/confirmation.tasks.ts'
import {checkSecondPerson, listStalledAccountRequests, stalledRequestTasks} from './second-person/stalled-requests.ts'
import {purgeExpiredSessionData} from './session/cleanup.ts'
import {setupRedirectMiddleware, setupRoutes} from './setup/setup.routes.ts'
import {signInRoutes} from './sign-in/sign-in.routes.ts'

export {listAccountsNewlyUsingTwoFactor, listAccountsWithAccessReset} from './account/access-reset.ts'
export {buildOfficialLinkAlert, createAccount} from './account/account.actions.ts'
export {newAccountFields, optionalAccountNameField} from './account/account.fields.ts'
export {
  accountById,
  accountNames,
  findOpenAccountId,
  hasAnyAccount,
  hasOtherRoleHolder,
  invalidateAbility,
  officialsWithAccount,
} from './account/account.store.ts'
export {
  buildAccountActor,
  findAccountActor,
  findHistoricalActor,
  getCachedActorAndAbility,
  invalidateAllAbilities,
  loadActorByUsername,
  maxCachedCallers,
  withAbilitiesBuiltOnce,
} from './account/account-actor.ts'
export {requireSignedInAccount} from './account/own-account.routes.ts'
export {addLanguageToPath, buildPublicFormView, buildRefusalNotice} from './form-page.ts'
export {type AccountSlip, requestInvitation} from './invitation/invitation.actions.ts'
export {showAccountSlips} from './invitation/invitation.page.ts'
export {staffRolesPath} from './invitation/invitation.ts'
export {createPasswordLink} from './link/account-link.actions.ts'
export {getPublicBaseUrl} from './link/account-link.page.ts'
export {
  listMandateHolderIds,
  listMandateStartDates,
  parseMandateAgencies,
  parseMandateDocumentTypes,
} from './mandate/mandate.store.ts'
export type {MandateTable} from './mandate/mandate.tables.ts'
export {mfa, resetSecondFactors} from './mfa/index.ts'
export {isSecondFactorRequired, lacksRequiredFactor} from './mfa/mfa.store.ts'
export {loadMfaContext, reauthenticationPath, requireRecentAuthentication} from './mfa/mfa-context.ts'
export {excludeDepartedOfficials, hasDeparted, isFormerOfficial} from './official/departed.ts'
export {
  findOfficialsByName,
  formatNameWithPositionNumber,
  type OfficialNameMatch,
  officialSearchIndex,
  splitNameAndPositionNumber,
} from './official/name-search.store.ts'
export {listOpenUnitNames} from './official/person.store.ts'
export {
  correctGrantEndDate,
  type FindPostponedStart,
  type OfficialPositionEndInput,
  postponeGrants,
  restoreRevokedGrant,
  revokeGrantsForEndedDuty,
  secureAccountBeforeRoleRestore,
} from './role-grant/ended-position.actions.ts'
export {reconcileRecordGrants} from './role-grant/record-grant.actions.ts'
export {confirmGrant, grantRecordScopedRole, grantRole} from './role-grant/role-grant.actions.ts'
export {buildGrantRows} from './role-grant/role-grant.page.ts'
export {
  allGrantsInForce,
  findVisibleGrant,
  listGrantsHeldOn,
  listRoleGrantsToConfirm,
  listRoleHolderIds,
  listRoleStartDates,
  loadRolesEverGranted,
  selectGrantsConfirmedByOrder,
  selectRoleHolders,
} from './role-grant/role-grant.store.ts'
export {
  getRoleScopeKind,
  isSingleRecordRole,
  rolesNotifiedOfGrantByOrder,
  rolesRequiringOrderToRemove,
  toRoleMessages,
  usualGrantConfirmerRoles,
  wasAccountOpenOn,
} from './role-grant/role-grant.ts'
export {checkSignaturesAfterEndDate} from './role-grant/signed-after.store.ts'
export {listDuplicateHolderWarnings} from './role-grant/two-holders.ts'
export {listUnitsInRoleScope} from './role-grant/unit-reach.store.ts'
export {
  canCreateFirstHrHead,
  listOversightOfficerAccounts,
  selectUnexpiredMandates,
} from './second-person/second-person.store.ts'
export {buildAccountAlert} from './second-person/second-person.ts'
export {
  appointConfirmerRemedy,
  buildStalledRequestsCallout,
  hasConfirmerAmong,
  type StalledRequest,
  type StalledRequestLoader,
} from './second-person/stalled-requests.ts'
export {authenticate, createAbilityBuilder, requireSignIn, sessionCookie} from './session/authenticate.ts'
export {purgeExpiredSessionData} from './session/cleanup.ts'
export {endAccountSessions, recentlySeenAccounts, wasSessionUsedRecently} from './session/session.store.ts'
export {createFirstHrHead} from './setup/first-hr-head.actions.ts'
export {confirmSetupCode, getInitialSetupCode, setupActor} from './setup/setup.actions.ts'
export {recordSignIn} from './sign-in/sign-in.actions.ts'
export {signOn} from './sign-on/index.ts'

export const accounts: Module = {
  name: 'identity',
  middleware: setupRedirectMiddleware,
  publicRoutes(router, deps) {
    setupRoutes(router, deps)
    signInRoutes(router, deps)
    passwordSetupLinkRoutes(router, deps)
    demoRoutes(router, deps)
  },
  pages: {under: ['account', 'accounts'], read: async () => (await import('./routes.ts')).routes},
  lists: async () => (await import('./lists.ts')).lists,
  abilities,
  invariants: [grantHeldOnce],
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
      // Highlight this menu entry on all pages under `/accounts`. Users who approve role assignments visit those pages
      // but may have no Accounts entry in their menu.
      under: ['/accounts'],
      shows: (_ability, actor) => hasRole(actor, ...usualGrantConfirmerRoles),
    },
  ],
  tasks: [
    {concerns: audienceWithPermission('confirm', 'RoleGrant'), read: confirmationTasks},
    {concerns: audienceWithPermission('replace', 'RoleGrant'), read: vacantRoleTasks},
    {concerns: ({actor}) => hasRole(actor, 'administrator', 'hr-head'), read: duplicateHolderTasks},
    defineTaskSource(({actor}) => hasRole(actor, 'administrator', 'chief-auditor'), unlinkedHrAccountTasks),
    defineTaskSource(allUsersAudience, stalledRequestTasks),
  ],
  stalledRequests: listStalledAccountRequests,
  healthChecks: {secondPerson: checkSecondPerson},
  responsibilities: async () => (await import('./role-grant/responsibilities.ts')).responsibilities,
  panels: vacantRolePanels,
  listeners: [{hears: ['Official'], listen: syncAccountNames}],
  jobs: {'identity.forget': (deps) => purgeExpiredSessionData(deps), 'identity.update-names': renameOutdatedAccounts},
  records: accountRecordKinds,
}
