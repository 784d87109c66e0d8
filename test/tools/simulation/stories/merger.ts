// Simulates renaming an agency and possibly merging it, with its staff and unfinished work, into another agency.
import {dayInFiscalYear} from '../model/days.ts'
import type {Story} from '../office.ts'
import {recordTransferOut, vacatePost} from './transfers.ts'

export const mergerStory: Story = async function* (office, dice, year) {
  const {model, unitIds} = office
  const unit = `/personnel/units/${unitIds.energy}`
  yield dayInFiscalYear(year, '01-10')
  if (model.isMerged) return
  if (dice.chance(0.5)) {
    const name = `สำนักงานพลังงานเขต ${year - 2560} จังหวัดมุกดาหาร`
    await office.fill('hr', `${unit}/naming`, {name, manner: 'change', since: office.typedToday})
    office.note('renaming')
  }
  if (!dice.chance(0.4)) return
  yield dice.pick([dayInFiscalYear(year, '02-20'), dayInFiscalYear(year, '06-01'), dayInFiscalYear(year + 1, '10-01')])
  const head = model.holder('energyHead')
  await recordTransferOut(office, head, office.today)
  vacatePost(office, head, office.today)
  await office.fill('hr', `${unit}/merger`, {intoId: unitIds.treasury, since: office.typedToday})
  model.isMerged = true
  office.note('merger')
}
