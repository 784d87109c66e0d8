// Checks that a figure is the same on every page that shows it, and that the 'as known then' view of a past date never
// changes.
import {readAuditFigures} from '../../../support/modules/audit/audit-figures.ts'
import {readComplianceFigures} from '../../../support/modules/compliance/compliance-figures.ts'
import {addDays, type Day, fiscalYearOf} from '../model/days.ts'
import {type SimulatedOffice, simulationStartDay} from '../office.ts'
import {defineSimulationCheck} from './check.ts'

const monthsToReread = [1, 7, 25, 97]

async function knownOn(office: SimulatedOffice, day: Day): Promise<number[]> {
  const {tallies} = await office.read('observer', `/compliance/look-back?day=${day}&view=known-then`)
  return tallies[0].counts.map(({count}: {count: number}) => count)
}

export const figuresMatchAcrossPagesCheck = defineSimulationCheck({
  name: '5 same figures',
  compares: ['figures', 'figures of zero', 'scores', 'past days'],
  begin(office, compare) {
    const pastDays = new Map<Day, number[]>()
    return async () => {
      const {today, model} = office
      const chiefAuditor = await office.client('chiefAuditor')
      const ofAudit = await readAuditFigures(chiefAuditor, await office.client('governor'), today)
      // Reading the audit figures creates the draft annual report, so run the jobs that this has queued.
      await office.program.jobs()
      for (const [name, places] of Object.entries({
        ...ofAudit,
        ...(await readComplianceFigures(chiefAuditor, today)),
      })) {
        const values = Object.values(places)
        compare(
          values.some(Boolean) ? 'figures' : 'figures of zero',
          `${name} ${JSON.stringify(places)}`,
          new Set(values).size,
          1,
        )
      }
      for (const [agreement, {year, score}] of model.scores) {
        if (year < fiscalYearOf(today) - 1) continue
        for (const path of [`${agreement}/reports/12`, `/agreements/dashboard?year=${year}`])
          compare(
            'scores',
            `${path} shows ${score}`,
            (await office.text('governor', path)).includes(score.toFixed(2)),
            true,
          )
      }
      for (const [age, [day, known]] of [...pastDays].reverse().entries())
        if (monthsToReread.includes(age + 1)) compare('past days', day, await knownOn(office, day), known)
      if (today > simulationStartDay) pastDays.set(addDays(today, -1), await knownOn(office, addDays(today, -1)))
    }
  },
})
