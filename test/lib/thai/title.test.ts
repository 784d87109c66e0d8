import test from 'ava'
import {fullName, isSameName, personTitles, readTitle, splitTitle} from '#thai'
import {getParseError, translateToBothLanguages} from './parse-errors.ts'

test('all spellings and abbreviations of a personal title are normalised to one stored form', (t) => {
  const written: Record<string, string[]> = {
    นาย: ['นาย', ' นาย '],
    นาง: ['นาง'],
    นางสาว: ['นางสาว', 'น.ส.', 'นส', 'นส.', 'น.ส', 'น. ส.'],
    'ม.ร.ว.': ['ม.ร.ว.', 'มรว', 'หม่อมราชวงศ์'],
    'ม.ล.': ['ม.ล.', 'มล.', 'หม่อมหลวง'],
    ว่าที่ร้อยตรี: ['ว่าที่ร้อยตรี', 'ว่าที่ ร.ต.', 'ว่าที่ร.ต.', 'ว่าที่ รต', 'ว่าที่ ร้อยตรี'],
    ว่าที่ร้อยตรีหญิง: ['ว่าที่ร้อยตรีหญิง', 'ว่าที่ ร.ต.หญิง', 'ว่าที่ ร.ต. หญิง', 'ว่าที่ ร.ต.(หญิง)', 'ว่าที่ ร้อยตรี หญิง'],
    จ่าสิบตรี: ['จ.ส.ต.', 'จสต', 'จ่าสิบตรี'],
    จ่าสิบเอก: ['จ.ส.อ.'],
    สิบเอก: ['ส.อ.'],
    สิบตำรวจเอก: ['ส.ต.อ.'],
    ดาบตำรวจ: ['ด.ต.'],
    พันตรี: ['พ.ต.'],
    พันตำรวจโท: ['พ.ต.ท.', 'พันตำรวจโท', 'พ.ต.ท'],
    พันตำรวจโทหญิง: ['พ.ต.ท.หญิง', 'พ.ต.ท. (หญิง)'],
    พลเอก: ['พล.อ.'],
    พลเรือเอก: ['พล.ร.อ.'],
    พลอากาศเอก: ['พล.อ.อ.'],
    พันจ่าเอก: ['พ.จ.อ.'],
    พันจ่าอากาศเอก: ['พ.อ.อ.'],
    ร้อยตำรวจตรี: ['ร.ต.ต.'],
  }
  for (const [title, forms] of Object.entries(written))
    for (const form of forms) t.deepEqual(readTitle(form), {ok: true, title}, form)
})

test('an unknown personal title is rejected with an error that lists the valid titles', (t) => {
  for (const text of ['ดร.', 'ผศ.', 'คุณ', 'Dr.', 'เด็กชาย', 'นายแพทย์', 'ว่าที่', 'หญิง', 'ว่าที่นาย'])
    t.is(getParseError(readTitle(text))?.key, 'person.title.unknown', text)
  t.regex(translateToBothLanguages(getParseError(readTitle('ดร.'))!).th, /“ดร\.”.*นาย, นาง, นางสาว, ม\.ร\.ว\., ม\.ล\./)
  t.is(getParseError(readTitle(' '))?.key, 'person.title.missing')
  t.notThrows(() => translateToBothLanguages(getParseError(readTitle(''))!))
})

test('an abbreviation shared by two ranks is rejected with an error that names both', (t) => {
  for (const text of ['น.ต.', 'น.ท.', 'น.อ.', 'จ.ต.', 'จ.ท.', 'จ.อ.', 'ว่าที่ น.ต.'])
    t.is(getParseError(readTitle(text))?.key, 'person.title.ambiguous', text)
  t.regex(translateToBothLanguages(getParseError(readTitle('น.ต.'))!).th, /นาวาตรี, นาวาอากาศตรี/)
})

test('every stored title is unique and parses to itself', (t) => {
  t.is(new Set(personTitles).size, personTitles.length)
  t.deepEqual(personTitles.slice(0, 3), ['นาย', 'นาง', 'นางสาว'])
  for (const title of personTitles) t.deepEqual(readTitle(title), {ok: true, title})
})

test('a title written directly before the first name is split from the name', (t) => {
  const glued: Record<string, [string, string]> = {
    นายสมชาย: ['นาย', 'สมชาย'],
    'นาย สมชาย': ['นาย', 'สมชาย'],
    นางสาวสมศรี: ['นางสาว', 'สมศรี'],
    'น.ส.สมศรี': ['นางสาว', 'สมศรี'],
    'นส.สมศรี': ['นางสาว', 'สมศรี'],
    นางสาวิตรี: ['นาง', 'สาวิตรี'],
    'ว่าที่ ร.ต.สมชาย': ['ว่าที่ร้อยตรี', 'สมชาย'],
    'ว่าที่ร้อยตรีหญิง เอมอร': ['ว่าที่ร้อยตรีหญิง', 'เอมอร'],
    'ว่าที่ ร.ต. (หญิง) สมศรี': ['ว่าที่ร้อยตรีหญิง', 'สมศรี'],
    'ร.ต.ท.สมชาย': ['ร้อยตำรวจโท', 'สมชาย'],
    'ร.ต.สมชาย': ['ร้อยตรี', 'สมชาย'],
    'ม.ล.ปกรณ์': ['ม.ล.', 'ปกรณ์'],
    นางนวล: ['นาง', 'นวล'],
    นายJohn: ['นาย', 'John'],
  }
  for (const [text, [title, rest]] of Object.entries(glued)) t.deepEqual(splitTitle(text), {title, rest}, text)
})

test('no personal title is split from a name whose first letters merely resemble a title', (t) => {
  for (const text of ['สมชาย', 'นายิกา', 'นาย', 'พลเอก', 'ร.ต.หญิง', 'ดร.สมชาย', 'นสมศรี', ''])
    t.is(splitTitle(text), null, text)
})

test('every known title can be split from a full name', (t) => {
  for (const title of personTitles)
    t.deepEqual(splitTitle(fullName({title, firstName: 'แก้ว', surname: ''})), {title, rest: 'แก้ว'})
})

test('an English title is accepted with or without a full stop, and in capitals', (t) => {
  for (const title of ['Mr', 'Mrs', 'Miss', 'Ms'])
    for (const form of [title, `${title}.`, title.toUpperCase()]) t.deepEqual(readTitle(form), {ok: true, title}, form)
})

test('a space or a full stop separates an English title from the name', (t) => {
  t.is(fullName({title: 'Mr', firstName: 'Kritsana', surname: 'Phiwdi'}), 'Mr Kritsana Phiwdi')
  t.deepEqual(splitTitle('Mrs.Mali'), {title: 'Mrs', rest: 'Mali'})
  for (const name of ['Missy', 'Mrinal', 'Mrs']) t.is(splitTitle(name), null, name)
})

test('English personal titles such as Mr and Mrs are ignored when names are compared', (t) => {
  t.true(isSameName('Ms Mali Simukda', 'Mrs Mali Simukda'))
  t.true(isSameName('Mr Kritsana Phiwdi', 'Kritsana Phiwdi'))
})
