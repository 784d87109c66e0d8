import test from 'ava'
import {translator} from '#core'
import type {Message} from '#lib'
import {
  codedFact,
  compareFactsWithText,
  diffDocumentLines,
  differencesNotice,
  type RequestFacts,
} from '#services/approvals'
import {compareFacts, toStoredFacts} from '#services/approvals/facts.ts'
import type {DocumentBlock} from '#services/documents'

const cells = (row: string) => row.split('|').map((text) => ({text, number: false}))

function documentWith(head: string, ...rows: string[]) {
  const blocks: DocumentBlock[] = [{kind: 'table', head: cells(head), rows: rows.map(cells)}]
  return {opening: '', blocks, closing: ''}
}

const shown = (differences: Message[]) =>
  differencesNotice(differences, {state: 'unsigned', showsItems: true, action: null, version: 1}, translator('th'))
    ?.items

const frozen = documentWith('ชื่อ|เดิม|ใหม่', 'สมชาย|25,470|26,000', 'สมศรี|20,000|21,000')

test('the cells of a differing row are shown with their column headings', (t) => {
  const now = documentWith('ชื่อ|เดิม|ใหม่', 'สมชาย|27,000|26,000', 'สมศรี|20,000|21,000')
  const inRecords = 'ข้อมูลปัจจุบัน: ชื่อ: สมชาย · เดิม: 27,000 · ใหม่: 26,000'
  t.deepEqual(shown(diffDocumentLines(frozen, now)), ['ในเอกสาร: ชื่อ: สมชาย · เดิม: 25,470 · ใหม่: 26,000', inRecords])
})

test('the document comparison ignores renamed column headings, and omits empty cells and empty headings from its output', (t) => {
  const now = documentWith('|ก่อน|หลัง', 'สมชาย|25,470|26,000', 'สมศรี|20,000|21,000', 'รวม||47,000')
  t.deepEqual(shown(diffDocumentLines(frozen, now)), ['ข้อมูลปัจจุบัน: รวม · หลัง: 47,000'])
})

const compare = (stored: RequestFacts, today: RequestFacts) =>
  shown(compareFacts(toStoredFacts(stored), toStoredFacts(today)))

const somchai = {id: '1', ชื่อ: 'สมชาย', เดิม: '25,470', ใหม่: '26,000'}
const somsri = {id: '2', ชื่อ: 'สมศรี', เดิม: '20,000', ใหม่: '21,000'}

test('a changed fact is shown with its label and both values, and a long text only with its changed lines', (t) => {
  t.deepEqual(compare({คนวัน: 5, เหตุผล: null}, {คนวัน: 6, เหตุผล: 'ด่วน'}), ['คนวัน: 5 → 6', 'เหตุผล: – → ด่วน'])
  t.deepEqual(compare({ข้อความ: 'ก\nข\nค'}, {ข้อความ: 'ก\nง\nค'}), ['ข้อความ: ข → ง'])
  t.deepEqual(compare({ข้อความ: 'ก\nข'}, {ข้อความ: 'ข\nก'}), ['ข้อความ: ก ข → ข ก'])
  t.deepEqual(compare({ราย: [somchai, somsri]}, {ราย: [somsri, {...somchai, เดิม: '27,000'}]}), [
    'สมชาย · เดิม: 25,470 → 27,000',
  ])
})

test('an added or removed row is a difference, but an added or dropped kind of fact is not', (t) => {
  t.deepEqual(compare({ราย: [somchai]}, {ราย: [somsri]}), [
    'ในเอกสาร: ราย · ชื่อ: สมชาย · เดิม: 25,470 · ใหม่: 26,000',
    'ข้อมูลปัจจุบัน: ราย · ชื่อ: สมศรี · เดิม: 20,000 · ใหม่: 21,000',
  ])
  t.is(
    compare({ปี: 2570, ราย: [somchai]}, {รอบ: 1, ตาราง: [somsri], ราย: [{...somchai, เดิม: undefined, ขั้น: 1}]}),
    undefined,
  )
})

test('another label of the same code, or other spacing between words, is no difference', (t) => {
  const stored = {ประเภท: codedFact('a', 'การเงิน'), ตำแหน่ง: 'นิติกร ชำนาญการ 1 57'}
  t.is(compare(stored, {ประเภท: codedFact('a', 'ด้านการเงิน'), ตำแหน่ง: 'นิติกรชำนาญการ 1 57'}), undefined)
  t.is(compare(stored, {ประเภท: codedFact('b', 'พัสดุ'), ตำแหน่ง: 'นิติกร ชำนาญการ 157'})?.length, 2)
})

function compareWithText(stored: ReturnType<typeof documentWith>, ...rows: (typeof somchai)[]) {
  const today = documentWith('ชื่อ|เดิม|ใหม่', ...rows.map(({ชื่อ, เดิม, ใหม่}) => `${ชื่อ}|${เดิม}|เป็น ${ใหม่} บาท`))
  return shown(compareFactsWithText(stored, {...today, opening: 'ถ้อยคำใหม่'}, toStoredFacts({ราย: rows})))
}

test('a text without stored facts differs by a changed value and by an added or removed row, and not by its wording', (t) => {
  t.is(compareWithText(frozen, somchai, somsri), undefined)
  t.deepEqual(compareWithText(frozen, {...somchai, ใหม่: '21,000'}, somsri), ['ข้อมูลปัจจุบัน: สมชาย · ใหม่: 21,000'])
  t.deepEqual(compareWithText(frozen, somchai), ['ในเอกสาร: สมศรี · 20,000 · 21,000'])
  t.regex(String(compareWithText(frozen, somchai, somsri, {...somsri, id: '3', ชื่อ: 'สมปอง'})), /ชื่อ: สมปอง/)
})

test('a value that a text without stored facts never printed is no difference', (t) => {
  t.is(compareWithText(documentWith('ชื่อ|ใหม่', 'สมชาย|26,000'), {...somchai, เดิม: 'นิติกร'}), undefined)
  t.is(compareWithText(documentWith('ชื่อ|เดิม|ใหม่', 'สมชาย|-|26,000'), somchai), undefined)
})
