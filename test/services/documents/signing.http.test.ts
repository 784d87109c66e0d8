import test, {type ExecutionContext} from 'ava'
import {translator} from '#core'
import {buildDraftLinksNotice, editDocumentWordingPath, loadDocumentEdition} from '#services/documents'
import {downloadBytes} from '../../support/formats/pdf.ts'
import {readWordXml} from '../../support/formats/word.ts'
import {idFromPath, postAndAssertAccepted, readPageJson} from '../../support/modules/audit/audit-plans.ts'
import {planEngagement, setUpEngagementWithUsers, today} from '../../support/modules/audit/engagement-walk.ts'
import {deputyName, deputySignature, insertDeputyWithMandates} from '../../support/services/deputy.ts'
import {signatureScan} from '../../support/services/signatures.ts'
import {fetchPrintedDocumentText, readEditorWording, submitEditedWording} from '../../support/services/wording.ts'

async function draftNotices(t: ExecutionContext) {
  const office = await setUpEngagementWithUsers(t)
  await planEngagement(t, office)
  const {chief, engagement, agency} = office
  const special = {title: 'กรณีร้องเรียน', agencyId: agency, kind: 'special', personDays: '10', specialReason: 'สั่ง'}
  const other = await postAndAssertAccepted(t, chief, '/audit/engagements', special)
  const editorOf = (path: string) => editDocumentWordingPath('audit-notice', idFromPath(path))
  const print = async (path = engagement) =>
    (await fetchPrintedDocumentText(chief.client, `${path}/notice/print`)).replace(/\s+/g, ' ')
  const edit = (fields: object, path = engagement, change = (text: string) => text) =>
    submitEditedWording(chief.client, editorOf(path), change, fields)
  async function issue(fields: object = {}) {
    const {action, form} = await readPageJson(chief, `${engagement}/notice`)
    return chief.client.post(action, {onDay: today, letter: 'มห 0017.6/1', version: String(form.version), ...fields})
  }
  const governorId = `governor.${office.governor.accountId}`
  return {...office, other, editor: editorOf(engagement), print, edit, issue, governorId}
}

const delegated = deputySignature('delegated').join(' ')
const acting = deputySignature('acting-for').join(' ')

for (const [title, kinds, signature] of [
  ['the governor without a mandate', [], '(ผู้ว่า)'],
  ['the deputy under a delegation', ['delegated'], delegated],
  ['the deputy under an acting order', ['acting-for'], acting],
  ['the deputy as acting under both', ['delegated', 'acting-for'], acting],
] as const)
  test(`a letter names ${title}, as a draft and in the archive`, async (t) => {
    const {deps, print, issue} = await draftNotices(t)
    await insertDeputyWithMandates(deps, ...kinds.map((kind) => ({kind})))
    t.true((await print()).includes(signature))
    t.is((await issue()).status, 303)
    t.true((await print()).includes(signature))
  })

test('a delegation that is limited covers only its documents and its agencies', async (t) => {
  const {deps, print, agency, id} = await draftNotices(t)
  const elsewhere = [id('กลุ่มงานอำนวยการ')]
  await insertDeputyWithMandates(
    deps,
    {kind: 'delegated', matters: ['order']},
    {kind: 'delegated', agencies: elsewhere},
  )
  t.false((await print()).includes(deputyName))
  await insertDeputyWithMandates(deps, {kind: 'delegated', matters: ['audit-letters'], agencies: [agency]})
  t.true((await print()).includes(delegated))
})

test('the last chosen signer is offered first, but a printed draft is archived with the signer that it named', async (t) => {
  const {deps, print, edit, issue, other, governorId} = await draftNotices(t)
  const deputyId = await insertDeputyWithMandates(deps, {kind: 'delegated'})
  t.is((await edit({signer: 'governor.nobody'}, other)).status, 422)
  t.is((await edit({signer: governorId}, other)).status, 303)
  t.false((await print()).includes(deputyName))
  t.is((await edit({signer: deputyId}, other)).status, 303)
  t.is((await issue()).status, 303)
  t.false((await print()).includes(deputyName))
})

test('a letter that is recorded late may name whoever acted on its date, and nobody without authority on that date', async (t) => {
  const {deps, chief, engagement, print, issue} = await draftNotices(t)
  const signerId = await insertDeputyWithMandates(deps, {
    kind: 'acting-for',
    fromDay: '2027-01-11',
    toDay: '2027-01-14',
  })
  const {options} = (await readPageJson(chief, `${engagement}/notice`)).form.fields.signer
  t.true(options.some(({value}: {value: string}) => value === signerId))
  const refused = await issue({signer: signerId})
  t.is(refused.status, 422)
  t.regex(refused.text, /href="#f-signer-0">[^<]*ไม่มีอำนาจลงนามเอกสารนี้/)
  await deps.db.updateTable('engagementMember').set({fromDay: '2027-01-04'}).execute()
  t.is((await issue({signer: signerId, onDay: '14/1/2570'})).status, 303)
  t.true((await print()).includes(acting))
})

test('an issued letter has one signature record with its signer, capacity, date, number and scan', async (t) => {
  const {deps, chief, engagement} = await draftNotices(t)
  const signer = await insertDeputyWithMandates(deps, {kind: 'acting-for', fromDay: '2027-01-11'})
  await deps.db.updateTable('engagementMember').set({fromDay: '2027-01-04'}).execute()
  const {action, form} = await readPageJson(chief, `${engagement}/notice`)
  const fields = {signer, onDay: '14/1/2570', letter: 'มห 0017.6/1', version: String(form.version)}
  t.is((await chief.client.upload(action, fields, {...signatureScan, field: 'scan'})).status, 303)
  const {id} = await loadDocumentEdition(deps.db, 'audit-notice', idFromPath(engagement), 1)
  const file = await deps.db.selectFrom('file').select('id').where('subjectId', '=', id).executeTakeFirstOrThrow()
  const mandate = await deps.db.selectFrom('mandate').select(['id', 'accountId']).executeTakeFirstOrThrow()
  const rows = await deps.db.selectFrom('signature').selectAll().where('subjectId', '=', id).execute()
  t.is(rows.length, 1)
  t.like(rows[0], {
    signer: deputyName,
    signerId: mandate.accountId,
    capacity: 'acting-for',
    mandateId: mandate.id,
    doneOn: '2027-01-14',
    paperNumber: 'มห 0017.6/1',
    scans: JSON.stringify([file.id]),
  })
})

test('a printed draft keeps its wording when the office’s default changes, and a draft that was not printed follows', async (t) => {
  const {chief, agency, print, edit, issue, other} = await draftNotices(t)
  await print()
  t.is((await edit({asDefault: 'on'}, other, (text) => `${text}\nประโยคใหม่`)).status, 303)
  t.is((await issue()).status, 303)
  t.false((await print()).includes('ประโยคใหม่'))
  const special = {title: 'อีกกรณี', agencyId: agency, kind: 'special', personDays: '10', specialReason: 'สั่ง'}
  t.true((await print(await postAndAssertAccepted(t, chief, '/audit/engagements', special))).includes('ประโยคใหม่'))
})

test('the head and foot of a letter are proposed, can be changed, and are archived', async (t) => {
  const {chief, editor, print, edit, issue} = await draftNotices(t)
  t.is((await readPageJson(chief, editor)).form.fields.subject.value, 'แจ้งการเข้าตรวจสอบ')
  const head = {
    subject: 'ขอ <b>ตรวจ</b>',
    to: 'นายอำเภอ',
    references: 'หนังสือ ก',
    enclosed: '1. ข\n2. ค',
    copies: 'คลังจังหวัด',
  }
  t.is((await edit(head)).status, 303)
  t.is((await edit({to: '', references: ''})).status, 303)
  t.is((await issue()).status, 303)
  const text = await print()
  t.regex(text, /เรื่อง ขอ <b>ตรวจ<\/b> เรียน .*สิ่งที่ส่งมาด้วย 1\. ข ?2\. ค .*ขอแสดงความนับถือ.*สำเนาส่ง คลังจังหวัด/)
  t.notRegex(text, /นายอำเภอ|อ้างถึง/)
})

test('edited wording keeps its indents, whether they were typed as spaces or as tabs', async (t) => {
  const {chief, engagement, editor, edit} = await draftNotices(t)
  t.is((await edit({}, engagement, (text) => `${text}\n    ข้อหนึ่ง\n\t\tข้อย่อย`)).status, 303)
  t.regex(await readEditorWording(chief.client, editor), /\n\tข้อหนึ่ง\n\t\tข้อย่อย$/)
  t.regex((await chief.client.get(`${engagement}/notice/print`)).text, /indent-1">ข้อหนึ่ง.*indent-2">ข้อย่อย/s)
})

test('an amount or a date in typed wording that the record lacks raises one question', async (t) => {
  const {engagement, edit} = await draftNotices(t)
  const asked = await edit({confirmed: 'none'}, engagement, (text) => `${text} เงิน ๔๔,๕๐๐ บาท ภายใน 3 มี.ค. 2570`)
  t.regex(asked.text, /ข้อความระบุ 44,500, 3 มี\.ค\. 2570/)
  t.is((await edit({confirmed: 'none'}, engagement, (text) => `${text} จำนวน 2 ชุด`)).status, 303)
})

test('several lines of enclosures or copies have a hanging indent, in print and in Word', async (t) => {
  const {chief, engagement, edit} = await draftNotices(t)
  await edit({references: '1. ก\n2. ข', enclosed: '1. ค\n2. ง', copies: 'คลัง\nที่ดิน'})
  const path = `${engagement}/notice/print`
  t.is((await chief.client.get(path)).text.match(/hanging"><strong>[^<]+<\/strong> <span>[^<]+<br>/g)?.length, 3)
  const paragraphs = (await readWordXml(await downloadBytes(chief.client, `${path}?as=word`))).split('</w:p>')
  for (const label of ['อ้างถึง', 'สิ่งที่ส่งมาด้วย', 'สำเนาส่ง'])
    t.regex(paragraphs.find((each) => each.includes(label)) ?? '', /w:hanging=.*<w:tab\/>.*<w:br\/>/s)
})

test('two references or enclosures are numbered in print and in Word, unless the author numbered them', async (t) => {
  const {chief, engagement, edit} = await draftNotices(t)
  const path = `${engagement}/notice/print`
  await edit({references: 'หนังสือ ก\nหนังสือ ข', enclosed: '๑. ค\n๒. ง', copies: 'คลัง\nที่ดิน'})
  t.regex((await chief.client.get(path)).text, />1\. หนังสือ ก<br>2\. หนังสือ ข<.*>๑\. ค<br>๒\. ง<.*>คลัง<br>ที่ดิน</s)
  const word = await readWordXml(await downloadBytes(chief.client, `${path}?as=word`))
  t.regex(word.replace(/<[^>]+>|\u200b/g, ''), /1\. หนังสือ ก2\. หนังสือ ข/)
  await edit({references: 'หนังสือ ก', enclosed: 'ค\nง'})
  t.regex((await chief.client.get(path)).text, /<span>หนังสือ ก<.*>1\. ค<br>2\. ง</s)
})

test('the link to the editor on a form promises only the wording, which every editor has', (t) => {
  t.is(buildDraftLinksNotice(translator('en'), 'invitation', 'id').items[0]?.text, 'Edit the wording')
})

test('a letter from before the first recorded governor may name today’s governor, whom its form offers', async (t) => {
  const {deps, print, issue, governorId} = await draftNotices(t)
  await deps.db.updateTable('roleGrant').set({fromDay: '2027-01-15'}).where('role', '=', 'governor').execute()
  await deps.db.updateTable('engagementMember').set({fromDay: '2027-01-04'}).execute()
  t.is((await issue({signer: governorId, onDay: '14/1/2570'})).status, 303)
  t.true((await print()).includes('(ผู้ว่า)'))
})
