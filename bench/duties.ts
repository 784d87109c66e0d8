// Measures the page of a year with 500 items, each with an owner and live evidence. On the embedded database.
import {IncomingMessage, ServerResponse} from 'node:http'
import {Socket} from 'node:net'
import {createApp} from '#app/app.ts'
import {itemsOf} from '#modules/duties'
import {evidence} from '#modules/duties/duty.store.ts'
import {assignItems} from '#modules/duties/item/item.actions.ts'
import {dutyOffice} from '../test/support/duties.ts'
import {mediansOf, report} from './ratio.ts'
import {statementsOf} from './statements.ts'

const closing: (() => unknown)[] = []
const t = {teardown: (close: () => unknown) => closing.push(close)} as unknown as Parameters<typeof dutyOffice>[0]
const {deps, hr, list, year, bySystem} = await dutyOffice(t)
const item = (at: number) => ({code: `O${at}`, title: `รายงานผลการดำเนินงานประจำปี ข้อ ${at}`, due: '04-30'})
list(
  'ethics',
  2570,
  Array.from({length: 500}, (_, at) => item(at)),
)
const {id: dutyId, address} = await year('ethics')
await bySystem(async (tx) => {
  const ids = (await itemsOf(tx.db, dutyId)).map(({id}) => id)
  await assignItems(tx, dutyId, ids, hr.accountId)
  const live = {dutyId, form: 'page', title: 'รายงาน', page: 'hr-report', fiscalYear: 2570, onDay: tx.today} as const
  await evidence.addAll(
    tx,
    ids.map((itemId) => ({...live, itemId})),
    'evidenced',
  )
})

const answer = createApp(deps).callback()

/** The whole request within the program, up to the text of the page: without a network and a client. */
async function page(): Promise<void> {
  const request = Object.assign(new IncomingMessage(new Socket()), {method: 'GET', url: address})
  request.headers = {host: 'localhost', accept: 'text/html', cookie: hr.cookie}
  const response = new ServerResponse(request)
  await answer(request, response)
  if (response.statusCode !== 200) throw new Error(`the page answered ${response.statusCode}`)
}

for (let round = 0; round < 300; round++) await page()
const {count, plainly} = await statementsOf(deps, page)
const [own = 0, bare = 0] = await mediansOf(page, plainly)
const detail = `${own.toFixed(2)} and ${bare.toFixed(2)} ms`
report({name: `a year of 500 items / its ${count} statements`, ratio: own / bare, limit: 2, atLeast: false, detail})
for (const close of closing.reverse()) await close()
