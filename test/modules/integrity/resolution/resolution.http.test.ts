import test, {type ExecutionContext} from 'ava'
import {newStepPath} from '#modules/integrity/docket/docket.ts'
import {insertTestCommittee} from '../../../support/modules/committee/committees.ts'
import {postAcceptedForm} from '../../../support/modules/committee/meetings.ts'
import {correctVoteInProceedings} from '../../../support/modules/committee/proceedings.ts'
import {setUpSubcommitteeOffice} from '../../../support/modules/committee/subcommittee.ts'
import {listInvalidFields, setUpComplaintCaseOffice} from '../../../support/modules/integrity/dockets.ts'

const covering = {to: 'province', words: 'เห็นควรไล่ออก'}
const dismissal = {guilt: 'serious', penalty: 'ไล่ออก'}

type Page = {next: {kind: string}[]; sections: {main: {view: string; model: {rows: Record<string, string>[]}}[]}}
const ours = (page: Page) => page.next.map(({kind}) => kind).filter((kind) => /committee|resolved/.test(kind))
const standing = (page: Page) => page.sections.main.find(({view}) => view.includes('resolution'))?.model.rows[0]

/** Sets up a disciplinary case, puts it on a committee meeting's agenda, and opens that meeting. */
async function inRoom(t: ExecutionContext) {
  const office = await setUpSubcommitteeOffice(t)
  const docket = await office.reported()
  await docket.take('sent-to-committee', covering)
  const meeting = await office.meeting()
  const item = await meeting.place()
  await meeting.invite()
  await meeting.open()
  const correct = (text: string) => correctVoteInProceedings(t, office.secretary, item, {outcome: 'resolved', text})
  return {...office, ...docket, held: meeting, item, correct}
}

test('a serious case goes to the committee as a secret agenda item without names, and cannot be marked as resolved until the committee decides', async (t) => {
  const {reported, meeting, secretary, members, officer, accused, deps} = await setUpSubcommitteeOffice(t)
  const {send: step, take, page, reference} = await reported()
  t.deepEqual(ours(await page()), ['sent-to-committee'])
  t.deepEqual(listInvalidFields(await step('sent-to-committee', {to: 'ministry'})), ['to', 'words'])
  await take('sent-to-committee', covering)
  t.is(standing(await page())?.standing, 'offered')
  const offers = (await secretary.get('/meetings/offers')).text
  const held = await meeting()
  const item = await held.place()
  await held.invite()
  const read = (await members[1]?.get(item))?.text ?? ''
  t.regex(read, /การดำเนินการทางวินัย \(ลับ\)[\s\S]*ความผิดวินัยอย่างร้ายแรง/)
  for (const text of [offers, read]) t.notRegex(text, new RegExp(`${accused.name}|${reference}|เรียกรับเงิน`))
  const opened = {part: '4', title: 'เรื่อง', secrecy: 'open', version: '1'}
  t.deepEqual(listInvalidFields(await secretary.postJson(`${item}/edit`, opened)), ['kind', 'secrecy'])
  t.deepEqual([ours(await page()), (await step('resolved', dismissal)).status], [[], 409])
  await held.open()
  await held.resolve(item)
  t.deepEqual(ours(await page()), ['resolved'])
  await take('resolved', {...dismissal, onDay: '1/1/2570', letter: 'อื่น'})
  const after = await page(officer)
  t.like(after, {state: 'resolved', steps: [{kind: 'resolved', onDay: '2027-01-15', letter: 'ครั้งที่ 1/2570'}]})
  const {id} = await deps.db.selectFrom('resolution').select('id').executeTakeFirstOrThrow()
  const {details} = await deps.db
    .selectFrom('docketStep')
    .select('details')
    .where('kind', '=', 'resolved')
    .executeTakeFirstOrThrow()
  t.deepEqual(JSON.parse(details), {by: 'province', resolutionId: id, ...dismissal})
})

test('a corrected resolution must be recorded in the docket again, and causes a warning if the order was already issued', async (t) => {
  const {held, item, take, send: step, put, page, correct, accusedIds} = await inRoom(t)
  await held.resolve(item)
  await held.end()
  const first = (await page()).steps[0].id
  await take('resolved', dismissal)
  await correct('ให้ลงโทษปลดออกจากราชการ')
  t.like(await page(), {state: 'before-committee', steps: [{words: 'ให้ลงโทษปลดออกจากราชการ'}, {state: 'withdrawn'}]})
  t.deepEqual(
    listInvalidFields(await step('resolved', {guilt: 'serious', answered: first})),
    ['answered'],
    'a form from before',
  )
  await take('resolved', {guilt: 'serious', penalty: 'ปลดออก'})
  const none = {salary: null, cutPercent: null, cutMonths: null, cutAMonth: null, replacesStepId: null, orderId: null}
  await put(
    'penalty-ordered',
    {penalty: 'ปลดออก', serious: true, section: '85', ...none} as never,
    undefined,
    accusedIds[0],
  )
  await correct('ให้ลงโทษไล่ออกจากราชการ')
  t.is((await page()).state, 'ordered')
  t.regex(standing(await page())?.warning ?? '', /แก้ไขบันทึกมติ/)
})

test('a case can be sent to the committee again after its item is defeated, only noted, withdrawn or rejected', async (t) => {
  const {held, item, take, page, secretary, deps} = await inRoom(t)
  const again = async (outcome: string) => {
    t.deepEqual([standing(await page())?.standing, ours(await page())], [outcome, ['sent-to-committee']])
    await take('sent-to-committee', covering)
  }
  await held.resolve(item, {way: 'show', for: '1', against: '4'})
  await again('lost')
  const noted = await held.place()
  await postAcceptedForm(t, secretary, `${noted}/opening`)
  await postAcceptedForm(t, secretary, `${noted}/closing`, {as: 'noted'})
  await again('noted')
  await postAcceptedForm(t, secretary, `${await held.place()}/withdrawal`, {reason: 'เอกสารไม่ครบ', version: '1'})
  await again('withdrawn')
  const offer = await deps.db
    .selectFrom('agendaOffer')
    .selectAll()
    .where('state', '=', 'waiting')
    .executeTakeFirstOrThrow()
  await postAcceptedForm(t, secretary, `/meetings/offers/${offer.id}/refusal`, {
    reason: 'ขาดรายงาน',
    version: String(offer.version),
  })
  t.like((await page()).steps, [{words: 'ขาดรายงาน'}])
  await again('refused')
})

test('recording the death of the accused withdraws the case’s item from the committee’s agenda', async (t) => {
  const {put, accusedIds, page, secretary, item} = await inRoom(t)
  await put('accused-died', {}, undefined, accusedIds[0])
  t.like(await page(), {state: 'accused-died', next: {length: 0}})
  t.regex((await secretary.getJson(item)).json().badge.label, /ถอน/)
})

test('a resolution of a central department’s committee is recorded with the number, date and scan of the department’s letter', async (t) => {
  const {docket, officer, deps} = await setUpComplaintCaseOffice(t)
  const {id, put, send: step, page, accusedIds} = await docket()
  await put('screened', {end: 'ours', proposedOn: '2026-10-02'})
  await put('sent-to-committee', {to: 'department'}, '2026-12-01', accusedIds[0])
  t.deepEqual(listInvalidFields(await step('resolved', {...dismissal, onDay: '30/11/2569'})), [
    'letter',
    'onDay',
    'files',
  ])
  for (const wrong of [{guilt: 'serious'}, {guilt: 'minor', penalty: 'ไล่ออก'}, {guilt: 'none', penalty: 'ภาคทัณฑ์'}])
    t.true(listInvalidFields(await step('resolved', wrong as never)).includes('penalty'))
  const scan = {field: 'files', name: 'มติ.pdf', bytes: Buffer.from('%PDF-1.4\n%%EOF')}
  const fields = {...dismissal, onDay: '20/12/2569', letter: 'กค 0401/9'}
  t.is((await officer.upload(newStepPath(id, 'resolved'), fields, scan)).status, 303)
  t.like(await page(), {state: 'resolved', steps: [{onDay: '2026-12-20', files: [{name: 'มติ.pdf'}]}]})
  t.deepEqual(await deps.db.selectFrom('agendaOffer').select('id').execute(), [])
})

test('an anti-corruption commission finding can be sent to the civil service sub-commission once one is set up, but a finding of unusual wealth cannot', async (t) => {
  const {docket, deps, province} = await setUpComplaintCaseOffice(t)
  const found = async (finder: 'nacc' | 'nacc-unusual-wealth') => {
    const made = await docket()
    await made.put(
      'finding-received',
      {finder, serious: true, corruption: true, section: null},
      undefined,
      made.accusedIds[0],
    )
    return made
  }
  t.is((await (await found('nacc-unusual-wealth')).send('sent-to-committee', covering)).status, 409)
  const {send: step} = await found('nacc')
  t.deepEqual(listInvalidFields(await step('sent-to-committee', covering)), ['to'])
  await insertTestCommittee(deps, province)
  t.is((await step('sent-to-committee', covering)).status, 200)
})

test('the docket records a defeated committee motion as defeated, and shows the new meeting number after that number is corrected', async (t) => {
  const {held, item, secretary, deps} = await inRoom(t)
  const answers = deps.db.selectFrom('docketStep').select(['letter', 'words']).where('kind', '=', 'committee-answered')
  await held.resolve(item, {way: 'show', for: '1', against: '4', instead: 'ให้สอบสวนเพิ่มเติม'})
  t.regex((await answers.execute())[0]?.words ?? '', /^ไม่เห็นชอบข้อเสนอต่อไปนี้: .*\n.*ให้สอบสวนเพิ่มเติม$/)
  const path = `${held.address}/number`
  const {version} = (await secretary.getJson(path)).json().form
  await postAcceptedForm(t, secretary, path, {number: '7', reason: 'พิมพ์ผิด', version: String(version)})
  t.like(await answers.orderBy('id').execute(), [{letter: 'ครั้งที่ 1/2570'}, {letter: 'ครั้งที่ 7/2570'}])
})
