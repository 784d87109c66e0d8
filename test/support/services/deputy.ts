// Gives a deputy governor the authority to sign for the governor.
import type {Deps, MandateKind} from '#core'
import {newId} from '#lib'
import {createTestPerson} from '../people.ts'

type Order = {kind: MandateKind; fromDay?: string; toDay?: string; matters?: string[]; agencies?: string[]}

export const deputyName = 'นายปิติ รองดี'

/** The lines under the deputy's signature, without the governor's position. */
export const deputySignature = (kind: 'delegated' | 'acting-for'): string[] => [
  `(${deputyName})`,
  `รองผู้ว่าราชการจังหวัด ${kind === 'delegated' ? 'ปฏิบัติราชการแทน' : 'รักษาราชการแทน'}`,
]

/** Creates a deputy governor with these orders, and returns the value that chooses the deputy in a form. */
export async function insertDeputyWithMandates(deps: Deps, ...orders: Order[]): Promise<string> {
  const province = await deps.db
    .selectFrom('unit')
    .select('id')
    .where('kind', '=', 'province')
    .executeTakeFirstOrThrow()
  const {accountId} = await createTestPerson(deps, {roles: ['deputy-governor'], unitId: province.id, name: deputyName})
  for (const {kind, fromDay = '2020-01-01', toDay = null, matters, agencies = [province.id]} of orders)
    await deps.db
      .insertInto('mandate')
      .values({
        id: newId(),
        kind,
        office: 'governor',
        accountId,
        position: 'รองผู้ว่าราชการจังหวัด',
        matters: matters ? JSON.stringify(matters) : null,
        unitId: province.id,
        agencies: JSON.stringify(agencies),
        fromDay,
        toDay,
        orderNumber: 'คำสั่งจังหวัด ที่ 1/2563',
        orderedOn: fromDay,
        recordedByName: 'หน้าห้อง',
        recordedAt: deps.clock.now(),
        awaitsSecond: 0,
        version: 1,
      })
      .execute()
  return `governor.${accountId}`
}
