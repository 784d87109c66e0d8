import {request} from 'node:http'
import type {ExecutionContext} from 'ava'
import {sql} from 'kysely'
import type {Deps} from '#core'
import {changeSetting} from '#services/settings'
import type {Client, TestResponse} from '../../app.ts'
import {listTablesWithColumns} from '../../formats/tables.ts'
import {setUpComplaintCaseOffice} from './dockets.ts'

export const complaintInput = {title: 'เรียกรับเงิน', category: 'corruption', what: 'ขอเงินก่อนเบิกจ่าย', signed: 'no'}
export const namedComplainantInput = {signed: 'yes', name: 'นางสมศรี กล้าพูด', phone: '081-234-5678'}

const visitIn = (answer: TestResponse) =>
  answer.headers
    .getSetCookie()
    .find((cookie) => cookie.startsWith('mukda_visit='))
    ?.split(';')[0]

/**
 * Sets up the office of `setUpComplaintCaseOffice` with its public complaint portal open, and a stopped clock that `pass` advances.
 */
export async function setUpComplaintPortal(t: ExecutionContext) {
  const office = await setUpComplaintCaseOffice(t)
  const {deps, bySystem, nobody} = office
  const change = {value: 'on', from: null, to: null, reason: 'เปิดรับเรื่อง', version: 0}
  await bySystem((tx) => changeSetting(tx, 'report.open', change))
  // Start from the real time, because the sessions were opened by the real clock and must not expire.
  let now = Date.now()
  deps.clock.now = () => new Date(now).toISOString()
  const pass = (seconds: number) => {
    now += seconds * 1000
  }

  /**
   * Submits a complaint through the public portal, using the client `by`. The returned `visitor` is a client with the
   * same session, plus the cookie for tracking that complaint.
   */
  async function report(fields: Record<string, string | string[]> = {}, by: Client = nobody) {
    const answer = await by.postJson('/report', {...complaintInput, ...fields})
    t.is(answer.status, 200, answer.text)
    const {code, reference} = answer.json()
    const {id} = await deps.db
      .selectFrom('docket')
      .select('id')
      .where('reference', '=', reference)
      .executeTakeFirstOrThrow()
    const visitor = by.as([by.cookie, visitIn(answer)].filter(Boolean).join('; '))
    return {
      ...answer.json(),
      code: String(code),
      reference: String(reference),
      id,
      address: `/integrity/dockets/${id}`,
      visitor,
    }
  }
  return {...office, pass, report}
}

/** Returns all rows of all tables except file contents, as a JSON string. */
export async function dumpDatabaseJson({db}: Deps): Promise<string> {
  const rows = []
  for (const {name} of await listTablesWithColumns(db))
    if (name !== 'file_chunk') rows.push((await sql`select * from ${sql.table(name)}`.execute(db)).rows)
  return JSON.stringify(rows)
}

/** Begins to send a file of this size, and sends only its first bytes. */
export function startIncompleteUpload({url, cookie}: Client, path: string, megabytes: number) {
  const headers = {
    origin: url,
    cookie: cookie ?? '',
    'content-type': 'multipart/form-data; boundary=b',
    'content-length': megabytes * 1024 * 1024,
  }
  const sending = request(url + path, {method: 'POST', headers, agent: false})
  const status = new Promise<number | null>((resolve) => {
    sending.on('response', ({statusCode}) => resolve(statusCode ?? null)).on('error', () => resolve(null))
  })
  const head = '--b\r\nContent-Disposition: form-data; name="files"; filename="a.mp3"\r\n\r\n'
  const begun = new Promise((resolve) => sending.write(head + 'x'.repeat(300_000), resolve))
  return {status, begun, cut: () => sending.destroy()}
}
