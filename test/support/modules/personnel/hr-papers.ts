import type {ExecutionContext} from 'ava'
import {officialLeavePath} from '#modules/personnel/leave/leave.ts'
import type {TestResponse} from '../../app.ts'
import {createTestPerson} from '../../people.ts'
import {setUpFourAccountOffice} from '../../services/four-accounts.ts'
import {sampleScanUpload} from '../audit/audit-paper.ts'
import {agreementIndicatorInputs, postExpectingRedirect} from '../performance/agreements.ts'
import {sendWithScan} from '../performance/paper-rounds.ts'
import {recordedOrderInput} from './hr-desk.ts'
import {prefilledValues} from './official-form.ts'

type Fields = Record<string, string>

/** Extracts one field's error message from the HTML of a rejected form. */
export const extractFieldError = ({text}: TestResponse, field: string): string =>
  new RegExp(`id="[^"]*\\b${field}-error">.*?<span>(.*?)</span>`, 's').exec(text)?.[1] ?? ''

export const provinceIssuerInput = {issuer: 'จังหวัดมุกดาหาร', signedByPost: 'ผู้ว่าราชการจังหวัด'}

/**
 * Sets up the minimal office with four accounts, and returns functions with which HR enters documents that were signed
 * on paper. If `untied` is set, the functions use an account that has the HR head's name but is not linked to a
 * personnel file.
 */
export async function setUpHrOfficeForPaperEntry(t: ExecutionContext, {untied = false} = {}) {
  const office = await setUpFourAccountOffice(t)
  const {deps, hr, nobody, provinceId, treasury, clerk, governor} = office
  const client = untied
    ? nobody.as((await createTestPerson(deps, {roles: ['hr-head'], unitId: provinceId, name: hr.name})).cookie)
    : hr.client
  const page = async (path: string) => (await client.getJson(path)).json()
  const post = async (path: string, fields: Fields) =>
    (await postExpectingRedirect(t, client, path, fields)).replace(/[?#].*/, '')
  /** Submits a form with its prefilled values, `typed` and a scan, and confirms any warning. */
  async function send(path: string, typed: Fields = {}, files?: Parameters<typeof sendWithScan>[3]) {
    const fields = {...(prefilledValues((await page(path)).form) as Fields), ...typed}
    const answer = await sendWithScan(client, path, fields, files)
    const confirmed = /name="confirmed" value="(\w+)"/.exec(answer.text)?.[1]
    return confirmed ? sendWithScan(client, path, {...fields, confirmed}, files) : answer
  }
  async function order(more: Fields = {}, {officialId} = clerk, at = '/personnel/orders/recorded') {
    const path = await post(at, {...recordedOrderInput, ...more})
    await post(`${path}/lines`, {officialId, toSalary: '26000'})
    return path
  }
  function leave(more: Fields, {officialId} = clerk) {
    const typed = {kind: 'personal', from: '18/1/2570', decidedOn: '14/1/2570', ...more}
    // The form proposes its approver for the values in its address, where the page's script puts them.
    return send(`${officialLeavePath(officialId)}/paper?${new URLSearchParams(typed)}`, typed, [])
  }
  async function agreement(more: Fields = {}) {
    const path = await post('/agreements', {kind: 'governor.agency', fiscalYear: '2570', unitId: treasury, ...more})
    for (const each of agreementIndicatorInputs) await post(`${path}/indicators`, each)
    return path
  }
  /** Creates the appraisal rounds of 2569, and returns the path of the second round, which has ended. */
  async function round(): Promise<string> {
    await post('/appraisal/rounds', {fiscalYear: '2569', unitId: provinceId})
    return (await page('/appraisal?year=2569')).items[1].href
  }
  const announce = (path: string, more: Fields = {}) =>
    send(`${path}/from-paper`, {doneOn: '25/3/2569', paperNumber: '12/2569', ...more})
  /**
   * Uploads appraisal scores for these people.
   * @returns The path of the form that confirms the import.
   */
  async function scores(...people: {name: string}[]) {
    const path = await round()
    await announce(path)
    const bytes = Buffer.from(['ชื่อ-สกุล,คะแนนรวม', ...people.map(({name}, at) => `${name},${91 - at}.25`)].join('\n'))
    const {location} = await client.upload(`${path}/paper-scores`, {}, {field: 'file', name: 'คะแนน.csv', bytes})
    return location?.replace(/\?.*/, '') ?? ''
  }
  /**
   * Submits the record at `path` for approval, and then enters the decision as signed on paper, by default by the
   * governor.
   */
  async function pen(path: string, outcome: string, signer = governor.officialId) {
    await send(`${path}/proposal`, {}, [])
    const {id} = await deps.db.selectFrom('decision').select('id').where('state', '=', 'open').executeTakeFirstOrThrow()
    return send(`/decisions/${id}/paper`, {signer, outcome, signedOn: '25/1/2570'}, [
      {...sampleScanUpload, field: 'scan'},
    ])
  }
  return {...office, client, page, post, send, order, leave, agreement, round, announce, scores, pen}
}

export type HrPaperOffice = Awaited<ReturnType<typeof setUpHrOfficeForPaperEntry>>
