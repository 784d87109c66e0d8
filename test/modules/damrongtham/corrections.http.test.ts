import test, {type ExecutionContext} from 'ava'
import {referralEntryTypeNames} from '#modules/damrongtham/link/entry.ts'
import type {ReferralEntryTypeName} from '#modules/damrongtham/link/tables.ts'
import {loadMattersForRuleCheck} from '#modules/damrongtham/notification/notification.store.ts'
import {countMatters} from '#modules/damrongtham/report/report.store.ts'
import {yearReportPeriod} from '#modules/damrongtham/report/report.ts'
import {samplePetitioner} from '../../support/modules/damrongtham/centre.ts'
import {
  centreCorrectionReason,
  listRejectedCorrectionFields,
  postCorrectionJson,
  submitAndConfirm,
} from '../../support/modules/damrongtham/centre-corrections.ts'
import {setUpReferralOffice} from '../../support/modules/damrongtham/links.ts'
import {setUpPetitionPortals} from '../../support/modules/damrongtham/petitions.ts'
import {sampleFileBytes} from '../../support/services/files.ts'
import {setUpEmptyInstallation} from '../../support/services/new-office.ts'

async function office(t: ExecutionContext) {
  const centre = await setUpReferralOffice(t)
  return {...centre, ...(await setUpPetitionPortals(t, centre))}
}

const typed = {what: 'สะพานขาด', channel: 'มาด้วยตนเอง', nature: 'complaint'}
const photo = {field: 'files', name: 'ผิด.png', bytes: sampleFileBytes.png}

test('a receipt date that is a year in the past requires confirmation even in a new office, and correcting its year renumbers the petition', async (t) => {
  const {start, addUnits, as, deps} = await setUpEmptyInstallation(t)
  await start({modules: ['damrongtham', 'integrity', 'committee']})
  const officer = await as('centre-officer', (await addUnits()).named('จังหวัดยโสธร').id)
  const enter = (confirmed: string) =>
    officer.postJson('/damrongtham/matters/new', {
      ...typed,
      petitionerKind: 'person',
      receivedOn: '5/1/2569',
      confirmed,
    })
  const {error} = (await enter('none')).json()
  t.regex(error.questions[0], /2569/)
  const {number, back} = (await enter(error.confirmed)).json()
  t.is(number, '1/2569')
  const right = {...typed, receivedOn: '5/1/2570'}
  t.deepEqual(await listRejectedCorrectionFields(officer, `${back}/correction`, {...right, reason: ''}), ['reason'])
  t.regex(await submitAndConfirm(t, officer, `${back}/correction`, right), /1\/2569 เป็น 1\/2570/)
  t.is((await officer.getJson(back)).json().number, '1/2570')
  const late = await deps.db.selectFrom('lateEntry').select('doneOn').orderBy('id').execute()
  t.deepEqual(late, [{doneOn: '2026-01-05'}, {doneOn: '2027-01-05'}])
})

test('correcting the receipt date updates the matter’s letters, and a matter number is never reused', async (t) => {
  const {sorted, officer, land, on} = await office(t)
  await sorted()
  const matter = await sorted({receivedOn: '2026-01-04'})
  const sent = await matter.sent()
  const unsigned = await matter.proposed({agencyId: land})
  const path = `${matter.address}/correction`
  on('2027-01-20')
  t.deepEqual(await listRejectedCorrectionFields(officer, path, {...typed, receivedOn: '19/1/2570'}), ['receivedOn'])
  t.deepEqual(await listRejectedCorrectionFields(officer, path, {...typed, receivedOn: '4/1/2570', newNumber: '1'}), [
    'newNumber',
  ])
  await submitAndConfirm(t, officer, path, {...typed, receivedOn: '4/1/2570', newNumber: '7'})
  t.is((await matter.page()).number, '7/2570')
  t.like(await sent.row(), {readyOn: '2027-01-04', state: 'sent'})
  t.is((await unsigned.row()).state, 'returned')
})

test('an unsigned letter is returned when the receipt date that it cites is corrected', async (t) => {
  const {sorted, officer} = await office(t)
  const matter = await sorted({
    receivedOn: '2027-01-04',
    title: typed.what,
    what: typed.what,
    district: null,
    subdistrict: null,
  })
  const unsigned = await matter.proposed()
  await submitAndConfirm(t, officer, `${matter.address}/correction`, {...typed, receivedOn: '4/1/2570'})
  t.is((await unsigned.row()).state, 'proposed')
  await submitAndConfirm(t, officer, `${matter.address}/correction`, {...typed, receivedOn: '5/1/2570'})
  t.is((await unsigned.row()).state, 'returned')
})

test('withdrawing a notification removes it from every petitioner’s tracking page, and marks their petitions as not yet notified', async (t) => {
  const {sorted, matter: enter, officer, governor, take, follow, rowOf} = await office(t)
  const matter = await sorted()
  const other = await enter({}, {...samplePetitioner, name: 'นายสมปอง ทองดี', phone: null})
  await take(matter, 'joining', {ids: [other.id]})
  await take(matter, 'telling', {
    what: 'result',
    way: 'letter',
    words: 'หนี้ของท่านได้รับการพักชำระ',
    letter: 'มห 1/11',
    toAll: 'yes',
  })
  await take(other, 'parting', {reason: centreCorrectionReason})
  const [{correct, withdraw, letter, copy}] = (await matter.page()).sections.aside.find(({view}: {view: string}) =>
    view.includes('telling'),
  ).model.told
  t.deepEqual(await listRejectedCorrectionFields(officer, correct, {onDay: '1/1/2570', reason: ''}), [
    'reason',
    'onDay',
  ])
  await submitAndConfirm(t, officer, correct, {onDay: '8/1/2570', letter: 'มห 1/12'})
  t.is((await rowOf(other.id)).toldOn, '2027-01-08')
  t.is((await officer.getJson(letter)).json().letter, 'มห 1/12')
  t.is((await officer.getJson(`${letter}?edition=1`)).json().letter, 'มห 1/11')
  t.is((await follow(other.code)).told.length, 1)
  t.is((await governor.postJson(withdraw, {reason: centreCorrectionReason})).status, 403)
  t.regex(await submitAndConfirm(t, officer, withdraw), /จาก 2 เป็น 0/)
  for (const {id, code} of [matter, other]) {
    t.deepEqual((await follow(code)).told, [])
    t.is((await rowOf(id)).toldOn, null)
  }
  t.is((await officer.get(letter)).status, 200)
  t.is((await officer.get(copy)).status, 404)
  t.is((await officer.postJson(withdraw, {reason: centreCorrectionReason})).status, 409)
  await take(matter, 'telling', {what: 'result', way: 'phone', words: 'ซ่อมถนนแล้ว'})
})

test('notes and visits can be withdrawn, but the petitioner’s additions cannot', async (t) => {
  const {matter: enter, officer, head, take, follow, deps, rowOf, post} = await office(t)
  const matter = await enter()
  await take(matter, 'sorting', {end: 'ours', named: ['nobody'], nature: 'complaint', topic: 'ถนน น้ำ และไฟฟ้า'})
  await take(matter, 'noting', {words: 'ของเรื่องอื่น'})
  const {visitor, reference} = await follow(matter.code)
  await visitor.postJson('/tell/follow/words', {reference, words: 'ยังไม่ซ่อม'})
  await officer.upload(
    `${matter.address}/visits/new`,
    {visitedOn: '6/1/2570', place: 'ฝาย', visitors: 'ก', found: 'แตก'},
    photo,
  )
  const closing = {outcome: 'solved', words: 'ของคนอื่น'}
  t.is((await post(matter, 'closing', {...closing, closedOn: '1/1/2570'}, head)).status, 422)
  await take(matter, 'closing', {...closing, closedOn: '8/1/2570'}, head)
  t.is((await rowOf(matter.id)).closedOn, '2027-01-08')
  const page = await matter.page()
  for (const {withdraw} of [...page.notes, ...page.sections.main.at(-1).model.visits])
    if (withdraw) await submitAndConfirm(t, officer, withdraw)
  const {notes} = await matter.page()
  t.is(notes.map(({kind}: {kind: string}) => kind).join(), 'mistaken,mistaken,added,mistaken,mistaken')
  t.is(notes[0].files.length, 1)
  t.is((await follow(matter.code)).closing, null)
  const added = await deps.db
    .selectFrom('matterNote')
    .select('id')
    .where('kind', '=', 'added')
    .executeTakeFirstOrThrow()
  t.is((await post(matter, `notes/${added.id}/withdrawal`, {reason: centreCorrectionReason})).status, 409)
})

test('a petition withdrawn as a mistake is excluded from statistics and compliance checks, and its referral can resume if it is reopened', async (t) => {
  const {sorted, officer, head, take, follow, deps} = await office(t)
  const matter = await sorted()
  const link = await matter.sent()
  const path = `${matter.address}/mistake`
  t.is((await postCorrectionJson(officer, path)).status, 403)
  await submitAndConfirm(t, head, path)
  t.is((await follow(matter.code)).progress, 'mistaken')
  t.deepEqual(await loadMattersForRuleCheck(deps.db, {ids: [matter.id]}), [])
  t.deepEqual(
    await countMatters(deps.db, {provinceId: (await link.row()).unitId}, yearReportPeriod(2570, '2027-01-31')),
    [],
  )
  const [{withdraw}] = (await link.page()).entries
  t.is((await postCorrectionJson(officer, withdraw)).status, 409)
  await take(matter, 'reopening', {words: 'ถอนผิดเรื่อง'}, head)
  await submitAndConfirm(t, officer, withdraw)
  t.is((await matter.page()).state, 'sent')
})

/**
 * For each type of entry on a referral to an agency, the entries that the test must record first. The value is null for
 * revealing the informant's name, which cannot be undone.
 */
const before: Record<ReferralEntryTypeName, ReferralEntryTypeName[] | null> = {
  receipt: [],
  progress: ['receipt'],
  answer: ['answer', 'more'],
  'not-ours': [],
  accepted: ['answer'],
  more: ['answer'],
  reminded: [],
  ended: ['progress'],
  disclosed: [],
  revealed: null,
}

test('every type of referral entry can be corrected, and withdrawing it restores the referral and the matter', async (t) => {
  const {sorted, head} = await office(t)
  for (const name of referralEntryTypeNames) {
    const matter = await sorted({mayShare: Number(name === 'revealed')})
    const link = await matter.sent()
    for (const earlier of before[name] ?? []) await link.act(head, earlier, {words: 'ก่อน'})
    const standing = async () => [{...(await link.row()), version: 0}, await matter.stands()]
    const was = await standing()
    await link.act(head, name, {words: 'ผิด'})
    const [{correct, withdraw}] = (await link.page(head)).entries
    t.is(withdraw === null, before[name] === null)
    if (!withdraw) continue
    await submitAndConfirm(t, head, correct, {words: 'ถูก', onDay: '15/1/2570', dueOn: '1/3/2570'})
    t.is((await link.page(head)).entries[0].words, name === 'receipt' ? null : 'ถูก')
    await submitAndConfirm(t, head, withdraw)
    t.deepEqual(await standing(), was, name)
  }
})

test('a district can correct its answer and remove a wrong attachment until the centre accepts the answer, which only the centre can then withdraw', async (t) => {
  const {sorted, officer, contact, as, land} = await office(t)
  const matter = await sorted()
  const link = await matter.sent()
  await contact.upload(
    `${link.address}/answer`,
    {words: 'ของเรื่องอื่น', version: String((await link.row()).version)},
    photo,
  )
  const [{correct, withdraw, files, onDay}] = (await link.page(contact)).entries
  t.is((await postCorrectionJson(await as('centre-contact', land), withdraw)).status, 404)
  t.is((await postCorrectionJson(officer, correct, {words: 'เขียนแทน'})).status, 403)
  t.is((await postCorrectionJson(contact, withdraw, {version: '1'})).status, 409)
  await submitAndConfirm(t, contact, correct, {words: 'ซ่อมแล้ว', remove: files[0].id, onDay: '1/1/2570'})
  t.like((await link.page()).entries[0], {words: 'ซ่อมแล้ว', onDay})
  t.is((await officer.get(files[0].href)).status, 404)
  await link.act(officer, 'accepted')
  t.is((await postCorrectionJson(contact, withdraw)).status, 403)
  t.regex(await submitAndConfirm(t, officer, withdraw), /สถานะของเรื่อง/)
  t.deepEqual((await link.page(contact)).entries, [])
  t.like(await link.row(), {state: 'sent', reportedOn: null})
  t.regex((await matter.page()).notes[0].words, /ซ่อมแล้ว/)
})

test('an answer is recorded from its letter, and the dates of earlier entries can be corrected afterwards', async (t) => {
  const {sorted, officer, contact, on} = await office(t)
  const link = await (await sorted()).sent()
  on('2027-02-10')
  await link.act(officer, 'receipt', {onDay: '18/1/2570'})
  await link.act(officer, 'answer', {onDay: '3/2/2570', letter: 'มห 0418/77', words: 'ซ่อมแล้ว'})
  const [answer, receipt] = (await link.page()).entries
  t.is(answer.paperNumber, 'มห 0418/77')
  t.is((await postCorrectionJson(contact, answer.withdraw)).status, 403)
  t.deepEqual(await listRejectedCorrectionFields(officer, receipt.correct, {onDay: '4/2/2570'}), ['onDay'])
  await submitAndConfirm(t, officer, receipt.correct, {onDay: '20/1/2570'})
  t.like(await link.row(), {state: 'answered', dueOn: '2027-02-04', reportedOn: '2027-02-03'})
})

test('a corrected referral entry cannot name a secret petitioner, and an ended referral cannot be restored once it is replaced or its petition is closed', async (t) => {
  const {sorted, officer, head, take} = await office(t)
  const matter = await sorted({petitionerKind: 'secret'})
  const first = await matter.sent()
  await first.act(officer, 'ended', {words: 'เรียกคืน'})
  const second = await matter.sent()
  const [{correct, withdraw}] = (await first.page()).entries
  t.deepEqual(await listRejectedCorrectionFields(officer, correct, {words: `${samplePetitioner.name} ถอนเรื่อง`}), [
    'words',
  ])
  t.is((await postCorrectionJson(officer, withdraw)).status, 409)
  for (const name of ['answer', 'accepted']) await second.act(officer, name, {words: 'เสร็จ'})
  await take(matter, 'closing', {outcome: 'solved', words: 'เสร็จ'}, head)
  await submitAndConfirm(t, officer, (await second.page()).entries[1].withdraw)
  t.like(await second.row(), {state: 'ended', reportedOn: null})
})
