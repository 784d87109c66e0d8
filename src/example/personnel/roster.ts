// The offices' telephones in the directory, and a list that an HR officer keeps.
import {type Caller, type Deps, transact} from '#core'
import {saveList} from '#modules/personnel/roster/roster.actions.ts'
import {allUnits, unitRows} from '#modules/personnel/unit/unit.store.ts'
import {isGroup} from '#modules/personnel/unit/unit-kind.ts'

export async function rosterDemo(deps: Deps, caller: Caller): Promise<void> {
  // the last office has not told its number yet
  const offices = (await allUnits(deps.db)).filter((unit) => !isGroup(unit)).slice(0, -1)
  await transact(deps, caller, async (tx) => {
    for (const [at, unit] of offices.entries())
      await unitRows.change(tx, unit, {phone: `0 4200 0${100 + at}`}, 'corrected', {unitId: unit.id})
    await saveList(tx, 'อายุ 55 ปีขึ้นไป', 'ageFrom=55&columns=positionTitle,agency,age,service,retiresOn')
  })
}
