import {readFileSync} from 'node:fs'
import test from 'ava'
import {CatalogueError} from '#core/rules'
import {formatCatalogueProblems} from '#core/rules/catalogue-problem.ts'
import {parseStandardsEditions} from '#modules/quality/standard/read-editions.ts'
import {
  calculateScorePercent,
  findStandardsInForce,
  listStandardsEditions,
  requireStandardsEdition,
} from '#modules/quality/standard/standard.ts'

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
    parseStandardsEditions(texts)
    return []
  } catch (error) {
    if (error instanceof CatalogueError) return formatCatalogueProblems(error.problems, 'en')
    throw error
  }
}

test('the edition in force is the Comptroller General’s, with 50 standards that each have practices', (t) => {
  const inForce = findStandardsInForce('2027-01-15')
  t.is(inForce.edition, ours)
  t.is(inForce.standards.length, 50)
  t.true(inForce.standards.every(({practices}) => practices.length > 0))
})

test('the global edition has 15 principles and 52 standards, each mapped to a Comptroller General’s code', (t) => {
  const {groups, standards, comparedWith} = requireStandardsEdition('global-2024')
  t.deepEqual([groups.length, standards.length, comparedWith], [15, 52, ours])
  t.deepEqual(
    standards.filter(({crosswalk}) => crosswalk.length === 0).map(({code}) => code),
    [],
  )
  t.deepEqual(standards.find(({code}) => code === '6.2')?.crosswalk, ['1000', '1010'])
})

test('a new edition can be added as a file beside the old one, and requesting an unknown edition throws', (t) => {
  const old = {...fileOf(ours), to: '2027-09-30'}
  const next = {...fileOf(ours), edition: 'comptroller-general-2571', from: '2027-10-01'}
  t.deepEqual(problemsOf(old, next), [])
  t.is(listStandardsEditions().length, 2)
  t.throws(() => requireStandardsEdition('comptroller-general-2540'), {message: /its file belongs in rules\/standards/})
})

test('editions with overlapping periods are rejected, and the error suggests an end date for the first', (t) => {
  const next = {...fileOf(ours), edition: 'comptroller-general-2571', from: '2027-10-01'}
  t.deepEqual(problemsOf(fileOf(ours), next), [
    'standards/comptroller-general-2571.json: from: The effective dates of this version overlap with comptroller-general-2561. Set "to" in comptroller-general-2561 to 2027-09-30 or earlier.',
  ])
})

test('all errors in an edition file are reported at once, with suggestions for unknown references', (t) => {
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

test('the overall percentage ignores practices that do not apply, and no shipped edition has rating bands', (t) => {
  const {scale} = requireStandardsEdition(ours)
  t.deepEqual(calculateScorePercent(scale, [5, 4, null]), {percent: 90})
  t.is(calculateScorePercent(scale, [null]), null)
  t.deepEqual(
    listStandardsEditions().flatMap((each) => each.scale.conclusion.bands),
    [],
  )
})

test('an office’s own edition file may define rating bands if one band starts at zero', (t) => {
  const {scale} = requireStandardsEdition(ours)
  const withBand = (from: number) => ({
    ...fileOf(ours),
    scale: {...scale, conclusion: {...scale.conclusion, bands: [{name: 'pass', th: 'ผ่าน', en: 'Pass', from}]}},
  })
  t.deepEqual([problemsOf(withBand(0)).length, problemsOf(withBand(50)).length], [0, 1])
})
