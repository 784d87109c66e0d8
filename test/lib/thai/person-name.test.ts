import test from 'ava'
import {fullName, readPersonName} from '#thai'
import {getParseError, translateToBothLanguages} from './parse-errors.ts'

test('a name may hold letters and marks of any script, spaces, full stops, hyphens, apostrophes and brackets', (t) => {
  for (const name of [
    'สมชาย',
    'ณ อยุธยา',
    "O'Brien",
    'Anne-Marie',
    'อู๋ (หวัง)',
    'พงศ์ พ.',
    'Łukasz',
    '王小明',
    'ສົມ',
    'Nguyễn',
  ])
    t.deepEqual(readPersonName(name), {ok: true, name}, name)
  t.deepEqual(readPersonName('  สม\u200bชาย  '), {ok: true, name: 'สมชาย'})
})

test('a name containing HTML tags, formulas, emoji or digits is rejected with an error that names the invalid character', (t) => {
  const refused = {
    '<b>สมชาย</b>': '<',
    '=HYPERLINK("x")': '=',
    '+สมชาย': '+',
    '@SUM(A)': '@',
    'สมชาย😀': '😀',
    สมชาย1: '1',
    สมชาย๑: '๑',
    'a;b': ';',
    'ก\u0007ข': 'U+0007',
  }
  for (const [text, character] of Object.entries(refused)) {
    const problem = getParseError(readPersonName(text))
    t.deepEqual(problem, {key: 'person.name.characters', values: {character}}, text)
    t.notThrows(() => translateToBothLanguages(problem!))
  }
})

test('a name is rejected if it is blank or does not begin with a letter', (t) => {
  t.is(getParseError(readPersonName(' '))?.key, 'person.name.missing')
  for (const text of ['-', '.', '()', '-SUM(A)', '\u0e34กา']) {
    t.is(getParseError(readPersonName(text))?.key, 'person.name.noLetter', text)
  }
  t.notThrows(() => [
    translateToBothLanguages({key: 'person.name.missing'}),
    translateToBothLanguages({key: 'person.name.noLetter'}),
  ])
})

test('a name is limited to 255 characters, not UTF-16 code units', (t) => {
  t.true(readPersonName('𠮷'.repeat(255)).ok)
  const problem = getParseError(readPersonName('ก'.repeat(256)))
  t.deepEqual(problem, {key: 'person.name.tooLong', values: {length: 256, longest: 255}})
  t.regex(translateToBothLanguages(problem!).th, /ไม่เกิน 255.*ยาว 256/)
})

test('fullName puts no space between the personal title and the first name', (t) => {
  t.is(fullName({title: 'นาย', firstName: 'สมชาย', surname: 'ใจดี'}), 'นายสมชาย ใจดี')
  t.is(fullName({title: 'ม.ล.', firstName: 'ปกรณ์', surname: 'ใจดี'}), 'ม.ล.ปกรณ์ ใจดี')
  t.is(fullName({title: '', firstName: 'สมชาย', surname: ''}), 'สมชาย')
})
