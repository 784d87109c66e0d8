import test, {type ExecutionContext} from 'ava'
import {writeFixtureInTransaction} from '../../support/modules/audit/findings.ts'
import {agencyNames, controlComponentsInput, readControlPage} from '../../support/modules/control/control.ts'
import {setUpControlOfficeInDecember} from '../../support/modules/control/december-office.ts'
import {openRenderedForm} from '../../support/pages/long-form.ts'

const original = 'มีคำสั่งมอบหมายงาน\nข้อความเดิม'
const corrected = 'ทบทวนคำสั่ง <ใหม่> แล้ว\nข้อความที่แก้ไข'
const quote = (text: string) => `${agencyNames[0]}: ${text}`
const otherQuote = `${agencyNames[1]}: ${controlComponentsInput.environment}`

/** Merges the assessments of two agencies. `typed` is what the secretary changes in the form. */
async function setUpMergedReport(t: ExecutionContext, typed: Record<string, string> = {}) {
  const {call, deps, secretary, send} = await setUpControlOfficeInDecember(t)
  const {report, first, second, review, state} = await call()
  async function submitText(environment: string) {
    await send(first.head, `${first.own}/components`, {...controlComponentsInput, environment})
    await first.submit()
  }
  await first.write()
  await submitText(original)
  await second.write()
  await second.submit()
  const path = `${report}/merge`
  const merge = async (fields = {}) =>
    t.is(await (await openRenderedForm(secretary.client, path)).submit(fields), 'saved')
  await merge({verdict: 'adequate', ...typed})
  async function readForm() {
    const {value, proposal} = (await readControlPage(secretary, path)).form.fields.environment
    const changes: string[] = proposal.difference?.notes ?? []
    return {environment: value, changes}
  }
  const print = async () => (await secretary.client.get(`${report}/print/4`)).text
  const sendBack = () => send(secretary, `${first.own}/return`, {returnedWords: 'โปรดแก้ไข'})
  return {deps, secretary, report, path, merge, review, state, readForm, print, sendBack, submitText}
}

test('an agency’s corrected text replaces its merged text, in the form and in the printed Por Kor 4', async (t) => {
  const {merge, readForm, print, sendBack, submitText} = await setUpMergedReport(t)
  await sendBack()
  await submitText(corrected)
  t.deepEqual(await readForm(), {environment: `${quote(corrected)}\n${otherQuote}`, changes: []})
  t.notRegex(await print(), /ข้อความเดิม/, 'before the second merge')
  await merge()
  t.regex(await print(), /ข้อความที่แก้ไข/)
  t.notRegex(await print(), /ข้อความเดิม/)
})

test('a returned agency is no longer quoted, until it submits again', async (t) => {
  const {merge, readForm, print, sendBack, submitText} = await setUpMergedReport(t)
  await sendBack()
  await merge()
  t.false((await print()).includes(String(agencyNames[0])))
  await submitText(corrected)
  t.deepEqual(await readForm(), {environment: `${quote(corrected)}\n${otherQuote}`, changes: []})
})

const ownLine = 'จังหวัดมีคำสั่งมอบหมายงานครบทุกหน่วยงาน'
const edited = `${ownLine}\n${quote(original)}\n${otherQuote}`

for (const [choice, environment] of Object.entries({
  keep: edited,
  apply: `${ownLine}\n${quote(corrected)}\n${otherQuote}`,
  take: `${quote(corrected)}\n${otherQuote}`,
}))
  test(`an edited text is merged again only after the secretary answers an agency’s correction with “${choice}”`, async (t) => {
    const {secretary, path, merge, readForm, sendBack, submitText} = await setUpMergedReport(t, {environment: edited})
    await sendBack()
    await submitText(corrected)
    t.like(await readForm(), {environment: edited, changes: {length: 4}})
    t.regex((await secretary.client.get(path)).text, /ทบทวนคำสั่ง &lt;ใหม่&gt; แล้ว/)
    t.regex(await (await openRenderedForm(secretary.client, path)).submit(), /^422/)
    await merge({'difference:environment': choice})
    t.deepEqual(await readForm(), {environment, changes: []})
  })

test('an untouched text from a form that was opened before an agency’s correction is merged as corrected', async (t) => {
  const {secretary, path, print, sendBack, submitText} = await setUpMergedReport(t)
  const earlier = await openRenderedForm(secretary.client, path)
  await sendBack()
  await submitText(corrected)
  const {form} = await readControlPage(secretary, path)
  t.is(await earlier.submit({version: String(form.version)}), 'saved')
  t.regex(await print(), /ข้อความที่แก้ไข/)
  t.notRegex(await print(), /ข้อความเดิม/)
})

test('a text that an earlier release merged is checked before submission, and keeping it keeps the review', async (t) => {
  const {deps, secretary, report, path, merge, review, state, readForm} = await setUpMergedReport(t, {
    environment: edited,
  })
  await writeFixtureInTransaction(deps, async (db) => {
    const {content} = await db.selectFrom('controlReport').select('content').executeTakeFirstOrThrow()
    const {province, rows, leftOut, sent, missing, ...rest} = JSON.parse(String(content))
    const quoted = [{assessmentId: 'earlier', agency: agencyNames[0], fingerprints: {environment: '3:abc'}}]
    const earlier = JSON.stringify({province, rows, leftOut, sent, missing, quoted, ...rest})
    await db.updateTable('controlReport').set({content: earlier}).execute()
    await db.deleteFrom('textBasis').execute()
  })
  await review()
  const reviewed = await state()
  t.like(await readForm(), {environment: edited, changes: {length: 1}})
  t.true((await secretary.client.get(`${report}/proposal`)).location?.startsWith(path))
  const {version} = await readControlPage(secretary, report)
  t.is((await secretary.client.postJson(`${report}/proposal`, {route: 'governor', version})).status, 409)
  await merge({'difference:environment': 'keep'})
  t.is(await state(), reviewed)
  t.is((await secretary.client.postJson(`${report}/proposal`, {route: 'governor', version})).status, 200)
})
