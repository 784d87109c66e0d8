import test from 'ava'
import {isSamePhoneNumber, readPhone} from '#thai'

test('a phone number’s missing leading zero is restored, and its formatting is kept', (t) => {
  const typed = ['812345678', '42611330.0', '๐๔๒-๖๑๑ ๓๓๐ ต่อ ๒', '1567']
  t.deepEqual(typed.map(readPhone), ['0812345678', '042611330', '042-611 330 ต่อ 2', '1567'])
})

test('phone numbers compare as equal regardless of formatting, Thai digits, a missing leading zero or the +66 prefix', (t) => {
  for (const other of ['812345678', '๐๘๑ ๒๓๔ ๕๖๗๘', '+66 81 234 5678'])
    t.true(isSamePhoneNumber('081-234-5678', other), other)
  t.false(isSamePhoneNumber('081-234-5678', '081-234-5679'))
  t.false(isSamePhoneNumber('ไม่มี', 'ถามที่กลุ่มงาน'))
})
