// The agencies' performance agreements: typed once, then renewed, signed by both sides, and reported on.
import {agreementIndicatorInputs} from '../../../support/modules/performance/agreements.ts'
import type {StoryRandom} from '../dice.ts'
import {dayInFiscalYear} from '../model/days.ts'
import {modelDutyBuilders} from '../model/law.ts'
import {type Agency, units} from '../model/records.ts'
import {firstYear, type SimulatedOffice, type Story} from '../office.ts'

async function draft(office: SimulatedOffice, year: number): Promise<Map<Agency, string>> {
  if (year === firstYear)
    for (const unitId of [office.unitIds.treasury, office.unitIds.energy]) {
      const path = await office.post('hr', '/agreements', {kind: 'governor.agency', fiscalYear: String(year), unitId})
      for (const fields of agreementIndicatorInputs) await office.post('hr', `${path}/indicators`, fields)
    }
  else {
    const renewal = `/agreements/renewal?year=${year}`
    await office.post('hr', renewal, {all: 'yes', total: String((await office.read('hr', renewal)).act.total)})
    office.note('renewal of agreements')
  }
  const drafts = await office.items('hr', `/agreements?year=${year}`)
  return new Map(drafts.map(({name, href}) => [name === units.treasury ? 'treasury' : 'energy', href]))
}

async function sign(office: SimulatedOffice, agency: Agency, path: string) {
  const {model} = office
  const parties = [model.headOf(agency), 'governor'] as const
  const request = await office.fill('hr', `${path}/proposal`)
  for (const party of parties) await office.sign(party, request, 'sign')
  const says = [
    ...parties.map((post) => model.holder(post).name),
    ...agreementIndicatorInputs.map(({name = ''}) => name),
  ]
  await office.file('hr', `${path}/print`, says)
  office.note('agreement')
}

/**
 * Enters and submits an agency's results.
 * @returns The expected score: the levels reached, weighted 40, 35.5 and 24.5.
 */
async function report(office: SimulatedOffice, dice: StoryRandom, agency: Agency, path: string): Promise<number> {
  const sender = office.model.successorOf(agency) === agency ? office.model.headOf(agency) : 'hr'
  const [percent, days] = [dice.between(70, 90), dice.between(1, 5)]
  const {rows} = await office.read(sender, `${path}/results`)
  const values = [percent, days, 'yes'].map((value, at) => [`value-${rows[at].id}`, String(value)])
  await office.fill(sender, `${path}/results`, Object.fromEntries(values))
  await office.fill(sender, `${path}/edit`, {achievements: 'เป็นไปตามแผน'})
  const {version} = (await office.read(sender, `${path}/edit`)).form
  if (office.worksOnPaper) await office.recordPaper('hr', `${path}/from-paper`, office.model.headOf(agency))
  else await office.post(sender, `${path}/sending`, {version: String(version)})
  return Math.round((40 * (percent - 65)) / 5 + 35.5 * (6 - days) + 24.5 * 5) / 100
}

export const agreementsStory: Story = async function* (office, dice, year) {
  const {model} = office
  const duty = model.owe(modelDutyBuilders.agreement(year))
  yield dayInFiscalYear(year - 1, '09-20')
  const paths = await draft(office, year)
  const signings = new Map([...paths.values()].map((path) => [path, model.owe(modelDutyBuilders.signing(year))]))
  for (const path of paths.values())
    model.matters.set(path, {title: String(year), list: '/agreements', owners: () => ['hr']})
  yield dayInFiscalYear(year, dice.pick(['10-01', '10-20', '10-20', '11-10']))
  for (const signing of signings.values()) signing.doneOn = office.today
  for (const [agency, path] of paths)
    if (model.successorOf(agency) === agency) await sign(office, agency, path)
    else {
      await office.fill('hr', `${path}/cancellation`, {reason: 'ยุบรวมหน่วยงานแล้ว'})
      model.matters.delete(path)
      model.release(signings.get(path))
      paths.delete(agency)
    }
  duty.doneOn = office.today
  yield dayInFiscalYear(year, '04-20')
  for (const [agency, path] of paths) await report(office, dice, agency, `${path}/reports/6`)
  yield dayInFiscalYear(year + 1, dice.pick(['10-10', '11-10']))
  for (const [agency, path] of paths) {
    const score = await report(office, dice, agency, `${path}/reports/12`)
    model.scores.set(path, {year, score})
    office.figures.set(`score of the ${agency} agency in ${year}`, {
      read: async () => Number((await office.read('hr', `${path}/reports/12`)).score),
      expected: () => score,
    })
    model.matters.delete(path)
  }
}
