import test, {type ExecutionContext} from 'ava'
import {importOfficials} from '#modules/personnel'
import {runJobs} from '#services/jobs'
import {serve, testDeps} from '../../../support/app.ts'
import {consoleCaller} from '../../../support/console.ts'
import {postOfficialCorrection} from '../../../support/modules/personnel/official-form.ts'
import {
  buildPersonnelWorkbook,
  fakeNationalId,
  type PersonnelWorkbookRow,
  personnelWorkbookRow,
} from '../../../support/modules/personnel/personnel-file.ts'
import {insertExampleUnits} from '../../../support/modules/personnel/province.ts'
import {listHtmlValidationErrors} from '../../../support/pages/html.ts'
import {createTestPerson} from '../../../support/people.ts'

async function register(t: ExecutionContext, people = [personnelWorkbookRow(1)]) {
  const deps = await testDeps(t)
  const {id} = await insertExampleUnits(deps)
  const hr = (await serve(t, deps)).as(
    (await createTestPerson(deps, {roles: ['hr-head'], unitId: id('จังหวัดมุกดาหาร')})).cookie,
  )
  const command = async (rows: PersonnelWorkbookRow[], answers = {}) =>
    importOfficials(deps, await consoleCaller(deps), await buildPersonnelWorkbook(rows), {answers})
  await command(people)
  async function shown({location}: {location: string | null}) {
    await runJobs(deps)
    return (await hr.getJson(location ?? '')).json()
  }
  type Page = Awaited<ReturnType<typeof shown>>
  const file = (number = 1) =>
    deps.db
      .selectFrom('official')
      .selectAll()
      .where('positionNumber', '=', String(1000 + number))
      .executeTakeFirstOrThrow()
  return {
    hr,
    file,
    command,
    change: async (typed: Record<string, string>) =>
      t.is((await postOfficialCorrection(hr, (await file()).id, typed)).status, 303),
    send: async (...rows: PersonnelWorkbookRow[]) =>
      shown(
        await hr.upload(
          '/personnel/imports',
          {},
          {field: 'file', name: 'ก.xlsx', bytes: await buildPersonnelWorkbook(rows)},
        ),
      ),
    choose: async ({reading: {action, form, questions}}: Page, at: number, value = 'workbook') =>
      shown(await hr.post(action, {version: String(form.version), [questions[at].field.name]: value})),
    apply: async ({href, version}: Page, noun = 'application') =>
      shown(await hr.post(`${href}/${noun}`, {version: String(version)})),
  }
}

test('an older workbook does not revert a salary, promotion or corrected birth date unless the user chooses to', async (t) => {
  const {hr, file, change, send, choose, apply} = await register(t)
  await change({salary: '26,000', salaryManner: 'change', salarySince: '1/1/2570'})
  await change({positionLevel: 'ชำนาญการพิเศษ', postingManner: 'change', postingSince: '2/1/2570'})
  await change({birthDate: '6/3/2531'})
  const newer = {salary: 2_600_000, positionLevel: 'ชำนาญการพิเศษ', positionSince: '2027-01-02', birthDate: '1988-03-06'}
  const older = personnelWorkbookRow(1, {phone: '042-111-111'})
  const preview = await send(older)
  t.is(preview.reading.questions.length, 3)
  t.regex((await hr.get(preview.href)).text, /ทะเบียนแก้ไขเป็น “26,000” เมื่อ .* แต่ไฟล์ระบุ “25,470”/)
  await apply(preview)
  t.like(await file(), {...newer, phone: '042-111-111'})
  const applied = await apply(await choose(await send(older), 0))
  t.like(await file(), {...newer, birthDate: '1988-03-05'})
  await apply(applied, 'reversal')
  t.like(await send(older), {counts: {changed: 0}, reading: {questions: {length: 3}}})
})

test('a command-line import does not overwrite a manually corrected value unless the user confirms the overwrite', async (t) => {
  const {change, command} = await register(t)
  await change({birthDate: '6/3/2531'})
  const report = await command([personnelWorkbookRow(1)])
  t.like(report, {changed: 0, questions: {length: 1}})
  t.like(await command([personnelWorkbookRow(1)], {[report.questions[0]?.id ?? '']: 'workbook'}), {
    changed: 1,
    questions: {length: 0},
    warnings: {length: 0},
  })
})

test('importing an older workbook asks before reverting newer values, and one default answer covers every row that is not answered individually', async (t) => {
  const paid = (salary: number) => [1, 2, 3, 4, 5].map((number) => personnelWorkbookRow(number, {salary}))
  const {send, choose, apply} = await register(t, paid(25_000))
  t.is((await apply(await send(...paid(26_000)))).counts.changed, 5)
  const preview = await send(...paid(25_000))
  t.is(preview.counts.changed, 0)
  t.like(await choose(await choose(preview, 1, 'register'), 0), {
    counts: {changed: 4},
    reading: {questions: {length: 0}},
  })
})

test('an implausible salary in a workbook raises a question, and is imported only if the user confirms it', async (t) => {
  const {file, send, choose, apply} = await register(t)
  const rows = [
    personnelWorkbookRow(1, {salary: 35_470}),
    personnelWorkbookRow(2, {salary: 2547}),
    personnelWorkbookRow(3),
  ]
  const salaries = async () => [(await file(1)).salary, (await file(2)).salary, (await file(3)).salary]
  const preview = await send(...rows)
  t.is(preview.reading.questions.length, 2)
  t.regex(preview.apply.follows.join(), /คำถามที่ไม่ได้ตอบ 2 ข้อ/)
  await apply(preview)
  t.deepEqual(await salaries(), [2_547_000, null, 2_547_000])
  await apply(await choose(await send(...rows), 0))
  t.deepEqual(await salaries(), [3_547_000, null, 2_547_000])
})

test('the preview lists serving officials who are missing from the workbook, but not those whose rows were rejected', async (t) => {
  const {hr, send, command} = await register(t, [
    personnelWorkbookRow(1),
    personnelWorkbookRow(2),
    personnelWorkbookRow(3),
    personnelWorkbookRow(4, {status: 'พ้นจากราชการ'}),
  ])
  const rows = [personnelWorkbookRow(1), personnelWorkbookRow(2, {birthDate: 'ไม่ทราบ'})]
  const name = `นาย${personnelWorkbookRow(3).firstName} ${personnelWorkbookRow(3).surname}`
  const {missing, href} = await send(...rows)
  t.like(missing.items, {length: 1, 0: {text: name}})
  const {text} = await hr.get(href)
  t.true(text.includes(name))
  t.deepEqual(await listHtmlValidationErrors(text), [])
  t.deepEqual((await command(rows)).missing, [name])
  t.is((await send(...rows, personnelWorkbookRow(3))).missing, null)
})

test('an import recreates a merged or voided file, or a file under a corrected national ID, only if the user chooses to', async (t) => {
  const people = [1, 2, 3, 4].map((number) => personnelWorkbookRow(number))
  const {hr, file, change, command, send, choose, apply} = await register(t, people)
  await change({nationalId: fakeNationalId(9)})
  for (const end of [`${(await file(2)).id}/merger/${(await file(3)).id}`, `${(await file(4)).id}/voiding`]) {
    const path = `/personnel/officials/${end}`
    const {version} = (await hr.getJson(path)).json().form
    t.is((await hr.post(path, {reason: 'แฟ้มซ้ำ', version: String(version)})).status, 303)
  }
  t.like(await command(people), {created: 0, refused: 3})
  const preview = await send(...people, personnelWorkbookRow(5))
  t.like(preview.counts, {created: 1, refused: 3})
  t.like((await apply(await choose(preview, 2))).counts, {created: 2, refused: 2})
  t.truthy(await file(4))
})
