// Simulates three officials' royal decorations over the years: importing the decorations that they hold, signing each
// year's nomination list, and recording the awards that the Royal Gazette announces after 30 September.
import assert from 'node:assert/strict'
import {decorationNames} from '#modules/personnel'
import type {StoryRandom} from '../dice.ts'
import {dayInFiscalYear, formatDateForInput} from '../model/days.ts'
import {calculateDecorationClass, type DecorationGrants, modelDecorationClasses} from '../model/development.ts'
import type {Person} from '../model/records.ts'
import {
  buildCsvUpload,
  type Fields,
  type SimulatedOffice,
  type Story,
  type StorySteps,
  simulationStartDay,
} from '../office.ts'
import {approveDevelopmentDocument} from './development.ts'

type Row = {id: string; cells: {text: string}[]}

const root = '/duties/decorations'
const listPath = (year: number, view: string) => `${root}?year=${year}&view=${view}`
const rowId = ({officialId}: Person) => `${officialId}-order`

/**
 * Reads one view of the decoration nomination list. Returns each person's abbreviated decoration class, or null for a
 * person whom that view does not show.
 */
async function readClasses(office: SimulatedOffice, year: number, view: string, people: Person[]) {
  const rows = await office.items<Row>('officer', listPath(year, view))
  return people.map(
    (person) => /\((.*)\)/.exec(rows.find(({id}) => id === rowId(person))?.cells[2]?.text ?? '')?.[1] ?? null,
  )
}

async function* playYear(
  office: SimulatedOffice,
  dice: StoryRandom,
  year: number,
  files: Map<Person, DecorationGrants>,
): StorySteps {
  const people = [...files.keys()]
  const advance = (view: string, ticked: Person[], fields: Fields = {}) =>
    office.post('officer', listPath(year, view), {ids: ticked.map(rowId), ...fields})
  yield dayInFiscalYear(year, '02-20')
  const reached = [...files].map(([person, grants]) =>
    calculateDecorationClass(person, grants, year, simulationStartDay),
  )
  assert.deepEqual(await readClasses(office, year, 'reach', people), reached)
  const proposed = new Map(people.flatMap((person, at) => (reached[at] ? [[person, reached[at]] as const] : [])))
  if (proposed.size === 0) return
  const listed = [...proposed.keys()]
  const approve = (edition: number) =>
    approveDevelopmentDocument(office, 'decoration-list', year, edition, [
      `จำนวน ${listed.length} ราย`,
      ...listed.map(({name}) => name),
      ...proposed.values(),
    ])
  await advance('reach', listed)
  await approve(1)

  yield dayInFiscalYear(year, '03-10')
  const chosen = dice.pick(listed)
  const lower = modelDecorationClasses[modelDecorationClasses.indexOf(proposed.get(chosen) ?? '') - 1] ?? ''
  if (dice.chance(0.6) && !files.get(chosen)?.has(lower)) {
    const decoration = decorationNames.find((name) => name.endsWith(`(${lower})`)) ?? ''
    await advance('proposed', [chosen], {step: 'change', decoration, ground: 'ต้นสังกัดให้ขอตามลำดับชั้น'})
    proposed.set(chosen, lower)
    await approve(2)
  }
  await advance('proposed', listed, {letter: office.nextLetter(), sentOn: office.typedToday})

  yield dayInFiscalYear(year + 1, dice.pick(['10-20', '11-20', '01-20']))
  for (const [person, name] of proposed) {
    const isGranted = dice.chance(0.8)
    const gazette = {
      gazette: `เล่ม ${office.nextNumber()}`,
      grantedOn: formatDateForInput(dayInFiscalYear(year, '07-28')),
    }
    await advance('sent', [person], isGranted ? gazette : {step: 'drop', whyDropped: 'ไม่มีชื่อในประกาศ'})
    if (isGranted) files.get(person)?.set(name, year)
    office.note(isGranted ? 'decoration' : 'decoration not granted')
  }
  office.figures.set(`decorations of ${year}`, {
    read: () => readClasses(office, year, 'announced', people),
    expected: () =>
      [...files.values()].map((grants) => [...grants].find(([, grantedIn]) => grantedIn === year)?.[0] ?? null),
  })
}

export const decorationsStory: Story = async function* (office, dice, firstYear) {
  yield dayInFiscalYear(firstYear, '12-10')
  const files = new Map<Person, DecorationGrants>()
  const rows = ['ชื่อ-สกุล,เครื่องราชฯ,วันที่ได้รับ']
  for (const [post, name] of [
    ['accountant', 'ต.ม.'],
    ['senior', 'ต.ช.'],
    ['engineer', 'จ.ม.'],
  ] as const) {
    const person = office.model.holder(post)
    const year = firstYear - dice.between(1, 4)
    files.set(person, new Map([[name, year]]))
    rows.push(`${person.name},${name},28 ก.ค. ${year}`)
  }
  await office.post('officer', `${root}/import`, {}, buildCsvUpload(rows))
  for (let year = firstYear; ; year++) yield* playYear(office, dice, year, files)
}
