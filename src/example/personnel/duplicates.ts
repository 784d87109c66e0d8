// Somebody who came back and got a second file, which waits to be merged; and a trial file that was voided.
import {type Deps, transact} from '#core'
import {officialOf} from '#modules/personnel'
import {voidFile} from '#modules/personnel/duplicate/duplicate.actions.ts'
import {storedValues} from '#modules/personnel/official/change/index.ts'
import {createOfficial} from '#modules/personnel/official/official.actions.ts'
import {visibleOfficial} from '#modules/personnel/official/official-file.store.ts'
import {actorNamed} from '#services/accounts'
import {addMonths} from '#thai'

export async function duplicatesDemo(deps: Deps): Promise<void> {
  const actor = await actorNamed(deps, 'hr-head')
  const caller = {actor, ability: await deps.abilityOf(actor), address: null, requestId: null}
  const found = await officialOf(deps.db, deps.keys, '9490613660561')
  const row = await visibleOfficial(deps.db, caller.ability, found?.id ?? '')
  if (!row) throw new Error('the example workbook is not the one these files are for')
  const {title, firstName, surname, birthDate, unitId} = storedValues(row, 'th')
  const earlier = {
    ...{title, firstName, surname, birthDate, unitId},
    nationalId: '9490600000010',
    personnelType: 'พนักงานราชการ',
    positionTitle: 'เจ้าพนักงานธุรการ',
    enteredOn: addMonths(row.enteredOn, -12),
    status: 'พ้นจากราชการ',
    unusualConfirmed: 'yes',
  } as Record<string, string>
  await transact(deps, caller, (tx) => createOfficial(tx, deps.keys, earlier))
  const trial = {...earlier, nationalId: '9490600000028', firstName: 'ทดลอง', surname: 'กรอกข้อมูล'}
  const id = await transact(deps, caller, (tx) => createOfficial(tx, deps.keys, trial))
  await transact(deps, caller, (tx) => voidFile(tx, id, {reason: 'สร้างไว้ระหว่างอบรมการใช้งาน', version: 1}))
}
