// The words around the figures of the staff lists must not make them say more than they do.
import {read, utils} from '@e965/xlsx'
import test, {type ExecutionContext} from 'ava'
import {translator} from '#core'
import {serve} from '../../support/app.ts'
import {createSeededTestDeps, exampleProvince} from '../../support/example.ts'
import {signedInClient} from '../../support/people.ts'

type Line = {key: string; label: string; href: string; cells: {value: number | null}[]}

const th = translator('th')
const staff = '/personnel/officials'

async function openAsHead(t: ExecutionContext) {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const client = await signedInClient(deps, await serve(t, deps), 'hr-head')
  const province = await deps.db.selectFrom('unit').selectAll().where('kind', '=', 'province').executeTakeFirstOrThrow()
  return {client, province, open: async (href: string) => (await client.getJson(href)).json()}
}

test('a lead that does not name a filter only counts the rows that match', async (t) => {
  const {open, province} = await openAsHead(t)
  for (const href of [
    `${staff}?notTrainedSince=2025-10-01`,
    `${staff}?level=ชำนาญการ`,
    `${staff}?status=ช่วยราชการ`,
    `${staff}/retirements?kind=ข้าราชการ`,
    `${staff}/contracts?tab=all&unit=${province.id}`,
    `${staff}/probations?tab=overdue`,
    '/personnel/positions?state=vacant',
    '/personnel/orders?state=draft',
  ]) {
    const {lead, total} = await open(href)
    t.is(lead.split(' · ')[0], th('list.selected', {count: total}), href)
  }
})

test('a period before the records begin is unknown on the page and in the workbook, and a later one is 0', async (t) => {
  const {open, client} = await openAsHead(t)
  const leavers = `${staff}/movements?is.direction=left&countBy=servedOn:quarter`
  const page = await open(`${leavers}&in.servedOn=last3FiscalYears`)
  const countIn = (quarter: string) => page.summary.lines.find(({key}: Line) => key === quarter).cells[0].value
  t.deepEqual(['2568-1', '2568-4', '2569-2'].map(countIn), [null, null, 0])
  const note = th('setting.records.partly', {day: '2025-12-01'})
  t.true(page.notes.includes(note))
  t.false((await open(`${leavers}&in.servedOn=thisFiscalYear`)).notes.includes(note))

  const answer = await fetch(client.url + page.export.href, {headers: {cookie: client.cookie ?? ''}})
  const [sheet = {}] = Object.values(read(await answer.bytes()).Sheets)
  t.is(utils.sheet_to_json<unknown[]>(sheet, {header: 1})[1]?.[1], th('list.unknownFigure'))
})

test('the province’s own unit is not named as the whole province in a table, and keeps its name in a row', async (t) => {
  const {open, province} = await openAsHead(t)
  for (const column of ['agency', 'unit']) {
    const line: Line = (await open(`${staff}?countBy=${column}`)).summary.lines.find(
      ({key}: Line) => key === province.id,
    )
    t.is(line.label, th('roster.provinceOwnUnit', {name: province.name}))
    t.is((await open(`${line.href}&columns=${column}`)).items[0][column], province.name)
  }
})

test('the retirees of one year are not also said to be those of all years', async (t) => {
  const {open} = await openAsHead(t)
  for (const query of ['is.year=2570', 'year=all&is.year=2570']) {
    const {chips} = await open(`${staff}/retirements?${query}`)
    t.deepEqual(
      chips.map(({label}: Line) => label),
      [`${th('roster.field.retirementYear')} · ${th('date.fy', {year: 2570})}`],
    )
  }
})

test('the days of leave are unknown for a year before the first leave form', async (t) => {
  const {open} = await openAsHead(t)
  const {summary} = await open('/personnel/leave/records?in.fromDay=last3FiscalYears&countBy=fromDay&measure=sum:days')
  t.like(summary.lines, [{key: '2568', cells: [{value: null}, {value: null}]}])
})

test('the share trained is unknown for a year before the training records begin', async (t) => {
  const {open} = await openAsHead(t)
  const share = (asOf: string) => open(`${staff}?asOf=${asOf}&countBy=kind&measure=avg:trainedInYear`)
  const before = await share('30/9/2567')
  t.is(before.summary.lines[0].cells[1].value, null)
  t.true(before.notes.includes(th('setting.records.before', {day: '2025-11-01'})))
  const partly = await share('30/9/2569')
  t.true(partly.summary.lines[0].cells[1].value > 0)
  t.true(partly.notes.includes(th('setting.records.partly', {day: '2025-11-01'})))
})

test('a table of lateness has no note about days of leave', async (t) => {
  const {open} = await openAsHead(t)
  const notesOf = async (column: string) =>
    (await open(`/personnel/leave/officials?countBy=agency&measure=sum:${column}`)).notes.join()
  t.notRegex(await notesOf('lateTimes'), /วันลารวม/)
  t.regex(await notesOf('total'), /วันลารวมนับจาก/)
})

test('an order names its signer once if the name is the post', async (t) => {
  const {open, client} = await openAsHead(t)
  const {items} = await open('/personnel/orders?is.signedByName=ปลัดกระทรวงมหาดไทย')
  const {text} = await client.get(`/personnel/orders/${items[0].id}`)
  t.regex(text, />\s*ปลัดกระทรวงมหาดไทย\s*</)
})

test('a secondment by order has its units and its last day, and one without an order has neither', async (t) => {
  const {open, province} = await openAsHead(t)
  const {items} = await open(`${staff}/secondments?sort=until`)
  t.like(items[0], {host: province.name, until: '2027-06-15'})
  t.truthy(items[0].home)
  t.like(items.at(-1), {home: null, host: null, until: null})
})

test('the list of heads names who acts until when, and says where no head is recorded', async (t) => {
  const {open} = await openAsHead(t)
  const {items} = await open('/personnel/directory/heads?not.state=present&sort=state')
  const unrecorded = {state: th('staffDirectory.heads.state.unrecorded')}
  const acting = {acting: 'นางสาววราภรณ์ ปากดี', until: '2027-01-18'}
  t.like(items, [{acting: null}, unrecorded, unrecorded, unrecorded, unrecorded, acting])
})
