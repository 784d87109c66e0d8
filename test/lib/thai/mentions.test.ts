import test from 'ava'
import * as fc from 'fast-check'
import type {PersonIdentifiers} from '#lib/thai/mentions.ts'
import {isRomanisationOf} from '#lib/thai/romanisation.ts'
import {findMentionsToRedact, findPersonMentions, redactMentions, thaiDigits} from '#thai'
import {getPropertyTestRunCount} from '../../support/property-runs.ts'

const nobody = {name: null, address: null, phone: null, email: null}
const found = (text: string, person: Partial<PersonIdentifiers>) =>
  findPersonMentions(text, {...nobody, ...person}).length > 0

test('a first name or surname is detected as a mention when its context shows that it is a name', (t) => {
  const name = 'นางบัวลา ผาสุข'
  for (const text of [
    'บัวลา  ผาสุข แจ้งว่า',
    'คุณบัวลาแจ้งว่า',
    'น.ส. บัวลา',
    'บัวลาเล่าว่า',
    'ที่ดินของบัวลาถูกรุก',
    'นามสกุลผาสุข',
    '(บัวลา)',
  ])
    t.true(found(text, {name}), text)
  t.true(found('นายกมลถูกไล่ที่', {name: 'กมล ใจดี'}))
})

test('a person’s name that is also an everyday Thai word is not flagged as identifying them when the text uses it in its everyday sense', (t) => {
  for (const [name, text] of [
    ['นางบัวลา ผาสุข', 'ผู้ร้องขอให้อยู่อย่างผาสุข'],
    ['นางน้ำฝน ใจดี', 'น้ำฝนท่วมถนน เจ้าหน้าที่ใจดีมาก'],
    ['นายสมบูรณ์ มีสุข', 'เอกสารไม่สมบูรณ์'],
    ['นางน้ำ แสงใส', 'แม่น้ำโขงล้นตลิ่ง'],
    ['นายอำ แสงใส', 'นายอำเภอมาดูแล้ว'],
    ['นางคำมี ทองดี', 'ทองคำมีราคา'],
  ] as const)
    t.false(found(text, {name}), text)
})

test('a text is flagged as identifying a person if it has their house number, but their village is flagged only when described as where someone lives', (t) => {
  const address = 'บ้านเลขที่ 12 ม.3 บ้านนาทดลอง ต.ป่าไร่'
  for (const text of ['บ้านเลขที่ ๑๒', 'หน้า 12 หมู่ที่ 3', 'อาศัยอยู่ที่บ้านนาทดลอง']) t.true(found(text, {address}), text)
  for (const text of ['บ้านเลขที่ 120', '112 หมู่ 3', 'หนังสือเลขที่ 12', 'บ้าน 12 หลัง', 'ฝายบ้านนาทดลอง หมู่ 3 ต.ป่าไร่'])
    t.false(found(text, {address}), text)
})

test('a person’s phone number is found and redacted in any format', async (t) => {
  const mobile = fc.stringMatching(/^[689]\d{8}$/)
  const gaps = fc.array(fc.constantFrom('', ' ', '-', '.', ') '), {minLength: 9, maxLength: 9})
  const written = fc.property(
    mobile,
    gaps,
    fc.constantFrom('0', '+66', ''),
    fc.boolean(),
    (number, between, first, isThai) => {
      const typed = first + [...number].map((digit, at) => (at === 0 ? '' : between[at]) + digit).join('')
      const text = `โทร ${isThai ? thaiDigits(typed) : typed} ได้`
      const mentions = findPersonMentions(text, {...nobody, phone: `042-611-000, 0${number}`})
      return redactMentions(text, mentions) === 'โทร [ปกปิด] ได้'
    },
  )
  await t.notThrowsAsync(fc.assert(written, {seed: 1, numRuns: getPropertyTestRunCount(100)}))
})

test('searching for mentions never throws, whatever characters the name, address or phone number contains', async (t) => {
  const typed = fc.string({unit: fc.constantFrom(...'นาย ก.1๒/-([\\*+$\n')})
  const any = fc.property(typed, typed, typed, typed, (text, name, address, phone) =>
    findPersonMentions(text + name + address, {name, address, phone, email: name}).every(({start, end}) => start < end),
  )
  await t.notThrowsAsync(fc.assert(any, {seed: 1, numRuns: getPropertyTestRunCount(200)}))
})

const mask = (text: string, name: string, namesakes = '') =>
  redactMentions(text, findMentionsToRedact(text, {...nobody, name}, namesakes), '#')

test('an English first name or surname is redacted on its own, in any letter case and with any title', (t) => {
  for (const name of ['Mrs Malee Srisuk', 'malee srisuk', 'Dr. MALEE SRISUK', 'Khun Malee Srisuk'])
    for (const masked of [
      'My name is #.',
      'I’m # and I work here',
      'Mrs # paid him',
      'He told Ms.# to wait',
      'It is #’s shop',
      '# saw it',
      'Yesterday # saw it',
      'Regards,\n#',
      'ดิฉันชื่อ#ค่ะ',
    ])
      for (const word of ['Malee', 'Srisuk', 'malee', 'SRISUK'])
        t.is(mask(masked.replace('#', word), name), masked, `${name}: ${word}`)
  t.is(mask('Srisuk, Malee and M. Srisuk', 'Malee Srisuk'), '#, # and M. #')
})

test('an English name that is an everyday word is redacted only where it is used as a name', (t) => {
  for (const [name, text] of [
    ['May Long', 'May I report that he may take a long time? It began in May and ended on 3 May 2026.'],
    ['Will Brown', 'Will you see the brown bag in Brown Street? He will.'],
    ['Rose Young', 'I am young, and prices rose. I miss young people.'],
    ['Ann Lee', 'The annual plan made him flee.'],
    ['Tom Shepherd', 'He is a shepherd.'],
  ] as const)
    t.is(mask(text, name), text)
  t.is(
    mask('My name is may. Mrs Long paid. May’s shop. He asked May for it.', 'May Long'),
    'My name is #. Mrs # paid. #’s shop. He asked # for it.',
  )
})

test('the accused with the same first name, and a relative who is named in full, stay readable', (t) => {
  t.is(mask('Mrs Malee Jaidee took it', 'Mrs Malee Srisuk', 'Malee Jaidee'), 'Mrs Malee Jaidee took it')
  t.is(mask('Mr Srisuk asked Mrs Srisuk', 'นางมาลี ศรีสุข', 'นายสมชาย ศรีสุข'), 'Mr Srisuk asked Mrs #')
  t.is(mask('He cheated Malee', 'Mrs Malee Srisuk', 'the officer who cheated Malee'), 'He cheated #')
  for (const text of ['It was Mr Somchai Srisuk', 'Mr Somchai Srisuk took it'])
    t.is(mask(text, 'Mrs Malee Srisuk'), text)
  t.is(mask('Mr Srisuk asked Mrs Srisuk', 'Mrs Malee Srisuk', 'Mr Somchai Srisuk'), 'Mr Srisuk asked Mrs #')
  const thai = 'นางมาลีแจ้งว่านายสมชาย ศรีสุข เรียกเงิน'
  t.is(mask(thai, 'นางมาลี ศรีสุข'), 'นาง#แจ้งว่านายสมชาย ศรีสุข เรียกเงิน')
  t.is(mask(thai, 'นางมาลี ศรีสุข', 'นางมาลี ใจร้าย'), thai)
})

test('a Thai name matches its usual spellings in Latin letters, and no other word', (t) => {
  for (const [thai, spellings, others] of [
    ['มาลี', 'Malee Mali', 'Male Mail Meal'],
    ['ศรีสุข', 'Srisuk Sisuk Srisook', 'Sirisak'],
    ['แสงจันทร์', 'Saengchan Sangjan', 'Saengthong'],
    ['ประเสริฐ', 'Prasert Prasoet', 'Present'],
    ['สมบูรณ์', 'Somboon Sombun', 'Someone'],
  ] as const) {
    for (const latin of spellings.split(' ')) t.true(isRomanisationOf(latin, thai), latin)
    for (const latin of others.split(' ')) t.false(isRomanisationOf(latin, thai), latin)
  }
})

test('an ordinary word that sounds like a name in the other script stays readable', (t) => {
  for (const [name, text] of [
    ['May Long', 'ผมไม่ได้ลงชื่อ แม่ไม่มา'],
    ['Manee Somboon', 'เขาเรียกให้มานี่ เพราะเอกสารไม่สมบูรณ์'],
    ['นายสม มีสุข', 'Some men saw me.'],
  ] as const)
    t.is(mask(text, name), text)
})
