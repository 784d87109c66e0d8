import type {DefinePages} from '#web'
import {agreementRoutes} from './agreement/agreement.routes.ts'
import {signingRoutesOf} from './agreement/signing.routes.ts'
import {appraisalRoutes} from './appraisal/appraisal.routes.ts'
import {shareRoutes} from './appraisal/share.routes.ts'
import {assessorRoutes} from './assessor/unit-assessor.routes.ts'
import {honoursRoutes} from './calibration/honours/index.ts'
import {progressRoutes} from './calibration/progress/index.ts'
import {salaryAnnexRoutes} from './calibration/salary-annex/salary-annex.routes.ts'
import {scoresRoutes} from './calibration/scores/index.ts'
import {screeningRoutes} from './calibration/screening/index.ts'
import {spreadRoutes} from './calibration/spread/index.ts'
import {signedFormsRoutes, waitingRoutes} from './calibration/waiting/index.ts'
import {coverageRoutes} from './cascade/coverage.routes.ts'
import {handOnRoutes} from './cascade/hand-on.routes.ts'
import {closingRoutes} from './closing/closing.routes.ts'
import {dashboardRoutes} from './dashboard/dashboard.routes.ts'
import {yearsRoutes} from './dashboard/years.routes.ts'
import {agreementImportRoutes} from './import/agreement-import.routes.ts'
import {indicatorRoutes} from './indicator/indicator.routes.ts'
import {resultRoutes} from './indicator/result.routes.ts'
import {agreementDocumentRoutes} from './paper/paper.routes.ts'
import {paperScoresRoutes} from './paper-scores/paper-scores.routes.ts'
import {renewalRoutes} from './renewal/renewal.routes.ts'
import {reportRoutes} from './report/report.routes.ts'
import {roundRoutes} from './round/round.routes.ts'

/**
 * Registers all routes of the performance module. Order matters, because the first matching route handles a request.
 */
export const routes: DefinePages = (router, deps) => {
  // These routes must precede the agreement routes, whose `:id` pattern would match their URLs.
  dashboardRoutes(router, deps)
  coverageRoutes(router, deps)
  closingRoutes(router, deps)
  renewalRoutes(router, deps)
  handOnRoutes(router, deps)
  yearsRoutes(router, deps)
  agreementDocumentRoutes(router, deps)
  agreementImportRoutes(router, deps)
  agreementRoutes(router, deps)
  signingRoutesOf(router, deps)
  indicatorRoutes(router, deps)
  resultRoutes(router, deps)
  reportRoutes(router, deps)
  assessorRoutes(router, deps)
  progressRoutes(router, deps)
  waitingRoutes(router, deps)
  signedFormsRoutes(router, deps)
  spreadRoutes(router, deps)
  scoresRoutes(router, deps)
  screeningRoutes(router, deps)
  honoursRoutes(router, deps)
  salaryAnnexRoutes(router, deps)
  roundRoutes(router, deps)
  paperScoresRoutes(router, deps)
  appraisalRoutes(router, deps)
  shareRoutes(router, deps)
}
