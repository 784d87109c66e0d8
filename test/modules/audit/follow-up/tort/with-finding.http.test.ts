import test from 'ava'
import {fetchPageText, setUpFindingResponses} from '../../../../support/modules/audit/answers.ts'
import {postAndAssertAccepted, readPageJson} from '../../../../support/modules/audit/audit-plans.ts'
import {externalFindingInput, submitTortStep} from '../../../../support/modules/audit/external-findings.ts'
import {setUpAuditedAgency} from '../../../../support/modules/audit/follow-up.ts'
import {rowText} from '../../../../support/pages/list-rows.ts'
import {createApiClient} from '../../../../support/services/tokens.ts'

test('refunds and tort payments are added together in the findings list and in the governor’s report', async (t) => {
  const {auditor, governor, agency} = await setUpAuditedAgency(t)
  const finding = await postAndAssertAccepted(
    t,
    auditor,
    '/audit/findings/others',
    externalFindingInput(agency, {toReturn: '100,000'}),
  )
  const take = (kind: string, form: Record<string, string>) => submitTortStep(t, auditor, finding, kind, form)
  const program = await createApiClient(governor.client, {access: 'read'})
  const onBoard = async () => (await program.get('/audit/findings')).json().items[0]
  await postAndAssertAccepted(t, auditor, `${finding}/follow-ups`, {
    onDay: '5/1/2570',
    words: 'ก',
    returned: '20,000',
    version: '1',
  })
  await take('reported', {onDay: '6/11/2569', amount: '100,000'})
  await take('payment', {onDay: '7/11/2569', amount: '30,000'})
  const money =
    'ความเสียหาย 100,000 บาท · ต้องส่งคืน 100,000 บาท · ได้คืนแล้ว 50,000 บาท (เป็นเงินชดใช้ทางละเมิด 30,000 บาท) · ค้างส่งคืน 50,000 บาท'
  t.like(await onBoard(), {money, tort: {money: null}}, 'nobody has judged what is owed')
  t.regex(await fetchPageText(governor, `${finding}/tort`), /ส่งคืนแล้วนอกเหนือจากการชดใช้ในเรื่องนี้\s*20,000 บาท/)
  await take('committee', {onDay: '10/11/2569'})
  await take('inquiry', {onDay: '1/12/2569'})
  await take('ruling', {onDay: '4/12/2569', outcome: 'liable', amount: '80,000', persons: 'ก'})
  t.like(await onBoard(), {money, tort: {money: 'ค้างชดใช้ 50,000 จาก 80,000 บาท'}})
  const [row] = (await readPageJson(governor, '/audit/findings')).items
  t.regex(rowText(row), /ค้างส่งคืน 50,000 บาท.*ค้างชดใช้ 50,000 จาก 80,000 บาท/)
  t.regex(
    await fetchPageText(governor, '/audit/findings/report?from=1/10/2569&to=15/1/2570'),
    /เรียกคืนได้ในช่วงนี้\s*50,000 บาท.*สะสมถึงวันที่ 15 ม.ค. 2570\s*50,000 บาท\s*ในจำนวนนี้เป็นเงินชดใช้ทางละเมิด\s*30,000 บาท/,
  )
})

test('the annual report counts tort payments as money returned', async (t) => {
  const {auditor, issued} = await setUpFindingResponses(t)
  const finding = `/audit/findings/${await issued({damage: '5,000'})}`
  await submitTortStep(t, auditor, finding, 'reported', {onDay: '15/1/2570', amount: '5,000'})
  await submitTortStep(t, auditor, finding, 'payment', {onDay: '15/1/2570', amount: '2,000'})
  const report = await postAndAssertAccepted(t, auditor, '/audit/annual-reports', {year: '2570'})
  t.is((await readPageJson(auditor, report)).figures.returned, 200_000)
})

for (const [how, payload] of [
  ['withdraws', /มีการถอนข้อตรวจพบซึ่งเป็นที่มาของเรื่องนี้แล้ว/],
  ['amends', /ข้อตรวจพบซึ่งเป็นที่มาของเรื่องนี้ได้รับการแก้ไข และไม่ได้ระบุความเสียหาย/],
] as const)
  test(`a tort case shows a warning when the audit unit ${how} its finding so that the finding no longer establishes any damage`, async (t) => {
    const office = await setUpFindingResponses(t)
    const {auditor, chief, governor} = office
    const id = await office.issued({damage: '5,000'})
    const finding = `/audit/findings/${id}`
    await submitTortStep(t, auditor, finding, 'reported', {onDay: '15/1/2570', amount: '5,000'})
    t.notRegex(await fetchPageText(governor, `${finding}/tort`), payload)
    await office.issues(await office[how](id))
    for (const page of [`${finding}/tort`, '/audit/torts', finding])
      t.regex(await fetchPageText(governor, page), payload, page)
    if (how === 'amends') t.regex(rowText((await readPageJson(governor, '/audit/findings')).items[0]), /ละเมิด/)
    await submitTortStep(t, chief, finding, 'closed', {onDay: '15/1/2570', words: 'ไม่มีความเสียหาย'})
    t.like(await readPageJson(governor, `${finding}/tort`), {outstanding: 0, groundless: {text: null}})
  })

test('an auditor who becomes impaired can no longer work on their case, and the chief auditor is prompted to reassign it', async (t) => {
  const {auditor, chief, agency} = await setUpAuditedAgency(t)
  const finding = await postAndAssertAccepted(t, auditor, '/audit/findings/others', externalFindingInput(agency))
  const tort = `${finding}/tort`
  await submitTortStep(t, auditor, finding, 'reported', {onDay: '6/11/2569', amount: '5,000', words: 'สงสัยผู้ควบคุมงาน'})
  const [{correct}] = (await readPageJson(auditor, tort)).steps
  const kin = {relation: 'spouse', name: 'นางคู่ สมรส', agencyId: agency}
  await postAndAssertAccepted(t, auditor, `/audit/auditors/${auditor.caller.actor.officialId}/kin`, kin)
  const committee = {onDay: '10/11/2569', letter: 'มห 1/2', version: '2'}
  t.is((await auditor.client.post(`${tort}/steps/new/committee`, committee)).status, 403)
  t.is((await auditor.client.get(correct)).status, 403)
  t.notRegex(await fetchPageText(auditor, tort), /สงสัยผู้ควบคุมงาน/)
  t.regex(await fetchPageText(chief, tort), /ผู้ติดตามเรื่องนี้มีเหตุบั่นทอนความเป็นอิสระ.*สงสัยผู้ควบคุมงาน/)
  await submitTortStep(t, chief, finding, 'committee', committee)
})
