import test from 'ava'
import {listPrintedDateMismatchWarnings} from '#services/documents/original/original.ts'
import type {IssuedDocumentTable} from '#services/documents/tables.ts'

test('a signature date needs confirmation if it is more than 30 days from the printed date', (t) => {
  const edition = {model: '{"date":"28 กันยายน พ.ศ. 2569"}', issuedOn: '2026-10-02'} as IssuedDocumentTable
  const days = ['2026-08-28', '2026-08-29', '2026-10-28', '2026-10-29', null]
  t.deepEqual(
    days.map((day) => listPrintedDateMismatchWarnings(edition, day).length),
    [1, 0, 0, 1, 0],
  )
})
