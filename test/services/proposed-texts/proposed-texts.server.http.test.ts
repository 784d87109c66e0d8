import test, {type ExecutionContext} from 'ava'
import {modules} from '#app/modules.ts'
import {type Module, rowById, transact} from '#core'
import {orNotFound} from '#lib'
import {controlReports} from '#modules/control/report/report.store.ts'
import {runJobs, scheduleJob} from '#services/jobs'
import {createFormProposals, defineProposedTexts, readProposalAnswers} from '#services/proposed-texts'
import {collectTasks} from '#services/tasks'
import {createRecordByIdLoader, field, formGroup} from '#web'
import {setUpAuditOffice} from '../../support/modules/audit/audit-office.ts'
import {openRenderedForm} from '../../support/pages/long-form.ts'

/** In these tests, a control report's `conclusion` is proposed from its `monitoring`. */
const texts = defineProposedTexts({
  name: 'trial',
  table: 'controlReport',
  record: 'ControlReport',
  editedBy: 'edit',
  isOpen: ({state}) => state === 'collecting',
  compose: async (_deps, _db, {monitoring}) => ({conclusion: monitoring}),
  label: () => 'control.field.conclusion',
  formPath: ({id}) => `/trial/${id}`,
  touchedBy: {hears: ['ControlReport'], ids: async (_, events) => events.map(({subjectId}) => subjectId)},
})

const trial: Module = {
  name: 'trial',
  proposedTexts: {hears: ['ControlReport'], read: async () => [texts]},
  pages: {
    under: ['trial'],
    read: async () => (router, deps) => {
      const load = createRecordByIdLoader(deps, controlReports, 'edit')
      const form = formGroup(router, deps, {messages: 'control', keyOf: () => 'control.step.addRow', load})
      form('edit', {
        path: '/trial/:id',
        fields: {conclusion: field.textarea(2000, {optional: true})},
        proposes: createFormProposals(deps, texts),
        run: async (tx, row, input, {ctx}) =>
          controlReports.change(tx, row, await texts.save(tx, deps, row, input, readProposalAnswers(ctx))),
      })
      form('send', {
        path: '/trial/:id/send',
        elsewhere: (row) => texts.findFormToReview(deps, row),
        run: async (tx, row) =>
          controlReports.change(tx, row, {...(await texts.freeze(tx, deps, row)), state: 'proposed'}),
      })
    },
  },
}

async function office(t: ExecutionContext) {
  const {deps, id: unitId, staff, auditor} = await setUpAuditOffice(t, {modules: [...modules, trial]})
  const {caller, client} = await staff('control-secretary', 'เลขานุการ')
  const report = {unitId: unitId('จังหวัดมุกดาหาร'), fiscalYear: 2569, dueOn: '2026-11-30', monitoring: 'หนึ่ง\nสอง'}
  const id = await transact(deps, caller, (tx) => controlReports.add(tx, null, {...report, state: 'collecting'}))
  const path = `/trial/${id}`
  const row = async () => orNotFound(await rowById(deps.db, 'controlReport', id))
  const write = async (changes: Parameters<typeof controlReports.change>[2]) => {
    const current = await row()
    await transact(deps, caller, (tx) => controlReports.change(tx, current, changes))
  }
  const open = () => openRenderedForm(client, path)
  return {
    deps,
    client,
    auditor,
    path,
    row,
    write,
    open,
    save: async (typed?: Record<string, string>) => (await open()).submit(typed),
    shown: async () => (await texts.resolve(deps, deps.db, await row())).conclusion,
    notes: async () => (await client.getJson(path)).json().form.fields.conclusion.proposal.difference?.notes,
    send: async () => (await client.post(`${path}/send`, {})).status,
    listTasks: async () => (await collectTasks(deps, caller)).filter(({label}) => label.key === 'proposedText.task'),
  }
}

test('a text that is saved unedited follows its source, even if the source changed while the form was open', async (t) => {
  const {row, write, open, shown} = await office(t)
  const form = await open()
  await write({monitoring: 'สาม'})
  t.is(await form.submit(), 'saved')
  t.deepEqual([(await row()).conclusion, await shown()], [null, 'สาม'])
})

for (const [choice, expected] of [
  ['take', 'หนึ่ง\nสาม'],
  ['apply', 'คำนำ\nหนึ่ง\nสาม\nท้าย'],
  ['keep', 'คำนำ\nหนึ่ง\nสอง\nท้าย'],
] as const)
  test(`an edited text whose source has changed is submitted only after a choice, such as "${choice}"`, async (t) => {
    const {client, path, row, write, save, notes, send} = await office(t)
    await save({conclusion: 'คำนำ\nหนึ่ง\nสอง\nท้าย'})
    t.is(await notes(), undefined)
    await write({monitoring: 'หนึ่ง\nสาม'})
    t.deepEqual(await notes(), ['ข้อมูลต้นทางปัจจุบัน: สาม', 'ไม่มีในข้อมูลต้นทาง: สอง'])
    const sentOn = await client.get(`${path}/send`)
    t.is(sentOn.location, path)
    const cookie = `${client.cookie}; ${sentOn.headers
      .getSetCookie()
      .map((each) => each.split(';')[0])
      .join('; ')}`
    t.regex((await client.as(cookie).get(path)).text, /class="notice tone-attention"(?:(?!<\/(p|div)>).)*บันทึกก่อนเสนอ/s)
    t.is(await send(), 409)
    t.regex(await save(), /^422/)
    t.is(await save({'difference:conclusion': choice}), 'saved')
    t.is(await send(), 303)
    t.is((await row()).conclusion, expected)
  })

test('an edit that began before the source changed is still compared with the source', async (t) => {
  const {write, open, notes} = await office(t)
  const form = await open()
  await write({monitoring: 'หนึ่ง'})
  await form.submit({conclusion: 'หนึ่ง\nสอง ครั้ง'})
  t.regex(String(await notes()), /1 บรรทัด/)
})

test('changes are not applied to a text in which a changed line was reworded', async (t) => {
  const {client, path, write, save, notes} = await office(t)
  await save({conclusion: 'หนึ่ง\nสอง ครั้ง'})
  await write({monitoring: 'หนึ่ง\nสาม'})
  t.notRegex((await client.get(path)).text, /value="apply"/)
  t.regex(String(await notes()), /ข้อความที่เขียนเอง: สอง ครั้ง/)
  t.regex(await save({'difference:conclusion': 'apply'}), /^422.*ระบบจึงปรับให้ไม่ได้/)
})

test('an emptied text stays empty, and a text from an earlier release counts as edited', async (t) => {
  const emptied = await office(t)
  await emptied.save({conclusion: ''})
  t.deepEqual([await emptied.shown(), await emptied.notes()], [null, undefined])
  const {write, shown, send, save} = await office(t)
  await write({conclusion: 'ของเดิม'})
  t.deepEqual([await shown(), await send()], ['ของเดิม', 409])
  await save({'difference:conclusion': 'keep'})
  t.is(await send(), 303)
})

test('a sent text stays, its owner is told once of each change, and it follows again when it is reopened', async (t) => {
  const {client, auditor, write, shown, send, listTasks} = await office(t)
  await send()
  t.deepEqual(await listTasks(), [])
  await write({monitoring: 'หนึ่ง\nสาม'})
  t.is(await shown(), 'หนึ่ง\nสอง')
  const href = String((await listTasks())[0]?.href)
  t.regex((await client.get(href)).text, /ปัจจุบัน: สาม.*ไม่มีในข้อมูลต้นทาง: สอง/s)
  t.is((await auditor.client.get(href)).status, 404)
  t.is((await client.post(href, {})).status, 303)
  await write({addressee: 'ปลัด'})
  t.deepEqual(await listTasks(), [])
  await write({monitoring: 'สี่'})
  t.is((await listTasks()).length, 1)
  await write({state: 'collecting'})
  t.deepEqual([await shown(), await listTasks()], ['สี่', []])
})

test('the nightly job deletes the bases of a removed record, and keeps the others', async (t) => {
  const {deps, save} = await office(t)
  await save({conclusion: 'เขียนเอง'})
  async function countAfterNight() {
    await scheduleJob(deps.db, {kind: 'texts.forget'})
    await runJobs(deps)
    return (await deps.db.selectFrom('textBasis').selectAll().execute()).length
  }
  t.is(await countAfterNight(), 1)
  await deps.db.deleteFrom('controlReport').execute()
  t.is(await countAfterNight(), 0)
})
