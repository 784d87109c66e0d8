import type {TableCorrectionMethod} from './corrected-by.ts'

export const controlCorrections: Record<string, TableCorrectionMethod> = {
  control_report: [
    '/duties/control/reports/:id/revision',
    '/duties/control/reports/:id/revision/removal',
    '/duties/control/reports/:id/call',
    '/duties/control/reports/:id/withdrawal',
    '/duties/control/reports/:id/merge',
    '/duties/control/reports/:id/sending',
    '/signatures/:id/correction',
    '/signatures/:id/withdrawal',
  ],
  control_assessment: [
    '/duties/control/assessments/:id/components',
    '/duties/control/assessments/:id/return',
    '/signatures/:id/correction',
    '/signatures/:id/withdrawal',
  ],
  control_row: ['/duties/control/assessments/:id/rows/:row', '/duties/control/assessments/:id/rows/:row/removal'],
  control_review: ['/duties/control/reports/:id/review'],
  risk_plan: [
    '/duties/control/plans/:id/removal',
    '/duties/control/plans/:id/revision',
    '/signatures/:id/correction',
    '/signatures/:id/withdrawal',
  ],
  planned_risk: [
    '/duties/control/plans/:id/risks/:risk',
    '/duties/control/plans/:id/risks/:risk/removal',
    '/duties/control/plans/:id/risks/:risk/result',
  ],
}
