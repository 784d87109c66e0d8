import test, {type ExecutionContext} from 'ava'
import {exportOfficials, importOfficials} from '#modules/personnel'
import {formatHighestEducation} from '#modules/personnel/entry/education.ts'
import {testDay} from '../../support/app.ts'
import {consoleCaller} from '../../support/console.ts'
import {parseSheet} from '../../support/formats/sheet.ts'
import {setUpPersonnelOrderOffice} from '../../support/modules/personnel/hr-desk.ts'
import {postOfficialCorrection, readCorrectionFormValues} from '../../support/modules/personnel/official-form.ts'
import {fakeNationalId} from '../../support/modules/personnel/personnel-file.ts'

const master = {educationLevel: 'master', degree: 'รป.ม.', institution: 'มหาวิทยาลัยขอนแก่น', validFrom: '1/6/2569'}

async function graduate(t: ExecutionContext) {
  const desk = await setUpPersonnelOrderOffice(t)
  const path = `/personnel/officials/${desk.official.id}`
  t.is((await desk.hr.post(`${path}/entries/education`, master)).status, 303)
  const {entryId} = await desk.deps.db.selectFrom('officialEntry').select('entryId').executeTakeFirstOrThrow()
  const caller = await consoleCaller(desk.deps)
  const exported = async () => (await exportOfficials(desk.deps, caller, {asOf: testDay})).bytes
  async function assertEducation(expected: string) {
    t.is((await desk.page(path)).personal[0].value, expected)
    t.true(JSON.stringify(await parseSheet(await exported())).includes(`"${expected}"`))
    t.is((await readCorrectionFormValues(desk.hr, desk.official.id)).education, expected)
  }
  return {...desk, address: path, entry: `${path}/entries/education/${entryId}`, caller, exported, assertEducation}
}

test('the education shown in the file and the export follows a degree entry when it is added, corrected or removed', async (t) => {
  const {send, entry, assertEducation} = await graduate(t)
  await assertEducation('ปริญญาโท รป.ม.')
  await send(`${entry}/correction`, {educationLevel: 'doctor', degree: 'ปร.ด.', reason: 'พิมพ์ผิด'})
  await assertEducation('ปริญญาเอก ปร.ด.')
  await send(`${entry}/removal`, {reason: 'ผิดคน'})
  await assertEducation('ปริญญาตรี')
})

test('neither the edit form nor an import copies a recorded degree into the education field or overrides it', async (t) => {
  const {deps, hr, official, caller, exported, file} = await graduate(t)
  t.is((await postOfficialCorrection(hr, official.id, {phone: '042-111-111'})).status, 303)
  t.regex(
    (await postOfficialCorrection(hr, official.id, {education: 'ปวส.'})).text,
    /ประวัติการศึกษามีวุฒิที่สูงกว่า คือ ปริญญาโท รป.ม./,
  )
  t.like(await importOfficials(deps, caller, await exported()), {unchanged: 1, warnings: []})
  const stale = [
    'เลขประจำตัวประชาชน,คำนำหน้า,ชื่อ,นามสกุล,วันเกิด,วันบรรจุ,หน่วยงาน,วุฒิการศึกษา',
    `${fakeNationalId(1)},นาย,สมชาย,ใจดี,5 มี.ค. 2531,1 ต.ค. 2555,สำนักงานคลังจังหวัดมุกดาหาร,ปวส.`,
  ]
  const report = await importOfficials(deps, caller, Buffer.from(stale.join('\n')))
  t.like(report, {unchanged: 1, warnings: [{column: 'วุฒิการศึกษา'}]})
  t.is((await file())?.education, 'ปริญญาตรี')
})

test('a comparison with the national personnel system (DPIS) checks its education value against the official’s highest degree', async (t) => {
  const {hr, page} = await graduate(t)
  async function differences(education: string) {
    const bytes = Buffer.from(`per_cardno,per_name,per_surname,education\n${fakeNationalId(1)},สมชาย,ใจดี,${education}`)
    const file = {field: 'file', name: 'ก.csv', bytes}
    const sent = await hr.upload('/personnel/liaison/comparisons/new', {system: 'DPIS', covers: 'named'}, file)
    return (await page(sent.location ?? '')).items.length
  }
  t.deepEqual([await differences('ปริญญาโท'), await differences('ปริญญาตรี')], [0, 1])
})

test('the printed record falls back to the education field when the file has no degree entries', async (t) => {
  const {official, page} = await setUpPersonnelOrderOffice(t)
  t.like((await page(`/personnel/officials/${official.id}/record`)).education, [{what: 'ปริญญาตรี'}])
})

const degree = (educationLevel: string) => ({details: {educationLevel, degree: 'ก'}})

test('a recorded degree replaces the free-text education only if that text is recognised as a lower level', (t) => {
  const cases: [string | null, string][] = [
    [null, 'ปริญญาตรี ก'],
    ['ปวส.', 'ปริญญาตรี ก'],
    ['ม.6', 'ปริญญาตรี ก'],
    ['ต่ำกว่าปริญญาตรี', 'ปริญญาตรี ก'],
    ['ป.ตรี', 'ป.ตรี'],
    ['ศศ.บ. ม.ขอนแก่น', 'ศศ.บ. ม.ขอนแก่น'],
    ['รป.ม.', 'รป.ม.'],
    ['ปรัชญาดุษฎีบัณฑิต', 'ปรัชญาดุษฎีบัณฑิต'],
    ['MBA', 'ปริญญาตรี ก / MBA'],
  ]
  for (const [typed, expected] of cases)
    t.is(formatHighestEducation(typed, [degree('bachelor'), degree('diploma')]), expected)
  t.is(formatHighestEducation('ศศ.บ. ม.ขอนแก่น', [degree('master')]), 'ปริญญาโท ก')
})

test('for any free-text education, combining it with a degree is idempotent and stays within 255 characters', (t) => {
  const pieces = ['ปริญญา', 'โท', 'ตรี', 'ป.', 'ม.', 'บ.', ' ', '6', 'บัณฑิต', 'ปวช.', 'x', '(', 'ก'.repeat(120)]
  let seed = 98
  const pick = <T>(list: readonly T[]) => {
    seed = (seed * 48_271) % 2_147_483_647
    return list[seed % list.length] as T
  }
  for (let run = 0; run < 300; run++) {
    const typed = Array.from({length: 4}, () => pick(pieces)).join('')
    const degrees = [degree(pick(['primary', 'secondary', 'vocational', 'diploma', 'bachelor', 'master', 'doctor']))]
    const education = formatHighestEducation(typed.slice(0, 255), degrees) ?? ''
    t.true(education.length <= 255)
    t.is(formatHighestEducation(education, degrees), education)
  }
})
