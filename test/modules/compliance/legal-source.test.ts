import {globSync, mkdirSync, writeFileSync} from 'node:fs'
import {basename, join} from 'node:path'
import test from 'ava'
import {langs, translator} from '#core'
import {readText} from '#lib'
import {describeLegalFacts} from '#modules/compliance/legal-source/legal-source.page.ts'
import {getBuiltInLegalFacts, loadLegalFacts} from '#modules/compliance/legal-source/legal-source.ts'
import {tempFolder} from '../../support/system/folder.ts'

/**
 * Prefixes of strings that have the form of a legal reference code (such as DP-03) but are something else: encodings
 * such as UTF-16, voucher and invoice numbers, and codes that are invalid on purpose.
 */
const otherPrefixes = new Set(['UTF', 'PV', 'IV', 'XX'])

const singleCode = /\b(?:[A-Z]{2,3}-\d\d|GIAS \d+\.\d+|[A-Z]{3,}[5-9]\d \d+)\b/g
/** Matches a range of legal fact codes, which may continue on the next line of a comment. */
const codeRange = /\b([A-Z]{2,3}-|GIAS \d+\.)(\d+)[\s/*]*(?:to|ถึง|\.\.|–)[\s/*]*(?:\1|\d+\.)?(\d{1,2})\b/g
const codeList = /\b([A-Z]{2,3}-)\d\d((?:[,/]\d\d\b)+)/g

function findCodes(text: string): string[] {
  const codes = new Set<string>(text.match(singleCode))
  for (const [, prefix, first = '', last] of text.matchAll(codeRange))
    for (let number = Number(first); number <= Number(last); number++)
      codes.add(`${prefix}${String(number).padStart(first.length, '0')}`)
  for (const [, prefix, rest = ''] of text.matchAll(codeList))
    for (const number of rest.slice(1).split(/[,/]/)) codes.add(`${prefix}${number}`)
  return [...codes].filter((code) => !otherPrefixes.has(code.replace(/-.*/, ''))).sort()
}

const findUnknownCodes = (text: string) => findCodes(text).filter((code) => !getBuiltInLegalFacts().has(code))

test('every legal reference code used in the repository exists in the catalogue of legal sources', (t) => {
  const cited = globSync([
    '*.md',
    '{bench,bin,docs,migrations,rules,src,test,views}/**/*.{ts,js,mjs,json,hbs,md,css,txt}',
  ])
    .filter((file) => basename(file) !== basename(import.meta.filename) && !file.startsWith(join('rules', 'sources')))
    .flatMap((file) => findCodes(readText(file)).map((code) => ({file, code})))
  t.true(new Set(cited.map(({code}) => code)).size > 190)
  t.deepEqual(
    cited.filter(({code}) => !getBuiltInLegalFacts().has(code)),
    [],
  )
})

test('the scan for legal reference codes reports unknown codes in every notation, and accepts known codes', (t) => {
  t.deepEqual(findUnknownCodes('DP-03, GIAS 13.6, OMB66 27, UTF-16'), [])
  t.deepEqual(findUnknownCodes('DP-99, GIAS 99.1, OMB66 99, QQ-01'), ['DP-99', 'GIAS 99.1', 'OMB66 99', 'QQ-01'])
  for (const text of ['MT-97\n// to MT-99', 'MT-97..99', 'MT-97–MT-99', 'MT-97,98/99'])
    t.deepEqual(findUnknownCodes(text), ['MT-97', 'MT-98', 'MT-99'], text)
  t.deepEqual(findUnknownCodes('GIAS 99.1–99.3'), ['GIAS 99.1', 'GIAS 99.2', 'GIAS 99.3'])
})

test('every summary of a legal provision contains the same numbers in Thai and English, and can be displayed in both languages', (t) => {
  const withGregorianYears = (text: string) => text.replace(/\b25\d\d\b/g, (year) => String(Number(year) - 543))
  const findNumbers = (text: string) => [...new Set(withGregorianYears(text).match(/\d+(?:[.,]\d+)*/g))].sort()
  for (const {code, statement} of getBuiltInLegalFacts().values()) {
    t.deepEqual(findNumbers(statement.th), findNumbers(statement.en), code)
    for (const lang of langs) t.is(describeLegalFacts(code, {lang, t: translator(lang)})[0]?.statement, statement[lang])
  }
})

test('loadLegalFacts loads a valid entry, and throws for a malformed or duplicate entry', (t) => {
  const folder = tempFolder(t)
  mkdirSync(join(folder, 'facts'))
  writeFileSync(join(folder, 'instruments.json'), '{"act": "ระเบียบทดสอบ"}')
  writeFileSync(join(folder, 'publications.json'), '{}')
  const load = (...entries: object[]) => {
    writeFileSync(join(folder, 'facts', 'sample.json'), JSON.stringify(entries))
    return loadLegalFacts(folder)
  }
  const statement = {th: 'ข้อความทดสอบ', en: 'This is a test.'}
  const valid = {code: 'XX-01', statement, instruments: ['act'], clause: 'ข้อ 1', certainty: 'recalled', sources: null}
  t.deepEqual(load(valid).get('XX-01')?.instruments, ['ระเบียบทดสอบ'])
  const faults: [object, RegExp][] = [
    [{code: 'first'}, /sample\.json.*\[0\]\.code/s],
    [{statement: {...statement, th: ' '}}, /\[0\]\.statement\.th/],
    [{certainty: 'sure'}, /\[0\]\.certainty/],
    [{clause: undefined}, /\[0\]\.clause/],
    [{sources: []}, /\[0\]\.sources/],
    [{sources: [{publication: 'missing'}]}, /unknown .* missing/],
    [{instruments: ['missing']}, /unknown .* missing/],
    [{instruments: []}, /no instrument/],
  ]
  for (const [change, message] of faults) t.throws(() => load({...valid, ...change}), {message})
  t.throws(() => load(valid, valid), {message: /defined twice/})
})

test('describing legal references skips unknown codes, and explains why a provision has no published source', (t) => {
  const facts = describeLegalFacts(['office', 'XX-01', 'SL-02', 'PD-07'], {lang: 'en', t: translator('en')})
  t.deepEqual(
    facts.map(({code}) => code),
    ['SL-02', 'PD-07'],
  )
  t.is(facts[0]?.noSourceNote, 'No published copy was consulted.')
  t.regex(facts[1]?.noSourceNote ?? '', /not recorded/)
})
