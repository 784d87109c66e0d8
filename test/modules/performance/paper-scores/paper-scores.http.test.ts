import test, {type ExecutionContext} from 'ava'
import {recordKinds} from '#core'
import {tryDecryptNationalId} from '#modules/personnel'
import {verifyTrail} from '#services/seals'
import type {Client} from '../../../support/app.ts'
import {postAcceptedForm} from '../../../support/modules/committee/meetings.ts'
import {
  appraisalIndicatorInput,
  loadOfficialAppraisal,
  postWithCurrentVersion,
  provinceName,
  runJobsOrFail,
  treasuryOfficeName,
  uniformLevelsInput,
} from '../../../support/modules/performance/appraisals.ts'
import {
  readLastActionSignedOnPaper,
  sendWithScan,
  setUpAppraisalRoundOnPaper,
} from '../../../support/modules/performance/paper-rounds.ts'
import {insertTestOfficial} from '../../../support/modules/personnel/officials.ts'
import {listHtmlValidationErrors} from '../../../support/pages/html.ts'
import {createTestPerson, replaceAccountRoles} from '../../../support/people.ts'

const told = {doneOn: '20/4/2570'}

async function announcedRound(t: ExecutionContext, today?: string) {
  const office = await setUpAppraisalRoundOnPaper(t, today)
  const upload = (rows: string[], by: Client = office.hr) => {
    const bytes = Buffer.from(['ชื่อ-สกุล,คะแนนรวม,ระดับผลการประเมิน,เลขประจำตัวประชาชน', ...rows].join('\n'))
    return by.upload(`${office.path}/paper-scores`, {}, {field: 'file', name: 'คะแนน.csv', bytes})
  }
  t.is((await upload(['วีระ ขยันยิ่ง,91.5,,'])).status, 409, 'not before it is announced')
  await office.announce()
  async function preview(rows: string[], by: Client = office.hr) {
    const at = (await upload(rows, by)).location?.replace(/\?.*/, '') ?? ''
    const {items} = (await by.getJson(at)).json()
    const problems: string[] = items.flatMap((item: {problems: string[]}) => item.problems)
    return {at, problems, apply: (fields = told) => sendWithScan(by, at, fields)}
  }
  const filed = async () => {
    const entries = office.deps.db.selectFrom('officialEntry').selectAll().where('kind', '=', 'appraisal')
    return JSON.stringify(await entries.where('supersededAt', 'is', null).execute())
  }
  return {...office, upload, preview, filed}
}

test('imported appraisal scores are recorded as announced to the officials on the stated date, and need no further approval steps', async (t) => {
  const {deps, hr, official, colleague, path, preview, row, filed} = await announcedRound(t)
  const file = await deps.db.selectFrom('official').selectAll().where('id', '=', colleague.id).execute()
  const nationalId = file.map((each) => tryDecryptNationalId(deps.keys, each))
  const {at, apply} = await preview(['วีระ ขยันยิ่ง,91.5,ดีเด่น,', `,๗๕,,${nationalId}`])
  t.deepEqual(await listHtmlValidationErrors((await hr.get(at)).text), [])
  t.is((await hr.get(`${path}/paper-scores/example.xlsx`)).status, 200)
  t.is((await official.client.get(`${path}/paper-scores/example.xlsx`)).status, 403)
  t.is((await apply({doneOn: '20/3/2570'})).status, 422, 'the round was not over')
  t.is((await apply()).status, 303)
  t.is((await apply()).status, 409)
  t.like(await row(), {state: 'told', toldOn: '2027-04-20'})
  const {form, address} = await loadOfficialAppraisal(deps, official.id)
  t.like(form, {score: 9150, grade: 'ดีเด่น', toldOn: '2027-04-20', acknowledgedOn: null})
  t.regex(await filed(), /75\.00/)
  const own = (await official.client.get(address)).text
  t.regex(own, /ประเมินบนกระดาษ/)
  t.deepEqual(await listHtmlValidationErrors(own), [])
  const query = `?round=${form.roundId}`
  t.regex((await hr.get(`/appraisal/scores${query}`)).text, /91\.50/)
  t.notRegex((await hr.get(`/appraisal/waiting${query}`)).text, /วีระ/)
  const pages = ['progress', 'calibration', 'honours', 'scores/export.xlsx'].map((each) => `/appraisal/${each}${query}`)
  for (const page of [...pages, `${address}/print`, address]) t.is((await hr.get(page)).status, 200, page)
  t.like((await verifyTrail(deps)) as object, {problems: []})
})

test('invalid rows of a score workbook are rejected with a reason, and the valid rows are imported', async (t) => {
  const {deps, nobody, hr, id, head, somebody, preview} = await announcedRound(t)
  await somebody(treasuryOfficeName, {firstName: 'มานะ', surname: 'อดทน'})
  await somebody(treasuryOfficeName, {firstName: 'ปิติ', surname: 'รับจ้าง', personnelType: 'พนักงานราชการ'})
  const officialId = await insertTestOfficial(deps, id(treasuryOfficeName), {firstName: 'สมใจ', surname: 'งานบุคคล'})
  const keeper = await createTestPerson(deps, {roles: ['hr-officer'], unitId: id(provinceName), officialId})
  const file = await deps.db.selectFrom('official').selectAll().where('id', '=', head.id).executeTakeFirstOrThrow()
  const rows = [
    ['ใครเอ่ย ไม่มีตัว,80,,', /ไม่พบบุคคลนี้ในทะเบียน/],
    ['มานะ อดทน,80,,', /หลายคน/],
    ['ปิติ รับจ้าง,80,,', /ประเภทบุคลากร/],
    ['สมใจ งานบุคคล,99,,', /ของตนเอง/],
    [`ใครเอ่ย อีกคน,80,,${tryDecryptNationalId(deps.keys, file)}`, /ชื่อไม่ตรง/],
    ['ชูใจ รักวัฒนธรรม,101,,', /มากกว่าหนึ่งแถว.*100/],
    ['ชูใจ รักวัฒนธรรม,70,ดีเด่น,', /ช่วงคะแนนที่ประกาศ/],
  ] as const
  const {at, problems, apply} = await preview([...rows.map(([row]) => row), 'วีระ ขยันยิ่ง,80,,'], nobody.as(keeper.cookie))
  for (const [, why] of rows) t.regex(problems.join(' '), why)
  t.is((await hr.get(at)).status, 404, 'only its sender sees a workbook')
  await apply()
  t.is((await deps.db.selectFrom('appraisal').select('id').execute()).length, 1)
})

test('an imported score or its date can be corrected, and a score for the wrong person can be withdrawn', async (t) => {
  const {deps, hr, official, path, preview, row, filed} = await announcedRound(t)
  await (await preview(['วีระ ขยันยิ่ง,61.5,,'])).apply()
  await (await preview(['วีระ ขยันยิ่ง,91.5,,'])).apply()
  t.regex(await filed(), /91\.50/)
  t.notRegex(await filed(), /61\.50/)
  await sendWithScan(
    hr,
    (await readLastActionSignedOnPaper(hr, path)).correct,
    {doneOn: '2/4/2570', reason: 'พิมพ์ผิด'},
    [],
  )
  const {form, address} = await loadOfficialAppraisal(deps, official.id)
  t.like(form, {score: 9150, toldOn: '2027-04-02'})
  t.is((await official.client.post(`${address}/withdrawal`, {reason: 'ไม่ชอบ'})).status, 403)
  await postAcceptedForm(t, hr, `${address}/withdrawal`, {reason: 'ผิดคน'})
  t.like(await row(), {state: 'announced', toldOn: null})
  t.is(await filed(), '[]', 'it has left the personnel file')
})

test('an imported result replaces an unscored appraisal form, and cannot be withdrawn once a grievance is filed against it', async (t) => {
  const {deps, hr, head, official, colleague, path, preview, row} = await announcedRound(t)
  await postAcceptedForm(t, hr, `${path}/forms`)
  await runJobsOrFail(t, deps)
  const begun = await loadOfficialAppraisal(deps, colleague.id)
  await postWithCurrentVersion(t, head.client, `${begun.share()}/indicators`, {
    ...appraisalIndicatorInput,
    agreed: 'yes',
  })
  await postWithCurrentVersion(t, head.client, `${begun.share()}/scores`, uniformLevelsInput('4'))
  const {problems, apply} = await preview(['วีระ ขยันยิ่ง,80,,', 'มานะ อดทน,80,,'])
  t.deepEqual(problems, [])
  await apply()
  t.like((await loadOfficialAppraisal(deps, colleague.id)).form, {score: 8000, state: 'scored'})
  const {form, shares, address} = await loadOfficialAppraisal(deps, official.id)
  t.deepEqual([form.score, shares, (await row()).state], [8000, [], 'open'])
  t.is((await hr.post(`${begun.address}/withdrawal`, {reason: 'ผิดคน'})).status, 409)
  await postAcceptedForm(t, official.client, `${address}/grievances`, {
    reason: 'ต่ำไป',
    filedOn: '1/5/2570',
    filedWith: 'ผู้ว่าฯ',
  })
  t.is((await hr.post(`${address}/withdrawal`, {reason: 'ผิดคน'})).status, 409)
})

test('results cannot be imported before the round ends, and an agency’s HR cannot see the province’s scans', async (t) => {
  const {deps, nobody, id, path, upload} = await announcedRound(t, '2027-01-25')
  t.is((await upload(['วีระ ขยันยิ่ง,80,,'])).status, 409)
  const {cookie} = await createTestPerson(deps, {
    roles: ['hr-officer'],
    unitId: id(treasuryOfficeName),
    officialId: await insertTestOfficial(deps, id(treasuryOfficeName)),
  })
  t.is(await readLastActionSignedOnPaper(nobody.as(cookie), path), undefined)
})

test('the uploader of a score workbook and its scan loses access to both after leaving HR', async (t) => {
  const {deps, nobody, id, preview, row} = await announcedRound(t)
  const officialId = await insertTestOfficial(deps, id(treasuryOfficeName), {firstName: 'ผู้ส่ง'})
  const sender = await createTestPerson(deps, {roles: ['hr-officer'], unitId: id(provinceName), officialId})
  const client = nobody.as(sender.cookie)
  await (await preview(['วีระ ขยันยิ่ง,91.5,,'], client)).apply()
  const files = await deps.db.selectFrom('file').select('id').where('storedBy', '=', sender.accountId).execute()
  const statuses = () => Promise.all(files.map(async (file) => (await client.get(`/files/${file.id}`)).status))
  t.deepEqual(await statuses(), [200, 200])
  await replaceAccountRoles(deps, sender.accountId)
  t.deepEqual(await statuses(), [404, 404])
  const auditor = await createTestPerson(deps, {roles: ['chief-auditor'], unitId: id(provinceName)})
  for (const who of [sender, auditor])
    t.is(
      await recordKinds(deps)
        .get('AppraisalRound')
        ?.hidesFiles?.(deps, who.caller.ability, (await row()).id),
      who === auditor,
    )
})
