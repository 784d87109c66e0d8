import test, {type ExecutionContext} from 'ava'
import {translator} from '#core'
import {fixedDateClock} from '#lib'
import {applyOrders} from '#modules/personnel/order/effect/effect.actions.ts'
import {mandatesInForce} from '#services/accounts/mandate/mandate.store.ts'
import type {JobRun} from '#services/jobs'
import {addDays, bangkokDay} from '#thai'
import {consoleCaller} from '../../../../support/console.ts'
import {insertOfficialFromForm, prefilledValues} from '../../../../support/modules/personnel/official-form.ts'
import {deputyName, insertDeputyWithMandates} from '../../../../support/services/deputy.ts'
import {
  loadLastSignatureLines,
  postPaperSignature,
  setUpApprovalOffice,
  signRequestOnScreen,
} from '../../../../support/services/paper-office.ts'
import {readSignerOptions} from '../../../../support/services/signer-field.ts'

const treasury = 'สำนักงานคลังจังหวัดมุกดาหาร'

async function house(t: ExecutionContext) {
  const office = await setUpApprovalOffice(t)
  const {deps} = office
  const hr = await office.staff('hr-head', 'หัวหน้ากลุ่มงานบุคคล')
  const delegate = await office.staff(null, 'นายสมชาย ใจดี')
  const official = await insertOfficialFromForm(deps, 1, office.home)
  await deps.db.updateTable('account').set({officialId: official.id}).where('id', '=', delegate.accountId).execute()
  const night = async (today = deps.clock.today()) =>
    applyOrders({...deps, clock: fixedDateClock(today)}, {
      caller: await consoleCaller(deps),
      signal: new AbortController().signal,
    } as JobRun)
  const line = (more: object = {}) => ({
    officialId: official.id,
    toUnitId: office.id('จังหวัดมุกดาหาร'),
    office: 'governor',
    position: 'ปลัดจังหวัดมุกดาหาร',
    untilOn: '31/1/2570',
    agencies: [office.id(treasury)],
    ...more,
  })
  let number = 0
  const recorded = async (more: object, ...lines: object[]) => {
    number += 1
    const {location = ''} = await hr.client.post('/personnel/orders/recorded', {
      kind: 'delegate',
      subject: 'มอบอำนาจ',
      effectiveOn: '10/1/2570',
      issuer: 'จังหวัดมุกดาหาร (ทะเบียนเดิม)',
      number: `ท ${number}`,
      numberYear: '2570',
      orderedOn: '5/1/2570',
      signedByName: 'นายผู้ว่า',
      signedByPost: 'ผู้ว่าราชการจังหวัดมุกดาหาร',
      ...more,
    })
    for (const each of lines) t.is((await hr.client.post(`${location}/lines`, each as never)).status, 303)
    return {order: location ?? '', enforced: await hr.client.post(`${location}/enforcement`, {version: '1'})}
  }
  return {office, deps, hr, delegate, official, night, line, recorded}
}

const inForce = ({deps, delegate}: Awaited<ReturnType<typeof house>>, day: string) =>
  mandatesInForce(deps.db, delegate.accountId, day)

test('a delegation order grants authority only within its scope and period, after a second person confirms it', async (t) => {
  const here = await house(t)
  const {office, delegate, recorded, line, night, deps} = here
  const {order, enforced} = await recorded({}, line())
  t.is(enforced.status, 303)
  await night()
  t.deepEqual(await inForce(here, '2027-01-15'), [])
  const {id} = await deps.db.selectFrom('mandate').select('id').executeTakeFirstOrThrow()
  await office.confirmed(id)
  for (let day = '2027-01-05'; day < '2027-02-06'; day = addDays(day, 1))
    t.is((await inForce(here, day)).length, day >= '2027-01-10' && day <= '2027-01-31' ? 1 : 0, day)
  const paper = await office.proposed({unit: office.id(treasury)})
  const elsewhere = await office.proposed({unit: office.home})
  t.is((await signRequestOnScreen(office, delegate, elsewhere, {outcome: 'approve'})).status, 404)
  t.is((await signRequestOnScreen(office, delegate, paper, {outcome: 'approve'})).status, 303)
  t.deepEqual(await loadLastSignatureLines(office, paper), [
    '(นายสมชาย ใจดี)',
    'ปลัดจังหวัดมุกดาหาร ปฏิบัติราชการแทน',
    'ผู้ว่าราชการจังหวัดมุกดาหาร',
  ])
  const page = (await office.governor.client.getJson(`/mandates/${id}`)).json()
  t.is(page.end, null)
  t.true(page.facts.some(({href}: {href: string | null}) => href === order))
})

test('delegated authority starts and ends at midnight in Bangkok, without any background job running', async (t) => {
  const here = await house(t)
  const {office, delegate, recorded, line, deps} = here
  await recorded({effectiveOn: '20/1/2570'}, line({untilOn: '21/1/2570'}))
  const {id} = await deps.db.selectFrom('mandate').select('id').executeTakeFirstOrThrow()
  await office.confirmed(id)
  const paper = await office.proposed({unit: office.id(treasury)})
  const at = async (instant: string) => {
    deps.clock.today = () => bangkokDay(instant)
    return (await delegate.client.get(paper)).status
  }
  const seen = []
  for (const instant of [
    '2027-01-19T16:59:59Z',
    '2027-01-19T17:00:00Z',
    '2027-01-21T16:59:59Z',
    '2027-01-21T17:00:00Z',
  ])
    seen.push(await at(instant))
  t.deepEqual(seen, [404, 200, 200, 404])
  t.is((await deps.db.selectFrom('personnelOrder').select('state').executeTakeFirstOrThrow()).state, 'in-force')
})

test('authority granted by a personnel order ends when another order cancels it, and cannot be ended directly on the delegation’s page', async (t) => {
  const here = await house(t)
  const {office, recorded, line, night, deps} = here
  const {order} = await recorded({kind: 'act-for'}, line())
  await night()
  const {id} = await deps.db.selectFrom('mandate').select('id').executeTakeFirstOrThrow()
  await office.confirmed(id)
  t.is((await office.governor.client.post(`/mandates/${id}/end`, {version: '2'})).status, 409)
  const cancelled = await recorded({kind: 'cancel', effectiveOn: '20/1/2570', correctsOrderId: order.split('/').at(-1)})
  t.is(cancelled.enforced.status, 303)
  const days = async () => [(await inForce(here, '2027-01-19')).length, (await inForce(here, '2027-01-20')).length]
  t.deepEqual(await days(), [1, 0], 'from the day it is issued on, whatever the jobs do')
  const page = async () => (await office.governor.client.getJson(`/mandates/${id}`)).json()
  t.is((await page()).badge.label, 'มีผล')
  t.true((await page()).facts.some(({value}: {value: string}) => value === '19 มกราคม พ.ศ. 2570'))
  await night('2027-01-20')
  t.deepEqual(await days(), [1, 0])
})

test('a delegation order can be approved by the post holder but not by a delegate', async (t) => {
  const here = await house(t)
  const {office, deps, hr, delegate, line} = here
  await office.mandate(delegate)
  const other = await insertOfficialFromForm(deps, 2, office.home)
  const account = await office.staff(null, 'นายอีกคน')
  await deps.db.updateTable('account').set({officialId: other.id}).where('id', '=', account.accountId).execute()
  const head = {kind: 'delegate', subject: 'มอบอำนาจ', effectiveOn: '20/1/2570'}
  const {location = ''} = await hr.client.post('/personnel/orders', head)
  t.is((await hr.client.post(`${location}/lines`, line({officialId: other.id}) as never)).status, 303)
  const {location: paper = ''} = await hr.client.post(`${location}/proposal`, {route: 'governor', note: ''})
  const shown = (await delegate.client.getJson(paper ?? '')).json()
  t.is(shown.sign, null)
  t.regex(shown.refused.text, /ผู้รับมอบอำนาจไม่สามารถมอบอำนาจต่อได้/)
  t.notRegex(shown.steps[0].waits, /,/, 'the request waits for the governor alone')
  t.truthy((await office.governor.client.getJson(paper ?? '')).json().sign)
  const refused = await signRequestOnScreen(office, delegate, paper ?? '', {outcome: 'approve'})
  t.is(refused.status, 409)
  t.regex(refused.text, /ผู้รับมอบอำนาจไม่สามารถมอบอำนาจต่อได้/)
  t.is((await signRequestOnScreen(office, office.governor, paper ?? '', {outcome: 'approve'})).status, 303)
  t.is((await hr.client.getJson(location ?? '')).json().badge.label, 'อนุมัติแล้ว รอออกเลข')

  const send = async (form: string, typed: object) =>
    hr.client.post(form, {...prefilledValues((await hr.client.getJson(form)).json().form), ...typed} as never)
  for (const asDelegate of [
    {signedByName: 'นายสมชาย ใจดี', signedByPost: 'ปลัดจังหวัด'},
    {signedByName: 'นายสมหมาย มาใหม่', signedByPost: 'ปลัดจังหวัด ปฏิบัติราชการแทนผู้ว่าราชการจังหวัด'},
  ])
    t.regex((await send(`${location}/issue`, asDelegate)).text, /ผู้รับมอบอำนาจไม่สามารถมอบอำนาจต่อได้/)
  t.is((await send(`${location}/issue`, {})).status, 303)
  const unlisted = {signer: 'นายสมหมาย มาใหม่', signerPost: 'ปลัดจังหวัด', reason: 'เลือกผิด'}
  const correct = (signerCapacity: string) => send(`${location}/signer/correction`, {...unlisted, signerCapacity})
  t.regex((await correct('delegated')).text, /ผู้รับมอบอำนาจไม่สามารถมอบอำนาจต่อได้/)
  t.is((await correct('acting-for')).status, 303)
})

test('a delegation order can be limited to every matter that a mandate can', async (t) => {
  const {hr, line} = await house(t)
  const head = {kind: 'delegate', subject: 'มอบอำนาจ', effectiveOn: '20/1/2570'}
  const {location = ''} = await hr.client.post('/personnel/orders', head)
  t.is((await hr.client.post(`${location}/lines`, line({matters: 'audit-letters'}) as never)).status, 303)
  t.true(
    (await hr.client.get(`${location}/print`)).text.includes(translator('th')('audit.delegableDocuments').slice(0, 6)),
  )
})

for (const kind of ['delegated', 'acting-for'] as const)
  test(`a deputy (${kind}) is proposed as the signer of a delegation order only while acting`, async (t) => {
    const {deps, hr, line} = await house(t)
    const deputyId = (await insertDeputyWithMandates(deps, {kind})).replace('governor.', '')
    const head = {kind: 'delegate', subject: 'มอบอำนาจ', effectiveOn: '20/1/2570'}
    const order = (await hr.client.post('/personnel/orders', head)).location ?? ''
    await hr.client.post(`${order}/lines`, line() as never)
    const namesDeputy = async (path: string) => (await hr.client.get(`${path}/print`)).text.includes(`(${deputyName})`)
    const isActing = kind === 'acting-for'
    t.is(await namesDeputy(order), isActing)
    const request = (await hr.client.post(`${order}/proposal`, {route: 'governor', note: ''})).location ?? ''
    t.deepEqual([await namesDeputy(request), await namesDeputy(order)], [isActing, isActing])
    const options = await readSignerOptions(t, hr.client, `${request}/paper`)
    t.is(options.find(({selected}) => selected)?.value === deputyId, isActing)
  })

test('a unit’s page lists its current and former acting heads, and the acting official’s file shows the assignment', async (t) => {
  const here = await house(t)
  const {office, official, recorded, line, hr, deps} = here
  const unitId = office.id(treasury)
  const acting = (untilOn: string) =>
    line({toUnitId: unitId, office: 'unit-head', position: 'นักวิชาการคลังชำนาญการ', untilOn, agencies: []})
  await recorded({kind: 'act-for', effectiveOn: '6/1/2570'}, acting('8/1/2570'))
  await recorded({kind: 'act-for', effectiveOn: '14/1/2570'}, acting('20/1/2570'))
  const unit = async () => (await office.governor.client.getJson(`/personnel/units/${unitId}`)).json().panels[0].model
  t.like(await unit(), {now: [], before: null}, 'nobody confirmed it yet')
  for (const {id} of await deps.db.selectFrom('mandate').select('id').execute()) await office.confirmed(id)
  const {now, before, none} = await unit()
  t.is(none, null)
  t.like(now[0], {name: 'นายสมชาย ใจดี', period: '14 ม.ค. 2570 ถึง 20 ม.ค. 2570'})
  t.is(before.items[0].period, '6 ม.ค. 2570 ถึง 8 ม.ค. 2570')
  const {text} = await hr.client.get(`/personnel/officials/${official.id}`)
  t.regex(text, /รักษาราชการแทนหัวหน้าหน่วยงาน\/กลุ่มงาน สำนักงานคลังจังหวัดมุกดาหาร/)
  const stranger = await office.staff('external-assessor', 'ผู้ประเมิน')
  t.notRegex((await stranger.client.get(`/personnel/units/${unitId}`)).text, /นายสมชาย/)
})

test('an acting order is rejected if it ends before it starts, overlaps another for the same head, or names its author', async (t) => {
  const {office, hr, recorded, line, night, deps} = await house(t)
  const {enforced} = await recorded({kind: 'act-for'}, line({untilOn: '9/1/2570'}))
  t.is(enforced.status, 422)
  await recorded({kind: 'act-for'}, line())
  await night()
  const again = await recorded({kind: 'act-in', effectiveOn: '15/1/2570'}, line())
  t.is(again.enforced.status, 422)
  t.regex((await hr.client.get(again.order)).text, /มีผู้ได้รับอำนาจของตำแหน่งนี้อยู่แล้ว/)
  t.is((await recorded({kind: 'act-in', effectiveOn: '1/2/2570'}, line({untilOn: '5/2/2570'}))).enforced.status, 303)
  const other = await insertOfficialFromForm(deps, 2, office.home)
  const without = await recorded({})
  await deps.db
    .updateTable('account')
    .set({officialId: other.id, accessVersion: 99})
    .where('id', '=', hr.accountId)
    .execute()
  const own = await hr.client.post(`${without.order}/lines`, line({officialId: other.id}) as never)
  t.is(own.status, 422)
  t.is((await hr.client.get(`${without.order}/lines/new`)).status, 200)
})

test('a delegate without an account can sign on paper only within the period and amount limit of the order', async (t) => {
  const {office, deps, recorded, line} = await house(t)
  const other = await insertOfficialFromForm(deps, 2, office.home)
  const {enforced} = await recorded(
    {effectiveOn: '12/1/2570'},
    line({officialId: other.id, limit: '1,000', untilOn: '13/1/2570'}),
  )
  t.is(enforced.status, 303)
  const within = await office.proposed({unit: office.id(treasury), amount: 100_000})
  const beyond = await office.proposed({unit: office.id(treasury), amount: 100_001})
  await deps.db.updateTable('decisionStep').set({sinceOn: '2027-01-08'}).execute()
  const on = async (paper: string, signedOn: string) =>
    (
      await postPaperSignature(office, office.clerk, paper, {
        signer: {accountId: other.id},
        outcome: 'approve',
        signedOn,
      })
    ).status
  t.regex((await office.clerk.client.get(`${within}/paper`)).text, new RegExp(other.id))
  t.deepEqual(
    [await on(beyond, '12/1/2570'), await on(within, '11/1/2570'), await on(within, '14/1/2570')],
    [422, 422, 422],
  )
  t.is(await on(within, '13/1/2570'), 303)
  t.is((await loadLastSignatureLines(office, within))[1], 'ปลัดจังหวัดมุกดาหาร ปฏิบัติราชการแทน')
})

test('an official’s mandates end on the date they leave service', async (t) => {
  const here = await house(t)
  const {official, recorded, line, night} = here
  await recorded({}, line())
  await night()
  const [mandate] = await here.deps.db.selectFrom('mandate').selectAll().execute()
  t.is(mandate?.toDay, '2027-01-31')
  await recorded({kind: 'resign', subject: 'ลาออก', effectiveOn: '20/1/2570'}, {officialId: official.id})
  await night('2027-01-20')
  const [ended] = await here.deps.db.selectFrom('mandate').selectAll().execute()
  t.is(ended?.endedOn, '2027-01-20')
  t.is((await inForce(here, '2027-01-20')).length, 0)
})

test('a second delegation to the same person is refused only if its matters and agencies overlap with the first', async (t) => {
  const {office, recorded, line} = await house(t)
  const status = async (more: object) => (await recorded({}, line(more))).enforced.status
  t.is(await status({matters: ['personnel-order']}), 303)
  t.is(await status({matters: ['committee-letters']}), 303)
  t.is(await status({matters: ['personnel-order'], agencies: [office.id('สำนักงานแรงงานจังหวัดมุกดาหาร')]}), 303)
  t.is(await status({matters: ['personnel-order']}), 422)
  t.is(await status({matters: ['personnel-order'], agencies: []}), 422)
  t.is(await status({}), 422)
})

test('a correction is not cancelled if that would give the original’s authority to a second acting official', async (t) => {
  const {office, hr, deps, recorded, line, night} = await house(t)
  const original = await recorded({kind: 'act-for'}, line())
  const correction = await recorded(
    {kind: 'correct', correctsOrderId: original.order.slice(-26)},
    line({untilOn: '20/1/2570'}),
  )
  await night()
  const other = await insertOfficialFromForm(deps, 2, office.home)
  const {accountId} = await office.staff(null, 'นางสมหญิง ใจดี')
  await deps.db.updateTable('account').set({officialId: other.id}).where('id', '=', accountId).execute()
  const successor = await recorded({kind: 'act-for', effectiveOn: '21/1/2570'}, line({officialId: other.id}))
  const cancel = ({order}: {order: string}) => recorded({kind: 'cancel', correctsOrderId: order.slice(-26)})
  const refused = await cancel(correction)
  t.is(refused.enforced.status, 422)
  t.regex(refused.enforced.text, /มีผู้ได้รับอำนาจของตำแหน่งนี้อยู่แล้ว/)
  await cancel(successor)
  t.is((await hr.client.post(`${refused.order}/enforcement`, {version: '1'})).status, 303)
})

test('an order in the register is not recorded again by hand, and an overlapping order raises a question', async (t) => {
  const {office, delegate, recorded, line} = await house(t)
  await recorded({}, line({matters: ['personnel-order'], agencies: []}))
  const record = (more: object) =>
    office.governor.client.post('/mandates', {
      ...{kind: 'delegated', office: 'governor', unitId: office.id('จังหวัดมุกดาหาร'), accountId: delegate.accountId},
      ...{position: 'ปลัดจังหวัดมุกดาหาร', orderedOn: '5/1/2570', fromDay: '10/1/2570', confirmed: 'none'},
      ...more,
    })
  for (const orderNumber of [
    'จังหวัดมุกดาหาร (ทะเบียนเดิม) ที่ ท 1/2570',
    'ท ๑/๒๕๗๐',
    'ท1',
    'ท 1-70',
    'ท 1/2570 ลงวันที่ 5 มกราคม 2570',
  ])
    t.regex((await record({orderNumber})).text, /id="f-orderNumber-error"/, orderNumber)
  t.regex((await record({orderNumber: 'ท 1/2570', orderedOn: '4/1/2570'})).text, /id="f-orderNumber-error"/)
  t.regex((await record({orderNumber: 'ท 11/2570'})).text, /ได้รับอำนาจในเรื่องเดียวกันอยู่แล้วตาม[^<]*ท 1\/2570/)
  t.is((await record({orderNumber: 'ท 11/2570', matters: ['committee-letters']})).status, 303, 'another matter')
  t.is(
    (await record({orderNumber: 'ท 12/2570', matters: ['personnel-order'], fromDay: '1/2/2570'})).status,
    303,
    'later',
  )
})

test('two orders whose numbers share a ministry’s code are different orders', async (t) => {
  const {office, delegate, recorded, line, deps} = await house(t)
  await recorded({}, line({matters: ['personnel-order']}))
  await deps.db.updateTable('mandate').set({orderNumber: 'มท 0208/145'}).execute()
  const record = (orderNumber: string) =>
    office.governor.client.post('/mandates', {
      ...{kind: 'delegated', office: 'governor', unitId: office.id('จังหวัดมุกดาหาร'), accountId: delegate.accountId},
      ...{position: 'ปลัดจังหวัดมุกดาหาร', orderedOn: '5/1/2570', fromDay: '10/1/2570', matters: ['committee-letters']},
      orderNumber,
    })
  t.deepEqual([(await record('มท 0208/145')).status, (await record('มท 0208/146')).status], [422, 303])
})
