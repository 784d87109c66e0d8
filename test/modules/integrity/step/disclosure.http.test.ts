import test, {type ExecutionContext} from 'ava'
import {awaitPendingAccessLogWrites} from '#core'
import {addComplainant} from '#modules/integrity/complainant/complainant.actions.ts'
import type {DocketStepName} from '#modules/integrity/docket/details.ts'
import {lockDocket} from '#modules/integrity/docket/lock.ts'
import {findDocketStepKind} from '#modules/integrity/kinds.ts'
import {editDocumentWordingPath} from '#services/documents'
import type {TestResponse} from '../../../support/app.ts'
import {onceOf} from '../../../support/database.ts'
import {insertTestCommittee} from '../../../support/modules/committee/committees.ts'
import {
  postDocketCorrection,
  previewDocketCorrection,
  readPrefilledFields,
} from '../../../support/modules/integrity/docket-corrections.ts'
import {listInvalidFields, type setUpComplaintCaseOffice} from '../../../support/modules/integrity/dockets.ts'
import {chargeInput, setUpDisciplinaryInquiryOffice} from '../../../support/modules/integrity/inquiries.ts'
import {caseStepScenarios, resolveWildcardAnswers} from '../../../support/modules/integrity/step-stories.ts'
import {reprimandInput, setUpDisciplinaryDecisionOffice} from '../../../support/services/disciplinary-decisions.ts'
import {signedScanUpload} from '../../../support/services/moving-in/case.ts'
import {readEditorWording} from '../../../support/services/wording.ts'

const once = onceOf(test)

type Office = Pick<Awaited<ReturnType<typeof setUpComplaintCaseOffice>>, 'deps' | 'bySystem'>

const identity = {name: 'นางมาลี ศรีสุข', phone: '081-234-5678', email: 'm@example.com', address: null, nationalId: null}
const untitled = 'ตามที่มาลี ศรีสุข ให้ข้อมูล'

const addMalee = ({deps, bySystem}: Office, docketId: string, wantsSecrecy = true, name = identity.name) =>
  bySystem(async (tx) =>
    addComplainant(tx, deps.keys, (await lockDocket(tx, docketId)).docket, {
      identity: {...identity, name},
      wantsSecrecy,
      namesGovernor: false,
      letterHash: '0'.repeat(64),
    }),
  )

const listFieldsRefusedWith = (answer: TestResponse, message: RegExp) =>
  Object.entries(answer.json().error?.fields ?? {}).flatMap(([name, text]) => (message.test(String(text)) ? name : []))
const needsConfirmation = /มีชื่อบุคคลอื่น/
const mayNameComplainant = /ยืนยันว่าข้อความไม่ได้กล่าวถึงผู้ร้อง/
const namesComplainant = /ทำให้ทราบตัวผู้ร้อง/

/** The fields that the accused reads, on the step's own document or on a later one. */
const readByAccused: {[K in DocketStepName]?: string[]} = {
  'inquiry-ordered': ['words'],
  amended: ['was', 'reads', 'words'],
  'members-changed': ['words'],
  'objection-decided': ['words'],
  charged: ['act', 'whenWhere', 'section', 'words'],
  manifest: ['matter'],
  suspended: ['otherGround', 'words'],
  'brought-back': ['words'],
  'penalty-ordered': ['section', 'words'],
  'penalty-cancelled': ['words'],
  discharged: ['words'],
}
/** The orders that go only to investigators. */
const internalOrders = ['fact-finding-ordered', 'inquiry-resumed']
/** The fields of the letters to other bodies. */
const readByOtherBodies: {[K in DocketStepName]?: string} = {
  'nacc-told': 'words',
  'delay-reported': 'words',
  'review-asked': 'words',
  'sent-to-committee': 'matter',
  'payer-told': 'to',
  'reported-up': 'matter',
  'sent-on': 'words',
}

for (const [name, story] of Object.entries(caseStepScenarios).filter(([name]) => !/grievance|death/.test(name)))
  once(`no field or wording of an outgoing document of the scenario '${name}' can name the complainant`, async (t) => {
    const office = await setUpDisciplinaryInquiryOffice(t)
    const {docket, officer, colleague, deps, province} = office
    await insertTestCommittee(deps, province, {kind: 'ocsc-subcommittee'})
    await colleague('สำรอง มาแทน')
    const {id: docketId, address, put, sign, accusedIds} = await docket()
    await addMalee(office, docketId)
    for (const [kind, own = {}] of story) {
      if (kind === 'resolved') {
        const details = {by: 'province', resolutionId: null, guilt: 'serious', penalty: 'ไล่ออก'} as const
        await put(kind, details, undefined, accusedIds[0])
        continue
      }
      const path = `${address}/steps/new/${kind}`
      const fields = {
        ...(await readPrefilledFields(officer, path)),
        onDay: deps.clock.today(),
        words: 'ตามเอกสาร',
        letter: findDocketStepKind(kind)?.paper ? '' : '9/2570',
        ...(await resolveWildcardAnswers(officer, path, own)),
      }
      const guarded = readByAccused[kind] ?? []
      for (const field of guarded) {
        const answer = await officer.postJson(path, {...fields, [field]: 'ตามที่นางมาลี ศรีสุข ให้ข้อมูล'})
        t.deepEqual(listFieldsRefusedWith(answer, needsConfirmation), [field], kind)
      }
      const last = guarded.at(-1) ?? readByOtherBodies[kind]
      if (last) {
        const answer = await officer.postJson(path, {...fields, [last]: untitled, namesChecked: 'yes'})
        t.deepEqual(listFieldsRefusedWith(answer, namesComplainant), [last], `${kind}: ${answer.text}`)
      }
      t.is((await officer.upload(path, fields, {...signedScanUpload, field: 'files'})).status, 303, kind)
      const steps = deps.db.selectFrom('docketStep').selectAll().where('kind', '=', kind).orderBy('id', 'desc')
      const {id, paper, state} = await steps.executeTakeFirstOrThrow()
      const {form, wording} = JSON.parse(paper ?? '{}')
      if ((form === 'order' && !internalOrders.includes(kind)) || (form === 'letter' && kind !== 'told'))
        t.truthy(last, `${kind} is listed`)
      if (wording && last && kind !== 'manifest') {
        const editor = editDocumentWordingPath('docket-paper', id)
        const text = `${await readEditorWording(officer, editor)}\n${untitled}`
        const answer = await postDocketCorrection(officer, editor, {wording: text})
        t.deepEqual(listFieldsRefusedWith(answer, namesComplainant), ['wording'], kind)
      }
      if (state === 'proposed') t.is((await sign()).status, 200, kind)
    }
  })

async function penaltyCase(t: ExecutionContext) {
  const office = await setUpDisciplinaryDecisionOffice(t)
  const docket = await office.minor()
  const order = (words: string, more = {}) => docket.send('penalty-ordered', {...reprimandInput, words, ...more})
  async function listViewings() {
    await awaitPendingAccessLogWrites()
    return office.deps.db.selectFrom('unsealing').selectAll().execute()
  }
  return {...office, ...docket, openDocket: office.docket, order, listViewings}
}

test('a penalty order needs a confirmation for any name or contact detail, which tells nothing about the complainant', async (t) => {
  const office = await penaltyCase(t)
  const {order, id, listViewings} = office
  await addMalee(office, id)
  for (const words of ['นางมาลี ศรีสุข', 'นายดำ ถูกว่า', 'Mrs Srisuk', 'โทร ๐๘๑-๒๓๔-๕๖๗๘', 'โทร 042 611 000', 'a@b.go.th'])
    t.deepEqual(listFieldsRefusedWith(await order(words), needsConfirmation), ['words'], words)
  t.deepEqual(await listViewings(), [])
  t.is((await order('นายผิด วินัยจริง รับเงิน 1,200,000 บาท ตามหนังสือ มห 0017.2/12345 เมื่อ 05.01.2570')).status, 200)
})

test('a confirmation lets another name into a penalty order, but not the secret complainant’s, and each refusal is logged', async (t) => {
  const office = await penaltyCase(t)
  const {order, id, listViewings, officer, head, address} = office
  await addMalee(office, id)
  const texts = [untitled, 'นางมาลีแจ้งว่า', 'ครอบครัวศรีสุขร้องเรียน', 'โทร +66 81 234 5678', 'M@example.com']
  for (const words of texts) {
    const answer = await order(words, {namesChecked: 'yes'})
    t.deepEqual(listFieldsRefusedWith(answer, namesComplainant), ['words'], words)
    t.notRegex(answer.text, /มาลี|ศรีสุข|5678/)
  }
  t.deepEqual(
    (await listViewings()).map(({accountId, notedByName}) => [accountId, notedByName]),
    texts.map(() => [officer.accountId, null]),
  )
  t.regex((await head.get(address)).text, /พิมพ์ข้อความที่ทำให้ทราบตัวผู้ร้อง/)
})

const ticks = {namesChecked: 'yes', complainantChecked: 'yes'}
const khammi = 'นางคำมี แสงจันทร์'

for (const [name, texts] of Object.entries({
  [khammi]: [
    'คุณคำมี ยืนยันว่าถูกด่า',
    'ยายคำมี มาติดต่อราชการ',
    'คุณยายคำมี มาติดต่อราชการ',
    'ป้าคำมี ถูกเจ้าหน้าที่ด่า',
    'นางคำมี มาติดต่อราชการ',
    'ร้านคำมีการค้า',
    'นายสม แสงจันทร์ มาด้วย',
    'Mrs Saengchan came',
  ],
  'Mrs Malee Srisuk': ['owner of Malee Noodle Shop', 'Mrs Malee Tuesday morning', 'ด่า มาลี ศรีสุข', 'ด่านางมาลี'],
}))
  test(`no confirmation lets a part of the name ${name} into an order, whatever follows it`, async (t) => {
    const office = await penaltyCase(t)
    await addMalee(office, office.id, true, name)
    for (const words of texts)
      t.deepEqual(listFieldsRefusedWith(await office.order(words, ticks), namesComplainant), ['words'], words)
    t.is((await office.order('ด่าผู้มาติดต่อราชการ', ticks)).status, 200)
  })

test('a word that may be the complainant’s name needs its own confirmation, and the question is logged', async (t) => {
  const office = await penaltyCase(t)
  const {order, id, listViewings, sign} = office
  await addMalee(office, id, true, khammi)
  const texts = ['พูดหยาบต่อคำมีที่มาติดต่อ', 'ทองคำมีราคา', 'คืนนั้นไม่มีแสงจันทร์']
  for (const words of texts) {
    const answer = await order(words, {namesChecked: 'yes'})
    t.deepEqual(listFieldsRefusedWith(answer, mayNameComplainant), ['words'], words)
    t.notRegex(answer.text, /คำมี|แสงจันทร์/)
  }
  t.is((await listViewings()).length, texts.length)
  t.is((await order('ทองคำมีราคา คืนนั้นไม่มีแสงจันทร์', {complainantChecked: 'yes'})).status, 200)
  t.is((await sign()).status, 200)
})

test('a text in another script than the complainant’s name needs a confirmation, which is not a viewing', async (t) => {
  for (const [name, words] of [
    [khammi, 'insulted a visitor'],
    ['Mrs Malee Srisuk', 'ด่าผู้มาติดต่อ'],
  ] as const) {
    const office = await penaltyCase(t)
    await addMalee(office, office.id, true, name)
    t.deepEqual(listFieldsRefusedWith(await office.order(words), mayNameComplainant), ['words'], name)
    t.deepEqual(await office.listViewings(), [])
    t.is((await office.order(words, {complainantChecked: 'yes'})).status, 200)
  }
})

test('a namesake whom the officer lists by full name can be named, but listing the complainant achieves nothing', async (t) => {
  const office = await penaltyCase(t)
  const {order, id, sign} = office
  await addMalee(office, id, true, khammi)
  for (const [words, otherNames] of [
    [khammi, khammi],
    [khammi, 'นางคำมี แสง\nแสงจันทร์'],
    ['ด่านางคำมี', 'นางคำมี'],
    ['ด่ายายคำมี', 'ยาย คำมี'],
    ['ด่านางคำมี ใจงาม และยายคำมี', 'นางคำมี ใจงาม'],
  ] as const)
    t.deepEqual(listFieldsRefusedWith(await order(words, {...ticks, otherNames}), namesComplainant), ['words'], words)
  t.is((await order('ด่านางคำมี ใจงาม', {namesChecked: 'yes', otherNames: 'นางคำมี ใจงาม'})).status, 200)
  t.is((await sign()).status, 200)
})

test('an unconfirmed word blocks the signature if the complainant asks for secrecy later', async (t) => {
  const office = await penaltyCase(t)
  t.is((await office.order('พูดหยาบต่อคำมีที่มาติดต่อ')).status, 200)
  await addMalee(office, office.id, true, khammi)
  t.is((await office.sign()).status, 409)
})

test('the confirmations are cleared when a step’s form is reopened or corrected', async (t) => {
  const office = await setUpDisciplinaryInquiryOffice(t)
  const {id, address, take, latest} = await office.caseOf('minor')
  await addMalee(office, id)
  await take('charged', {...chargeInput, act: 'ด่านายดำ ถูกว่า', ...ticks})
  const step = await latest('charged')
  const assertCleared = async (path: string) => {
    const {text} = await office.officer.get(path)
    t.regex(text, /ด่านายดำ/)
    const boxes = text.match(/<input[^>]*name="(?:names|complainant)Checked"[^>]*>/g) ?? []
    t.deepEqual(
      boxes.map((box) => /\schecked/.test(box)),
      [false, false],
      path,
    )
  }
  await assertCleared(`${address}/steps/${step.id}/correction`)
  await postDocketCorrection(office.officer, `${address}/steps/${step.id}/withdrawal`, {})
  await assertCleared(`${address}/steps/new/charged?from=${step.id}`)
})

test('a proposed order cannot be signed once its text names a witness or a secret complainant', async (t) => {
  const office = await penaltyCase(t)
  const {minor, colleague, head, deps, openDocket} = office
  const changes = {
    async witness({put}: Awaited<ReturnType<typeof minor>>) {
      await put('statement', {of: 'witness', witness: {name: identity.name, post: null, address: null}})
    },
    async merger({id}: {id: string}) {
      const later = await openDocket({}, [])
      await addMalee(office, later.id)
      await later.put('joined', {docketId: id})
    },
    async secrecy({id, address}: {id: string; address: string}) {
      const complainantId = await addMalee(office, id, false)
      await head.post(`${address}/complainant/opening`, {reason: 'ผู้ร้องขอให้ปกปิด'})
      const request = {wantsSecrecy: 'yes', reason: 'ผู้ร้องขอ'}
      t.is((await head.postJson(`${address}/complainant/${complainantId}/correction`, request)).status, 200)
    },
    none: ({id}: {id: string}) => addMalee(office, id, false),
  }
  for (const [at, [name, change]] of Object.entries(changes).entries()) {
    const docket = await minor(await colleague(`ผิด คนที่${'กขคง'[at]}`))
    t.is((await docket.send('penalty-ordered', {...reprimandInput, words: untitled})).status, 200)
    await change(docket)
    const {status, text} = await docket.sign()
    t.is(status, name === 'none' ? 200 : 409, `${name}: ${text}`)
  }
  t.is((await deps.db.selectFrom('personnelOrder').select('id').execute()).length, 1)
})

test('a corrected notice of charges cannot name the secret complainant', async (t) => {
  const office = await setUpDisciplinaryInquiryOffice(t)
  const {id, address, take, latest} = await office.caseOf('minor')
  await addMalee(office, id)
  await take('charged', chargeInput)
  const path = `${address}/steps/${(await latest('charged')).id}/correction`
  t.deepEqual(listInvalidFields(await postDocketCorrection(office.officer, path, {act: untitled})), ['act'])
  t.is((await postDocketCorrection(office.officer, path, {act: 'เรียกรับเงิน'})).status, 200)
})

test('an edited wording asks about another name, and a revocation cannot name the secret complainant', async (t) => {
  const office = await penaltyCase(t)
  const {order, id, officer, deps, sign, send} = office
  await addMalee(office, id)
  await order('เรียกรับเงิน')
  const step = await deps.db
    .selectFrom('docketStep')
    .select('id')
    .where('state', '=', 'proposed')
    .executeTakeFirstOrThrow()
  const editor = editDocumentWordingPath('docket-paper', step.id)
  const wording = `${await readEditorWording(officer, editor)}\nตามที่นายดำ ถูกว่า ให้ข้อมูล`
  const {questions, confirm} = await previewDocketCorrection(officer, editor, {wording})
  t.regex(questions, needsConfirmation)
  t.notRegex(questions, mayNameComplainant)
  const doubtful = await previewDocketCorrection(officer, editor, {wording: `${wording} ในโซมาลีแลนด์`})
  t.regex(doubtful.questions, mayNameComplainant)
  t.is((await confirm()).status, 303)
  t.is((await sign()).status, 200)
  t.deepEqual(listFieldsRefusedWith(await send('revoked', {step: step.id, words: untitled}), namesComplainant), [
    'words',
  ])
})

test('the accused does not read the note of what a signer changed by hand', async (t) => {
  const office = await setUpDisciplinaryInquiryOffice(t)
  const {officer, accused} = office
  const {address, take, latest} = await office.caseOf('minor')
  await take('charged', chargeInput)
  const {id, paper} = await latest('charged')
  await officer.post(`${address}/steps/${id}/number`, {letter: 'มห 7', signerChanges: untitled})
  await take('charge-served', {way: 'hand'})
  t.regex((await officer.get(paper)).text, /มาลี/)
  const {status, text} = await accused.get(`/integrity/own/${id}`)
  t.deepEqual([status, /ผู้ลงนามได้แก้ไข/.test(text), /มาลี/.test(text)], [200, true, false])
})
