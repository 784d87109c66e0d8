import test from 'ava'
import type {Office} from '#core'
import {listSigners, loadSignatureLines} from '#services/signatures'
import {rowText} from '../../support/pages/list-rows.ts'
import {loadLastSignatureLines, readApprovalPage, signRequestOnScreen} from '../../support/services/paper-office.ts'
import {extractErrorFields, sampleScanUpload, setUpPaperSigningOffice} from '../../support/services/pen-office.ts'
import {findStepWithdrawalPath, signatureScan, submitSignatureForm} from '../../support/services/signatures.ts'
import {parseHtmlForms} from '../../tools/compare/html.ts'

const approved = {outcome: 'approve', signedOn: '12/1/2570'}

test('only the governor, deputy governors, the Chief of the Provincial Office and unit heads are found as signers by position', async (t) => {
  const {deps, id, home, holder} = await setUpPaperSigningOffice(t)
  const treasury = id('สำนักงานคลังจังหวัดมุกดาหาร')
  await holder('รองหนึ่ง', 'รองผู้ว่าราชการจังหวัด', id('จังหวัดมุกดาหาร'), {positionType: 'บริหาร'})
  await holder('รองเก่า', 'รองผู้ว่าราชการจังหวัด', home, {status: 'พ้นจากราชการ'})
  await holder('คลัง', 'คลังจังหวัด', treasury)
  await holder('ผู้น้อย', 'ผู้อำนวยการ', treasury, {positionLevel: 'ต้น'})
  await holder('กลุ่ม', 'หัวหน้ากลุ่มงานอำนวยการ', id('กลุ่มงานอำนวยการ'), {positionType: 'วิชาการ'})
  const names = async (office: Office, unitId = treasury) =>
    (await listSigners(deps, deps.db, {offices: [office], unitId, matter: 'purchase'}, deps.clock.today())).map(
      ({lines}) => lines[0],
    )
  t.deepEqual(await names('governor'), ['(นายวิชัย ใจดี)'])
  t.deepEqual(await names('deputy-governor'), ['(นายรองหนึ่ง ใจดี)'])
  t.deepEqual(await names('head-of-office', home), ['(นายสมศรี ใจดี)'])
  t.deepEqual(await names('unit-head'), ['(นายคลัง ใจดี)'])
  t.deepEqual(await names('unit-head', id('กลุ่มงานอำนวยการ')), ['(นายกลุ่ม ใจดี)'])
})

test('a request waits for an approver who has no account, and several paper signatures are recorded in one form', async (t) => {
  const office = await setUpPaperSigningOffice(t)
  const {clerk, chiefId, governorId} = office
  const paper = await office.waiting({route: 'long'})
  t.regex((await readApprovalPage(clerk, paper)).steps[1].waits, /นายสมศรี ใจดี ลงนามบนกระดาษ/)
  const {form} = await readApprovalPage(clerk, `${paper}/paper`)
  t.like(form.fields['outcome-4'].options, [{value: 'approve', selected: false}], 'nobody approves by default')
  const trip = {
    signer: chiefId,
    outcome: 'agree',
    signedOn: '11/1/2570',
    'signer-4': governorId,
    'outcome-4': 'approve',
  }
  const wrong = await office.record(paper, {...trip, signer: governorId, 'signedOn-4': '10/1/2570'})
  t.deepEqual(extractErrorFields(wrong), ['signedOn-4', 'signer'])
  const back = {outcome: 'return', returnTo: '0', words: 'แก้ไข', 'signedOn-4': '12/1/2570'}
  t.deepEqual(
    extractErrorFields(await office.record(paper, {...trip, ...back})),
    ['signedOn-4'],
    'it never came to him',
  )
  t.is((await office.record(paper, {...trip, 'signedOn-4': '12/1/2570'})).status, 303)
  t.like(office.bought.ended.at(-1), {state: 'approved', on: '2027-01-12'})
  t.deepEqual(await loadSignatureLines(office.deps.db, office.bought.ended.at(-1)?.signatureId ?? null), [
    '(นายวิชัย ใจดี)',
    'ผู้ว่าราชการจังหวัดมุกดาหาร',
  ])
  t.is((await readApprovalPage(clerk, paper)).files.length, 1)
})

test('an approver who holds the position but has no user role sees paper signatures recorded in their name, and cannot be the approver of their own request', async (t) => {
  const office = await setUpPaperSigningOffice(t)
  const own = await office.staff(null, 'บัญชีของผู้ว่า', {officialId: office.governorId})
  await t.throwsAsync(office.proposed({by: own}))
  const paper = await office.waiting()
  t.is((await office.record(paper, {...approved, signer: own.accountId})).status, 303)
  const [signed] = (await readApprovalPage(own, '/decisions/signed')).items
  t.is(signed.href, paper)
  t.regex(rowText(signed), /ผู้อื่นบันทึกแทน/)
})

test('an unregistered signer can be entered by name with a scan, but must not be the submitter or the recorder', async (t) => {
  const office = await setUpPaperSigningOffice(t)
  const front = await office.staff('front-office', 'หน้าห้อง')
  const paper = await office.waiting()
  const typed = {...approved, signer: 'นางมาลี มั่นคง', signerCapacity: 'acting-for'}
  const refused = async (more: object) => extractErrorFields(await office.record(paper, {...typed, ...more}, front))
  for (const signer of ['', 'เสมียนตรา', 'หน้าห้อง'])
    t.deepEqual(await refused({signer}), ['signer', 'signerPost'], signer)
  const whole = {...typed, signerPost: 'ปลัดจังหวัดมุกดาหาร'}
  t.deepEqual(extractErrorFields(await front.client.post(`${paper}/paper`, {...whole, version: '1'})), ['scan'])
  t.is((await office.record(paper, whole, front)).status, 303)
  t.deepEqual((await loadLastSignatureLines(office, paper)).slice(0, 2), [
    '(นางมาลี มั่นคง)',
    'ปลัดจังหวัดมุกดาหาร รักษาราชการแทน',
  ])
})

test('a typed signer is not offered for any other request', async (t) => {
  const {clerk, waiting, record} = await setUpPaperSigningOffice(t)
  const signed = await waiting()
  t.is((await record(signed, {...approved, signer: 'นางมาลี มั่นคง'})).status, 303)
  t.regex((await clerk.client.get(signed)).text, /มั่นคง/)
  const paper = await waiting()
  for (const path of [`${paper}/paper`, `/decisions/folder?papers=${paper.slice(-26)}`]) {
    const {text} = await clerk.client.get(path)
    t.regex(text, /วิชัย/)
    t.notRegex(text, /มั่นคง/)
  }
})

test('the signer field keeps a typed name after an error, and prefers a chosen signer to a text left in its box', async (t) => {
  const office = await setUpPaperSigningOffice(t)
  const {clerk, governorId, waiting} = office
  const name = 'นางมาลี มั่นคง'
  const send = (paper: string, signer: string[], signedOn = approved.signedOn) =>
    clerk.client.upload(`${paper}/paper`, {...approved, signer, signedOn, version: '1'}, sampleScanUpload)
  async function readShown(paper: string, signer: string[]) {
    const refused = await send(paper, signer, '16/1/2570')
    t.true(extractErrorFields(refused).includes('signedOn'))
    const form = parseHtmlForms(refused.text, paper).find(({action}) => action.endsWith('/paper'))
    return form?.fields.filter((each) => each.name === 'signer').map(({value}) => value)
  }
  for (const [sent, shown, line] of [
    [['', name], ['', name], `(${name})`],
    [[governorId, ''], [governorId, ''], '(นายวิชัย ใจดี)'],
    [[governorId, name], [governorId, ''], '(นายวิชัย ใจดี)'],
  ] as [string[], string[], string][]) {
    const paper = await waiting()
    t.deepEqual(await readShown(paper, sent), shown)
    t.is((await send(paper, sent)).status, 303)
    t.is((await loadLastSignatureLines(office, paper))[0], line)
  }
  const paper = await waiting()
  t.deepEqual(await readShown(paper, ['', '']), ['', ''])
  t.deepEqual(extractErrorFields(await send(paper, ['', ''])), ['signer'])
})

test('two people without accounts can sign for the two parties, but one person cannot sign for both', async (t) => {
  const office = await setUpPaperSigningOffice(t)
  const paper = await office.waiting({route: 'sides'})
  const sides = {
    signer: office.chiefId,
    outcome: 'sign',
    signedOn: '11/1/2570',
    'outcome-2': 'sign',
    'signedOn-2': '12/1/2570',
  }
  t.is((await office.record(paper, {...sides, 'signer-2': 'นายสมศรี ใจดี'})).status, 422)
  const outsider = {signer: 'นายนอก ทะเบียน', 'signer-2': 'นอก ทะเบียน'}
  t.is((await office.record(paper, {...sides, ...outsider})).status, 403)
  t.is((await office.record(paper, {...sides, 'signer-2': office.governorId})).status, 303)
})

test('the front office can record a signature without a scan, and the front office or the submitter can add the scan later', async (t) => {
  const office = await setUpPaperSigningOffice(t)
  const front = await office.staff('front-office', 'หน้าห้อง')
  const paper = await office.waiting()
  t.is((await readApprovalPage(front, paper)).addScan, null, 'nothing is signed yet')
  t.is((await front.client.post(`${paper}/paper`, {...approved, signer: office.governorId, version: '1'})).status, 303)
  t.true((await readApprovalPage(office.clerk, paper)).lacksScan)
  const {addScan} = await readApprovalPage(front, paper)
  const attach = ({client}: typeof front, fields = {}) => submitSignatureForm(client, addScan, fields, signatureScan)
  t.is((await attach(office.auditor)).status, 404)
  for (const each of [front, office.clerk]) t.is((await attach(each)).status, 303)
  t.like(await readApprovalPage(office.clerk, paper), {lacksScan: false, files: {length: 2}})

  const wrong = {wrongScans: (await readApprovalPage(office.clerk, paper)).files[0].id, reason: 'แนบผิดฉบับ'}
  t.is((await attach(front, wrong)).status, 422, 'it may not read them')
  t.is((await attach(office.clerk, {...wrong, wrongScans: 'x'})).status, 422)
  t.is((await attach(office.clerk, wrong)).status, 303)
  t.is((await office.clerk.client.get(`/files/${wrong.wrongScans}`)).status, 404)
})

test('a wrongly recorded signature can be withdrawn with a reason, unless an on-screen signature followed it', async (t) => {
  const office = await setUpPaperSigningOffice(t)
  const {clerk, chiefId} = office
  const deputy = await office.staff('deputy-governor', 'รองผู้ว่า')
  const paper = await office.waiting({route: 'long'})
  const steps = async () => (await readApprovalPage(clerk, paper)).steps
  const takeBack = async (at: number, by = clerk, reason = 'พิมพ์ผิด') =>
    by.client.post(await findStepWithdrawalPath(office.deps, paper, at), {
      reason,
      version: await office.versionOf(paper),
    })
  const agreed = {signer: chiefId, outcome: 'agree', signedOn: '13/1/2570'}
  await office.record(paper, agreed)
  await office.record(paper, {
    signer: deputy.accountId,
    outcome: 'return',
    returnTo: '2',
    words: 'ทบทวน',
    signedOn: '14/1/2570',
  })
  t.is((await takeBack(1, clerk, '')).status, 422)
  t.is((await takeBack(1, deputy)).status, 403)
  t.is((await takeBack(1)).status, 303)
  t.like(await steps(), {length: 4, 1: {current: true, who: null}, 2: {current: false, who: null}})
  t.is((await readApprovalPage(deputy, '/decisions/signed')).total, 0)
  t.regex((await clerk.client.get(paper)).text, /ถอนผลการลงนามที่บันทึกผิด.*พิมพ์ผิด/s)
  t.is((await office.record(paper, {...agreed, signedOn: '11/1/2570'})).status, 303)
  await signRequestOnScreen(office, deputy, paper, {outcome: 'agree'})
  t.is((await takeBack(1)).status, 403)
  await office.record(paper, {signer: office.governorId, outcome: 'approve', signedOn: '15/1/2570'})
  t.is((await takeBack(1)).status, 403)
  t.regex((await takeBack(3)).text, /มีผลต่อข้อมูลต้นเรื่องแล้ว/, 'a purchase cannot be opened again')
})

test('the governor named in the personnel register is suggested as the signer of an order that assigns a role', async (t) => {
  const {deps, staff} = await setUpPaperSigningOffice(t)
  const hr = await staff('hr-head', 'หัวหน้างานบุคคล')
  const waiting = await staff('chief-auditor', 'ผู้รอยืนยัน')
  const ofWaiting = deps.db.updateTable('roleGrant').where('role', '=', 'chief-auditor')
  await ofWaiting.set({awaitsSecond: 1, confirmedAt: null}).execute()
  t.regex((await hr.client.get('/role-orders/new')).text, /name="signer" type="radio" value="นายวิชัย ใจดี"/)
  t.regex((await waiting.client.get('/account')).text, /รอการยืนยัน/)
})
