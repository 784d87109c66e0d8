import test from 'ava'
import {translator} from '#core'
import {formatDay} from '#thai'
import {countQueries} from '../../../../support/databases/queries.ts'
import {
  createEngagementInState,
  createExternalPeer,
  forceEngagementState,
  setUpWorkingPaperOffice,
  workingPaperInput,
} from '../../../../support/modules/audit/working-papers.ts'
import {findTodayTaskLinkingTo, listTodayLabels} from '../../../../support/services/tasks.ts'

test('a paper is written, signed by its preparer and reviewed by the other auditor', async (t) => {
  const {auditor, chief, papers, paper, sign, review, read} = await setUpWorkingPaperOffice(t)
  const path = await paper()
  t.is((await review(chief, path)).status, 409, 'not before it is signed')
  t.is((await sign(chief, path)).status, 403, 'not by who wrote nothing of it')
  t.is((await sign(auditor, path)).status, 303)
  t.is((await review(auditor, path)).status, 403, 'nobody reviews what he prepared')
  const isTold = async (who: typeof chief) => (await listTodayLabels(who.client)).includes('สอบทานกระดาษทำการ')
  t.true(await isTold(chief))
  t.regex(await findTodayTaskLinkingTo(chief.client, path), /A-1/)
  t.false(await isTold(auditor), 'his own')
  const waiting = await read(chief, path)
  t.deepEqual(
    waiting.ways.map(({state}: {state: {tone: string}}) => state.tone),
    ['good', 'neutral', 'neutral'],
  )
  t.is((await review(chief, path)).status, 303)
  t.false(await isTold(chief))
  const page = await read(chief, path)
  t.is(page.badge.label, 'สอบทานแล้ว')
  t.is(page.signatures.length, 2)
  t.true(
    page.signatures.every(({content}: {content: unknown}) => content === null),
    'both hold for what stands there',
  )
  const index = await read(chief, papers)
  t.like(index.items[0], {openNotes: 0})
  t.regex(index.items[0].paper, /^A-1 /)
  for (const where of [papers, path, `${papers}/print`, `${path}/print`, `${path}/edit`, `${papers}/new`])
    for (const who of [auditor, chief]) t.is((await who.client.get(where)).status, 200, where)
  t.is((await chief.client.get(`/audit/papers/${path.split('/').at(-1)}`)).location, path)
})

test('the sign button appears only for users who may sign, and other auditors are shown why they may not', async (t) => {
  const {auditor, chief, deps, engagementId, paper, sign, read} = await setUpWorkingPaperOffice(t)
  const address = await paper(chief)
  const offered = await read(chief, address)
  t.truthy(offered.sign)
  t.is(offered.waits, null)
  const notHis = await read(auditor, address)
  t.is(notHis.sign, null)
  t.regex(notHis.waits.title, /ไม่ได้จัดทำกระดาษทำการนี้/)
  const day = formatDay(deps.clock.today(), 'th', 'numeric')
  const declared = {what: 'มีเหตุส่วนบุคคล', declaredOn: day}
  const sent = await chief.client.post(`/audit/engagements/${engagementId}/team/impairments`, declared)
  t.is(sent.status, 303, sent.text)
  const barred = await read(chief, address)
  t.is(barred.sign, null)
  t.is((await sign(chief, address)).status, 403)
  t.regex(barred.waits.title, /เหตุบั่นทอนความเที่ยงธรรม/)
})

test('editing a signed working paper returns it to draft, and each signature keeps the text that was signed', async (t) => {
  const {auditor, chief, paper, sign, review, read} = await setUpWorkingPaperOffice(t)
  const path = await paper()
  await sign(auditor, path)
  await review(chief, path)
  const {version} = await read(auditor, path)
  const edit = {...workingPaperInput, reference: 'A-1', result: 'ขาดไป 1 ฉบับ', version: String(version)}
  t.is((await auditor.client.post(`${path}/edit`, edit)).status, 303)
  const page = await read(chief, path)
  t.is(page.badge.label, 'ร่าง')
  t.is(page.signatures.length, 2)
  for (const {content} of page.signatures)
    t.true(
      content.texts.some(({text}: {text: string}) => text === 'ครบทุกฉบับ'),
      'as of that version',
    )
  t.regex((await chief.client.get(path)).text, /ณ การแก้ไขครั้งที่ 1/)
})

test('when two users edit one working paper, the second sees both texts and neither text is lost', async (t) => {
  const {auditor, chief, paper, read} = await setUpWorkingPaperOffice(t)
  const path = await paper()
  const {version} = await read(auditor, path)
  const seen = {...workingPaperInput, reference: 'A-1', version: String(version)}
  t.is((await auditor.client.post(`${path}/edit`, {...seen, result: 'ข้อความของคนแรก'})).status, 303)
  const second = await chief.client.post(`${path}/edit`, {...seen, result: 'ข้อความของคนที่สอง'})
  t.is(second.status, 409)
  t.regex(second.text, /ข้อความของคนแรก/)
  t.regex(second.text, /ข้อความของคนที่สอง/)
  t.is((await read(chief, path)).texts.find(({part}: {part: string}) => part === 'result').text, 'ข้อความของคนแรก')
  const next = /name="version" value="(\d+)"/.exec(second.text)?.[1] ?? ''
  t.is((await chief.client.post(`${path}/edit`, {...seen, result: 'สองข้อความรวมกัน', version: next})).status, 303)
  t.is((await chief.client.postJson(`${path}/edit`, {...seen})).status, 409)
})

test('a procedure in the work programme links to a new working paper form that is prefilled with the procedure’s subject and purpose', async (t) => {
  const {auditor, papers, read} = await setUpWorkingPaperOffice(t)
  const programme = papers.replace('/papers', '/programme')
  const labels = {subject: 'เงินยืม', purpose: 'ให้ทราบว่าส่งใช้ทันกำหนด', what: 'ตรวจทะเบียนคุม'}
  const rest = {population: '', sample: '', officialId: '', dueOn: '', version: '0'}
  t.is((await auditor.client.post(`${programme}/procedures`, {...labels, ...rest})).status, 303)
  const procedure = async () =>
    (await read(auditor, programme)).items.find(({subject}: {subject: string}) => subject === labels.subject)
  const {id, newPaper} = await procedure()
  const {fields} = (await read(auditor, newPaper)).form
  t.deepEqual([fields.title.value, fields.purpose.value], [labels.subject, labels.purpose])
  const sent = await auditor.client.post(papers, {...workingPaperInput, reference: 'B-1', procedureId: id})
  t.is(sent.status, 303)
  t.is((await procedure()).newPaper, null, 'it has one')
  const edit = {...workingPaperInput, reference: 'B-1', procedureId: '', version: '1'}
  t.is((await auditor.client.post(`${sent.location}/edit`, edit)).status, 303)
  const [{note}] = (await read(auditor, sent.location ?? '')).history
  t.regex(note, /: เงินยืม → /, 'the history tells of the procedure it belonged to')
})

test('all errors in a working paper are shown at once at their fields, and a reference must be unique', async (t) => {
  const {auditor, papers, paper} = await setUpWorkingPaperOffice(t)
  await paper()
  const wrong = await auditor.client.post(papers, {...workingPaperInput, reference: 'หนึ่ง', title: ''})
  t.is(wrong.status, 422)
  for (const field of ['reference', 'title']) t.regex(wrong.text, new RegExp(`href="#f-${field}"`))
  t.regex(wrong.text, /ตรวจใบสำคัญ 25 ฉบับ/, 'what was typed stays')
  const twice = await auditor.client.post(papers, {...workingPaperInput, reference: ' a - 01 '})
  t.is(twice.status, 422, 'A-1 in other letters')
  t.regex(twice.text, /มีกระดาษทำการอื่นที่ใช้เลขอ้างอิงนี้แล้ว/)
  t.is((await auditor.client.getJson(`${papers}/new`)).json().form.fields.reference.value, 'A-2')
})

test('an incomplete working paper cannot be signed, and only an unsigned one can be removed', async (t) => {
  const {auditor, papers, paper, sign, read} = await setUpWorkingPaperOffice(t)
  const path = await paper(auditor, {conclusion: '', source: '', result: ''})
  t.is((await sign(auditor, path)).status, 409)
  t.is((await read(auditor, path)).waits.items.length, 2)
  t.is((await auditor.client.post(`${path}/removal`)).status, 303)
  t.is((await read(auditor, papers)).items.length, 0)
  const signed = await paper()
  await sign(auditor, signed)
  t.is((await auditor.client.post(`${signed}/removal`)).status, 409, 'not one that was signed')
})

test('working papers are editable from fieldwork until the final report, and at other times the page explains why not', async (t) => {
  const {deps, auditor, chief, id, unit, engagementId, papers, paper, sign, review} = await setUpWorkingPaperOffice(t)
  const planned = await createEngagementInState(deps, unit, id('สำนักงานคลังจังหวัดมุกดาหาร'), 'planned')
  t.is(
    (await chief.client.post(`/audit/engagements/${planned}/papers`, {...workingPaperInput, reference: 'A-1'})).status,
    409,
  )
  t.regex((await chief.client.get(`/audit/engagements/${planned}/papers`)).text, /เมื่อเริ่มปฏิบัติงาน/)
  const path = await paper()
  await sign(auditor, path)
  await forceEngagementState(deps, engagementId, 'final-report')
  t.is((await review(chief, path)).status, 409)
  const late = await auditor.client.post(papers, {...workingPaperInput, reference: 'A-9'})
  t.is(late.status, 409)
  t.regex(late.text, /ตรวจใบสำคัญ 25 ฉบับ/, 'what was typed stays')
  t.regex((await auditor.client.get(path)).text, /เสนอรายงานแล้ว/)
})

test('an auditor who is not on the team can read working papers, and is shown why they cannot add one', async (t) => {
  const {deps, auditor, papers, engagementId} = await setUpWorkingPaperOffice(t)
  const {officialId} = auditor.caller.actor
  await deps.db
    .updateTable('engagementMember')
    .set({toDay: '2026-12-31'})
    .where('officialId', '=', officialId ?? '')
    .where('engagementId', '=', engagementId)
    .execute()
  t.is((await auditor.client.get(papers)).status, 200)
  const refused = await auditor.client.post(papers, {...workingPaperInput, reference: 'A-1'})
  t.is(refused.status, 403)
  t.regex(refused.text, /ไม่ได้อยู่ในคณะผู้ตรวจสอบ/)
})

test('review sign-off is blocked until the preparer answers a review note and the reviewer clears it', async (t) => {
  const {auditor, chief, paper, sign, review, read} = await setUpWorkingPaperOffice(t)
  const path = await paper()
  await sign(auditor, path)
  t.is((await auditor.client.post(`${path}/notes`, {note: 'ถามตัวเอง'})).status, 403, 'not by the preparer')
  t.is((await chief.client.post(`${path}/notes`, {note: 'สุ่มอย่างไร'})).status, 303)
  t.is((await review(chief, path)).status, 409, 'not with an open note')
  const [note] = (await read(auditor, path)).notes
  const at = `${path}/notes/${note.id}`
  t.is((await chief.client.post(`${at}/clearing`, {version: '1'})).status, 409, 'not before it is answered')
  t.is((await chief.client.post(`${at}/answer`, {answer: 'ตอบเอง', version: '1'})).status, 403)
  t.is((await auditor.client.post(`${at}/answer`, {answer: '', version: '1'})).status, 422)
  t.is((await auditor.client.post(`${at}/answer`, {answer: 'สุ่มอย่างง่าย', version: '1'})).status, 303)
  t.is((await auditor.client.post(`${at}/clearing`, {version: '2'})).status, 403, 'never by the preparer')
  t.is((await chief.client.post(`${at}/clearing`, {version: '2'})).status, 303)
  t.is((await review(chief, path)).status, 303)
})

test('an auditor who edited a working paper cannot review it, but a peer reviewer can', async (t) => {
  const {deps, auditor, chief, engagementId, paper, sign, review, read} = await setUpWorkingPaperOffice(t)
  const path = await paper()
  const {version} = await read(chief, path)
  await chief.client.post(`${path}/edit`, {
    ...workingPaperInput,
    reference: 'A-1',
    result: 'แก้คำ',
    version: String(version),
  })
  await sign(auditor, path)
  t.is((await review(chief, path)).status, 403)
  const outsider = await createExternalPeer(deps, engagementId, chief.client)
  t.is((await review(auditor, path)).status, 403, 'no second look while a peer can review')
  t.is((await review(outsider, path)).status, 303)
  t.is((await read(chief, path)).signatures[0].way, 'สอบทานโดยผู้ตรวจสอบจากภายนอก')
})

test('a peer reviewer can read only the assigned engagement and cannot edit its working papers', async (t) => {
  const {deps, auditor, chief, id, unit, engagementId, papers, paper, sign} = await setUpWorkingPaperOffice(t)
  const path = await paper()
  await sign(auditor, path)
  const outsider = await createExternalPeer(deps, engagementId, chief.client)
  t.is((await outsider.client.get(papers)).status, 200)
  t.is((await outsider.client.get(path)).status, 200)
  t.is((await outsider.client.post(papers, {...workingPaperInput, reference: 'A-5'})).status, 403)
  t.is((await outsider.client.post(`${path}/edit`, {...workingPaperInput, reference: 'A-1', version: '2'})).status, 403)
  const other = await createEngagementInState(deps, unit, id('สำนักงานคลังจังหวัดมุกดาหาร'), 'fieldwork')
  t.is((await outsider.client.get(`/audit/engagements/${other}/papers`)).status, 404)
  const crossed = `/audit/engagements/${other}/papers/${path.split('/').at(-1)}`
  t.is((await outsider.client.get(crossed)).status, 404)
  t.is((await chief.client.get(crossed)).status, 404, 'a paper stands in its own engagement only')
})

test('working papers are hidden from roles outside the audit unit, including the auditee', async (t) => {
  const {auditor, staff, id, papers, paper} = await setUpWorkingPaperOffice(t)
  const path = await paper()
  const strangers = [
    await staff('unit-head', 'คลังจังหวัด', {unitId: id('สำนักงานคลังจังหวัดมุกดาหาร')}),
    await staff('auditee-contact', 'ผู้ประสาน', {unitId: id('สำนักงานคลังจังหวัดมุกดาหาร')}),
    await staff('head-of-office', 'หัวหน้าสำนักงาน', {unitId: id('สำนักงานจังหวัดมุกดาหาร')}),
    await staff('hr-head', 'ฝ่ายบุคคล'),
    await staff('administrator', 'ผู้ดูแล'),
  ]
  await auditor.client.post(`${path}/sample`, {
    population: 'numbers',
    count: '50',
    method: 'random',
    size: '5',
    version: '1',
  })
  const places = [papers, path, `${path}/print`, `${papers}/print`, `${path}/sample.xlsx`]
  for (const where of places) t.is((await auditor.client.get(where)).status, 200, where)
  for (const {client} of strangers) {
    for (const where of places)
      for (const {status} of [await client.get(where), await client.getJson(where)]) t.is(status, 404, where)
    t.is((await client.post(papers, {...workingPaperInput, reference: 'B-1'})).status, 404)
  }
})

test('a sole auditor can self-check with a checklist after the configured waiting period, and the sign-off is labelled as a self-check', async (t) => {
  const {deps, auditor, chief, paper, sign, review, read} = await setUpWorkingPaperOffice(t)
  await deps.db.updateTable('account').set({closedAt: deps.clock.now()}).where('id', '=', chief.accountId).execute()
  const path = await paper()
  await sign(auditor, path)
  t.is((await review(auditor, path)).status, 403, 'not on the day itself')
  t.regex((await auditor.client.get(path)).text, /ทบทวนซ้ำด้วยตนเองได้ตั้งแต่ 18 ม\.ค\. 2570/)
  await deps.db.updateTable('workingPaper').set({preparedOn: '2027-01-12'}).execute()
  const hasty = await review(auditor, path, {checklist: ['purpose']})
  t.is(hasty.status, 422, 'every point is gone through')
  const checklist = ['purpose', 'source', 'sample', 'evidence', 'figures', 'conclusion']
  t.is((await review(auditor, path, {checklist})).status, 303)
  const [signature] = (await read(auditor, path)).signatures
  t.is(signature.way, 'ผู้จัดทำทบทวนซ้ำด้วยตนเอง')
  t.is(signature.checklist.length, 6)
})

test('a cross-reference between working papers is shown at both ends and can be removed from either', async (t) => {
  const {auditor, engagementId, paper, read} = await setUpWorkingPaperOffice(t)
  const first = await paper()
  const second = await paper()
  const idOf = (address: string) => address.split('/').at(-1) ?? ''
  const all = `/audit/engagements/${engagementId}/references/${idOf(first)}`
  t.is((await auditor.client.get(`${all}/new`)).status, 200)
  t.is((await auditor.client.post(all, {toId: idOf(first)})).status, 422, 'not to itself')
  t.is((await auditor.client.post(all, {toId: idOf(second)})).status, 303)
  t.is((await auditor.client.post(all, {toId: idOf(second)})).status, 422, 'once')
  t.is((await read(auditor, first)).references[0].href, second)
  t.is((await read(auditor, second)).references[0].href, first)
  const back = `/audit/engagements/${engagementId}/references/${idOf(second)}/${idOf(first)}/removal`
  t.is((await auditor.client.post(back)).status, 303, 'taken away from either end')
  t.is((await read(auditor, first)).references.length, 0)
})

test('working papers are sorted by reference, filtered and paged with a constant number of queries', async (t) => {
  const {deps, auditor, engagementId, unit, papers, paper, read} = await setUpWorkingPaperOffice(t)
  await paper()
  await read(auditor, papers)
  const queries = countQueries(deps)
  const few = await read(auditor, papers)
  const asked = queries.count()
  t.is(few.items.length, 1)
  const row = await deps.db.selectFrom('workingPaper').selectAll().executeTakeFirstOrThrow()
  for (let number = 2; number <= 60; number++)
    await deps.db
      .insertInto('workingPaper')
      .values({
        ...row,
        id: row.id.slice(0, 23) + String(number).padStart(3, '0'),
        reference: `A-${number}`,
        referenceKey: `A-${String(number).padStart(4, '0')}.000`,
        unitId: unit,
        engagementId,
      })
      .execute()
  queries.reset()
  const page = await read(auditor, papers)
  t.is(queries.count(), asked + 1, 'one more counts them where a page does not hold them all')
  const referencesOf = ({items}: {items: {paper: string}[]}) => items.map(({paper}) => paper.split(' ')[0])
  t.deepEqual(referencesOf(page).slice(0, 3), ['A-1', 'A-2', 'A-3'])
  t.is(referencesOf(page).at(-1), 'A-50')
  t.is(referencesOf(await read(auditor, page.pager.next)).at(-1), 'A-60')
  t.deepEqual(referencesOf(await read(auditor, `${papers}?sort=paper`)), referencesOf(page))
  t.is((await read(auditor, `${papers}?state=reviewed`)).items.length, 0)
  t.regex((await auditor.client.get(`${papers}?state=reviewed`)).text, new RegExp(translator('th')('list.noneMatch')))
  t.is((await read(auditor, `${papers}?mine=yes&after=A-0050.000`)).items.length, 10)
})

test('a working paper with many notes and cross-references loads in a bounded number of queries', async (t) => {
  const {deps, auditor, chief, engagementId, paper, read} = await setUpWorkingPaperOffice(t)
  const bare = await paper()
  const full = await paper()
  const idOf = (address: string) => address.split('/').at(-1) ?? ''
  for (const note of ['ก', 'ข', 'ค']) await chief.client.post(`${full}/notes`, {note})
  const more = [await paper(), await paper()]
  for (const each of more)
    await auditor.client.post(`/audit/engagements/${engagementId}/references/${idOf(full)}`, {toId: idOf(each)})
  await read(auditor, bare)
  const queries = countQueries(deps)
  await read(auditor, full)
  const asked = queries.count()
  t.true(asked <= 26, String(asked))
  queries.reset()
  await read(auditor, full)
  t.is(queries.count(), asked)
})
