import type {WayBack} from './way-back.ts'

export const performanceWaysBack: Record<string, WayBack> = {
  agreement: [
    '/agreements/:id/terms',
    '/agreements/:id/cancellation',
    '/agreements/:id/change',
    '/recorded-later/:id/correction',
    '/recorded-later/:id/withdrawal',
  ],
  indicator: ['/agreements/:id/indicators/:indicator', '/agreements/:id/indicators/:indicator/removal'],
  indicator_result: ['/indicators/:id/results/:period'],
  agreement_report: [
    '/agreements/:id/reports/:period/edit',
    '/agreements/:id/reports/:period/reopening',
    '/recorded-later/:id/correction',
  ],
  agreement_change: ['/agreements/:id/change/withdrawal', '/agreements/:id/change'],
  agreement_import: ['/agreements/:id/imports/:what/:import/removal'],
  appraisal_round: [
    '/appraisal/rounds/:id/edit',
    '/appraisal/rounds/:id/removal',
    '/recorded-later/:id/correction',
    '/recorded-later/:id/withdrawal',
  ],
  appraisal: [
    '/appraisals/:id/shares/:share/reopening',
    '/appraisal/rounds/:id/paper-scores/:table',
    '/appraisals/:id/withdrawal',
  ],
  appraisal_review: ['/appraisals/:id/shares/:share/reopening'],
  appraisal_development: ['/appraisals/:id/development/:entry/removal'],
  unit_assessor: ['/appraisal/assessors/:id/end'],
  appraisal_screening: ['/appraisal/rounds/:id/screening'],
  appraisal_honours: ['/appraisal/rounds/:id/honours'],
  appraisal_reminder: {
    derived: 'It notes that a reminder went out to those whom the forms showed as late; nobody types it.',
  },
}
