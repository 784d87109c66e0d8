import test from 'ava'
import type {Deps} from '#core'
import {newId} from '#lib'
import {findRootUnitId} from '#modules/compliance'
import {countDevelopmentNeeds} from '#modules/development/year/year.store.ts'
import {atWorkStatus, leftServiceStatus} from '#modules/personnel'
import {postAcceptedForm} from '../../support/modules/committee/meetings.ts'
import {
  courseInput,
  developmentRootPath,
  setUpOfficeWithReviewedAppraisal,
} from '../../support/modules/development/development.ts'
import {setUpPersonnelOrderOffice} from '../../support/modules/personnel/hr-desk.ts'

async function retire({db, clock}: Deps, officialId: string, goneOn: string) {
  const row = {officialId, pending: 0, recordedAt: clock.now()}
  const statuses = [
    {...row, id: newId(), validFrom: null, status: atWorkStatus},
    {...row, id: newId(), validFrom: goneOn, status: leftServiceStatus},
  ]
  await db.insertInto('officialStatus').values(statuses).execute()
  await db.updateTable('official').set({status: leftServiceStatus}).where('id', '=', officialId).execute()
}

for (const [goneOn, expected] of [
  ['2027-10-01', [1, 0]],
  ['2028-02-01', [1, 1]],
  ['2028-10-01', [1, 1]],
] as const)
  test(`an official who leaves on ${goneOn} still counts in the development needs of the years they served`, async (t) => {
    const {deps, official, tell} = await setUpOfficeWithReviewedAppraisal(t)
    await tell()
    await retire(deps, official.id, goneOn)
    const unitId = (await findRootUnitId(deps.db)) ?? ''
    const count = async (fiscalYear: number) =>
      (await countDevelopmentNeeds(deps.db, null, {unitId, fiscalYear}, '2029-01-10')).appraised
    t.deepEqual([await count(2570), await count(2571)], [...expected])
  })

test('a retired official’s course and plan can be recorded afterwards, but only for a year in which they served', async (t) => {
  const {deps, hr, official} = await setUpPersonnelOrderOffice(t)
  await retire(deps, official.id, '2026-10-01')
  const names = {names: 'สมชาย ใจดี'}
  for (const [day, year, status] of [
    ['30/9/2569', 2569, 303],
    ['1/10/2569', 2570, 422],
  ] as const) {
    const path = await postAcceptedForm(
      t,
      hr,
      `${developmentRootPath}/courses/new`,
      courseInput({startsOn: day, endsOn: day}),
    )
    t.is((await hr.post(`${path}/participants`, names)).status, status)
    t.is((await hr.post(`${developmentRootPath}/plans/new?year=${year}`, names)).status, status)
  }
})

test('a later move and retirement do not change the lists of a past year', async (t) => {
  const {deps, hr, named, treasury, official, page, inForce} = await setUpPersonnelOrderOffice(t)
  await postAcceptedForm(t, hr, `${developmentRootPath}/plans/new?year=2569`, {names: 'สมชาย ใจดี'})
  async function readYear() {
    const [plan] = (await page(`${developmentRootPath}/plans?year=2569`)).items
    const {post, agency} = await page(`${plan.href}/print`)
    const {items} = await page(`/duties/decorations?year=2569&view=reach&unit=${treasury}`)
    return {unit: plan.agency, post, agency, items}
  }
  const before = await readYear()
  t.is(before.items.length, 1)
  const toUnitId = named('สำนักงานจังหวัดมุกดาหาร').id
  await inForce({kind: 'relocate'}, {toUnitId, toPositionTitle: 'นิติกร', toPositionNumber: '99'})
  await deps.db.updateTable('individualPlan').set({unitId: toUnitId}).execute()
  await retire(deps, official.id, '2027-01-12')
  t.deepEqual(await readYear(), before)
})
