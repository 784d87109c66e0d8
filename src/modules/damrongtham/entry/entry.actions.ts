import {type Ability, type Deps, hasChangedFields, type Reader, type Tx} from '#core'
import {conflict, invalid, type Problem} from '#lib'
import {lockProvince} from '#modules/personnel'
import {validateUploads} from '#services/files'
import {logBackdatedActionForAuditors} from '#services/late-entries'
import {hashReceiptCode, isReceiptCode, newReceiptCode} from '#services/portal'
import {readSetting} from '#services/settings'
import {addYears, cleanText, type Day, fiscalYearOf, thaiWordSegmenter} from '#thai'
import {buildFieldError} from '#web/fields'
import {barMentionedPeople, barPeopleFromMatter} from '../concern/concern.actions.ts'
import {parsePeopleConcernedForm} from '../concern/concern.form.ts'
import {listMatterAccessExclusions} from '../concern/concern.store.ts'
import {followCorrectedMatterText} from '../link/letter-text.actions.ts'
import {syncReferralsAfterReceiptCorrection} from '../link/sync.ts'
import {listMattersByNumber} from '../list/list.store.ts'
import {parseMatterNumber} from '../list/list.ts'
import {addMatterNote, buildMatterSearchText, createMatter} from '../matter/matter.actions.ts'
import {listMatterDateProblems} from '../matter/matter.invariants.ts'
import {isMatterNumberTaken, matters, nextMatterNumber} from '../matter/matter.store.ts'
import {matterSubject} from '../matter/matter.ts'
import type {MatterTable} from '../matter/tables.ts'
import {linkMatterToOuting} from '../mobile/outing.actions.ts'
import {backdateMatterClassification} from '../report/timeline.store.ts'
import type {MatterCorrectionInput, MatterInput, NewMatterInput} from './entry.fields.ts'
import {findMatterByIdempotencyKey, findMatterIdByReceiptHash, matterSubmissionWriter} from './entry.store.ts'
import {buildPetitioner, calculateOfflineReceiptDate, parseDistrictSubdistrictKey, validatePetitioner} from './entry.ts'
import {readOutboxOfficer} from './outbox.ts'

type Keys = Pick<Deps, 'keys'>

const maxYearsBack = 10

function validateReceiptDate(day: string | null | undefined, today: string): Problem[] {
  if (!day || (day <= today && day >= addYears(today, -maxYearsBack))) return []
  return [buildFieldError('receivedOn', `desk.problem.${day > today ? 'future' : 'longAgo'}`, {years: maxYearsBack})]
}

/**
 * Resolves the matter number entered in `about` to an ID. A matter may refer only to a matter registered before it,
 * which prevents cycles.
 */
async function resolveEarlierMatter(db: Reader, ability: Ability, {about}: Partial<MatterInput>, ownId?: string) {
  if (!about) return {aboutId: null, problems: []}
  const number = parseMatterNumber(about)
  const [found] = number ? await listMattersByNumber(db, ability, [number]) : []
  const wrong = !found ? 'noSuchNumber' : ownId !== undefined && found.id >= ownId ? 'notEarlier' : null
  const problems = wrong ? [buildFieldError('about', `desk.problem.${wrong}`, {number: about})] : []
  return {aboutId: found?.id ?? null, problems}
}

const maxDerivedTitleLength = 80

/** Derives a title from the first line of a matter's text, truncating a long line at a word boundary. */
function deriveTitle(what: string): string {
  const line = what.split('\n', 1)[0] ?? ''
  if (line.length <= maxDerivedTitleLength) return line
  const cut = thaiWordSegmenter().segment(line).containing(maxDerivedTitleLength)?.index
  return `${line.slice(0, cut || maxDerivedTitleLength).trim()}…`
}

function buildMatterColumns({what, title, place, spot, topic, urgent, channel, nature, importance}: MatterInput) {
  const texts = {title: title ? cleanText(title) : deriveTitle(what), what, spot, ...parseDistrictSubdistrictKey(place)}
  return {...texts, topic, urgent: Number(urgent), channel, nature, importance}
}

type ReadContext = {db: Reader; ability: Ability; today: Day}

/**
 * Validates the form for a new matter, and resolves the earlier matter that it refers to and the people whom it
 * concerns.
 */
export async function validateNewMatter(
  {db, ability, today}: ReadContext,
  {keys}: Keys,
  unitId: string,
  input: Partial<NewMatterInput>,
) {
  const {aboutId, problems: wrongAbout} = await resolveEarlierMatter(db, ability, input)
  const concern = await parsePeopleConcernedForm({db, provinceId: unitId, day: today}, input)
  const {code, files = []} = input
  const isWrongCode =
    code && (!isReceiptCode(code) || (await findMatterIdByReceiptHash(db, hashReceiptCode(keys, code))))
  const problems = [
    ...validatePetitioner(input),
    ...validateReceiptDate(input.receivedOn, today),
    ...wrongAbout,
    ...concern.problems,
    ...(await validateUploads(files, await readSetting(db, 'files.megabytes', today))),
    ...(isWrongCode ? [buildFieldError('', 'desk.problem.code')] : []),
  ]
  return {aboutId, concerns: concern.bars, problems}
}

/**
 * Registers a new matter. The call is idempotent: repeating it with the same `key` returns the existing matter.
 * @throws Refusal forbidden; invalid
 */
export async function registerNewMatter(
  tx: Tx,
  deps: Deps,
  unitId: string,
  input: NewMatterInput,
  key?: string,
): Promise<{matter: MatterTable; code: string | null}> {
  const {db} = tx
  const {keys} = deps
  tx.require('edit', matterSubject, {unitId, state: 'new'})
  await lockProvince(db, unitId)
  const code = input.code ?? newReceiptCode()
  const existing = key && (await findMatterByIdempotencyKey(db, key))
  if (existing)
    return {
      matter: existing,
      code: (await findMatterIdByReceiptHash(db, hashReceiptCode(keys, code))) === existing.id ? code : null,
    }

  const {aboutId, concerns, problems} = await validateNewMatter(tx, {keys}, unitId, input)
  if (problems.length > 0) throw invalid(problems)
  const {identity, columns} = buildPetitioner(input)
  const receivedOn = input.receivedOn ?? calculateOfflineReceiptDate(tx, input.waited ?? 0)
  const entry = {unitId, receivedOn, aboutId, ...buildMatterColumns(input), ...columns}
  const {matter} = await createMatter(tx, {keys}, entry, {identity, uploads: input.files, code, concerns})
  // A matter that refers to an earlier matter reveals details of it, so it inherits that matter's access bars.
  if (aboutId) await barPeopleFromMatter(tx, matter, await listMatterAccessExclusions(db, aboutId))
  if (key) await matterSubmissionWriter.insert(tx, {matterId: matter.id}, key)
  // Forms normally log a past date as a late entry automatically. This form bypasses that mechanism by opening its own
  // transaction, so the receipt date is logged explicitly.
  await logBackdatedActionForAuditors(tx, deps, 'matter-received', {subjectId: matter.id, unitId}, receivedOn)
  await linkMatterToOuting(tx, matter, input)
  const officer = readOutboxOfficer(keys, input.officer)
  if (officer && officer !== tx.actor.name) {
    const words = `ผู้รับเรื่อง: ${officer}\nผู้ส่งเรื่องเข้าระบบ: ${tx.actor.name}`
    await addMatterNote(tx, deps, matter, {kind: 'note', words, onDay: receivedOn})
  }
  return {matter, code}
}

/**
 * Determines and validates the number of a corrected matter. Numbers run per fiscal year, so a matter that moves to
 * another year gets that year's next number, unless a number was entered.
 */
async function resolveCorrectedNumber(
  db: Reader,
  matter: MatterTable,
  day: Day,
  {newNumber, reason}: Partial<MatterCorrectionInput>,
) {
  const {unitId} = matter
  const fiscalYear = day === matter.receivedOn ? matter.fiscalYear : fiscalYearOf(day)
  const number =
    newNumber ?? (fiscalYear === matter.fiscalYear ? matter.number : await nextMatterNumber(db, unitId, fiscalYear))
  const numbering = {fiscalYear, number}
  const problems: Problem[] = []
  if (!hasChangedFields(matter, numbering)) return {numbering, problems}
  if (await isMatterNumberTaken(db, {unitId, ...numbering}))
    problems.push(buildFieldError('newNumber', 'centreCorrection.problem.numberTaken'))
  if (reason === null) problems.push(buildFieldError('reason', 'centreCorrection.problem.renumbered'))
  return {numbering, problems}
}

/**
 * Validates a correction of a matter, and resolves its receipt date, its number and the earlier matter that it refers
 * to.
 */
export async function validateMatterCorrection(
  {db, ability, today}: ReadContext,
  matter: MatterTable,
  input: Partial<MatterCorrectionInput>,
) {
  const {aboutId, problems} = await resolveEarlierMatter(db, ability, input, matter.id)
  const day = input.receivedOn
  const wrongDay =
    day === matter.receivedOn
      ? []
      : day === null
        ? [buildFieldError('receivedOn', 'form.required')]
        : [
            ...validateReceiptDate(day, today),
            ...(day ? await listMatterDateProblems({db, today}, matter.id, {receivedOn: day}) : []),
          ]
  const receivedOn = day && wrongDay.length === 0 ? day : matter.receivedOn
  const {numbering, problems: wrongNumber} = await resolveCorrectedNumber(db, matter, receivedOn, input)
  return {aboutId, receivedOn, numbering, problems: [...wrongDay.slice(0, 1), ...problems, ...wrongNumber]}
}

/**
 * Corrects a matter's details. The audit trail does not store a matter's text, so the previous text is saved as a note.
 * @throws Refusal conflict; invalid
 */
export async function correctMatter(
  tx: Tx,
  deps: Deps,
  {id, unitId}: MatterTable,
  input: MatterCorrectionInput,
  version: number,
) {
  await lockProvince(tx.db, unitId)
  const matter = await matters.lockForUpdate(tx, id, 'edit', null)
  if (version !== matter.version) throw conflict('refusal.changed')
  const {aboutId, receivedOn, numbering, problems} = await validateMatterCorrection(tx, matter, input)
  if (problems.length > 0) throw invalid(problems)
  const changes = {...buildMatterColumns(input), aboutId, receivedOn, ...numbering}
  if (!hasChangedFields(matter, changes)) return
  const {reason} = input
  await matters.change(
    tx,
    matter,
    {...changes, searchText: buildMatterSearchText(changes)},
    'changed',
    reason ? {reason} : {},
  )
  await backdateMatterClassification(tx, id)
  await syncReferralsAfterReceiptCorrection(tx, matter, receivedOn, hasChangedFields(matter, numbering))
  await followCorrectedMatterText(tx, deps, matter, changes)
  await barMentionedPeople(tx, matter, `${changes.title}\n${changes.what}`, `${matter.title}\n${matter.what}`)
  if (aboutId && aboutId !== matter.aboutId)
    await barPeopleFromMatter(tx, matter, await listMatterAccessExclusions(tx.db, aboutId))
  if (changes.what !== matter.what)
    await addMatterNote(tx, deps, matter, {kind: 'note', words: `รายละเอียดก่อนแก้ไข:\n${matter.what}`})
}
