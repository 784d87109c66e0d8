import test from 'ava'
import {serve} from '../../../support/app.ts'
import {createTestPerson} from '../../../support/people.ts'
import {openReleasedDatabase, upgradeTestDatabase} from '../../../support/releases/released.ts'

test('the upgrade hides existing matters from the people they mention, and existing handovers keep their first receipt date', async (t) => {
  const db = await openReleasedDatabase(t, 2)
  const matters = await db.selectFrom('matter').selectAll().orderBy('id').execute()
  const closed = matters.filter(({state}) => state === 'closed')
  const [bribe, plain, fromHr] = closed.map(({id}) => id) as [string, string, string]
  const unsorted = matters.find(({state}) => state === 'new')?.id ?? ''
  await db.updateTable('matter').set({recordedByName: 'ผู้ร้อง'}).where('id', '=', unsorted).execute()
  await db.updateTable('matter').set({what: 'ผู้ว่าฯ รับเงิน 200,000 บาท'}).where('id', '=', bribe).execute()
  const docket = await db.selectFrom('docket').selectAll().where('channel', '=', 'letter').executeTakeFirstOrThrow()
  const recorded = {recordedAt: docket.recordedAt, recordedByName: 'ทดสอบ'}
  await db
    .insertInto('handover')
    .values({id: fromHr, matterId: fromHr, docketId: docket.id, cameOn: docket.receivedOn, ...recorded})
    .execute()

  const deps = await upgradeTestDatabase(db)
  const nobody = await serve(t, deps)
  const governor = nobody.as((await createTestPerson(deps, {roles: ['governor'], unitId: docket.unitId})).cookie)
  const officer = nobody.as((await createTestPerson(deps, {roles: ['centre-officer'], unitId: docket.unitId})).cookie)
  const pages = [bribe, unsorted, plain].map((id) => `/damrongtham/matters/${id}`)
  const statuses = (who: typeof nobody) => Promise.all(pages.map(async (page) => (await who.get(page)).status))
  t.deepEqual(await statuses(governor), [404, 404, 200])
  t.deepEqual(await statuses(officer), [200, 200, 200])
  t.regex((await officer.get(pages[2] ?? '')).text, /ยังไม่ได้ระบุว่าเกี่ยวข้องกับผู้ใด/)

  const came = await db.selectFrom('matter').select('firstReceivedOn').where('id', '=', fromHr).executeTakeFirst()
  t.is(came?.firstReceivedOn, docket.receivedOn)
  const steps = await db.selectFrom('docketStep').select(['details', 'said']).where('kind', '=', 'taken-over').execute()
  t.true(steps.length > 0)
  for (const {details, said} of steps) t.true(said.includes(`"day":"${JSON.parse(details).centreOn}"`))
})
