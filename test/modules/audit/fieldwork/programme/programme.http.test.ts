import test from 'ava'
import {newId} from '#lib'
import {programmeSelfCheckItems} from '#modules/audit/fieldwork/programme/programme-review.ts'
import {depsWithDatabase, serve} from '../../../../support/app.ts'
import {countQueries} from '../../../../support/databases/queries.ts'
import {extractFormErrors, postAndAssertAccepted, readPageJson} from '../../../../support/modules/audit/audit-plans.ts'
import {
  createPeerReviewer,
  openTestEngagement,
  procedureInput,
  setUpEngagementWithTeam,
  writeEngagementFixture,
} from '../../../../support/modules/audit/programmes.ts'
import {insertTestOfficial} from '../../../../support/modules/personnel/officials.ts'
import {listTodayRows} from '../../../../support/services/tasks.ts'

type Item = {
  id: string
  subject: string
  population: string | null
  who: string | null
  papers: object[]
  progress: {label: string}
  removal: object
}

const items = async (who: Parameters<typeof readPageJson>[0], base: string): Promise<Item[]> =>
  (await readPageJson(who, base)).items

/** Submits a review of the work programme, for the version that the review form currently displays. */
async function review(
  t: Parameters<typeof postAndAssertAccepted>[0],
  who: Parameters<typeof postAndAssertAccepted>[1],
  base: string,
  more = {},
) {
  const {hidden} = await readPageJson(who, `${base}/review`)
  return postAndAssertAccepted(t, who, `${base}/review`, {content: hidden[0].value, note: '', ...more})
}

test('procedures can be added, reordered and marked as not done, and a procedure with a working paper cannot be deleted', async (t) => {
  const {deps, head, aide, aideId, base, engagement, unit} = await setUpEngagementWithTeam(t)
  await postAndAssertAccepted(t, aide, `${base}/procedures`, procedureInput({officialId: aideId, dueOn: '30/1/2570'}))
  await postAndAssertAccepted(t, aide, `${base}/procedures`, procedureInput({subject: 'เงินยืม', dueOn: '10/1/2570'}))
  const [first, second] = await items(aide, base)
  t.like(first, {subject: 'การจัดซื้อจัดจ้าง', progress: {label: 'ยังไม่เริ่ม'}})
  t.regex(first?.who ?? '', /ปิติ/)
  t.is(second?.progress.label, 'เกินกำหนด')
  t.regex((await aide.client.get(base)).text, /aria-label="เลื่อน “การจัดซื้อจัดจ้าง” ลง"[\s\S]*aria-label="เลื่อน “เงินยืม” ขึ้น"/)
  await postAndAssertAccepted(t, aide, `${base}/procedures/${second?.id}/position`, {to: 'up'})
  t.deepEqual(
    (await items(aide, base)).map(({subject}) => subject),
    ['เงินยืม', 'การจัดซื้อจัดจ้าง'],
  )
  t.is((await aide.client.post(`${base}/procedures/${second?.id}/position`, {to: 'up'})).status, 409)
  t.is((await aide.client.post(`${base}/procedures/${second?.id}/not-done`, {reason: '', version: '1'})).status, 422)
  await postAndAssertAccepted(t, aide, `${base}/procedures/${second?.id}/not-done`, {
    reason: 'ไม่มีเงินยืมในปีนี้',
    version: '1',
  })
  t.is((await items(aide, base))[0]?.progress.label, 'ไม่ได้ดำเนินการ')
  await postAndAssertAccepted(t, aide, `${base}/procedures/${second?.id}/not-done/removal`, {version: '2'})
  await writeEngagementFixture(deps, (tx) =>
    tx.db
      .insertInto('workingPaper')
      .values({
        id: newId(),
        engagementId: engagement,
        unitId: unit,
        procedureId: first?.id ?? '',
        reference: 'A-1',
        referenceKey: 'A-1',
        hands: '[]',
        title: 'ตรวจสัญญา',
        state: 'draft',
        recordedAt: tx.now,
        recordedByName: 'ปิติ',
        version: 1,
      } as never)
      .execute(),
  )
  const rests = (await items(head, base)).find(({id}) => id === first?.id)
  t.like(rests, {progress: {label: 'กำลังดำเนินการ'}, removal: null})
  t.is((await head.client.post(`${base}/procedures/${first?.id}/removal`)).status, 409)
  await postAndAssertAccepted(t, head, `${base}/procedures/${second?.id}/removal`)
  t.is((await items(head, base)).length, 1)
  const html = (await aide.client.get(base)).text
  t.regex(html, /A-1 ตรวจสัญญา/)
  t.regex((await aide.client.get(`${base}/print`)).text, /แนวการตรวจสอบ[\s\S]*ผู้สอบทานและอนุมัติ/)
  t.regex((await aide.client.get(`${base.replace('programme', 'plan')}/print`)).text, /แผนการปฏิบัติงานตรวจสอบ[\s\S]*ซื้อซ้ำ/)
})

test('an engagement’s history names the edited procedure and shows only the changed fields', async (t) => {
  const {aide, address, base} = await setUpEngagementWithTeam(t)
  await postAndAssertAccepted(t, aide, `${base}/procedures`, procedureInput())
  await postAndAssertAccepted(t, aide, `${base}/procedures`, procedureInput({subject: 'เงินยืม'}))
  const second = (await items(aide, base))[1]
  const edit = procedureInput({subject: 'เงินยืม', sample: 'ทุกสัญญา', version: '1'})
  await postAndAssertAccepted(t, aide, `${base}/procedures/${second?.id}/edit`, edit)
  const [{note}] = (await readPageJson(aide, address)).history
  t.is(note, 'เรื่องที่ตรวจสอบ: เงินยืม · ตัวอย่าง: สุ่ม 20 ฉบับ → ทุกสัญญา')
})

test('when two users edit one procedure at once, the conflict page shows both texts', async (t) => {
  const {head, aide, base} = await setUpEngagementWithTeam(t)
  await postAndAssertAccepted(t, aide, `${base}/procedures`, procedureInput())
  const [row] = await items(aide, base)
  await postAndAssertAccepted(
    t,
    head,
    `${base}/procedures/${row?.id}/edit`,
    procedureInput({what: 'ถ้อยคำของหัวหน้า', version: '1'}),
  )
  const late = await aide.client.post(
    `${base}/procedures/${row?.id}/edit`,
    procedureInput({what: 'ถ้อยคำของปิติ', version: '1'}),
  )
  t.is(late.status, 409)
  t.regex(late.text, /ถ้อยคำของหัวหน้า/)
  t.regex(late.text, /<textarea[^>]*>\s*ถ้อยคำของปิติ/)
  t.regex(late.text, /name="version" value="2"/)
})

test('all errors of a procedure are reported together, and its assignee must be a team member', async (t) => {
  const {deps, aide, unit, base} = await setUpEngagementWithTeam(t)
  const wrong = await aide.client.post(
    `${base}/procedures`,
    procedureInput({subject: '', purpose: '', what: '', dueOn: 'x'}),
  )
  t.is(wrong.status, 422)
  for (const field of ['subject', 'purpose', 'what', 'dueOn']) t.regex(wrong.text, new RegExp(`href="#f-${field}"`))
  const stranger = await insertTestOfficial(deps, unit)
  const sent = await aide.client.post(`${base}/procedures`, procedureInput({officialId: stranger}))
  t.is(sent.status, 422)
  t.regex(extractFormErrors(sent.text), /ไม่ได้อยู่ในคณะผู้ตรวจสอบ/)
})

test('a co-author cannot approve a work programme, and no self-check is allowed while a colleague can review it', async (t) => {
  const {head, aide, aideId, base, notify, state} = await setUpEngagementWithTeam(t)
  await notify()
  await postAndAssertAccepted(t, aide, `${base}/procedures`, procedureInput({officialId: aideId}))
  t.is((await head.client.post(`${base}/review`, {content: '', note: ''})).status, 409, 'not submitted yet')
  await postAndAssertAccepted(t, aide, `${base}/submission`)
  t.is((await aide.client.post(`${base}/submission`)).status, 409, 'signed already')
  const own = await aide.client.post(`${base}/review`, {content: '', note: ''})
  t.is(own.status, 403)
  t.regex(own.text, /ท่านร่วมจัดทำแนวการตรวจสอบนี้ จึงต้องให้ผู้อื่นสอบทานและอนุมัติ/)
  t.is((await aide.client.get(`${base}/review`)).status, 403)
  const page = await readPageJson(aide, base)
  t.is(page.review, null)
  t.true(page.own)
  t.deepEqual(
    page.ways.map(({badge}: {badge: {tone: string}}) => badge.tone),
    ['good', 'neutral', 'neutral'],
  )
  await review(t, head, base)
  t.is(await state(), 'programme-approved')
  t.like(await readPageJson(head, base), {state: {label: 'อนุมัติแล้ว'}})
  const [row] = await items(aide, base)
  await postAndAssertAccepted(
    t,
    head,
    `${base}/procedures/${row?.id}/edit`,
    procedureInput({what: 'เพิ่มการสังเกตการณ์', officialId: aideId, version: '1'}),
  )
  t.like(await readPageJson(head, base), {
    state: {label: 'แก้ไขหลังลงนาม'},
    notice: {title: 'มีการแก้ไขแนวการตรวจสอบหลังจากลงนาม'},
  })
  await postAndAssertAccepted(t, aide, `${base}/submission`)
  const both = await head.client.post(`${base}/review`, {content: '', note: ''})
  t.is(both.status, 409, 'now the head wrote some of it too')
  t.regex(both.text, /ทบทวนซ้ำด้วยตนเองได้ตั้งแต่/)
})

test('a reviewer returns a programme with a comment, which stays visible until the next version is submitted', async (t) => {
  const {head, aide, aideId, base, notify, state} = await setUpEngagementWithTeam(t)
  await notify()
  await postAndAssertAccepted(t, aide, `${base}/procedures`, procedureInput({officialId: aideId}))
  await postAndAssertAccepted(t, aide, `${base}/submission`)
  t.regex((await readPageJson(head, base.replace('/programme', ''))).gate.title, /^ขั้นต่อไป: ไปที่แนวการตรวจสอบ$/)
  t.is((await aide.client.get(`${base}/return`)).status, 403, 'his own')
  const isTold = async (who: typeof head) =>
    (await listTodayRows(who.client)).some(({label, href}) => /^สอบทานแนวการตรวจสอบ/.test(label) && href === base)
  t.deepEqual([await isTold(head), await isTold(aide)], [true, false])
  t.is((await aide.client.post(`${base}/return`, {content: '', note: 'ก'})).status, 403)
  const page = await readPageJson(head, base)
  t.is(page.sendBack, `${base}/return`)
  const {hidden} = await readPageJson(head, page.sendBack)
  t.is((await head.client.post(page.sendBack, {content: hidden[0].value, note: ''})).status, 422)
  t.is((await head.client.post(page.sendBack, {content: 'x', note: 'เพิ่มตัวอย่าง'})).status, 409, 'changed since seen')
  await postAndAssertAccepted(t, head, page.sendBack, {content: hidden[0].value, note: 'เพิ่มตัวอย่างเป็น 40 ฉบับ'})
  t.is(await state(), 'notified')
  const returned = await readPageJson(aide, base)
  t.like(returned, {state: {label: 'ส่งคืนให้แก้ไข'}, notice: {text: 'เพิ่มตัวอย่างเป็น 40 ฉบับ'}, submit: null, review: null})
  t.like(returned.signatures[0], {name: 'นภา', role: 'ผู้ส่งคืนให้แก้ไข', note: 'เพิ่มตัวอย่างเป็น 40 ฉบับ'})
  t.is((await aide.client.post(`${base}/submission`)).status, 409, 'nothing changed')
  t.is(
    (await head.client.post(`${base}/review`, {content: hidden[0].value, note: ''})).status,
    409,
    'not before the next version',
  )
  const [row] = await items(aide, base)
  await postAndAssertAccepted(
    t,
    aide,
    `${base}/procedures/${row?.id}/edit`,
    procedureInput({officialId: aideId, sample: 'สุ่ม 40 ฉบับ', version: '1'}),
  )
  t.is((await readPageJson(aide, base)).notice.text, 'เพิ่มตัวอย่างเป็น 40 ฉบับ', 'still there while he writes')
  await postAndAssertAccepted(t, aide, `${base}/submission`)
  t.like(await readPageJson(head, base), {state: {label: 'รอสอบทาน'}, notice: null})
  await review(t, head, base)
  t.is(await state(), 'programme-approved')
})

test('changing a procedure’s assignee or due date needs no new sign-off, and approving outdated content is rejected', async (t) => {
  const {head, aide, aideId, headId, base, notify} = await setUpEngagementWithTeam(t)
  await notify()
  await postAndAssertAccepted(t, aide, `${base}/procedures`, procedureInput({officialId: aideId}))
  await postAndAssertAccepted(t, aide, `${base}/submission`)
  const stale = await head.client.post(`${base}/review`, {content: 'x', note: 'เห็นชอบ'})
  t.is(stale.status, 409)
  t.regex(stale.text, /แนวการตรวจสอบถูกแก้ไขหลังจากที่ท่านเปิดหน้านี้/)
  t.regex(stale.text, /เห็นชอบ/)
  const [row] = await items(aide, base)
  await postAndAssertAccepted(
    t,
    head,
    `${base}/procedures/${row?.id}/edit`,
    procedureInput({officialId: headId, dueOn: '1/2/2570', version: '1'}),
  )
  await review(t, head, base)
  t.like(await readPageJson(head, base), {state: {label: 'อนุมัติแล้ว'}})
})

test('a programme with an unassigned procedure takes effect when it is approved', async (t) => {
  const {head, aide, base, notify, state} = await setUpEngagementWithTeam(t)
  await notify()
  await postAndAssertAccepted(t, aide, `${base}/procedures`, procedureInput())
  await postAndAssertAccepted(t, aide, `${base}/submission`)
  await review(t, head, base)
  t.is(await state(), 'programme-approved')
})

test('a work programme approved before the audit notice is sent does not advance the engagement until an auditor puts the programme into effect', async (t) => {
  const {head, aide, aideId, base, notify, state} = await setUpEngagementWithTeam(t)
  await postAndAssertAccepted(t, aide, `${base}/procedures`, procedureInput({officialId: aideId}))
  await postAndAssertAccepted(t, aide, `${base}/submission`)
  await review(t, head, base)
  t.is(await state(), 'planned')
  t.is((await head.client.post(`${base}/effect`)).status, 409)
  await notify()
  t.truthy((await readPageJson(aide, base)).effect)
  await postAndAssertAccepted(t, aide, `${base}/effect`)
  t.is(await state(), 'programme-approved')
})

test('a sole auditor can self-check a programme only after the waiting period, and must complete the whole checklist', async (t) => {
  const {deps, head, headId, base, notify, state} = await setUpEngagementWithTeam(t, {alone: true})
  await notify()
  await postAndAssertAccepted(t, head, `${base}/procedures`, procedureInput({officialId: headId}))
  await postAndAssertAccepted(t, head, `${base}/submission`)
  const early = await head.client.post(`${base}/review`, {content: '', note: ''})
  t.is(early.status, 409)
  t.regex(early.text, /ทบทวนซ้ำด้วยตนเองได้ตั้งแต่/)
  t.is(await state(), 'notified')
  t.is((await head.client.get(`${base}/review`)).status, 409)
  const later = depsWithDatabase(deps.db, {today: '2027-01-18'})
  const client = (await serve(t, later)).as(head.cookie)
  const {hidden} = (await client.getJson(`${base}/review`)).json()
  const half = await client.post(`${base}/review`, {content: hidden[0].value, note: '', checks: ['objectives']})
  t.is(half.status, 422)
  t.regex(extractFormErrors(half.text), /ตรวจทานให้ครบทุกข้อ/)
  await review(t, {client}, base, {checks: [...programmeSelfCheckItems]})
  t.is(await state(), 'programme-approved')
  const [signature] = (await client.getJson(base)).json().signatures
  t.is(signature.way, 'ผู้จัดทำทบทวนซ้ำด้วยตนเอง')
  t.is(signature.checks.length, programmeSelfCheckItems.length)
})

test('a sole auditor’s programme is reviewed by a peer reviewer, who can read only that engagement', async (t) => {
  const office = await setUpEngagementWithTeam(t, {alone: true})
  const {deps, head, headId, base, notify, state, engagement, unit, agency} = office
  const other = await openTestEngagement(deps, head.caller, unit, agency, 'งานอื่น')
  await notify()
  await postAndAssertAccepted(t, head, `${base}/procedures`, procedureInput({officialId: headId}))
  await postAndAssertAccepted(t, head, `${base}/submission`)
  const peer = await createPeerReviewer(deps, head.client, engagement)
  t.is((await peer.client.get(`/audit/engagements/${other}/programme`)).status, 404)
  t.is((await peer.client.get('/audit/procedures')).status, 404)
  const page = await readPageJson(peer, base)
  t.is(page.add, null)
  t.is(page.items[0].edit, null)
  t.is((await peer.client.post(`${base}/procedures`, procedureInput())).status, 403)
  t.is((await peer.client.get(`${base}/procedures/new`)).status, 403)
  t.is((await head.client.post(`${base}/review`, {content: '', note: ''})).status, 403, 'a peer is there')
  const {hidden} = await readPageJson(peer, `${base}/return`)
  await postAndAssertAccepted(t, peer, `${base}/return`, {content: hidden[0].value, note: 'ระบุเกณฑ์ให้ครบ'})
  t.like((await readPageJson(head, base)).signatures[0], {way: 'สอบทานโดยผู้ตรวจสอบจากภายนอก', note: 'ระบุเกณฑ์ให้ครบ'})
  const [row] = await items(head, base)
  await postAndAssertAccepted(
    t,
    head,
    `${base}/procedures/${row?.id}/edit`,
    procedureInput({officialId: headId, what: 'ตามเกณฑ์', version: '1'}),
  )
  await postAndAssertAccepted(t, head, `${base}/submission`)
  await review(t, peer, base)
  t.is(await state(), 'programme-approved')
  t.like((await readPageJson(head, base)).signatures[0], {name: 'ผู้สอบทานจากนครพนม', holds: true})
})

test('an auditor who worked at the agency within the past year cannot review its programme, and the page gives the reason', async (t) => {
  const {deps, head, headId, aide, aideId, agency, base, notify, state} = await setUpEngagementWithTeam(t)
  await notify()
  await postAndAssertAccepted(t, aide, `${base}/procedures`, procedureInput({officialId: aideId}))
  await postAndAssertAccepted(t, aide, `${base}/submission`)
  await writeEngagementFixture(deps, (tx) =>
    tx.db.updateTable('officialPosting').set({unitId: agency}).where('officialId', '=', headId).execute(),
  )
  const refused = await head.client.post(`${base}/review`, {content: '', note: ''})
  t.is(refused.status, 403)
  t.regex(refused.text, /เหตุบั่นทอนความเที่ยงธรรม/)
  const [colleague] = (await readPageJson(aide, base)).ways
  t.is(colleague.badge.tone, 'neutral')
  t.regex(colleague.reason, /มีเหตุกระทบความเป็นอิสระ/)
  t.is(await state(), 'notified')
})

test('the work programme is hidden from the auditee and HR, and is read-only for auditors outside the team', async (t) => {
  const {deps, aide, staff, unit, agency, base, address: path} = await setUpEngagementWithTeam(t)
  await postAndAssertAccepted(t, aide, `${base}/procedures`, procedureInput())
  const agencySide = [
    await staff('unit-head', 'คลังจังหวัด', {unitId: agency}),
    await staff('auditee-contact', 'ผู้ประสานงาน', {unitId: agency}),
    await staff('hr-head', 'ฝ่ายบุคคล'),
  ]
  for (const {client} of agencySide)
    for (const place of [base, `${base}/print`, `${path}/plan/print`, `${path}/meetings`, `${path}/hours`])
      t.is((await client.get(place)).status, 404, place)
  const outside = await staff('auditor', 'คนนอกทีม', {unitId: unit, officialId: await insertTestOfficial(deps, unit)})
  t.is((await outside.client.get(base)).status, 200)
  const refused = await outside.client.post(`${base}/procedures`, procedureInput())
  t.is(refused.status, 403)
  t.regex(refused.text, /คณะ(ผู้)?ตรวจสอบ/)
  const governor = await staff('governor', 'ผู้ว่าราชการ')
  t.is((await readPageJson(governor, base)).add, null)
})

test('library procedures can be searched by subject and added to a programme, and the previous programme is copied in one step', async (t) => {
  const {deps, head, aide, aideId, unit, agency, base} = await setUpEngagementWithTeam(t)
  const library = '/audit/procedures'
  await postAndAssertAccepted(t, head, library, procedureInput({subject: 'ยานพาหนะ'}))
  await postAndAssertAccepted(t, head, library, procedureInput({subject: 'เงินยืม', what: 'ตรวจทะเบียนคุมเงินยืม'}))
  t.is((await head.client.post(library, procedureInput({subject: 'เงินยืม', what: 'ตรวจทะเบียนคุมเงินยืม'}))).status, 409)
  const found = await readPageJson(head, `${library}?q=${encodeURIComponent('ทะเบียนคุม')}`)
  t.is(found.total, 1)
  t.is((await readPageJson(head, `${library}?subject=${encodeURIComponent('ยานพาหนะ')}`)).total, 1)
  const all = (await readPageJson(head, library)).items as {id: string; subject: string}[]
  t.is((await aide.client.post(`${base}/library`, {})).status, 422)
  await postAndAssertAccepted(t, aide, `${base}/library`, {ids: all.map(({id}) => id)})
  t.deepEqual(
    (await items(aide, base)).map(({subject}) => subject),
    ['เงินยืม', 'ยานพาหนะ'],
  )
  t.is((await aide.client.post(`${base}/library`, {ids: all.map(({id}) => id)})).status, 409)
  await postAndAssertAccepted(t, head, `${library}/${all[0]?.id}/withdrawal`)
  t.is((await readPageJson(head, library)).total, 1)
  t.is((await readPageJson(head, `${library}?state=withdrawn`)).total, 1)
  t.is((await aide.client.post(`${base}/library`, {ids: [all[0]?.id ?? '']})).status, 404)
  await postAndAssertAccepted(t, aide, `${base}/procedures`, procedureInput({officialId: aideId}))
  const own = (await items(aide, base)).find(({subject}) => subject === 'การจัดซื้อจัดจ้าง')
  await postAndAssertAccepted(t, aide, `${base}/procedures/${own?.id}/library`)
  t.is((await readPageJson(head, library)).total, 2)
  const next = `/audit/engagements/${await openTestEngagement(deps, head.caller, unit, agency, 'ครั้งต่อไป')}/programme`
  t.is((await readPageJson(aide, next)).copy, null, 'not on its team')
  t.truthy((await readPageJson(head, next)).copy)
  await postAndAssertAccepted(t, head, `${next}/copy`)
  t.is((await items(head, next)).length, 3)
  t.is((await readPageJson(head, next)).copy, null, 'it holds them all')
  t.is((await readPageJson(head, base)).copy, null, 'nothing came before')
})

test('copying an audit procedure to the library or to a later audit clears its description of the population to be tested', async (t) => {
  const {deps, head, unit, agency, base} = await setUpEngagementWithTeam(t)
  await postAndAssertAccepted(t, head, `${base}/procedures`, procedureInput())
  const [own] = await items(head, base)
  t.is(own?.population, 'สัญญา 120 ฉบับ')
  await postAndAssertAccepted(t, head, `${base}/procedures/${own?.id}/library`)
  const kept = (await readPageJson(head, '/audit/procedures')).items
  t.like(kept, [{population: null, sample: 'สุ่ม 20 ฉบับ'}])
  const next = `/audit/engagements/${await openTestEngagement(deps, head.caller, unit, agency, 'ครั้งต่อไป')}/programme`
  await postAndAssertAccepted(t, head, `${next}/copy`)
  t.like(await items(head, next), [{population: null, sample: 'สุ่ม 20 ฉบับ'}])
  t.regex((await head.client.get(next)).text, /ประชากร<\/dt><dd><span class="quiet">ยังไม่ระบุ/)
})

test('a programme with a hundred more procedures takes no more queries', async (t) => {
  const {deps, aide, base, engagement} = await setUpEngagementWithTeam(t)
  const counted = countQueries(deps)
  const asked = async () => {
    counted.reset()
    await aide.client.getJson(base)
    return counted.count()
  }
  await postAndAssertAccepted(t, aide, `${base}/procedures`, procedureInput())
  const few = await asked()
  await writeEngagementFixture(deps, async (tx) => {
    for (let at = 0; at < 100; at += 1)
      await tx.db
        .insertInto('auditProcedure')
        .values({
          id: newId(),
          engagementId: engagement,
          position: at + 2,
          subject: `เรื่อง ${at}`,
          purpose: 'ก',
          what: 'ข',
          version: 1,
        } as never)
        .execute()
  })
  t.is(await asked(), few)
  t.true(few <= 17, String(few))
})

test('an audit procedure in the library can be edited, withdrawn and restored', async (t) => {
  const {head} = await setUpEngagementWithTeam(t)
  const library = '/audit/procedures'
  await postAndAssertAccepted(t, head, library, procedureInput({subject: 'ยานพาหนะ'}))
  const [{id}] = (await readPageJson(head, library)).items
  await postAndAssertAccepted(t, head, `${library}/${id}`, procedureInput({subject: 'เงินยืม', version: '1'}))
  await postAndAssertAccepted(t, head, `${library}/${id}/withdrawal`)
  await postAndAssertAccepted(t, head, `${library}/${id}/restoration`)
  t.like((await readPageJson(head, library)).items, [{id, subject: 'เงินยืม'}])
})
