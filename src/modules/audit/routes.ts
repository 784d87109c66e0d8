import type {DefinePages} from '#web'
import {analysisRoutes} from './analysis/analysis.routes.ts'
import {annualReportRoutes} from './annual-report/annual-report.routes.ts'
import {auditeeRoutes} from './auditee/notice.routes.ts'
import {auditorRoutes} from './auditor/auditor.routes.ts'
import {charterRoutes} from './charter/audit-charter.routes.ts'
import {draftDiscardRoutes} from './draft-discard.routes.ts'
import {correctionRoutes} from './engagement/correction.routes.ts'
import {engagementRoutes} from './engagement/engagement.routes.ts'
import {stepRoutes} from './engagement/step.routes.ts'
import {replyRoutes} from './finding/answer/answer.routes.ts'
import {boardRoutes} from './finding/board/board.routes.ts'
import {fromResultsRoutes} from './finding/draft/draft.results.routes.ts'
import {draftRoutes} from './finding/draft/draft.routes.ts'
import {editionRoutes} from './finding/edition/edition.routes.ts'
import {findingRoutes} from './finding/finding.routes.ts'
import {followUpRoutes} from './finding/follow-up/follow-up.routes.ts'
import {followUpReportRoutes} from './finding/follow-up-report/follow-up-report.routes.ts'
import {otherFindingRoutes} from './finding/others/others.routes.ts'
import {urgentRoutes} from './finding/urgent/urgent.routes.ts'
import {fromPaperRoutes} from './from-paper/from-paper.routes.ts'
import {ledgerRoutes} from './ledger/ledger.routes.ts'
import {longTermPlanRoutes} from './long-term-plan/long-term-audit-plan.routes.ts'
import {longTermItemRoutes} from './long-term-plan/long-term-item.routes.ts'
import {matrixLibraryRoutes} from './matrix/library/library.routes.ts'
import {matrixRoutes} from './matrix/matrix.routes.ts'
import {matrixFillingRoutes} from './matrix/matrix-filling.routes.ts'
import {meetingRoutes} from './meeting/audit-meeting.routes.ts'
import {overviewRoutes} from './overview.routes.ts'
import {workingPaperRoutes} from './paper/working-paper.routes.ts'
import {planRoutes} from './plan/annual-audit-plan.routes.ts'
import {libraryRoutes} from './programme/library.routes.ts'
import {programmeRoutes} from './programme/programme.routes.ts'
import {referralRoutes} from './referral/referral.routes.ts'
import {distributionRoutes} from './report/distribution.routes.ts'
import {reportRoutes} from './report/report.routes.ts'
import {requestRoutes} from './request/document-request.routes.ts'
import {riskRoutes} from './risk/risk-assessment.routes.ts'
import {riskCarryRoutes} from './risk/risk-carry.routes.ts'
import {riskGridRoutes} from './risk/risk-grid.routes.ts'
import {calculatorRoutes} from './sampling/calculator.routes.ts'
import {scheduleRoutes} from './schedule/schedule.routes.ts'
import {hoursRoutes} from './schedule/work-hours.routes.ts'
import {closingRoutes} from './stage/closing.routes.ts'
import {fieldworkRoutes} from './stage/fieldwork.routes.ts'
import {preparationRoutes} from './stage/preparation.routes.ts'
import {reportingRoutes} from './stage/reporting.routes.ts'
import {responsesRoutes} from './stage/responses.routes.ts'
import {auditorKinRoutes} from './team/auditor-kin.routes.ts'
import {teamRoutes} from './team/team.routes.ts'
import {tortRoutes} from './tort/tort.routes.ts'
import {universeRoutes} from './universe/auditable.routes.ts'
import {officeDutyRoutes} from './universe/office-duties.routes.ts'
import {trackRecordRoutes} from './universe/track-record.routes.ts'
import {universeImportRoutes} from './universe/universe-import.routes.ts'

/** All pages of the module. The first address that matches is used. */
export const routes: DefinePages = (router, deps) => {
  overviewRoutes(router, deps)
  draftDiscardRoutes(router, deps)
  fromPaperRoutes(router, deps)
  planRoutes(router, deps)
  universeImportRoutes(router, deps)
  riskRoutes(router, deps)
  riskGridRoutes(router, deps)
  riskCarryRoutes(router, deps)
  officeDutyRoutes(router, deps)
  universeRoutes(router, deps)
  trackRecordRoutes(router, deps)
  charterRoutes(router, deps)
  longTermPlanRoutes(router, deps)
  longTermItemRoutes(router, deps)
  auditorRoutes(router, deps)
  engagementRoutes(router, deps)
  stepRoutes(router, deps)
  correctionRoutes(router, deps)
  libraryRoutes(router, deps)
  programmeRoutes(router, deps)
  matrixLibraryRoutes(router, deps)
  matrixRoutes(router, deps)
  matrixFillingRoutes(router, deps)
  meetingRoutes(router, deps)
  referralRoutes(router, deps)
  hoursRoutes(router, deps)
  workingPaperRoutes(router, deps)
  calculatorRoutes(router, deps)
  ledgerRoutes(router, deps)
  scheduleRoutes(router, deps)
  requestRoutes(router, deps)
  boardRoutes(router, deps)
  otherFindingRoutes(router, deps)
  tortRoutes(router, deps)
  followUpReportRoutes(router, deps)
  followUpRoutes(router, deps)
  auditeeRoutes(router, deps)
  preparationRoutes(router, deps)
  fieldworkRoutes(router, deps)
  responsesRoutes(router, deps)
  reportingRoutes(router, deps)
  closingRoutes(router, deps)
  fromResultsRoutes(router, deps)
  draftRoutes(router, deps)
  editionRoutes(router, deps)
  replyRoutes(router, deps)
  urgentRoutes(router, deps)
  findingRoutes(router, deps)
  reportRoutes(router, deps)
  distributionRoutes(router, deps)
  annualReportRoutes(router, deps)
  teamRoutes(router, deps)
  auditorKinRoutes(router, deps)
  analysisRoutes(router, deps)
}
