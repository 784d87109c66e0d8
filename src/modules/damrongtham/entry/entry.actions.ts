import {type Ability, type Deps, differs, type Reader, type Tx} from '#core'
import {conflict, idPattern, type Problem} from '#lib'
import {lockProvince} from '#modules/personnel'
import {fileProblems} from '#services/files'
import {isReceiptCode, newReceiptCode, receiptHash} from '#services/portal'
import {readSetting} from '#services/settings'
import {addYears, fiscalYearOf} from '#thai'
import type {State, Upload} from '#web'
import {optionalWholeNumber, problemAt, readForm, withCrossChecks} from '#web/fields'
import {addBars, barMentioned} from '../concern/concern.actions.ts'
import {readConcern} from '../concern/concern.form.ts'
import {barsOf} from '../concern/concern.store.ts'
import {numbered} from '../list/list.store.ts'
import {readNumber} from '../list/list.ts'
import {listsOn} from '../lists.ts'
import {addNote, beginMatter, searchTextOf} from '../matter/matter.actions.ts'
import {matters} from '../matter/matter.store.ts'
import {matterSubject} from '../matter/matter.ts'
import type {MatterTable} from '../matter/tables.ts'
import {whenEntered} from './entered.ts'
import {enteredWith, entries, openedBy} from './entry.store.ts'
import {
  choicesOf,
  columnsFrom,
  matterInput,
  petitionerFrom,
  petitionerInput,
  petitionerProblems,
  takenOn,
} from './entry.ts'

type Body = State['body']
type Keys = Pick<Deps, 'keys'>

const yearsBack = 10
const waited = optionalWholeNumber(0, 366 * 86_400).catch(null)

function dayProblems(day: string | null | undefined, today: string): Problem[] {
  if (!day || (day <= today && day >= addYears(today, -yearsBack))) return []
  return [problemAt('receivedOn', `desk.problem.${day > today ? 'future' : 'longAgo'}`, {years: yearsBack})]
}

/** A matter is only about one registered before it, so there are no circles. */
async function aboutIn(db: Reader, ability: Ability, {about}: Body, ownId?: string) {
  if (typeof about !== 'string' || about.trim() === '') return {aboutId: null, problems: []}
  const number = readNumber(about)
  const [found] = number ? await numbered(db, ability, [number]) : []
  const wrong = !found ? 'noSuchNumber' : ownId !== undefined && found.id >= ownId ? 'notEarlier' : null
  const problems = wrong ? [problemAt('about', `desk.problem.${wrong}`, {number: about.slice(0, 30)})] : []
  return {aboutId: found?.id ?? null, problems}
}

/**
 * Registers the matter of a form, once: one that comes again with the same `submission` gives the same matter. A phone
 * sends the `code` that it gave in the village, and how many seconds the matter has `waited`.
 * @throws Refusal forbidden; invalid
 */
export async function enterMatter(
  tx: Tx,
  {keys}: Keys,
  unitId: string,
  body: Body,
  uploads: readonly Upload[] = [],
): Promise<{matter: MatterTable; code: string | null}> {
  const {db, today} = tx
  tx.require('edit', matterSubject, {unitId, state: 'new'})
  const wrongFiles = await fileProblems(uploads, await readSetting(db, 'files.megabytes', today))
  await lockProvince(db, unitId)
  const key = typeof body.submission === 'string' && idPattern.test(body.submission) ? body.submission : null
  const code = body.code ? String(body.code) : newReceiptCode()
  const there = key && (await enteredWith(db, key))
  const opened = await openedBy(db, receiptHash(keys, code))
  if (there) return {matter: there, code: opened === there.id ? code : null}

  const {aboutId, problems} = await aboutIn(db, tx.ability, body)
  const concern = await readConcern({db, provinceId: unitId, day: today}, body)
  const wrongCode = isReceiptCode(code) && !opened ? [] : [problemAt('', 'desk.problem.code')]
  const input = matterInput(choicesOf(await listsOn(db, today))).extend({...petitionerInput.shape, waited})
  const values = readForm(
    withCrossChecks(input, (read) => [...petitionerProblems(read), ...dayProblems(read.receivedOn, today)]),
    body,
    [...problems, ...concern.problems, ...wrongFiles, ...wrongCode],
  )
  const {identity, columns} = petitionerFrom(values)
  const receivedOn = values.receivedOn ?? takenOn(tx, values.waited ?? 0)
  const entry = {unitId, receivedOn, aboutId, ...columnsFrom(values), ...columns}
  const {matter} = await beginMatter(tx, {keys}, entry, {identity, uploads, code, concerns: concern.bars})
  // a matter about another tells of that one
  if (aboutId) await addBars(tx, matter, await barsOf(db, aboutId))
  if (key) await entries.insert(tx, {matterId: matter.id}, key)
  for (const entered of whenEntered) await entered(tx, matter, body)
  return {matter, code}
}

/** The number belongs to its fiscal year, and nothing was done in a matter before it came. */
function movedProblems({fiscalYear, toldOn, closedOn}: MatterTable, day: string | null | undefined): Problem[] {
  if (day === null) return [problemAt('receivedOn', 'form.required')]
  if (day === undefined) return []
  if (fiscalYearOf(day) !== fiscalYear) return [problemAt('receivedOn', 'desk.problem.otherYear', {year: fiscalYear})]
  return [toldOn, closedOn].some((done) => done && done < day)
    ? [problemAt('receivedOn', 'desk.problem.afterDone')]
    : []
}

/** The trail does not hold a matter's text, so the former one is kept as a note. @throws Refusal conflict; invalid */
export async function correctMatter(tx: Tx, keys: Keys, id: string, body: Body): Promise<void> {
  const matter = await matters.lockForUpdate(tx, id, 'edit', null)
  if (Number(body.version) !== matter.version) throw conflict('refusal.changed')
  const {aboutId, problems} = await aboutIn(tx.db, tx.ability, body, id)
  const input = withCrossChecks(matterInput(choicesOf(await listsOn(tx.db, tx.today), matter)), ({receivedOn}) =>
    receivedOn === matter.receivedOn
      ? []
      : [...dayProblems(receivedOn, tx.today), ...movedProblems(matter, receivedOn)],
  )
  const values = readForm(input, body, problems)
  const changes = {...columnsFrom(values), aboutId, receivedOn: values.receivedOn ?? matter.receivedOn}
  if (!differs(matter, changes)) return
  await matters.change(tx, matter, {...changes, searchText: searchTextOf(changes)})
  await barMentioned(tx, matter, `${changes.title}\n${changes.what}`, `${matter.title}\n${matter.what}`)
  if (aboutId && aboutId !== matter.aboutId) await addBars(tx, matter, await barsOf(tx.db, aboutId))
  if (changes.what !== matter.what)
    await addNote(tx, keys, matter, {kind: 'note', words: `รายละเอียดก่อนแก้ไข:\n${matter.what}`})
}
