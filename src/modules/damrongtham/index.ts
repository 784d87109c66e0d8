// The Damrongtham centre: takes the public's complaints and requests, forwards them and tracks their deadlines.

import {canSome, type Module} from '#core'
import {plainDeadline} from '#services/calendar'
import {counting} from '#services/live-pages'
import {anyOf, tasksFor, whoCan} from '#services/tasks'
import {barAbilities, barTies} from './concern/abilities.ts'
import {barStored, followBars} from './concern/follow.ts'
import {mattersCheck} from './concern/readers.ts'
import {offeredDisputes} from './consumer/consumer.offer.ts'
import {disputeRuleSubject} from './consumer/consumer.rule-subject.ts'
import {disputeRecords} from './consumer/consumer.store.ts'
import {disputeSubject} from './consumer/consumer.ts'
import {counterTasks} from './counter/tasks.ts'
import {overview} from './desk/cards.ts'
import {handedOverAbilities, handedOverTies, offeredMatters, takeBackHandedOver} from './field/hard-case.ts'
import {visitRecords} from './field/visit.store.ts'
import {docketListener} from './handover/listener.ts'
import * as link from './link/index.ts'
import {linkCountTasks, linkTasks} from './link/tasks.ts'
import {matterRecords} from './matter/matter.store.ts'
import {deskPath, matterSubject} from './matter/matter.ts'
import {outings} from './mobile/outing.store.ts'
import {openingIntake} from './opening/opening.actions.ts'
import {layouts} from './outside/outside.store.ts'
import {outsideIntake} from './outside/outside-import.actions.ts'
import {requestRuleSubject} from './permission/permission.rule-subject.ts'
import {manuals, requests} from './permission/permission.store.ts'
import {renewPetitionerKeys} from './petitioner/petitioner.actions.ts'
import {protectPetitioners} from './petitioner/protect.job.ts'
import {centreRecords} from './records-begin.store.ts'
import {riskPanels} from './report/agencies.page.ts'
import {complaintTimes} from './report/live.ts'
import {planRecount, recountJob, recountMatters} from './report/recount.job.ts'
import {reportingRecord, reportingSubject, sentReports} from './report/reporting.store.ts'
import {reportingRuleSubject} from './report/rule-subject.ts'
import {updateStandings} from './report/standing.store.ts'
import {tellPortal} from './tell/tell.portal.ts'
import {matterByReceipt} from './tell/tell.store.ts'
import {resultListener} from './telling/listener.ts'
import {mattersRuleSubject} from './telling/rule-subject.ts'
import {tellingTasks} from './telling/tasks.ts'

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
    ...tellPortal,
    senderOf: matterByReceipt,
    read: async () => (await import('./tell/tell.routes.ts')).tellRoutes,
  },
  records: {
    ...matterRecords,
    ...visitRecords,
    ...outings.record,
    ...layouts.record,
    ...sentReports.record,
    [reportingSubject]: reportingRecord,
    ...disputeRecords,
    ...manuals.record,
    ...requests.record,
    ...link.linkRecords,
  },
  listeners: (deps) => [
    docketListener(deps),
    resultListener,
    takeBackHandedOver,
    ...link.linkListeners,
    {hears: [matterSubject, 'AgendaItem'], listen: followBars},
    {hears: [matterSubject, link.linkSubject, disputeSubject], listen: updateStandings},
  ],
  imports: {
    outside: outsideIntake,
    'open-matters': openingIntake,
  },
  paperActs: {
    'matter-received': async () => ({label: 'matter.field.receivedOn', subject: matterSubject}),
    'petitioner-told': async () => ({label: 'matter.field.toldOn', subject: matterSubject}),
    'link-answered': async () => ({label: 'link.field.reportedOn', subject: link.linkSubject}),
    'link-sent': async () => (await import('./link/from-paper.actions.ts')).linkSent,
  },
  panels: async (deps, caller, of, lang) =>
    ['RiskAssessment', 'AuditedAgency'].includes(of.subject)
      ? riskPanels(deps, caller, of, lang)
      : link.linkPanels(deps, caller, of, lang),
  ruleSubjects: [
    disputeRuleSubject,
    requestRuleSubject,
    link.linkRuleSubject,
    mattersRuleSubject,
    reportingRuleSubject,
  ],
  search: {hears: [matterSubject, link.linkSubject], sources: async () => (await import('./search.store.ts')).sources},
  offers: {[matterSubject]: offeredMatters, [disputeSubject]: offeredDisputes},
  livePages: {
    'complaint-times': counting(centreRecords, complaintTimes),
  },
  ties: async (...whose) => Object.assign({}, ...(await Promise.all([handedOverTies(...whose), barTies(...whose)]))),
  abilities(define) {
    handedOverAbilities(define)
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
  // Count tasks are left out of the calendar, because their due date could come from a confidential matter.
  calendar: {deadline: (task) => (task.count === undefined ? plainDeadline(task) : null)},
  discreet: true,
  healthChecks: {matters: mattersCheck},
  tasks: [
    tasksFor(whoCan('open', 'Link'), linkCountTasks),
    tasksFor(whoCan('edit', 'Matter'), counterTasks),
    tasksFor(anyOf(whoCan('answer', 'Link'), whoCan('edit', 'Link')), linkTasks),
    tasksFor(whoCan('edit', 'Matter'), tellingTasks),
  ],
  briefing: link.linkBriefing,
  overview,
  disposables: {
    matter: async () => (await import('./disposal/matters.store.ts')).disposableMatters,
    'permission-request': async () => (await import('./disposal/permissions.store.ts')).disposablePermissions,
  },
  start: planRecount,
  jobs: {
    [recountJob]: recountMatters,
    ...link.linkJobs,
    'damrongtham.protect-petitioners': protectPetitioners,
    'damrongtham.renew-keys': renewPetitionerKeys,
    'damrongtham.bar-stored': barStored,
  },
  approvalKinds: link.linkApprovals,
  dispatches: link.linkDispatches,
  issuedDocuments: async () => [
    ...Object.values((await import('./consumer/consumer.papers.ts')).disputeTemplates),
    ...Object.values((await import('./permission/permission.papers.ts')).requestTemplates),
    await link.linkLetter(),
    await link.linkReminder(),
    ...Object.values((await import('./report/report.paper.ts')).reportForms),
    (await import('./telling/letter.ts')).tellingLetter,
  ],
}
