// The Damrongtham centre: takes the public's complaints and requests, forwards them and tracks their deadlines.

import {canSome, type Module} from '#core'
import {defaultDeadlineLabel} from '#services/calendar'
import {withRecordCoverage} from '#services/live-pages'
import {anyAudience, defineTaskSource, whoCan} from '#services/tasks'
import {barAbilities, loadBarActorLinks} from './concern/abilities.ts'
import {backfillMatterBars, propagateMatterBars} from './concern/propagate-bars.ts'
import {matterReadersHealthCheck} from './concern/readers.ts'
import {offeredDisputes} from './consumer/consumer.offer.ts'
import {disputeRuleSubject} from './consumer/consumer.rule-subject.ts'
import {disputeRecords} from './consumer/consumer.store.ts'
import {disputeSubject} from './consumer/consumer.ts'
import {counterTasks} from './counter/tasks.ts'
import {centreOverviewCards} from './desk/cards.ts'
import {
  handedOverAgendaListener,
  handedOverItemAbilities,
  loadHandedOverItemIds,
  matterOfferKind,
} from './field/committee-offer.ts'
import {visitRecords} from './field/visit.store.ts'
import {docketListener} from './handover/listener.ts'
import * as link from './link/index.ts'
import {linkCountTasks, linkTasks} from './link/tasks.ts'
import {matterRecords} from './matter/matter.store.ts'
import {deskPath, matterSubject} from './matter/matter.ts'
import {outings} from './mobile/outing.store.ts'
import {outdatedResultListener} from './notification/listener.ts'
import {mattersRuleSubject} from './notification/rule-subject.ts'
import {centreMatterTasks} from './notification/tasks.ts'
import {openMattersIntake} from './opening/opening.actions.ts'
import {externalExportLayouts} from './outside/outside.store.ts'
import {externalMattersIntake} from './outside/outside-import.actions.ts'
import {permitRuleSubject} from './permission/permission.rule-subject.ts'
import {permitManuals, permitRequests} from './permission/permission.store.ts'
import {renewPetitionerKeys} from './petitioner/petitioner.actions.ts'
import {protectPetitioners} from './petitioner/protect.job.ts'
import {centreRecordSource} from './records-begin.store.ts'
import {matterRiskPanels} from './report/agencies.page.ts'
import {complaintTimesPage} from './report/live.ts'
import {matterRecountJob, recountMatters, scheduleMatterRecount} from './report/recount.job.ts'
import {centreReportingRecord, centreReportingSubject, sentReports} from './report/reporting.store.ts'
import {centreReportingRuleSubject} from './report/rule-subject.ts'
import {syncTimelinesWithEvents} from './report/timeline.store.ts'
import {petitionPortal} from './tell/tell.portal.ts'
import {matterByReceipt} from './tell/tell.store.ts'

export const damrongtham: Module = {
  name: 'damrongtham',
  api: {
    area: 'damrongtham',
    closed: /^\/damrongtham\/.*\/(reveal|revealed|disclosed|code|contact|copy|handover|concern|alike)\b/,
    lists: async () => (await import('./described.ts')).lists,
  },
  nav: [
    {
      label: 'desk.nav',
      href: deskPath,
      group: 'complaints',
      order: 3,
      shows: (ability) => canSome(ability, 'know', matterSubject),
    },
    link.linkNav,
  ],
  pages: {under: ['damrongtham'], read: async () => (await import('./routes.ts')).routes},
  portal: {
    ...petitionPortal,
    senderOf: matterByReceipt,
    read: async () => (await import('./tell/tell.routes.ts')).petitionPortalRoutes,
  },
  records: {
    ...matterRecords,
    ...visitRecords,
    ...outings.record,
    ...externalExportLayouts.record,
    ...sentReports.record,
    [centreReportingSubject]: centreReportingRecord,
    ...disputeRecords,
    ...permitManuals.record,
    ...permitRequests.record,
    ...link.linkRecords,
  },
  listeners: (deps) => [
    docketListener(deps),
    outdatedResultListener,
    handedOverAgendaListener,
    ...link.linkListeners,
    {hears: [matterSubject, 'AgendaItem'], listen: propagateMatterBars},
    {hears: [matterSubject, link.linkSubject, disputeSubject], listen: syncTimelinesWithEvents},
  ],
  imports: {
    outside: externalMattersIntake,
    'open-matters': openMattersIntake,
  },
  paperActs: {
    'matter-received': async () => ({label: 'matter.field.receivedOn', subject: matterSubject}),
    'petitioner-told': async () => ({label: 'matter.field.toldOn', subject: matterSubject}),
    'link-answered': async () => ({label: 'link.field.reportedOn', subject: link.linkSubject}),
    'link-sent': async () => (await import('./link/from-paper.actions.ts')).linkSentPaperAct,
  },
  panels: async (deps, caller, of, lang) =>
    ['RiskAssessment', 'AuditedAgency'].includes(of.subject)
      ? matterRiskPanels(deps, caller, of, lang)
      : link.linkPanels(deps, caller, of, lang),
  ruleSubjects: [
    disputeRuleSubject,
    permitRuleSubject,
    link.linkRuleSubject,
    mattersRuleSubject,
    centreReportingRuleSubject,
  ],
  search: {hears: [matterSubject, link.linkSubject], sources: async () => (await import('./search.store.ts')).sources},
  offers: {[matterSubject]: matterOfferKind, [disputeSubject]: offeredDisputes},
  livePages: {
    'complaint-times': withRecordCoverage(centreRecordSource, complaintTimesPage),
  },
  ties: async (...whose) =>
    Object.assign({}, ...(await Promise.all([loadHandedOverItemIds(...whose), loadBarActorLinks(...whose)]))),
  abilities(define) {
    handedOverItemAbilities(define)
    barAbilities(define)
    if (!define.has('centre-head', 'centre-officer')) return
    const subjects = [
      matterSubject,
      'MatterNote',
      link.linkSubject,
      'LinkEntry',
      'LinkEnclosure',
      'ConsumerDispute',
      'SiteVisit',
      'Outing',
    ]
    define.allow('read', 'Reading', {subject: {$in: subjects}})
    define.allow('read', 'Reading', {type: 'damrongtham.outside.exported'})
  },
  // Tasks that summarise several records as a count are left out of the calendar, because such a task's due date could
  // come from a confidential matter.
  calendar: {deadline: (task) => (task.count === undefined ? defaultDeadlineLabel(task) : null)},
  discreet: true,
  healthChecks: {matters: matterReadersHealthCheck},
  tasks: [
    defineTaskSource(whoCan('open', 'Link'), linkCountTasks),
    defineTaskSource(whoCan('edit', 'Matter'), counterTasks),
    defineTaskSource(anyAudience(whoCan('answer', 'Link'), whoCan('edit', 'Link')), linkTasks),
    defineTaskSource(whoCan('edit', 'Matter'), centreMatterTasks),
  ],
  briefing: link.overdueLinksBriefing,
  overview: centreOverviewCards,
  disposables: {
    matter: async () => (await import('./disposal/matters.store.ts')).disposableMatters,
    'permission-request': async () => (await import('./disposal/permissions.store.ts')).disposablePermitRequests,
  },
  start: scheduleMatterRecount,
  jobs: {
    [matterRecountJob]: recountMatters,
    ...link.linkJobs,
    'damrongtham.protect-petitioners': protectPetitioners,
    'damrongtham.renew-keys': renewPetitionerKeys,
    'damrongtham.bar-stored': backfillMatterBars,
  },
  approvalKinds: link.linkApprovals,
  dispatches: link.linkDispatches,
  issuedDocuments: async () => [
    ...Object.values((await import('./consumer/consumer.papers.ts')).disputeTemplates),
    ...Object.values((await import('./permission/permission.papers.ts')).permitTemplates),
    await link.loadLinkLetterTemplate(),
    await link.loadLinkReminderTemplate(),
    ...Object.values((await import('./report/report.paper.ts')).centreReportTemplates),
    (await import('./notification/letter.ts')).petitionerLetterTemplate,
  ],
}
