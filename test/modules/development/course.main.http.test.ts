import test from 'ava'
import {postAcceptedForm} from '../../support/modules/committee/meetings.ts'
import {
  courseInput,
  developmentRootPath,
  readDevelopmentPage,
  setUpPlannedCourse,
} from '../../support/modules/development/development.ts'
import {
  cultureOfficeName,
  moveOfficialToUnit,
  postWithCurrentVersion,
  treasuryOfficeName,
} from '../../support/modules/performance/appraisals.ts'

test('a participant who passed gets one personnel file entry, which follows corrections to the course and the result', async (t) => {
  const {deps, id, address: path, hr, official, colleague, file, fields} = await setUpPlannedCourse(t)
  await moveOfficialToUnit(deps, official.id, id(cultureOfficeName), '2027-04-03')
  await postAcceptedForm(t, hr, `${path}/participants`, {names: 'วีระ ขยันยิ่ง\nมานะ อดทน'})
  t.is((await readDevelopmentPage(hr, path)).rows[1].unit, treasuryOfficeName, 'where he worked then')
  t.regex((await hr.get('/')).text, /บันทึกผลการอบรม/)
  t.regex((await readDevelopmentPage(hr, `${path}/results`)).lead, /ทีมงานที่ดี/, 'Today links straight to this form')
  const [mana = '', wira = ''] = await fields()
  const results = {cost: '18,500', [wira]: 'passed', [mana]: 'absent'}
  await postWithCurrentVersion(t, hr, `${path}/results`, results)
  await postWithCurrentVersion(t, hr, `${path}/results`, results)
  const entry = {course: 'ทีมงานที่ดี', trainingKind: 'course', organiser: 'สำนักงาน ก.พ.', hours: 12, certificate: null}
  t.deepEqual([await file(official.id), await file(colleague.id)], [[{...entry, version: 1}], []])
  t.is((await readDevelopmentPage(hr, path)).lead, 'รับ 2 คน เสนอชื่อ 2 คน เข้าอบรม 1 คน')
  t.is((await hr.post(`${path}/results`, {...results, version: '1'})).status, 409)
  await postWithCurrentVersion(t, hr, `${path}/edit`, courseInput({hours: '9'}))
  t.deepEqual(await file(official.id), [{...entry, hours: 9, version: 2}])
  const swapped = {...results, [wira]: 'failed', [mana]: 'passed'}
  t.is((await hr.post(`${path}/results`, {...swapped, version: '4'})).status, 422, 'a correction has a reason')
  await postWithCurrentVersion(t, hr, `${path}/results`, {...swapped, reason: 'สลับชื่อกัน'})
  t.deepEqual([await file(official.id), await file(colleague.id)], [[], [{...entry, hours: 9, version: 1}]])
  await postWithCurrentVersion(t, hr, `${path}/results`, {...swapped, [wira]: 'passed', reason: 'สอบซ่อมผ่าน'})
  t.deepEqual(await file(official.id), [{...entry, hours: 9, version: 3}])
  const report = (await hr.get(`${developmentRootPath}/report/print`)).text
  t.regex(report, /ใช้จ่ายแล้ว 18,500 บาท/)
  t.notRegex(report, /วีระ|มานะ/)
})
