// Performance agreements with their indicators, and the rounds in which officials are appraised.

import {canSome, type Module} from '#core'
import {lazy} from '#lib'
import {plainDeadline} from '#services/calendar'
import {exportJob} from '#services/exports'
import {anyOf, anyOfficial, tasksFor, whoCan} from '#services/tasks'
import {abilities} from './abilities.ts'
import {agreementRecords} from './agreement/agreement.record.ts'
import {agreementRuleSubject} from './agreement/agreement.rule-subject.ts'
import {agreementMatter, agreementSubject, agreementsPath} from './agreement/agreement.ts'
import {offeredAgreements} from './agreement/agreement-offer.ts'
import {appraisalAbilities} from './appraisal/appraisal.abilities.ts'
import {appraisalRecords} from './appraisal/appraisal.record.ts'
import {followJob, formsPath, makeFormsJob} from './appraisal/appraisal.ts'
import {calendarDuties} from './calendar-duties.store.ts'
import {calibrationAbilities} from './calibration/calibration.abilities.ts'
import {exportScoresJob, exportSpreadJob, exportWaitingJob, forgetCounts} from './calibration/calibration.ts'
import {appraisalRuleSubject} from './calibration/rule-subject/index.ts'
import {indicatorsPath} from './indicator/result.ts'
import {appraisalsPath, roundMatter, roundSubject} from './round/round.ts'
import {performanceTies} from './ties.store.ts'

export {gapsIn, hasDestroyedRound, superiorsIn, toldAppraisals, wishesIn} from './appraisal/gaps.store.ts'
export {optionalDecimal} from './decimal-field.ts'
export {indicatorPath} from './indicator/result.ts'
export {publishedGrades} from './round/scheme.ts'
export {gradeColumn, scaleRemarks, scoreColumn} from './score-column.ts'
export {servingOfficial} from './ties.store.ts'

export const appraisalsEndingOn = lazy(async () => (await import('./round/results.store.ts')).appraisalsEndingOn)
export const areFinalReportsSent = lazy(async () => (await import('./report/report.store.ts')).areFinalReportsSent)
export const openForScores = lazy(async () => (await import('./paper-scores/paper-scores.actions.ts')).openForScores)
export const ownBands = lazy(async () => (await import('./round/round.actions.ts')).ownBands)
export const renewalProgress = lazy(async () => (await import('./renewal/renewal.store.ts')).renewalProgress)
export const screeningCommittees = lazy(async () => (await import('./round/results.store.ts')).screeningCommittees)
export const toldScores = lazy(async () => (await import('./round/results.store.ts')).toldScores)
export const yearlyIndicators = lazy(async () => (await import('./indicator/yearly.store.ts')).yearlyIndicators)
export const reportYearlyResult = lazy(async () => (await import('./indicator/yearly.actions.ts')).reportYearlyResult)

export const performance: Module = {
  name: 'performance',
  api: {
    area: 'performance',
    closed:
      /^\/(agreements|appraisals?)\/.*\/(from-paper|paper-scores|signature\/correction|verification)|^\/appraisals\/.*\/(withdrawal|correction)/,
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
  approvalKinds: {
    [agreementMatter]: async () => (await import('./agreement/agreement.paper.ts')).agreementApproval,
    [roundMatter]: async () => (await import('./round/round.paper.ts')).roundApproval,
  },
  paperActs: {
    'agreement-signed': async () => (await import('./agreement/from-paper.actions.ts')).agreementSigned,
    'agreement-made': async () => ({label: 'agreement.fromPaper.madeAct', subject: 'Agreement'}),
    'appraisal-reviewed': async () => ({label: 'appraisal.reviewedAct', subject: 'Appraisal'}),
    'agreement-reported': async () => (await import('./report/report.actions.ts')).agreementReported,
    'appraisal-announced': async () => (await import('./round/round.actions.ts')).roundAnnounced,
    'appraisal-scores': async () => (await import('./paper-scores/paper-scores.actions.ts')).scoresRecorded,
  },
  records: {...agreementRecords, ...appraisalRecords},
  imports: {
    agreement: lazy(async () => (await import('./import/agreement-import.actions.ts')).agreementIntake),
    'appraisal-scores': lazy(async () => (await import('./paper-scores/paper-scores.actions.ts')).scoresIntake),
  },
  ruleSubjects: [agreementRuleSubject, appraisalRuleSubject, ...calendarDuties],
  disposables: {appraisal: async () => (await import('./round/disposable.store.ts')).disposableRounds},
  offers: {Agreement: offeredAgreements},
  calendar: {
    deadline: plainDeadline,
    entries: lazy(async () => (await import('./appraisal/appraisal.calendar.ts')).appraisalEntries),
  },
  tasks: [
    tasksFor(
      anyOf(whoCan('read', 'Agreement'), anyOfficial),
      async () => (await import('./agreement/agreement.tasks.ts')).agreementTasks,
    ),
    tasksFor(
      anyOf(
        whoCan('assess', 'AppraisalShare'),
        whoCan('self-assess', 'AppraisalShare'),
        whoCan('review', 'Appraisal'),
        whoCan('edit', 'AppraisalRound'),
      ),
      async () => (await import('./appraisal/appraisal.tasks.ts')).appraisalTasks,
    ),
  ],
  briefing: lazy(async () => (await import('./dashboard/briefing.ts')).briefingNews),
  overview: lazy(async () => (await import('./dashboard/dashboard.page.ts')).overview),
  jobs: {
    [makeFormsJob]: lazy(async () => (await import('./appraisal/forms.actions.ts')).makeForms),
    [followJob]: lazy(async () => (await import('./appraisal/forms.actions.ts')).followOfficials),
    [exportWaitingJob]: exportJob(lazy(async () => (await import('./calibration/waiting/index.ts')).waitingSheet)),
    [exportScoresJob]: exportJob(lazy(async () => (await import('./calibration/scores/index.ts')).scoresSheet)),
    [exportSpreadJob]: exportJob(lazy(async () => (await import('./calibration/spread/index.ts')).spreadSheet)),
  },
  issuedDocuments: async () => [
    (await import('./paper/agreement.paper.ts')).agreementSheet,
    (await import('./paper/report.paper.ts')).reportSheet,
    (await import('./round/announcement.paper.ts')).announcement,
    (await import('./calibration/honours/index.ts')).honoursList,
  ],
  listeners: (deps) => [
    {hears: [...Object.keys(appraisalRecords), 'FormerFile'], listen: forgetCounts},
    {
      hears: ['FormerFile'],
      listen: lazy(async () => (await import('./paper-scores/paper-scores.actions.ts')).followRemovedForms),
    },
    {
      hears: [agreementSubject],
      listen: lazy(async () => (await import('./paper/agreement-archive.ts')).archiveSigned(deps)),
    },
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
