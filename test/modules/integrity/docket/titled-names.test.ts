import test from 'ava'
import {mentionsFullName} from '#modules/integrity'
import {buildNormalisedSearchText, findPersonMentions, nameWithoutAnyTitle} from '#thai'

const titledNames = {
  'Dr Somchai Jaidee': 'Somchai Jaidee',
  'Asst. Prof. Dr. Malee Srisuk, Ph.D.': 'Malee Srisuk',
  'ดร.สมชาย ใจดี': 'สมชาย ใจดี',
  'ผศ. ดร. มาลี ศรีสุข': 'มาลี ศรีสุข',
  'นายแพทย์สมชาย ใจดี': 'สมชาย ใจดี',
  'แพทย์หญิงมาลี ศรีสุข': 'มาลี ศรีสุข',
  'นางนางนวล ศรีสุข': 'นางนวล ศรีสุข',
  'Major Lee': 'Major Lee',
}

test('an academic or medical title is removed if a full name remains', (t) => {
  for (const [name, bare] of Object.entries(titledNames)) t.is(nameWithoutAnyTitle(name), bare)
})

test('a complaint that names a person without their academic title concerns that person', (t) => {
  for (const [name, bare] of Object.entries(titledNames)) {
    t.true(mentionsFullName(buildNormalisedSearchText(`ร้องเรียน ${bare} เรียกรับเงิน`), {name}), name)
    t.false(mentionsFullName(buildNormalisedSearchText('ร้องเรียน สมศรี ใจดี เรียกรับเงิน'), {name}), name)
  }
})

test('the first name of a complainant with an academic title is found', (t) => {
  for (const name of ['ดร.บัวลา ผาสุข', 'แพทย์หญิงบัวลา ผาสุข'])
    t.like(findPersonMentions('คุณบัวลาแจ้งว่า', {name, address: null, phone: null, email: null}), [{words: 'บัวลา'}], name)
})
