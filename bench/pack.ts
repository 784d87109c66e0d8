// Compares building a meeting pack (30 PDFs, 300 pages, 15 members) with simply merging the same files using the same
// library.
import {equal} from 'node:assert/strict'
import {PDFDocument} from '@cantoo/pdf-lib'
import type {ExecutionContext} from 'ava'
import type {Client} from '../test/support/app.ts'
import {buildPdfUpload, downloadBytes} from '../test/support/formats/pdf.ts'
import {
  agendaItemInput,
  postAcceptedForm,
  seatTestMember,
  setUpCommitteeWithMembers,
} from '../test/support/modules/committee/meetings.ts'
import {attachItemEnclosures} from '../test/support/modules/committee/packs.ts'
import {median, reportBenchmark} from './ratio.ts'

const teardowns: (() => unknown)[] = []
const t = {teardown: (close: () => unknown) => teardowns.push(close), is: equal} as unknown as ExecutionContext

const {deps, unitId, committeeId, nobody, secretary} = await setUpCommitteeWithMembers(t, {members: 0})
const members: Client[] = []
for (let at = 1; at <= 15; at++)
  members.push(
    (await seatTestMember(deps, nobody, {committeeId, name: `นายกรรมการ คนที่${at}`, capacity: 'elected', unitId}))
      .client,
  )
const meeting = await postAcceptedForm(t, secretary, '/meetings', {
  committeeId,
  heldOn: '25/1/2570',
  startsAt: '09:30',
  place: 'ห้อง',
})
const items: string[] = []
for (let at = 0; at < 12; at++)
  items.push(
    await postAcceptedForm(t, secretary, `${meeting}/items`, agendaItemInput({secrecy: at === 11 ? 'secret' : 'open'})),
  )

const line = 'ผู้ประเมินและผู้รับการประเมินตกลงตัวชี้วัดและค่าเป้าหมายร่วมกัน ข้อ'
const page = (file: number, number: number) =>
  Array.from({length: 30}, (_, at) => `${line} ${file}.${number}.${at}`).join('\n')
const files: Uint8Array[] = []
for (let file = 0; file < 30; file++) {
  const each = await buildPdfUpload('เอกสาร.pdf', ...Array.from({length: 10}, (_, number) => page(file, number)))
  await attachItemEnclosures(t, secretary, items[file % 12] ?? '', each)
  files.push(each.bytes)
}
await postAcceptedForm(t, secretary, `${meeting}/notice`, {letter: 'มห 0017/ว 12', sentOn: '15/1/2570', version: '1'})

async function timeOf(act: () => Promise<unknown>): Promise<number> {
  const start = performance.now()
  await act()
  return performance.now() - start
}

async function joinPlainly(all: Uint8Array[]) {
  const joined = await PDFDocument.create()
  for (const bytes of all) {
    const source = await PDFDocument.load(bytes)
    for (const each of await joined.copyPages(source, source.getPageIndices())) joined.addPage(each)
  }
  return joined.save()
}

const plain: number[] = []
const first: number[] = []
const further: number[] = []
const meanwhile: number[] = []
const timePackDownload = (member: Client) => timeOf(() => downloadBytes(member, `${meeting}/pack.pdf`))
for (let edition = 1; edition <= 5; edition++) {
  await postAcceptedForm(t, secretary, `${items[0]}/edit`, agendaItemInput({version: String(edition)}))
  plain.push(await timeOf(() => joinPlainly(files)))
  for (const [at, member] of members.slice(0, edition === 1 ? 15 : 2).entries())
    (at === 0 ? first : further).push(await timePackDownload(member))
}

await postAcceptedForm(t, secretary, `${items[0]}/edit`, agendaItemInput({version: '6'}))
// The first opening of a page loads its code, which has nothing to do with packs.
await secretary.get('/account')
let isBusy = true
const all = Promise.all(members.map(timePackDownload)).finally(() => {
  isBusy = false
})
while (isBusy) meanwhile.push(await timeOf(() => secretary.get('/account')))

const ms = (times: number[]) => `${Math.round(median(times))} ms`
const reportComparison = (name: string, times: number[], base: number[], limit: number) =>
  reportBenchmark({
    name,
    ratio: median(times) / median(base),
    limit,
    atLeast: false,
    detail: `${ms(times)} against ${ms(base)}`,
  })
reportComparison('the first pack against plain joining', first, plain, 3)
reportComparison('a further member’s pack against the first', further, first, 1)
const detail = `median ${ms(meanwhile)}; all 15 had theirs after ${Math.round(Math.max(...(await all)))} ms`
reportBenchmark({
  name: 'the slowest page meanwhile, ms',
  ratio: Math.max(...meanwhile),
  limit: 200,
  atLeast: false,
  detail,
})
for (const close of teardowns.reverse()) await close()
