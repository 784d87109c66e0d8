import test, {type ExecutionContext} from 'ava'
import {serve, testDeps} from '../../../../support/app.ts'
import {
  type Fields,
  insertOfficialFromForm,
  postOfficialCorrection,
  prefilledValues,
} from '../../../../support/modules/personnel/official-form.ts'
import {treasuryOfficeName} from '../../../../support/modules/personnel/personnel-file.ts'
import {insertExampleUnits} from '../../../../support/modules/personnel/province.ts'
import {listHtmlValidationErrors} from '../../../../support/pages/html.ts'
import {createTestPerson} from '../../../../support/people.ts'

/** Sets up the province's head of HR and one official. */
async function hrOffice(t: ExecutionContext, more: Fields = {}) {
  const deps = await testDeps(t)
  const unitId = (await insertExampleUnits(deps)).id(treasuryOfficeName)
  const {provinceId} = await deps.db.selectFrom('unit').selectAll().where('id', '=', unitId).executeTakeFirstOrThrow()
  const nobody = await serve(t, deps)
  const client = nobody.as((await createTestPerson(deps, {roles: ['hr-head'], unitId: provinceId})).cookie)
  const {id} = await insertOfficialFromForm(deps, 1, unitId)
  if (Object.keys(more).length > 0) t.is((await postOfficialCorrection(client, id, more)).status, 303)
  const path = `/personnel/officials/${id}`
  const row = () => deps.db.selectFrom('official').selectAll().where('id', '=', id).executeTakeFirstOrThrow()

  /**
   * Opens the edit form of one card of the personnel file. `send` submits that form later, overriding the given fields.
   */
  async function openCard(card: string) {
    const {form, action} = (await client.getJson(`${path}/correction?card=${card}`)).json()
    const shown = {...prefilledValues(form), baseline: form.baseline, reason: 'ตามเอกสาร'}
    return {names: Object.keys(form.fields), send: (typed: Fields) => client.post(action, {...shown, ...typed})}
  }
  return {deps, nobody, client, unitId, id, path, row, openCard}
}

test('the edit form for one section of a personnel file shows only that section’s fields, and leaves all other values unchanged', async (t) => {
  const {row, openCard} = await hrOffice(t, {onProbationSince: '1/10/2569', probationExtended: 'yes'})
  const before = await row()
  const {names, send} = await openCard('person')
  t.deepEqual(names, ['nationalId', 'title', 'firstName', 'surname', 'sex', 'education', 'phone', 'email', 'reason'])
  t.is((await send({phone: '042-111-111', salary: '1'})).status, 303)
  const after = await row()
  t.deepEqual(after, {...before, phone: after.phone, version: before.version + 1, changedAt: after.changedAt})
  t.is(after.phone, '042-111-111')
})

test('every field of the full edit form belongs to a section of the personnel file, and each section’s form saves its changes', async (t) => {
  const {row, openCard} = await hrOffice(t)
  const changes = {
    person: {surname: 'ใจงาม'},
    post: {salary: '26,000', salaryManner: 'correction'},
    days: {birthDate: '6/3/2531'},
    status: {status: 'ช่วยราชการ', statusManner: 'change', statusSince: '1/1/2570'},
    followUp: {onProbationSince: '1/10/2569'},
  }
  const onCards = new Set<string>()
  for (const [card, typed] of Object.entries(changes)) {
    const {names, send} = await openCard(card)
    for (const name of names) onCards.add(name)
    t.is((await send(typed)).status, 303, card)
  }
  t.deepEqual([...onCards].sort(), (await openCard('unknown')).names.sort())
  t.like(await row(), {surname: 'ใจงาม', salary: 2_600_000, birthDate: '1988-03-06', onProbationSince: '2026-10-01'})
})

test('if editing one section of a personnel file makes a field in another section invalid, the form shows that section too', async (t) => {
  const {openCard} = await hrOffice(t, {onProbationSince: '1/10/2556'})
  const {status, text} = await (await openCard('days')).send({enteredOn: '1/10/2557'})
  t.is(status, 422)
  t.regex(text, /name="onProbationSince"[^>]*value="1\/10\/2556"/)
  t.true(text.includes('days%2CfollowUp'))
  t.false(text.includes('name="surname"'))
  t.deepEqual(await listHtmlValidationErrors(text), [])
})

for (const card of ['person', ''])
  test(`saving ${card ? 'one section’s form' : 'the full edit form'} does not overwrite a birth date that was corrected after the form was opened`, async (t) => {
    const {client, id, row, openCard} = await hrOffice(t)
    const {send} = await openCard(card)
    await postOfficialCorrection(client, id, {birthDate: '5/3/2532'})
    t.is((await send({phone: '042-111-111'})).status, 303)
    t.like(await row(), {birthDate: '1989-03-05', retiresOn: '2049-10-01', phone: '042-111-111'})
  })

test('concurrent edits to an official’s posting cause a conflict that lists only the posting fields that the other user changed', async (t) => {
  const {client, id, openCard} = await hrOffice(t)
  const {send} = await openCard('post')
  await postOfficialCorrection(client, id, {positionNumber: '77', postingManner: 'correction', phone: '042-111-111'})
  const {status, text} = await send({positionTitle: 'นักจัดการงานทั่วไป', postingManner: 'correction'})
  t.is(status, 409)
  t.deepEqual(text.match(/href="#f-\w+"/g), ['href="#f-positionNumber"'])
  t.regex(text, /name="positionNumber"[^>]*value="77"/)
})

test('the personnel file offers edit links and new orders to HR, but not to a read-only user', async (t) => {
  const {deps, nobody, client, unitId, path} = await hrOffice(t, {onProbationSince: '1/10/2569'})
  const {text} = await client.get(path)
  t.deepEqual(await listHtmlValidationErrors(text), [])
  t.is(new Set(text.match(/correction\?card(=|&#x3D;)\w+/g)).size, 6)
  const {orderMenu} = (await client.getJson(path)).json()
  const started = []
  for (const {href} of orderMenu.slice(0, 3)) started.push((await client.getJson(href)).json().hidden[0].value)
  t.deepEqual(started, ['probation-passed', 'probation-failed', 'promote'])
  const head = nobody.as((await createTestPerson(deps, {roles: ['unit-head'], unitId})).cookie)
  const read = await head.get(path)
  t.is(read.status, 200)
  t.notRegex(read.text, /\/correction\?|orders\/new/)
  t.is((await head.get(`${path}/correction?card=person`)).status, 403)
})

test('the telephone number and email address have their own section and edit form in the personnel file', async (t) => {
  const {client, path, row, openCard} = await hrOffice(t)
  t.regex((await client.get(path)).text, /id="contact".*card(=|&#x3D;)contact/s)
  const {names, send} = await openCard('contact')
  t.deepEqual(names, ['phone', 'email', 'reason'])
  t.is((await send({phone: '042-111-111'})).status, 303)
  t.is((await row()).phone, '042-111-111')
})

test('both the personnel file and the official’s own Today page link to the leave balance', async (t) => {
  const {deps, nobody, client, id, path} = await hrOffice(t)
  const href = `/personnel/leave/officials/${id}`
  t.true((await client.get(path)).text.includes(`href="${href}">วันลาคงเหลือ`))
  const official = nobody.as((await createTestPerson(deps, {roles: [], officialId: id})).cookie)
  t.deepEqual((await official.getJson('/')).json().footLinks, [{label: 'วันลาคงเหลือ', href}])
  t.is((await official.get(href)).status, 200)
})
