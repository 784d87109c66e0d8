import test from 'ava'
import {modules} from '#app/modules.ts'
import {unitDirectory} from '#modules/personnel'
import {leaveRecordsPath} from '#modules/personnel/leave/leave.ts'
import {movementsPath} from '#modules/personnel/movement/movement.ts'
import {addDays, formatDay} from '#thai'
import {serve} from '../../../support/app.ts'
import {createSeededTestDeps, exampleProvince} from '../../../support/example.ts'
import {insertTestLeave} from '../../../support/modules/personnel/leave.ts'
import {readPageModel} from '../../../support/modules/salary/salary.ts'
import {signedInClient} from '../../../support/people.ts'

test('a merger leaves the training, decorations, movements and leave of earlier days with the agency of the time', async (t) => {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const hr = await signedInClient(deps, await serve(t, deps), 'hr-head')
  const units = [...(await unitDirectory(deps.db)).values()]
  const [health, treasury] = ['สำนักงานสาธารณสุขจังหวัด', 'สำนักงานคลังจังหวัด'].map(
    (name) => units.find((unit) => unit.name.startsWith(name))!,
  )
  const groupIds = units.filter(({id, officeId}) => officeId === health!.id && id !== officeId).map(({id}) => id)
  const inGroups = deps.db.selectFrom('official').select('id').where('unitId', 'in', groupIds)
  const eve = addDays(deps.clock.today(), -1)
  await insertTestLeave(deps, (await inGroups.executeTakeFirstOrThrow()).id, ['sick', addDays(eve, -7), eve])
  const development = (await modules.find(({name}) => name === 'development')?.lists?.()) ?? []
  const fileEntryPaths = ['development.reports.byAgency', 'decoration.reports.byClass'].map(
    (report) => development.find(({reports}) => reports?.some(({title}) => title === report))?.path,
  )
  const addresses = [
    ...[...fileEntryPaths, movementsPath, leaveRecordsPath].map((path) => `${path}?countBy=agency`),
    `${movementsPath}?countBy=agency&moves=all&unit=${health!.id}`,
    `${leaveRecordsPath}?countBy=agency&unit=${health!.id}`,
  ]
  async function readCounts(address: string) {
    const lines: {key: string; count: number}[] = (await readPageModel(hr, address)).summary?.lines ?? []
    return [health, treasury].map((unit) => lines.find(({key}) => key === unit?.id)?.count ?? 0)
  }
  const before = await Array.fromAsync(addresses, readCounts)
  for (const [index, address] of addresses.entries()) t.truthy(before[index]?.[0], address)

  const merger = {
    intoId: treasury!.id,
    since: formatDay(deps.clock.today(), 'th', 'numeric'),
    version: String(health!.version),
  }
  t.is((await hr.post(`/personnel/units/${health!.id}/merger`, merger)).status, 303)
  for (const [index, address] of addresses.entries()) t.deepEqual(await readCounts(address), before[index], address)
})
