import {join} from 'node:path'
import test from 'ava'
import {langs, readMessageAreas, translator} from '#core'
import {messageFiles} from '#core/i18n/translator.ts'
import {readViews, viewsFolder} from '#web/rendering/read-views.ts'

const plural = /_(zero|one|two|few|many|other)$/

function flat(labels: object, path = ''): [string, string][] {
  return Object.entries(labels).flatMap(([key, value]): [string, string][] =>
    typeof value === 'string' ? [[`${path}${key}`, value]] : flat(value, `${path}${key}.`),
  )
}

const variables = (text: string) =>
  [...new Set([...text.matchAll(/\{\{\s*(\w+)/g)].map(([, name]) => name))].sort().join(' ')

/** Maps each message key, without its plural suffix, to the names of the message's variables. */
const shapeOf = (lang: 'th' | 'en') =>
  new Map(flat(readMessageAreas(lang)).map(([key, text]) => [key.replace(plural, ''), variables(text)]))

const th = shapeOf('th')
const en = shapeOf('en')

test('every message exists in both Thai and English', (t) => {
  t.true(th.size > 10_000, `${th.size} messages`)
  t.is(th.get('form.lineTooLong'), 'line max')
  t.deepEqual(
    [...th.keys()].filter((key) => !en.has(key)),
    [],
    'only in Thai',
  )
  t.deepEqual(
    [...en.keys()].filter((key) => !th.has(key)),
    [],
    'only in English',
  )
})

test('a message uses the same variables in both languages', (t) => {
  // This message gets a rule's title in both languages, and shows one of them.
  const choosesLanguage = 'compliance.deadline.task'
  t.deepEqual(
    [...th].filter(([key, names]) => key !== choosesLanguage && en.has(key) && en.get(key) !== names),
    [],
  )
})

test('no message is empty or ends in a space', (t) => {
  const wrong = langs.flatMap((lang) =>
    flat(readMessageAreas(lang)).filter(([key, text]) => key !== 'layout.colon' && text.trim() !== text),
  )
  t.deepEqual(wrong, [])
  t.deepEqual(
    langs.flatMap((lang) => flat(readMessageAreas(lang)).filter(([, text]) => text === '')),
    [],
  )
})

/**
 * The English words allowed in Thai messages: names of products, formats and file types. Messages about rule files are
 * exempt, because they quote identifiers.
 */
const names = new Set(
  `Excel LibreOffice Writer Calc Impress Draw Linux Windows Word Office CSV JSON XML Unicode UTF PDF QR IP MB GB JPG PNG Node js GET POST English CIA CGIA TH Sarabun PUBLIC
  Google Calendar URL Outlook iPhone iPad Android LINE Safari iOS Chrome Edge Firefox
  SHA New GFMIS Thai e GP ITA OIT IIT EIT PMQA No Gift Policy DPIS SEIS systemd ReadWritePaths`.split(/\s+/),
)
const ofRuleFiles = /^rules\.(load|input)\./
/** Matches text that is not prose: placeholders, email addresses, URLs, file extensions and input examples. */
const notWords = /\{\{[^}]*\}\}|\$t\([^)]*\)|\S+@\S+|https?:\S*|\.[a-z]{3,4}\b|\s\/\w+|เช่น [^\u0e00-\u0e7f]+/g

test('Thai messages contain no English words except the allowed names', (t) => {
  const wrong = flat(readMessageAreas('th'))
    .filter(([key]) => !ofRuleFiles.test(key))
    .flatMap(([key, text]) => (text.replace(notWords, '').match(/[A-Za-z]+/g) ?? []).map((word) => ({key, word})))
    .filter(({word}) => !names.has(word))
  t.deepEqual(wrong, [])
})

test('every message key used in a view exists', (t) => {
  const asked = [...readViews(viewsFolder)].flatMap(([path, source]) =>
    [...source.matchAll(/[{(]t "([^"]+)"/g)].map(([, key]) => ({path, key: key ?? ''})),
  )
  t.true(asked.length > 2000)
  t.deepEqual(
    asked.filter(({key}) => !th.has(key)),
    [],
  )
})

test('in tests, translating an unknown key or omitting a variable throws', (t) => {
  for (const lang of langs) {
    const say = translator(lang)
    t.throws(() => say('layout.noSuchMessage'), {message: /layout\.noSuchMessage/})
    t.throws(() => say('form.calendar'), {message: /form\.calendar/})
    t.throws(() => say('list.remove', {}), {message: /label/})
  }
})

test('messages format their date and number variables, and do not escape text', (t) => {
  t.is(translator('th')('layout.demoBanner', {today: '2027-01-15'}).includes('15 ม.ค. 2570'), true)
  t.is(translator('en')('list.exportCount', {count: 1234}), 'Export 1,234 rows to Excel')
  t.is(translator('en')('list.exportCount', {count: 1}), 'Export 1 row to Excel')
  t.is(translator('th')('list.exportCount', {count: 1234}), 'ส่งออก 1,234 รายการเป็นไฟล์ Excel')
  t.is(translator('th')('list.remove', {label: '<b>'}), 'นำตัวกรอง <b> ออก')
})

test('an English noun that follows the number 1 is singular', (t) => {
  t.is(translator('en')('schedule.workingDays', {count: 1}), '1 working day')
  t.is(translator('en')('schedule.workingDays', {count: 1200}), '1,200 working days')
})

test('every message file exists in both languages', (t) => {
  const [one, other] = langs.map((lang) =>
    messageFiles(lang)
      .map((file) => file.replace(join('messages', lang), 'messages'))
      .sort(),
  )
  t.true(Number(one?.length) > 100)
  t.deepEqual(one, other)
})
