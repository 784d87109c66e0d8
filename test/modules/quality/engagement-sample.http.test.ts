import test from 'ava'
import {extractFormErrors, postAndAssertAccepted, readPageJson} from '../../support/modules/audit/audit-plans.ts'
import {writeFixtureInTransaction} from '../../support/modules/audit/findings.ts'
import {insertTestEngagement} from '../../support/modules/compliance/rule-subjects.ts'
import {
  engagementSampleInput,
  setUpAssessmentWithAssessor,
  setUpUnitUnderAssessment,
} from '../../support/modules/quality/assessors.ts'

const idsOf = (page: {items: {id: string}[]}) => page.items.map(({id}) => id).sort()

test('a stratified sample is drawn from completed engagements, excludes cancelled ones, and is reproducible from its seed', async (t) => {
  const {deps, place, chief, auditor, assessment, engagements} = await setUpUnitUnderAssessment(t)
  const cancelled = {state: 'cancelled', cancelledOn: '2026-03-01', cancelReason: 'ซ้ำ'} as const
  const input = await insertTestEngagement(deps, place, {...cancelled, reportDecidedOn: '2026-02-10'})
  await insertTestEngagement(deps, place, {title: 'ยังไม่เสร็จ'})
  const sample = `${assessment}/sample`
  t.regex(
    extractFormErrors(
      (await chief.client.post(sample, engagementSampleInput({fromDay: '1/1/2560', toDay: '1/1/2561'}))).text,
    ),
    /ไม่มีงาน/,
  )
  t.is((await auditor.client.post(sample, engagementSampleInput())).status, 403)
  await postAndAssertAccepted(t, chief, sample, engagementSampleInput({size: '20'}))
  const all = await readPageJson(chief, sample)
  t.deepEqual(idsOf(all), [...engagements].sort())
  t.deepEqual(
    all.strata.map(({count, drawn}: {count: number; drawn: number}) => [count, drawn]),
    [
      [4, 4],
      [2, 2],
      [1, 1],
    ],
  )
  t.is((await chief.client.post(sample, engagementSampleInput({version: '1'}))).status, 422, 'again only with a reason')
  t.is((await chief.client.post(sample, engagementSampleInput({reason: 'x'}))).status, 409)
  await postAndAssertAccepted(t, chief, sample, engagementSampleInput({version: '1', reason: 'มากเกินไป'}))
  const first = idsOf(await readPageJson(chief, sample))
  t.is(first.length, 3)
  await postAndAssertAccepted(
    t,
    chief,
    sample,
    engagementSampleInput({version: '2', reason: 'ลองค่าอื่น', seed: 'อื่น', size: '4'}),
  )
  await postAndAssertAccepted(t, chief, sample, engagementSampleInput({version: '3', reason: 'กลับค่าเดิม'}))
  t.deepEqual(idsOf(await readPageJson(chief, sample)), first, 'the same seed, the same engagements')
  const add = await chief.client.post(`${sample}/engagements`, {engagementId: input, reason: 'อยากดู'})
  t.regex(extractFormErrors(add.text), /งานนี้ถูกยกเลิก/)
})

test('a sampled engagement that is later cancelled is flagged, and is replaced by another from its stratum', async (t) => {
  const {deps, chief, outsider, assessment, sampled, others} = await setUpAssessmentWithAssessor(t)
  const sample = `${assessment}/sample`
  const [gone = ''] = sampled
  await writeFixtureInTransaction(deps, (db) =>
    db.updateTable('engagement').set({state: 'cancelled'}).where('id', '=', gone).execute(),
  )
  const page = await readPageJson(outsider, sample)
  t.regex(page.notice.title, /ถูกยกเลิก/)
  t.is(page.add, null, 'an assessor does not look through what there is')
  await postAndAssertAccepted(t, outsider, page.notice.items[0].href, {reason: 'งานถูกยกเลิก'})
  const after = await readPageJson(outsider, sample)
  t.is(after.notice, null)
  t.is(after.dropped.length, 1)
  t.false(idsOf(after).includes(gone))
  t.is((await outsider.client.get(`/audit/engagements/${gone}`)).status, 404)
  const added = idsOf(after).filter((id) => others.includes(id))
  t.is(added.length, 1)
  t.is((await outsider.client.get(`/audit/engagements/${added[0]}`)).status, 200)
  t.is((await chief.client.post(page.notice.items[0].href, {reason: 'อีกครั้ง'})).status, 409)
})

test('only the chief auditor can add a completed engagement to the sample, with a reason, which opens it to the assessor', async (t) => {
  const {chief, outsider, assessment, others} = await setUpAssessmentWithAssessor(t)
  const [wanted = ''] = others
  const input = {engagementId: wanted, reason: 'มีข้อร้องเรียน'}
  t.is((await outsider.client.post(`${assessment}/sample/engagements`, input)).status, 403)
  t.is((await outsider.client.get(`/audit/engagements/${wanted}`)).status, 404)
  await postAndAssertAccepted(t, chief, `${assessment}/sample/engagements`, input)
  t.is((await outsider.client.get(`/audit/engagements/${wanted}`)).status, 200)
  t.is((await chief.client.post(`${assessment}/sample/engagements`, input)).status, 422)
})
