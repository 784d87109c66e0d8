import test, {type ExecutionContext} from 'ava'
import {editDocumentWordingPath} from '#services/documents/paths.ts'
import {setUpYearlyDutiesOffice} from '../../support/modules/duties/duties.ts'
import {readFormModel, readPmqaPanel} from '../../support/modules/duties/pmqa.ts'
import {postExpectingRedirect} from '../../support/modules/performance/agreements.ts'
import {sendWithScan} from '../../support/modules/performance/paper-rounds.ts'
import {deputyName, insertDeputyWithMandates} from '../../support/services/deputy.ts'

async function ethicsOffice(t: ExecutionContext, fiscalYear = 2569) {
  const office = await setUpYearlyDutiesOffice(t)
  const {deps, hr} = office
  const duty = await office.year('ethics', fiscalYear)
  const governor = await office.as('governor')
  const at = `/duties/ethics/years/${duty.id}`
  const send = (name: string, fields = {}) => postExpectingRedirect(t, hr, `${at}/${name}`, fields)
  const planned = {kind: 'training', title: 'อบรมตามแผน', plannedOn: `1/8/${fiscalYear}`}
  async function plan(title: string) {
    await send('planned', {...planned, title})
    const rows = deps.db.selectFrom('ethicsPlannedActivity').select('id').where('title', '=', title)
    return (await rows.executeTakeFirstOrThrow()).id
  }
  async function decide(outcome = 'approve') {
    const {id, version} = await deps.db
      .selectFrom('decision')
      .selectAll()
      .where('state', '=', 'open')
      .executeTakeFirstOrThrow()
    const answer = {outcome, version: String(version), words: 'ตามนี้', returnTo: '0'}
    return (await governor.post(`/decisions/${id}/signature`, answer)).status
  }
  await send('responsible', {responsible: 'กลุ่มงานบริหารทรัพยากรบุคคล'})
  const plannedId = await plan(planned.title)
  const printed = async (name: string) => (await hr.getJson(`${at}/${name}`)).text
  return {...office, duty, governor, at, send, plan, planned, plannedId, decide, printed}
}

const activity = {kind: 'training', title: 'อบรมที่จัดจริง', heldOn: '9/8/2569', staff: '40', citizens: '0'}

for (const kind of [null, 'delegated', 'acting-for'] as const)
  test(`under the mandate ${kind}, the drafts of the plan and report name the usual signer, and the archive the real one`, async (t) => {
    const {deps, send, decide, printed} = await ethicsOffice(t)
    if (kind) await insertDeputyWithMandates(deps, {kind})
    for (const name of ['plan', 'report']) {
      t.is((await printed(name)).includes(deputyName), kind !== null)
      await send(`${name}/proposal`, {route: 'governor'})
      t.is(await decide(), 303)
      t.false((await printed(name)).includes(deputyName))
    }
  })

test('an ethics plan accepts future activities, and is locked from its submission until it is returned or amended', async (t) => {
  const {hr, at, send, plan, planned, plannedId, decide, printed} = await ethicsOffice(t, 2570)
  const refusals = async () => [
    (await hr.post(`${at}/planned`, planned)).status,
    (await hr.post(`${at}/planned/${plannedId}`, {remove: 'yes', version: '1'})).status,
    (await hr.post(`${at}/plan/proposal`, {})).status,
  ]
  t.is((await hr.post(`${at}/report/proposal`, {})).status, 409, 'the year is not over')
  await send('plan/proposal')
  t.deepEqual(await refusals(), [409, 409, 409])
  await decide('return')
  await plan('เสวนา')
  await send('plan/proposal')
  await decide()
  t.deepEqual(await refusals(), [409, 409, 409])
  await send('plan/amendment', {reason: 'ปรับกิจกรรม'})
  await send(`planned/${plannedId}`, {remove: 'yes', version: '1'})
  await send('plan/proposal')
  await decide()
  t.notRegex(await printed('plan'), /อบรมตามแผน/)
  t.regex(await printed('plan?edition=1'), /อบรมตามแผน/)
})

test('the draft ethics plan follows an activity that is corrected', async (t) => {
  const {send, planned, plannedId, printed} = await ethicsOffice(t, 2570)
  t.regex(await printed('plan'), /อบรมตามแผน/)
  await send(`planned/${plannedId}`, {...planned, title: 'เสวนา', version: '1'})
  t.regex(await printed('plan'), /เสวนา/)
  t.notRegex(await printed('plan'), /อบรมตามแผน/)
})

test('the ethics report counts a planned activity as held only once an actual activity is recorded against it', async (t) => {
  const {hr, at, send, plan, plannedId, printed} = await ethicsOffice(t)
  await send(`planned/${await plan('เสวนา')}/outcome`, {notHeldReason: 'อุทกภัย', version: '1'})
  await plan('นิทรรศการ')
  t.regex(await printed('report'), /ดำเนินการแล้ว 0 /)
  t.is((await hr.post(`${at}/activity`, {...activity, plannedId: 'other'})).status, 422)
  await send('activity', {...activity, plannedId})
  t.regex(await printed('report'), /3 กิจกรรม ดำเนินการแล้ว 1 .*เมื่อ 9 ส.ค. 2569.*อุทกภัย.*ยังไม่มีบันทึกผล/)
  await send(`planned/${plannedId}`, {remove: 'yes', version: '1'})
  t.regex(await printed('report'), /อบรมที่จัดจริง.*2 กิจกรรม ดำเนินการแล้ว 0 /)
})

test('a report cannot be signed on screen after its records have changed, and is sent as it was signed', async (t) => {
  const {hr, at, send, decide, printed} = await ethicsOffice(t)
  t.is((await hr.post(`${at}/report/proposal`, {proposedOn: '30/9/2569'})).status, 422)
  const {location} = await hr.post(`${at}/report/proposal`, {proposedOn: '1/10/2569'})
  await send('activity', activity)
  t.is(await decide(), 409)
  await postExpectingRedirect(t, hr, `${location}/update`, {})
  t.is(await decide(), 303)
  const signed = await printed('report')
  await send('activity', {...activity, title: 'ลืมบันทึก'})
  t.is((await hr.post(`${at}/sending`, {sentOn: '14/1/2570', letter: '1'})).status, 422)
  await send('sending', {sentOn: '15/1/2570', letter: '1'})
  t.is(await printed('report'), signed)
  t.regex((await hr.get(`${at}/report`)).text, /ต่างจากฉบับที่ลงนาม/)
})

for (const kind of ['plan', 'report']) {
  test(`a signed ethics ${kind} keeps the wording that the office edited, and can be downloaded as a Word file`, async (t) => {
    const {hr, governor, duty, at, send, decide, printed} = await ethicsOffice(t)
    const editor = editDocumentWordingPath(`ethics-${kind}-request`, duty.id)
    const {fields, version} = await readFormModel(hr, editor)
    await postExpectingRedirect(t, hr, editor, {
      wording: `${fields.wording.value}\nถ้อยคำของจังหวัด`,
      version: String(version),
    })
    await send(`${kind}/proposal`)
    t.is(await decide(), 303)
    t.regex(await printed(kind), new RegExp(`ถ้อยคำของจังหวัด.*${governor.caller.actor.name}`))
    t.true((await hr.get(`${at}/${kind}?as=word`)).text.startsWith('PK'))
    await send(`${kind}/amendment`, {reason: 'แก้ถ้อยคำ'})
  })

  test(`an ethics ${kind} signed on paper can be corrected and withdrawn without affecting the year’s other ethics document`, async (t) => {
    const {deps, hr, governor, duty, at, printed} = await ethicsOffice(t)
    const other = kind === 'plan' ? 'report' : 'plan'
    const paper = {doneOn: '20/10/2569', signer: governor.caller.actor.name}
    for (const each of [kind, other]) t.is((await sendWithScan(hr, `${at}/${each}/from-paper`, paper)).status, 303)
    const entries = deps.db.selectFrom('signature').select('id').where('act', '=', `ethics-${kind}-approved`)
    const entry = `/signatures/${(await entries.executeTakeFirstOrThrow()).id}`
    await postExpectingRedirect(t, hr, `${entry}/correction`, {
      ...paper,
      doneOn: '21/10/2569',
      reason: 'พิมพ์ผิด',
      version: '1',
    })
    t.regex(await printed(kind), /2026-10-21/)
    await postExpectingRedirect(t, hr, `${entry}/withdrawal`, {reason: 'ผิดปี', version: '2'})
    const {documents} = await readPmqaPanel(hr, duty.address)
    t.like(
      Object.groupBy(documents, (each: {kind: string}) => each.kind),
      {[kind]: [{state: 'draft'}], [other]: [{state: 'approved'}]},
    )
    t.is((await hr.get(duty.address)).status, 200)
  })
}

for (const kind of ['plan', 'report'])
  test(`a signed ${kind} stays in force during an amendment, which is numbered and cannot predate it`, async (t) => {
    const {hr, governor, duty, at, send, printed} = await ethicsOffice(t)
    const record = async (doneOn: string) =>
      (await sendWithScan(hr, `${at}/${kind}/from-paper`, {doneOn, signer: governor.caller.actor.name})).status
    const withdrawals = async (path: string) =>
      (await hr.get(path)).text.match(/\/signatures\/[\w-]+\/withdrawal/g) ?? []
    await record('20/10/2569')
    const signed = await printed(kind)
    await send(`${kind}/amendment`, {reason: 'แก้ไข'})
    t.is(await printed(kind), signed)
    t.is((await withdrawals(duty.address)).length, 1)
    t.is((await hr.post(`${at}/${kind}/proposal`, {proposedOn: '19/10/2569'})).status, 422)
    t.deepEqual([await record('19/10/2569'), await record('21/10/2569')], [422, 303])
    t.regex(await printed(kind), /ฉบับแก้ไข ครั้งที่ 1/)
    const statuses = await Array.fromAsync(
      (await withdrawals(duty.address)).toSorted(),
      async (path) => (await hr.post(path, {reason: 'ผิดปี', version: '1'})).status,
    )
    t.deepEqual(statuses, [409, 303])
    t.is(await printed(kind), signed)
    await send(`${kind}/abandonment`)
    t.is((await hr.post(`${at}/${kind}/abandonment`, {})).status, 409)
    const {location} = await hr.post(`${at}/${kind === 'plan' ? 'report' : 'plan'}/proposal`, {})
    t.regex(String(location), /decisions/)
    t.deepEqual(await withdrawals(String(location)), [])
  })

test('abandoning an amendment restores the signed plan’s activities and their recorded outcomes', async (t) => {
  const {hr, duty, at, send, plan, planned, plannedId, decide, printed} = await ethicsOffice(t)
  const secondId = await plan('เสวนา')
  await send('plan/proposal')
  await decide()
  await send('activity', {...activity, plannedId})
  const [before, report] = [await readPmqaPanel(hr, duty.address), await printed('report')]
  await send('plan/amendment', {reason: 'ปรับกิจกรรม'})
  await send(`planned/${plannedId}`, {remove: 'yes', version: '1'})
  await send(`planned/${secondId}`, {...planned, title: 'สัมมนา', version: '1'})
  await plan('นิทรรศการ')
  t.is(await printed('report'), report)
  t.is((await hr.get(`${at}/plan/abandonment`)).status, 200)
  await send('plan/abandonment')
  t.deepEqual(await readPmqaPanel(hr, duty.address), before)
})

for (const kind of ['plan', 'report']) {
  test(`the printed approval request includes the ethics ${kind} to be signed, which can also be printed on its own`, async (t) => {
    const {hr, governor, at} = await ethicsOffice(t)
    const request = (await hr.post(`${at}/${kind}/proposal`, {})).location?.split('?')[0]
    const {text} = await hr.get(`${request}/print?part=document`)
    t.regex(text, new RegExp(`อบรมตามแผน.*${governor.caller.actor.name}`, 's'))
    t.notRegex(text, /ใบสั่งการ/)
    t.regex((await hr.get(`${request}/print`)).text, /ใบสั่งการ.*อบรมตามแผน/s)
    t.true((await hr.get(`${request}/print?as=word`)).text.startsWith('PK'))
  })

  test(`the reason for amending the ${kind} is offered as the note to the signer`, async (t) => {
    const {hr, at, send, decide} = await ethicsOffice(t)
    const note = async (name: string) => (await readFormModel(hr, `${at}/${name}/proposal`)).fields.note.value
    for (const reason of ['งบประมาณถูกปรับลด', 'เลื่อนกำหนดจัด']) {
      await send(`${kind}/proposal`)
      await decide()
      await send(`${kind}/amendment`, {reason})
      t.is(await note(kind), reason)
    }
    t.falsy(await note(kind === 'plan' ? 'report' : 'plan'))
  })
}
