import test from 'ava'
import {readPhone, samePhone} from '#thai'

test('a phone number’s missing leading zero is restored, and its formatting is kept', (t) => {
  const typed = ['812345678', '42611330.0', '๐๔๒-๖๑๑ ๓๓๐ ต่อ ๒', '1567']
  t.deepEqual(typed.map(readPhone), ['0812345678', '042611330', '042-611 330 ต่อ 2', '1567'])
})

test('telephone numbers are the same if the same digits are dialled', (t) => {
  for (const other of ['812345678', '๐๘๑ ๒๓๔ ๕๖๗๘', '+66 81 234 5678']) t.true(samePhone('081-234-5678', other), other)
  t.false(samePhone('081-234-5678', '081-234-5679'))
  t.false(samePhone('ไม่มี', 'ถามที่กลุ่มงาน'))
})
