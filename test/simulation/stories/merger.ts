// Simulates renaming an agency and possibly merging it, with its staff and unfinished work, into another agency.
import {dayIn} from '../model/days.ts'
import type {Story} from '../office.ts'
import {moveOut, vacate} from './transfers.ts'

export const merger: Story = async function* (office, dice, year) {
  const {model, unitIds} = office
  const unit = `/personnel/units/${unitIds.energy}`
  yield dayIn(year, '01-10')
  if (model.isMerged) return
  if (dice.chance(0.5)) {
    const name = `สำนักงานพลังงานเขต ${year - 2560} จังหวัดมุกดาหาร`
    await office.fill('hr', `${unit}/naming`, {name, manner: 'change', since: office.typedToday})
    office.note('renaming')
  }
  if (!dice.chance(0.4)) return
  yield dice.pick([dayIn(year, '02-20'), dayIn(year, '06-01'), dayIn(year + 1, '10-01')])
  const head = model.holder('energyHead')
  await moveOut(office, head, office.today)
  vacate(office, head, office.today)
  await office.fill('hr', `${unit}/merger`, {intoId: unitIds.treasury, since: office.typedToday})
  model.isMerged = true
  office.note('merger')
}
