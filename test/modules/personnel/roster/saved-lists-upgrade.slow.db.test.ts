import test from 'ava'
import {sql} from 'kysely'
import {newId, pluckIds} from '#lib'
import {savedViewPath} from '#services/lists'
import {serve} from '../../../support/app.ts'
import {readAllRows} from '../../../support/pages/list-rows.ts'
import {signedInClient} from '../../../support/people.ts'
import {openReleasedDatabase, upgradeTestDatabase} from '../../../support/releases/released.ts'
import {lastReleasedFormat} from '../../../support/releases/released-formats.ts'
import {createApiClient, readAllPages} from '../../../support/services/tokens.ts'

test.serial('a staff list that a release saved has the same officials after the upgrade', async (t) => {
  const db = await openReleasedDatabase(t, lastReleasedFormat)
  const owner = await db
    .selectFrom('account')
    .select('id')
    .where('accountName', '=', 'hr-head')
    .executeTakeFirstOrThrow()
  const {id: unit} = await db
    .selectFrom('unit')
    .select('id')
    .where('name', '=', 'สำนักงานจังหวัดมุกดาหาร')
    .executeTakeFirstOrThrow()
  // Each stored form, with the parameters for which the API still applies the former meaning.
  const cases: [Record<string, string>, Record<string, string>?][] = [
    [{agency: unit, kind: 'ข้าราชการ', sex: 'หญิง'}],
    [
      {level: 'ชำนาญการ', ageFrom: '40', ageTo: '50'},
      {rank: 'ชำนาญการ', ageFrom: '40', ageTo: '50'},
    ],
    [
      {level: 'none', serviceTo: '8'},
      {rank: 'none', serviceTo: '8'},
    ],
    [{educationLevel: 'master', serviceFrom: '10', asOf: '2025-09-30'}],
    [{retiresOnFrom: '2026-10-01', retiresOnTo: '2029-09-30', status: 'all'}],
    [{status: 'พ้นจากราชการ'}],
    [{degree: 'ปริญญาโท', notTrainedSince: '2025-10-01', inLevelBefore: '2022-10-01'}],
    [{within: `unit=${unit}&q=นัก&level=ชำนาญการ&sort=positionSince`}, {unit, q: 'นัก', level: 'ชำนาญการ'}],
  ]
  const ids = cases.map(() => newId())
  for (const [at, [stored]] of cases.entries()) {
    const query = String(new URLSearchParams({...stored, columns: 'agency,age'}))
    await sql`insert into saved_list (id, account_id, name, query, recorded_at)
      values (${ids[at]}, ${owner.id}, ${`list ${at}`}, ${query}, '2026-01-01T00:00:00.000Z')`.execute(db)
  }

  const deps = await upgradeTestDatabase(db)
  const hr = await signedInClient(deps, await serve(t, deps), 'hr-head')
  const program = await createApiClient(hr, {areas: ['personnel'], access: 'read'})
  const saved = await db.selectFrom('savedList').selectAll().execute()
  const everybody = pluckIds(await db.selectFrom('official').select('id').execute())
  for (const [at, [stored, parameters = stored]] of cases.entries()) {
    const address = savedViewPath(saved.find(({id}) => id === ids[at]) ?? t.fail())
    const rows = await readAllRows(hr, address)
    const former = new URLSearchParams({status: 'in-service', ...parameters})
    t.true(rows.length > 0 && rows.length < everybody.length / 2, `${address} has ${rows.length} rows`)
    const pages = await readAllPages(program, `/personnel/officials?${former}`)
    t.deepEqual(rows.sort(), pages.flatMap(({items}) => pluckIds(items)).sort(), address)
    t.like((await hr.getJson(address)).json(), {
      title: `list ${at}`,
      columns: [{name: 'name'}, {name: 'agency'}, {name: 'age'}],
    })
  }
  for (const view of saved) t.is((await hr.get(savedViewPath(view))).status, 200, view.query)
})
