import test from 'ava'
import {sqlTrue} from '#core'
import {newId} from '#lib'
import {mayHaveDirected, streamCareers} from '#modules/personnel'
import {setUpPersonnelOrderOffice} from '../../support/modules/personnel/hr-desk.ts'
import {postOfficialCorrection} from '../../support/modules/personnel/official-form.ts'

test('careers leave out former officials and earlier salaries unless the caller needs them', async (t) => {
  const {deps, hr, official} = await setUpPersonnelOrderOffice(t)
  const {db} = deps
  const ofOfficial = db.selectFrom('officialSalary').selectAll().where('officialId', '=', official.id)
  const first = await ofOfficial.executeTakeFirstOrThrow()
  await db
    .insertInto('officialSalary')
    .values({...first, id: newId(), validFrom: '2027-01-05', salary: 9_000_000})
    .execute()
  await postOfficialCorrection(hr, official.id, {
    status: 'พ้นจากราชการ',
    statusSince: '10/1/2570',
    statusManner: 'change',
  })
  async function listSalaries(on: string | undefined, formerIds: string[], needsHistory: boolean) {
    const needs = {formerIds: new Set(formerIds), needsPayHistory: () => needsHistory}
    const [career] = await Array.fromAsync(await streamCareers(db, sqlTrue, [official.id], on, needs))
    return career?.pay.map(({salary}) => salary)
  }
  t.is(await listSalaries(undefined, [], true), undefined)
  t.is(await listSalaries('2027-01-10', [], true), undefined)
  t.deepEqual(await listSalaries('2027-01-09', [], true), [9_000_000, first.salary])
  t.deepEqual(await listSalaries('2027-01-04', [], false), [first.salary])
  t.deepEqual(await listSalaries(undefined, [official.id], false), [9_000_000])
})

test('an official may have directed a unit only in a period that overlaps a managerial posting', async (t) => {
  const {deps, official} = await setUpPersonnelOrderOffice(t)
  const {db} = deps
  const ofOfficial = db.selectFrom('officialPosting').selectAll().where('officialId', '=', official.id)
  const first = await ofOfficial.executeTakeFirstOrThrow()
  await db
    .insertInto('officialPosting')
    .values([
      {...first, id: newId(), validFrom: '2027-01-05', positionType: 'อำนวยการ', positionLevel: 'ต้น'},
      {...first, id: newId(), validFrom: '2027-01-10'},
    ])
    .execute()
  t.false(await mayHaveDirected(db, official.id, '2027-01-01', '2027-01-04'))
  t.true(await mayHaveDirected(db, official.id, '2027-01-01', '2027-01-05'))
  t.true(await mayHaveDirected(db, official.id, '2027-01-09', '2027-01-15'))
  t.false(await mayHaveDirected(db, official.id, '2027-01-10', '2027-01-15'))
})
