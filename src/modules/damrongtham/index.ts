// The Damrongtham centre: takes the public's complaints and requests, forwards them and tracks their deadlines.
// What the screens and the manual call a case is a "matter" in the code and in addresses such as /damrongtham/matters.

import {canSome, type Module} from '#core'
import {defaultDeadlineLabel} from '#services/calendar'
import {withUnrecordedPeriodNote} from '#services/live-pages'
import {audienceWithPermission, combineTaskAudiences, defineDeadlineSource, defineTaskSource} from '#services/tasks'
import {complaintExclusionAbilities, loadBarredRecordIds} from './concern/abilities.ts'
import {backfillMatterAccessBars, propagateMatterAccessBars} from './concern/propagate-bars.ts'
import {matterReadersHealthCheck} from './concern/readers.ts'
import {disputeDateOrder} from './consumer/consumer.invariants.ts'
import {disputeAgendaProposals} from './consumer/consumer.offer.ts'
import {disputeRuleSubject} from './consumer/consumer.rule-subject.ts'
import {disputeRecordKinds} from './consumer/consumer.store.ts'
import {disputeSubject} from './consumer/consumer.ts'
import {counterDeadlines, undatedCounterTasks} from './counter/tasks.ts'
import {centreOverviewCards} from './desk/cards.ts'
import {documents} from './documents.ts'
import {
  agendaRemovalOnHandoverListener,
  forbidHandedOverAgendaItems,
  loadHiddenAgendaItemIds,
  matterAgendaProposalKind,
} from './field/committee-offer.ts'
import {visitRecords} from './field/visit.store.ts'
import {createDocketToMatterListener} from './handover/listener.ts'
import * as link from './link/index.ts'
import {oneReferralPerRecipient, referralDateOrder} from './link/link.invariants.ts'
import {referralAnswerDeadlines, referralTasks} from './link/tasks.ts'
import {matterDateOrder} from './matter/matter.invariants.ts'
import {matterRecords} from './matter/matter.store.ts'
import {centreHomePath, matterSubject} from './matter/matter.ts'
import {outings} from './mobile/outing.store.ts'
import {outdatedResultNotificationListener} from './notification/listener.ts'
import {mattersRuleSubject} from './notification/rule-subject.ts'
import {centreMatterTasks} from './notification/tasks.ts'
import {buildOpenMattersImport} from './opening/opening.actions.ts'
import {externalExportLayouts} from './outside/outside.store.ts'
import {buildExternalMattersImport} from './outside/outside-import.actions.ts'
import {permitDateOrder} from './permission/permission.invariants.ts'
import {permitRuleSubject} from './permission/permission.rule-subject.ts'
import {permitManuals, permitRequests} from './permission/permission.store.ts'
import {createReasonRedactor} from './petitioner/naming.ts'
import {rebuildPetitionerBlindIndexes} from './petitioner/petitioner.actions.ts'
import {protectNoteFiles, runPetitionerPrivacyUpgrade} from './petitioner/protect.job.ts'
import {centreRecordKeepingStartSource} from './records-begin.store.ts'
import {matterRiskPanels} from './report/agencies.page.ts'
import {complaintHandlingTimesPage} from './report/live.ts'
import {matterRecountJob, recountMatters, scheduleMatterRecount} from './report/recount.job.ts'
import {centreReportingRecordKind, centreReportingSubject, sentReports} from './report/reporting.store.ts'
import {centreReportingRuleSubject} from './report/rule-subject.ts'
import {syncTimelinesWithEvents} from './report/timeline.store.ts'
import {petitionPortal} from './tell/tell.portal.ts'
import {findMatterByReceiptHash} from './tell/tell.store.ts'

export const damrongtham: Module = {
  name: 'damrongtham',
  api: {area: 'damrongtham', operations: async () => (await import('./api.ts')).operations},
  nav: [
    {
      label: 'desk.title',
      href: centreHomePath,
      group: 'complaints',
      order: 3,
      shows: (ability) => canSome(ability, 'know', matterSubject),
    },
    link.referralNav,
  ],
  pages: {under: ['damrongtham'], read: async () => (await import('./routes.ts')).routes},
  lists: async () => (await import('./lists.ts')).lists,
  portal: {
    ...petitionPortal,
    senderOf: findMatterByReceiptHash,
    read: async () => (await import('./tell/tell.routes.ts')).petitionPortalRoutes,
  },
  records: {
    ...matterRecords,
    ...visitRecords,
    ...outings.record,
    ...externalExportLayouts.record,
    ...sentReports.record,
    [centreReportingSubject]: centreReportingRecordKind,
    ...disputeRecordKinds,
    ...permitManuals.record,
    ...permitRequests.record,
    ...link.referralRecordKinds,
  },
  listeners: (deps) => [
    createDocketToMatterListener(deps),
    createReasonRedactor(deps.keys),
    outdatedResultNotificationListener,
    agendaRemovalOnHandoverListener,
    ...link.referralListeners,
    {hears: [matterSubject, 'AgendaItem'], listen: propagateMatterAccessBars},
    {hears: [matterSubject, link.referralSubject, disputeSubject], listen: syncTimelinesWithEvents},
  ],
  invariants: [matterDateOrder, disputeDateOrder, referralDateOrder, oneReferralPerRecipient, permitDateOrder],
  proposedTexts: {
    hears: [matterSubject],
    read: async () => [(await import('./link/letter.texts.ts')).referralLetterTexts],
  },
  imports: {
    outside: buildExternalMattersImport,
    'open-matters': buildOpenMattersImport,
  },
  documents,
  lateActs: {
    'matter-received': {label: 'matter.field.receivedOn', subject: matterSubject},
    'petitioner-told': {label: 'matter.field.toldOn', subject: matterSubject},
    'link-answered': {label: 'link.field.reportedOn', subject: link.referralSubject},
  },
  panels: async (deps, caller, of, lang) =>
    ['RiskAssessment', 'AuditedAgency'].includes(of.subject)
      ? matterRiskPanels(deps, caller, of, lang)
      : link.referralPanels(deps, caller, of, lang),
  ruleSubjects: [
    disputeRuleSubject,
    permitRuleSubject,
    link.referralRuleSubject,
    mattersRuleSubject,
    centreReportingRuleSubject,
  ],
  search: {
    hears: [matterSubject, link.referralSubject],
    sources: async () => (await import('./search.store.ts')).centreSearchSources,
  },
  offers: {[matterSubject]: matterAgendaProposalKind, [disputeSubject]: disputeAgendaProposals},
  livePages: {
    'complaint-times': withUnrecordedPeriodNote(centreRecordKeepingStartSource, complaintHandlingTimesPage),
  },
  ties: async (...whose) =>
    Object.assign({}, ...(await Promise.all([loadHiddenAgendaItemIds(...whose), loadBarredRecordIds(...whose)]))),
  abilities(define) {
    forbidHandedOverAgendaItems(define)
    complaintExclusionAbilities(define)
    if (!define.has('centre-head', 'centre-officer')) return
    const subjects = [
      matterSubject,
      'MatterNote',
      link.referralSubject,
      'LinkEntry',
      'LinkEnclosure',
      'ConsumerDispute',
      'SiteVisit',
      'Outing',
    ]
    define.allow('read', 'Reading', {subject: {$in: subjects}})
    const exports = ['damrongtham.outside.exported', 'damrongtham.matters.exported', 'damrongtham.referrals.exported']
    define.allow('read', 'Reading', {type: {$in: exports}})
  },
  // The centre's calendar leaves out the answers that agencies owe.
  calendar: {deadline: (task) => (task.label.key.startsWith('link.tile.') ? null : defaultDeadlineLabel(task))},
  discreet: true,
  healthChecks: {matters: matterReadersHealthCheck},
  tasks: [
    defineDeadlineSource(audienceWithPermission('edit', 'Matter'), counterDeadlines),
    defineTaskSource(audienceWithPermission('edit', 'Matter'), undatedCounterTasks),
    defineDeadlineSource(
      combineTaskAudiences(audienceWithPermission('answer', 'Link'), audienceWithPermission('edit', 'Link')),
      referralAnswerDeadlines,
    ),
    defineTaskSource(audienceWithPermission('edit', 'Link'), referralTasks),
    defineTaskSource(audienceWithPermission('edit', 'Matter'), centreMatterTasks),
  ],
  overview: centreOverviewCards,
  unitCards: async (...args) => (await import('./link/unit-cards.ts')).loadUnitCards(...args),
  disposables: {
    matter: async () => (await import('./disposal/matters.store.ts')).disposableMatters,
    'permission-request': async () => (await import('./disposal/permissions.store.ts')).disposablePermitRequests,
  },
  start: scheduleMatterRecount,
  jobs: {
    [matterRecountJob]: recountMatters,
    ...link.referralJobs,
    'damrongtham.protect-petitioners': runPetitionerPrivacyUpgrade,
    'damrongtham.protect-note-files': protectNoteFiles,
    'damrongtham.renew-keys': rebuildPetitionerBlindIndexes,
    'damrongtham.bar-stored': backfillMatterAccessBars,
  },
  dispatches: link.referralMailSourceLoaders,
}
