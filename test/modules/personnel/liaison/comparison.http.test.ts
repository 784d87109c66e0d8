import test, {type ExecutionContext} from 'ava'
import {onceOf} from '../../../support/database.ts'
import {setUpPersonnelOrderOffice} from '../../../support/modules/personnel/hr-desk.ts'
import {insertOfficialFromForm, postOfficialCorrection} from '../../../support/modules/personnel/official-form.ts'
import {fakeNationalId, treasuryOfficeName} from '../../../support/modules/personnel/personnel-file.ts'
import {submitWithReason} from '../../../support/pages/retype.ts'

const comparisons = '/personnel/liaison/comparisons'
const toKey = '/personnel/liaison/keying/differences'

/**
 * A row exported from DPIS, the national personnel system, whose values all match the official that `setUpPersonnelOrderOffice` creates.
 */
const same = {
  per_cardno: fakeNationalId(1),
  prename_th: 'นาย',
  per_name: 'สมชาย',
  per_surname: 'ใจดี',
  per_eng_name: 'Somchai',
  birth_date: '1988-03-05',
  per_startdate: '2012-10-01',
  pertype_name: 'ข้าราชการพลเรือนสามัญ',
  levelname_th: 'ระดับชำนาญการ',
  pl_name: 'นักวิชาการเงินและบัญชี',
  org_name: treasuryOfficeName,
  per_salary: '25470',
}
type Row = Record<string, string>
type Item = {id: string; name: string; cells: {text: string}[]}

async function desk(t: ExecutionContext) {
  const it = await setUpPersonnelOrderOffice(t)
  async function compare(rows: Row[], {covers = 'named', by = it.hr} = {}) {
    const bytes = Buffer.from([Object.keys(rows[0] ?? {}), ...rows.map(Object.values)].join('\n'))
    const sent = await by.upload(`${comparisons}/new`, {system: 'DPIS', covers}, {field: 'file', name: 'ก.csv', bytes})
    t.is(sent.status, 303)
    return sent.location ?? ''
  }
  const items = async (at: string, by = it.hr): Promise<Item[]> => (await by.getJson(at)).json().items
  const shown = async (at: string) => (await items(at)).map(({cells}) => cells.slice(0, 3).map(({text}) => text))
  const decide = async (at: string, fields: Row) =>
    it.hr.post(at, {ids: (await items(at)).map(({id}) => id), ...fields})
  return {...it, compare, items, shown, decide}
}

test('a DPIS export is compared with the register field by field, and people found in only one of them are listed', async (t) => {
  const {deps, treasury, province, compare, shown, page, file} = await desk(t)
  t.deepEqual(await shown(await compare([same])), [])
  await insertOfficialFromForm(deps, 2, treasury)
  await insertOfficialFromForm(deps, 3, province)
  const rows = [
    {...same, per_surname: 'ใจงาม', levelname_th: 'ชำนาญการพิเศษ', per_salary: '26000'},
    {...same, per_cardno: fakeNationalId(9)},
  ]
  const at = await compare(rows)
  t.deepEqual(await shown(at), [
    ['นามสกุล', 'ใจดี', 'ใจงาม'],
    ['ระดับ', 'ชำนาญการ', 'ชำนาญการพิเศษ'],
    ['เงินเดือน', '25,470', '26,000'],
    ['มีเฉพาะในไฟล์', '', same.pl_name],
    ['มีเฉพาะในทะเบียน', same.pl_name, ''],
  ])
  t.deepEqual((await page(at)).reading.questions, [])
  t.is((await shown(`${await compare(rows, {covers: 'all'})}?about=onlyHere`)).length, 2)
  t.like(await file(), {surname: 'ใจดี', version: 1})
  t.false(JSON.stringify(await deps.db.selectFrom('difference').selectAll().execute()).includes(fakeNationalId(9)))
})

test('a comparison with the national personnel system lists each unreadable cell by row and column, and still compares the rest of the row', async (t) => {
  const {compare, shown, page} = await desk(t)
  const at = await compare([
    {...same, birth_date: '31/2/2531', per_salary: '26000'},
    {...same, per_cardno: '123'},
  ])
  t.deepEqual(await shown(at), [['เงินเดือน', '25,470', '26,000']])
  t.truthy((await page(at)).unread)
  const unread = await shown(`${at}?view=unread`)
  t.deepEqual(
    unread.map(([row, why]) => [row, why?.split(':')[0]]),
    [
      ['2', 'วันเกิด'],
      ['3', 'เลขประจำตัวประชาชน'],
    ],
  )
  t.deepEqual(await shown(await compare([same, same], {covers: 'all'})), [], 'who stands twice is not missing')
})

test('accepting a value from the national personnel system (DPIS) corrects the personnel file, or changes it from a given date', async (t) => {
  const {deps, hr, compare, decide, shown, file, official} = await desk(t)
  const at = await compare([{...same, per_surname: 'ใจงาม', levelname_th: 'ชำนาญการพิเศษ', per_salary: '26000'}])
  t.is((await decide(`${at}?about=salary`, {right: 'theirs', since: '1/10/2569'})).status, 303)
  t.regex((await decide(at, {right: 'theirs'})).text, /id="f-since-error"/)
  t.is((await decide(at, {right: 'theirs', since: '1/10/2569', isCorrection: 'yes'})).status, 422)
  t.is((await decide(at, {right: 'theirs', isCorrection: 'yes'})).status, 303)
  t.like(await file(), {surname: 'ใจงาม', positionLevel: 'ชำนาญการพิเศษ', salary: 2_600_000, phone: official.phone})
  const paid = await deps.db
    .selectFrom('officialSalary')
    .select('validFrom')
    .where('supersededAt', 'is', null)
    .orderBy('validFrom')
    .execute()
  t.deepEqual(paid, [{validFrom: null}, {validFrom: '2026-10-01'}])
  t.is((await shown(`${at}?view=corrected`)).length, 3)
  t.is((await hr.post(`${at}/removal`)).status, 409)
})

test('a name from the national personnel system is a change from a date, unless HR says that it is a correction', async (t) => {
  const {hr, compare, decide, file, official} = await desk(t)
  const at = await compare([{...same, per_surname: 'ใจงาม'}])
  for (const since of ['', '5/3/2570']) t.regex((await decide(at, {right: 'theirs', since})).text, /id="f-since-error"/)
  t.is((await decide(at, {right: 'theirs', since: '1/10/2569'})).status, 303)
  t.like(await file(), {surname: 'ใจงาม', formerNames: `${official.firstName} ${official.surname}`})
  const listOn = async (day: string) =>
    JSON.stringify((await hr.getJson(`/personnel/officials?asOf=${day}`)).json().items)
  t.notRegex(await listOn('2026-09-30'), /ใจงาม/)
  t.regex(await listOn('2026-10-01'), /ใจงาม/)
})

test('keeping Mukda’s value adds it to the list of changes to enter in the national personnel system (DPIS), and a stale form gets a conflict', async (t) => {
  const {hr, compare, items, shown, decide, file} = await desk(t)
  const at = await compare([{...same, per_surname: 'ใจงาม', per_salary: '26000'}])
  const ids = (await items(at)).map(({id}) => id)
  t.is((await hr.post(at, {right: 'ours'})).status, 422)
  t.is((await hr.post(at, {right: 'ours', all: 'yes', total: '3'})).status, 409)
  t.is((await hr.post(at, {right: 'ours', all: 'yes', total: '2'})).status, 303)
  t.is((await hr.post(at, {right: 'theirs', ids})).status, 409)
  t.is((await file())?.version, 1)
  t.regex((await hr.get('/')).text, /แก้ไขข้อมูลใน DPIS/)
  await hr.post(toKey, {ids: ids.slice(0, 1)})
  t.deepEqual(await shown(toKey), [['เงินเดือน', '25,470', '26,000']])
  await decide(`${toKey}?view=keyed`, {})
  t.is((await shown(toKey)).length, 2)
})

test('nothing is corrected if any selected difference is invalid or its file has changed since the comparison', async (t) => {
  const {deps, hr, treasury, compare, decide, file, official} = await desk(t)
  const other = await insertOfficialFromForm(deps, 2, treasury)
  const at = await compare([
    {...same, per_surname: 'ใจงาม'},
    {...same, per_cardno: fakeNationalId(2), per_surname: 'ใจเย็น'},
    {...same, per_cardno: fakeNationalId(9)},
  ])
  await postOfficialCorrection(hr, other.id, {surname: 'ใจกล้า'})
  const {status, text} = await decide(at, {right: 'theirs', isCorrection: 'yes'})
  t.is(status, 422)
  t.regex(text, /ใจดี: ข้อมูลในทะเบียนเปลี่ยนไปหลังการเทียบ/)
  t.regex(text, /เลขที่ตำแหน่ง: ไม่พบข้อมูลที่จำเป็นนี้ในไฟล์[^$]+ระบบเพิ่ม .+ จากไฟล์นี้ไม่ได้/)
  t.is((await file())?.surname, official.surname)
})

test('accepting the national system’s data adds officials who are missing from Mukda, and ends the service of those missing from its export', async (t) => {
  const {deps, compare, decide, file} = await desk(t)
  const at = await compare([{...same, per_cardno: fakeNationalId(9), per_name: 'สมศักดิ์', pos_no: '77'}], {covers: 'all'})
  t.is((await decide(at, {right: 'theirs'})).status, 422)
  t.is((await decide(at, {right: 'theirs', since: '1/1/2570'})).status, 303)
  t.is((await file())?.status, 'พ้นจากราชการ')
  const added = await deps.db.selectFrom('official').selectAll().where('firstName', '=', 'สมศักดิ์').executeTakeFirst()
  t.like(added, {positionType: 'วิชาการ', positionNumber: '77', salary: 2_547_000, birthDate: '1988-03-05'})
})

test('a comparison reveals nothing about other offices to a clerk, and no one can decide differences in their own record', async (t) => {
  const {as, named, compare, items, official} = await desk(t)
  const at = await compare([{...same, per_salary: '26000'}])
  const clerk = await as({roles: ['agency-hr-clerk'], unitId: named('สำนักงานจังหวัดมุกดาหาร').id})
  t.is((await clerk.get(at)).status, 404)
  const own = await compare([{per_cardno: fakeNationalId(1), per_salary: '26000'}], {by: clerk})
  t.notRegex((await clerk.get(own)).text, /25,470|ใจดี/)
  const himself = await as({roles: ['hr-officer'], officialId: official.id})
  t.like(await items(at, himself), [{id: null}])
  t.is((await himself.post(at, {right: 'ours', ids: (await items(at)).map(({id}) => id)})).status, 409)
})

onceOf(test)(
  'the user is asked once what an unknown value in the national system’s export means, and can delete a comparison uploaded by mistake',
  async (t) => {
    const {deps, hr, compare, page, shown} = await desk(t)
    const at = await compare([{...same, per_status: '2'}])
    const {action, form, questions} = (await page(at)).reading
    await hr.post(action, {version: String(form.version), [questions[0].field.name]: 'พ้นจากราชการ'})
    t.deepEqual(await shown(at), [['สถานะ', 'ปฏิบัติราชการ', 'พ้นจากราชการ']])
    t.is((await hr.post(`${at}/removal`)).status, 303)
    t.deepEqual(await deps.db.selectFrom('difference').select('id').execute(), [])
  },
)

test('withdrawing a comparison also removes its differences that await entry in DPIS', async (t) => {
  const {hr, compare, shown, decide} = await desk(t)
  const at = await compare([{...same, per_surname: 'ใจงาม'}])
  await decide(at, {right: 'ours'})
  t.is(await submitWithReason(hr, `${at}/withdrawal`), 303)
  t.deepEqual(await shown(toKey), [])
})
