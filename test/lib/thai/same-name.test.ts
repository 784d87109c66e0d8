import test from 'ava'
import * as fc from 'fast-check'
import {createPersonNameMatcher, isSameFullName, isSameName, mentionsName, nameWithoutTitle} from '#thai'

test('a person’s name is found in a text regardless of a preceding title or rank, spacing, punctuation or a following job title', async (t) => {
  const rank = fc.constantFrom('', 'นาย', 'นาง ', 'น.ส.', 'ดร.', 'ว่าที่ร้อยตรี ', '(')
  const gap = fc.constantFrom('', ' ', '   ', '-', '.', '\u200b', '\u00a0')
  const post = fc.constantFrom('', ')', '.', ' ผู้ว่าราชการจังหวัด', '(แทน)', ', ผวจ.')
  await fc.assert(
    fc.property(rank, gap, gap, post, (before, within, between, after) => {
      const typed = (surname: string) => `${before}สม${within}ชาย${between}${surname}${after}`
      return mentionsName(typed('ใจดี'), 'นายสมชาย ใจดี') && !mentionsName(typed('ใจดีมาก'), 'นายสมชาย ใจดี')
    }),
  )
  t.pass()
})

test('a one-word name matches only if it is the whole text', (t) => {
  t.true(mentionsName('ผู้ว่า', 'ผู้ว่า'))
  t.false(mentionsName('รองผู้ว่า', 'ผู้ว่า'))
  t.true(isSameName('น.ส. มาลี  มั่นคง', 'นางสาวมาลี มั่นคง'))
  t.false(isSameName('มาลี มั่นคง', 'มาลัย มั่นคง'))
})

const bearer = (title: string, firstName: string, formerNames: string | null = null) => ({
  title,
  firstName,
  surname: 'ณ นคร',
  formerNames,
})

test('a name matches its person whatever personal title and spacing it is written with, and also under a former surname', async (t) => {
  const people = ['วราภรณ์', 'สาวิตรี', 'นางนวล', 'คุณัญญา', 'หญิงไทย'].map((name) => bearer('นางสาว', name, `${name} ปากดี`))
  const titles = fc.constantFrom(
    '',
    'นางสาว',
    'น.ส.',
    'น.ส',
    'นส.',
    'น. ส.',
    'นาง',
    'คุณ',
    'ผศ.ดร.',
    'พญ.',
    'ว่าที่ ร.ต.หญิง',
  )
  const gaps = fc.constantFrom('', ' ', '  ', '\u00a0', '\n')
  const cases = fc.tuple(fc.constantFrom(...people), titles, gaps, gaps, fc.constantFrom('ณ นคร', 'ณนคร', 'ปากดี'))
  const match = createPersonNameMatcher(people)
  for (const [person, title, before, between, surname] of await fc.sample(cases, {seed: 2570, numRuns: 300})) {
    const written = title + before + person.firstName + between + surname
    t.deepEqual(match(written), [person], written)
    t.deepEqual(match(`${written}มาก`), [])
  }
})

test('all people with the same name are returned, unless the title distinguishes them', (t) => {
  const people = [bearer('นาย', 'สมพร'), bearer('นาง', 'สมพร'), bearer('นาง', 'พร', 'สมพร ณ นคร')]
  const match = createPersonNameMatcher(people)
  t.deepEqual(match('สมพร ณ นคร'), people)
  t.deepEqual(match('นายสมพร ณ นคร'), people.slice(0, 1))
  t.deepEqual(match('นางสมพร ณ นคร'), people.slice(1))
  t.deepEqual(match('สมพร'), [])
})

test('academic, medical and rank titles in English are ignored, with or without a full stop and several in a row', (t) => {
  const titles = `Dr |Dr. |DR.|doctor |Assistant Professor |Asst. Prof. Dr. |Assoc.Prof.Dr.|Professor Emeritus |Mrs Dr |mrs |
    Prof. (Special) |Pol. Lt. Col. |Police Major General |Acting Sub-Lt. |Air Chief Marshal |Wg Cdr |Capt Dr |Khun `
  const names = [...titles.split(/\|\s*/).map((title) => `${title}Mali Simukda`), 'Mali Simukda, M.D., Ph.D.']
  for (const name of names) {
    t.true(isSameFullName(name, 'Mrs Mali Simukda'), name)
    t.true(isSameFullName(name, 'Lecturer Mali Simukda'), name)
    t.false(isSameName(name, 'Dr Malai Simukda'), name)
  }
})

test('a name that only resembles an English title is kept, and a title does not make a full name', (t) => {
  t.false(isSameName('Drew Smith', 'Ew Smith'))
  t.false(isSameName('Air Simukda', 'Wing Simukda'))
  t.false(isSameFullName('Dr Mali', 'Professor Mali'))
  t.true(isSameFullName('Major Smith', 'Mr Major Smith'))
  t.is(nameWithoutTitle('Dr Mali Simukda'), 'Dr Mali Simukda', 'stored blind indexes are built from this value')
})
