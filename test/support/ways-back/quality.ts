import type {WayBack} from './way-back.ts'

export const qualityWaysBack: Record<string, WayBack> = {
  quality_assessment: [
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
  assessor: ['/audit/quality/assessors/:id/edit'],
  assessment_assessor: ['/audit/quality/assessments/:id/assessors/:part/end'],
  cycle_step: ['/audit/quality/assessments/:id/steps/:step', '/audit/quality/assessments/:id/steps/:step/removal'],
  standard_evidence: ['/audit/quality/evidence/:id/withdrawal'],
}
