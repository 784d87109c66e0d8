import test from 'ava'
import {asUntypedDatabase, type Deps} from '#core'
import {newId} from '#lib'
import {listSeatsOnDate} from '#modules/committee/meeting/seat.store.ts'
import {columnsReferencingOfficials} from '#modules/personnel/duplicate/references.ts'
import {loadOfficialDatedRows} from '#modules/personnel/official/official-file.store.ts'
import {listServiceBreaksFromFile} from '#modules/personnel/official/tenure/index.ts'
import {verifyTrail} from '#services/seals'
import type {Client} from '../../../support/app.ts'
import {serve} from '../../../support/app.ts'
import {onceOf} from '../../../support/database.ts'
import {createSeededTestDeps, exampleProvince} from '../../../support/example.ts'
import {insertTestCommittee, insertTestMember} from '../../../support/modules/committee/committees.ts'
import {setUpComplaintCaseOffice} from '../../../support/modules/integrity/dockets.ts'
import {
  loadOfficialAppraisal,
  openTestAppraisalRound,
  setUpAppraisalOffice,
} from '../../../support/modules/performance/appraisals.ts'
import {setUpPersonnelOrderOffice} from '../../../support/modules/personnel/hr-desk.ts'
import {
  insertOfficialFromForm,
  newOfficialInput,
  postOfficialCorrection,
} from '../../../support/modules/personnel/official-form.ts'
import {insertTestOfficial} from '../../../support/modules/personnel/officials.ts'
import {listHtmlValidationErrors} from '../../../support/pages/html.ts'
import {createTestPerson, signedInClient} from '../../../support/people.ts'
import {listTodayRows} from '../../../support/services/tasks.ts'

const officials = '/personnel/officials'
const merger = (kept: string, other: string) => `${officials}/${kept}/merger/${other}`
const voiding = (id: string) => `${officials}/${id}/voiding`
const reason = 'พิมพ์เลขประจำตัวผิด'
const scan = {field: 'document', name: 'กพ7.pdf', bytes: Buffer.from('%PDF-1.4\n%%EOF\n')}

async function confirm(hr: Client, path: string) {
  const {version} = (await hr.getJson(path)).json().form
  return hr.post(path, {reason, version: String(version)})
}

/** Lists the columns, as `table.column`, that still reference the official. */
async function naming({db}: Deps, id: string): Promise<string[]> {
  const found = []
  for (const {table, column} of columnsReferencingOfficials) {
    const rows = asUntypedDatabase(db).selectFrom(table as 'any')
    if (await rows.select(column).where(column, 'like', `%${id}%`).executeTakeFirst()) found.push(`${table}.${column}`)
  }
  return found
}

test('merging two personnel files moves history, orders, documents and the account, and redirects the old URL', async (t) => {
  const {deps, hr, as, treasury, official, page, inForce, file} = await setUpPersonnelOrderOffice(t)
  await postOfficialCorrection(hr, official.id, {phone: ''})
  const other = await insertOfficialFromForm(deps, 2, treasury, {phone: '042-222-222', positionSince: '1/10/2560'})
  const order = await inForce({}, {officialId: other.id, toSalary: '26,000'})
  t.is((await hr.upload(`${officials}/${other.id}/documents`, {}, scan)).status, 303)
  const himself = await as({officialId: other.id})
  t.is((await himself.get(`${officials}/${official.id}`)).status, 404)
  const path = merger(official.id, other.id)
  for (const list of [`${officials}/duplicates`, `${officials}/duplicates?of=${official.id}`])
    t.like(await page(list), {pairs: [{href: path}]})
  const preview = await page(path)
  t.like(
    preview.values.find(({label}: {label: string}) => label === 'เงินเดือน'),
    {kept: '25,470', other: '26,000', next: '26,000'},
  )
  t.deepEqual(await listHtmlValidationErrors((await hr.get(path)).text), [])
  t.is((await hr.post(path, {version: preview.form.version})).status, 422)
  const trail = () => deps.db.selectFrom('event').selectAll().orderBy('id').execute()
  const before = await trail()

  t.is((await confirm(hr, path)).location, `${officials}/${official.id}`)
  t.like(await file(), {salary: 2_600_000, phone: '042-222-222', nationalIdIndex: official.nationalIdIndex})
  t.is(await file(other.id), undefined)
  t.deepEqual(await naming(deps, other.id), [])
  const {posting} = await loadOfficialDatedRows(deps.db, official.id)
  t.like(posting, [
    {validFrom: '2022-04-01', supersededAt: null},
    {validFrom: '2017-10-01', supersededAt: null},
  ])
  const merged = await hr.get(`${officials}/${official.id}`)
  for (const part of [order, scan.name, `${officials}/former/${other.id}`]) t.true(merged.text.includes(part), part)
  t.is((await himself.get(`${officials}/${official.id}`)).status, 200)
  t.is((await hr.get(`${officials}/${other.id}`)).location, `${officials}/${official.id}`)
  t.is((await (await as({roles: ['administrator']})).get(`${officials}/${other.id}`)).status, 404)
  t.regex((await hr.get(`${officials}/former/${other.id}`)).text, /ปิดแฟ้มประวัติ.*ปรับข้อมูลตามคำสั่ง/s)
  t.deepEqual((await trail()).slice(0, before.length), before)
  t.like(await verifyTrail(deps), {problems: []})

  const third = await insertOfficialFromForm(deps, 3, treasury)
  await confirm(hr, merger(third.id, official.id))
  t.is((await hr.get(`${officials}/${other.id}`)).location, `${officials}/${third.id}`)
})

test('merging the two files of a returning official gives two periods of service, whichever file survives', async (t) => {
  const {deps, hr, treasury, file} = await setUpPersonnelOrderOffice(t)
  for (const number of [2, 4]) {
    const old = await insertOfficialFromForm(deps, number, treasury, {positionSince: '1/10/2555', salary: '18,000'})
    await postOfficialCorrection(hr, old.id, {status: 'พ้นจากราชการ', statusManner: 'change', statusSince: '1/10/2560'})
    const again = await insertOfficialFromForm(deps, number + 1, treasury, {enteredOn: '1/4/2565'})
    const [kept, other] = number === 2 ? [old.id, again.id] : [again.id, old.id]
    t.is((await confirm(hr, merger(kept, other))).status, 303)
    const present = {status: 'ปฏิบัติราชการ', salary: 2_547_000, positionNumber: again.positionNumber}
    t.like(await file(kept), {enteredOn: '2012-10-01', ...present})
    const {status} = await loadOfficialDatedRows(deps.db, kept)
    t.deepEqual(listServiceBreaksFromFile('2012-10-01', status), [{from: '2017-10-01', backOn: '2022-04-01'}])
  }
})

test('a merger of incompatible files is rejected with advice on what to do', async (t) => {
  const {deps, hr, as, treasury, official, page, file} = await setUpPersonnelOrderOffice(t)
  await as({officialId: official.id})
  const withAccount = await insertOfficialFromForm(deps, 2, treasury)
  await as({officialId: withAccount.id})
  const auditor = await insertOfficialFromForm(deps, 6, treasury)
  const recorded = {recordedAt: deps.clock.now(), recordedByName: 'ก', acknowledgedOn: '2026-10-01'}
  await deps.db
    .insertInto('auditorAcknowledgement')
    .values({id: newId(), officialId: auditor.id, ...recorded})
    .execute()
  for (const [{id}, why] of [
    [withAccount, /บัญชีผู้ใช้: ทั้งสองแฟ้มมีรายการนี้/],
    [await insertOfficialFromForm(deps, 3, treasury, {firstName: 'อื่น', birthDate: '6/3/2531'}), /ชื่อและวันเกิดไม่ตรงกัน/],
    [await insertOfficialFromForm(deps, 4, treasury, {status: 'พ้นจากราชการ'}), /แฟ้มหนึ่งระบุว่าผู้นี้ย้ายออกหรือพ้นจากราชการแล้ว/],
    [await insertOfficialFromForm(deps, 5, treasury, {personnelType: 'พนักงานราชการ'}), /ประเภทบุคลากรของสองแฟ้มต่างกัน/],
    [auditor, /โปรดเลือกคงแฟ้มนั้นไว้แทน/],
  ] as const) {
    t.false((await page(merger(official.id, id))).isPossible)
    const {status, text} = await confirm(hr, merger(official.id, id))
    t.is(status, 409)
    t.regex(text, why)
    t.truthy(await file(id))
  }
  t.is((await hr.get(merger(official.id, official.id))).status, 404)
  t.is((await confirm(hr, merger(auditor.id, official.id))).status, 303)
})

test('only the head of HR can merge or void files, but not their own file or a file changed since the preview', async (t) => {
  const {deps, hr, as, named, treasury, official, page, file} = await setUpPersonnelOrderOffice(t)
  const other = await insertOfficialFromForm(deps, 2, treasury)
  const paths = [merger(official.id, other.id), merger(other.id, official.id), voiding(other.id)]
  for (const [who, status] of [
    [await as({roles: ['hr-officer']}), 403],
    [await as({roles: ['hr-head'], unitId: named('สำนักงานวัฒนธรรมจังหวัดมุกดาหาร').id}), 404],
  ] as const)
    for (const path of paths) t.is((await who.post(path, {reason, version: '2'})).status, status)
  const himself = await as({roles: ['hr-head'], officialId: other.id})
  for (const path of paths) t.is((await himself.post(path, {reason, version: '2'})).status, 403)
  for (const path of [merger(other.id, official.id), voiding(official.id)]) {
    const {version} = (await page(path)).form
    await postOfficialCorrection(hr, official.id, {education: `ปริญญาโท ${path.length}`})
    const {status, text} = await hr.post(path, {reason, version})
    t.is(status, 409)
    t.true(text.includes(reason), 'what was typed is kept')
  }
  t.truthy(await file())
})

test('when both files appear in one order, the surviving file’s entry is kept, and the preview says so', async (t) => {
  const {deps, hr, treasury, official, page, draft, enforce, file} = await setUpPersonnelOrderOffice(t)
  const other = await insertOfficialFromForm(deps, 2, treasury)
  const order = await draft({}, {toSalary: '26,000'})
  await hr.post(`${order}/lines`, {officialId: other.id, toSalary: '27,000'})
  await enforce(order)
  t.regex((await hr.get(merger(official.id, other.id))).text, /รายชื่อในคำสั่ง 1 รายการ/)
  t.is((await confirm(hr, merger(official.id, other.id))).status, 303)
  t.is((await page(order)).lines.length, 1)
  t.is((await file())?.salary, 2_600_000)
})

test('an order issued before a merger still shows its salary to HR', async (t) => {
  const {deps, hr, as, treasury, official, page} = await setUpPersonnelOrderOffice(t)
  const other = await insertOfficialFromForm(deps, 2, treasury)
  const order = (await hr.post('/personnel/orders', {kind: 'salary', subject: 'เลื่อน', effectiveOn: '10/1/2570'}))
    .location
  await hr.post(`${order}/lines`, {officialId: other.id, toSalary: '26,000'})
  const governor = await as({roles: ['governor']})
  const paper = (await hr.post(`${order}/proposal`, {route: 'governor'})).location
  await governor.post(`${paper}/signature`, {outcome: 'approve', version: '1'})
  const {version} = await deps.db.selectFrom('personnelOrder').select('version').executeTakeFirstOrThrow()
  const signed = {manner: 'next', signedByName: 'นายก', signedByPost: 'ผู้ว่าราชการจังหวัด', orderedOn: '15/1/2570'}
  await hr.post(`${order}/issue`, {...signed, version: String(version)})
  t.truthy(await deps.db.selectFrom('issuedPaper').select('id').where('kind', '=', 'order').executeTakeFirst())
  await confirm(hr, merger(official.id, other.id))
  t.regex((await page(`${order}/print`)).document.opening, /26,000/)
})

test('a merger drops an unscored appraisal in favour of the other file’s, and is rejected if both are scored', async (t) => {
  const office = await setUpAppraisalOffice(t)
  const {deps, hr, official} = office
  const {unitId} = await deps.db
    .selectFrom('official')
    .selectAll()
    .where('id', '=', official.id)
    .executeTakeFirstOrThrow()
  const other = await insertTestOfficial(deps, unitId, {firstName: 'วีระ', surname: 'ขยันยิ่ง'})
  const round = await openTestAppraisalRound(t, office)
  const {form} = await loadOfficialAppraisal(deps, other)
  const own = (await loadOfficialAppraisal(deps, official.id)).form
  await deps.db.updateTable('appraisal').set({state: 'told', toldOn: '2027-04-05'}).execute()
  t.is((await confirm(hr, merger(official.id, other))).status, 409)
  await deps.db.updateTable('appraisal').set({state: 'under-way', toldOn: null}).where('id', '=', own.id).execute()
  t.is((await confirm(hr, merger(official.id, other))).status, 303)
  const after = await loadOfficialAppraisal(deps, official.id)
  t.is(after.form.id, form.id)
  t.like(after.shares, [{officialId: official.id}])
  t.is((await deps.db.selectFrom('appraisalRound').select('state').executeTakeFirst())?.state, 'told')
  t.is((await hr.get(round)).status, 200)
})

test('merging an accused’s personnel file into the case officer’s updates the case without revealing it, and removes the officer’s access', async (t) => {
  const {deps, treasury, head, officer, docket} = await setUpComplaintCaseOffice(t)
  const other = await insertTestOfficial(deps, treasury, {firstName: 'อุทัย', surname: 'รับเรื่อง'})
  const path = merger(officer.officialId, other)
  const seen = () =>
    Promise.all(
      [path, voiding(other)].map(async (each) => {
        const {form: _, layout: __, ...page} = (await head.getJson(each)).json()
        return page
      }),
    )
  const without = await seen()
  const {address, id} = await docket({}, [{officialId: other}])
  t.deepEqual(await seen(), without)
  t.is((await officer.get(address)).status, 200)
  t.is((await confirm(head, path)).status, 303)
  t.is((await officer.get(address)).status, 404)
  t.is((await head.get(address)).status, 200)
  const accused = await deps.db.selectFrom('accused').select('officialId').where('docketId', '=', id).execute()
  t.deepEqual(accused, [{officialId: officer.officialId}])
  for (const page of [`${officials}/former/${other}`, `${officials}/${officer.officialId}`])
    t.false((await head.get(page)).text.includes(id))
})

test('a case officer loses access to a docket immediately when a merger shows the accused to be their relative', async (t) => {
  const {deps, treasury, head, officer, docket} = await setUpComplaintCaseOffice(t)
  const kept = await insertTestOfficial(deps, treasury, {firstName: 'น้อง', surname: 'ต่างสกุล'})
  const other = await insertTestOfficial(deps, treasury, {firstName: 'น้อง', surname: 'ต่างสกุล'})
  const kin = {kinship: 'sibling', relative: officer.name, neededFor: 'investigator', basis: 'แจ้งเอง'}
  t.is((await head.post(`${officials}/${kept}/entries/family`, kin)).status, 303)
  const {address} = await docket({}, [{officialId: other}])
  t.is((await officer.get(address)).status, 200)
  await confirm(head, merger(kept, other))
  t.is((await officer.get(address)).status, 404)
})

test('voiding a file deletes it with its documents, frees its national ID, and redirects its URL to the reason', async (t) => {
  const {deps, hr, as, treasury, official, file} = await setUpPersonnelOrderOffice(t)
  await hr.upload(`${officials}/${official.id}/documents`, {}, scan)
  const licence = await hr.upload(`${officials}/${official.id}/entries/licence`, {licence: 'ใบขับขี่'}, scan)
  t.is(licence.status, 303)
  t.deepEqual(await listHtmlValidationErrors((await hr.get(voiding(official.id))).text), [])
  const former = `${officials}/former/${official.id}`
  t.is((await confirm(hr, voiding(official.id))).location, former)
  t.is(await file(), undefined)
  t.deepEqual(await naming(deps, official.id), [])
  t.deepEqual(await deps.db.selectFrom('file').select('id').execute(), [])
  t.is((await hr.get(`${officials}/${official.id}`)).location, former)
  t.true((await hr.get(former)).text.includes(reason))
  const governor = await as({roles: ['governor']})
  for (const path of [former, `${officials}/${official.id}`]) t.is((await governor.get(path)).status, 404)
  t.is((await hr.post(officials, newOfficialInput(1, treasury))).status, 303)
})

test('a complaint case follows the accused to their other file when the duplicate is voided', async (t) => {
  const {deps, treasury, head, docket} = await setUpComplaintCaseOffice(t)
  const person = {firstName: 'อุทัย', surname: 'มีสองแฟ้ม', birthDate: '1980-02-03'}
  const kept = await insertTestOfficial(deps, treasury, person)
  const duplicate = await insertTestOfficial(deps, treasury, person)
  const invented = await insertTestOfficial(deps, treasury, {...person, birthDate: '1990-02-03'})
  for (const [officialId, expected] of [
    [duplicate, kept],
    [invented, null],
  ] as const) {
    const {id} = await docket({}, [{officialId}])
    t.is((await confirm(head, voiding(officialId))).status, 303)
    const accused = await deps.db.selectFrom('accused').select('officialId').where('docketId', '=', id).execute()
    t.deepEqual(accused, [{officialId: expected}])
  }
})

test('an entry that both files hold counts once after a merger, and keeps its attachment', async (t) => {
  const {deps, hr, treasury, official} = await setUpPersonnelOrderOffice(t)
  const other = await insertOfficialFromForm(deps, 2, treasury)
  const licences = (id: string) => `${officials}/${id}/entries/licence`
  await hr.post(licences(official.id), {licence: 'ใบขับขี่'})
  await hr.upload(licences(other.id), {licence: 'ใบขับขี่'}, scan)
  await hr.post(licences(other.id), {licence: 'ใบอนุญาตว่าความ'})
  t.is((await confirm(hr, merger(official.id, other.id))).status, 303)
  const entries = await deps.db
    .selectFrom('officialEntry')
    .selectAll()
    .where('supersededAt', 'is', null)
    .orderBy('id')
    .execute()
  t.deepEqual(
    entries.map(({details}) => JSON.parse(details).licence),
    ['ใบขับขี่', 'ใบอนุญาตว่าความ'],
  )
  t.deepEqual(await deps.db.selectFrom('file').select('subjectId').execute(), [{subjectId: entries[0]?.entryId}])
})

test('a file that an order or an account references cannot be voided', async (t) => {
  const {deps, hr, official, draft, file} = await setUpPersonnelOrderOffice(t)
  await draft({}, {toSalary: '26,000'})
  await createTestPerson(deps, {officialId: official.id})
  const {status, text} = await confirm(hr, voiding(official.id))
  t.is(status, 409)
  t.regex(text, /บัญชีผู้ใช้: มีรายการที่อ้างถึง.*รายชื่อในคำสั่ง: มีรายการที่อ้างถึง/s)
  t.truthy(await file())
})

test('a docket does not prevent voiding the accused’s file, and keeps the accused’s name', async (t) => {
  const {deps, treasury, head, officer, docket} = await setUpComplaintCaseOffice(t)
  const id = await insertTestOfficial(deps, treasury, {firstName: 'ไม่มี', surname: 'ตัวตน'})
  const {address} = await docket({}, [{officialId: id}])
  t.is((await confirm(head, voiding(id))).status, 303)
  t.deepEqual(await naming(deps, id), [])
  t.regex((await officer.get(address)).text, /ไม่มี ตัวตน/)
})

onceOf(test)(
  'officials of the example province who have an account, a committee seat or a docket can be merged into a new file',
  async (t) => {
    const deps = await createSeededTestDeps(t, exampleProvince)
    const hr = await signedInClient(deps, await serve(t, deps), 'hr-head')
    const {db} = deps
    const barred = db.selectFrom('auditorAcknowledgement').select('officialId')
    const own = db.selectFrom('account').select('officialId').where('accountName', '=', 'hr-head')
    const rows = await db
      .selectFrom('official')
      .selectAll()
      .where((where) =>
        where.or(
          (['account', 'accused', 'committeeMember'] as const).map((table) =>
            where('id', 'in', db.selectFrom(table).select('officialId')),
          ),
        ),
      )
      .where('id', 'not in', barred)
      .where('id', 'not in', own)
      .execute()
    t.true(rows.length > 10)
    for (const {id, unitId, firstName, surname, status, personnelType, enteredOn, birthDate, retiresOn} of rows) {
      const kept = await insertTestOfficial(deps, unitId, {
        firstName,
        surname,
        status,
        personnelType,
        enteredOn,
        birthDate,
        retiresOn,
      } as object)
      t.is((await confirm(hr, merger(kept, id))).status, 303, firstName)
      t.deepEqual(await naming(deps, id), [])
      t.is((await hr.get(`${officials}/${kept}`)).status, 200)
    }
  },
)

test('a merger that gives one person two different seats is accepted, and the committee’s secretary gets a task', async (t) => {
  const {deps, hr, as, province, treasury, official} = await setUpPersonnelOrderOffice(t)
  const other = await insertOfficialFromForm(deps, 2, treasury)
  const committeeId = await insertTestCommittee(deps, province)
  await insertTestMember(deps, committeeId, {officialId: official.id, capacity: 'elected'})
  await insertTestMember(deps, committeeId, {officialId: other.id, capacity: 'expert'})
  const secretary = await as({roles: ['committee-secretary']})
  const listTasks = async () =>
    (await listTodayRows(secretary)).filter(({href}) => href === `/committees/${committeeId}`)
  const before = await listTasks()
  t.is((await confirm(hr, merger(official.id, other.id))).status, 303)
  t.is((await listTasks()).length, before.length + 1)
})

test('a committee seat that both files hold is one seat after a merger, and keeps the attendance of both', async (t) => {
  const {deps, hr, as, province, treasury, official} = await setUpPersonnelOrderOffice(t)
  const other = await insertOfficialFromForm(deps, 2, treasury)
  const committeeId = await insertTestCommittee(deps, province)
  const seat = (officialId: string, more = {}) => insertTestMember(deps, committeeId, {officialId, ...more})
  const formerTerm = await seat(other.id, {fromDay: '2022-01-01', endedOn: '2023-01-01'})
  const kept = await seat(official.id)
  const memberId = await seat(other.id, {fromDay: '2025-01-01'})
  const secretary = await as({roles: ['committee-secretary']})
  const plan = {committeeId, heldOn: '20/1/2570', startsAt: '09:30', place: 'ห้อง 1'}
  t.is((await secretary.post('/meetings', plan)).status, 303)
  const {id: meetingId} = await deps.db.selectFrom('meeting').select('id').executeTakeFirstOrThrow()
  const arrival = {id: newId(), meetingId, memberId, arrivedAt: deps.clock.now(), version: 1}
  await deps.db.insertInto('attendance').values(arrival).execute()
  t.is((await confirm(hr, merger(official.id, other.id))).status, 303)
  const seatsOn = async (day: string) =>
    (await listSeatsOnDate(deps.db, committeeId, day)).map(({id, counts}) => ({id, counts}))
  t.deepEqual(await seatsOn('2027-01-20'), [{id: kept, counts: true}])
  t.deepEqual(await seatsOn('2022-06-01'), [{id: formerTerm, counts: true}])
  t.deepEqual(await deps.db.selectFrom('attendance').select('memberId').execute(), [{memberId: kept}])
})
