import test from 'ava'
import * as fc from 'fast-check'
import type {Actor, Role} from '#core'
import {newId} from '#lib'
import {type DocketAction, findReadableDocket, selectAccessibleDockets} from '#modules/integrity/docket/access.store.ts'
import {caseManagerRoles} from '#modules/integrity/docket/docket.ts'
import {testDay, testDeps} from '../../../support/app.ts'
import {seedTestUnits} from '../../../support/modules/personnel/units.ts'

const some = fc.constantFrom
const accounts = [newId(), newId(), newId()]
const officials = [newId(), newId(), newId()]
const somebody = {accountId: some(null, ...accounts), officialId: some(null, ...officials)}
const seldom = fc.constantFrom(null, null, null, '2027-01-01')

const duty = fc.record({
  ...somebody,
  duty: some('officer', 'investigator', 'reader'),
  untilOn: some(null, null, '2027-01-14', testDay, '2027-01-16'),
  endedOn: seldom,
  restedOn: seldom,
})
const bar = fc.record({...somebody, why: some('accused', 'named', 'kin', 'recused'), liftedReason: some(null, 'ชื่อพ้อง')})
const docket = fc.record({
  desk: some(null, ...caseManagerRoles),
  state: some('received', 'screening', 'inquiry', 'final'),
  isHere: some(true, true, true, false),
  duties: fc.array(duty, {maxLength: 4}),
  bars: fc.array(bar, {maxLength: 2}),
})
const mandate = fc.record({
  kind: some('delegated', 'acting-for'),
  office: some('governor', 'governor', 'head-of-office'),
  matters: some(null, ['discipline'], ['annual-audit-plan']),
})
const reader = fc.record({
  accountId: some(...accounts),
  officialId: some(null, ...officials),
  roles: fc.subarray<Role>([...caseManagerRoles, 'hr-officer', 'administrator', 'chief-auditor', 'front-office'], {
    maxLength: 3,
  }),
  mandates: fc.array(mandate, {maxLength: 2}),
})

type Value<A> = A extends fc.Arbitrary<infer V> ? V : never

/** An independent implementation of the docket access rules, to compare with the SQL filter. */
function mayPlainly(who: Value<typeof reader>, it: Value<typeof docket>, action: DocketAction): boolean {
  for (const {accountId, officialId, liftedReason} of it.bars) {
    const isHis = accountId === who.accountId || (officialId !== null && officialId === who.officialId)
    if (isHis && liftedReason === null) return false
  }
  if (it.isHere && it.desk !== null && who.roles.includes(it.desk)) return true
  const standsIn = who.mandates.some(
    ({kind, office, matters}) =>
      office === 'governor' && (matters ? matters[0] === 'discipline' : kind === 'acting-for'),
  )
  const commands = who.roles.includes('governor') || standsIn
  if (action === 'read' && commands && it.isHere && it.state !== 'received') return true
  const needed = {
    read: ['officer', 'investigator', 'reader'],
    inquire: ['officer', 'investigator'],
    edit: ['officer'],
    assign: [''],
  }
  return it.duties.some(
    ({accountId, duty, untilOn, endedOn, restedOn}) =>
      accountId === who.accountId &&
      needed[action].includes(duty) &&
      !endedOn &&
      !restedOn &&
      (untilOn ?? testDay) >= testDay,
  )
}

test('the SQL filter matches the reference implementation for any roles, mandates, assignments and exclusions', async (t) => {
  const deps = await testDeps(t)
  const {db} = deps
  const {named} = await seedTestUnits(deps)
  const province = named('จังหวัดมุกดาหาร').id
  const elsewhere = named('สำนักงานคลังจังหวัดมุกดาหาร').id
  const all = (await fc.sample(docket, {numRuns: 80, seed: 56})).map((each) => ({...each, id: newId()}))
  const recorded = {recordedAt: deps.clock.now(), recordedByName: '-'}
  const usual = {
    ...recorded,
    kind: 'complaint',
    channel: 'letter',
    category: 'other',
    anonymous: 0,
    version: 1,
  } as const
  const written = {receivedOn: testDay, title: '-', what: '-'}
  const rows = all.map(({id, desk, state, isHere}, at) => ({
    ...usual,
    ...written,
    id,
    desk,
    state,
    reference: String(at),
    unitId: isHere ? province : elsewhere,
  }))
  await db.insertInto('docket').values(rows).execute()
  const within = <Row>(of: (each: (typeof all)[number]) => Row[]) =>
    all.flatMap((each) => of(each).map((row) => ({...row, ...recorded, id: newId(), docketId: each.id, name: '-'})))
  await db
    .insertInto('docketDuty')
    .values(within(({duties}) => duties))
    .execute()
  await db
    .insertInto('docketBar')
    .values(within(({bars}) => bars))
    .execute()

  const agrees = fc.property(reader, some(...all), async (who, one) => {
    const actor: Actor = {
      ...who,
      kind: 'account',
      name: '-',
      grants: who.roles.map((role) => ({
        id: role,
        role,
        scopeKind: 'unit',
        scopeId: province,
        from: testDay,
        to: null,
      })),
      mandates: who.mandates.map((each, at) => ({
        ...each,
        matters: each.matters && [...each.matters],
        id: String(at),
        position: '-',
        limit: null,
        agencyIds: [province],
      })),
    }
    const ability = await deps.abilityOf(actor)
    const known = await findReadableDocket(db, ability, one.id)
    for (const action of ['read', 'inquire', 'edit', 'assign'] as const) {
      const listed = await selectAccessibleDockets(db, ability, action).select('id').orderBy('id').execute()
      t.deepEqual(
        listed.map(({id}) => id),
        all.flatMap((each) => (mayPlainly(who, each, action) ? each.id : [])),
      )
      t.is(action === 'read' ? known !== undefined : (known?.allowed[action] ?? false), mayPlainly(who, one, action))
    }
  })
  await fc.assert(agrees, {numRuns: 80, seed: 57})
})
