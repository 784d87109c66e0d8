// The personnel register: units, positions, officials with their files, orders and certificates.

import type {Module} from '#core'
import {lazy} from '#lib'
import {plainDeadline} from '#services/calendar'
import {exportJob} from '#services/exports'
import {unlessCopiesHeld} from '#services/jobs'
import {counting} from '#services/live-pages'
import {abilities, exportOfficialsJob, exportRosterJob} from './abilities.ts'
import {certificateAbilities, certificateRecord} from './certificate/certificate.record.ts'
import {formerFiles} from './duplicate/former-file.ts'
import {entryRecords} from './entry/entry.record.ts'
import {officialRuleSubject} from './facts.ts'
import {successionRecord} from './handover/handover.store.ts'
import {handoverJob} from './handover/handover.ts'
import {imports} from './import/import.store.ts'
import {importAbilities, importJobs} from './import/import.ts'
import {leaveAbilities} from './leave/leave.abilities.ts'
import {leaveRecords} from './leave/leave.record.ts'
import {leaveRuleSubject} from './leave/rule-subject.ts'
import {comparisons, letters, liaisonAbilities} from './liaison/liaison.ts'
import {nav} from './nav.ts'
import {forgetCounts, writeBuckets} from './official/search/index.ts'
import {offeredOrders} from './order/draft/draft.offer.ts'
import {orderAbilities, orderRecords} from './order/order.record.ts'
import {applyOrdersJob, orderMatter} from './order/order.ts'
import {appointmentRuleSubject, resignationRuleSubject} from './order/rule-subject/rule-subject.ts'
import {requestRecord} from './owner/correction-request.record.ts'
import {positions} from './position/position.store.ts'
import {positionAbilities} from './position/position.ts'
import {positionImports} from './position/position-import.store.ts'
import {applyPositionsJob} from './position/position-import.ts'
import {records, unitRecord} from './records.ts'
import {personnelRecords} from './records-begin.store.ts'
import {savedLists} from './roster/roster.ts'
import {scopes} from './scopes.ts'
import {taskSources} from './task-sources.ts'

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
export type {Career} from './entry/career.store.ts'
export {decorationClasses, decorationNames, serviceMedal} from './entry/decorations.ts'
export type {ImportOptions, ImportReport} from './import/import-officials.ts'
export type {HalfYearLeave} from './leave/half-year.store.ts'
export {activeLeaveOf, leaveEventSubjects, leaveOfId, officialsOfLeaveEvents} from './leave/leave.store.ts'
export {isIllness, leaveTotalOfPath, leaveTotalsPath} from './leave/leave.ts'
export type {LeaveTable} from './leave/tables.ts'
export {implausibleSalary} from './official/implausible-salary.ts'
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
export {draftToCite} from './order/draft/draft.offer.ts'
export type {IncreaseOrder} from './order/increase/increase.actions.ts'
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
export {nameInRow, personColumns} from './workbook/person-columns.ts'
export {unitsFor, unitVocabularies} from './workbook/unit-words.ts'

export const appointmentSubject = appointmentRuleSubject.subject

export const officeHolders = lazy(async () => (await import('./office-holders.store.ts')).officeHolders)
export const officialFinder = lazy(async () => (await import('./workbook/official-finder.ts')).officialFinder)
export const exportOfficials = lazy(async () => (await import('./official/list/list.export.ts')).exportOfficials)
export const describeEntryPayload = lazy(async () => (await import('./entry/entry-summary.ts')).describeEntryPayload)
export const describeDifference = lazy(async () => (await import('./liaison/difference.page.ts')).describeDifference)
export const careersFor = lazy(async () => (await import('./entry/career.store.ts')).careersFor)
export const recordDecorations = lazy(async () => (await import('./entry/entry-batch.actions.ts')).recordDecorations)
export const removeDecoration = lazy(async () => (await import('./entry/entry-batch.actions.ts')).removeDecoration)
export const leaveInHalfYear = lazy(async () => (await import('./leave/half-year.store.ts')).leaveInHalfYear)
export const handoverTasks = lazy(async () => (await import('./handover/handover.tasks.ts')).handoverTasks)
export const noteLeave = lazy(async () => (await import('./leave/leave.actions.ts')).noteLeave)
export const removeNotedLeave = lazy(async () => (await import('./leave/leave.actions.ts')).removeNotedLeave)
export const adoptNewKeys = lazy(async () => (await import('./official/lost-keys/index.ts')).adoptNewKeys)
export const citeResolution = lazy(async () => (await import('./order/draft/draft.actions.ts')).citeResolution)
export const payerOf = lazy(async () => (await import('./order/discipline/index.ts')).payerOf)
export const planDiscipline = lazy(async () => (await import('./order/discipline/index.ts')).planDiscipline)
export const unansweredAbsences = lazy(async () => (await import('./order/discipline/index.ts')).unansweredAbsences)
export const revertDiscipline = lazy(async () => (await import('./order/discipline/index.ts')).revertDiscipline)
export const orderDiscipline = lazy(async () => (await import('./order/discipline/index.ts')).orderDiscipline)

export const draftIncrease = lazy(async () => (await import('./order/increase/increase.actions.ts')).draftIncrease)
export const discardIncrease = lazy(async () => (await import('./order/increase/increase.actions.ts')).discardIncrease)

export const importOfficials = lazy(async () => (await import('./import/import-officials.ts')).importOfficials)
export const recordAppraisalResults = lazy(
  async () => (await import('./entry/appraisal-result.actions.ts')).recordAppraisalResults,
)
export const removeAppraisalResult = lazy(
  async () => (await import('./entry/appraisal-result.actions.ts')).removeAppraisalResult,
)
export const recordTraining = lazy(async () => (await import('./entry/entry-batch.actions.ts')).recordTraining)
export const readUnits = async (bytes: Uint8Array) => (await import('./unit/unit-table.ts')).readUnits(bytes)
export const importUnits = lazy(async () => (await import('./unit/unit-seed.actions.ts')).importUnits)
export const seedUnits = lazy(async () => (await import('./unit/unit-seed.actions.ts')).seedUnits)

const importJob = (verb: keyof typeof importJobs) =>
  lazy(async () => (await import('./import/import.jobs.ts')).jobs[verb])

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
    [importJobs.preview]: importJob('preview'),
    [importJobs.apply]: importJob('apply'),
    [importJobs.reverse]: importJob('reverse'),
    [importJobs.forget]: unlessCopiesHeld(importJob('forget')),
    [exportOfficialsJob]: exportJob(lazy(async () => (await import('./official/list/list.export.ts')).officialsSheet)),
    [exportRosterJob]: exportJob(lazy(async () => (await import('./roster/roster.export.ts')).rosterSheet)),
    'personnel.renew-keys': lazy(async () => (await import('./renew-keys.ts')).renewPersonnelKeys),
    'personnel.take-effect': lazy(async () => (await import('./official/forthcoming/index.ts')).takeEffectNightly),
    [handoverJob]: lazy(async () => (await import('./handover/handover.jobs.ts')).handOverNightly),
    [applyPositionsJob]: lazy(async () => (await import('./position/position-import.actions.ts')).applyPositions),
    [applyOrdersJob]: lazy(async () => (await import('./order/effect/effect.actions.ts')).applyOrders),
  },
  imports: {
    officials: lazy(async () => (await import('./import/import.actions.ts')).officialsIntake),
    positions: lazy(async () => (await import('./position/position-import.actions.ts')).positionsIntake),
    annex: lazy(async () => (await import('./order/annex/annex.actions.ts')).annexIntake),
    comparison: lazy(async () => (await import('./liaison/comparison.actions.ts')).exportIntake),
    units: lazy(async () => (await import('./unit/unit-seed.actions.ts')).unitsIntake),
    'leave-totals': lazy(async () => (await import('./leave/totals.actions.ts')).totalsIntake),
  },
  ruleSubjects: [officialRuleSubject, appointmentRuleSubject, resignationRuleSubject, leaveRuleSubject],
  issuedDocuments: async () => [(await import('./order/paper/paper.page.ts')).orderForm],
  approvalKinds: {[orderMatter]: async () => (await import('./order/paper/paper.proposal.ts')).orderApproval},
  paperActs: {
    'order-signed': async () => (await import('./order/signer.actions.ts')).orderSigned,
    'leave-decided': async () => ({label: 'leave.signed.act', subject: 'OfficialLeave'}),
  },
  officeHolders,
  livePages: {
    structure: lazy(async () => (await import('./live/live.ts')).structure),
    'hr-plan': lazy(async () => (await import('./live/live.ts')).hrPlan),
    'hr-report': counting(
      personnelRecords,
      lazy(async () => (await import('./live/live.ts')).hrReport),
    ),
  },
  search: {
    hears: ['Position', 'Order', 'Certificate', 'CommissionLetter'],
    sources: async () => (await import('./search.store.ts')).sources,
  },
  offers: {Order: offeredOrders},
  calendar: {deadline: plainDeadline},
  firstSteps: lazy(async () => (await import('./first-steps.ts')).hrFirstSteps),
  tasks: taskSources,
  listeners: [
    {listen: writeBuckets},
    // before the roles end, by which it knows an overseer
    {
      hears: ['Official', 'Position'],
      listen: lazy(async () => (await import('./official/overseer.actions.ts')).alertOverseerChanges),
    },
    {
      hears: ['Official', 'Order'],
      listen: lazy(async () => (await import('./official/forthcoming/index.ts')).restoreRoles),
    },
    {
      hears: ['Official'],
      listen: lazy(async () => (await import('./official/forthcoming/index.ts')).endDutiesOfChanged),
    },
    {hears: ['Official'], listen: forgetCounts},
    {
      hears: ['Order', 'RoleGrant'],
      listen: lazy(async () => (await import('./handover/handover.tasks.ts')).planHandovers),
    },
    {
      hears: ['Official', 'OfficialEntry'],
      listen: async () => (await import('./contract/contract.store.ts')).forgetContracts(),
    },
    {hears: ['Order'], listen: async () => (await import('./liaison/keying.store.ts')).forgetOrdersToKey()},
  ],
  nav,
}
