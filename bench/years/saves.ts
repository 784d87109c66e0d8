// Measures everyday saves, each with the page that follows it and the rule checks that it causes.
import {setTimeout as pause} from 'node:timers/promises'
import type {TestResponse} from '../../test/support/client.ts'
import {prefilledValues} from '../../test/support/modules/personnel/official-form.ts'
import {formatDateForInput} from '../../test/tools/simulation/model/days.ts'
import {median} from '../ratio.ts'
import type {MeasuredRole, OfficeServer} from './server.ts'

/** Sends one form. `officialId` is a long-serving official, and is a different one each time. */
type Save = (server: OfficeServer, officialId: string, day: string) => Promise<void>

async function followRedirect(server: OfficeServer, role: MeasuredRole, {status, location, text}: TestResponse) {
  if (status >= 400) throw new Error(`The form was rejected with ${status}: ${text.slice(0, 1000)}`)
  if (location) await server.clientOf(role).get(location)
}

const saves: Record<string, Save> = {
  async 'correcting a name in a personnel file'(server, officialId) {
    const client = server.clientOf('hr-head')
    const path = `/personnel/officials/${officialId}/correction`
    const shown = prefilledValues((await client.getJson(path)).json().form)
    const fields = {...shown, firstName: `${shown.firstName}พร`, reason: 'แก้ไข'}
    await followRedirect(server, 'hr-head', await client.postJson(path, fields))
  },
  async 'recording sick leave'(server, officialId, day) {
    const date = formatDateForInput(day)
    const signature = {decidedOn: date, decidedByName: 'นายผู้ว่า ราชการ', signedAs: 'governor'}
    const fields = {kind: 'sick', from: date, to: date, reason: 'เป็นไข้', hasCertificate: 'yes', ...signature}
    const answer = await server.clientOf('hr-head').postJson(`/personnel/leave/officials/${officialId}/paper`, fields)
    await followRedirect(server, 'hr-head', answer)
  },
  async 'registering a petition'(server, officialId, day) {
    const petitioner = {name: `นางบัวลา ${officialId}`, phone: '081-000-0099', petitionerKind: 'person'}
    const matter = {what: 'ถนนชำรุด', channel: 'จดหมาย', nature: 'complaint', named: ['nobody']}
    const fields = {...petitioner, ...matter, receivedOn: formatDateForInput(day)}
    const answer = await server.clientOf('centre-head').postJson('/damrongtham/matters/new', fields)
    await followRedirect(server, 'centre-head', answer)
  },
}

const rounds = 6

/** Lists the civil servants in service with the most salary increases, because their files have the most history. */
const listLongServingOfficials = ({db}: OfficeServer) =>
  db
    .selectFrom('official')
    .innerJoin('salaryLine', 'salaryLine.officialId', 'official.id')
    .select('official.id')
    .where('status', '=', 'ปฏิบัติราชการ')
    .where('personnelType', '=', 'ข้าราชการ')
    .where('official.id', 'not in', db.selectFrom('account').select('officialId').where('officialId', 'is not', null))
    .groupBy('official.id')
    .orderBy(({fn}) => fn.countAll(), 'desc')
    .limit(rounds)
    .execute()

/** Returns the median processor time of each kind of save in each office. */
export async function measureSaves(servers: OfficeServer[]): Promise<{name: string; ms: number[]}[]> {
  const officials = await Promise.all(servers.map(listLongServingOfficials))
  const measured = []
  for (const [name, save] of Object.entries(saves)) {
    const times = servers.map((): number[] => [])
    for (let round = 0; round < rounds; round++)
      for (const [at, server] of servers.entries()) {
        await pause(200)
        const before = server.readProcessorMs()
        await save(server, officials[at]?.[round]?.id ?? '', server.day)
        await server.waitForJobs()
        // The first round also loads the code.
        if (round > 0) times[at]?.push(server.readProcessorMs() - before)
      }
    measured.push({name, ms: times.map(median)})
  }
  return measured
}
