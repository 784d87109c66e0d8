// The personnel register: units, positions, officials with their files, orders and certificates.

import type {Module} from '#core'
import {plainDeadline} from '#services/calendar'
import {exportJob} from '#services/exports'
import {unlessCopiesHeld} from '#services/jobs'
import {counting} from '#services/live-pages'
import {abilities, exportOfficialsJob, exportRosterJob} from './abilities.ts'
import {certificateAbilities, certificateRecord} from './certificate/certificate.record.ts'
import {formerFiles} from './duplicate/former-file.ts'
import {entryRecords} from './entry/entry.record.ts'
import {officialRuleSubject} from './facts.ts'
import {hrFirstSteps} from './first-steps.ts'
import {handOverNightly} from './handover/handover.jobs.ts'
import {successionRecord} from './handover/handover.store.ts'
import {planHandovers} from './handover/handover.tasks.ts'
import {handoverJob} from './handover/handover.ts'
import {officialsIntake} from './import/import.actions.ts'
import {jobs} from './import/import.jobs.ts'
import {imports} from './import/import.store.ts'
import {importAbilities, importJobs} from './import/import.ts'
import {leaveAbilities} from './leave/leave.abilities.ts'
import {leaveRecords} from './leave/leave.record.ts'
import {leaveRuleSubject} from './leave/rule-subject.ts'
import {totalsIntake} from './leave/totals.actions.ts'
import {exportIntake} from './liaison/comparison.actions.ts'
import {comparisons, letters, liaisonAbilities} from './liaison/liaison.ts'
import {hrPlan, hrReport, structure} from './live/live.ts'
import {nav} from './nav.ts'
import {departedOfficials, officeHolders} from './office-holders.store.ts'
import {endDutiesOfChanged, restoreRoles, takeEffectNightly} from './official/forthcoming/index.ts'
import {officialsSheet} from './official/list/list.export.ts'
import {alertOverseerChanges} from './official/overseer.actions.ts'
import {writeBuckets} from './official/search/index.ts'
import {annexIntake} from './order/annex/annex.actions.ts'
import {offeredOrders} from './order/draft/draft.offer.ts'
import {applyOrders} from './order/effect/effect.actions.ts'
import {orderAbilities, orderRecords} from './order/order.record.ts'
import {applyOrdersJob, orderMatter} from './order/order.ts'
import {appointmentRuleSubject, resignationRuleSubject} from './order/rule-subject/rule-subject.ts'
import {requestRecord} from './owner/correction-request.record.ts'
import {positions} from './position/position.store.ts'
import {positionAbilities} from './position/position.ts'
import {applyPositions, positionsIntake} from './position/position-import.actions.ts'
import {positionImports} from './position/position-import.store.ts'
import {applyPositionsJob} from './position/position-import.ts'
import {records, unitRecord} from './records.ts'
import {personnelRecords} from './records-begin.store.ts'
import {renewPersonnelKeys} from './renew-keys.ts'
import {rosterSheet} from './roster/roster.export.ts'
import {savedLists} from './roster/roster.ts'
import {scopes} from './scopes.ts'
import {taskSources} from './task-sources.ts'
import {unitsIntake} from './unit/unit-seed.actions.ts'

export {type Called, nameAndPost, officialsCalled} from '#services/accounts'
export {
  departedAmong,
  goneBy,
  type LastDayOf,
  lastDays,
  readTimeline,
  requireStaying,
  timelines,
} from './departure/departure.store.ts'
export {departureDay, isGoneOn, isOutOn, movingDays} from './departure/departure.ts'
export {isOutOfService, movingDay} from './departure/filters.store.ts'
export {type FiledResults, recordAppraisalResults, removeAppraisalResult} from './entry/appraisal-result.actions.ts'
export type {Career} from './entry/career.store.ts'
export {careersFor} from './entry/career.store.ts'
export {lockDecorations} from './entry/decoration-entry.actions.ts'
export {decorationClasses, decorationNames, serviceMedal} from './entry/decorations.ts'
export {recordDecorations, recordTraining, removeDecoration} from './entry/entry-batch.actions.ts'
export {describeEntryPayload} from './entry/entry-summary.ts'
export {hasUnits} from './first-steps.store.ts'
export {handoverTasks} from './handover/handover.tasks.ts'
export type {ImportOptions, ImportReport} from './import/import-officials.ts'
export {importOfficials} from './import/import-officials.ts'
export type {HalfYearLeave} from './leave/half-year.store.ts'
export {leaveInHalfYear} from './leave/half-year.store.ts'
export {noteLeave, removeNotedLeave} from './leave/leave.actions.ts'
export {activeLeaveOf, leaveEventSubjects, leaveOfId, officialsOfLeaveEvents} from './leave/leave.store.ts'
export {isIllness, leaveTotalOfPath, leaveTotalsPath} from './leave/leave.ts'
export type {LeaveTable} from './leave/tables.ts'
export {describeDifference} from './liaison/difference.page.ts'
export {agencyColumn} from './list-columns.ts'
export {officeHolders} from './office-holders.store.ts'
export {implausibleSalary} from './official/implausible-salary.ts'
export {exportOfficials} from './official/list/list.export.ts'
export {adoptNewKeys} from './official/lost-keys/index.ts'
export {formerNameParts, formerOfficialNames} from './official/moment/moment.names.ts'
export {type PostHeld, postedOn, postsHeldOn} from './official/moment/moment.store.ts'
export {levelName, officialPath, personnelTypes, postName} from './official/official.ts'
export {officialOf} from './official/official-batch.store.ts'
export {type Relative, relativesOf} from './official/official-records.store.ts'
export {readableNationalId} from './official/official-row.ts'
export {atWork, isGone, leftService, servesElsewhere, statusOf, suspended} from './official/official-status.ts'
export {personnelTypeFact} from './official/rule-subject/rule-subject.ts'
export {isFoundNow} from './official/search/index.ts'
export {isOwnFile, namedOfficials, noteSuperior} from './official/signers.ts'
export {
  countedFrom,
  directingRank,
  type Leg,
  legsBetween,
  type Tenure,
  tenureOf,
} from './official/tenure/index.ts'
export type {Discipline, DisciplinePlan} from './order/discipline/index.ts'
export {
  orderDiscipline,
  payerOf,
  planDiscipline,
  revertDiscipline,
  unansweredAbsences,
} from './order/discipline/index.ts'
export {citeResolution} from './order/draft/draft.actions.ts'
export {draftToCite} from './order/draft/draft.offer.ts'
export type {IncreaseOrder} from './order/increase/increase.actions.ts'
export {discardIncrease, draftIncrease, restateBudget} from './order/increase/increase.actions.ts'
export {arrearsText, monthsText} from './order/increase/increase.paper.ts'
export {
  figuresOf,
  type IncreaseFigures,
  type MonthAmount,
  type SalaryRounds,
  sumOf,
  termsOf as orderTerms,
} from './order/increase/increase.ts'
export {type Leaving, leavingOf, salariesWithSource} from './order/line/line.store.ts'
export {explicitValues} from './order/line-values.ts'
export {appoints, emptiesPost, orderPath, stateBadge as orderBadge, writtenOrder} from './order/order.ts'
export {orderedExits} from './order/ordered-exits.store.ts'
export {findIssuingForm} from './order/rule-subject/rule-subject.forms.ts'
export {rulesOfListedPosts} from './order/rule-subject/rule-subject.ts'
export type {OrderTable} from './order/tables.ts'
export {departmentsOf} from './position/department.ts'
export {governorPower} from './position/governor-power.ts'
export {type PostOnDay, postAllowed, postsFound, postsOnDay} from './position/position.store.ts'
export {administrations} from './position/position.ts'
export {levelsOf, positionTypes} from './position/position-level.ts'
export {agencyOf, lockProvince, provinceOfUnit, type Successor, successorOf, unitNamed} from './unit/unit.store.ts'
export {isGroup, shippedUnits} from './unit/unit.ts'
export {type Directory, type DirectoryUnit, directoryOn, unitDirectory, unitFilter} from './unit/unit-directory.ts'
export {formerUnitNames, unitNameOn, yearEndOf} from './unit/unit-name.store.ts'
export {importUnits, seedUnits} from './unit/unit-seed.actions.ts'
export {readUnits} from './unit/unit-table.ts'
export {agencyTarget} from './workbook/agency-target.ts'
export {officialFinder} from './workbook/official-finder.ts'
export {nameInRow, personColumns} from './workbook/person-columns.ts'
export {unitsFor, unitVocabularies} from './workbook/unit-words.ts'

export const appointmentSubject = appointmentRuleSubject.subject

export const personnel: Module = {
  name: 'personnel',
  api: {
    area: 'personnel',
    closed:
      /^\/personnel\/(imports|lists|leave(?!\/count$)|liaison|certificates\/.*\/withdrawal|officials\/export|.*\/(revelation|photo|merger\/|voiding|annexes|certifications))/,
    lists: async () => (await import('./described.ts')).lists,
  },
  abilities(define) {
    abilities(define)
    importAbilities(define)
    positionAbilities(define)
    orderAbilities(define)
    certificateAbilities(define)
    liaisonAbilities(define)
    leaveAbilities(define)
  },
  scopes,
  pages: {under: ['personnel'], read: async () => (await import('./routes.ts')).routes},
  records: {
    ...records,
    ...entryRecords,
    ...orderRecords,
    Certificate: certificateRecord,
    CorrectionRequest: requestRecord,
    ...formerFiles.record,
    ...imports.record,
    ...positions.record,
    ...positionImports.record,
    ...comparisons.record,
    ...letters.record,
    ...leaveRecords,
    ...savedLists.record,
    Succession: successionRecord,
    Unit: unitRecord,
  },
  jobs: {
    [importJobs.preview]: jobs.preview,
    [importJobs.apply]: jobs.apply,
    [importJobs.reverse]: jobs.reverse,
    [importJobs.forget]: unlessCopiesHeld(jobs.forget),
    [exportOfficialsJob]: exportJob(officialsSheet),
    [exportRosterJob]: exportJob(rosterSheet),
    'personnel.renew-keys': renewPersonnelKeys,
    'personnel.take-effect': takeEffectNightly,
    [handoverJob]: handOverNightly,
    [applyPositionsJob]: applyPositions,
    [applyOrdersJob]: applyOrders,
  },
  imports: {
    officials: officialsIntake,
    positions: positionsIntake,
    annex: annexIntake,
    comparison: exportIntake,
    units: unitsIntake,
    'leave-totals': totalsIntake,
  },
  ruleSubjects: [officialRuleSubject, appointmentRuleSubject, resignationRuleSubject, leaveRuleSubject],
  issuedDocuments: async () => [
    (await import('./order/paper/paper.page.ts')).orderForm,
    (await import('./certificate/certificate.paper.ts')).certificateTemplate(),
  ],
  editableDocuments: async () => [
    (await import('./retirement/notice.paper.ts')).editableNotice,
    (await import('./handover/handover.wording.ts')).editableHandover,
  ],
  approvalKinds: {[orderMatter]: async () => (await import('./order/paper/paper.proposal.ts')).orderApproval},
  paperActs: {
    'order-signed': async () => (await import('./order/signer.actions.ts')).orderSigned,
    'leave-decided': async () => ({label: 'leave.signed.act', subject: 'OfficialLeave'}),
  },
  officeHolders,
  departedOfficials,
  livePages: {
    structure,
    'hr-plan': hrPlan,
    'hr-report': counting(personnelRecords, hrReport),
  },
  search: {
    hears: ['Position', 'Order', 'Certificate', 'CommissionLetter'],
    sources: async () => (await import('./search.store.ts')).sources,
  },
  offers: {Order: offeredOrders},
  calendar: {deadline: plainDeadline},
  firstSteps: hrFirstSteps,
  tasks: taskSources,
  listeners: [
    {listen: writeBuckets},
    // Must run before the listener that ends roles, because it recognises oversight officers by their roles.
    {hears: ['Official', 'Position'], listen: alertOverseerChanges},
    {hears: ['Official', 'Order'], listen: restoreRoles},
    {hears: ['Official'], listen: endDutiesOfChanged},
    {hears: ['Order', 'RoleGrant'], listen: planHandovers},
  ],
  nav,
}
