import test from 'ava'
import * as fc from 'fast-check'
import {can, roles, visible} from '#core'
import {newId} from '#lib'
import type {AppraisalTable} from '#modules/performance/appraisal/tables.ts'
import {testDeps} from '../../../support/app.ts'
import {insertTestOfficial} from '../../../support/modules/personnel/officials.ts'
import {insertExampleUnits} from '../../../support/modules/personnel/province.ts'
import {createTestPerson} from '../../../support/people.ts'

const places = ['จังหวัดมุกดาหาร', 'สำนักงานจังหวัดมุกดาหาร', 'สำนักงานคลังจังหวัดมุกดาหาร']
const states = ['under-way', 'scored', 'forwarded', 'reviewed', 'told', 'acknowledged'] as const
const actions = ['read', 'edit', 'review', 'transcribe', 'witness', 'develop', 'acknowledge', 'grieve'] as const

test('lists contain exactly the appraisals and results that each user may read, for generated appraisals in every status', async (t) => {
  const deps = await testDeps(t)
  const {id} = await insertExampleUnits(deps)
  const units = places.map(id)
  const people: string[] = []
  for (let count = 0; count < 4; count += 1) people.push(await insertTestOfficial(deps, units[count % 3] ?? ''))
  const someone = fc.option(fc.constantFrom(...people), {nil: null})
  const office = fc.option(fc.constant('governor' as const), {nil: null})
  const generated = fc.record({
    officialId: fc.constantFrom(...people),
    unitId: fc.constantFrom(...units),
    assessorId: someone,
    assessorOffice: office,
    reviewerId: someone,
    reviewerOffice: office,
    upperId: someone,
    upperOffice: office,
    state: fc.constantFrom(...states),
  })
  const rows = (await fc.sample(generated, {numRuns: 240, seed: 11})).map(
    (made): AppraisalTable => ({
      id: newId(),
      roundId: newId(),
      positionTitle: null,
      positionLevel: null,
      onProbation: 0,
      resultsWeight: 7000,
      behaviourWeight: 3000,
      resultsScore: 8000,
      behaviourScore: 8000,
      score: 8000,
      grade: 'ดีมาก',
      scoredAt: null,
      toldOn: null,
      acknowledgedOn: null,
      refusalWitness: null,
      refusalReason: null,
      recordedAt: deps.clock.now(),
      recordedByName: 'ผู้ทดสอบ',
      version: 1,
      ...made,
    }),
  )
  const {db} = deps
  const round = {
    unitId: units[0] ?? '',
    staffKind: 'ข้าราชการ',
    fiscalYear: 2570,
    startsOn: '2026-10-01',
    endsOn: '2027-03-31',
    method: 'วิธี',
    resultsWeight: 7000,
    behaviourWeight: 3000,
    probationResultsWeight: 5000,
    probationBehaviourWeight: 5000,
    bands: '[]',
    competencies: '{}',
    lateLimit: null,
    agreedBy: '2026-10-31',
    scoredBy: '2027-04-10',
    reviewedBy: '2027-04-17',
    acknowledgedBy: '2027-04-30',
    state: 'open' as const,
    decisionId: null,
    approvedOn: null,
    announcedOn: null,
    announcementNumber: null,
    openedAt: null,
    toldOn: null,
    recordedAt: deps.clock.now(),
    recordedByName: 'ผู้ทดสอบ',
    version: 1,
  }
  for (const [at, {roundId}] of rows.entries())
    await db
      .insertInto('appraisalRound')
      .values({...round, id: roundId, number: at})
      .execute()
  await db.insertInto('appraisal').values(rows).execute()
  const readers = [
    ...people.slice(0, 2).map((officialId) => ({officialId, roles: [], unitId: null})),
    ...roles.flatMap((role) =>
      places.map((place) => ({officialId: null, roles: [role], unitId: role === 'administrator' ? null : id(place)})),
    ),
    {officialId: people[3] ?? null, roles: ['hr-head' as const], unitId: units[0] ?? null},
    {officialId: people[2] ?? null, roles: ['unit-head' as const], unitId: units[2] ?? null},
  ]
  for (const reader of readers) {
    const {ability} = (await createTestPerson(deps, reader)).caller
    for (const [subject, action] of [
      ...actions.map((each) => ['Appraisal', each] as const),
      ['AppraisalResult', 'read'] as const,
    ]) {
      const listed = await db
        .selectFrom('appraisal')
        .select('id')
        .where(visible(ability, action, subject, 'appraisal'))
        .execute()
      const allowed = rows.filter((row) => can(ability, action, subject, row)).map((row) => row.id)
      t.deepEqual(listed.map((row) => row.id).sort(), allowed.sort(), `${action} ${subject} ${JSON.stringify(reader)}`)
    }
    const own = rows.filter((row) => row.officialId === reader.officialId)
    for (const row of own) {
      t.is(can(ability, 'read', 'AppraisalResult', row), row.state === 'told' || row.state === 'acknowledged')
      for (const action of ['edit', 'review', 'transcribe', 'witness'] as const)
        t.false(can(ability, action, 'Appraisal', row))
    }
  }
  const sees = async (role: (typeof roles)[number]) => {
    const {ability} = (
      await createTestPerson(deps, {roles: [role], unitId: role === 'administrator' ? null : (units[0] ?? null)})
    ).caller
    return rows.some((row) => can(ability, 'read', 'Appraisal', row) || can(ability, 'read', 'AppraisalResult', row))
  }
  const seeing: string[] = []
  for (const role of roles) if (await sees(role)) seeing.push(role)
  t.deepEqual(seeing, ['governor', 'hr-head', 'hr-officer', 'unit-head'])
})
