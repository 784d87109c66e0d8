// Compares building a meeting pack (30 PDFs, 300 pages, 15 members) with simply merging the same files using the same
// library.
import {equal} from 'node:assert/strict'
import {PDFDocument} from '@cantoo/pdf-lib'
import type {ExecutionContext} from 'ava'
import type {Client} from '../test/support/app.ts'
import {committeeOf, matter, seat, send} from '../test/support/committee/meetings.ts'
import {attach} from '../test/support/committee/packs.ts'
import {bytesAt, enclosure} from '../test/support/formats/pdf.ts'
import {median, report} from './ratio.ts'

const closing: (() => unknown)[] = []
const t = {teardown: (close: () => unknown) => closing.push(close), is: equal} as unknown as ExecutionContext

const {deps, unitId, committeeId, nobody, secretary} = await committeeOf(t, {members: 0})
const members: Client[] = []
for (let at = 1; at <= 15; at++)
  members.push(
    (await seat(deps, nobody, {committeeId, name: `นายกรรมการ คนที่${at}`, capacity: 'elected', unitId})).client,
  )
const meeting = await send(t, secretary, '/meetings', {
  committeeId,
  heldOn: '25/1/2570',
  startsAt: '09:30',
  place: 'ห้อง',
})
const items: string[] = []
for (let at = 0; at < 12; at++)
  items.push(await send(t, secretary, `${meeting}/items`, matter({secrecy: at === 11 ? 'secret' : 'open'})))

const line = 'ผู้ประเมินและผู้รับการประเมินตกลงตัวชี้วัดและค่าเป้าหมายร่วมกัน ข้อ'
const page = (file: number, number: number) =>
  Array.from({length: 30}, (_, at) => `${line} ${file}.${number}.${at}`).join('\n')
const files: Uint8Array[] = []
for (let file = 0; file < 30; file++) {
  const each = await enclosure('เอกสาร.pdf', ...Array.from({length: 10}, (_, number) => page(file, number)))
  await attach(t, secretary, items[file % 12] ?? '', each)
  files.push(each.bytes)
}
await send(t, secretary, `${meeting}/notice`, {letter: 'มห 0017/ว 12', sentOn: '15/1/2570', version: '1'})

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
const packOf = (member: Client) => timeOf(() => bytesAt(member, `${meeting}/pack.pdf`))
for (let edition = 1; edition <= 5; edition++) {
  await send(t, secretary, `${items[0]}/edit`, matter({version: String(edition)}))
  plain.push(await timeOf(() => joinPlainly(files)))
  for (const [at, member] of members.slice(0, edition === 1 ? 15 : 2).entries())
    (at === 0 ? first : further).push(await packOf(member))
}

await send(t, secretary, `${items[0]}/edit`, matter({version: '6'}))
// The first opening of a page loads its code, which has nothing to do with packs.
await secretary.get('/account')
let isBusy = true
const all = Promise.all(members.map(packOf)).finally(() => {
  isBusy = false
})
while (isBusy) meanwhile.push(await timeOf(() => secretary.get('/account')))

const ms = (times: number[]) => `${Math.round(median(times))} ms`
const against = (name: string, times: number[], base: number[], limit: number) =>
  report({name, ratio: median(times) / median(base), limit, atLeast: false, detail: `${ms(times)} against ${ms(base)}`})
against('the first pack against plain joining', first, plain, 3)
against('a further member’s pack against the first', further, first, 1)
const detail = `median ${ms(meanwhile)}; all 15 had theirs after ${Math.round(Math.max(...(await all)))} ms`
report({name: 'the slowest page meanwhile, ms', ratio: Math.max(...meanwhile), limit: 200, atLeast: false, detail})
for (const close of closing.reverse()) await close()
