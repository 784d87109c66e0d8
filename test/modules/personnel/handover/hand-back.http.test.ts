import test, {type ExecutionContext} from 'ava'
import {loadRecordEvents, translator} from '#core'
import {listCommitteeMembersOn} from '#modules/committee/committee/member.store.ts'
import {listGrantsHeldOn} from '#services/accounts'
import {runJobs, scheduleJob} from '#services/jobs'
import {setUpAuditOffice, type TestPersonWithClient} from '../../../support/modules/audit/audit-office.ts'
import {idFromPath, postAndAssertAccepted, readPageJson} from '../../../support/modules/audit/audit-plans.ts'
import {setUpWorkHandoverOffice} from '../../../support/modules/personnel/handover.ts'
import {recordOrderAndPutInForce} from '../../../support/modules/personnel/leaving.ts'
import {prefilledValues} from '../../../support/modules/personnel/official-form.ts'
import {insertTestOfficial} from '../../../support/modules/personnel/officials.ts'

async function choices(
  who: Pick<TestPersonWithClient, 'client'>,
  path: string,
  outcome: string,
): Promise<Record<string, string>> {
  const names = Object.keys((await readPageJson(who, `${path}/return`)).form.fields)
  return Object.fromEntries(names.filter((name) => name.startsWith('outcome')).map((name) => [name, outcome]))
}

/**
 * Sets up a committee secretary whose role and seat were handed over from 1 March, and whose transfer was then
 * cancelled.
 */
async function cancelled(t: ExecutionContext) {
  const {deps, id, staff, governor} = await setUpAuditOffice(t, {today: '2027-01-15'})
  const home = id('สำนักงานจังหวัดมุกดาหาร')
  const officialId = await insertTestOfficial(deps, home, {firstName: 'มาลี'})
  const secretary = await staff('committee-secretary', 'มาลี', {officialId})
  await deps.db
    .updateTable('roleGrant')
    .set({toDay: '2027-12-31'})
    .where('accountId', '=', secretary.accountId)
    .execute()
  await staff(null, 'มานะ', {officialId: await insertTestOfficial(deps, home, {firstName: 'มานะ'})})
  const admin = await staff('administrator', 'ผู้ดูแล')
  const hr = await staff('hr-head', 'ฝ่ายบุคคล')
  const fromDay = '5/1/2570'
  const head = {kind: 'screening', name: 'คณะกลั่นกรอง', letter: '1/2569', establishedOn: fromDay}
  const committee = await postAndAssertAccepted(t, secretary, '/committees', {...head, unitId: id('จังหวัดมุกดาหาร')})
  await postAndAssertAccepted(t, secretary, `${committee}/members`, {
    way: 'official',
    capacity: 'secretary',
    officialId,
    fromDay,
  })
  const order = await recordOrderAndPutInForce(
    t,
    deps,
    hr.client,
    {kind: 'move-out', effectiveOn: '1/3/2570'},
    {officialId, otherOffice: 'นครพนม'},
  )
  const path = `/personnel/officials/${officialId}/handover`
  for (const who of [admin, secretary])
    await postAndAssertAccepted(t, who, path, {
      ...prefilledValues((await readPageJson(who, path)).form),
      successor: 'มานะ ใจดี',
    })
  async function confirm() {
    const grants = deps.db.selectFrom('roleGrant').select('id').where('awaitsSecond', '=', 1)
    const grant = await grants.orderBy('id', 'desc').executeTakeFirstOrThrow()
    await postAndAssertAccepted(t, governor, `/accounts/grants/${grant.id}/confirmation`, {version: '1'})
  }
  await confirm()
  await recordOrderAndPutInForce(t, deps, hr.client, {kind: 'cancel', number: '78', correctsOrderId: idFromPath(order)})
  return {deps, secretary, admin, hr, officialId, committee, path, confirm}
}

for (const today of ['2027-01-15', '2027-03-01', '2027-06-01'])
  test(`after a transfer is cancelled, a task remains until authorised users return the handed-over role and committee seat to the official (today: ${today})`, async (t) => {
    const {deps, secretary, admin, hr, officialId, committee, path, confirm} = await cancelled(t)
    deps.clock.today = () => today
    await scheduleJob(deps.db, {kind: 'personnel.hand-over'})
    await runJobs(deps)
    const hasTask = async ({client}: TestPersonWithClient) =>
      (await client.get('/')).text.includes(translator('th')('succession.task.undone'))
    const holders = async () =>
      (await listGrantsHeldOn(deps.db, 'committee-secretary', '2027-06-01')).map(({name, toDay}) => `${name} ${toDay}`)
    for (const who of [secretary, admin, hr]) t.true(await hasTask(who))
    t.true((await admin.client.get(path)).text.includes(`${path}/return`))
    t.is((await admin.client.get(`${path}/return`)).status, 200)
    const role = await choices(admin, path, 'back')
    await secretary.client.post(`${path}/return`, role)
    t.deepEqual(await holders(), ['มานะ 2027-12-31'])
    await postAndAssertAccepted(t, admin, `${path}/return`, role)
    t.deepEqual(await holders(), [])
    await confirm()
    t.deepEqual(await holders(), ['มาลี 2027-12-31'])
    t.true(await hasTask(hr))
    await postAndAssertAccepted(
      t,
      secretary,
      `${path}/return`,
      prefilledValues((await readPageJson(secretary, `${path}/return`)).form),
    )
    t.is((await loadRecordEvents(deps.db, 'Succession', officialId))[0]?.type, 'personnel.succession.returned')
    t.deepEqual(
      (await listCommitteeMembersOn(deps.db, [idFromPath(committee)], '2027-06-01')).map((each) => each.officialId),
      [officialId],
    )
    for (const who of [secretary, admin, hr]) t.false(await hasTask(who))
  })

for (const outcome of ['keep', 'returned'])
  test(`work handed over under an order that is later cancelled remains a task until its outcome is recorded as "${outcome}"`, async (t) => {
    const o = await setUpWorkHandoverOffice(t, {team: {dated: true}})
    const at = await o.order({kind: 'resign'})
    await o.send(o.chief, {successor: 'มานะ ใจดี'})
    await o.order({kind: 'cancel', number: '78', effectiveOn: '10/1/2570', correctsOrderId: idFromPath(at)}, null)
    await o.night('2027-06-01')
    t.is(await o.step(o.chief), 'undone')
    const settle = async (way: string) =>
      o.chief.post(`${o.path}/return`, await choices({client: o.chief}, o.path, way))
    t.is((await settle('back')).status, 422)
    const thing = o.deps.db.updateTable('submission').where('location', 'like', 'team %')
    for (const holder of [o.heir.id, 'somebody else']) {
      await thing.set({location: `team ${holder}`}).execute()
      t.regex((await settle('returned')).text, /thing-team · .*ยังไม่ได้คืนงานนี้ให้/)
    }
    if (outcome === 'returned') await thing.set({location: `team ${o.desk.official.id}`}).execute()
    t.is((await settle(outcome)).status, 303)
    t.is(await o.step(o.hr), undefined)
    const history = await loadRecordEvents(o.deps.db, 'Succession', o.desk.official.id)
    t.is(history[0]?.type === 'personnel.succession.upheld', outcome === 'keep')
  })

test('for a committee seat held by virtue of a position, the page says that the start date applies to the position, not to the current office holder', async (t) => {
  const {secretary, committee} = await cancelled(t)
  t.notRegex((await secretary.client.get(committee)).text, /เป็นกรรมการโดยตำแหน่ง/)
  await postAndAssertAccepted(t, secretary, `${committee}/members`, {
    way: 'post',
    capacity: 'chair',
    positionId: 'governor',
    fromDay: '5/1/2570',
  })
  t.regex((await secretary.client.get(committee)).text, /เป็นกรรมการโดยตำแหน่ง/)
})
