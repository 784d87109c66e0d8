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
    const {form, callout} = await readControlPage(secretary, path)
    const changes: string[] = callout?.items.map(({text}: {text: string}) => text) ?? []
    return {environment: form.fields.environment.value, changes}
  }
  const print = async () => (await secretary.client.get(`${report}/print/4`)).text
  const sendBack = () => send(secretary, `${first.own}/return`, {returnedWords: 'โปรดแก้ไข'})
  return {deps, secretary, path, merge, review, state, readForm, print, sendBack, submitText}
}

test('an agency’s corrected text replaces its merged text, in the form and in the printed Por Kor 4', async (t) => {
  const {merge, readForm, print, sendBack, submitText} = await setUpMergedReport(t)
  await sendBack()
  await submitText(corrected)
  t.deepEqual(await readForm(), {environment: `${quote(corrected)}\n${otherQuote}`, changes: []})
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
  t.deepEqual(await readForm(), {environment: `${otherQuote}\n${quote(corrected)}`, changes: []})
})

test('text that the secretary has edited stays, and the form shows the agency’s return or correction', async (t) => {
  const environment = `${quote(original)} ครบทุกกลุ่มงาน`
  const {secretary, path, merge, readForm, sendBack, submitText} = await setUpMergedReport(t, {environment})
  await sendBack()
  const returned = await readForm()
  t.like(returned, {environment, changes: {length: 1}})
  t.regex(String(returned.changes), /สำนักงานคลัง.*สภาพแวดล้อม.*โปรดตัด/)
  await submitText(corrected)
  const resubmitted = await readForm()
  t.like(resubmitted, {environment, changes: {length: 1}})
  t.true(String(resubmitted.changes).endsWith(corrected))
  t.regex((await secretary.client.get(path)).text, /ทบทวนคำสั่ง &lt;ใหม่&gt; แล้ว/)
  await merge()
  t.deepEqual(await readForm(), {environment, changes: []})
})

test('submitting an agency’s outdated text from a form that was opened earlier raises a question', async (t) => {
  const {secretary, path, sendBack, submitText} = await setUpMergedReport(t)
  await sendBack()
  await submitText(corrected)
  const {form} = await readControlPage(secretary, path)
  const input = {...controlComponentsInput, addressee: 'ปลัด', verdict: 'adequate', confirmed: 'none'}
  const rest = {rows: form.fields.rows.options[0].value, version: String(form.version)}
  const post = (text: string) => secretary.client.post(path, {...input, ...rest, environment: quote(text)})
  t.regex((await post(original)).text, /ยังมีข้อความเดิมของสำนักงานคลัง/)
  t.is((await post(corrected)).status, 303)
})

test('a report that an earlier version merged keeps its review, and shows a later correction', async (t) => {
  const {deps, merge, review, state, readForm, sendBack, submitText} = await setUpMergedReport(t)
  await writeFixtureInTransaction(deps, async (db) => {
    const {content} = await db.selectFrom('controlReport').select('content').executeTakeFirstOrThrow()
    const earlier = JSON.stringify({...JSON.parse(String(content)), quoted: undefined})
    await db.updateTable('controlReport').set({content: earlier}).execute()
  })
  await review()
  const reviewed = await state()
  await merge()
  t.is(await state(), reviewed)
  await sendBack()
  await submitText(corrected)
  const {changes} = await readForm()
  t.is(changes.length, 1)
  t.true(String(changes).endsWith(corrected))
})
