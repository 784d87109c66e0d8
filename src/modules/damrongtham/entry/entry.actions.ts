import {type Ability, type Deps, differs, type Reader, type Tx} from '#core'
import {conflict, invalid, type Problem} from '#lib'
import {lockProvince} from '#modules/personnel'
import {fileProblems} from '#services/files'
import {noteLateEntry} from '#services/from-paper'
import {isReceiptCode, newReceiptCode, receiptHash} from '#services/portal'
import {readSetting} from '#services/settings'
import {addYears, cleanText, type Day, fiscalYearOf, segmenter} from '#thai'
import {problemAt} from '#web/fields'
import {addBars, barMentioned} from '../concern/concern.actions.ts'
import {readConcern} from '../concern/concern.form.ts'
import {barsOf} from '../concern/concern.store.ts'
import {followReceipt} from '../link/follow.ts'
import {linksFrom} from '../link/link.store.ts'
import {numbered} from '../list/list.store.ts'
import {readNumber} from '../list/list.ts'
import {addNote, beginMatter, searchTextOf} from '../matter/matter.actions.ts'
import {isNumberTaken, matters, nextNumber} from '../matter/matter.store.ts'
import {matterSubject} from '../matter/matter.ts'
import type {MatterTable} from '../matter/tables.ts'
import {tieToOuting} from '../mobile/outing.actions.ts'
import {recordCorrectedKind} from '../report/standing.store.ts'
import type {CorrectionInput, EntryInput, MatterInput} from './entry.fields.ts'
import {enteredWith, entries, openedBy} from './entry.store.ts'
import {petitionerFrom, petitionerProblems, placeIn, takenOn} from './entry.ts'

type Keys = Pick<Deps, 'keys'>

const yearsBack = 10

function dayProblems(day: string | null | undefined, today: string): Problem[] {
  if (!day || (day <= today && day >= addYears(today, -yearsBack))) return []
  return [problemAt('receivedOn', `desk.problem.${day > today ? 'future' : 'longAgo'}`, {years: yearsBack})]
}

/** A matter is only about one registered before it, so there are no circles. */
async function aboutIn(db: Reader, ability: Ability, {about}: Partial<MatterInput>, ownId?: string) {
  if (!about) return {aboutId: null, problems: []}
  const number = readNumber(about)
  const [found] = number ? await numbered(db, ability, [number]) : []
  const wrong = !found ? 'noSuchNumber' : ownId !== undefined && found.id >= ownId ? 'notEarlier' : null
  const problems = wrong ? [problemAt('about', `desk.problem.${wrong}`, {number: about})] : []
  return {aboutId: found?.id ?? null, problems}
}

const titleLength = 80

/** The first line of the text, cut between two words. */
function titleFrom(what: string): string {
  const line = what.split('\n', 1)[0] ?? ''
  if (line.length <= titleLength) return line
  const cut = segmenter().segment(line).containing(titleLength)?.index
  return `${line.slice(0, cut || titleLength).trim()}…`
}

function columnsFrom({what, title, place, spot, topic, urgent, channel, nature, importance}: MatterInput) {
  const texts = {title: title ? cleanText(title) : titleFrom(what), what, spot, ...placeIn(place)}
  return {...texts, topic, urgent: Number(urgent), channel, nature, importance}
}

type Reading = {db: Reader; ability: Ability; today: Day}

/** What an entry refers to, and what is wrong with it. */
export async function readEntry(
  {db, ability, today}: Reading,
  {keys}: Keys,
  unitId: string,
  input: Partial<EntryInput>,
) {
  const {aboutId, problems: wrongAbout} = await aboutIn(db, ability, input)
  const concern = await readConcern({db, provinceId: unitId, day: today}, input)
  const {code, files = []} = input
  const isWrongCode = code && (!isReceiptCode(code) || (await openedBy(db, receiptHash(keys, code))))
  const problems = [
    ...petitionerProblems(input),
    ...dayProblems(input.receivedOn, today),
    ...wrongAbout,
    ...concern.problems,
    ...(await fileProblems(files, await readSetting(db, 'files.megabytes', today))),
    ...(isWrongCode ? [problemAt('', 'desk.problem.code')] : []),
  ]
  return {aboutId, concerns: concern.bars, problems}
}

/** Registers a matter, once: the same `key` gives the same matter again. @throws Refusal forbidden; invalid */
export async function enterMatter(
  tx: Tx,
  deps: Deps,
  unitId: string,
  input: EntryInput,
  key?: string,
): Promise<{matter: MatterTable; code: string | null}> {
  const {db} = tx
  const {keys} = deps
  tx.require('edit', matterSubject, {unitId, state: 'new'})
  await lockProvince(db, unitId)
  const code = input.code ?? newReceiptCode()
  const there = key && (await enteredWith(db, key))
  if (there) return {matter: there, code: (await openedBy(db, receiptHash(keys, code))) === there.id ? code : null}

  const {aboutId, concerns, problems} = await readEntry(tx, {keys}, unitId, input)
  if (problems.length > 0) throw invalid(problems)
  const {identity, columns} = petitionerFrom(input)
  const receivedOn = input.receivedOn ?? takenOn(tx, input.waited ?? 0)
  const entry = {unitId, receivedOn, aboutId, ...columnsFrom(input), ...columns}
  const {matter} = await beginMatter(tx, {keys}, entry, {identity, uploads: input.files, code, concerns})
  // a matter about another tells of that one
  if (aboutId) await addBars(tx, matter, await barsOf(db, aboutId))
  if (key) await entries.insert(tx, {matterId: matter.id}, key)
  // the form opens its own transaction, so its past day is not listed for it
  await noteLateEntry(tx, deps, 'matter-received', {subjectId: matter.id, unitId}, receivedOn)
  await tieToOuting(tx, matter, input)
  return {matter, code}
}

/** Nothing was done in a matter before it came. */
async function movedProblems(db: Reader, {id, toldOn, closedOn}: MatterTable, day: string | null | undefined) {
  if (day === null) return [problemAt('receivedOn', 'form.required')]
  if (day === undefined) return []
  const sentOn = (await linksFrom(db, id)).map((link) => link.sentOn)
  return [toldOn, closedOn, ...sentOn].some((done) => done && done < day)
    ? [problemAt('receivedOn', 'desk.problem.afterDone')]
    : []
}

/** A number belongs to its fiscal year, so a matter that moves to another gets the next one there. */
async function numberFor(db: Reader, matter: MatterTable, day: Day, {newNumber, reason}: Partial<CorrectionInput>) {
  const {unitId} = matter
  const fiscalYear = day === matter.receivedOn ? matter.fiscalYear : fiscalYearOf(day)
  const number =
    newNumber ?? (fiscalYear === matter.fiscalYear ? matter.number : await nextNumber(db, unitId, fiscalYear))
  const numbering = {fiscalYear, number}
  const problems: Problem[] = []
  if (!differs(matter, numbering)) return {numbering, problems}
  if (await isNumberTaken(db, {unitId, ...numbering}))
    problems.push(problemAt('newNumber', 'centreCorrection.problem.numberTaken'))
  if (reason === null) problems.push(problemAt('reason', 'centreCorrection.problem.renumbered'))
  return {numbering, problems}
}

/** The number of a corrected matter, which one it is about, and what is wrong with the correction. */
export async function readCorrection(
  {db, ability, today}: Reading,
  matter: MatterTable,
  input: Partial<CorrectionInput>,
) {
  const {aboutId, problems} = await aboutIn(db, ability, input, matter.id)
  const day = input.receivedOn
  const wrongDay =
    day === matter.receivedOn ? [] : [...dayProblems(day, today), ...(await movedProblems(db, matter, day))]
  const receivedOn = day && wrongDay.length === 0 ? day : matter.receivedOn
  const {numbering, problems: wrongNumber} = await numberFor(db, matter, receivedOn, input)
  return {aboutId, receivedOn, numbering, problems: [...wrongDay.slice(0, 1), ...problems, ...wrongNumber]}
}

/** The trail does not hold a matter's text, so the former one is kept as a note. @throws Refusal conflict; invalid */
export async function correctMatter(
  tx: Tx,
  keys: Keys,
  {id, unitId}: MatterTable,
  input: CorrectionInput,
  version: number,
) {
  await lockProvince(tx.db, unitId)
  const matter = await matters.lockForUpdate(tx, id, 'edit', null)
  if (version !== matter.version) throw conflict('refusal.changed')
  const {aboutId, receivedOn, numbering, problems} = await readCorrection(tx, matter, input)
  if (problems.length > 0) throw invalid(problems)
  const changes = {...columnsFrom(input), aboutId, receivedOn, ...numbering}
  if (!differs(matter, changes)) return
  const {reason} = input
  await matters.change(tx, matter, {...changes, searchText: searchTextOf(changes)}, 'changed', reason ? {reason} : {})
  await recordCorrectedKind(tx, id)
  await followReceipt(tx, matter, receivedOn, differs(matter, numbering))
  await barMentioned(tx, matter, `${changes.title}\n${changes.what}`, `${matter.title}\n${matter.what}`)
  if (aboutId && aboutId !== matter.aboutId) await addBars(tx, matter, await barsOf(tx.db, aboutId))
  if (changes.what !== matter.what)
    await addNote(tx, keys, matter, {kind: 'note', words: `รายละเอียดก่อนแก้ไข:\n${matter.what}`})
}
