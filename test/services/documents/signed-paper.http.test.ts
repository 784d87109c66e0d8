import test, {type ExecutionContext} from 'ava'
import {sql} from 'kysely'
import {type Module, transact} from '#core'
import {auditNoticeLetter} from '#modules/audit/fieldwork/engagement/notice.page.ts'
import {
  archiveIssuedDocument,
  type BuiltDocument,
  type DocumentTemplate,
  editDocumentWordingPath,
  listDocumentEditions,
  loadDocumentEdition,
  signedOriginalPath,
} from '#services/documents'
import {onceOf} from '../../support/database.ts'
import {idFromPath, postAndAssertAccepted, readPageJson} from '../../support/modules/audit/audit-plans.ts'
import {planEngagement, setUpEngagementWithUsers} from '../../support/modules/audit/engagement-walk.ts'
import {deputyName, deputySignature, insertDeputyWithMandates} from '../../support/services/deputy.ts'
import {openSignatureForm, signatureScan, submitSignatureForm} from '../../support/services/signatures.ts'
import {fetchPrintedDocumentText, readEditorWording, submitEditedWording} from '../../support/services/wording.ts'

const delegated = deputySignature('delegated')

/** Sets up a draft notice. `declare` adds a kind of document that is a variant of that notice. */
async function draftNotice(t: ExecutionContext) {
  const office = await setUpEngagementWithUsers(t)
  await planEngagement(t, office)
  const {deps, chief, engagement} = office
  const id = idFromPath(engagement)
  function declare(changes: Partial<DocumentTemplate>, redraw = (drawn: BuiltDocument) => drawn) {
    const template: DocumentTemplate = {
      ...auditNoticeLetter,
      name: 'variant',
      draw: async (...args) => redraw((await auditNoticeLetter.draw(...args)) as BuiltDocument),
      ...changes,
    }
    const module: Module = {name: 'variant', documents: {variant: {template: async () => template}}}
    Object.assign(deps, {modules: [...deps.modules, module]})
    return template
  }
  const archive = (template: DocumentTemplate) =>
    transact(deps, chief.caller, async (tx) => {
      await archiveIssuedDocument(tx, deps, template, id, {on: tx.today})
      await tx.db
        .updateTable('engagement')
        .set({state: 'notified', notifiedOn: tx.today})
        .where('id', '=', id)
        .execute()
      tx.record({type: 'documents.paper.kept', subject: 'Engagement', subjectId: id})
    })
  async function loadLastEdition(kind = 'variant') {
    return loadDocumentEdition(deps.db, kind, id, (await listDocumentEditions(deps.db, kind, id)).length)
  }
  const print = `${engagement}/notice/print`
  return {...office, subjectId: id, client: chief.client, print, declare, archive, loadLastEdition}
}

test('a wrongly recorded signer is corrected in a further edition that keeps its text and its scan', async (t) => {
  const {deps, client, subjectId, engagement, governor, print, archive} = await draftNotice(t)
  await archive(auditNoticeLetter)
  const before = await fetchPrintedDocumentText(client, print)
  const signerId = await insertDeputyWithMandates(deps, {kind: 'delegated'})
  await deps.db.updateTable('engagement').set({title: 'ชื่อใหม่'}).execute()
  const path = signedOriginalPath('audit-notice', subjectId, 1)
  const kept = (await openSignatureForm(client, path)).form.fields.signer.value
  t.is((await submitSignatureForm(client, path, {signer: kept})).status, 409)
  for (const signer of [`governor.${governor.accountId}`, 'governor.nobody'])
    t.is((await submitSignatureForm(client, path, {signer})).status, 422)
  t.is((await submitSignatureForm(client, path, {signer: kept}, signatureScan)).status, 303)
  t.is((await listDocumentEditions(deps.db, 'audit-notice', subjectId)).length, 1)

  const correction = {signer: signerId, reason: 'ระบุผิด'}
  t.is((await submitSignatureForm(client, path, correction)).status, 303)
  t.is((await submitSignatureForm(client, path, correction)).status, 409)
  const squeeze = (text: string) => text.replace(/\s+/g, '')
  const after = await fetchPrintedDocumentText(client, print)
  t.is(squeeze(after), squeeze(before.replace('(ผู้ว่า)', delegated.join(''))))
  t.is((await client.getJson(print)).json().signerName, deputyName)
  t.regex((await client.get(`${print}?as=scan`)).text, /^%PDF/)
  const events = await deps.db
    .selectFrom('event')
    .select('subjectId')
    .where('type', 'like', 'documents.draft%')
    .execute()
  t.deepEqual(events, [{subjectId: idFromPath(engagement)}])

  await deps.db.deleteFrom('mandate').execute()
  const next = signedOriginalPath('audit-notice', subjectId, 2)
  const {value, options} = (await openSignatureForm(client, next)).form.fields.signer
  t.true(options[0].label.includes(deputyName))
  t.is((await submitSignatureForm(client, next, {signer: value, signerChanges: 'แก้คำสะกด'})).status, 303)
  t.is((await listDocumentEditions(deps.db, 'audit-notice', subjectId)).length, 2)
})

for (const signerName of ['ผู้ว่า', null])
  test(`signer and number are recorded together for an earlier release’s edition that names ${signerName ?? 'nobody'}`, async (t) => {
    const {deps, client, subjectId, declare, archive, loadLastEdition} = await draftNotice(t)
    let letter = ''
    const template = declare(
      {
        async recordNumber(tx, deps, id, numbered) {
          letter = numbered.letter
          await archiveIssuedDocument(tx, deps, template, id, {on: numbered.signedOn, isSamePaper: true})
        },
      },
      (drawn) => ({...drawn, model: {...drawn.model, letter}}),
    )
    await archive({
      ...template,
      async draw(...args) {
        const {model, named} = (await template.draw(...args)) as BuiltDocument
        return {model: {...model, signature: undefined, signerName}, named}
      },
    })
    const signerId = await insertDeputyWithMandates(deps, {kind: 'delegated', fromDay: '2027-01-15'})
    const path = signedOriginalPath('variant', subjectId, 1)
    const input = {signer: signerId, paperNumber: 'มห 77', reason: 'ระบุผิด'}
    t.is((await submitSignatureForm(client, path, {...input, doneOn: '14/1/2570'})).status, 422)
    t.is((await submitSignatureForm(client, path, {...input, doneOn: '15/1/2570'})).status, 303)
    const {sheet, model} = await loadLastEdition()
    t.true(['มห 77', ...delegated].every((text) => sheet.includes(text)))
    t.notRegex(sheet, /\((ผู้ว่า|\s+)\)/)
    t.like(JSON.parse(model), {letter: 'มห 77', signerName: deputyName})
  })

test('a number that is stored beside the archive reaches the edition with the new signer', async (t) => {
  const {deps, client, subjectId, print, archive} = await draftNotice(t)
  await archive(auditNoticeLetter)
  const signerId = await insertDeputyWithMandates(deps, {kind: 'delegated'})
  const input = {signer: signerId, paperNumber: 'มห 77', doneOn: '15/1/2570', reason: 'ระบุผิด'}
  t.is((await submitSignatureForm(client, signedOriginalPath('audit-notice', subjectId, 1), input)).status, 303)
  t.regex(await fetchPrintedDocumentText(client, print), new RegExp(`มห 77.*${deputyName}`, 's'))
})

test('the date of an unnumbered document can be corrected alone', async (t) => {
  const {client, subjectId, print, archive} = await draftNotice(t)
  await archive(auditNoticeLetter)
  const input = {doneOn: '14/1/2570', reason: 'ลงนามก่อนบันทึก'}
  t.is((await submitSignatureForm(client, signedOriginalPath('audit-notice', subjectId, 1), input)).status, 303)
  t.regex(await fetchPrintedDocumentText(client, print), /14 มกราคม 2570/)
})

test('a signed copy is listed with its signer, who can be corrected', async (t) => {
  const {deps, client, subjectId, governor, declare} = await draftNotice(t)
  declare({isNeverArchived: true})
  const path = `/documents/variant/${subjectId}/signed-copies`
  const list = async () => (await client.getJson(path)).json().callout.items as {text: string; href: string}[]
  const copy = {paperNumber: 'มห 77', doneOn: '15/1/2570'}
  t.is((await client.upload(path, copy, signatureScan)).status, 303)
  t.regex((await list())[0]?.text ?? '', /มห 77.*ลงนามโดย ผู้ว่า$/)
  const signerId = await insertDeputyWithMandates(deps, {kind: 'delegated'})
  const correction = {...copy, reason: 'ระบุผิด', signer: signerId}
  t.is((await submitSignatureForm(client, (await list())[0]?.href ?? '', correction)).status, 303)
  const [corrected, ...others] = await list()
  t.deepEqual([corrected?.text.endsWith(deputyName), others], [true, []])
  t.regex((await client.get(`${path}/1/scan`)).text, /^%PDF/)
  t.is((await client.post(path, {...copy, paperNumber: 'มห 78', signer: `governor.${governor.accountId}`})).status, 303)
  t.regex((await list())[0]?.text ?? '', /มห 78.*ลงนามโดย ผู้ว่า$/)
})

test('the editor of a document without wording offers only its signer, head and foot', async (t) => {
  const {deps, chief, client, subjectId, governor, declare, archive, loadLastEdition} = await draftNotice(t)
  const template = declare({}, ({wording: _, ...drawn}) => drawn)
  await insertDeputyWithMandates(deps, {kind: 'delegated'})
  const editor = editDocumentWordingPath('variant', subjectId)
  const {title, form} = await readPageJson(chief, editor)
  t.is(title, 'เปลี่ยนผู้ลงนามหรือผู้รับ')
  t.deepEqual(Object.keys(form.fields), ['signer', 'subject', 'to', 'references', 'enclosed', 'copies'])
  t.notRegex((await client.get(editor)).text, /name="preview"|ช่องข้อมูล/)
  const input = {signer: `governor.${governor.accountId}`, to: 'นายอำเภอเมือง', version: '0'}
  t.is((await client.post(editor, input)).status, 303)
  t.is((await client.post(editor, input)).status, 409)
  await archive(template)
  t.regex((await loadLastEdition()).sheet, /นายอำเภอเมือง.*\(ผู้ว่า\)/s)
})

test('the preview shows the changed head and signer', async (t) => {
  const {deps, client, subjectId, print} = await draftNotice(t)
  const signerId = await insertDeputyWithMandates(deps, {kind: 'delegated'})
  t.regex((await client.get(print)).text, /แก้ไขถ้อยคำ ผู้ลงนาม หรือผู้รับ/)
  const input = {signer: signerId, to: 'นายอำเภอเมือง', copies: 'คลังจังหวัด', preview: 'on'}
  const {text} = await submitEditedWording(client, editDocumentWordingPath('audit-notice', subjectId), String, input)
  t.regex(text, new RegExp(`id="preview".*นายอำเภอเมือง.*${deputyName}.*คลังจังหวัด`, 's'))
})

async function changeDefault(t: ExecutionContext, {chief, agency}: Awaited<ReturnType<typeof draftNotice>>) {
  const special = {title: 'กรณีร้องเรียน', agencyId: agency, kind: 'special', personDays: '10', specialReason: 'สั่ง'}
  const other = idFromPath(await postAndAssertAccepted(t, chief, '/audit/engagements', special))
  const editor = editDocumentWordingPath('audit-notice', other)
  await submitEditedWording(chief.client, editor, (text) => `${text}\nประโยคใหม่`, {asDefault: 'on'})
}

test('a printed draft tells its authors that the default has changed, and links to the new wording', async (t) => {
  const office = await draftNotice(t)
  const {client, people, print} = office
  const findLink = async (reader = client) =>
    /href="([^"]*wording\?from[^"]*)"/.exec((await reader.get(print)).text)?.[1]?.replace('&#x3D;', '=')
  t.is(await findLink(), undefined)
  await changeDefault(t, office)
  t.is(await findLink(people.auditor.client), undefined)
  const editor = String(await findLink())
  t.regex(await readEditorWording(client, editor), /ประโยคใหม่/)
  await submitEditedWording(client, editor, String)
  t.is(await findLink(), undefined)
})

onceOf(test)('opening a draft leaves no audit event, and works when nothing can be saved', async (t) => {
  const {deps, client, print} = await draftNotice(t)
  await sql`create trigger disk_full before insert on document_draft begin select raise(fail, 'full'); end`.execute(
    deps.db,
  )
  t.is((await client.get(print)).status, 200)
  await sql`drop trigger disk_full`.execute(deps.db)
  await client.get(print)
  t.is((await deps.db.selectFrom('documentDraft').select('id').execute()).length, 1)
  t.deepEqual(await deps.db.selectFrom('event').select('type').where('type', 'like', 'documents.%').execute(), [])
})
