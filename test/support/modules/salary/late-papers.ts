import type {ExecutionContext} from 'ava'
import {linesOfRound} from '#modules/salary/line/line.store.ts'
import {downloadBytes} from '../../formats/pdf.ts'
import {parseSheet} from '../../formats/sheet.ts'
import {sampleFileBytes} from '../../services/files.ts'
import {importTable} from '../../services/import-table.ts'
import {extractErrorText, postAcceptedForm} from '../committee/meetings.ts'
import {runJobsOrFail} from '../performance/appraisals.ts'
import {recordedOrderInput} from '../personnel/hr-desk.ts'
import {type Fields, prefilledValues} from '../personnel/official-form.ts'
import {energyOfficeName, readPageModel, salaryRoundsTestPath, setUpSalaryRoundOffice} from './salary.ts'

export const salaryAmendmentsUrl = `${salaryRoundsTestPath}/amendments`

/**
 * Sets up an office in which both salary rounds of 2570 can be calculated, at 2 % for everyone. The official `top` is
 * 140 baht below the salary ceiling.
 */
export async function setUpSalaryAmendmentOffice(
  t: ExecutionContext,
  topFile = {positionLevel: 'ชำนาญการพิเศษ', salary: 6_890_000},
) {
  const office = await setUpSalaryRoundOffice(t, '2027-11-20')
  const {deps, hr, save} = office
  const top = await office.somebody(energyOfficeName, {firstName: 'เพดาน', ...topFile})
  for (const half of ['2026-10-01', '2027-04-01']) await office.stateLeaveComplete(half)
  await office.confirmTable()
  const names = [...Object.keys(office.people).map((name) => `${name} ทดสอบ`), 'เพดาน ใจดี', 'วีระ ขยันยิ่ง']
  const ordersOf = async (round: string): Promise<string[]> =>
    (await readPageModel(hr, round)).orders.map(({href}: {href: string}) => href)

  /**
   * Runs a salary round until its orders are drafted. The optional `answer` callback enters data that the personnel
   * records lack, such as a newcomer's score.
   */
  async function draft(
    month: '04' | '10',
    answer?: (begun: Awaited<ReturnType<typeof office.begin>>) => Promise<void>,
  ) {
    const begun = await office.begin(`2027-${month}-01-officials`)
    const {round} = begun
    const lines = await linesOfRound(deps.db, round.slice(-26))
    const here = names.filter((name) => lines.some(({firstName}) => name.startsWith(`${firstName} `)))
    const scores = Buffer.from(['ชื่อ-สกุล,คะแนนรวม', ...here.map((name) => `${name},85`), 'มานะ อดทน,59'].join('\n'))
    t.is((await importTable(hr, `${round}/scores`, {}, {field: 'file', name: 'คะแนน.csv', bytes: scores})).status, 303)
    await save(`${round}/conditions`, {postsDeclared: 'yes', conductDeclared: 'yes'})
    await answer?.(begun)
    for (const {href} of (await readPageModel(hr, round)).pools)
      await save(href, {'rate-วิชาการ-ดีมาก': '2', 'rate-ทั่วไป-ดีมาก': '2'})
    await save(`${round}/screening`, {screenedOn: '10/11/2570', screening: 'เห็นชอบ'})
    await save(`${round}/orders`)
    const [ofTreasury = '', order = '', special = ''] = await ordersOf(round)
    return {...begun, ofTreasury, order, special}
  }

  let number = 100
  /** Records and applies an order from the official's department. */
  async function ordered(officialId: string, kind: string, effectiveOn: string, line: Fields) {
    const head = {...recordedOrderInput, kind, effectiveOn, number: String(number++)}
    const order = (await postAcceptedForm(t, hr, '/personnel/orders/recorded', head)).replace(/\?.*/, '')
    await postAcceptedForm(t, hr, `${order}/lines`, {officialId, unusualConfirmed: 'yes', ...line})
    await postAcceptedForm(t, hr, `${order}/enforcement`, {version: '1'})
    await runJobsOrFail(t, deps)
    return order
  }

  async function cancel(order: string) {
    const head = {
      ...recordedOrderInput,
      kind: 'cancel',
      number: String(number++),
      orderedOn: '20/11/2570',
      correctsOrderId: order.split('/').at(-1) ?? '',
    }
    const cancelling = (await postAcceptedForm(t, hr, '/personnel/orders/recorded', head)).replace(/\?.*/, '')
    await postAcceptedForm(t, hr, `${cancelling}/enforcement`, {version: '1'})
    await runJobsOrFail(t, deps)
  }

  async function sick(officialId: string, from: string, to: string) {
    const path = `/personnel/leave/officials/${officialId}/paper`
    const signed = {decidedOn: to, decidedByName: 'นายลงนาม ด้วยปากกา', signedAs: 'governor'}
    await postAcceptedForm(t, hr, path, {kind: 'sick', from, to, reason: 'ป่วย', hasCertificate: 'yes', ...signed})
    await runJobsOrFail(t, deps)
  }

  async function signOnPaper(request: string) {
    const {form} = await readPageModel(hr, `${request}/paper`)
    const fields = {...prefilledValues(form), outcome: 'approve', signedOn: '20/11/2570'} as Record<string, string>
    const answer = await hr.upload(`${request}/paper`, fields, {
      field: 'scan',
      name: 'แฟ้ม.pdf',
      bytes: sampleFileBytes.pdf,
    })
    t.is(answer.status, 303, extractErrorText(answer.text))
  }

  /**
   * If the page of an order or approval request says that its source records have changed, submits the form that brings
   * it up to date.
   * @returns The resulting page's path.
   */
  async function takeOver(path: string): Promise<string> {
    const {differences} = await readPageModel(hr, path)
    return differences ? (await postAcceptedForm(t, hr, differences.update.action, {})).replace(/\?.*/, '') : path
  }

  /**
   * Drafts and issues the amending orders that Mukda proposes.
   * @returns The first order's path, or null if there is nothing to amend.
   */
  async function amend() {
    const {canDraft, form} = await readPageModel(hr, salaryAmendmentsUrl)
    if (!canDraft) return null
    const order = await save(salaryAmendmentsUrl, {
      people: form.fields.people.options.map(({value}: {value: string}) => value),
    })
    await office.issue(order)
    return order
  }

  /** Downloads the workbook for the paying office, and returns its rows keyed by column heading. */
  async function payerList(path: string) {
    const [head = [], ...rows] = (await parseSheet(await downloadBytes(hr, path))).rows.map(({cells}) => cells)
    return rows.map((cells) => Object.fromEntries(head.map((name, at) => [name, cells[at]])))
  }

  const text = async (path: string, by = hr) =>
    (await by.get(path)).text
      .replace(/<\/?span[^>]*>|<wbr>/g, '')
      .replace(/<[^>]+>/g, ' ')
      .replace(/\s+/g, ' ')

  return {...office, top, draft, ordersOf, ordered, cancel, sick, signOnPaper, takeOver, amend, payerList, text}
}
