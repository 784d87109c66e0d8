// The personnel register: units, positions, officials with their files, orders and certificates.

import type {Module} from '#core'
import {defaultDeadlineLabel} from '#services/calendar'
import {createExportJob, createListExportJob} from '#services/exports'
import {skipUnderLegalHold} from '#services/jobs'
import {withUnrecordedPeriodNote} from '#services/live-pages'
import {abilities, exportMovementsJob, exportOfficialsJob, exportRosterJob} from './abilities.ts'
import {certificateAbilities, certificateRecord} from './certificate/certificate.record.ts'
import {loadOwnDeparture, ownDepartureAbilities} from './departure/own-departure.ts'
import {documents} from './documents.ts'
import {mergedOrVoidedFiles} from './duplicate/former-file.ts'
import {personnelEntryRecordKinds} from './entry/entry.record.ts'
import {followOfficialNames} from './entry/name-change.actions.ts'
import {officialRuleSubject} from './facts.ts'
import {loadHrSetupChecklist} from './first-steps.ts'
import {runNightlyHandoverJob} from './handover/handover.jobs.ts'
import {handoverRecordKind} from './handover/handover.store.ts'
import {scheduleHandoverJob} from './handover/handover.tasks.ts'
import {handoverJob} from './handover/handover.ts'
import {createPersonnelImportHandler} from './import/import.actions.ts'
import {jobs} from './import/import.jobs.ts'
import {personnelImports} from './import/import.store.ts'
import {importAbilities, importJobs} from './import/import.ts'
import {leaveAbilities} from './leave/leave.abilities.ts'
import {leaveRecordKinds} from './leave/leave.record.ts'
import {leaveRuleSubject} from './leave/rule-subject.ts'
import {createLeaveTotalsImportHandler} from './leave/totals.actions.ts'
import {followUnpaidLeaveSources} from './leave/unpaid.actions.ts'
import {createComparisonUploadHandler} from './liaison/comparison.actions.ts'
import {commissionLetterDateOrder} from './liaison/letter.invariants.ts'
import {commissionLetters, comparisons, liaisonAbilities} from './liaison/liaison.ts'
import {hrPlanLivePage, hrReportLivePage, provinceStructurePage} from './live/live.ts'
import {nav} from './nav.ts'
import {listOfficeHoldersFromRegister, listPermanentlyDepartedIds} from './office-holders.store.ts'
import {
  applyDueChangesNightly,
  endRolesOnOfficialEvents,
  restoreRolesAfterCorrection,
} from './official/forthcoming/index.ts'
import {officialsSheet} from './official/list/list.export.ts'
import {alertOnOversightOfficerChanges} from './official/overseer.actions.ts'
import {writeBuckets} from './official/search/index.ts'
import {createOrderAnnexImportHandler} from './order/annex/annex.actions.ts'
import {orderAgendaProposalKind} from './order/draft/draft.offer.ts'
import {followStaffCategory} from './order/draft/draft.proposal.ts'
import {followDraftSources, followOrderCitations} from './order/draft/draft.sources.ts'
import {applyOrders} from './order/effect/effect.actions.ts'
import {retryHeldOrders} from './order/effect/effect.hold.actions.ts'
import {orderUndoneOnce} from './order/order.invariants.ts'
import {orderAbilities, orderRecords} from './order/order.record.ts'
import {applyOrdersJob} from './order/order.ts'
import {appointmentRuleSubject, resignationRuleSubject} from './order/rule-subject/rule-subject.ts'
import {correctionRequestRecord} from './owner/correction-request.record.ts'
import {positionHolders} from './position/position.invariants.ts'
import {positions} from './position/position.store.ts'
import {positionAbilities} from './position/position.ts'
import {applyPositionImport, createPositionImportHandler} from './position/position-import.actions.ts'
import {positionImports} from './position/position-import.store.ts'
import {applyPositionImportJobName} from './position/position-import.ts'
import {probationEvaluationOrder} from './probation/evaluation.invariants.ts'
import {personnelRecordKinds, unitRecord} from './records.ts'
import {personnelRecordsStartDateSource} from './records-begin.store.ts'
import {registerInvariants} from './register.invariants.ts'
import {rebuildPersonnelSearchKeys} from './renew-keys.ts'
import {scopes} from './scopes.ts'
import {taskSources} from './task-sources.ts'
import {createUnitImportHandler} from './unit/unit-seed.actions.ts'

export {
  findOfficialsByName,
  formatNameWithPositionNumber,
  type OfficialNameMatch,
  splitNameAndPositionNumber,
} from '#services/accounts'
export {
  assertOfficialRemainsInUnit,
  findDepartedOfficialIds,
  findExpectedLeaverIds,
  type LastServiceDayLookup,
  listOfficialsInServiceOrders,
  loadLastServiceDayLookup,
  loadServiceTimeline,
  loadServiceTimelines,
} from './departure/departure.store.ts'
export {
  findDepartureDate,
  isAfterLastServiceDay,
  isOutOfServiceOn,
  listOfficeTransferDates,
} from './departure/departure.ts'
export {firstOfficeTransferDateSql, outOfServiceCondition} from './departure/filters.store.ts'
export {hasActorLeft} from './departure/own-departure.ts'
export {
  type AppraisalEntrySyncHandlers,
  recordAppraisalResults,
  removeAppraisalResult,
} from './entry/appraisal-result.actions.ts'
export type {Career} from './entry/career.store.ts'
export {streamCareers} from './entry/career.store.ts'
export {lockDecorations} from './entry/decoration-entry.actions.ts'
export {decorationClasses, decorationNames, serviceMedal} from './entry/decorations.ts'
export {recordDecorations, removeDecoration, syncTrainingEntries} from './entry/entry-batch.actions.ts'
export {describeEntryPayload} from './entry/entry-summary.ts'
export {hasUnits} from './first-steps.store.ts'
export {handoverTasks} from './handover/handover.tasks.ts'
export type {ImportOptions, ImportReport} from './import/import-officials.ts'
export {importOfficials} from './import/import-officials.ts'
export type {HalfYearLeave} from './leave/half-year.store.ts'
export {loadHalfYearLeave} from './leave/half-year.store.ts'
export {findLeaveById, leaveEventSubjects, listActiveLeave, listOfficialsWithLeaveChanges} from './leave/leave.store.ts'
export {isMedicalLeaveKind, leaveTotalsPath, officialLeaveTotalPath} from './leave/leave.ts'
export {removeScheduledLeave, saveScheduledLeave} from './leave/scheduled-leave.actions.ts'
export type {LeaveTable} from './leave/tables.ts'
export {loadPaidShareLookup} from './leave/unpaid.store.ts'
export {describeDifference} from './liaison/difference.page.ts'
export {agencyColumn, nameColumn, personnelCoverage, unitColumn} from './list-columns.ts'
export {listOfficeHoldersFromRegister} from './office-holders.store.ts'
export {checkSalaryPlausibility} from './official/implausible-salary.ts'
export {exportOfficials} from './official/list/list.export.ts'
export {switchToCurrentEncryptionKeys} from './official/lost-keys/index.ts'
export {
  loadFormerNameLookup,
  loadFormerNameParts,
  loadFormerOfficialNames,
  withNamesOnDate,
} from './official/moment/moment.names.ts'
export {
  loadOfficialPositionsOnDate,
  type OfficialPositionSummary,
} from './official/moment/moment.store.ts'
export {onOfficials, type SelectedOfficial} from './official/official.bulk.ts'
export {formatPositionLevel, formatPositionName, officialPath, personnelTypes} from './official/official.ts'
export {findOfficialByNationalId} from './official/official-batch.store.ts'
export {correctsOnlyNameOrContact} from './official/official-correction.ts'
export {listOfficialRelatives, type Relative} from './official/official-records.store.ts'
export {tryDecryptNationalId} from './official/official-row.ts'
export {
  atWorkStatus,
  isDepartedStatus,
  leftServiceStatus,
  resolveOfficialStatus,
  servingElsewhereStatus,
  suspendedStatus,
} from './official/official-status.ts'
export {personnelTypeFact} from './official/rule-subject/rule-subject.ts'
export {matchesCurrentOfficialText} from './official/search/index.ts'
export {isOwnPersonnelFile, listOfficialIdsAndNames, recordSuperiorSignature} from './official/signers.ts'
export {inServiceCondition, listUnitStaff} from './official/staff.store.ts'
export {
  adjustStartForServiceBreaks,
  loadOfficialTenures,
  loadServicePeriods,
  mayHaveDirected,
  rankManagerialPosition,
  type ServicePeriod,
  type Tenure,
} from './official/tenure/index.ts'
export {unitOnDaySql} from './official/unit-on-day.store.ts'
export type {DisciplinaryOrderInput, DisciplinePlan} from './order/discipline/index.ts'
export {
  correctDisciplinaryOrderSigner,
  findPayingOffice,
  listAbsenteesWithoutCase,
  planDisciplinaryOrderEffects,
  recordDisciplinaryOrder,
  revertDisciplinaryOrder,
} from './order/discipline/index.ts'
export {loadChangedResolutionTasks} from './order/draft/draft.acceptance.ts'
export {setOrderResolutionCitation} from './order/draft/draft.actions.ts'
export {findDraftOrderForResolution} from './order/draft/draft.offer.ts'
export type {OrderHearing, ResolutionForOrder, ResolutionsForOrderFilter} from './order/draft/draft.resolutions.ts'
export {followCitedResolutions} from './order/draft/draft.sources.ts'
export type {SalaryIncreaseOrderInput} from './order/increase/increase.actions.ts'
export {
  discardSalaryIncreaseOrder,
  draftSalaryIncreaseOrder,
  updateDraftOrderBudget,
} from './order/increase/increase.actions.ts'
export {formatArrears, formatMonthlyArrears} from './order/increase/increase.paper.ts'
export {
  type MonthlyArrearsAmount,
  parseIncreaseFigures,
  parseSalaryIncreaseTerms,
  type SalaryIncreaseFigures,
  type SalaryRoundHooks,
  sumMonthlyAmounts,
} from './order/increase/increase.ts'
export {type ExpectedDeparture, listExpectedDepartures, selectSalariesWithSourceOrder} from './order/line/line.store.ts'
export {pickValuesSetByOrderLine} from './order/line-values.ts'
export {
  activeOrderStates,
  appointmentOrderActions,
  formatOrderNumber,
  orderActions,
  orderPath,
  orderStatusBadge,
  ordersPath,
  vacatesPosition,
} from './order/order.ts'
export {listPendingOrderedDepartures} from './order/ordered-exits.store.ts'
export {findFormForNextOrderStep} from './order/rule-subject/rule-subject.forms.ts'
export {naccPositionRuleIds} from './order/rule-subject/rule-subject.ts'
export type {OrderTable} from './order/tables.ts'
export {mapUnitsToDepartments} from './position/department.ts'
export {getGovernorAuthority} from './position/governor-power.ts'
export {
  findPermittedPosition,
  loadPositionHoldersOnDate,
  type PositionWithHolderOnDate,
  searchPermittedPositions,
} from './position/position.store.ts'
export {administrationLevels} from './position/position.ts'
export {levelsByPositionType, nextLevelOf, positionTypes, rankedPositionLevels} from './position/position-level.ts'
export {
  findSuccessorUnit,
  findUnitByName,
  lockProvince,
  provinceOfUnit,
  type SuccessorUnit,
} from './unit/unit.store.ts'
export {exampleUnitsCsvUrl, isSubunitWithinOffice} from './unit/unit.ts'
export {buildOverdueCards, type UnitCardsLoader, type UnitCardsReader, type UnitScope} from './unit/unit-cards.ts'
export {loadUnitChoices} from './unit/unit-choices.ts'
export {
  type DirectoryUnit,
  loadUnitDirectoryOnDate,
  officeIdOnDate,
  type UnitDirectory,
  unitDirectory,
  unitFilter,
} from './unit/unit-directory.ts'
export {fiscalYearEndSql, loadFormerUnitNames, unitNameOn} from './unit/unit-name.store.ts'
export {importUnits, seedUnits} from './unit/unit-seed.actions.ts'
export {parseUnitsCsv} from './unit/unit-table.ts'
export {loadExpectedImportAgency} from './workbook/agency-target.ts'
export {loadImportUnits} from './workbook/import-units.store.ts'
export {createImportRowOfficialFinder} from './workbook/official-finder.ts'
export {joinImportRowName, officialIdentityColumns} from './workbook/person-columns.ts'
export {buildUnitColumnAllowedValues, toImportUnits} from './workbook/unit-vocabulary.ts'

export const appointmentSubject = appointmentRuleSubject.subject

export const personnel: Module = {
  name: 'personnel',
  api: {area: 'personnel', operations: async () => (await import('./api.ts')).operations},
  abilities(define) {
    abilities(define)
    importAbilities(define)
    positionAbilities(define)
    orderAbilities(define)
    certificateAbilities(define)
    liaisonAbilities(define)
    leaveAbilities(define)
    ownDepartureAbilities(define)
  },
  ties: loadOwnDeparture,
  scopes,
  pages: {under: ['personnel'], read: async () => (await import('./routes.ts')).routes},
  lists: async () => (await import('./lists.ts')).lists,
  bulkActions: async () => (await import('./bulk-actions.ts')).bulkActions,
  unitCards: async (...args) => (await import('./staff-cards.ts')).loadStaffCards(...args),
  records: {
    ...personnelRecordKinds,
    ...personnelEntryRecordKinds,
    ...orderRecords,
    Certificate: certificateRecord,
    CorrectionRequest: correctionRequestRecord,
    ...mergedOrVoidedFiles.record,
    ...personnelImports.record,
    ...positions.record,
    ...positionImports.record,
    ...comparisons.record,
    ...commissionLetters.record,
    ...leaveRecordKinds,

    Succession: handoverRecordKind,
    Unit: unitRecord,
  },
  jobs: {
    [importJobs.preview]: jobs.preview,
    [importJobs.apply]: jobs.apply,
    [importJobs.reverse]: jobs.reverse,
    [importJobs.forget]: skipUnderLegalHold(jobs.forget),
    [exportOfficialsJob]: createExportJob(officialsSheet),
    [exportRosterJob]: createListExportJob(async () => (await import('./roster/roster.list.ts')).staffList),
    [exportMovementsJob]: createListExportJob(async () => (await import('./movement/movement.list.ts')).movementList),
    'personnel.renew-keys': rebuildPersonnelSearchKeys,
    'personnel.take-effect': applyDueChangesNightly,
    [handoverJob]: runNightlyHandoverJob,
    [applyPositionImportJobName]: applyPositionImport,
    [applyOrdersJob]: applyOrders,
  },
  imports: {
    officials: createPersonnelImportHandler,
    positions: createPositionImportHandler,
    annex: createOrderAnnexImportHandler,
    comparison: createComparisonUploadHandler,
    units: createUnitImportHandler,
    'leave-totals': createLeaveTotalsImportHandler,
    contracts: async (deps, caller) =>
      (await import('./contract/contract-import.actions.ts')).createContractImportHandler(deps, caller),
  },
  ruleSubjects: [officialRuleSubject, appointmentRuleSubject, resignationRuleSubject, leaveRuleSubject],
  documents,
  officeHolders: listOfficeHoldersFromRegister,
  departedOfficials: listPermanentlyDepartedIds,
  livePages: {
    structure: provinceStructurePage,
    'hr-plan': hrPlanLivePage,
    'hr-report': withUnrecordedPeriodNote(personnelRecordsStartDateSource, hrReportLivePage),
  },
  search: {
    hears: ['Position', 'Order', 'Certificate', 'CommissionLetter'],
    sources: async () => (await import('./search.store.ts')).sources,
  },
  offers: {Order: orderAgendaProposalKind},
  calendar: {deadline: defaultDeadlineLabel},
  firstSteps: loadHrSetupChecklist,
  tasks: taskSources,
  invariants: [
    ...registerInvariants,
    positionHolders,
    probationEvaluationOrder,
    orderUndoneOnce,
    commissionLetterDateOrder,
  ],
  listeners: (deps) => [
    followOfficialNames,
    {listen: writeBuckets},
    // `alertOnOversightOfficerChanges` identifies oversight officers by their roles. It must therefore run before
    // `endRolesOnOfficialEvents`, which may revoke those roles.
    {hears: ['Official', 'Position'], listen: alertOnOversightOfficerChanges},
    {hears: ['Official', 'Order'], listen: restoreRolesAfterCorrection},
    {hears: ['Official'], listen: endRolesOnOfficialEvents},
    {hears: ['Order', 'RoleGrant'], listen: scheduleHandoverJob},
    retryHeldOrders,
    followDraftSources,
    followOrderCitations(deps),
    followStaffCategory,
    followUnpaidLeaveSources(deps),
  ],
  nav,
}
