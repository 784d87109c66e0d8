// Performance agreements with their indicators, and the rounds in which officials are appraised.

import {canSome, type Module} from '#core'
import {plainDeadline} from '#services/calendar'
import {exportJob} from '#services/exports'
import {anyOf, anyOfficial, tasksFor, whoCan} from '#services/tasks'
import {abilities} from './abilities.ts'
import {agreementRecords} from './agreement/agreement.record.ts'
import {agreementRuleSubject} from './agreement/agreement.rule-subject.ts'
import {agreementTasks} from './agreement/agreement.tasks.ts'
import {agreementMatter, agreementSubject, agreementsPath, changeAct} from './agreement/agreement.ts'
import {offeredAgreements} from './agreement/agreement-offer.ts'
import {appraisalAbilities} from './appraisal/appraisal.abilities.ts'
import {appraisalEntries} from './appraisal/appraisal.calendar.ts'
import {appraisalRecords} from './appraisal/appraisal.record.ts'
import {appraisalTasks} from './appraisal/appraisal.tasks.ts'
import {followJob, formsPath, makeFormsJob} from './appraisal/appraisal.ts'
import {followOfficials, makeForms} from './appraisal/forms.actions.ts'
import {calendarDuties} from './calendar-duties.store.ts'
import {calibrationAbilities} from './calibration/calibration.abilities.ts'
import {exportScoresJob, exportSpreadJob, exportWaitingJob} from './calibration/calibration.ts'
import {appraisalRuleSubject} from './calibration/rule-subject/index.ts'
import {scoresSheet} from './calibration/scores/index.ts'
import {spreadSheet} from './calibration/spread/index.ts'
import {waitingSheet} from './calibration/waiting/index.ts'
import {closingTasks} from './closing/closing.tasks.ts'
import {closingAct, closingMatter, closings} from './closing/closing.ts'
import {briefingNews} from './dashboard/briefing.ts'
import {overview} from './dashboard/dashboard.page.ts'
import {agreementIntake} from './import/agreement-import.actions.ts'
import {indicatorsPath} from './indicator/result.ts'
import {archiveSigned} from './paper/agreement-archive.ts'
import {followRemovedForms, scoresIntake} from './paper-scores/paper-scores.actions.ts'
import {recordWarnings} from './round/announcement-warnings.ts'
import {appraisalsPath, roundMatter, roundSubject} from './round/round.ts'
import {performanceTies} from './ties.store.ts'

export {gapsIn, hasDestroyedRound, superiorsIn, toldAppraisals, wishesIn} from './appraisal/gaps.store.ts'
export {publishHonours} from './calibration/honours/index.ts'
export {screenAppraisals} from './calibration/screening/index.ts'
export {optionalDecimal} from './decimal-field.ts'
export {indicatorPath} from './indicator/result.ts'
export {reportYearlyResult} from './indicator/yearly.actions.ts'
export {yearlyIndicators} from './indicator/yearly.store.ts'
export {openForScores} from './paper-scores/paper-scores.actions.ts'
export {renewalProgress} from './renewal/renewal.store.ts'
export {areFinalReportsSent} from './report/report.store.ts'
export {
  appraisalsEndingOn,
  appraisedIn,
  replaceableScore,
  scoresForPay,
  screeningCommittees,
} from './round/results.store.ts'
export {ownBands} from './round/round.actions.ts'
export {publishedGrades} from './round/scheme.ts'
export {gradeColumn, scaleRemarks, scoreColumn} from './score-column.ts'
export {servingOfficial} from './ties.store.ts'

export const performance: Module = {
  name: 'performance',
  api: {
    area: 'performance',
    closed:
      /^\/(agreements|appraisals?)\/.*\/(from-paper|paper-scores|signature\/correction|verification)|^\/appraisals\/.*\/(withdrawal|correction)|^\/indicators\/.*\/assessment/,
  },
  abilities(define) {
    abilities(define)
    appraisalAbilities(define)
    calibrationAbilities(define)
    if (define.has('hr-head', 'hr-officer'))
      define.allow('read', 'Reading', {
        type: {$in: ['performance.appraisals.exported', 'performance.agreements.exported']},
      })
  },
  ties: performanceTies,
  responsibilities: async () => (await import('./responsibilities.ts')).responsibilities,
  pages: {
    under: ['agreements', 'indicators', 'appraisal', 'appraisals'],
    read: async () => (await import('./routes.ts')).routes,
  },
  recordWarnings,
  filedResults: async () => (await import('./appraisal/filed-result.actions.ts')).filedResults,
  approvalKinds: {
    [agreementMatter]: async () => (await import('./agreement/agreement.paper.ts')).agreementApproval,
    [closingMatter]: async () => (await import('./closing/closing.paper.ts')).closingApproval,
    [roundMatter]: async () => (await import('./round/round.paper.ts')).roundApproval,
  },
  paperActs: {
    'agreement-signed': async () => (await import('./agreement/from-paper.actions.ts')).agreementSigned,
    [changeAct]: async () => (await import('./agreement/change-from-paper.actions.ts')).changeSignedOnPaper,
    [closingAct]: async () => (await import('./closing/closing.actions.ts')).closingSigned,
    'agreement-made': async () => ({label: 'agreement.fromPaper.madeAct', subject: 'Agreement'}),
    'appraisal-reviewed': async () => ({label: 'appraisal.reviewedAct', subject: 'Appraisal'}),
    'agreement-reported': async () => (await import('./report/report.actions.ts')).agreementReported,
    'appraisal-announced': async () => (await import('./round/round.actions.ts')).roundAnnounced,
    'appraisal-scores': async () => (await import('./paper-scores/paper-scores.actions.ts')).scoresRecorded,
  },
  records: {...agreementRecords, ...closings.record, ...appraisalRecords},
  imports: {
    agreement: agreementIntake,
    'appraisal-scores': scoresIntake,
  },
  ruleSubjects: [agreementRuleSubject, appraisalRuleSubject, ...calendarDuties],
  disposables: {appraisal: async () => (await import('./round/disposable.store.ts')).disposableRounds},
  offers: {Agreement: offeredAgreements},
  calendar: {
    deadline: plainDeadline,
    entries: appraisalEntries,
  },
  tasks: [
    tasksFor(anyOf(whoCan('read', 'Agreement'), anyOfficial), agreementTasks),
    // An official without a role reports only on a personal agreement, which has no closing sheet.
    tasksFor(({actor, ability}) => actor.grants.length > 0 && canSome(ability, 'report', 'Agreement'), closingTasks),
    tasksFor(
      anyOf(
        whoCan('assess', 'AppraisalShare'),
        whoCan('self-assess', 'AppraisalShare'),
        whoCan('review', 'Appraisal'),
        whoCan('edit', 'AppraisalRound'),
      ),
      appraisalTasks,
    ),
  ],
  briefing: briefingNews,
  overview,
  jobs: {
    [makeFormsJob]: makeForms,
    [followJob]: followOfficials,
    [exportWaitingJob]: exportJob(waitingSheet),
    [exportScoresJob]: exportJob(scoresSheet),
    [exportSpreadJob]: exportJob(spreadSheet),
  },
  issuedDocuments: async () => [
    (await import('./paper/agreement.paper.ts')).agreementSheet,
    (await import('./paper/report.paper.ts')).reportSheet,
    (await import('./round/announcement.paper.ts')).announcement,
    (await import('./calibration/honours/index.ts')).honoursList,
  ],
  listeners: (deps) => [
    {hears: ['FormerFile'], listen: followRemovedForms},
    {hears: [agreementSubject], listen: archiveSigned(deps)},
  ],
  nav: [
    {
      label: 'agreement.nav',
      href: agreementsPath,
      group: 'performance',
      order: 1,
      under: [indicatorsPath],
      shows: (ability, actor) => actor.kind === 'account' && canSome(ability, 'read', 'Agreement'),
    },
    {
      label: 'appraisalRound.nav',
      href: appraisalsPath,
      group: 'performance',
      order: 2,
      under: [formsPath],
      shows: (ability, actor) => actor.kind === 'account' && canSome(ability, 'read', roundSubject),
    },
  ],
}
