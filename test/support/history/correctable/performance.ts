import type {TableCorrectionMethod} from './corrected-by.ts'

export const performanceCorrections: Record<string, TableCorrectionMethod> = {
  agreement: [
    '/agreements/:id/terms',
    '/agreements/:id/signature/correction',
    '/agreements/:id/cancellation',
    '/agreements/:id/change',
    '/signatures/:id/correction',
    '/signatures/:id/withdrawal',
  ],
  indicator: [
    '/agreements/:id/indicators/:indicator',
    '/agreements/:id/indicators/:indicator/measurement',
    '/agreements/:id/indicators/:indicator/removal',
  ],
  indicator_result: [
    '/indicators/:id/results/:period',
    '/agreements/:id/reports/:period/results',
    '/indicators/:id/results/:period/assessment',
  ],
  asked_indicator: ['/indicators/:id/carriers', '/agreements/:id/indicators/:indicator/removal'],
  agreement_closing: {derived: 'It only identifies the closing sheet of a year, whose requests hold the text.'},
  final_score: {derived: 'It is frozen with a request for the closing sheet, and an amendment replaces it.'},
  agreement_report: [
    '/agreements/:id/reports/:period/edit',
    '/agreements/:id/reports/:period/reopening',
    '/agreements/:id/reports/:period/verification/withdrawal',
    '/signatures/:id/correction',
  ],
  agreement_change: [
    '/agreements/:id/change/withdrawal',
    '/agreements/:id/change',
    '/agreements/:id/changes/:change/signature/correction',
  ],
  agreement_import: ['/agreements/:id/imports/:what/:import/removal'],
  appraisal_round: [
    '/appraisal/rounds/:id/edit',
    '/appraisal/rounds/:id/removal',
    '/signatures/:id/correction',
    '/signatures/:id/withdrawal',
  ],
  appraisal: [
    '/appraisals/:id/shares/:share/reopening',
    '/appraisal/rounds/:id/paper-scores/:table',
    '/appraisals/:id/withdrawal',
    '/appraisals/:id/correction',
  ],
  appraisal_share: [
    '/appraisals/:id/shares/:share/assessor',
    '/appraisals/:id/shares/:share/reopening',
    '/appraisals/:id/correction',
  ],
  appraisal_item: [
    '/appraisals/:id/shares/:share/indicators',
    '/appraisals/:id/shares/:share/scores',
    '/appraisals/:id/shares/:share/reopening',
    '/appraisals/:id/correction',
  ],
  appraisal_review: ['/appraisals/:id/correction'],
  appraisal_grievance: [
    '/appraisals/:id/grievances/:grievance/withdrawal',
    '/appraisals/:id/grievances/:grievance/reopening',
  ],
  appraisal_opinion: [
    '/appraisal/rounds/:id/opinions/:opinion/withdrawal',
    '/appraisal/rounds/:id/opinions/:opinion/answer',
  ],
  appraisal_development: ['/appraisals/:id/development/:entry/removal', '/appraisals/:id/correction'],
  unit_assessor: ['/appraisal/assessors/:id/withdrawal'],
  appraisal_screening: ['/appraisal/rounds/:id/screening'],
  appraisal_honours: ['/appraisal/rounds/:id/honours'],
  appraisal_reminder: {
    derived: 'It notes that a reminder went out to those whom the forms showed as late; nobody types it.',
  },
}
