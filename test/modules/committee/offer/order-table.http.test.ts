import test from 'ava'
import {fixedDateClock} from '#lib'
import {runJobs} from '#services/jobs'
import {downloadBytes, downloadPdfPages} from '../../../support/formats/pdf.ts'
import {readWordXml} from '../../../support/formats/word.ts'
import {extractErrorText, postAcceptedForm} from '../../../support/modules/committee/meetings.ts'
import {citation, held, setUpDraft} from '../../../support/modules/committee/offered-order.ts'
import {extractIdFromPathEnd as idOf} from '../../../support/modules/committee/proceedings.ts'
import {listHtmlValidationErrors} from '../../../support/pages/html.ts'
import {sampleScanUpload} from '../../../support/services/pen-office.ts'
import {findTodayTaskLinkingTo} from '../../../support/services/tasks.ts'
import {parseHtmlForms, parseHtmlLinks} from '../../../tools/compare/html.ts'

test('30 promotions go from the draft through the meeting to the signed order in 5 forms', async (t) => {
  const names = Array.from({length: 30}, (_, at) => `คน${String.fromCodePoint(0xe01 + at)}`)
  const {deps, hr, order, printed} = await setUpDraft(t, names)
  const count = {forms: 0, pages: 0}
  let page = {path: '', html: ''}
  async function open(path: string) {
    count.pages += 1
    page = {path, html: (await hr.get(path)).text}
  }
  async function follow(pattern: RegExp) {
    const link = parseHtmlLinks(page.html).find((href) => pattern.test(href))
    t.truthy(link, `${page.path} has no link ${pattern}`)
    await open(link ?? '')
  }
  async function fill(link: RegExp, typed: Record<string, string> = {}, scan?: string) {
    await follow(link)
    const form = parseHtmlForms(page.html.slice(page.html.indexOf('<main')), page.path).find(
      (it) => it.method === 'POST',
    )!
    const body = Object.groupBy(form.fields, ({name}) => name)
    const fields = Object.fromEntries(
      Object.entries(body).map(([name, all = []]) => [name, all.map(({value}) => value)]),
    )
    for (const {name} of form.controls) {
      const value = typed[name.replace(/-.*/, '')]
      if (value) fields[name] = [value]
    }
    const files = scan ? [{...sampleScanUpload, field: scan}] : []
    const answer = await (form.multipart ? hr.upload(form.action, fields, files) : hr.post(form.action, fields))
    t.is(answer.status, 303, `${form.action} ${extractErrorText(answer.text)}`)
    count.forms += 1
    await open(answer.location ?? '')
  }
  await open(order)
  await fill(/\/offers\/new/)
  await fill(/\/notice$/, {letter: 'มห 0017/ว 1', sentOn: '5/1/2570'})
  await fill(/\/proceedings$/, held)
  await follow(/^\/$/)
  await follow(new RegExp(order))
  await fill(/\/proposal$/)
  await fill(/\w{26}\/paper$/, {outcome: 'approve', signedOn: '15/1/2570', manner: 'next'}, sampleScanUpload.field)
  t.like(await deps.db.selectFrom('personnelOrder').selectAll().executeTakeFirst(), {state: 'in-force', number: '1'})
  t.regex(await printed(), citation)
  const {names: submitted} = await deps.db.selectFrom('decision').select('names').executeTakeFirstOrThrow()
  t.notRegex(submitted ?? '', /ไม่อยู่ในบัญชี/, 'the submission changes no approved row')
  t.deepEqual(count, {forms: 5, pages: 13})
})

test('the order’s table is wherever its item is read, without pay, and a recused member sees none of it', async (t) => {
  const {deps, hr, members, meeting, post, add, place, send, record} = await setUpDraft(t, ['หนึ่ง'])
  const item = await place()
  await add('ปิติ', 'ยินดี')
  await send()
  const reader = members[0]!.client
  const recused = members[3]!.client
  const row = /<td.*?>นายหนึ่ง ก้าวหน้า<.*?>ชำนาญการ<.*?>ชำนาญการพิเศษ<.*?>นายปิติ ยินดี</s
  const pay = /25,?470|26,?120|เงินเดือน/
  const main = async (client: typeof hr, path: string) => (await client.get(path)).text.replace(/^.*?<main/s, '')
  t.regex(await main(hr, `${meeting}/proceedings`), row)
  t.notRegex(await main(hr, item), /<li>นายหนึ่ง/)
  await runJobs(deps)
  const pack = (await downloadPdfPages(reader, `${meeting}/pack.pdf`)).join()
  t.regex(pack, /ก้าวหน้า/)
  t.notRegex(pack, pay)
  t.notRegex((await downloadPdfPages(recused, `${meeting}/pack.pdf`)).join(), /ก้าวหน้า/)
  await record()
  await post(`${meeting}/minutes/sending`)
  await add('สาม')
  const sheets = [`${meeting}/print`, `${meeting}/minutes/print`, `${meeting}/minutes/items/${idOf(item)}/extract`]
  for (const path of [item, `${meeting}/minutes`, ...sheets]) {
    const html = await main(reader, path)
    t.regex(html, row, path)
    t.notRegex(html, /ตำแหน่งและสังกัดใหม่/, path)
    t.notRegex(html, pay, path)
    t.notRegex(html, /นายสาม/, path)
    t.notRegex(await main(recused, path), /ก้าวหน้า/, path)
  }
  for (const path of sheets)
    t.regex(await readWordXml(await downloadBytes(reader, `${path}?as=word`)), /<w:tbl>.*ยินดี.*<\/w:tbl>/s, path)
})

test('the table of a secret order is left out of the agenda that everybody receives', async (t) => {
  const {members, meeting, order, submit, place, send} = await setUpDraft(t)
  const item = await place()
  await submit(`${order}/heading`, {secret: 'yes'})
  await send()
  t.notRegex((await members[0]!.client.get(`${meeting}/print`)).text, /ก้าวหน้า/)
  t.regex((await members[0]!.client.get(item)).text, /ก้าวหน้า/)
})

test('a member whom the table of a cancelling order names is recused from its item', async (t) => {
  const {deps, members, order, offer, post, add, meeting, send} = await setUpDraft(t, [])
  await add('ปิติ', 'ยินดี')
  await deps.db.updateTable('personnelOrder').set({state: 'in-force', issued: 1}).execute()
  const heading = {kind: 'cancel', subject: 'ยกเลิก', effectiveOn: '1/2/2570', correctsOrderId: idOf(order)}
  await post('/meetings/offers', {...offer, ids: idOf(await post('/personnel/orders', heading))})
  await send()
  t.regex((await members[0]!.client.get(`${meeting}/print`)).text, /นายปิติ ยินดี<.*ยกเลิกคำสั่งเดิม/s)
  t.notRegex((await members[3]!.client.get(`${meeting}/print`)).text, /ยกเลิกคำสั่งเดิม/)
})

test('a table that was sent stays until the secretary replaces it, and the members are then told', async (t) => {
  const {hr, members, submit, place, send, changeLine} = await setUpDraft(t)
  const item = await place()
  await send()
  await changeLine({toPositionLevel: 'เชี่ยวชาญ'})
  const member = members[0]!.client
  t.regex(await findTodayTaskLinkingTo(hr, item), /หลังจากส่งบัญชี/)
  t.regex((await hr.getJson(item)).json().annexChange.items[0].text, /นายหนึ่ง.*เชี่ยวชาญ/)
  await submit(`${item}/edit`)
  t.notRegex((await member.get(item)).text, /เชี่ยวชาญ/)
  await submit(`${item}/edit`, {takesAnnex: 'yes'})
  t.regex((await member.get(item)).text, /เชี่ยวชาญ/)
  t.regex(await findTodayTaskLinkingTo(member, item), /แก้ไขรายละเอียด/)
  t.is((await hr.getJson(item)).json().annexChange, null)
})

test('a person who is added after the date of a meeting that is not recorded yet is not in its table', async (t) => {
  const {deps, hr, add, place} = await setUpDraft(t)
  const item = await place()
  Object.assign(deps.clock, fixedDateClock('2027-01-16'))
  await deps.db.updateTable('session').set({createdAt: deps.clock.now(), lastSeenAt: deps.clock.now()}).execute()
  await add('สาม')
  const {background, annexChange} = (await hr.getJson(item)).json()
  t.notRegex(background, /นายสาม/)
  t.regex(annexChange.items[0].text, /นายสาม/)
})

test('HR and the signer are warned of entries that were added or changed after the resolution', async (t) => {
  const {hr, governor, order, post, add, place, send, record, changeLine, warnings} = await setUpDraft(t)
  await place()
  await send()
  await record()
  t.is(await warnings(), '')
  await add('สาม')
  await changeLine({toPositionLevel: 'เชี่ยวชาญ'})
  t.regex(await warnings(), /^ลำดับที่ 1 นายหนึ่ง.*\nลำดับที่ 3 นายสาม.*$/)
  const warning = /นายสาม ก้าวหน้า ไม่อยู่ในบัญชีที่คณะกรรมการเห็นชอบ/
  t.regex((await hr.get(`${order}/proposal`)).text, warning)
  const request = await post(`${order}/proposal`, {route: 'governor'})
  for (const path of [request, `${request}/print`]) t.regex((await governor.get(path)).text, warning, path)
})

test('an approval from an earlier release, which has no table, covers the people whom its item names', async (t) => {
  const {deps, add, place, send, record, warnings} = await setUpDraft(t)
  await place()
  await send()
  await deps.db.updateTable('agendaItem').set({annex: null}).execute()
  await record()
  await add('สาม')
  t.regex(await warnings(), /^ลำดับที่ 3 นายสาม.*$/)
})

test('a draft follows each correction of its resolution, and warns unless the committee approved', async (t) => {
  const {place, send, record, printed, warnings} = await setUpDraft(t)
  await place()
  await send()
  const approval = {text: 'เห็นชอบตามที่เสนอ'}
  for (const [typed, warning] of [
    [{outcome: 'voted', way: 'show', for: '1', against: '4', abstained: '0', ...approval}, /ไม่เห็นชอบคำสั่งนี้/],
    [{text: 'ไม่เห็นชอบ'}, /โปรดตรวจสอบมติ/],
    [{text: 'เห็นชอบ ยกเว้นลำดับที่ 2'}, /โปรดตรวจสอบมติ/],
    [{outcome: 'deferred'}, /เลื่อนการพิจารณาคำสั่งนี้/],
    [{outcome: 'noted'}, /เพียงรับทราบ/],
  ] as const) {
    await record(approval)
    t.regex(await printed(), citation)
    t.is(await warnings(), '')
    await record(typed)
    t.notRegex(await printed(), citation)
    t.regex(await warnings(), warning)
  }
})

test('a deferral that is recorded after the order was submitted reaches the signer', async (t) => {
  const {governor, order, post, place, send, record} = await setUpDraft(t)
  await place()
  await send()
  const request = await post(`${order}/proposal`, {route: 'governor'})
  t.notRegex((await governor.get(request)).text, /มติคณะกรรมการยังไม่ครอบคลุม/)
  await record({outcome: 'deferred'})
  t.regex((await governor.get(request)).text, /มติคณะกรรมการยังไม่ครอบคลุม/)
  t.regex((await governor.get(`${request}/print`)).text, /มติคณะกรรมการยังไม่ครอบคลุม|เลื่อนการพิจารณาคำสั่งนี้/)
})

test('a citation that HR removes stays away, and one that HR enters stays', async (t) => {
  const {deps, order, submit, place, send, record, printed, warnings} = await setUpDraft(t)
  await place()
  await send()
  await record()
  const form = `/resolutions/citations/${idOf(order)}`
  await submit(form, {resolutionId: ''})
  await record({text: 'เห็นชอบทุกราย'})
  t.notRegex(await printed(), citation)
  await record({text: 'เห็นชอบ และให้ทบทวนกรอบอัตรากำลัง'})
  await submit(form, {resolutionId: (await deps.db.selectFrom('resolution').select('id').executeTakeFirstOrThrow()).id})
  await record({discussion: 'อภิปราย'})
  t.regex(await printed(), citation)
  t.regex(await warnings(), /^มติที่อ้างไม่ใช่การเห็นชอบตามที่เสนอ/)
})

test('only a secretary is offered the meetings, and a record that concerns that secretary waits for another', async (t) => {
  const {deps, as, hr, meeting, offer, committeeId} = await setUpDraft(t)
  const path = `/meetings/offers/new?subject=Order&id=${offer.ids}`
  const form = (await hr.get(path)).text
  t.true(form.includes(idOf(meeting)))
  t.deepEqual(await listHtmlValidationErrors(form), [])
  t.is((await hr.post('/meetings/offers', {...offer, meetingId: ''})).status, 422)
  const officer = await as({roles: ['hr-head']})
  t.false((await officer.get(path)).text.includes(idOf(meeting)))
  t.is((await officer.post('/meetings/offers', {...offer, committeeId})).status, 422)
  const concerned = await as({roles: ['hr-head', 'committee-secretary'], name: 'นายหนึ่ง ก้าวหน้า'})
  await postAcceptedForm(t, concerned, '/meetings/offers', offer)
  t.deepEqual(await deps.db.selectFrom('agendaOffer').select('state').execute(), [{state: 'waiting'}])
})
