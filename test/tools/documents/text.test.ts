import test from 'ava'
import {
  documentToPlainText,
  findDottedLines,
  findUnfilledPlaceholders,
  hasSignature,
  splitOfficialDocuments,
} from './text.ts'

const signature = '<div class="sign-line"><p>ลงชื่อ ..........</p><p>(นายเกรียง เมืองมั่น)</p></div>'
const memo = '<header class="memo"><p>บันทึกข้อความ</p><p>ที่ ..........</p><p>เรื่อง ขออนุมัติ</p></header>'
const order = '<div class="garuda-room"></div><h2 class="slip-name">คำสั่งจังหวัด</h2><p>เรื่อง ย้าย</p>'

test('plain text keeps paragraphs, list numbers and empty cells', (t) => {
  const sheet = '<p>ก &amp; ข</p><ol><li>ค</li></ol><table><tr><td>1</td><td></td><td>3</td></tr></table>'
  t.is(documentToPlainText(sheet), 'ก & ข\n1. ค\n1\t\t3')
})

test('unfilled placeholders, missing values and message keys are detected, but URLs and email addresses are not', (t) => {
  for (const fault of ['{ชื่อ}', 'undefined', 'null', 'NaN', 'order.kind.move-in'])
    t.deepEqual(findUnfilledPlaceholders(`<p>ให้${fault}ไป</p>`), [fault])
  t.deepEqual(findUnfilledPlaceholders('<p>พ.ศ. 2570 https://order.example.org order.desk@example.org</p>'), [])
})

test('dotted fill-in lines are detected in the body, but not in the header or the signature block', (t) => {
  t.deepEqual(findDottedLines(`${memo}<p>มีมติ ..........</p>${signature}`), ['มีมติ ..........'])
})

test('each document on a print page needs its own signature, and a signature on the approval slip does not count', (t) => {
  const signed = (sheet: string) => splitOfficialDocuments(sheet).map(hasSignature)
  t.deepEqual(signed(memo + signature + order), [true, false])
  t.deepEqual(signed(`${memo}<section class="slip">${signature}</section>${order}${signature}`), [false, true])
  t.deepEqual(signed('<h2 class="slip-name">บัญชีเรื่องร้องเรียน</h2>'), [])
})
