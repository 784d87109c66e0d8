import test from 'ava'
import {translator} from '#core'
import type {Message} from '#lib'
import {
  type DocumentBlock,
  diffDocumentLines,
  differencesNotice,
  findLinesMissingFromDocument,
} from '#services/approvals'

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
  t.deepEqual(shown(findLinesMissingFromDocument(frozen, now.blocks)), [inRecords])
})

test('the document comparison ignores renamed column headings, and omits empty cells and empty headings from its output', (t) => {
  const now = documentWith('|ก่อน|หลัง', 'สมชาย|25,470|26,000', 'สมศรี|20,000|21,000', 'รวม||47,000')
  for (const differences of [diffDocumentLines(frozen, now), findLinesMissingFromDocument(frozen, now.blocks)])
    t.deepEqual(shown(differences), ['ข้อมูลปัจจุบัน: รวม · หลัง: 47,000'])
})
