import type {DefinePages} from '#web'
import {analysisRoutes} from './analysis/analysis.routes.ts'
import {annualReportRoutes} from './annual-report/annual-report.routes.ts'
import {auditeeRoutes} from './auditee/notice.routes.ts'
import {auditorRoutes} from './auditor/auditor.routes.ts'
import {charterRoutes} from './charter/audit-charter.routes.ts'
import {draftDiscardRoutes} from './draft-discard.routes.ts'
import {engagementRoutes} from './engagement/engagement.routes.ts'
import {stepRoutes} from './engagement/step.routes.ts'
import {replyRoutes} from './finding/answer/answer.routes.ts'
import {boardRoutes} from './finding/board/board.routes.ts'
import {draftRoutes} from './finding/draft/draft.routes.ts'
import {editionRoutes} from './finding/edition/edition.routes.ts'
import {findingRoutes} from './finding/finding.routes.ts'
import {followUpRoutes} from './finding/follow-up/follow-up.routes.ts'
import {followUpReportRoutes} from './finding/follow-up-report/follow-up-report.routes.ts'
import {otherFindingRoutes} from './finding/others/others.routes.ts'
import {urgentRoutes} from './finding/urgent/urgent.routes.ts'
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
import {distributionRoutes} from './report/distribution.routes.ts'
import {reportRoutes} from './report/report.routes.ts'
import {requestRoutes} from './request/document-request.routes.ts'
import {riskRoutes} from './risk/risk-assessment.routes.ts'
import {riskCarryRoutes} from './risk/risk-carry.routes.ts'
import {riskGridRoutes} from './risk/risk-grid.routes.ts'
import {scheduleRoutes} from './schedule/schedule.routes.ts'
import {hoursRoutes} from './schedule/work-hours.routes.ts'
import {auditorKinRoutes} from './team/auditor-kin.routes.ts'
import {teamRoutes} from './team/team.routes.ts'
import {tortRoutes} from './tort/tort.routes.ts'
import {universeRoutes} from './universe/auditable.routes.ts'
import {officeDutyRoutes} from './universe/office-duties.routes.ts'
import {trackRecordRoutes} from './universe/track-record.routes.ts'
import {universeImportRoutes} from './universe/universe-import.routes.ts'

/** All pages of the slice. The first address that matches is used. */
export const routes: DefinePages = (router, parts) => {
  overviewRoutes(router, parts)
  draftDiscardRoutes(router, parts)
  planRoutes(router, parts)
  universeImportRoutes(router, parts)
  riskRoutes(router, parts)
  riskGridRoutes(router, parts)
  riskCarryRoutes(router, parts)
  officeDutyRoutes(router, parts)
  universeRoutes(router, parts)
  trackRecordRoutes(router, parts)
  charterRoutes(router, parts)
  longTermPlanRoutes(router, parts)
  longTermItemRoutes(router, parts)
  auditorRoutes(router, parts)
  engagementRoutes(router, parts)
  stepRoutes(router, parts)
  libraryRoutes(router, parts)
  programmeRoutes(router, parts)
  matrixLibraryRoutes(router, parts)
  matrixRoutes(router, parts)
  matrixFillingRoutes(router, parts)
  meetingRoutes(router, parts)
  hoursRoutes(router, parts)
  workingPaperRoutes(router, parts)
  ledgerRoutes(router, parts)
  scheduleRoutes(router, parts)
  requestRoutes(router, parts)
  boardRoutes(router, parts)
  otherFindingRoutes(router, parts)
  tortRoutes(router, parts)
  followUpReportRoutes(router, parts)
  followUpRoutes(router, parts)
  auditeeRoutes(router, parts)
  draftRoutes(router, parts)
  editionRoutes(router, parts)
  replyRoutes(router, parts)
  urgentRoutes(router, parts)
  findingRoutes(router, parts)
  reportRoutes(router, parts)
  distributionRoutes(router, parts)
  annualReportRoutes(router, parts)
  teamRoutes(router, parts)
  auditorKinRoutes(router, parts)
  analysisRoutes(router, parts)
}
