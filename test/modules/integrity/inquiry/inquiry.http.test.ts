import {hash} from 'node:crypto'
import test from 'ava'
import {newStepPath} from '#modules/integrity/docket/docket.ts'
import {listInvalidFields} from '../../../support/modules/integrity/dockets.ts'
import {
  chargeInput,
  inquiryReportInput,
  seriousGuiltInput,
  setUpDisciplinaryInquiryOffice,
  witnessStatementInput,
} from '../../../support/modules/integrity/inquiries.ts'

test('a sole investigator can open a case from their appointment until it is decided whether the complaint has grounds', async (t) => {
  const {caseOf, lawyer, accused, night} = await setUpDisciplinaryInquiryOffice(t)
  const {send, take, put, next, opens, paper, accusedIds} = await caseOf(null)
  t.deepEqual(await next(), ['fact-finding-ordered'])
  t.deepEqual(listInvalidFields(await send('fact-finding-ordered', {chair: accused.name, members: 'ไม่มี คนนี้'})), [
    'members',
    'chair',
  ])
  t.deepEqual(await opens(lawyer), [false])
  await take('fact-finding-ordered', {chair: lawyer.name})
  t.deepEqual(await next(lawyer), ['fact-finding-reported'])
  await take('fact-finding-reported', {words: 'พบการโอนเงิน', reasons: 'ตรงกับคำร้อง', grounds: 'yes'}, lawyer)
  t.regex(await paper('fact-finding-reported'), /พบการโอนเงิน[\s\S]*กรณีมีมูล[\s\S]*นิติ รู้กฎ[\s\S]*ผู้สืบสวน/)
  t.deepEqual([await next(), await opens(lawyer)], [['grounds-decided'], [true]])
  await put('grounds-decided', {grounds: 'none', corruption: false}, undefined, accusedIds[0])
  await night()
  t.deepEqual(await opens(lawyer), [false])
})

test('all errors in an inquiry committee’s composition are reported at once', async (t) => {
  const {caseOf, colleague, order, accused} = await setUpDisciplinaryInquiryOffice(t)
  const {send, accusedIds} = await caseOf()
  const junior = await colleague('น้อย ใหม่มา', [], {positionLevel: 'ปฏิบัติการ'})
  const hired = await colleague('จ้าง มาทำ', [], {personnelType: 'พนักงานราชการ'})
  const refused = async (fields: object) =>
    listInvalidFields(await send('inquiry-ordered', {accused: accusedIds, ...fields})).sort()
  t.deepEqual(await refused({chair: junior.name}), ['chair', 'members', 'qualified', 'secretary', 'words'])
  t.deepEqual(await refused({...order, members: accused.name, secretary: hired.name}), [
    'members',
    'qualified',
    'secretary',
  ])
  t.deepEqual(await refused({...order, secretary: order.chair}), ['members', 'secretary'])
  t.deepEqual(await refused({...order, members: 'ไม่มี คนนี้', qualified: junior.name}), [
    'members',
    'qualification',
    'qualified',
  ])
  t.deepEqual(await refused({...order, members: junior.name, qualified: 'น้อย ใหม่มา', qualification: 'training'}), [])
})

test('if the inquiry chair and the accused have different position types, the officer must confirm that the chair is senior enough, which is recorded', async (t) => {
  const {caseOf, colleague, order} = await setUpDisciplinaryInquiryOffice(t)
  const {send, take, latest, accusedIds} = await caseOf()
  const director = await colleague('อำนวย การดี', [], {positionType: 'อำนวยการ', positionLevel: 'ต้น'})
  const fields = {...order, accused: accusedIds, chair: director.name}
  t.deepEqual(listInvalidFields(await send('inquiry-ordered', fields)), ['rankConfirmed'])
  await take('inquiry-ordered', {...fields, rankConfirmed: 'yes'})
  t.regex(JSON.stringify((await latest('inquiry-ordered')).facts), /ได้เทียบแล้ว/)
})

test('an inquiry order cannot be signed if a member has since been recorded as a relative of the accused', async (t) => {
  const {caseOf, order, head, accused, lawyer} = await setUpDisciplinaryInquiryOffice(t)
  const {send, sign, page, opens, accusedIds} = await caseOf()
  await send('inquiry-ordered', {...order, accused: accusedIds})
  const entry = {kinship: 'sibling', relative: lawyer.name, neededFor: 'investigator', basis: 'แจ้งเอง'}
  await head.post(`/personnel/officials/${accused.officialId}/entries/family`, entry)
  const answer = await sign()
  t.is(answer.status, 409)
  const {decision} = (await page()).waiting[0]
  t.regex((await head.get(decision)).text, /เป็นญาติ/)
  const again = await head.post(`${decision}/update`)
  t.is(again.status, 409)
  t.regex(again.text, /เป็นญาติ/)
  t.deepEqual([(await page()).state, await opens(lawyer)], ['serious', [false]])
})

test('an inquiry into officials who are under different disciplinary authorities needs a joint order, which may appoint an external member', async (t) => {
  const {caseOf, colleague, order, accused, deps, named, bySystem} = await setUpDisciplinaryInquiryOffice(t)
  const other = await colleague('ต่าง กระทรวง', [], {unitId: named('สำนักงานเกษตรจังหวัดมุกดาหาร').id})
  const {send, take, paper, accusedIds} = await caseOf('serious', {}, [accused, other])
  await bySystem(async (tx) => {
    await tx.db
      .updateTable('accused')
      .set({administration: 'central'})
      .where('officialId', '=', other.officialId)
      .execute()
    tx.record({type: 'test.official.made', subject: 'Official', subjectId: other.officialId, unitId: null})
  })
  const fields = {...order, outside: 'นางกลาง กรมดี, นิติกรชำนาญการ กรมส่งเสริมการเกษตร'}
  t.deepEqual(listInvalidFields(await send('inquiry-ordered', {...fields, accused: accusedIds})), ['together'])
  t.deepEqual(listInvalidFields(await send('inquiry-ordered', {...fields, accused: accusedIds.slice(1)})), [
    'outside',
    'accused',
  ])
  await take('inquiry-ordered', {...fields, accused: accusedIds, together: 'อธิบดีกรมส่งเสริมการเกษตร'})
  t.regex(await paper('inquiry-ordered'), /มาตรา 94[\s\S]*ร่วมกันแต่งตั้ง[\s\S]*กลาง กรมดี/)
  t.is((await deps.db.selectFrom('docketDuty').select('id').where('duty', '=', 'investigator').execute()).length, 3)
})

test('an inquiry meeting requires a quorum, and a late first meeting requires a reason', async (t) => {
  const {caseOf, chair, lawyer, turnTo} = await setUpDisciplinaryInquiryOffice(t)
  const {appoint, send, take, meeting} = await caseOf()
  await appoint()
  turnTo('2027-01-23')
  t.deepEqual(listInvalidFields(await send('meeting', await meeting('first', chair))), ['whyLate', 'present'])
  t.deepEqual(listInvalidFields(await send('meeting', await meeting('opinion'))), ['purpose'])
  await take('meeting', {...(await meeting('first', chair, lawyer)), onDay: '2027-01-22'})
  await take('meeting', await meeting('questioning', chair, lawyer))
  t.deepEqual(listInvalidFields(await send('meeting', await meeting('charge', chair, lawyer))), ['present'])
})

test('a charge cannot name a witness, and naming any other person requires confirmation', async (t) => {
  const {caseOf} = await setUpDisciplinaryInquiryOffice(t)
  const {send, take} = await caseOf('minor', {witnesses: '1. นายแดง ยืนดู คนขับรถ\nเขียว นั่งฟัง'})
  await take('statement', witnessStatementInput)
  const refused = async (fields: object) => listInvalidFields(await send('charged', {...chargeInput, ...fields}))
  for (const text of ['สมพร  เห็นจริงให้การว่า', 'ตามที่นางสมพร เล่า', 'เจ้าของร้านสมพรการช่างยืนยัน', 'แดง ยืนดู', 'เขียวนั่งฟัง'])
    t.deepEqual(await refused({words: text, namesChecked: 'yes'}), ['words'], text)
  const act = 'นายจำเลย สมมุติ ขัดคำสั่งนายอำเภอ'
  t.deepEqual(await refused({act: `${act} และด่าว่านายดำ ถูกว่า`}), ['act'])
  t.deepEqual(await refused({act}), [])
  t.deepEqual(await refused({act: 'ด่าว่านายดำ ถูกว่า', namesChecked: 'yes'}), [])
})

test('a charge cannot name a witness who has an academic title, also without the title', async (t) => {
  const {caseOf} = await setUpDisciplinaryInquiryOffice(t)
  const {send, take} = await caseOf('minor')
  await take('statement', {...witnessStatementInput, name: 'ดร.สมพร เห็นจริง'})
  const refused = async (words: string) =>
    listInvalidFields(await send('charged', {...chargeInput, words, namesChecked: 'yes'}))
  for (const text of ['สมพร เห็นจริงให้การว่า', 'ตามที่นางสมพร เล่า']) t.deepEqual(await refused(text), ['words'], text)
  t.deepEqual(await refused('ตามที่พยานให้การ'), [])
})

test('a minor case needs no committee, and the accused can be recorded as not answering only after the deadline, which is extended past holidays', async (t) => {
  const {caseOf, turnTo} = await setUpDisciplinaryInquiryOffice(t)
  const {send, take, next, possible, paper, page} = await caseOf('minor')
  t.deepEqual(await next(), ['charged'])
  t.true((await possible()).includes('inquiry-ordered'))
  turnTo('2027-03-14')
  await take('charged', chargeInput)
  t.regex(await paper('charged'), /มาตรา 92[\s\S]*ภายใน 15 วัน[\s\S]*ผู้ว่าราชการจังหวัด/)
  t.deepEqual(listInvalidFields(await send('charge-served', {way: 'refused'})), ['witness'])
  // A charge sent by post is treated as received on 29 March. The fifteen days to answer end on the first day of the
  // Songkran holiday, so the deadline moves to 16 April.
  await take('charge-served', {way: 'post'})
  turnTo('2027-04-16')
  t.deepEqual(listInvalidFields(await send('heard', {answer: 'waived'})), ['answer'])
  t.deepEqual(listInvalidFields(await send('heard', {answer: 'admits'})), ['words'])
  turnTo('2027-04-17')
  await take('heard', {answer: 'waived'})
  t.is((await page()).state, 'heard')
})

test('an evidence step shows the SHA-256 hash of each uploaded file, and the inquiry report lists the evidence', async (t) => {
  const {caseOf, officer, deps} = await setUpDisciplinaryInquiryOffice(t)
  const {id, appoint, inquire, take, address: path, paper} = await caseOf()
  const bytes = Buffer.from('%PDF-1.4\nรายการโอนเงิน\n%%EOF')
  const fields = {onDay: deps.clock.today(), item: 'รายการเดินบัญชี', from: 'ธนาคาร', form: 'electronic'}
  t.is((await officer.upload(newStepPath(id, 'evidence'), fields, [])).status, 422)
  t.is(
    (await officer.upload(newStepPath(id, 'evidence'), fields, {field: 'files', name: 'บัญชี.pdf', bytes})).status,
    303,
  )
  t.true((await officer.get(path)).text.includes(hash('sha256', bytes)))
  await appoint()
  await inquire()
  await take('inquiry-reported', {...inquiryReportInput, ...seriousGuiltInput})
  t.true((await paper('inquiry-reported')).includes(hash('sha256', bytes)))
})

test('an inquiry report requires a consistent opinion on each accused, and a statement is linked to the accused who made it', async (t) => {
  const {caseOf, colleague, accused, chair, lawyer} = await setUpDisciplinaryInquiryOffice(t)
  const second = await colleague('ร่วม ทำผิด')
  const {appoint, inquire, send, take, keysOf, dossier, accusedIds} = await caseOf('serious', {}, [accused, second])
  await appoint()
  t.is((await send('inquiry-reported', {...inquiryReportInput, ...seriousGuiltInput})).status, 409)
  await inquire()
  const present = await keysOf(chair, lawyer)
  await take('statement', {of: accusedIds[1] ?? '', place: 'ศาลากลาง', words: 'ไม่รู้เห็น', present})
  t.like((await dossier()).steps.at(-1), {accusedId: accusedIds[1], details: {of: 'accused'}})
  const wrong = {guilt1: 'serious', penalty1: 'ภาคทัณฑ์', guilt2: 'none', penalty2: 'ไล่ออก', dissenters: present}
  t.deepEqual(listInvalidFields(await send('inquiry-reported', {...inquiryReportInput, ...wrong})), [
    'dissent',
    'dissenters',
    'section1',
    'penalty1',
    'penalty2',
  ])
  await take('inquiry-reported', {...inquiryReportInput, ...seriousGuiltInput, guilt2: 'none'})
  t.like((await dossier()).steps.at(-1)?.details, {
    opinions: [{accusedId: accusedIds[0], penalty: 'ไล่ออก'}, {guilt: 'none'}],
  })
})

test('an accused who was never charged can only be found not guilty', async (t) => {
  const {caseOf} = await setUpDisciplinaryInquiryOffice(t)
  const {appoint, send, take, meeting} = await caseOf()
  await appoint()
  for (const purpose of ['first', 'charge', 'opinion']) await take('meeting', await meeting(purpose))
  t.deepEqual(listInvalidFields(await send('inquiry-reported', {...inquiryReportInput, ...seriousGuiltInput})), [
    'guilt1',
  ])
  await take('inquiry-reported', {...inquiryReportInput, guilt1: 'none'})
})

test('an extension is at most sixty days, and an inquiry that reaches 180 days prompts a delay report', async (t) => {
  const {caseOf, turnTo} = await setUpDisciplinaryInquiryOffice(t)
  const {appoint, send, take, meeting, next, paper} = await caseOf()
  turnTo('2027-02-05')
  await appoint()
  await take('meeting', await meeting('first'))
  t.deepEqual(listInvalidFields(await send('extended', {of: 'inquiry', days: '61'})), ['days', 'words'])
  await take('extended', {of: 'inquiry', days: '60', words: 'รอเอกสารจากธนาคาร'})
  turnTo('2027-08-03')
  t.false((await next()).includes('delay-reported'))
  turnTo('2027-08-04')
  t.true((await next()).includes('delay-reported'))
  await take('delay-reported', {to: 'ประธาน อ.ก.พ. กระทรวงการคลัง', words: 'พยานอยู่ต่างประเทศ'})
  t.regex(await paper('delay-reported'), /180 วัน[\s\S]*1 ครั้ง รวม 60 วัน/)
})

test('a new inquiry committee is required when a minor inquiry finds a serious offence, and when proceedings are restarted', async (t) => {
  const {caseOf, lawyer, chair, colleague} = await setUpDisciplinaryInquiryOffice(t)
  const {appoint, inquire, take, put, next, opens, dossier, accusedIds} = await caseOf('minor')
  await appoint()
  await inquire()
  await take('inquiry-reported', {...inquiryReportInput, guilt1: 'serious', section1: 'มาตรา 85 (1)'})
  t.deepEqual(await next(), ['inquiry-ordered'])
  await appoint()
  t.like((await dossier()).steps.findLast(({kind}) => kind === 'inquiry-ordered')?.details, {serious: true})
  t.deepEqual(await next(), ['meeting'])
  await put('anew', {serious: true}, undefined, accusedIds[0])
  t.deepEqual(await next(), ['inquiry-ordered'])
  const other = await colleague('ใหม่ หมดจด', [], {positionTitle: 'นิติกร'})
  await appoint({members: other.name})
  t.deepEqual([await next(), await opens(chair, lawyer, other)], [['meeting'], [true, false, true]])
})
