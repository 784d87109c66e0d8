import test, {type ExecutionContext} from 'ava'
import {findPlanCompletionDate} from '#modules/development/year/year.store.ts'
import {serviceMedal} from '#modules/personnel'
import {submitWithScan} from '../../support/modules/audit/audit-paper.ts'
import {postAcceptedForm} from '../../support/modules/committee/meetings.ts'
import {courseInput, developmentRootPath} from '../../support/modules/development/development.ts'
import {isAwaitingVerification} from '../../support/modules/personnel/comparison.ts'
import {setUpPersonnelOrderOffice} from '../../support/modules/personnel/hr-desk.ts'
import {submitWithOverrides} from '../../support/modules/salary/salary.ts'
import {listHtmlValidationErrors} from '../../support/pages/html.ts'
import {deputyName, deputySignature, insertDeputyWithMandates} from '../../support/services/deputy.ts'
import {uploadAndPreview} from '../../support/services/sent-tables.ts'

const paper = {doneOn: '20/11/2569', signer: 'นายอดีต ผู้ว่า', paperNumber: 'มห 0017/5'}

async function officeWithDocument(t: ExecutionContext, matter = 'development-plan') {
  const desk = await setUpPersonnelOrderOffice(t)
  const governor = await desk.as({roles: ['governor'], name: 'นายเกรียง ไกรศรี'})
  const path = await postAcceptedForm(t, desk.hr, `${developmentRootPath}/documents/new?matter=${matter}&year=2570`)
  return {
    ...desk,
    path,
    propose: (note = '') => desk.hr.post(`${path}/proposal`, {route: 'governor', note}),
    sign: ({location}: {location: string | null}) =>
      governor.post(`${location?.split('?')[0]}/signature`, {outcome: 'approve', version: '1'}),
    print: async (query = '') => (await desk.hr.get(`${path}/print?digits=arabic${query}`)).text,
    setAims: (aims: string) => desk.send(`${developmentRootPath}/edit`, {aims, budget: '50000'}),
  }
}

for (const kind of [null, 'delegated', 'acting-for'] as const)
  test(`under the mandate ${kind}, the draft and the request name the usual signer, and the archive the real one`, async (t) => {
    const {deps, hr, propose, sign, print, setAims} = await officeWithDocument(t)
    if (kind) await insertDeputyWithMandates(deps, {kind})
    const usual = kind ? deputySignature(kind) : ['(นายเกรียง ไกรศรี)']
    const namesUsual = (html: string) => usual.every((line) => html.includes(line))
    const printRequest = async ({location}: {location: string | null}) =>
      (await hr.get(`${location?.split('?')[0]}/print`)).text.split('class="slip"')[1] ?? ''
    await setAims('พัฒนาทีม')
    t.true(namesUsual(await print()))
    const request = await propose()
    t.true(namesUsual(await print()))
    t.true(namesUsual(await printRequest(request)))
    t.is((await sign(request)).status, 303)
    t.regex(await print(), /เกรียง/)
    const next = await printRequest(await propose('แก้ไข'))
    t.is(next.includes(deputyName), kind === 'acting-for', 'the last signer is named again, unless he is away')
    t.is(next.includes('เกรียง'), kind !== 'acting-for')
  })

test('the development plan can be reworded before submission, keeps its signed text after later edits, and requires a reason to be amended', async (t) => {
  const {hr, path, page, send: sendForm, propose, sign, print, setAims} = await officeWithDocument(t)
  t.is((await propose()).status, 409)
  await setAims('พัฒนาทีม')
  const editor = (await page(`${path}/proposal`)).callout.items[0].href
  const {name, value} = (await page(editor)).form.list.find(({kind}: {kind: string}) => kind === 'textarea')
  t.is((await sendForm(editor, {[name]: `${value}\nให้ทุกหน่วยงานร่วมมือ`})).status, 303)
  const request = await propose()
  t.is((await setAims('พัฒนาภาษา')).status, 409)
  t.is((await sign(request)).status, 303)
  t.is((await page(path)).changes, null)
  const livePlan = async () => (await hr.getJson(`${developmentRootPath}/plan/print`)).text
  t.notRegex(await livePlan(), /ยังไม่ได้รับอนุมัติ/)
  t.is((await setAims('พัฒนาภาษา')).status, 303)
  t.regex(await livePlan(), /ยังไม่ได้รับอนุมัติ/)
  t.regex(await print(), /พัฒนาทีม.*ให้ทุกหน่วยงานร่วมมือ.*เกรียง/s)
  t.regex(await print('&draft=1'), /พัฒนาภาษา/)
  t.regex(JSON.stringify((await page(path)).changes), /พัฒนาภาษา/)
  t.deepEqual(await listHtmlValidationErrors((await hr.get(path)).text), [])
  t.is((await propose()).status, 422)
  t.is((await sign(await propose('นโยบายเปลี่ยน'))).status, 303)
  t.regex(await print(), /ฉบับแก้ไข ครั้งที่ 1.*พัฒนาภาษา/s)
  t.regex(await print('&edition=1'), /พัฒนาทีม/)
  t.true((await print('&as=word')).startsWith('PK'))
})

test('a development plan approval that was signed on paper takes effect on its signing date, and can be corrected and withdrawn', async (t) => {
  const {deps, hr, province, path, page, print, setAims} = await officeWithDocument(t)
  await setAims('พัฒนาทีม')
  await postAcceptedForm(t, hr, `${developmentRootPath}/courses/new`, courseInput())
  const doneOn = () => findPlanCompletionDate(deps.db, {unitId: province, fiscalYear: 2570}, null)
  t.is((await submitWithScan(hr, `${path}/from-paper`, paper)).status, 303)
  t.is(await doneOn(), '2026-11-20')
  const marks = JSON.stringify((await page(path)).panels)
  t.regex(marks, /"label":"แผนพัฒนาบุคลากร"/)
  const link = (name: string) => new RegExp(`"${name}":"([^"]+)"`).exec(marks)?.[1] ?? ''
  t.is((await submitWithScan(hr, link('correct'), {...paper, doneOn: '2/12/2569', reason: 'พิมพ์ผิด'}, [])).status, 303)
  t.is(await doneOn(), '2026-12-02')
  t.regex(await print(), /อดีต.*2.ธันวาคม/s)
  t.is((await submitWithScan(hr, link('withdraw'), {reason: 'ผิดปี'}, [])).status, 303)
  t.notRegex(await print(), /อดีต/)
})

test('changing a nominee’s decoration blocks signing of the submitted list, but recording a nomination’s progress needs no amendment of the list', async (t) => {
  const {hr, path, page, official, propose, sign, print} = await officeWithDocument(t, 'decoration-list')
  const step = (view: string, fields = {}) =>
    postAcceptedForm(t, hr, `/duties/decorations?view=${view}`, {ids: `${official.id}-order`, ...fields})
  const choice = {step: 'change', decoration: 'ตริตาภรณ์ช้างเผือก (ต.ช.)', ground: 'ตามที่กรมแจ้ง'}
  await step('reach', choice)
  const request = await propose()
  await step('proposed', {...choice, decoration: 'ทวีติยาภรณ์ช้างเผือก (ท.ช.)'})
  t.is((await sign(request)).status, 409)
  await step('proposed', choice)
  t.is((await sign(request)).status, 303)
  await step('proposed', {letter: 'มห 1', sentOn: '15/1/2570'})
  await step('sent', {gazette: 'เล่ม 1', grantedOn: '15/1/2570'})
  t.is((await page(path)).changes, null)
  t.regex(await print(), /สมชาย.*ต\.ช\..*ตามที่กรมแจ้ง.*เกรียง/s)
})

test('a signed list that includes the user who recorded it awaits verification by a second person', async (t) => {
  const {hr, as, path, treasury, official} = await officeWithDocument(t, 'decoration-list')
  await postAcceptedForm(t, hr, '/duties/decorations?view=reach', {ids: `${official.id}-order`})
  const listed = await as({roles: ['hr-officer'], officialId: official.id})
  t.true(isAwaitingVerification(await submitWithScan(listed, `${path}/from-paper`, paper)))
  t.is((await submitWithScan(hr, `${path}/from-paper`, paper)).location?.split('?')[0], path)
  t.is((await (await as({roles: ['hr-officer'], unitId: treasury})).get(`${path}/print`)).status, 404)
})

test('after an amendment from paper is withdrawn, the previous approved text is printed again', async (t) => {
  const {hr, path, page, propose, sign, print, setAims} = await officeWithDocument(t)
  await setAims('พัฒนาทีม')
  await sign(await propose())
  await setAims('พัฒนาภาษา')
  const amendment = {...paper, note: 'นโยบายเปลี่ยน'}
  t.is((await submitWithScan(hr, `${path}/from-paper`, amendment)).status, 422)
  t.is((await submitWithScan(hr, `${path}/from-paper`, {...amendment, doneOn: '15/1/2570'})).status, 303)
  t.regex(await print(), /พัฒนาภาษา/)
  const [, withdrawal = ''] = /"withdraw":"([^"]+)"/.exec(JSON.stringify((await page(path)).panels)) ?? []
  t.is((await submitWithScan(hr, withdrawal, {reason: 'ผิดปี'}, [])).status, 303)
  t.regex(await print(), /พัฒนาทีม.*เกรียง/s)
})

test('the proposer and the signer are warned if a nominee already holds the proposed decoration', async (t) => {
  const {hr, path, official, propose} = await officeWithDocument(t, 'decoration-list')
  const choice = {ids: `${official.id}-order`, decoration: 'ทวีติยาภรณ์ช้างเผือก (ท.ช.)', ground: 'ตามที่กรมแจ้ง'}
  await postAcceptedForm(t, hr, '/duties/decorations?view=reach', choice)
  const warning = /ได้รับชั้นที่ขอ/
  t.notRegex((await hr.get(`${path}/proposal`)).text, warning)
  await (
    await uploadAndPreview(hr, '/duties/decorations/import', ['ชื่อ-สกุล,ชั้นตรา,วันที่ได้รับ', 'นายสมชาย ใจดี,ท.ช.,28/7/2566'])
  ).confirm()
  const request = String((await propose()).location?.split('?')[0])
  for (const address of ['/duties/decorations?view=proposed', `${path}/proposal`, request, `${request}/print`])
    t.regex((await hr.getJson(address)).text, warning, address)
})

test('sending a nomination that is not on the signed list requires confirmation, and withdrawing a row leaves the following rows unchanged', async (t) => {
  const {hr, path, page, official, propose, sign} = await officeWithDocument(t, 'decoration-list')
  const step = (view: string, fields = {}) =>
    hr.post(`/duties/decorations?view=${view}`, {ids: `${official.id}-order`, ...fields})
  await step('reach', {decoration: serviceMedal, ground: 'นับเวลาราชการทหาร'})
  await sign(await propose())
  await step('reach')
  const letter = {letter: 'มห 1', sentOn: '15/1/2570', confirmed: 'no'}
  t.regex((await step('proposed', letter)).text, /บัญชีที่ลงนามแล้วไม่มีรายการ.*name="confirmed" value="\w{16}"/s)
  await sign(await propose('เพิ่มรายการ'))
  t.is((await step('proposed', letter)).status, 303)
  await step('proposed', {ids: `${official.id}-medal`, step: 'drop', whyDropped: 'ถอนชื่อ'})
  const changes = JSON.stringify((await page(path)).changes)
  t.regex(changes, /ในเอกสาร: บัญชีรายชื่อ.*นับเวลาราชการทหาร/)
  t.is(changes.match(/สมชาย/g)?.length, 1)
})

test('the proposer and the signer are warned when the courses exceed the budget', async (t) => {
  const {hr, path, propose, setAims} = await officeWithDocument(t)
  await setAims('พัฒนาทีม')
  await postAcceptedForm(t, hr, `${developmentRootPath}/courses/new`, courseInput({budget: '50000'}))
  t.notRegex((await hr.get(`${path}/proposal`)).text, /เกินงบประมาณ/)
  await postAcceptedForm(t, hr, `${developmentRootPath}/courses/new`, courseInput({title: 'การบริการ', budget: '1200'}))
  const request = String((await propose()).location?.split('?')[0])
  for (const address of [`${path}/proposal`, request, `${request}/print`])
    t.regex((await hr.getJson(address)).text, /เกินงบประมาณประจำปี 1,200/, address)
})

for (const [decoration, expected] of [
  ['ประถมาภรณ์มงกุฎไทย (ป.ม.)', /เสนอขอต่างจากชั้นตามเกณฑ์ ซึ่งได้แก่ \S+ภรณ์/],
  [serviceMedal, /เสนอขอโดยยังไม่ถึงเกณฑ์/],
] as const)
  test(`the signer is warned that the decoration chosen by HR (${decoration}) differs from the one in the eligibility table`, async (t) => {
    const {hr, path, official, propose} = await officeWithDocument(t, 'decoration-list')
    const ids = `${official.id}-order`
    await postAcceptedForm(t, hr, '/duties/decorations?view=reach', {ids})
    t.notRegex((await hr.getJson(`${path}/proposal`)).text, expected)
    await postAcceptedForm(t, hr, '/duties/decorations?view=proposed', {
      ids,
      step: 'change',
      decoration,
      ground: 'ผลงานดีเด่น',
    })
    const request = String((await propose()).location?.split('?')[0])
    for (const address of [`${path}/proposal`, request, `${request}/print`])
      t.regex((await hr.getJson(address)).text, expected, address)
  })

test('sending a signed nomination requires confirmation if the personnel file shows that the nominee already holds the decoration', async (t) => {
  const {hr, official, propose, sign} = await officeWithDocument(t, 'decoration-list')
  const ids = `${official.id}-order`
  await postAcceptedForm(t, hr, '/duties/decorations?view=reach', {ids})
  await sign(await propose())
  await (
    await uploadAndPreview(hr, '/duties/decorations/import', ['ชื่อ-สกุล,ชั้นตรา,วันที่ได้รับ', 'นายสมชาย ใจดี,ป.ม.,28/7/2566'])
  ).confirm()
  const post = (confirmed = 'no') =>
    hr.post('/duties/decorations?view=proposed', {ids, letter: 'มห 1', sentOn: '15/1/2570', confirmed})
  const {text} = await post()
  t.regex(text, /โปรดตรวจสอบว่าต้องถอนชื่อ/)
  t.is((await post(/name="confirmed" value="(\w{16})"/.exec(text)?.[1])).status, 303)
})

test('printing the draft notes its wording, so that a later default does not change it', async (t) => {
  const {deps, print, setAims} = await officeWithDocument(t)
  await setAims('พัฒนาทีม')
  await print()
  const {wordingKind, printedId} = await deps.db.selectFrom('documentDraft').selectAll().executeTakeFirstOrThrow()
  t.truthy(wordingKind && printedId)
})

test('the draft plan follows a course that is added and corrected', async (t) => {
  const {hr, print, setAims} = await officeWithDocument(t)
  await setAims('พัฒนาทีม')
  const course = await postAcceptedForm(t, hr, `${developmentRootPath}/courses/new`, courseInput({title: 'ชื่อเดิม'}))
  t.regex(await print(), /ชื่อเดิม/)
  t.is((await submitWithOverrides(hr, `${course}/edit`, {title: 'ชื่อใหม่'})).status, 303)
  t.regex(await print(), /ชื่อใหม่/)
  t.notRegex(await print(), /ชื่อเดิม/)
})

test('the draft decorations list follows a nomination that is changed and dropped', async (t) => {
  const {hr, official, print} = await officeWithDocument(t, 'decoration-list')
  const step = (view: string, fields = {}) =>
    postAcceptedForm(t, hr, `/duties/decorations?view=${view}`, {ids: `${official.id}-order`, ...fields})
  const choice = {step: 'change', decoration: 'ตริตาภรณ์ช้างเผือก (ต.ช.)', ground: 'ตามที่กรมแจ้ง'}
  await step('reach', choice)
  t.regex(await print(), /สมชาย.*ต\.ช\./s)
  await step('proposed', {...choice, decoration: 'ทวีติยาภรณ์ช้างเผือก (ท.ช.)'})
  t.regex(await print(), /สมชาย.*ท\.ช\./s)
  await step('proposed', {step: 'drop', whyDropped: 'ย้ายไปแล้ว'})
  t.notRegex(await print(), /ท\.ช\./)
})
