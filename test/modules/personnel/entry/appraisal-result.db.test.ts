import test from 'ava'
import {transact} from '#core'
import {recordAppraisalResults} from '#modules/personnel'
import {serve, testDeps} from '../../../support/app.ts'
import {consoleCaller} from '../../../support/console.ts'
import {insertOfficialFromForm} from '../../../support/modules/personnel/official-form.ts'
import {treasuryOfficeName} from '../../../support/modules/personnel/personnel-file.ts'
import {insertExampleUnits} from '../../../support/modules/personnel/province.ts'
import {createTestPerson} from '../../../support/people.ts'

test('a round’s results are recorded in personnel files only once, and a result changed by a grievance corrects the entry', async (t) => {
  const deps = await testDeps(t)
  const {id} = await insertExampleUnits(deps)
  const unitId = id(treasuryOfficeName)
  const one = await insertOfficialFromForm(deps, 1, unitId)
  const other = await insertOfficialFromForm(deps, 2, unitId)
  const result = (officialId: string, grade: string, score: string) => ({
    officialId,
    unitId,
    endedOn: '2026-09-30' as const,
    round: 'รอบที่ 2 ปีงบประมาณ 2569',
    grade,
    score,
  })
  const caller = await consoleCaller(deps)
  const record = (grade: string, score: string) =>
    transact(deps, caller, (tx) =>
      recordAppraisalResults(tx, [result(one.id, grade, score), result(other.id, 'ดี', '75.00')], 'ผลการร้องทุกข์'),
    )
  t.is(await record('ดี', '79.99'), 2)
  t.is(await record('ดี', '79.99'), 0)
  t.is(await record('ดีมาก', '80.00'), 1)

  const client = await serve(t, deps)
  const owner = client.as((await createTestPerson(deps, {officialId: one.id})).cookie)
  const {items} = (await owner.getJson(`/personnel/officials/${one.id}/entries/appraisal`)).json()
  t.is(items.length, 1)
  t.like(items[0], {what: 'รอบที่ 2 ปีงบประมาณ 2569', from: '2026-09-30'})
  t.regex(items[0].beside, /ดีมาก.*80\.00/)
  t.is(items[0].earlier.length, 1)
})
