import {spawn} from 'node:child_process'
import {once} from 'node:events'
import {fileURLToPath} from 'node:url'
import test from 'ava'
import {openDatabase, transact} from '#core'
import {draftOrderFromExternalOriginal} from '#modules/personnel/order/draft/draft.actions.ts'
import {applyOrders} from '#modules/personnel/order/effect/effect.actions.ts'
import {addOrderLine} from '#modules/personnel/order/line/line.actions.ts'
import {putRecordedOrderInForce} from '#modules/personnel/order/order.actions.ts'
import type {JobRun} from '#services/jobs'
import {depsWithDatabase} from '../../../../support/app.ts'
import {consoleCaller} from '../../../../support/console.ts'
import {freshDatabaseUrl} from '../../../../support/database.ts'
import {insertOfficialFromForm} from '../../../../support/modules/personnel/official-form.ts'
import {orderHeadingInput, orderLineInput} from '../../../../support/modules/personnel/orders.ts'
import {treasuryOfficeName} from '../../../../support/modules/personnel/personnel-file.ts'
import {insertExampleUnits} from '../../../../support/modules/personnel/province.ts'
import {createTestPerson} from '../../../../support/people.ts'

test('a process killed while applying an order writes nothing, and the next run applies the order once', async (t) => {
  t.timeout(120_000)
  const url = await freshDatabaseUrl()
  const db = openDatabase(url)
  t.teardown(() => db.destroy())
  const deps = depsWithDatabase(db)
  const {id, units} = await insertExampleUnits(deps)
  const provinceId = units[0]?.provinceId ?? ''
  const hr = await createTestPerson(deps, {roles: ['hr-head'], unitId: provinceId})
  const officials = [
    await insertOfficialFromForm(deps, 1, id(treasuryOfficeName)),
    await insertOfficialFromForm(deps, 2, id(treasuryOfficeName)),
  ]
  await transact(deps, hr.caller, async (tx) => {
    const orderId = await draftOrderFromExternalOriginal(tx, deps, provinceId, orderHeadingInput())
    for (const official of officials)
      await addOrderLine(tx, orderId, orderLineInput(official.id, {toSalary: 3_000_000}))
    await putRecordedOrderInForce(tx, deps, orderId, {version: 1})
  })
  const seen = async () => ({
    orders: (await db.selectFrom('personnelOrder').select('state').execute()).map(({state}) => state),
    pay: (await db.selectFrom('official').select('salary').orderBy('id').execute()).map(({salary}) => salary),
    rows: (await db.selectFrom('officialSalary').select('id').execute()).length,
    told: (await db.selectFrom('event').select('id').where('type', '=', 'personnel.order.applied').execute()).length,
  })
  const before = {orders: ['in-force'], pay: [2_547_000, 2_547_000], rows: 2, told: 0}
  const program = fileURLToPath(new URL('../../../../support/modules/personnel/killed-order.ts', import.meta.url))
  const child = spawn(process.execPath, [program, url], {stdio: ['ignore', 'pipe', 'inherit']})
  await once(child.stdout, 'data')
  t.deepEqual(await seen(), before, 'written, and told to nobody')
  child.kill('SIGKILL')
  await once(child, 'exit')
  t.deepEqual(await seen(), before)
  const run = {caller: await consoleCaller(deps), signal: new AbortController().signal} as JobRun
  await applyOrders(deps, run)
  await applyOrders(deps, run)
  t.deepEqual(await seen(), {orders: ['applied'], pay: [3_000_000, 3_000_000], rows: 4, told: 1})
})
