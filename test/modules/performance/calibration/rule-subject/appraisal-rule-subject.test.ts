import test from 'ava'
import {buildAppraisalRuleFacts} from '#modules/performance/calibration/rule-subject/appraisal.rule-subject.ts'

const bands = JSON.stringify([
  {grade: 'ดีเด่น', from: 9000},
  {grade: 'ดีมาก', from: 8000},
  {grade: 'ต้องปรับปรุง', from: 0},
])
const form = {
  id: '',
  unitId: '',
  onProbation: 0,
  score: 8999,
  grade: 'ดีมาก',
  resultsWeight: 7000,
  behaviourWeight: 3000,
  scoredAt: '2027-04-05T18:00:00.000Z',
  staffKind: 'ข้าราชการ',
  fiscalYear: 2570,
  number: 1,
  startsOn: '2026-10-01',
  endsOn: '2027-03-31',
  bands,
}

test('an appraisal is rated by its own round’s bands, whose lower bounds are inclusive', (t) => {
  t.like(buildAppraisalRuleFacts(form, null), {score: 89.99, grade: 'ดีมาก', gradeFromBands: 'ดีมาก', resultsWeight: 70})
  t.is(buildAppraisalRuleFacts({...form, score: 9000}, null).gradeFromBands, 'ดีเด่น')
})

test('an appraisal has no rating before the date, in Thai time, on which it was scored', (t) => {
  t.is(buildAppraisalRuleFacts(form, '2027-04-06').grade, 'ดีมาก')
  const before = buildAppraisalRuleFacts(form, '2027-04-05')
  t.is(before.grade, null)
  t.false('score' in before)
})
