import test from 'ava'
import type {Role} from '#core'
import {setUpOfficeForLeaveTests} from '../../support/modules/personnel/leave.ts'
import {insertTestOfficial} from '../../support/modules/personnel/officials.ts'
import {readPageModel} from '../../support/modules/salary/salary.ts'

const path = '/duties/development/training'

test('training is listed only for those who may read it in the files, and unknown hours are not 0', async (t) => {
  const {deps, id, as, named, province, clerk, head, self} = await setUpOfficeForLeaveTests(t)
  const health = named('สำนักงานสาธารณสุขจังหวัดมุกดาหาร').id
  const inProvince = (role: Role) => as({roles: [role], unitId: province})
  const [hr, governor] = [await inProvince('hr-head'), await inProvince('governor')]
  for (const [who, hours] of [
    [id, '6'],
    [await insertTestOfficial(deps, health), ''],
  ] as const) {
    const entry = {course: 'งานสารบรรณ', trainingKind: 'course', validFrom: '2/11/2569', hours}
    t.is((await hr.post(`/personnel/officials/${who}/entries/training`, entry)).status, 303)
  }
  t.like((await readPageModel(governor, `${path}?countBy=agency&measure=sum:hours`)).summary.lines, [
    {cells: [{value: 1}, {value: 6}]},
    {key: health, cells: [{value: 1}, {value: null}]},
  ])
  t.like((await readPageModel(clerk, path)).items, {length: 1, 0: {hours: 6}})
  for (const client of [head, self, await inProvince('auditor')])
    for (const each of [path, '/duties/decorations/awarded']) t.is((await client.get(each)).status, 404, each)
  t.is((await governor.get(`${path}/export.xlsx`)).status, 403)
})
