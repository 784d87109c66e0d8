import test from 'ava'
import * as fc from 'fast-check'
import {listPhoneNumbers, thaiDigits} from '#thai'

const cases: [field: string, ...numbers: string[]][] = [
  ['081-000-0012', '0810000012'],
  ['810000012', '0810000012'],
  ['042/000123', '042000123'],
  ['042-000-123 ต่อ 12', '042000123'],
  ['081 000 0012 042 000 123', '0810000012', '042000123'],
  ['+66 81 000 0012 (ลูกสาว) หรือ 0810000012', '0810000012'],
  ['+856 20 0000 1234', '8562000001234'],
  ['ไม่มี'],
]
for (const [field, ...numbers] of cases)
  test(`extracts the phone numbers from ${field}`, (t) => {
    t.deepEqual(listPhoneNumbers(field), numbers)
  })

test('every phone number in a field is extracted, whatever the format and separator', async (t) => {
  const numbers = fc.uniqueArray(fc.stringMatching(/^0(?:[689]\d{8}|[2-57]\d{7})$/), {minLength: 1, maxLength: 3})
  const between = fc.constantFrom(' ', ',', ' / ', ' หรือ ', '-')
  const within = fc.constantFrom('', '-', ' ', '.')
  const property = fc.property(numbers, between, within, fc.constantFrom('0', '+66'), (all, comma, dash, start) => {
    const field = all.map((each) => [start + each.slice(1, 3), each.slice(3, 6), each.slice(6)].join(dash)).join(comma)
    t.deepEqual(listPhoneNumbers(field), all)
    t.deepEqual(listPhoneNumbers(thaiDigits(field)), all)
  })
  await fc.assert(property)
})
