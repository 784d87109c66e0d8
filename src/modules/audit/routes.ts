import {serveBulkAction} from '#services/bulk-actions'
import {listExportRoutes} from '#services/exports'
import {serveList} from '#services/lists'
import type {PageRouteRegistrar} from '#web'
import {analysisRoutes} from './analytics/analysis/analysis.routes.ts'
import {ledgerRoutes} from './analytics/ledger/ledger.routes.ts'
import {samplingCalculatorRoutes} from './analytics/sampling/calculator.routes.ts'
import {draftDiscardRoutes} from './draft-discard.routes.ts'
import {engagementAgencyRoutes} from './fieldwork/agency/engagement-agency.routes.ts'
import {auditNoticeRoutes} from './fieldwork/agency/notices.routes.ts'
import {engagementRoutes} from './fieldwork/engagement/engagement.routes.ts'
import {engagementCorrectionRoutes, engagementStepRoutes} from './fieldwork/engagement/step.routes.ts'
import {matrixLibraryRoutes} from './fieldwork/matrix/library/library.routes.ts'
import {matrixRoutes} from './fieldwork/matrix/matrix.routes.ts'
import {matrixCopyAndProcedureRoutes} from './fieldwork/matrix/matrix-filling.routes.ts'
import {meetingRoutes} from './fieldwork/meeting/audit-meeting.routes.ts'
import {workingPaperRoutes} from './fieldwork/paper/working-paper.routes.ts'
import {procedureLibraryRoutes} from './fieldwork/programme/library.routes.ts'
import {programmeRoutes} from './fieldwork/programme/programme.routes.ts'
import {agencyLetterRoutes} from './fieldwork/report/agency-letter.routes.ts'
import {distributionRoutes} from './fieldwork/report/distribution.routes.ts'
import {letterPrintRoutes} from './fieldwork/report/letter-print.routes.ts'
import {engagementReportRoutes} from './fieldwork/report/report.routes.ts'
import {documentRequestList} from './fieldwork/request/document-request.list.ts'
import {documentRequestRoutes} from './fieldwork/request/document-request.routes.ts'
import {engagementClosingRoutes} from './fieldwork/stage/closing.routes.ts'
import {fieldworkRoutes} from './fieldwork/stage/fieldwork.routes.ts'
import {resultsGridRoutes} from './fieldwork/stage/grid/grid.routes.ts'
import {paperReviewsRoutes} from './fieldwork/stage/paper-reviews.routes.ts'
import {preparationRoutes} from './fieldwork/stage/preparation.routes.ts'
import {reportingRoutes} from './fieldwork/stage/reporting.routes.ts'
import {responsesRoutes} from './fieldwork/stage/responses.routes.ts'
import {resultsRoutes} from './fieldwork/stage/results.routes.ts'
import {auditorDaysList} from './fieldwork/team/auditor-days.list.ts'
import {auditorRelativeRoutes} from './fieldwork/team/auditor-kin.routes.ts'
import {teamRoutes} from './fieldwork/team/team.routes.ts'
import {agencyReplyRoutes} from './follow-up/agency-reply/agency-reply.routes.ts'
import {annualReportRoutes} from './follow-up/annual-report/annual-report.routes.ts'
import {auditeeRoutes} from './follow-up/auditee/notice.routes.ts'
import {replyRoutes} from './follow-up/finding/answer/answer.routes.ts'
import {findingList} from './follow-up/finding/board/board.list.ts'
import {findingCategoryRoutes} from './follow-up/finding/category/category.routes.ts'
import {findingDraftRoutes, findingFromResultsRoutes} from './follow-up/finding/draft/draft.routes.ts'
import {findingEditionRoutes} from './follow-up/finding/edition/edition.routes.ts'
import {bulkActions} from './follow-up/finding/finding.bulk.ts'
import {findingRoutes} from './follow-up/finding/finding.routes.ts'
import {followUpRoutes} from './follow-up/finding/follow-up/follow-up.routes.ts'
import {followUpReportRoutes} from './follow-up/finding/follow-up-report/follow-up-report.routes.ts'
import {commonFindingRoutes} from './follow-up/finding/multi-agency/multi-agency.routes.ts'
import {externalFindingRoutes} from './follow-up/finding/others/others.routes.ts'
import {urgentReportRoutes} from './follow-up/finding/urgent/urgent.routes.ts'
import {recoveryList} from './follow-up/recovery/recovery.list.ts'
import {referralRoutes} from './follow-up/referral/referral.routes.ts'
import {followUpLetterRoutes} from './follow-up/round/letter.routes.ts'
import {followUpRoundRoutes} from './follow-up/round/round.routes.ts'
import {tortRoutes} from './follow-up/tort/tort.routes.ts'
import {fromPaperRoutes} from './from-paper/from-paper.routes.ts'
import {auditOverviewRoutes} from './overview.routes.ts'
import {auditorRoutes} from './planning/auditor/auditor.routes.ts'
import {auditorTrainingList} from './planning/auditor/training.list.ts'
import {charterRoutes} from './planning/charter/audit-charter.routes.ts'
import {coverageList} from './planning/coverage/coverage.list.ts'
import {longTermItemRoutes, longTermPlanRoutes} from './planning/long-term-plan/long-term-audit-plan.routes.ts'
import {carryOverRoutes, planDraftRoutes} from './planning/new-year/new-year.routes.ts'
import {planRoutes} from './planning/plan/annual-audit-plan.routes.ts'
import {planProgressList} from './planning/plan/plan-item.list.ts'
import {riskRoutes} from './planning/risk/risk-assessment.routes.ts'
import {riskGridRoutes, riskScoreCarryForwardRoutes} from './planning/risk/risk-grid.routes.ts'
import {actualDaysRoutes} from './planning/schedule/actual-days.routes.ts'
import {scheduleRoutes} from './planning/schedule/schedule.routes.ts'
import {hoursRoutes} from './planning/schedule/work-hours.routes.ts'
import {universeRoutes} from './planning/universe/auditable.routes.ts'
import {universeImportRoutes} from './planning/universe/universe-import.routes.ts'

/** Registers all routes of the audit module. The order matters, because the first matching route handles a request. */
export const routes: PageRouteRegistrar = (router, deps) => {
  for (const action of bulkActions) serveBulkAction(router, deps, action)
  auditOverviewRoutes(router, deps)
  draftDiscardRoutes(router, deps)
  fromPaperRoutes(router, deps)
  carryOverRoutes(router, deps)
  planDraftRoutes(router, deps)
  planRoutes(router, deps)
  universeImportRoutes(router, deps)
  riskRoutes(router, deps)
  riskGridRoutes(router, deps)
  riskScoreCarryForwardRoutes(router, deps)
  universeRoutes(router, deps)
  charterRoutes(router, deps)
  longTermPlanRoutes(router, deps)
  longTermItemRoutes(router, deps)
  auditorRoutes(router, deps)
  serveList(router, deps, auditorTrainingList)
  engagementRoutes(router, deps)
  serveList(router, deps, auditorDaysList)
  serveList(router, deps, planProgressList)
  auditNoticeRoutes(router, deps)
  engagementAgencyRoutes(router, deps)
  engagementStepRoutes(router, deps)
  engagementCorrectionRoutes(router, deps)
  procedureLibraryRoutes(router, deps)
  programmeRoutes(router, deps)
  matrixLibraryRoutes(router, deps)
  matrixRoutes(router, deps)
  matrixCopyAndProcedureRoutes(router, deps)
  meetingRoutes(router, deps)
  referralRoutes(router, deps)
  hoursRoutes(router, deps)
  actualDaysRoutes(router, deps)
  workingPaperRoutes(router, deps)
  samplingCalculatorRoutes(router, deps)
  ledgerRoutes(router, deps)
  scheduleRoutes(router, deps)
  serveList(router, deps, documentRequestList)
  documentRequestRoutes(router, deps)
  serveList(router, deps, findingList)
  listExportRoutes(router, deps, findingList)
  serveList(router, deps, recoveryList)
  serveList(router, deps, coverageList)
  followUpRoundRoutes(router, deps)
  followUpLetterRoutes(router, deps)
  agencyReplyRoutes(router, deps)
  externalFindingRoutes(router, deps)
  tortRoutes(router, deps)
  followUpReportRoutes(router, deps)
  followUpRoutes(router, deps)
  auditeeRoutes(router, deps)
  preparationRoutes(router, deps)
  fieldworkRoutes(router, deps)
  resultsRoutes(router, deps)
  resultsGridRoutes(router, deps)
  paperReviewsRoutes(router, deps)
  responsesRoutes(router, deps)
  reportingRoutes(router, deps)
  engagementClosingRoutes(router, deps)
  findingFromResultsRoutes(router, deps)
  commonFindingRoutes(router, deps)
  findingDraftRoutes(router, deps)
  findingCategoryRoutes(router, deps)
  findingEditionRoutes(router, deps)
  replyRoutes(router, deps)
  urgentReportRoutes(router, deps)
  findingRoutes(router, deps)
  engagementReportRoutes(router, deps)
  distributionRoutes(router, deps)
  agencyLetterRoutes(router, deps)
  letterPrintRoutes(router, deps)
  annualReportRoutes(router, deps)
  teamRoutes(router, deps)
  auditorRelativeRoutes(router, deps)
  analysisRoutes(router, deps)
}
