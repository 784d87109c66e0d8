import test from 'ava'
import {serviceMedal} from '#modules/personnel'
import {courseInput} from '../../support/modules/development/development.ts'
import {setUpPersonnelOrderOffice} from '../../support/modules/personnel/hr-desk.ts'
import {insertOfficialFromForm} from '../../support/modules/personnel/official-form.ts'
import {openBulkAction} from '../../support/pages/bulk-action.ts'

const recordCourse = '/duties/development/courses/selection'
const nominate = '/duties/decorations/selection'
const pastCourse = courseInput({startsOn: '1/12/2569', endsOn: '2/12/2569'})

test('a new course is recorded with its results in one form, except for one’s own result', async (t) => {
  const {deps, as, hr, treasury, official} = await setUpPersonnelOrderOffice(t)
  const own = await insertOfficialFromForm(deps, 2, treasury, {firstName: 'สมหญิง'})
  const self = await as({roles: ['hr-officer'], officialId: own.id})
  const opened = await openBulkAction(self, recordCourse, [official.id, own.id])
  const typed = {...pastCourse, courseId: 'new', result: 'passed', cost: '900'}
  for (const wrong of [{title: ''}, {cost: ''}, {endsOn: '1/6/2570'}, {endsOn: '1/11/2569'}, {courseId: 'x'}])
    t.like(await opened.preview({...typed, ...wrong}), {status: 422, canConfirm: false})
  const page = await opened.preview({...typed, [`certificate-${official.id}`]: '12/2569'})
  t.regex(page.rows[1] ?? '', /ให้เจ้าหน้าที่คนอื่นบันทึก/)
  t.is((await page.confirm()).status, 303)
  const entries = () => deps.db.selectFrom('officialEntry').selectAll().orderBy('id').execute()
  t.like(
    (await entries()).map(({details}) => JSON.parse(details)),
    [{course: pastCourse.title, certificate: '12/2569'}],
  )
  const course = await deps.db.selectFrom('course').selectAll().executeTakeFirstOrThrow()
  t.like(course, {state: 'held', cost: 90_000})
  const again = await (await openBulkAction(hr, recordCourse, [official.id, own.id])).preview({
    courseId: course.id,
    result: 'passed',
  })
  t.regex(again.rows[0] ?? '', /มีชื่อในหลักสูตรนี้อยู่แล้ว/)
  await again.confirm()
  t.deepEqual(
    (await entries()).map(({officialId}) => officialId),
    [official.id, own.id],
  )
  t.like(await deps.db.selectFrom('course').selectAll().execute(), [{cost: 90_000}])
})

test('a clerk only nominates, for an existing course and within its places', async (t) => {
  const {deps, as, hr, treasury, official} = await setUpPersonnelOrderOffice(t)
  const second = await insertOfficialFromForm(deps, 2, treasury, {firstName: 'สมหญิง'})
  const left = await insertOfficialFromForm(deps, 3, treasury, {firstName: 'สมปอง', status: 'พ้นจากราชการ'})
  await hr.post('/duties/development/courses/new', {...pastCourse, places: '1'})
  const {id: courseId} = await deps.db.selectFrom('course').select('id').executeTakeFirstOrThrow()
  const clerk = await as({roles: ['agency-hr-clerk'], unitId: treasury})
  const both = await openBulkAction(clerk, recordCourse, [official.id, second.id])
  t.regex((await both.preview({courseId})).text, /รับได้ 1 คน แต่มีผู้เข้าอบรม 2 คน/)
  const one = await openBulkAction(clerk, recordCourse, [official.id, left.id])
  t.false((await one.preview({...pastCourse, courseId: 'new'})).canConfirm)
  t.false((await one.preview({courseId, result: 'passed', cost: '0'})).canConfirm)
  await (await one.preview({courseId})).confirm()
  const rows = await deps.db.selectFrom('courseParticipant').select(['officialId', 'result']).execute()
  t.deepEqual(rows, [{officialId: official.id, result: 'named'}])
})

test('each official is nominated for the next class once, and another class needs a reason and gets a warning', async (t) => {
  const {deps, as, hr, treasury, official} = await setUpPersonnelOrderOffice(t)
  const recent = {firstName: 'สมหญิง', enteredOn: '1/10/2568', positionSince: '1/10/2568'}
  const newcomer = await insertOfficialFromForm(deps, 2, treasury, recent)
  const ids = [official.id, newcomer.id]
  const self = await as({roles: ['hr-officer'], officialId: official.id})
  t.false((await openBulkAction(self, nominate, ids)).canConfirm)
  const page = await openBulkAction(hr, nominate, ids)
  t.regex(page.rows[1] ?? '', /ยังไม่เข้าเกณฑ์/)
  t.regex((await page.confirm()).location ?? '', /view=proposed/)
  const again = await openBulkAction(hr, nominate, ids)
  t.false(again.canConfirm)
  t.is((await again.preview({year: '2560'})).status, 422)
  t.is((await again.preview({basis: 'other', decoration: serviceMedal})).status, 422)
  const chosen = await again.preview({
    basis: 'other',
    decoration: serviceMedal,
    ground: 'นับเวลาราชการทหาร',
    ids: newcomer.id,
  })
  t.regex(chosen.rows[0] ?? '', /เกณฑ์/)
  await chosen.confirm()
  t.like(await deps.db.selectFrom('decorationProposal').selectAll().orderBy('id').execute(), [
    {officialId: official.id, family: 'order', ground: null, year: 2570},
    {officialId: newcomer.id, family: 'medal', ground: 'นับเวลาราชการทหาร'},
  ])
})

test('the form proposes no places, and offers no full course and no result before a course ends', async (t) => {
  const {deps, hr, official} = await setUpPersonnelOrderOffice(t)
  const coming = {startsOn: '1/6/2570', endsOn: '2/6/2570'}
  for (const course of [{title: 'ก', places: '1'}, {title: 'ข'}, {title: 'ค', ...coming}])
    await hr.post('/duties/development/courses/new', {...pastCourse, ...course})
  const ids = (await deps.db.selectFrom('course').select('id').orderBy('title').execute()).map(({id}) => id)
  await (await (await openBulkAction(hr, recordCourse, [official.id])).preview({courseId: ids[0] ?? ''})).confirm()
  const {text} = await hr.get(`${recordCourse}?ids=${official.id}`)
  const tagWith = (attribute: string) => text.match(new RegExp(`<[^>]*${attribute}[^>]*>`))?.[0] ?? ''
  t.deepEqual(
    {
      places: tagWith('name="places"').match(/value="(.*?)"/)?.[1],
      offered: ids.map((id) => tagWith(`value="${id}"`) !== ''),
      withResult: ids.map((id) => tagWith('value="passed"').includes(id)),
    },
    {places: '', offered: [false, true, true], withResult: [false, true, false]},
  )
})
