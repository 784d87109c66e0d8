// Complaints against officials, discipline, gifts and private interests.

import {canSome, type Module} from '#core'
import {planJob} from '#services/jobs'
import {counting} from '#services/live-pages'
import {anyOf, anyOfficial, tasksFor, whoCan} from '#services/tasks'
import {abilities} from './abilities.ts'
import {clockTasks} from './clock/tasks.ts'
import {complainantByReceipt, unsealingTasks} from './complainant/complainant.store.ts'
import {maySome} from './docket/access.store.ts'
import {anyForSecondReader, docketRecords} from './docket/docket.store.ts'
import {complaintsPath, disciplineMatter, docketSubject, stepSubject} from './docket/docket.ts'
import {admissionTasks, custodianTasks} from './docket/people/people.tasks.ts'
import {casesCheck} from './docket/readers.store.ts'
import {hasLists} from './docket/tabs.ts'
import {followChanges, guardAll} from './docket/watch/watch.ts'
import {gifts, policies} from './gift/gift.store.ts'
import {giftSubject, giftsPath, policyMatter} from './gift/gift.ts'
import {policyPage, reportPage} from './gift/live.ts'
import {giftsRuleSubject} from './gift/rule-subject.ts'
import {giftTasks} from './gift/tasks.ts'
import {followNightly} from './inquiry/follow.ts'
import {interestsPanel} from './interest/interest.panel.ts'
import {interests, postChanges} from './interest/interest.store.ts'
import {interestsPath} from './interest/interest.ts'
import {followOrders} from './interest/listener.ts'
import {postChangesRuleSubject} from './interest/rule-subject.ts'
import {tiedByGiftOrInterest} from './interest/tied.ts'
import {ownTasks} from './own/own.tasks.ts'
import {ownPath} from './own/own.ts'
import {complaintRecords, giftRecords} from './records-begin.store.ts'
import {reportPortal} from './report/report.portal.ts'
import {matterListener} from './resolution/listener.ts'
import {itemPanels} from './resolution/resolution.panel.ts'
import {matterTies} from './resolution/withheld.ts'
import {docketRuleSubjects, ruleSubjectRecords} from './rule-subject/rule-subject.ts'
import {subjects} from './rule-subject/subjects.ts'
import {complaintChannel, complaintProcedure, complaintStatistics} from './statistics/live.ts'
import {mayCount, statisticsPath} from './statistics/statistics.ts'
import {integrityTies} from './ties.ts'

export type {Handed} from './centre/centre.ts'
export {newsForCentre, partForCentre, takeFromCentre} from './centre/centre.ts'
export {namesPost, standsIn} from './docket/concern.ts'
export {categories, docketSubject, lineOfCommand} from './docket/docket.ts'
export {giftPolicyDeclaredOn} from './gift/gift.store.ts'
export {policyPath as giftPolicyPath} from './gift/gift.ts'
export {officialMeant} from './step/ask.ts'

export const complaintSubject = subjects.complaint

export const integrity: Module = {
  name: 'integrity',
  abilities,
  ties: async (...args) => Object.assign({}, ...(await Promise.all([integrityTies(...args), matterTies(...args)]))),
  pages: {under: ['integrity'], read: async () => (await import('./routes.ts')).routes},
  records: {
    ...docketRecords,
    ...ruleSubjectRecords,
    ...gifts.record,
    ...policies.record,
    ...interests.record,
    ...postChanges.record,
  },
  portal: {
    ...reportPortal,
    senderOf: complainantByReceipt,
    read: async () => (await import('./report/report.routes.ts')).reportRoutes,
  },
  ruleSubjects: [...docketRuleSubjects, giftsRuleSubject, postChangesRuleSubject],
  nav: [
    {
      label: 'dockets.nav',
      href: complaintsPath,
      group: 'complaints',
      order: 1,
      under: ['cases', 'grievances', 'clocks', 'dockets', 'items', 'accused', 'steps'].map(
        (page) => `/integrity/${page}`,
      ),
      shows: (ability, actor) => actor.kind === 'account' && hasLists(ability),
    },
    {
      label: 'tally.nav',
      href: statisticsPath,
      group: 'complaints',
      order: 2,
      shows: (ability, actor) => actor.kind === 'account' && mayCount(ability),
    },
    {
      label: 'gift.entry',
      href: giftsPath,
      group: 'complaints',
      order: 5,
      under: [interestsPath, '/integrity/gift-policies', '/integrity/post-changes'],
      shows: (ability) => canSome(ability, 'report', giftSubject),
    },
    // This entry is hidden for every official, so that the menu does not reveal an accusation to someone who sees the
    // screen.
    {
      label: 'dockets.own.nav',
      href: ownPath,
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
    tasksFor(({ability}) => maySome(ability, 'assign'), admissionTasks),
    tasksFor(whoCan('assign', 'Docket'), custodianTasks),
    tasksFor(anyOfficial, ownTasks),
    {concerns: whoCan('assign', 'Docket'), read: unsealingTasks},
    tasksFor(({ability}) => maySome(ability), clockTasks),
    tasksFor(anyOf(whoCan('read', 'Gift'), whoCan('read', 'PostChange')), giftTasks),
  ],
  listeners: (deps) => [
    {hears: ['Account', 'RoleGrant', 'Mandate', 'OfficialFamily', 'FormerFile'], listen: followChanges},
    matterListener(deps),
    {hears: ['Order'], listen: followOrders},
  ],
  healthChecks: {cases: casesCheck},
  async start({db}) {
    // Dockets from an earlier release predate the second reader. The guard job assigns them to that reader, or excludes
    // that reader from them.
    if (await anyForSecondReader(db)) await planJob(db, {kind: 'integrity.guard', slot: 'integrity.guard'})
  },
  jobs: {
    'integrity.guard': guardAll,
    'integrity.follow-members': followNightly,
  },
  livePages: {
    'gift-policy': policyPage,
    'gift-report': counting(giftRecords, reportPage),
    'complaint-procedure': complaintProcedure,
    'complaint-channel': complaintChannel,
    'complaint-statistics': counting(complaintRecords, complaintStatistics),
  },
  approvalKinds: {
    [disciplineMatter]: async () => (await import('./step/proposal.ts')).proposedStep,
    [policyMatter]: async () => (await import('./gift/policy.paper.ts')).policyApproval,
  },
  paperActs: {
    'gift-reported': async () => (await import('./gift/gift.actions.ts')).giftReported,
    'gift-ruled': async () => (await import('./gift/gift.actions.ts')).giftRuled,
    'gift-policy-declared': async () => (await import('./gift/gift.actions.ts')).policyDeclared,
    'docket-received': async () => ({label: 'docket.state.received', subject: docketSubject}),
    'docket-step': async () => ({label: 'docket.stepRecord', subject: stepSubject}),
  },
  disposables: {
    docket: async () => (await import('./disposal/disposable.store.ts')).disposableDockets,
    gift: async () => (await import('./gift/disposable.store.ts')).disposableGifts,
    interest: async () => (await import('./interest/disposable.store.ts')).disposableInterests,
  },
  tiedTo: tiedByGiftOrInterest,
  async panels(deps, caller, of, lang) {
    if (of.subject === 'Official') return interestsPanel(deps, caller, of, lang)
    return of.subject === 'AgendaItem' ? itemPanels(deps, caller, of, lang) : []
  },
  editableDocuments: async () => [
    (await import('./step/step-author.ts')).editableCoveringMemo,
    (await import('./gift/gift.paper.ts')).editableGiftReport,
  ],
  issuedDocuments: async () => [
    (await import('./step/paper.ts')).stepTemplate,
    (await import('./gift/policy.paper.ts')).policySheet,
    (await import('./gift/gift.paper.ts')).giftMemorandum,
  ],
}
