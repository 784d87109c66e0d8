import type {ExecutionContext} from 'ava'
import type {Client} from '../../app.ts'
import {downloadBytes} from '../../formats/pdf.ts'
import {parseSheet} from '../../formats/sheet.ts'
import {postAcceptedForm} from '../committee/meetings.ts'
import type {Fields} from '../personnel/official-form.ts'
import {energyOfficeName, ratesWithinBudget, readPageModel, setUpSalaryRoundOffice} from './salary.ts'

type SalaryOffice = Awaited<ReturnType<typeof setUpSalaryRoundOffice>>

/**
 * Sets up the salary round of April 2570 with draft orders. Officials may have arrived late for work at most 18 times
 * to qualify for an increase. The returned `line` is the URL path of the increase calculated for the official named
 * เอก.
 */
export async function setUpSalaryRoundWithDraftOrders(t: ExecutionContext) {
  const office = await setUpSalaryRoundOffice(t)
  const {hr, save, people} = office
  const {round, pool, row} = await office.answered()
  await save(`${round}/conditions`, {lateTimesLimit: '18', limitsWrittenOn: '30/9/2569'})
  await save(pool, ratesWithinBudget)
  const [, order = ''] = await office.settle(round)
  const line: string = (await row('เอก')).href
  return {
    ...office,
    owner: hr,
    round,
    order,
    pool,
    line,
    result: () => row('เอก'),
    lineId: line.slice(-26),
    correctLeave: (figures: Fields) => save(`/personnel/leave/totals/2026-10-01/officials/${people.เอก.id}`, figures),
    publishNames: () => save(`${office.path}/honours`, {publishedOn: '20/5/2570', number: '30/2570'}),
  }
}

/** The round of April 2570, whose orders were issued on 20 May. */
export async function setUpSalaryRoundWithIssuedOrders(t: ExecutionContext) {
  const office = await setUpSalaryRoundWithDraftOrders(t)
  await office.issue(office.order)
  return office
}

export type SalaryRoundWithIssuedOrders = Awaited<ReturnType<typeof setUpSalaryRoundWithIssuedOrders>>

/** The open round of October 2569 for one government employee, on 1 December. */
export async function setUpEmployeeWageRound(t: ExecutionContext) {
  const office = await setUpSalaryRoundOffice(t, '2026-12-01')
  const {hr, save} = office
  const file = {personnelType: 'พนักงานราชการ', positionType: null, positionLevel: null, salary: 1_890_000}
  const employee = await office.somebody(energyOfficeName, {...file, firstName: 'สัญญา'})
  await office.confirmTable({'maximum-services': '20,210'})
  const {round, pool, row} = await office.begin('2026-10-01-employees')
  await save(`${round}/conditions`, {postsDeclared: 'yes'})
  await save(`${(await row('สัญญา')).href}/answers`, {firstScore: '86', score: '95', payGroup: 'services'})
  await save(pool, {'rate-พนักงานราชการ-ดีเด่น': '3'})
  async function draftOrder(): Promise<string> {
    await save(`${round}/screening`, {screenedOn: '10/11/2569', screening: 'เห็นชอบ'})
    await save(`${round}/orders`, {cites: 'ประกาศ'})
    return (await readPageModel(hr, round)).orders[0].href
  }
  return {...office, owner: hr, employee, pool, result: () => row('สัญญา'), draftOrder}
}

/** Has the governor approve an order, which then waits for its number and date. */
export async function approveOrder(t: ExecutionContext, {hr, governor}: SalaryOffice, order: string) {
  const request = await postAcceptedForm(t, hr, `${order}/proposal`, {route: 'governor', together: 'yes'})
  await postAcceptedForm(t, governor, `${request.replace(/\?.*/, '')}/signature`, {outcome: 'approve', version: '1'})
}

export const downloadSheetCells = async (client: Client, path: string) =>
  (await parseSheet(await downloadBytes(client, path))).rows.map(({cells}) => cells)

export async function setUpSettledSalaryRound(t: ExecutionContext) {
  const office = await setUpSalaryRoundOffice(t)
  const begun = await office.answered()
  await office.save(begun.pool, ratesWithinBudget)
  const [ofTreasury = '', order = ''] = await office.settle(begun.round)
  return {...office, ...begun, ofTreasury, order}
}
