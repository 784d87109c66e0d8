// Internal audit: the charter, plans, engagements with their working papers, findings, follow-up and reports.

import {canSome, type Module} from '#core'
import {createExportJob, createListExportJob} from '#services/exports'
import {withUnrecordedPeriodNote} from '#services/live-pages'
import {abilities} from './abilities.ts'
import {runQueuedLedgerTests} from './analytics/analysis/analysis.actions.ts'
import {exportHitsJob, exportRankingJob, ledgerTestJobName} from './analytics/analysis/analysis.ts'
import {refreshDraftPapers} from './analytics/analysis/attached-results.actions.ts'
import {backfillAnalysisCoverage} from './analytics/analysis/coverage.job.ts'
import {loadHitsSheet} from './analytics/analysis/hits.sheet.ts'
import {ledgerFindingTexts, refreshLedgerFindings} from './analytics/analysis/ledger-finding.texts.ts'
import {loadRankingSheet} from './analytics/analysis/ranking.sheet.ts'
import {ledgerImportHandler} from './analytics/ledger/ledger.actions.ts'
import {importLedgerFile} from './analytics/ledger/ledger.job.ts'
import {ledgerImportJobName} from './analytics/ledger/ledger.ts'
import {createTickSheetImportHandler} from './analytics/sampling/tick-workbook.ts'
import {auditPath} from './audit-tabs.ts'
import {loadAuditBriefingItems} from './briefing.store.ts'
import {loadAuditCalendarEntries} from './calendar.ts'
import {calendarDuties} from './calendar-duties.store.ts'
import {auditOverviewCards} from './cards.ts'
import {documents} from './documents.ts'
import {auditUnitRuleSubject} from './facts.ts'
import {engagementAbilities} from './fieldwork/engagement/abilities.ts'
import {engagementDateOrder, oneEngagementPerItem} from './fieldwork/engagement/engagement.invariants.ts'
import {engagementRuleSubject} from './fieldwork/engagement/engagement.rule-subject.ts'
import {engagementsPath} from './fieldwork/engagement/engagement.ts'
import {createPopulationImportHandler} from './fieldwork/paper/sample.actions.ts'
import {dueDateListener} from './fieldwork/programme/due-days.listener.ts'
import {teamAbilities} from './fieldwork/team/team.abilities.ts'
import {teamPeriods} from './fieldwork/team/team.invariants.ts'
import {firstSteps} from './first-steps.ts'
import {auditResultsLivePage} from './follow-up/annual-report/live.ts'
import {agencyAuditsPath} from './follow-up/auditee/notice.ts'

import {exportFindingsJob} from './follow-up/finding/board/board.ts'
import {findingInvariant} from './follow-up/finding/finding.invariants.ts'
import {findingAgendaProposals} from './follow-up/finding/offer/offer.ts'
import {findingRuleSubject} from './follow-up/finding/rule-subject/rule-subject.ts'
import {tortCaseInvariant} from './follow-up/tort/tort.invariants.ts'
import {loadTortAccessLists, tortAccessListener} from './follow-up/tort/tort.ties.ts'
import {buildFindingsImport} from './from-paper/finding-import.actions.ts'
import {buildPlanItemsImport} from './from-paper/plan-import.actions.ts'
import {panels} from './panels.ts'
import {charterRuleSubject} from './planning/charter/charter.rule-subject.ts'
import {longTermPlanYears} from './planning/long-term-plan/long-term-audit-plan.invariants.ts'
import {annualPlanDateOrder, charterDateOrder, longTermPlanDateOrder} from './planning/planning.invariants.ts'
import {buildUniverseImport} from './planning/universe/universe-import.actions.ts'
import {records} from './records.ts'
import {earliestAuditDatesSource} from './records-begin.store.ts'
import {rebuildAuditSortKeys} from './renew-keys.ts'
import {taskSources} from './task-sources.ts'
import {auditTaskToCalendarEntry} from './tasks/deadline.ts'
import {auditorSubjectWithDeadlines, planSubjectWithDeadlines} from './tasks/planning-deadlines.ts'

export {deputyApprovalRoute, governorApprovalRoute} from './approval.ts'
export {buildAuditorStatuses} from './auditor-status.ts'
export {addDestroyedDataNotice} from './disposal/gap.store.ts'
export {loadAuditUnitWorkRecords} from './fieldwork/conduct/conduct.store.ts'
export {
  type AuditUnitWorkRecords,
  type AuditUnitWorkSummary,
  buildAuditUnitWorkSummary,
} from './fieldwork/conduct/conduct.ts'
export {type QualityEvidenceRecords, qualityEvidenceLinkBuilders} from './fieldwork/conduct/record-link.ts'
export {
  type CompletedEngagement,
  completedEngagements,
  loadEngagementSummariesById,
} from './fieldwork/engagement/completed.store.ts'
export {engagementPath} from './fieldwork/engagement/engagement.ts'
export {calculateMatrixRiskLevel, matrixRiskThresholds} from './fieldwork/matrix/matrix.ts'
export {drawSample, hashPopulationLines} from './fieldwork/paper/sample.ts'
export {listAuditUnitSigners} from './fieldwork/paper/signer.store.ts'
export {listAuditUnitRelatives} from './fieldwork/team/auditor-kin.store.ts'
export {findingAgeBand, findingAgeBands} from './follow-up/annual-report/annual-report.ts'
export {applyOfficeTemplateEdits, defineAuditMemorandum} from './memorandum.ts'
export {listOwnAuditUnits, requireOwnAuditUnit} from './own-unit.ts'
export {type ApprovalRequestSummary, buildAuditApprovalRequestForm, listApprovalRequestSummaries} from './paper-refs.ts'
export {
  type AuditUnit,
  listOpenAuditUnits,
  loadAuditorBatch,
  loadAuditUnitNames,
  selectUnretiredAuditorIds,
} from './planning/auditor/auditor.store.ts'
export {loadPlanningProgress} from './planning/new-year/new-year.store.ts'
export {createHasAuditorsCheck} from './set-up.ts'
export {loadRecordWarningNotes} from './signer-notes.ts'

export const audit: Module = {
  name: 'audit',
  api: {area: 'audit', operations: async () => (await import('./api.ts')).operations},
  abilities(define) {
    abilities(define)
    engagementAbilities(define)
    teamAbilities(define)
  },
  scopes: {engagement: async (_db, grants) => new Map(grants.map(({id, scopeId}) => [id, [scopeId ?? []].flat()]))},
  ties: loadTortAccessLists,
  recordWarnings: async (...args) => (await import('./record-warnings.ts')).recordWarnings(...args),
  responsibilities: async () => (await import('./responsibilities.ts')).responsibilities,
  pages: {under: ['audit', 'audits'], read: async () => (await import('./routes.ts')).routes},
  lists: async () => (await import('./lists.ts')).lists,
  bulkActions: async () => (await import('./follow-up/finding/finding.bulk.ts')).bulkActions,
  reminders: {Finding: async () => (await import('./follow-up/finding/finding.reminder.ts')).findingReminder},
  documents,
  lateActs: {
    'engagement-notified': {label: 'engagement.state.notified', subject: 'Engagement'},
    'engagement-draft-report': {label: 'auditPaper.act.fieldworkEnded', subject: 'Engagement'},
    'engagement-final-report': {label: 'auditPaper.act.submitted', subject: 'Engagement'},
    'finding-issued': {label: 'auditPaper.act.issued', subject: 'Finding'},
    'finding-followed-up': {label: 'followUp.kind.followed-up', subject: 'Finding'},
  },
  dispatches: {
    Engagement: async () => (await import('./fieldwork/report/distribution.mail.ts')).auditDocumentEmailSource,
  },
  records,
  invariants: [
    engagementDateOrder,
    oneEngagementPerItem,
    teamPeriods,
    charterDateOrder,
    longTermPlanDateOrder,
    longTermPlanYears,
    annualPlanDateOrder,
    findingInvariant,
    tortCaseInvariant,
  ],
  proposedTexts: {
    hears: ['Ledger', 'WorkingPaper'],
    async read() {
      const {reportTexts, orderTexts} = await import('./fieldwork/report/report.texts.ts')
      const {annualReportTexts} = await import('./follow-up/annual-report/annual-report.texts.ts')
      return [reportTexts, orderTexts, ledgerFindingTexts, annualReportTexts]
    },
  },
  imports: {
    'plan-items': buildPlanItemsImport,
    'earlier-findings': buildFindingsImport,
    universe: buildUniverseImport,
    ledger: ledgerImportHandler,
    population: createPopulationImportHandler,
    ticks: createTickSheetImportHandler,
  },
  calendar: {deadline: auditTaskToCalendarEntry, entries: loadAuditCalendarEntries},
  firstSteps,
  tasks: taskSources,
  briefing: loadAuditBriefingItems,
  overview: auditOverviewCards,
  unitCards: async (...args) => (await import('./unit-cards.ts')).loadUnitCards(...args),
  panels,
  livePages: {
    'audit-results': withUnrecordedPeriodNote(earliestAuditDatesSource, auditResultsLivePage),
  },
  search: {
    hears: ['Finding', 'Engagement', 'WorkingPaper', 'Unit', 'TortCase', 'DocumentRequest'],
    sources: async () => (await import('./search.store.ts')).sources,
  },
  disposables: {audit: async () => (await import('./disposal/disposable.store.ts')).disposableEngagements},
  offers: {Finding: findingAgendaProposals},
  listeners: (deps) => [
    tortAccessListener,
    dueDateListener,
    {hears: ['Ledger'], listen: refreshDraftPapers},
    {hears: ['Ledger', 'WorkingPaper', 'Finding'], listen: (tx, events) => refreshLedgerFindings(tx, deps, events)},
  ],
  jobs: {
    'audit.renew-keys': rebuildAuditSortKeys,
    [ledgerImportJobName]: importLedgerFile,
    [ledgerTestJobName]: runQueuedLedgerTests,
    'audit.count-coverage': backfillAnalysisCoverage,
    [exportRankingJob]: createExportJob(loadRankingSheet),
    [exportHitsJob]: createExportJob(loadHitsSheet),
    [exportFindingsJob]: createListExportJob(
      async () => (await import('./follow-up/finding/board/board.list.ts')).findingList,
    ),
  },
  ruleSubjects: [
    auditorSubjectWithDeadlines,
    auditUnitRuleSubject,
    charterRuleSubject,
    planSubjectWithDeadlines,
    engagementRuleSubject,
    findingRuleSubject,
    ...calendarDuties,
  ],
  nav: [
    {
      label: 'audit.nav',
      href: auditPath,
      group: 'audit',
      order: 1,
      shows: (ability) => canSome(ability, 'read', 'AnnualAuditPlan'),
    },
    {
      label: 'engagement.many',
      href: engagementsPath,
      group: 'audit',
      order: 3,
      under: [
        '/audit/papers',
        '/audit/requests',
        '/audit/ledgers',
        '/audit/procedures',
        '/audit/matrix-library',
        '/audit/sampling',
        '/audit/annual-reports',
      ],
      shows: (ability) => canSome(ability, 'read', 'Engagement'),
    },
    {
      label: 'schedule.title',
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
      label: 'auditee.title',
      href: agencyAuditsPath,
      group: 'audit',
      order: 5,
      shows: (ability, actor) => actor.kind === 'account' && canSome(ability, 'read', 'AuditNotice'),
    },
  ],
}
