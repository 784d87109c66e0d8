import test from 'ava'
import {isMailAddress, parsePastedAddress, parsePastedAddresses} from '#lib'

const forms = [
  'X',
  '<X>',
  "'X'",
  '\u200bX',
  'สมชาย ใจดี <X>',
  'Jaidee, Somchai (สนจ.) <X>',
  '"Jaidee; \\"Chai\\", <HR>" <X>',
  '"other@c.example" <X>',
  "'X' <X>",
  'สมชาย (X)',
  'สมชาย (X) <X>',
  'สมชาย [mailto:X]',
  'mailto:X?subject=Hi',
  'X<mailto:X>',
  'สมชาย <X<mailto:X>>',
]

test('email addresses pasted from mail clients are parsed, both singly and in lists', (t) => {
  const one = "o'neil@a.example"
  const two = 'b.c+d@b.example'
  for (const first of forms.map((form) => form.replaceAll('X', one))) {
    t.is(parsePastedAddress(first), one)
    for (const second of forms.map((form) => form.replaceAll('X', two)))
      for (const text of ['; ', ', ', ',', '\r\n'].map((between) => `ถึง: ${first}${between}${second};`))
        t.deepEqual(parsePastedAddresses(text), [one, two], text)
  }
})

test('an incomplete recipient is not silently dropped, and a single-address field does not pick one of two addresses', (t) => {
  for (const slip of ['สมหญิง;', 'a.example.go.th,', 'a@,', 'ก <a.example>,', 'ก <>;', 'ก <a@b.example,'])
    t.false(parsePastedAddresses(`${slip} สมชาย <b@b.example>`).every(isMailAddress), slip)
  const two = 'ก <a@b.example>; ข <b@b.example>'
  t.is(parsePastedAddress(two), two)
})
