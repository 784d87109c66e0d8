import type {ExecutionContext} from 'ava'
import {parseHtmlForms} from '../../../tools/compare/html.ts'
import {setUpEngagementWithLedger} from './analysis.ts'

/** 200 payments: one very large, one negative. */
export const samplePayments = Array.from({length: 200}, (_, at) => ({
  number: `ฎ.${at + 1}/2569`,
  day: '2026-03-02',
  party: at % 2 ? 'ร้านรวมช่าง' : 'หจก. มุกดาการค้า',
  description: at % 3 ? 'ค่าวัสดุสำนักงาน' : 'รวมค่าซ่อมแซม',
  amount: [900_000_00, -5000_00][at] ?? (10_000 + at * 10) * 100,
}))

export const sampleTestSheetInput = {
  checks: 'อนุมัติโดยผู้มีอำนาจ\nมีใบเสร็จรับเงิน',
  measure: 'attribute',
  confidence: '95',
  tolerable: '10',
}

/**
 * Sets up a working paper with a sample of five items and its sample test sheet. `source` says whether the sample is
 * drawn in the paper or from a ledger.
 */
export async function setUpWorkingPaperWithSampleTests(
  t: ExecutionContext,
  source: 'paper' | 'ledger',
  more: Record<string, string> = {},
) {
  const office = await setUpEngagementWithLedger(t, 'payments', samplePayments)
  const {auditor, address, read} = office
  const paper = await office.paper()
  const send = async (path: string, fields: Record<string, string> = {}) =>
    auditor.client.post(path, {version: String((await read(auditor, paper)).version), ...fields})
  const draw = async (fields: Record<string, string> = {}) => {
    const drawing = {size: '5', seed: '1', ...fields}
    if (source === 'paper')
      return send(`${paper}/sample`, {population: 'numbers', count: '200', method: 'random', ...drawing})
    const {location} = await send(`${address}/samples`, {kind: 'monetary', ...drawing})
    return send(`${address}/results/paper`, {paperId: paper.slice(-26), results: String(location).slice(-26)})
  }
  await draw()
  const sent = await send((await read(auditor, paper)).tickSheets[0].href, {...sampleTestSheetInput, ...more})
  t.is(sent.status, 303, sent.text)
  const path = sent.location ?? ''
  const sheet = () => read(auditor, path)
  const {items} = await sheet()
  /** Changes test results on the form as it is shown. Each argument has the fields of one item, in order. */
  const tick = async (...rows: Record<string, string>[]) => {
    const named = rows.flatMap((row, at) =>
      Object.entries(row).map(([name, value]) => [`${name}-${items[at].number}`, value]),
    )
    const action = `${path}/items`
    const form = parseHtmlForms((await auditor.client.get(action)).text, action).find((each) =>
      each.action.startsWith(action),
    )
    const shown = (form?.fields ?? []).map(({name, value}) => [name, value])
    return send(action, Object.fromEntries([...shown, ...named]))
  }
  return {...office, paper, path, send, draw, sheet, tick}
}
