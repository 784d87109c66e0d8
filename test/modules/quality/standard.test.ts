import {readFileSync} from 'node:fs'
import test from 'ava'
import {CatalogueError} from '#core/rules'
import {problemLines} from '#core/rules/catalogue-problem.ts'
import {readEditions} from '#modules/quality/standard/read-editions.ts'
import {conclusionOf, edition, editions, standardsOn} from '#modules/quality/standard/standard.ts'

type Json = Record<string, unknown>

const ours = 'comptroller-general-2561'
const fileOf = (id: string): Json => JSON.parse(readFileSync(`rules/standards/${id}.json`, 'utf8'))
const global = fileOf('global-2024')

function problemsOf(changed: Json, ...others: Json[]): string[] {
  const texts = [changed, global, ...others].map((file) => ({
    path: `standards/${file.edition}.json`,
    text: JSON.stringify(file),
  }))
  try {
    readEditions(texts)
    return []
  } catch (error) {
    if (error instanceof CatalogueError) return problemLines(error.problems, 'en')
    throw error
  }
}

test('the office is assessed by the codes of the Comptroller General, each with its practices', (t) => {
  const inForce = standardsOn('2027-01-15')
  t.is(inForce.edition, ours)
  t.is(inForce.standards.length, 50)
  t.true(inForce.standards.every(({practices}) => practices.length > 0))
})

test('fifteen principles and fifty-two standards stand beside them, each named by a code', (t) => {
  const {groups, standards, comparedWith} = edition('global-2024')
  t.deepEqual([groups.length, standards.length, comparedWith], [15, 52, ours])
  t.deepEqual(
    standards.filter(({crosswalk}) => crosswalk.length === 0).map(({code}) => code),
    [],
  )
  t.deepEqual(standards.find(({code}) => code === '6.2')?.crosswalk, ['1000', '1010'])
})

test('a new edition is a new file, and old assessments keep theirs', (t) => {
  const old = {...fileOf(ours), to: '2027-09-30'}
  const next = {...fileOf(ours), edition: 'comptroller-general-2571', from: '2027-10-01'}
  t.deepEqual(problemsOf(old, next), [])
  t.is(editions().length, 2)
  t.throws(() => edition('comptroller-general-2540'), {message: /its file belongs in rules\/standards/})
})

test('two editions in force on one day are refused with the day that closes the first', (t) => {
  const next = {...fileOf(ours), edition: 'comptroller-general-2571', from: '2027-10-01'}
  t.deepEqual(problemsOf(fileOf(ours), next), [
    'standards/comptroller-general-2571.json: from: The effective dates of this version overlap with comptroller-general-2561. Set "to" in comptroller-general-2561 to 2027-09-30 or earlier.',
  ])
})

test('everything wrong with a file is told at once, with what was meant', (t) => {
  const file = fileOf(ours)
  const [first, second, ...rest] = file.standards as Json[]
  const standards = [{...first, crosswalk: ['6.21']}, {...second, group: '1001', code: '1000'}, ...rest]
  t.deepEqual(problemsOf({...file, standards}), [
    'standards/comptroller-general-2561.json: standards[1].code: 1000 appears more than once. Each code must be unique.',
    'standards/comptroller-general-2561.json: standards[1].group: Unknown reference: 1001. Did you mean 1000?',
    'standards/comptroller-general-2561.json: standards[0].crosswalk[0]: Unknown reference: 6.21. Did you mean 6.1?',
  ])
  t.deepEqual(problemsOf({...file, use: 'both', name: {th: 'มาตรฐาน'}}), [
    'standards/comptroller-general-2561.json: name.en: A value is required.',
    'standards/comptroller-general-2561.json: use: The value must be one of the following: assessment, crosswalk.',
  ])
})

test('scores give a percentage without what is not applicable, and no shipped edition has bands', (t) => {
  const {scale} = edition(ours)
  t.deepEqual(conclusionOf(scale, [5, 4, null]), {percent: 90})
  t.is(conclusionOf(scale, [null]), null)
  t.deepEqual(
    editions().flatMap((each) => each.scale.conclusion.bands),
    [],
  )
})

test('an office’s own file may have bands, if one of them starts at zero', (t) => {
  const {scale} = edition(ours)
  const withBand = (from: number) => ({
    ...fileOf(ours),
    scale: {...scale, conclusion: {...scale.conclusion, bands: [{name: 'pass', th: 'ผ่าน', en: 'Pass', from}]}},
  })
  t.deepEqual([problemsOf(withBand(0)).length, problemsOf(withBand(50)).length], [0, 1])
})
