// Somebody in the example province acts for the head of an office: today and the next few days, and once before.

import {type Caller, type Deps, transact} from '#core'
import {recordOrder} from '#modules/personnel/order/draft/draft.actions.ts'
import {applyOrder} from '#modules/personnel/order/effect/effect.actions.ts'
import {addLine, withinOffice} from '#modules/personnel/order/line/line.actions.ts'
import {enforceRecorded} from '#modules/personnel/order/order.actions.ts'
import {actorNamed} from '#services/accounts'
import {confirmMandate} from '#services/mandates'
import {addDays, buddhistOffset, type Day, yearOf} from '#thai'

type Stands = {officialId: string; unitId: string; provinceId: string}

export async function actingDemo(deps: Deps, caller: Caller, stands: Stands): Promise<void> {
  const today = deps.clock.today()
  await actsFor(deps, caller, stands, {from: addDays(today, -40), to: addDays(today, -31), number: '31'})
  await actsFor(deps, caller, stands, {from: addDays(today, -1), to: addDays(today, 3), number: '32'})
  const actor = await actorNamed(deps, 'governor')
  const governor = {...caller, actor, ability: await deps.abilityOf(actor)}
  const waiting = await deps.db.selectFrom('mandate').select('id').where('unitId', '=', stands.unitId).execute()
  for (const {id} of waiting) await transact(deps, governor, (tx) => confirmMandate(tx, id, {version: 1}))
}

type Period = {from: Day; to: Day; number: string}

const actsFor = (deps: Deps, caller: Caller, {officialId, unitId, provinceId}: Stands, period: Period) =>
  transact(deps, caller, async (tx) => {
    const orderedOn = addDays(period.from, -2)
    const id = await recordOrder(tx, deps, provinceId, {
      kind: 'act-for',
      subject: 'ให้ข้าราชการรักษาราชการแทนคลังจังหวัด',
      effectiveOn: period.from,
      cites: null,
      correctsOrderId: null,
      secret: false,
      issuer: 'กรมบัญชีกลาง',
      number: period.number,
      numberYear: yearOf(orderedOn) + buddhistOffset,
      orderedOn,
      signedByName: 'อธิบดีกรมบัญชีกลาง',
      signedByPost: 'อธิบดีกรมบัญชีกลาง',
    })
    const input = await withinOffice(tx, deps, {
      officialId,
      toUnitId: unitId,
      office: 'unit-head',
      position: 'นักวิชาการคลังชำนาญการ',
      untilOn: period.to,
      matters: [],
      limit: null,
      agencies: [],
      consent: false,
    })
    await addLine(tx, id, input)
    await enforceRecorded(tx, deps, id, {version: 1})
    await applyOrder(tx, id)
  })
