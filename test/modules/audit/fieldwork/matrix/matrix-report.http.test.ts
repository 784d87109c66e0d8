import test from 'ava'
import {loadBuiltInRiskControls} from '#modules/audit/fieldwork/matrix/library/library.ts'
import {matrixTemplateFields} from '#modules/audit/fieldwork/matrix/matrix.fields.ts'
import {pickMatrixRowContent} from '#modules/audit/fieldwork/matrix/matrix.ts'
import {parseFields} from '#web'
import {readWordXml} from '../../../../support/formats/word.ts'
import {fetchPageText} from '../../../../support/modules/audit/answers.ts'
import {postAndAssertAccepted, readPageJson} from '../../../../support/modules/audit/audit-plans.ts'
import {
  type EngagementOffice,
  engagementLifecycleStages,
  setUpEngagementWithUsers,
  submitLinkedForm,
} from '../../../../support/modules/audit/engagement-walk.ts'
import {blankControlFieldsInput, matrixRowInput, readMatrixRows} from '../../../../support/modules/audit/matrices.ts'

const rows = [
  matrixRowInput({risk: 'เสี่ยงที่คุมได้', test: 'วิธีลับหนึ่ง'}),
  matrixRowInput({risk: 'เสี่ยงที่ยังค้าง', test: 'วิธีลับสอง', likelihood: '1'}),
  matrixRowInput({risk: 'เสี่ยงที่คุมไม่ได้', test: 'วิธีลับสาม'}),
  matrixRowInput({risk: 'เสี่ยงที่ไม่มีใครคุม', test: 'วิธีลับสี่', impact: '5', ...blankControlFieldsInput}),
]

const gaps =
  /ความเสี่ยง 4 ข้อ.*เสี่ยงที่ไม่มีใครคุม.*ไม่มีการควบคุม.*เสี่ยงที่คุมไม่ได้.*ไม่มีประสิทธิผล.*พบผิด.*ข้อตรวจพบที่.1.*เสี่ยงที่ยังค้าง.*ไม่ได้บันทึกผลการทดสอบ/s

async function inWord({people}: EngagementOffice, path: string): Promise<string> {
  const {url, cookie} = people.chief.client
  const file = await fetch(`${url}${path}?as=word`, {headers: {cookie: cookie ?? ''}})
  return (await readWordXml(await file.bytes())).replace(/<[^>]*>|[\u200b\u2060]/g, '')
}

test('the engagement plan prints the whole risk matrix; the draft and final reports list only its control gaps, most severe first', async (t) => {
  const office = await setUpEngagementWithUsers(t)
  const {engagement, people, made} = office
  const {auditor, chief, governor, contact, head, hr, administrator} = people
  const matrix = `${engagement}/matrix`
  for (const {state, come} of engagementLifecycleStages.slice(0, -1)) {
    await come(t, office)
    if (state === 'notified') for (const each of rows) await postAndAssertAccepted(t, auditor, `${matrix}/rows`, each)
    if (state !== 'draft-report') continue
    const [good, , bad] = await readMatrixRows(auditor, matrix)
    await submitLinkedForm(t, auditor, good?.record ?? null, {result: 'effective', resultNote: 'พบถูก'})
    await submitLinkedForm(t, auditor, bad?.record ?? null, {result: 'failed', resultNote: 'พบผิด'})
    await postAndAssertAccepted(t, auditor, `${matrix}/findings`, {rowId: bad?.id ?? '', findingId: made.finding ?? ''})
  }
  const plan = `${engagement}/plan/print`
  for (const text of [(await chief.client.get(plan)).text, await inWord(office, plan)]) {
    t.regex(text, /ซื้อซ้ำ.*ลงนามในระบบ.*เสี่ยงที่คุมได้.*สูง.\(12\)\s*3×4.*หัวหน้าพัสดุ.·.ทุกครั้ง.·.แบบป้องกัน.*วิธีลับหนึ่ง/s)
    t.notRegex(text, /พบผิด/, 'results came after the signatures')
  }
  t.regex(await inWord(office, `${matrix}/print`), /พบถูก.*พบผิด/s)
  const told = [
    (await chief.client.get(`${engagement}/report/draft-letter`)).text,
    (await governor.client.get(made.decision ?? '')).text,
    (await governor.client.get(`${engagement}/report`)).text,
    (await governor.client.get(`${engagement}/report/print`)).text,
    await inWord(office, `${engagement}/report/print`),
  ]
  for (const text of told) {
    t.regex(text, gaps)
    t.notRegex(text, /เสี่ยงที่คุมได้|วิธีลับ|พบถูก/)
  }
  t.regex(
    (await auditor.client.get(`${engagement}/report?lang=en`)).text,
    /Risks assessed: 4 · No control: 1 · Effective: 1 · Not effective: 1/,
  )
  await auditor.client.get(`${engagement}/report?lang=th`)
  const [first] = await readMatrixRows(governor, matrix)
  for (const {client} of [contact, head, hr, administrator]) {
    for (const page of [matrix, `${matrix}/print`, first?.href ?? '', plan, '/audit/matrix-library'])
      t.is((await client.get(page)).status, 404, page)
    for (const page of ['/', '/audits', `/audits/findings/${made.finding}`, '/trail'])
      t.notRegex((await client.get(page)).text, /เสี่ยงที่|วิธีลับ|\/matrix/, page)
  }
})

test('a control test result must be reviewed again when its finding is withdrawn, and the report marks changes since the draft', async (t) => {
  const office = await setUpEngagementWithUsers(t)
  const {engagement, people, made} = office
  const {auditor, chief, governor} = people
  const matrix = `${engagement}/matrix`
  const report = `${engagement}/report`
  const record = async (at: number, result: string, resultNote: string) =>
    submitLinkedForm(t, auditor, (await readMatrixRows(auditor, matrix))[at]?.record ?? null, {result, resultNote})
  for (const {state, come} of engagementLifecycleStages.slice(0, 6)) {
    await come(t, office)
    if (state === 'notified') for (const each of rows) await postAndAssertAccepted(t, auditor, `${matrix}/rows`, each)
    if (state !== 'draft-report') continue
    for (const at of [0, 1, 2]) await record(at, 'failed', `พบผิด ${at}`)
    const [, , bad, bare] = await readMatrixRows(auditor, matrix)
    for (const each of [bad, bare])
      await postAndAssertAccepted(t, auditor, `${matrix}/findings`, {
        rowId: each?.id ?? '',
        findingId: made.finding ?? '',
      })
  }
  await submitLinkedForm(t, auditor, `${report}/edit`, {summary: 'สรุป', rating: ''})
  const blocks = async () => JSON.stringify((await readPageJson(chief, report)).blocks)
  const edition = await submitLinkedForm(t, auditor, `/audit/findings/${made.finding}/editions/withdrawal`, {
    reason: 'พบเอกสาร',
  })
  await postAndAssertAccepted(t, chief, `${edition}/issue`, {letter: '', version: '1'})
  t.regex(await blocks(), /ทบทวนผลการทดสอบ/)
  await record(0, 'failed', 'พบผิด 0')
  t.notRegex(await fetchPageText(chief, `${report}/print`), /ไม่อยู่ในร่างรายงาน/, 'the same again is no change')
  await record(1, 'in-part', 'พบผิดเพิ่ม')
  await record(2, 'effective', 'เอกสารครบ')
  t.notRegex(await blocks(), /ทบทวนผลการทดสอบ/)
  for (const page of [report, `${report}/print`]) {
    const text = await fetchPageText(governor, page)
    t.regex(text, /เสี่ยงที่ไม่มีใครคุม.*ข้อตรวจพบที่ 1 ถอนแล้ว.*พบผิดเพิ่ม.*ไม่อยู่ในร่างรายงาน/, page)
    t.is(text.match(/ไม่อยู่ในร่างรายงาน/g)?.length, 1)
    t.regex(text, /ภายหลังส่งร่างรายงาน ได้บันทึกว่าการควบคุมมีประสิทธิผลสำหรับความเสี่ยง “เสี่ยงที่คุมไม่ได้”/)
  }
})

test('every starter entry of the risk and control library passes form validation unchanged, and cites no law', (t) => {
  const all = loadBuiltInRiskControls()
  t.is(new Set(all.map(({id}) => id)).size, all.length)
  t.is(new Set(all.map(({risk}) => risk)).size, all.length)
  for (const each of all) {
    t.deepEqual(pickMatrixRowContent(parseFields(matrixTemplateFields, each)), pickMatrixRowContent(each))
    t.false(Object.values(pickMatrixRowContent(each)).includes(null), each.id)
    t.notRegex(JSON.stringify(each), /พ\.ศ\.|มาตรา|พระราช|ข้อ \d/, each.id)
  }
})
