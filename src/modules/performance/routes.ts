import {listExportRoutes} from '#services/exports'
import {serveList} from '#services/lists'
import type {PageRouteRegistrar} from '#web'
import {agreementRoutes} from './agreement/agreement.routes.ts'
import {agreementSigningFormRoutes} from './agreement/signing.routes.ts'
import {appraisalRoutes} from './appraisal/appraisal.routes.ts'
import {appraisalSegmentRoutes} from './appraisal/share.routes.ts'
import {unitAssessorRoutes} from './assessor/unit-assessor.routes.ts'
import {honoursRoutes} from './calibration/honours/index.ts'
import {appraisalProgressRoutes} from './calibration/progress/index.ts'
import {appraisalScoreList} from './calibration/scores/index.ts'
import {appraisalScreeningRoutes} from './calibration/screening/index.ts'
import {scoreDistributionRoutes} from './calibration/spread/index.ts'
import {bulkPaperSignatureRoutes, pendingAppraisalList} from './calibration/waiting/index.ts'
import {cascadeIndicatorRoutes} from './cascade/cascade.routes.ts'
import {cascadeCoverageRoutes} from './cascade/coverage.routes.ts'
import {closingRoutes} from './closing/closing.routes.ts'
import {dashboardRoutes} from './dashboard/dashboard.routes.ts'
import {agreementComparisonRoutes} from './dashboard/years.routes.ts'
import {agreementImportRoutes} from './import/agreement-import.routes.ts'
import {officeIndicatorList} from './indicator/indicator.list.ts'
import {indicatorRoutes} from './indicator/indicator.routes.ts'
import {indicatorResultRoutes} from './indicator/result.routes.ts'
import {agreementDocumentRoutes} from './paper/paper.routes.ts'
import {paperScoresRoutes} from './paper-scores/paper-scores.routes.ts'
import {agreementRenewalRoutes} from './renewal/renewal.routes.ts'
import {agreementReportRoutes} from './report/report.routes.ts'
import {roundRoutes} from './round/round.routes.ts'

/**
 * Registers all routes of the performance module. Order matters, because the first matching route handles a request.
 */
export const routes: PageRouteRegistrar = (router, deps) => {
  // These routes must precede the agreement routes, whose `:id` pattern would match their URLs.
  dashboardRoutes(router, deps)
  cascadeCoverageRoutes(router, deps)
  serveList(router, deps, officeIndicatorList)
  closingRoutes(router, deps)
  agreementRenewalRoutes(router, deps)
  cascadeIndicatorRoutes(router, deps)
  agreementComparisonRoutes(router, deps)
  agreementDocumentRoutes(router, deps)
  agreementImportRoutes(router, deps)
  agreementRoutes(router, deps)
  agreementSigningFormRoutes(router, deps)
  indicatorRoutes(router, deps)
  indicatorResultRoutes(router, deps)
  agreementReportRoutes(router, deps)
  unitAssessorRoutes(router, deps)
  appraisalProgressRoutes(router, deps)
  for (const list of [pendingAppraisalList, appraisalScoreList]) {
    serveList(router, deps, list)
    listExportRoutes(router, deps, list)
  }
  bulkPaperSignatureRoutes(router, deps)
  scoreDistributionRoutes(router, deps)
  appraisalScreeningRoutes(router, deps)
  honoursRoutes(router, deps)
  roundRoutes(router, deps)
  paperScoresRoutes(router, deps)
  appraisalRoutes(router, deps)
  appraisalSegmentRoutes(router, deps)
}
