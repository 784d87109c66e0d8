import test, {type ExecutionContext} from 'ava'
import {importOfficials} from '#modules/personnel'
import {loadDatedRowsInForce} from '#modules/personnel/official/moment/moment.store.ts'
import {runJobs} from '#services/jobs'
import {serve, testDeps} from '../../../support/app.ts'
import {consoleCaller} from '../../../support/console.ts'
import {type Fields, postOfficialCorrection} from '../../../support/modules/personnel/official-form.ts'
import {buildPersonnelWorkbook, personnelWorkbookRow} from '../../../support/modules/personnel/personnel-file.ts'
import {insertExampleUnits} from '../../../support/modules/personnel/province.ts'
import {listHtmlValidationErrors} from '../../../support/pages/html.ts'
import {openRenderedForm} from '../../../support/pages/long-form.ts'
import {createTestPerson} from '../../../support/people.ts'
import {createApiClient} from '../../../support/services/tokens.ts'

type Cells = NonNullable<Parameters<typeof personnelWorkbookRow>[1]>

const promoted = {positionLevel: 'ชำนาญการพิเศษ', salary: 26_000, status: 'ช่วยราชการ'}
const before = ['ชำนาญการ', 2_547_000, 'ปฏิบัติราชการ']
const after = ['ชำนาญการพิเศษ', 2_600_000, 'ช่วยราชการ']

async function register(t: ExecutionContext, first: Cells = {}) {
  const deps = await testDeps(t)
  const unitId = (await insertExampleUnits(deps)).id('จังหวัดมุกดาหาร')
  const hr = (await serve(t, deps)).as((await createTestPerson(deps, {roles: ['hr-head'], unitId})).cookie)
  const workbook = (cells: Cells) => buildPersonnelWorkbook([personnelWorkbookRow(1, {...first, ...cells})])
  const command = async (cells: Cells) => importOfficials(deps, await consoleCaller(deps), await workbook(cells))
  await command({})
  const {id} = await deps.db.selectFrom('official').select('id').executeTakeFirstOrThrow()
  const rowOn = async (table: Parameters<typeof loadDatedRowsInForce>[1], day: string) =>
    (await loadDatedRowsInForce(deps.db, table, [id], day)).get(id)
  async function preview(cells: Cells) {
    const file = {field: 'file', name: 'ก.xlsx', bytes: await workbook(cells)}
    const path = String((await hr.upload('/personnel/imports', {}, file)).location).split('?')[0] ?? ''
    await runJobs(deps)
    async function post(noun: string, typed: Fields = {}) {
      const {version} = (await hr.getJson(path)).json()
      const answer = await hr.post(`${path}/${noun}`, {version: String(version), ...typed})
      await runJobs(deps)
      return answer
    }
    async function chooseWorkbook() {
      const {action, form, questions} = (await hr.getJson(path)).json().reading
      await hr.post(action, {version: String(form.version), [questions[0].field.name]: 'workbook'})
      await runJobs(deps)
    }
    return {post, chooseWorkbook, html: (await hr.get(path)).text}
  }
  return {
    deps,
    hr,
    id,
    command,
    preview,
    rowOn,
    valuesOn: async (day: string) => [
      (await rowOn('officialPosting', day))?.positionLevel,
      (await rowOn('officialSalary', day))?.salary,
      (await rowOn('officialStatus', day))?.status,
    ],
  }
}

test('an import that changes only the level leaves the staff list of an earlier year as it was', async (t) => {
  const {hr, command} = await register(t)
  t.like(await command({positionLevel: 'ชำนาญการพิเศษ'}), {changed: 1, questions: {length: 0}})
  const listed = async (query: string) =>
    JSON.stringify((await hr.getJson(`/personnel/officials${query}`)).json().items)
  t.regex(await listed(''), /ชำนาญการพิเศษ/)
  t.regex(await listed('?asOf=2023-06-01'), /ชำนาญการ(?!พิเศษ)/)
  t.like(await command({positionLevel: 'ชำนาญการพิเศษ'}), {unchanged: 1})
})

test('the preview asks once for the date of the changes, and undoing the import restores the history', async (t) => {
  const {preview, valuesOn} = await register(t)
  t.notRegex((await preview({phone: '042-111-111'})).html, /name="since"/)
  const {html, post} = await preview(promoted)
  t.is(html.match(/name="since"/g)?.length, 1)
  t.deepEqual(await listHtmlValidationErrors(html), [])
  for (const since of ['1/10/2570', 'soon'])
    t.regex((await post('application', {manner: 'change', since})).text, /id="f-since-error"/)
  t.is((await post('application', {manner: 'change', since: '1/10/2569'})).status, 303)
  t.deepEqual([await valuesOn('2026-09-30'), await valuesOn('2026-10-01')], [before, after])
  await post('reversal')
  t.deepEqual(await valuesOn('2026-10-01'), before)
})

test('an import replaces past values only if HR says that it is a correction', async (t) => {
  const {preview, valuesOn} = await register(t)
  await (await preview(promoted)).post('application', {manner: 'correction'})
  t.deepEqual(await valuesOn('2023-06-01'), after)
})

test('a position date in a workbook does not move a promotion back over the earlier position', async (t) => {
  const {command, valuesOn} = await register(t)
  await command({...promoted, positionSince: '2026-10-01'})
  t.like(await command({...promoted, positionSince: '2020-01-01'}), {changed: 1})
  t.deepEqual(await valuesOn('2023-06-01'), before)
})

test('a new staff category is a change from a date in an import, and the edit form asks which it is', async (t) => {
  const {hr, id, command, rowOn} = await register(t, {
    personnelType: 'พนักงานราชการ',
    positionType: null,
    positionLevel: null,
  })
  const personnelType = 'ลูกจ้างประจำ'
  t.regex((await postOfficialCorrection(hr, id, {personnelType})).text, /id="f-postingManner-error"/)
  t.like(await command({personnelType}), {changed: 1})
  t.like(await rowOn('officialPosting', '2023-06-01'), {formerPersonnelType: 'พนักงานราชการ'})
})

test('a program that sends a new staff category without a manner changes it from today', async (t) => {
  const employee = {personnelType: 'พนักงานราชการ', positionType: null, positionLevel: null}
  const {hr, id, rowOn} = await register(t, employee)
  const body = {personnelType: 'ลูกจ้างประจำ', reason: 'เปลี่ยนประเภท'}
  t.is((await (await createApiClient(hr)).postJson(`/personnel/officials/${id}/correction`, body)).status, 200)
  t.like(await rowOn('officialPosting', '2023-06-01'), {formerPersonnelType: 'พนักงานราชการ'})
})

async function registerWithNames(t: ExecutionContext) {
  const office = await register(t, {surname: 'สกุลเดิม'})
  const list = async (query: string) => (await office.hr.getJson(`/personnel/officials?${query}`)).json().items
  return {
    ...office,
    surnameOn: async (day: string) => /สกุล(เดิม|ใหม่|ที่สาม)/.exec(JSON.stringify(await list(`asOf=${day}`)))?.[1],
    listEntries: async () =>
      (
        await office.deps.db
          .selectFrom('officialEntry')
          .selectAll()
          .where('supersededAt', 'is', null)
          .orderBy('entryId')
          .execute()
      ).map(({entryId, validFrom, details}) => ({entryId, validFrom, ...JSON.parse(details)})),
    finds: async (text: string) => (await list(`q=${encodeURIComponent(text)}`)).length > 0,
  }
}

test('an imported change of name leaves earlier staff lists as they were, until the import is undone', async (t) => {
  const {hr, id, preview, surnameOn, finds} = await registerWithNames(t)
  const {html, post} = await preview({surname: 'สกุลใหม่'})
  t.deepEqual([html.includes('name="since"'), html.includes('name="correctsNames"')], [true, false])
  await post('application', {manner: 'change', since: '1/10/2569'})
  t.deepEqual([await surnameOn('2026-09-30'), await surnameOn('2026-10-01')], ['เดิม', 'ใหม่'])
  t.deepEqual([await finds('สกุลเดิม'), await finds('สกุลใหม่')], [true, true])
  for (const page of ['', '/entries/name', '/record'])
    t.regex((await hr.get(`/personnel/officials/${id}${page}`)).text, /สกุลใหม่/, page)
  await post('reversal')
  t.deepEqual([await surnameOn('2026-09-30'), await surnameOn('2026-10-01')], ['เดิม', 'เดิม'])
  t.deepEqual([await finds('สกุลเดิม'), await finds('สกุลใหม่')], [true, false])
})

test('an imported change of name does not start before the previous one', async (t) => {
  const {command, preview, surnameOn, finds} = await registerWithNames(t)
  await command({surname: 'สกุลใหม่'})
  await (await preview({surname: 'สกุลที่สาม'})).post('application', {manner: 'change', since: '1/10/2569'})
  t.deepEqual([await surnameOn('2027-01-14'), await surnameOn('2027-01-15')], ['เดิม', 'ที่สาม'])
  t.true(await finds('สกุลใหม่'), 'the name in between stays in the history')
})

test('a change of name is removed when a correction restores the former name', async (t) => {
  const {hr, id, preview, listEntries} = await registerWithNames(t)
  await (await preview({surname: 'สกุลใหม่'})).post('application', {manner: 'change', since: '1/10/2569'})
  t.is((await listEntries()).length, 1)
  t.is((await postOfficialCorrection(hr, id, {surname: 'สกุลเดิม', unusualConfirmed: 'yes'})).status, 303)
  t.deepEqual(await listEntries(), [])
})

test('undoing the import that restored a former name brings the change of name back', async (t) => {
  const {preview, listEntries, surnameOn} = await registerWithNames(t)
  await (await preview({surname: 'สกุลใหม่'})).post('application', {manner: 'change', since: '1/10/2569'})
  const {post, chooseWorkbook} = await preview({surname: 'สกุลเดิม'})
  await chooseWorkbook()
  await post('application', {manner: 'correction'})
  t.deepEqual(await listEntries(), [])
  await post('reversal')
  t.deepEqual([await surnameOn('2026-09-30'), await surnameOn('2026-10-01')], ['เดิม', 'ใหม่'])
})

test('a backdated change of name that does not fit the history raises a question', async (t) => {
  const {hr, id, preview, listEntries} = await registerWithNames(t)
  await (await preview({surname: 'สกุลใหม่'})).post('application', {manner: 'change', since: '1/10/2569'})
  const add = async (formerSurname: string, newSurname: string) => {
    const [{formerTitle, formerFirstName}] = await listEntries()
    const same = {formerTitle, formerFirstName, newTitle: formerTitle, newFirstName: formerFirstName}
    const typed = {...same, formerSurname, newSurname, nameCause: 'choice', validFrom: '1/6/2569', confirmed: 'none'}
    return hr.post(`/personnel/officials/${id}/entries/name`, typed)
  }
  t.regex((await add('สกุลใหม่', 'สกุลที่สาม')).text, /ชื่อเดิมคือ[^<]*สกุลเดิม แต่[^<]*สกุลที่สาม/)
  t.is((await add('สกุลแรก', 'สกุลเดิม')).status, 303)
})

test('HR can correct the spelling of names in the import that promotes people', async (t) => {
  const {preview, surnameOn, valuesOn} = await registerWithNames(t)
  const {html, post} = await preview({...promoted, surname: 'สกุลใหม่'})
  t.regex(html, /name="correctsNames"/)
  await post('application', {manner: 'change', since: '1/10/2569', correctsNames: 'yes'})
  t.deepEqual([await surnameOn('2023-06-01'), await valuesOn('2023-06-01')], ['ใหม่', before])
})

test('a corrected name is corrected in the history of names, by an import, its undoing and the edit form', async (t) => {
  const {hr, id, preview, surnameOn, listEntries, finds} = await registerWithNames(t)
  await (await preview({surname: 'สกุลใหม่'})).post('application', {manner: 'change', since: '1/10/2569'})
  const {post} = await preview({surname: 'สกุลที่สาม'})
  await post('application', {manner: 'correction'})
  t.deepEqual([await surnameOn('2026-09-30'), await surnameOn('2026-10-01')], ['เดิม', 'ที่สาม'])
  await post('reversal')
  t.is(await surnameOn('2026-10-01'), 'ใหม่')
  t.is((await postOfficialCorrection(hr, id, {firstName: 'ถูกต้อง'})).status, 303)
  t.like(await listEntries(), [{formerFirstName: 'ถูกต้อง', newFirstName: 'ถูกต้อง', newSurname: 'สกุลใหม่'}])
  t.true(await finds('ถูกต้อง สกุลเดิม'))
})

test('changes of name on one day make one entry, which starts no earlier than the first appointment', async (t) => {
  const {deps, preview, listEntries} = await registerWithNames(t)
  const early = {manner: 'change', since: '1/1/2500'}
  await (await preview({surname: 'สกุลใหม่'})).post('application', early)
  const [first] = await listEntries()
  const {post} = await preview({surname: 'สกุลใหม่', firstName: 'ชื่อใหม่'})
  await post('application', early)
  const {enteredOn} = await deps.db.selectFrom('official').select('enteredOn').executeTakeFirstOrThrow()
  t.deepEqual(await listEntries(), [{...first, validFrom: enteredOn, newFirstName: 'ชื่อใหม่'}])
  await post('reversal')
  t.deepEqual(await listEntries(), [first])
})

test('an import cannot be undone after HR has completed its change of name', async (t) => {
  const {hr, id, preview, listEntries} = await registerWithNames(t)
  const {post} = await preview({surname: 'สกุลใหม่'})
  await post('application', {manner: 'change', since: '1/10/2569'})
  const [{entryId}] = await listEntries()
  const form = await openRenderedForm(hr, `/personnel/officials/${id}/entries/name/${entryId}/correction`)
  t.is(await form.submit({nameCause: 'marriage', reason: 'เพิ่มสาเหตุ'}), 'saved')
  const {location} = await post('reversal')
  t.like(await listEntries(), [{nameCause: 'marriage', newSurname: 'สกุลใหม่'}])
  t.regex((await hr.get(String(location))).text, /ย้อนกลับการนำเข้าไม่ได้.*แถวที่ \d+ [^<]*สกุลใหม่</s)
})
