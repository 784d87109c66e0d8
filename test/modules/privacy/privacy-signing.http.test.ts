import test, {type ExecutionContext} from 'ava'
import {editDocumentWordingPath} from '#services/documents'
import {
  dataBreachesUrl,
  dataRequestsUrl,
  locationHeader,
  readBreachVersion,
  setUpDataProtectionOffice,
} from '../../support/modules/privacy/privacy.ts'
import {deputyName, deputySignature, insertDeputyWithMandates} from '../../support/services/deputy.ts'
import {chooseOtherSigner} from '../../support/services/signer-field.ts'
import {fetchPrintedDocumentText, submitEditedWording} from '../../support/services/wording.ts'

const notice = {notifiedOn: '14/1/2570', notifiedTime: '9.00'}
const supplement = {lastSentOn: '15/1/2570'}

async function recordBreach(t: ExecutionContext) {
  const office = await setUpDataProtectionOffice(t)
  const {guardian} = office
  const known = {title: 'อีเมลผิดผู้รับ', knownOn: '13/1/2570', knownTime: '9.00', kinds: 'confidentiality', risk: 'high'}
  const breach = locationHeader(await guardian.postJson(`${dataBreachesUrl}/new`, known))
  const print = async (path: string) => (await fetchPrintedDocumentText(guardian, path)).replace(/\s+/g, ' ')
  const send = async (step: string, fields: Record<string, string>, status = 303) =>
    t.is(
      (await guardian.post(`${breach}/${step}`, {...fields, version: await readBreachVersion(guardian, breach)}))
        .status,
      status,
      step,
    )
  return {...office, breach, print, send}
}

for (const [title, orders, signature] of [
  ['the governor without a mandate', [], ') ผู้ว่าราชการจังหวัด'],
  ['a delegated deputy', [{kind: 'delegated', matters: ['privacy-letters']}], deputySignature('delegated').join(' ')],
  ['an acting deputy', [{kind: 'acting-for'}], deputySignature('acting-for').join(' ')],
] satisfies [string, Parameters<typeof insertDeputyWithMandates>[1][], string][])
  test(`every letter about personal data names ${title}, as a draft and in the archive`, async (t) => {
    const {deps, accused, grant, breach, print, send} = await recordBreach(t)
    await insertDeputyWithMandates(deps, ...orders)
    const assertSigned = async (path: string) => t.true((await print(path)).includes(signature), path)
    const request = locationHeader(await accused.postJson(`${dataRequestsUrl}/own`, {}))
    await grant(request)
    await assertSigned(`${request}/letter`)
    await assertSigned(`${breach}/papers/notice`)
    await send('notice', notice)
    await assertSigned(`${breach}/papers/notice`)
    await assertSigned(`${breach}/papers/notice?draft=supplement`)
    await send('supplement', supplement)
    await assertSigned(`${breach}/papers/notice`)
    await send('telling', {toldOn: '15/1/2570', toldHow: 'หนังสือ', remedy: 'เฝ้าระวังบัญชี'})
    await assertSigned(`${breach}/papers/telling`)
  })

test('a breach notice and its supplement each keep their own head and signer', async (t) => {
  const {deps, guardian, breach, print, send} = await recordBreach(t)
  const deputyId = await insertDeputyWithMandates(deps, {kind: 'delegated'})
  async function edit(kind: string, fields: object) {
    const editor = editDocumentWordingPath(kind, breach.split('/').at(-1) ?? '')
    t.is((await submitEditedWording(guardian, editor, (text) => text, fields)).status, 303)
  }
  await edit('breach-notice', {subject: 'แจ้งเหตุครั้งแรก'})
  await edit('breach-notice', {copies: 'ปลัดกระทรวง'})
  const {options} = (await guardian.getJson(`${breach}/notice`)).json().form.fields.signer
  await send('notice', {...notice, signer: 'governor.nobody'}, 422)
  await send('notice', {...notice, signer: options.find(({value}: {value: string}) => value !== deputyId).value})
  const first = await print(`${breach}/papers/notice`)
  t.regex(first, /เรื่อง แจ้งเหตุครั้งแรก .*สำเนาส่ง ปลัดกระทรวง/)
  t.false(first.includes(deputyName))

  await edit('breach-supplement', {enclosed: 'รายงานการตรวจสอบ', signer: deputyId})
  await send('supplement', supplement)
  const second = await print(`${breach}/papers/notice`)
  t.regex(second, new RegExp(`\\(เพิ่มเติม\\) .*สิ่งที่ส่งมาด้วย รายงานการตรวจสอบ .*${deputyName}`))
  t.notRegex(second, /สำเนาส่ง/)
})

test('the letter to the data subjects is archived with the signer who is chosen on its form', async (t) => {
  const {deps, guardian, breach, print, send} = await recordBreach(t)
  await insertDeputyWithMandates(deps, {kind: 'delegated'})
  const signer = await chooseOtherSigner(t, guardian, `${breach}/telling`)
  await send('telling', {toldOn: '15/1/2570', toldHow: 'หนังสือ', remedy: 'เฝ้าระวังบัญชี', signer})
  const text = await print(`${breach}/papers/telling`)
  t.true(text.includes(') ผู้ว่าราชการจังหวัด'))
  t.false(text.includes(deputyName))
})
