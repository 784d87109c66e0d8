import test, {type ExecutionContext} from 'ava'
import {loadRecordEvents} from '#core'
import {fixedDateClock, newId} from '#lib'
import {loadOfficialDatedRows} from '#modules/personnel/official/official-file.store.ts'
import {runJobs, scheduleJob} from '#services/jobs'
import {serve, testDeps} from '../../../../support/app.ts'
import {
  type Fields,
  insertOfficialFromForm,
  newOfficialInput,
  postOfficialCorrection,
  readCorrectionFormValues,
} from '../../../../support/modules/personnel/official-form.ts'
import {fakeNationalId, treasuryOfficeName} from '../../../../support/modules/personnel/personnel-file.ts'
import {insertExampleUnits} from '../../../../support/modules/personnel/province.ts'
import {listHtmlValidationErrors} from '../../../../support/pages/html.ts'
import {createTestPerson} from '../../../../support/people.ts'

/** Builds a new-official form with a unique surname for each `number`, to avoid the duplicate-name confirmation. */
const filledForm = (number: number, unitId: string, more: Fields = {}) =>
  newOfficialInput(number, unitId, {surname: 'ใจดี'.padEnd(4 + number, 'ก'), ...more})

const elsewhere = 'สำนักงานเกษตรจังหวัดมุกดาหาร'

/** An HR officer of the treasury office with one official in it. */
async function hrOffice(t: ExecutionContext) {
  const deps = await testDeps(t)
  const {id} = await insertExampleUnits(deps)
  const unitId = id(treasuryOfficeName)
  const {cookie} = await createTestPerson(deps, {roles: ['hr-officer'], unitId, name: 'สุดา บุคคล'})
  const client = (await serve(t, deps)).as(cookie)
  const official = await insertOfficialFromForm(deps, 1, unitId)
  const row = () => deps.db.selectFrom('official').selectAll().where('id', '=', official.id).executeTakeFirstOrThrow()
  const rows = () => loadOfficialDatedRows(deps.db, official.id)
  const path = `/personnel/officials/${official.id}`
  return {deps, client, cookie, official, unitId, otherUnit: id(elsewhere), row, rows, address: path}
}

const errorsOf = (answer: {json(): {error: {fields: Record<string, string>}}}) => answer.json().error.fields

test('adding an official stores history rows with their known start dates, and an audit trail event in which the national ID is encrypted', async (t) => {
  const at = await hrOffice(t)
  const made = await at.client.post(
    '/personnel/officials',
    filledForm(2, at.unitId, {title: 'น.ส.', onProbationSince: '1/10/2569'}),
  )
  t.is(made.status, 303)
  const id = made.location?.split('/').at(-1) ?? ''
  const row = await at.deps.db.selectFrom('official').selectAll().where('id', '=', id).executeTakeFirstOrThrow()
  t.like(row, {
    title: 'นางสาว',
    birthDate: '1988-03-05',
    salary: 2_547_000,
    retiresOn: '2048-10-01',
    onProbationSince: '2026-10-01',
    version: 1,
  })
  const rows = await loadOfficialDatedRows(at.deps.db, id)
  t.like(rows.posting[0], {validFrom: '2022-04-01', unitId: at.unitId, pending: 0})
  t.like(rows.salary[0], {validFrom: null, salary: 2_547_000})
  const [event] = await loadRecordEvents(at.deps.db, 'Official', id)
  t.like(event, {type: 'personnel.official.created', unitId: at.unitId})
  t.is(event?.payload?.after?.nationalId, row.nationalIdSealed)
  t.false(JSON.stringify(event).includes(fakeNationalId(2)))
})

test('the new-official form shows all errors at once, and keeps the input', async (t) => {
  const at = await hrOffice(t)
  const wrong = filledForm(2, '', {
    nationalId: '1234567890123',
    title: '',
    firstName: '<b>',
    birthDate: '31/4/2531',
    enteredOn: '1/1/50',
    positionType: 'ทั่วไป',
    salary: 'ตามวุฒิ',
    email: 'ไม่มี',
    positionNumber: '',
    onProbationSince: '30/2/2570',
  })
  const answer = await at.client.post('/personnel/officials', wrong)
  t.is(answer.status, 422)
  t.deepEqual(await listHtmlValidationErrors(answer.text), [])
  const fields = errorsOf(await at.client.postJson('/personnel/officials', wrong))
  const expected = [
    'birthDate',
    'email',
    'enteredOn',
    'firstName',
    'nationalId',
    'onProbationSince',
    'positionLevel',
    'positionNumber',
    'salary',
    'title',
    'unitId',
  ]
  t.deepEqual(Object.keys(fields).sort(), expected)
  t.true(fields.positionLevel?.includes('ชำนาญงาน'))
  for (const name of expected) t.true(answer.text.includes(`href="#f-${name}"`), name)
  t.true(answer.text.includes('value="31/4/2531"'))
  t.true(answer.text.includes('value="ตามวุฒิ"'))
})

test('the form validates the dates of birth and first appointment by the same rules as the import', async (t) => {
  const at = await hrOffice(t)
  const fieldsOf = async (more: Record<string, string>) =>
    Object.keys(errorsOf(await at.client.postJson('/personnel/officials', filledForm(2, at.unitId, more))))
  t.deepEqual(await fieldsOf({birthDate: '16/1/2570'}), ['birthDate'])
  t.deepEqual(await fieldsOf({birthDate: '14/1/2470'}), ['birthDate'])
  t.deepEqual(await fieldsOf({enteredOn: '4/3/2546'}), ['enteredOn'])
  t.deepEqual(await fieldsOf({enteredOn: '16/1/2571'}), ['enteredOn'])
  t.is(
    (await at.client.postJson('/personnel/officials', filledForm(2, at.unitId, {enteredOn: '5/3/2546'}))).status,
    201,
  )
  t.is(
    (await at.client.postJson('/personnel/officials', filledForm(3, at.unitId, {enteredOn: '15/1/2571'}))).status,
    201,
  )
})

test('a duplicate national ID gets the same error whether or not its holder is in the user’s scope', async (t) => {
  const at = await hrOffice(t)
  await insertOfficialFromForm(at.deps, 2, at.otherUnit)
  const told = async (number: number) =>
    errorsOf(
      await at.client.postJson('/personnel/officials', filledForm(9, at.unitId, {nationalId: fakeNationalId(number)})),
    )
  t.deepEqual(await told(1), await told(2))
  t.deepEqual(Object.keys(await told(2)), ['nationalId'])
  const {json} = await at.client.postJson(`${at.address}/correction`, {
    ...(await readCorrectionFormValues(at.client, at.official.id)),
    reason: 'เลขผิด',
    nationalId: fakeNationalId(2),
  })
  t.is(json().error.fields.nationalId, (await told(1)).nationalId)
})

test('a change applies from its effective date and keeps the earlier values', async (t) => {
  const at = await hrOffice(t)
  const answer = await postOfficialCorrection(at.client, at.official.id, {
    salary: '27,000',
    salaryManner: 'change',
    salarySince: '1 ต.ค. 2569',
    positionLevel: 'ชำนาญการพิเศษ',
    postingManner: 'change',
    postingSince: '1/11/2569',
  })
  t.is(answer.status, 303, answer.text)
  t.like(await at.row(), {salary: 2_700_000, positionLevel: 'ชำนาญการพิเศษ', positionSince: '2026-11-01', version: 2})
  const {salary, posting} = await at.rows()
  t.deepEqual(
    salary.map(({validFrom, salary, supersededAt}) => [validFrom, salary, supersededAt]),
    [
      ['2026-10-01', 2_700_000, null],
      [null, 2_547_000, null],
    ],
  )
  t.deepEqual(
    posting.map(({validFrom, positionLevel}) => [validFrom, positionLevel]),
    [
      ['2026-11-01', 'ชำนาญการพิเศษ'],
      ['2022-04-01', 'ชำนาญการ'],
    ],
  )
  const [event] = await loadRecordEvents(at.deps.db, 'Official', at.official.id)
  t.deepEqual(event?.payload, {
    before: {positionLevel: 'ชำนาญการ', positionSince: '2022-04-01', salary: 2_547_000},
    after: {
      positionLevel: 'ชำนาญการพิเศษ',
      positionSince: '2026-11-01',
      salary: 2_700_000,
      postingSince: '2026-11-01',
      salarySince: '2026-10-01',
    },
    reason: 'คำสั่งจังหวัดที่ 1/2570',
  })
})

test('a correction replaces the wrong value, which is kept and marked as superseded', async (t) => {
  const at = await hrOffice(t)
  await postOfficialCorrection(at.client, at.official.id, {
    salary: '25,740',
    salaryManner: 'correction',
    positionSince: '1/4/2564',
    postingManner: 'correction',
  })
  t.like(await at.row(), {salary: 2_574_000, positionSince: '2021-04-01'})
  const {salary, posting} = await at.rows()
  t.deepEqual(
    salary.map(({validFrom, salary, supersededAt}) => [validFrom, salary, supersededAt === null]),
    [
      [null, 2_574_000, true],
      [null, 2_547_000, false],
    ],
  )
  t.deepEqual(
    posting.map(({validFrom, supersededAt}) => [validFrom, supersededAt === null]),
    [
      ['2022-04-01', false],
      ['2021-04-01', true],
    ],
  )
  const page = await at.client.get(at.address)
  t.true(page.text.includes('แก้ไขแล้ว'))
  t.deepEqual(await listHtmlValidationErrors(page.text), [])
})

test('a future-dated change stays pending until its date, and can be withdrawn', async (t) => {
  const at = await hrOffice(t)
  await postOfficialCorrection(at.client, at.official.id, {
    salary: '27,000',
    salaryManner: 'change',
    salarySince: '1/4/2570',
  })
  await postOfficialCorrection(at.client, at.official.id, {
    status: 'ช่วยราชการ',
    statusManner: 'change',
    statusSince: '1/5/2570',
  })
  t.like(await at.row(), {salary: 2_547_000, status: 'ปฏิบัติราชการ'})
  const page = await at.client.get(at.address)
  t.true(page.text.includes('ยังไม่มีผล'))
  t.deepEqual(await listHtmlValidationErrors(page.text), [])
  const {dated} = (await at.client.getJson(at.address)).json()
  const {withdrawal} = dated[2].rows[0]
  t.is((await at.client.post(withdrawal.action, {submission: withdrawal.form.submission})).status, 303)
  t.is((await at.client.post(withdrawal.action)).status, 409)
  at.deps.clock = fixedDateClock('2027-05-02')
  await scheduleJob(at.deps.db, {kind: 'personnel.take-effect'})
  await runJobs(at.deps)
  t.like(await at.row(), {salary: 2_700_000, status: 'ปฏิบัติราชการ'})
  const [event] = await loadRecordEvents(at.deps.db, 'Official', at.official.id)
  t.like(event, {type: 'personnel.official.took-effect', actor: 'Mukda'})
  t.deepEqual(event?.payload, {before: {salary: 2_547_000}, after: {salary: 2_700_000}})
})

test('the user must say whether an edit is a real change or the correction of an error, and its dates must be in a valid order', async (t) => {
  const at = await hrOffice(t)
  const wrongs: [typed: Record<string, string>, field: string][] = [
    [{salary: '27,000'}, 'salaryManner'],
    [{salary: '27,000', salaryManner: 'change'}, 'salarySince'],
    [{salary: '27,000', salaryManner: 'change', salarySince: '1/4/2580'}, 'salarySince'],
    [{salary: '27,000', salaryManner: 'change', salarySince: '1/4/2550'}, 'salarySince'],
    [{salarySince: '1/4/2569'}, 'salarySince'],
    [{positionTitle: 'นิติกร', postingManner: 'change', postingSince: '31/3/2565'}, 'postingSince'],
    [{positionTitle: 'นิติกร', postingManner: 'correction', postingSince: '16/1/2570'}, 'postingSince'],
    [{absentSince: '16/1/2570'}, 'absentSince'],
    [{onProbationSince: '30/9/2555'}, 'onProbationSince'],
    [{reason: ' ', surname: 'ใหม่'}, 'reason'],
    [{}, ''],
  ]
  for (const [typed, field] of wrongs) {
    const shown = await readCorrectionFormValues(at.client, at.official.id)
    const answer = await at.client.postJson(`${at.address}/correction`, {...shown, reason: 'ทดสอบ', ...typed})
    t.is(answer.status, 422, JSON.stringify(typed))
    t.deepEqual(Object.keys(errorsOf(answer)), [field], JSON.stringify(typed))
  }
  t.is((await at.row()).version, 1)
  const html = await postOfficialCorrection(at.client, at.official.id, {})
  t.is(html.status, 422)
  t.deepEqual(await listHtmlValidationErrors(html.text), [])
})

test('the correction form reports parsing errors and validation errors together', async (t) => {
  const at = await hrOffice(t)
  const answer = await at.client.postJson(`${at.address}/correction`, {
    ...(await readCorrectionFormValues(at.client, at.official.id)),
    surname: '',
    enteredOn: 'เมื่อวาน',
    salary: '27,000',
    positionTitle: 'นิติกร',
    positionLevel: 'M1',
    statusManner: 'change',
    statusSince: '1/1/2570',
    retiresOn: '1/1/2500',
  })
  t.deepEqual(Object.keys(errorsOf(answer)).sort(), [
    'enteredOn',
    'positionLevel',
    'reason',
    'retiresOn',
    'salaryManner',
    'statusSince',
    'surname',
  ])
})

test('the retirement date follows the birth date unless it is set manually', async (t) => {
  const at = await hrOffice(t)
  await postOfficialCorrection(at.client, at.official.id, {birthDate: '2/10/2531'})
  t.is((await at.row()).retiresOn, '2049-10-01')
  await postOfficialCorrection(at.client, at.official.id, {retiresOn: '1/10/2590'})
  t.is((await at.row()).retiresOn, '2047-10-01')
  await postOfficialCorrection(at.client, at.official.id, {surname: 'ใจงาม'})
  t.is((await at.row()).retiresOn, '2047-10-01')
  await postOfficialCorrection(at.client, at.official.id, {retiresOn: ''})
  t.is((await at.row()).retiresOn, '2049-10-01')
})

test('probation, absence and disciplinary case fields are stored only for civil servants', async (t) => {
  const at = await hrOffice(t)
  const typed = {
    absentSince: '4/1/2570',
    absenceExcused: 'no',
    disciplinaryCaseOpenedOn: '14/1/2570',
    onProbationSince: '1/10/2569',
    probationEvaluations: '๑',
    probationExtended: 'yes',
  }
  await postOfficialCorrection(at.client, at.official.id, typed)
  t.like(await at.row(), {
    absentSince: '2027-01-04',
    absenceExcused: 0,
    disciplinaryCaseOpenedOn: '2027-01-14',
    onProbationSince: '2026-10-01',
    probationEvaluations: 1,
    probationExtended: 1,
  })
  const page = await at.client.get(at.address)
  t.true(page.text.includes('ขาดราชการตั้งแต่'))
  const employee = {personnelType: 'พนักงานราชการ', postingManner: 'correction'}
  const ticked = {...employee, unusualConfirmed: 'yes', confirmed: 'none'}
  t.regex((await postOfficialCorrection(at.client, at.official.id, ticked)).text, /จะถูกนำออกจากแฟ้ม/)
  await postOfficialCorrection(at.client, at.official.id, employee)
  t.like(await at.row(), {
    personnelType: 'พนักงานราชการ',
    positionType: null,
    positionLevel: null,
    absentSince: null,
    absenceExcused: null,
    onProbationSince: null,
    probationEvaluations: 0,
  })
})

test('an official cannot be added or moved to a unit outside the user’s scope', async (t) => {
  const at = await hrOffice(t)
  const {text, status} = await postOfficialCorrection(at.client, at.official.id, {
    unitId: at.otherUnit,
    postingManner: 'change',
    postingSince: '1/1/2570',
  })
  t.is(status, 422)
  t.true(text.includes(`ท่านไม่ได้ดูแลทะเบียนของ${elsewhere}`))
  t.is((await at.row()).unitId, at.unitId)
  const made = await at.client.postJson('/personnel/officials', filledForm(2, at.otherUnit))
  t.deepEqual(Object.keys(errorsOf(made)), ['unitId'])
  t.false((await at.client.get('/personnel/officials/new')).text.includes(at.otherUnit))
})

test('when two users edit the same file, the second sees both versions and keeps their input', async (t) => {
  const at = await hrOffice(t)
  const shown = await readCorrectionFormValues(at.client, at.official.id)
  await postOfficialCorrection(at.client, at.official.id, {
    surname: 'ใจงาม',
    salary: '26,000',
    salaryManner: 'correction',
  })
  const typed = {...shown, surname: 'ใจเย็น', phone: '081-000-0000', reason: 'แก้นามสกุล'}
  const answer = await at.client.post(`${at.address}/correction`, typed)
  t.is(answer.status, 409)
  t.deepEqual(await listHtmlValidationErrors(answer.text), [])
  for (const both of ['ใจเย็น', 'ใจงาม', '25,470', '26,000', '081-000-0000', 'แก้นามสกุล', 'สุดา บุคคล'])
    t.true(answer.text.includes(both), both)
  t.true(answer.text.includes('name="version" value="2"'))
  t.like(await at.row(), {surname: 'ใจงาม', version: 2})
  t.is((await at.client.postJson(`${at.address}/correction`, typed)).status, 409)
  const refused = await at.client.post(`${at.address}/correction`, {...typed, version: '2', surname: ''})
  t.is(refused.status, 422)
  t.true(refused.text.includes('name="version" value="2"'))
  t.is((await at.client.post(`${at.address}/correction`, {...typed, version: '2', salary: '26,000'})).status, 303)
  t.like(await at.row(), {surname: 'ใจเย็น', salary: 2_600_000, version: 3})
})

test('a form redisplayed after a validation error still detects a concurrent change', async (t) => {
  const at = await hrOffice(t)
  const shown = await readCorrectionFormValues(at.client, at.official.id)
  const refused = await at.client.post(`${at.address}/correction`, {...shown, surname: '', reason: 'ก'})
  t.true(refused.text.includes('name="version" value="1"'))
  await postOfficialCorrection(at.client, at.official.id, {phone: '042-111-111'})
  t.is((await at.client.post(`${at.address}/correction`, {...shown, surname: 'ใหม่', reason: 'ก'})).status, 409)
})

test('a correction without a version number is rejected', async (t) => {
  const at = await hrOffice(t)
  const {version: _, ...shown} = await readCorrectionFormValues(at.client, at.official.id)
  const answer = await at.client.postJson(`${at.address}/correction`, {...shown, surname: 'ใหม่', reason: 'ก'})
  t.is(answer.status, 422)
  t.is((await at.row()).version, 1)
})

test('submitting the new-official or correction form twice has only one effect', async (t) => {
  const at = await hrOffice(t)
  const submission = newId()
  const form = filledForm(2, at.unitId, {submission})
  const both = await Promise.all([
    at.client.post('/personnel/officials', form),
    at.client.post('/personnel/officials', form),
  ])
  t.is(both[0].status, 303)
  t.is(both[1].location, both[0].location)
  t.is((await at.deps.db.selectFrom('official').select('id').execute()).length, 2)
  const shown = {
    ...(await readCorrectionFormValues(at.client, at.official.id)),
    surname: 'ใหม่',
    reason: 'ก',
    submission: newId(),
  }
  const twice = [
    await at.client.post(`${at.address}/correction`, shown),
    await at.client.post(`${at.address}/correction`, shown),
  ]
  t.deepEqual(
    twice.map(({status, location}) => [status, location]),
    [
      [303, at.address],
      [303, at.address],
    ],
  )
  t.is((await at.row()).version, 2)
})

test('a file’s history shows only the fields that the reader may see', async (t) => {
  const at = await hrOffice(t)
  await postOfficialCorrection(at.client, at.official.id, {
    salary: '27,000',
    salaryManner: 'correction',
    nationalId: fakeNationalId(5),
    phone: '042 000 777',
    reason: 'เงินเดือนเดิมผิด',
  })
  const officer = (await at.client.getJson(at.address)).json()
  t.true(officer.history.events[0].note.includes('25,470'))
  t.true(officer.history.events[0].note.includes('เข้ารหัสไว้'))
  t.true(officer.history.events[0].note.includes('เงินเดือนเดิมผิด'))
  t.is(officer.identity.masked, `x-xxxx-xxxxx-${fakeNationalId(5).slice(10, 12)}-${fakeNationalId(5).slice(12)}`)
  const {cookie} = await createTestPerson(at.deps, {roles: ['unit-head'], unitId: at.unitId})
  const head = await at.client.as(cookie).getJson(at.address)
  t.true(head.json().history.events[0].note.includes('777'))
  for (const hidden of ['25,470', '27,000', 'เข้ารหัสไว้', 'เงินเดือนเดิมผิด']) t.false(head.text.includes(hidden), hidden)
})

test('the personnel file and its forms render in English, including pending changes, errors and conflicts', async (t) => {
  const at = await hrOffice(t)
  const shown = await readCorrectionFormValues(at.client, at.official.id)
  await postOfficialCorrection(at.client, at.official.id, {
    salary: '99,000',
    unusualConfirmed: 'yes',
    salaryManner: 'correction',
    absentSince: '4/1/2570',
    onProbationSince: '1/10/2569',
    probationExtended: 'yes',
    positionNumber: '1',
    postingManner: 'correction',
  })
  await postOfficialCorrection(at.client, at.official.id, {
    status: 'ช่วยราชการ',
    statusManner: 'change',
    statusSince: '1/5/2570',
  })
  await insertOfficialFromForm(at.deps, 2, at.unitId, {positionNumber: '1'})
  const english = async (answer: ReturnType<typeof at.client.get>, word: string) => {
    const {text} = await answer
    t.true(text.includes(word), word)
    t.deepEqual(await listHtmlValidationErrors(text), [])
  }
  await english(at.client.get(`${at.address}?lang=en`), 'Someone else also holds position number 1')
  await english(at.client.get('/personnel/officials/new?lang=en'), 'Add the official')
  await english(at.client.get(`${at.address}/correction?lang=en`), 'Save the correction')
  await english(at.client.post(`${at.address}/revelation?lang=en`), 'The number is shown only once')
  await english(at.client.post(`${at.address}/correction?lang=en`, {...shown, surname: 'ใหม่'}), 'You entered')
  await english(
    at.client.post('/personnel/officials?lang=en', filledForm(3, at.unitId, {positionType: 'ทั่วไป'})),
    'Level: ',
  )
})
