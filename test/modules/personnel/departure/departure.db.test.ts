import test from 'ava'
import * as fc from 'fast-check'
import {newId} from '#lib'
import {
  atWorkStatus,
  firstOfficeTransferDateSql,
  isOutOfServiceOn,
  leftServiceStatus,
  listOfficeTransferDates,
  loadLastServiceDayLookup,
  loadServiceTimeline,
  outOfServiceCondition,
  suspendedStatus,
} from '#modules/personnel'
import {setUpPersonnelOrderOffice} from '../../../support/modules/personnel/hr-desk.ts'

const days = ['2026-10-01', '2026-10-02', '2026-10-03', '2026-10-04']

test('SQL queries and in-memory functions agree on who is out of service and who has moved, for any personnel history', async (t) => {
  const {deps, official, named, province} = await setUpPersonnelOrderOffice(t)
  const {db} = deps
  const agency = await db
    .selectFrom('unit')
    .selectAll()
    .where('id', '=', named('สำนักงานจังหวัดมุกดาหาร').id)
    .executeTakeFirstOrThrow()
  const under = (parentId: string) => ({
    ...agency,
    id: newId(),
    name: newId(),
    abbreviation: null,
    parentId,
    reportsToId: parentId,
  })
  const group = under(agency.id)
  const section = under(group.id)
  const merged = {...under(province), closedOn: '2026-10-03'}
  const added = [group, section, under(section.id), {...under(agency.id), reportsToId: merged.id}]
  await db
    .insertInto('unit')
    .values([merged, ...added])
    .execute()
  const unit = fc.constantFrom(agency, merged, ...added)
  const posting = await db.selectFrom('officialPosting').selectAll().executeTakeFirstOrThrow()
  const {officialId, recordedAt} = posting
  const change = fc.record({
    validFrom: fc.constantFrom(null, ...days),
    supersededAt: fc.constantFrom(null, null, null, recordedAt),
    pending: fc.constantFrom(0, 1),
    status: fc.constantFrom(atWorkStatus, leftServiceStatus, suspendedStatus),
    unit,
  })
  const property = fc.property(fc.array(change, {maxLength: 7}), unit, async (changes, awayFrom) => {
    await db.deleteFrom('officialPosting').execute()
    await db.deleteFrom('officialStatus').execute()
    for (const {status, unit, ...dated} of changes) {
      const row = {...dated, id: newId(), officialId, recordedAt}
      await db
        .insertInto('officialPosting')
        .values({...posting, ...row, unitId: unit.id})
        .execute()
      await db
        .insertInto('officialStatus')
        .values({...row, status})
        .execute()
    }
    const timeline = await loadServiceTimeline(db, official.id, 'recorded')
    for (const since of ['2026-09-30', ...days]) {
      const {out, moved, away} = await db
        .selectFrom('official')
        .select([
          outOfServiceCondition(officialId, since).as('out'),
          firstOfficeTransferDateSql(officialId, since).as('moved'),
          firstOfficeTransferDateSql(officialId, since, awayFrom.id).as('away'),
        ])
        .executeTakeFirstOrThrow()
      if (Boolean(Number(out)) !== isOutOfServiceOn(timeline, since)) return false
      if (moved !== (listOfficeTransferDates(timeline, {since})[0] ?? null)) return false
      if (away !== (listOfficeTransferDates(timeline, {since, awayFrom})[0] ?? null)) return false
    }
    return true
  })
  await t.notThrowsAsync(fc.assert(property, {seed: 2570, numRuns: 60}))
})

test('a future secondment yields two upcoming moves, out and back, and does not end the official’s service in the home unit', async (t) => {
  const {deps, official, named, treasury, inForce} = await setUpPersonnelOrderOffice(t)
  await inForce(
    {kind: 'second', effectiveOn: '1/3/2570'},
    {toUnitId: named('สำนักงานจังหวัดมุกดาหาร').id, untilOn: '31/3/2570'},
  )
  t.deepEqual(listOfficeTransferDates(await loadServiceTimeline(deps.db, official.id, 'expected')), [
    '2027-03-01',
    '2027-04-01',
  ])
  t.deepEqual(listOfficeTransferDates(await loadServiceTimeline(deps.db, official.id, 'recorded')), [])
  const lastDayOf = await loadLastServiceDayLookup(deps.db, [official.id])
  t.is(lastDayOf(official.id, treasury), lastDayOf(official.id, null))
})
