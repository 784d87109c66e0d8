import test from 'ava'
import {newId} from '#lib'
import {loadAuditUnitWorkRecords} from '#modules/audit'
import {maxMatrixRows} from '#modules/audit/fieldwork/matrix/matrix.ts'
import type {TestResponse} from '../../../../support/app.ts'
import {onceOf} from '../../../../support/database.ts'
import {countQueries} from '../../../../support/databases/queries.ts'
import {idFromPath, postAndAssertAccepted, readPageJson} from '../../../../support/modules/audit/audit-plans.ts'
import {submitLinkedForm} from '../../../../support/modules/audit/engagement-walk.ts'
import {
  blankControlFieldsInput,
  matrixRowInput,
  readMatrixRows,
  setUpEngagementWithRiskMatrix,
} from '../../../../support/modules/audit/matrices.ts'
import {
  createPeerReviewer,
  openTestEngagement,
  procedureInput,
  writeEngagementFixture,
} from '../../../../support/modules/audit/programmes.ts'
import {insertTestOfficial} from '../../../../support/modules/personnel/officials.ts'

const fieldsIn = (answer: TestResponse): string[] => Object.keys(answer.json().error.fields)

const inFieldwork = {state: 'fieldwork', notifiedOn: '2027-01-04', startedOn: '2027-01-11'} as const
const failed = {result: 'failed', resultNote: 'พบการแบ่งซื้อ 4 ครั้ง'}

test('all errors of a matrix row are reported together, and a risk cannot be listed both with and without a control', async (t) => {
  const {aide, matrix, add, rows} = await setUpEngagementWithRiskMatrix(t)
  const wrong = async (more: Record<string, string | string[]>) =>
    fieldsIn(await aide.client.postJson(`${matrix}/rows`, matrixRowInput(more))).sort()
  t.deepEqual(await wrong({risk: '', likelihood: '6', control: '', frequency: 'x'}), [
    'control',
    'frequency',
    'likelihood',
    'risk',
  ])
  await add()
  await add({subject: 'เงินยืม', risk: '<b>ส่งใช้ช้า</b>', ...blankControlFieldsInput})
  t.deepEqual(await wrong({procedures: [newId()]}), ['control', 'procedures'])
  t.deepEqual(await wrong(blankControlFieldsInput), ['control'])
  t.deepEqual(await wrong({subject: 'เงินยืม', risk: '<b>ส่งใช้ช้า</b>'}), ['control'])
  await add({control: 'ตรวจซ้ำรายเดือน'})
  t.deepEqual(
    (await rows()).map(({control}) => control),
    ['สอบทานกับแผน', 'ตรวจซ้ำรายเดือน', null],
  )
  const {text} = await aide.client.get(matrix)
  t.true(text.includes('&lt;b&gt;ส่งใช้ช้า') && text.includes('ซื้อซ้ำ'), 'the free text stands beside the rows')
})

test('when two users edit one matrix row at once, the conflict page shows both texts', async (t) => {
  const {head, aide, add} = await setUpEngagementWithRiskMatrix(t)
  const one = await add()
  await postAndAssertAccepted(t, aide, `${one}/edit`, matrixRowInput({test: 'ของปิติ', version: '1'}))
  const {status, text} = await head.client.post(`${one}/edit`, matrixRowInput({test: 'ของนภา', version: '1'}))
  t.true(status === 409 && text.includes('ของปิติ') && text.includes('ของนภา'))
})

test('matrix rows and procedures link to each other, and deleting one keeps the other', async (t) => {
  const {aide, base, add, rows, programme} = await setUpEngagementWithRiskMatrix(t)
  const one = await add()
  const other = await add({risk: 'ราคาสูง'})
  await programme()
  const [made, ...more] = (await readPageJson(aide, base)).items
  t.deepEqual(more, [], 'the same test makes one procedure')
  t.like(made, {what: 'เรียงใบสั่งซื้อ', purpose: 'จัดซื้อถูกต้อง', dueOn: '2027-01-28', risks: [{href: one}, {href: other}]})
  t.regex(made.who, /ปิติ/)
  await postAndAssertAccepted(t, aide, `${other}/removal`)
  t.is((await readPageJson(aide, base)).items[0].risks.length, 1)
  await postAndAssertAccepted(t, aide, `${base}/procedures/${made.id}/removal`)
  t.like(await rows(), [{procedures: []}])
  t.is((await rows())[0]?.procedures.length, 0)
})

test('editing the risk and control matrix invalidates the work programme’s sign-off, but recording test results or linking findings does not', async (t) => {
  const {head, aide, base, address: path, add, programme, approve, bring} = await setUpEngagementWithRiskMatrix(t)
  const state = async () => (await readPageJson(head, base)).state.label
  const one = await add()
  await programme()
  await approve()
  await bring(inFieldwork)
  await submitLinkedForm(t, head, `${one}/result`, failed)
  await submitLinkedForm(t, head, `${one}/findings/new`, {title: 'แบ่งซื้อ', severity: 'สูง'})
  t.is(await state(), 'อนุมัติแล้ว')
  const procedures = (await readPageJson(aide, base)).items.map(({id}: {id: string}) => id)
  await submitLinkedForm(t, aide, `${one}/edit`, {...matrixRowInput({impact: '1', procedures}), version: '3'})
  t.is(await state(), 'แก้ไขหลังลงนาม')
  t.false((await head.client.get(`${path}/plan/print`)).text.includes('ลงนามในระบบ'))
  await bring({state: 'draft-report'})
  const blocked = async () => /ตารางความเสี่ยง/.test(JSON.stringify((await readPageJson(head, path)).gate.blocks))
  t.true(await blocked())
  await bring({state: 'response'})
  t.true(await blocked())
  await postAndAssertAccepted(t, aide, `${base}/submission`)
  t.regex((await head.client.get('/')).text, /สอบทานแนวการตรวจสอบ/)
  await submitLinkedForm(t, head, `${base}/review`, {note: ''})
  t.false(await blocked(), 'who recorded a result has written no word of it')
})

test('deleting all rows of an approved risk and control matrix is an unapproved change, which blocks submitting the audit report', async (t) => {
  const {head, aide, address, add, programme, approve, bring} = await setUpEngagementWithRiskMatrix(t)
  const one = await add(blankControlFieldsInput)
  await programme()
  await approve()
  await bring({...inFieldwork, state: 'draft-report'})
  await postAndAssertAccepted(t, aide, `${one}/removal`)
  t.regex(JSON.stringify((await readPageJson(head, address)).gate.blocks), /ตารางความเสี่ยง/)
})

test('a work programme signed without a risk and control matrix stays signed, and the audit report does not require a matrix', async (t) => {
  const {deps, head, aide, aideId, base, address: path, approve, bring} = await setUpEngagementWithRiskMatrix(t)
  await postAndAssertAccepted(t, aide, `${base}/procedures`, procedureInput({officialId: aideId}))
  await approve()
  const {content} = await deps.db.selectFrom('signOff').select('content').executeTakeFirstOrThrow()
  t.regex(
    content,
    /^\[\{"id":"\w+","subject":"[^"]+","purpose":"[^"]+","what":"[^"]+","population":"[^"]+","sample":"[^"]+"\}\]$/,
  )
  await postAndAssertAccepted(t, aide, `${base}/procedures`, procedureInput({what: 'เพิ่มภายหลัง'}))
  for (const state of ['draft-report', 'response'] as const) {
    await bring({...inFieldwork, state})
    t.notRegex(JSON.stringify((await readPageJson(head, path)).gate.blocks), /ตารางความเสี่ยง/)
  }
  await postAndAssertAccepted(t, aide, `${path}/report/edit`, {summary: 'สรุป', rating: '', version: '0'})
  t.notRegex((await head.client.get(`${path}/report/print`)).text, /ความเสี่ยง/)
})

test('the author of a matrix row cannot approve the programme; a peer reviewer can, without seeing any findings', async (t) => {
  const {deps, head, aide, base, address, matrix, engagement, add, programme, bring} =
    await setUpEngagementWithRiskMatrix(t)
  const one = await add({}, head)
  await programme()
  await postAndAssertAccepted(t, aide, `${base}/submission`)
  t.not((await head.client.get(`${base}/review`)).status, 200)
  const peer = await createPeerReviewer(deps, head.client, engagement)
  t.regex((await readPageJson(peer, `${base}/review`)).lead, /ตารางความเสี่ยงและการควบคุมทั้ง 1 ข้อ/)
  await submitLinkedForm(t, peer, `${base}/review`, {note: ''})
  await bring(inFieldwork)
  await submitLinkedForm(t, aide, `${one}/findings/new`, {title: 'เรื่องลับ', severity: 'สูง'})
  for (const page of [matrix, one, `${matrix}/print`, address]) {
    const theirs = await peer.client.get(page)
    const ours = await head.client.get(page)
    t.is(theirs.status, 200, page)
    t.notRegex(theirs.text + JSON.stringify(await readPageJson(peer, page)), /เรื่องลับ|ข้อตรวจพบที่ 1/, page)
    if (page !== address) t.regex(ours.text, /ข้อตรวจพบที่ 1/, page)
  }
  t.is((await peer.client.post(`${one}/result`, {...failed, version: '2'})).status, 403)
  t.is((await peer.client.post(`${matrix}/rows`, matrixRowInput({risk: 'อื่น'}))).status, 403)
  t.is((await peer.client.get('/audit/matrix-library')).status, 404)
})

test('a control’s test result can be recorded only during fieldwork by a team member without a conflict of interest, and lapses if the control is changed', async (t) => {
  const {deps, staff, unit, head, aide, address: path, add, rows, bring} = await setUpEngagementWithRiskMatrix(t)
  const one = await add()
  const bare = await add({risk: 'ราคาสูง', ...blankControlFieldsInput})
  const record = async (who: typeof aide, at = one) =>
    (await who.client.post(`${at}/result`, {...failed, version: '1'})).status
  t.is(await record(aide), 409)
  await bring(inFieldwork)
  t.is(await record(aide, bare), 409)
  t.is(
    await record(
      await staff('auditor', 'นอกคณะ', {unitId: unit, officialId: await insertTestOfficial(deps, unit, {})}),
    ),
    403,
  )
  await postAndAssertAccepted(t, head, `${path}/team/impairments`, {what: 'ญาติเป็นผู้ขาย', declaredOn: '15/1/2570'})
  t.is(await record(head), 403)
  t.like(await rows(), [{record: null}])
  t.is(await record(aide), 303)
  t.is((await aide.client.post(`${one}/removal`)).status, 409)
  await postAndAssertAccepted(t, aide, `${one}/edit`, matrixRowInput({likelihood: '5', version: '2'}))
  t.like(await rows(), [{standing: {label: 'ไม่มีประสิทธิผล'}, note: failed.resultNote}])
  await postAndAssertAccepted(t, aide, `${one}/edit`, matrixRowInput({control: 'การควบคุมอื่น', version: '3'}))
  t.like(await rows(), [{standing: {label: 'รอผลการทดสอบ'}, note: null}])
  t.is((await readPageJson(aide, `${one}/result`)).form.fields.resultNote.value, failed.resultNote)
  for (const state of ['final-report', 'cancelled'] as const) {
    await bring({state})
    t.is((await aide.client.postJson(`${one}/result`, {...failed, version: 4})).status, 409)
    t.like(await readPageJson(aide, one), {edit: null, record: null, removal: null})
  }
})

test('matrix rows and findings link to each other, but only within one engagement', async (t) => {
  const {deps, head, aide, unit, agency, matrix, add, rows, bring} = await setUpEngagementWithRiskMatrix(t)
  const one = await add()
  const other = await add({risk: 'ราคาสูง'})
  await bring(inFieldwork)
  await submitLinkedForm(t, aide, `${one}/result`, failed)
  t.regex(JSON.stringify((await readPageJson(aide, matrix)).notices), /ยังไม่มีข้อตรวจพบ/)
  const finding = await submitLinkedForm(t, aide, `${one}/findings/new`, {title: 'แบ่งซื้อยา', severity: 'สูง'})
  t.notRegex(JSON.stringify((await readPageJson(aide, matrix)).notices), /ยังไม่มีข้อตรวจพบ/)
  const {text} = await aide.client.get(finding)
  for (const message of [one, failed.resultNote, 'สอบทานกับแผน']) t.true(text.includes(message), message)
  const link = {rowId: idFromPath(other), findingId: idFromPath(finding)}
  await postAndAssertAccepted(t, aide, `${matrix}/findings`, link)
  t.is((await aide.client.post(`${matrix}/findings`, link)).status, 422)
  t.is((await aide.client.post(`${other}/removal`)).status, 409)
  await postAndAssertAccepted(t, aide, `${one}/findings/${idFromPath(finding)}/removal`)
  t.deepEqual(
    (await rows()).map(({findings}) => findings.map(({href}) => href)),
    [[], [finding]],
  )
  const next = `/audit/engagements/${await openTestEngagement(deps, head.caller, unit, agency)}/matrix`
  t.deepEqual(fieldsIn(await head.client.postJson(`${next}/findings`, link)).sort(), ['findingId', 'rowId'])
  t.is((await head.client.post(`${next}/rows/${idFromPath(one)}/removal`)).status, 404)
})

test('an earlier engagement’s matrix is copied with its procedures and new due dates, without results, and never from a cancelled engagement', async (t) => {
  const {deps, head, aide, unit, agency, id, add, programme, bring} = await setUpEngagementWithRiskMatrix(t)
  const one = await add()
  await add({risk: 'ราคาสูง', test: 'เทียบราคา'})
  await programme()
  await bring(inFieldwork)
  await submitLinkedForm(t, aide, `${one}/result`, failed)
  const open = async (agencyId: string, title: string) =>
    `/audit/engagements/${await openTestEngagement(deps, head.caller, unit, agencyId, title)}`
  const elsewhere = id('สำนักงานจังหวัดมุกดาหาร')
  const offeredAt = async (page: string) => (await readPageJson(head, page)).form.fields.ids.options.length
  t.is(await offeredAt(`${await open(elsewhere, 'ตรวจการจัดซื้อ')}/matrix/earlier`), 2, 'the same subject')
  const apart = await open(elsewhere, 'เรื่องอื่น')
  t.is(await offeredAt(`${apart}/matrix/earlier`), 0)
  const [{href: chosen}] = (await readPageJson(head, `${apart}/matrix/earlier`)).choices
  await submitLinkedForm(t, head, chosen, {ids: [idFromPath(one)]})
  t.deepEqual([await offeredAt(chosen), (await readPageJson(head, `${apart}/programme`)).total], [1, 0])
  const next = await open(agency, 'ครั้งต่อไป')
  const last = await open(agency, 'ครั้งสุดท้าย')
  await postAndAssertAccepted(t, head, `${next}/matrix/earlier`, {ids: [idFromPath(one)], withProcedures: 'yes'})
  const copied = await readMatrixRows(head, `${next}/matrix`)
  t.is(copied.length, 1)
  t.like(copied, [{risk: 'แบ่งซื้อ', standing: {label: 'รอผลการทดสอบ'}, note: null}])
  t.regex(copied[0]?.before ?? '', /2570.*ไม่มีประสิทธิผล/)
  const {items} = await readPageJson(head, `${next}/programme`)
  t.is(items.length, 1)
  t.like(items, [{what: 'เรียงใบสั่งซื้อ', dueOn: '2027-02-11', risks: [{href: copied[0]?.href}]}])
  t.is((await head.client.post(`${next}/matrix/earlier`, {ids: [idFromPath(one)]})).status, 409)
  t.is((await head.client.post(`${next}/matrix/earlier`, {ids: [newId()]})).status, 422)
  const peer = await createPeerReviewer(deps, head.client, idFromPath(next))
  t.like(await readMatrixRows(peer, `${next}/matrix`), [{before: null}], 'he reads this engagement alone')
  const offered = () => offeredAt(`${last}/matrix/earlier`)
  t.is(await offered(), 1)
  await bring({state: 'cancelled'}, idFromPath(next))
  t.is(await offered(), 2)
})

test('the risk and control library has starter entries by subject, which the audit unit can adapt and extend', async (t) => {
  const {head, aide, staff, matrix, add, rows} = await setUpEngagementWithRiskMatrix(t)
  const library = '/audit/matrix-library'
  const subject = 'เงินยืมราชการ'
  const asked = `?subject=${encodeURIComponent(subject)}`
  const offered = async (): Promise<{value: string; label: string; help: string}[]> =>
    (await readPageJson(aide, `${matrix}/library${asked}`)).form.fields.ids.options
  const [first] = await offered()
  const own = await postAndAssertAccepted(
    t,
    aide,
    library,
    matrixRowInput({subject, risk: first?.label ?? '', control: 'ของเรา'}),
  )
  t.is(
    (await aide.client.post(library, matrixRowInput({subject, risk: first?.label ?? '', control: 'ของเรา'}))).status,
    409,
  )
  t.deepEqual(
    (await offered()).filter(({label}) => label === first?.label).map(({help}) => help),
    ['การควบคุม: ของเรา'],
  )
  await postAndAssertAccepted(t, head, `${own}/withdrawal`)
  t.deepEqual((await offered())[0], first)
  t.is((await aide.client.post(`${matrix}/library`, {ids: [idFromPath(own)]})).status, 422)
  await postAndAssertAccepted(t, head, `${own}/restoration`)
  await postAndAssertAccepted(t, aide, `${matrix}/library`, {ids: (await offered()).map(({value}) => value)})
  await submitLinkedForm(t, head, `${own}/edit`, {
    ...matrixRowInput({subject, risk: first?.label ?? '', control: 'แก้แล้ว'}),
    version: '3',
  })
  t.deepEqual([(await rows()).length, (await rows()).at(-1)?.control, await offered()], [3, 'ของเรา', []])
  await postAndAssertAccepted(t, aide, `${await add()}/library`)
  const governor = await staff('governor', 'ผู้ว่าฯ')
  t.like((await readPageJson(governor, `${library}?subject=${encodeURIComponent('การจัดซื้อ')}`)).items, [
    {risk: 'แบ่งซื้อ', edit: null},
  ])
  t.is((await governor.client.post(`${own}/withdrawal`)).status, 403)
})

test('an audit’s risk assessment is complete with either a risk and control matrix or a text description, and a consulting engagement offers no matrix', async (t) => {
  const {deps, head, unit, matrix, add, bring} = await setUpEngagementWithRiskMatrix(t)
  const assessed = async () =>
    Number((await loadAuditUnitWorkRecords(deps.db, unit, '2026-10-01', '2027-01-15')).engagements[0]?.risks)
  t.is(await assessed(), 1)
  await bring({risks: null})
  t.is(await assessed(), 0)
  await add()
  t.is(await assessed(), 1)
  await bring({kind: 'consulting'})
  t.is((await head.client.get(matrix)).status, 404)
  t.is((await head.client.post(`${matrix}/rows`, matrixRowInput({risk: 'อื่น'}))).status, 404)
})

onceOf(test)('a matrix of 200 rows takes as many queries as one row, and rejects further rows', async (t) => {
  const {deps, aide, matrix, add} = await setUpEngagementWithRiskMatrix(t)
  await add()
  const counted = countQueries(deps)
  const asked = async () => {
    counted.reset()
    await readPageJson(aide, matrix)
    return counted.count()
  }
  const few = await asked()
  await writeEngagementFixture(deps, async ({db}) => {
    const first = await db.selectFrom('matrixRow').selectAll().executeTakeFirstOrThrow()
    const more = Array.from({length: maxMatrixRows - 1}, (_, at) => ({...first, id: newId(), risk: `ข้อ ${at}`}))
    await db.insertInto('matrixRow').values(more).execute()
  })
  await asked()
  t.is(await asked(), few)
  const {status, text} = await aide.client.post(`${matrix}/rows`, matrixRowInput({risk: 'เกินมา'}))
  t.true(status === 422 && text.includes('ไม่เกิน 200 ข้อ') && text.includes('เกินมา'))
})
