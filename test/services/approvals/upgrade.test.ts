import test from 'ava'
import {buildLabelledDocumentBlocks, type DocumentBlock, linesToBlocks} from '#services/approvals'
import {hasEquivalentText} from '#services/approvals/decision.ts'

test('a document counts as unchanged if a space before a word is removed, but not if words or figures differ', (t) => {
  const paper = (opening: string) => ({title: 'คำสั่ง', amount: null, document: {opening, blocks: [], closing: ''}})
  const proposed = paper('นิติกร ชำนาญการ เลขที่ 1 57')
  t.true(hasEquivalentText(proposed, paper('นิติกรชำนาญการ เลขที่ 1 57')))
  t.false(hasEquivalentText(proposed, paper('นิติกร ชำนาญการพิเศษ เลขที่ 1 57')))
  t.false(hasEquivalentText(proposed, paper('นิติกร ชำนาญการ เลขที่ 157')))
  t.false(hasEquivalentText(proposed, {...proposed, amount: 100}))
})

test('a document submitted as plain lines counts as unchanged when it is formatted with labels and lists', (t) => {
  const paper = (blocks: DocumentBlock[]) => ({title: '', amount: null, document: {opening: '', blocks, closing: ''}})
  const proposed = paper(linesToBlocks('เดิม 1.ขาด 5\n2. เกิน'))
  t.true(hasEquivalentText(proposed, paper(buildLabelledDocumentBlocks('เดิม', '1.ขาด 5\n2. เกิน'))))
  t.false(hasEquivalentText(proposed, paper(buildLabelledDocumentBlocks('เดิม', '1.ขาด 5\n3. เกิน'))))
})
