import type {TableCorrectionMethod} from './corrected-by.ts'

export const dutiesCorrections: Record<string, TableCorrectionMethod> = {
  duty: ['/duties/years/:id/removal', '/duties/years/:id/reopening'],
  duty_item: [
    '/duties/items/:id/edit',
    '/duties/items/:id/wording',
    '/duties/items/:id/removal',
    '/duties/items/:id/answer',
    '/duties/items/:id/reopening',
    '/duties/items/:id/waiver',
  ],
  duty_evidence: ['/duties/items/:id/withdrawal/:evidence'],
  disclosure: ['/duties/items/:id/disclosure/withdrawal/:edition'],
  disclosure_score: ['/duties/items/:id/disclosure/score'],
  integrity_measure: ['/duties/measures/:id', '/duties/measures/:id/remove'],
  ita_result: ['/duties/measures/result'],
  ethics_year: ['/duties/ethics/years/:id/responsible', '/duties/ethics/years/:id/sending/withdrawal'],
  ethics_activity: ['/duties/ethics/years/:id/activities/:activity'],
  ethics_planned_activity: [
    '/duties/ethics/years/:id/planned/:planned',
    '/duties/ethics/years/:id/planned/:planned/outcome',
  ],
  ethics_question: ['/duties/ethics/questions/:id/answer', '/duties/ethics/questions/:id/withdrawal'],
  ethics_breach: ['/duties/ethics/breaches/:id/edit'],
  pmqa_assessment: [
    '/duties/years/:id/pmqa/amendment',
    '/duties/years/:id/pmqa/correction',
    '/duties/years/:id/pmqa/assessor',
    '/signatures/:id/withdrawal',
    '/signatures/:id/correction',
  ],
  pmqa_answer: ['/duties/items/:id/pmqa/answer', '/duties/years/:id/pmqa/amendment'],
}
