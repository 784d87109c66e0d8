import type {Caller, Deps, Tx} from '#core'
import type {TableForm} from '#lib/tables'
import {lockProvince, unitsFor, unitVocabularies} from '#modules/personnel'
import {noteLateEntry} from '#services/from-paper'
import {countNoted, differingFields, type Intake, wholeTable} from '#services/imports'
import {readSetting} from '#services/settings'
import {fiscalYearOf, searchText} from '#thai'
import {zodProblems} from '#web/fields'
import {petitionerFrom, petitionerProblems} from '../entry/entry.ts'
import {enterAct} from '../link/entry.actions.ts'
import {recordEarlierLetter} from '../link/from-paper.actions.ts'
import {agenciesOf, bodyOf} from '../link/letter.ts'
import {linksFrom} from '../link/link.store.ts'
import {readNumber} from '../list/list.ts'
import {type Lists, listsOn} from '../lists.ts'
import {addNote, beginMatter} from '../matter/matter.actions.ts'
import {isNumberTaken, matters} from '../matter/matter.store.ts'
import {deskPath, natures} from '../matter/matter.ts'
import {indexesOf} from '../matter/petitioner.ts'
import {mattersLike} from '../outside/outside.store.ts'
import {requireEditableProvince} from '../outside/outside.ts'
import {districtOf, mostRows} from '../outside/outside-form.ts'
import {tellings} from '../telling/telling.store.ts'
import {thai} from '../telling/telling.ts'
import {type OpeningRow, openingColumns, openingPath, openingRow, rowProblems} from './opening.ts'

type Office = {unitId: string; lists: Lists; agencies: Awaited<ReturnType<typeof agenciesOf>>}

/**
 * Builds the workbook import for the matters that were open when the office started using Mukda.
 * @throws Refusal not-found
 */
export async function openingIntake(deps: Deps, {ability}: Caller): Promise<Intake & {form: TableForm}> {
  const today = deps.clock.today()
  const unitId = requireEditableProvince(ability)
  const lists = await listsOn(deps.db, today)
  const agencies = await agenciesOf(deps.db, unitId, today)
  const columns = openingColumns(lists, unitVocabularies(unitsFor(agencies, () => true)).unit)
  async function read(tx: Tx, values: object, known: Map<string, string>) {
    const {data: row, error} = openingRow.safeParse(values)
    if (!row) return {problems: zodProblems(error)}
    const problems = [
      ...rowProblems(row, lists, today),
      ...bodyOf(agencies, row).problems,
      ...petitionerProblems(petitionerIn(row)),
    ]
    const id = known.get(keyOf({...row, ...indexesOf(deps.keys, row)}))
    return id ? {known: await differences(tx, row, id), problems} : {data: row, problems}
  }
  return {
    office: {area: 'damrongtham', unitId},
    from: {label: 'openMatters.title', href: openingPath},
    form: {name: 'open-matters', mostRows, columns},
    atOnce: true,
    async take(tx, _, table) {
      await lockProvince(tx.db, unitId)
      const days = table.rows.map(({values}) => values.receivedOn || today)
      const like = await mattersLike(tx.db, {unitId, systemName: ''}, days, [])
      const known = new Map(like.map((each) => [keyOf(each), each.id]))
      const rows = await wholeTable(table, columns, (values) => read(tx, values, known))
      const counts = await addRows(tx, deps, {unitId, lists, agencies}, rows)
      return {
        location: deskPath,
        flash: {key: 'openMatters.said', values: {...counts, known: countNoted(table.reading, 'known', 'differs')}},
      }
    },
  }
}

const petitionerIn = ({name, phone, address, petitionerKind}: OpeningRow) => ({
  ...{name, phone, address, email: null, mayShare: false},
  petitionerKind: petitionerKind ?? 'person',
  // An imported petitioner has no receipt code, so the public page cannot be the reply channel.
  replyWay: phone || address ? null : ('none' as const),
})

const keyOf = ({receivedOn, title, nameIndex}: {receivedOn: string; title: string; nameIndex: string | null}) =>
  `${receivedOn} ${nameIndex} ${searchText(title)}`

/**
 * Lists the fields in which a row differs from the stored matter. Petitioner details, and matters that the uploader may
 * not read, are never compared, because the result would confirm a guess.
 */
async function differences({db, ability}: Tx, row: OpeningRow, id: string): Promise<string[]> {
  const matter = await matters.one(db, ability, id)
  if (!matter) return []
  const links = await linksFrom(db, id)
  const {letter, sentOn, agencyId, agencyName, reportedOn} =
    links.find((each) => each.letter === row.letter) ?? links[0] ?? {}
  return differingFields(row, {...matter, letter, sentOn, agencyId, outside: agencyName, answeredOn: reportedOn})
}

async function addRows(tx: Tx, deps: Deps, office: Office, fresh: OpeningRow[]) {
  const {unitId} = office
  // Rows that keep their own number are imported first, so that no other row is given that number.
  const unnumbered: OpeningRow[] = []
  for (const row of fresh.toSorted((one, other) => one.receivedOn.localeCompare(other.receivedOn))) {
    const own = readNumber(row.reference ?? '')
    const fits = own?.number && own.fiscalYear === fiscalYearOf(row.receivedOn)
    if (fits && !(await isNumberTaken(tx.db, {unitId, ...own}))) await addRow(tx, deps, office, row, own.number)
    else unnumbered.push(row)
  }
  for (const row of unnumbered) await addRow(tx, deps, office, row)
  return {added: fresh.length, numbered: unnumbered.length}
}

async function addRow(tx: Tx, deps: Deps, {unitId, lists, agencies}: Office, row: OpeningRow, number?: number) {
  const {reference, receivedOn, title, topic, subdistrict, toldOn, sentOn, letter, answeredOn} = row
  const {identity, columns} = petitionerFrom(petitionerIn(row))
  // An unreferred matter whose topic may belong to HR waits for triage, visible only to the centre.
  const isSorted = sentOn !== null || !(await readSetting(tx.db, 'centre.hrTopics', tx.today)).includes(topic ?? '')
  const entry = {
    ...{unitId, receivedOn, title, topic, subdistrict, toldOn, urgent: 0, ...columns, ...(number && {number})},
    what: row.what ?? title,
    channel: row.channel ?? thai('openMatters.channel'),
    nature: natures.find((nature) => nature === row.nature) ?? 'complaint',
    district: row.district ?? districtOf(row, lists) ?? null,
    centreOnly: isSorted ? null : 1,
  }
  const {matter} = await beginMatter(tx, deps, entry, {identity})
  const on = {subjectId: matter.id, unitId}
  await noteLateEntry(tx, deps, 'matter-received', on, receivedOn)
  const origin = reference ? thai('openMatters.noteWithNumber', {reference}) : thai('openMatters.channel')
  await addNote(tx, deps, matter, {kind: isSorted ? 'sorted' : 'note', words: origin})
  if (isSorted) await matters.change(tx, matter, {state: 'ours'}, 'sorted')
  if (toldOn) {
    const noteId = await addNote(tx, deps, matter, {kind: 'told', onDay: toldOn, words: thai('openMatters.toldBefore')})
    await tellings.add(
      tx,
      {matterId: matter.id, noteId, what: 'progress', way: 'unknown', onDay: toldOn, stands: 0},
      'told',
      {unitId},
    )
    await noteLateEntry(tx, deps, 'petitioner-told', on, toldOn)
  }
  const {body} = bodyOf(agencies, row)
  if (!body || !sentOn || !letter) return
  const id = await recordEarlierLetter(tx, deps, matter, {...body, sentOn, letter})
  if (!answeredOn) return
  const answer = {onDay: answeredOn, words: row.answer, agencyId: null, outside: null, dueOn: null}
  await enterAct(tx, deps, {id, name: 'answer', version: null}, answer)
  await noteLateEntry(tx, deps, 'link-answered', {subjectId: id, unitId}, answeredOn)
}
