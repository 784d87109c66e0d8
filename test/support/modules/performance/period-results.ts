import type {ExecutionContext} from 'ava'
import {readWordXml} from '../../formats/word.ts'
import type {TestPersonWithClient} from '../audit/audit-office.ts'
import {agreementIndicatorInputs, postExpectingRedirect, readAgreementPage, setUpAgreementOffice} from './agreements.ts'
import {sendWithScan} from './paper-rounds.ts'

export const caseCountIndicatorInput = {
  ...{name: 'จำนวนเรื่องที่ยุติ', weight: '35.5', measure: 'เรื่อง', direction: 'rising'},
  ...{target1: '20', target2: '30', target3: '40', target4: '50', target5: '60'},
}

export const indicatorFormulaInput = {numeratorName: 'เงินที่เบิกจ่าย', denominatorName: 'เงินที่ได้รับ', multiplier: '100'}

/**
 * Submits a report's results grid as a browser does, with `cells` changed. For example, `value1` is the value in the
 * first row.
 */
export async function postResultsGrid(
  {client}: TestPersonWithClient,
  report: string,
  cells: Record<string, string>,
  more = {},
) {
  const {form, rows} = await readAgreementPage({client}, `${report}/results`)
  const shown = form.list.map(({name, value}: {name: string; value: string}) => [name, value])
  const typed = Object.entries(cells).map(([cell, text]) => [
    `${cell.slice(0, -1)}-${rows[Number(cell.at(-1)) - 1].id}`,
    text,
  ])
  const fields = {
    ...Object.fromEntries([...shown, ...typed]),
    version: String(form.version),
    confirmed: 'none',
    ...more,
  }
  const answer = await client.post(`${report}/results`, fields)
  const confirmed = /name="confirmed" value="(\w+)"/.exec(answer.text)?.[1] ?? ''
  return {...answer, again: () => client.post(`${report}/results`, {...fields, confirmed})}
}

/** Sets up the office of `setUpAgreementOffice` in April of fiscal year 2570, after the first half-year. */
export async function setUpAgreementResultsOffice(t: ExecutionContext) {
  const office = await setUpAgreementOffice(t, {today: '2027-04-05'})
  const {hr, deps} = office
  /**
   * Drafts an agreement with three indicators: a percentage with a formula, a case count with prorated targets, and a
   * yes/no indicator.
   */
  async function measured(input: Record<string, string> = {}) {
    const path = await office.drafted(input)
    for (const each of [agreementIndicatorInputs[0], caseCountIndicatorInput, agreementIndicatorInputs[2]])
      await postExpectingRedirect(t, hr.client, `${path}/indicators`, each)
    const [first, second] = (await readAgreementPage(hr, path)).indicators
    await postExpectingRedirect(t, hr.client, first.measure, {...indicatorFormulaInput, version: '1'})
    await postExpectingRedirect(t, hr.client, second.measure, {prorated: 'yes', version: '1'})
    return path
  }
  /**
   * Records an agreement as signed on paper.
   * @returns The path of its six-month report.
   */
  async function signedOnPaper(path: string) {
    t.is(
      (await sendWithScan(hr.client, `${path}/from-paper`, {doneOn: '15/10/2569', signer: 'นายลงนาม ด้วยปากกา'})).status,
      303,
    )
    return `${path}/reports/6`
  }
  /** Submits the form `name` of a performance agreement's progress report, with the report's current version number. */
  async function step(
    {client}: TestPersonWithClient,
    report: string,
    name: string,
    fields: Record<string, string> = {},
  ) {
    const [, , id = '', , period] = report.split('/')
    const {version} = await deps.db
      .selectFrom('agreementReport')
      .select('version')
      .where('agreementId', '=', id)
      .where('period', '=', Number(period))
      .executeTakeFirstOrThrow()
    return (await client.post(`${report}/${name}`, {version: String(version), ...fields})).status
  }
  async function send(by: TestPersonWithClient, report: string) {
    t.is(await step(by, report, 'edit', {achievements: 'เป็นไปตามแผน'}), 303)
    t.is(await step(by, report, 'sending'), 303)
  }
  return {...office, measured, signedOnPaper, step, send}
}

export const agreementDashboardUrl = '/agreements/dashboard'
/** Matches the notice that data is outdated, but not the hidden ‘may be outdated’ notice that every page contains. */
export const outdatedNoticePattern = /(?<!อาจ)ไม่เป็นปัจจุบัน/

export const fetchPageHtml = async ({client}: TestPersonWithClient, path: string) => (await client.get(path)).text
export const download = async ({client: {url, cookie}}: TestPersonWithClient, path: string) =>
  (await fetch(`${url}${path}`, {headers: {cookie: cookie ?? ''}})).bytes()
export const downloadWordText = async (by: TestPersonWithClient, path: string) =>
  (await readWordXml(await download(by, `${path}/print?as=word`)))
    .replace(/<[^>]*>|[\u200b\u2060]/g, '')
    .replace(/\s/g, ' ')

export async function previewResultsImport(by: TestPersonWithClient, report: string, row: string) {
  const file = {field: 'file', name: 'ผล.csv', bytes: Buffer.from(`ตัวชี้วัด,ผลการดำเนินงาน,คำอธิบาย\n${row}\n`)}
  return readAgreementPage(by, (await by.client.upload(report.replace('reports', 'imports'), {}, file)).location ?? '')
}
