// Internal audit: the charter, plans, engagements with their working papers, findings, follow-up and reports.

import {canSome, type Module} from '#core'
import {lazy} from '#lib'
import {exportJob} from '#services/exports'
import {counting} from '#services/live-pages'
import {abilities} from './abilities.ts'
import {exportHitsJob, exportRankingJob, testLedgerJob} from './analysis/analysis.ts'
import {annualReportMatter} from './annual-report/annual-report.ts'
import {auditPath} from './audit-tabs.ts'
import {stampOnAudits} from './audit-year.store.ts'
import {noticesPath} from './auditee/notice.ts'
import {calendarDuties} from './calendar-duties.store.ts'
import {charterMatter} from './charter/audit-charter.ts'
import {charterRuleSubject} from './charter/charter.rule-subject.ts'
import {engagementAbilities} from './engagement/abilities.ts'
import {engagementRuleSubject} from './engagement/engagement.rule-subject.ts'
import {engagementsPath} from './engagement/engagement.ts'
import {auditorRuleSubject, auditUnitRuleSubject} from './facts.ts'
import {forgetFindingCounts} from './finding/board/board.counts.store.ts'
import {exportFindingsJob} from './finding/board/board.ts'
import {editionMatter} from './finding/edition/edition.ts'
import {offeredFindings} from './finding/offer/offer.ts'
import {findingRuleSubject} from './finding/rule-subject/rule-subject.ts'
import {readLedgerJob} from './ledger/ledger.ts'
import {longTermMatter} from './long-term-plan/long-term-audit-plan.ts'
import {planMatter} from './plan/annual-audit-plan.ts'
import {planRuleSubject} from './plan/plan.rule-subject.ts'
import {records} from './records.ts'
import {auditRecords} from './records-begin.store.ts'
import {reportMatter} from './report/report.ts'
import {taskSources} from './task-sources.ts'
import {auditDeadline} from './tasks/deadline.ts'
import {teamAbilities} from './team/team.abilities.ts'
import {renewTortTies, tortTies} from './tort/tort.ties.ts'

export {ageOf, ages} from './annual-report/annual-report.ts'
export {throughDeputy, toGovernor} from './approval.ts'
export {type AuditUnit, auditorsToJudge, auditUnitNames, auditUnits} from './auditor/auditor.store.ts'
export {conductRows} from './conduct/conduct.store.ts'
export {type Conduct, type ConductRows, conductOn} from './conduct/conduct.ts'
export {type ConductRecords, recordLinks} from './conduct/record-link.ts'
export {sayingGap} from './disposal/gap.store.ts'
export {type CompletedEngagement, completedEngagements, engagementsById} from './engagement/completed.store.ts'
export {engagementPath} from './engagement/engagement.ts'
export {levelOf, levelsFrom} from './matrix/matrix.ts'
export {memorandum} from './memorandum.ts'
export {ownAuditUnit, ownAuditUnits} from './own-unit.ts'
export {drawSample, hashOfLines} from './paper/sample.ts'
export {staffOf} from './paper/signer.store.ts'
export {type ApprovalRef, approvalRefs, auditProposal} from './paper-refs.ts'
export {requireAuditors} from './set-up.ts'
export {standings} from './standing.ts'
export {kinOfUnit} from './team/auditor-kin.store.ts'

export const audit: Module = {
  name: 'audit',
  api: {
    area: 'audit',
    closed: /^\/audits?\/.*\/(programme\/effect|team\/(peers|affirmation)|reporting|responses)/,
    lists: async () => (await import('./finding/board/board.described.ts')).lists,
  },
  abilities(define) {
    abilities(define)
    engagementAbilities(define)
    teamAbilities(define)
  },
  scopes: {engagement: async (_db, grants) => new Map(grants.map(({id, scopeId}) => [id, [scopeId ?? []].flat()]))},
  ties: tortTies,
  pages: {under: ['audit', 'audits'], read: async () => (await import('./routes.ts')).routes},
  issuedDocuments: async () => [
    (await import('./charter/audit-charter.paper.ts')).charterSheet,
    (await import('./long-term-plan/long-term-audit-plan.paper.ts')).longTermSheet,
    (await import('./plan/annual-audit-plan.paper.ts')).planSheet,
    (await import('./engagement/notice.page.ts')).noticeLetter,
    (await import('./finding/urgent/urgent.paper.ts')).urgentLetter,
    (await import('./finding/edition/edition.letter.ts')).editionLetter,
    (await import('./report/draft-letter.page.ts')).draftReportLetter,
    (await import('./report/covering-letter.paper.ts')).coveringLetter,
    (await import('./report/report.paper.ts')).reportSheet,
    (await import('./annual-report/annual-report.paper.ts')).annualReportSheet,
  ],
  dispatches: {Engagement: async () => (await import('./report/distribution.mail.ts')).auditMail},
  approvalKinds: {
    [planMatter]: async () => (await import('./plan/annual-audit-plan.paper.ts')).planApproval,
    [longTermMatter]: async () => (await import('./long-term-plan/long-term-audit-plan.paper.ts')).longTermApproval,
    [charterMatter]: async () => (await import('./charter/audit-charter.paper.ts')).charterApproval,
    [editionMatter]: async () => (await import('./finding/edition/edition.paper.ts')).editionApproval,
    [reportMatter]: async () => (await import('./report/report.paper.ts')).reportApproval,
    [annualReportMatter]: async () => (await import('./annual-report/annual-report.paper.ts')).annualReportApproval,
  },
  paperActs: {
    'agency-answered': async () => (await import('./from-paper/letter.actions.ts')).agencyAnswered,
    'agency-progressed': async () => (await import('./from-paper/letter.actions.ts')).agencyProgressed,
    'fieldwork-begun': async () => (await import('./from-paper/engagement.actions.ts')).fieldworkBegun,
    'engagement-notified': async () => ({label: 'engagement.state.notified', subject: 'Engagement'}),
    'engagement-programme-approved': async () => (await import('./from-paper/signer.actions.ts')).programmeApproved,
    'audit-ordered': async () => (await import('./from-paper/signer.actions.ts')).auditOrdered,
    'engagement-draft-report': async () => ({label: 'auditPaper.act.fieldworkEnded', subject: 'Engagement'}),
    'engagement-final-report': async () => ({label: 'auditPaper.act.submitted', subject: 'Engagement'}),
    'audit-report-noted': async () => (await import('./from-paper/report.actions.ts')).reportNoted,
    'annual-report-noted': async () => (await import('./from-paper/annual-report.actions.ts')).annualReportNoted,
    'finding-issued': async () => ({label: 'auditPaper.act.issued', subject: 'Finding'}),
    'finding-followed-up': async () => ({label: 'followUp.kind.followed-up', subject: 'Finding'}),
    [`${planMatter}-approved`]: async () => (await import('./from-paper/plan.actions.ts')).planApproved,
    'risks-assessed': async () => (await import('./from-paper/plan.actions.ts')).risksAssessed,
    [`${charterMatter}-approved`]: async () => (await import('./from-paper/approval.actions.ts')).charterApproved,
    [`${longTermMatter}-approved`]: async () => (await import('./from-paper/approval.actions.ts')).longTermPlanApproved,
  },
  records,
  imports: {
    'plan-items': lazy(async () => (await import('./from-paper/plan-import.actions.ts')).planItemsIntake),
    'earlier-findings': lazy(async () => (await import('./from-paper/finding-import.actions.ts')).findingsIntake),
    universe: lazy(async () => (await import('./universe/universe-import.actions.ts')).universeIntake),
    ledger: lazy(async () => (await import('./ledger/ledger.actions.ts')).ledgerIntake),
    population: lazy(async () => (await import('./paper/sample.actions.ts')).populationIntake),
    ticks: lazy(async () => (await import('./sampling/tick-workbook.ts')).ticksIntake),
  },
  calendar: {deadline: auditDeadline, entries: lazy(async () => (await import('./calendar.ts')).auditEntries)},
  firstSteps: lazy(async () => (await import('./first-steps.ts')).firstSteps),
  tasks: taskSources,
  briefing: lazy(async () => (await import('./briefing.store.ts')).briefingNews),
  overview: lazy(async () => (await import('./cards.ts')).overview),
  panels: lazy(async () => (await import('./panels.ts')).panels),
  livePages: {
    'audit-results': counting(
      auditRecords,
      lazy(async () => (await import('./annual-report/live.ts')).auditResults),
    ),
  },
  search: {
    hears: ['Finding', 'Engagement', 'Unit', 'TortCase', 'DocumentRequest'],
    sources: async () => (await import('./search.store.ts')).sources,
  },
  disposables: {audit: async () => (await import('./disposal/disposable.store.ts')).disposableEngagements},
  offers: {Finding: offeredFindings},
  listeners: [{hears: ['Finding'], listen: forgetFindingCounts}, stampOnAudits, renewTortTies],
  jobs: {
    'audit.renew-keys': lazy(async () => (await import('./renew-keys.ts')).renewAuditKeys),
    [readLedgerJob]: lazy(async () => (await import('./ledger/ledger.job.ts')).readLedger),
    [testLedgerJob]: lazy(async () => (await import('./analysis/analysis.actions.ts')).testLedger),
    'audit.count-coverage': lazy(async () => (await import('./analysis/coverage.job.ts')).countCoverage),
    [exportRankingJob]: exportJob(lazy(async () => (await import('./analysis/ranking.sheet.ts')).rankingSheetOf)),
    [exportHitsJob]: exportJob(lazy(async () => (await import('./analysis/hits.sheet.ts')).hitsSheetOf)),
    [exportFindingsJob]: exportJob(lazy(async () => (await import('./finding/board/board.sheet.ts')).findingsSheet)),
  },
  ruleSubjects: [
    auditorRuleSubject,
    auditUnitRuleSubject,
    charterRuleSubject,
    planRuleSubject,
    engagementRuleSubject,
    findingRuleSubject,
    ...calendarDuties,
  ],
  nav: [
    {
      label: 'audit.entry',
      href: auditPath,
      group: 'audit',
      order: 1,
      shows: (ability) => canSome(ability, 'read', 'AnnualAuditPlan'),
    },
    {
      label: 'engagement.entry',
      href: engagementsPath,
      group: 'audit',
      order: 3,
      under: [
        '/audit/papers',
        '/audit/ledgers',
        '/audit/procedures',
        '/audit/matrix-library',
        '/audit/sampling',
        '/audit/annual-reports',
      ],
      shows: (ability) => canSome(ability, 'read', 'Engagement'),
    },
    {
      label: 'engagement.tab.schedule',
      href: '/audit/schedule',
      group: 'audit',
      order: 2,
      shows: (ability) => canSome(ability, 'read', 'Engagement') && canSome(ability, 'read', 'AuditUnit'),
    },
    {
      label: 'engagement.tab.findings',
      href: '/audit/findings',
      group: 'audit',
      order: 4,
      under: ['/audit/torts'],
      shows: (ability) => canSome(ability, 'read', 'Engagement') && canSome(ability, 'read', 'Finding'),
    },
    {
      label: 'auditee.nav',
      href: noticesPath,
      group: 'audit',
      order: 5,
      shows: (ability, actor) => actor.kind === 'account' && canSome(ability, 'read', 'AuditNotice'),
    },
  ],
}
