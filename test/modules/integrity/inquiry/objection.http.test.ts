import test, {type ExecutionContext} from 'ava'
import {previewDocketCorrection} from '../../../support/modules/integrity/docket-corrections.ts'
import {listInvalidFields} from '../../../support/modules/integrity/dockets.ts'
import {setUpDisciplinaryInquiryOffice} from '../../../support/modules/integrity/inquiries.ts'
import {checkAndListRuleResults} from '../../../sweeps/duties/scenarios.ts'

/**
 * Sets up an inquiry whose appointment order is mailed to the accused on 10 March 2570. The order is legally treated as
 * received on 17 March.
 */
async function posted(t: ExecutionContext) {
  const office = await setUpDisciplinaryInquiryOffice(t)
  const {caseOf, order, turnTo, lawyer} = office
  const docket = await caseOf()
  const {take, keysOf, accusedIds, latest} = docket
  turnTo('2027-03-10')
  await take('inquiry-ordered', {...order, accused: accusedIds})
  await take('nacc-told', {to: 'เลขาธิการคณะกรรมการ ป.ป.ช.'})
  await take('chair-informed')
  await take('order-served', {way: 'post'})
  await take('meeting', await docket.meeting('first'))
  const [member = ''] = await keysOf(lawyer)
  async function object(on: string, more = {}): Promise<string> {
    turnTo(on)
    await take('objection', {member, ground: 'quarrel', words: 'เคยฟ้องร้องกัน', ...more})
    return (await latest('objection')).id
  }
  return {...office, ...docket, member, object}
}

test('an objection suspends a member, who resumes work when the objection is rejected', async (t) => {
  const {object, opens, lawyer, chair, next, send, take, meeting, turnTo, night} = await posted(t)
  const objection = await object('2027-03-22')
  t.deepEqual(
    [await opens(lawyer, chair), await next()],
    [
      [false, true],
      ['objection-answered', 'objection-decided'],
    ],
  )
  t.deepEqual(listInvalidFields(await send('meeting', await meeting('questioning'))), ['present'])
  await take('objection-answered', {objection, words: 'ไม่เคยมีคดีกัน'})
  turnTo('2027-04-06')
  await take('objection-decided', {objection, outcome: 'refused', words: 'ไม่มีหลักฐาน'})
  turnTo('2027-04-07')
  await night()
  t.deepEqual([await opens(lawyer), await next()], [[true], ['meeting']])
  t.deepEqual(listInvalidFields(await send('meeting', {...(await meeting('charge')), onDay: '2027-04-01'})), [
    'present',
  ])
})

test('an objection is late from the eighth day, unless the accused learnt of its ground later', async (t) => {
  const {object, latest, dossier, officer} = await posted(t)
  const late = []
  for (const [on, more] of [['2027-03-24'], ['2027-03-25'], ['2027-03-25', {learntOn: '2027-03-20'}]] as const) {
    await object(on, more)
    late.push((await dossier()).steps.flatMap((step) => (step.kind === 'objection' ? step.details.late : [])))
    await officer.post((await latest('objection')).withdraw, {reason: 'บันทึกผิด'})
  }
  t.deepEqual(late, [[false], [true], [false]])
})

test('an inquiry member is removed if an objection is undecided after 15 days, even before the nightly job runs, and the job’s output reveals no case data', async (t) => {
  const {
    object,
    turnTo,
    members,
    next,
    send,
    sign,
    night,
    latest,
    meeting,
    officer,
    address: path,
    dossier,
  } = await posted(t)
  const objection = await object('2027-03-22')
  await send('objection-decided', {objection, outcome: 'refused', words: 'ไม่มีหลักฐาน'})
  turnTo('2027-04-06')
  const quiet = await night()
  t.is((await members()).length, 3)
  turnTo('2027-04-07')
  t.deepEqual([(await members()).length, await next()], [2, ['members-changed']])
  t.regex(
    (await officer.get(path)).text,
    /หยุดการสอบสวนไว้จนกว่าจะมีคำสั่งเปลี่ยนแปลงกรรมการ[\s\S]*7 เม.ย. 2570: ไม่ได้สั่งคำคัดค้าน/,
  )
  t.is((await sign()).status, 409)
  t.is((await send('meeting', await meeting('questioning'))).status, 409)
  turnTo('2027-04-09')
  const [busy] = [await night(), await night()]
  t.deepEqual([busy.state, busy.result], ['done', quiet.result])
  t.like(await latest('member-out'), {onDay: '2027-04-07'})
  t.is((await dossier()).steps.filter(({kind}) => kind === 'member-out').length, 1)
})

test('an upheld objection requires a new member and a notice to the accused, and the removed member cannot be reappointed', async (t) => {
  const {object, take, send, next, opens, order, colleague, lawyer, chair, keysOf} = await posted(t)
  const before = await keysOf(chair)
  await take('objection-decided', {objection: await object('2027-03-22'), outcome: 'upheld', words: 'มีคดีกันจริง'})
  t.deepEqual(await next(), ['members-changed'])
  t.deepEqual(listInvalidFields(await send('members-changed', order)), ['members'])
  const other = await colleague('ใหม่ หมดจด', [], {positionTitle: 'นิติกร'})
  await take('members-changed', {...order, members: other.name})
  t.deepEqual(
    [await next(), await opens(lawyer, other), await keysOf(chair)],
    [['order-served', 'meeting'], [false, true], before],
  )
})

test('a member who leaves loses access at once, and the inquiry waits for a replacement', async (t) => {
  const {take, next, opens, member, lawyer} = await posted(t)
  await take('member-out', {member, why: 'left', words: 'ย้ายไปจังหวัดอื่น'})
  t.deepEqual([await next(), await opens(lawyer)], [['members-changed'], [false]])
})

test('a member recorded as a relative of the accused blocks the inquiry and is removed by the nightly job', async (t) => {
  const {head, accused, lawyer, chair, secretary, send, meeting, night, next, opens, latest} = await posted(t)
  const held = await meeting('questioning', chair, secretary)
  const entry = {kinship: 'sibling', relative: lawyer.name, neededFor: 'investigator', basis: 'แจ้งเอง'}
  await head.post(`/personnel/officials/${accused.officialId}/entries/family`, entry)
  t.deepEqual([(await send('meeting', held)).status, await next()], [409, ['members-changed', 'member-out']])
  await night()
  t.deepEqual([await next(), await opens(lawyer)], [['members-changed'], [false]])
  t.regex(JSON.stringify((await latest('member-out')).facts), /นิติ รู้กฎ.*เป็นญาติ/)
})

test('a member recorded as having left the service is not counted and is removed by the nightly job', async (t) => {
  const {bySystem, lawyer, send, meeting, night, next, dossier} = await posted(t)
  await bySystem(async (tx) => {
    await tx.db
      .updateTable('officialStatus')
      .set({status: 'พ้นจากราชการ'})
      .where('officialId', '=', lawyer.officialId)
      .execute()
    tx.record({type: 'test.official.made', subject: 'Official', subjectId: lawyer.officialId, unitId: null})
  })
  t.deepEqual(listInvalidFields(await send('meeting', await meeting('charge'))), ['present'])
  await night()
  t.like((await dossier()).steps.at(-1), {kind: 'member-out', details: {why: 'left'}})
  t.deepEqual(await next(), ['members-changed'])
})

test('when the sole investigator is removed, the next step is to appoint another', async (t) => {
  const {caseOf, lawyer, chair, officer} = await setUpDisciplinaryInquiryOffice(t)
  const {take, next, opens, address: path} = await caseOf(null)
  await take('fact-finding-ordered', {chair: lawyer.name})
  const [{value: member}] = (await officer.getJson(`${path}/steps/new/member-out`)).json().form.fields.member.options
  await take('member-out', {member, why: 'kin', words: 'เป็นลูกพี่ลูกน้อง'})
  t.deepEqual(await next(), ['fact-finding-ordered'])
  await take('fact-finding-ordered', {chair: chair.name})
  t.deepEqual(await opens(lawyer, chair), [false, true])
})

test('a rejection of an objection that was signed after the deadline does not reinstate the inquiry member, unless its date is corrected to be in time', async (t) => {
  const {deps, object, turnTo, night, send, fromPaper, opens, lawyer, latest, officer} = await posted(t)
  const decision = {objection: await object('2027-03-22'), outcome: 'refused', words: 'ฟังไม่ขึ้น', letter: '220/2570'}
  const readState = async () => [
    (await checkAndListRuleResults({deps}, 'civil-service/objection-decided'))[0]?.state,
    ...(await opens(lawyer)),
  ]
  turnTo('2027-04-20')
  await night()
  t.is((await send('objection-decided', decision)).status, 409)
  t.is((await fromPaper('objection-decided', {...decision, onDay: '7/4/2570'})).status, 303)
  t.deepEqual(await readState(), ['late', false])
  const {facts, correct} = await latest('objection-decided')
  t.regex(JSON.stringify(facts), /สั่งคำคัดค้านหลังพ้นกำหนด/)
  await (await previewDocketCorrection(officer, correct, {onDay: '5/4/2570', reason: 'พิมพ์วันที่ผิด'})).confirm()
  t.deepEqual(await readState(), ['met', true])
  await (await previewDocketCorrection(officer, correct, {onDay: '8/4/2570', reason: 'พิมพ์วันที่ผิด'})).confirm()
  t.deepEqual(await readState(), ['late', false])
})

test('a rejection that was signed in time but is entered weeks later brings the inquiry member back', async (t) => {
  const {object, turnTo, night, fromPaper, opens, lawyer} = await posted(t)
  const decision = {objection: await object('2027-03-22'), outcome: 'refused', words: 'ฟังไม่ขึ้น', letter: '220/2570'}
  turnTo('2027-04-20')
  await night()
  t.deepEqual(await opens(lawyer), [false])
  t.is((await fromPaper('objection-decided', {...decision, onDay: '5/4/2570'})).status, 303)
  t.deepEqual(await opens(lawyer), [true])
})
