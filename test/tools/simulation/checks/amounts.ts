// Checks that salaries, leave, money owed and deadlines in Mukda equal those of the simulation's model.

import {pageText} from '../../../support/modules/audit/audit-figures.ts'
import {readShownSalary} from '../../../support/modules/personnel/personnel-file.ts'
import {readYearlyLeave} from '../leave-table.ts'
import {addDays, dayInFiscalYear, fiscalYearOf, formatDateForInput} from '../model/days.ts'
import {calculateCarriedVacationDays, countLeaveDaysInYear, countRemainingVacationDays, salaryOn} from '../model/law.ts'
import {firstYear, type SimulatedOffice} from '../office.ts'
import {type CompareValues, defineSimulationCheck, getDutyResultViewerPosition, type RuleResultItem} from './check.ts'

const amountOf = (text: unknown) => Number(/\d[\d,.]*/.exec(String(text))?.[0].replaceAll(',', '') ?? 0)

async function salaries(office: SimulatedOffice, compare: CompareValues<'salaries'>) {
  for (const person of office.model.people.filter(({stays}) => stays.length > 0)) {
    const file = await office.read('hr', `/personnel/officials/${person.officialId}`)
    compare('salaries', `${person.name} (${person.post})`, readShownSalary(file), salaryOn(person, office.today))
  }
}

async function leave(office: SimulatedOffice, compare: CompareValues<'leave figures'>) {
  const year = fiscalYearOf(office.today)
  if (year < firstYear) return
  const figuresOf = await readYearlyLeave(office, `year=${year}`)
  for (const [post, person] of office.model.holders) {
    const figures = figuresOf(person.officialId)
    // The current year shows 'not recorded' for a leave type without any leave form, which is compared as zero.
    for (const kind of ['vacation', 'sick', 'personal'] as const)
      compare('leave figures', `${kind} of the ${post}`, figures[kind] ?? 0, countLeaveDaysInYear(person, kind, year))
    compare('leave figures', `days carried by the ${post}`, figures.carried, calculateCarriedVacationDays(person, year))
    const booked = {...person, leaves: person.leaves.concat(person.leaveAsked ?? [])}
    if (countLeaveDaysInYear(booked, 'vacation', year) > 0)
      compare('leave figures', `days left to the ${post}`, figures.left, countRemainingVacationDays(booked, year))
  }
}

async function money(office: SimulatedOffice, compare: CompareValues<'sums owed'>) {
  const period = `from=${formatDateForInput(dayInFiscalYear(fiscalYearOf(office.today), '10-01'))}&to=${office.typedToday}`
  const text = await pageText(await office.client('chiefAuditor'), `/audit/findings/report?${period}`)
  const owed = office.model.debts.values().reduce((sum, baht) => sum + baht, 0)
  compare('sums owed', 'the follow-up report', amountOf(/รวมเงินค้างส่งคืน \S+/.exec(text)), owed)
}

async function deadlines(office: SimulatedOffice, compare: CompareValues<'deadlines'>) {
  const near = office.model.duties.filter(
    ({doneOn, dueOn, startsOn = office.today}) =>
      !doneOn && startsOn <= office.today && dueOn <= addDays(office.today, 60),
  )
  for (const [reader, ofReader] of Map.groupBy(near, getDutyResultViewerPosition))
    for (const [rule, duties] of Map.groupBy(ofReader, ({rule}) => rule)) {
      const results = await office.items<RuleResultItem>(
        reader,
        `/compliance/results?rule=${rule}&columns=dueOn,nextOn`,
      )
      const days = results.map(({dueOn, nextOn}) => dueOn ?? nextOn)
      for (const {dueOn} of duties) compare('deadlines', rule, days.includes(dueOn) ? dueOn : days, dueOn)
    }
}

export const amountsCheck = defineSimulationCheck({
  name: '4 amounts',
  compares: ['salaries', 'leave figures', 'sums owed', 'deadlines'],
  begin: (office, compare) => async () => {
    for (const part of [salaries, leave, money, deadlines]) await part(office, compare)
  },
})
