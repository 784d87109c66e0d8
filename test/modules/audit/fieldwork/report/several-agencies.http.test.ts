// An audit with findings for several agencies tells each agency only its own, and only by a letter to that agency.
import test, {type ExecutionContext} from 'ava'
import {newId} from '#lib'
import {fetchPageText, setUpFindingResponses} from '../../../../support/modules/audit/answers.ts'
import {
  idFromPath,
  instructionDecisionInput,
  postAndAssertAccepted,
  readPageJson,
} from '../../../../support/modules/audit/audit-plans.ts'
import {findingInput, writeFixtureInTransaction} from '../../../../support/modules/audit/findings.ts'
import {findingResponseInput} from '../../../../support/modules/audit/follow-up.ts'
import {
  energy,
  land,
  setUpAuditOfSeveralAgencies as setUp,
  titles,
  titlesIn,
  treasury,
} from '../../../../support/modules/audit/several-agencies.ts'
import {startTestMailServer} from '../../../../support/services/smtp.ts'

test('the draft letter prints and notifies only the audited agency’s findings', async (t) => {
  const {own, ofLand, head, stranger, chief, sendFirst, letter, opens, rowOf, blocks, address} = await setUp(t)
  t.deepEqual(titlesIn(await letter()), [titles[0]])
  await sendFirst()
  t.deepEqual(titlesIn(await letter()), [titles[0]])
  t.like(await rowOf(own), {state: 'issued', issuedOn: '2027-01-04'})
  t.like(await rowOf(ofLand), {state: 'draft', issuedOn: null})
  t.deepEqual([await opens(head, own), await opens(head, ofLand), await opens(stranger, ofLand)], [200, 404, 404])
  t.regex(await blocks(), /ยังไม่ได้ส่งให้หน่วยรับตรวจ 2 ข้อ/)
  for (const path of ['/', address]) t.regex((await chief.client.get(path)).text, /distribution#draft-report/)
})

test('each other agency gets its own letter, and its 30 days run from that letter', async (t) => {
  const office = await setUp(t)
  const {deps, own, ofLand, ofEnergy, head, stranger, chief, sendFirst, send, letter, opens, rowOf, address} = office
  const early = {about: ofLand, onDay: '12/1/2570', letter: 'มห 2'}
  t.is((await chief.client.post(`${address}/report/draft-letter/sending`, early)).status, 409)
  await sendFirst()
  t.regex((await chief.client.get(`${address}/distribution`)).text, new RegExp(`sending\\?about(=|&#x3D;)${ofLand}`))
  t.is((await chief.client.get(`${address}/report/draft-letter/sending?about=${ofLand}`)).status, 200)
  t.is((await chief.client.get(`/documents/draft-report/${ofLand}/wording`)).status, 200)
  await send(ofLand)
  t.is((await chief.client.post(`${address}/report/draft-letter/sending`, early)).status, 409)
  const text = await letter(ofLand)
  t.deepEqual(titlesIn(text), [titles[1]])
  t.regex(text, /เรียน.*ที่ดิน.*ภายในวันที่ 11 กุมภาพันธ์ (พ.ศ. )?2570/)
  t.like(await rowOf(ofLand), {state: 'issued', issuedOn: '2027-01-12', answerDueOn: '2027-02-11'})
  t.like(await rowOf(ofEnergy), {state: 'draft', issuedOn: null})
  t.deepEqual([await opens(stranger, ofLand), await opens(stranger, own), await opens(head, ofLand)], [200, 404, 404])
  t.like((await readPageJson(stranger, '/audits')).findings, [{title: titles[1], dueOn: '2027-02-11'}])
  t.deepEqual(titlesIn(await fetchPageText(head, `/audits/${office.engagementId}`)), [titles[0]])
  await startTestMailServer(t, deps)
  t.deepEqual(await office.offered('draft-report'), ['หัวหน้าหน่วยรับตรวจ'])
  t.deepEqual(await office.offered(`draft-report_${ofLand}`), ['หัวหน้าหน่วยอื่น'])
})

test('correcting one letter moves only its own findings, and withdrawing it ends their notification', async (t) => {
  const {own, ofLand, ofEnergy, chief, stranger, sendFirst, send, letter, opens, rowOf, address, deps} = await setUp(t)
  await sendFirst()
  await send(ofLand)
  await send(ofEnergy)
  const {form} = await readPageJson(chief, `${address}/correction`)
  const typed = Object.fromEntries(form.list.map(({name, value}: {name: string; value: string}) => [name, value ?? '']))
  const reason = 'ลงวันที่ผิด'
  const moved = {...typed, draftIssuedOn: '5/1/2570', reason, version: String(form.version)}
  await postAndAssertAccepted(t, chief, `${address}/correction`, moved)
  const corrected = {about: ofLand, onDay: '8/1/2570', responseDueOn: '7/2/2570', letter: 'มห 22', reason}
  await postAndAssertAccepted(t, chief, `${address}/report/draft-letter/correction`, corrected)
  t.deepEqual(await Array.fromAsync([own, ofLand, ofEnergy], async (id) => (await rowOf(id)).issuedOn), [
    '2027-01-05',
    '2027-01-08',
    '2027-01-12',
  ])
  t.regex(await letter(ofLand), /มห 22.*ภายในวันที่ 7 กุมภาพันธ์ (พ.ศ. )?2570/)
  const entries = deps.db.selectFrom('distribution').select('id').where('letterId', '=', ofLand)
  const {id} = await entries.executeTakeFirstOrThrow()
  await postAndAssertAccepted(t, chief, `${address}/distribution/draft-report/${id}/mistake`, {reason})
  t.like(await rowOf(ofLand), {state: 'draft', issuedOn: null, answerDueOn: null})
  t.is(await opens(stranger, ofLand), 404)
  t.is((await rowOf(ofEnergy)).state, 'issued')
})

test('a finding that is added or moved after an agency’s letter needs a further letter', async (t) => {
  const {ofLand, ofEnergy, auditor, head, stranger, id, add, sendFirst, send, letter, opens, version} = await setUp(t)
  await sendFirst()
  await send(ofLand)
  const moved = findingInput(id(land), {title: titles[2] ?? '', version: await version(ofEnergy)})
  await postAndAssertAccepted(t, auditor, `/audit/findings/${ofEnergy}`, moved)
  const added = idFromPath(await add({title: 'พบภายหลัง'}))
  t.deepEqual([await opens(stranger, ofEnergy), await opens(head, added)], [404, 404])
  await send(ofEnergy)
  await send(added)
  t.deepEqual([await opens(stranger, ofEnergy), await opens(head, added)], [200, 200])
  t.deepEqual([titlesIn(await letter(ofLand)), titlesIn(await letter(ofEnergy))], [[titles[1]], [titles[2]]])
  t.notRegex(await letter(), /พบภายหลัง/)
})

test('the findings of a merged agency go into the letter to its successor', async (t) => {
  const {ofLand, ofEnergy, stranger, merge, sendFirst, send, letter, opens} = await setUp(t)
  await merge(energy, land)
  await sendFirst()
  await send(ofLand, '15/1/2570')
  t.deepEqual(titlesIn(await letter(ofLand)), titles.slice(1))
  t.is(await opens(stranger, ofEnergy), 200)
})

test('a stored draft letter of an earlier release is not emailed if the audit has other agencies’ findings', async (t) => {
  const {deps, chief, sendFirst, mailForm} = await setUp(t)
  await sendFirst()
  await startTestMailServer(t, deps)
  t.is((await chief.client.get(mailForm('draft-report'))).status, 200)
  const stored = await deps.db.selectFrom('issuedPaper').selectAll().executeTakeFirstOrThrow()
  const model = JSON.stringify({...JSON.parse(stored.model), agencyId: undefined})
  await writeFixtureInTransaction(deps, (db) =>
    db
      .insertInto('issuedPaper')
      .values({...stored, id: newId(), edition: 2, model})
      .execute(),
  )
  t.is((await chief.client.post(mailForm('draft-report'), {addresses: 'a@example.go.th'})).status, 409)
})

test('each agency gets its own part of the report and of the follow-up report, and none gets the whole', async (t) => {
  const office = await setUp(t)
  const {deps, id, own, ofLand, ofEnergy, chief, auditor, governor, stranger, report, address, mailForm} = office
  await office.sendFirst()
  await office.send(ofLand)
  await postAndAssertAccepted(t, auditor, `/audit/findings/${ofEnergy}/withdrawal`, {
    reason: 'พบครุภัณฑ์แล้ว',
    version: await office.version(ofEnergy),
  })
  await office.answers(own)
  await postAndAssertAccepted(t, stranger, `/audits/findings/${ofLand}/response`, {
    ...findingResponseInput({action: 'นำส่งทุกวันทำการ'}),
    confirm: 'yes',
  })
  const orders = ['ให้คลังเรียกเงินคืน', 'ให้ที่ดินนำส่งเงิน', 'ให้พลังงานตรวจนับพัสดุ']
  for (const [at, name] of [treasury, land, energy].entries())
    await postAndAssertAccepted(t, auditor, `${report}/orders`, {agencyId: id(name), what: orders[at] ?? ''})
  await postAndAssertAccepted(t, governor, `${await office.sendsUp()}/signature`, instructionDecisionInput)
  t.regex(await fetchPageText(chief, `${report}/print`), /แจ้งข้อตรวจพบที่ 2 เมื่อ 12 มกราคม (พ.ศ. )?2570/)
  const {papers} = await readPageJson(chief, `${address}/distribution`)
  const printed = async (at: number): Promise<string[]> =>
    Array.fromAsync(papers[at].agencies, ({links}: {links: {href: string}[]}) =>
      fetchPageText(chief, links[0]?.href ?? ''),
    )
  const letters = await printed(2)
  t.deepEqual(letters.map(titlesIn), [[titles[0]], [titles[1]], []])
  t.deepEqual(
    letters.map((text) => orders.filter((order) => text.includes(order))),
    orders.map((order) => [order]),
  )
  t.deepEqual(
    letters.map((text) => [text.includes('นำส่งทุกวันทำการ'), text.includes('จำนวน 1 ชุด')]),
    [
      [false, false],
      [true, false],
      [false, false],
    ],
  )
  t.deepEqual((await printed(3)).map(titlesIn), [[titles[0]], [titles[1]]])

  const sent = {recipients: [treasury], letter: 'มห 5', sentOn: '15/1/2570', way: 'letter'}
  await postAndAssertAccepted(t, chief, `${address}/distribution/report`, sent)
  await postAndAssertAccepted(t, chief, `${report}/letter/sending`, {about: ofLand, onDay: '15/1/2570', letter: 'มห 6'})
  await startTestMailServer(t, deps)
  t.deepEqual(await office.offered('report'), [])
  t.is((await chief.client.post(mailForm('report'), {accounts: [office.head.accountId]})).status, 422)
  t.deepEqual(await office.offered(`report_${office.engagementId}`), ['หัวหน้าหน่วยรับตรวจ'])
  t.deepEqual(await office.offered(`report_${ofLand}`), ['หัวหน้าหน่วยอื่น'])

  await writeFixtureInTransaction(deps, (db) =>
    db.updateTable('finding').set({state: 'closed', closureVerified: 1}).where('id', 'in', [own, ofLand]).execute(),
  )
  const close = async () =>
    chief.client.post(`${address}/closure`, {onDay: '15/1/2570', version: String((await office.engagement()).version)})
  const refused = await close()
  t.deepEqual([refused.status, refused.text.includes(energy)], [409, true])
  await postAndAssertAccepted(t, chief, `${report}/letter/sending`, {onDay: '15/1/2570', letter: 'มห 7'})
  t.is((await close()).status, 303)
})

const comment = 'ให้ดำเนินการทางวินัยแก่นายสมชาย'

/** The governor has given the treasury office and the land office an order each, and has commented on the report. */
async function setUpDecidedReport(t: ExecutionContext) {
  const office = await setUp(t)
  const {id, own, ofLand, ofEnergy, auditor, chief, governor, stranger, report, address} = office
  await office.sendFirst()
  await office.send(ofLand)
  const withdrawal = {reason: 'พบครุภัณฑ์แล้ว', version: await office.version(ofEnergy)}
  await postAndAssertAccepted(t, auditor, `/audit/findings/${ofEnergy}/withdrawal`, withdrawal)
  await office.answers(own)
  const response = {...findingResponseInput(), confirm: 'yes'}
  await postAndAssertAccepted(t, stranger, `/audits/findings/${ofLand}/response`, response)
  for (const [name, finding] of Object.entries({[treasury]: own, [land]: ofLand})) {
    const order = {agencyId: id(name), what: `ให้${name}แก้ไขโดยเร็ว`, findings: [finding]}
    await postAndAssertAccepted(t, auditor, `${report}/orders`, order)
  }
  const decision = {...instructionDecisionInput, words: comment}
  await postAndAssertAccepted(t, governor, `${await office.sendsUp()}/signature`, decision)
  const sendResult = () =>
    postAndAssertAccepted(t, chief, `${report}/letter/sending`, {about: ofLand, onDay: '15/1/2570', letter: 'มห 6'})
  const sent = {letter: 'มห 5', sentOn: '15/1/2570', way: 'letter'}
  const distribute = (recipient: string) =>
    postAndAssertAccepted(t, chief, `${address}/distribution/report`, {...sent, recipients: [recipient]})
  return {...office, sendResult, sent, distribute}
}

test('the governor’s comment reaches an agency only if the author adds it to that agency’s letter', async (t) => {
  const {deps, own, ofLand, chief, head, stranger, report, engagementId, sendResult} = await setUpDecidedReport(t)
  t.true((await fetchPageText(chief, report)).includes(comment))
  const assertPagesOmitComment = async () => {
    for (const [person, finding] of [
      [head, own],
      [stranger, ofLand],
    ] as const) {
      t.regex(await fetchPageText(person, `/audits/findings/${finding}`), /แก้ไขโดยเร็ว/)
      for (const path of ['/', '/audits', `/audits/${engagementId}`, `/audits/findings/${finding}`, '/trail'])
        t.false((await fetchPageText(person, path)).includes(comment), path)
    }
  }
  await assertPagesOmitComment()
  // Earlier releases stored the comment in each finding's follow-up.
  const words = `ให้${land}แก้ไขโดยเร็ว\n${comment}`
  const step = await deps.db
    .selectFrom('followUp')
    .selectAll()
    .where('findingId', '=', ofLand)
    .executeTakeFirstOrThrow()
  t.is(`${step.words}\n${comment}`, words)
  await writeFixtureInTransaction(deps, (db) =>
    db
      .insertInto('followUp')
      .values({...step, id: newId(), words})
      .execute(),
  )
  await assertPagesOmitComment()

  const paths = [`${report}/letter`, `${report}/letter?about=${ofLand}`]
  const readLetters = async (text: string) =>
    Array.fromAsync(paths, async (path) => (await fetchPageText(chief, path)).includes(text))
  const reminder = 'ไม่ได้พิมพ์ข้อความนั้นในหนังสือฉบับนี้'
  t.deepEqual(await readLetters(comment), [false, false])
  t.deepEqual(await readLetters(reminder), [true, true])
  const editor = `/documents/report-letter/${ofLand}/wording`
  const {form} = await readPageJson(chief, editor)
  const wording = `${form.fields.wording.value}\n${comment}`
  await postAndAssertAccepted(t, chief, editor, {wording, version: String(form.version)})
  await sendResult()
  t.deepEqual(await readLetters(comment), [false, true])
  t.deepEqual(await readLetters(reminder), [true, false])
})

test('the audited agency gets the governor’s comment if the report concerns no other agency', async (t) => {
  const office = await setUpFindingResponses(t)
  const {agency, auditor, chief, governor, head, report, engagementId} = office
  const finding = await office.issued({title: 'เบิกซ้ำ'})
  await office.answers(finding)
  await postAndAssertAccepted(t, auditor, `${report}/orders`, {agencyId: agency, what: 'ให้แก้ไข', findings: [finding]})
  const decision = {...instructionDecisionInput, words: comment}
  await postAndAssertAccepted(t, governor, `${await office.sendsUp()}/signature`, decision)
  t.true((await fetchPageText(chief, `${report}/letter`)).includes(comment))
  for (const path of [`/audits/${engagementId}`, `/audits/findings/${finding}`])
    t.true((await fetchPageText(head, path)).includes(comment), path)
})

test('an agency’s part of the follow-up report omits text that was typed into the whole report', async (t) => {
  const {chief, address, engagementId, id} = await setUpDecidedReport(t)
  const editor = `/documents/follow-up-report/${engagementId}/wording`
  const {form} = await readPageJson(chief, editor)
  const wording = `${form.fields.wording.value}\n${comment}`
  await postAndAssertAccepted(t, chief, editor, {wording, version: String(form.version)})
  t.true((await fetchPageText(chief, `${address}/follow-up/print`)).includes(comment))
  const part = await fetchPageText(chief, `${address}/follow-up/print?agency=${id(land)}`)
  t.deepEqual([titlesIn(part), part.includes(comment)], [[titles[1]], false])
})

test('a standard recipient that got only its own letter is still owed its copy of the report', async (t) => {
  const {chief, address, sendResult, distribute, deps} = await setUpDecidedReport(t)
  const waiting = async () => (await readPageJson(chief, `${address}/distribution`)).papers[2].waiting.split(', ')
  const [, ...copies] = await waiting()
  const treasuryCopy = 'สำนักงานคลังจังหวัด'
  t.true(copies.includes(treasuryCopy))
  await sendResult()
  // The further letter is treated as one to the treasury office, which is a standard recipient by default.
  await writeFixtureInTransaction(deps, (db) =>
    db.updateTable('distribution').set({recipient: treasury}).where('letter', '=', 'มห 6').execute(),
  )
  t.deepEqual(await waiting(), [treasury, ...copies])
  await distribute(treasury)
  t.deepEqual(await waiting(), copies)
  const {options} = (await readPageJson(chief, `${address}/distribution/report/new`)).form.fields.recipients
  const ticked = options.filter((it: {selected?: boolean; checked?: boolean}) => it.selected || it.checked)
  t.like(ticked.at(-1), {value: treasuryCopy})
  await distribute(treasuryCopy)
  t.deepEqual(await waiting(), copies.slice(0, -1))
})

for (const isAuditedFirst of [false, true])
  test(`the closing page offers the ${isAuditedFirst ? 'other' : 'audited'} agency’s letter until it is recorded`, async (t) => {
    const {deps, own, ofLand, chief, address, sendResult, sent, distribute} = await setUpDecidedReport(t)
    await writeFixtureInTransaction(deps, (db) =>
      db.updateTable('finding').set({state: 'closed', closureVerified: 1}).where('id', 'in', [own, ofLand]).execute(),
    )
    await (isAuditedFirst ? distribute(treasury) : sendResult())
    const {sections, form} = await readPageJson(chief, `${address}/closing`)
    const links = sections[0].links.map(({href}: {href: string}) => href)
    t.true(links.includes(`${address}/distribution`))
    t.is(links.includes(`${address}/report/letter/sending?about=${ofLand}`), isAuditedFirst)
    t.is('letter' in form.fields, !isAuditedFirst)
    if (isAuditedFirst) await sendResult()
    const input = {...(!isAuditedFirst && {...sent, recipients: [treasury]}), close: 'yes'}
    await postAndAssertAccepted(t, chief, `${address}/closing`, {...input, version: String(form.version)})
    t.is((await deps.db.selectFrom('engagement').select('state').executeTakeFirst())?.state, 'closed')
  })

test('the distribution page lists each letter once, with its links', async (t) => {
  const {chief, address, ofLand, sendFirst, send} = await setUp(t)
  await sendFirst()
  await send(ofLand)
  const {text: html} = await chief.client.get(`${address}/distribution`)
  const text = html.replace(/<[^>]+>/g, '')
  t.deepEqual([text.split(land).length - 1, text.split(`มห ${ofLand}`).length - 1], [1, 1])
  t.true(text.includes(`${energy} · ยังไม่ได้ส่ง`))
  for (const path of ['draft-letter', 'draft-letter/correction'])
    t.regex(html, new RegExp(`${path}\\?about(=|&#x3D;)${ofLand}`))
})
