import type {ApiCalls} from '../generated-client.ts'

export const callPerformance: ApiCalls = async ({t, as}) => {
  const hr = await as('hr-head')
  const [{id}] = (await hr.getAgreements({state: 'signed', framework: 'governor'})).items
  t.true((await hr.getAgreementsDashboard()).agreements.some((each: {id: string}) => each.id === id))
  const {indicators, reports} = await hr.getAgreementsById(id)
  t.is(Math.round(indicators.reduce((sum: number, {weight}: {weight: number}) => sum + weight, 0)), 100)
  const {period} = reports.find(({sentOn}: {sentOn: string | null}) => sentOn === null)
  const {version} = await hr.getAgreementsByIdReportsByPeriod(id, period)
  const results = [{indicatorId: indicators[0].id, note: 'รอข้อมูลจากส่วนกลาง'}]
  const saved = await hr.postAgreementsByIdReportsByPeriodResults(id, period, {version, results})
  t.like(saved, {version: version + 1, indicators: [{result: {note: 'รอข้อมูลจากส่วนกลาง'}}]})
}
