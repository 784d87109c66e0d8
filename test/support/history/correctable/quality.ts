import type {TableCorrectionMethod} from './corrected-by.ts'

export const qualityCorrections: Record<string, TableCorrectionMethod> = {
  quality_assessment: [
    '/audit/quality/assessments/:id/received-report',
    '/audit/quality/assessments/:id/received-report/withdrawal',
    '/audit/quality/assessments/:id/dates',
    '/audit/quality/assessments/:id/revision',
    '/audit/quality/assessments/:id/revision/removal',
    '/audit/quality/assessments/:id/reopening',
    '/audit/quality/assessments/:id/removal',
    '/audit/quality/assessments/:id/sending',
  ],
  practice_score: [
    '/audit/quality/assessments/:id/scores',
    '/audit/quality/assessments/:id/practices/:practice/edit',
    '/audit/quality/assessments/:id/practices/:practice/answer',
  ],
  engagement_sample: ['/audit/quality/assessments/:id/sample'],
  sampled_engagement: ['/audit/quality/assessments/:id/sample/engagements/:sampled/replacement'],
  improvement_action: ['/audit/quality/improvements/:id/plan'],
  improvement_follow_up: ['/audit/quality/improvements/:id/follow-ups/:step/mistake'],
  assessor_note: [
    '/audit/quality/assessments/:id/notes/:note/edit',
    '/audit/quality/assessments/:id/notes/:note/removal',
  ],
  assessor: ['/audit/quality/assessors/:id/edit', '/audit/quality/assessors/:id/removal'],
  assessment_assessor: [
    '/audit/quality/assessments/:id/assessors/:part/declaration',
    '/audit/quality/assessments/:id/assessors/:part/withdrawal',
  ],
  edition_choice: ['/audit/quality/editions/:edition'],
  cycle_step: ['/audit/quality/assessments/:id/steps/:step', '/audit/quality/assessments/:id/steps/:step/removal'],
  standard_evidence: ['/audit/quality/evidence/:id/withdrawal'],
}
