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
  // These messages get a text in both languages, and show one of them.
  const choosesLanguage = ['compliance.deadline.task', 'table.problem.inCell']
  t.deepEqual(
    [...th].filter(([key, names]) => !choosesLanguage.includes(key) && en.has(key) && en.get(key) !== names),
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
 * The English words allowed in Thai messages: names of products, formats and file types. Messages about rule files and
 * API requests are exempt, because they quote identifiers.
 */
const names = new Set(
  `Excel PowerPoint LibreOffice Writer Calc Impress Draw Linux Windows Word Office CSV JSON XML ZIP Unicode UTF PDF QR IP MB GB JPG PNG Node js GET POST English CIA CGIA TH Sarabun PUBLIC
  Google Calendar URL Outlook iPhone iPad Android LINE Safari iOS Chrome Edge Firefox
  SHA New GFMIS Thai e GP ITA OIT IIT EIT PMQA No Gift Policy DPIS SEIS systemd ReadWritePaths`.split(/\s+/),
)
const quotingIdentifiers = /^(rules\.(load|input)|api)\./
/** Matches text that is not prose: placeholders, email addresses, URLs, file extensions and input examples. */
const notWords = /\{\{[^}]*\}\}|\$t\([^)]*\)|\S+@\S+|https?:\S*|\.[a-z]{3,4}\b|\s\/\w+|เช่น [^\u0e00-\u0e7f]+/g

test('Thai messages contain no English words except the allowed names', (t) => {
  const wrong = flat(readMessageAreas('th'))
    .filter(([key]) => !quotingIdentifiers.test(key))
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

const english = new Map(flat(readMessageAreas('en')))

/** Placeholders that hold a text or an identifier, so that a following word that ends in 's' is a verb. */
const notCounts = new Set(
  `name names title what kind column file label unit agency code account role system rule office term value number order
  section who better database folder question openingBalance closingBalance score overall`.split(/\s+/),
)
/** A placeholder without a format or as a number, and the words that follow it. */
const wordsAfterPlaceholder = /\{\{(\w+)(?:, number)?\}\}((?: [a-z’-]+(?![a-z’{-])){1,3})/g
const endsNounPhrase = /^(of|in|on|to|for|and|or|at|by|the|from|with|a|that|is|was|has|does|this|as)$/
const pluralWord = /^([a-z’-]*[^su’]s|people|criteria|children|are|were|have)$/

/** Lists the counts of a message that are followed by a word that is plural whatever the count. */
const findFixedPlurals = (text: string): string[] =>
  [...text.matchAll(wordsAfterPlaceholder)].flatMap(([found, name = '', after = '']) => {
    const word = after.split(' ').find((each) => endsNounPhrase.test(each) || pluralWord.test(each))
    return word && !endsNounPhrase.test(word) && !notCounts.has(name) ? found : []
  })

/** Messages in which the plural belongs to another noun than the placeholder. */
const pluralsOfOtherNouns = [
  'agenda.change.papers',
  'centreReport.note.small',
  'development.needs.lead',
  'import.doubt.salary',
]

test('no English message puts a count before a word that has only its plural form', (t) => {
  for (const text of ['{{count}} officials', '{{n, number}} more working days.', '{{all}} people', '{{left}} are due'])
    t.is(findFixedPlurals(text).length, 1, text)
  const fixed = [...english].filter(([key, text]) => !plural.test(key) && findFixedPlurals(text).length > 0)
  t.deepEqual(
    fixed.filter(([key]) => !pluralsOfOtherNouns.includes(key)),
    [],
  )
  t.deepEqual(
    [...english.keys()].filter((key) => key.endsWith('_other') && !english.has(key.replace(plural, '_one'))),
    [],
  )
})

test('irregular English nouns and verbs agree with their count', (t) => {
  const say = translator('en')
  t.regex(say('position.shared', {count: 1}), /^1 person holds this/)
  t.regex(say('position.shared', {count: 2}), /^2 people hold this/)
  t.regex(say('control.sentOf', {sent: 1, called: 1, day: '2027-01-15'}), /^1 of 1 agency has /)
  t.regex(say('control.sentOf', {sent: 2, called: 3, day: '2027-01-15'}), /^2 of 3 agencies have /)
})

test('a year is Buddhist in Thai and Gregorian in English, where a fiscal year shows both', (t) => {
  const forms = (lang: 'th' | 'en') =>
    ['date.fy', 'date.shortFy', 'date.calendarYear', 'date.bothYears'].map((key) => translator(lang)(key, {year: 2570}))
  t.deepEqual(forms('en'), ['FY 2027 (2570)', 'FY 2027', '2027', '2027 (2570)'])
  t.deepEqual(forms('th'), ['2570', '2570', '2570', '2570'])
  t.is(translator('en')('audit.longTerm.span', {from: 2570, to: 2572}), 'FY 2027–2029 (2570–2572)')
})

/** Messages that quote a year as it was typed or set, and the name of a released sheet. */
const quotesYear =
  /^(date\.(twoDigitYear|yearOutOfRange|otherEra|noLeapDay)|rules\.input\.buddhistYear|health\.clock\.era|order\.problem\.otherYear|audit\.yearSheet)/

test('English messages format every year that is not part of a document number, and give Gregorian dates', (t) => {
  const bareYear =
    /(?<!\/)\{\{(year|\w+Year)\}\}|(fiscal years?|FY|B\.E\.) \{\{\w+\}\}|\b\d\d?(\/\d\d?\/| [A-Z][a-z]+ )2[45]\d\d\b/i
  t.deepEqual(
    [...english].filter(([key, text]) => !quotesYear.test(key) && bareYear.test(text)),
    [],
  )
})

test('no full stop cuts off a sentence that continues with a link, a command or another message', (t) => {
  t.deepEqual(
    [...english].filter(([, text]) => /(\b(the|a|an|and|or)|, (run|see|use|open)|[:,])\.$/.test(text)),
    [],
  )
  const beforeMarkup = [...readViews(viewsFolder).values()].flatMap((source) => [
    ...source.matchAll(/\{\{t "([^"]+)"[^}]*\}\}\s*<(a|code|strong|time)\b/g),
  ])
  t.true(beforeMarkup.length > 10)
  for (const lang of langs) {
    const messages = new Map(flat(readMessageAreas(lang)))
    // A link may follow a whole sentence. Other markup always continues one.
    const cutOff = beforeMarkup.filter(([, key = '', tag]) =>
      (tag === 'a' ? /(\b(at|to|from|under|see)|(?<!sign) in|ที่|ใน)\.$/ : /\.$/).test(messages.get(key) ?? ''),
    )
    t.deepEqual(
      cutOff.map(([, key]) => key),
      [],
    )
    const continuesEndedSentence = (text: string) =>
      [...text.matchAll(/\$t\(([\w.]+)\)(?=[.,;]| [a-z])/g)].some(([, key = '']) => messages.get(key)?.endsWith('.'))
    t.deepEqual(
      [...messages].filter(([, text]) => continuesEndedSentence(text)),
      [],
    )
  }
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
