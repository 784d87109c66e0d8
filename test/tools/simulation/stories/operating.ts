// Simulates a year of the administrator's work: entering next year's holidays, restarting the server and sometimes
// restoring a backup.
import {dayInFiscalYear, formatDateForInput, listModelHolidays} from '../model/days.ts'
import {type Story, workDayAfter} from '../office.ts'

export const administratorStory: Story = async function* (office, dice, year) {
  const {program} = office
  yield dayInFiscalYear(year, '12-01')
  const days = listModelHolidays(year - 542).map((day) => `${formatDateForInput(day)} วันหยุดราชการ`)
  await office.post('admin', '/settings/holidays/years', {
    year: String(year + 1),
    days: days.join('\n'),
    reason: 'มติคณะรัฐมนตรี',
  })
  yield workDayAfter(office.today, dice.between(1, 29))
  await program.stop()
  await program.start()
  office.note('restart')
  if (!dice.chance(0.35)) return
  // Sometimes test the restore on 20 September. On that date, the backup contains personnel orders and handovers that
  // have not taken effect yet.
  yield dice.pick([workDayAfter(office.today), dayInFiscalYear(year, '09-20')])
  await office.restore()
}
