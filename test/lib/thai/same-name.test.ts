import test from 'ava'
import fc from 'fast-check'
import {isSameName, mentionsName} from '#thai'

test('a name is found whatever rank, spacing, punctuation or post is typed around it', (t) => {
  const rank = fc.constantFrom('', 'นาย', 'นาง ', 'น.ส.', 'ดร.', 'ว่าที่ร้อยตรี ', '(')
  const gap = fc.constantFrom('', ' ', '   ', '-', '.', '\u200b', '\u00a0')
  const post = fc.constantFrom('', ')', '.', ' ผู้ว่าราชการจังหวัด', '(แทน)', ', ผวจ.')
  fc.assert(
    fc.property(rank, gap, gap, post, (before, within, between, after) => {
      const typed = (surname: string) => `${before}สม${within}ชาย${between}${surname}${after}`
      return mentionsName(typed('ใจดี'), 'นายสมชาย ใจดี') && !mentionsName(typed('ใจดีมาก'), 'นายสมชาย ใจดี')
    }),
  )
  t.pass()
})

test('a single word names somebody only when nothing else is typed', (t) => {
  t.true(mentionsName('ผู้ว่า', 'ผู้ว่า'))
  t.false(mentionsName('รองผู้ว่า', 'ผู้ว่า'))
  t.true(isSameName('น.ส. มาลี  มั่นคง', 'นางสาวมาลี มั่นคง'))
  t.false(isSameName('มาลี มั่นคง', 'มาลัย มั่นคง'))
})
