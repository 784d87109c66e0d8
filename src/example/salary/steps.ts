import type {Deps} from '#core'
import {beginRound, setConditions} from '#modules/salary/round/round.actions.ts'
import {ownProvince, rounds} from '#modules/salary/round/round.store.ts'
import {roundsThatCanBegin} from '#modules/salary/round/round.ts'
import {salaryTables} from '#modules/salary/table/salary-table.store.ts'
import {payGroups, shippedBases} from '#modules/salary/table/salary-table.ts'
import {addMonths, type Day} from '#thai'
import {actingOn} from '../acting.ts'

export const confirmedTable = (deps: Deps) =>
  actingOn(deps, addMonths(deps.clock.today(), -9))('hr-head', async (tx) =>
    salaryTables.add(tx, 'edit', {
      unitId: (await ownProvince(tx.db, tx.ability)).id,
      validFrom: '2017-10-01',
      source: 'ตารางของรอบ 1 ตุลาคม 2560 (ขั้นสูงของพนักงานราชการเป็นตัวเลขสมมติ)',
      levels: JSON.stringify(shippedBases.levels),
      groupMaxima: JSON.stringify(Object.fromEntries(payGroups.map((group, at) => [group, (30 + at * 10) * 100_000]))),
    }),
  )

/** The latest round of this kind of staff that can begin on that day, with HR's statements. */
export const begun = (deps: Deps, day: Day, staffKind: string): Promise<string> =>
  actingOn(deps, day)('hr-head', async (tx, then) => {
    const key = roundsThatCanBegin(day).find((each) => each.staffKind === staffKind)
    if (!key) throw new Error(`no round of ${staffKind}`)
    const id = await beginRound(tx, then, (await ownProvince(tx.db, tx.ability)).id, key)
    const {limitsWrittenOn, leaveTimesLimit, lateTimesLimit, committeeId, version} = await rounds.locked(tx, id, null)
    const limits = {limitsWrittenOn, leaveTimesLimit, lateTimesLimit}
    await setConditions(tx, then, id, {...limits, committeeId, postsDeclared: 1, conductDeclared: 1}, version)
    return id
  })
