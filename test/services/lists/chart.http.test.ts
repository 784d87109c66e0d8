import {CFB, read} from '@e965/xlsx'
import test, {type ExecutionContext} from 'ava'
import {buildListRequest, defineList, openListView} from '#services/lists'
import {loadChartSlide} from '#services/lists/chart.picture.ts'
import {type Client, serve} from '../../support/app.ts'
import {createSeededTestDeps, exampleProvince} from '../../support/example.ts'
import {createTestPerson, signedInClient} from '../../support/people.ts'

const owedByAgency = '/audit/findings?state=all&countBy=agency&measure=sum:outstanding'

async function setUp(t: ExecutionContext) {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const nobody = await serve(t, deps)
  return {deps, nobody, as: (account: string) => signedInClient(deps, nobody, account)}
}

const download = ({url, cookie}: Client, href: string) => fetch(url + href, {headers: {cookie: cookie ?? ''}})

test('a table’s page has its chart, which downloads as a PNG of 1920 by 1080 pixels', async (t) => {
  const auditor = await (await setUp(t)).as('chief-auditor')
  const {summary, summaryChart} = (await auditor.getJson(owedByAgency)).json()
  t.like(summaryChart.rows[0].bars[0], {label: summary.lines[0].label, text: summary.lines[0].cells[1].text})
  t.regex((await auditor.get(owedByAgency)).text, /<table.*class="series-chart".*/s)
  const answer = await download(auditor, summaryChart.download)
  t.is(answer.headers.get('content-type'), 'image/png')
  t.regex(answer.headers.get('content-disposition') ?? '', /^attachment.*\.png$/)
  const png = Buffer.from(await answer.arrayBuffer())
  t.deepEqual([png.toString('latin1', 1, 4), png.readUInt32BE(16), png.readUInt32BE(20)], ['PNG', 1920, 1080])
})

test('there is no picture for somebody who may not see the table, nor for an address without a valid table', async (t) => {
  const {nobody, as} = await setUp(t)
  const picture = `${owedByAgency}&chart=png`
  t.is((await nobody.getJson(picture)).status, 401)
  t.is((await (await as('official')).get(picture)).status, 404)
  const auditor = await as('chief-auditor')
  t.is((await auditor.get('/audit/findings?chart=png')).status, 404)
  t.is((await auditor.get(`${picture}&from.outstanding=much`)).status, 422)
})

test('a picture states the filters, the defaults and what is left out, and its reading is logged', async (t) => {
  const {deps} = await setUp(t)
  const {caller} = await createTestPerson(deps)
  const reads: unknown[] = []
  const rows = [100, 250, null, 900].map((amount, index) => ({amount, kind: 'จดหมาย', isDraft: index === 3}))
  const list = defineList<(typeof rows)[number]>({
    path: '/debts',
    title: 'engagement.tab.findings',
    allows: () => true,
    isGrouped: true,
    exports: false,
    open: () => ({
      columns: [
        {name: 'kind', label: 'Kind', value: ({kind}) => kind},
        {name: 'amount', label: 'Amount', kind: 'money', value: ({amount}) => amount},
      ],
      readAll: () => rows,
      filters: () => [{name: 'state', label: 'list.count', blank: 'list.all'}],
      uncounted: {column: 'state', label: 'drafts', test: ({isDraft}) => isDraft},
      notes: ['A note of the list.'],
      recordRead: async ({rows, columnNames}) => void reads.push([rows.length, columnNames]),
    }),
  })
  const query = {countBy: 'kind', measure: 'sum:amount', 'is.kind': 'จดหมาย'}
  const request = buildListRequest(deps, caller, {query, lang: 'en', purpose: 'page'})
  const {heading, subheading, notes} = await loadChartSlide(await openListView(list, request, list.path))
  t.is(heading, 'Findings')
  t.regex(subheading, /by Kind · Total 3\.50 · in baht$/)
  t.regex(notes.join('\n'), /^Count · All .* Kind · Letter\n.*\n.*lacks 1 value.*\n.*drafts.*\nA note of the list\.$/)
  t.deepEqual(reads, [[3, ['kind', 'amount']]])
})

test('a table’s workbook has an editable chart, and money in a workbook has separators', async (t) => {
  const auditor = await (await setUp(t)).as('chief-auditor')
  async function readWorkbook(address: string) {
    const bytes = await (await download(auditor, (await auditor.getJson(address)).json().export.href)).bytes()
    const [table = {}, chart = {}] = Object.values(read(bytes).Sheets)
    const texts: string[] = Object.values(table).flatMap((cell) => (cell.t === 'n' ? cell.w : []))
    return {files: CFB.read(bytes, {type: 'buffer'}).FullPaths.join(), texts, chart}
  }
  const {files, texts, chart} = await readWorkbook(owedByAgency)
  t.regex(files, /xl\/charts\/chart1\.xml/)
  t.true(Object.values(chart).some((cell) => cell.t === 'n' && cell.v > 1000 && texts.includes(cell.w)))
  for (const numbers of [texts, (await readWorkbook('/audit/findings?state=all')).texts])
    t.true(numbers.some((text) => /^\d+,\d{3}\.\d\d$/.test(text)))
})
