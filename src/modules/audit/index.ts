// Internal audit: the charter, plans, engagements with their working papers, findings, follow-up and reports.

import {canSome, type Module} from '#core'
import {exportJob} from '#services/exports'
import {counting} from '#services/live-pages'
import {abilities} from './abilities.ts'
import {testLedger} from './analytics/analysis/analysis.actions.ts'
import {exportHitsJob, exportRankingJob, testLedgerJob} from './analytics/analysis/analysis.ts'
import {countCoverage} from './analytics/analysis/coverage.job.ts'
import {hitsSheetOf} from './analytics/analysis/hits.sheet.ts'
import {rankingSheetOf} from './analytics/analysis/ranking.sheet.ts'
import {ledgerIntake} from './analytics/ledger/ledger.actions.ts'
import {readLedger} from './analytics/ledger/ledger.job.ts'
import {readLedgerJob} from './analytics/ledger/ledger.ts'
import {ticksIntake} from './analytics/sampling/tick-workbook.ts'
import {auditPath} from './audit-tabs.ts'
import {briefingNews} from './briefing.store.ts'
import {auditEntries} from './calendar.ts'
import {calendarDuties} from './calendar-duties.store.ts'
import {overview} from './cards.ts'
import {auditUnitRuleSubject} from './facts.ts'
import {engagementAbilities} from './fieldwork/engagement/abilities.ts'
import {engagementRuleSubject} from './fieldwork/engagement/engagement.rule-subject.ts'
import {engagementsPath} from './fieldwork/engagement/engagement.ts'
import {populationIntake} from './fieldwork/paper/sample.actions.ts'
import {reportMatter} from './fieldwork/report/report.ts'
import {teamAbilities} from './fieldwork/team/team.abilities.ts'
import {firstSteps} from './first-steps.ts'
import {annualReportMatter} from './follow-up/annual-report/annual-report.ts'
import {auditResults} from './follow-up/annual-report/live.ts'
import {noticesPath} from './follow-up/auditee/notice.ts'
import {findingsSheet} from './follow-up/finding/board/board.sheet.ts'
import {exportFindingsJob} from './follow-up/finding/board/board.ts'
import {editionMatter} from './follow-up/finding/edition/edition.ts'
import {offeredFindings} from './follow-up/finding/offer/offer.ts'
import {findingRuleSubject} from './follow-up/finding/rule-subject/rule-subject.ts'
import {renewTortTies, tortTies} from './follow-up/tort/tort.ties.ts'
import {findingsIntake} from './from-paper/finding-import.actions.ts'
import {planItemsIntake} from './from-paper/plan-import.actions.ts'
import {panels} from './panels.ts'
import {auditorRuleSubject} from './planning/auditor/auditor.rule-subject.ts'
import {charterMatter} from './planning/charter/audit-charter.ts'
import {charterRuleSubject} from './planning/charter/charter.rule-subject.ts'
import {longTermMatter} from './planning/long-term-plan/long-term-audit-plan.ts'
import {planMatter} from './planning/plan/annual-audit-plan.ts'
import {planRuleSubject} from './planning/plan/plan.rule-subject.ts'
import {universeIntake} from './planning/universe/universe-import.actions.ts'
import {records} from './records.ts'
import {auditRecords} from './records-begin.store.ts'
import {renewAuditKeys} from './renew-keys.ts'
import {taskSources} from './task-sources.ts'
import {auditDeadline} from './tasks/deadline.ts'

export {throughDeputy, toGovernor} from './approval.ts'
export {sayingGap} from './disposal/gap.store.ts'
export {conductRows} from './fieldwork/conduct/conduct.store.ts'
export {type Conduct, type ConductRows, conductOn} from './fieldwork/conduct/conduct.ts'
export {type ConductRecords, recordLinks} from './fieldwork/conduct/record-link.ts'
export {
  type CompletedEngagement,
  completedEngagements,
  engagementsById,
} from './fieldwork/engagement/completed.store.ts'
export {engagementPath} from './fieldwork/engagement/engagement.ts'
export {levelOf, levelsFrom} from './fieldwork/matrix/matrix.ts'
export {drawSample, hashOfLines} from './fieldwork/paper/sample.ts'
export {staffOf} from './fieldwork/paper/signer.store.ts'
export {kinOfUnit} from './fieldwork/team/auditor-kin.store.ts'
export {ageOf, ages} from './follow-up/annual-report/annual-report.ts'
export {inOfficeWording, memorandum} from './memorandum.ts'
export {ownAuditUnit, ownAuditUnits} from './own-unit.ts'
export {type ApprovalRef, approvalRefs, auditProposal} from './paper-refs.ts'
export {
  type AuditUnit,
  auditorsToJudge,
  auditUnitNames,
  auditUnits,
  presentAuditorIds,
} from './planning/auditor/auditor.store.ts'
export {newYearProgress} from './planning/new-year/new-year.store.ts'
export {requireAuditors} from './set-up.ts'
export {recordNotes} from './signer-notes.ts'
export {standings} from './standing.ts'

export const audit: Module = {
  name: 'audit',
  api: {
    area: 'audit',
    closed: /^\/audits?\/.*\/(programme\/effect|team\/(peers|affirmation)|reporting|responses)/,
    lists: async () => (await import('./follow-up/finding/board/board.described.ts')).lists,
  },
  abilities(define) {
    abilities(define)
    engagementAbilities(define)
    teamAbilities(define)
  },
  scopes: {engagement: async (_db, grants) => new Map(grants.map(({id, scopeId}) => [id, [scopeId ?? []].flat()]))},
  ties: tortTies,
  recordWarnings: async (...args) => (await import('./record-warnings.ts')).recordWarnings(...args),
  responsibilities: async () => (await import('./responsibilities.ts')).responsibilities,
  pages: {under: ['audit', 'audits'], read: async () => (await import('./routes.ts')).routes},
  issuedDocuments: async () => [
    (await import('./planning/charter/audit-charter.paper.ts')).charterSheet,
    (await import('./planning/long-term-plan/long-term-audit-plan.paper.ts')).longTermSheet,
    (await import('./planning/plan/annual-audit-plan.paper.ts')).planSheet,
    (await import('./fieldwork/engagement/notice.page.ts')).noticeLetter,
    (await import('./fieldwork/engagement/new-days.paper.ts')).newDaysLetter(),
    (await import('./fieldwork/team/disclosure.paper.ts')).disclosureMemo,
    (await import('./planning/risk/risk-assessment.paper.ts')).riskMemo,
    (await import('./follow-up/finding/follow-up-report/follow-up-report.memo.ts')).engagementFollowUpMemo,
    (await import('./follow-up/finding/follow-up-report/follow-up-report.memo.ts')).periodFollowUpMemo(),
    (await import('./follow-up/finding/urgent/urgent.paper.ts')).urgentLetter,
    (await import('./follow-up/finding/edition/edition.paper.ts')).archivedEditionLetter,
    (await import('./fieldwork/report/draft-letter.page.ts')).draftReportLetter,
    (await import('./fieldwork/report/covering-letter.paper.ts')).coveringLetter,
    (await import('./fieldwork/report/report.paper.ts')).reportSheet,
    (await import('./follow-up/annual-report/annual-report.paper.ts')).annualReportSheet,
  ],
  dispatches: {Engagement: async () => (await import('./fieldwork/report/distribution.mail.ts')).auditMail},
  approvalKinds: {
    [planMatter]: async () => (await import('./planning/plan/annual-audit-plan.paper.ts')).planApproval,
    [longTermMatter]: async () =>
      (await import('./planning/long-term-plan/long-term-audit-plan.paper.ts')).longTermApproval,
    [charterMatter]: async () => (await import('./planning/charter/audit-charter.paper.ts')).charterApproval,
    [editionMatter]: async () => (await import('./follow-up/finding/edition/edition.paper.ts')).editionApproval,
    [reportMatter]: async () => (await import('./fieldwork/report/report.paper.ts')).reportApproval,
    [annualReportMatter]: async () =>
      (await import('./follow-up/annual-report/annual-report.paper.ts')).annualReportApproval,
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
    'plan-items': planItemsIntake,
    'earlier-findings': findingsIntake,
    universe: universeIntake,
    ledger: ledgerIntake,
    population: populationIntake,
    ticks: ticksIntake,
  },
  calendar: {deadline: auditDeadline, entries: auditEntries},
  firstSteps,
  tasks: taskSources,
  briefing: briefingNews,
  overview,
  panels,
  livePages: {
    'audit-results': counting(auditRecords, auditResults),
  },
  search: {
    hears: ['Finding', 'Engagement', 'WorkingPaper', 'Unit', 'TortCase', 'DocumentRequest'],
    sources: async () => (await import('./search.store.ts')).sources,
  },
  disposables: {audit: async () => (await import('./disposal/disposable.store.ts')).disposableEngagements},
  offers: {Finding: offeredFindings},
  listeners: [renewTortTies],
  jobs: {
    'audit.renew-keys': renewAuditKeys,
    [readLedgerJob]: readLedger,
    [testLedgerJob]: testLedger,
    'audit.count-coverage': countCoverage,
    [exportRankingJob]: exportJob(rankingSheetOf),
    [exportHitsJob]: exportJob(hitsSheetOf),
    [exportFindingsJob]: exportJob(findingsSheet),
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
