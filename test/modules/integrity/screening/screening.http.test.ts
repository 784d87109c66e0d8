import test from 'ava'
import {addAccused} from '#modules/integrity/docket/docket.actions.ts'
import {addDocketAccessBar} from '#modules/integrity/docket/guard.ts'
import {lockDocket} from '#modules/integrity/docket/lock.ts'
import {
  acceptedScreeningInput,
  listNextStepKinds,
  listOfferedStepKinds,
  provincialPositionInput,
  setUpComplaintScreeningOffice,
  stringifyDocketPanels,
} from '../../../support/modules/audit/triage.ts'
import {listInvalidFields} from '../../../support/modules/integrity/dockets.ts'

const text = 'ตรวจสอบแล้ว'
const statesOn = (page: {accused: {state: string}[]}) => page.accused.map(({state}) => state)

test('screening has five outcomes, each with its own memorandum', async (t) => {
  const {docket, paperOf, director, accused} = await setUpComplaintScreeningOffice(t)
  const above = await director()
  for (const [end, state, memo] of [
    ['ours', 'investigating', /มาตรา 57 \(11\)[\s\S]*รับเรื่องไว้สืบสวน/],
    ['other-commander', 'to-send-on', /ส่งเรื่องให้ปลัดกระทรวงการคลัง/],
    ['anti-corruption', 'to-send-on', /ส่งเรื่องให้สำนักงาน ป.ป.ช./],
    ['service', 'to-send-on', /ส่งเรื่องให้ศูนย์ดำรงธรรม/],
    ['closed', 'closed-no-accusation', /ไม่รับเรื่องไว้พิจารณา/],
  ] as const) {
    const one = await docket({}, [end === 'other-commander' ? above : accused])
    t.true(listNextStepKinds(await one.page()).includes('screened'))
    await one.take('screened', {...acceptedScreeningInput, end})
    t.is((await one.page()).state, state)
    t.regex(await paperOf(one, 'screened'), memo)
  }
})

test('a complaint is accepted only if it is specific, and an anonymous complaint only if it has evidence or is taken up as the office’s own suspicion', async (t) => {
  const {docket} = await setUpComplaintScreeningOffice(t)
  const bare = await docket({anonymous: 1})
  const named = await docket({anonymous: 1, evidence: 'สลิปโอนเงิน'})
  const clear = {...acceptedScreeningInput, marks: ['identified', 'enough']}
  t.deepEqual(listInvalidFields(await bare.send('screened', {end: 'ours'})), ['words', 'marks', 'unsigned'])
  t.deepEqual(listInvalidFields(await bare.send('screened', acceptedScreeningInput)), ['marks'])
  t.deepEqual(listInvalidFields(await bare.send('screened', {...clear, unsigned: 'evidence'})), ['unsigned'])
  await bare.take('screened', {...clear, unsigned: 'suspicion'})
  await named.take('screened', {...clear, unsigned: 'evidence'})
})

test('screening can neither accept a case outside the governor’s authority nor refer one within it to another authority', async (t) => {
  const {docket, director, colleague} = await setUpComplaintScreeningOffice(t)
  const employee = await colleague('จ้าง ประจำดี', [], {personnelType: 'ลูกจ้างประจำ'})
  for (const against of [[await director()], [employee], []])
    t.deepEqual(listInvalidFields(await (await docket({}, against)).send('screened', acceptedScreeningInput)), ['end'])
  t.regex(stringifyDocketPanels(await (await docket({}, [employee])).page(), 'aside'), /ลูกจ้างประจำ ซึ่งไม่อยู่ใต้ พ\.ร\.บ\./)
  t.deepEqual(listInvalidFields(await (await docket()).send('screened', {end: 'other-commander', words: text})), [
    'end',
  ])
})

test('the officer must enter position details that the personnel register lacks', async (t) => {
  const {docket, bySystem, officer} = await setUpComplaintScreeningOffice(t)
  const {id, page, send, take} = await docket({}, [])
  await bySystem(async (tx) => addAccused(tx, await lockDocket(tx, id), {name: 'นายนอก ทะเบียน'}))
  t.true(listNextStepKinds(await page()).includes('post-stated'))
  t.deepEqual(listInvalidFields(await send('screened', acceptedScreeningInput)), ['end'])
  t.deepEqual(
    listInvalidFields(await send('post-stated', {...provincialPositionInput, administration: '', source: text})),
    ['administration'],
  )
  await take('post-stated', {
    ...provincialPositionInput,
    administration: 'central',
    department: 'กรมศุลกากร',
    source: text,
  })
  t.regex(stringifyDocketPanels(await page(), 'aside'), /อธิบดีกรมศุลกากร.*อ\.ก\.พ\.กรม/)
  await officer.post((await page(officer)).steps[0].withdraw, {reason: 'ดูผิดคน'})
  t.regex(stringifyDocketPanels(await page(), 'aside'), /ยังไม่ทราบ/)
  await take('post-stated', {...provincialPositionInput, source: text})
  await take('screened', acceptedScreeningInput)
})

test('a complaint is referred by letter, and recording its receipt creates the handover record', async (t) => {
  const {docket, paperOf} = await setUpComplaintScreeningOffice(t)
  const one = await docket({what: 'ข้าพเจ้า นางแจ้ง เบาะแส เห็นเหตุการณ์'})
  await one.take('screened', {end: 'anti-corruption', words: text})
  await one.take('sent-on', {to: 'เลขาธิการคณะกรรมการ ป.ป.ช.', letter: 'มห 0017.5/ลับ 3'})
  t.like(await one.page(), {state: 'handed-over'})
  const letter = await paperOf(one, 'sent-on')
  t.regex(letter, /เลขาธิการคณะกรรมการ ป.ป.ช.[\s\S]*จำเลย สมมุติ/)
  t.notRegex(letter, /เบาะแส/)
  const sent = (await one.page()).steps[0].id
  t.deepEqual(listInvalidFields(await one.send('hand-over-received', {sent, onDay: '3/10/2569'})), ['receipt', 'onDay'])
  await one.take('hand-over-received', {sent, receipt: 'ปช 88/2569'})
  t.regex(await paperOf(one, 'hand-over-received'), /ลับ 3[\s\S]*ปช 88\/2569/)
  t.false(listNextStepKinds(await one.page()).includes('hand-over-received'))
  await one.take('finding-received', {finder: 'nacc', offence: 'corruption', letter: 'ปช 1', words: text})
  t.is((await one.page()).state, 'report')
})

test('with several accused, those under the governor’s authority stay and the others are referred', async (t) => {
  const {docket, director, accused, paperOf} = await setUpComplaintScreeningOffice(t)
  const one = await docket({}, [accused, await director()])
  const [own = '', other = ''] = one.accusedIds
  await one.take('screened', acceptedScreeningInput)
  t.true(listNextStepKinds(await one.page()).includes('sent-on'))
  t.is((await one.send('grounds-decided', {grounds: 'minor', words: text}, undefined, other)).status, 409)
  const letter = {route: 'other-commander', to: 'ปลัดกระทรวงการคลัง'}
  t.deepEqual(listInvalidFields(await one.send('sent-on', {...letter, whom: [own]})), ['route'])
  await one.take('sent-on', {...letter, whom: [other]})
  t.deepEqual(statesOn(await one.page()).sort(), ['handed-over', 'investigating'])
  t.notRegex(await paperOf(one, 'sent-on'), /จำเลย/)
  await one.take('grounds-decided', {grounds: 'none', words: text}, undefined, own)
  t.is((await one.page()).state, 'no-grounds')
  t.regex(await paperOf(one, 'grounds-decided'), /ให้ยุติเรื่องตามมาตรา 91/)
})

test('a docket that concerns the governor can only be referred elsewhere, under another person’s signature', async (t) => {
  const {docket, governor, chief, officer, paperOf} = await setUpComplaintScreeningOffice(t)
  const one = await docket({against: 'ผู้ว่าราชการจังหวัด'})
  t.regex(stringifyDocketPanels(await one.page(), 'top'), /ปลัดกระทรวงมหาดไทย/)
  t.deepEqual(listInvalidFields(await one.send('screened', acceptedScreeningInput)), ['end'])
  await one.send('screened', {end: 'other-commander', words: text})
  await one.sign([chief])
  t.regex(await paperOf(one, 'screened'), /หัวหน้าสำนักงานจังหวัด[\s\S]*ส่งเรื่องให้ปลัดกระทรวงมหาดไทย/)
  const {to} = (await officer.getJson(`${one.address}/steps/new/sent-on`)).json().form.fields
  await one.send('sent-on', {to: to.value})
  await one.sign([chief])
  t.regex(await paperOf(one, 'sent-on'), /ปลัดกระทรวงมหาดไทย/)
  t.is((await one.page()).state, 'handed-over')
  t.is((await governor.get(one.address)).status, 404)
})

test('a closed complaint can be screened again after the complainant adds information', async (t) => {
  const {docket} = await setUpComplaintScreeningOffice(t)
  const {take, page, put} = await docket()
  await take('screened', {end: 'closed', words: text})
  t.false(listOfferedStepKinds(await page()).includes('screened'))
  await put('added', {})
  await take('screened', acceptedScreeningInput)
  t.is((await page()).state, 'investigating')
})

test('five copies of a complaint can be merged into one docket that lists the other four', async (t) => {
  const {docket, colleague} = await setUpComplaintScreeningOffice(t)
  const first = await docket({}, [])
  const unlike = await docket({title: 'มาสายทุกวัน', what: 'เข้างานสิบโมง'}, [await colleague('สาย เสมอ')])
  const copies = []
  for (const day of [2, 3, 4, 5]) copies.push(await docket({receivedOn: `2026-10-0${day}`}, []))
  const [second, ...later] = copies
  t.true(stringifyDocketPanels(await (second as typeof first).page(), 'main').includes(first.reference))
  t.false(stringifyDocketPanels(await (second as typeof first).page(), 'main').includes(unlike.reference))
  t.deepEqual(listInvalidFields(await first.send('joined', {reference: second?.reference ?? ''})), ['reference'])
  for (const copy of later) await copy.take('joined', {similar: second?.reference ?? ''})
  await second?.take('joined', {reference: first.reference.toLowerCase()})
  const listed = stringifyDocketPanels(await first.page(), 'main')
  for (const copy of copies) t.true(listed.includes(copy.reference) && (await copy.page()).state === 'joined')
})

test('merging reveals neither the content nor the existence of a docket to an excluded user', async (t) => {
  const {docket, head, officer, governor, accused} = await setUpComplaintScreeningOffice(t)
  const earlier = await docket({}, [accused, head])
  const later = await docket({receivedOn: '2026-10-05'})
  t.false(stringifyDocketPanels(await later.page(head), 'main').includes(earlier.reference))
  const hidden = earlier.reference
  const none = '2570-2222222'
  const answers = [
    await later.send('joined', {reference: hidden}, head),
    await later.send('joined', {reference: none}, head),
  ]
  t.deepEqual(answers[0]?.json().error, answers[1]?.json().error)
  await later.send('joined', {reference: hidden})
  const statuses = () =>
    Promise.all([officer, head, governor].map(async (who) => (await who.get(later.address)).status))
  t.deepEqual(await statuses(), [200, 404, 404])
  await officer.post((await later.page(officer)).steps[0].withdraw, {reason: 'คนละเรื่อง'})
  const shown = JSON.stringify(await later.page(head))
  t.false(shown.includes(hidden) || shown.includes(earlier.id))
})

test('a complaint cannot be merged into a docket that is readable by someone excluded from the complaint', async (t) => {
  const {docket, chief, bySystem} = await setUpComplaintScreeningOffice(t)
  const earlier = await docket()
  const later = await docket({receivedOn: '2026-10-05'})
  const bar = (id: string) =>
    bySystem(async (tx) => addDocketAccessBar(tx, (await lockDocket(tx, id)).docket, chief, 'named'))
  await bar(later.id)
  t.deepEqual(listInvalidFields(await later.send('joined', {reference: earlier.reference})), ['reference'])
  await bar(earlier.id)
  await later.take('joined', {reference: earlier.reference})
})

test('a complaint cannot be merged into a docket that is readable by someone whom the complaint accuses', async (t) => {
  const {docket, head, accused} = await setUpComplaintScreeningOffice(t)
  const {reference} = await docket()
  const later = await docket({receivedOn: '2026-10-05'}, [accused, head])
  t.deepEqual(listInvalidFields(await later.send('joined', {reference})), ['reference'])
})
