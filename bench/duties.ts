// Measures the page of a year with 500 items, each with an owner and live evidence. On the embedded database.
import {evidence, itemsOf} from '../src/duties/duty.store.ts'
import {assignItems} from '../src/duties/item/item.actions.ts'
import {standingOfYear, yearQuery} from '../src/duties/item/standing.store.ts'
import {itemRows} from '../src/duties/item/standing.ts'
import {askPlainly} from '../src/platform/db/kept-query.ts'
import {translator} from '../src/platform/messages/index.ts'
import {dutyOffice} from '../test/support/duties.ts'
import {countQueries} from '../test/support/queries.ts'
import {mediansOf, report} from './ratio.ts'

const closing: (() => unknown)[] = []
const t = {teardown: (close: () => unknown) => closing.push(close)} as unknown as Parameters<typeof dutyOffice>[0]
const {parts, hr, list, year, bySystem} = await dutyOffice(t)
const {db, clock} = parts
const item = (at: number) => ({code: `O${at}`, title: `รายงานผลการดำเนินงานประจำปี ข้อ ${at}`, due: '04-30'})
list(
  'ethics',
  2570,
  Array.from({length: 500}, (_, at) => item(at)),
)
const {id: dutyId, address} = await year('ethics')
await bySystem(async (work) => {
  const ids = (await itemsOf(work.db, dutyId)).map(({id}) => id)
  await assignItems(work, dutyId, ids, hr.accountId)
  const live = {dutyId, form: 'page', title: 'รายงาน', page: 'hr-report', fiscalYear: 2570, onDay: work.today} as const
  await evidence.addAll(
    work,
    ids.map((itemId) => ({...live, itemId})),
    'evidenced',
  )
})

const {sql, parameters} = yearQuery(db, dutyId).compile()
const [own = 0, bare = 0, page = 0] = await mediansOf(
  async () => itemRows(await standingOfYear(db, dutyId), clock.today(), translator('th')),
  () => askPlainly(db, sql, parameters),
  () => hr.get(address),
)
const queries = countQueries(parts)
await hr.get(address)
const detail = `${own.toFixed(2)} and ${bare.toFixed(2)} ms; the whole page ${page.toFixed(1)} ms in ${queries.count()} queries`
report({name: '500 items of a year / their SQL', ratio: own / bare, limit: 2, atLeast: false, detail})
for (const close of closing.reverse()) await close()
