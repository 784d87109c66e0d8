// Complaints against officials, discipline, gifts and private interests.

import {canSome, type Module} from '#core'
import {scheduleJob} from '#services/jobs'
import {withUnrecordedPeriodNote} from '#services/live-pages'
import {allOfficialsAudience, audienceWithPermission, defineTaskSource} from '#services/tasks'
import {abilities} from './abilities.ts'
import {loadIntegrityActorLinks} from './actor-links.ts'
import {docketDeadlines, undatedDocketTasks} from './clock/tasks.ts'
import {findComplainantByReceiptHash, listIdentityRevealReviewTasks} from './complainant/complainant.store.ts'
import {canAccessSomeDocket} from './docket/access.store.ts'
import {docketDateOrder} from './docket/docket.invariants.ts'
import {docketRecords, hasUnmanagedOrWithdrawnDockets} from './docket/docket.store.ts'
import {complaintsPath, docketSubject} from './docket/docket.ts'
import {accountConfirmationTasks, custodianTasks} from './docket/people/people.tasks.ts'
import {docketReadersHealthCheck} from './docket/readers.store.ts'
import {canListDockets} from './docket/tabs.ts'
import {refreshAllDocketAccess, syncDocketAccess} from './docket/watch/watch.ts'
import {documents} from './documents.ts'
import {giftInvariant} from './gift/gift.invariants.ts'
import {giftPolicies, gifts} from './gift/gift.store.ts'
import {giftSubject, giftsPath} from './gift/gift.ts'
import {giftPolicyLivePage, giftStatisticsLivePage} from './gift/live.ts'
import {giftsRuleSubject} from './gift/rule-subject.ts'
import {giftDeadlines, undatedGiftTasks} from './gift/tasks.ts'
import {syncInquiryMembersNightly} from './inquiry/member-sync.ts'
import {findGiftOrInterestConflicts} from './interest/conflicts.ts'
import {postChangeDateOrder} from './interest/interest.invariants.ts'
import {interestsPanel} from './interest/interest.panel.ts'
import {interests, postChanges} from './interest/interest.store.ts'
import {interestDeclarationTasks, postChangeDeadlines} from './interest/interest.tasks.ts'
import {interestsPath} from './interest/interest.ts'
import {syncPostChangesWithOrders} from './interest/listener.ts'
import {postChangesRuleSubject} from './interest/rule-subject.ts'
import {ownCaseTasks} from './own/own.tasks.ts'
import {ownCasesPath} from './own/own.ts'
import {complaintRecordsStartDateSource, giftRecordsStartDateSource} from './records-begin.store.ts'
import {complaintPortal} from './report/report.portal.ts'
import {loadAgendaExclusions} from './resolution/agenda-exclusions.ts'
import {createSubcommissionSyncListener} from './resolution/listener.ts'
import {caseBundlePanels} from './resolution/resolution.panel.ts'
import {accusedRecordKinds, docketRuleSubjects} from './rule-subject/rule-subject.ts'
import {docketSubjectDefinitions} from './rule-subject/subjects.ts'
import {complaintChannelsPage, complaintProcedurePage, complaintStatisticsPage} from './statistics/live.ts'
import {canSeePublicComplaintStatistics, statisticsPath} from './statistics/statistics.ts'

export type {HandedOverMatter} from './centre/centre.ts'
export {createDocketFromHandover, extractDocketForCentre, listDocketUpdatesForCentre} from './centre/centre.ts'
export {mentionsFullName, mentionsPosition} from './docket/concern.ts'
export {chainOfCommandRoles, complaintCategories, docketSubject} from './docket/docket.ts'
export {findGiftPolicyDeclarationDate} from './gift/gift.store.ts'
export {noGiftPolicyPath as giftPolicyPath} from './gift/gift.ts'
export {resolveOfficialByName} from './step/ask.ts'

export const complaintSubject = docketSubjectDefinitions.complaint

export const integrity: Module = {
  name: 'integrity',
  abilities,
  ties: async (...args) =>
    Object.assign({}, ...(await Promise.all([loadIntegrityActorLinks(...args), loadAgendaExclusions(...args)]))),
  pages: {under: ['integrity'], read: async () => (await import('./routes.ts')).routes},
  lists: async () => (await import('./lists.ts')).lists,
  records: {
    ...docketRecords,
    ...accusedRecordKinds,
    ...gifts.record,
    ...giftPolicies.record,
    ...interests.record,
    ...postChanges.record,
  },
  portal: {
    ...complaintPortal,
    senderOf: findComplainantByReceiptHash,
    read: async () => (await import('./report/report.routes.ts')).publicComplaintRoutes,
  },
  ruleSubjects: [...docketRuleSubjects, giftsRuleSubject, postChangesRuleSubject],
  nav: [
    {
      label: 'docket.listTitle',
      href: complaintsPath,
      group: 'complaints',
      order: 1,
      under: ['cases', 'penalties', 'grievances', 'clocks', 'dockets', 'items', 'accused', 'steps'].map(
        (page) => `/integrity/${page}`,
      ),
      shows: (ability, actor) => actor.kind === 'account' && canListDockets(ability),
    },
    {
      label: 'tally.nav',
      href: statisticsPath,
      group: 'complaints',
      order: 2,
      shows: (ability, actor) => actor.kind === 'account' && canSeePublicComplaintStatistics(ability),
    },
    {
      label: 'gift.nav',
      href: giftsPath,
      group: 'complaints',
      order: 5,
      under: [interestsPath, '/integrity/gift-policies', '/integrity/post-changes'],
      shows: (ability) => canSome(ability, 'report', giftSubject),
    },
    // The link to a user's own disciplinary cases is never shown in the menu. If it appeared only for accused
    // officials, anyone who saw their screen would know that they were accused.
    {
      label: 'dockets.own.title',
      href: ownCasesPath,
      group: 'work',
      order: 6,
      hidden: 'always',
      shows: (_, actor) => actor.officialId !== null,
    },
  ],
  // Docket deadlines are left out of the calendar feed, even in anonymous form. Only the deadlines of position changes
  // appear.
  calendar: {
    deadline: ({label}) => (label.key.startsWith('postChange.') ? {label, href: '/'} : null),
  },
  responsibilities: async () => (await import('./docket/people/people.responsibilities.ts')).responsibilities,
  discreet: true,
  tasks: [
    defineTaskSource(({ability}) => canAccessSomeDocket(ability, 'assign'), accountConfirmationTasks),
    defineTaskSource(audienceWithPermission('assign', 'Docket'), custodianTasks),
    defineTaskSource(allOfficialsAudience, ownCaseTasks),
    {concerns: audienceWithPermission('assign', 'Docket'), read: listIdentityRevealReviewTasks},
    docketDeadlines,
    undatedDocketTasks,
    giftDeadlines,
    undatedGiftTasks,
    postChangeDeadlines,
    interestDeclarationTasks,
  ],
  listeners: (deps) => [
    {hears: ['Account', 'RoleGrant', 'Mandate', 'OfficialFamily', 'FormerFile'], listen: syncDocketAccess},
    createSubcommissionSyncListener(deps),
    {hears: ['Order'], listen: syncPostChangesWithOrders},
  ],
  invariants: [docketDateOrder, giftInvariant, postChangeDateOrder],
  healthChecks: {cases: docketReadersHealthCheck},
  async start({db}) {
    // The chief auditor is now the fallback case manager, but was not in earlier releases. Schedule a job that decides,
    // for each older docket, whether the chief auditor gets access or is barred.
    if (await hasUnmanagedOrWithdrawnDockets(db))
      await scheduleJob(db, {kind: 'integrity.guard', slot: 'integrity.guard'})
  },
  jobs: {
    'integrity.guard': refreshAllDocketAccess,
    'integrity.follow-members': syncInquiryMembersNightly,
  },
  livePages: {
    'gift-policy': giftPolicyLivePage,
    'gift-report': withUnrecordedPeriodNote(giftRecordsStartDateSource, giftStatisticsLivePage),
    'complaint-procedure': complaintProcedurePage,
    'complaint-channel': complaintChannelsPage,
    'complaint-statistics': withUnrecordedPeriodNote(complaintRecordsStartDateSource, complaintStatisticsPage),
  },
  documents,
  lateActs: {'docket-received': {label: 'docket.state.received', subject: docketSubject}},
  disposables: {
    docket: async () => (await import('./disposal/disposable.store.ts')).disposableDockets,
    gift: async () => (await import('./gift/disposable.store.ts')).disposableGifts,
    interest: async () => (await import('./interest/disposable.store.ts')).disposableInterests,
  },
  tiedTo: findGiftOrInterestConflicts,
  async panels(deps, caller, of, lang) {
    if (of.subject === 'Official') return interestsPanel(deps, caller, of, lang)
    return of.subject === 'AgendaItem' ? caseBundlePanels(deps, caller, of, lang) : []
  },
}
