import {readFileSync} from 'node:fs'
import test from 'ava'
import {translator} from '#core'
import {
  conformanceCheckNamesByStandard,
  conformanceChecksStandardsEdition,
} from '#modules/quality/readiness/collectors.ts'
import {standardReadinessPercent} from '#modules/quality/readiness/readiness.ts'
import {parseStandardsEditions} from '#modules/quality/standard/read-editions.ts'
import {requireStandardsEdition, type Standard} from '#modules/quality/standard/standard.ts'

test('at least 40 of the 52 standards get evidence from records automatically, and the others describe the evidence to add', (t) => {
  const codes = requireStandardsEdition(conformanceChecksStandardsEdition).standards.map(({code}) => code)
  const spoken = Object.keys(conformanceCheckNamesByStandard)
  t.true(spoken.length >= 40)
  t.deepEqual(
    spoken.filter((code) => !codes.includes(code)),
    [],
  )
  const translate = translator('th')
  for (const code of codes)
    if (!spoken.includes(code)) t.true(translate(`readiness.asks.${code.replace('.', '-')}`).length > 20, code)
})

test('when a new edition reuses a standard’s code, readiness is calculated from the mapping between editions and not from the matching code', (t) => {
  const fileOf = (id: string) => JSON.parse(readFileSync(`rules/standards/${id}.json`, 'utf8'))
  const old = fileOf(conformanceChecksStandardsEdition)
  const standards = old.standards.map((each: {code: string}) => ({
    ...each,
    crosswalk: [each.code === '6.2' ? '1.2' : each.code],
  }))
  const next = {
    ...old,
    edition: 'global-2030',
    from: '2030-01-01',
    crosswalkTo: conformanceChecksStandardsEdition,
    standards,
  }
  const files = [old, next, fileOf('comptroller-general-2561')]
  const read = parseStandardsEditions(
    files.map((file) => ({path: `standards/${file.edition}.json`, text: JSON.stringify(file)})),
  )
  const standing = (code: string, percent: number) => ({code, percent, seen: [], added: [], asks: false})
  const readiness = new Map([standing('1.2', 40), standing('6.2', 90)].map((each) => [each.code, each]))
  const charterOf = (id: string) =>
    read.find((each) => each.edition === id)?.standards.find(({code}) => code === '6.2') as Standard
  t.is(standardReadinessPercent(readiness, charterOf(conformanceChecksStandardsEdition)), 90)
  t.is(standardReadinessPercent(readiness, charterOf('global-2030')), 40)
})
