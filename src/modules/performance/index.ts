// Performance agreements with their indicators, and the rounds in which officials are appraised.

import {canSome, type Module} from '#core'
import {defaultDeadlineLabel} from '#services/calendar'
import {createListExportJob} from '#services/exports'
import {allOfficialsAudience, audienceWithPermission, combineTaskAudiences, defineTaskSource} from '#services/tasks'
import {abilities} from './abilities.ts'
import {loadPerformanceActorLinks} from './actor-links.store.ts'
import {agreementDeadlines, reportDeadlines} from './agreement/agreement.deadlines.ts'
import {agreementConsistency} from './agreement/agreement.invariants.ts'
import {agreementRecords} from './agreement/agreement.record.ts'
import {agreementRuleSubject} from './agreement/agreement.rule-subject.ts'
import {agreementTasks} from './agreement/agreement.tasks.ts'
import {agreementSubject, agreementsPath} from './agreement/agreement.ts'
import {agreementAgendaProposalKind} from './agreement/agreement-offer.ts'
import {appraisalAbilities} from './appraisal/appraisal.abilities.ts'
import {listAppraisalCalendarEntries} from './appraisal/appraisal.calendar.ts'
import {appraisalDateOrder} from './appraisal/appraisal.invariants.ts'
import {appraisalRecords} from './appraisal/appraisal.record.ts'
import {appraisalDeadlines} from './appraisal/appraisal.tasks.ts'
import {appraisalFormsPath, createAppraisalsJob, syncAppraisalsJob} from './appraisal/appraisal.ts'
import {createRoundAppraisals, syncAppraisalsNightly} from './appraisal/forms.actions.ts'
import {scheduleSyncOfProposedIndicators} from './appraisal/proposed-indicators.actions.ts'
import {oneUnitAssessor} from './assessor/unit-assessor.invariants.ts'
import {performanceCalendarDuties} from './calendar-duties.store.ts'
import {calibrationAbilities} from './calibration/calibration.abilities.ts'
import {exportPendingAppraisalsJob, exportScoresJob} from './calibration/calibration.ts'
import {appraisalRuleSubject} from './calibration/rule-subject/index.ts'
import {closingTasks} from './closing/closing.tasks.ts'
import {agreementClosings} from './closing/closing.ts'
import {agreementBriefingItems} from './dashboard/briefing.ts'
import {agreementOverviewCards} from './dashboard/dashboard.page.ts'
import {documents} from './documents.ts'
import {createAgreementImportHandler} from './import/agreement-import.actions.ts'
import {indicatorsPath} from './indicator/result.ts'
import {createAgreementArchiveListener} from './paper/agreement-archive.ts'
import {completeFullyReleasedRounds, createAppraisalScoreImportHandler} from './paper-scores/paper-scores.actions.ts'
import {loadLateAnnouncementWarnings} from './round/announcement-warnings.ts'
import {roundConsistency} from './round/round.invariants.ts'
import {appraisalsPath, roundSubject} from './round/round.ts'

export {getServingOfficialId, hasLeftService} from './actor-links.store.ts'
export {
  hasDestroyedRound,
  loadSuperiorsLookup,
  selectCompetencyGaps,
  selectReleasedAppraisals,
  selectStatedDevelopmentNeeds,
} from './appraisal/gaps.store.ts'
export {publishTopRatedOfficials} from './calibration/honours/index.ts'
export {copyScreeningToAppraisalRounds} from './calibration/screening/index.ts'
export {optionalScaledDecimalSchema} from './decimal-field.ts'
export {indicatorPath} from './indicator/result.ts'
export {reportYearlyResult} from './indicator/yearly.actions.ts'
export {listYearlyScoreIndicators} from './indicator/yearly.store.ts'
export {prepareRoundsForScoreImport} from './paper-scores/paper-scores.actions.ts'
export {countAgreementRenewals} from './renewal/renewal.store.ts'
export {areFinalReportsSent} from './report/report.store.ts'
export {
  findScoreOverwritableByImport,
  listAppraisedOfficialIds,
  listScreeningCommittees,
  loadAppraisalRoundsEndingOn,
  loadScoresForSalaryIncrease,
} from './round/results.store.ts'
export {loadOfficeRatingBands} from './round/round.actions.ts'
export {appraisedStaffKinds, getAppraisalScheme, publishedGrades} from './round/scheme.ts'
export {gradeColumn, listScoreScaleWarnings, scoreColumn} from './score-column.ts'

export const performance: Module = {
  name: 'performance',
  api: {area: 'performance', operations: async () => (await import('./api.ts')).operations},
  abilities(define) {
    abilities(define)
    appraisalAbilities(define)
    calibrationAbilities(define)
    if (define.has('hr-head', 'hr-officer'))
      define.allow('read', 'Reading', {
        type: {
          $in: [
            'performance.appraisals.exported',
            'performance.agreements.exported',
            'performance.agreements.list-exported',
          ],
        },
      })
  },
  invariants: [agreementConsistency, roundConsistency, appraisalDateOrder, oneUnitAssessor],
  ties: loadPerformanceActorLinks,
  responsibilities: async () => (await import('./responsibilities.ts')).responsibilities,
  pages: {
    under: ['agreements', 'indicators', 'appraisal', 'appraisals'],
    read: async () => (await import('./routes.ts')).routes,
  },
  lists: async () => (await import('./lists.ts')).lists,
  recordWarnings: loadLateAnnouncementWarnings,
  filedResults: async () => (await import('./appraisal/filed-result.actions.ts')).appraisalFileEntrySyncHandlers,
  documents,
  records: {...agreementRecords, ...agreementClosings.record, ...appraisalRecords},
  imports: {
    agreement: createAgreementImportHandler,
    'appraisal-scores': createAppraisalScoreImportHandler,
  },
  ruleSubjects: [agreementRuleSubject, appraisalRuleSubject, ...performanceCalendarDuties],
  disposables: {appraisal: async () => (await import('./round/disposable.store.ts')).disposableRounds},
  offers: {Agreement: agreementAgendaProposalKind},
  calendar: {
    deadline: defaultDeadlineLabel,
    entries: listAppraisalCalendarEntries,
  },
  tasks: [
    agreementDeadlines,
    reportDeadlines,
    defineTaskSource(
      combineTaskAudiences(audienceWithPermission('read', 'Agreement'), allOfficialsAudience),
      agreementTasks,
    ),
    // These tasks concern the approval of agencies' year-end scores, so they require a role. An official without a role
    // also has the `report` permission, but only for their personal agreement.
    defineTaskSource(
      ({actor, ability}) => actor.grants.length > 0 && canSome(ability, 'report', 'Agreement'),
      closingTasks,
    ),
    appraisalDeadlines,
  ],
  briefing: agreementBriefingItems,
  overview: agreementOverviewCards,
  unitCards: async (...args) => (await import('./dashboard/unit-cards.ts')).loadUnitCards(...args),
  jobs: {
    [createAppraisalsJob]: createRoundAppraisals,
    [syncAppraisalsJob]: syncAppraisalsNightly,
    [exportPendingAppraisalsJob]: createListExportJob(
      async () => (await import('./calibration/waiting/index.ts')).pendingAppraisalList,
    ),
    [exportScoresJob]: createListExportJob(
      async () => (await import('./calibration/scores/index.ts')).appraisalScoreList,
    ),
  },
  listeners: (deps) => [
    {hears: ['FormerFile'], listen: completeFullyReleasedRounds},
    {hears: [agreementSubject], listen: createAgreementArchiveListener(deps)},
    {hears: [agreementSubject], listen: scheduleSyncOfProposedIndicators},
  ],
  nav: [
    {
      label: 'agreement.many',
      href: agreementsPath,
      group: 'performance',
      order: 1,
      under: [indicatorsPath],
      shows: (ability, actor) => actor.kind === 'account' && canSome(ability, 'read', 'Agreement'),
    },
    {
      label: 'appraisalRound.many',
      href: appraisalsPath,
      group: 'performance',
      order: 2,
      under: [appraisalFormsPath],
      shows: (ability, actor) => actor.kind === 'account' && canSome(ability, 'read', roundSubject),
    },
  ],
}
