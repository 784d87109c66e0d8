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

/**
 * Resolves the matter number entered in `about` to an ID. A matter may refer only to a matter registered before it,
 * which prevents cycles.
 */
async function aboutIn(db: Reader, ability: Ability, {about}: Partial<MatterInput>, ownId?: string) {
  if (!about) return {aboutId: null, problems: []}
  const number = readNumber(about)
  const [found] = number ? await numbered(db, ability, [number]) : []
  const wrong = !found ? 'noSuchNumber' : ownId !== undefined && found.id >= ownId ? 'notEarlier' : null
  const problems = wrong ? [problemAt('about', `desk.problem.${wrong}`, {number: about})] : []
  return {aboutId: found?.id ?? null, problems}
}

const titleLength = 80

/** Derives a title from the first line of a matter's text, truncating a long line at a word boundary. */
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

/**
 * Validates the form for a new matter, and resolves the earlier matter that it refers to and the people whom it
 * concerns.
 */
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

/**
 * Registers a new matter. The call is idempotent: repeating it with the same `key` returns the existing matter.
 * @throws Refusal forbidden; invalid
 */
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
  // A matter that refers to an earlier matter reveals details of it, so it inherits that matter's access bars.
  if (aboutId) await addBars(tx, matter, await barsOf(db, aboutId))
  if (key) await entries.insert(tx, {matterId: matter.id}, key)
  // The form opens its own transaction, so a past receipt date is not listed as a late entry automatically.
  await noteLateEntry(tx, deps, 'matter-received', {subjectId: matter.id, unitId}, receivedOn)
  await tieToOuting(tx, matter, input)
  return {matter, code}
}

/**
 * Validates a changed receipt date, which must not be later than the matter's first notification, referrals or closing.
 */
async function movedProblems(db: Reader, {id, toldOn, closedOn}: MatterTable, day: string | null | undefined) {
  if (day === null) return [problemAt('receivedOn', 'form.required')]
  if (day === undefined) return []
  const sentOn = (await linksFrom(db, id)).map((link) => link.sentOn)
  return [toldOn, closedOn, ...sentOn].some((done) => done && done < day)
    ? [problemAt('receivedOn', 'desk.problem.afterDone')]
    : []
}

/**
 * Determines and validates the number of a corrected matter. Numbers run per fiscal year, so a matter that moves to
 * another year gets that year's next number, unless a number was entered.
 */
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

/**
 * Validates a correction of a matter, and resolves its receipt date, its number and the earlier matter that it refers
 * to.
 */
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

/**
 * Corrects a matter's details. The audit trail does not store a matter's text, so the previous text is saved as a note.
 * @throws Refusal conflict; invalid
 */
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
