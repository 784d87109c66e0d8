import type {PageRouteRegistrar} from '#web'
import {assessmentRoutes} from './assessment/assessment.routes.ts'
import {assessmentWorkflowRoutes} from './assessment/assessment-workflow.routes.ts'
import {practiceScoreRoutes} from './assessment/practice-score.routes.ts'
import {receivedReportRoutes} from './assessment/received-report.routes.ts'
import {assessorRoutes} from './assessor/assessor.routes.ts'
import {selectionRoutes} from './assessor/selection.routes.ts'
import {cycleStepRoutes} from './cycle/cycle-step.routes.ts'
import {evidenceRoutes} from './evidence/evidence.routes.ts'
import {improvementRoutes} from './improvement/improvement.routes.ts'
import {monitoringRoutes} from './monitoring/monitoring.routes.ts'
import {noteRoutes} from './note/assessor-note.routes.ts'
import {readinessRoutes} from './readiness/readiness.routes.ts'
import {sampleRoutes} from './sample/engagement-sample.routes.ts'
import {standardRoutes} from './standard/standard.routes.ts'

/** Registers all pages of the quality module, in the order in which URLs are matched. */
export const routes: PageRouteRegistrar = (router, deps) => {
  assessmentRoutes(router, deps)
  assessmentWorkflowRoutes(router, deps)
  receivedReportRoutes(router, deps)
  practiceScoreRoutes(router, deps)
  cycleStepRoutes(router, deps)
  improvementRoutes(router, deps)
  standardRoutes(router, deps)
  evidenceRoutes(router, deps)
  monitoringRoutes(router, deps)
  readinessRoutes(router, deps)
  assessorRoutes(router, deps)
  selectionRoutes(router, deps)
  sampleRoutes(router, deps)
  noteRoutes(router, deps)
}
