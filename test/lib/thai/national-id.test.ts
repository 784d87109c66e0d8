import test from 'ava'
import * as fc from 'fast-check'
import {formatNationalId, isNationalId, maskNationalId, readNationalId, thaiDigits} from '#thai'
import {getParseError, translateToBothLanguages} from './parse-errors.ts'

const valid = '1234567890121'
const anyId = fc
  .array(fc.integer({min: 0, max: 9}), {minLength: 12, maxLength: 12})
  .map((digits) => digits.join(''))
  .map((start) => [...'0123456789'].map((last) => start + last).find(isNationalId)!)

test('a national ID number is valid only with 13 digits and the correct check digit', (t) => {
  t.true(isNationalId('1234567890121'))
  t.true(isNationalId('1000000000009'))
  t.false(isNationalId('1234567890123'))
  t.false(isNationalId('3100425369745'))
  t.false(isNationalId('123456789012'))
  t.false(isNationalId('๑๒๓๔๕๖๗๘๙๐๑๒๑'))
})

test('a national ID number is parsed with dashes, spaces or Thai digits', (t) => {
  const written = [
    '1-2345-67890-12-1',
    '1 2345 67890 12 1',
    '๑-๒๓๔๕-๖๗๘๙๐-๑๒-๑',
    "'1234567890121",
    '1–2345—67890−12‑1',
    ' 1234567890121\u00a0',
    '\u200b1234567890121',
  ]
  for (const text of written) t.deepEqual(readNationalId(text), {ok: true, id: valid}, text)
})

test('an invalid national ID number is rejected, and the error does not contain the number', (t) => {
  t.deepEqual(getParseError(readNationalId('')), {key: 'person.nationalId.missing'})
  t.deepEqual(getParseError(readNationalId('ไม่มี')), {key: 'person.nationalId.notDigits'})
  t.deepEqual(getParseError(readNationalId('1.23457E+12')), {key: 'person.nationalId.notDigits'})
  t.deepEqual(getParseError(readNationalId('123456789012')), {key: 'person.nationalId.length', values: {digits: 12}})
  t.deepEqual(getParseError(readNationalId('1234567890123')), {key: 'person.nationalId.checkDigit'})
  for (const text of ['', 'ไม่มี', '123456789012', '1234567890123'])
    t.notThrows(() => translateToBothLanguages(getParseError(readNationalId(text))!), text)
})

test('a national ID number is formatted as on the ID card, or masked except for its last three digits', (t) => {
  t.is(formatNationalId(valid), '1-2345-67890-12-1')
  t.is(maskNationalId(valid), 'x-xxxx-xxxxx-12-1')
})

test('a formatted national ID number parses back to the same number', async (t) => {
  await fc.assert(
    fc.property(anyId, (id) => {
      t.deepEqual(readNationalId(formatNationalId(id)), {ok: true, id})
      t.deepEqual(readNationalId(thaiDigits(id)), {ok: true, id})
    }),
  )
})

test('any twelve digits have exactly one valid check digit', async (t) => {
  await fc.assert(
    fc.property(fc.stringMatching(/^\d{12}$/), (start) => {
      const fitting = [...'0123456789'].filter((last) => isNationalId(start + last))
      const sum = [...start].reduce((total, digit, at) => total + Number(digit) * (14 - (at + 1)), 0)
      t.deepEqual(fitting, [String((11 - (sum % 11)) % 10)])
    }),
  )
})
