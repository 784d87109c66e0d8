import test, {type ExecutionContext} from 'ava'
import {translator} from '#core'
import {newId, readText} from '#lib'
import {maxDaysOutForSignature} from '#services/documents'
import {addDays} from '#thai'
import {countQueries} from '../../support/databases/queries.ts'
import {postAndAssertAccepted} from '../../support/modules/audit/audit-plans.ts'
import {
  planEngagement,
  setUpEngagementWithUsers,
  submitLinkedForm,
} from '../../support/modules/audit/engagement-walk.ts'
import {agendaItemInput, postAcceptedForm, setUpMeetingForToday} from '../../support/modules/committee/meetings.ts'
import {setUpDisciplinaryInquiryOffice} from '../../support/modules/integrity/inquiries.ts'
import {insertTestOfficial} from '../../support/modules/personnel/officials.ts'
import {listHtmlValidationErrors} from '../../support/pages/html.ts'
import {readApprovalPage} from '../../support/services/paper-office.ts'
import {setUpPaperSigningOffice} from '../../support/services/pen-office.ts'

const list = '/decisions/paper'

type Row = {title: string; at: string; since: string; state: string; href: string; form: string}
const listRows = async (who: Parameters<typeof readApprovalPage>[0]): Promise<Row[]> =>
  (await readApprovalPage(who, list)).items

async function draftOrder(t: ExecutionContext) {
  const office = await setUpPaperSigningOffice(t)
  const province = {unitId: office.id('จังหวัดมุกดาหาร')}
  const hr = await office.staff('hr-head', 'ฝ่ายบุคคล', province)
  const front = await office.staff('front-office', 'หน้าห้องผู้ว่า', province)
  const heading = {kind: 'relocate', subject: 'ย้ายข้าราชการไปคลังจังหวัด', effectiveOn: '1/2/2570'}
  const order = (await hr.client.post('/personnel/orders', heading)).location?.split('?')[0] ?? ''
  const officialId = await insertTestOfficial(office.deps, office.home)
  await postAndAssertAccepted(t, hr, `${order}/lines`, {officialId, toUnitId: office.id('สำนักงานคลังจังหวัดมุกดาหาร')})
  const submit = () => postAndAssertAccepted(t, hr, `${order}/proposal`, {route: 'governor', note: ''})
  return {...office, hr, front, order, submit}
}

for (const [lang, guide] of [
  ['en', 'docs/help/hr.md'],
  ['th', 'docs/th/help/hr.md'],
] as const)
  test(`the steps of ${guide} lead HR from the menu to the form that records her order`, async (t) => {
    const {hr, submit} = await draftOrder(t)
    const request = await submit()
    const button = translator(lang)('decision.out.record')
    const steps = [
      ...readText(guide).matchAll(new RegExp(`\\*\\*([^*]+)\\*\\*[^*\\n]+\\*\\*${button}\\*\\* (?:beside|ที่)`, 'g')),
    ]
    t.is(steps.length, 3)
    const today = (await hr.client.get(`/?lang=${lang}`)).text
    const menu = [...today.matchAll(/class="rail-link" href="([^"]*)"(.*?)<\/a>/gs)]
    for (const [, entry = ''] of steps) {
      const href = menu.find(([, , label]) => label?.includes(entry))?.[1]
      const {text} = await hr.client.get(`${href}?lang=${lang}`)
      t.regex(text, new RegExp(`href="${request}/paper">${button}<span[^>]*>[^<]*ย้ายข้าราชการไปคลังจังหวัด`))
    }
    t.truthy((await readApprovalPage(hr, `${request}/paper`)).form.fields.signedOn)
  })

test('an order is listed once while it awaits its signature and then its number, and leaves when it is issued', async (t) => {
  const {deps, hr, front, clerk, order, submit, record, governorId} = await draftOrder(t)
  t.deepEqual(await listRows(hr), [])
  await hr.client.get(`${order}/print?copy=clean`)
  const request = await submit()
  const since = deps.clock.today()
  for (const reader of [hr, front]) {
    const rows = await listRows(reader)
    t.is(rows.length, 1)
    t.like(rows, [{href: request, form: `${request}/paper`, at: 'ผู้ว่าราชการจังหวัด', since}])
  }
  t.deepEqual(await listRows(clerk), [])
  t.deepEqual(await listHtmlValidationErrors((await hr.client.get(list)).text), [])
  t.true((await hr.client.getJson('/')).text.includes(`"${list}#documents"`))

  await record(request, {signer: governorId, outcome: 'approve', signedOn: '15/1/2570'}, front)
  t.deepEqual(await listRows(front), [])
  const rows = await listRows(hr)
  t.is(rows.length, 1)
  t.like(rows, [{href: order, form: `${order}/issue`, state: 'รอออกเลขที่', since}])
  await submitLinkedForm(t, hr, `${order}/issue`, {manner: 'next', orderedOn: since, signedBy: 'approver'})
  t.deepEqual(await listRows(hr), [])
})

test('a recalled request leaves the list, and its earlier printout does not return', async (t) => {
  const {hr, order, submit} = await draftOrder(t)
  await hr.client.get(`${order}/print?copy=clean`)
  t.like(await listRows(hr), [{href: order, state: 'พิมพ์เสนอลงนามแล้ว'}])
  await postAndAssertAccepted(t, hr, `${await submit()}/recall`, {reason: 'แก้ไข', version: '1'})
  t.deepEqual(await listRows(hr), [])
})

async function printedNotice(t: ExecutionContext) {
  const office = await setUpEngagementWithUsers(t)
  await planEngagement(t, office)
  const {chief, engagement} = office
  await chief.client.get(`${engagement}/notice/print`)
  t.deepEqual(await listRows(chief), [], 'reading a draft does not send it out')
  const print = () => chief.client.get(`${engagement}/notice/print?copy=clean`)
  await print()
  t.is((await listRows(chief)).length, 1)
  return {...office, print}
}

test('a letter that was printed for signing is listed for its authors only, until its signature is recorded', async (t) => {
  const {deps, chief, engagement, people, staff} = await printedNotice(t)
  const since = deps.clock.today()
  const rows = await listRows(chief)
  t.like(rows, [{at: 'ผู้ว่า', since, href: engagement, form: `${engagement}/notice`}])
  for (const other of [people.contact, people.hr, people.governor, await staff('front-office', 'หน้าห้อง')])
    t.deepEqual(await listRows(other), [])
  await submitLinkedForm(t, chief, rows[0]?.form ?? null, {onDay: since, letter: 'มห 0017.6/1'})
  t.deepEqual(await listRows(chief), [])
})

test('a printed letter leaves the list when its record is cancelled', async (t) => {
  const {chief, engagement} = await printedNotice(t)
  await submitLinkedForm(t, chief, `${engagement}/cancellation`, {reason: 'เลื่อนไปปีหน้า'})
  t.deepEqual(await listRows(chief), [])
})

test('old printouts cost no queries, a printout without a record is left out, and printing again lists a letter again', async (t) => {
  const {deps, chief, print} = await printedNotice(t)
  const draft = await deps.db
    .selectFrom('documentDraft')
    .selectAll()
    .where('kind', '=', 'audit-notice')
    .executeTakeFirstOrThrow()
  const queries = countQueries(deps)
  async function countListQueries() {
    await listRows(chief)
    queries.reset()
    await listRows(chief)
    return queries.count()
  }
  const few = await countListQueries()
  const copyPrintedOn = addDays(deps.clock.today(), -maxDaysOutForSignature - 1)
  const orphan = () => ({...draft, id: newId(), subjectId: newId()})
  for (const _ of [1, 2, 3, 4])
    await deps.db
      .insertInto('documentDraft')
      .values(Array.from({length: 500}, () => ({...orphan(), copyPrintedOn})))
      .execute()
  t.is(await countListQueries(), few)
  await deps.db.insertInto('documentDraft').values(orphan()).execute()
  t.is((await listRows(chief)).length, 1)
  await deps.db.updateTable('documentDraft').set({copyPrintedOn}).execute()
  t.deepEqual(await listRows(chief), [])
  await print()
  t.is((await listRows(chief)).length, 1)
})

for (const secrecy of ['', 'secret'])
  test(`the letter about ${secrecy ? 'a secret resolution is listed without' : 'an ordinary resolution is listed with'} its title`, async (t) => {
    const item = agendaItemInput({title: 'ย้ายนายปิติ', ...(secrecy && {secrecy})})
    const {deps, meeting, secretary, items} = await setUpMeetingForToday(t, {items: [item]})
    for (const page of [meeting, items[0]]) await postAcceptedForm(t, secretary, `${page}/opening`)
    await postAcceptedForm(t, secretary, `${items[0]}/resolution`, {way: 'assent', text: 'เห็นชอบ'})
    const {id} = await deps.db.selectFrom('resolution').select('id').executeTakeFirstOrThrow()
    const input = {addressee: 'นายกเทศมนตรี', text: 'จึงเรียนมาเพื่อโปรดทราบ'}
    await postAcceptedForm(t, secretary, `/resolutions/${id}/letters`, input)
    const letter = await deps.db.selectFrom('resolutionLetter').select('id').executeTakeFirstOrThrow()
    const form = `/resolutions/${id}/letters/${letter.id}`
    await secretary.get(`${form}/print?copy=clean`)
    const rows = await listRows({client: secretary})
    t.like(rows, [{form}])
    t.is(rows[0]?.title === 'เอกสารลับ', Boolean(secrecy))
    t.is(/ปิติ/.test(JSON.stringify(rows)), !secrecy)
  })

test('an unnumbered letter of a complaint case is listed without its title, for the case’s officer only, until it has a number', async (t) => {
  const office = await setUpDisciplinaryInquiryOffice(t)
  const {officer, accused} = office
  const {address, take, latest} = await office.caseOf('minor')
  await take('told', {what: 'progress', words: 'อยู่ระหว่างดำเนินการ'})
  const {id} = await latest('told')
  const findRow = async (client: typeof officer) => (await listRows({client})).find(({form}) => form.includes(id))
  const row = await findRow(officer)
  t.like(row, {title: 'เอกสารลับ', href: address})
  t.is((await officer.get(row?.form ?? '')).status, 200)
  t.false((await officer.get(list)).text.includes(accused.name))
  t.is(await findRow(accused), undefined)
  await officer.post(`${address}/steps/${id}/number`, {letter: 'มห 7'})
  t.is(await findRow(officer), undefined)
})
