import test, {type ExecutionContext} from 'ava'
import {editDocumentWordingPath} from '#services/documents'
import {prefilledValues} from '../../support/modules/personnel/official-form.ts'
import {setUpSettledSalaryRound} from '../../support/modules/salary/ordered-round.ts'
import {readPageModel} from '../../support/modules/salary/salary.ts'
import {deputyName, deputySignature, insertDeputyWithMandates} from '../../support/services/deputy.ts'
import {buildNamedPdfUpload} from '../../support/services/stored-files.ts'
import {fetchPrintedDocumentText, submitEditedWording} from '../../support/services/wording.ts'

const retirementNotice = '/personnel/officials/retirements/notice'

async function office(t: ExecutionContext) {
  const desk = await setUpSettledSalaryRound(t)
  const {deps, hr, people} = desk
  const print = async (path: string) => (await fetchPrintedDocumentText(hr, path)).replace(/\s+/g, ' ')
  async function signOnPaper(request: string, signerId: string, typed: Record<string, string>) {
    const form = `${request.split('?')[0]}/paper`
    const shown = prefilledValues((await readPageModel(hr, form)).form) as Record<string, string>
    const signer = signerId.replace('governor.', '')
    const fields = {...shown, signer, outcome: 'approve', signedOn: deps.clock.today(), ...typed}
    t.is((await hr.upload(form, fields, buildNamedPdfUpload('signed.pdf', 'scan'))).status, 303)
  }
  const issuing = (await hr.post(`/personnel/officials/${people.เอก.id}/certificates`, {})).location ?? ''
  const certificate = issuing.replace(/\/issue.*/, '')
  const governor = await deps.db
    .selectFrom('roleGrant')
    .select('accountId')
    .where('role', '=', 'governor')
    .executeTakeFirstOrThrow()
  return {...desk, print, signOnPaper, certificate, governorId: `governor.${governor.accountId}`}
}

for (const kind of [null, 'delegated', 'acting-for'] as const)
  test(`personnel, salary and appraisal documents name their signer under ${kind ?? 'no mandate'}, as drafts and in the archive`, async (t) => {
    const {deps, hr, save, print, signOnPaper, order, round, path, certificate, governorId, id} = await office(t)
    const deputyId = await insertDeputyWithMandates(deps, ...(kind ? [{kind}] : []))
    const signerId = kind ? deputyId : governorId
    async function assertSigner(...paths: string[]) {
      for (const each of paths) {
        const text = await print(each)
        if (kind) t.true(text.includes(`${deputySignature(kind).join(' ')} ผู้ว่าราชการจังหวัด`), each)
        else t.regex(text, /\([^\s.][^()]*\) ผู้ว่าราชการจังหวัด/, each)
      }
    }
    await hr.post('/appraisal/rounds', {fiscalYear: '2571', unitId: id('จังหวัดมุกดาหาร')})
    const next = (await hr.getJson('/appraisal?year=2571')).json().items[0].href
    const printed = [order, certificate, `${round}/publication`, `${path}/honours`, next].map((each) => `${each}/print`)
    await assertSigner(...printed, retirementNotice)

    const request = await hr.post(`${order}/proposal`, {route: 'governor', together: 'yes'})
    await signOnPaper(request.location ?? '', signerId, {number: '40'})
    const announcement = await hr.post(`${next}/proposal`, {route: 'governor'})
    await signOnPaper(announcement.location ?? '', signerId, {announcementNumber: '29/2570'})
    await save(`${certificate}/issue`)
    await save(`${round}/notification`, {publishedOn: deps.clock.today(), number: '30/2570'})
    const archived = await deps.db.selectFrom('issuedPaper').select('kind').distinct().execute()
    for (const name of ['order', 'certificate', 'salary-percentages', 'appraisal-honours'])
      t.true(
        archived.some((each) => each.kind === name),
        name,
      )
    await assertSigner(...printed, `${round}/letters/print`)
    t.regex(
      await print(`${order}/print`),
      /ที่ 4[01]\/2570.*สำหรับรอบการประเมินตั้งแต่วันที่ 1 ตุลาคม พ\.ศ\. 2569 ถึงวันที่ 31 มีนาคม พ\.ศ\. 2570/,
    )
    t.regex(await print(`${next}/print`), /ประกาศ ณ วันที่ \d/)
    for (const each of [order, next]) t.regex((await hr.get(`${each}/print`)).text, /href="\/files\//)
  })

test('the signer who is chosen in the editor is printed and archived, with the typed indents', async (t) => {
  const {deps, hr, save, issue, print, order, round, path, certificate, governorId} = await office(t)
  await issue(order)
  const deputyId = await insertDeputyWithMandates(deps, {kind: 'delegated'})
  const retirementEditor =
    /\/documents\/[\w/-]*retirement-notice\/\w+\/wording/.exec((await hr.get(retirementNotice)).text)?.[0] ?? ''
  const editorOf = (name: string, record: string) => editDocumentWordingPath(name, record.slice(-26))
  const documents = [
    [editorOf('certificate', certificate), `${certificate}/print`, governorId],
    [editorOf('salary-percentages', round), `${round}/publication/print`, governorId],
    [editorOf('appraisal-honours', path), `${path}/honours/print`, governorId],
    [editorOf('salary-letter', round), `${round}/letters/print`, deputyId],
    [retirementEditor, retirementNotice, governorId],
  ] as const
  for (const [editor, , signerId] of documents)
    t.is((await submitEditedWording(hr, editor, (text) => `${text}\n\tข้อย่อย`, {signer: signerId})).status, 303, editor)
  async function assertChoices() {
    for (const [, sheet, signerId] of documents) {
      t.is((await print(sheet)).includes(deputyName), signerId === deputyId, sheet)
      t.regex((await hr.get(sheet)).text, /indent-1">ข้อย่อย/, sheet)
    }
  }
  await assertChoices()
  await save(`${certificate}/issue`)
  await save(`${round}/notification`, {publishedOn: deps.clock.today(), number: '30/2570'})
  await assertChoices()
})
