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
