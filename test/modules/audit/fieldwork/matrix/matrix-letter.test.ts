// Which rows of the risk and control matrix a letter to one agency prints.
import test from 'ava'
import {buildControlGapLetterSection} from '#modules/audit/fieldwork/matrix/matrix.paper.ts'
import type {MatrixRow} from '#modules/audit/fieldwork/matrix/matrix.ts'
import type {FindingTable} from '#modules/audit/follow-up/finding/tables.ts'

const findings = ['treasury', 'land'].map((id, at) => ({id, number: at + 1, state: 'issued'}) as FindingTable)

const failedControl = {
  likelihood: 3,
  impact: 3,
  control: 'สอบทาน',
  result: 'failed',
  resultNote: null,
  afterDraftOn: null,
}
const row = (risk: string, findingIds: string[], more: Partial<MatrixRow> = {}) =>
  ({...failedControl, risk: `risk-${risk}`, findingIds, ...more}) as MatrixRow

const matrix = [
  row('treasury', ['treasury']),
  row('land', ['land']),
  row('both', ['treasury', 'land']),
  row('unlinked', []),
  row('effective', ['land'], {result: 'effective', afterDraftOn: '2027-01-10'}),
]

const print = (rows: MatrixRow[], ownIds: string[], isFirst: boolean) =>
  JSON.stringify(buildControlGapLetterSection({matrix: rows, findings}, ownIds, isFirst))
const listRisks = (text: string) => text.match(/(?<=risk-)\w+/g)
const summary = /ได้ประเมินความเสี่ยง/

test('the audited agency’s letter has its own gaps and those without a finding, but no summary of all rows', (t) => {
  const text = print(matrix, ['treasury'], true)
  t.deepEqual(listRisks(text), ['treasury', 'unlinked'])
  t.notRegex(text, summary)
})

test('a further letter has only the gaps that are linked to none but its own findings', (t) => {
  const text = print(matrix, ['land'], false)
  t.deepEqual(listRisks(text), ['land'])
  t.notRegex(text, summary)
  t.deepEqual(listRisks(print(matrix, ['treasury', 'land'], false)), ['treasury', 'land', 'both'])
})

test('a letter without gaps of its own has no section', (t) => {
  t.is(print(matrix, [], false), '[]')
})

test('only the audited agency’s letter has the summary, if every row is its own', (t) => {
  t.regex(print(matrix, ['treasury', 'land'], true), summary)
  t.notRegex(print([row('land', ['land'])], ['land'], false), summary)
})
